// PlainBuffer is Tablestore's binary format for rows. Locks and digests need only cells that hold text.

/** Names and texts of cells. */
export type Cells = Readonly<Record<string, string>>;

const header = 0x75;
const textType = 3;
const tags = {
  primaryKey: 1,
  attributes: 2,
  cell: 3,
  name: 4,
  value: 5,
  timestamp: 7,
  deletion: 8,
  rowChecksum: 9,
  cellChecksum: 10,
} as const;

/** Without `attributes`, the result names a row. `isDeletion` marks it for `DeleteRow`. */
export function encodeRow(primaryKey: Cells, attributes: Cells = {}, isDeletion = false): Buffer {
  const [keyCells, otherCells] = [encodeCells(primaryKey), encodeCells(attributes)];
  const checksums = [...keyCells, ...otherCells].map(({ checksum }) => checksum);
  return Buffer.concat([
    uint32(header),
    Buffer.of(tags.primaryKey),
    ...keyCells.map(({ bytes }) => bytes),
    ...(otherCells.length > 0 ? [Buffer.of(tags.attributes), ...otherCells.map(({ bytes }) => bytes)] : []),
    ...(isDeletion ? [Buffer.of(tags.deletion)] : []),
    Buffer.of(tags.rowChecksum, crc8(Buffer.of(...checksums, Number(isDeletion)))),
  ]);
}

/** A value with its type, as cells and conditions hold it. */
export function encodeText(text: string): Buffer {
  return Buffer.concat([Buffer.of(textType), sized(Buffer.from(text))]);
}

/** The cells of a row that hold text. Undefined if the bytes are not a whole row. */
export function decodeRow(row: Buffer): ReadonlyMap<string, string> | undefined {
  if (row.length < 4 || row.readUInt32LE(0) !== header) return undefined;
  const cells = new Map<string, string>();
  let name = "";
  for (let at = 4; at < row.length;) {
    const tag = row[at++];
    if (tag === tags.rowChecksum) return cells;
    if (tag === tags.name || tag === tags.value) {
      if (at + 4 > row.length) return undefined;
      const content = row.subarray(at + 4, at + 4 + row.readUInt32LE(at));
      at += 4 + content.length;
      if (tag === tags.name) name = content.toString();
      else if (content[0] === textType) cells.set(name, content.toString("utf8", 5));
    } else if (tag === tags.timestamp) at += 8;
    else if (tag === tags.cellChecksum) at += 1;
    else if (tag !== tags.primaryKey && tag !== tags.attributes && tag !== tags.cell) return undefined;
  }
  return undefined;
}

function encodeCells(cells: Cells): readonly { readonly bytes: Buffer; readonly checksum: number }[] {
  return Object.entries(cells).map(([key, text]) => {
    const [name, value] = [Buffer.from(key), encodeText(text)];
    const checksum = crc8(Buffer.concat([name, value]));
    const parts = [Buffer.of(tags.cell, tags.name), sized(name), Buffer.of(tags.value), sized(value)];
    return { bytes: Buffer.concat([...parts, Buffer.of(tags.cellChecksum, checksum)]), checksum };
  });
}

function sized(bytes: Buffer): Buffer {
  return Buffer.concat([uint32(bytes.length), bytes]);
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32LE(value);
  return bytes;
}

/** With the polynomial x^8 + x^2 + x + 1. */
function crc8(bytes: Uint8Array): number {
  let sum = 0;
  for (const byte of bytes) {
    sum ^= byte;
    for (let bit = 0; bit < 8; bit++) sum = ((sum << 1) ^ (sum & 0x80 ? 0x07 : 0)) & 0xff;
  }
  return sum;
}
