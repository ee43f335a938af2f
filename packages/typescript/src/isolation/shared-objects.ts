/** The built-in objects that exist once for the process: classes, their prototypes, and namespaces such as `Math`. */
export const sharedObjects = new WeakSet<object>([globalThis, Atomics, Intl, JSON, Math, Reflect, console]);

const values = [Array, BigInt, Boolean, Date, Function, Number, Object, Promise, RegExp, String, Symbol];
const errors = [Error, RangeError, SyntaxError, TypeError];
const collections = [ArrayBuffer, Buffer, Map, Set, Uint8Array, URL, URLSearchParams, WeakMap, WeakSet];

for (const type of [...values, ...errors, ...collections]) sharedObjects.add(type).add(type.prototype);
