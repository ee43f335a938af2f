import { crc32, deflateRawSync } from "node:zlib";

/** An entry for the writers below, which store names byte for byte. */
export interface TestEntry {
  /** A trailing slash makes a directory. */
  readonly name: string | Buffer;
  readonly content?: string;
  readonly mode?: number;
  readonly linkTo?: string;
  /** The size to declare in place of the real one. */
  readonly size?: number;
}

export interface ZipOptions {
  readonly flagsUtf8?: boolean;
  readonly deflates?: boolean;
  readonly system?: "unix" | "windows";
}

export function zipOf(entries: readonly TestEntry[], options: ZipOptions = {}): Buffer {
  const { flagsUtf8 = false, deflates = false, system = "unix" } = options;
  const bodies: Buffer[] = [];
  const table: Buffer[] = [];
  let offset = 0;
  for (const { name: given, content = "", mode = 0o644, linkTo, size } of entries) {
    const name = Buffer.from(given);
    const data = Buffer.from(linkTo ?? content);
    const stored = deflates ? deflateRawSync(data) : data;
    const type = isDirectory(name) ? 0o040111 : linkTo === undefined ? 0o100000 : 0o120000;
    const fields = Buffer.concat([
      shorts(20, flagsUtf8 ? 0x800 : 0, deflates ? 8 : 0, 0, 33),
      longs(crc32(data), stored.length, size ?? data.length),
      shorts(name.length, 0),
    ]);
    const body = Buffer.concat([longs(0x04034b50), fields, name, stored]);
    const [madeBy, attributes] = system === "unix" ? [0x314, (type | mode) * 0x10000] : [20, 0];
    table.push(longs(0x02014b50), shorts(madeBy), fields, shorts(0, 0, 0), longs(attributes, offset), name);
    bodies.push(body);
    offset += body.length;
  }
  const directory = Buffer.concat(table);
  const end = [
    longs(0x06054b50),
    shorts(0, 0, entries.length, entries.length),
    longs(directory.length, offset),
    shorts(0),
  ];
  return Buffer.concat([...bodies, directory, ...end]);
}

/** `gnu` stores a long name in an entry of its own. `pax` does so for every name, after a global header as Git writes. */
export function tarOf(entries: readonly TestEntry[], format: "gnu" | "pax" = "gnu"): Buffer {
  const parts = format === "pax" ? [tarEntry({ name: "pax_global_header" }, "g", paxRecord("comment", "1a2b"))] : [];
  for (const entry of entries) {
    const name = Buffer.from(entry.name);
    if (format === "pax") parts.push(tarEntry({ name: "PaxHeader" }, "x", paxRecord("path", name.toString())));
    else if (name.length > 100)
      parts.push(tarEntry({ name: "././@LongLink" }, "L", Buffer.concat([name, Buffer.of(0)])));
    const type = isDirectory(name) ? "5" : entry.linkTo === undefined ? "0" : "2";
    parts.push(tarEntry(entry, type, Buffer.from(type === "0" ? (entry.content ?? "") : "")));
  }
  return Buffer.concat([...parts, Buffer.alloc(1024)]);
}

function tarEntry({ name, mode = 0o644, linkTo = "", size }: TestEntry, type: string, data: Buffer): Buffer {
  const block = Buffer.alloc(512 + Math.ceil(data.length / 512) * 512);
  Buffer.from(name).copy(block, 0, 0, 100);
  block.write((type === "5" ? 0o755 : mode).toString(8).padStart(7, "0"), 100);
  block.write((size ?? data.length).toString(8).padStart(11, "0"), 124);
  block.write(`        ${type}${linkTo}`, 148);
  block.write("ustar\u000000", 257);
  const sum = block.reduce((total, byte) => total + byte, 0);
  block.write(`${sum.toString(8).padStart(6, "0")}\0`, 148);
  data.copy(block, 512);
  return block;
}

/** A record starts with its own length, digits included. */
function paxRecord(key: string, value: string): Buffer {
  const rest = ` ${key}=${value}\n`;
  const length = Buffer.byteLength(rest);
  return Buffer.from(`${length + String(length + String(length).length).length}${rest}`);
}

function isDirectory(name: Buffer): boolean {
  return name.at(-1) === 0x2f;
}

function shorts(...values: readonly number[]): Buffer {
  return Buffer.from(Uint16Array.from(values).buffer);
}

function longs(...values: readonly number[]): Buffer {
  return Buffer.from(Uint32Array.from(values).buffer);
}
