import { isDeepStrictEqual } from "node:util";
import type { Store } from "../../database/database.js";
import { type Configuration, findConfiguration } from "../../store/configurations.js";
import { appliesSince } from "../../store/last-applies.js";
import { findRun, type Run, type RunVariables, readRunVariables } from "../../store/runs.js";
import type { Workspace } from "../../store/workspaces.js";

const quotedNumberOrBool = /^"(-?\d+(?:\.\d+)?|true|false)"$/;

/** The files and the `-var` values of a run. */
export interface RunInputs {
  readonly configuration: Configuration;
  readonly variables: RunVariables;
}

export interface DeployedInputs extends RunInputs {
  /** False if only a part of them has been approved. */
  readonly isApproved: boolean;
}

/**
 * The inputs that a workspace's objects come from. They are its approved inputs, unless a targeted apply has used others
 * since: a plan of the approved ones would undo that apply. Undefined if nothing has been applied.
 */
export async function deployedInputs(store: Store, workspace: Workspace): Promise<DeployedInputs | undefined> {
  const approvedRun = await findRun(store, workspace.approvedRunId);
  const approved = approvedRun && (await inputsOfRun(store, approvedRun));
  for (const run of await appliesSince(store, workspace.id, approvedRun)) {
    const inputs = await inputsOfRun(store, run);
    if (inputs && !areSameInputs(inputs, approved)) return { ...inputs, isApproved: false };
  }
  return approved && { ...approved, isApproved: true };
}

export async function inputsOfRun(
  store: Store,
  { id, configurationId }: Pick<Run, "id" | "configurationId">,
): Promise<RunInputs | undefined> {
  const configuration = await findConfiguration(store, configurationId);
  return configuration && { configuration, variables: await readRunVariables(store, id) };
}

export function areSameInputs(one: RunInputs, other: RunInputs | undefined): boolean {
  if (other === undefined) return false;
  return haveSameFiles(one.configuration, other.configuration) && haveSameValues(one.variables, other.variables);
}

/** A command sends `-var=size=2` as the string `"2"`, where a request to the API has the number. */
export function haveSameValues(one: RunVariables, other: RunVariables): boolean {
  const unquoted = (expression: string): string => expression.trim().replace(quotedNumberOrBool, "$1");
  const byKey = (variables: RunVariables) => new Map(variables.map(({ key, value }) => [key, unquoted(value)]));
  return isDeepStrictEqual(byKey(one), byKey(other));
}

/** Each command uploads its files anew, and one commit can be stored as several configurations. */
export function haveSameFiles(one: Configuration, other: Configuration): boolean {
  const contentOf = ({ id, ingress, filesDigest }: Configuration): string => ingress?.commit ?? filesDigest ?? id;
  return one.id === other.id || contentOf(one) === contentOf(other);
}
