import type { SourceRange } from "@landform/diagnostics";
import { formatRange } from "@landform/diagnostics";
import { TokenKind as T, type TokenKind } from "../scan/token.js";
import type { Attribute, Block, NativeBody } from "../syntax/body.js";
import { endOf, span } from "../syntax/span.js";
import { compact } from "./compact.js";
import type { Cursor } from "./cursor.js";
import { enter, leave } from "./nesting.js";
import { parseBlock } from "./parse-block.js";
import { parseExpressionAt } from "./parse-expression.js";
import { skipItem, skipPast } from "./recover.js";

const itemRequired = "Argument or block definition required";
const itemRequiredDetail = "Each line here starts an argument (NAME = VALUE) or a block (TYPE { ... }).";
const equalsHint = 'If this is an argument, add "=" after its name.';

/** Parse a body up to and including `end`, which is the brace that closes its block, or the end of the file. */
export function parseBody(cursor: Cursor, end: TokenKind): NativeBody {
  const start = cursor.range(cursor.previous());
  if (!enter(cursor)) return nativeBody([], [], start, endOf(start));
  const attributes = new Map<string, Attribute>();
  const blocks: Block[] = [];
  let endRange: SourceRange | undefined;
  while (endRange === undefined) {
    const kind = cursor.peek();
    if (kind === end) endRange = cursor.range(cursor.read());
    else if (kind === T.newline) cursor.read();
    else if (kind === T.identifier) parseItem(cursor, attributes, blocks);
    else {
      endRange = reportNoItem(cursor, start);
      skipPast(cursor, end);
    }
  }
  leave(cursor);
  return nativeBody(attributes, blocks, span(start, endRange), endOf(endRange));
}

function nativeBody(
  attributes: Iterable<readonly [string, Attribute]>,
  blocks: readonly Block[],
  range: SourceRange,
  endRange: SourceRange,
): NativeBody {
  return {
    kind: "native",
    attributes: attributes instanceof Map ? attributes : new Map(attributes),
    blocks: compact(blocks),
    range,
    endRange,
  };
}

/** Report the next token, which can't begin an item. Returns where it is. */
function reportNoItem(cursor: Cursor, bodyStart: SourceRange): SourceRange {
  const kind = cursor.peek();
  const range = cursor.range(cursor.read());
  switch (kind) {
    case T.openQuote:
      cursor.unexpected("Invalid argument name", "Remove the quotes around the argument's name.", range);
      break;
    case T.endOfFile:
      cursor.unexpected(
        "Unclosed configuration block",
        'This block\'s "{" has no matching "}". The brace may be missing from a block inside it.',
        bodyStart,
      );
      break;
    default:
      cursor.unexpected(itemRequired, itemRequiredDetail, range);
  }
  return range;
}

function parseItem(cursor: Cursor, attributes: Map<string, Attribute>, blocks: Block[]): void {
  const name = cursor.read();
  switch (cursor.peek()) {
    case T.equal: {
      const attribute = parseAttribute(cursor, name, "line");
      const existing = attributes.get(attribute.name);
      if (existing === undefined) attributes.set(attribute.name, attribute);
      else
        cursor.error(
          "Attribute redefined",
          `"${attribute.name}" is also set at ${formatRange(existing.nameRange)}. Remove one of the two.`,
          attribute.nameRange,
        );
      break;
    }
    case T.openQuote:
    case T.openBrace:
    case T.identifier:
      blocks.push(parseBlock(cursor, name));
      break;
    default:
      skipItem(cursor);
      cursor.error(itemRequired, `${itemRequiredDetail} ${equalsHint}`, cursor.range(name));
  }
}

/** Parse an attribute from its `=` on. On a `line` of its own it ends with a newline; in a one-line block, before `}`. */
function parseAttribute(cursor: Cursor, nameToken: number, place: "line" | "braces"): Attribute {
  cursor.read();
  const before = cursor.mark();
  const expression = parseExpressionAt(cursor);
  const last = cursor.previous();
  if (cursor.lostSince(before)) skipItem(cursor);
  else if (place === "line") readAttributeEnd(cursor, nameToken);
  return {
    name: cursor.tokens.text(nameToken),
    nameRange: cursor.range(nameToken),
    expression,
    range: cursor.rangeOver(nameToken, last),
  };
}

function readAttributeEnd(cursor: Cursor, nameToken: number): void {
  const kind = cursor.peek();
  if (kind === T.newline || kind === T.endOfFile) {
    cursor.read();
    return;
  }
  const found = cursor.next();
  const mustEnd = "The value ends before this point. Start a new line, or check for a missing operator or quote.";
  const range = cursor.range(found);
  const context = cursor.rangeOver(nameToken, found);
  if (kind === T.comma)
    cursor.unexpected(
      "Unexpected comma after argument",
      "Remove the comma, and put each argument on its own line.",
      range,
      context,
    );
  else cursor.unexpected("Missing newline after argument", mustEnd, range, context);
  skipItem(cursor);
}

/** Parse what stands between the braces of a one-line block; undefined, after a report, if it is no attribute. */
export function parseSingleAttribute(cursor: Cursor): NativeBody | undefined {
  const isName = cursor.peek() === T.identifier;
  const name = cursor.read();
  if (!isName) {
    skipItem(cursor);
    cursor.error(itemRequired, itemRequiredDetail, cursor.range(name));
    return undefined;
  }
  const next = cursor.next();
  switch (cursor.peek()) {
    case T.equal: {
      const attribute = parseAttribute(cursor, name, "braces");
      return nativeBody([[attribute.name, attribute]], [], attribute.range, endOf(attribute.range));
    }
    case T.openQuote:
    case T.openBrace:
    case T.identifier:
      skipItem(cursor);
      cursor.error(
        "Argument definition required",
        `Add "=" after "${cursor.tokens.text(name)}" if it is an argument. If it is a nested block, move it to its own line.`,
        cursor.rangeOver(name, next),
      );
      return undefined;
    default:
      skipItem(cursor);
      cursor.error(itemRequired, `${itemRequiredDetail} ${equalsHint}`, cursor.range(name));
      return undefined;
  }
}
