// A plan has no previous values of variables, so it cannot tell which origin has changed. It can tell which are unlikely to.

import { asList, asMap, deepMarksOf, isSecret, type Value } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import { leavesOf } from "@landform/plan";
import { keyOf, type Selector } from "../evaluate/selector.js";
import { documentIn } from "./data-files/data-tree.js";

/** The old and the new value of what is being explained. Undefined where there is none. */
export interface Compared {
  readonly before: Value | undefined;
  readonly after: Value | undefined;
  /** The difference undoes an outside change, so the configuration gives what it gave before. */
  readonly isRestored?: boolean;
}

/** Whether the selected part of `value` is null or absent, although the value being explained is not. */
export function addsNothing(value: Value, selector: Selector, compared: Compared | undefined): boolean {
  const isRemoved = compared !== undefined && isMissing(compared.after);
  return !isRemoved && isMissing(selected(value, selector));
}

/** Whether the selected part of `value` has a text that the new value contains, and the old one does not. */
export function showsAsNew(value: Value, selector: Selector, compared: Compared | undefined): boolean {
  const part = selected(value, selector);
  const { before: old, after: planned } = compared ?? {};
  // All of a new value is new, so that shows nothing.
  if (part === undefined || old === undefined || planned === undefined || isMissing(old)) return false;
  const [before, after] = [textOf(old), textOf(planned)];
  return textsOf(part).some((text) => after.includes(text) && !before.includes(text));
}

/**
 * Whether the selected part of `value` accounts for the change: it is the new value, or has a word that only the new value
 * has. A new entry is accounted for only by a collection. Secrets are not compared.
 */
export function hasNewValue(value: Value, selector: Selector, compared: Compared | undefined): boolean {
  const { before, after } = compared ?? {};
  const part = selected(value, selector);
  if (part === undefined || after === undefined || ![part, before, after].every(isComparable)) return false;
  if (before === undefined && selector.length === 0) return false;
  if (textOf(part) === textOf(after)) return true;
  if (before === undefined || isMissing(before)) return false;
  return textsOf(part).some((text) => hasWord(after, text) && !hasWord(before, text));
}

/** Whether the configuration replaces one value with another. Only then can a deleted override have uncovered a fallback. */
export function replacesValue(compared: Compared | undefined): boolean {
  return !compared?.isRestored && !isMissing(compared?.before) && !isMissing(compared?.after);
}

/** Whether an entry is removed, and the selected part of `value` lacks it too. */
export function lacksRemovedEntry(value: Value, selector: Selector, compared: Compared | undefined): boolean {
  const isRemoved = compared !== undefined && compared.after === undefined;
  return isRemoved && selector.length > 0 && isMissing(selected(value, selector));
}

const wordsOf = (text: string): string => ` ${text.replace(/[^\p{L}\p{N}]+/gu, " ").trim()} `;
const wordsIn = memoize((value: Value): string =>
  wordsOf(
    textsOf(value)
      .map((text) => documentIn(text) ?? text)
      .join("\0"),
  ),
);

function hasWord(value: Value, text: string): boolean {
  return wordsIn(value).includes(wordsOf(text));
}

function isComparable(value: Value | undefined): boolean {
  return value === undefined || (value.kind !== "unknown" && !isSecret(deepMarksOf(value)));
}

const textsOf = memoize((value: Value): readonly string[] =>
  Array.from(leavesOf(value).known.values(), ({ text }) => text),
);

const textOf = memoize((value: Value): string => textsOf(value).join("\0"));

function isMissing(value: Value | undefined): boolean {
  return value === undefined || value.kind === "null";
}

/** Undefined for an absent key. At a wildcard, or at what is no collection, the rest of the selector is ignored. */
export function selected(value: Value | undefined, [step, ...rest]: Selector): Value | undefined {
  const key = keyOf(step);
  if (value?.kind !== "known" || key === undefined || value.marks.size > 0) return value;
  const { kind } = value.type;
  if (kind === "map" || kind === "object") return selected(asMap(value).get(String(key)), rest);
  return kind === "list" || kind === "tuple" ? selected(asList(value)[Number(key)], rest) : value;
}
