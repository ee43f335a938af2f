// What a callback uses of the variables around it. That matters where it does not run when and as often as JavaScript
// would run it: the engine calls the function of `compute` later, and that of `map` stands for all elements.
import type { Readers } from "@landform/typescript";
import { isPlainObject, isSymbolic } from "../api/real-values.js";
import { expressionOf } from "../api/reference.js";
import { isCallable } from "./call.js";
import { isChecked } from "./origins.js";
import { isObject } from "./symbolic.js";

const captures = new WeakMap<object, Readers>();

export function capture(callback: unknown, readers: Readers): unknown {
  if (isCallable(callback)) captures.set(callback, readers);
  return callback;
}

/** Note the values that `callback` captures. The result gives the path of one that has changed since. */
export function watchCaptures(callback: object): () => string | undefined {
  const noted = Object.entries(captures.get(callback) ?? {}).flatMap(([path, read]) => {
    const found = resolve(read);
    return found === undefined ? [] : [{ path, read, contents: contentsOf(found.value) }];
  });
  return () =>
    noted.find(({ read, contents }) => {
      const present = contentsOf(resolve(read)?.value);
      return present.length !== contents.length || present.some((part, index) => !Object.is(part, contents[index]));
    })?.path;
}

/** Whether `callback` uses a function of `landform/config`, or one of the program that could call those. */
export function mayDeclare(callback: object): boolean {
  return Object.values(captures.get(callback) ?? {}).some((read) => {
    const value = resolve(read)?.value;
    if (!isCallable(value) || isSymbolic(value)) return false;
    return isChecked(value) && !Function.prototype.toString.call(value).endsWith("[native code] }");
  });
}

/** Calls no getter, and ends at a reference or at a collection's method. `undefined` if the variable is declared further down. */
function resolve(read: Readers[string]): { readonly value: unknown } | undefined {
  let steps: readonly unknown[];
  try {
    steps = read();
  } catch {
    return undefined;
  }
  let [value] = steps;
  for (const key of steps.slice(1)) {
    if (!isObject(value) || isSymbolic(value) || (typeof key !== "string" && typeof key !== "number")) break;
    const member = memberOf(value, key);
    if (isCollection(value) && member !== undefined && !Object.hasOwn(value, key)) break;
    value = member?.value;
  }
  return { value };
}

function memberOf(owner: object | null, key: string | number): PropertyDescriptor | undefined {
  return owner === null
    ? undefined
    : (Object.getOwnPropertyDescriptor(owner, key) ?? memberOf(Object.getPrototypeOf(owner), key));
}

function isCollection(
  value: unknown,
): value is readonly unknown[] | ReadonlySet<unknown> | ReadonlyMap<unknown, unknown> {
  return Array.isArray(value) || value instanceof Set || value instanceof Map;
}

/** Keeps the cost of each call constant, also where many functions capture one large table. */
const maxParts = 2000;

/** `value` and its parts, breadth first. An instance of a class, such as a client, counts only by its identity. */
function contentsOf(value: unknown): readonly unknown[] {
  const parts: unknown[] = [value];
  const seen = new Set<unknown>();
  for (const [index, part] of parts.entries()) {
    const code = expressionOf(part);
    if (code !== undefined) parts[index] = code;
    else if (parts.length < maxParts && !seen.has(part)) {
      seen.add(part);
      for (const inner of partsOf(part)) parts.push(inner);
    }
  }
  return parts;
}

function partsOf(value: unknown): readonly unknown[] {
  if (value instanceof Map) return [...value].flat();
  if (isCollection(value)) return [...value];
  if (!isPlainObject(value)) return [];
  return Object.keys(value).flatMap((name) => [name, Object.getOwnPropertyDescriptor(value, name)?.value]);
}
