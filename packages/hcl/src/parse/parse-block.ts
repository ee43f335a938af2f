import type { SourceRange } from "@landform/diagnostics";
import { TokenKind as T } from "../scan/token.js";
import type { Block, NativeBody } from "../syntax/body.js";
import { span } from "../syntax/span.js";
import { compact } from "./compact.js";
import type { Cursor } from "./cursor.js";
import { parseBody, parseSingleAttribute } from "./parse-body.js";
import { parseLabel } from "./parse-label.js";
import { skipItem, skipPast } from "./recover.js";

/** Parse a block whose type was just read. */
export function parseBlock(cursor: Cursor, typeToken: number): Block {
  const labels: string[] = [];
  const labelRanges: SourceRange[] = [];
  for (;;) {
    switch (cursor.peek()) {
      case T.identifier: {
        const token = cursor.read();
        labels.push(cursor.tokens.text(token));
        labelRanges.push(cursor.range(token));
        continue;
      }
      case T.openQuote: {
        const label = parseLabel(cursor);
        labels.push(label.text);
        labelRanges.push(label.range);
        continue;
      }
    }
    break;
  }
  const typeRange = cursor.range(typeToken);
  const lastRange = labelRanges.at(-1) ?? typeRange;
  const { body, openBraceRange, closeBraceRange } = parseContent(cursor, typeToken);
  return {
    type: cursor.tokens.text(typeToken),
    typeRange,
    labels: compact(labels),
    labelRanges: compact(labelRanges),
    headerRange: span(typeRange, lastRange),
    body,
    openBraceRange,
    closeBraceRange,
  };
}

type Content = Pick<Block, "body" | "openBraceRange" | "closeBraceRange">;

/** The braces and what they hold. Where there are none, the type stands for all of it. */
function parseContent(cursor: Cursor, typeToken: number): Content {
  if (cursor.peek() !== T.openBrace) {
    reportMissingBrace(cursor, typeToken);
    skipItem(cursor);
    const typeRange = cursor.range(typeToken);
    const body = emptyBody(typeRange, typeRange);
    return { body, openBraceRange: typeRange, closeBraceRange: typeRange };
  }
  const openBrace = cursor.read();
  const openBraceRange = cursor.range(openBrace);
  const body = parseBraces(cursor, typeToken, openBrace);
  const closeBraceRange = cursor.range(cursor.previous());
  readBlockEnd(cursor, typeToken);
  return {
    body: body ?? emptyBody(span(openBraceRange, closeBraceRange), closeBraceRange),
    openBraceRange,
    closeBraceRange,
  };
}

function emptyBody(range: SourceRange, endRange: SourceRange): NativeBody {
  return { kind: "native", attributes: new Map(), blocks: compact([]), range, endRange };
}

function reportMissingBrace(cursor: Cursor, typeToken: number): void {
  const kind = cursor.peek();
  const found = cursor.next();
  const report = (detail: string): void =>
    cursor.error("Invalid block definition", detail, cursor.range(found), cursor.rangeOver(typeToken, found));
  if (kind === T.equal)
    report('A block takes no "=" after its labels. Remove it, or remove the labels to set an argument.');
  else if (kind === T.newline) report('The block\'s "{" is missing. Put it at the end of this line.');
  else if (!cursor.recovering) report('A block\'s type is followed by its labels in quotes, then by "{".');
}

/** The body behind the opening brace, up to the closing one. Undefined, after a report, if there is none to speak of. */
function parseBraces(cursor: Cursor, typeToken: number, openBrace: number): NativeBody | undefined {
  switch (cursor.peek()) {
    case T.newline:
    case T.endOfFile:
    case T.closeBrace:
      return parseBody(cursor, T.closeBrace);
  }
  const mark = cursor.mark();
  const body = parseSingleAttribute(cursor);
  if (cursor.peek() === T.closeBrace) cursor.read();
  else {
    // What is wrong with the block comes before what is wrong in it.
    const inner = cursor.diagnostics.splice(mark);
    reportSingleAttributeEnd(cursor, typeToken, openBrace);
    cursor.diagnostics.push(...inner);
    skipPast(cursor, T.closeBrace);
  }
  return body;
}

function reportSingleAttributeEnd(cursor: Cursor, typeToken: number, openBrace: number): void {
  const found = cursor.range(cursor.next());
  const invalid = "Invalid single-argument block definition";
  switch (cursor.peek()) {
    case T.comma:
      cursor.error(
        invalid,
        "A block on one line holds one argument. Put each argument on its own line, without commas.",
        found,
      );
      break;
    case T.newline:
      cursor.error(
        invalid,
        'This block starts on one line but does not end there. Add a line break after its "{".',
        found,
      );
      break;
    case T.endOfFile:
      cursor.unexpected(
        "Unclosed configuration block",
        'This block\'s "{" has no matching "}". The brace may be missing from a block inside it.',
        cursor.range(openBrace),
        cursor.rangeOver(typeToken, openBrace),
      );
      break;
    default:
      cursor.unexpected(invalid, 'Close the block with "}" here, or put each argument on its own line.', found);
  }
}

function readBlockEnd(cursor: Cursor, typeToken: number): void {
  const kind = cursor.peek();
  if (kind === T.newline || kind === T.endOfFile) {
    cursor.read();
    return;
  }
  const found = cursor.next();
  cursor.unexpected(
    "Missing newline after block definition",
    'Start a new line after the block\'s "}".',
    cursor.range(found),
    cursor.rangeOver(typeToken, found),
  );
  skipItem(cursor);
}
