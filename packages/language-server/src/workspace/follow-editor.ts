import {
  type Connection,
  DidChangeWorkspaceFoldersNotification,
  type InitializeParams,
  TextDocumentSyncKind,
  TextDocuments,
} from "vscode-languageserver";
import { TextDocument } from "vscode-languageserver-textdocument";
import { pathOf } from "./document.js";
import type { EditorWorkspace } from "./editor-workspace.js";
import { readSettings } from "./settings.js";

export const workspaceCapabilities = {
  textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Incremental, save: true },
  workspace: { workspaceFolders: { supported: true, changeNotifications: true } },
};

const checkDiskEveryMs = 1000;
const ageEveryMs = 5 * 60_000;

/** Keep `workspace` in step with the editor and the disk, until its signal is aborted. */
export function followEditor(connection: Connection, workspace: EditorWorkspace, start: InitializeParams): void {
  const { workspaceFolders, rootUri, capabilities } = start;
  const initial = readSettings(start.initializationOptions);
  workspace.client = capabilities;
  workspace.settings = initial;
  workspace.folders = (workspaceFolders?.map(({ uri }) => uri) ?? (rootUri ? [rootUri] : [])).map(pathOf);
  const refresh = (): void => {
    workspace.checkDisk(true);
    workspace.notify();
  };

  const documents = new TextDocuments(TextDocument);
  documents.onDidChangeContent(({ document }) =>
    workspace.edit(pathOf(document.uri), { uri: document.uri, version: document.version, text: document.getText() }),
  );
  documents.onDidClose(({ document }) => workspace.edit(pathOf(document.uri), undefined));
  documents.onDidSave(refresh);
  documents.listen(connection);
  connection.onDidChangeWatchedFiles(refresh);

  // Some editors send their settings, and others wait to be asked.
  const configure = async (sent?: unknown): Promise<void> => {
    const mayAsk = sent === undefined && capabilities.workspace?.configuration === true;
    const given = mayAsk ? await connection.workspace.getConfiguration("landform").catch(() => undefined) : sent;
    workspace.settings = { ...readSettings(given, initial), trusted: initial.trusted };
    workspace.notify();
  };
  connection.onDidChangeConfiguration(({ settings }) => void configure(settings?.landform));
  connection.onInitialized(() => {
    if (capabilities.workspace?.configuration === true) void configure();
  });
  connection.onNotification(DidChangeWorkspaceFoldersNotification.type, ({ event: { added, removed } }) => {
    const gone = new Set(removed.map(({ uri }) => pathOf(uri)));
    workspace.folders = [
      ...workspace.folders.filter((each) => !gone.has(each)),
      ...added.map(({ uri }) => pathOf(uri)),
    ];
    refresh();
  });

  const timers = [
    setInterval(() => workspace.checkDisk() && workspace.notify(), checkDiskEveryMs).unref(),
    setInterval(() => workspace.age(), ageEveryMs).unref(),
  ];
  workspace.signal.addEventListener("abort", () => timers.forEach(clearInterval));
}
