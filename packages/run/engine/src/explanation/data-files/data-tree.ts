// One form for the content of a data file and for the value of an attribute, so that each can be found in the other.
import { asList, asMap, type Value } from "@landform/cty";
import { leavesOf } from "@landform/plan";

export interface DataTree {
  /** `lines` is a text that holds no data. */
  readonly kind: "scalar" | "map" | "list" | "set" | "lines";
  /** Of a scalar, and of a collection that a text encodes. */
  readonly text?: string | undefined;
  /** By key or index. */
  readonly parts: ReadonlyMap<string, DataTree>;
  /** In the file, from 1. */
  readonly line: number;
  /** For a row of a CSV file: where its keys are written. */
  readonly headerLine?: number | undefined;
  /** It is written at a YAML anchor, and is here through an alias. */
  readonly isAliased?: boolean;
}

export function treeOfLines(text: string): DataTree {
  const lines = text.split("\n").map((line, at) => scalar(line, at + 1));
  return { kind: "lines", text, line: 1, parts: byIndex(lines) };
}

/** Null, unknown and marked parts are empty. */
export function treeOfValue(value: Value | undefined): DataTree {
  // A value is in no file.
  const line = 0;
  if (value?.kind !== "known" || value.marks.size > 0) return scalar(undefined, line);
  const { kind } = value.type;
  if (kind === "map" || kind === "object")
    return { kind: "map", line, parts: new Map(Array.from(asMap(value), ([key, part]) => [key, treeOfValue(part)])) };
  if (kind === "list" || kind === "tuple" || kind === "set")
    return {
      kind: kind === "set" ? kind : "list",
      line,
      parts: byIndex(asList(value).map((part) => treeOfValue(part))),
    };
  const [leaf] = leavesOf(value).known.values();
  return scalar(leaf?.text ?? "", line);
}

/** The document or script that `text` is, or holds in base64. Undefined for a mere line. */
export function documentIn(text: string): string | undefined {
  const isDocument = (each: string): boolean => /^[[{]|\n/.test(each);
  if (isDocument(text)) return text;
  if (text.length % 4 !== 0 || !/^[A-Za-z\d+/]{8,}={0,2}$/.test(text)) return undefined;
  const decoded = new TextDecoder().decode(Uint8Array.from(atob(text), (character) => character.charCodeAt(0)));
  return isDocument(decoded) && !decoded.includes("\ufffd") ? decoded : undefined;
}

const sizes = new WeakMap<DataTree["parts"], number>();

/** The number of nodes, with every alias expanded. */
export function sizeOf({ parts }: DataTree): number {
  if (parts.size === 0) return 1;
  const size = sizes.get(parts) ?? [...parts.values()].reduce((sum, part) => sum + sizeOf(part), 1);
  sizes.set(parts, size);
  return size;
}

const noParts: DataTree["parts"] = new Map();

export function scalar(text: string | undefined, line: number): DataTree {
  return { kind: "scalar", text, line, parts: noParts };
}

export function byIndex(parts: readonly DataTree[]): DataTree["parts"] {
  return new Map(parts.map((part, index) => [String(index), part]));
}
