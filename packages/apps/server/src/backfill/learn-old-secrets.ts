import type { Store } from "../database/database.js";
import { effectiveVariables } from "../runs/effective-variables.js";
import {
  readableSources,
  secretsOfOutputs,
  secretsOfTexts,
  secretsOfVariables,
} from "../runs/secrets/current-secrets.js";
import { keyOf, type Secret, saveSecrets } from "../store/known-secrets.js";
import { secretsAt, versionsWithSpans } from "../store/secret-spans.js";
import { readState } from "../store/state-versions.js";
import { findWorkspace, type Workspace } from "../store/workspaces.js";

/** The sensitive outputs in all state versions of a workspace, by its ID. Many workspaces can read the same one. */
export type OutputCache = Map<string, readonly Secret[]>;

/** Remember the secrets that earlier releases have located in states, the variables, and all outputs that the workspace may have read. */
export async function learnOldSecrets(
  store: Store,
  workspaceId: string,
  onError: (error: unknown) => void,
  outputs: OutputCache,
): Promise<void> {
  const workspace = await findWorkspace(store, workspaceId);
  if (workspace === undefined) return;
  await learnVariables(store, workspace).catch(onError);
  const seen = new Set<string>();
  for (const version of await versionsWithSpans(store, workspaceId)) {
    const content = await readState(store, version.id).catch(onError);
    const located = secretsOfTexts(content ? secretsAt(content, version.secretSpans) : [], "input");
    const added = located.filter(({ text }) => !seen.has(text));
    await saveSecrets(store, workspaceId, added, { holdingStateId: version.id });
    for (const { text } of added) seen.add(text);
  }
  for (const { id } of await readableSources(store, workspace)) {
    const secrets = outputs.get(id) ?? (await outputsEver(store, id, onError));
    outputs.set(id, secrets);
    await saveSecrets(store, workspaceId, secrets);
  }
}

async function learnVariables(store: Store, workspace: Workspace): Promise<void> {
  const { id, latestRunId: runId } = workspace;
  const secrets = secretsOfVariables(await effectiveVariables(store, workspace));
  await saveSecrets(store, id, secrets, runId === null ? {} : { runId });
}

async function outputsEver(
  store: Store,
  workspaceId: string,
  onError: (error: unknown) => void,
): Promise<readonly Secret[]> {
  const versions = store.query.selectFrom("stateVersions").select("id").where("workspaceId", "=", workspaceId);
  const secrets = new Map<string, Secret>();
  for (const { id } of await versions.execute()) {
    const found = await readState(store, id).then(secretsOfOutputs).catch(onError);
    for (const secret of found ?? []) secrets.set(keyOf(secret), secret);
  }
  return [...secrets.values()];
}
