import { hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import { warningAt } from "../../diagnostics.js";
import type { PlanResults } from "../../walk/plan/plan-results.js";
import type { AddedNotes } from "../common/added-notes.js";
import { findDoubtedObjects } from "../doubted-objects/find-doubted-objects.js";

export interface PlanAttempt extends WithDiagnostics<Plan | undefined> {
  /** What the plan's graph walk has found. Missing if the attempt stopped early. */
  readonly walked?: { readonly results: PlanResults; readonly notes: AddedNotes };
}

/**
 * Plan one round. The first attempt defers the objects of providers whose settings are unknown. If the plan cannot be
 * split into rounds that way, a second attempt lets those providers plan with unknown settings, as Terraform does.
 */
export async function planRound(
  attempt: (providersWait: boolean) => Promise<PlanAttempt>,
): Promise<WithDiagnostics<Plan | undefined>> {
  const { walked: waiting, ...round } = await attempt(true);
  const reason = waiting?.notes.reasonNotToWait;
  if (reason === undefined) return round;
  const { value, diagnostics, walked } = await attempt(false);
  // If a provider with unknown settings did not find its objects, it has probably looked in the wrong place. The first
  // attempt's error is then safer than the second attempt's plan.
  const isMisled =
    hasErrors(round.diagnostics) && walked !== undefined && findDoubtedObjects(walked.results, walked.notes).length > 0;
  if (hasErrors(diagnostics) || isMisled) return round;
  const detail = `Some provider settings are not known until apply. The resources of those providers could not be deferred to a later round, because ${reason}. So they were planned with unknown settings, as they are without -rounds. Check that they have not used a default region or cluster.`;
  return {
    value,
    diagnostics: [...diagnostics, warningAt(undefined, "Planned with unknown provider settings", detail)],
  };
}
