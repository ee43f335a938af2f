import {
  applyRoots,
  hasWork,
  isUnplanned,
  type RootOutcome,
  type RootPlan,
  type RootSet,
  type RootsPlan,
  type RootsResult,
  type RootsReview,
} from "@landform/multi-root";
import type { Policies } from "@landform/project";
import { toRecordedRoot } from "../compare/compare-changes.js";
import type { ReportEntry } from "../report/report.js";
import { type AffectedPlan, initAndPlanRoots, type RecordingRun, reportEntriesOf } from "../roots/plan-affected.js";
import { scopeNotes } from "../roots/scope-notes.js";
import { type Judgement, judgeRootPlan, type Refusal } from "./apply-gate.js";
import type { ApplyMergedRequest } from "./apply-merged.js";
import { type ApplyJob, recordNextAppliedCommit, setApplyStatus } from "./apply-statuses.js";
import { approvedPrefix } from "./approval.js";
import type { BranchHistory } from "./branch-history.js";
import type { Backlog } from "./root-backlog.js";

/** Applies the pending roots of one job, with every round behind the gate. A blocked root stops only its dependents. */
export class RootsApply {
  /** The roots that are blocked from applying, each with the reason that its status shows. */
  readonly held = new Map<string, string>();
  readonly refusals: Refusal[] = [];
  readonly approvals = new Map<string, Extract<Judgement, { kind: "approved" }>>();
  /** The report entry of each root: its first plan with changes, or the plan that was refused. */
  readonly entries = new Map<string, ReportEntry>();
  readonly notes: string[] = [];
  /** The roots whose objects this job may have changed. */
  readonly begun = new Set<string>();
  hasStarted = false;
  isSuperseded = false;
  /** The outcomes that `applyRoots` has reported so far. They are needed even if a later round throws. */
  #outcomes: ReadonlyMap<string, RootOutcome> = new Map();
  readonly #job: ApplyJob & ApplyMergedRequest;
  readonly #history: BranchHistory;
  readonly #backlog: Backlog;
  readonly #run: RecordingRun;
  readonly #checkSuperseded: () => Promise<boolean>;

  constructor(
    job: ApplyJob & ApplyMergedRequest,
    history: BranchHistory,
    backlog: Backlog,
    run: RecordingRun,
    checkSuperseded: () => Promise<boolean>,
  ) {
    this.#job = job;
    this.#history = history;
    this.#backlog = backlog;
    this.#run = run;
    this.#checkSuperseded = checkSuperseded;
  }

  async run(set: RootSet, policies: Policies): Promise<void> {
    const job = this.#job;
    const run = this.#run;
    const { affected: found } = this.#backlog;
    const affected = await initAndPlanRoots(job, set, found, "apply", policies, run);
    for (const name of found.names)
      if (!affected?.first.roots.some((root) => root.name === name)) this.held.set(name, "Failed");
    if (affected === undefined) return;
    this.notes.push(...scopeNotes(affected));
    const review: RootsReview = {
      policies,
      set: affected.set,
      onPlan: job.showPlan,
      gate: (plan) => this.#admitRoots(plan, affected),
      onApplied: (roots, outcomes) => this.#recordRound(roots, outcomes),
      replan: affected.replan,
      ...(job.onProgress && { onProgress: job.onProgress }),
    };
    const { stalled = [] } = await applyRoots(affected.first, review, run);
    for (const name of stalled) this.held.set(name, "Failed");
  }

  /**
   * The roots of a round's plan that may be applied. Each job sets its status before applying, and checks for a newer
   * job after planning, so an older job never undoes a newer job's work.
   */
  async #admitRoots(plan: RootsPlan, affected: AffectedPlan): Promise<readonly RootPlan[]> {
    this.isSuperseded = await this.#checkSuperseded();
    if (this.isSuperseded) {
      if (this.hasStarted)
        for (const { name } of plan.roots) this.held.set(name, "Waits for the job of a newer commit");
      return [];
    }
    for (const root of plan.roots) await this.#approveOrBlockRoot(root, affected);
    await this.#blockDependents(plan.roots, affected);
    for (const entry of await reportEntriesOf(this.#job, plan))
      if (!this.#outcomes.get(entry.name)?.counts.length || this.held.has(entry.name))
        this.entries.set(entry.name, entry);
    const roots = plan.roots.filter(({ name }) => !this.held.has(name));
    // Apply even an empty plan if its refresh found drift, so that the state stores the new values.
    const hasReadChanges = roots.some(({ content }) => content !== undefined && content.plan.drift.length > 0);
    if (roots.some(hasWork)) await this.#markStarted(roots);
    return this.hasStarted || hasReadChanges ? roots : [];
  }

  #recordRound(roots: readonly RootPlan[], outcomes: ReadonlyMap<string, RootOutcome>): void {
    this.#outcomes = outcomes;
    for (const root of roots) {
      const { status, reason } = outcomes.get(root.name) ?? {};
      if (status === "failed") this.held.set(root.name, "Failed");
      if (status === "skipped") this.held.set(root.name, `Not applied, because ${reason}`);
      else if (hasWork(root)) this.begun.add(root.name);
    }
  }

  async #approveOrBlockRoot(root: RootPlan, affected: AffectedPlan): Promise<void> {
    const { name } = root;
    if (root.status === "failed") this.held.set(name, "Failed");
    if (this.#run.signal.aborted) this.held.set(name, "Interrupted");
    if (isUnplanned(root) || this.held.has(name)) return;
    const progress = this.#backlog.progress.get(name);
    const approved = this.approvals.get(name);
    const judgement = await judgeRootPlan(this.#job, root, {
      history: this.#history,
      affected,
      backlog: this.#backlog.unappliedCommitCount(name),
      hasStarted: this.#outcomes.has(name) || progress?.isWaiting === true || progress?.attempts.length !== 0,
      approved: approved && toRecordedRoot(approved.changes),
      codes: this.#job.approvals,
    });
    if (judgement.kind === "approved") {
      this.approvals.set(name, judgement);
      // Store the approval in a status, so that a later job can continue without asking again.
      await setApplyStatus(this.#job, "pending", approvedPrefix + judgement.code, name);
    } else if (judgement.kind === "refused") {
      this.refusals.push(judgement);
      this.held.set(name, "Needs an approval");
    }
  }

  /** Block each root that depends on a blocked root, or on a root that another job has yet to apply. */
  async #blockDependents(roots: readonly RootPlan[], affected: AffectedPlan): Promise<void> {
    for (const root of roots.filter(({ name }) => !this.held.has(name))) {
      for (const other of affected.dependenciesOf(root.name)) {
        const isOwn = this.#backlog.progress.has(other);
        if (this.held.has(root.name) || !(isOwn ? this.held.has(other) : await this.#backlog.isBehind(other))) continue;
        this.held.set(root.name, `Waits for ${other}${isOwn ? "" : ", which another job applies"}`);
      }
      if (isUnplanned(root) && !this.held.has(root.name)) this.held.set(root.name, "Failed");
    }
    // Moves between states are applied together, so one blocked root blocks all roots that take part.
    const movers = roots.filter(({ transfer }) => transfer).map(({ name }) => name);
    const blocker = movers.find((name) => this.held.has(name));
    const others = movers.filter((name) => !this.held.has(name));
    if (blocker === undefined || others.length === 0) return;
    for (const name of others) this.held.set(name, `Waits for ${blocker}`);
    await this.#blockDependents(roots, affected);
  }

  async #markStarted(roots: readonly RootPlan[]): Promise<void> {
    if (this.hasStarted) return;
    this.hasStarted = true;
    if (this.#backlog.since !== undefined) await recordNextAppliedCommit(this.#job, this.#backlog.since);
    const names = roots.filter(hasWork).map(({ name }) => name);
    await setApplyStatus(this.#job, "pending", `Applying ${names.join(", ")}`);
  }

  /** The outcome of each root, for the job's log. */
  result(): RootsResult {
    const outcomes = new Map(this.#outcomes);
    for (const [name, reason] of this.held) {
      const { status, counts = [] } = outcomes.get(name) ?? {};
      if (status === "failed" || status === "skipped") continue;
      const because = reason === "Failed" ? "it has failed" : `it ${reason.charAt(0).toLowerCase()}${reason.slice(1)}`;
      outcomes.set(name, {
        name,
        status: "skipped",
        reason: reason === "Interrupted" ? "the run was interrupted" : because,
        counts,
      });
    }
    return { status: this.held.size === 0 ? "complete" : "failed", roots: [...outcomes.values()] };
  }
}
