import type { Environment } from "@landform/system";
import { TextDocumentSyncKind, TextDocuments } from "vscode-languageserver";
import { createConnection } from "vscode-languageserver/node";
import { TextDocument } from "vscode-languageserver-textdocument";
import { features } from "./features.js";
import { pathOf } from "./workspace/document.js";
import { EditorWorkspace } from "./workspace/editor-workspace.js";

export interface ServeOptions {
  readonly input: NodeJS.ReadableStream;
  readonly output: NodeJS.WritableStream;
  readonly env: Environment;
}

/** Answer an editor's requests. */
export function serveLanguage({ input, output, env }: ServeOptions): void {
  const connection = createConnection(input, output);
  const workspace = new EditorWorkspace(env);
  const documents = new TextDocuments(TextDocument);
  documents.onDidChangeContent(({ document }) => workspace.edit(pathOf(document.uri), document.getText()));
  documents.onDidClose(({ document }) => workspace.edit(pathOf(document.uri), undefined));
  connection.onInitialize(({ workspaceFolders }) => {
    workspace.folders = (workspaceFolders ?? []).map(({ uri }) => pathOf(uri));
    const sync = { textDocumentSync: TextDocumentSyncKind.Incremental };
    return { capabilities: Object.assign(sync, ...features.map(({ capabilities }) => capabilities)) };
  });
  for (const feature of features) feature.register(connection, workspace);
  documents.listen(connection);
  connection.listen();
}
