import { DiagnosticList, formatRange } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import { headline, ruleOf, validatingScope } from "../../../../../../tests/support/configured-instance.js";
import { evaluated, expressionOf, notationScope } from "../../../../../../tests/support/value-notation.js";
import { plan } from "../../operations/plan.js";
import {
  contextFor,
  formatDiagnostics,
  loadFiles,
  planRequest,
  terraform,
  tofu,
} from "../../testing/engine-fixture.js";
import { TestCloud } from "../../testing/test-provider.js";
import { checkValidations } from "./variable-validation.js";

/** Validate `var.v`, which is "given", with rules that are each a condition and a message. */
function validated(rules: string[][], { dialect = terraform, isValidation = false, inputRange } = {}) {
  const validations = rules.map(([condition, message]) => ruleOf("validation", condition, message));
  const config = { name: "v", validations, range: expressionOf("v", "variable").range };
  const variable = {
    config,
    value: evaluated('"given"'),
    address: "module.m[0].var.v",
    configAddress: "module.m.var.v",
    inputRange,
  };
  const reached: string[] = [];
  const scope = {
    variables: new Map([
      ["var", evaluated('{ v = unknown, w = "other" }')],
      ["local", evaluated('{ v = "local" }')],
    ]),
    recorder: { reach: (kind, range) => reached.push(`${kind} ${formatRange(range)}`) },
    parent: notationScope(dialect),
  };
  const diags = new DiagnosticList();
  const check = checkValidations(variable, isValidation ? validatingScope(scope) : scope, dialect, diags);
  return { check, ...check.result, diagnostics: diags.items, headlines: diags.items.map(headline), reached };
}

const invalidValue = "error at variable:1,1-2: Invalid value for variable";

describe("the condition of a validation rule", () => {
  it.each([
    { condition: "true", status: "pass", want: [] },
    { condition: '"true"', status: "pass", want: [] },
    { condition: "sensitive(true)", status: "pass", want: [] },
    { condition: 'var.v == "given"', status: "pass", want: [] },
    { condition: 'var.w == "other" && local.v == "local" && var != null', status: "pass", want: [] },
    { condition: "unknown", status: "unknown", want: [] },
    { condition: "unknown_list", status: "unknown", want: [] },
    { condition: "null", status: "error", want: ["error at condition:1,1-5: Invalid variable validation result"] },
    { condition: "var.v", status: "error", want: ["error at condition:1,1-6: Invalid variable validation result"] },
    { condition: "var.x", status: "error", want: ["error at condition:1,4-6: Unsupported attribute"] },
  ])("$condition gives $status", ({ condition, status, want }) => {
    expect(validated([[condition]])).toMatchObject({ status, failureMessages: [], headlines: want, reached: [] });
  });

  it("fails with its message, and counts as reached", () => {
    const { check, diagnostics, reached } = validated([['var.v == "x"', '" Not ${var.v}. "']]);
    const address = "module.m[0].var.v";
    expect(check).toEqual({
      objectKind: "var",
      configAddress: "module.m.var.v",
      result: { address, status: "fail", failureMessages: ["Not given."] },
    });
    expect(formatDiagnostics(diagnostics)).toBe(
      `error: variable:1,1-2: Invalid value for variable [${address}]; Not given.\n\nThe rule is at rule:1,1-5.`,
    );
    expect(reached).toEqual(["validation condition:1,1-13"]);
  });

  it("blames the argument of the module call, if there is one", () => {
    const { headlines } = validated([["false"]], { inputRange: expressionOf("v", "call").range });
    expect(headlines).toEqual(["error at call:1,1-2: Invalid value for variable"]);
  });
});

describe("the message of a validation rule", () => {
  const hidden = (mark: string) => `The error message is hidden, because it includes ${mark} values.`;
  const refersTo = (mark: string, end: number) => [
    `error at message:1,1-${end}: Error message refers to ${mark} values`,
  ];

  it.each([
    { message: "12", text: "12", want: [] },
    { message: "null", text: "", want: [] },
    { message: "[]", text: "", want: ["error at message:1,1-3: Invalid error message"] },
    { message: "var.x", text: "", want: ["error at message:1,4-6: Unsupported attribute"] },
    { message: "sensitive(1)", text: hidden("sensitive"), want: refersTo("sensitive", 13) },
    { message: "ephemeral_text", text: hidden("ephemeral"), want: refersTo("ephemeral", 15) },
    { message: "concealed_text", text: hidden("sensitive"), want: [] },
  ])("$message is shown as $text", ({ message, text, want }) => {
    const found = validated([["false", message]]);
    expect(found).toMatchObject({ status: "fail", failureMessages: [text], headlines: [...want, invalidValue] });
    const [shown] = found.diagnostics.at(-1).detail.split("\n");
    expect(shown).toBe(text || "Failed to evaluate condition error message.");
  });

  it("is the only error if it is not known", () => {
    expect(validated([["false", "unknown"]])).toMatchObject({
      status: "fail",
      failureMessages: [""],
      headlines: ["error at message:1,1-8: Invalid error message"],
      diagnostics: [{ extra: { kind: "expression", causedByUnknown: true } }],
    });
  });

  it.each([
    { dialect: terraform, want: undefined },
    { dialect: tofu, want: { kind: "expression", causedBySensitive: true } },
  ])("names a sensitive value as the cause only in OpenTofu ($dialect.name)", ({ dialect, want }) => {
    expect(validated([["false", "sensitive(1)"]], { dialect }).diagnostics[0].extra).toEqual(want);
  });
});

describe("several validation rules", () => {
  it.each([
    { dialect: terraform, want: ["1", "2"] },
    { dialect: tofu, want: ["1"] },
  ])("fail with the messages $want in $dialect.name", ({ dialect, want }) => {
    const found = validated([["true"], ["unknown"], ["false", "1"], ["false", "2"]], { dialect });
    expect(found).toMatchObject({ status: "fail", failureMessages: want });
  });

  const [inCondition, inMessage] = ["condition", "message"].map((part) => `error at ${part}:1,1-11: Undeclared name`);
  it.each([
    { dialect: terraform, rules: [["false"], ["undeclared"], ["true", "undeclared"]], want: [inCondition, inMessage] },
    { dialect: terraform, rules: [["true"], ["false"]], want: [invalidValue] },
    { dialect: tofu, rules: [["true"], ["undeclared"], ["true", "undeclared"]], want: [inCondition] },
    { dialect: tofu, rules: [["false", "undeclared"]], want: [inMessage] },
  ])("have their references checked first in $dialect.name: $rules", ({ dialect, rules, want }) => {
    expect(validated(rules, { dialect, isValidation: true }).headlines).toEqual(want);
  });
});

const files = {
  "main.tf": `
    variable "secret" {
      sensitive = true
      default   = "hush"
    }
    variable "token" {
      ephemeral = true
      default   = "hush"
    }
    module "m" {
      source = "./m"
      given  = var.secret
      inside = { of = var.secret }
      token  = var.token
    }
  `,
  "m/main.tf": ["given", "inside", "token"]
    .map(
      (name) => `
        variable "${name}" {
          ephemeral = ${name === "token"}
          validation {
            condition     = jsonencode(var.${name}) == "no"
            error_message = "not \${jsonencode(var.${name})}"
          }
        }
      `,
    )
    .join(""),
};

describe("validation of variables", () => {
  it.each([terraform, tofu])("shows no secret that is given ($name)", async (dialect) => {
    const context = await contextFor(files, new TestCloud());
    const { diagnostics } = await plan({ ...context, config: await loadFiles(files, dialect), dialect }, planRequest);
    const text = formatDiagnostics(diagnostics);
    expect(text).not.toContain("hush");
    expect(text.match(/Error message refers to (sensitive|ephemeral) values/g)).toHaveLength(3);
  });
});
