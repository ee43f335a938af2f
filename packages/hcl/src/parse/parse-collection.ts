import { TokenKind as T } from "../scan/token.js";
import type { Expression, ObjectItem, ObjectKey } from "../syntax/expression.js";
import { compact } from "./compact.js";
import type { Cursor } from "./cursor.js";
import { parseExpressionAt } from "./parse-expression.js";
import { parseFor } from "./parse-for.js";
import { skipPast } from "./recover.js";

/** Parse `[…]`: a tuple, or a `for` expression that makes one. */
export function parseTuple(cursor: Cursor): Expression {
  const open = cursor.read();
  const newlines = cursor.countNewlines(false);
  const expression = cursor.isKeyword("for") ? parseFor(cursor, open, T.closeBracket) : parseElements(cursor, open);
  cursor.countNewlines(newlines);
  return expression;
}

function parseElements(cursor: Cursor, open: number): Expression {
  const elements: Expression[] = [];
  const end = (close: number): Expression => ({
    kind: "tuple",
    elements: compact(elements),
    openRange: cursor.range(open),
    range: cursor.rangeOver(open, close),
  });
  for (;;) {
    if (cursor.peek() === T.closeBracket) return end(cursor.read());
    const before = cursor.mark();
    elements.push(parseExpressionAt(cursor));
    if (cursor.lostSince(before)) return end(skipPast(cursor, T.closeBracket));
    if (cursor.peek() === T.closeBracket) return end(cursor.read());
    if (cursor.peek() !== T.comma) {
      reportMissingComma(cursor, open);
      return end(skipPast(cursor, T.closeBracket));
    }
    cursor.read();
  }
}

function reportMissingComma(cursor: Cursor, open: number): void {
  const found = cursor.next();
  if (cursor.peek() === T.endOfFile)
    cursor.unexpected("Unterminated tuple constructor expression", 'This "[" has no matching "]".', cursor.range(open));
  else
    cursor.unexpected(
      "Missing item separator",
      'Add a comma before the next element, or "]" to end the list.',
      cursor.range(found),
      cursor.rangeOver(open, found),
    );
}

/** Parse `{…}` in an expression: an object, or a `for` expression that makes one. */
export function parseObject(cursor: Cursor): Expression {
  const open = cursor.read();
  // Newlines count inside an object, but not before a `for` nor anywhere in it.
  const newlines = cursor.countNewlines(false);
  let expression: Expression;
  if (cursor.isKeyword("for")) expression = parseFor(cursor, open, T.closeBrace);
  else {
    cursor.countNewlines(true);
    expression = parseItems(cursor, open);
  }
  cursor.countNewlines(newlines);
  return expression;
}

function parseItems(cursor: Cursor, open: number): Expression {
  const items: ObjectItem[] = [];
  const end = (close: number): Expression => ({
    kind: "object",
    items: compact(items),
    openRange: cursor.range(open),
    range: cursor.rangeOver(open, close),
  });
  for (;;) {
    if (cursor.peek() === T.newline) {
      cursor.read();
      continue;
    }
    if (cursor.peek() === T.closeBrace) return end(cursor.read());
    const key = parseKey(cursor, open);
    if (key === undefined) return end(skipPast(cursor, T.closeBrace));
    const before = cursor.mark();
    const value = parseExpressionAt(cursor);
    const isLost = cursor.lostSince(before);
    if (!isLost || value.kind === "invalid") items.push({ key, value });
    if (isLost) return end(skipPast(cursor, T.closeBrace));
    if (cursor.peek() === T.closeBrace) return end(cursor.read());
    if (cursor.peek() !== T.comma && cursor.peek() !== T.newline) {
      reportMissingItemEnd(cursor, open);
      return end(skipPast(cursor, T.closeBrace));
    }
    cursor.read();
  }
}

/** Parse a key and the `=` or `:` behind it; undefined, after a report, if the rest of the object can't be understood. */
function parseKey(cursor: Cursor, open: number): ObjectKey | undefined {
  const inParentheses = cursor.peek() === T.openParen;
  const before = cursor.mark();
  const expression = parseExpressionAt(cursor);
  if (cursor.lostSince(before)) return undefined;
  if (cursor.peek() !== T.equal && cursor.peek() !== T.colon) {
    reportMissingValue(cursor, open);
    return undefined;
  }
  cursor.read();
  const literalName = inParentheses ? undefined : bareName(expression);
  const { range } = expression;
  return literalName === undefined ? { expression, range } : { expression, range, literalName };
}

/** The name that `expression` is as written. As a key, `true`, `false` and `null` are only names too. */
function bareName(expression: Expression): string | undefined {
  if (expression.kind === "traversal")
    return expression.traversal.steps.length === 0 ? expression.traversal.root : undefined;
  if (expression.kind !== "literal") return undefined;
  const { value } = expression;
  if (value.kind === "null") return "null";
  return value.kind === "known" && typeof value.raw === "boolean" ? String(value.raw) : undefined;
}

function reportMissingValue(cursor: Cursor, open: number): void {
  const kind = cursor.peek();
  if (kind === T.endOfFile) {
    reportUnterminated(cursor, open);
    return;
  }
  const found = cursor.next();
  const noSeparator = 'Add "=" between the key and its value.';
  const quotesHint = "A key with spaces or dots needs quotes.";
  const [summary, detail] =
    kind === T.newline || kind === T.comma
      ? ["Missing attribute value", "This key has no value. Write KEY = VALUE."]
      : ["Missing key/value separator", kind === T.identifier ? `${noSeparator} ${quotesHint}` : noSeparator];
  cursor.unexpected(summary, detail, cursor.range(found), cursor.rangeOver(open, found));
}

function reportMissingItemEnd(cursor: Cursor, open: number): void {
  if (cursor.peek() === T.endOfFile) {
    reportUnterminated(cursor, open);
    return;
  }
  const found = cursor.next();
  cursor.unexpected(
    "Missing attribute separator",
    'Add a comma or a line break before the next key, or "}" to end the object.',
    cursor.range(found),
    cursor.rangeOver(open, found),
  );
}

function reportUnterminated(cursor: Cursor, open: number): void {
  cursor.unexpected(
    "Unterminated object constructor expression",
    'This object\'s "{" has no matching "}".',
    cursor.range(open),
  );
}
