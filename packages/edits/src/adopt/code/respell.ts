import { asMap, asString, objectValue, stringValue } from "@landform/cty";
import type { Dialect } from "@landform/dialect";
import { dataOf } from "../data.js";
import type { FoundObject } from "../objects/find-objects.js";
import { type ImportSource, type ReadObject, readObject } from "../objects/read-object.js";

/**
 * A provider may list an object under another spelling than it gives to the same argument of a block, such as a DNS name with
 * a final dot. Imported like that, the object would be replaced. This imports it by the block's spelling. Undefined unless
 * that gives an object that is equal in all else.
 */
export async function readRespelled(
  { provider }: FoundObject,
  read: ReadObject,
  [listed, wanted]: readonly [string, string],
  dialect: Dialect,
): Promise<ReadObject | undefined> {
  const respell = (text: string): string => text.replaceAll(listed, () => wanted);
  const again = await readObject(provider, read.type, respelledSource(read.source, respell), dialect);
  if (again.kind !== "read") return undefined;
  const after = dataOf(again.value);
  const isEqual = Object.entries(dataOf(read.value)).every(
    ([name, value]) =>
      JSON.stringify(value) === JSON.stringify(after[name]) ||
      (typeof value === "string" && respell(value) === after[name]),
  );
  return isEqual ? again : undefined;
}

function respelledSource(source: ImportSource, respell: (text: string) => string): ImportSource {
  if ("id" in source) return { id: respell(source.id) };
  const parts = Array.from(asMap(source.identity), ([name, part]) => {
    const isText = part.kind === "known" && part.type.kind === "string";
    return [name, isText ? stringValue(respell(asString(part))) : part] as const;
  });
  return { identity: objectValue(new Map(parts)) };
}
