// State that no member shows: that of a `WeakMap`, a `Hash` or a generator, and the arguments that a function has kept.
// Its values cannot be compared, so the program's operations that may change it are counted instead.
import { promisify } from "node:util";
import { stateOfBuiltIn } from "../api/built-in-values.js";
import { isPlainObject, isSymbolic } from "../api/real-values.js";
import { type Call, isCallable } from "./call.js";
import { isObject } from "./symbolic.js";

/** What a function or an instance has kept of the call that made it. */
export interface Kept {
  /** For a bound function: the original, and its `this`. */
  readonly bound?: { readonly callee: unknown; readonly receiver: unknown };
  readonly args: readonly unknown[];
  /** For a package's: the callee of that call, as it is written. */
  readonly maker?: string;
}

const kept = new WeakMap<object, Kept>();
const builtInRevisions = new WeakMap<object, number>();

export function keptBy(value: unknown): Kept | undefined {
  return isObject(value) ? kept.get(value) : undefined;
}

/** A number that grows when the program may have changed an object of Node's. */
export function builtInRevision(value: unknown): number {
  return (isObject(value) && builtInRevisions.get(value)) || 0;
}

/** The methods of Node's classes that change nothing. Any other may. */
const readers =
  /^(?:get|has|is|to|format|listener|resolved)(?:[A-Z]|s?$)|^(?:address|catch|compare|copy|debug|decode|deref|encode|entries|equals|error|eventNames|exec|export|finally|forEach|info|keys|log|select|slice|test|then|valueOf|values|warn)$/;

/** Their results give access to their arguments, and show them in no member. */
const wrappers = new Set<unknown>([Proxy, WeakMap, WeakRef, Reflect.get(Promise, "resolve")]);

export function afterBuiltInCall({ callee, receiver, args, name, isConstruction }: Call, result: unknown): void {
  if (callee === Function.prototype.bind && isObject(result))
    kept.set(result, { bound: { callee: receiver, receiver: args[0] }, args: args.slice(1) });
  else if (wrappers.has(callee) && isObject(result)) kept.set(result, { args });
  else if (callee === promisify && isObject(result) && !kept.has(result)) kept.set(result, { args });
  if (receiver instanceof WeakMap && lastName(name) === "set")
    kept.set(receiver, { args: [kept.get(receiver)?.args, args[1]] });
  if (!isConstruction && isOpaque(receiver) && !readers.test(lastName(name))) count(receiver);
  for (const value of args) noteIteration(value);
}

export function afterPackageCall({ receiver, args, name }: Call, result: unknown): void {
  for (const value of args) noteIteration(value);
  const isNew = result !== receiver && !args.includes(result);
  if (isNew && (isCallable(result) || isOpaque(result)) && !kept.has(result)) kept.set(result, { args, maker: name });
}

/** Iterating uses up an iterator. */
export function noteIteration(value: unknown): void {
  if (isOpaque(value) && Symbol.iterator in value && "next" in value) count(value);
}

/** An instance whose content cannot be listed. Nothing reads back what was written to the standard streams. */
export function isOpaque(value: unknown): value is object {
  if (typeof value !== "object" || value === null || isSymbolic(value) || isPlainObject(value)) return false;
  if (Array.isArray(value) || value instanceof Map || value instanceof Set || ArrayBuffer.isView(value)) return false;
  return stateOfBuiltIn(value) === undefined && !("fd" in value && (value.fd === 1 || value.fd === 2));
}

function lastName(name: string): string {
  return name.slice(name.lastIndexOf(".") + 1);
}

function count(value: object): void {
  builtInRevisions.set(value, builtInRevision(value) + 1);
}
