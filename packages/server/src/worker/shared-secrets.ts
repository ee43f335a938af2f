import { z } from "zod";
import type { Store } from "../database/database.js";
import { marksName } from "../job/protocol.js";
import { readJournalEntry } from "../store/journal.js";
import { visibleTo } from "../store/workspace-list.js";
import type { Workspace } from "../store/workspaces.js";

const markedOutputs = z.object({ outputs: z.array(z.string()) });

/** The outputs that are derived from a secret although they are not sensitive, in the other states that `reader` may read. */
export async function sharedSecretOutputs(store: Store, reader: Workspace): Promise<readonly string[]> {
  const { id, organization, projectId: project } = reader;
  const holder = { role: "state", organization, workspaceId: null, teams: [], reader: { id, project } } as const;
  const owners = await store.query
    .selectFrom("workspaces")
    .select("id")
    .where("organization", "=", organization)
    .where("id", "!=", id)
    .where("id", "in", store.query.selectFrom("journalEntries").select("workspaceId").where("name", "=", marksName))
    .where((eb) => eb.and(visibleTo(holder, organization)))
    .execute();
  const names: (readonly string[])[] = [];
  for (const owner of owners) names.push(outputsIn(await readJournalEntry(store, owner.id, marksName)));
  return [...new Set(names.flat())];
}

/** A job has written the marks, so they can be anything. */
function outputsIn(marks: Buffer | undefined): readonly string[] {
  try {
    return markedOutputs.parse(JSON.parse(String(marks))).outputs;
  } catch {
    return [];
  }
}
