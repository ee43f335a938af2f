import { isDeepStrictEqual } from "node:util";
import type { Transaction } from "../../database/database.js";
import type { InputSource } from "../../database/schema.js";
import type { CodeReads } from "../../job/protocol.js";
import { isSharedWithRuns } from "../../security/access.js";
import { findConfiguration, precedes } from "../../store/configurations.js";
import { findDependents, workspacesNamed } from "../../store/dependencies.js";
import { digestsOfState, findInputs, findOutputDigests, saveInputs, saveOutputDigests } from "../../store/inputs.js";
import { findLink, recordSeen } from "../../store/repository-links.js";
import type { Run } from "../../store/runs.js";
import { clearRestored, lockWorkspaces, markRestored, type Workspace } from "../../store/workspaces.js";
import { isWhole } from "../status.js";
import { compareWorkspaces } from "./compare.js";

// The facts that `compareWorkspaces` compares: what a run has read, what it has applied, and what the outputs are now.

/** Record the outputs that a plan is about to read. If it asks for a workspace twice, the first record stays. */
export async function recordReads(
  transaction: Transaction,
  run: Run,
  dependent: Workspace,
  reads: CodeReads,
): Promise<void> {
  const inputs = [...((await findInputs(transaction, "runs", [run.id])).get(run.id) ?? [])];
  const named = reads.names.length === 0 ? [] : await workspacesNamed(transaction, dependent.organization, reads.names);
  const sources = named
    .filter((source) => source.id !== dependent.id && isSharedWithRuns(source, dependent))
    .filter(({ id }) => !inputs.some(({ workspaceId }) => workspaceId === id));
  const stored = await findOutputDigests(
    transaction,
    sources.map(({ id }) => id),
  );
  const usedByName = new Map(reads.used);
  for (const { id, name, stateVersionId } of sources) {
    const all = stored.get(id) ?? (await digestsOfState(transaction, stateVersionId)) ?? {};
    const used = usedByName.get(name.toLowerCase()) ?? null;
    const digests = Object.fromEntries(Object.entries(all).filter(([output]) => used?.includes(output) ?? true));
    inputs.push({ workspaceId: id, used, digests });
  }
  await saveInputs(transaction, "runs", run.id, inputs);
}

/** Record the commit and the inputs that an ended run has applied, and compare its workspace and the dependent ones. */
export async function recordEnd(transaction: Transaction, workspace: Workspace, run: Run): Promise<void> {
  const { mode, round } = run.options;
  const hasSucceeded = run.status === "applied" || (run.status === "planned_and_finished" && run.kind === "apply");
  const isComplete = hasSucceeded && isWhole(run) && round?.remainder === undefined;
  if (isComplete) {
    const inputs: readonly InputSource[] | undefined =
      mode === "destroy" ? [] : (await findInputs(transaction, "runs", [run.id])).get(run.id);
    await saveInputs(transaction, "workspaces", workspace.id, inputs);
  }
  const link = await findLink(transaction, workspace.id);
  const configuration = link && (await findConfiguration(transaction, run.configurationId));
  if (link && configuration) {
    const isOlder = precedes(configuration, link.dueCommit, link.dueSince);
    const hasGoneBack = isOlder && run.hasStartedApply && mode !== "refresh-only";
    if (hasGoneBack) await recordSeen(transaction, workspace.id, { isDueApplied: false });
    else if (isComplete && !isOlder) await recordSeen(transaction, workspace.id, { isDueApplied: true });
  }
  await compareWorkspaces(transaction, [workspace.id]);
  if (run.hasStartedApply) await recordOutputs(transaction, workspace, run.plannedStateId, run);
  if (workspace.isRestored && isComplete && run.status === "applied") await clearRestored(transaction, workspace.id);
}

/**
 * Record the new outputs of `source`, and compare the workspaces that depend on it. `earlierStateId` is the state that `run`,
 * or else a client, has replaced.
 */
export async function recordOutputs(
  transaction: Transaction,
  source: Workspace,
  earlierStateId: string | null,
  run?: Run,
): Promise<void> {
  const dependents = (await findDependents(transaction, [source])).map(({ dependent }) => dependent);
  const stored = (await findOutputDigests(transaction, [source.id])).get(source.id);
  if (dependents.length === 0 && stored === undefined) return;
  const before = stored ?? (await digestsOfState(transaction, earlierStateId)) ?? {};
  // For an encrypted state, fall back to the outputs that the run planned to change, since the values cannot be read.
  const planned = Object.fromEntries(run?.changedOutputs.map((name) => [name, run.id]) ?? []);
  const after = (await digestsOfState(transaction, source.stateVersionId)) ?? { ...before, ...planned };
  if (isDeepStrictEqual(stored, after)) return;
  await saveOutputDigests(transaction, source.id, after);
  const ids = dependents.map(({ id }) => id);
  // These locks order the comparison with the end of a run in a dependent workspace, so that neither misses the other.
  await lockWorkspaces(transaction, ids);
  const inputs = await findInputs(transaction, "workspaces", ids);
  // Only a complete apply records its inputs. After any other, assume that the workspace uses all of the previous outputs.
  for (const dependent of dependents) {
    const known = inputs.get(dependent.id);
    const isRecorded = known?.some(({ workspaceId }) => workspaceId === source.id);
    const lacksRecord = known === undefined || known.some(({ isAssumed }) => isAssumed);
    if (isRecorded || !lacksRecord || dependent.appliedRunId === null || !isSharedWithRuns(source, dependent)) continue;
    const assumed = { workspaceId: source.id, used: null, digests: before, isAssumed: true };
    await saveInputs(transaction, "workspaces", dependent.id, [...(known ?? []), assumed]);
  }
  // After a database restore this apply may be a repeat, so mark the dependent workspaces as restored too.
  if (source.isRestored) await markRestored(transaction, ids);
  await compareWorkspaces(transaction, ids);
}
