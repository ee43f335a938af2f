import { type Graph, reachable } from "@landform/dag";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ApplyVertex, Vertex } from "../../graph/vertex.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import type { Decisions } from "./decisions.js";
import { runTrialPlan } from "./trial-plan.js";

/**
 * Makes linked replacements wait for each other, so that one trial plan can decide them together. For example, a
 * `random_id` suffix can be kept only if none of the objects named after it has to be replaced.
 */
export class JointDecisions {
  readonly #graph: Graph<Vertex>;
  readonly #decisions: Decisions;
  readonly #run: ApplyRun;
  readonly #waiting = new Set<ApplyVertex>();
  readonly #underWay = new Set<Vertex>();
  readonly #finished = new Set<Vertex>();
  readonly #coveredByTrial = new Set<ResourceInstanceChange>();
  /**
   * The running steps whose results the trial plan needs. The trial plan is not attempted again until they have
   * finished.
   */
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

  /**
   * Queue the step for the next trial plan, if its replacement must be decided together with others. Returns true if
   * the step now has to wait.
   */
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

  /**
   * Decide the waiting replacements with a trial plan, and return the steps that may continue. While a step whose
   * result the trial needs is still running, this does nothing, unless the apply `hasStalled`.
   */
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
