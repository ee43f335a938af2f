import { formatAbsResourceInstance } from "@landform/addrs";
import { dynamicUnknown, nullValue, numberValue, objectValue, string, stringValue, unknownValue } from "@landform/cty";
import { expect, it } from "vitest";
import { findReimports, moveOf } from "./reimported-objects.js";

const object = (attributes) =>
  objectValue(new Map(Object.entries(attributes).map(([name, each]) => [name, each.kind ? each : stringValue(each)])));

function changeOf(name, { type = "test_object", namespace = "hashicorp", from = name, deposedKey, ...change }) {
  const at = (own) => ({ module: [], resource: { mode: "managed", type, name: own }, key: undefined });
  const provider = { provider: { hostname: "registry.terraform.io", namespace, type: "test" } };
  return { address: at(name), previousAddress: at(from), provider, deposedKey, change };
}

const before = (attributes) => ({ before: object(attributes) });
const identity = (region) => ({ ...before({}), beforeIdentity: object({ region }) });
const one = before({ id: "1" });

function movesIn(changes) {
  return findReimports(changes)
    .map(moveOf)
    .map(({ from, to }) => `${formatAbsResourceInstance(from)} to ${formatAbsResourceInstance(to)}`);
}

it.each([
  ["the same ID", one, one, true],
  ["another ID", one, before({ id: "2" }), false],
  ["the same name but another ID", before({ id: "1", name: "a" }), before({ id: "2", name: "a" }), false],
  ["no ID but the same ARN", before({ id: "", arn: "a" }), before({ id: nullValue(string), arn: "a" }), true],
  [
    "only the same name",
    before({ id: numberValue(1), name: "a" }),
    before({ id: unknownValue(string), name: "a" }),
    true,
  ],
  ["an ID that is the other's name", before({ id: "a" }), before({ name: "a" }), false],
  ["empty IDs", before({ id: "" }), before({ id: "" }), false],
  ["unknown objects", { before: dynamicUnknown }, { before: dynamicUnknown }, false],
  ["the same identity", identity("a"), identity("a"), true],
  ["another identity", identity("a"), identity("b"), false],
  ["null identities", ...Array(2).fill({ ...before({}), beforeIdentity: nullValue(string) }), false],
  ["the same ID and identity", { ...identity("a"), ...one }, { ...identity("a"), ...one }, true],
  ["another type", one, { ...one, type: "test_disk" }, false],
  ["another provider", one, { ...one, namespace: "acme" }, false],
  ["a deposed object", { ...one, deposedKey: "0000" }, one, false],
  ["a deletion", { ...one, action: "delete" }, one, false],
  ["no import", one, { ...one, importing: undefined }, false],
])("a forgotten and an imported object with %s", (_, forgotten, imported, isOne) => {
  const changes = [
    changeOf("old", { action: "forget", ...forgotten }),
    changeOf("new", { action: "no-op", importing: {}, ...imported }),
    changeOf("other", { action: "no-op", importing: {}, ...before({ id: "other" }) }),
  ];
  expect(movesIn(changes)).toEqual(isOne ? ["test_object.old to test_object.new"] : []);
});

it("starts the move at the address in the stored state", () => {
  const changes = [
    changeOf("old", { action: "forget", from: "older", ...one }),
    changeOf("new", { action: "update", importing: {}, ...one }),
  ];
  expect(movesIn(changes)).toEqual(["test_object.older to test_object.new"]);
});

it("does not pair a change with itself", () => {
  expect(movesIn([changeOf("only", { action: "forget", importing: {}, ...one })])).toEqual([]);
});
