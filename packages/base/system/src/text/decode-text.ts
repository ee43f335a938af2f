import { isUtf8 } from "node:buffer";
import { utf16Of } from "@landform/diagnostics";

/** A byte order mark selects the encoding, and is dropped. A file without one is UTF-8. */
function decode(bytes: Uint8Array, { fatal = false } = {}): string {
  return new TextDecoder(utf16Of(bytes) ?? "utf-8", { fatal }).decode(bytes);
}

/** Why `bytes` are not text, and what to do. Invalid UTF-8 is no reason, because Terraform accepts it in comments. */
export function encodingProblem(bytes: Uint8Array): string | undefined {
  try {
    if (!decode(bytes, { fatal: utf16Of(bytes) !== undefined }).includes("\0")) return undefined;
    return "it has zero bytes, as UTF-32 and UTF-16 without a byte order mark do; save it as UTF-8";
  } catch {
    return "it starts as UTF-16, but is cut off or continues in another encoding; save it as UTF-8";
  }
}

/** `bytes` converted to UTF-8 if they are valid UTF-16, which Windows PowerShell's `>` writes. Otherwise `bytes` itself. */
export function fromUtf16(bytes: Uint8Array): Uint8Array {
  return utf16Of(bytes) === undefined || encodingProblem(bytes) !== undefined ? bytes : Buffer.from(decode(bytes));
}

/** `bytes` as UTF-8 without a byte order mark. Bytes of other encodings stay; `firstInvalidByte` finds them. */
export function plainUtf8(bytes: Uint8Array): Uint8Array {
  const utf8 = fromUtf16(bytes);
  return utf8[0] === 0xef && utf8[1] === 0xbb && utf8[2] === 0xbf ? utf8.subarray(3) : utf8;
}

/** The text of a settings file. Throws an error that names the file and the cause if it has none. */
export function decodeTextFile(bytes: Uint8Array, file: string): string {
  const problem = encodingProblem(bytes);
  if (problem !== undefined) throw new Error(`decode ${file}: ${problem}`);
  return decodeText(bytes);
}

/** Never fails, so it suits searches. If all its lines end in CR, they end in LF in the result. */
export function decodeText(bytes: Uint8Array): string {
  const text = decode(bytes);
  return text.includes("\r") && !text.trimEnd().includes("\n") ? text.replace(/\r\n?/g, "\n") : text;
}

/** The offset of the first sequence that is not UTF-8; undefined if there is none. */
export function firstInvalidByte(bytes: Uint8Array): number | undefined {
  if (isUtf8(bytes)) return undefined;
  for (let at = 0; at < bytes.length;) {
    const lead = bytes[at] ?? 0;
    const length = lead < 0x80 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
    if (length > 1 && !isUtf8(bytes.subarray(at, at + length))) return at;
    at += length;
  }
  return undefined;
}
