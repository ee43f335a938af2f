import { dynamicNull, isWhollyKnown, nullValue, type Value } from "@landform/cty";
import { type Diagnostic, DiagnosticList, invariant } from "@landform/diagnostics";
import { type ApplyStanding, noProgressErrors } from "@landform/engine";
import {
  type AppliedCounts,
  type PausedRun,
  type Policies,
  type ProjectPlan,
  reviewPlan,
  runRounds,
  type StateVersion,
  type Verdict,
} from "@landform/project";
import type { State } from "@landform/state";
import { secretNames } from "../link/upstream.js";
import { moveObjectsBetweenStates } from "../moves/transfer-objects.js";
import { type RootsRun, rootError } from "../root.js";
import type { OutputsOfRoot } from "../root-unit.js";
import { hasChanges, isUnfinished, isUnplanned, type RootLink, type RootPlan, type RootsPlan } from "../roots-plan.js";
import { outputsOfPlan } from "../units/unit-runs.js";
import { checkPolicies } from "./check-roots.js";
import { rootHooks, rootSettings } from "./run-root.js";
import { walkRoots } from "./walk-roots.js";
import { usesWholeOutputs } from "./whole-outputs.js";

export interface RootOutcome {
  readonly name: string;
  /** "waiting": the root needs another round. "skipped": it was not applied, for the given `reason`. */
  readonly status: "applied" | "waiting" | "failed" | "skipped";
  readonly reason?: string;
  /** Whether the apply failed with an error that a Terragrunt `ignore` rule matches, so that other roots continue. */
  readonly isIgnored?: boolean;
  /** Whether the apply failed with an error that a Terragrunt `retry` rule matches, so that the root is planned again. */
  readonly isRetried?: boolean;
  /** The counts of changed objects, one entry for each round in which the root was applied. */
  readonly counts: readonly AppliedCounts[];
  /** What has become of the changes of an apply that has failed or was interrupted. */
  readonly standing?: ApplyStanding;
  readonly state?: State;
}

export interface RootsResult {
  /** "refused": a plan failed, or a policy or reviewer rejected it, so that its round changed nothing. */
  readonly status: "complete" | "waiting" | "failed" | "refused";
  readonly roots: readonly RootOutcome[];
}

/** A progress event: a root with changes has started or finished its apply. The counts cover the current round. */
export interface RootsProgress {
  readonly name: string;
  /** The root's result. Undefined if it has only just started. */
  readonly outcome?: RootOutcome;
  readonly running: readonly string[];
  readonly finished: number;
  readonly total: number;
}

export interface RootsReview {
  readonly policies: Policies;
  /** Called with each round's plan and its policy results, whether or not it can be applied. */
  readonly onPlan?: (plan: RootsPlan) => Promise<void>;
  /** Callbacks that approve or reject each round's plan after the policies have passed. Rounds are counted from 1. */
  readonly reviewers: readonly ((plan: RootsPlan, round: number) => Verdict | Promise<Verdict>)[];
  readonly onProgress?: (progress: RootsProgress) => void;
  /**
   * Plans the named roots for the next round, given the plans applied so far. Without it, only one round is applied.
   */
  readonly replan?: (names: readonly string[], applied: readonly RootPlan[]) => Promise<RootsPlan>;
}

/** Review and apply a plan, and then further rounds until no root waits or one fails. */
export async function applyRoots(first: RootsPlan, review: RootsReview, run: RootsRun): Promise<RootsResult> {
  const outcomes = new Map<string, RootOutcome>();
  const applied: RootPlan[] = [];
  let status: RootsResult["status"] = "complete";
  const end = (final: RootsResult["status"]) => {
    status = final;
    return { waiting: [] };
  };
  const { stalled } = await runRounds<RootsPlan, RootPlan>(first, {
    async apply(plan, round) {
      const approved = await reviewRound(plan, round, review, run);
      if (approved === undefined) return end("refused");
      const postponed = new Set<string>();
      const ended = await applyRound(approved, review, postponed, run);
      for (const outcome of ended) {
        const earlier = outcomes.get(outcome.name)?.counts ?? [];
        outcomes.set(outcome.name, { ...outcome, counts: [...earlier, ...outcome.counts] });
      }
      const stopped = new Set([...outcomes.values()].filter(hasStopped).map(({ name }) => name));
      if (stopped.size > 0 && (!run.continuesAfterFailure || run.failsFast || run.signal.aborted)) return end("failed");
      const waiting = plan.roots.filter(
        (root) =>
          (isUnfinished(root) || postponed.has(root.name)) &&
          !stopped.has(root.name) &&
          !outcomes.get(root.name)?.isIgnored,
      );
      if (waiting.length === 0) return end(stopped.size > 0 ? "failed" : "complete");
      if (review.replan === undefined) return end(stopped.size > 0 ? "failed" : "waiting");
      applied.push(...waiting.filter(({ name }) => !postponed.has(name)));
      return { waiting, isRetry: ended.some(({ isRetried }) => isRetried) };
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
  return { status: stalled.length > 0 ? "failed" : status, roots: [...outcomes.values()] };
}

/** Report why another round has left the `stalled` roots waiting. Those that only wait for another root get no error. */
export function reportNoProgress(stalled: readonly RootPlan[], run: RootsRun): void {
  const causes = stalled.flatMap(({ name, content }) => (content?.plan.deferred.length ? { name, ...content } : []));
  for (const { name, project, plan } of causes) run.report(name, noProgressErrors(project.root, plan), project.lookup);
  if (causes.length > 0) return;
  const detail =
    "Another round left the same changes waiting. They depend on a value that is unknown in every plan, such as timestamp(). Use a value that is known once it has been applied.";
  for (const { name } of stalled) run.report(name, [rootError("Deferred changes make no progress", detail)]);
}

/** Check a round's plan with the policies and reviewers. Returns it ready to apply, or undefined if it is rejected. */
async function reviewRound(planned: RootsPlan, round: number, review: RootsReview, run: RootsRun) {
  const { plan } = await checkPolicies(planned, review.policies, run);
  await review.onPlan?.(plan);
  if (plan.roots.some((root) => stopsRound(root, run)) || run.signal.aborted) return undefined;
  const subject = plan.roots.find(({ content }) => content !== undefined)?.content;
  if (subject === undefined) return plan;
  // Adapt the reviewers of the whole round to `reviewPlan`, which validates their verdicts.
  const reviewers = review.reviewers.map((reviewer) => () => reviewer(plan, round));
  const { value, diagnostics } = await reviewPlan(subject, reviewers);
  run.report(undefined, diagnostics);
  return value && plan;
}

/**
 * Whether a failed root stops the whole round. A policy denial or a move between states does, even if the run continues
 * after failures.
 */
function stopsRound(root: RootPlan, { continuesAfterFailure, failsFast }: RootsRun): boolean {
  const isDenied = root.content !== undefined;
  return isUnplanned(root) && (!continuesAfterFailure || failsFast === true || isDenied || root.transfer !== undefined);
}

const outdatedWarning: Diagnostic = {
  severity: "warning",
  summary: "Unit is planned again",
  detail:
    "Its files, run_cmd or missing outputs give other values now that its dependencies have been applied, so it waits for the next round.",
};

const lostOutputWarning: Diagnostic = {
  severity: "warning",
  summary: "Root is planned again",
  detail:
    "It uses the outputs of another root as a whole, and one that was unknown has turned out to be null. A state does not store that, so this root waits for the next round.",
};

/** A warning if applying a root's dependencies has made its plan outdated, or else undefined. */
async function outdatedPlanWarning(root: RootPlan, applied: OutputsOfRoot, planned: OutputsOfRoot) {
  const lostOutput = root.links.some((link) => {
    const stored = applied(link.root);
    if (link.kind !== "remoteState" || stored === undefined) return false;
    const isPutBack = (name: string): boolean => link.nullOutputs?.some((each) => each.name === name) === true;
    return [...(planned(link.root)?.keys() ?? [])].some((name) => !stored.has(name) && !isPutBack(name));
  });
  if (lostOutput && root.content && usesWholeOutputs(root.content.project.root)) return lostOutputWarning;
  return (await root.unit?.isOutdated(applied, planned)) ? outdatedWarning : undefined;
}

type Track = (name: string, outcome?: RootOutcome) => void;

function trackProgress({ roots }: RootsPlan, { onProgress }: RootsReview): Track {
  const changing = new Set(roots.filter((root) => root.paused && hasChanges(root)).map(({ name }) => name));
  const running = new Set<string>();
  let finished = 0;
  return (name, outcome) => {
    if (!changing.has(name)) return;
    if (outcome === undefined) running.add(name);
    else {
      running.delete(name);
      finished++;
    }
    onProgress?.({ name, ...(outcome && { outcome }), running: [...running], finished, total: changing.size });
  };
}

/**
 * Apply one round: move objects between states, then apply the roots in dependency order, each holding only its own
 * lock. Roots that are retried or whose plans become outdated, and their dependents, are added to `postponed`.
 */
async function applyRound(plan: RootsPlan, review: RootsReview, postponed: Set<string>, run: RootsRun) {
  const track = trackProgress(plan, review);
  const canPlanAgain = review.replan !== undefined;
  const versions = await moveObjectsBetweenStates(plan.roots, run);
  const acting = new Set<string>();
  const isDestroy = plan.mode === "destroy";
  const dependents = (name: string) =>
    plan.roots.filter((each) => each.dependsOn.includes(name)).map((each) => each.name);
  const planned = (name: string) => outputsOfPlan(plan.roots.find((each) => each.name === name));
  let firstFailure: RootOutcome | undefined;
  return walkRoots<RootPlan, RootOutcome>(
    isDestroy ? [...plan.roots].reverse() : plan.roots,
    (root) => (isDestroy ? dependents(root.name) : root.dependsOn),
    run.rootParallelism,
    async (root, ended) => {
      const { name } = root;
      if (isUnplanned(root)) return { name, status: "failed", counts: [] };
      const before = run.continuesAfterFailure ? ended.filter((each) => !hasStopped(each)) : ended;
      const failed = before.find(hasStopped) ?? (run.failsFast ? firstFailure : undefined);
      const unmoved = root.transfer && versions === undefined ? "the move between states did not finish" : undefined;
      const reason = run.signal.aborted
        ? "the run was interrupted"
        : (unmoved ?? (failed && `${failed.name} did not finish`));
      if (reason !== undefined) {
        const skipped: RootOutcome = { name, status: "skipped", reason, counts: [] };
        run.onStage?.(name, "skipped", failed?.name);
        track(name, skipped);
        return skipped;
      }
      const followsAction = !isDestroy && before.some((each) => acting.has(each.name));
      if (followsAction || hasChanges(root) || root.unit?.described?.settings?.hooks.length) acting.add(name);
      const outdated =
        followsAction && !root.former && (await outdatedPlanWarning(root, appliedOutputs(before), planned));
      const { paused } = root;
      const waiting: RootOutcome = { name, status: "waiting", counts: [] };
      if (paused === undefined) return waiting;
      // Postpone a root after a dependency's failed apply, which may not have stored the outputs that its plan relies
      // on.
      const hasFailed = (each: RootOutcome): boolean => hasStopped(each) || each.isIgnored === true;
      const followsFailedApply = !isDestroy && ended.some((each) => hasFailed(each) && acting.has(each.name));
      // Postpone destroying a root while a dependent is unfinished, since that may still use its objects.
      const hasUnfinishedUser =
        (isDestroy || root.former !== undefined) && before.some(({ status }) => status === "waiting");
      if (outdated || followsFailedApply || hasUnfinishedUser || before.some((each) => postponed.has(each.name))) {
        if (outdated) run.report(name, [outdated]);
        postponed.add(name);
        track(name, waiting);
        return waiting;
      }
      track(name);
      run.onStage?.(name, "started");
      const outcome = await applyRoot(root, paused, { version: versions?.get(name), canPlanAgain }, before, run);
      if (outcome.isRetried) postponed.add(name);
      if (outcome.isIgnored) run.onStage?.(name, "done");
      else if (outcome.status === "failed") firstFailure ??= outcome;
      else run.onStage?.(name, outcome.status === "applied" ? "done" : "planned");
      track(name, outcome);
      return outcome;
    },
  );
}

function appliedOutputs(outcomes: readonly RootOutcome[]) {
  return (root: string) => outcomes.find(({ name }) => name === root)?.state?.outputs;
}

async function applyRoot(
  root: RootPlan,
  paused: PausedRun,
  { version, canPlanAgain }: { readonly version: StateVersion | undefined; readonly canPlanAgain: boolean },
  before: readonly RootOutcome[],
  run: RootsRun,
): Promise<RootOutcome> {
  const { name } = root;
  const diags = new DiagnosticList();
  const resume = async (resolved: ReadonlyMap<string, Value>, own: RootsRun, links: readonly RootLink[] = []) => {
    root.links.push(...links, ...linksToNewSecrets(root, before));
    const found = new DiagnosticList();
    const hooks = rootHooks(name, run, (each) => found.addAll(each));
    return { value: await paused.resume(rootSettings(name, own), hooks, resolved, version), diagnostics: found.items };
  };
  const applyPlainRoot = async () => {
    const { value, diagnostics } = await resume(resolvedInputs(paused.plan, root, before), run);
    diags.addAll(diagnostics);
    return { value, rule: undefined };
  };
  const applied =
    root.unit && root.content
      ? await root.unit.apply({ ...root.content, canPlanAgain }, appliedOutputs(before), run, resume, diags)
      : await applyPlainRoot();
  run.report(name, diags.items, root.content?.project.lookup);
  const result = applied?.value;
  const stopped = result?.kind === "failed" && result.standing ? { standing: result.standing } : {};
  if (applied?.rule === "ignore")
    return { name, status: "failed", counts: [], ...stopped, isIgnored: !diags.hasErrors };
  const counts = result && result.kind !== "paused" && result.counts ? [result.counts] : [];
  if (applied?.rule === "retry") return { name, status: "waiting", counts, ...stopped, isRetried: true };
  if (result?.kind !== "applied" || diags.hasErrors) return { name, status: "failed", counts, ...stopped };
  return { name, status: isUnfinished(root) ? "waiting" : "applied", counts, state: result.state };
}

/**
 * Find the dependencies' outputs that turned out to be secret only during the apply, because they were unknown in the
 * plan.
 */
function linksToNewSecrets({ links }: RootPlan, before: readonly RootOutcome[]): readonly RootLink[] {
  return links.flatMap((link) => {
    const known = link.secretOutputs ?? [];
    const added = secretNames(appliedOutputs(before)(link.root) ?? new Map()).filter((name) => !known.includes(name));
    return added.length === 0 ? [] : { ...link, secretOutputs: [...known, ...added] };
  });
}

/** The final values of variables that come from other roots' outputs, and were unknown in the plan. */
function resolvedInputs(
  plan: ProjectPlan,
  { links }: RootPlan,
  before: readonly RootOutcome[],
): ReadonlyMap<string, Value> {
  const resolved = new Map<string, Value>();
  for (const link of links) {
    const state = before.find(({ name }) => name === link.root)?.state;
    if (link.kind !== "variable" || state === undefined || plan.mode === "destroy") continue;
    const planned = plan.variables.get(link.variable);
    if (planned === undefined || !isWhollyKnown(planned))
      resolved.set(
        link.variable,
        state.outputs.get(link.output)?.value ?? nullValue(planned?.type ?? dynamicNull.type),
      );
  }
  return resolved;
}

function hasStopped({ status, isIgnored }: RootOutcome): boolean {
  return (status === "failed" && !isIgnored) || status === "skipped";
}
