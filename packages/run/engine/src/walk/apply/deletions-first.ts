// Of the steps that become ready together, those that destroy start first. Two addresses can stand for one remote object, as
// after a rename without `moved`, and a deletion that follows the creation would remove the new object.
// No step waits for a deletion to end, because that could prolong an outage.

import { setImmediate } from "node:timers/promises";
import type { Graph, Precedence } from "@landform/dag";
import { isForgettingReplace, isReplace, type Plan } from "@landform/plan";
import type { Vertex } from "../../graph/vertex.js";

/** Whether the plan both destroys objects, and makes or changes some. */
export function isMixed({ changes }: Plan): boolean {
  const actions = changes.flatMap(({ address, change }) => (address.resource.mode === "managed" ? change.action : []));
  return (
    actions.some((action) => action === "delete" || (isReplace(action) && !isForgettingReplace(action))) &&
    actions.some((action) => action === "create" || action === "update" || isReplace(action))
  );
}

const stepKinds: ReadonlySet<Vertex["kind"]> = new Set([
  "apply",
  "destroy",
  "forget",
  "trigger",
  "directInvocation",
  "afterActions",
]);

/**
 * The precedence of each vertex in the walk of a mixed plan. A preparation is what lies between a deletion and the steps before
 * it, such as a barrier or a provider configuration. Without those, the shorter path would decide which step is first.
 */
export function precedencesIn({ vertices, dependencies }: Graph<Vertex>): readonly Precedence[] {
  const isStep = vertices.map(({ kind }) => stepKinds.has(kind));
  const early = new Set(vertices.flatMap(({ kind }, index) => (kind === "destroy" ? index : [])));
  for (const index of early)
    for (const dependency of dependencies[index] ?? []) if (isStep[dependency] === false) early.add(dependency);
  return vertices.map((_, index) => {
    if (!early.has(index)) return "last";
    return isStep[index] === true ? "first" : "preparation";
  });
}

/** Keeps the order of the walk on the way to the limiter, where an addition may hold a deletion up. */
export class DeletionsFirst {
  #reads: Promise<void> = Promise.resolve();

  /** Announce a read that a deletion needs before it can ask for a place. */
  announceRead(read: Promise<unknown>): void {
    this.#reads = Promise.allSettled([this.#reads, read]).then(() => undefined);
  }

  /** Resolves when the deletions that are ready by now have asked for their places. */
  async giveWay(): Promise<void> {
    // A deletion announces its read within one turn of the event loop, and asks for its place within one turn after the read.
    await setImmediate();
    await this.#reads;
    await setImmediate();
  }
}
