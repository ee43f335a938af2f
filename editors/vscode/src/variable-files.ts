import path from "node:path";
import { commands, type Disposable, languages, type Uri, window, workspace } from "vscode";
import { ourFiles } from "./our-files.js";

const command = "landform.chooseVariableFiles";

/** These are read without being chosen. */
const automaticFile = /^(terraform|[^/]*\.auto)\.tfvars(\.json)?$/;

/** The command that chooses variable files, and the choice beside the language in the status bar. */
export function registerVariableFiles(): Disposable[] {
  const item = languages.createLanguageStatusItem("variableFiles", ourFiles);
  item.name = "Landform Variable Files";
  item.command = { command, title: "Choose" };
  const show = (): void => {
    item.text = chosenFiles().join(", ") || "Default variable files";
  };
  show();
  return [item, workspace.onDidChangeConfiguration(show), commands.registerCommand(command, chooseFiles)];
}

function chosenFiles(): readonly string[] {
  return workspace.getConfiguration("landform").get("variableFiles", []);
}

async function chooseFiles(): Promise<void> {
  // Later files win, so those that stay chosen keep their order.
  const before = chosenFiles();
  const names = new Set([...before, ...(await findVariableFiles())]);
  if (names.size === 0) {
    await window.showInformationMessage(
      "There is no variable file to choose. terraform.tfvars and *.auto.tfvars are always read.",
    );
    return;
  }
  const items = [...names].map((label) => ({ label, picked: before.includes(label) }));
  const chosen = await window.showQuickPick(items, {
    canPickMany: true,
    placeHolder: "Variable files for values and the plan",
  });
  if (chosen === undefined) return;
  const files = chosen.map(({ label }) => label);
  await workspace.getConfiguration("landform").update("variableFiles", files.length > 0 ? files : undefined);
}

/** Name each file as `-var-file` would: from the nearest module that contains it, or else from the open file. */
async function findVariableFiles(): Promise<string[]> {
  const find = (pattern: string): Thenable<Uri[]> =>
    workspace.findFiles(pattern, "**/{.terraform,.terragrunt-cache,node_modules}/**");
  const [files, configuration] = await Promise.all([find("**/*.{tfvars,tfvars.json}"), find("**/*.{tf,tofu}")]);
  const modules = [...new Set(configuration.map(directoryOf))].sort((a, b) => b.length - a.length);
  const names = files.map((file) => {
    const module = modules.find((directory) => file.path.startsWith(`${directory}/`));
    return path.posix.relative(module ?? directoryOf(window.activeTextEditor?.document.uri ?? file), file.path);
  });
  return names.filter((name) => !automaticFile.test(name)).sort();
}

function directoryOf(file: Uri): string {
  return path.posix.dirname(file.path);
}
