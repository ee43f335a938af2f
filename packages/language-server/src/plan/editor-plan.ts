import { existsSync } from "node:fs";
import path from "node:path";
import { messageOf } from "@landform/diagnostics";
import { dataDirectoryOf, loadCliConfig } from "@landform/installer";
import { chooseDialect, unitFileIn, type VariableOption } from "@landform/project";
import { PlanWatch } from "@landform/project/watch";
import { withOtherStates } from "@landform/stacks/other-states";
import {
  type CodeLens,
  CodeLensRefreshRequest,
  type Connection,
  MessageType,
  ShowMessageNotification,
} from "vscode-languageserver";
import { logBug } from "../log-bug.js";
import type { Document } from "../workspace/document.js";
import type { Workspace } from "../workspace/workspace.js";
import { planLenses } from "./plan-lenses.js";
import { type ShownPlan, shownPlan } from "./shown-plan.js";

/** The parameters of the notification `landform/plan`, without the directory. */
interface PlanStatus {
  readonly state: "planning" | "planned" | "failed" | "stopped";
  readonly text: string;
  readonly detail: string;
}

interface Running {
  readonly directory: string;
  readonly variableFiles: string;
  /** A failure is also shown as a message. True only until the first result. */
  announcesFailure: boolean;
  watch?: PlanWatch;
  shown?: ShownPlan;
}

/** The one root module that an editor has asked to plan. */
export class EditorPlan {
  readonly #connection: Connection;
  readonly #workspace: Workspace;
  #running: Running | undefined;

  constructor(connection: Connection, workspace: Workspace) {
    this.#connection = connection;
    this.#workspace = workspace;
    workspace.onChange(() => {
      const running = this.#running;
      if (running !== undefined && running.variableFiles !== workspace.settings.variableFiles.join("\n"))
        this.#run(running.directory);
    });
  }

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  /** Start to plan the root module of `file`, in place of any other. Returns the reason if it cannot be planned. */
  async start(file: string, announcesFailure: boolean): Promise<string | undefined> {
    const directory = await this.#rootOf(path.posix.dirname(file));
    if (directory === undefined) return undefined;
    if (unitFileIn(directory, this.#workspace.env) !== undefined)
      return 'A Terragrunt unit cannot be planned in the editor. Run "landform plan" there.';
    this.#run(directory, announcesFailure);
    return undefined;
  }

  async stop(): Promise<void> {
    const running = this.#running;
    if (running === undefined) return;
    this.#running = undefined;
    this.#show(running, { state: "stopped", text: "", detail: "" });
    await running.watch?.close();
  }

  readAgain(): void {
    this.#running?.watch?.readAgain();
  }

  lenses(document: Document): CodeLens[] {
    const shown = this.#running?.shown;
    return shown === undefined ? [] : planLenses(document, shown);
  }

  /** A directory that is initialized, or that nothing calls, is a root module. Undefined if the user chooses none. */
  async #rootOf(directory: string): Promise<string | undefined> {
    const { path: data } = dataDirectoryOf(directory, this.#workspace.env);
    if (existsSync(data) || existsSync(path.join(directory, "terraform.tfstate"))) return directory;
    const roots = [...new Set((await this.#workspace.callers(directory)).map(({ module }) => module.directory))].sort();
    if (roots.length <= 1) return roots[0] ?? directory;
    const [folder = directory] = this.#workspace.folders;
    const choices = roots.map((root) => ({ title: path.relative(folder, root) || ".", root }));
    const question = "Several root modules call this module. Which one do you want to plan?";
    const answer = await this.#connection.window.showInformationMessage(question, ...choices);
    return choices.find(({ title }) => title === answer?.title)?.root;
  }

  #run(directory: string, announcesFailure = false): void {
    void this.#running?.watch?.close();
    const running: Running = {
      directory,
      announcesFailure,
      variableFiles: this.#workspace.settings.variableFiles.join("\n"),
    };
    this.#running = running;
    this.#follow(running).catch(async (bug: unknown) => {
      logBug(this.#connection, bug);
      if (this.#running !== running) return;
      this.#running = undefined;
      this.#show(running, { state: "failed", text: "Plan stopped by an internal error", detail: messageOf(bug) });
      await running.watch?.close();
    });
  }

  async #follow(running: Running): Promise<void> {
    const planning = (): void =>
      this.#show(running, { state: "planning", text: "Planning", detail: running.directory });
    planning();
    const watch = await openWatch(running.directory, this.#workspace);
    if (this.#running !== running) return;
    running.watch = watch;
    for (let planned = await watch.plan(); planned !== undefined; planned = await watch.plan()) {
      const shown = await shownPlan(planned);
      if (this.#running !== running) return;
      running.shown = shown;
      this.#show(running, shown);
      running.announcesFailure = false;
      if ((await watch.nextCause()) !== undefined) planning();
    }
  }

  #show({ directory, announcesFailure }: Running, { state, text, detail }: PlanStatus): void {
    // The editor may be gone.
    const ignore = (): void => {};
    this.#connection.sendNotification("landform/plan", { state, directory, text, detail }).catch(ignore);
    if (state === "failed" && announcesFailure)
      this.#connection
        .sendNotification(ShowMessageNotification.type, { type: MessageType.Error, message: text })
        .catch(ignore);
    if (state !== "planning" && this.#workspace.client.workspace?.codeLens?.refreshSupport === true)
      this.#connection.sendRequest(CodeLensRefreshRequest.type).catch(ignore);
  }
}

async function openWatch(directory: string, { env, settings }: Workspace): Promise<PlanWatch> {
  const variables = settings.variableFiles
    .map((name) => path.resolve(directory, name))
    .filter((file) => existsSync(file))
    .map((file): VariableOption => ({ kind: "file", path: file }));
  const { dialect } = await chooseDialect({ directory, env, program: "landform", state: { variables } });
  const { value: cliConfig } = await loadCliConfig(env, dialect);
  return new PlanWatch({
    project: { directory, dialect, env, variables, cliConfig },
    prepare: async (project) => ({ project: withOtherStates(project, []) }),
  });
}
