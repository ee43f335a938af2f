import type { Environment } from "@landform/system";
import { createConnection, TextDocumentSyncKind, TextDocuments } from "vscode-languageserver";
import { createProtocolConnection } from "vscode-languageserver/node";
import { TextDocument } from "vscode-languageserver-textdocument";
import { features } from "./features.js";
import { sharedRequests } from "./shared-requests.js";
import { pathOf } from "./workspace/document.js";
import { EditorWorkspace } from "./workspace/editor-workspace.js";
import { readSettings } from "./workspace/settings.js";

export interface ServeOptions {
  readonly input: NodeJS.ReadableStream;
  readonly output: NodeJS.WritableStream;
  readonly env: Environment;
}

/** Answer an editor's requests until it says to exit, or closes `input`. Resolves to the exit code. */
export function serveLanguage({ input, output, env }: ServeOptions): Promise<number> {
  return new Promise((exit) => {
    const watchDog = { shutdownReceived: false, initialize() {}, exit };
    const connection = createConnection((logger) => createProtocolConnection(input, output, logger), watchDog);
    input.on("close", () => exit(watchDog.shutdownReceived ? 0 : 1));
    const workspace = new EditorWorkspace(env);
    const all = [...features, sharedRequests(features)];
    const documents = new TextDocuments(TextDocument);
    documents.onDidChangeContent(({ document }) => workspace.edit(pathOf(document.uri), document.getText()));
    documents.onDidClose(({ document }) => workspace.edit(pathOf(document.uri), undefined));
    connection.onInitialize(({ workspaceFolders, initializationOptions, capabilities }) => {
      workspace.client = capabilities;
      workspace.folders = (workspaceFolders ?? []).map(({ uri }) => pathOf(uri));
      workspace.settings = readSettings(initializationOptions);
      const sync = { textDocumentSync: TextDocumentSyncKind.Incremental };
      return { capabilities: Object.assign(sync, ...all.map((feature) => feature.capabilities)) };
    });
    for (const feature of all) feature.register?.(connection, workspace);
    documents.listen(connection);
    connection.listen();
  });
}
