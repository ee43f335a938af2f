import { type Diagnostic, DiagnosticList, quoted, type WithDiagnostics } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import type { ApplyCheck, PlanCheck } from "@landform/policy/check";

/**
 * The checks that each plan has passed. They follow the plan, so that no way of saving or applying it can leave them
 * behind. The key is the plan's list of changes, which all copies of the plan share.
 */
const passedChecks = new WeakMap<Plan["changes"], readonly PlanCheck[]>();

/** A new check takes the place of an earlier one by the same policies, unless only that is waiting for a value. */
export function recordPassedCheck(plan: Plan, check: PlanCheck): void {
  const isReplaced = ({ names, pending }: PlanCheck): boolean =>
    names.every((name) => check.names.includes(name)) && pending.every((name) => check.pending.includes(name));
  const others = checksOf(plan).filter((earlier) => !isReplaced(earlier));
  passedChecks.set(plan.changes, [...others, check]);
}

/** What a saved plan records: the names of the policies that have read an unknown value. */
export function pendingChecks(plan: Plan): Pick<Plan, "pendingPolicies"> {
  const names = [...(plan.pendingPolicies ?? []), ...checksOf(plan).flatMap(({ pending }) => pending)];
  return { pendingPolicies: [...new Set(names)] };
}

/** An error if a saved plan is waiting for policies that have not been given again. */
export function missingPolicies(plan: Plan): readonly Diagnostic[] {
  const given = checksOf(plan).flatMap(({ names }) => names);
  const missing = (plan.pendingPolicies ?? []).filter((name) => !given.includes(name));
  if (missing.length === 0) return [];
  const detail = `These policies read values that were not final when the plan was saved, and have to check them during the apply: ${missing.map((name) => quoted(name)).join(", ")}. Apply the plan with the same -policy options ("policies" in the library), or create a new plan.`;
  return [{ severity: "error", summary: "Saved plan needs its policies", detail }];
}

/** The guard for an apply of the plan, if policies have checked it. After errors, the apply must not start. */
export async function checkDuringApply(plan: Plan): Promise<WithDiagnostics<ApplyCheck | undefined>> {
  const diags = new DiagnosticList();
  diags.addAll(missingPolicies(plan));
  const checks: ApplyCheck[] = [];
  for (const check of checksOf(plan)) {
    const { value, diagnostics } = await check.startApply(plan);
    diags.addAll(diagnostics);
    if (value !== undefined) checks.push(value);
  }
  const value = checks.length > 1 ? (await import("@landform/policy/check")).combinedChecks(checks) : checks[0];
  return { value, diagnostics: diags.items };
}

function checksOf(plan: Plan): readonly PlanCheck[] {
  return passedChecks.get(plan.changes) ?? [];
}
