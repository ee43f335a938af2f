import { invariant } from "@landform/diagnostics";
import { noProgressErrors } from "@landform/engine";
import { guardAutoApproval, type Policies, reviewPlan, runRounds, type Verdict } from "@landform/project";
import { rootError } from "@landform/repository/roots";
import type { RootSet, RootsRun } from "../root.js";
import { isUnplanned, type RootPlan, type RootsPlan } from "../roots-plan.js";
import { deleteStageStates } from "../stages/delete-stage-states.js";
import { hasStopped, type RootOutcome } from "./apply-root.js";
import { applyRound, type RootsProgress } from "./apply-round.js";
import { checkPolicies } from "./check-roots.js";
import { FailureTolerances, hasFailureTolerance } from "./failure-tolerances.js";

export interface RootsResult {
  /** "refused": a plan failed, or a policy or reviewer rejected it, so that its round changed nothing. */
  readonly status: "complete" | "waiting" | "failed" | "refused";
  readonly roots: readonly RootOutcome[];
  /** The roots that still wait because a round has made no progress. */
  readonly stalled?: readonly string[];
}

export interface RootsReview {
  /** The roots that the plan was made from. */
  readonly set: RootSet;
  readonly policies: Policies;
  /** Called with each round's plan and its policy results, whether or not it can be applied. */
  readonly onPlan?: (plan: RootsPlan) => Promise<void>;
  /** Callbacks that approve or reject each round's plan after the policies have passed. Rounds are counted from 1. */
  readonly reviewers?: readonly ((plan: RootsPlan, round: number) => Verdict | Promise<Verdict>)[];
  /**
   * Replaces the reviewers, and returns the roots of each round's plan that may be applied. The other roots'
   * rounds then go on after a failure, so the gate must hold back the dependents of every root that failed or was left out.
   */
  readonly gate?: (plan: RootsPlan) => Promise<readonly RootPlan[]>;
  /** Called after each round, with its roots and the outcomes of all rounds so far. */
  readonly onApplied?: (roots: readonly RootPlan[], outcomes: ReadonlyMap<string, RootOutcome>) => void;
  readonly onProgress?: (progress: RootsProgress) => void;
  /** Runs `work`, which applies the approved roots of one round. */
  readonly watch?: <T>(roots: readonly RootPlan[], work: () => Promise<T>) => Promise<T>;
  /**
   * Plans the named roots for the next round, given the plans applied so far. Without it, only one round is applied.
   */
  readonly replan?: (names: readonly string[], applied: readonly RootPlan[]) => Promise<RootsPlan>;
}

/** Review and apply a plan, and then further rounds until no root waits or one fails. A destroy ends its stages. */
export async function applyRoots(first: RootsPlan, review: RootsReview, run: RootsRun): Promise<RootsResult> {
  const outcomes = new Map<string, RootOutcome>();
  const applied: RootPlan[] = [];
  const tolerances = new FailureTolerances();
  const options = { canPlanAgain: review.replan !== undefined, onProgress: review.onProgress, tolerances };
  const { watch = (_, work) => work() } = review;
  let status: RootsResult["status"] = "complete";
  const end = (final: RootsResult["status"]) => {
    status = final;
    return { waiting: [] };
  };
  const { stalled } = await runRounds<RootsPlan, RootPlan>(first, {
    async apply(plan, round) {
      const approved = await reviewRound(plan, round, review, run);
      if (approved === undefined) return end("refused");
      tolerances.recordPlans(plan.roots);
      const { outcomes: ended, postponed } = await watch(approved.roots, () => applyRound(approved, options, run));
      for (const outcome of ended) {
        const earlier = outcomes.get(outcome.name)?.counts ?? [];
        outcomes.set(outcome.name, { ...outcome, counts: [...earlier, ...outcome.counts] });
      }
      review.onApplied?.(approved.roots, outcomes);
      const hasFailed = [...outcomes.values()].some(hasStopped);
      const endsAtFailure = !run.continuesAfterFailure || run.failsFast || run.signal.aborted;
      if (hasFailed && endsAtFailure && review.gate === undefined) return end("failed");
      const waiting = approved.roots.filter(({ name }) => outcomes.get(name)?.status === "waiting");
      if (waiting.length === 0) return end(hasFailed ? "failed" : "complete");
      if (review.replan === undefined) return end(hasFailed ? "failed" : "waiting");
      applied.push(...waiting.filter(({ name }) => !postponed.has(name)));
      // A deployment whose turn comes next will have the same deferred changes then, which is no lack of progress.
      const passesTurn =
        waiting.length < approved.roots.length &&
        waiting.some((root) => postponed.has(root.name) && hasFailureTolerance(root));
      return { waiting, isRetry: passesTurn || ended.some(({ isRetried }) => isRetried) };
    },
    next(waiting) {
      invariant(review.replan !== undefined, "roots wait only if they can be planned again");
      return review.replan(
        waiting.map(({ name }) => name),
        applied,
      );
    },
  });
  reportNoProgress(stalled, run);
  if (!(await deleteStageStates(first, review.set, run)) && status === "complete") status = "failed";
  const roots = [...outcomes.values()];
  return stalled.length > 0 ? { status: "failed", roots, stalled: stalled.map(({ name }) => name) } : { status, roots };
}

/** Report why another round has left the `stalled` roots waiting. Those that only wait for another root get no error. */
function reportNoProgress(stalled: readonly RootPlan[], run: RootsRun): void {
  const causes = stalled.flatMap(({ name, content }) => (content?.plan.deferred.length ? { name, ...content } : []));
  for (const { name, project, plan } of causes) run.report(name, noProgressErrors(project.root, plan), project.lookup);
  if (causes.length > 0) return;
  const detail =
    "Another round left the same changes waiting. They depend on a value that is unknown in every plan, such as timestamp(). Use a value that is known once it has been applied.";
  for (const { name } of stalled) run.report(name, [rootError("Deferred changes make no progress", detail)]);
}

/** Check a round's plan with the policies, then the gate or the reviewers. Returns undefined if it is rejected. */
async function reviewRound(planned: RootsPlan, round: number, review: RootsReview, run: RootsRun) {
  const { plan } = await checkPolicies(planned, review.policies, run);
  await review.onPlan?.(plan);
  if (review.gate) return { ...plan, roots: await review.gate(plan) };
  if (plan.roots.some((root) => stopsRound(root, run)) || run.signal.aborted) return undefined;
  // Only a new plan can be planned again. A saved one has had its review.
  const isAutoApproved = review.replan !== undefined && !review.reviewers?.length;
  if (isAutoApproved && !(await passesApprovalChecks(plan, run))) return undefined;
  const subject = plan.roots.find(({ content }) => content !== undefined)?.content;
  if (subject === undefined) return plan;
  // Adapt the reviewers of the whole round to `reviewPlan`, which validates their verdicts.
  const reviewers = (review.reviewers ?? []).map((reviewer) => () => reviewer(plan, round));
  const { value, diagnostics } = await reviewPlan(subject, reviewers);
  run.report(undefined, diagnostics);
  return value && plan;
}

/** Report the deployments of Terraform Stacks that may not be applied without a review. */
async function passesApprovalChecks({ roots }: RootsPlan, run: RootsRun): Promise<boolean> {
  let passes = true;
  for (const { name, content, warnings = [] } of roots) {
    const errors = content ? await guardAutoApproval(content, warnings) : [];
    if (errors.length > 0) run.report(name, errors, content?.project.lookup);
    passes &&= errors.length === 0;
  }
  return passes;
}

/**
 * Whether a failed root stops the whole round. A policy denial or a move between states does, even if the run continues
 * after failures.
 */
function stopsRound(root: RootPlan, { continuesAfterFailure, failsFast }: RootsRun): boolean {
  const isDenied = root.content !== undefined;
  return isUnplanned(root) && (!continuesAfterFailure || failsFast === true || isDenied || root.transfer !== undefined);
}
