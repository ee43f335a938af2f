// Providers, programs and functions can yield bytes that are not UTF-8. A text keeps each such stray byte as a lone surrogate,
// from U+DC80 to U+DCFF, so that every text that is made from it has the byte too. Any other lone surrogate stands for a
// byte that has been replaced by U+FFFD.

const encoder = new TextEncoder();
const strictDecoder = new TextDecoder("utf-8", { ignoreBOM: true, fatal: true });
const strayOffset = 0xdc00;
const strayByte = /[\udc80-\udcff]/u;
const strayBytes = /[\udc80-\udcff]/gu;
const replacedByte = "\udc00";

/** Decode UTF-8, and keep each byte that is invalid. A byte order mark stays. */
export function textFromBytes(bytes: Uint8Array): string {
  try {
    return strictDecoder.decode(bytes);
  } catch {
    return textWithStrayBytes(bytes);
  }
}

/** The inverse of `textFromBytes`. */
export function bytesFromText(text: string): Uint8Array {
  if (text.isWellFormed()) return encoder.encode(text);
  const bytes = new Uint8Array(text.length * 3);
  let length = 0;
  for (const character of text) {
    const code = character.charCodeAt(0);
    const isOneByte = code < 0x80 || (code >= strayOffset + 0x80 && code <= strayOffset + 0xff);
    if (isOneByte) bytes[length++] = code & 0xff;
    else length += encoder.encodeInto(character, bytes.subarray(length)).written;
  }
  return bytes.subarray(0, length);
}

/** `text` with each stray byte replaced, as Go does when it reads characters. It encodes as U+FFFD, but is still damaged. */
export function replaceStrayBytes(text: string): string {
  return text.replace(strayBytes, replacedByte);
}

/** Whether two texts are equal, or one is what a state stores for the other. */
export function textsEqual(a: string, b: string): boolean {
  if (a === b) return true;
  if (a.length !== b.length || (a.isWellFormed() && b.isWellFormed())) return false;
  return !(strayByte.test(a) && strayByte.test(b)) && a.toWellFormed() === b.toWellFormed();
}

/** The most characters that one call of `String.fromCodePoint` gets as arguments. */
const chunkLength = 8192;

function textWithStrayBytes(bytes: Uint8Array): string {
  const chunks: string[] = [];
  for (let index = 0; index < bytes.length;) {
    const points: number[] = [];
    while (index < bytes.length && points.length < chunkLength) {
      const point = codePointAt(bytes, index);
      points.push(point ?? strayOffset + (bytes[index] ?? 0));
      index += point === undefined ? 1 : encodedLength(point);
    }
    chunks.push(String.fromCodePoint(...points));
  }
  return chunks.join("");
}

/** Undefined unless a valid sequence (RFC 3629) starts at `index`. */
function codePointAt(bytes: Uint8Array, index: number): number | undefined {
  const first = bytes[index] ?? 0;
  if (first < 0x80) return first;
  if (first < 0xc2 || first > 0xf4) return undefined;
  const length = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
  let point = first & (0xff >> (length + 1));
  for (let offset = 1; offset < length; offset++) {
    const byte = bytes[index + offset] ?? 0;
    if ((byte & 0xc0) !== 0x80) return undefined;
    point = (point << 6) | (byte & 0x3f);
  }
  const isCharacter = point <= 0x10ffff && (point < 0xd800 || point > 0xdfff);
  return isCharacter && encodedLength(point) === length ? point : undefined;
}

function encodedLength(point: number): number {
  if (point < 0x800) return point < 0x80 ? 1 : 2;
  return point < 0x10000 ? 3 : 4;
}
