import { types } from "node:util";
import type { AssignmentTarget } from "@landform/typescript-loader";
import { encodeExpression } from "../api/encode.js";
import { factsOf, isBlock } from "../api/facts.js";
import { checkedForm, descriptorOf, withCheckedAccess } from "../api/outer-code.js";
import { hasPlaceholder } from "../api/placeholder.js";
import { findSymbolic, isPlainObject, isSymbolic } from "../api/real-values.js";
import { expressionOf, notKnown, reference, step } from "../api/reference.js";
import { noteMemberRead } from "../api/result-claims.js";
import { assumeDistinct, assumeNoMatch } from "./assumptions.js";
import { certainlyEqual } from "./comparison.js";
import { isChecked } from "./is-checked.js";
import { isObject, outlineOf, refuseSymbolic, refuseValue, toPrimitive } from "./symbolic.js";
import { beforeRead } from "./tentative.js";

const lookUpElsewhere = "Use known(...) for a variable, or compute(key, (real) => table[real]).";

/** What to call in place of reading a member, if that runs code of a package which may use references. */
type GetterCall = (object: unknown, name: PropertyKey) => (() => unknown) | undefined;

/** Reads, writes and lists the members of objects, maps and sets, whose keys may hold references. */
export class Members {
  /** Until a program makes such a key, no object has to be searched for one. */
  #hasSymbolicKeys = false;
  readonly #isSharedState: (object: object) => boolean;
  readonly #getterCall: GetterCall;

  /** `isSharedState`: whether code that is not checked may read an object at any time. */
  constructor(isSharedState: (object: object) => boolean, getterCall: GetterCall) {
    this.#isSharedState = isSharedState;
    this.#getterCall = getterCall;
  }

  get(object: unknown, key: unknown): unknown {
    const code = expressionOf(object);
    if (code !== undefined) return memberOfReference(code, propertyKey(key));
    const name = this.#existingKey(object, key);
    if (types.isPromise(object) && typeof name === "string" && !(name in object))
      throw new Error(`A promise has no member "${name}". Await it first.`);
    if (name === "size") this.observe(object);
    beforeRead(object, name);
    const call = this.#getterCall(object, name);
    return call === undefined ? read(withCheckedAccess(object, [name]), name) : call();
  }

  has(object: unknown, key: unknown): boolean {
    refuseSymbolic(object, "look for a key in it");
    if (!isObject(object))
      throw new TypeError(`Cannot use 'in' operator to search for '${String(key)}' in ${String(object)}`);
    return this.#existingKey(object, key) in object;
  }

  remove(object: unknown, key: unknown): boolean {
    refuseSymbolic(object, "change it");
    const name = this.#existingKey(object, key);
    if (Reflect.deleteProperty(Object(object), name)) return true;
    throw new TypeError(`Cannot delete property '${String(name)}'`);
  }

  place(object: unknown, key: unknown): AssignmentTarget {
    const get = (): unknown => this.get(object, key);
    const set = (value: unknown): void => this.set(object, key, value);
    return {
      get value(): unknown {
        return get();
      },
      set value(value: unknown) {
        set(value);
      },
    };
  }

  set(object: unknown, key: unknown, value: unknown): void {
    refuseSymbolic(object, "change it");
    const name = this.newKey(key);
    if (isSymbolic(name) && !isPlainObject(object)) refuseValue(name, "use it as an index", lookUpElsewhere);
    const symbolic = isObject(object) && convertsValue(object, name) ? findSymbolic(value) : undefined;
    if (symbolic !== undefined) refuseValue(symbolic, `assign it to "${String(name)}" of this object`);
    this.checkStored(object, [name, value]);
    write(withCheckedAccess(object, [name]), name, value);
  }

  /** For values that are about to join `object`. */
  checkStored(object: unknown, values: readonly unknown[]): void {
    const isShared = isObject(object) && this.#isSharedState(object);
    const symbolic = isShared ? findSymbolic(values) : undefined;
    if (symbolic !== undefined) refuseValue(symbolic, "store it where a package or another process reads it");
  }

  newKey(key: unknown): PropertyKey {
    const name = propertyKey(key);
    this.noteKey(name);
    return name;
  }

  /** For a key that is about to join an object, a map or a set. */
  noteKey(key: unknown): void {
    this.#hasSymbolicKeys ||= isSymbolic(key);
  }

  /** For what a package has made or changed, whose keys the guard has not seen. */
  noteKeysIn(value: unknown): void {
    const reached = new Set([value]);
    for (const item of reached) {
      if (this.#hasSymbolicKeys) return;
      if (typeof item !== "object" || item === null || ArrayBuffer.isView(item)) continue;
      const members: PropertyDescriptorMap = Array.isArray(item) ? {} : Object.getOwnPropertyDescriptors(item);
      const isKeyed = item instanceof Map || item instanceof Set;
      for (const key of isKeyed ? item.keys() : Object.keys(members)) this.noteKey(key);
      for (const part of isKeyed || Array.isArray(item) ? item.values() : []) reached.add(part);
      for (const member of Object.values(members)) reached.add(member.value);
    }
  }

  /** For a value whose members are about to be listed. */
  enumerate(value: unknown): unknown {
    refuseSymbolic(value, "list or spread its attributes");
    if (types.isPromise(value)) throw new Error("A promise has no members to list or spread. Await it first.");
    if (!this.#hasSymbolicKeys || !isPlainObject(value)) return withCheckedAccess(value);
    const keys = Object.keys(value);
    assumeDistinct(keys, "keys of an object");
    for (const key of keys.length > 1 ? keys.filter(mayBeIndex) : [])
      assumeNoMatch(
        encodeExpression(key),
        "^(0|[1-9][0-9]*)$",
        "A key is a number, which JavaScript would list before the other keys.",
      );
    return withCheckedAccess(value);
  }

  /** For a map or set whose size or elements are about to be read. */
  observe(value: unknown): void {
    if (this.#hasSymbolicKeys && (value instanceof Set || value instanceof Map))
      assumeDistinct([...value.keys()], "elements of a set or keys of a map");
  }

  /** For `key`, which is about to be looked up in a map or set. */
  lookUp(collection: unknown, key: unknown): void {
    if ((collection instanceof Set || collection instanceof Map) && (this.#hasSymbolicKeys || isSymbolic(key)))
      checkLookUp(key, [...collection.keys()]);
  }

  #existingKey(object: unknown, key: unknown): PropertyKey {
    const name = propertyKey(key);
    if (typeof object === "string" && /^(?:length$|\d)/.test(String(name)))
      refuseSymbolic(object, name === "length" ? "measure it" : "take a character of it");
    if (isSymbolic(name) && !isPlainObject(object)) refuseValue(name, "look it up", lookUpElsewhere);
    if (typeof name === "string" && (this.#hasSymbolicKeys || isSymbolic(name)) && isPlainObject(object))
      checkLookUp(name, Object.keys(object));
    return name;
  }
}

/** A symbolic key could match any entry of a table of constants. Among other symbolic keys, it usually matches none. */
function checkLookUp(key: unknown, keys: readonly unknown[]): void {
  const others = keys.filter((other) => other !== key && certainlyEqual(key, other) !== false);
  if (others.length === 0) return;
  if (!keys.includes(key) && !others.every(isSymbolic)) refuseValue(key, "look it up", lookUpElsewhere);
  assumeDistinct([key, ...others], "keys");
}

function mayBeIndex(key: string): boolean {
  return hasPlaceholder(key) && /^\d*$/.test(outlineOf(key).literals.join(""));
}

function memberOfReference(code: string, name: PropertyKey): unknown {
  if (typeof name === "symbol") return name === Symbol.iterator ? notKnown(code, "iterate over it") : undefined;
  const { kind } = factsOf(code);
  if (name === "constructor" || name === "__proto__") notKnown(code, "find its class");
  if (name === "length" && kind === "array") return reference(`length(${code})`);
  if (kind === "string" && (name === "length" || /^\d+$/.test(String(name))))
    notKnown(code, name === "length" ? "measure it" : "take a character of it");
  const isLength = name === "length" && kind === undefined && !isBlock(code);
  const member = isLength ? lengthOf(code) : code + step(code, String(name));
  noteMemberRead(code, String(name), member);
  return reference(member);
}

/** The number of a list's elements, or the attribute `length` of anything else, which an error names if it is missing. */
function lengthOf(code: string): string {
  return `(can(tostring(${code})) || can(keys(${code})) ? ${code}.length : length(${code}))`;
}

function propertyKey(key: unknown): PropertyKey {
  const primitive = toPrimitive(key, "string");
  return typeof primitive === "symbol" || typeof primitive === "number" ? primitive : String(primitive);
}

/** Whether a setter that is not the program's own gets the value, as that of `URL.hostname` does. */
function convertsValue(object: object, name: PropertyKey): boolean {
  if (ArrayBuffer.isView(object) || (Array.isArray(object) && name === "length")) return true;
  const setter = checkedForm(Reflect.get(descriptorOf(object, name) ?? {}, "set"));
  return typeof setter === "function" && name !== "__proto__" && !isChecked(setter);
}

/** These throw what JavaScript throws for `undefined`, `null` and frozen objects. */
const read = (object: unknown, name: PropertyKey): unknown => asTable(object)[name];
const write = (object: unknown, name: PropertyKey, value: unknown): unknown => (asTable(object)[name] = value);

function asTable(object: unknown): Record<PropertyKey, unknown>;
function asTable(object: unknown): unknown {
  return object;
}
