import type { SourceRange } from "@landform/diagnostics";
import { TokenKind as T } from "../scan/token.js";
import { TokenRange } from "../scan/token-range.js";
import type { Body } from "../syntax/body.js";

export interface Comment {
  /** With its markers. A comment that starts with `#` or `//` includes its line end. */
  readonly text: string;
  readonly range: SourceRange;
}

/** The comments of the file whose body this is, in order. JSON syntax has none. */
export function commentsIn({ range }: Body): readonly Comment[] {
  if (!(range instanceof TokenRange)) return [];
  const { tokens } = range;
  const comments: Comment[] = [];
  for (let index = 0; index < tokens.count; index++)
    if (tokens.kind(index) === T.comment || tokens.kind(index) === T.lineComment)
      comments.push({ text: tokens.text(index), range: tokens.range(index) });
  return comments;
}
