import { deflate } from "./compress.js";

const magic = [0x1f, 0x8b, 8];
/** No flags, no time, no hint about the level, "unknown" operating system. */
export const gzipHeader: Uint8Array = Uint8Array.of(...magic, 0, 0, 0, 0, 0, 0, 255);

/** `input` as a gzip file (RFC 1952), byte for byte what Go's compress/gzip writes. */
export function gzip(input: Uint8Array, compress: typeof deflate = deflate): Uint8Array {
  const compressed = compress(input);
  const file = new Uint8Array(gzipHeader.length + compressed.length + 8);
  file.set(gzipHeader);
  file.set(compressed, gzipHeader.length);
  file.set(gzipTrailer(input), gzipHeader.length + compressed.length);
  return file;
}

export function startsAsGzip(file: Uint8Array): boolean {
  return magic.every((byte, index) => file[index] === byte);
}

/** The eight bytes that follow the compressed `content`: its checksum and its length. */
export function gzipTrailer(content: Uint8Array): Uint8Array {
  const trailer = new DataView(new ArrayBuffer(8));
  trailer.setUint32(0, crc32(content), true);
  trailer.setUint32(4, content.length, true);
  return new Uint8Array(trailer.buffer);
}

/** Built on first use, because every command loads this file. */
let crcTable: Uint32Array | undefined;

function crcOfByte(_: unknown, byte: number): number {
  let remainder = byte;
  for (let bit = 0; bit < 8; bit++)
    remainder = (remainder & 1) === 1 ? 0xedb88320 ^ (remainder >>> 1) : remainder >>> 1;
  return remainder;
}

function crc32(bytes: Uint8Array): number {
  crcTable ??= Uint32Array.from({ length: 256 }, crcOfByte);
  let crc = 0xffffffff;
  for (const byte of bytes) crc = (crcTable[(crc ^ byte) & 0xff] ?? 0) ^ (crc >>> 8);
  return (crc ^ 0xffffffff) >>> 0;
}
