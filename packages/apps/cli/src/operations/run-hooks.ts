import { type Diagnostic, hasErrors, withoutRepeatedWarnings, withoutRepeats } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { EngineEvent } from "@landform/engine";
import { isApplyable } from "@landform/plan";
import type { PlanRequest, PlanReviewer, RunHooks } from "@landform/project";
import type { Interrupts } from "../interrupts.js";
import type { ApplyView } from "../views/live/apply-view.js";
import { both } from "../views/output-mode.js";
import { presentPlan, presentSavedPlan, showExplanations } from "../views/present-plan.js";
import { showProgress } from "../views/progress.js";
import { afterSummary, report } from "../views/report.js";
import type { PlanOfProject } from "../views/show-plan.js";
import { showUndo } from "../views/show-undo.js";
import type { ViewContext } from "../views/view-context.js";
import { withOperationStatus } from "../views/with-status.js";

/** How a command shows its plan. A summary also omits the line for each object that is read. */
export interface PlanView {
  readonly format: "full" | "summary" | "none";
  /** Follow the plan with the cause of each change. */
  readonly explains?: boolean;
}

interface ShownJob {
  readonly context: ViewContext;
  readonly interrupts: Interrupts;
  readonly view: PlanView;
  readonly live?: ApplyView | undefined;
  readonly prompt?: PlanReviewer | undefined;
  /** Called before an apply that needs no approval, instead of the prompt. */
  readonly beforeUnaskedApply?: ((project: PlanRequest["project"]) => Promise<void>) | undefined;
}

/**
 * The hooks that show a run in the terminal. Diagnostics are held until the prompt or `flush`, so that they follow the
 * plan and similar ones are merged. `warnings` are the first to be held.
 */
export function runHooks(
  job: ShownJob,
  request: PlanRequest,
  warnings: readonly Diagnostic[],
): { readonly hooks: RunHooks; readonly flush: () => void } {
  const { context, prompt } = job;
  const { goal, project, policies } = request;
  const show = (diagnostics: readonly Diagnostic[]): void =>
    void report(context, diagnostics, { sources: policies.withSources(project.lookup) });
  let held = warnings;
  const flush = (): void => {
    show(held);
    held = [];
  };
  const dropsRepeats = goal === "plan" && hasFeature(project.dialect, "uniquePlanWarnings");
  const askUser: PlanReviewer = async (planned) => {
    if (!isApplyable(planned.plan)) return true;
    if (prompt === undefined) {
      await job.beforeUnaskedApply?.(planned.project);
      return true;
    }
    flush();
    return prompt(planned);
  };
  let areFindingsListed = false;
  const hooks: RunHooks = {
    report(diagnostics, step) {
      if (step === "lock" || step === "unlock") return show(diagnostics);
      const fresh = step === "policies" && areFindingsListed ? afterSummary(context, diagnostics) : diagnostics;
      const earlier = step === "apply" && goal === "apply" ? held.filter(outlastsApply) : held;
      held = [
        ...earlier,
        ...(step === "plan" && dropsRepeats ? withoutRepeats(withoutRepeatedWarnings(fresh)) : fresh),
      ];
    },
    onUnsavedState: (stateJson) => context.terminal.err(stateJson),
    showUndo: (command, lifetime) => showUndo(context, command, lifetime),
    watch: watchInTerminal(job, request),
    async showPlan(planned, findings) {
      const isShown = await showPlan(job, request, planned, findings);
      areFindingsListed = isShown && job.view.format === "summary";
    },
    reviewers: [askUser],
    isAutoApproved: prompt === undefined,
    allowUnknownCreates: prompt !== undefined,
  };
  return { hooks, flush };
}

/** What a plan says of `check` blocks and unconfirmed objects is dropped if the apply checks them again. */
function outlastsApply({ extra }: Diagnostic): boolean {
  if (extra?.kind === "unconfirmedObjects") return !extra.checksAll;
  return extra?.kind !== "check" || extra.objectKind !== "check";
}

function watchInTerminal({ context, interrupts, view, live }: ShownJob, { options }: PlanRequest): RunHooks["watch"] {
  const { refresh = true, targets = [], excludes = [], invoke } = options;
  const readsAll = refresh && targets.length + excludes.length === 0 && invoke === undefined;
  return (operation, work) => {
    if (operation.kind === "apply" && live !== undefined) {
      const onEvent = both((event: EngineEvent) => live.record(event), showProgress(context, live));
      return interrupts.during(() => live.during([{ plan: operation.plan }], () => work(onEvent)));
    }
    const isPlan = operation.kind === "plan";
    const progress = showProgress(isPlan && view.format === "summary" ? { ...context, concise: true } : context);
    const shown = isPlan && !readsAll ? { ...operation, state: undefined } : operation;
    return interrupts.during(() => withOperationStatus(context, shown, (status) => work(both(status, progress))));
  };
}

/** Show a plan in the job's format. Returns whether it was shown. */
async function showPlan(
  { context, view }: ShownJob,
  request: PlanRequest,
  planned: PlanOfProject,
  findings: readonly Diagnostic[],
): Promise<boolean> {
  const isSummary = view.format === "summary";
  const { errored, changes, outputChanges } = planned.plan;
  if (request.earlierPlan !== undefined) {
    await presentSavedPlan(context, planned, isSummary, findings);
    return isSummary;
  }
  // Only `plan` shows a plan that failed before its first change.
  const isEmptyFailure = errored && changes.length + outputChanges.length === 0;
  if (view.format === "none" || (isEmptyFailure && request.goal !== "plan")) return false;
  await presentPlan(context, planned, isSummary, findings);
  if (view.explains === true && !errored && !hasErrors(findings)) await showExplanations(context, planned);
  return true;
}
