import type { Environment } from "@landform/analysis";
import { Limiter } from "@landform/dag";
import { messageOf } from "@landform/diagnostics";
import { watchEnvironment } from "@landform/multi-root/watch";
import type { VariableOption } from "@landform/project";
import type { PlanWatch, WatchCause, WatchedPlan } from "@landform/project/watch";
import {
  type CodeAction,
  type CodeLens,
  CodeLensRefreshRequest,
  type Connection,
  MessageType,
  type Range,
  ShowMessageNotification,
} from "vscode-languageserver";
import { logBug } from "../log-bug.js";
import { withChosenFiles } from "../workspace/chosen-files.js";
import type { Document } from "../workspace/document.js";
import { followed } from "../workspace/followed.js";
import { environmentsOfFile } from "../workspace/owners.js";
import type { PlanMarkers } from "../workspace/plan-markers.js";
import type { Workspace } from "../workspace/workspace.js";
import { type DriftedValue, driftActions, driftLenses } from "./drift-places.js";
import { markersIn } from "./input-markers.js";
import { planLenses } from "./plan-lenses.js";
import { type ShownPlan, shownPlan } from "./shown-plan.js";

/** The parameters of the notification `landform/plan`, without the directory. */
interface PlanStatus {
  readonly state: "planning" | "planned" | "failed" | "stopped";
  readonly text: string;
  readonly detail: string;
}

interface Running {
  /** The file in which the plan was started. */
  readonly document: Document;
  readonly environment: Environment;
  /** The settings that have selected the environment and its variable files. */
  choice: string;
  /** A failure is also shown as a message. True only until the first result. */
  announcesFailure: boolean;
  /** A watch makes one plan at a time, for a saved file or for the proof of an edit. */
  readonly turns: Limiter;
  watch?: PlanWatch;
  /** The last plan, if it would undo an outside change. */
  planned?: WatchedPlan | undefined;
  shown?: ShownPlan;
}

/** The one environment that an editor has asked to plan. */
export class EditorPlan {
  readonly #connection: Connection;
  readonly #workspace: Workspace;
  readonly #mark: (markers: PlanMarkers) => void;
  #running: Running | undefined;

  constructor(connection: Connection, workspace: Workspace, mark: (markers: PlanMarkers) => void) {
    this.#mark = mark;
    this.#connection = connection;
    this.#workspace = workspace;
    workspace.onChange(() => {
      const running = this.#running;
      if (running === undefined || running.choice === choiceIn(workspace)) return;
      running.choice = choiceIn(workspace);
      this.#followChoice(running).catch((bug) => logBug(connection, bug));
    });
  }

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  /** Start to plan the environment that a file follows, in place of any other. Returns the reason if there is none. */
  async start(file: string, announcesFailure: boolean): Promise<string | undefined> {
    const document = await this.#workspace.document(file);
    const candidates = document ? await this.#followedIn(document) : [];
    if (document === undefined || candidates.length === 0)
      return "This file belongs to no single module. Open a file of the module or the unit that you want to plan.";
    const environment = await this.#chooseFrom(candidates);
    if (environment !== undefined) this.#run(document, environment, announcesFailure);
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

  async lenses(document: Document): Promise<CodeLens[]> {
    const shown = this.#running?.shown;
    return shown === undefined ? [] : [...planLenses(document, shown), ...(await driftLenses(document, shown.drift))];
  }

  quickFixes(document: Document, range: Range): Promise<CodeAction[]> {
    return driftActions(document, range, this.#running?.shown?.drift ?? []);
  }

  /** Have the editor make the edits that keep these values. Returns the reason if some are not kept. */
  async keep(values: readonly DriftedValue[]): Promise<string | undefined> {
    const running = this.#running;
    const { keepValues } = await import("./keep-values.js");
    const kept = await running?.turns.run(async () => {
      const { watch, planned } = running;
      return watch && planned && keepValues(values, { watch, planned }, this.#workspace);
    });
    if (kept === undefined) return "The plan no longer undoes this value.";
    if (kept.edit === undefined) return kept.problem;
    const { applied } = await this.#connection.workspace.applyEdit(kept.edit);
    return applied ? kept.problem : "The editor has not made the edit.";
  }

  async #followedIn(document: Document): Promise<readonly Environment[]> {
    return followed(await environmentsOfFile(document, this.#workspace), this.#workspace.settings.environment);
  }

  /** Undefined if the user chooses none. */
  async #chooseFrom(candidates: readonly Environment[]): Promise<Environment | undefined> {
    if (candidates.length === 1) return candidates[0];
    const question = "Several root modules use this module. Which one do you want to plan?";
    const titles = candidates.map(({ name }) => ({ title: name }));
    const answer = await this.#connection.window.showInformationMessage(question, ...titles);
    return candidates.find(({ name }) => name === answer?.title);
  }

  /** Plan again after the settings have changed. The root module stays the same if the new choice allows that. */
  async #followChoice(running: Running): Promise<void> {
    const candidates = await this.#followedIn(running.document);
    const { moduleDirectory } = running.environment;
    const environment =
      candidates.find((each) => each.moduleDirectory === moduleDirectory) ?? (await this.#chooseFrom(candidates));
    if (this.#running !== running) return;
    if (environment === undefined) await this.stop();
    else this.#run(running.document, environment);
  }

  #run(document: Document, environment: Environment, announcesFailure = false): void {
    void this.#running?.watch?.close();
    const running: Running = {
      document,
      environment,
      announcesFailure,
      choice: choiceIn(this.#workspace),
      turns: new Limiter(1),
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
      this.#show(running, { state: "planning", text: "Planning", detail: running.environment.name });
    planning();
    const watch = await openWatch(running.environment, this.#workspace);
    if (this.#running !== running) return;
    running.watch = watch;
    for (;;) {
      const { next } = await running.turns.run(() => this.#planOnce(running, watch));
      if ((await next) === undefined) return;
      planning();
    }
  }

  /** Make and show a plan. `next` watches its files from now on, before a proof can plan other texts. */
  async #planOnce(running: Running, watch: PlanWatch): Promise<{ readonly next?: Promise<WatchCause | undefined> }> {
    const planned = await watch.plan();
    const shown = planned && (await shownPlan(planned));
    if (shown === undefined || this.#running !== running) return {};
    running.shown = shown;
    running.planned = shown.drift.length > 0 ? planned : undefined;
    this.#show(running, shown);
    running.announcesFailure = false;
    return { next: watch.nextCause() };
  }

  #show({ environment: { directory }, announcesFailure }: Running, { state, text, detail }: PlanStatus): void {
    const markers = this.#running?.shown?.markers ?? [];
    this.#mark({ files: markers.map(({ file }) => file), of: (document) => markersIn(document, markers) });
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

function choiceIn({ settings }: Workspace): string {
  return [settings.environment, ...settings.variableFiles].join("\n");
}

async function openWatch(given: Environment, workspace: Workspace): Promise<PlanWatch> {
  const { environment, chosen } = await withChosenFiles(given, workspace);
  const variables = chosen.map(({ path }): VariableOption => ({ kind: "file", path }));
  return watchEnvironment(environment, { env: workspace.env, variables });
}
