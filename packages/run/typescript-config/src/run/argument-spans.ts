/** Indices in a file's text. */
export interface ArgumentSpan {
  readonly nameStart: number;
  readonly nameEnd: number;
  valueStart: number;
  valueEnd: number;
}

interface Bracket {
  readonly character: string;
  /** Of the value that the bracket is in. */
  readonly path: string;
  /** Of the current property or element. */
  itemPath: string;
  index: number;
  span: ArgumentSpan | undefined;
}

const tokens = /\/\/.*|\/\*[\s\S]*?\*\/|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|`(?:[^`\\]|\\[\s\S])*`|[\w$]+|\S|\n/g;
const propertyEnd = /\s*(?::\s*|(?=[,}]))/y;

/**
 * The properties of the object literals in the statement that starts at `start`, by paths such as `.rule.0.port`. This
 * only matches brackets, which is enough to point at an argument and spares loading a parser on every run.
 */
export function argumentSpans(text: string, start: number): ReadonlyMap<string, ArgumentSpan> {
  const spans = new Map<string, ArgumentSpan>();
  const open: Bracket[] = [];
  let previous = { token: "", end: start };
  tokens.lastIndex = start;
  for (let match = tokens.exec(text); match !== null; match = tokens.exec(text)) {
    const { 0: token, index } = match;
    const inner = open.at(-1);
    if (token === "\n" && inner === undefined) break;
    if (token === "\n" || (token.startsWith("/") && token.length > 1)) continue;
    if ("({[".includes(token)) {
      open.push(bracketIn(inner, token));
    } else if (inner !== undefined && ",)}]".includes(token)) {
      endItem(inner, previous.end);
      if (token !== ",") open.pop();
    } else if (inner?.character === "{" && (previous.token === "{" || previous.token === ",")) {
      inner.span = propertyAt(text, index, index + token.length);
      inner.itemPath = `${inner.path}.${token.replace(/^["']|["']$/g, "")}`;
      if (inner.span !== undefined && !spans.has(inner.itemPath)) spans.set(inner.itemPath, inner.span);
    }
    previous = { token, end: index + token.length };
  }
  return spans;
}

export const literal = /^(?:"[^"]*"|'[^']*'|-?\d[\d._]*|true|false|null)$/;

/** The literals of the statement that starts at `start`, without their quotes. */
export function literalSpans(text: string, start: number): readonly { text: string; from: number; to: number }[] {
  const found = [];
  let depth = 0;
  for (const { 0: token, index } of text.slice(start).matchAll(new RegExp(tokens))) {
    if (token === "\n" && depth <= 0) break;
    if ("({[".includes(token)) depth++;
    else if (")}]".includes(token)) depth--;
    else if (literal.test(token))
      found.push({ text: token.replace(/^["']|["']$/g, ""), from: start + index, to: start + index + token.length });
  }
  return found;
}

function bracketIn(outer: Bracket | undefined, character: string): Bracket {
  const path = outer?.itemPath ?? "";
  return {
    character,
    path,
    itemPath: character === "[" && path !== "" ? `${path}.0` : path,
    index: 0,
    span: undefined,
  };
}

function endItem(bracket: Bracket, end: number): void {
  if (bracket.span !== undefined) bracket.span.valueEnd = end;
  bracket.span = undefined;
  const isList = bracket.character === "[" && bracket.path !== "";
  bracket.itemPath = isList ? `${bracket.path}.${++bracket.index}` : bracket.path;
}

function propertyAt(text: string, nameStart: number, nameEnd: number): ArgumentSpan | undefined {
  propertyEnd.lastIndex = nameEnd;
  const separator = propertyEnd.exec(text)?.[0];
  if (separator === undefined) return undefined;
  const valueStart = separator.includes(":") ? nameEnd + separator.length : nameStart;
  return { nameStart, nameEnd, valueStart, valueEnd: valueStart };
}
