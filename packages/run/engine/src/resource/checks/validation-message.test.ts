import { DiagnosticList } from "@landform/diagnostics";
import { parseJsonExpression } from "@landform/hcl";
import { expect, it } from "vitest";
import { headline, ruleOf } from "../../../../../../tests/support/configured-instance.js";
import { expressionOf, inFull, notationScope } from "../../../../../../tests/support/value-notation.js";
import { evaluateValidationMessage } from "./validation-message.js";

const rule = ruleOf("validation", "false");
const json = (data: unknown) => parseJsonExpression(JSON.stringify(data), "message").value;

function shown(errorMessage: object) {
  const diags = new DiagnosticList();
  const value = evaluateValidationMessage({ ...rule, errorMessage }, notationScope(), diags);
  return { value: inFull(value), diagnostics: diags.items };
}

it.each([
  { syntax: "native", message: expressionOf('"At most ${1 + 1}."') },
  { syntax: "JSON", message: json("At most ${1 + 1}.") },
])("evaluates a template in $syntax syntax", ({ message }) => {
  expect(shown(message)).toEqual({ value: '"At most 2."', diagnostics: [] });
});

it("takes a JSON string literally if it fails as a template, and warns", () => {
  const { value, diagnostics } = shown(json("Write ${name}."));
  expect(value).toBe('"Write ${name}."');
  expect(diagnostics.map(headline)).toEqual([
    "warning at message:1,1-17: Validation error message expression is invalid",
  ]);
  expect(diagnostics[0].context).toEqual(rule.range);
  expect(diagnostics[0].detail).toMatch(/:\n\nmessage:1,10-14: Unknown variable; [^\n]+$/);
});

it.each([
  { what: "a native template", message: expressionOf('"Write ${name}."') },
  { what: "a JSON array", message: json(["Write ${name}."]) },
])("reports the errors of $what", ({ message }) => {
  expect(shown(message).diagnostics).toMatchObject([{ severity: "error", summary: "Unknown variable" }]);
});
