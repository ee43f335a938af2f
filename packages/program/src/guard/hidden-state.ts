// State that no member shows: that of a package, a `WeakMap`, a `Hash` or a generator, and the arguments that a function
// has kept. Its values cannot be compared, so the program's operations that may change it are counted instead.
import { stateOfBuiltIn } from "../api/built-in-values.js";
import { isPlainObject, isSymbolic } from "../api/real-values.js";
import { type Call, isCallable } from "./call.js";
import { isObject } from "./symbolic.js";

/** Gives an object that stands for the installed package that exports `value`. */
export type PackageOf = (value: object) => object | undefined;

/** What a function or an instance has kept of the call that made it. */
export interface Kept {
  /** For a bound function: the original, and its `this`. */
  readonly bound?: { readonly callee: unknown; readonly receiver: unknown };
  readonly args: readonly unknown[];
}

const kept = new WeakMap<object, Kept>();
/** The package that has made a function or an instance. */
const makers = new WeakMap<object, object>();
const builtInRevisions = new WeakMap<object, number>();
const packageRevisions = new WeakMap<object, number>();

export function keptBy(value: unknown): Kept | undefined {
  return isObject(value) ? kept.get(value) : undefined;
}

/** A number that grows when the program may have changed an object of Node's. */
export function builtInRevision(value: unknown): number {
  return (isObject(value) && builtInRevisions.get(value)) || 0;
}

/** The same for a package, and for what it has made. `undefined` if `value` is from none. */
export function packageRevision(value: unknown, packageOf: PackageOf): number | undefined {
  if (!isObject(value)) return undefined;
  const source = packageOf(value) ?? makers.get(value);
  const own = packageRevisions.get(value);
  return source === undefined ? own : (packageRevisions.get(source) ?? 0) + (own ?? 0);
}

/** The methods of Node's classes that change nothing. Any other may. */
const readers =
  /^(?:get|has|is|to|format|listener|resolved)(?:[A-Z]|s?$)|^(?:address|catch|compare|copy|debug|decode|deref|encode|entries|equals|error|eventNames|exec|export|finally|forEach|info|keys|log|select|slice|test|then|valueOf|values|warn)$/;

/** Their results give access to their arguments, and show them in no member. */
const wrappers = new Set<unknown>([Proxy, WeakMap, WeakRef, Reflect.get(Promise, "resolve")]);

/** How packages usually name the functions that change their settings. */
const setters = /^(?:add|config|define|extend|mixin|register|remove|reset|seed|set|unregister|use)/;

/** Follows the calls and assignments of one program. */
export class HiddenState {
  readonly #packageOf: PackageOf;
  /** The call that has just returned, if it was made for an effect in case that nothing uses its result. */
  #last: { readonly call: Call; readonly result: unknown } | undefined;

  constructor(packageOf: PackageOf) {
    this.#packageOf = packageOf;
  }

  afterOwnCall(): void {
    this.#last = undefined;
  }

  afterBuiltInCall(call: Call, result: unknown): void {
    const { callee, receiver, args, name, isConstruction } = call;
    // It only looks built-in. Some packages bind all methods of their instances.
    if (String(callee.name).startsWith("bound ")) {
      this.afterPackageCall(call, result, false);
      return;
    }
    this.#last = undefined;
    if (wrappers.has(callee) && isObject(result)) kept.set(result, { args });
    if (receiver instanceof WeakMap && lastName(name) === "set")
      kept.set(receiver, { args: [kept.get(receiver)?.args, args[1]] });
    if (callee === Function.prototype.bind && isObject(result))
      kept.set(result, { bound: { callee: receiver, receiver: args[0] }, args: args.slice(1) });
    if (callee === Object.assign || callee === Object.defineProperty) this.write(args[0]);
    if (!isConstruction && isOpaque(receiver) && !readers.test(lastName(name))) count(builtInRevisions, receiver);
    for (const value of args) this.iterate(value);
  }

  /** `usedCallback`: it has called a function among its arguments, which explains a call without a result. */
  afterPackageCall(call: Call, result: unknown, usedCallback: boolean): void {
    const { callee, receiver, args } = call;
    this.#last = undefined;
    for (const value of args) this.iterate(value);
    // It has checked or changed its argument, and not itself.
    if (typeof result === "boolean" || (result === undefined ? args.indexOf(result) === 0 : args.includes(result)))
      return;
    if (!isObject(result) || result === receiver) {
      const isSetter = (result === undefined || result === receiver) && setters.test(lastName(call.name));
      if (isSetter) this.#change(call);
      else if (!usedCallback) this.#last = { call, result };
    } else if ((isCallable(result) || isOpaque(result)) && !kept.has(result)) {
      kept.set(result, { args });
      const maker = [receiver, callee].map((each) => this.#sourceOf(each)).find(Boolean);
      if (maker !== undefined) makers.set(result, maker);
    }
  }

  /** A statement has ignored the result of a call. */
  drop(result: unknown): void {
    if (this.#last !== undefined && Object.is(this.#last.result, result)) this.#change(this.#last.call);
    this.#last = undefined;
  }

  /** A member of `object` is about to change. */
  write(object: unknown): void {
    const source = isObject(object) ? this.#packageOf(object) : undefined;
    if (source !== undefined) count(packageRevisions, source);
  }

  /** Iterating uses up an iterator. */
  iterate(value: unknown): void {
    if (isOpaque(value) && Symbol.iterator in value && "next" in value) count(builtInRevisions, value);
  }

  /** A method of an instance changes that, and any other function its package. */
  #change({ callee, receiver }: Call): void {
    const target = isObject(receiver) ? (this.#packageOf(receiver) ?? receiver) : (this.#packageOf(callee) ?? callee);
    count(packageRevisions, target);
  }

  #sourceOf(value: unknown): object | undefined {
    return isObject(value) ? (this.#packageOf(value) ?? makers.get(value)) : undefined;
  }
}

/** An instance whose content cannot be listed. Nothing reads back what was written to the standard streams. */
function isOpaque(value: unknown): value is object {
  if (typeof value !== "object" || value === null || isSymbolic(value) || isPlainObject(value)) return false;
  if (Array.isArray(value) || value instanceof Map || value instanceof Set || ArrayBuffer.isView(value)) return false;
  return stateOfBuiltIn(value) === undefined && !("fd" in value && (value.fd === 1 || value.fd === 2));
}

function lastName(name: string): string {
  return name.slice(name.lastIndexOf(".") + 1);
}

function count(revisions: WeakMap<object, number>, value: object): void {
  revisions.set(value, (revisions.get(value) ?? 0) + 1);
}
