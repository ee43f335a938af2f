import type { Limiter } from "@landform/dag";
import type { Vertex } from "../graph/vertex.js";
import type { Run } from "./run.js";
import type { Turn } from "./timings/timeline.js";

/** Do work of `vertex` as soon as `limiter` has a place for it. */
export function takeTurn<T>(
  vertex: Vertex,
  limiter: Limiter,
  { rankOf, deletionsFirst, timeline }: Run,
  work: () => Promise<T>,
  purpose?: Turn["purpose"],
): Promise<T> {
  const task = timeline?.timed(vertex, work, purpose) ?? work;
  const ask = (): Promise<T> => limiter.run(task, rankOf?.(vertex));
  const givesWay = deletionsFirst !== undefined && vertex.kind === "apply" && purpose === undefined;
  return givesWay ? deletionsFirst.giveWay().then(ask) : ask();
}
