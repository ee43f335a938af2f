import { type Graph, type VisitOutcome, walkGraph } from "@landform/dag";
import { addToGroup } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import type { DestroyVertex, Vertex } from "../../graph/vertex.js";

/**
 * Whether `vertex` is the destroy step of a conditional delete-then-create replacement. Such a step is postponed until
 * the apply knows that the replacement is needed.
 */
export function isPostponed(vertex: Vertex): boolean {
  if (vertex.kind !== "destroy") return false;
  return vertex.change.condition === "valuesChange" && vertex.change.change.action === "delete-then-create";
}

export interface DestructionHooks {
  readonly destroy: (vertex: DestroyVertex) => Promise<VisitOutcome>;
  /**
   * Called once every postponed destruction that the graph orders before `vertex` has been made, or has turned out to
   * be unnecessary.
   */
  readonly onClear: (vertex: Vertex) => void;
}

/**
 * Destroys the old objects of conditional replacements, each once the apply has decided to replace it.
 *
 * The apply's main walk skips these destroy steps. This class walks the same graph a second time and runs only them.
 * That keeps the destructions in order, and shows which other steps still have one pending before them.
 */
export class PostponedDestructions {
  readonly #passed = new Set<ResourceInstanceChange>();
  readonly #verdicts = new Map<ResourceInstanceChange, "keep" | "destroy">();
  readonly #settled = new Set<ResourceInstanceChange>();
  readonly #resume = new Map<ResourceInstanceChange, () => void>();
  readonly #onSettled = new Map<ResourceInstanceChange, (() => void)[]>();
  readonly #clear = new Set<Vertex>();

  constructor(graph: Graph<Vertex>, { destroy, onClear }: DestructionHooks) {
    const visit = (vertex: Vertex): VisitOutcome | Promise<VisitOutcome> => {
      this.#clear.add(vertex);
      onClear(vertex);
      return vertex.kind === "destroy" && isPostponed(vertex) ? this.#settle(vertex, destroy) : "done";
    };
    // Do not await this walk. After a failure some replacements are never decided, so it may never end.
    void walkGraph(graph, { visit });
  }

  /**
   * Call this when the main walk reaches the destroy step of `change`. The other steps before it are then done, and its
   * provider is configured.
   */
  pass(change: ResourceInstanceChange): void {
    this.#passed.add(change);
    this.#resume.get(change)?.();
  }

  decide(change: ResourceInstanceChange, verdict: "keep" | "destroy"): void {
    this.#verdicts.set(change, verdict);
    if (verdict === "keep") this.#markSettled(change);
    this.#resume.get(change)?.();
  }

  isClear(vertex: Vertex): boolean {
    return this.#clear.has(vertex);
  }

  /**
   * Whether the main walk has passed the destroy step of `change`, while the old object has been neither destroyed nor
   * kept yet.
   */
  isOverdue(change: ResourceInstanceChange): boolean {
    return this.#passed.has(change) && !this.#settled.has(change);
  }

  /**
   * Resolves once each overdue object of `changes` has been destroyed or kept. After a failure, it may never resolve.
   */
  async whenSettled(changes: readonly ResourceInstanceChange[]): Promise<void> {
    for (const change of changes)
      if (this.isOverdue(change)) await new Promise<void>((resolve) => addToGroup(this.#onSettled, change, resolve));
  }

  #markSettled(change: ResourceInstanceChange): void {
    this.#settled.add(change);
    for (const resolve of this.#onSettled.get(change) ?? []) resolve();
  }

  async #settle(vertex: DestroyVertex, destroy: DestructionHooks["destroy"]): Promise<VisitOutcome> {
    const { change } = vertex;
    while (!this.#passed.has(change) || !this.#verdicts.has(change))
      await new Promise<void>((resolve) => this.#resume.set(change, resolve));
    const outcome = this.#verdicts.get(change) === "keep" ? "done" : await destroy(vertex);
    if (outcome === "done") this.#markSettled(change);
    return outcome;
  }
}
