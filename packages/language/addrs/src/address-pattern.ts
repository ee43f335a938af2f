import { memoize } from "@landform/diagnostics";
import type { InstanceKey } from "./instance-key.js";
import { type AbsResourceInstance, type ConfigResource, formatResource } from "./resource.js";

/**
 * An address in which `*` stands for any text, dots and whole keys included. An omitted key stands for every key, and a
 * module for everything in it. Only what is in brackets is compared with a key.
 */
export interface AddressPattern {
  /** As written. */
  readonly text: string;
  readonly tokens: readonly PatternToken[];
}

/** One character of the names, which may be `*`, or what is in one pair of brackets. */
export type PatternToken = string | KeyPattern;

export type KeyPattern =
  | { readonly kind: "any" }
  | { readonly kind: "exact"; readonly key: number | string }
  /** A string key that consists of these texts, with any text between each two. */
  | { readonly kind: "texts"; readonly texts: readonly string[] };

/** The type of the keys of a module call or resource block. Undefined without `count` and `for_each`. */
export type KeyType = "number" | "string" | undefined;

/** Whether `pattern` matches `instance` or a module around it. */
export function matchesPattern(pattern: AddressPattern, instance: AbsResourceInstance): boolean {
  return matchedSteps(pattern, instance) > 0;
}

/** The length of the shortest start of the address that `pattern` matches, or 0. Each module is a step, and so is the resource. */
export function matchedSteps(pattern: AddressPattern, { module, resource, key }: AbsResourceInstance): number {
  const names = [...module.map(({ name }) => `module.${name}`), formatResource(resource)];
  const keys = [...module.map((step) => step.key), key];
  const known = resultsByBlock(pattern);
  const match = () => countSteps(pattern, names, (wanted, depth) => matchesKey(wanted, keys[depth]));
  if (known === false) return match();
  const block = names.join(".");
  const result = known.get(block) ?? match();
  known.set(block, result);
  return result;
}

/**
 * Which instances of a block `pattern` matches, before their keys are known: `some` means that it depends on the keys.
 * `keyTypes` has an element for each module call on the way, and a last one for the block.
 */
export function patternCoverage(
  pattern: AddressPattern,
  { module, resource }: ConfigResource,
  keyTypes: readonly KeyType[],
): "all" | "some" | "none" {
  const names = [...module.map((name) => `module.${name}`), formatResource(resource)];
  if (countSteps(pattern, names, (wanted, depth) => canMatchKey(wanted, keyTypes[depth])) === 0) return "none";
  return countSteps(pattern, names, ({ kind }, depth) => kind === "any" && keyTypes[depth] !== undefined) > 0
    ? "all"
    : "some";
}

/** Whether `pattern` can tell two instances of one block apart. */
export function selectsKeys({ tokens }: AddressPattern): boolean {
  return tokens.some((token) => typeof token !== "string" && token.kind !== "any");
}

/** A pattern without brackets has one result for all instances of a block. */
const resultsByBlock = memoize(
  ({ tokens }: AddressPattern): Map<string, number> | false =>
    tokens.every((token) => typeof token === "string") && new Map<string, number>(),
);

/** Follows all positions in the pattern at once, so that many stars cause no backtracking. */
function countSteps(
  { tokens }: AddressPattern,
  names: readonly string[],
  acceptsKey: (wanted: KeyPattern, depth: number) => boolean,
): number {
  const pastStars = (at: readonly number[]) =>
    new Set(at.flatMap((each) => (tokens[each] === "*" ? [each, each + 1] : each)));
  let positions = pastStars([0]);
  for (const [depth, name] of names.entries()) {
    for (const character of depth === 0 ? name : `.${name}`) {
      positions = pastStars(
        [...positions].flatMap((at) => (tokens[at] === "*" ? at : tokens[at] === character ? at + 1 : [])),
      );
      if (positions.size === 0) return 0;
    }
    const atKey = [...positions].filter((at) => typeof tokens[at] === "object" && acceptsKey(tokens[at], depth));
    positions = pastStars([...positions, ...atKey.map((at) => at + 1)]);
    if (positions.has(tokens.length)) return depth + 1;
  }
  return 0;
}

function matchesKey(wanted: KeyPattern, key: InstanceKey): boolean {
  if (wanted.kind === "any") return key !== undefined;
  if (wanted.kind === "exact") return key === wanted.key;
  const [first = "", ...middle] = wanted.texts;
  const last = middle.pop() ?? "";
  if (typeof key !== "string" || !key.startsWith(first)) return false;
  let at = first.length;
  for (const text of middle) {
    const found = key.indexOf(text, at);
    if (found < 0) return false;
    at = found + text.length;
  }
  return key.slice(at).endsWith(last);
}

function canMatchKey(wanted: KeyPattern, type: KeyType): boolean {
  if (wanted.kind === "any") return type !== undefined;
  return type === (wanted.kind === "exact" ? typeof wanted.key : "string");
}
