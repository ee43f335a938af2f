import { partsOf } from "@landform/plan";
import type { Database, Store } from "../../database/database.js";
import { secretsIn } from "../../environment/variable-secrets.js";
import { keyOf, listSecrets, type Secret, saveSecrets } from "../../store/known-secrets.js";
import { findRun } from "../../store/runs.js";
import { findStateVersion } from "../../store/state-versions.js";
import { hasRecord } from "../../store/stored-marks.js";
import { workspacesUsingSet } from "../../store/variable-sets.js";
import { listSetVariables, type Variable } from "../../store/variables.js";
import { findWorkspace, type Workspace } from "../../store/workspaces.js";
import { effectiveVariables } from "../effective-variables.js";
import { readFrozenVariables } from "../frozen-variables.js";
import { secretsOfVariables, upstreamSecrets } from "./current-secrets.js";
import { ignoreDamage } from "./ignore-damage.js";
import { searchStates } from "./search-states.js";

// These functions take the database and no transaction, because none of them may run under the workspace's lock.

interface Occasion {
  readonly workspaceId: string;
  readonly runId?: string;
}

/**
 * Remember what is sensitive at a run or a write of the state. A variable's text can reach a state without a mark, through the
 * environment or typed into a file. Another workspace's output always has one, so a record takes the place of its text.
 */
export async function rememberSecrets(database: Database, { workspaceId, runId }: Occasion): Promise<void> {
  const workspace = await findWorkspace(database, workspaceId);
  if (workspace === undefined) return;
  const run = await findRun(database, runId ?? null);
  const frozen = (run && (await readFrozenVariables(database, run.id))) ?? [];
  const version = await findStateVersion(database, workspace.stateVersionId);
  const lacksRecord = version !== undefined && !(await hasRecord(database, version));
  const secrets = [
    ...secretsOfVariables([...frozen, ...(await effectiveVariables(database, workspace))]),
    ...(lacksRecord ? await upstreamSecrets(database, workspace) : []),
  ];
  // The next drift check deletes this one, and the text would lose the run that had it before.
  await saveSecrets(database, workspaceId, secrets, run && run.kind !== "drift" ? { runId: run.id } : {});
}

/** A variable can be marked as sensitive and then rotated, with no run in between. */
export async function rememberVariable(database: Database, variable: Variable, before?: Variable): Promise<void> {
  const { workspaceId, setId, isSensitive, value } = variable;
  const secrets = secretsOfVariables([variable]);
  if (workspaceId !== null) return saveSecrets(database, workspaceId, secrets);
  // A set can have thousands of workspaces, so its other values wait for a run, a write of the state or `rememberSet`.
  const isMarked = isSensitive && before?.isSensitive === false && before.value === value;
  if (isMarked && setId !== null)
    for (const id of await workspacesUsingSet(database, setId)) await saveSecrets(database, id, secrets);
}

/**
 * Call this before a set's values leave its workspaces, or those in `only`: a state can be older than the variable.
 * Credentials of the environment are left to runs, because they are rotated often and rarely reach a state.
 */
export async function rememberSet(database: Database, setId: string, only?: readonly string[]): Promise<void> {
  const variables = (await listSetVariables(database, [setId]).catch(ignoreDamage)) ?? [];
  const inputs = secretsOfVariables(variables).filter(({ origin }) => origin === "input");
  if (inputs.length === 0) return;
  for (const id of await workspacesUsingSet(database, setId))
    if (only?.includes(id) ?? true) await saveSecrets(database, id, inputs).catch(ignoreDamage);
}

/**
 * The texts that a job must mask besides its variables. Of the old ones it gets only those that a state holds, or a detached
 * set's credentials would keep reaching workers.
 */
export async function secretsForJob(database: Database, job: Required<Occasion>): Promise<readonly string[]> {
  const { workspaceId } = job;
  await rememberSecrets(database, job);
  const held = await searchStates(database, workspaceId, await listSecrets(database, workspaceId), "recent");
  const workspace = await findWorkspace(database, workspaceId);
  return workspace === undefined ? [] : textsToMask(database, workspace, held);
}

/** The texts that pages must hide where no record says what is secret. */
export async function secretsForPages(store: Store, workspace: Workspace): Promise<readonly string[]> {
  return textsToMask(store, workspace, await listSecrets(store, workspace.id));
}

/** The texts of `known`, and of the outputs that the workspace reads today. */
async function textsToMask(store: Store, workspace: Workspace, known: readonly Secret[]): Promise<readonly string[]> {
  const upstream = await upstreamSecrets(store, workspace);
  // An element that its output still has is hidden by its mark. Masking its text would hide every use of a region.
  const elements = new Set(upstream.filter(({ origin }) => origin === "element").map(keyOf));
  // The Variables page shows these, so their mark was a mistake.
  const plainVariables = (await effectiveVariables(store, workspace)).filter(({ isSensitive }) => !isSensitive);
  const plainTexts = new Set(plainVariables.flatMap(secretsIn).flatMap(partsOf));
  const masked = [...known.filter(({ text }) => !plainTexts.has(text)), ...upstream];
  return [...new Set(masked.filter((secret) => !elements.has(keyOf(secret))).map(({ text }) => text))];
}
