import type { Transaction } from "../database/database.js";
import { RequestError } from "../errors.js";
import { type Configuration, findConfiguration } from "../store/configurations.js";
import { findRun, type Run, readRunVariables } from "../store/runs.js";
import type { Token } from "../store/tokens.js";
import type { Workspace } from "../store/workspaces.js";
import { createRun, currentInputs, ordinaryPlan, type RunRequest } from "./create-run.js";
import { startWithDependents } from "./group/start-with-dependents.js";
import { messageWithoutRound } from "./rounds.js";

export function isRetryable({ kind, status }: Run): boolean {
  return kind !== "drift" && ["errored", "canceled", "discarded"].includes(status);
}

/**
 * Repeat a run with the `newest` commit of its workspace, if there is one. An apply of a group is retried together with the
 * workspaces that depend on it.
 */
export async function retryRun(
  transaction: Transaction,
  run: Run,
  newest: Configuration | undefined,
  token: Token,
): Promise<Run> {
  const repetition = await repetitionOf(transaction, run, token);
  const hasNewerCommit = newest !== undefined && newest.ingress?.commit !== repetition.configuration.ingress?.commit;
  const isOfCommit = run.creatorTokenId === null;
  const message =
    hasNewerCommit && isOfCommit ? `${repetition.message} (retried with the newest commit)` : repetition.message;
  const request = { ...repetition, configuration: newest ?? repetition.configuration, message, token };
  const isInGroup = run.kind === "apply" && run.groupId !== null;
  return isInGroup ? startWithDependents(transaction, request) : createRun(transaction, request);
}

/** Plan the `newest` commit of a workspace, or else its current upload, together with the workspaces that depend on it. */
export async function catchUp(
  transaction: Transaction,
  workspace: Workspace,
  newest: Configuration | undefined,
  token: Token,
): Promise<Run> {
  const inputs = newest ? { configuration: newest, variables: [] } : await currentInputs(transaction, workspace);
  return startWithDependents(transaction, {
    ...inputs,
    kind: "apply",
    source: "tfe-api",
    autoApply: false,
    message: "Catch up",
    options: ordinaryPlan,
    token,
  });
}

/** Start an apply of what the drift check planned, which need not be the newest upload. */
export async function fixDrift(transaction: Transaction, { name, drift }: Workspace, token: Token): Promise<Run> {
  const check = drift?.status === "drifted" ? await findRun(transaction, drift.runId) : undefined;
  if (check === undefined) throw new RequestError(409, `No check has found drift in ${name}.`);
  // An apply's own options, such as `-replace`, could cause the same loss again.
  const options = drift?.isFromApply ? ordinaryPlan : check.options;
  return createRun(
    transaction,
    await repetitionOf(transaction, { ...check, options, kind: "apply", message: "Fix drift" }, token),
  );
}

/** The new run has the same files, options and `-var` values, but the workspace's present settings. It waits for approval. */
export async function repetitionOf(
  transaction: Transaction,
  run: Run,
  token: RunRequest["token"],
): Promise<RunRequest> {
  const configuration = await findConfiguration(transaction, run.configurationId);
  if (configuration === undefined) throw new RequestError(409, `The configuration of ${run.id} has been deleted.`);
  return {
    kind: run.kind,
    message: messageWithoutRound(run),
    source: "tfe-api",
    autoApply: false,
    configuration,
    options: { ...run.options, release: undefined, round: undefined },
    variables: await readRunVariables(transaction, run.id),
    token,
  };
}
