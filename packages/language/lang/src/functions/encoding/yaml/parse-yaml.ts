import { createTextCache } from "../../text-cache.js";
import { Cursor } from "./cursor.js";
import { parseDirectives, parseName, parseProperty, type TagHandles } from "./parse-properties.js";
import { parseBlockScalar, parsePlain, parseQuoted, tabProblem } from "./parse-scalars.js";
import type { Pair, Properties, ScalarStyle, YamlNode, YamlProblem } from "./yaml-node.js";

/** Parse the one document in `source` by recursive descent. Line breaks must be normalized as `Cursor` requires. */
export function parseYaml(source: string): YamlNode | YamlProblem {
  const cursor = new Cursor(source);
  const root = new Parser(cursor).document();
  return cursor.problem ?? root;
}

const parsed = createTextCache<YamlNode | YamlProblem>(500_000);

/** As `parseYaml`. A review reads the same texts for its diff and for its causes. */
export function parseYamlCached(source: string): YamlNode | YamlProblem {
  return parsed(source, "", () => parseYaml(source));
}

const maxDepth = 1000;
/** A key without "?" and its colon are on one line, at most this far apart (YAML 1.1, 4.6.2). */
const maxKeyLength = 1024;

const spaces = /(?:^\ufeff)? *(?:#.*)?/my;
const blanks = /(?:^\ufeff)?[ \t]*(?:#.*)?/my;
const lineBreak = /[\n\u2028\u2029]/y;
const oneCharacter = /./y;
const documentStart = /^---(?=[ \t]|$)/my;
const documentEnd = /^\.\.\.(?=[ \t]|$)/my;
const blockIndicator = /[-?:](?=[ \t]|$)/my;
const plainStart = /(?![-?:](?:[ \t]|$))[^ \t\n\u2028\u2029[\]{},#&*!|>%@`]/my;

/** Each method takes `indent`, the column of the enclosing block collection, which is -1 at the top level. */
class Parser {
  readonly #cursor: Cursor;
  readonly #handles: TagHandles;
  #depth = 0;
  #inFlow = false;

  constructor(cursor: Cursor) {
    this.#cursor = cursor;
    this.#handles = parseDirectives(cursor, () => this.#skipSpace());
  }

  document(): YamlNode {
    const cursor = this.#cursor;
    if (cursor.take(documentStart) === undefined) {
      if (/^%/m.test(cursor.source.slice(0, cursor.offset))) cursor.fail('"---" must follow the directives');
      if (this.#atEnd()) cursor.fail('there is no document; write "null" or "{}" for an empty one');
    }
    const root = this.#blockNode(-1, false);
    do this.#skipSpace();
    while (cursor.take(documentEnd) !== undefined);
    if (cursor.peek(documentStart) !== undefined) cursor.fail("a second document starts here, and only one is allowed");
    if (cursor.next !== "") this.#unexpected("the end of the document; check the indentation");
    return root;
  }

  /** A node in a block collection. In a mapping, a sequence may start in the same column as the keys. */
  #blockNode(indent: number, inMapping: boolean): YamlNode {
    const cursor = this.#cursor;
    this.#skipSpace();
    let properties = this.#noProperties();
    for (;;) {
      const { column, inIndentation, next } = cursor;
      if (this.#atEnd() || column < indent) return empty(properties);
      if (next === "|" || next === ">") {
        return scalar(properties, "block", parseBlockScalar(cursor, indent));
      }
      const isItem = inIndentation && this.#indicator() === "-";
      if (isItem && (column > indent || inMapping)) return this.#blockSequence(properties);
      if (column === indent) return empty(properties);
      if (inIndentation && this.#startsPair(indent)) return this.#blockMapping(properties);
      const more = parseProperty(cursor, properties, this.#handles);
      if (more === undefined) return this.#content(properties, indent) ?? this.#missing(properties);
      properties = more;
      this.#skipSpace();
    }
  }

  #blockSequence(properties: Properties): YamlNode {
    const { column } = this.#cursor;
    const items: YamlNode[] = [];
    this.#enter();
    do items.push(this.#afterIndicator(column, false));
    while (this.#continuesAt(column) && this.#indicator() === "-");
    this.#depth--;
    return { kind: "sequence", items, ...properties };
  }

  #blockMapping(properties: Properties): YamlNode {
    const { column } = this.#cursor;
    const pairs: Pair[] = [];
    this.#enter();
    do pairs.push(this.#blockPair(column));
    while (this.#continuesAt(column));
    this.#depth--;
    return { kind: "mapping", pairs, ...properties };
  }

  #blockPair(indent: number): Pair {
    const start = this.#noProperties();
    if (this.#indicator() === "?") {
      const key = this.#afterIndicator(indent, true);
      const hasValue = this.#continuesAt(indent) && this.#indicator() === ":";
      return [key, hasValue ? this.#afterIndicator(indent, true) : empty(start)];
    }
    const key = this.#implicitKey(indent);
    if (key === undefined) this.#cursor.fail('expected a key followed by ": "; check the indentation', start.offset);
    return [key ?? empty(start), this.#blockNode(indent, true)];
  }

  /** The node after "-", "?" or the ":" of an explicit key. It may be a block collection that starts on the same line. */
  #afterIndicator(indent: number, inMapping: boolean): YamlNode {
    this.#cursor.skip(blockIndicator);
    return this.#blockNode(indent, inMapping);
  }

  /** Look ahead for the first key of a mapping. */
  #startsPair(indent: number): boolean {
    const cursor = this.#cursor;
    const { offset, lineStart, inIndentation } = cursor;
    const found = this.#indicator() === "?" || this.#implicitKey(indent) !== undefined;
    if (cursor.problem === undefined) Object.assign(cursor, { offset, lineStart, inIndentation });
    return found;
  }

  /** Parse a key and its colon. Only scalars can be keys, so looking ahead never parses a collection twice. */
  #implicitKey(indent: number): YamlNode | undefined {
    const cursor = this.#cursor;
    const properties = this.#properties(() => cursor.skip(blanks));
    const key = this.#scalar(properties, indent) ?? (hasAny(properties) ? empty(properties) : undefined);
    cursor.skip(blanks);
    if (this.#indicator() !== ":" || !this.#canEndKey(properties.offset)) return undefined;
    cursor.take(oneCharacter);
    return key;
  }

  #canEndKey(start: number): boolean {
    return start >= this.#cursor.lineStart && this.#cursor.offset - start <= maxKeyLength;
  }

  /** Advance to the next entry, and report whether it belongs to the block collection that starts at `column`. */
  #continuesAt(column: number): boolean {
    const cursor = this.#cursor;
    this.#skipSpace();
    if (this.#atEnd()) return false;
    if (!cursor.inIndentation) this.#unexpected("the end of the line");
    else if (cursor.column > column) this.#unexpected(`an entry in column ${column + 1}; check the indentation`);
    return cursor.next !== "" && cursor.column === column;
  }

  /** An alias, a flow collection or a scalar other than a block scalar. Returns undefined if none starts here. */
  #content(properties: Properties, indent: number): YamlNode | undefined {
    const cursor = this.#cursor;
    if (cursor.next === "*" && !hasAny(properties)) return { kind: "alias", name: parseName(cursor), ...properties };
    if (cursor.next === "[") {
      const items = this.#flowEntries("]", indent).map(([key, value]): YamlNode => {
        return value === undefined ? key : { ...bare(key.offset), kind: "mapping", pairs: [[key, value]] };
      });
      return { kind: "sequence", items, ...properties };
    }
    if (cursor.next !== "{") return this.#scalar(properties, indent);
    const pairs = this.#flowEntries("}", indent).map(([key, value]): Pair => [key, value ?? empty(bare(key.offset))]);
    return { kind: "mapping", pairs, ...properties };
  }

  #scalar(properties: Properties, indent: number): YamlNode | undefined {
    const cursor = this.#cursor;
    const { next } = cursor;
    if (next === '"' || next === "'") return scalar(properties, "quoted", parseQuoted(cursor));
    if (this.#atEnd() || !cursor.peek(plainStart) || (this.#inFlow && (next === "?" || next === ":"))) return undefined;
    return scalar(properties, "plain", parsePlain(cursor, indent, this.#inFlow));
  }

  /** The entries between brackets or braces: each a node, or a key and its value. */
  #flowEntries(closer: string, indent: number): (readonly [YamlNode, YamlNode?])[] {
    const cursor = this.#cursor;
    const wasInFlow = this.#inFlow;
    const entries: (readonly [YamlNode, YamlNode?])[] = [];
    this.#enter();
    this.#inFlow = true;
    cursor.take(oneCharacter);
    for (this.#skipSpace(); cursor.next !== closer && cursor.problem === undefined; this.#skipSpace()) {
      entries.push(this.#flowEntry(indent));
      if (!this.#accept(",") && cursor.next !== closer) this.#unexpected(`"," or "${closer}"`);
    }
    cursor.take(oneCharacter);
    this.#inFlow = wasInFlow;
    this.#depth--;
    return entries;
  }

  #flowEntry(indent: number): readonly [YamlNode, YamlNode?] {
    const start = this.#noProperties();
    const isExplicit = this.#accept("?");
    const first = this.#flowNode(indent) ?? (isExplicit ? empty(start) : this.#missing(start));
    if ((isExplicit || this.#canEndKey(start.offset)) && this.#accept(":")) {
      return [first, this.#flowNode(indent) ?? empty(start)];
    }
    return isExplicit ? [first, empty(start)] : [first];
  }

  /** Parse a node and the space around it, if there is one. */
  #flowNode(indent: number): YamlNode | undefined {
    this.#skipSpace();
    const properties = this.#properties(() => this.#skipSpace());
    const node = this.#content(properties, indent) ?? (hasAny(properties) ? empty(properties) : undefined);
    this.#skipSpace();
    return node;
  }

  #properties(skipSpace: () => void): Properties {
    let properties = this.#noProperties();
    for (;;) {
      const more = parseProperty(this.#cursor, properties, this.#handles);
      if (more === undefined) return properties;
      properties = more;
      skipSpace();
    }
  }

  #noProperties(): Properties {
    return bare(this.#cursor.offset);
  }

  /** Skip white space and comments. Tabs may separate, but not where they could be taken for indentation. */
  #skipSpace(): void {
    const cursor = this.#cursor;
    do cursor.skip(cursor.inIndentation && !this.#inFlow ? spaces : blanks);
    while (cursor.skip(lineBreak) !== "");
    if (cursor.next === "\t") cursor.fail(tabProblem);
  }

  #atEnd(): boolean {
    const { next, column, atDocumentMarker } = this.#cursor;
    return next === "" || atDocumentMarker || (column === 0 && next === "%");
  }

  #indicator(): string | undefined {
    return this.#cursor.peek(blockIndicator)?.[0];
  }

  #accept(character: string): boolean {
    return this.#cursor.next === character && this.#cursor.take(oneCharacter) !== undefined;
  }

  #enter(): void {
    if (++this.#depth > maxDepth) this.#cursor.fail(`collections are nested more than ${maxDepth} levels deep`);
  }

  #missing(properties: Properties): YamlNode {
    this.#unexpected("a value");
    return empty(properties);
  }

  #unexpected(expected: string): void {
    const cursor = this.#cursor;
    if (this.#indicator() === ":") {
      cursor.fail('a mapping value is not allowed here; check the indentation, or quote text that contains ": "');
    } else
      cursor.fail(`found ${cursor.next === "" ? "the end" : JSON.stringify(cursor.next)}, but expected ${expected}`);
  }
}

function bare(offset: number): Properties {
  return { offset, anchor: "", tag: "" };
}

function hasAny({ anchor, tag }: Properties): boolean {
  return anchor !== "" || tag !== "";
}

function empty(properties: Properties): YamlNode {
  return scalar(properties, "plain", "");
}

/** Spreading the properties would take a third of the parser's time. */
function scalar({ offset, anchor, tag }: Properties, style: ScalarStyle, text: string): YamlNode {
  return { kind: "scalar", style, text, offset, anchor, tag };
}
