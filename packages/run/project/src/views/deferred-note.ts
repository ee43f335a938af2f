import { configResourceOf, formatConfigResource } from "@landform/addrs";
import { abridge } from "@landform/diagnostics";
import type { LogLine } from "@landform/json-output";
import type { Plan } from "@landform/plan";

/** The blocks that have deferred changes. Instance keys are left out, because they may be secret. */
export function deferredBlocks({ deferred }: Plan): readonly string[] {
  return [...new Set(deferred.map(({ change }) => formatConfigResource(configResourceOf(change.address))))];
}

/** The line that says what a plan or its apply leaves to a later plan. Undefined if that is nothing. */
export function deferredLine(plan: Plan, step: "plan" | "apply"): LogLine | undefined {
  const blocks = deferredBlocks(plan);
  if (blocks.length === 0) return undefined;
  const list = abridge(blocks, 5).join(", ");
  const message =
    step === "plan"
      ? `Left for the next round: ${list}.`
      : `Work remains in ${list}. Plan and apply again to continue.`;
  return { level: "info", message, fields: { type: "deferred_changes", resources: blocks } };
}

export function nextRoundLine(round: number): LogLine {
  return { level: "info", message: `Planning round ${round}`, fields: { type: "round", round } };
}
