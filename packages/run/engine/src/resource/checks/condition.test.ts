import { DiagnosticList, formatRange } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import { headline, ruleOf, validatingScope } from "../../../../../../tests/support/configured-instance.js";
import { inFull, notationScope } from "../../../../../../tests/support/value-notation.js";
import { formatDiagnostics, tofu } from "../../testing/engine-fixture.js";
import { checkCondition } from "./condition.js";

function checked(condition: string, { kind = "precondition", message = '"No."', words, ...given } = {}) {
  const reached: string[] = [];
  const recorder = { reach: (part, range) => reached.push(`${part} ${formatRange(range)}`) };
  const scope = { recorder, parent: notationScope() };
  const context = { scope, dialect: tofu, address: "a.b", objectKind: "resource", severity: "error", ...given };
  const diags = new DiagnosticList();
  const result = checkCondition(ruleOf(kind, condition, message), context, diags, words);
  return { result, diagnostics: diags.items, headlines: diags.items.map(headline), reached };
}

const failed = "error at condition:1,1-6: Resource precondition failed";
const extra = { kind: "check", address: "a.b", objectKind: "resource" };

describe("a condition", () => {
  it.each([
    { condition: "true", status: "pass", want: [] },
    { condition: '"true"', status: "pass", want: [] },
    { condition: "sensitive(true)", status: "pass", want: [] },
    { condition: "unknown", status: "unknown", want: [] },
    { condition: "null", status: "error", want: ["error at condition:1,1-5: Invalid condition result"] },
    { condition: '"maybe"', status: "error", want: ["error at condition:1,1-8: Invalid condition result"] },
    { condition: "{}.a", status: "error", want: ["error at condition:1,3-5: Unsupported attribute"] },
  ])("$condition gives $status", ({ condition, status, want }) => {
    const { result, headlines, reached } = checked(condition);
    expect({ result, headlines, reached }).toEqual({ result: { status }, headlines: want, reached: [] });
  });

  it("fails with its message and the values that it compares, and counts as reached", () => {
    const { result, diagnostics, reached } = checked("1 == 2");
    expect(result).toEqual({ status: "fail", message: "No." });
    expect(formatDiagnostics(diagnostics)).toBe("error: condition:1,1-7: Resource precondition failed [a.b]; No.");
    expect(diagnostics[0].extra).toEqual(extra);
    expect(diagnostics[0].compared.map(inFull)).toEqual(["1", "2"]);
    expect(reached).toEqual(["precondition condition:1,1-7"]);
  });

  it.each([
    { kind: "postcondition", want: "error at condition:1,1-6: Resource postcondition failed" },
    { kind: "assert", severity: "warning", want: "warning at condition:1,1-6: Check block assertion failed" },
    {
      words: "Module output value precondition",
      want: "error at condition:1,1-6: Module output value precondition failed",
    },
    { isValidation: true, want: failed },
  ])("fails as $want", ({ want, ...options }) => {
    expect(checked("false", options).headlines).toEqual([want]);
  });

  it("has its references checked first in a validation, and reported once", () => {
    const scope = validatingScope(notationScope());
    expect(checked("undeclared", { message: "undeclared", scope })).toMatchObject({
      result: { status: "error" },
      headlines: ["error at condition:1,1-11: Undeclared name", "error at message:1,1-11: Undeclared name"],
    });
  });
});

describe("an assertion", () => {
  it("warns if it is not known yet", () => {
    expect(checked("unknown", { kind: "assert" })).toMatchObject({
      result: { status: "unknown" },
      headlines: ["warning at condition:1,1-8: Check block assertion known after apply"],
      diagnostics: [{ extra }],
    });
  });

  it("is not evaluated in a validation", () => {
    expect(checked("false", { kind: "assert", isValidation: true })).toMatchObject({
      result: { status: "unknown" },
      headlines: [],
    });
  });
});

describe("the message of a condition", () => {
  it.each([
    { message: '" No.\\n"', text: "No.", want: [] },
    { message: "12", text: "12", want: [] },
    { message: "concealed_text", text: "The error message is hidden, because it includes sensitive values.", want: [] },
    { message: "unknown", text: "", want: [] },
    {
      message: "sensitive(1)",
      text: "",
      want: ["warning at message:1,1-13: Error message refers to sensitive values"],
    },
    {
      message: "ephemeral_text",
      text: "",
      want: ["warning at message:1,1-15: Error message refers to ephemeral values"],
    },
  ])("$message is shown as $text", ({ message, text, want }) => {
    const found = checked("false", { message });
    expect(found).toMatchObject({ result: { status: "fail", message: text }, headlines: [...want, failed] });
    expect(found.diagnostics.at(-1).detail).toBe(
      text || "The condition is false, and its error_message could not be evaluated.",
    );
  });

  it.each([
    { message: "null", want: "error at message:1,1-5: Invalid error message" },
    { message: "[]", want: "error at message:1,1-3: Invalid error message" },
    { message: "[{}.a]", want: "error at message:1,4-6: Unsupported attribute" },
  ])("$message is an error even if the condition holds", ({ message, want }) => {
    expect(checked("true", { message })).toMatchObject({ result: { status: "error" }, headlines: [want] });
  });

  it.each([
    {
      message: "sensitive(1)",
      want: "sensitive values. Leave them out, or wrap them in nonsensitive() if they are safe to show.",
    },
    { message: "ephemeral_text", want: "ephemeral values. Leave them out, or wrap them in ephemeralasnull()." },
  ])("$message is hidden with advice", ({ message, want }) => {
    expect(checked("true", { message }).diagnostics[0].detail).toBe(
      `The error_message is hidden, because it includes ${want}`,
    );
  });
});
