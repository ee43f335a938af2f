import type { Run } from "../store/runs.js";

/** How the reasons of an interrupted apply and of a restore begin, in every release. A run stores only the text. */
const lossPattern = /(^|\. )((An|The) apply was interrupted|The server's database .* restored from a backup)/m;

const longestSummary = 1000;

/** A waiting run is red only if its state may lack objects: after an interrupted apply, or a restore. */
export function holdTone({ hasStartedApply, holdReason }: Pick<Run, "hasStartedApply" | "holdReason">) {
  return holdReason !== null && (hasStartedApply || lossPattern.test(holdReason)) ? "bad" : "attention";
}

/** Why a run waits for an approval, in one line. It ends before a list of objects, which the run's own page has. */
export function holdSummary(run: Pick<Run, "status" | "holdReason"> | undefined): string | undefined {
  if (run?.status !== "planned" || run.holdReason === null) return undefined;
  return run.holdReason.replace(/:\n.*/s, ".").replaceAll(/\n+/g, " ").slice(0, longestSummary);
}
