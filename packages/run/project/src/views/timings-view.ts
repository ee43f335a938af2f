import { escapeLine } from "@landform/diagnostics";
import type { ApplyTimings, PlanTimings, Timings } from "@landform/engine";
import type { LogLine } from "@landform/json-output";
import { chainRows, describeBrake, describeGain, ruleAdvice, seconds, table, total } from "./timings-parts.js";

/** The report of `-timings`. */
export function timingsText(timings: Timings): string {
  const lines = timings.operation === "plan" ? planLines(timings) : applyLines(timings);
  return `\n${lines.map(escapeLine).join("\n")}\n`;
}

/** The same for the JSON log. */
export function timingsLine(timings: Timings): LogLine {
  return { level: "info", message: headline(timings), fields: { type: "timings", timings: timingsJson(timings) } };
}

export function timingsJson(timings: Timings): Readonly<Record<string, unknown>> {
  const common = { operation: timings.operation, elapsed_seconds: timings.elapsedMs / 1000 };
  if (timings.operation === "apply") {
    const spent = ({ ranMs, waitedMs }: Pick<ApplyTimings, "ranMs" | "waitedMs">) => ({
      ran_seconds: ranMs / 1000,
      waited_seconds: waitedMs / 1000,
    });
    const chain = timings.chain.map((step) => ({ address: step.address, action: step.action, ...spent(step) }));
    return { ...common, ...spent(timings), chain, rules: timings.rules };
  }
  const { early, bound, higherBound, brake } = timings;
  const boundJson = ({ limit, limitPerService, leastMs }: PlanTimings["bound"]) => ({
    limit,
    ...(limitPerService !== undefined && { limit_per_service: limitPerService }),
    least_seconds: leastMs / 1000,
  });
  const reads = timings.reads.map(({ type, count, sumMs, medianMs }) => ({
    type,
    count,
    sum_seconds: sumMs / 1000,
    median_seconds: medianMs / 1000,
  }));
  return {
    ...common,
    reads,
    ...(early && { early_reads: { count: early.count, sum_seconds: early.sumMs / 1000 } }),
    bound: boundJson(bound),
    ...(higherBound && { higher_bound: boundJson(higherBound) }),
    ...(brake && {
      brake: { after_seconds: brake.afterMs / 1000, limit: brake.limit, cause: causeNames[brake.cause] },
    }),
  };
}

const causeNames = {
  slowReads: "slow_reads",
  failedCall: "failed_call",
  lowerRetries: "lower_retries",
};

function headline(timings: Timings): string {
  const took = `${seconds(timings.elapsedMs)} seconds`;
  if (timings.operation === "plan")
    return `Timings: the plan took ${took}${timings.reads.length === 0 ? ", and read nothing" : ""}.`;
  return timings.chain.length === 0 ? "Timings: the apply made no change." : `Timings: the changes took ${took}.`;
}

function planLines(timings: PlanTimings): readonly string[] {
  const { reads, bound, higherBound, brake } = timings;
  if (reads.length === 0) return [headline(timings)];
  const perService = bound.limitPerService === undefined ? "" : `, and ${bound.limitPerService} for one service`;
  return [
    `${headline(timings)} It read these types from providers, with times in seconds:`,
    "",
    ...table([
      ["reads", "sum", "median", ""],
      ...reads.map(({ type, count, sumMs, medianMs }) => [`${count}`, seconds(sumMs), seconds(medianMs, 2), type]),
      [`${total(reads, "count")}`, seconds(total(reads, "sumMs")), "", "in all"],
    ]),
    "",
    `Up to ${bound.limit} reads run in parallel${perService}, so reading accounts for at least ${seconds(bound.leastMs)} seconds of the plan.`,
    ...(brake ? [describeBrake(brake)] : []),
    ...(higherBound ? [describeGain(higherBound, "the reads")] : []),
  ];
}

function applyLines(timings: ApplyTimings): readonly string[] {
  if (timings.chain.length === 0) return [headline(timings)];
  return [
    `${headline(timings)} Below are the change that ended last, and the chain of changes that it depended on.`,
    "For each, these are the seconds that it ran, and that it waited for a free slot of -parallelism:",
    "",
    ...table([["ran", "waited", ""], ...chainRows(timings)]),
    ...ruleAdvice(timings, "landform.hcl"),
  ];
}
