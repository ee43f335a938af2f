import { crc32 } from "node:zlib";
import type { Content } from "./disk.js";

/** A ZIP archive (PKWARE's APPNOTE, 4.3) whose bytes depend on the files alone. Those of Node's own deflater depend on its release. */
export async function zip(files: ReadonlyMap<string, Content>): Promise<Buffer> {
  const { deflateSync } = await import("fflate");
  const [entries, directory]: [Uint8Array[], Uint8Array[]] = [[], []];
  let offset = 0;
  for (const [file, { bytes, isExecutable }] of [...files].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const name = Buffer.from(file);
    const deflated = deflateSync(bytes, { level: 6 });
    const [method, data] = deflated.length < bytes.length ? [8, deflated] : [0, bytes];
    // Version 2.0, names in UTF-8, and midnight of 1 January 1980.
    const header = [fields(2, 20, 0x800, method, 0, 0x21), fields(4, crc32(bytes), data.length, bytes.length)];
    header.push(fields(2, name.length, 0));
    const mode = file.endsWith("/") ? 0o40755 : isExecutable ? 0o100755 : 0o100644;
    entries.push(fields(4, 0x04034b50), ...header, name, data);
    // Made on Unix, so that the mode counts.
    directory.push(fields(4, 0x02014b50), fields(2, 0x314), ...header, fields(2, 0, 0, 0, 0, mode));
    directory.push(fields(4, offset), name);
    offset += 30 + name.length + data.length;
  }
  const listing = Buffer.concat(directory);
  return Buffer.concat([...entries, listing, ...ending(files.size, listing.length, offset)]);
}

function ending(count: number, size: number, offset: number): readonly Buffer[] {
  const short = Math.min(count, 0xffff);
  const end = [fields(4, 0x06054b50, 0), fields(2, short, short), fields(4, size, offset), fields(2, 0)];
  if (count < 0xffff) return end;
  const zip64 = [fields(4, 0x06064b50), fields(8, 44), fields(2, 45, 45), fields(8, 0, count, count, size, offset)];
  return [...zip64, fields(4, 0x07064b50, 0), fields(8, offset + size), fields(4, 1), ...end];
}

/** Little-endian numbers of `width` bytes each. */
function fields(width: 2 | 4 | 8, ...values: readonly number[]): Buffer {
  const buffer = Buffer.alloc(width * values.length);
  for (const [index, value] of values.entries()) buffer.writeUIntLE(value, index * width, Math.min(width, 6));
  return buffer;
}
