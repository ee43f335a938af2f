import { contentOf } from "@landform/analysis";
import { parseFile } from "@landform/config";
import type { SourceRange, TextEdit } from "@landform/diagnostics";
import { blockRange } from "@landform/hcl";
import type { Draft } from "../../files/draft.js";
import type { Repair, VersionEdit } from "../upgrade.js";

/** The text edits, report entries (with absolute file names) and manual repairs for raising some versions. */
export interface RaisedEdits {
  readonly edits: readonly TextEdit[];
  readonly listed: readonly VersionEdit[];
  readonly repairs: readonly Repair[];
}

export function mergeVersionEdits(parts: readonly RaisedEdits[]): RaisedEdits {
  // Remove duplicates, which arise when several calls of one local module lead to the same file.
  const distinctBy = <Item>(items: readonly Item[], keyOf: (item: Item) => unknown): readonly Item[] => [
    ...new Map(items.map((item) => [JSON.stringify(keyOf(item)), item])).values(),
  ];
  return {
    edits: distinctBy(
      parts.flatMap(({ edits }) => edits),
      (edit) => edit,
    ),
    listed: distinctBy(
      parts.flatMap(({ listed }) => listed),
      ({ file, line, to }) => [file, line, to],
    ),
    repairs: parts.flatMap(({ repairs }) => repairs),
  };
}

export interface Replacement {
  readonly name: string;
  readonly from: string;
  readonly to: string;
  /** The text that precedes the version inside a source address, such as `ref=`. */
  readonly prefix?: string;
}

/**
 * Replace a version inside `range`, or inside the block whose header is at `range`. If it is not written there, search
 * the `locals` of the same file. Returns undefined unless there is exactly one match.
 */
export function replaceVersion(draft: Draft, range: SourceRange, replacement: Replacement): RaisedEdits | undefined {
  const { name, from, to, prefix } = replacement;
  const { filename } = range;
  const source = draft.source(filename) ?? new Uint8Array();
  // Decode as Latin-1, so that string indexes equal byte offsets.
  const text = Buffer.from(source).toString("latin1");
  const version = RegExp.escape(from);
  const asString = `(?<=")${version}(?=\\\\?")`;
  const inAddress = `(?<=[?&]${prefix})${version}(?=["&]|//)`;
  const pattern = new RegExp(prefix === undefined ? asString : `${inAddress}|${asString}`, "g");
  const found = Array.from(text.matchAll(pattern), ({ index }) => index);
  const within = ({ start, end }: SourceRange): readonly number[] =>
    found.filter((at) => at >= start.byte && at < end.byte);
  const { blocks } = contentOf(parseFile(source, filename).value);
  const headed = blocks.find(({ headerRange }) => headerRange.start.byte === range.start.byte);
  const direct = within(headed ? blockRange(headed) : range);
  const locals = blocks.filter(({ type }) => type === "locals").map(blockRange);
  const [at, ...others] = direct.length > 0 ? direct : locals.flatMap(within);
  if (at === undefined || others.length > 0) return undefined;
  const line = text.slice(0, at).split("\n").length;
  const edit = { filename, start: at, end: at + from.length, text: to };
  return { edits: [edit], listed: [{ name, file: filename, line, from, to }], repairs: [] };
}

export function manualRepair({ filename: file, start: { line } }: SourceRange, text: string): RaisedEdits {
  return { edits: [], listed: [], repairs: [{ kind: "version", file, line, text }] };
}

export const nothingRaised: RaisedEdits = { edits: [], listed: [], repairs: [] };
