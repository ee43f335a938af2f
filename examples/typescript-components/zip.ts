import { crc32 } from "node:zlib";

/** A ZIP archive with one uncompressed file and a fixed date, so that the same content gives the same bytes. */
export function zipOf(name: string, content: Buffer): Buffer {
  const fileName = Buffer.from(name);
  const [version, date, unix, readable] = [20, 0x21, 0x300, 0o100644];
  const sizes = u32(crc32(content), content.length, content.length);
  const description = [u16(version, 0, 0, 0, date), sizes, u16(fileName.length, 0)];
  const file = Buffer.concat([u32(0x04034b50), ...description, fileName, content]);
  const attributes = [u16(0, 0, 0, 0, readable), u32(0)];
  const directory = Buffer.concat([u32(0x02014b50), u16(unix + version), ...description, ...attributes, fileName]);
  return Buffer.concat([file, directory, u32(0x06054b50), u16(0, 0, 1, 1), u32(directory.length, file.length), u16(0)]);
}

function u16(...numbers: number[]): Buffer {
  return Buffer.from(numbers.flatMap((number) => [number & 0xff, number >>> 8]));
}

function u32(...numbers: number[]): Buffer {
  return u16(...numbers.flatMap((number) => [number & 0xffff, number >>> 16]));
}
