import { commands, type Disposable, languages, window, workspace } from "vscode";
import { ourFiles } from "./language-server.js";

const command = "landform.chooseVariableFiles";

/** These are read without being chosen. */
const automaticFile = /(^|\/)terraform\.tfvars(\.json)?$|\.auto\.tfvars(\.json)?$/;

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
  const uris = await workspace.findFiles(
    "**/*.{tfvars,tfvars.json}",
    "**/{.terraform,.terragrunt-cache,node_modules}/**",
  );
  const found = uris.map((uri) => workspace.asRelativePath(uri, false)).filter((file) => !automaticFile.test(file));
  // Later files win, so those that stay chosen keep their order.
  const before = chosenFiles();
  const items = [...new Set([...before, ...found.sort()])].map((label) => ({ label, picked: before.includes(label) }));
  if (items.length === 0) {
    await window.showInformationMessage(
      "There is no variable file to choose. terraform.tfvars and *.auto.tfvars are always read.",
    );
    return;
  }
  const chosen = await window.showQuickPick(items, {
    canPickMany: true,
    placeHolder: "Variable files for values and the plan",
  });
  if (chosen === undefined) return;
  const files = chosen.map(({ label }) => label);
  await workspace.getConfiguration("landform").update("variableFiles", files.length > 0 ? files : undefined);
}
