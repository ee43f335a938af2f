import { nameOf } from "@landform/analysis";
import { isOverrideFile } from "@landform/config";
import {
  CodeActionKind,
  CodeActionTriggerKind,
  LSPErrorCodes,
  MessageType,
  ResponseError,
  ShowMessageNotification,
} from "vscode-languageserver";
import type { Feature } from "../feature.js";
import { locationOf, symbolAt } from "../navigate/navigate.js";
import { isInstalled } from "../workspace/paths.js";
import type { Action } from "./action.js";
import { countToForEach } from "./count-to-for-each.js";
import { extractions } from "./extract.js";
import { formattedEdit } from "./formatted-edit.js";
import { checkDeclaration } from "./refusals.js";
import { rename } from "./rename.js";
import { requiredArguments } from "./required-arguments.js";

/** Rename, and the actions that rewrite a configuration. */
export const refactor: Feature = {
  capabilities: { renameProvider: { prepareProvider: true } },
  register(connection, workspace) {
    const refuse = (message: string): ResponseError => new ResponseError(LSPErrorCodes.RequestFailed, message);

    connection.onPrepareRename(async (params) => {
      const symbol = await symbolAt(params, workspace);
      if (symbol === undefined) return null;
      const obstacle = await checkDeclaration(symbol, workspace);
      return obstacle ? refuse(obstacle) : { range: locationOf(symbol).range, placeholder: nameOf(symbol) };
    });

    connection.onRenameRequest(async (params) => {
      const symbol = await symbolAt(params, workspace);
      if (symbol === undefined) return null;
      const result = await rename(symbol, params.newName, workspace);
      if ("refusal" in result) return refuse(result.refusal);
      const { edits, advice: message } = result;
      if (message)
        await connection.sendNotification(ShowMessageNotification.type, { type: MessageType.Warning, message });
      return formattedEdit(edits, workspace);
    });
  },

  async codeActions(document, { range, context }, workspace) {
    const { path, body } = document.file;
    if (document.kind !== "configuration" || body.kind !== "native") return [];
    if (isOverrideFile(path) || isInstalled(path, workspace)) return [];
    const [start, end] = [document.byteAt(range.start), document.byteAt(range.end)];
    // Every value can be extracted, so that is offered only for a selection or on request.
    const mayExtract = start !== end || context.triggerKind !== CodeActionTriggerKind.Automatic;
    const offer = (kind: CodeActionKind, found: readonly Action[]) =>
      found.map(async ({ title, edits }) => ({ title, kind, edit: await formattedEdit(edits, workspace) }));
    return Promise.all([
      ...offer(CodeActionKind.QuickFix, await requiredArguments(document, start, workspace)),
      ...offer(CodeActionKind.RefactorExtract, mayExtract ? await extractions(document, start, end, workspace) : []),
      ...offer(CodeActionKind.RefactorRewrite, await countToForEach(document, start, workspace)),
    ]);
  },
};
