import { limits, quoted } from "@landform/diagnostics";

/** JSON as written: numbers are still text, objects keep their order and names that repeat. */
export type JsonNode =
  | { readonly kind: "null" }
  | { readonly kind: "bool"; readonly value: boolean }
  | { readonly kind: "number"; readonly text: string }
  | { readonly kind: "string"; readonly text: string }
  | { readonly kind: "array"; readonly items: readonly JsonNode[] }
  | { readonly kind: "object"; readonly members: readonly JsonMember[] };

export interface JsonMember {
  readonly name: string;
  readonly item: JsonNode;
}

/** The text is not JSON, in the words of Go's decoder. */
export interface JsonSyntaxError {
  readonly kind: "jsonSyntaxError";
  readonly message: string;
}

const maxDepth = limits.jsonDepth;

/** Read one JSON document; only blanks may follow it, or, as in Go's decoder, a bracket that closes nothing and anything behind it. */
export function parseJsonTree(text: string): JsonNode | JsonSyntaxError {
  const parser = new JsonParser(text);
  const root = parser.value(" looking for beginning of value", 0);
  if (root === undefined) return { kind: "jsonSyntaxError", message: parser.problem };
  const next = parser.peek();
  if (next === "" || next === "]" || next === "}") return root;
  return { kind: "jsonSyntaxError", message: "extraneous data after JSON object" };
}

const number = /-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?/y;
const stringPart = /[^"\\\u0000-\u001f]+|\\["\\/bfnrt]|\\u[0-9a-fA-F]{4}/y;
const partialEscape = /\\(?:u[0-9a-fA-F]*)?/y;
const notPlain = /[\\\u0000-\u001f]/;
const nullNode: JsonNode = { kind: "null" };
const trueNode: JsonNode = { kind: "bool", value: true };
const falseNode: JsonNode = { kind: "bool", value: false };

/** A place in a text. Methods that find a problem keep it and return undefined. */
class JsonParser {
  readonly #text: string;
  #position = 0;
  problem = "";

  constructor(text: string) {
    this.#text = text;
  }

  /** The next character that is no blank; "" at the end. */
  peek(): string {
    const text = this.#text;
    let position = this.#position;
    // A read past the end would make V8 discard the optimized code.
    while (position < text.length && isBlank(text.charCodeAt(position))) position++;
    this.#position = position;
    return position < text.length ? text.charAt(position) : "";
  }

  #take(pattern: RegExp): string {
    pattern.lastIndex = this.#position;
    const found = pattern.exec(this.#text)?.[0] ?? "";
    this.#position += found.length;
    return found;
  }

  value(context: string, depth: number): JsonNode | undefined {
    const first = this.peek();
    switch (first) {
      case "":
        return this.#fail("EOF");
      case '"': {
        const text = this.#string();
        return text === undefined ? undefined : { kind: "string", text };
      }
      case "{":
        return depth < maxDepth ? this.#object(depth + 1) : this.#fail("exceeded max depth");
      case "[":
        return depth < maxDepth ? this.#array(depth + 1) : this.#fail("exceeded max depth");
      case "n":
        return this.#word("null", nullNode);
      case "t":
        return this.#word("true", trueNode);
      case "f":
        return this.#word("false", falseNode);
      default:
        return this.#number(context);
    }
  }

  #fail(problem: string): undefined {
    this.problem = problem;
    return undefined;
  }

  #unexpected(context: string): undefined {
    const character = this.#text.charAt(this.#position);
    if (character === "") return this.#fail("unexpected EOF");
    return this.#fail(`invalid character ${quoteCharacter(this.#text, this.#position)}${context}`);
  }

  #word(word: string, node: JsonNode): JsonNode | undefined {
    for (let index = 0; index < word.length; index++) {
      const expected = word.charAt(index);
      if (this.#text.charAt(this.#position) !== expected) {
        return this.#unexpected(` in literal ${word} (expecting '${expected}')`);
      }
      this.#position++;
    }
    return node;
  }

  #number(context: string): JsonNode | undefined {
    const text = this.#take(number);
    const next = this.#text.charAt(this.#position);
    if (text === "" && next !== "-") return this.#unexpected(context);
    if (text === "") {
      this.#position++;
      return this.#unexpected(" in numeric literal");
    }
    const hasExponent = /[eE]/.test(text);
    if (next === "." && !text.includes(".") && !hasExponent) {
      this.#position++;
      return this.#unexpected(" after decimal point in numeric literal");
    }
    if ((next === "e" || next === "E") && !hasExponent) {
      this.#position++;
      if (/[+-]/.test(this.#text.charAt(this.#position))) this.#position++;
      return this.#unexpected(" in exponent of numeric literal");
    }
    return { kind: "number", text };
  }

  #string(): string | undefined {
    const start = this.#position++;
    const end = closingQuote(this.#text, this.#position);
    const text = end < 0 ? undefined : decodeString(this.#text.slice(start, end + 1));
    if (text === undefined) return this.#failInString();
    this.#position = end + 1;
    return text;
  }

  /** Move to what makes the string invalid, and say what it is. */
  #failInString(): undefined {
    while (this.#take(stringPart) !== "");
    const started = this.#take(partialEscape);
    if (started === "") return this.#unexpected(" in string literal");
    return this.#unexpected(started === "\\" ? " in string escape code" : " in \\u hexadecimal character escape");
  }

  #array(depth: number): JsonNode | undefined {
    this.#position++;
    const items: JsonNode[] = [];
    if (this.#skip("]")) return { kind: "array", items };
    for (;;) {
      const item = this.value(" looking for beginning of value", depth);
      if (item === undefined) return undefined;
      items.push(item);
      if (this.#skip("]")) return { kind: "array", items };
      if (!this.#expect(",", " after array element")) return undefined;
    }
  }

  #object(depth: number): JsonNode | undefined {
    this.#position++;
    const members: JsonMember[] = [];
    if (this.#skip("}")) return { kind: "object", members };
    for (;;) {
      const first = this.peek();
      if (first === "") return this.#fail("EOF");
      if (first !== '"')
        return this.#unexpected(members.length === 0 ? "" : " looking for beginning of object key string");
      const name = this.#string();
      if (name === undefined || !this.#expect(":", " after object key")) return undefined;
      const item = this.value(" looking for beginning of value", depth);
      if (item === undefined) return undefined;
      members.push({ name, item });
      if (this.#skip("}")) return { kind: "object", members };
      if (!this.#expect(",", " after object key:value pair")) return undefined;
    }
  }

  #skip(character: string): boolean {
    if (this.peek() !== character) return false;
    this.#position++;
    return true;
  }

  #expect(character: string, context: string): boolean {
    if (this.#skip(character)) return true;
    if (this.peek() === "") this.#fail("EOF");
    else this.#unexpected(context);
    return false;
  }
}

/** The position of the first quote from `start` on that is not escaped, or -1. */
function closingQuote(text: string, start: number): number {
  for (let quote = text.indexOf('"', start); quote >= 0; quote = text.indexOf('"', quote + 1)) {
    let backslashes = 0;
    while (text.charAt(quote - backslashes - 1) === "\\") backslashes++;
    if (backslashes % 2 === 0) return quote;
  }
  return -1;
}

/** `literal` includes its quotes. Undefined if it is invalid. */
function decodeString(literal: string): string | undefined {
  if (!notPlain.test(literal)) return literal.slice(1, -1);
  try {
    const text: string = JSON.parse(literal);
    // The escape of a lone surrogate reads as U+FFFD, as in Go. One without an escape belongs to a damaged string.
    return literal.isWellFormed() ? text.toWellFormed() : text;
  } catch {
    return undefined;
  }
}

function isBlank(code: number): boolean {
  return code === 0x20 || code === 0x0a || code === 0x0d || code === 0x09;
}

/** A character as Go quotes it, which sees bytes: the first of those that encode it. */
function quoteCharacter(text: string, position: number): string {
  const point = text.codePointAt(position) ?? 0;
  const byte = new TextEncoder().encode(String.fromCodePoint(point))[0] ?? 0;
  if (byte === 39) return "'\\''";
  if (byte === 34) return "'\"'";
  return `'${quoted(String.fromCharCode(byte)).slice(1, -1)}'`;
}

/** As what `JSON.parse` makes; for small documents in which no number matters. */
export function plainJson(node: JsonNode): unknown {
  switch (node.kind) {
    case "null":
      return null;
    case "bool":
      return node.value;
    case "number":
      return Number(node.text);
    case "string":
      return node.text;
    case "array":
      return node.items.map(plainJson);
    case "object":
      return Object.fromEntries(node.members.map(({ name, item }) => [name, plainJson(item)]));
  }
}
