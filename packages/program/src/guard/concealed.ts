// Code that is not checked can read more of a value than a comparison of its members covers: what it inherits, what is
// not enumerable or has a symbol for a key, and the members of functions.
import { isPlainObject, isSymbolic } from "../api/real-values.js";
import { isOwnFunction } from "./function-text.js";

/** The first reference, or string with one, that only such members lead to. */
export function findConcealed(value: unknown): unknown {
  const reached = new Set<unknown>([value]);
  const concealed: unknown[] = [];
  // A set's iterator also visits what is added during the loop.
  for (const item of reached) {
    forEachPart(item, (part, isVisible) => {
      if (!isVisible) concealed.push(part);
      else if (hasParts(part)) reached.add(part);
    });
  }
  for (const item of concealed) {
    if (isSymbolic(item)) return item;
    if (reached.has(item)) continue;
    reached.add(item);
    forEachPart(item, (part) => concealed.push(part));
  }
  return undefined;
}

function hasParts(value: unknown): value is object {
  return (typeof value === "object" && value !== null && !ArrayBuffer.isView(value)) || isOwnFunction(value);
}

function forEachPart(item: unknown, visit: (part: unknown, isVisible: boolean) => void): void {
  if (!hasParts(item)) return;
  if (typeof item === "function") {
    for (const key of Object.keys(item)) visit(Object.getOwnPropertyDescriptor(item, key)?.value, false);
    return;
  }
  const prototype: object | null = Object.getPrototypeOf(item);
  const isCollection = Array.isArray(item) || item instanceof Map || item instanceof Set;
  if (isCollection) for (const part of item) visit(part, true);
  if (prototype === Array.prototype) return;
  if (prototype !== Object.prototype) visit(prototype, false);
  // Under symbols, Node's objects have the asynchronous context, which leads to everything.
  const hasOwnSymbols = isPlainObject(item) || isOwnFunction(Reflect.get(prototype ?? {}, "constructor"));
  for (const key of Reflect.ownKeys(item)) {
    const { value, enumerable } = Object.getOwnPropertyDescriptor(item, key) ?? {};
    if (typeof key === "symbol") {
      if (hasOwnSymbols || isSymbolic(value)) visit(value, false);
    } else if (key !== "constructor") visit(value, enumerable === true && (!isCollection || /^\d+$/.test(key)));
  }
}
