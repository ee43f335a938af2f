import type { SourcePosition, SourceRange } from "@landform/diagnostics";

/**
 * Where `range` is written, if it is in the template that the JSON string at `string` holds. The parser has counted the
 * text without its escapes, so that each `\n` would move a part to a later line.
 */
export function writtenRange(range: SourceRange, string: SourceRange, source: Uint8Array): SourceRange {
  const written = new TextDecoder().decode(source.subarray(string.start.byte, string.end.byte));
  const positionOf = (position: SourcePosition): SourcePosition => {
    let { byte, column } = string.start;
    let counted = byte;
    for (const [character] of written.matchAll(characters)) {
      if (counted >= position.byte) break;
      const isEscape = character.startsWith("\\");
      counted += Buffer.byteLength(isEscape ? String(JSON.parse(`"${character}"`)) : character);
      byte += Buffer.byteLength(character);
      column += isEscape ? character.length : 1;
    }
    return { line: string.start.line, column, byte };
  };
  return { filename: range.filename, start: positionOf(range.start), end: positionOf(range.end) };
}

/** One character of a JSON string: an escaped surrogate pair, another escape, or itself. */
const characters = /\\u[dD][89abAB][\da-fA-F]{2}\\u[\da-fA-F]{4}|\\u[\da-fA-F]{4}|\\["\\/bfnrt]|[^\\]/gu;
