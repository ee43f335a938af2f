// A near miss is a test that fails only for the form of a value: 22 is not "22". That alone is no mistake, because the
// policy may go on to test the other form. It is one if the policy would report more had the test held, which a trial shows.
import { types } from "node:util";
import type { UserFiles } from "@landform/typescript";
import { viewKind } from "../strict-members.js";
import { currentSite, type Site } from "./sites.js";
import type { UnsetAttributes } from "./unset-attributes.js";

export const advice = {
  unset: "A value that is not set is null, and never undefined or absent. Write value == null.",
  absent: "A key that a map lacks is undefined, and not null. Write value == null.",
  blocks: "Nested blocks are a list, which is empty if there are none. Test its length.",
  type: "A number or a boolean never equals a string. Compare values of one type.",
  list: "A list equals only itself, and `in` looks for an index. Use includes, some or every on the list.",
  falseText: 'This attribute is the string "false", which is true as a condition. Compare it with "true".',
  notANumber:
    "A number is NaN, as after adding undefined, and every comparison with it is false. Give the missing value a default.",
  count: "A list is compared with a number. Compare its length.",
  mapCount: "A map has no length or size. Write Object.keys(map).length.",
  objects: "This list holds objects, and none equals a string. Use some, and compare a member.",
  selection: "An empty list is true as a condition. Test its length, or use some.",
  validation: "The result of a failed validation is an object, and true as a condition. Test its success or its error.",
} as const;

export interface NearMiss extends Site {
  readonly advice: string;
}

/** For the objects that a policy has made without the plan, the keys of their nulls. Any other null may be the plan's. */
const ownNulls = new WeakMap<object, ReadonlySet<string>>();

/** `value` is a literal, or was made while the policy's file loaded. */
export function noteConstant(value: unknown): void {
  const reached = new Set([value]);
  for (const each of reached) {
    if (typeof each !== "object" || each === null || types.isProxy(each) || ownNulls.has(each)) continue;
    const isData = Array.isArray(each) || [null, Object.prototype].includes(Object.getPrototypeOf(each));
    const members = isData
      ? Object.entries(Object.getOwnPropertyDescriptors(each)).map(([key, member]) => [key, member.value])
      : [];
    const entries = each instanceof Map ? [...each] : members;
    ownNulls.set(each, new Set(entries.flatMap(([key, member]) => (member === null ? [String(key)] : []))));
    for (const [, member] of entries) reached.add(member);
  }
}

/** The near misses of one call of a check. */
export class NearMisses {
  /** By the key of their site. */
  readonly found = new Map<string, NearMiss>();
  /** The sites that ask for a member that the policy then reads, or for a list whose length it then reads. They check a shape. */
  readonly shapeTests = new Set<string>();
  /** For each object and name that a test for a member was about, its site. */
  readonly #asked = new Map<unknown, Map<unknown, string>>();
  readonly #files: UserFiles;
  readonly #trialSite: string | undefined;
  readonly #unset: UnsetAttributes;
  /** The last null that the policy read was in its own data, where it may differ from `undefined` on purpose. */
  #isOwnNull = false;
  #isAfterAbsentKey = false;
  #hasCalculatedWithUndefined = false;

  constructor(files: UserFiles, trialSite: string | undefined, unset: UnsetAttributes) {
    this.#unset = unset;
    this.#files = files;
    this.#trialSite = trialSite;
  }

  /** `source` is the value of the plan that `member` was read from, or of which its owner is a copy. */
  noteRead(source: unknown, name: unknown, member: unknown): void {
    const site = this.#asked.get(source)?.get(name);
    if (site !== undefined) this.shapeTests.add(site);
    if (member === null) this.#isOwnNull = ownNulls.get(Object(source))?.has(String(name)) === true;
    if (member === null || viewKind(member) === "blocks") this.#unset.noteRead(String(name));
    this.#isAfterAbsentKey = member === undefined && viewKind(source) === "data";
  }

  noteCalculation(left: unknown, right: unknown, result: unknown): void {
    if (Number.isNaN(result) && (left === undefined || right === undefined)) this.#hasCalculatedWithUndefined = true;
  }

  // The methods below are for a test that has failed. Each returns whether it is to hold all the same.

  equals(left: unknown, right: unknown): boolean {
    const isAbsent = this.#isAfterAbsentKey && left === undefined && right === null;
    this.#isAfterAbsentKey = false;
    if (left === null && right === undefined) return this.isUndefined(left);
    return this.#meet(isAbsent ? advice.absent : (difference(left, right) ?? difference(right, left)));
  }

  /** For `<` and the like. NaN on the left may also come from parsing an attribute that is not set, which is no mistake. */
  isOrdered(left: unknown, right: unknown): boolean {
    if (typeof right !== "number") return false;
    if (Array.isArray(left)) return left.some((each) => viewKind(each) !== undefined) && this.#meet(advice.count);
    const isLost = Number.isNaN(left) ? this.#hasCalculatedWithUndefined : Number.isNaN(right);
    return typeof left === "number" && isLost && this.#meet(advice.notANumber);
  }

  isUndefined(value: unknown): boolean {
    return value === null ? !this.#isOwnNull && this.#meet(advice.unset) : this.isFalsy(value);
  }

  isFalsy(value: unknown): boolean {
    if (!hasNoBlocks(value)) return false;
    const site = currentSite(this.#files);
    this.#ask(value, "length", site);
    return this.#meet(advice.blocks, site);
  }

  /** With advice, a condition holds for a value that says no. */
  meansNo(text: string | undefined): boolean {
    return this.#meet(text);
  }

  /** The failed test is that `object` does not have the member. Its value is not read, which could be unknown. */
  lacks(object: unknown, key: unknown): boolean {
    if (viewKind(object) !== "attributes") return false;
    const member: unknown = Object.getOwnPropertyDescriptor(object, String(key))?.value;
    if (member !== null && !hasNoBlocks(member)) return false;
    const site = currentSite(this.#files);
    this.#ask(object, key, site);
    this.#unset.handled.add(String(key));
    return this.#meet(member === null ? advice.unset : advice.blocks, site);
  }

  hasIndex(list: unknown, key: unknown): boolean {
    return Array.isArray(list) && typeof key === "string" && [...list].includes(key) && this.#meet(advice.list);
  }

  /** `has` is the exact search of a list or a set. */
  contains(has: (element: unknown) => boolean, sought: unknown): boolean {
    if (sought === null) return has(undefined) && this.isUndefined(sought);
    return otherForms(sought).some(has) && this.#meet(Array.isArray(sought) ? advice.list : advice.type);
  }

  /** The failed test would hold for the number of a map's keys. */
  countsKeys(): boolean {
    return this.#meet(advice.mapCount);
  }

  /** The failed search is for a string that is inside one of the objects of `list`. */
  hasInside(list: unknown, sought: unknown): boolean {
    if (typeof sought !== "string" || !Array.isArray(list)) return false;
    const isOfObjects = list.every((each) => viewKind(each) !== undefined && !Array.isArray(each));
    return isOfObjects && list.some((each) => holds(each, sought)) && this.#meet(advice.objects);
  }

  #ask(object: unknown, key: unknown, site: Site): void {
    this.#asked.set(object, (this.#asked.get(object) ?? new Map()).set(key, site.key));
  }

  #meet(text: string | undefined, knownSite?: Site): boolean {
    if (text === undefined) return false;
    const site = knownSite ?? currentSite(this.#files);
    this.found.set(site.key, { ...site, advice: text });
    return site.key === this.#trialSite;
  }
}

/** The advice, if `value` differs from `other` only in its form. */
function difference(value: unknown, other: unknown): string | undefined {
  if (other === null || other === undefined) return hasNoBlocks(value) ? advice.blocks : undefined;
  if (Array.isArray(other)) return viewKind(value) !== undefined && isSameList(value, other) ? advice.list : undefined;
  if (typeof other === "object" || (typeof value === typeof other && !Array.isArray(value))) return undefined;
  return otherForms(value).includes(other) ? (Array.isArray(value) ? advice.list : advice.type) : undefined;
}

function otherForms(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value.filter((element) => Object(element) !== element);
  if (typeof value === "number" || typeof value === "boolean") return [String(value)];
  if (value === "true" || value === "false") return [value === "true"];
  return typeof value === "string" && String(Number(value)) === value ? [Number(value)] : [];
}

/** Descriptors do not count as reads of unknown values. */
function holds(value: unknown, text: string): boolean {
  if (viewKind(value) === undefined) return value === text;
  return Object.values(Object.getOwnPropertyDescriptors(value)).some((member) => holds(member.value, text));
}

function isSameList(value: unknown, other: readonly unknown[]): boolean {
  return Array.isArray(value) && value.length === other.length && value.every((each, at) => each === other[at]);
}

function hasNoBlocks(value: unknown): boolean {
  return viewKind(value) === "blocks" && Array.isArray(value) && value.length === 0;
}
