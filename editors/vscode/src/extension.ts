import { commands, type ExtensionContext, workspace } from "vscode";
import { LanguageServer } from "./language-server.js";
import { registerPlan } from "./plan.js";
import { registerVariableFiles } from "./variable-files.js";

let server: LanguageServer | undefined;

/** Called by VS Code when the first file of ours is opened. */
export async function activate(context: ExtensionContext): Promise<void> {
  const started = new LanguageServer(context.asAbsolutePath("server/bin/landform"));
  server = started;
  context.subscriptions.push(
    ...registerPlan(started),
    ...registerVariableFiles(),
    commands.registerCommand("landform.restart", () => started.restart()),
    workspace.onDidGrantWorkspaceTrust(() => started.restart()),
    workspace.onDidChangeConfiguration((change) => change.affectsConfiguration("landform.path") && started.restart()),
  );
  await started.restart();
}

/** VS Code waits for this, so the server has time to stop its providers. */
export async function deactivate(): Promise<void> {
  await server?.stop();
}
