import { compareStrings } from "@landform/cty";
import type { ReadLimitChange, TimedRead } from "../../operation.js";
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
  /** Those of `reads` that the root made while it waited for other roots. They are no part of `elapsedMs`. */
  readonly early?: { readonly count: number; readonly sumMs: number };
  /** The least time that the other reads need under the plan's limit. */
  readonly bound: ReadBound;
  /** The same under a higher limit for refreshes, if that could gain anything. */
  readonly higherBound?: ReadBound;
  /** Set if a plan that read widely returned to the usual limit. */
  readonly brake?: Brake;
}

interface ReadBound {
  readonly limit: number;
  /** Set if the plan read widely. */
  readonly limitPerService?: number;
  readonly leastMs: number;
}

interface Brake {
  /** Since the start of the plan. */
  readonly afterMs: number;
  readonly limit: number;
  readonly cause: Extract<ReadLimitChange, { kind: "braked" }>["cause"];
}

interface ReadLimits {
  /** How many objects the plan could refresh at once. */
  readonly limit: number;
  readonly limitPerService?: number;
  readonly brake?: Brake | undefined;
  /** A value of `read_parallelism` to compare it with. Absent if the setting has no effect on this plan. */
  readonly higherLimit?: number;
}

/** `read_parallelism` turns off the brake and the repeats of a wide plan, so it must save more than this share of its time. */
const worthwhileShare = 0.1;

export function planTimings(
  reads: readonly TimedRead[],
  elapsedMs: number,
  { limit, limitPerService, brake, higherLimit = limit }: ReadLimits,
  early: readonly TimedRead[] = [],
): PlanTimings {
  const byType = Map.groupBy([...early, ...reads], ({ resource: { mode, type } }) =>
    mode === "data" ? `data.${type}` : type,
  );
  const types = Array.from(byType, ([type, ofType]) => {
    const durations = ofType.map((read) => read.elapsedMs);
    return { type, count: ofType.length, sumMs: Math.round(sum(durations)), medianMs: Math.round(median(durations)) };
  });
  const total = sum(reads.map((read) => read.elapsedMs));
  const longest = reads.reduce((most, read) => Math.max(most, read.elapsedMs), 0);
  const leastAt = (places: number): number => Math.round(Math.max(total / places, longest));
  const bound: ReadBound =
    limitPerService === undefined
      ? { limit, leastMs: leastAt(limit) }
      : {
          limit,
          limitPerService,
          leastMs: Math.max(leastAt(limit), Math.round(busiestServiceMs(reads) / limitPerService)),
        };
  const higherBound = { limit: higherLimit, leastMs: leastAt(higherLimit) };
  const refreshes = reads.filter(({ resource }) => resource.mode === "managed").length;
  const leastGainMs = limitPerService === undefined ? 0 : worthwhileShare * elapsedMs;
  // After the brake, more reads at once would be bad advice.
  const couldGain =
    brake === undefined &&
    higherLimit > limit &&
    refreshes > limit &&
    bound.leastMs - higherBound.leastMs > leastGainMs;
  return {
    operation: "plan",
    elapsedMs: Math.round(elapsedMs),
    reads: types.sort((a, b) => b.sumMs - a.sumMs || compareStrings(a.type, b.type)),
    ...(early.length > 0 && {
      early: { count: early.length, sumMs: Math.round(sum(early.map((read) => read.elapsedMs))) },
    }),
    bound,
    ...(couldGain && { higherBound }),
    ...(brake && { brake: { ...brake, afterMs: Math.round(brake.afterMs) } }),
  };
}

/** The reads of other providers count as one service, because they share the usual limit. */
function busiestServiceMs(reads: readonly TimedRead[]): number {
  const byService = Map.groupBy(reads, ({ service }) => service);
  return Math.max(0, ...byService.values().map((ofService) => sum(ofService.map((read) => read.elapsedMs))));
}
