import { nameOf } from "@landform/analysis";
import { isOverrideFile } from "@landform/config";
import {
  type CodeAction,
  CodeActionKind,
  type CodeActionParams,
  CodeActionTriggerKind,
  type Connection,
  LSPErrorCodes,
  MessageType,
  ResponseError,
  ShowMessageNotification,
  type WorkspaceEdit,
} from "vscode-languageserver";
import { locationOf, symbolAt } from "../navigate/navigate.js";
import type { Document } from "../workspace/document.js";
import { isInstalled } from "../workspace/paths.js";
import type { Workspace } from "../workspace/workspace.js";
import type { Action } from "../workspace/workspace-edit.js";
import { countToForEach } from "./count-to-for-each.js";
import { extractions } from "./extract.js";
import { formattedEdit } from "./formatted-edit.js";
import { checkDeclaration } from "./refusals.js";
import { rename } from "./rename.js";
import { requiredArguments } from "./required-arguments.js";

const refuse = (message: string): ResponseError => new ResponseError(LSPErrorCodes.RequestFailed, message);

export async function prepareRenameAt(document: Document, byte: number, workspace: Workspace) {
  const symbol = await symbolAt(document, byte, workspace);
  if (symbol === undefined) return null;
  const obstacle = await checkDeclaration(symbol, workspace);
  if (obstacle) throw refuse(obstacle);
  return { range: locationOf(symbol).range, placeholder: nameOf(symbol) };
}

export async function renameAt(
  document: Document,
  byte: number,
  name: string,
  workspace: Workspace,
  connection: Connection,
): Promise<WorkspaceEdit | null> {
  const symbol = await symbolAt(document, byte, workspace);
  if (symbol === undefined) return null;
  const result = await rename(symbol, name, workspace);
  if ("refusal" in result) throw refuse(result.refusal);
  const { edits, advice: message } = result;
  if (message) await connection.sendNotification(ShowMessageNotification.type, { type: MessageType.Warning, message });
  return formattedEdit(edits, workspace);
}

export async function refactorings(
  document: Document,
  workspace: Workspace,
  { range, context }: CodeActionParams,
): Promise<CodeAction[]> {
  const { path, body } = document.file;
  if (document.kind !== "configuration" || body.kind !== "native") return [];
  if (isOverrideFile(path) || isInstalled(path, workspace)) return [];
  const start = document.byteAt(range.start);
  const end = document.byteAt(range.end);
  // Every value can be extracted, so that is offered only for a selection or on request.
  const mayExtract = start !== end || context.triggerKind !== CodeActionTriggerKind.Automatic;
  const offer = (kind: CodeActionKind, found: readonly Action[]) =>
    found.map(async ({ title, edits }) => ({ title, kind, edit: await formattedEdit(edits, workspace) }));
  const fixes = await requiredArguments(document, start, workspace);
  const extracted = mayExtract ? await extractions(document, start, end, workspace) : [];
  const rewrites = await countToForEach(document, start, workspace);
  return Promise.all([
    ...offer(CodeActionKind.QuickFix, fixes),
    ...offer(CodeActionKind.RefactorExtract, extracted),
    ...offer(CodeActionKind.RefactorRewrite, rewrites),
  ]);
}
