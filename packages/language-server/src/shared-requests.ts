import { ErrorCodes, MarkupKind, ResponseError } from "vscode-languageserver";
import type { Feature } from "./feature.js";
import { logBug } from "./log-bug.js";
import { pathOf } from "./workspace/document.js";

/** The requests that several of `features` answer together. If one of them fails, the others still answer. */
export function sharedRequests(features: readonly Feature[]): Feature {
  const commands = new Map(features.flatMap((feature) => Object.entries(feature.commands ?? {})));
  return {
    capabilities: {
      hoverProvider: true,
      codeActionProvider: true,
      executeCommandProvider: { commands: [...commands.keys()] },
    },
    register(connection, workspace) {
      async function askAll<T>(ask: (feature: Feature) => Promise<T | undefined> | undefined): Promise<T[]> {
        const results = await Promise.allSettled(features.map(async (feature) => ask(feature)));
        return results.flatMap((result) => {
          if (result.status === "fulfilled") return result.value === undefined ? [] : [result.value];
          logBug(connection, result.reason);
          return [];
        });
      }

      connection.onHover(async ({ textDocument, position }) => {
        const document = await workspace.document(pathOf(textDocument.uri));
        if (document === undefined) return null;
        const sections = await askAll((feature) => feature.hover?.(document, document.byteAt(position), workspace));
        const value = sections.filter((section) => section !== "").join("\n\n---\n\n");
        return value === "" ? null : { contents: { kind: MarkupKind.Markdown, value } };
      });

      connection.onCodeAction(async (params) => {
        const document = await workspace.document(pathOf(params.textDocument.uri));
        if (document === undefined) return [];
        const actions = (await askAll((feature) => feature.codeActions?.(document, params, workspace))).flat();
        const { only } = params.context;
        return actions.filter(({ kind }) => only?.some((wanted) => `${kind}.`.startsWith(`${wanted}.`)) ?? true);
      });

      connection.onExecuteCommand(async ({ command, arguments: args = [] }) => {
        const run = commands.get(command);
        if (run === undefined) return new ResponseError(ErrorCodes.InvalidParams, `There is no command ${command}.`);
        return (await run(args, workspace)) ?? null;
      });
    },
  };
}
