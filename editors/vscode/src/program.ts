import { existsSync } from "node:fs";
import path from "node:path";
import { workspace } from "vscode";

/**
 * The landform to start: the one in the setting, or else the extension's executable. If that is for another system, the
 * one in the `PATH`. The editor's own Node is too old to run landform.
 */
export function landformProgram(): string {
  if (configuredProgram() !== "") return configuredProgram();
  const name = process.platform === "win32" ? "landform.exe" : "landform";
  const contained = path.join(import.meta.dirname, "server", `${process.platform}-${process.arch}`, name);
  return existsSync(contained) ? contained : name;
}

/** The setting has the scope `machine`, so VS Code ignores it in a folder's settings. */
export function configuredProgram(): string {
  return workspace.getConfiguration("landform").get("path", "");
}
