import { formatModuleInstance } from "@landform/addrs";
import { asBool, asString, boolValue, numberValue, objectValue, stringValue, type Value } from "@landform/cty";
import { addToGroup, type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { type Expression, evaluate, type Scope } from "@landform/hcl";
import { isApplyable, isMove, type Plan } from "@landform/plan";
import type { Deployment } from "../deployment.js";

/**
 * An error for each auto-approval check that a plan does not pass. A condition that cannot be evaluated counts as failed.
 * `components` are the names of all components, so that a check can ask about one that has no changes.
 */
export function failedApprovalChecks(
  { name, checks }: Deployment,
  plan: Plan,
  components: Iterable<string>,
): readonly Diagnostic[] {
  if (!isApplyable(plan)) return [];
  const context = contextOf(name, plan, components);
  return checks.flatMap(({ rule, condition, reason, scope: own }): Diagnostic | [] => {
    const scope = { ...own, variables: new Map([...(own.variables ?? []), ["context", context]]) };
    const result = knownResult(condition, scope);
    const isBool = result?.type.kind === "bool";
    if (isBool && asBool(result)) return [];
    const text = reason && knownResult(reason, scope);
    const cause = isBool
      ? `This plan fails a check of ${rule}.`
      : `A condition of ${rule} cannot be evaluated here, so it counts as failed.`;
    const advice = "Nothing was applied. Review the plan: apply it with a prompt, or save it and apply the file.";
    return {
      severity: "error",
      summary: "Plan needs a review",
      detail: `${cause}${text?.type.kind === "string" ? ` ${asString(text)}` : ""}\n\n${advice}`,
      subject: condition.range,
    };
  });
}

function knownResult(expression: Expression, scope: Scope): Value | undefined {
  const problems = new DiagnosticList();
  const value = evaluate(expression, scope, problems);
  return !problems.hasErrors && value.kind === "known" && value.marks.size === 0 ? value : undefined;
}

type Change = Plan["changes"][number];

/** The value of `context`. It lacks what we cannot know, such as the service's `replans`. */
function contextOf(deployment: string, plan: Plan, components: Iterable<string>): Value {
  const changes = plan.changes.filter(({ address }) => address.resource.mode === "managed");
  const byComponent = new Map<string, Change[]>(Array.from(components, (name) => [`component.${name}`, []]));
  for (const change of changes) {
    const [step] = change.address.module;
    if (step === undefined) continue;
    const instance = formatModuleInstance([step]).replace(/^module/, "component");
    for (const address of new Set([`component.${step.name}`, instance])) addToGroup(byComponent, address, change);
  }
  return objectValue({
    operation: stringValue("plan"),
    success: boolValue(true),
    plan: objectValue({
      mode: stringValue(plan.mode),
      applyable: boolValue(true),
      deployment: objectValue({ deployment_name: stringValue(deployment) }),
      changes: countsOf(changes),
      component_changes: objectValue(new Map([...byComponent].map(([address, own]) => [address, countsOf(own)]))),
    }),
  });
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
