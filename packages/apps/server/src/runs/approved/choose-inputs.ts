import type { Store } from "../../database/database.js";
import type { FollowedInputs } from "../../database/schema.js";
import { RequestError } from "../../errors.js";
import { type Configuration, currentConfiguration, stagedUpload } from "../../store/configurations.js";
import { findLink } from "../../store/repository-links.js";
import { findRun, saveRunVariables } from "../../store/runs.js";
import type { Workspace } from "../../store/workspaces.js";
import type { RunChange } from "../change-run.js";
import { areSameInputs, deployedInputs, haveSameFiles, inputsOfRun, type RunInputs } from "./deployed-inputs.js";

/**
 * The inputs of a run that a trigger, a group or a button starts. `newest` is the newest commit or upload, which a workspace
 * without a repository gets only if it has applied nothing.
 */
export async function followedInputs(
  store: Store,
  workspace: Workspace,
  follows: FollowedInputs,
  newest?: Configuration,
): Promise<RunInputs & { readonly follows: FollowedInputs }> {
  const deployed = (await deployedInputs(store, workspace)) ?? (await lastSuccessfulInputs(store, workspace));
  const variables = deployed?.variables ?? [];
  const fallback = async () => newest ?? (await newestConfiguration(store, workspace));
  if (follows === "staged" && (await findLink(store, workspace.id))) {
    const commit = await fallback();
    const isNew = deployed === undefined || isLaterCommit(commit, deployed.configuration);
    if (isNew) return { follows, configuration: commit, variables: [] };
  } else if (follows === "staged") {
    const staged = await stagedUpload(store, workspace.id, deployed?.configuration);
    if (staged !== undefined) return { follows, configuration: staged, variables };
  }
  // Releases up to 0.7 deleted the files of all runs but the last successful one.
  const configuration = deployed?.configuration.status === "uploaded" ? deployed.configuration : await fallback();
  return { follows, configuration, variables };
}

/** The API's default: the newest upload. If the workspace stands on its files, its `-var` values come with it. */
export async function newestInputs(store: Store, workspace: Workspace): Promise<RunInputs> {
  const configuration = await newestConfiguration(store, workspace);
  const deployed = await deployedInputs(store, workspace);
  const isDeployed = deployed !== undefined && haveSameFiles(configuration, deployed.configuration);
  return { configuration, variables: isDeployed ? deployed.variables : [] };
}

/** Choose a run's inputs again when its turn comes, because the runs before it may have been approved or declined. */
export async function renewInputs(change: RunChange): Promise<void> {
  const { transaction, workspace, run } = change;
  if (run.follows === null || run.options.round?.previousRunId !== undefined) return;
  const before = await inputsOfRun(transaction, run);
  const after = await followedInputs(transaction, workspace, run.follows, before?.configuration);
  // Two uploads of the same files can differ in who stands behind them.
  const isOtherUpload = after.configuration.ingress === null && after.configuration.id !== before?.configuration.id;
  if (!isOtherUpload && areSameInputs(after, before)) return;
  await change.update({ configurationId: after.configuration.id });
  await saveRunVariables(transaction, run.id, after.variables);
}

/** A state that was brought to the server may have had only refreshes, or plans without changes. */
async function lastSuccessfulInputs(store: Store, { appliedRunId }: Workspace): Promise<RunInputs | undefined> {
  const run = await findRun(store, appliedRunId);
  return run && inputsOfRun(store, run);
}

function isLaterCommit(commit: Configuration, deployed: Configuration): boolean {
  return !haveSameFiles(commit, deployed) && commit.createdAt >= deployed.createdAt;
}

async function newestConfiguration(store: Store, { id, name }: Workspace): Promise<Configuration> {
  const configuration = await currentConfiguration(store, id);
  if (configuration === undefined) throw new RequestError(422, `${name} has no configuration version. Upload one.`);
  return configuration;
}
