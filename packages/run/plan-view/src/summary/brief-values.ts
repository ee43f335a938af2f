// Values in the few words that a line of the summary has for them.
import { escapeLine, formatCount, quoted } from "@landform/diagnostics";
import { formatJson, type Json } from "@landform/json-output";
import { type DiffNode, hiddenValue } from "../diff/diff-node.js";
import { attributeName } from "../render/layout.js";
import { decodeJson } from "../smallest/decode-text.js";
import { isBlank, isHidden, isSequence, isZero, nameOf, partsOf, primitiveOf } from "../smallest/sides.js";
import { diffData } from "../smallest/smallest-diff.js";

const mostParts = 4;
const mostWildcards = 12;

/** A value that is added or removed as a whole: its name, its wildcards, a few other parts, and the number of the rest. */
export function brief(value: DiffNode, depth = 0): string {
  const side = decoded(value);
  if (side.kind === "primitive") return withLineCount(side.after ?? side.before);
  if (side.kind === "unknown") return "(known after apply)";
  if (isHidden(side) || side.kind === "writeOnly") return hiddenValue;
  const isName = (part: DiffNode): number => Number(part.kind === "primitive" && primitiveOf(part) === nameOf(side));
  const parts = [...partsOf(side)]
    .filter(([, part]) => isSequence(side) || !isBlank(part))
    .map(([key, part]) => ({
      key,
      part,
      breadth: breadthOf(part),
      isLeading: isName(part) > 0 || /^(?:effect|action)$/i.test(key),
    }))
    .sort((a, b) => isName(b.part) - isName(a.part));
  const essential = parts.filter(({ isLeading, breadth }) => isLeading || breadth > 0).length;
  const room = parts.length === 1 ? 1 : Math.max(mostParts - 2 * depth, Math.min(essential, mostWildcards));
  const ranked = parts.toSorted(
    (a, b) =>
      Number(b.isLeading) - Number(a.isLeading) ||
      b.breadth - a.breadth ||
      Number(saysLittle(a.part)) - Number(saysLittle(b.part)),
  );
  const kept = new Set(ranked.slice(0, room));
  const inner = parts.length === 1 ? depth : depth + 1;
  const texts = parts
    .filter((each) => kept.has(each))
    .map(({ key, part }) => `${isSequence(side) ? "" : `${attributeName(key)} = `}${brief(part, inner)}`);
  if (kept.size < parts.length) texts.push(`… ${formatCount(parts.length - kept.size)} more`);
  return isSequence(side) ? `[${texts.join(", ")}]` : `{${texts.join(", ")}}`;
}

function withLineCount(value: Json): string {
  const lines = typeof value === "string" ? value.trimEnd().split("\n").length : 1;
  return lines > 1 ? `${shown(value)} (${formatCount(lines)} lines)` : shown(value);
}

function saysLittle(part: DiffNode): boolean {
  return part.kind === "unknown" || isZero(part);
}

/** The data of a string that holds JSON, such as a policy. Any other value is returned as it is. */
function decoded(side: DiffNode): DiffNode {
  const text = primitiveOf(side);
  const data = typeof text === "string" ? decodeJson(text) : undefined;
  return data === undefined ? side : diffData(undefined, data);
}

const everything = /^(?:(?:[\w-]+:)?\*|0\.0\.0\.0\/0|::\/0)$/;

/** 2 if a value has a wildcard such as `*` or `iam:*`, 1 if it has a narrower one such as `s3:Get*`, and otherwise 0. */
export function breadthOf(value: DiffNode): number {
  const side = decoded(value);
  const text = primitiveOf(side);
  if (typeof text === "string") return everything.test(text) ? 2 : Number(text.includes("*") && !/\s/.test(text));
  return [...partsOf(side).values()].reduce((most, part) => Math.max(most, breadthOf(part)), 0);
}

const longestValue = 40;
/** How much of the common start of two long strings is kept. */
const context = 12;

export function transition(before: Json, after: Json): string {
  if (before === hiddenValue && after === hiddenValue) return hiddenValue;
  if (typeof before !== "string" || typeof after !== "string") {
    const [old, next] = [shown(before), shown(after)];
    return old === next ? `${formatJson(before)} → ${formatJson(after)}` : `${old} → ${next}`;
  }
  let common = 0;
  if (Math.max(before.length, after.length) > longestValue)
    while (common < before.length && before[common] === after[common]) common++;
  const start = Math.max(0, common - context);
  return `${shown(before, start)} → ${shown(after, start)}`;
}

/** Many providers keep numbers in strings, so those have no quotes. A long string is cut to a part from `start`. */
export function shown(value: Json, start?: number): string {
  if (typeof value !== "string") return formatJson(value);
  if (value === hiddenValue || /^\d{1,15}$/.test(value)) return value;
  return escapeLine(quoted(start === undefined ? withoutMiddle(value) : partFrom(value, start)));
}

/** Names such as ARNs differ at their ends. */
function withoutMiddle(text: string): string {
  return text.length <= 2 * longestValue ? text : `${text.slice(0, longestValue)}…${text.slice(-longestValue)}`;
}

function partFrom(text: string, start: number): string {
  const end = start + longestValue;
  return `${start > 0 ? "…" : ""}${text.slice(start, end)}${end < text.length ? "…" : ""}`;
}
