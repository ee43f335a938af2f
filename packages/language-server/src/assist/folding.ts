import { type Token, tokensIn } from "@landform/hcl";
import { type FoldingRange, FoldingRangeKind } from "vscode-languageserver";
import type { Feature } from "../feature.js";
import type { Document } from "../workspace/document.js";
import { closerOf, isCloser } from "./typing/repair.js";
import { repairedAt } from "./typing/repaired.js";

/** Folds brackets, heredocs and comments. The line of a closing bracket stays visible. */
export const folding: Feature = {
  capabilities: { foldingRangeProvider: true },
  register(connection, workspace) {
    connection.onFoldingRanges(async ({ textDocument }) => {
      const document = await repairedAt(textDocument.uri, workspace);
      return document ? foldsIn(document) : null;
    });
  },
};

function foldsIn(document: Document): FoldingRange[] {
  const lineOf = (token: Token, side: "start" | "end" = "start"): number =>
    document.positionAt(token.range[side].byte).line;
  const folds = new Map<number, FoldingRange>();
  const open: Token[] = [];
  let comment: FoldingRange | undefined;
  let startsLine = true;
  for (const token of tokensIn(document.file.source, document.file.path)) {
    const { kind } = token;
    const opener = isCloser(token) ? open.pop() : undefined;
    if (opener && lineOf(token) - 1 > lineOf(opener))
      folds.set(lineOf(opener), { startLine: lineOf(opener), endLine: lineOf(token) - 1 });
    else if (closerOf[kind] !== undefined) open.push(token);
    if (startsLine && (kind === "comment" || kind === "lineComment")) {
      comment ??= { startLine: lineOf(token), endLine: 0, kind: FoldingRangeKind.Comment };
      comment.endLine = lineOf(token, kind === "comment" ? "end" : "start");
      if (comment.endLine > comment.startLine) folds.set(comment.startLine, comment);
    } else comment = undefined;
    startsLine = kind === "newline" || kind === "lineComment";
  }
  return [...folds.values()].sort((a, b) => a.startLine - b.startLine);
}
