import { setTimeout as wait } from "node:timers/promises";
import { LSPErrorCodes, ResponseError } from "vscode-languageserver";
import type { Feature } from "../feature.js";
import { pathOf } from "../workspace/document.js";
import { valueHints } from "./hints.js";
import { valueHover } from "./hover.js";

const refreshDelayMs = 300;
/** Editors ask for hints after every keystroke. Waiting for a pause lets completion and diagnostics go first. */
const pauseMs = 200;

/** The values that are known without a plan, on hover and as inlay hints. */
export const values: Feature = {
  capabilities: { inlayHintProvider: true },
  hover: valueHover,
  register(connection, workspace) {
    let isShowing = false;
    let lastChange = 0;
    let timer: NodeJS.Timeout | undefined;
    connection.languages.inlayHint.on(async ({ textDocument, range }) => {
      isShowing = true;
      const open = workspace.open.get(pathOf(textDocument.uri));
      if (open?.isEdited) await wait(Math.max(0, lastChange + pauseMs - Date.now()));
      if (workspace.open.get(pathOf(textDocument.uri)) !== open)
        return new ResponseError(LSPErrorCodes.ContentModified, "The file has changed.");
      const document = workspace.settings.inlayHints && (await workspace.document(pathOf(textDocument.uri)));
      return document ? valueHints(document, range, workspace) : [];
    });
    // An editor asks again only for the file that changed, but values cross files.
    const refresh = async (): Promise<void> => connection.languages.inlayHint.refresh();
    workspace.onChange(() => {
      lastChange = Date.now();
      if (!isShowing || !workspace.client.workspace?.inlayHint?.refreshSupport) return;
      clearTimeout(timer);
      timer = setTimeout(() => refresh().catch(() => {}), refreshDelayMs).unref();
    });
  },
};
