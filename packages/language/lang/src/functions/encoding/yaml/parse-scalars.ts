import type { Cursor } from "./cursor.js";

// In these patterns "." matches all but YAML's line breaks, and with the "m" flag "^" and "$" match at them.
const blockWord = /(?:[^ \t\n\u2028\u2029:]|:(?=[^ \t\n\u2028\u2029]))+/y;
const flowWord = /(?:[^ \t\n\u2028\u2029:,?[\]{}]|:(?=[^ \t\n\u2028\u2029]))+/y;
const whiteSpace = /[ \t\n\u2028\u2029]*/y;

export const tabProblem = "a tab cannot indent YAML; use spaces";

/** Parse an unquoted scalar and the white space after it. In a block, its lines are indented further than `parentIndent`. */
export function parsePlain(cursor: Cursor, parentIndent: number, inFlow: boolean): string {
  let text = "";
  let gap = "";
  do {
    const word = cursor.take(inFlow ? flowWord : blockWord);
    if (word === undefined) break;
    text += gap === "" ? word[0] : fold(gap) + word[0];
    gap = cursor.skip(whiteSpace);
    for (const tab of gap.includes("\t") ? gap.matchAll(/[\n\u2028\u2029]( *)\t/g) : []) {
      if ((tab[1] ?? "").length <= parentIndent) cursor.fail(tabProblem, cursor.offset - gap.length + tab.index + 1);
    }
  } while (gap !== "" && cursor.next !== "#" && !cursor.atDocumentMarker && (inFlow || cursor.column > parentIndent));
  return text;
}

/** Line folding (YAML 1.1, 4.2.6): one LF becomes a space, the first of several is dropped, and blanks around them go. */
function fold(gap: string): string {
  const breaks = gap.replace(/[ \t]+/g, "");
  if (breaks === "") return gap;
  return breaks === "\n" ? " " : breaks.replace(/^\n/, "");
}

const singleQuoted = /'([^']*(?:''[^']*)*)'(?!')/y;
const doubleQuoted = /"([^"\\]*(?:\\.[^"\\]*)*)"/sy;
const singleQuotedSpecial = /''|[ \t\n\u2028\u2029]+/g;
const doubleQuotedSpecial =
  /\\(?:[\n\u2028\u2029][ \t\n\u2028\u2029]*|x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|.)|[ \t\n\u2028\u2029]+/g;

/** Each escape letter, and at the same index the character that it stands for. */
export const escapeLetters = "0abtnvfre\"\\NLP_' \t";
export const escapedCharacters = "\0\x07\b\t\n\v\f\r\x1b\"\\\x85\u2028\u2029\xa0' \t";

/** Parse a scalar in single or double quotes. */
export function parseQuoted(cursor: Cursor): string {
  const { offset } = cursor;
  const isSingle = cursor.next === "'";
  const body = cursor.take(isSingle ? singleQuoted : doubleQuoted)?.[1];
  if (body === undefined || /[\n\u2028\u2029](?:---|\.\.\.)[ \t\n\u2028\u2029]/.test(body)) {
    cursor.fail("this string has no closing quote", offset);
    return "";
  }
  return body.replace(isSingle ? singleQuotedSpecial : doubleQuotedSpecial, (special, at: number) => {
    if (special === "''") return "'";
    if (!special.startsWith("\\")) return fold(special);
    const character = unescaped(special.slice(1));
    if (character === undefined) cursor.fail(`${special} is not a valid escape sequence`, offset + 1 + at);
    return character ?? "";
  });
}

function unescaped(sequence: string): string | undefined {
  if (/^[\n\u2028\u2029]/.test(sequence)) return sequence.slice(1).replace(/[ \t]+/g, "");
  if (sequence.length === 1) return escapedCharacters[escapeLetters.indexOf(sequence)];
  const code = Number.parseInt(sequence.slice(1), 16);
  return code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff) ? undefined : String.fromCodePoint(code);
}

const blockHeader = /[|>](?:[+-][1-9]?|[1-9][+-]?)?(?=[ \t]*(?:#.*)?$)/my;
const restOfLine = /.*/y;
const lineBreak = /[\n\u2028\u2029]/y;
const leadingSpace = /[ \n\u2028\u2029]*/y;
/** A line of text and the breaks up to the next one, where neither starts with a blank. */
const foldableLine = /^([^ \t\n\u2028\u2029].*)\n([\n\u2028\u2029]*)(?=[^ \t\n\u2028\u2029])/gm;

/** Parse a literal (`|`) or folded (`>`) scalar in a collection that starts at column `parentIndent`. */
export function parseBlockScalar(cursor: Cursor, parentIndent: number): string {
  const header = cursor.take(blockHeader)?.[0] ?? "";
  if (header === "") cursor.fail('only "+", "-", a digit from 1 to 9 and a comment may follow "|" or ">" on its line');
  cursor.take(restOfLine);
  cursor.skip(lineBreak);
  const digit = /\d/.exec(header)?.[0];
  const indent = digit === undefined ? detectIndent(cursor, parentIndent) : Math.max(parentIndent, 0) + Number(digit);
  const indentation = new RegExp(` {0,${indent}}`, "y");
  let content = "";
  let breaks = "";
  while (cursor.next !== "") {
    cursor.skip(indentation);
    if (cursor.peek(lineBreak) === undefined) {
      if (cursor.column < indent && cursor.next === "\t") cursor.fail(tabProblem);
      if (cursor.column < indent || cursor.next === "") break;
      content += breaks + cursor.skip(restOfLine);
      breaks = "";
    }
    breaks += cursor.skip(lineBreak);
  }
  const kept = header.includes("+") ? breaks : header.includes("-") || content === "" ? "" : breaks.charAt(0);
  if (header.startsWith("|")) return content + kept;
  return content.replace(foldableLine, (_, line: string, empty: string) => line + (empty || " ")) + kept;
}

/** The indentation of the first line of text, or of a longer empty line before it. */
function detectIndent(cursor: Cursor, parentIndent: number): number {
  const leading = cursor.peek(leadingSpace)?.[0] ?? "";
  const end = cursor.offset + leading.length;
  if (cursor.source[end] === "\t") cursor.fail(tabProblem, end);
  return leading
    .split(/[^ ]/)
    .reduce((widest, spaces) => Math.max(widest, spaces.length), Math.max(parentIndent + 1, 1));
}
