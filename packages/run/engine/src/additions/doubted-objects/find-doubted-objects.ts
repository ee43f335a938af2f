import { formatAbsProviderConfig } from "@landform/addrs";
import { abridge, type Diagnostic } from "@landform/diagnostics";
import { type DoubtedObject, formatObject, type PlanMode, restoreObjects } from "@landform/plan";
import { isUnconfirmed } from "@landform/state";
import { warningAt } from "../../diagnostics.js";
import type { PlanResults } from "../../walk/plan/plan-results.js";
import { objectsOf } from "../../walk/plan/state-objects.js";
import type { AddedNotes } from "../common/added-notes.js";

/**
 * Record the objects that a provider with unknown settings has reported as gone, since they may still exist. Their
 * planned creation becomes conditional: the apply looks for the object again first.
 */
export function markDoubtedObjects(results: PlanResults, notes: AddedNotes, mode: PlanMode): void {
  notes.doubtedObjects = findDoubtedObjects(results, notes);
  // The refresh dropped each object's "unconfirmed" record together with the object. Restore the record, because the
  // apply puts the object back into the state.
  for (const { address, deposedKey } of notes.doubtedObjects) {
    const record = results.previousRun.getRecords(address).find(isUnconfirmed);
    if (record !== undefined && deposedKey === undefined) results.refreshed.setRecord(address, record);
  }
  const doubted = new Set(notes.doubtedObjects.map(formatObject));
  if (mode !== "normal" || doubted.size === 0) return;
  results.amendChanges((each) =>
    each.change.action === "create" && doubted.has(formatObject(each)) ? { ...each, condition: "objectIsGone" } : each,
  );
}

/**
 * For a destroy plan, put the objects that a provider with unknown settings did not find back into the state, so that
 * the plan destroys them. No later run could, because this plan also destroys whatever supplies those settings.
 */
export function restoreDoubtedObjects({ refreshed, previousRun }: PlanResults, { doubtedObjects }: AddedNotes): void {
  if (doubtedObjects.length > 0) restoreObjects(refreshed, doubtedObjects, previousRun.snapshot());
}

/**
 * Warn that objects which a provider with unknown settings did not find may still exist. This is for a plan with
 * `exact = true`, which drops them from the state as Terraform does.
 */
export function doubtWarning(results: PlanResults, notes: AddedNotes): readonly Diagnostic[] {
  const names = findDoubtedObjects(results, notes).map(formatObject);
  if (names.length === 0) return [];
  const detail = `This plan assumes that these objects have been deleted, but the settings of their provider are not known yet, so it may have looked in the wrong place: ${abridge(names, 10).join(", ")}. To keep them in the state, apply the source of those settings first with -target, or use -rounds.`;
  return [warningAt(undefined, "Objects may still exist", detail)];
}

/**
 * The objects that a provider with unknown settings has reported as gone. They may still exist: most providers treat an
 * unknown setting as unset, and so look in another region, account or cluster.
 */
export function findDoubtedObjects(
  { previousRun, refreshed }: PlanResults,
  { unsureProviders }: AddedNotes,
): readonly DoubtedObject[] {
  if (unsureProviders.size === 0) return [];
  return [...previousRun.snapshot().resources.values()]
    .filter(
      ({ resource, provider }) => resource.mode === "managed" && unsureProviders.has(formatAbsProviderConfig(provider)),
    )
    .flatMap(objectsOf)
    .map(({ state: { module, resource }, key, deposedKey }) => ({
      address: { module, resource, key },
      ...(deposedKey !== undefined && { deposedKey }),
    }))
    .filter(({ address, deposedKey }) => refreshed.getObject(address, deposedKey) === undefined);
}
