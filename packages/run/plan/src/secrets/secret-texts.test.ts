import { dynamicUnknown, stringValue, tupleValue, withMark } from "@landform/cty";
import { expect, it } from "vitest";
import { documentTexts, isPlainPart, readDocument, secretTextsOf } from "./secret-texts.js";

const madeOf = (text: string, plain: string, secrets: string[][]) =>
  withMark({ ...stringValue(text), ingredients: { plain, secrets } }, "sensitive");

const token = stringValue("hunter2");
const url = madeOf("db://app:hunter2@host", "db://app: @host", [["hunter2"]]);
const image = madeOf("app:v1", "app:v1", []);

it.each([
  ["a string", token, [["hunter2"]], []],
  ["a list", tupleValue([token, stringValue("s3cret")]), [["hunter2", "s3cret"]], []],
  ["a text with a secret among its ingredients", url, [["hunter2"]], ["db://app:hunter2@host"]],
  ["a document with a plain part", tupleValue([image, tupleValue([url])]), [["hunter2"]], ["db://app:hunter2@host"]],
  ["an unknown value", dynamicUnknown, [], []],
])("lists the texts to search for in place of %s", (_, value, secrets, derived) => {
  expect(secretTextsOf(value)).toEqual({ secrets, derived });
});

it.each([
  ["has none", image, true],
  ["has one", url, false],
  ["has no record of its ingredients", token, false],
  ["is unknown", dynamicUnknown, false],
])("a part of a marked document is plain only if it is known to have no secret: one that %s", (_, value, want) => {
  expect(isPlainPart(value)).toBe(want);
});

it.each([
  ["a JSON object", '{"user":"app","db":{"password":"hunter2","port":5432}}', ["app", "hunter2", "5432"]],
  ["an indented JSON array", '\n  ["hunter2"]', ["hunter2"]],
  ["YAML", "password: hunter2", ["hunter2"]],
  ["YAML with a list", "passwords:\n- hunter2", ["hunter2"]],
  ["YAML that merges several anchors", "- &a {a: one}\n- &b {b: two}\n- <<: [*a, *b]", ["one", "two", "one", "two"]],
  ["several documents", "a: one\n---\nb: two\n--- \t\nc: three", ["one", "two", "three"]],
  ["several documents from Windows", "a: one\r\n---\r\nb: two\r\n", ["one", "two"]],
  ["the valid one of several documents", "a: [\n---\nword\n---\nb: two", ["two"]],
  ["a document with dashes in its lines", 'a: one---\nb: "two\n-----END"', ["one---", "two -----END"]],
])("finds the values in %s", (_, text, want) => {
  expect(documentTexts(text).toSorted()).toEqual(want.toSorted());
});

it.each(["hunter2", "db://app:hunter2@host", '"a: quoted text"', "{ not closed", "a: b: c", "# only: a comment"])(
  "takes %j for no document",
  (text) => {
    expect([readDocument(text), documentTexts(text)]).toEqual([undefined, []]);
  },
);
