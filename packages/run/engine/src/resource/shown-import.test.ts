import { conceal, stringValue } from "@landform/cty";
import { describe, expect, it } from "vitest";
import {
  answeringInstance,
  identityOf,
  marksIn,
  thing,
  withSensitive,
} from "../../../../../tests/support/answering-instance.js";
import { concealImported, importSecret, shownImport } from "./shown-import.js";

const id = "s3cret-id";
const identity = identityOf(id);

describe("shownImport", () => {
  it.each([
    ["shows an id", { id }, { id }],
    ["shows an identity", { identity }, { id: "", identity }],
    ["hides a secret id", { id, concealed: true }, { id: "(sensitive value)" }],
    ["hides a secret identity", { identity, concealed: true }, { id: "(sensitive value)" }],
  ])("%s", (_, source, want) => {
    expect(shownImport(source)).toStrictEqual(want);
  });
});

describe("importSecret", () => {
  const secret = (value) => conceal(value, "the sensitive id of an import block");

  it.each([
    ["a plain id", { id }, undefined],
    ["a secret id", { id, concealed: true }, secret(stringValue(id))],
    ["a secret identity", { identity, concealed: true }, secret(identity)],
    ["neither an id nor an identity", { concealed: true }, undefined],
  ])("of %s", (_, source, want) => {
    expect(importSecret(source)).toEqual(want);
  });
});

describe("concealImported", () => {
  const object = thing({ id, arn: `arn:${id}`, name: "web" });

  it.each([
    ["nothing for a plain id", object, { id }, []],
    ["a secret id and its copies", object, { id, concealed: true }, [".arn concealed", ".id concealed"]],
    ["a secret identity and its copies", object, { identity, concealed: true }, [".arn concealed", ".id concealed"]],
    [
      "an id that is too short to search for",
      thing({ id: "7", name: "web7" }),
      { id: "7", concealed: true },
      [".id concealed"],
    ],
    [
      "the copies of a sensitive attribute",
      withSensitive(thing({ name: "s3cret-name", arn: "https://s3cret-name" }), "name"),
      { id },
      [".arn concealed", ".name sensitive"],
    ],
  ])("conceals %s", (_, value, source, want) => {
    expect(marksIn(concealImported(value, answeringInstance({}).instance, source))).toEqual(want);
  });
});
