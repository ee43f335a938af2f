import { configResourceOf, formatConfigResource } from "@landform/addrs";
import type { ResourceInstanceChange } from "@landform/plan";
import type { DurationOf } from "../apply/durations.js";
import { callsProvider } from "../apply/planned-operations.js";
import type { MeasuredTurn } from "./apply-timings.js";
import { median, sum } from "./statistics.js";

/** The label and the `takes` of a lifecycle rule. */
export interface SuggestedRule {
  readonly pattern: string;
  readonly takes: string;
}

interface MeasuredApply {
  readonly chain: readonly MeasuredTurn[];
  readonly all: readonly MeasuredTurn[];
  readonly elapsedMs: number;
  readonly durationOf: DurationOf;
  readonly parallelism: number;
}

/** The share of an apply's length that is worth a rule. */
const worthwhileShare = 0.05;
/** A slow change takes this many times as long as the median one. */
const slowFactor = 2;
const mostRules = 3;

/** Rules for the slowest changes of the chain that have no `takes`, and that waited or came after a change that waited. */
export function suggestRules({
  chain,
  all,
  elapsedMs,
  durationOf,
  parallelism,
}: MeasuredApply): readonly SuggestedRule[] {
  const worthwhileMs = worthwhileShare * elapsedMs;
  // No order helps an apply whose places were always full.
  if (elapsedMs - sum(all.map(({ ranMs }) => ranMs)) / parallelism < worthwhileMs) return [];
  const changes = all.filter((each) => changeOf(each) !== undefined);
  const slowMs = Math.max(worthwhileMs, slowFactor * median(changes.map(({ ranMs }) => ranMs)));
  const slow: MeasuredTurn[] = [];
  let delayMs = 0;
  for (const step of chain) {
    delayMs += step.waitedMs;
    const change = changeOf(step);
    const isUnstated = change !== undefined && durationOf(change) === 0;
    if (isUnstated && step.ranMs > slowMs && delayMs > worthwhileMs) slow.push(step);
  }
  const rules = new Map<string, SuggestedRule>();
  for (const step of slow.sort((a, b) => b.ranMs - a.ranMs).slice(0, mostRules)) {
    const pattern = patternFor(step, changes);
    if (!rules.has(pattern)) rules.set(pattern, { pattern, takes: roughly(step.ranMs) });
  }
  return [...rules.values()];
}

function changeOf({ turn: { vertex, purpose } }: MeasuredTurn): ResourceInstanceChange | undefined {
  return purpose === undefined && callsProvider(vertex) ? vertex.change : undefined;
}

function blockOf(step: MeasuredTurn): string | undefined {
  const change = changeOf(step);
  return change && formatConfigResource(configResourceOf(change.address));
}

/** The whole block, unless its other instances were quick: they would then share the place at the front. */
function patternFor(step: MeasuredTurn, changes: readonly MeasuredTurn[]): string {
  const block = blockOf(step);
  const siblings = changes.filter((each) => each.action === step.action && blockOf(each) === block);
  const isTypical = step.ranMs <= slowFactor * median(siblings.map(({ ranMs }) => ranMs));
  return isTypical && block !== undefined ? block : step.address;
}

function roughly(milliseconds: number): string {
  const seconds = Math.max(1, Math.round(milliseconds / 1000));
  return seconds < 120 ? `${seconds}s` : `${Math.round(seconds / 60)}m`;
}
