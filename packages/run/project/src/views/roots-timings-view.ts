import { compareStrings } from "@landform/cty";
import { escapeLine } from "@landform/diagnostics";
import type { ApplyTimings, PlanTimings, Timings } from "@landform/engine";
import { chainRows, describeBrake, describeGain, ruleAdvice, seconds, table, total } from "./timings-parts.js";

/** One plan or apply in a run of several roots. */
export interface RootTimings {
  readonly root: string;
  readonly timings: Timings;
  /** Since the start of the run. */
  readonly endedMs: number;
}

/** A root has several plans and applies if it takes several rounds. */
interface MeasuredRoot {
  readonly name: string;
  readonly plans: readonly PlanTimings[];
  readonly applies: readonly ApplyTimings[];
  readonly endedMs: number;
}

/** The report of `-timings` for a run of several roots. `steps` are in the order of their ends, and not empty. */
export function rootsTimingsText(steps: readonly RootTimings[]): string {
  const roots = slowestFirst(steps);
  const lines = [
    `Timings: the run took ${seconds(steps.at(-1)?.endedMs ?? 0)} seconds. Its roots, in seconds:`,
    "",
    ...table([["plan", "apply", "ended", "limit", "bound", ""], ...roots.map(rootRow)]),
    ...readLines(roots),
    ...earlyLines(roots),
    ...limitLines(roots),
    ...chainLines(roots),
    ...roots.flatMap(({ name, applies }) => applies.flatMap((each) => ruleAdvice(each, `the landform.hcl of ${name}`))),
  ];
  return `\n${lines.map(escapeLine).join("\n")}\n`;
}

function slowestFirst(steps: readonly RootTimings[]): readonly MeasuredRoot[] {
  const roots = Array.from(
    Map.groupBy(steps, ({ root }) => root),
    ([name, own]) => ({
      name,
      plans: own.flatMap(({ timings }) => (timings.operation === "plan" ? timings : [])),
      applies: own.flatMap(({ timings }) => (timings.operation === "apply" ? timings : [])),
      endedMs: own.at(-1)?.endedMs ?? 0,
    }),
  );
  const spentMs = ({ plans, applies }: MeasuredRoot) => total([...plans, ...applies], "elapsedMs");
  return roots.sort((a, b) => spentMs(b) - spentMs(a) || compareStrings(a.name, b.name));
}

function rootRow({ name, plans, applies, endedMs }: MeasuredRoot): readonly string[] {
  const spent = (steps: readonly Timings[]) => (steps.length === 0 ? "" : seconds(total(steps, "elapsedMs")));
  const bounds = plans
    .filter(({ reads, early }) => total(reads, "count") > (early?.count ?? 0))
    .map(({ bound }) => bound);
  const limit = Math.max(...bounds.map((bound) => bound.limit));
  const reading = bounds.length === 0 ? ["", ""] : [`${limit}`, seconds(total(bounds, "leastMs"))];
  return [spent(plans), spent(applies), seconds(endedMs), ...reading, name];
}

/** The roots' medians do not give a median of all reads, so this table has the mean. */
function readLines(roots: readonly MeasuredRoot[]): readonly string[] {
  const reads = roots.flatMap(({ plans }) => plans.flatMap((plan) => plan.reads));
  if (reads.length === 0) return [];
  const types = Array.from(
    Map.groupBy(reads, ({ type }) => type),
    ([type, ofType]) => ({
      type,
      count: total(ofType, "count"),
      sumMs: total(ofType, "sumMs"),
    }),
  ).sort((a, b) => b.sumMs - a.sumMs || compareStrings(a.type, b.type));
  return [
    "",
    "The reads of all plans:",
    "",
    ...table([
      ["reads", "sum", "mean", ""],
      ...types.map(({ type, count, sumMs }) => [`${count}`, seconds(sumMs), seconds(sumMs / count, 2), type]),
      [`${total(types, "count")}`, seconds(total(types, "sumMs")), "", "in all"],
    ]),
  ];
}

function earlyLines(roots: readonly MeasuredRoot[]): readonly string[] {
  const early = roots.flatMap(({ name, plans }) =>
    plans.flatMap((plan) => (plan.early ? { name, ...plan.early } : [])),
  );
  if (early.length === 0) return [];
  const row = (name: string, own: typeof early) => [`${total(own, "count")}`, seconds(total(own, "sumMs")), name];
  const rows = Array.from(
    Map.groupBy(early, ({ name }) => name),
    ([name, own]) => row(name, own),
  );
  return [
    "",
    'Roots made these reads early, while they waited for other roots. The columns "plan" and "bound" do not include them:',
    "",
    ...table([["reads", "sum", ""], ...rows, row("in all", early)]),
  ];
}

/** Each brake, and the gain of a higher limit for the slowest root that has one. */
function limitLines(roots: readonly MeasuredRoot[]): readonly string[] {
  const plans = roots.flatMap(({ name, plans: own }) => own.map((plan) => ({ name, ...plan })));
  const brakes = plans.flatMap(({ name, brake }) => (brake ? `[${name}] ${describeBrake(brake)}` : []));
  const gains = plans.flatMap(({ name, higherBound }) =>
    higherBound ? describeGain(higherBound, `the reads of ${name}`) : [],
  );
  const lines = [...brakes, ...gains.slice(0, 1)];
  return lines.length === 0 ? [] : ["", ...lines];
}

function chainLines(roots: readonly MeasuredRoot[]): readonly string[] {
  const rows = roots.flatMap(({ name, applies }) =>
    applies.filter(({ chain }) => chain.length > 0).flatMap((apply) => chainRows(apply, `[${name}] `)),
  );
  if (rows.length === 0) return [];
  return ["", "The chain that ended last in each apply:", "", ...table([["ran", "waited", ""], ...rows])];
}
