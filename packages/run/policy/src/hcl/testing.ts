import { dynamicUnknown, string, stringValue, unknownValue, type Value, withMark } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { evaluate, parseExpression } from "@landform/hcl";
import { createJudge } from "./judge.js";
import { loadPolicySet } from "./load-policy-set.js";
import type { ResourceSubject, Subject } from "./subjects.js";
import type { Verdict } from "./verdict.js";

const variables = new Map([
  ["late", unknownValue(string)],
  ["anything", dynamicUnknown],
  ["secret", withMark(stringValue("hunter2"), "sensitive")],
]);

/** `text` may use `late`, `anything` and `secret`. */
export function valueFrom(text: string): Value {
  return evaluate(parseExpression(text, "value").value, { variables }, new DiagnosticList());
}

export function created(type: string, attrs: string): ResourceSubject {
  return {
    kind: "resource",
    address: `${type}.a`,
    type,
    operation: "create",
    attrs: valueFrom(attrs),
    priorAttrs: undefined,
    meta: {},
  };
}

export function policyWith(condition: string, rest = "", message = '"No."'): string {
  return `resource_policy "box" "rule" {\n${rest}\nenforce {\ncondition = ${condition}\nerror_message = ${message}\n}\n}\n`;
}

export function verdictsOf(
  text: string,
  subjects: readonly Subject[],
  inputs: Record<string, string> = {},
): readonly Verdict[] {
  const { set, diagnostics } = loadPolicySet([{ filename: "a.policy.hcl", text }], inputs);
  if (set === undefined) throw new Error(diagnostics.map(({ detail }) => detail).join("\n"));
  return subjects.flatMap(
    createJudge(
      set,
      subjects.filter((subject) => subject.kind === "resource"),
    ),
  );
}
