import { type Graph, reachable, type VisitOutcome } from "@landform/dag";
import { type DiagnosticSink, hasErrors, invariant } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ApplyVertex, DestroyVertex, Vertex } from "../../graph/vertex.js";
import type { Findings } from "../../resource/findings.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import type { Executor } from "../../walk/apply/apply-vertex.js";
import { Decisions } from "./decisions.js";
import { awaitedSteps, restoringSteps } from "./overtaking-steps.js";
import { PostponedDestructions } from "./postponed-destructions.js";
import { refreshOldObject } from "./refresh-old-object.js";
import { rehearse } from "./rehearse.js";
import { WaitingRoom } from "./waiting-room.js";

/** What a step waits for. */
type Wait =
  /** The postponed destructions that the graph orders before it. */
  | { readonly kind: "turn" }
  /** The same, but decisions need the step's result. If nothing else can go on, only its obstacles must be gone. */
  | { readonly kind: "obstacles"; readonly find: () => readonly ResourceInstanceChange[] }
  /** The rehearsal of the decisions that are tied to its own. */
  | { readonly kind: "partners"; readonly change: ResourceInstanceChange };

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
  readonly standIns: ApplyVertex[] = [];
  /** The old objects that still held a value when a step took it. */
  readonly overtaken = new Map<Vertex, readonly ResourceInstanceChange[]>();
  readonly #graph: Graph<Vertex>;
  readonly #run: ApplyRun;
  readonly #awaited: ReadonlySet<Vertex>;
  readonly #restoring: ReadonlySet<Vertex>;
  readonly #room = new WaitingRoom<Wait>(() => this.#endStall());
  readonly #finished = new Set<Vertex>();
  readonly #rehearsed = new Set<ResourceInstanceChange>();
  #hasFailed = false;

  /** `diags` gets the diagnostics of the postponed destructions. */
  constructor(graph: Graph<Vertex>, execute: Executor, run: ApplyRun, diags: DiagnosticSink) {
    const { context, schemas, plan, facts } = run;
    // Postponed destructions use their providers outside the vertices that count as uses.
    for (const { provider, condition } of plan.changes) if (condition !== undefined) run.providers.retain(provider);
    this.execute = execute;
    this.#graph = graph;
    this.#run = run;
    this.#awaited = awaitedSteps(graph);
    this.#restoring = restoringSteps(graph);
    this.postponed = new PostponedDestructions(graph, {
      // `close` throws the exception.
      destroy: (vertex) => this.#room.track(this.#destroy(vertex, diags)).catch(() => "failed"),
      onClear: (vertex) => {
        if (this.#room.reasonOf(vertex)?.kind !== "partners") this.#room.release(vertex);
      },
    });
    const input = { config: context.config, dialect: context.dialect, schemas, plan, facts };
    this.decisions = new Decisions(graph.vertices, input, (change) => {
      context.onEvent?.({ kind: "decided", address: change.address, planned: "replace", outcome: "replace" });
      this.postponed.decide(change, "destroy");
    });
  }

  /** Every step of the walk passes through here. */
  async track(vertex: Vertex, step: Promise<Findings>): Promise<Findings> {
    const findings = await this.#room.track(step);
    if (hasErrors(findings.diagnostics)) this.#hasFailed = true;
    else if (findings.isSkipped !== true) this.#finished.add(vertex);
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

  /** This and the next two resolve to false if the step must be skipped. */
  async waitForTurn(vertex: Vertex): Promise<boolean> {
    return this.postponed.isClear(vertex) || this.#room.wait(vertex, { kind: "turn" });
  }

  /**
   * Wait only until the `rivals` are gone or known to stay. Should the apply stall first, the step waits only for its
   * `obstacles`, and has them replaced. Without those, it goes on waiting.
   */
  async waitForRivals(
    vertex: ApplyVertex,
    rivals: readonly ResourceInstanceChange[],
    obstacles?: () => readonly ResourceInstanceChange[],
  ): Promise<boolean> {
    if (this.postponed.isClear(vertex) || !rivals.some((old) => this.postponed.isOverdue(old))) return true;
    const hasOtherRivals = rivals.some((old) => old !== vertex.change);
    if (obstacles !== undefined && hasOtherRivals) this.#replaceDependents(vertex, obstacles);
    void this.postponed.whenSettled(rivals).then(() => this.#room.release(vertex));
    const mayStart = await this.#room.wait(
      vertex,
      obstacles ? { kind: "obstacles", find: obstacles } : { kind: "turn" },
    );
    this.overtaken.set(
      vertex,
      rivals.filter((old) => this.postponed.isOverdue(old)),
    );
    return mayStart;
  }

  async waitForPartners(vertex: ApplyVertex): Promise<boolean> {
    const { change } = vertex;
    const isFree = this.#rehearsed.has(change) || !this.decisions.ties.hasPartners(change);
    return isFree || !this.decisions.isOpen(change) || this.#room.wait(vertex, { kind: "partners", change });
  }

  close(): Promise<void> {
    return this.#room.close();
  }

  /** The decision about an obstacle that depends on the step cannot come first, so waiting for a stall would gain nothing. */
  #replaceDependents({ change }: ApplyVertex, obstacles: () => readonly ResourceInstanceChange[]): void {
    if (this.#hasFailed || this.#run.isStopping()) return;
    this.decisions.confirm(
      obstacles().filter((old) => this.postponed.isOverdue(old) && this.decisions.dependsOn(old, change)),
    );
  }

  /** Take the least drastic measure that lets the apply go on. */
  async #endStall(): Promise<void> {
    if (this.#run.isStopping()) return this.#room.skipAll();
    const blocked = new Map<Vertex, readonly ResourceInstanceChange[]>();
    for (const [vertex, wait] of this.#room.waiting) {
      if (wait.kind === "obstacles")
        blocked.set(
          vertex,
          wait.find().filter((old) => this.postponed.isOverdue(old)),
        );
    }
    const unblocked = [...blocked.keys()].filter((vertex) => blocked.get(vertex)?.length === 0);
    for (const vertex of unblocked) this.#room.release(vertex);
    if (unblocked.length > 0) return;
    // After a failure, some decisions can never be made, and that is no reason to destroy an object.
    if (this.#hasFailed) return this.#room.skipAll();
    if (await this.#decidePartners()) return;
    if (this.decisions.confirm([...blocked.values()].flat())) return;
    const hasConfirmed = this.decisions.confirm([...this.decisions.replacements]);
    invariant(hasConfirmed, "an apply whose replacements are all certain follows the graph");
  }

  async #decidePartners(): Promise<boolean> {
    const waiting = this.#room.waiting.flatMap(([vertex, wait]) =>
      wait.kind === "partners" ? [{ vertex, ...wait }] : [],
    );
    if (waiting.length === 0) return false;
    const group = this.decisions.ties.withPartners(waiting.map(({ change }) => change));
    const ends = this.#graph.vertices.filter(
      (vertex) => vertex.kind === "apply" && group.has(vertex.change) && this.decisions.isOpen(vertex.change),
    );
    const ahead = [...reachable(this.#graph, ends, "dependencies")].filter((vertex) => !this.#finished.has(vertex));
    this.decisions.confirm(await rehearse(this.#graph, new Set(ahead), this.decisions, this.#run));
    for (const change of group) this.#rehearsed.add(change);
    for (const { vertex } of waiting) this.#room.release(vertex);
    return true;
  }

  async #destroy(vertex: DestroyVertex, diags: DiagnosticSink): Promise<VisitOutcome> {
    const run = this.#run;
    if (this.decisions.obstacles.mayBeOutdated(vertex.change)) await refreshOldObject(vertex.change, run);
    const findings = await this.execute(vertex);
    run.tally.end(vertex, findings);
    for (const effect of findings.effects) run.record(effect);
    for (const diagnostic of findings.diagnostics) diags.add(diagnostic);
    if (!hasErrors(findings.diagnostics) && run.working.getObject(vertex.change.address) === undefined) return "done";
    this.#hasFailed = true;
    return "failed";
  }
}
