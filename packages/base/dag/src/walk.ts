import type { Graph } from "./graph.js";
import { type ReadyOrder, ReadyVertices } from "./ready-vertices.js";

export type VisitOutcome = "done" | "failed";

/** Delays some vertices after their dependencies have finished. A vertex that is held does not count for `atOnce`. */
export interface Gate {
  /** Called once for each vertex, when it is ready. Returns true to hold it until `admit` returns it. */
  hold(index: number): boolean;
  /**
   * Called only while vertices are held. Returns one that may go on now. `isIdle` says that no visit is under way: the
   * gate must then return a vertex, or call the listener of `onChange` later.
   */
  admit(isIdle: boolean): number | undefined;
  /** `listener` makes the walk call `admit` again. */
  onChange(listener: () => void): void;
}

export interface WalkOptions<V> extends ReadyOrder<V> {
  /** Does the work of one vertex. Rejecting or throwing means a bug: the walk starts nothing more and rejects too. */
  readonly visit: (vertex: V) => VisitOutcome | Promise<VisitOutcome>;
  /** The maximum number of visits in flight, which bounds memory use. Unlimited by default. */
  readonly atOnce?: number;
  /** Called for a vertex that is not visited, because of a failure before it or the end of the walk. */
  readonly onSkip?: (vertex: V) => void;
  /** Called with the index of each vertex once it is done, has failed or is skipped. */
  readonly onSettled?: (index: number) => void;
  readonly gate?: Gate | undefined;
  /** When aborted no vertex is visited any more; the visits under way are awaited. */
  readonly signal?: AbortSignal;
}

/** The number of vertices with each outcome. */
export interface WalkReport {
  readonly done: number;
  readonly failed: number;
  readonly skipped: number;
}

/**
 * Visit each vertex of an acyclic graph as soon as its dependencies finish. The dependents of a failed or skipped
 * vertex are skipped; the rest continue. A synchronous visit does not yield to the event loop.
 */
export function walkGraph<V>(graph: Graph<V>, options: WalkOptions<V>): Promise<WalkReport> {
  const { atOnce = Number.POSITIVE_INFINITY, gate } = options;
  return new Promise((resolve, reject) => {
    const waitingFor = graph.dependencies.map((dependencies) => dependencies.length);
    const blocked = new Uint8Array(graph.vertices.length);
    const report = { done: 0, failed: 0, skipped: 0 };
    const ready = new ReadyVertices(graph, options);
    let running = 0;
    let held = 0;
    let bug: { readonly error: unknown } | undefined;

    const settle = (index: number, outcome: keyof WalkReport): void => {
      report[outcome]++;
      ready.settle(index);
      options.onSettled?.(index);
      for (const dependent of graph.dependents[index] ?? []) {
        if (outcome !== "done") blocked[dependent] = 1;
        const left = (waitingFor[dependent] ?? 0) - 1;
        waitingFor[dependent] = left;
        if (left === 0) ready.add(dependent);
      }
    };
    const fail = (error: unknown): void => {
      bug ??= { error };
    };
    const visit = (index: number, vertex: V): void => {
      if (blocked[index] === 1 || bug !== undefined || options.signal?.aborted === true) {
        options.onSkip?.(vertex);
        settle(index, "skipped");
        return;
      }
      const outcome = options.visit(vertex);
      if (typeof outcome === "string") {
        settle(index, outcome);
        return;
      }
      running++;
      outcome.then(
        (value) => {
          settle(index, value);
          leave();
        },
        (error) => {
          fail(error);
          leave();
        },
      );
    };
    const leave = (): void => {
      running--;
      drain();
    };
    const takeNext = (): number | undefined => {
      if (running >= atOnce) return undefined;
      for (let index = ready.take(); index !== undefined; index = ready.take()) {
        if (gate?.hold(index) !== true) return index;
        held++;
      }
      const admitted = held > 0 ? gate?.admit(running === 0) : undefined;
      if (admitted !== undefined) held--;
      return admitted;
    };
    const drain = (): void => {
      try {
        for (let index = takeNext(); index !== undefined; index = takeNext()) {
          const vertex = graph.vertices[index];
          if (vertex !== undefined) visit(index, vertex);
        }
      } catch (error) {
        fail(error);
      }
      if (running > 0) return;
      if (bug !== undefined) reject(bug.error);
      else if (held === 0) resolve(report);
    };

    waitingFor.forEach((count, index) => {
      if (count === 0) ready.add(index);
    });
    gate?.onChange(drain);
    drain();
  });
}
