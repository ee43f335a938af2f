// Wishes for strings: those that are put together, and those that hold JSON or YAML.

import path from "node:path";
import { isConstant } from "@landform/analysis";
import { stringValue, type Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { type Expression, evaluate, type TemplateExpression } from "@landform/hcl";
import { jsonDocument, yamlDocument } from "../text/documents.js";
import type { Edit } from "../text/edit.js";
import { decodedJson, primitiveText } from "../values/parts.js";
import { setTo, type Wish, wishesBetween } from "../values/wish.js";
import { spanOf } from "./follow-collection.js";
import { editAt, evaluated, type Frame, type Site, siteIn, stop, together, type Ways } from "./site.js";

/** One part of the template changes, if the text around it stays. */
export function followTemplate({ parts, range }: TemplateExpression, wish: Wish, site: Site): Ways {
  const wanted = wantedText(wish);
  const texts = parts.map((part) => primitiveText(evaluated(part, site)));
  if (wanted === undefined || texts.includes(undefined)) return stop("computed", range);
  const opener = new TextDecoder().decode(site.code.source(range.filename)?.subarray(range.start.byte).subarray(0, 3));
  const inPart = (part: Expression, index: number): Ways => {
    const text = between(wanted, texts.slice(0, index).join(""), texts.slice(index + 1).join(""));
    if (text === undefined) return [];
    if (part.kind !== "literal") return site.follow(part, setTo(stringValue(text)), site);
    const slot = { kind: "text", isQuoted: opener.startsWith('"'), ...spanOf(part.range) } as const;
    // The text of an indented heredoc is not what the file has.
    return opener === "<<-" ? [] : editAt(part.range, slot, setTo(stringValue(text)), site);
  };
  const ranked = [...parts.entries()].sort(([, a], [, b]) => Number(isConstant(a)) - Number(isConstant(b)));
  return [...ranked.flatMap(([index, part]) => inPart(part, index)), ...stop("computed", range)];
}

export function wantedText(wish: Wish): string | undefined {
  return wish.kind === "set" && wish.path.length === 0 ? primitiveText(wish.value) : undefined;
}

/** What `text` has between a prefix and a suffix, if it has both. */
export function between(text: string, prefix: string, suffix: string): string | undefined {
  const fits = text.length >= prefix.length + suffix.length && text.startsWith(prefix) && text.endsWith(suffix);
  return fits ? text.slice(prefix.length, text.length - suffix.length) : undefined;
}

/** The wishes for the content of a JSON string. Undefined unless it holds JSON now and should do so afterwards. */
export function jsonWishes(wish: Wish, current: Value | undefined): readonly Wish[] | undefined {
  const [from, to] = [decodedJson(current), wish.kind === "set" ? decodedJson(wish.value) : undefined];
  return from && to && wishesBetween(from, to);
}

/** JSON in a heredoc is edited entry by entry, since providers report it without its layout. */
export function followHeredocJson({ range }: Expression, wish: Wish, current: Value | undefined, site: Site) {
  const wishes = jsonWishes(wish, current);
  const text = wishes && site.code.source(range.filename)?.subarray(range.start.byte, range.end.byte);
  if (!wishes || !text || new TextDecoder().decode(text.subarray(0, 2)) !== "<<") return undefined;
  const [from, to] = [text.indexOf(lineFeed) + 1, text.lastIndexOf(lineFeed, -2)];
  const start = { line: range.start.line + 1, column: 1, byte: range.start.byte + from };
  const document = jsonDocument(text.subarray(from, to), range.filename, true, start);
  return document && together(wishes.map((each) => site.follow(document, each, { ...site, syntax: "jsonTemplate" })));
}

const lineFeed = 0x0a;

/** Follow wishes into the document that `call` reads, if it is a call of `file` or `templatefile`. */
export function followFile(call: Expression, syntax: "json" | "yaml", wishes: readonly Wish[], site: Site): Ways {
  const isTemplate = call.kind === "call" && call.name === "templatefile";
  const [argument] = call.kind === "call" && (isTemplate || call.name === "file") ? call.args : [];
  const name = argument && primitiveText(evaluated(argument, site));
  const filename = name && path.resolve(site.frame.directory, name);
  const source = filename && site.code.source(filename);
  const text = source && (isTemplate ? withoutInterpolations(source) : source);
  const document = text && (syntax === "yaml" ? yamlDocument(text, filename) : jsonDocument(text, filename, false));
  if (!document || !text || !source) return stop("computed", call.range);
  const ways = together(wishes.map((wish) => site.follow(document, wish, { ...siteIn(constants, site), syntax })));
  const replacesInterpolation = ({ slot }: Edit): boolean =>
    slot.kind === "value" &&
    Buffer.compare(text.subarray(slot.start, slot.end), source.subarray(slot.start, slot.end)) !== 0;
  return ways.flatMap((way) =>
    way.kind === "edits" && way.edits.some(replacesInterpolation) ? stop("computed", call.range) : way,
  );
}

/** A template with a word of the same length in place of each interpolation, so that it can be parsed. */
function withoutInterpolations(source: Uint8Array): Uint8Array {
  const text = Buffer.from(source).toString("latin1");
  return Buffer.from(
    text.replace(/\$\{(?:[^{}\n]|\{[^{}\n]*\})*\}/g, ({ length }) => "x".repeat(length)),
    "latin1",
  );
}

/** The frame of a file that has only values. */
export const constants: Frame = {
  directory: ".",
  evaluate(expression) {
    const diags = new DiagnosticList();
    const value = evaluate(expression, undefined, diags);
    return diags.hasErrors ? undefined : value;
  },
  reference: (_root, _wish, _from, range) => stop("computed", range),
};
