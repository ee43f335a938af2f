// Many objects may read one variable and have drifted to different values. No edit of it keeps one without changing the
// others, and one plan shows that for them all. This file only refuses edits, and never accepts one.

import { isSameValue } from "@landform/plan";
import type { Draft } from "../files/draft.js";
import { isPlanned, type Planned } from "../proof/planned.js";
import { type EditRequest, editsKey, type SharedCandidate } from "./candidates.js";
import type { DriftedRoot } from "./drifted-root.js";
import { planDraft } from "./judge-plans.js";
import { otherChanges } from "./other-changes.js";
import { locationId, withEdits } from "./text/apply-edits.js";
import type { Edit } from "./text/edit.js";

/** Up to this many values that are set in one place each get their own plans, and their own offer of a wider edit. */
export const mostSeparateValues = 3;

/** A place in the code that sets many drifted values, which need different edits. */
export interface ContestedPlace {
  readonly requests: readonly EditRequest[];
  /** The edit that was planned, and the addresses of the objects that it changes. */
  readonly planned: SharedCandidate;
  readonly objects: readonly string[];
}

/** The requests that want many different edits of one place, by root and place. Only a plan shows that they read it. */
export function rivalRequests(candidates: readonly SharedCandidate[]): readonly (readonly EditRequest[])[] {
  const byRoot = Map.groupBy(
    candidates.flatMap(({ requests }) => requests),
    ({ root }) => root,
  );
  return [...byRoot.values()]
    .flatMap((requests) => [...Map.groupBy(requests, ({ edits }) => edits.map(placeId).join("\n")).values()])
    .filter(areManyRivals);
}

/** Plan one of the rivals' edits, to see whose values the place sets. Undefined if it sets few, or the plans fail. */
export async function confirmByPlan(rivals: readonly EditRequest[], base: Draft): Promise<ContestedPlace | undefined> {
  for (const request of rivals.slice(0, mostSeparateValues)) {
    const { root, edits } = request;
    const draft = withEdits(base, edits);
    const planned = draft && (await planDraft(root, draft));
    if (planned === undefined || !isPlanned(planned)) continue;
    const changed = valuesPlannedDifferently(root, planned);
    const requests = rivals.filter(({ progress }) => changed.has(progress.drifted.id));
    if (!areManyRivals(requests)) return undefined;
    const objects = otherChanges(root.current.plan, planned.plan, root.schemas).map(({ address }) => address);
    return { requests, planned: { edits, requests: [request] }, objects };
  }
  return undefined;
}

function areManyRivals(requests: readonly EditRequest[]): boolean {
  return (
    new Set(requests.map(({ progress }) => progress.drifted.change)).size > mostSeparateValues &&
    new Set(requests.map(({ edits }) => editsKey(edits))).size > mostSeparateValues
  );
}

/** The IDs of the drifted values that `planned` keeps, or sets to something else than the current plan does. */
function valuesPlannedDifferently(root: DriftedRoot, planned: Planned): ReadonlySet<string> {
  const edited = new Map(root.driftedValuesUndoneBy(planned).map(({ id, outside }) => [id, outside.planned]));
  const changed = root
    .driftedValuesUndoneBy(root.current)
    .filter(({ id, outside }) => !edited.has(id) || !isSameValue(edited.get(id), outside.planned));
  return new Set(changed.map(({ id }) => id));
}

/** A key that is equal for edits which differ only in their value, and in the name of a variable that they add. */
function placeId(edit: Edit, _: number, all: readonly Edit[]): string {
  const { file, location, patch, instance } = edit;
  // An edit that tests `each.key` sets the value of one instance only.
  if (instance !== undefined) return `${locationId(edit)} ${instance.key}`;
  const variable = all
    .find((each) => each.variable !== undefined)
    ?.variable?.split(" ")
    .at(-1);
  // The other edits only declare and set the new variable. The last one makes the user's code read it.
  if (variable !== undefined && edit !== all.at(-1)) return `${file} ${JSON.stringify(patch.path)}`;
  if (location.kind === "element" || location.kind === "block")
    return `${file} ${location.container.start} ${location.kind} ${"name" in location && location.name}`;
  const id = `${locationId(edit)} ${JSON.stringify(patch.path)}`;
  return variable === undefined ? id : id.replaceAll(`var.${variable}`, "var");
}
