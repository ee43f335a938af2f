import { formatModuleInstance } from "@landform/addrs";
import {
  asBool,
  asString,
  boolValue,
  numberValue,
  objectOf,
  objectValue,
  setValue,
  string,
  stringValue,
  type Value,
} from "@landform/cty";
import { addToGroup, type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { type Expression, evaluate, type Scope } from "@landform/hcl";
import { isMove, type Plan } from "@landform/plan";
import type { ApprovalCheck, Deployment } from "../deployment.js";

interface CheckedPlan {
  readonly plan: Plan;
  readonly warnings: readonly Diagnostic[];
  /** The names of all components, so that a check can ask about one that has no changes. */
  readonly components: readonly string[];
}

/** An error for each auto-approval check that a plan does not pass. A condition that cannot be evaluated counts as failed. */
export function failedApprovalChecks({ name, checks }: Deployment, checked: CheckedPlan): readonly Diagnostic[] {
  const context = contextOf(name, checked);
  return checks.flatMap((check) => {
    const scope = { ...check.scope, variables: new Map([...(check.scope.variables ?? []), ["context", context]]) };
    return failureOf(check, scope) ?? [];
  });
}

function failureOf({ rule, condition, reason, conceal }: ApprovalCheck, scope: Scope): Diagnostic | undefined {
  const problems = new DiagnosticList();
  const result = knownResult(condition, scope, problems);
  const isBool = result?.type.kind === "bool";
  if (isBool && asBool(result)) return undefined;
  if (!isBool && !problems.hasErrors) problems.add(invalidCondition);
  const text = reason && knownResult(reason, scope, problems);
  const cause = isBool
    ? `This plan fails a check of ${rule}.`
    : `A condition of ${rule} cannot be evaluated here, so it counts as failed.`;
  const paragraphs = [
    text?.type.kind === "string" ? `${cause} ${asString(text)}` : cause,
    ...problems.items.map(conceal).map(({ summary, detail }) => `${summary}: ${detail}`),
    "Nothing was applied. Review the plan: apply it with a prompt, or save it and apply the file.",
  ];
  return {
    severity: "error",
    summary: "Plan needs a review",
    detail: paragraphs.join("\n\n"),
    subject: condition.range,
  };
}

const invalidCondition: Diagnostic = {
  severity: "error",
  summary: "Invalid condition",
  detail: "It must be true or false, and cannot use a sensitive value or one from HashiCorp's service.",
};

function knownResult(expression: Expression, scope: Scope, diags: DiagnosticList): Value | undefined {
  const problems = new DiagnosticList();
  const value = evaluate(expression, scope, problems);
  problems.addTo(diags);
  return !problems.hasErrors && value.kind === "known" && value.marks.size === 0 ? value : undefined;
}

type Change = Plan["changes"][number];

/** The value of `context`. It lacks what we cannot know, such as the service's `replans`. */
function contextOf(deployment: string, { plan, warnings, components }: CheckedPlan): Value {
  const changes = plan.changes.filter(({ address }) => address.resource.mode === "managed");
  const byComponent = new Map<string, Change[]>(components.map((name) => [`component.${name}`, []]));
  for (const change of changes) {
    const [step] = change.address.module;
    if (step === undefined) continue;
    const instance = formatModuleInstance([step]).replace(/^module/, "component");
    for (const address of new Set([`component.${step.name}`, instance])) addToGroup(byComponent, address, change);
  }
  return objectValue({
    operation: stringValue("plan"),
    success: boolValue(true),
    errors: messagesOf([]),
    warnings: messagesOf(warnings),
    plan: objectValue({
      mode: stringValue(plan.mode),
      applyable: boolValue(true),
      deployment: objectValue({ deployment_name: stringValue(deployment) }),
      changes: countsOf(changes),
      component_changes: objectValue(new Map([...byComponent].map(([address, own]) => [address, countsOf(own)]))),
    }),
  });
}

function messagesOf(diagnostics: readonly Diagnostic[]): Value {
  return setValue(
    objectOf({ summary: string, detail: string }),
    diagnostics.map(({ summary, detail }) =>
      objectValue({ summary: stringValue(summary), detail: stringValue(detail) }),
    ),
  );
}

/** A replacement counts as one addition and one removal. */
function countsOf(changes: readonly Change[]): Value {
  const withStep = (step: string): number => changes.filter(({ change }) => change.action.includes(step)).length;
  const counts = {
    add: withStep("create"),
    change: withStep("update"),
    remove: withStep("delete"),
    forget: withStep("forget"),
    import: changes.filter(({ change }) => change.importing !== undefined).length,
    move: changes.filter(isMove).length,
  };
  const total = Object.values(counts).reduce((sum, count) => sum + count);
  return objectValue(new Map(Object.entries({ ...counts, total }).map(([name, count]) => [name, numberValue(count)])));
}
