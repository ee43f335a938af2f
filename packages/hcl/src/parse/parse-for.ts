import type { SourceRange } from "@landform/diagnostics";
import { TokenKind as T, type TokenKind } from "../scan/token.js";
import type { Expression } from "../syntax/expression.js";
import type { Cursor } from "./cursor.js";
import { invalidExpression, parseExpressionAt } from "./parse-expression.js";
import { skipPast } from "./recover.js";

const summary = "Invalid 'for' expression";

/** Parse a `for` expression from its keyword on. Newlines do not count. */
export function parseFor(cursor: Cursor, open: number, closer: TokenKind): Expression {
  cursor.read();
  const lost = (): Expression => invalidExpression(cursor.rangeOver(open, skipPast(cursor, closer)));
  const refuse = (detail: string): Expression => {
    reportHere(cursor, open, detail);
    return lost();
  };

  if (cursor.peek() !== T.identifier) return refuse("Name the loop variable, as in [for x in list : x].");
  let valueName = cursor.tokens.text(cursor.read());
  let keyName: string | undefined;
  if (cursor.peek() === T.comma) {
    cursor.read();
    if (cursor.peek() !== T.identifier)
      return refuse("Name a second variable after the comma, as in [for k, v in map : v].");
    keyName = valueName;
    valueName = cursor.tokens.text(cursor.read());
  }
  if (!cursor.isKeyword("in")) return refuse('Add "in" after the loop variables, as in [for x in list : x].');
  cursor.read();

  const before = cursor.mark();
  const collection = parseExpressionAt(cursor);
  if (cursor.lostSince(before)) return lost();
  if (cursor.peek() !== T.colon)
    return refuse('Add ":" and the result after the collection, as in [for x in list : x].');
  cursor.read();

  const result = parseResult(cursor);
  if (result === undefined) return lost();
  const close = readEnd(cursor, open, closer);
  const range = cursor.rangeOver(open, close);
  checkResult(cursor, result, closer === T.closeBrace, range);
  const { key, value, condition, ellipsis } = result;
  return {
    kind: "for",
    ...(keyName === undefined ? {} : { keyName }),
    valueName,
    collection,
    ...(key === undefined ? {} : { key }),
    value,
    ...(condition === undefined ? {} : { condition }),
    grouping: ellipsis !== undefined,
    openRange: cursor.range(open),
    closeRange: cursor.range(close),
    range,
  };
}

function reportHere(cursor: Cursor, open: number, detail: string): void {
  const found = cursor.next();
  cursor.unexpected(summary, detail, cursor.range(found), cursor.rangeOver(open, found));
}

interface Result {
  readonly key: Expression | undefined;
  readonly value: Expression;
  readonly condition: Expression | undefined;
  /** The token of the `...`. */
  readonly ellipsis: number | undefined;
}

/** What stands behind the colon; undefined if the parser lost its place in it. */
function parseResult(cursor: Cursor): Result | undefined {
  const before = cursor.mark();
  let value = parseExpressionAt(cursor);
  let key: Expression | undefined;
  if (cursor.peek() === T.fatArrow) {
    cursor.read();
    key = value;
    value = parseExpressionAt(cursor);
  }
  if (cursor.lostSince(before)) return undefined;
  const ellipsis = cursor.peek() === T.ellipsis ? cursor.read() : undefined;
  if (!cursor.isKeyword("if")) return { key, value, condition: undefined, ellipsis };
  cursor.read();
  const beforeCondition = cursor.mark();
  const condition = parseExpressionAt(cursor);
  return cursor.lostSince(beforeCondition) ? undefined : { key, value, condition, ellipsis };
}

function readEnd(cursor: Cursor, open: number, closer: TokenKind): number {
  if (cursor.peek() === closer) return cursor.read();
  reportHere(cursor, open, 'Only an "if" condition or the closing bracket can follow the result.');
  return skipPast(cursor, closer);
}

function checkResult(cursor: Cursor, result: Result, makesObject: boolean, context: SourceRange): void {
  const { key, value, ellipsis } = result;
  if (makesObject) {
    if (key === undefined)
      cursor.error(
        summary,
        "Braces build an object, which needs KEY => VALUE. For a list, use [ ].",
        value.range,
        context,
      );
    return;
  }
  if (key !== undefined)
    cursor.error(summary, "Brackets build a list, which has no keys. For KEY => VALUE, use { }.", key.range, context);
  if (ellipsis !== undefined)
    cursor.error(
      summary,
      '"..." groups values by key, so it needs { for ... : KEY => VALUE... }.',
      cursor.range(ellipsis),
      context,
    );
}
