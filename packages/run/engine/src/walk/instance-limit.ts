import { type DiagnosticSink, formatCount, limits, type SourceRange } from "@landform/diagnostics";
import { errorAt } from "../diagnostics.js";
import type { RepetitionConfig } from "../evaluate/evaluate-repetition.js";
import type { Repetition } from "../evaluate/repetition.js";
import type { Run } from "./run.js";

type Counted = "resource" | "module";
type Block = RepetitionConfig & { readonly range: SourceRange };

/** The instances that a walk has expanded so far. */
interface Tally extends Record<Counted, number> {
  /** A block that is expanded again counts once. */
  readonly byAddress: Map<string, number>;
  isPastLimit: boolean;
}

const tallies = new WeakMap<Run, Tally>();

export function tallyOf(run: Run): Tally {
  return tallies.getOrInsertComputed(run, () => ({ resource: 0, module: 0, byAddress: new Map(), isPastLimit: false }));
}

/**
 * Count the instances of the block at `address` before they are created. False, with an error, if the walk would then
 * have more than the limit: nested modules multiply counts that are small by themselves.
 */
export function admitInstances(
  run: Run,
  { kind, address, block }: { readonly kind: Counted; readonly address: string; readonly block: Block },
  repetition: Repetition,
  diags: DiagnosticSink,
): boolean {
  const tally = tallyOf(run);
  const count = instanceCount(repetition);
  const total = tally[kind] + count - (tally.byAddress.get(address) ?? 0);
  const limit = kind === "module" ? limits.moduleInstances : limits.resourceInstances;
  if (total <= limit) {
    tally[kind] = total;
    tally.byAddress.set(address, count);
    return true;
  }
  tally.isPastLimit = true;
  const detail = `With ${address}, the configuration has at least ${formatCount(total)} ${kind} instances, and the limit is ${formatCount(limit)}. Check "count" and "for_each" here and in the calling modules, or split the configuration.`;
  diags.add(errorAt((block.count ?? block.forEach ?? block).range, "Too many instances", detail));
  return false;
}

function instanceCount(repetition: Repetition): number {
  if (repetition.kind === "count") return repetition.count;
  if (repetition.kind === "forEach") return repetition.values.size;
  return repetition.kind === "disabled" ? 0 : 1;
}
