import type { Transaction } from "../database/database.js";
import { RequestError } from "../errors.js";
import { findConfiguration } from "../store/configurations.js";
import { findRun, type Run, readRunVariables } from "../store/runs.js";
import type { Token } from "../store/tokens.js";
import type { Workspace } from "../store/workspaces.js";
import { createRun, type RunRequest } from "./create-run.js";
import { heldBelow, startWithReaders } from "./group/start-with-readers.js";

export function isRetryable({ kind, status }: Run): boolean {
  return kind !== "drift" && ["errored", "canceled", "discarded"].includes(status);
}

/** A run of a group is retried together with the workspaces that it has held back. */
export async function retryRun(transaction: Transaction, run: Run, token: Token): Promise<Run> {
  if (!isRetryable(run))
    throw new RequestError(
      409,
      "Only a plan or an apply that has failed, or was canceled or discarded, can be retried.",
    );
  const request = await repetitionOf(transaction, run, token);
  const held = run.kind === "apply" ? await heldBelow(transaction, run) : [];
  return held.length > 0 ? startWithReaders(transaction, { ...request, token }, held) : createRun(transaction, request);
}

/** Start an apply of what the drift check planned, which need not be the newest upload. */
export async function fixDrift(transaction: Transaction, { name, drift }: Workspace, token: Token): Promise<Run> {
  const check = drift?.status === "drifted" ? await findRun(transaction, drift.runId) : undefined;
  if (check === undefined) throw new RequestError(409, `No check has found drift in ${name}.`);
  return createRun(
    transaction,
    await repetitionOf(transaction, { ...check, kind: "apply", message: "Fix drift" }, token),
  );
}

/** The new run has the same files, options and `-var` values, but the workspace's present settings. It waits for approval. */
async function repetitionOf(transaction: Transaction, run: Run, token: Token): Promise<RunRequest> {
  const configuration = await findConfiguration(transaction, run.configurationId);
  if (configuration === undefined) throw new RequestError(409, `The configuration of ${run.id} has been deleted.`);
  return {
    kind: run.kind,
    message: run.message,
    source: "tfe-api",
    autoApply: false,
    configuration,
    options: { ...run.options, release: undefined },
    variables: await readRunVariables(transaction, run.id),
    token,
  };
}
