import path from "node:path";
import { workspace } from "vscode";

export interface CommandLine {
  readonly command: string;
  readonly args: string[];
  /** What to add to the environment. */
  readonly env: Record<string, string>;
}

/** How to run a command of landform: the user's own, or the one in the extension on the editor's Node. */
export function commandLine(...args: string[]): CommandLine {
  if (configuredProgram() !== "") return { command: configuredProgram(), args, env: {} };
  const script = path.join(import.meta.dirname, "server", "bin", "landform");
  return { command: process.execPath, args: [script, ...args], env: { ELECTRON_RUN_AS_NODE: "1" } };
}

/** The setting has the scope `machine`, so VS Code ignores it in a folder's settings. */
export function configuredProgram(): string {
  return workspace.getConfiguration("landform").get("path", "");
}
