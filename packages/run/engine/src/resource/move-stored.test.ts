import { parseAbsResourceInstance } from "@landform/addrs";
import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import {
  answeringInstance,
  failure,
  identityOf,
  identitySchema,
  testProvider,
  thing,
} from "../../../../../tests/support/answering-instance.js";
import { objectWith } from "../../../../../tests/support/journal-notation.js";
import { decodedObject, summariesOf } from "../../../../../tests/support/resource-instance.js";
import { moveStored } from "./move-stored.js";

const targetState = thing({ id: "1" });
const targetPrivate = Uint8Array.of(2);
const json = '{"old_id":"1"}';

async function move(stored, { answer, ...options } = {}) {
  const { instance, requests, diags } = answeringInstance(
    { moveResourceState: { targetState, targetPrivate, ...answer } },
    { capabilities: { moveResourceState: true }, ...options },
  );
  const from = parseAbsResourceInstance("old_thing.a");
  const statement = { from, to: instance.address, provider: { ...testProvider, type: "old" }, isImplied: false };
  const result = await moveStored(instance, objectWith(stored), statement, diags);
  return { result, request: requests.moveResourceState, diags, summaries: summariesOf(diags) };
}

describe("a move to another resource type", () => {
  it.each([
    ["its attributes", { attributesJson: json }, { sourceState: { json } }],
    ["a flat map", { attributesFlat: { old_id: "1" } }, { sourceState: { flatmap: { old_id: "1" } } }],
    [
      "its identity",
      { attributesJson: json, identityJson: "{}", identitySchemaVersion: 2 },
      { sourceState: { json }, sourceIdentity: { json: "{}", version: 2 } },
    ],
    [
      "an identity without a version",
      { attributesJson: json, identityJson: "{}" },
      { sourceState: { json }, sourceIdentity: { json: "{}", version: 0 } },
    ],
  ])("sends the stored object with %s", async (_, stored, want) => {
    const { request } = await move({ schemaVersion: 3, private: Uint8Array.of(1), ...stored });
    expect(request).toStrictEqual({
      sourceProviderAddress: "registry.terraform.io/hashicorp/old",
      sourceTypeName: "old_thing",
      sourceSchemaVersion: 3,
      sourcePrivate: Uint8Array.of(1),
      targetTypeName: "test_thing",
      ...want,
    });
  });

  it("returns the provider's object", async () => {
    const { result, summaries } = await move({});
    expect([result, summaries]).toStrictEqual([decodedObject(targetState, { private: targetPrivate }), []]);
  });

  it("keeps the stored metadata, and takes the new identity", async () => {
    const kept = { status: "tainted", dependencies: ["test_thing.b"], createBeforeDestroy: true, skipDestroy: true };
    const { result } = await move(kept, { answer: { targetIdentity: identityOf("k") }, identity: identitySchema(0) });
    expect(result).toStrictEqual({ ...kept, value: targetState, private: targetPrivate, identity: identityOf("k") });
  });

  it.each([
    ["terraform-1.15", undefined, ["Unsupported `moved` across resource types"]],
    ["tofu", targetState, []],
  ])("needs the provider's capability only in Terraform: %s", async (name, value, want) => {
    const { result, summaries } = await move({}, { capabilities: {}, dialect: dialects[name] });
    expect([result?.value, summaries]).toEqual([value, want]);
  });

  it.each([
    ["terraform-1.15", undefined],
    ["tofu", "test_thing.a"],
  ])("fails with the provider's error, which has an address only in OpenTofu: %s", async (name, address) => {
    const { result, diags } = await move({}, { answer: { diagnostics: [failure] }, dialect: dialects[name] });
    expect(result).toBeUndefined();
    expect(diags.items.map((each) => [each.summary, each.address])).toEqual([["Access denied", address]]);
  });

  it.each([
    ["another type", identityOf("1"), "Invalid resource state move", "produced an invalid result"],
    [
      "a write-only value",
      thing({ token: "t" }),
      "Provider returned invalid value",
      "test_thing.a.token during a move",
    ],
  ])("fails if the result has %s", async (_, targetState, summary, detail) => {
    const { result, diags } = await move({}, { answer: { targetState } });
    expect(result).toBeUndefined();
    expect(diags.items).toEqual([{ severity: "error", summary, detail: expect.stringContaining(detail) }]);
  });
});
