import { type Token, tokensIn } from "@landform/hcl";

/** Text to insert before a byte. */
export interface Insertion {
  readonly byte: number;
  readonly text: string;
}

interface Open {
  readonly token: Token;
  /** Of the line on which the construct began. */
  readonly indent: number;
}

export const closerOf: Partial<Record<Token["kind"], Token["kind"]>> = {
  openBrace: "closeBrace",
  openBracket: "closeBracket",
  openParen: "closeParen",
  openQuote: "closeQuote",
  openHeredoc: "closeHeredoc",
  interpolation: "templateEnd",
  directive: "templateEnd",
};

export const isCloser = ({ kind }: Token): boolean => kind.startsWith("close") || kind === "templateEnd";

/**
 * The first insertion that keeps an unfinished construct from swallowing the text after it. A quote ends with its line,
 * and a bracket where the indentation returns. The parser recovers from other errors within their line.
 */
export function nextRepair(source: Uint8Array): Insertion | undefined {
  const tokens = tokensIn(source, "");
  const from = firstUnbalanced(tokens);
  return from === undefined ? unfinishedCall(tokens) : missingCloser(tokens.slice(from), source);
}

/** The outermost opener around the first mismatch. Text before it may have any indentation. */
function firstUnbalanced(tokens: readonly Token[]): number | undefined {
  const open: { index: number; closer: Token["kind"] }[] = [];
  for (const [index, token] of tokens.entries()) {
    const closer = closerOf[token.kind];
    if (closer !== undefined) open.push({ index, closer });
    else if (token.kind === open.at(-1)?.closer) open.pop();
    else if (isCloser(token) || token.kind === "quotedNewline") return open[0]?.index ?? index;
  }
  return open[0]?.index;
}

function missingCloser(tokens: readonly Token[], source: Uint8Array): Insertion | undefined {
  const open: Open[] = [];
  let indent = 0;
  let lineEnd = 0;
  let startsLine = true;
  for (const token of tokens) {
    const { kind, text, range } = token;
    const { byte } = range.start;
    if (kind === "newline" || kind === "lineComment") {
      if (kind === "newline" || !startsLine) lineEnd = byte;
      startsLine = true;
      continue;
    }
    const top = open.at(-1);
    const closesTop = top !== undefined && closerOf[top.token.kind] === kind;
    if (kind === "quotedNewline") return { byte, text: '"' };
    if (kind === "endOfFile") return top && closing(top, byte, source);
    if (top?.token.kind === "openHeredoc" || startsLine) indent = indentAt(source, byte);
    if (kind === "comment") continue;
    if (startsLine && top && (indent < top.indent || (indent === top.indent && !closesTop)))
      return closing(top, lineEnd, source);
    startsLine = false;
    if (closerOf[kind] !== undefined) open.push({ token, indent });
    // `fmt` indents a line such as `] : [` more than the bracket that later closes it.
    else if (closesTop) indent = Math.min(indent, open.pop()?.indent ?? 0);
    else if (isCloser(token)) {
      const isExpected = open.some((each) => closerOf[each.token.kind] === kind || text === "}");
      return top && isExpected ? closing(top, byte, source) : { byte, text: "#" };
    }
  }
  return undefined;
}

function closing({ token, indent }: Open, byte: number, source: Uint8Array): Insertion {
  const margin = " ".repeat(indent);
  switch (token.kind) {
    case "openHeredoc":
      return { byte: heredocEnd(source, token.range.end.byte), text: `\n${token.text.replace(/^<<-?/, "")}` };
    case "openBrace":
      return { byte, text: `\n${margin}}` };
    case "openBracket":
      return { byte, text: `\n${margin}]` };
    case "openParen":
      return { byte, text: `\n${margin})` };
    default:
      return { byte, text: token.kind === "openQuote" ? '"' : "}" };
  }
}

const [tab, lineFeed, space, closeBrace] = [0x09, 0x0a, 0x20, 0x7d];

/** A heredoc without its marker ends before the next `}` in the first column. */
function heredocEnd(source: Uint8Array, start: number): number {
  const end = source.findIndex((each, at) => at >= start - 1 && each === lineFeed && source[at + 1] === closeBrace);
  return end < 0 ? source.length : end;
}

function indentAt(source: Uint8Array, byte: number): number {
  const start = byte === 0 ? 0 : source.lastIndexOf(lineFeed, byte - 1) + 1;
  let end = start;
  while (source[end] === space || source[end] === tab) end++;
  return end - start;
}

/** After `provider::aws::`, the parser skips to the next parenthesis in the file. */
function unfinishedCall(tokens: readonly Token[]): Insertion | undefined {
  for (const [index, { kind, range }] of tokens.entries()) {
    if (kind !== "doubleColon") continue;
    const [name, next] = tokens.slice(index + 1, index + 3);
    if (name?.kind !== "identifier") return { byte: range.end.byte, text: "_()" };
    if (next?.kind !== "doubleColon" && next?.kind !== "openParen") return { byte: name.range.end.byte, text: "()" };
  }
  return undefined;
}
