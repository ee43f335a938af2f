import type { Value } from "@landform/cty";
import { DiagnosticList, type WithDiagnostics } from "@landform/diagnostics";
import type { Unit } from "@landform/terragrunt";
import type { RootsRun } from "../root.js";
import type { OutputsOfRoot, PlanToApply, UnitApplyResult } from "../root-unit.js";
import type { RootLink } from "../roots-plan.js";
import { asWarnings, ignoreFailureInRun, unsupportedRetryErrors, waitForRetry } from "./error-rules.js";
import { withExtraArguments } from "./plan-step.js";
import { checkSavedInputs } from "./saved-inputs.js";
import { failureText, runAfterHooks, runBeforeHooks } from "./unit-hooks.js";
import { linksForSecretInputs } from "./unit-secrets.js";
import { outputsByFile, type UnitProgress } from "./unit-tree.js";
import { variablesForApply } from "./unit-variables.js";

interface ApplyStep {
  readonly planned: PlanToApply;
  /** The outputs of the roots that this command has already applied. */
  readonly applied: OutputsOfRoot;
  readonly run: RootsRun;
}

/** Applies the plan. `variables` has the values of the variables that were unknown in it. */
type ApplyPlan<T> = (
  variables: ReadonlyMap<string, Value>,
  run: RootsRun,
  links: readonly RootLink[],
) => Promise<WithDiagnostics<T>>;

/** Implements `RootUnit.apply`: evaluate the unit with the applied outputs, and call `apply` between its hooks. */
export async function applyUnit<T>(
  progress: UnitProgress,
  step: ApplyStep,
  apply: ApplyPlan<T>,
  diags: DiagnosticList,
): Promise<UnitApplyResult<T> | undefined> {
  const { runner } = progress.tree;
  const { command } = runner.options;
  const { planned, run } = step;
  const unit = await evaluateForApply(progress, step, diags);
  const context = unit?.settings && (await runner.hookContext(unit, unit.settings, command, diags));
  if (context === undefined) return undefined;
  if (planned.isSavedAlone) diags.addAll(checkSavedInputs(progress.described, planned, context.env));
  if (!progress.hasRunBeforeHooks && !diags.hasErrors) diags.addAll(await runBeforeHooks(context, command));
  const variables = variablesForApply(context.unit, planned.plan, planned.project, diags);
  if (diags.hasErrors) return undefined;

  const unitRun = withExtraArguments(run, context, command);
  const { value, diagnostics } = await apply(variables, unitRun, linksForSecretInputs(context.unit));
  progress.tree.outputs.forget(progress.described.file);
  const failure = failureText(diagnostics);
  const notice = await ignoreFailureInRun(context, failure, run);
  if (notice?.severity === "warning") {
    diags.addAll([...asWarnings(diagnostics), notice, ...(await runAfterHooks(context, command, undefined))]);
    return { value, rule: "ignore" };
  }
  const hookErrors = await runAfterHooks(context, command, failure);
  progress.failedApplies = failure === undefined ? 0 : progress.failedApplies + 1;
  const mayRetry = planned.canPlanAgain === true && hookErrors.length === 0;
  if (mayRetry && (await waitForRetry(context, failure, progress.failedApplies, run.signal))) {
    diags.addAll(asWarnings(diagnostics));
    return { value, rule: "retry" };
  }
  diags.addAll(diagnostics);
  if (notice) diags.add(notice);
  if (!planned.canPlanAgain) diags.addAll(unsupportedRetryErrors(context, failure));
  diags.addAll(hookErrors);
  return { value, rule: undefined };
}

/** Diagnostics are reported only if the evaluation fails, because the plan has already shown its warnings. */
async function evaluateForApply(
  { tree, described, canReuseDescription }: UnitProgress,
  { planned, applied }: ApplyStep,
  diags: DiagnosticList,
): Promise<Unit | undefined> {
  if (canReuseDescription) return described;
  const sources = { current: outputsByFile(tree, applied), allowsMocks: planned.plan.mode === "destroy" };
  const problems = new DiagnosticList();
  const unit = await tree.outputs.resolve(described.file, sources, problems);
  if (problems.hasErrors) diags.addAll(problems.items);
  return unit;
}
