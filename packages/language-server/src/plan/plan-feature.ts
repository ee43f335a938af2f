import {
  type CodeAction,
  CodeActionKind,
  CodeActionTriggerKind,
  type Connection,
  LSPErrorCodes,
  ResponseError,
} from "vscode-languageserver";
import type { Feature } from "../feature.js";
import { pathOf } from "../workspace/document.js";
import type { Workspace } from "../workspace/workspace.js";
import type { EditorPlan } from "./editor-plan.js";
import { planCommands } from "./plan-commands.js";

interface Session {
  readonly connection: Connection;
  /** Loaded by the first command. */
  loading?: Promise<EditorPlan>;
}

const sessions = new WeakMap<Workspace, Session>();

/** A watched plan of one root module, shown as code lenses. Nothing runs until the user gives the command. */
export const planFeature: Feature = {
  capabilities: { codeLensProvider: { resolveProvider: false } },

  register(connection, workspace) {
    sessions.set(workspace, { connection });
    connection.onCodeLens(async ({ textDocument }) => {
      const plan = await loadedPlan(workspace);
      const document = plan && (await workspace.document(pathOf(textDocument.uri)));
      return document ? plan.lenses(document) : [];
    });
    connection.onShutdown(async () => (await loadedPlan(workspace))?.stop());
  },

  /** For editors without an extension. An action that is always there must not light the bulb, so it has to be asked for. */
  async codeActions(document, { context }, workspace) {
    const isAsked = context.triggerKind === CodeActionTriggerKind.Invoked || context.only !== undefined;
    if (!isAsked || !workspace.settings.trusted || !/^(?:configuration|variables)$/.test(document.kind)) return [];
    const action = (title: string, command: string): CodeAction => ({
      title,
      kind: `${CodeActionKind.Source}.plan`,
      command: { title, command, arguments: [document.uri] },
    });
    const start = action("Show the plan in the editor", planCommands.start);
    if ((await loadedPlan(workspace))?.isRunning !== true) return [start];
    return [
      start,
      action("Plan: read remote objects again", planCommands.refresh),
      action("Stop the plan", planCommands.stop),
    ];
  },

  commands: {
    /** An editor that shows the notification `landform/plan` adds the argument "quiet", and gets no message. */
    async [planCommands.start]([uri, mode], workspace) {
      const session = sessions.get(workspace);
      if (!workspace.settings.trusted)
        return refusal("A plan runs providers and programs with your credentials. Trust this folder first.");
      if (typeof uri !== "string" || session === undefined)
        return refusal(`${planCommands.start} takes the URI of a file of the module to plan.`);
      session.loading ??= import("./editor-plan.js").then(
        ({ EditorPlan }) => new EditorPlan(session.connection, workspace),
      );
      const problem = await (await session.loading).start(pathOf(uri), mode !== "quiet");
      return problem === undefined ? undefined : refusal(problem);
    },
    [planCommands.stop]: async (_, workspace) => (await loadedPlan(workspace))?.stop(),
    [planCommands.refresh]: async (_, workspace) => (await loadedPlan(workspace))?.readAgain(),
  },
};

async function loadedPlan(workspace: Workspace): Promise<EditorPlan | undefined> {
  return sessions.get(workspace)?.loading;
}

function refusal(message: string): ResponseError {
  return new ResponseError(LSPErrorCodes.RequestFailed, message);
}
