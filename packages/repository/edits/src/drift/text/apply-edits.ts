import { dynamicNull, objectValue, type Value } from "@landform/cty";
import type { TextEdit } from "@landform/diagnostics";
import { quoteText } from "@landform/hcl";
import type { Draft } from "../../files/draft.js";
import { primitiveText } from "../values/parts.js";
import { applyPatch } from "../values/patch.js";
import { containerSplices } from "./container-splices.js";
import type { Edit, Span, Syntax } from "./edit.js";
import { escapeTemplate, fillPlaceholder, fillWithTable, inlineLiteral, literalLines } from "./literal.js";
import { SourceText, type Splice } from "./source-text.js";

/** `draft` with these edits applied. Their offsets refer to its files. Undefined if two of them overlap. */
export function withEdits(draft: Draft, edits: readonly Edit[]): Draft | undefined {
  return draft.edit(
    [...splicesByFile(draft, edits)].flatMap(([filename, { splices }]) =>
      splices.map(({ start, end, text }): TextEdit => ({ filename, start, end, text })),
    ),
  );
}

/** Convert edits to text replacements ("splices"), grouped by file. */
export function splicesByFile(
  draft: Draft,
  edits: readonly Edit[],
): ReadonlyMap<string, { readonly source: SourceText; readonly splices: readonly Splice[] }> {
  const distinct = new Map(edits.map((edit) => [editId(edit), edit]));
  const byFile = Map.groupBy(distinct.values(), ({ file }) => file);
  return new Map(
    Array.from(byFile, ([file, own]) => {
      const source = new SourceText(draft.source(file) ?? new Uint8Array());
      return [file, { source, splices: textSplicesOf(own, source) }];
    }),
  );
}

/** A key that is equal for edits which write the same value to the same location. */
export function editId(edit: Edit): string {
  const { location, base, patch, instance } = edit;
  return location.kind === "removal"
    ? locationId(edit)
    : `${locationId(edit)} ${JSON.stringify(instance?.key)} ${inlineLiteral(applyPatch(base, patch), "json")}`;
}

/** A key that is equal for edits of the same location. */
export function locationId(edit: Edit): string {
  const { file, patch } = edit;
  const location = edit.instance?.lookup ?? edit.location;
  if (location.kind === "value" || location.kind === "text") return `${file} ${location.start}`;
  if (location.kind === "code") return `${file} ${location.start} ${location.code}`;
  const place = `${file} ${location.container.start} ${location.container.kind} ${location.kind}`;
  if (location.kind !== "removal" && location.code !== undefined)
    return `${place} ${location.index} ${"name" in location && location.name} ${location.code}`;
  if (location.kind === "member") return `${place} ${location.name}`;
  return `${place} ${location.index} ${location.kind === "removal" ? "" : inlineLiteral(applyPatch(undefined, patch), "json")}`;
}

type Merged = Edit & { readonly id: string; readonly value: Value };

function textSplicesOf(edits: readonly Edit[], source: SourceText): readonly Splice[] {
  const merged = [...Map.groupBy(edits, locationId)].flatMap(([id, own]) => mergeEdits(id, own, source) ?? []);
  const replaced = merged.flatMap(({ location, value, syntax }): readonly Splice[] => {
    if ("container" in location) return [];
    const { start, end } = location;
    if (location.kind === "code")
      return [{ start, end, text: fillPlaceholder(location.code, value).replaceAll("\r\n", "\n") }];
    if (location.kind === "value")
      return [{ start, end, text: replacementLiteralText(value, location, syntax, source) }];
    return [{ start, end, text: (location.isQuoted ? quoteText : escapeTemplate)(primitiveText(value) ?? "") }];
  });
  const inContainers = merged.flatMap(({ location, id, value, syntax }) =>
    "container" in location ? { ...location, id, value, syntax } : [],
  );
  const groups = Map.groupBy(inContainers, ({ container }) => `${container.start} ${container.kind}`);
  const reshaped = [...groups.values()].flatMap((own) => {
    const removed = new Set(own.flatMap((item) => (item.kind === "removal" ? item.index : [])));
    const added = own.flatMap((item) => (item.kind === "removal" ? [] : item)).toSorted((a, b) => a.index - b.index);
    return own[0] ? containerSplices({ ...own[0], removed, added }, source) : [];
  });
  return [...replaced, ...reshaped];
}

/** Combine the edits of one location. */
function mergeEdits(id: string, edits: readonly Edit[], source: SourceText): Merged | undefined {
  const [first] = edits;
  if (first === undefined) return undefined;
  const valueAfter = (own: readonly Edit[]): Value =>
    own.reduce((sum, { patch }) => applyPatch(sum, patch), first.base ?? dynamicNull);
  const byKey = Map.groupBy(edits, ({ instance }) => instance?.key ?? "");
  const lookup = first.instance?.lookup;
  if (byKey.size === 1 || lookup === undefined || !("code" in lookup))
    return { ...first, id, value: valueAfter(edits) };
  const value = objectValue(new Map(Array.from(byKey, ([key, own]) => [key, valueAfter(own)])));
  // The lines of a new item are indented when it is inserted.
  const indent = lookup.kind === "code" ? source.indentAt(lookup.start) : "";
  return { ...first, id, value, location: { ...lookup, code: fillWithTable(lookup.code ?? "", value, indent) } };
}

/** The text that replaces a literal. A string keeps its style: a heredoc, a YAML block scalar, or YAML's quotes. */
function replacementLiteralText(value: Value, { start, end }: Span, syntax: Syntax, source: SourceText): string {
  const old = source.slice(start, end);
  const text = value.type.kind === "string" ? primitiveText(value) : undefined;
  const lineEnd = /\r?\n$/.test(old) ? "\n" : "";
  const [opener = "", ...lines] = old.trimEnd().split(/\r?\n/);
  const isHeredoc = syntax === "hcl" && opener.startsWith("<<");
  if (text?.endsWith("\n") && (isHeredoc || (syntax === "yaml" && opener === "|"))) {
    const content = (isHeredoc ? lines.slice(0, -1) : lines).filter((line) => line.trim() !== "");
    const [least = ""] = content.map((line) => /^[ \t]*/.exec(line)?.[0] ?? "").sort((a, b) => a.length - b.length);
    const indent = isHeredoc && !opener.startsWith("<<-") ? "" : least;
    const body = (isHeredoc ? escapeTemplate(text) : text).slice(0, -1).replace(/^(?=.)/gm, indent);
    return [opener, body, ...(isHeredoc ? lines.slice(-1) : [])].join("\n") + lineEnd;
  }
  if (syntax === "yaml" && text !== undefined && old.startsWith('"')) return JSON.stringify(text);
  if (syntax === "yaml" && text !== undefined && old.startsWith("'") && /^[ -~]*$/.test(text))
    return `'${text.replaceAll("'", "''")}'`;
  // In YAML, `key:` is null and has no text, so the new value needs a space after the colon.
  const gap = old === "" && source.slice(start - 1, start) !== " " ? " " : "";
  return gap + literalLines(value, syntax).join(`\n${source.indentAt(start)}`) + lineEnd;
}
