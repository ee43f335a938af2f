import { isDeepStrictEqual } from "node:util";
import type { Attribute } from "../schema/attribute.js";
import type { Block } from "../schema/block.js";
import { hasMembers } from "../schema/collection-types.js";
import { holdsUnknown } from "../schema/plain.js";
import { isUnknown } from "../schema/unknown.js";
import type { SchemaDefinition } from "../schema/view.js";

type Members = Readonly<Record<string, unknown>>;

export interface Omissions {
  /** Whether an omitted attribute that a user can set must show as drift. */
  readonly showsDrift: boolean;
  /** Collects the names of the computed attributes whose values could not be kept. */
  readonly lost: Set<string>;
}

/** `result`, with the value that `earlier` has for each computed attribute that it omits, at any depth. */
export function keepOmitted(
  schema: SchemaDefinition,
  result: unknown,
  earlier: unknown,
  omissions: Omissions,
): unknown {
  if (result === earlier || isUnknown(result) || isUnknown(earlier) || !hasMembers(result) || !hasMembers(earlier))
    return result;
  const completed: Record<string, unknown> = {};
  for (const [name, member] of Object.entries(schema)) {
    if (result[name] !== undefined) completed[name] = keepNested(member, result[name], earlier[name], omissions);
    else if (isComputed(member) && !holdsUnknown(earlier[name])) {
      if (omissions.showsDrift && canDrift(member) && hasValue(earlier[name])) omissions.lost.add(name);
      else completed[name] = earlier[name];
    }
  }
  return completed;
}

function keepNested(member: Attribute | Block, result: unknown, earlier: unknown, omissions: Omissions): unknown {
  const nested = member.kind === "block" ? { nesting: member.schema.nesting, members: member.members } : member.nested;
  if (nested === undefined || result === earlier || isUnknown(result)) return result;
  const { nesting, members } = nested;
  if (nesting === "single" || nesting === "group") return keepOmitted(members, result, earlier, omissions);
  if (Array.isArray(result) && Array.isArray(earlier)) return keepInElements(members, result, earlier, omissions);
  if (!hasMembers(result) || !hasMembers(earlier)) return result;
  return Object.fromEntries(
    Object.entries(result).map(([key, entry]) => [key, keepOmitted(members, entry, earlier[key], omissions)]),
  );
}

function keepInElements(
  schema: SchemaDefinition,
  elements: readonly unknown[],
  earlier: readonly unknown[],
  omissions: Omissions,
): readonly unknown[] {
  if (!elements.every(hasMembers)) return elements;
  const { pairs, unpaired } = pairElements(schema, elements, earlier.filter(hasMembers));
  return elements.map((element) => {
    if (pairs.has(element)) return keepOmitted(schema, element, pairs.get(element), omissions);
    for (const [name, member] of Object.entries(schema))
      if (element[name] === undefined && isComputed(member) && unpaired.some((other) => hasValue(other[name])))
        omissions.lost.add(name);
    return element;
  });
}

/** Find each element's earlier self by its content. A service may change the order, so positions prove nothing. */
function pairElements(
  schema: SchemaDefinition,
  elements: readonly Members[],
  earlier: readonly Members[],
): { readonly pairs: ReadonlyMap<Members, Members>; readonly unpaired: readonly Members[] } {
  const names = Object.keys(schema);
  const required = names.filter((name) => schema[name]?.kind === "attribute" && schema[name].schema.required);
  const pairs = new Map<Members, Members>();
  const unpaired = [...earlier];
  const isOnlyElement = elements.length === 1 && earlier.length === 1;
  for (const keys of [["id"], names, required])
    for (const element of elements) {
      const given = keys.filter((name) => name in schema && hasValue(element[name]));
      const isComparable = given.length > 0 || (isOnlyElement && keys === required);
      if (pairs.has(element) || !isComparable) continue;
      const index = unpaired.findIndex((other) => isSameElement(element, other, given));
      const [found] = index < 0 ? [] : unpaired.splice(index, 1);
      if (found !== undefined) pairs.set(element, found);
    }
  return { pairs, unpaired };
}

function isSameElement(a: Members, b: Members, keys: readonly string[]): boolean {
  if (hasValue(a.id) && hasValue(b.id) && a.id !== b.id) return false;
  return keys.every((name) => isDeepStrictEqual(a[name], b[name]));
}

function hasValue(part: unknown): boolean {
  return part !== undefined && part !== null && !holdsUnknown(part);
}

function isComputed(member: Attribute | Block): boolean {
  if (member.kind === "block") return member.schema.block.computed === true;
  return member.schema.computed === true && member.defaultValue === undefined;
}

/** Services do not repeat secrets, so the absence of one says nothing about the object. */
function canDrift(member: Attribute | Block): boolean {
  return member.kind === "block" || (member.schema.optional === true && member.schema.sensitive !== true);
}
