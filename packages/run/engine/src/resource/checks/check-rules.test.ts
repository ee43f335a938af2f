import { DiagnosticList } from "@landform/diagnostics";
import { expect, it } from "vitest";
import { ruleOf } from "../../../../../../tests/support/configured-instance.js";
import { notationScope } from "../../../../../../tests/support/value-notation.js";
import { tofu } from "../../testing/engine-fixture.js";
import { checkRules } from "./check-rules.js";

const object = { objectKind: "output", configAddress: "module.m.output.o" } as const;
const address = "module.m[0].output.o";

function checked(rules: string[][], diags = new DiagnosticList()) {
  const parsed = rules.map(([condition, message]) => ruleOf("precondition", condition, message));
  const context = { scope: notationScope(), dialect: tofu, address, severity: "error" } as const;
  return checkRules(parsed, object, context, diags, "Output precondition");
}

it.each([
  { rules: [], status: "pass", failureMessages: [] },
  { rules: [["true"], ["true"]], status: "pass", failureMessages: [] },
  { rules: [["true"], ["unknown"]], status: "unknown", failureMessages: [] },
  { rules: [["unknown"], ["false", "1"], ["false", "2"]], status: "fail", failureMessages: ["1", "2"] },
  { rules: [["false", "unknown"]], status: "fail", failureMessages: [] },
  { rules: [["false", "1"], ["null"]], status: "error", failureMessages: ["1"] },
])("the rules $rules give $status", ({ rules, ...want }) => {
  expect(checked(rules)).toEqual({ ...object, result: { address, ...want } });
});

it("reports a failure for the object, in the given words", () => {
  const diags = new DiagnosticList();
  checked([["false"]], diags);
  const extra = { kind: "check", address, objectKind: "output" };
  expect(diags.items).toMatchObject([{ summary: "Output precondition failed", extra }]);
});
