import path from "node:path";
import { ProcessExecution, Task, TaskScope, tasks, window } from "vscode";
import type { LanguageServer } from "./language-server.js";
import { fileToRun } from "./our-files.js";
import { landformProgram } from "./program.js";

/** Run `landform init` in a terminal, in the directory of the open file. */
export async function initialize(server: LanguageServer): Promise<void> {
  const file = await fileToRun();
  if (file === undefined) return;
  // The lock file that `init` writes suits only one of the tools.
  const choices = await server.execute<{ label: string; dialect: string }[]>(
    "landform.dialectChoices",
    file.toString(),
  );
  const chosen =
    choices.length > 0
      ? await window.showQuickPick(choices, { placeHolder: "Terraform or OpenTofu?", ignoreFocusOut: true })
      : null;
  if (chosen === undefined) return;
  const args = [...(chosen ? [`-dialect=${chosen.dialect}`] : []), "init"];
  const execution = new ProcessExecution(landformProgram(), args, { cwd: path.dirname(file.fsPath) });
  await tasks.executeTask(new Task({ type: "process" }, TaskScope.Workspace, "init", "landform", execution));
}
