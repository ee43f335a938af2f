import {
  conceal,
  concealingMarks,
  dynamic,
  formatPath,
  mapOf,
  mapValue,
  nullValue,
  objectValue,
  secretLabelsOf,
  string,
  stringValue,
  withMark,
} from "@landform/cty";
import { markSensitive } from "@landform/schema";
import { describe, expect, it } from "vitest";
import { hiddenPaths } from "./hide-concealed.js";
import { concealCopies, copiedKeys } from "./provider-copies.js";

const attributes = {
  name: { type: string, optional: true },
  note: { type: string, optional: true },
  password: { type: string, optional: true, sensitive: true },
  value: { type: string, optional: true, computed: true, sensitive: true },
  tags: { type: mapOf(string), optional: true },
  input: { type: dynamic, optional: true },
  key: { type: string, computed: true, sensitive: true },
  id: { type: string, optional: true, computed: true },
  arn: { type: string, computed: true },
  result: { type: string, computed: true },
  tags_all: { type: mapOf(string), computed: true },
  output: { type: dynamic, computed: true },
};
const schema = { attributes: new Map(Object.entries(attributes)), blockTypes: new Map() };

const toValue = (each) => (typeof each === "string" ? stringValue(each) : each);
const secret = (each) => withMark(toValue(each), "sensitive");
const map = (entries) => mapValue(string, new Map(Object.entries(entries).map(([key, each]) => [key, toValue(each)])));
const object = (given) =>
  objectValue(
    new Map(Object.entries(attributes).map(([name, { type }]) => [name, toValue(given[name] ?? nullValue(type))])),
  );
const base64 = (text) => Buffer.from(text).toString("base64");

function hidden(given, computed, { mode = "managed", isStored = false } = {}) {
  const address = { module: [], resource: { mode, type: "test_object", name: "a" } };
  const returned = markSensitive(object({ ...given, ...computed }), schema);
  return hiddenPaths(concealCopies(returned, { address, schema, config: isStored ? undefined : object(given) }));
}

const paths = (...args) => hidden(...args).map(({ path }) => formatPath(path));

describe.each([false, true])("stored: %s", (isStored) => {
  const settings = secret(map({ region: "eu-west-1", token: "hunter2" }));

  it.each([
    ["a marked argument inside a result", { name: secret("hunter2") }, { result: "u:hunter2/x" }, [".result"]],
    ["an encoded one", { name: secret("hunter2") }, { result: base64("u:hunter2") }, [".result"]],
    ["one in a key", { name: secret("hunter2") }, { tags_all: map({ hunter2: "x" }) }, [".tags_all"]],
    ["a generated secret", {}, { key: "hunter2", result: "k/hunter2" }, [".result"]],
    ["no plain word", { name: secret("postgres") }, { result: "postgres" }, []],
    ["no short text", { name: secret("5m") }, { result: "5m" }, []],
    ["no argument that only the schema marks", { password: "stage-1" }, { result: "u:stage-1" }, []],
    ["nor one that could be computed", { value: "stage-1" }, { result: "u:stage-1" }, []],
    ["no unmarked argument", { name: secret("hunter2"), note: "is hunter2" }, {}, []],
    [
      "an element",
      { tags: map({ a: secret("hunter2") }) },
      { tags_all: map({ a: "hunter2", b: "c" }) },
      ['.tags_all["a"]'],
    ],
    ["an element of a marked map", { tags: settings }, { result: "hunter2" }, [".result"]],
    ["a whole marked map in a text", { tags: settings }, { result: '["eu-west-1","hunter2"]' }, [".result"]],
    ["no text with only one of its elements", { tags: settings }, { result: "arn:eu-west-1:f" }, []],
    ["an argument that is passed through", { input: secret("word") }, { output: "word" }, [".output"]],
  ])("finds %s", (_, given, computed, want) => {
    expect(paths(given, computed, { isStored })).toEqual(want);
  });

  const name = secret("acme-prod");
  const document = secret('{"account":"123456789012","token":"hunter2"}');

  it.each([
    ["in an ID", { name }, { id: "acme-prod-1" }, []],
    ["in an ARN", { name }, { arn: "arn:aws:s3:::acme-prod" }, []],
    ["in other results too", { name }, { id: "acme-prod", result: "https://acme-prod.example" }, []],
    ["in an ARN beside a URL", { name }, { id: "https://q.example/acme-prod", arn: "arn:acme-prod" }, []],
    ["from a marked map", { tags: settings }, { arn: "arn:eu-west-1:f", result: "eu-west-1" }, []],
    ["from a marked document", { note: document }, { arn: "arn:123456789012", result: "123456789012" }, []],
    ["but not the rest of the map", { tags: settings }, { arn: "arn:eu-west-1:f", result: "hunter2" }, [".result"]],
    ["nor another secret", { name, note: secret("hunter2") }, { id: "acme-prod", result: "a hunter2" }, [".result"]],
    ["nor a generated secret", {}, { key: "hunter2", id: "hunter2" }, [".id"]],
    ["nor an encoded secret", { name }, { id: base64("u:acme-prod") }, [".id"]],
    ["nor a marked ID", { id: name }, { arn: "arn:acme-prod" }, [".arn"]],
    ...["https://acme-prod", "a acme-prod", "a=acme-prod", "{acme-prod}", "[acme-prod]"].map((id) => [
      `nor the ID ${id}`,
      { name },
      { id },
      [".id"],
    ]),
  ])("shows a name %s", (_, given, computed, want) => {
    expect(paths(given, computed, { isStored })).toEqual(want);
  });
});

it("takes nothing for a name that the schema calls sensitive", () => {
  const [password, name] = ["hunter2", "acme-prod"].map((text) => conceal(stringValue(text), "another root"));
  const computed = { id: "acme-prod/hunter2", result: "acme-prod" };
  expect(paths({ password, name }, computed)).toEqual([".id", ".name"]);
});

it.each([
  ["the secret in test_object.a.input", ["token-1"]],
  ["the secret in var.users", []],
  ['the output "users" of another root', []],
])("finds the copied keys of a collection from %s", (secretLabel, want) => {
  expect(copiedKeys(["0", "admin", "token-1"], concealingMarks(secretLabel))).toEqual(want);
});

it("knows from the configuration what a sensitive argument was given, and whether it was generated", () => {
  expect(paths({ password: secret("hunter2") }, { result: "u:hunter2" })).toEqual([".result"]);
  expect(paths({}, { value: "hunter2", result: "u:hunter2" })).toEqual([".result"]);
});

it("searches the result of a data source only for what it was given", () => {
  expect(paths({}, { key: "vpc-123", result: "vpc-123" }, { mode: "data" })).toEqual([]);
  expect(paths({ name: secret("vpc-123") }, { result: "vpc-123" }, { mode: "data" })).toEqual([".result"]);
});

it.each([
  [secret("hunter2"), "the secret in test_object.a.name"],
  [conceal(stringValue("hunter2"), "another root"), "another root"],
])("names the label of a copy", (name, secretLabel) => {
  expect(secretLabelsOf(hidden({ name }, { result: "u:hunter2" }).at(0).marks)).toEqual([secretLabel]);
});
