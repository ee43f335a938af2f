import { formatVersion } from "@landform/addrs";
import type { TextEdit } from "@landform/diagnostics";
import type { Draft } from "../../files/draft.js";
import type { Release } from "../releases/index.js";

const commentLine = /^[ \t]*(?:#|\/\/)/;
const blockHeader = /^(?:module|terraform)\b/;
/** Matches the rest of a version's line if it ends in a comment. */
const upToComment = /^[^"\n]*"[ \t,]*(?:#|\/\/)/;

/**
 * Edits that update the old version number in nearby comments: at the end of the edited line, above it, and above its
 * block.
 */
export function commentEdits(draft: Draft, edit: TextEdit, from: Release, to: Release): readonly TextEdit[] {
  const { filename } = edit;
  // Decode as Latin-1, so that string indexes equal byte offsets.
  const text = Buffer.from(draft.source(filename) ?? []).toString("latin1");
  const lines = Array.from(text.matchAll(/^.*$/gm), (match) => ({ start: match.index, text: match[0] }));
  const commentsAbove = (line: number): typeof lines => {
    const first = lines.findLastIndex((each, index) => index < line && !commentLine.test(each.text)) + 1;
    return lines.slice(first, Math.max(line, 0));
  };
  const own = lines.findLastIndex(({ start }) => start <= edit.start);
  const header = lines.findLastIndex((each, index) => index < own && /^[^\s#/]/.test(each.text));
  const rest = /^.*/.exec(text.slice(edit.end))?.[0] ?? "";
  const comments = [
    ...(upToComment.test(rest) ? [{ start: edit.end, text: rest }] : []),
    ...commentsAbove(own),
    ...(blockHeader.test(lines[header]?.text ?? "") ? commentsAbove(header) : []),
  ];
  const oldVersion = new RegExp(String.raw`(?<![\d.])${RegExp.escape(versionNumberOf(from))}(?![\w-]|\.\d)`, "g");
  // Skip a version without dots, such as v5: a lone number in a comment could mean anything.
  if (!versionNumberOf(from).includes(".")) return [];
  return comments.flatMap((comment) =>
    Array.from(comment.text.matchAll(oldVersion), (match) => {
      const start = comment.start + match.index;
      return { filename, start, end: start + match[0].length, text: versionNumberOf(to) };
    }),
  );
}

/** The version number in a release's name, such as `1.2` for the tag `vpc/v1.2`. */
function versionNumberOf({ name, version }: Release): string {
  return /\d+(?:\.\d+)+(?:[-+][\w.+-]+)?$|\d+$/.exec(name)?.[0] ?? formatVersion(version);
}
