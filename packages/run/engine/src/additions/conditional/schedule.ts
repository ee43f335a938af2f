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

/** What a step waits for. */
type Wait =
  /** The postponed destructions that the graph orders before it. */
  | { readonly kind: "turn" }
  /** The same, but decisions need the step's result. If nothing else can go on, only its obstacles must be gone. */
  | { readonly kind: "blockingObjects"; readonly find: () => readonly ResourceInstanceChange[] }
  /** The rehearsal of the decisions that are tied to its own. */
  | { readonly kind: "jointDecision" }
  /** The decisions about old objects that may have made its first attempt fail. */
  | { readonly kind: "retry" };

/**
 * Keeps an apply with conditional changes in the graph's order, which is Terraform's. A step may overtake a postponed destruction
 * only if a decision needs its result, or if it ends an outage. An old object in the way of the first kind is replaced as planned.
 */
export class Schedule {
  readonly decisions: Decisions;
  readonly postponed: PostponedDestructions;
  /** Takes a step without regard to the schedule. */
  readonly execute: Executor;
  /** The updates that have been made in place of replacements. */
  readonly substituteUpdates: ApplyVertex[] = [];
  /** The old objects that still held a value when a step took it. */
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
    // Postponed destructions use their providers outside the vertices that count as uses.
    for (const { provider, condition } of plan.changes) if (condition !== undefined) run.providers.retain(provider);
    this.execute = execute;
    this.#run = run;
    this.#awaited = awaitedSteps(graph);
    this.#successors = successorSteps(graph);
    this.#restoring = restoringSteps(graph, this.#successors);
    this.postponed = new PostponedDestructions(graph, {
      // `close` throws the exception.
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

  /** Every step of the walk passes through here. */
  async track(vertex: Vertex, step: () => Promise<Findings>): Promise<Findings> {
    this.#jointDecisions.begin(vertex);
    const findings = await this.#room.track(step());
    const hasFailed = hasErrors(findings.diagnostics);
    this.#hasFailed ||= hasFailed;
    this.#jointDecisions.end(vertex, !hasFailed && findings.isSkipped !== true);
    this.#startTrialWhenReady();
    return findings;
  }

  /** Every step that has failed is about to be tried again. */
  recover(): void {
    this.#hasFailed = false;
  }

  /** Whether a decision needs the result of a step. */
  isAwaited(vertex: Vertex): boolean {
    return this.#awaited.has(vertex);
  }

  mayOvertake(vertex: Vertex): boolean {
    return this.#awaited.has(vertex) || this.#restoring.has(vertex);
  }

  /** Whether a step creates an object in the place of one that the apply destroys. */
  isSuccessor(vertex: ApplyVertex): boolean {
    return this.#successors.has(vertex) || vertex.change.change.action === "create-then-delete";
  }

  /** The old objects of a step's type that would be gone without the postponement, and whose decisions do not need the step. */
  overdueOfType({ change }: ApplyVertex): readonly ResourceInstanceChange[] {
    return [...this.decisions.replacements].filter(
      (old) =>
        this.postponed.isOverdue(old) && typeOf(old) === typeOf(change) && !this.decisions.dependsOn(old, change),
    );
  }

  /** Wait until the `old` objects are gone or known to stay, or until the apply stalls. False if none of them is settled then. */
  async waitToRetry(vertex: ApplyVertex, old: readonly ResourceInstanceChange[]): Promise<boolean> {
    void this.postponed.whenSettled(old).then(() => this.#room.release(vertex));
    await this.#room.wait(vertex, { kind: "retry" });
    return old.some((each) => !this.postponed.isOverdue(each));
  }

  /** This and the next two resolve to false if the step must be skipped. */
  async waitForTurn(vertex: Vertex): Promise<boolean> {
    return this.postponed.isClear(vertex) || this.#room.wait(vertex, { kind: "turn" });
  }

  /**
   * Wait only until the `possibleBlockers` are gone or known to stay. Should the apply stall first, the step waits only for its
   * `blockingObjects`, and has them replaced. Without those, it goes on waiting.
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

  /** The decision about an obstacle that depends on the step cannot come first, so waiting for a stall would gain nothing. */
  #replaceDependents({ change }: ApplyVertex, blockingObjects: () => readonly ResourceInstanceChange[]): void {
    if (this.#hasFailed || this.#run.isStopping() || this.#waitingToRetry().length > 0) return;
    this.decisions.confirm(
      blockingObjects().filter((old) => this.postponed.isOverdue(old) && this.decisions.dependsOn(old, change)),
    );
  }

  #waitingToRetry(): readonly Vertex[] {
    return this.#room.waiting.flatMap(([vertex, { kind }]) => (kind === "retry" ? vertex : []));
  }

  /** Take the least drastic measure that lets the apply go on. */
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
    // A step that has failed once must not have an object destroyed for its second attempt.
    const retries = this.#waitingToRetry();
    for (const vertex of retries) this.#room.release(vertex);
    if (retries.length > 0) return;
    // After a failure, some decisions can never be made, and that is no reason to destroy an object.
    if (this.#hasFailed) return this.#room.skipAll();
    if (await this.#decideJointly(true)) return;
    if (this.decisions.confirm([...blocked.values()].flat())) return;
    const hasConfirmed = this.decisions.confirm([...this.decisions.replacements]);
    invariant(hasConfirmed, "an apply whose replacements are all certain follows the graph");
  }

  /** A destroyed object may need the partners, so they do not wait until unrelated work has ended. */
  #startTrialWhenReady(): void {
    if (this.#isTrialRunning || this.#hasFailed || !this.#jointDecisions.mayBeReady) return;
    this.#isTrialRunning = true;
    const attempt = async (): Promise<void> => {
      // By the next turn of the event loop, the walk has started every step that it can.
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
