/** A text with one layer of escapes removed. */
export interface Unescaped {
  readonly text: string;
  /** For each position in `text`, and for its end, the position in the original. */
  readonly sourceOffsets: () => readonly number[];
}

/** The escapes of JSON, YAML and `format("%q")`, and the line breaks with which YAML folds a long string. */
const backslashEscapes = /\\(?:x[\da-fA-F]{2}|u[\da-fA-F]{4}|U00(?:0[\da-fA-F]|10)[\da-fA-F]{4}|[^\n])|\n +/g;
/** How YAML writes a quote between single quotes, and a line break in a block of text. */
const yamlEscapes = /''|\n +/g;
const urlEscapes = /%[\da-fA-F]{2}|\+/g;

const namedEscapes: ReadonlyMap<string, string> = new Map(
  Object.entries({ a: "\x07", b: "\b", e: "\x1b", f: "\f", n: "\n", r: "\r", t: "\t", v: "\v", N: "\x85", _: "\xa0" }),
);

/** What `text` was before the last `jsonencode` or `yamlencode`, and before the last `urlencode`, where that differs. */
export function unescapedForms(text: string): readonly Unescaped[] {
  // Most texts have no escapes, and `includes` shows that many times faster than a pattern.
  const isFolded = text.includes("\n ");
  const forms = [
    isFolded || text.includes("\\") ? replaced(text, backslashEscapes, fromBackslash) : undefined,
    isFolded || text.includes("''") ? replaced(text, yamlEscapes, (sequence) => sequence.charAt(0)) : undefined,
    text.includes("%") || text.includes("+") ? replaced(text, urlEscapes, fromUrl) : undefined,
  ];
  return forms.filter((form) => form !== undefined);
}

function fromBackslash(sequence: string): string {
  if (sequence.startsWith("\n")) return " ";
  if (sequence.length > 2) return String.fromCodePoint(Number.parseInt(sequence.slice(2), 16));
  return namedEscapes.get(sequence.charAt(1)) ?? sequence.charAt(1);
}

/** The bytes of other characters than ASCII stay escaped, as in the secret's own URL spelling. */
function fromUrl(sequence: string): string {
  if (sequence === "+") return " ";
  const code = Number.parseInt(sequence.slice(1), 16);
  return code < 0x80 ? String.fromCharCode(code) : sequence;
}

function replaced(text: string, escapes: RegExp, decode: (sequence: string) => string): Unescaped | undefined {
  const result = text.replace(escapes, decode);
  return result === text ? undefined : { text: result, sourceOffsets: () => sourceOffsetsIn(text, escapes, decode) };
}

function sourceOffsetsIn(text: string, escapes: RegExp, decode: (sequence: string) => string): readonly number[] {
  const sourceOffsets: number[] = [];
  let copied = 0;
  for (const { 0: sequence, index } of text.matchAll(escapes)) {
    const { length } = decode(sequence);
    while (copied < index) sourceOffsets.push(copied++);
    for (let offset = 0; offset < length; offset++) sourceOffsets.push(index + offset);
    copied += sequence.length;
  }
  while (copied <= text.length) sourceOffsets.push(copied++);
  return sourceOffsets;
}
