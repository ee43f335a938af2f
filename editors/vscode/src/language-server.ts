import { homedir } from "node:os";
import { commands, EventEmitter, window, workspace } from "vscode";
import { ExecuteCommandRequest, LanguageClient, State } from "vscode-languageclient/node";
import { ourFiles } from "./our-files.js";
import { configuredProgram, landformProgram } from "./program.js";

/** The parameters of the notification `landform/plan`. */
export interface PlanStatus {
  readonly state: "planning" | "planned" | "failed" | "stopped";
  readonly directory: string;
  readonly text: string;
  readonly detail: string;
}

/** The process of `landform lsp`, through all its restarts. */
export class LanguageServer {
  readonly #log = window.createOutputChannel("Landform", { log: true });
  readonly #plans = new EventEmitter<PlanStatus | undefined>();
  readonly #environments = new EventEmitter<void>();
  /** Each restart waits for the one before, so two servers never run. */
  #client = Promise.resolve<LanguageClient | undefined>(undefined);

  /** Fires with `undefined` when the server has ended, and its plan with it. */
  readonly onPlan = this.#plans.event;

  /** Fires when the server has started, and when the environments of a file may have changed. */
  readonly onEnvironments = this.#environments.event;

  async restart(): Promise<void> {
    this.#client = this.stop().then(() => this.#start());
    await this.#client;
    this.#environments.fire();
  }

  async stop(): Promise<void> {
    const client = await this.#client;
    // This rejects if the server has crashed or does not answer. The client then kills it.
    await client?.dispose().catch(() => {});
  }

  /** Run one of the server's commands. */
  async execute<Result = void>(command: string, ...args: string[]): Promise<Result> {
    const client = await this.#client;
    if (!client?.isRunning())
      throw new Error('The language server is not running. Run "Landform: Restart Language Server".');
    return client.sendRequest(ExecuteCommandRequest.type, { command, arguments: args });
  }

  async #start(): Promise<LanguageClient> {
    // A relative name, and on Windows any name, would otherwise be looked up in the untrusted folder.
    const options = workspace.isTrusted ? {} : { cwd: homedir() };
    const executable = { command: landformProgram(), args: ["lsp"], options };
    const client = new LanguageClient("landform", "Landform", executable, {
      documentSelector: ourFiles,
      outputChannel: this.#log,
      synchronize: { configurationSection: "landform" },
      initializationOptions: () => {
        const settings = workspace.getConfiguration("landform");
        const [variableFiles, inlayHints] = [settings.get("variableFiles"), settings.get("inlayHints")];
        return { environment: settings.get("environment"), variableFiles, inlayHints, trusted: workspace.isTrusted };
      },
    });
    client.onNotification("landform/plan", (status: PlanStatus) => this.#plans.fire(status));
    client.onNotification("landform/environments", () => this.#environments.fire());
    client.onDidChangeState(({ newState }) => newState === State.Stopped && this.#plans.fire(undefined));
    // The client shows the error itself.
    await client.start().catch(() => void offerSetting());
    return client;
  }
}

async function offerSetting(): Promise<void> {
  const advice =
    configuredProgram() === ""
      ? "Install the extension's file for this system, which on Linux needs glibc and libatomic. Or install landform, and name it in the setting landform.path."
      : "Correct the setting landform.path, or empty it to use the server in the extension.";
  const message = `"${landformProgram()} lsp" did not start. ${advice}`;
  if (await window.showErrorMessage(message, "Open Setting"))
    await commands.executeCommand("workbench.action.openSettings", "landform.path");
}
