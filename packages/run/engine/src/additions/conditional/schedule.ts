import type { Graph, VisitOutcome } from "@landform/dag";
import { type DiagnosticSink, hasErrors, invariant } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ApplyVertex, DestroyVertex, Vertex } from "../../graph/vertex.js";
import type { Findings } from "../../resource/findings.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import type { Executor } from "../../walk/apply/apply-vertex.js";
import { typeOf } from "../common/changed-blocks.js";
import { Decisions } from "./decisions.js";
import { JointDecisions } from "./joint-decisions.js";
import { awaitedSteps, restoringSteps, successorSteps } from "./overtaking-steps.js";
import { PostponedDestructions } from "./postponed-destructions.js";
import { refreshOldObject } from "./refresh-old-object.js";
import { WaitingRoom } from "./waiting-room.js";

/** The reason why a step of the apply is waiting. */
type Wait =
  /** The step waits for all postponed destructions that the graph orders before it. */
  | { readonly kind: "turn" }
  /**
   * Like `turn`, but a pending decision needs the step's result. If the apply stalls, the step waits only for the
   * objects that really block it, which `find` returns.
   */
  | { readonly kind: "blockingObjects"; readonly find: () => readonly ResourceInstanceChange[] }
  /**
   * The step's replacement can only be decided together with others, because making one would force the rest. It waits
   * until the apply has planned all of them again, without changing anything.
   */
  | { readonly kind: "jointDecision" }
  /**
   * The step has failed once, and waits until the old objects that may have caused the failure are destroyed or kept.
   */
  | { readonly kind: "retry" };

/**
 * Orders the steps of an apply that has conditional replacements, whose destructions are postponed until they prove
 * necessary.
 *
 * Steps keep Terraform's order, so they normally wait for those destructions. A step may go first only if a decision
 * needs its result, or if it recreates something that is already destroyed. If an old object blocks a step that a
 * decision needs, that object is replaced as planned.
 */
export class Schedule {
  readonly decisions: Decisions;
  readonly postponed: PostponedDestructions;
  /** Runs a step at once, without waiting for any postponed destruction. */
  readonly execute: Executor;
  /** The updates that the apply has made instead of planned replacements. */
  readonly substituteUpdates: ApplyVertex[] = [];
  /**
   * For each step that started before some replacements were decided, the old objects that may still have had a value
   * which the step took. They are named in the error if the step fails.
   */
  readonly overtaken = new Map<Vertex, readonly ResourceInstanceChange[]>();
  readonly #run: ApplyRun;
  readonly #awaited: ReadonlySet<Vertex>;
  readonly #successors: ReadonlySet<Vertex>;
  readonly #restoring: ReadonlySet<Vertex>;
  readonly #room = new WaitingRoom<Wait>(() => this.#endStall());
  readonly #jointDecisions: JointDecisions;
  #isTrialRunning = false;
  #hasFailed = false;

  /** `diags` gets the diagnostics of the postponed destructions. */
  constructor(graph: Graph<Vertex>, execute: Executor, run: ApplyRun, diags: DiagnosticSink) {
    const { context, schemas, plan, facts } = run;
    // Keep these providers running. A postponed destruction uses its provider after the walk has passed its vertex,
    // when the provider might otherwise be stopped.
    for (const { provider, condition } of plan.changes) if (condition !== undefined) run.providers.retain(provider);
    this.execute = execute;
    this.#run = run;
    this.#awaited = awaitedSteps(graph);
    this.#successors = successorSteps(graph);
    this.#restoring = restoringSteps(graph, this.#successors);
    this.postponed = new PostponedDestructions(graph, {
      // The exception is not lost: the waiting room keeps it, and `close` throws it.
      destroy: (vertex) => this.#room.track(this.#destroy(vertex, diags)).catch(() => "failed"),
      onClear: (vertex) => {
        const kind = this.#room.reasonOf(vertex)?.kind;
        if (kind === "turn" || kind === "blockingObjects") this.#room.release(vertex);
      },
    });
    const input = { config: context.config, dialect: context.dialect, schemas, plan, facts };
    this.decisions = new Decisions(graph.vertices, input, (change) => {
      context.onEvent?.({ kind: "decided", address: change.address, planned: "replace", outcome: "replace" });
      this.postponed.decide(change, "destroy");
    });
    this.#jointDecisions = new JointDecisions(graph, this.decisions, run);
  }

  /**
   * Run `step`, and record its start and its outcome. Every step of the apply must go through this method, so that the
   * schedule can tell when the apply has stalled.
   */
  async track(vertex: Vertex, step: () => Promise<Findings>): Promise<Findings> {
    this.#jointDecisions.begin(vertex);
    const findings = await this.#room.track(step());
    const hasFailed = hasErrors(findings.diagnostics);
    this.#hasFailed ||= hasFailed;
    this.#jointDecisions.end(vertex, !hasFailed && findings.isSkipped !== true);
    this.#startTrialWhenReady();
    return findings;
  }

  /** Forget the earlier failures. Call this when all failed steps are about to be retried. */
  recover(): void {
    this.#hasFailed = false;
  }

  /** Whether the result of this step is needed to decide on a conditional change. */
  isAwaited(vertex: Vertex): boolean {
    return this.#awaited.has(vertex);
  }

  mayOvertake(vertex: Vertex): boolean {
    return this.#awaited.has(vertex) || this.#restoring.has(vertex);
  }

  /** Whether a step creates the replacement for an object that the apply destroys. */
  isSuccessor(vertex: ApplyVertex): boolean {
    return this.#successors.has(vertex) || vertex.change.change.action === "create-then-delete";
  }

  /**
   * The objects of the same type as `change` whose destruction is still postponed. Objects that depend on `change` are
   * left out, because they cannot be decided before it is made.
   */
  overdueOfType({ change }: ApplyVertex): readonly ResourceInstanceChange[] {
    return [...this.decisions.replacements].filter(
      (old) =>
        this.postponed.isOverdue(old) && typeOf(old) === typeOf(change) && !this.decisions.dependsOn(old, change),
    );
  }

  /**
   * Wait until the `old` objects are destroyed or kept, or until the apply stalls. Returns false if all of them are
   * still postponed by then, so that a retry would be pointless.
   */
  async waitToRetry(vertex: ApplyVertex, old: readonly ResourceInstanceChange[]): Promise<boolean> {
    void this.postponed.whenSettled(old).then(() => this.#room.release(vertex));
    await this.#room.wait(vertex, { kind: "retry" });
    return old.some((each) => !this.postponed.isOverdue(each));
  }

  /**
   * Wait for all postponed destructions that the graph orders before `vertex`. Like the other `waitFor` methods, this
   * resolves to false if the step must be skipped.
   */
  async waitForTurn(vertex: Vertex): Promise<boolean> {
    return this.postponed.isClear(vertex) || this.#room.wait(vertex, { kind: "turn" });
  }

  /**
   * Wait only until the `possibleBlockers`, which are old objects that might conflict with the step, are destroyed or
   * kept.
   *
   * If the apply stalls before that, the step waits only for `blockingObjects`, the objects known to conflict, and
   * their replacement is forced. Without that parameter, the step keeps waiting.
   */
  async waitForPossibleBlockers(
    vertex: ApplyVertex,
    possibleBlockers: readonly ResourceInstanceChange[],
    blockingObjects?: () => readonly ResourceInstanceChange[],
  ): Promise<boolean> {
    if (this.postponed.isClear(vertex) || !possibleBlockers.some((old) => this.postponed.isOverdue(old))) return true;
    const hasOtherBlockers = possibleBlockers.some((old) => old !== vertex.change);
    if (blockingObjects !== undefined && hasOtherBlockers) this.#replaceDependents(vertex, blockingObjects);
    void this.postponed.whenSettled(possibleBlockers).then(() => this.#room.release(vertex));
    const mayStart = await this.#room.wait(
      vertex,
      blockingObjects ? { kind: "blockingObjects", find: blockingObjects } : { kind: "turn" },
    );
    this.overtaken.set(
      vertex,
      possibleBlockers.filter((old) => this.postponed.isOverdue(old)),
    );
    return mayStart;
  }

  async waitForJointDecision(vertex: ApplyVertex): Promise<boolean> {
    if (!this.#jointDecisions.hold(vertex)) return true;
    this.#startTrialWhenReady();
    return this.#room.wait(vertex, { kind: "jointDecision" });
  }

  close(): Promise<void> {
    return this.#room.close();
  }

  /**
   * Force the replacement of the blocking objects that depend on `change`. They cannot be decided before `change` is
   * made, and `change` cannot be made while they exist, so waiting would gain nothing.
   */
  #replaceDependents({ change }: ApplyVertex, blockingObjects: () => readonly ResourceInstanceChange[]): void {
    if (this.#hasFailed || this.#run.isStopping() || this.#waitingToRetry().length > 0) return;
    this.decisions.confirm(
      blockingObjects().filter((old) => this.postponed.isOverdue(old) && this.decisions.dependsOn(old, change)),
    );
  }

  #waitingToRetry(): readonly Vertex[] {
    return this.#room.waiting.flatMap(([vertex, { kind }]) => (kind === "retry" ? vertex : []));
  }

  /**
   * Called when every remaining step is waiting. Takes the least destructive measure that lets the apply continue, and
   * forces replacements only as a last resort.
   */
  async #endStall(): Promise<void> {
    if (this.#run.isStopping()) return this.#room.skipAll();
    const blocked = new Map<Vertex, readonly ResourceInstanceChange[]>();
    for (const [vertex, wait] of this.#room.waiting) {
      if (wait.kind === "blockingObjects")
        blocked.set(
          vertex,
          wait.find().filter((old) => this.postponed.isOverdue(old)),
        );
    }
    const unblocked = [...blocked.keys()].filter((vertex) => blocked.get(vertex)?.length === 0);
    for (const vertex of unblocked) this.#room.release(vertex);
    if (unblocked.length > 0) return;
    // Retry failed steps now, before any replacement is forced: no object should be destroyed just for a second
    // attempt.
    const retries = this.#waitingToRetry();
    for (const vertex of retries) this.#room.release(vertex);
    if (retries.length > 0) return;
    // After a failure, some replacements can never be decided. Skip the waiting steps rather than destroy objects.
    if (this.#hasFailed) return this.#room.skipAll();
    if (await this.#decideJointly(true)) return;
    if (this.decisions.confirm([...blocked.values()].flat())) return;
    const hasConfirmed = this.decisions.confirm([...this.decisions.replacements]);
    invariant(hasConfirmed, "an apply whose replacements are all certain follows the graph");
  }

  /**
   * Start the trial plan for the waiting linked replacements as soon as its inputs are ready. Waiting for unrelated
   * work could prolong an outage, because an object that is already destroyed may need their results to be created
   * again.
   */
  #startTrialWhenReady(): void {
    if (this.#isTrialRunning || this.#hasFailed || !this.#jointDecisions.mayBeReady) return;
    this.#isTrialRunning = true;
    const attempt = async (): Promise<void> => {
      // Wait one turn of the event loop, so that the walk has started every step that it can.
      await new Promise((resolve) => setImmediate(resolve));
      if (!this.#hasFailed) await this.#decideJointly(false);
      this.#isTrialRunning = false;
      this.#startTrialWhenReady();
    };
    void this.#room.track(attempt());
  }

  async #decideJointly(hasStalled: boolean): Promise<boolean> {
    const decided = await this.#jointDecisions.decide(hasStalled);
    for (const vertex of decided) this.#room.release(vertex);
    return decided.length > 0;
  }

  async #destroy(vertex: DestroyVertex, diags: DiagnosticSink): Promise<VisitOutcome> {
    const run = this.#run;
    if (this.decisions.blockingObjects.mayBeOutdated(vertex.change)) await refreshOldObject(vertex.change, run);
    const findings = await this.execute(vertex);
    run.tally.end(vertex, findings);
    for (const effect of findings.effects) run.record(effect);
    for (const diagnostic of findings.diagnostics) diags.add(diagnostic);
    if (!hasErrors(findings.diagnostics) && run.working.getObject(vertex.change.address) === undefined) return "done";
    this.#hasFailed = true;
    return "failed";
  }
}
