import { isUtf8 } from "node:buffer";
import { utf16Of } from "@landform/diagnostics";

/** `bytes` converted to UTF-8 if they are UTF-16, which Windows PowerShell's `>` writes. Otherwise `bytes` itself. */
export function fromUtf16(bytes: Uint8Array): Uint8Array {
  const encoding = utf16Of(bytes);
  if (encoding === undefined) return bytes;
  try {
    return Buffer.from(new TextDecoder(encoding, { fatal: true }).decode(bytes));
  } catch {
    // It only starts like UTF-16. The parser reports the bytes as they are.
    return bytes;
  }
}

/** `bytes` as UTF-8 without a byte order mark. Bytes of other encodings stay; `firstInvalidByte` finds them. */
export function plainUtf8(bytes: Uint8Array): Uint8Array {
  const utf8 = fromUtf16(bytes);
  return utf8[0] === 0xef && utf8[1] === 0xbb && utf8[2] === 0xbf ? utf8.subarray(3) : utf8;
}

/** The text of a settings file in UTF-8 or UTF-16. If all its lines end in CR, they end in LF in the result. */
export function decodeText(bytes: Uint8Array): string {
  const text = new TextDecoder().decode(fromUtf16(bytes));
  return text.includes("\r") && !text.trimEnd().includes("\n") ? text.replace(/\r\n?/g, "\n") : text;
}

/** UTF-8 `text` as the file with the content `original` was saved: in UTF-16, with a byte order mark, or with CR line ends. */
export function encodeLike(original: Uint8Array, text: Uint8Array): Uint8Array {
  const plain = plainUtf8(original);
  const hasCr = plain.includes(0x0d) && !plain.includes(0x0a);
  const content = Buffer.from(plainUtf8(text).map((byte) => (hasCr && byte === 0x0a ? 0x0d : byte)));
  if (fromUtf16(original) === original) return Buffer.concat([original.subarray(0, -plain.length), content]);
  const wide = Buffer.from(`${(original[0] ?? 0) >= 0xfe ? "\ufeff" : ""}${content}`, "utf16le");
  return utf16Of(original) === "utf-16be" ? wide.swap16() : wide;
}

/** `text` with CRLF if that is how the first line of `content` ends. */
export function withLineEndsOf(content: Uint8Array, text: string): string {
  const utf8 = fromUtf16(content);
  const hasCrLf = utf8[utf8.indexOf(0x0a) - 1] === 0x0d;
  return hasCrLf ? text.replace(/\r?\n/g, "\r\n") : text;
}

/** The content of a file with `text` at its end, after an empty line, in the file's encoding and with its line ends. */
export function withAppendedText(original: Uint8Array, text: string): Uint8Array {
  const old = decodeText(original);
  const gap = old === "" || /\n\r?\n$/.test(old) ? "" : old.endsWith("\n") ? "\n" : "\n\n";
  return encodeLike(original, Buffer.concat([plainUtf8(original), Buffer.from(withLineEndsOf(original, gap + text))]));
}

/** The offset of the first sequence that is not UTF-8; undefined if there is none. */
export function firstInvalidByte(bytes: Uint8Array): number | undefined {
  if (isUtf8(bytes)) return undefined;
  for (let at = 0; at < bytes.length; ) {
    const lead = bytes[at] ?? 0;
    const length = lead < 0x80 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
    if (length > 1 && !isUtf8(bytes.subarray(at, at + length))) return at;
    at += length;
  }
  return undefined;
}
