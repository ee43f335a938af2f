/** What Go's JSON encoder writes as an escape although JSON does not ask for it; also inside raw nested JSON. */
const htmlUnsafe = /[<>&\u2028\u2029]/;
const htmlUnsafeAll = /[<>&\u2028\u2029]/g;

function escapeHtml(json: string): string {
  return htmlUnsafe.test(json) ? json.replace(htmlUnsafeAll, unicodeEscape) : json;
}

function unicodeEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

/** Valid `json` without whitespace between its tokens. Literals keep their form, apart from HTML escapes. */
export function compactJson(json: string): string {
  if (!looseWhitespace.test(json)) return escapeHtml(json);
  let done = "";
  let copiedTo = 0;
  for (let position = 0; position < json.length;) {
    const code = json.charCodeAt(position);
    if (code === 0x22) {
      position = endOfString(json, position);
    } else if (code <= 0x20) {
      done += json.slice(copiedTo, position);
      position = endOfBlanks(json, position);
      copiedTo = position;
    } else {
      position++;
    }
  }
  return escapeHtml(done + json.slice(copiedTo));
}

/** Whitespace outside a string is always next to punctuation, or at an end of the text. */
const looseWhitespace = /(?:^|[[{,:])\s|\s(?:[\]},:]|$)/;

/**
 * Valid `json` laid out as Go's encoder does, with two spaces for each level. Every line but the first is indented by
 * `depth` more levels. Empty objects and arrays stay on one line. Text that already has this layout is not copied.
 */
export function indentJson(json: string, depth: number): string {
  let done = "";
  let copiedTo = 0;
  let level = depth;
  let previous = 0;
  let end = 0;
  for (let start = endOfBlanks(json, 0); start < json.length; start = endOfBlanks(json, end)) {
    const code = json.charCodeAt(start);
    const isFirst = previous === 0x7b || previous === 0x5b;
    const closes = code === 0x7d || code === 0x5d;
    if (isFirst) level++;
    if (closes) level--;
    const gap = isFirst !== closes || previous === 0x2c ? lineBreak(level) : previous === 0x3a ? " " : "";
    if (start - end !== gap.length || (start > end && !json.startsWith(gap, end))) {
      done += json.slice(copiedTo, end) + gap;
      copiedTo = start;
    }
    end = code === 0x22 ? endOfString(json, start) : start + 1;
    previous = code;
  }
  return escapeHtml(done + json.slice(copiedTo, end));
}

const lineBreaks = Array.from({ length: 16 }, (_, depth) => "\n".padEnd(1 + 2 * depth));

/** A line break followed by the indentation of `depth` levels. */
export function lineBreak(depth: number): string {
  return lineBreaks[depth] ?? "\n".padEnd(1 + 2 * depth);
}

function endOfBlanks(json: string, start: number): number {
  let position = start;
  while (position < json.length && json.charCodeAt(position) <= 0x20) position++;
  return position;
}

function endOfString(json: string, start: number): number {
  for (let quote = json.indexOf('"', start + 1); quote >= 0; quote = json.indexOf('"', quote + 1)) {
    let backslashes = 0;
    while (json.charCodeAt(quote - backslashes - 1) === 0x5c) backslashes++;
    if (backslashes % 2 === 0) return quote + 1;
  }
  return json.length;
}
