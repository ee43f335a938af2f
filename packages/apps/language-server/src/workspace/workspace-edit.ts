import type { Fix, TextEdit } from "@landform/diagnostics";
import { CreateFile, Range, TextDocumentEdit, type WorkspaceEdit } from "vscode-languageserver";
import { uriOf } from "./document.js";
import type { Workspace } from "./workspace.js";

/** A change that the editor offers at the cursor. */
export type Action = Pick<Fix, "title" | "edits">;

/** Convert edits of bytes for the editor. A file that does not exist is created, with the texts of its edits. */
export async function workspaceEdit(edits: readonly TextEdit[], workspace: Workspace): Promise<WorkspaceEdit> {
  const files = await Promise.all(
    [...Map.groupBy(edits, ({ filename }) => filename)].map(async ([filename, own]) => {
      const document = await workspace.document(filename);
      const changes = own.map(({ start, end, text }) => ({
        range: document?.rangeOf({ start: { byte: start }, end: { byte: end } }) ?? Range.create(0, 0, 0, 0),
        newText: text,
      }));
      return { uri: uriOf(filename), isNew: document === undefined, changes };
    }),
  );
  // Every editor understands `changes`, but only `documentChanges` can create a file.
  if (!files.some(({ isNew }) => isNew))
    return { changes: Object.fromEntries(files.map(({ uri, changes }) => [uri, changes])) };
  return {
    documentChanges: files.flatMap(({ uri, isNew, changes }) => [
      ...(isNew ? [CreateFile.create(uri, { ignoreIfExists: true })] : []),
      TextDocumentEdit.create({ uri, version: null }, changes),
    ]),
  };
}

/** A part of a file that begins at the byte `start`, before and after some edits. */
export interface Piece {
  readonly start: number;
  readonly old: string;
  readonly text: string;
}

/** The smallest edit, so that an editor keeps its cursor and shows a short preview. */
export function difference(filename: string, { start, old, text }: Piece): TextEdit {
  const before = [...old];
  const after = [...text];
  let same = 0;
  while (same < before.length && before[same] === after[same]) same++;
  while (before.length > same && after.length > same && before.at(-1) === after.at(-1)) {
    before.pop();
    after.pop();
  }
  const offset = (length: number): number => start + Buffer.byteLength(before.slice(0, length).join(""));
  return { filename, start: offset(same), end: offset(before.length), text: after.slice(same).join("") };
}
