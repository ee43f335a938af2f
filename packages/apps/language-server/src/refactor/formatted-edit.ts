import { invariant, type TextEdit } from "@landform/diagnostics";
import { applyEdits, formatSource } from "@landform/hcl";
import type { WorkspaceEdit } from "vscode-languageserver";
import type { Document } from "../workspace/document.js";
import type { Workspace } from "../workspace/workspace.js";
import { difference, type Piece, workspaceEdit } from "../workspace/workspace-edit.js";

/** `edits` with the line ends of their files, spaced as `fmt` would. A line that was not formatted before stays as it is. */
export async function formattedEdit(edits: readonly TextEdit[], workspace: Workspace): Promise<WorkspaceEdit> {
  const each = [...Map.groupBy(edits, ({ filename }) => filename)].map(async ([filename, own]) => {
    const document = await workspace.document(filename);
    return document?.file.body.kind === "native" ? formatted(document, own) : own;
  });
  return workspaceEdit((await Promise.all(each)).flat(), workspace);
}

function formatted(document: Document, edits: readonly TextEdit[]): readonly TextEdit[] {
  const pieces = piecesOf(document, edits);
  const before = spaced(pieces.map(({ old }) => old));
  const after = spaced(pieces.map(({ text }) => text));
  const isCrlf = document.text().includes("\r\n");
  return pieces.flatMap(({ start, old, text }, at) => {
    const isSpaced = before[at] === old.replaceAll("\r\n", "\n") || lineCount(text) > lineCount(old);
    const usesCrlf = old.endsWith("\n") ? old.endsWith("\r\n") : isCrlf;
    const lineEnd = usesCrlf ? "\r\n" : "\n";
    const result = ((isSpaced && after[at]) || text).replace(/\r?\n/g, lineEnd);
    return result === old ? [] : [difference(document.file.path, { start, old, text: result })];
  });
}

const lineCount = (text: string): number => text.split("\n").length;

/** Format the parts of a file together. Spacing never adds or removes a line. */
function spaced(parts: readonly string[]): readonly string[] {
  const lines = formatSource(parts.join(""), { onlySpacing: true }).split(/\r?\n/);
  let next = 0;
  return parts.map((part) => {
    const first = next;
    next += lineCount(part) - 1;
    return part.endsWith("\n") ? `${lines.slice(first, next).join("\n")}\n` : lines.slice(first).join("\n");
  });
}

/** Each line of the file, or the lines that one edit spans. */
function piecesOf(document: Document, edits: readonly TextEdit[]): readonly Piece[] {
  const { source } = document.file;
  const waiting = edits.toSorted((a, b) => b.start - a.start);
  const afterLine = (byte: number): number => source.indexOf(0x0a, byte) + 1 || source.length + 1;
  const pieces: Piece[] = [];
  for (let start = 0, end = 0; start <= source.length; start = end) {
    const own: TextEdit[] = [];
    end = afterLine(start);
    for (let edit = waiting.at(-1); edit !== undefined && edit.start < end; edit = waiting.at(-1)) {
      own.push({ ...edit, start: edit.start - start, end: edit.end - start });
      end = Math.max(end, afterLine(edit.end));
      waiting.pop();
    }
    const old = document.text(start, end);
    const bytes = applyEdits(source.subarray(start, end), own);
    invariant(bytes !== undefined, "the edits of a refactoring do not overlap");
    pieces.push({ start, old, text: Buffer.from(bytes).toString() });
  }
  return pieces;
}
