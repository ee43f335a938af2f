import { posix } from "node:path";
import type { Environment } from "@landform/analysis";
import type { Connection } from "vscode-languageserver";
import { withChosenFiles } from "./workspace/chosen-files.js";
import type { Document } from "./workspace/document.js";
import { followed } from "./workspace/followed.js";
import { environmentsOfFile } from "./workspace/owners.js";
import type { Workspace } from "./workspace/workspace.js";

/** The result of the command `landform.environments`. */
export interface EnvironmentChoices {
  /** What the file's values come from, for a status bar. There are several while no choice decides between callers. */
  readonly followed: readonly string[];
  /** Each `name` is a value for the setting `environment`. */
  readonly choices: readonly { readonly name: string; readonly detail: string }[];
}

const descriptions: Readonly<Record<Environment["definedBy"], string>> = {
  unit: "Terragrunt unit",
  rootsFile: "landform.roots.hcl",
  variableFile: "with this variable file",
  default: "without -var-file",
};

const announceDelayMs = 300;

/** Returns the handler of the command. An editor that has used it gets `landform/environments` when it should ask again. */
export function environmentChoices(connection: Connection, workspace: Workspace) {
  let isShowing = false;
  let timer: NodeJS.Timeout | undefined;
  const announce = async (): Promise<void> => connection.sendNotification("landform/environments");
  workspace.onChange(() => {
    clearTimeout(timer);
    if (isShowing) timer = setTimeout(() => announce().catch(() => {}), announceDelayMs).unref();
  });
  return (document: Document): Promise<EnvironmentChoices> => {
    isShowing = true;
    return choicesIn(document, workspace);
  };
}

async function choicesIn(document: Document, workspace: Workspace): Promise<EnvironmentChoices> {
  const all = await environmentsOfFile(document, workspace);
  const names = followed(all, workspace.settings.environment).map(async (each) => {
    const { environment, chosen } = await withChosenFiles(each, workspace);
    const files = chosen.map(({ path }) => posix.relative(environment.directory, path));
    return [environment.name, ...files].join(" + ");
  });
  const choices = all.map(({ name, definedBy, workspace: named }) => ({
    name,
    detail: named === undefined ? descriptions[definedBy] : `${descriptions[definedBy]}, workspace ${named}`,
  }));
  return { followed: await Promise.all(names), choices };
}
