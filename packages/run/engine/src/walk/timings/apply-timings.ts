import { formatAbsResourceInstance } from "@landform/addrs";
import type { Plan } from "@landform/plan";
import { formatVertex } from "../../graph/vertex.js";
import type { OperationContext } from "../../operation.js";
import { isMixed } from "../apply/deletions-first.js";
import { expectedDurations } from "../apply/durations.js";
import { sum } from "./statistics.js";
import { type SuggestedRule, suggestRules } from "./suggest-rules.js";
import type { Timeline, Turn } from "./timeline.js";

/** Where the time of an apply went. */
export interface ApplyTimings {
  readonly operation: "apply";
  /** From the start of the apply's work to the end of its last change. */
  readonly elapsedMs: number;
  /** The sums of `chain`. */
  readonly ranMs: number;
  readonly waitedMs: number;
  /** It ends with the step that ended last. Each step needed the one before it. */
  readonly chain: readonly ChainStep[];
  /** `takes` rules for the slow objects of the chain that could have started earlier. */
  readonly rules: readonly SuggestedRule[];
}

interface ChainStep {
  readonly address: string;
  readonly action: "create" | "update" | "delete" | "read" | "check" | "configure" | "invoke";
  readonly ranMs: number;
  /** For a free place, under the limits of parallelism. */
  readonly waitedMs: number;
}

/** A turn, with its end filled in if it still runs. */
export interface MeasuredTurn extends ChainStep {
  readonly turn: Turn;
}

/** Checks and providers are listed only if they took this long, with their wait. */
const noticeableMs = 50;

/** Undefined if the apply has not begun its work. */
export function applyTimings(
  timeline: Timeline,
  plan: Plan,
  settings: Pick<OperationContext, "exact" | "parallelism">,
): ApplyTimings | undefined {
  const { turns, startedAt } = timeline;
  if (startedAt === undefined) return undefined;
  const now = timeline.now();
  const endOf = (turn: Turn): number => turn.endedAt ?? now;
  const measure = (turn: Turn): MeasuredTurn => ({
    ...describe(turn),
    ranMs: endOf(turn) - turn.startedAt,
    waitedMs: turn.waitedMs,
    turn,
  });
  let last: Turn | undefined;
  for (const turn of turns) if (last === undefined || endOf(turn) >= endOf(last)) last = turn;
  const backwards: MeasuredTurn[] = [];
  for (let turn = last; turn !== undefined; turn = turn.after) backwards.push(measure(turn));
  const chain = backwards.toReversed().filter(isWorthListing);
  const elapsedMs = last === undefined ? 0 : endOf(last) - startedAt;
  return {
    operation: "apply",
    elapsedMs: Math.round(elapsedMs),
    ranMs: Math.round(sum(chain.map(({ ranMs }) => ranMs))),
    waitedMs: Math.round(sum(chain.map(({ waitedMs }) => waitedMs))),
    chain: chain.map(({ address, action, ranMs, waitedMs }) => ({
      address,
      action,
      ranMs: Math.round(ranMs),
      waitedMs: Math.round(waitedMs),
    })),
    // A mixed apply would ignore the rules.
    rules: isMixed(plan)
      ? []
      : suggestRules({
          chain,
          all: turns.map(measure),
          elapsedMs,
          durationOf: expectedDurations(plan, settings),
          parallelism: settings.parallelism,
        }),
  };
}

function isWorthListing({ action, ranMs, waitedMs }: ChainStep): boolean {
  return (action !== "check" && action !== "configure") || ranMs + waitedMs >= noticeableMs;
}

function describe({ vertex, purpose }: Turn): Pick<ChainStep, "address" | "action"> {
  if (vertex.kind === "provider") return { address: formatVertex(vertex), action: "configure" };
  if (!("change" in vertex)) return { address: formatVertex(vertex), action: "invoke" };
  const address = formatAbsResourceInstance(vertex.change.address);
  if (purpose !== undefined) return { address, action: purpose };
  if (vertex.kind !== "apply") return { address, action: vertex.kind === "destroy" ? "delete" : "invoke" };
  const { action } = vertex.change.change;
  if (action === "no-op") return { address, action: "check" };
  return { address, action: action === "update" || action === "read" ? action : "create" };
}
