import { string } from "@landform/cty";
import { dialects } from "@landform/dialect";
import { readStateFile } from "@landform/state";
import { describe, expect, it } from "vitest";
import { attribute, blockOf } from "../../../language/schema/src/testing.js";
import { formatDocument } from "./format-json.js";
import { stateDocument } from "./state-document.js";

const dialect = dialects["terraform-1.15"];
const providerName = "registry.terraform.io/hashicorp/test";
const block = blockOf({ id: attribute("computed"), password: attribute("optional sensitive") });
const byType = (schema) => new Map([["test_thing", schema]]);
const schemas = {
  get: () => ({
    resourceTypes: byType({ version: 2, block }),
    dataSources: byType({ version: 0, block }),
    identities: byType({ version: 1, attributes: new Map([["key", { type: string, requiredForImport: true }]]) }),
  }),
};

const object = (id, more = {}) => ({ schema_version: 2, attributes: { id }, ...more });
const deposed = (id, key, more = {}) => object(id, { deposed: `0000000${key}`, ...more });
const resource = (instances, more = {}) => ({
  mode: "managed",
  type: "test_thing",
  name: "a",
  provider: `provider["${providerName}"]`,
  instances,
  ...more,
});

/** What `show -json` prints for a state file with these members, and the details of its errors. */
function shown(resources, more = {}) {
  const file = { version: 4, serial: 1, lineage: "l", outputs: {}, resources, ...more };
  const { state } = readStateFile(Buffer.from(JSON.stringify(file)), dialect).value;
  const { value, diagnostics } = stateDocument(state, schemas, dialect);
  return { document: JSON.parse(formatDocument(value)), errors: diagnostics.map(({ detail }) => detail) };
}

const objectsIn = ({ document }) => document.values.root_module.resources ?? [];

it("has only the format's version for a missing or empty state", () => {
  expect(stateDocument(undefined, schemas, dialect).value).toEqual({ format_version: "1.0" });
  expect(shown([]).document).toEqual({ format_version: "1.0" });
});

it.each([
  ["a current object", [object("now")], ["now"]],
  ["a deposed object after the current one", [deposed("old", 1), object("now")], ["now", "old 00000001"]],
  ["a deposed object without a current one", [deposed("old", 1)], ["old 00000001"]],
  ["deposed objects by key", [deposed("x", 2), object("now"), deposed("y", 1)], ["now", "y 00000001", "x 00000002"]],
  [
    "the objects of each instance together, in the order of the indexes",
    [object("ten", { index_key: 10 }), deposed("old", 1, { index_key: 2 }), object("two", { index_key: 2 })],
    ["two", "old 00000001", "ten"],
  ],
])("lists %s", (_, instances, want) => {
  const objects = objectsIn(shown([resource(instances)]));
  expect(objects.map(({ values, deposed_key }) => [values.id, deposed_key].join(" ").trim())).toEqual(want);
});

describe("an object", () => {
  const plain = {
    address: "test_thing.a",
    mode: "managed",
    type: "test_thing",
    name: "a",
    provider_name: providerName,
    schema_version: 2,
    values: { id: "1", password: null },
    sensitive_values: { password: true },
  };
  const identity = { identity: { key: "k" }, identity_schema_version: 1 };
  const marked = { sensitive_attributes: [[{ type: "get_attr", value: "id" }]] };

  it.each([
    ["is plain", {}, {}],
    ["has the index 0", { index_key: 0 }, { address: "test_thing.a[0]", index: 0 }],
    ["has a key", { index_key: "k" }, { address: 'test_thing.a["k"]', index: "k" }],
    ["is tainted", { status: "tainted" }, { tainted: true }],
    ["is deposed", { deposed: "00000001" }, { deposed_key: "00000001", schema_version: 0 }],
    ["has dependencies", { dependencies: ["test_thing.b"] }, { depends_on: ["test_thing.b"] }],
    ["has an identity", identity, identity],
    ["has a marked attribute", marked, { sensitive_values: { id: true, password: true } }],
  ])("that %s", (_, stored, want) => {
    expect(objectsIn(shown([resource([object("1", stored)])]))).toEqual([{ ...plain, ...want }]);
  });

  it("of a data source", () => {
    const want = { ...plain, address: "data.test_thing.a", mode: "data", schema_version: 0 };
    expect(objectsIn(shown([resource([object("1", { schema_version: 0 })], { mode: "data" })]))).toEqual([want]);
  });

  it.each([
    ["has no schema", resource([object("1")], { type: "test_other" }), "no schema found for test_other.a"],
    ["has an older schema", resource([object("1", { schema_version: 1 })]), "stored with schema version 1"],
    ["has an older identity", resource([object("1", { identity: { key: "k" } })]), "the identity of test_thing.a"],
    ["does not fit its schema", resource([object([])]), "string"],
  ])("that %s is reported and left out", (_, stored, error) => {
    const result = shown([stored, resource([object("2")], { name: "b" })]);
    expect(objectsIn(result).map(({ address }) => address)).toEqual(["test_thing.b"]);
    expect(result.errors).toEqual([expect.stringContaining(error)]);
  });
});

it("nests a module below its caller, even if that has no resources", () => {
  const { root_module } = shown([resource([object("1")], { module: "module.m[0].module.n" })]).document.values;
  const resources = [expect.objectContaining({ address: "module.m[0].module.n.test_thing.a" })];
  expect(root_module).toEqual({
    child_modules: [{ address: "module.m[0]", child_modules: [{ address: "module.m[0].module.n", resources }] }],
  });
});

it("lists the outputs by name, with their types and sensitivity", () => {
  const outputs = { b: { value: "x", type: "string", sensitive: true }, a: { value: [1], type: ["list", "number"] } };
  const { document } = shown([], { outputs });
  expect(document).toEqual({
    format_version: "1.0",
    terraform_version: dialect.version,
    values: { outputs: { a: { ...outputs.a, sensitive: false }, b: outputs.b }, root_module: {} },
  });
  expect(Object.keys(document.values.outputs)).toEqual(["a", "b"]);
});
