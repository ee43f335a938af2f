import type { Feature } from "../feature.js";
import { pathOf } from "../workspace/document.js";
import { valueHints } from "./hints.js";
import { valueHover } from "./hover.js";

const refreshDelayMs = 300;

/** The values that are known without a plan, on hover and as inlay hints. */
export const values: Feature = {
  capabilities: { inlayHintProvider: true },
  hover: valueHover,
  register(connection, workspace) {
    let isShowing = false;
    let timer: NodeJS.Timeout | undefined;
    connection.languages.inlayHint.on(async ({ textDocument, range }) => {
      isShowing = true;
      const document = workspace.settings.inlayHints && (await workspace.document(pathOf(textDocument.uri)));
      return document ? valueHints(document, range, workspace) : [];
    });
    // An editor asks again only for the file that changed, but values cross files.
    const refresh = async (): Promise<void> => connection.languages.inlayHint.refresh();
    workspace.onChange(() => {
      if (!isShowing || !workspace.client.workspace?.inlayHint?.refreshSupport) return;
      clearTimeout(timer);
      timer = setTimeout(() => refresh().catch(() => {}), refreshDelayMs).unref();
    });
  },
};
