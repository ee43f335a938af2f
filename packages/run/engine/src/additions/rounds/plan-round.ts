import { hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import { warningAt } from "../../diagnostics.js";
import type { PlanResults } from "../../walk/plan/plan-results.js";
import { findDoubtedObjects } from "../doubted-objects/find-doubted-objects.js";

export interface PlanAttempt extends WithDiagnostics<Plan | undefined> {
  readonly results?: PlanResults | undefined;
}

/** Plan once, and a second time only if providers wait for their settings in a round that cannot be cut there. */
export async function planRound(
  attempt: (providersWait: boolean) => Promise<PlanAttempt>,
): Promise<WithDiagnostics<Plan | undefined>> {
  const { results: waiting, ...round } = await attempt(true);
  if (waiting?.reasonNotToWait === undefined) return round;
  const { value, diagnostics, results } = await attempt(false);
  // A provider that misses its objects has probably looked in the wrong place. The round's refusal is then the safer result.
  const isMisled = hasErrors(round.diagnostics) && results !== undefined && findDoubtedObjects(results).length > 0;
  if (hasErrors(diagnostics) || isMisled) return round;
  const detail = `Providers cannot wait for their settings, because ${waiting.reasonNotToWait}. They have planned with unknown settings, as they do without rounds. Check that they have not used a default region or cluster.`;
  return {
    value,
    diagnostics: [...diagnostics, warningAt(undefined, "Planned with unknown provider settings", detail)],
  };
}
