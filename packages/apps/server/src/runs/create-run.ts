import { dialectNamed } from "landform/internal";
import type { Store, Transaction } from "../database/database.js";
import type { FollowedInputs } from "../database/schema.js";
import { type DialectName, pinnedDialect } from "../dialect-names.js";
import { RequestError } from "../errors.js";
import { newId } from "../ids.js";
import type { RunOptions } from "../job/protocol.js";
import { type Configuration, setTrust } from "../store/configurations.js";
import { findRun, insertRun, type Run, type RunVariables } from "../store/runs.js";
import { toolOfState } from "../store/state-file.js";
import { findStateVersion } from "../store/state-versions.js";
import type { Token } from "../store/tokens.js";
import { type Workspace, workspaceForUpdate } from "../store/workspaces.js";
import { yieldTo } from "./approved/yield-to-newer.js";
import { compareWorkspaces } from "./behind/compare.js";
import { goingBackWarning } from "./behind/going-back.js";
import { RunChange } from "./change-run.js";
import { freezeVariables } from "./frozen-variables.js";
import { runWarnings } from "./run-warnings.js";

export interface RunRequest extends Pick<Run, "kind" | "source" | "autoApply" | "message"> {
  readonly configuration: Configuration;
  /** With the dialect of the client, if that is known. */
  readonly options: RunOptions;
  readonly variables: RunVariables;
  /** Set if the server has chosen the configuration and the variables. It chooses again when the run's turn comes. */
  readonly follows?: FollowedInputs | undefined;
  /** Its author has asked for auto-apply in the request. */
  readonly isApprovedByAuthor?: boolean;
  /** Its author has named the configuration and asked for auto-apply, and so is its approver. */
  readonly approvesConfiguration?: boolean;
  /** Undefined if the server starts the run. */
  readonly token: Pick<Token, "id" | "name"> | undefined;
}

export const ordinaryPlan: RunOptions = { mode: "normal", refresh: true, targets: [], replace: [] };

export function checkDestroyAllowed({ name, allowsDestroy }: Workspace, { mode }: RunOptions): void {
  if (mode === "destroy" && !allowsDestroy)
    throw new RequestError(422, `${name} allows no destroy plans. An administrator can turn allow-destroy-plan on.`);
}

/** Store a run and queue its workflow. It writes nothing before it throws a `RequestError`. */
export async function createRun(transaction: Transaction, request: RunRequest): Promise<Run> {
  const { configuration, variables, token, message, source, follows = null, isApprovedByAuthor = false } = request;
  const workspace = await workspaceForUpdate(transaction, configuration.workspaceId);
  if (workspace.executionMode === "local")
    throw new RequestError(422, `${workspace.name} has the execution mode "local", so it only stores a state.`);
  if (configuration.status !== "uploaded")
    throw new RequestError(422, `${configuration.id} has no files. Upload the configuration first.`);
  checkDestroyAllowed(workspace, request.options);
  const kind = configuration.isSpeculative ? "speculative" : request.kind;
  const options = { ...request.options, ...(await dialectOptions(transaction, workspace, request.options)) };
  const subject = { id: newId("run"), workspaceId: workspace.id, configurationId: configuration.id, follows };
  const author = {
    createdBy: token?.name ?? (kind === "drift" ? "schedule" : source === "tfe-run-trigger" ? "trigger" : "repository"),
    creatorTokenId: token?.id ?? null,
  };
  const autoApply = kind === "apply" && request.autoApply;
  const run = await insertRun(
    transaction,
    { ...subject, ...author, kind, source, options, autoApply, isApprovedByAuthor, message },
    variables,
  );
  if (request.approvesConfiguration) await setTrust(transaction, configuration.id, "trusted");
  // The upload now has a run of its own, whose approval a trigger must not anticipate.
  else if (follows === null) await setTrust(transaction, configuration.id, "trusted", "staged");
  await freezeVariables(transaction, run.id, workspace);
  const change = new RunChange(transaction, workspace, run);
  const warnings = await runWarnings(transaction, workspace, options);
  if (warnings !== "") await change.log(warnings);
  const applies = kind === "apply" || kind === "saved";
  const goingBack = applies ? await goingBackWarning(transaction, workspace, configuration) : undefined;
  if (goingBack !== undefined) await change.log(`Warning: ${goingBack}\n\n`);
  // A proposal's plan says nothing about the workspace, so it does not become the current run.
  if (applies) await change.updateWorkspace({ latestRunId: run.id });
  if (kind === "apply" && workspace.behind !== null) await compareWorkspaces(transaction, [workspace.id]);
  await change.announce({ actor: token });
  // Runs that need the lock wait in line. The others each get a partition of their own. A later round is handed the lock.
  const waitsInLine = kind === "apply" && options.round?.previousRunId === undefined;
  await transaction.enqueue(
    "run",
    { workflowID: run.id, queuePartitionKey: waitsInLine ? workspace.id : run.id },
    run.id,
  );
  if (waitsInLine) await yieldTo(transaction, workspace, configuration);
  return run;
}

/** The job finishes the choice, because the uploaded files have a say in it. */
async function dialectOptions(
  store: Store,
  workspace: Workspace,
  asked: RunOptions,
): Promise<Pick<RunOptions, "dialect" | "isDialectFallback" | "isToolOpen" | "mayChangeTool" | "release">> {
  const { dialect, terraformVersion } = workspace;
  const isPinned = dialect === "auto" && terraformVersion !== "latest";
  const release = asked.release ?? (isPinned ? terraformVersion : undefined);
  if (release !== undefined && !pinnedDialect("terraform", release) && !pinnedDialect("tofu", release)) {
    const known = "landform behaves like Terraform 1.0 to 1.17 and OpenTofu 1.6 to 1.13";
    throw new RequestError(422, `No run is possible with the terraform-version ${JSON.stringify(release)}: ${known}.`);
  }
  if (dialect !== "auto")
    return { dialect, isDialectFallback: false, isToolOpen: false, mayChangeTool: false, release };
  const applied = (await findRun(store, workspace.appliedRunId))?.options;
  const mayChangeTool = applied?.isToolOpen === true;
  const isFirstChoice = mayChangeTool || (applied === undefined && workspace.stateVersionId === null);
  const last = isFirstChoice ? asked.dialect : await fallbackDialect(store, workspace, applied, asked.dialect);
  const fallback = last ?? (release === undefined ? undefined : "terraform");
  const isToolOpen = isFirstChoice && fallback === undefined;
  return { dialect: fallback, isDialectFallback: true, isToolOpen, mayChangeTool, release };
}

/** A client of the other product must not move the state's providers to its own registry. */
async function fallbackDialect(
  store: Store,
  { stateVersionId }: Workspace,
  applied: RunOptions | undefined,
  ofClient: DialectName | undefined,
): Promise<DialectName | undefined> {
  const last =
    applied?.dialect ?? toolOfState((await findStateVersion(store, stateVersionId))?.writerExcerpt) ?? ofClient;
  return ofClient && last && dialectNamed(ofClient)?.name === dialectNamed(last)?.name ? ofClient : last;
}
