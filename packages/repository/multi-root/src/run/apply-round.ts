import type { Diagnostic } from "@landform/diagnostics";
import { usesWholeOutputs } from "@landform/repository/states";
import { moveObjectsBetweenStates } from "../moves/transfer-objects.js";
import type { RootsRun } from "../root.js";
import { hasChanges, hasWork, isUnplanned, type RootPlan, type RootsPlan } from "../roots-plan.js";
import { outputsOfPlan } from "../units/unit-runs.js";
import { appliedOutputs, applyRoot, hasStopped, type RootOutcome } from "./apply-root.js";
import type { FailureTolerances } from "./failure-tolerances.js";
import { walkRoots } from "./walk-roots.js";

/** A progress event: a root with changes has started or finished its apply. The counts cover the current round. */
export interface RootsProgress {
  readonly name: string;
  /** The root's result. Undefined if it has only just started. */
  readonly outcome?: RootOutcome;
  readonly running: readonly string[];
  readonly finished: number;
  readonly total: number;
}

interface RoundOptions {
  readonly canPlanAgain: boolean;
  readonly tolerances: FailureTolerances;
  readonly onProgress: ((progress: RootsProgress) => void) | undefined;
}

interface Round {
  readonly plan: RootsPlan;
  readonly run: RootsRun;
  /** Whether the moves between states have finished. */
  readonly hasMoved: boolean;
  /** The roots that have changes or hooks, and their dependents. Their stored outputs may differ from the planned ones. */
  readonly acting: Set<string>;
  /** The roots that need a new plan in place of this round's. */
  readonly postponed: Set<string>;
  firstFailure?: RootOutcome;
}

/** Move objects between states, then apply the roots in dependency order, each holding only its own lock. */
export async function applyRound(
  plan: RootsPlan,
  { canPlanAgain, onProgress, tolerances }: RoundOptions,
  run: RootsRun,
) {
  const track = trackProgress(plan, onProgress);
  const versions = await moveObjectsBetweenStates(plan.roots, run);
  const round: Round = { plan, run, hasMoved: versions !== undefined, acting: new Set(), postponed: new Set() };
  const { roots, waitsFor } = applyOrder(plan);
  tolerances.startRound(roots, waitsFor);
  const outcomes = await walkRoots<RootPlan, RootOutcome>(roots, waitsFor, run.rootParallelism, async (root, ended) => {
    const { name, paused } = root;
    if (isUnplanned(root)) return { name, status: "failed", counts: [] };
    const before = run.continuesAfterFailure ? ended.filter((each) => !hasStopped(each)) : ended;
    const skipped = skipAfterFailure(root, before, round);
    if (skipped) return track(name, skipped);
    const outdated = followsAction(root, before, round) && (await outdatedPlanWarning(root, before, plan));
    if (paused === undefined) return { name, status: "waiting", counts: [] };
    if (outdated) run.report(name, [outdated]);
    const apply = async (): Promise<RootOutcome> => {
      // The run may have stopped while the root waited for its turn.
      const stopped = skipAfterFailure(root, before, round);
      if (stopped) return stopped;
      track(name, undefined);
      run.onStage?.(name, "started");
      const applied = await applyRoot(root, paused, { version: versions?.get(name), canPlanAgain }, before, run);
      recordApply(applied, round);
      return applied;
    };
    const outcome =
      outdated || mustWaitForOthers(root, ended, round) ? undefined : await tolerances.inTurn(root, apply, run);
    if (outcome === undefined) round.postponed.add(name);
    return track(name, outcome ?? { name, status: "waiting", counts: [] });
  });
  return { outcomes, postponed: round.postponed };
}

/** Each root comes after its dependencies, or in a destroy after its dependents. */
function applyOrder({ mode, roots }: RootsPlan) {
  if (mode !== "destroy") return { roots, waitsFor: ({ dependsOn }: RootPlan) => dependsOn };
  const waitsFor = ({ name }: RootPlan) =>
    roots.filter((each) => each.dependsOn.includes(name)).map((each) => each.name);
  return { roots: roots.toReversed(), waitsFor };
}

/** The outcome of a root that cannot start after an interrupt, a failed move or a failed root, or else undefined. */
function skipAfterFailure(root: RootPlan, before: readonly RootOutcome[], round: Round): RootOutcome | undefined {
  const { run } = round;
  const failed = before.find(hasStopped) ?? (run.failsFast ? round.firstFailure : undefined);
  const unmoved = root.transfer && !round.hasMoved ? "the move between states did not finish" : undefined;
  const reason = run.signal.aborted
    ? "the run was interrupted"
    : (unmoved ?? (failed && `${failed.name} did not finish`));
  if (reason === undefined) return undefined;
  run.onStage?.(root.name, "skipped", failed?.name);
  return { name: root.name, status: "skipped", reason, counts: [] };
}

/** Whether a dependency of `root` is acting. Adds the root to `acting` if so, or if it acts itself. */
function followsAction(root: RootPlan, before: readonly RootOutcome[], { plan, acting }: Round): boolean {
  const follows = plan.mode !== "destroy" && before.some(({ name }) => acting.has(name));
  if (follows || hasChanges(root) || root.unit?.described?.settings?.hooks.length) acting.add(root.name);
  return follows;
}

/** Whether a root is postponed to the next round because of the roots that have `ended` before it. */
function mustWaitForOthers(root: RootPlan, ended: readonly RootOutcome[], { plan, acting, postponed }: Round): boolean {
  const isDestroy = plan.mode === "destroy";
  // A dependency's failed apply may not have stored the outputs that this plan relies on.
  const followsFailedApply =
    !isDestroy && ended.some((each) => (hasStopped(each) || each.isIgnored) && acting.has(each.name));
  // An unfinished dependent may still use the objects that this plan destroys.
  const hasUnfinishedUser = (isDestroy || isTakenDown(root)) && ended.some(({ status }) => status === "waiting");
  return followsFailedApply || hasUnfinishedUser || ended.some(({ name }) => postponed.has(name));
}

/** Whether a root is destroyed although the others may stay: it has been removed, or is an ending deployment. */
function isTakenDown({ former, content }: RootPlan): boolean {
  return former !== undefined || (content?.project.deployment !== undefined && content.plan.mode === "destroy");
}

function recordApply(outcome: RootOutcome, round: Round): void {
  const { name, status, isRetried, isIgnored } = outcome;
  if (isRetried) round.postponed.add(name);
  if (status === "failed" && !isIgnored) round.firstFailure ??= outcome;
  else round.run.onStage?.(name, status === "waiting" ? "planned" : "done");
}

const outdatedWarning: Diagnostic = {
  severity: "warning",
  summary: "Unit is planned again",
  detail:
    "This unit's files, run_cmd or missing outputs give other values now that its dependencies have been applied, so it waits for the next round.",
};

const lostOutputWarning: Diagnostic = {
  severity: "warning",
  summary: "Root is planned again",
  detail:
    "This root uses all outputs of another root as one object, and an output that was unknown has turned out to be null. A state leaves out null outputs, so the object differs from the planned one, and this root is planned again in the next round.",
};

/** A warning if applying a root's dependencies has made its plan outdated, or else undefined. */
async function outdatedPlanWarning(root: RootPlan, before: readonly RootOutcome[], { roots }: RootsPlan) {
  if (isTakenDown(root)) return undefined;
  const applied = appliedOutputs(before);
  const planned = (name: string) => outputsOfPlan(roots.find((each) => each.name === name));
  const lostOutput = root.links.some((link) => {
    const stored = applied(link.root);
    if (link.kind !== "remoteState" || stored === undefined) return false;
    const isPutBack = (name: string): boolean => link.nullOutputs?.some((each) => each.name === name) === true;
    return [...(planned(link.root)?.keys() ?? [])].some((name) => !stored.has(name) && !isPutBack(name));
  });
  if (lostOutput && root.content && usesWholeOutputs(root.content.project.root)) return lostOutputWarning;
  return (await root.unit?.isOutdated(applied, planned)) ? outdatedWarning : undefined;
}

/** Returns a function that reports a root's start, or its `outcome`, and passes that on. */
function trackProgress({ roots }: RootsPlan, onProgress: RoundOptions["onProgress"]) {
  const changing = new Set(roots.filter((root) => root.paused && hasWork(root)).map(({ name }) => name));
  const running = new Set<string>();
  let finished = 0;
  return <Outcome extends RootOutcome | undefined>(name: string, outcome: Outcome): Outcome => {
    if (!changing.has(name)) return outcome;
    if (outcome === undefined) running.add(name);
    else {
      running.delete(name);
      finished++;
    }
    onProgress?.({ name, ...(outcome && { outcome }), running: [...running], finished, total: changing.size });
    return outcome;
  };
}
