import { type Expression, parseExpression, type Token, tokensIn } from "@landform/hcl";
import type { Document } from "../workspace/document.js";

/** A body, bracket or string that is open at the cursor. */
export interface Frame {
  readonly kind: "body" | "object" | "tuple" | "index" | "call" | "parentheses" | "string" | "template";
  /** The tokens of the current argument, entry or element. Of a nested frame it has only the opener and the closer. */
  item: Token[];
  commas: number;
  /** The function's name, in a call. */
  readonly callee: string;
  /** The open `%{ for }` directives of a string. */
  readonly directives: (readonly Token[])[];
  /** The first token of each argument, block or entry, also after the cursor. */
  readonly written: Token[];
}

/** What surrounds a position. It is read from tokens, so the expression there need not be complete. */
export interface Cursor {
  /** Outermost first, as they are before the word. */
  readonly frames: readonly Frame[];
  /** The name at the cursor with its `::` parts, or the text of the string there. It may be empty. */
  readonly word: string;
  readonly start: number;
  readonly end: number;
  /** The token after the word. */
  readonly next: Token | undefined;
}

/** Undefined in a comment, and in JSON syntax. */
export function cursorAt(document: Document, byte: number): Cursor | undefined {
  const tokens = tokensIn(document.file.body);
  // A closer that is not typed yet is an empty token, which comes after the cursor.
  let first = tokens.findIndex(({ range }) => range.end.byte > byte || range.start.byte === byte);
  if (first < 0 || isInComment(tokens[first], byte) || isInComment(tokens[first - 1], byte)) return undefined;
  let after = first;
  const edge = (index: number, side: "start" | "end"): number => tokens[index]?.range[side].byte ?? byte;
  let [start, end] = [Math.min(byte, edge(first, "start")), byte];
  if (!isInWord(tokens[first])) start = byte;
  while (isInWord(tokens[first - 1]) && edge(first - 1, "end") === start) start = edge(--first, "start");
  while (isInWord(tokens[after]) && edge(after, "start") <= end) end = edge(after++, "end");
  const stack = [newFrame("body")];
  for (const token of tokens.slice(0, first)) advance(stack, token);
  const frames = stack.map((frame) => ({ ...frame, item: [...frame.item], directives: [...frame.directives] }));
  for (const token of tokens.slice(first)) if (stack.length >= frames.length) advance(stack, token);
  return { frames, word: document.text(start, end), start, end, next: tokens[after] };
}

function isInComment(token: Token | undefined, byte: number): boolean {
  if (token?.kind !== "comment" && token?.kind !== "lineComment") return false;
  const isEnded = token.kind === "lineComment" || token.text.startsWith("/*");
  return token.range.start.byte < byte && (byte < token.range.end.byte || !isEnded);
}

function isInWord(token: Token | undefined): boolean {
  return token?.kind === "identifier" || token?.kind === "doubleColon" || token?.kind === "quotedText";
}

const isOpener = ({ kind }: Token): boolean => /^(?:open|interpolation|directive)/.test(kind);
const isCloser = ({ kind }: Token): boolean => kind.startsWith("close") || kind === "templateEnd";

export function newFrame(kind: Frame["kind"], callee = ""): Frame {
  return { kind, item: [], commas: 0, callee, directives: [], written: [] };
}

/** Update the open frames for the next token of a file. */
export function advance(stack: Frame[], token: Token): void {
  const frame = stack.at(-1);
  if (frame === undefined || token.kind === "comment") return;
  const { kind } = token;
  const [first] = frame.item;
  const hasLines = frame.kind === "body" || frame.kind === "object";
  if (kind === "newline" || kind === "lineComment") {
    if (hasLines && !isLoop(frame)) frame.item = [];
  } else if (kind === "comma" && !isLoop(frame)) {
    frame.item = [];
    frame.commas++;
  } else if (isCloser(token)) close(stack, token);
  else {
    const opened = isOpener(token) ? frameAfter(frame, token) : undefined;
    const isKeyEnd = (kind === "equal" || kind === "colon") && frame.item.length === 1;
    if (first && (isKeyEnd || opened?.kind === "body")) frame.written.push(first);
    if (opened) stack.push(opened);
    frame.item.push(token);
  }
}

function close(stack: Frame[], token: Token): void {
  const closed = stack.length > 1 ? stack.pop() : undefined;
  const outer = stack.at(-1);
  outer?.item.push(token);
  if (closed?.kind !== "template") return;
  if (closed.item[0]?.text === "endfor") outer?.directives.pop();
  else if (isLoop(closed)) outer?.directives.push(closed.item);
}

function frameAfter(outer: Frame, { kind }: Token): Frame {
  const { item } = outer;
  switch (kind) {
    case "openBrace":
      return newFrame(outer.kind === "body" && item[1]?.kind !== "equal" ? "body" : "object");
    case "openBracket":
      return newFrame(endsOperand(item) ? "index" : "tuple");
    case "openParen": {
      let first = item.length - 1;
      while (item[first - 1]?.kind === "doubleColon") first -= 2;
      const name = item.slice(first).map(({ text }) => text);
      return endsOperand(item) ? newFrame("call", name.join("")) : newFrame("parentheses");
    }
    default:
      return newFrame(kind === "openQuote" || kind === "openHeredoc" ? "string" : "template");
  }
}

export function isLoop({ kind, item }: Frame): boolean {
  return item[0]?.text === "for" && (kind === "tuple" || kind === "object" || kind === "template");
}

/** Whether an operator must come next, and not a value. */
export function endsOperand(item: readonly Token[]): boolean {
  const last = item.at(-1);
  const before = item.at(-2);
  if (last === undefined) return false;
  if (before?.kind === "dot") return true;
  return last.kind === "identifier"
    ? last.text !== "in" && last.text !== "if"
    : last.kind === "number" || isCloser(last);
}

/** The expression before the dot that ends `item`: `a.b[0]` in `1 + a.b[0].`. */
export function sourceBeforeDot(item: readonly Token[], document: Document): Expression | undefined {
  let first = item.length - 1;
  for (let wantsOperand = true; wantsOperand && first > 0;) {
    const token = item[--first];
    if (token !== undefined && isCloser(token)) wantsOperand = endsOperand(item.slice(0, --first));
    else if (item[first - 1]?.kind === "dot") first--;
    else wantsOperand = false;
  }
  return expressionOf(item.slice(first, -1), document);
}

export interface Loop {
  readonly names: readonly string[];
  readonly collection: Expression | undefined;
}

/** The `for` expressions and directives whose names can be used inside `frames`, outermost first. */
export function loopsIn(frames: readonly Frame[], document: Document): readonly Loop[] {
  const heads = frames.flatMap((frame) => {
    const colon = frame.item.findIndex(({ kind }, at) => kind === "colon" && !isInConditional(frame.item.slice(0, at)));
    return isLoop(frame) && colon > 0 ? [frame.item.slice(0, colon)] : frame.directives;
  });
  return heads.map((head) => {
    const keyword = head.findIndex(({ text }) => text === "in");
    const names = head.slice(1, keyword).flatMap(({ kind, text }) => (kind === "identifier" ? [text] : []));
    return { names, collection: expressionOf(head.slice(keyword + 1), document) };
  });
}

function isInConditional(before: readonly Token[]): boolean {
  const count = (wanted: Token["kind"]): number => before.filter(({ kind }) => kind === wanted).length;
  return count("question") > count("colon");
}

function expressionOf(tokens: readonly Token[], document: Document): Expression | undefined {
  const first = tokens[0];
  const last = tokens.at(-1);
  return first && last && parseExpression(document.text(first.range.start.byte, last.range.end.byte), "").value;
}
