import type { Store } from "../database/database.js";
import { sql } from "../database/sql.js";
import type { ArtifactName } from "../job/protocol.js";
import type { Keyring } from "../security/keyring.js";

export interface SealedArtifact {
  readonly runId: string;
  readonly name: ArtifactName;
  readonly content: Buffer;
}

export async function sealArtifact(
  keys: Keyring,
  runId: string,
  name: ArtifactName,
  content: Buffer,
): Promise<SealedArtifact> {
  return { runId, name, content: await keys.seal(`artifact ${runId} ${name}`, content) };
}

export async function saveArtifact(store: Store, { runId, name, content }: SealedArtifact): Promise<void> {
  await store.rows(sql`
    INSERT INTO run_artifacts VALUES (${runId}, ${name}, ${content})
    ON CONFLICT (run_id, name) DO UPDATE SET content = excluded.content`);
}

export async function readArtifact(store: Store, runId: string, name: ArtifactName): Promise<Buffer | undefined> {
  const query = sql`SELECT content FROM run_artifacts WHERE run_id = ${runId} AND name = ${name}`;
  const row = await store.row<{ content: Buffer }>(query);
  return row && store.keys.open(`artifact ${runId} ${name}`, row.content);
}

/** The views of the plan stay. */
export async function deleteApplyInputs(store: Store, runId: string): Promise<void> {
  await store.rows(sql`DELETE FROM run_artifacts WHERE run_id = ${runId} AND name IN ('plan', 'directory')`);
}
