import { isRecord } from "@landform/diagnostics";
import {
  type CodeAction,
  CodeActionKind,
  type CodeActionParams,
  CodeActionTriggerKind,
  type CodeLens,
  type Connection,
  LSPErrorCodes,
  ResponseError,
} from "vscode-languageserver";
import { type Document, pathOf } from "../workspace/document.js";
import type { PlanMarkers } from "../workspace/plan-markers.js";
import type { Workspace } from "../workspace/workspace.js";
import type { DriftedValue } from "./drift-places.js";
import type { EditorPlan } from "./editor-plan.js";
import { planCommands } from "./plan-commands.js";

/** A watched plan of one environment, shown as code lenses. Nothing is loaded or runs until the user gives the command. */
export class PlanRequests {
  readonly #connection: Connection;
  readonly #workspace: Workspace;
  readonly #mark: (markers: PlanMarkers) => void;
  #plan: Promise<EditorPlan> | undefined;

  constructor(connection: Connection, workspace: Workspace, mark: (markers: PlanMarkers) => void) {
    this.#mark = mark;
    this.#connection = connection;
    this.#workspace = workspace;
  }

  async lenses(document: Document): Promise<CodeLens[]> {
    return (await this.#plan)?.lenses(document) ?? [];
  }

  async actions(document: Document, params: CodeActionParams): Promise<CodeAction[]> {
    const fixes = (await (await this.#plan)?.quickFixes(document, params.range)) ?? [];
    return [...fixes, ...(await this.#commands(document, params))];
  }

  /** For editors without an extension. An action that is always there must not light the bulb, so it has to be asked for. */
  async #commands(document: Document, { context }: CodeActionParams): Promise<CodeAction[]> {
    const isAsked = context.triggerKind === CodeActionTriggerKind.Invoked || context.only !== undefined;
    if (
      !isAsked ||
      !this.#workspace.settings.trusted ||
      !/^(?:configuration|variables|terragrunt)$/.test(document.kind)
    )
      return [];
    const action = (title: string, command: string): CodeAction => ({
      title,
      kind: `${CodeActionKind.Source}.plan`,
      command: { title, command, arguments: [document.uri] },
    });
    const start = action("Show the plan in the editor", planCommands.start);
    if ((await this.#plan)?.isRunning !== true) return [start];
    return [
      start,
      action("Plan: read remote objects again", planCommands.refresh),
      action("Stop the plan", planCommands.stop),
    ];
  }

  /** An editor that shows the notification `landform/plan` gives the mode "quiet", and gets no message. */
  async start(uri: unknown, mode: unknown): Promise<ResponseError | null> {
    if (!this.#workspace.settings.trusted)
      return refusal("A plan runs providers and programs with your credentials. Trust this folder first.");
    if (typeof uri !== "string") return refusal(`${planCommands.start} takes the URI of a file of the module to plan.`);
    this.#plan ??= import("./editor-plan.js").then(
      ({ EditorPlan }) => new EditorPlan(this.#connection, this.#workspace, this.#mark),
    );
    const problem = await (await this.#plan).start(pathOf(uri), mode !== "quiet");
    return problem === undefined ? null : refusal(problem);
  }

  async keep(values: unknown): Promise<ResponseError | null> {
    if (!Array.isArray(values) || values.length === 0 || !values.every(isDriftedValue))
      return refusal(`${planCommands.keep} takes the argument that its quick fix gives.`);
    const plan = await this.#plan;
    const problem = plan === undefined ? "No plan is running." : await plan.keep(values);
    return problem === undefined ? null : refusal(problem);
  }

  async stop(): Promise<void> {
    await (await this.#plan)?.stop();
  }

  async refresh(): Promise<void> {
    (await this.#plan)?.readAgain();
  }
}

function isDriftedValue(value: unknown): value is DriftedValue {
  return isRecord(value) && typeof value.address === "string" && typeof value.attribute === "string";
}

function refusal(message: string): ResponseError {
  return new ResponseError(LSPErrorCodes.RequestFailed, message);
}
