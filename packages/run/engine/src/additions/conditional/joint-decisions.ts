import { type Graph, reachable } from "@landform/dag";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ApplyVertex, Vertex } from "../../graph/vertex.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import type { Decisions } from "./decisions.js";
import { runTrialPlan } from "./trial-plan.js";

/** Collects the conditional changes that must be decided together, until their decisions can be rehearsed. */
export class JointDecisions {
  readonly #graph: Graph<Vertex>;
  readonly #decisions: Decisions;
  readonly #run: ApplyRun;
  readonly #waiting = new Set<ApplyVertex>();
  readonly #underWay = new Set<Vertex>();
  readonly #finished = new Set<Vertex>();
  readonly #coveredByTrial = new Set<ResourceInstanceChange>();
  /** The steps under way whose results the last attempt at a rehearsal has missed. */
  #missed = new Set<Vertex>();

  constructor(graph: Graph<Vertex>, decisions: Decisions, run: ApplyRun) {
    this.#graph = graph;
    this.#decisions = decisions;
    this.#run = run;
  }

  begin(vertex: Vertex): void {
    this.#underWay.add(vertex);
  }

  end(vertex: Vertex, isFinished: boolean): void {
    this.#rest(vertex);
    if (vertex.kind === "apply") this.#waiting.delete(vertex);
    if (isFinished) this.#finished.add(vertex);
  }

  /** True if the step now waits for a rehearsal. */
  hold(vertex: ApplyVertex): boolean {
    const { change } = vertex;
    if (
      this.#coveredByTrial.has(change) ||
      !this.#decisions.links.needsJointDecision(change) ||
      !this.#decisions.isOpen(change)
    )
      return false;
    this.#rest(vertex);
    this.#waiting.add(vertex);
    return true;
  }

  get mayBeReady(): boolean {
    return this.#waiting.size > 0 && this.#missed.size === 0;
  }

  /** Rehearse, and return the steps that may go on. Unless the apply has stalled, no step that they need may be under way. */
  async decide(hasStalled: boolean): Promise<readonly Vertex[]> {
    const waiting = [...this.#waiting];
    if (waiting.length === 0) return [];
    const decisions = this.#decisions;
    const group = decisions.links.jointDecisionGroup(
      waiting.map(({ change }) => change),
      (change) => decisions.isOpen(change),
    );
    const ends = this.#graph.vertices.filter(
      (vertex) => vertex.kind === "apply" && group.has(vertex.change) && decisions.isOpen(vertex.change),
    );
    const ahead = [...reachable(this.#graph, ends, "dependencies")].filter((vertex) => !this.#finished.has(vertex));
    this.#missed = new Set(hasStalled ? [] : ahead.filter((vertex) => this.#underWay.has(vertex)));
    if (this.#missed.size > 0) return [];
    decisions.confirm(await runTrialPlan(this.#graph, new Set(ahead), decisions, this.#run));
    for (const change of group) this.#coveredByTrial.add(change);
    for (const vertex of waiting) {
      this.#waiting.delete(vertex);
      this.begin(vertex);
    }
    return waiting;
  }

  #rest(vertex: Vertex): void {
    this.#underWay.delete(vertex);
    this.#missed.delete(vertex);
  }
}
