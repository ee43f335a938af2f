// Splits a file into its top-level blocks by matching braces, which is many times faster than parsing it.

/** The offsets of a block's first character, and of the one after its closing brace. */
export type BlockRange = readonly [start: number, end: number];

const failed = -1;
const deepestTemplate = 50;

const spacesAndComments = /(?:\s+|(?:#|\/\/)[^\n]*|\/\*.*?\*\/){0,1000}/sy;
/** A block's type and labels, up to its opening brace. */
const blockHeader = /[A-Za-z_][\w-]*(?:[ \t]*"[^"\\$%\n]*"|[ \t]+[\w-]+)*[ \t]*\{/y;
/** Code without braces, comments and heredocs, in which no string has an escape or a template. */
const plainCode = /(?:[^"{}#/<]+|"[^"\\$%\n]*"){0,1000}/y;
const plainText = /[^"\\$%\n]*/y;
const heredocStart = /<<-?([\w-]+)\r?\n/y;

/**
 * The top-level blocks of a file in native syntax that start with a match of the global expression `wanted`. Undefined if
 * the file is anything but a series of blocks, so that only the parser can tell what it has. After the last match, it is
 * enough that the file has as many closing braces as opening ones.
 */
export function topLevelBlocks(text: string, wanted: RegExp): readonly BlockRange[] | undefined {
  const isUtf16OrHasLoneCarriageReturn = /\0|\r(?!\n)/.test(text);
  if (isUtf16OrHasLoneCarriageReturn) return undefined;
  const matches = Array.from(text.matchAll(wanted), ({ index }) => index);
  const isBalanced = countOf("{", text) === countOf("}", text);
  const lastStart = isBalanced ? (matches.at(-1) ?? -1) : text.length - 1;
  const wantedStarts = new Set(matches);
  const blocks: BlockRange[] = [];
  let start = endOfMatch(spacesAndComments, text, 0);
  while (start <= lastStart) {
    const body = endOfMatch(blockHeader, text, start);
    const end = body === failed ? failed : endOfBraces(text, body, 0);
    if (end === failed) return undefined;
    if (wantedStarts.has(start)) blocks.push([start, end]);
    start = endOfMatch(spacesAndComments, text, end);
  }
  return blocks;
}

function countOf(character: string, text: string): number {
  let count = 0;
  for (let at = text.indexOf(character); at >= 0; at = text.indexOf(character, at + 1)) count++;
  return count;
}

function endOfMatch(sticky: RegExp, text: string, start: number): number {
  sticky.lastIndex = start;
  return sticky.test(text) ? sticky.lastIndex : failed;
}

/** The offset after the brace that closes the one before `start`. `nesting` counts the strings around it. */
function endOfBraces(text: string, start: number, nesting: number): number {
  let open = 1;
  let at = start;
  while (open > 0 && at !== failed) {
    at = endOfMatch(plainCode, text, at);
    if (text[at] === "{") open++;
    if (text[at] === "}") open--;
    at = endOfToken(text, at, nesting);
  }
  return at;
}

/** The offset after the string, comment, heredoc or single character at `start`. */
function endOfToken(text: string, start: number, nesting: number): number {
  switch (text[start]) {
    case undefined:
      return failed;
    case '"':
      return endOfString(text, start + 1, nesting + 1);
    case "#":
    case "/":
      return Math.max(endOfMatch(spacesAndComments, text, start), start + 1);
    case "<":
      return endOfHeredoc(text, start) ?? start + 1;
    default:
      return start + 1;
  }
}

/** The offset after the quote that closes the one before `start`. */
function endOfString(text: string, start: number, nesting: number): number {
  let at = nesting > deepestTemplate ? failed : start;
  while (at !== failed) {
    at = endOfMatch(plainText, text, at);
    const character = text[at];
    if (character === '"') return at + 1;
    if (character === undefined || character === "\n") return failed;
    const isEscapedTemplate = text[at + 1] === character && text[at + 2] === "{";
    if (character === "\\") at += 2;
    else if (isEscapedTemplate) at += 3;
    else if (text[at + 1] === "{") at = endOfBraces(text, at + 2, nesting);
    else at += 1;
  }
  return failed;
}

/** The offset after the heredoc at `start`. Undefined if none starts there. */
function endOfHeredoc(text: string, start: number): number | undefined {
  heredocStart.lastIndex = start;
  const marker = heredocStart.exec(text)?.[1];
  if (marker === undefined) return undefined;
  const lastLine = new RegExp(`\\n[ \\t]*${marker}[ \\t]*\\r?\\n`, "g");
  lastLine.lastIndex = heredocStart.lastIndex - 1;
  return lastLine.test(text) ? lastLine.lastIndex : failed;
}
