import assert from "node:assert";
import { createHash } from "node:crypto";
import path from "node:path";
import util from "node:util";
import type { BlockEffect } from "../dry-run.js";
import type { Loader } from "../loader.js";
import { type Captured, closureOf, scopeOf } from "./closures.js";
import { expressionOfFunction } from "./function-copies.js";
import { packageDirectory } from "./packages.js";

export interface DryCopyOptions {
  /** Starts the name that diagnostics give each function's text. */
  readonly name: string;
  /** A function of the user's, whose file needs no lookup. */
  readonly main: object;
  /** Whether the copy may use `value` itself, because that has no effects and cannot be changed. */
  readonly isShared: (value: object) => boolean;
  /** Earlier values of variables and fields, which the copy gets in place of the present ones. */
  readonly initial: Captured;
  readonly block: BlockEffect;
}

const pureFunctions = new Set<unknown>(
  [assert, assert.strict, path, util].flatMap((each) => [each, ...Object.values(each)]),
);

type CopyMember = (owner: object, name: PropertyKey, value: unknown) => unknown;

type Factory = () => { readonly callee: object; bind(values: readonly unknown[]): void };

interface Recipe extends ReturnType<typeof scopeOf> {
  /** `undefined` for a function that is blocked. */
  readonly factory: Factory | undefined;
}

/**
 * Copies what Node has loaded into a loader. Each of the user's functions is compiled again, and gets copies of its
 * variables, so that it changes nothing of the original. A call of any other function is blocked.
 */
export class DryCopies {
  readonly #loader: Loader;
  readonly #recipes = new WeakMap<Captured, Map<object, Recipe>>();
  readonly #factories = new Map<string, Factory | undefined>();

  constructor(loader: Loader) {
    this.#loader = loader;
  }

  copy(root: object, options: DryCopyOptions): object {
    const copies = new Map<object, unknown>();
    const copyFunction = (callee: object): object => {
      const { factory, variables } = this.#recipe(callee, options);
      if (factory === undefined) return blocking(options.block);
      const made = factory();
      copies.set(callee, made.callee);
      made.bind(Array.from(variables, ([name, value]) => copyMember(callee, name, value)));
      return made.callee;
    };
    const copyMember: CopyMember = (owner, name, value) => {
      const initial = options.initial.get(owner);
      return typeof name === "string" && initial?.has(name) === true ? initial.get(name) : copyOf(value);
    };
    const copyOf = (value: unknown): unknown => {
      if (Object(value) !== value || isConstant(Object(value), options)) return value;
      const object: object = Object(value);
      if (copies.has(object)) return copies.get(object);
      const target = typeof object === "function" ? copyFunction(object) : emptyLike(object, copyOf);
      copies.set(object, target);
      fill(target, object, copyOf, copyMember);
      return target;
    };
    return Object(copyOf(root));
  }

  /** The inspector is slow, so the copies that have the same initial values share its answers. */
  #recipe(callee: object, { initial, main, name }: DryCopyOptions): Recipe {
    const recipes = this.#recipes.get(initial) ?? new Map<object, Recipe>();
    this.#recipes.set(initial, recipes);
    const known = recipes.get(callee);
    if (known !== undefined) return known;
    const { scriptId, variables: captured } = scopeOf(callee);
    // A copy of the global object takes what the function sets there.
    const variables = new Map([["globalThis", globalThis], ["global", globalThis], ...captured]);
    const isOwn = callee === main || scriptId === recipes.get(main)?.scriptId || isUsers(callee);
    const factory = isOwn ? this.#factory(callee, [...variables.keys()], name) : undefined;
    recipes.set(callee, { scriptId, variables, factory });
    return { scriptId, variables, factory };
  }

  /** `undefined` if a copy would not behave alike. */
  #factory(callee: object, names: readonly string[], owner: string): Factory | undefined {
    const text = Function.prototype.toString.call(callee);
    const isArrow = /^(?:async\s*)?(?:\(|[\w$]+\s*=>)/.test(text);
    if (/^class\b|\bsuper\s*[.[]|\.#\w|\bimport\.meta\b/.test(text) || (isArrow && /\bthis\b/.test(text)))
      return undefined;
    const list = names.join(", ");
    const source = `module.exports = () => { let [${list}] = []; return { callee: ${expressionOfFunction(text)}, bind(values$) { [${list}] = values$; } }; };`;
    if (this.#factories.has(source)) return this.#factories.get(source);
    const hash = createHash("sha256").update(source).digest("hex").slice(0, 12);
    const filename = path.resolve(`function-${hash}.cjs`).replaceAll(path.sep, "/");
    const { files, modules } = this.#loader;
    files.addEntry(filename, `${owner} (${Reflect.get(callee, "name") || "function"})`, Buffer.from(text));
    try {
      this.#factories.set(source, Object(modules.requireSource(filename, source)));
    } catch {
      this.#factories.set(source, undefined);
    }
    return this.#factories.get(source);
  }
}

function blocking(block: BlockEffect): object {
  // Unlike an arrow function, this can follow `new` and `instanceof`.
  function blocked(): never {
    return block();
  }
  return blocked;
}

function isConstant(value: object, { isShared }: DryCopyOptions): boolean {
  if (value === Object.prototype || value instanceof RegExp || pureFunctions.has(value)) return true;
  return isShared(value) || [Boolean, Number, String].some((each) => each === value);
}

function isUsers(callee: object): boolean {
  const { file } = closureOf(callee);
  return file !== undefined && packageDirectory(file.replaceAll(path.sep, "/")) === undefined;
}

function emptyLike(value: object, copy: (value: unknown) => unknown): object {
  if (Array.isArray(value)) return [];
  if (value instanceof Date) return new Date(value);
  for (const type of [Map, Set, WeakMap, WeakSet]) if (value instanceof type) return Reflect.construct(type, []);
  const prototype = Reflect.getPrototypeOf(value);
  return Object.create(prototype && Object(copy(prototype)));
}

/** The members of an object are copied on first use, because a module or a client leads to very many. */
function fill(target: object, source: object, copy: (value: unknown) => unknown, copyMember: CopyMember): void {
  if (source instanceof Map && target instanceof Map)
    for (const [key, member] of source) target.set(copy(key), copy(member));
  if (source instanceof Set && target instanceof Set) for (const member of source) target.add(copy(member));
  if (Array.isArray(source) && Array.isArray(target)) {
    for (const element of source) target.push(copy(element));
    return;
  }
  const isPrototype = Object.hasOwn(source, "constructor");
  for (const name of typeof source === "function" ? Object.keys(source) : Reflect.ownKeys(source)) {
    const { enumerable = false, get: getter } = Object.getOwnPropertyDescriptor(source, name) ?? {};
    const define = (owner: object, value: unknown): unknown => {
      Reflect.defineProperty(owner, name, { value, enumerable, writable: true, configurable: true });
      return value;
    };
    Reflect.defineProperty(target, name, {
      enumerable,
      configurable: true,
      get(this: object): unknown {
        if (getter !== undefined && isPrototype) return Reflect.apply(Object(copy(getter)), this, []);
        return define(target, copyMember(source, name, Reflect.get(source, name)));
      },
      set(this: object, value: unknown): void {
        define(this, value);
      },
    });
  }
}
