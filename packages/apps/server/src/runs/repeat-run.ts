import type { Transaction } from "../database/database.js";
import { RequestError } from "../errors.js";
import { type Configuration, findConfiguration } from "../store/configurations.js";
import { type Run, readRunVariables } from "../store/runs.js";
import type { Token } from "../store/tokens.js";
import type { Workspace } from "../store/workspaces.js";
import { followedInputs } from "./approved/choose-inputs.js";
import { createRun, ordinaryPlan, type RunRequest } from "./create-run.js";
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

/** Plan the `newest` commit of a workspace, or else its approved inputs, together with the workspaces that depend on it. */
export async function catchUp(
  transaction: Transaction,
  workspace: Workspace,
  newest: Configuration | undefined,
  token: Token,
): Promise<Run> {
  return startWithDependents(transaction, {
    ...(await followedInputs(transaction, workspace, "staged", newest)),
    kind: "apply",
    source: "tfe-api",
    autoApply: false,
    message: "Catch up",
    options: ordinaryPlan,
    token,
  });
}

/** Start an apply of the approved inputs, without the options of any earlier run. */
export async function fixDrift(transaction: Transaction, workspace: Workspace, token: Token): Promise<Run> {
  if (workspace.drift?.status !== "drifted")
    throw new RequestError(409, `No check has found drift in ${workspace.name}.`);
  const inputs = await followedInputs(transaction, workspace, "approved");
  const request = { kind: "apply", source: "tfe-api", autoApply: false, message: "Fix drift" } as const;
  return createRun(transaction, { ...request, ...inputs, options: ordinaryPlan, token });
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
