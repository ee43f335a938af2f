import { compareStrings } from "@landform/cty";
import type { TimedRead } from "../../operation.js";
import { median, sum } from "./statistics.js";

/** Where the time of a plan went. */
export interface PlanTimings {
  readonly operation: "plan";
  readonly elapsedMs: number;
  /** The largest sum first. The type of a data source starts with `data.`. */
  readonly reads: readonly {
    readonly type: string;
    readonly count: number;
    readonly sumMs: number;
    readonly medianMs: number;
  }[];
  /** The least time that these reads need under the plan's limit. */
  readonly bound: ReadBound;
  /** The same under a higher limit for refreshes, if that could gain anything. */
  readonly higherBound?: ReadBound;
}

interface ReadBound {
  readonly limit: number;
  readonly leastMs: number;
}

interface ReadLimits {
  /** How many objects the plan could refresh at once. */
  readonly limit: number;
  /** A value of `read_parallelism` to compare it with. Absent if the setting has no effect on this plan. */
  readonly higherLimit?: number;
}

export function planTimings(
  reads: readonly TimedRead[],
  elapsedMs: number,
  { limit, higherLimit = limit }: ReadLimits,
): PlanTimings {
  const byType = Map.groupBy(reads, ({ resource: { mode, type } }) => (mode === "data" ? `data.${type}` : type));
  const types = Array.from(byType, ([type, ofType]) => {
    const durations = ofType.map((read) => read.elapsedMs);
    return { type, count: ofType.length, sumMs: Math.round(sum(durations)), medianMs: Math.round(median(durations)) };
  });
  const total = sum(reads.map((read) => read.elapsedMs));
  const longest = reads.reduce((most, read) => Math.max(most, read.elapsedMs), 0);
  const boundAt = (places: number): ReadBound => ({
    limit: places,
    leastMs: Math.round(Math.max(total / places, longest)),
  });
  const bound = boundAt(limit);
  const higherBound = boundAt(higherLimit);
  const refreshes = reads.filter(({ resource }) => resource.mode === "managed").length;
  return {
    operation: "plan",
    elapsedMs: Math.round(elapsedMs),
    reads: types.sort((a, b) => b.sumMs - a.sumMs || compareStrings(a.type, b.type)),
    bound,
    ...(refreshes > limit && higherBound.leastMs < bound.leastMs && { higherBound }),
  };
}
