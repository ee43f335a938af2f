import { quoted } from "@landform/diagnostics";
import { TokenKind as T } from "../scan/token.js";
import { didYouMean } from "../suggestions.js";
import type { Cursor } from "./cursor.js";
import { parseExpressionAt } from "./parse-expression.js";
import type { ForPart, TemplatePart } from "./template-part.js";

interface Directive {
  readonly keyword: string;
  readonly part: TemplatePart;
}

/** Parse a `%{` sequence up to its closing brace; undefined, after a report, if it makes no sense. */
export function parseDirective(cursor: Cursor, opener: number): Directive | undefined {
  const token = cursor.next();
  if (cursor.peek() !== T.identifier) {
    cursor.unexpected(
      "Invalid template directive",
      '"%{" starts a directive: if, else, endif, for or endfor. For the literal text, write "%%{".',
      cursor.range(token),
      cursor.rangeOver(opener, token),
    );
    return undefined;
  }
  cursor.read();
  const keyword = cursor.tokens.text(token);
  switch (keyword) {
    case "if": {
      const condition = parseExpressionAt(cursor);
      return { keyword, part: { kind: "if", condition, range: cursor.rangeOver(opener, cursor.next()) } };
    }
    case "else":
    case "endif":
    case "endfor":
      return { keyword, part: { kind: keyword, range: cursor.rangeOver(opener, cursor.next()) } };
    case "for": {
      const part = parseForDirective(cursor, opener);
      return part === undefined ? undefined : { keyword, part };
    }
    default:
      cursor.unexpected(
        "Invalid template control keyword",
        `There is no directive ${quoted(keyword)}.${didYouMean(keyword, keywords) || ' For the literal text "%{", write "%%{".'}`,
        cursor.range(token),
        cursor.rangeOver(opener, token),
      );
      return undefined;
  }
}

const keywords = ["if", "for", "else", "endif", "endfor"];

function parseForDirective(cursor: Cursor, opener: number): ForPart | undefined {
  const refuse = (detail: string): undefined => {
    cursor.unexpected("Invalid 'for' directive", detail, cursor.range(cursor.next()));
  };
  if (cursor.peek() !== T.identifier) return refuse("Name the loop variable, as in %{ for x in list }.");
  let valueName = cursor.tokens.text(cursor.read());
  let keyName: string | undefined;
  if (cursor.peek() === T.comma) {
    cursor.read();
    if (cursor.peek() !== T.identifier)
      return refuse("Name a second variable after the comma, as in %{ for k, v in map }.");
    keyName = valueName;
    valueName = cursor.tokens.text(cursor.read());
  }
  if (!cursor.isKeyword("in")) return refuse('Add "in" after the loop variables, as in %{ for x in list }.');
  cursor.read();
  const collection = parseExpressionAt(cursor);
  return { kind: "for", keyName, valueName, collection, range: cursor.rangeOver(opener, cursor.next()) };
}
