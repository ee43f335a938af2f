import { expect, it } from "vitest";
import { storedCandidateTest } from "./stored-candidates.js";

const identityOf = (parts) => ({ identity: new Map(Object.entries(parts)) });

it.each([
  ['{"id": "a", "arn": "arn:a"}', true, { globalId: "arn:a" }],
  ['{"id": "ab", "arn": "arn:ab", "parent": "arn:a"}', false, { globalId: "arn:a" }],
  ['{"metadata":[{"uid":"1-2"}]}', true, { globalId: "1-2" }],
  ['{"arn":"arn:a\\u0026b"}', true, { globalId: "arn:a&b" }],
  ['{"name":"web"}', true, identityOf({ name: "web", region: "north" })],
  ['{"name":"db","region":"north"}', false, identityOf({ name: "web", region: "north" })],
  ['{"port":443}', true, identityOf({ port: "443" })],
  ["{}", true, identityOf({ account_id: "1" })],
])("%s is a candidate: %s", (json, want, proof) => {
  const test = storedCandidateTest([{ address: { resource: { type: "a" } }, ...proof }]);
  expect([test("a", { attributesJson: json }), test("a", { identityJson: json })]).toEqual([want, want]);
});

it("finds the last of many long IDs with special characters", () => {
  const managedObjects = Array.from({ length: 1001 }, (_, index) => ({
    globalId: `arn:${index}:${"(é*+".repeat(100)}`,
  }));
  const test = storedCandidateTest(managedObjects);
  const results = [managedObjects.at(-1).globalId, "arn:1"].map((arn) =>
    test("a", { attributesJson: JSON.stringify({ arn }) }),
  );
  expect(results).toEqual([true, false]);
});
