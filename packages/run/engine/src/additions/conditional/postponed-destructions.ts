import { type Graph, type VisitOutcome, walkGraph } from "@landform/dag";
import { addToGroup } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import type { DestroyVertex, Vertex } from "../../graph/vertex.js";

/** Whether a step destroys the old object of a conditional replacement before the new one is made. */
export function isPostponed(vertex: Vertex): boolean {
  if (vertex.kind !== "destroy") return false;
  return vertex.change.condition === "valuesChange" && vertex.change.change.action === "delete-then-create";
}

export interface DestructionHooks {
  readonly destroy: (vertex: DestroyVertex) => Promise<VisitOutcome>;
  /** Every postponed destruction that the graph orders before `vertex` has been made, or has proved needless. */
  readonly onClear: (vertex: Vertex) => void;
}

/**
 * The apply's walk passes the postponed destructions without making them. This second walk of the same graph makes only those,
 * each once it is decided. So they keep their order, and its progress shows which other steps are still ahead of one.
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
    // After a failure, some verdicts never come, so nothing waits for this walk's end.
    void walkGraph(graph, { visit });
  }

  /** The apply's walk has reached the destruction: the other steps before it are done, and its provider is configured. */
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

  /** Whether the old object would be gone by now without the postponement, and may still have to go. */
  isOverdue(change: ResourceInstanceChange): boolean {
    return this.#passed.has(change) && !this.#settled.has(change);
  }

  /** Resolves when none of `changes` is overdue, which after a failure may be never. */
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
