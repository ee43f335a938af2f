import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { noProgressErrors } from "@landform/engine";
import { deleteEmptyState } from "../operations/workspaces.js";
import { type AppliedCounts, addCounts } from "./apply-counts.js";
import type { AppliedRun, PlanRequest, RunHooks, RunResult } from "./plan-request.js";
import { runPlan } from "./run-plan.js";
import { addressesLeftToReplace, runRounds } from "./run-rounds.js";

export interface RoundHooks extends RunHooks {
  /** Called before each round but the first. */
  readonly onNextRound: (count: number) => void;
}

/**
 * Call `runPlan` for one root until nothing is deferred, if the root uses rounds. Each round has its own lock, plan,
 * policies and approval. An earlier plan is applied alone. The result is that of the last round, with the counts of all.
 */
export async function runInRounds(request: PlanRequest, hooks: RoundHooks): Promise<RunResult> {
  const result = await runEachRound(request, hooks);
  const problems = await endStage(request);
  // A run that has failed has reported its own errors.
  if (result.kind !== "applied" || problems.length === 0) return result;
  hooks.report(problems, "unlock");
  return hasErrors(problems) ? { ...result, kind: "failed" } : result;
}

/** After the destroy of a stage, delete its state if that is empty. Even a run that has failed may have created it. */
export async function endStage(
  run: Pick<PlanRequest, "goal" | "isStage" | "project" | "earlierPlan" | "options" | "state" | "signal">,
): Promise<readonly Diagnostic[]> {
  const isDestroy = run.goal === "apply" && (run.earlierPlan ?? run.options).mode === "destroy";
  return isDestroy && run.isStage && !run.signal.aborted ? deleteEmptyState(run.project, run.state) : [];
}

async function runEachRound(first: PlanRequest, hooks: RoundHooks): Promise<RunResult> {
  if (first.goal !== "apply" || first.earlierPlan !== undefined) return runPlan(first, hooks);
  const report = withoutRepeatedPlanWarnings(hooks.report);
  let last: RunResult = { kind: "failed" };
  let earlierCounts: AppliedCounts | undefined;
  const withTotal = (result: RunResult): RunResult =>
    result.kind === "paused" || earlierCounts === undefined
      ? result
      : { ...result, counts: result.counts ? addCounts(earlierCounts, result.counts) : earlierCounts };
  const { stalled } = await runRounds(first, {
    async apply(request, count) {
      if (count > 1) hooks.onNextRound(count);
      const showResult = async (result: RunResult) =>
        continues(result) ? undefined : hooks.showResult?.(withTotal(result));
      const result = withTotal(await runPlan(request, { ...hooks, report, showResult }));
      last = result;
      if (result.kind !== "applied" || !continues(result)) return { waiting: [] };
      earlierCounts = result.counts;
      return { waiting: [{ name: "", shown: result, request }] };
    },
    next: async ([root]) => (root ? nextRequest(root.request, root.shown) : first),
  });
  const [root] = stalled;
  if (root === undefined) return last;
  const { project, plan, counts } = root.shown;
  hooks.report(noProgressErrors(project.root, plan), "apply");
  return { kind: "failed", plan, counts };
}

function continues(result: RunResult): boolean {
  return result.kind === "applied" && result.plan.metadata.isRound === true;
}

function nextRequest(request: PlanRequest, { plan }: AppliedRun): PlanRequest {
  const { options, state } = request;
  return {
    ...request,
    options: { ...options, followsRound: true, replace: addressesLeftToReplace(options.replace ?? [], plan) },
    // The next round reads what this one has written, and keeps the backup of the state before the command.
    state: { ...state, statePath: state.stateOutPath ?? state.statePath, backupPath: "-" },
  };
}

/** Each round plans the same configuration. The results of checks pass, because each apply replaces them. */
function withoutRepeatedPlanWarnings(report: RunHooks["report"]): RunHooks["report"] {
  const seen = new Set<string>();
  const keyOf = ({ summary, detail, address, subject }: Diagnostic) =>
    JSON.stringify([summary, detail, address, subject]);
  return (diagnostics, step) => {
    if (step !== "plan") return report(diagnostics, step);
    const fresh = diagnostics.filter(
      (each) => each.severity === "error" || each.extra?.kind === "check" || !seen.has(keyOf(each)),
    );
    for (const each of fresh) seen.add(keyOf(each));
    report(fresh, step);
  };
}
