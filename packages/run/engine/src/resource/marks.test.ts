import {
  attributeStep,
  conceal,
  formatPath,
  getAttribute,
  objectValue,
  stringValue,
  unknownValue,
} from "@landform/cty";
import { dialectNamed } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { placeOf } from "../../../../../tests/support/journal-notation.js";
import { evaluated, formatValue } from "../../../../../tests/support/scripted-instance.js";
import { attribute, blockOf } from "../../../../language/schema/src/testing.js";
import {
  concealedLike,
  differingSensitivity,
  referencedValue,
  sameSensitivity,
  sensitiveMarks,
  withConfigMarks,
  withCopiesConcealed,
  withSchemaMarks,
} from "./marks.js";

const schema = { block: blockOf({ key: attribute("computed sensitive"), name: attribute("optional") }) };
const blockIn = (dialect) => ({ dialect: dialectNamed(dialect), schema });
const answer = evaluated('{ key = "k", name = "a" }');
const atName = (...marks) => [{ path: [attributeStep("name")], marks: new Set(marks) }];

describe("the marks of a provider's response", () => {
  it.each([
    [[], "{key=sensitive(k), name=a}"],
    [["sensitive"], "{key=sensitive(k), name=sensitive(a)}"],
    [["ephemeral"], "{key=sensitive(k), name=a}"],
    [["ephemeral", "sensitive"], "{key=sensitive(k), name=sensitive(a)}"],
  ])("with an argument that is %j are %s", (marks, want) => {
    expect(formatValue(withConfigMarks(answer, atName(...marks), blockIn("terraform")))).toBe(want);
  });

  it("only conceal what the schema calls sensitive where the release loses that", () => {
    const marked = withConfigMarks(answer, atName("sensitive"), blockIn("terraform"), true);
    expect(formatValue(marked)).toBe("{key=concealed(k), name=sensitive(a)}");
  });

  it("are not put on an unknown object", () => {
    const whole = [{ path: [], marks: new Set(["sensitive"]) }];
    expect(formatValue(withConfigMarks(unknownValue(answer.type), whole, blockIn("terraform")))).toBe("?");
  });

  it("conceal a copy of a secret argument", () => {
    const name = conceal(stringValue("s3cr3t-Passw0rd"), "a secret");
    const instance = {
      ...placeOf("a"),
      block: { schema: { block: blockOf({ key: attribute("computed"), name: attribute("optional") }) } },
    };
    const response = objectValue({ key: stringValue("s3cr3t-Passw0rd"), name });
    const marked = withCopiesConcealed(response, instance, objectValue({ key: evaluated("null"), name }));
    expect(formatValue(getAttribute(marked, "key"))).toBe("concealed(s3cr3t-Passw0rd)");
  });
});

it.each([
  ["terraform-1.7", "{key=concealed(k), name=a}", "{key=sensitive(k), name=a}"],
  ["terraform-1.8", "{key=sensitive(k), name=a}", "{key=k, name=a}"],
])("%s marks an object as %s, and makes %s of a reference to an unmarked one", (dialect, onObject, onReference) => {
  const values = [withSchemaMarks(answer, blockIn(dialect)), referencedValue(answer, blockIn(dialect))];
  expect(values.map(formatValue)).toEqual([onObject, onReference]);
});

it("conceals an object in the same places as the planned one", () => {
  const planned = evaluated("{ key = var.sensitive, name = var.concealed }");
  expect(formatValue(concealedLike(answer, planned))).toBe("{key=k, name=concealed(a)}");
});

it.each([
  ["[1, 2]", "[3, 4]", []],
  ["[1, 2]", "[var.concealed, var.ephemeral]", []],
  ["[sensitive(1), sensitive(2)]", "[sensitive(3), sensitive(4)]", []],
  ["[sensitive(1), 2]", "[1, 2]", ["[0]"]],
  ["[1, 2]", "[1, sensitive(2)]", ["[1]"]],
  ["[sensitive(1), 2]", "[sensitive(1), sensitive(2)]", ["[1]"]],
  ["[sensitive(1), sensitive(2), 3]", "[sensitive(1), 2, sensitive(3)]", ["[1]", "[2]"]],
])("the sensitivity of %s and %s differs at %j", (one, other, want) => {
  const [a, b] = [evaluated(one), evaluated(other)];
  expect(differingSensitivity(a, b).map((path) => formatPath(path))).toEqual(want);
  expect(sameSensitivity(a, b)).toBe(want.length === 0);
});

it("lists the sensitive places without their other marks", () => {
  const value = evaluated("{ key = var.concealed, name = sensitive(var.ephemeral) }");
  expect(sensitiveMarks(value)).toEqual(atName("sensitive"));
});
