// The protocol buffers of the three operations on rows that locks and digests need.
import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { type Cells, encodeRow, encodeText } from "./plain-buffer.js";

/** What a change expects of the row. With `holds`, the row must exist, and have that text in that column. */
export type RowCondition =
  { readonly kind: "none" | "absent" } | { readonly kind: "holds"; readonly column: string; readonly text: string };

export function getRowRequest(table: string, key: Cells): Uint8Array {
  return message({ 1: Buffer.from(table), 2: encodeRow(key), 5: 1 /* the latest version only */ });
}

export function putRowRequest(table: string, key: Cells, cells: Cells, condition: RowCondition): Uint8Array {
  return message({ 1: Buffer.from(table), 2: encodeRow(key, cells), 3: encodeCondition(condition) });
}

export function deleteRowRequest(table: string, key: Cells, condition: RowCondition): Uint8Array {
  return message({ 1: Buffer.from(table), 2: encodeRow(key, {}, true), 3: encodeCondition(condition) });
}

/** The row in an answer to `GetRow`: empty if there is none, and undefined if this is no such answer. */
export function rowIn(answer: Uint8Array): Buffer | undefined {
  return byteFields(answer).get(2);
}

/** Both members are empty if the answer is not Tablestore's. */
export function errorIn(answer: Uint8Array): { readonly code: string; readonly message: string } {
  const fields = byteFields(answer);
  return { code: fields.get(1)?.toString() ?? "", message: fields.get(2)?.toString() ?? "" };
}

const existence = { none: 0, holds: 1, absent: 2 } as const;
const [singleColumnFilter, equal, yes] = [1, 1, 1];

function encodeCondition(condition: RowCondition): Uint8Array {
  const expected = { 1: existence[condition.kind] };
  if (condition.kind !== "holds") return message(expected);
  const { column, text } = condition;
  // The last two fields: a missing column fails the condition, and only its latest version counts.
  const comparison = message({ 1: equal, 2: Buffer.from(column), 3: encodeText(text), 4: yes, 5: yes });
  return message({ ...expected, 2: message({ 1: singleColumnFilter, 2: comparison }) });
}

function message(fields: Readonly<Record<number, number | Uint8Array>>): Uint8Array {
  const writer = new BinaryWriter();
  for (const [number, value] of Object.entries(fields)) {
    if (typeof value === "number") writer.tag(Number(number), WireType.Varint).uint32(value);
    else writer.tag(Number(number), WireType.LengthDelimited).bytes(value);
  }
  return writer.finish();
}

/** Empty if the bytes are not a message. */
function byteFields(bytes: Uint8Array): ReadonlyMap<number, Buffer> {
  const fields = new Map<number, Buffer>();
  try {
    for (const reader = new BinaryReader(bytes); reader.pos < reader.len;) {
      const [number, type] = reader.tag();
      if (type === WireType.LengthDelimited) fields.set(number, Buffer.from(reader.bytes()));
      else reader.skip(type, number);
    }
    return fields;
  } catch {
    return new Map();
  }
}
