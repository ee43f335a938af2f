import { commands, type ExtensionContext, workspace } from "vscode";
import { registerEnvironment } from "./environment.js";
import { initialize } from "./initialize.js";
import { LanguageServer } from "./language-server.js";
import { registerPlan } from "./plan.js";
import { registerVariableFiles } from "./variable-files.js";

const server = new LanguageServer();

/** Called by VS Code when the first file of ours is opened. */
export async function activate(context: ExtensionContext): Promise<void> {
  context.subscriptions.push(
    ...registerEnvironment(server),
    ...registerPlan(server),
    ...registerVariableFiles(),
    commands.registerCommand("landform.initialize", () => initialize(server)),
    commands.registerCommand("landform.restart", () => server.restart()),
    workspace.onDidGrantWorkspaceTrust(() => server.restart()),
    workspace.onDidChangeConfiguration((change) => change.affectsConfiguration("landform.path") && server.restart()),
  );
  await server.restart();
}

/** VS Code waits for this, so the server has time to stop its providers. */
export function deactivate(): Promise<void> {
  return server.stop();
}
