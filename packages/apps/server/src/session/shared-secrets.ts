import { decodeRecord } from "@landform/plan/marks";
import type { Store } from "../database/database.js";
import { marksName } from "../job/protocol.js";
import { readJournalEntries } from "../store/journal.js";
import { visibleTo } from "../store/workspace-list.js";
import type { Workspace } from "../store/workspaces.js";

/**
 * The outputs that are derived from a secret although they are not sensitive, in the other states that `reader` may read.
 * Each has the form `WORKSPACE/NAME`.
 */
export async function sharedSecretOutputs(store: Store, reader: Workspace): Promise<readonly string[]> {
  const { id, organization, projectId: project } = reader;
  const holder = { role: "state", organization, workspaceId: null, teams: [], reader: { id, project } } as const;
  const owners = await store.query
    .selectFrom("workspaces")
    .select(["id", "name"])
    .where("organization", "=", organization)
    .where("id", "!=", id)
    .where("id", "in", store.query.selectFrom("journalEntries").select("workspaceId").where("name", "=", marksName))
    .where((eb) => eb.and(visibleTo(holder, organization)))
    .execute();
  const marks = await readJournalEntries(
    store,
    owners.map((owner) => owner.id),
    marksName,
  );
  return owners.flatMap((owner) => {
    const { outputs } = decodeRecord(marks.get(owner.id)?.toString()).latest;
    return Array.from(outputs.keys(), (output) => `${owner.name}/${output}`);
  });
}
