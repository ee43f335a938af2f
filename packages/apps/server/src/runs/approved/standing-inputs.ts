import { isDeepStrictEqual } from "node:util";
import type { Store } from "../../database/database.js";
import { type Configuration, findConfiguration } from "../../store/configurations.js";
import { appliesSince } from "../../store/last-applies.js";
import { findRun, type Run, type RunVariables, readRunVariables } from "../../store/runs.js";
import type { Workspace } from "../../store/workspaces.js";

/** The files and the `-var` values of a run. */
export interface RunInputs {
  readonly configuration: Configuration;
  readonly variables: RunVariables;
}

export interface StandingInputs extends RunInputs {
  readonly runId: string;
  /** False if only a part of them has been approved. */
  readonly isApproved: boolean;
}

/**
 * The inputs that a workspace's objects come from. They are its approved inputs, unless a targeted apply has used others
 * since: a plan of the approved ones would undo that apply. Undefined if nothing has been applied.
 */
export async function standingInputs(store: Store, workspace: Workspace): Promise<StandingInputs | undefined> {
  const approvedRun = await findRun(store, workspace.approvedRunId);
  const approved = approvedRun && (await inputsOfRun(store, approvedRun));
  for (const run of await appliesSince(store, workspace.id, approvedRun)) {
    const inputs = await inputsOfRun(store, run);
    if (inputs && !areSameInputs(inputs, approved)) return { ...inputs, runId: run.id, isApproved: false };
  }
  return approved && { ...approved, runId: approvedRun.id, isApproved: true };
}

export async function inputsOfRun(
  store: Store,
  { id, configurationId }: Pick<Run, "id" | "configurationId">,
): Promise<RunInputs | undefined> {
  const configuration = await findConfiguration(store, configurationId);
  return configuration && { configuration, variables: await readRunVariables(store, id) };
}

export function areSameInputs(one: RunInputs, other: RunInputs | undefined): boolean {
  if (other === undefined || !haveSameFiles(one.configuration, other.configuration)) return false;
  const valuesOf = ({ variables }: RunInputs) => new Map(variables.map(({ key, value }) => [key, value]));
  return isDeepStrictEqual(valuesOf(one), valuesOf(other));
}

/** One commit can be stored as several configurations. */
export function haveSameFiles(one: Configuration, other: Configuration): boolean {
  return (one.ingress?.commit ?? one.id) === (other.ingress?.commit ?? other.id);
}
