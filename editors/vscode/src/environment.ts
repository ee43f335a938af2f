import { commands, type Disposable, languages, StatusBarAlignment, window, workspace } from "vscode";
import type { LanguageServer } from "./language-server.js";
import { ourFiles } from "./our-files.js";

/** The result of the server's command `landform.environments`. */
interface EnvironmentChoices {
  readonly followed: readonly string[];
  readonly choices: readonly { readonly name: string; readonly detail: string }[];
}

const command = "landform.chooseEnvironment";

/** The command that chooses an environment, and the environment of the open file in the status bar. */
export function registerEnvironment(server: LanguageServer): Disposable[] {
  const item = window.createStatusBarItem("environment", StatusBarAlignment.Left, 1);
  item.name = "Landform Environment";
  item.command = command;
  let requests = 0;

  async function show(): Promise<void> {
    const request = ++requests;
    const { followed = [] } = (await choicesOfOpenFile(server)) ?? {};
    if (request !== requests) return;
    if (followed.length === 0) return item.hide();
    const [only = ""] = followed;
    item.text = `$(server-environment) ${followed.length > 1 ? `${followed.length} environments` : labelOf(only)}`;
    item.tooltip = `Values and the plan follow ${followed.map(labelOf).join(", ")}. Click to choose an environment.`;
    item.show();
  }

  return [
    item,
    server.onEnvironments(show),
    window.onDidChangeActiveTextEditor(show),
    commands.registerCommand(command, () => choose(server)),
  ];
}

/** Undefined if the file is not ours, or the server does not run or is too old to know the command. */
async function choicesOfOpenFile(server: LanguageServer): Promise<EnvironmentChoices | undefined> {
  const document = window.activeTextEditor?.document;
  if (document === undefined || languages.match(ourFiles, document) === 0) return undefined;
  const answer = server.execute<EnvironmentChoices | null>("landform.environments", document.uri.toString());
  return (await answer.catch(() => null)) ?? undefined;
}

async function choose(server: LanguageServer): Promise<void> {
  const { choices = [] } = (await choicesOfOpenFile(server)) ?? {};
  if (choices.length === 0) {
    await window.showInformationMessage("Open a file of a module first.");
    return;
  }
  const items = choices.map(({ name, detail }) => ({ name, label: labelOf(name), description: detail }));
  const none = { name: undefined, label: "No choice", description: "one environment of each root module" };
  const chosen = await window.showQuickPick([...items, none], { placeHolder: "Environment for values and the plan" });
  if (chosen === undefined) return;
  const settings = workspace.getConfiguration("landform");
  // Files that were chosen for another environment would override this one's values.
  if (settings.inspect("variableFiles")?.workspaceValue !== undefined)
    await settings.update("variableFiles", undefined);
  await settings.update("environment", chosen.name);
}

/** The root at the top of a repository has the name ".". A `$(` in a name would be read as an icon. */
function labelOf(name: string): string {
  return name.replace(/^\.(?=$|[ @])/, "root").replaceAll("$(", "\\$(");
}
