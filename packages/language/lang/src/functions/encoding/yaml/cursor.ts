import { problemAt, type YamlProblem } from "./yaml-node.js";

const lineBreaks = "\n\u2028\u2029";
const documentMarker = /(?:---|\.\.\.)(?![^ \t\n\u2028\u2029])/y;

/**
 * A position in a document whose line breaks are LF, U+2028 or U+2029. The first failure moves it to the end, so every loop
 * of the parser stops without checking for errors.
 */
export class Cursor {
  readonly source: string;
  offset = 0;
  lineStart = 0;
  /** Only indentation and the indicators of block entries precede the cursor, so a block collection may start here. */
  inIndentation = true;
  problem: YamlProblem | undefined;

  constructor(source: string) {
    this.source = source;
  }

  get column(): number {
    return this.offset - this.lineStart;
  }

  /** The next character, or "" at the end. */
  get next(): string {
    return this.source.charAt(this.offset);
  }

  get atDocumentMarker(): boolean {
    return this.column === 0 && this.peek(documentMarker) !== undefined;
  }

  /** Match a sticky pattern here without advancing. */
  peek(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.offset;
    return pattern.exec(this.source) ?? undefined;
  }

  /** Match a sticky pattern that is content, and advance past it. */
  take(pattern: RegExp): RegExpExecArray | undefined {
    const match = this.peek(pattern);
    if (match === undefined) return undefined;
    this.#advance(match[0].length);
    this.inIndentation = false;
    return match;
  }

  /** Advance past the white space that a sticky pattern matches, and return it. */
  skip(pattern: RegExp): string {
    pattern.lastIndex = this.offset;
    if (!pattern.test(this.source) || pattern.lastIndex === this.offset) return "";
    const text = this.source.slice(this.offset, pattern.lastIndex);
    this.#advance(text.length);
    return text;
  }

  fail(message: string, offset = this.offset): void {
    this.problem ??= problemAt(this.source, offset, message);
    this.offset = this.source.length;
  }

  #advance(length: number): void {
    const start = this.offset;
    this.offset += length;
    for (let index = this.offset; index > start; index--) {
      if (!lineBreaks.includes(this.source.charAt(index - 1))) continue;
      this.lineStart = index;
      this.inIndentation = true;
      return;
    }
  }
}
