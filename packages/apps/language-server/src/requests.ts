import {
  type CodeAction,
  type Connection,
  ErrorCodes,
  MarkupKind,
  type Position,
  ResponseError,
  type ServerCapabilities,
  type TextDocumentIdentifier,
  TextDocumentSyncKind,
} from "vscode-languageserver";
import { completionsAt, resolveCompletion } from "./assist/completion.js";
import { describeAt } from "./assist/hover.js";
import { linksIn } from "./assist/links.js";
import { semanticTokensIn, tokenTypes } from "./assist/semantic-tokens.js";
import { signatureAt } from "./assist/signatures.js";
import { searchSymbols, symbolsIn } from "./assist/symbols.js";
import { publishDiagnostics } from "./diagnostics/diagnostics.js";
import { quickFixes } from "./diagnostics/quick-fixes.js";
import { environmentChoices } from "./environment-choices.js";
import { formatDocument } from "./formatting.js";
import { dialectChoices } from "./initialize/dialect-choices.js";
import { definitionsAt, highlightsAt, referencesAt } from "./navigate/navigate.js";
import { planCommands } from "./plan/plan-commands.js";
import { PlanRequests } from "./plan/plan-requests.js";
import { prepareRenameAt, refactorings, renameAt } from "./refactor/refactor.js";
import { valueHover } from "./values/hover.js";
import { inlayHints } from "./values/inlay-hints.js";
import { type Document, pathOf } from "./workspace/document.js";
import type { Workspace } from "./workspace/workspace.js";

export const capabilities: ServerCapabilities = {
  textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Incremental, save: true },
  workspace: { workspaceFolders: { supported: true, changeNotifications: true } },
  completionProvider: { triggerCharacters: [".", '"', "/", ":"], resolveProvider: true },
  signatureHelpProvider: { triggerCharacters: ["(", ","] },
  hoverProvider: true,
  definitionProvider: true,
  referencesProvider: true,
  documentHighlightProvider: true,
  renameProvider: { prepareProvider: true },
  documentSymbolProvider: true,
  workspaceSymbolProvider: true,
  documentLinkProvider: {},
  semanticTokensProvider: { legend: { tokenTypes: [...tokenTypes], tokenModifiers: [] }, full: true },
  documentFormattingProvider: true,
  inlayHintProvider: true,
  codeLensProvider: { resolveProvider: false },
  codeActionProvider: true,
  executeCommandProvider: {
    commands: [...Object.values(planCommands), "landform.dialectChoices", "landform.environments"],
  },
};

/** The table of all requests. One about a file that cannot be read has the answer `null`. */
export function answerRequests(connection: Connection, workspace: Workspace): void {
  const inFile =
    <Params extends { textDocument: TextDocumentIdentifier }, Result>(
      answer: (document: Document, workspace: Workspace, params: Params) => Result | Promise<Result>,
    ) =>
    async (params: Params): Promise<Result | null> => {
      const document = await workspace.document(pathOf(params.textDocument.uri));
      return document ? answer(document, workspace, params) : null;
    };
  const atCursor = <Params extends { textDocument: TextDocumentIdentifier; position: Position }, Result>(
    answer: (document: Document, byte: number, workspace: Workspace, params: Params) => Promise<Result>,
  ) => inFile((document, _, params: Params) => answer(document, document.byteAt(params.position), workspace, params));
  const plan = new PlanRequests(connection, workspace, publishDiagnostics(connection, workspace));
  const environments = inFile(environmentChoices(connection, workspace));

  connection.onCompletion(atCursor(completionsAt));
  connection.onCompletionResolve((item) => resolveCompletion(item, workspace));
  connection.onSignatureHelp(atCursor(signatureAt));
  connection.onHover(
    atCursor(async (document, byte) => {
      const sections = [await describeAt(document, byte, workspace), await valueHover(document, byte, workspace)];
      const value = sections.filter(Boolean).join("\n\n---\n\n");
      return value === "" ? null : { contents: { kind: MarkupKind.Markdown, value } };
    }),
  );
  connection.onDefinition(atCursor(definitionsAt));
  connection.onReferences(atCursor(referencesAt));
  connection.onDocumentHighlight(atCursor(highlightsAt));
  connection.onPrepareRename(atCursor(prepareRenameAt));
  connection.onRenameRequest(
    atCursor((document, byte, _, { newName }) => renameAt(document, byte, newName, workspace, connection)),
  );
  connection.onDocumentSymbol(inFile(symbolsIn));
  connection.onWorkspaceSymbol(({ query }, cancellation) => searchSymbols(query, workspace, cancellation));
  connection.onDocumentLinks(inFile(linksIn));
  connection.languages.semanticTokens.on(async (params) => (await inFile(semanticTokensIn)(params)) ?? { data: [] });
  connection.onDocumentFormatting(inFile(formatDocument));
  connection.languages.inlayHint.on(inFile(inlayHints(connection, workspace)));
  connection.onCodeLens(inFile((document) => plan.lenses(document)));
  connection.onCodeAction(
    inFile(async (document, _, params) => {
      const actions: CodeAction[] = [
        ...(await refactorings(document, workspace, params)),
        ...(await plan.actions(document, params)),
        ...(await quickFixes(document, workspace, params)),
      ];
      const { only } = params.context;
      return actions.filter(({ kind }) => only?.some((wanted) => `${kind}.`.startsWith(`${wanted}.`)) ?? true);
    }),
  );
  connection.onExecuteCommand(async ({ command, arguments: given = [] }) => {
    const [uri, mode] = given;
    if (command === planCommands.start) return plan.start(uri, mode);
    if (command === planCommands.stop) return plan.stop();
    if (command === planCommands.refresh) return plan.refresh();
    if (command === planCommands.keep) return plan.keep(given[0]);
    if (command === "landform.dialectChoices") return dialectChoices(String(uri), workspace);
    if (command === "landform.environments") return environments({ textDocument: { uri: String(uri) } });
    return new ResponseError(ErrorCodes.InvalidParams, `There is no command ${command}.`);
  });
  connection.onShutdown(() => plan.stop());
}
