import path from "node:path";
import { ProcessExecution, Task, TaskScope, tasks } from "vscode";
import { fileToRun } from "./our-files.js";
import { commandLine } from "./program.js";

/** Run `landform init` in a terminal, in the directory of the open file. */
export async function initialize(): Promise<void> {
  const file = await fileToRun();
  if (file === undefined) return;
  const { command, args, env } = commandLine("init");
  const execution = new ProcessExecution(command, args, { cwd: path.dirname(file.fsPath), env });
  await tasks.executeTask(new Task({ type: "process" }, TaskScope.Workspace, "init", "landform", execution));
}
