import { dialectNamed, nameOfDialect } from "landform/internal";
import type { Store } from "../database/database.js";
import { pinnedDialect } from "../dialect-names.js";
import type { RunOptions } from "../job/protocol.js";
import { globalConflicts } from "../store/global-variables.js";
import type { Workspace } from "../store/workspaces.js";

/** The start of a new run's log, which names the stored settings that have no effect on it. */
export async function runWarnings(store: Store, workspace: Workspace, options: RunOptions): Promise<string> {
  const conflicts = (await globalConflicts(store, workspace.organization)).map(
    ({ sets: [first, second], category, key }) =>
      `The global variable sets ${first.name} and ${second.name} both have the ${category} variable ${key}, so that of ${second.name} is never used. Delete one of them.`,
  );
  return [...conflicts, ...unusedVersion(workspace, options)].map((text) => `Warning: ${text}\n\n`).join("");
}

function unusedVersion({ dialect, terraformVersion }: Workspace, { release }: RunOptions): readonly string[] {
  const named = dialectNamed(dialect);
  if (release !== undefined || terraformVersion === "latest" || named === undefined) return [];
  if (pinnedDialect(named.name, terraformVersion) === nameOfDialect(named)) return [];
  return [
    `This run does not follow the workspace's terraform-version, ${terraformVersion}, because its dialect is ${dialect}. Set the dialect to "auto", or the version to "latest".`,
  ];
}
