import {
  conceal,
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
import { concealCopies } from "./provider-copies.js";

const attributes = {
  name: { type: string, optional: true },
  note: { type: string, optional: true },
  password: { type: string, optional: true, sensitive: true },
  value: { type: string, optional: true, computed: true, sensitive: true },
  tags: { type: mapOf(string), optional: true },
  input: { type: dynamic, optional: true },
  key: { type: string, computed: true, sensitive: true },
  arn: { type: string, computed: true },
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
    ["a marked argument inside a result", { name: secret("hunter2") }, { arn: "arn:hunter2/x" }, [".arn"]],
    ["an encoded one", { name: secret("hunter2") }, { arn: base64("u:hunter2") }, [".arn"]],
    ["one in a key", { name: secret("hunter2") }, { tags_all: map({ hunter2: "x" }) }, [".tags_all"]],
    ["a generated secret", {}, { key: "hunter2", arn: "k/hunter2" }, [".arn"]],
    ["no plain word", { name: secret("postgres") }, { arn: "postgres" }, []],
    ["no short text", { name: secret("5m") }, { arn: "5m" }, []],
    ["no argument that only the schema marks", { password: "stage-1" }, { arn: "arn:stage-1" }, []],
    ["nor one that could be computed", { value: "stage-1" }, { arn: "arn:stage-1" }, []],
    ["no unmarked argument", { name: secret("hunter2"), note: "is hunter2" }, {}, []],
    [
      "an element",
      { tags: map({ a: secret("hunter2") }) },
      { tags_all: map({ a: "hunter2", b: "c" }) },
      ['.tags_all["a"]'],
    ],
    ["an element of a marked map", { tags: settings }, { arn: "hunter2" }, [".arn"]],
    ["a whole marked map in a text", { tags: settings }, { arn: '["eu-west-1","hunter2"]' }, [".arn"]],
    ["no text with only one of its elements", { tags: settings }, { arn: "arn:eu-west-1:f" }, []],
    ["an argument that is passed through", { input: secret("word") }, { output: "word" }, [".output"]],
  ])("finds %s", (_, given, computed, want) => {
    expect(paths(given, computed, { isStored })).toEqual(want);
  });
});

it("knows from the configuration what a sensitive argument was given, and whether it was generated", () => {
  expect(paths({ password: secret("hunter2") }, { arn: "arn:hunter2" })).toEqual([".arn"]);
  expect(paths({}, { value: "hunter2", arn: "arn:hunter2" })).toEqual([".arn"]);
});

it("searches the result of a data source only for what it was given", () => {
  expect(paths({}, { key: "vpc-123", arn: "vpc-123" }, { mode: "data" })).toEqual([]);
  expect(paths({ name: secret("vpc-123") }, { arn: "vpc-123" }, { mode: "data" })).toEqual([".arn"]);
});

it.each([
  [secret("hunter2"), "the secret in test_object.a.name"],
  [conceal(stringValue("hunter2"), "another root"), "another root"],
])("names the label of a copy", (name, secretLabel) => {
  expect(secretLabelsOf(hidden({ name }, { arn: "arn:hunter2" }).at(0).marks)).toEqual([secretLabel]);
});
