import type { SourceRange } from "@landform/diagnostics";
import { TokenKind as T } from "../scan/token.js";
import type { Cursor } from "./cursor.js";
import { literalTextOf } from "./literal-text.js";
import { skipPast } from "./recover.js";

export interface Label {
  readonly text: string;
  /** With the quotes. */
  readonly range: SourceRange;
}

/** Parse a quoted string that may hold no template sequences; the next token is its opening quote. */
export function parseLabel(cursor: Cursor): Label {
  const open = cursor.read();
  let text = "";
  for (;;) {
    const kind = cursor.peek();
    const token = cursor.read();
    switch (kind) {
      case T.quotedText:
        text += literalTextOf(cursor, token);
        break;
      case T.closeQuote:
        return { text, range: cursor.rangeOver(open, token) };
      case T.interpolation:
      case T.directive: {
        const sign = kind === T.interpolation ? "$" : "%";
        reportInvalid(
          cursor,
          open,
          token,
          `This string is not evaluated, so it cannot use ${sign}{...}. For the literal text, write ${sign}${sign}{.`,
        );
        // Whoever reads the label in spite of the error shall see that something stood here.
        text += `${sign}{ ... }`;
        skipPast(cursor, T.templateEnd);
        break;
      }
      case T.endOfFile:
        cursor.error(
          "Unterminated string literal",
          "The file ends inside this string. Add the closing quote.",
          cursor.range(token),
          cursor.rangeOver(open, token),
        );
        return { text, range: cursor.rangeOver(open, token) };
      default:
        reportInvalid(cursor, open, token, "Only plain text can be in this string. Check its closing quote.");
        skipPast(cursor, T.closeQuote);
        return { text, range: cursor.rangeOver(open, token) };
    }
  }
}

function reportInvalid(cursor: Cursor, open: number, token: number, detail: string): void {
  cursor.error("Invalid string literal", detail, cursor.range(token), cursor.rangeOver(open, token));
}
