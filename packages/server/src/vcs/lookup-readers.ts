import { type Lookups, lookupNotes, lookupReadersAmong, type PlanTypes } from "@landform/forge";
import type { Store } from "../database/database.js";
import { dataTypesOfState } from "../store/state-file.js";
import { readState } from "../store/state-versions.js";
import type { Workspace } from "../store/workspaces.js";
import { readReview } from "./run-entry.js";
import { haveResults, type Standing } from "./standings.js";

const advice = "Such a workspace sees the change in its next run, which a run trigger can start.";

const limits =
  "Data sources that are not named like a changed object, and the workspaces of other branches and repositories, are not searched for effects of this change.";

/** About those of `workspaces` that may look up what another one's run changes. This reads their states, so it waits for all plans. */
export async function lookupParagraphs(
  store: Store,
  workspaces: readonly Workspace[],
  standings: readonly Standing[],
): Promise<readonly string[]> {
  if (!haveResults(standings)) return [];
  const planned = new Map<string, PlanTypes>();
  for (const { workspace, run } of standings) {
    const types = run && (await readReview(store, run.id))?.plan?.types;
    if (types !== undefined) planned.set(workspace.name, types);
  }
  if (![...planned.values()].some(({ changed }) => changed.length > 0)) return [];
  const others = new Map<string, Lookups>();
  for (const { name, stateVersionId } of workspaces.filter((each) => !planned.has(each.name))) {
    const state = await readState(store, stateVersionId);
    const types = state === undefined ? [] : dataTypesOfState(state);
    others.set(name, { dataTypes: new Set(types), isComplete: types !== undefined });
  }
  return [...lookupNotes(lookupReadersAmong(planned, others), advice), limits];
}
