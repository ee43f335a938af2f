import type { Transaction } from "../database/database.js";
import { RequestError } from "../errors.js";
import { newId } from "../ids.js";
import type { RunOptions } from "../job/protocol.js";
import type { Configuration } from "../store/configurations.js";
import { insertRun, type Run, type RunVariables } from "../store/runs.js";
import type { Token } from "../store/tokens.js";
import { workspaceForUpdate } from "../store/workspaces.js";
import { RunChange } from "./change-run.js";

export interface RunRequest extends Pick<Run, "kind" | "autoApply" | "message"> {
  readonly configuration: Configuration;
  readonly options: RunOptions;
  readonly variables: RunVariables;
  /** Undefined for a scheduled run. */
  readonly token: Token | undefined;
}

/** Store a run and queue its workflow. */
export async function createRun(transaction: Transaction, request: RunRequest): Promise<Run> {
  const { configuration, options, variables, token, message } = request;
  const workspace = await workspaceForUpdate(transaction, configuration.workspaceId);
  if (workspace.executionMode !== "remote")
    throw new RequestError(422, `${workspace.name} has the execution mode "local", so it only stores a state.`);
  if (configuration.status !== "uploaded")
    throw new RequestError(422, `${configuration.id} has no files. Upload the configuration first.`);
  const kind = configuration.isSpeculative ? "speculative" : request.kind;
  const subject = { id: newId("run"), workspaceId: workspace.id, configurationId: configuration.id };
  const author = { createdBy: token?.name ?? "schedule", creatorTokenId: token?.id ?? null };
  const autoApply = kind === "apply" && request.autoApply;
  const run = await insertRun(transaction, { ...subject, ...author, kind, options, autoApply, message }, variables);
  const change = new RunChange(transaction, workspace, run);
  if (kind !== "drift") await change.updateWorkspace({ latestRunId: run.id });
  await change.announce({ actor: token });
  // Runs that need the lock wait in line. The others each get a partition of their own.
  await transaction.enqueue(
    "run",
    { workflowID: run.id, queuePartitionKey: kind === "apply" ? workspace.id : run.id },
    run.id,
  );
  return run;
}
