import { homedir } from "node:os";
import { commands, EventEmitter, window, workspace } from "vscode";
import { type Executable, ExecuteCommandRequest, LanguageClient, State } from "vscode-languageclient/node";

/** By name and not by language, because another extension may have given these files a language of its own. */
export const ourFiles = [
  { scheme: "file", pattern: "**/*.{tf,tofu,tfvars}" },
  { scheme: "file", pattern: "**/*.{tftest,tofutest,tfmock,tofumock,tfquery}.hcl" },
  { scheme: "file", pattern: "**/{landform,landform.roots,terragrunt,terragrunt.stack}.hcl" },
];

/** The parameters of the notification `landform/plan`. */
export interface PlanStatus {
  readonly state: "planning" | "planned" | "failed" | "stopped";
  readonly directory: string;
  readonly text: string;
  readonly detail: string;
}

/** The process of `landform lsp`, through all its restarts. */
export class LanguageServer {
  readonly #bundledScript: string;
  readonly #log = window.createOutputChannel("Landform", { log: true });
  readonly #plans = new EventEmitter<PlanStatus | undefined>();
  /** Each restart waits for the one before, so two servers never run. */
  #client = Promise.resolve<LanguageClient | undefined>(undefined);

  /** Fires with `undefined` when the server has ended, and its plan with it. */
  readonly onPlan = this.#plans.event;

  constructor(bundledScript: string) {
    this.#bundledScript = bundledScript;
  }

  async restart(): Promise<void> {
    this.#client = this.stop().then(() => this.#start());
    await this.#client;
  }

  async stop(): Promise<void> {
    const client = await this.#client;
    // This rejects if the server has crashed or does not answer. The client then kills it.
    await client?.dispose().catch(() => {});
  }

  /** Run one of the server's commands. */
  async execute(command: string, ...args: string[]): Promise<void> {
    const client = await this.#client;
    if (!client?.isRunning())
      throw new Error('The language server is not running. Run "Landform: Restart Language Server".');
    await client.sendRequest(ExecuteCommandRequest.type, { command, arguments: args });
  }

  async #start(): Promise<LanguageClient | undefined> {
    const client = new LanguageClient("landform", "Landform", this.#executable(), {
      documentSelector: ourFiles,
      outputChannel: this.#log,
      synchronize: { configurationSection: "landform" },
      initializationOptions: () => {
        const settings = workspace.getConfiguration("landform");
        const [variableFiles, inlayHints] = [settings.get("variableFiles"), settings.get("inlayHints")];
        return { variableFiles, inlayHints, trusted: workspace.isTrusted };
      },
    });
    client.onNotification("landform/plan", (status: PlanStatus) => this.#plans.fire(status));
    client.onDidChangeState(({ newState }) => newState === State.Stopped && this.#plans.fire(undefined));
    try {
      await client.start();
      return client;
    } catch {
      // The client has shown the error.
      if (configuredProgram() !== "") void offerSetting();
      return undefined;
    }
  }

  #executable(): Executable {
    // A relative name, and on Windows any name, would otherwise be looked up in the untrusted folder.
    const options = workspace.isTrusted ? {} : { cwd: homedir() };
    if (configuredProgram() !== "") return { command: configuredProgram(), args: ["lsp"], options };
    const env = { ...process.env, ELECTRON_RUN_AS_NODE: "1" };
    return { command: process.execPath, args: [this.#bundledScript, "lsp"], options: { ...options, env } };
  }
}

/** The setting has the scope `machine`, so VS Code ignores it in a folder's settings. */
function configuredProgram(): string {
  return workspace.getConfiguration("landform").get("path", "");
}

async function offerSetting(): Promise<void> {
  const message = `"${configuredProgram()} lsp" did not start. Correct the setting landform.path, or empty it to use the server in the extension.`;
  if (await window.showErrorMessage(message, "Open Setting"))
    await commands.executeCommand("workbench.action.openSettings", "landform.path");
}
