import { quoted } from "@landform/diagnostics";
import type { UserFiles } from "@landform/typescript";
import { misspelledName, viewKind } from "../strict-members.js";

/** With fewer members, a copy must have exactly those. */
const minMembers = 3;

/** Recognizes copies of the plan's objects, however they were made: each copy starts with a listing of the members. */
export class Copies {
  readonly #files: UserFiles;
  readonly #added = new Map<string, boolean>();
  readonly #fail: (message: string) => never;
  /** One object for each set of members. */
  readonly #originals = new Map<string, { readonly view: object; readonly names: readonly string[] }>();
  #hasListedIndexes = false;

  constructor(files: UserFiles, fail: (message: string) => never) {
    this.#files = files;
    this.#fail = fail;
  }

  /** `names` are the members of `view` that every kind of copy has. */
  noteListing(view: object, names: readonly string[]): void {
    if (Array.isArray(view)) this.#hasListedIndexes = true;
    else if (names.length > 0) this.#originals.set(names.join(), { view, names });
  }

  /** `object` if it is of the plan, or else what it is a copy of. */
  #sourceOf(object: unknown): unknown {
    if (viewKind(object) !== undefined) return object;
    if (typeof object !== "object" || object === null) return undefined;
    return [...this.#originals.values()].find(({ names }) => hasMostOf(object, names))?.view;
  }

  /** A copy lacks what its original lacks, apart from the members that the policy may add to it. */
  checkMissing(object: unknown, name: string): void {
    if (typeof object === "string" && this.#hasListedIndexes && /^\d+$/.test(object)) {
      if (/^(?:actions|address|after|before|mode|module|name|type|[a-z]+(?:_[a-z]+)+)$/.test(name))
        this.#fail(`It reads ${quoted(name)} of an index of a list. Write "for (const item of list)".`);
    }
    const source = this.#sourceOf(object);
    if (typeof source !== "object" || source === null || source === object || name in Object(object)) return;
    // A copy with names in camel case lacks what its original lacks under the name in snake case.
    const isRenamed = Object.keys(Object(object)).some(
      (own) => own !== snakeCase(own) && Object.keys(source).includes(snakeCase(own)),
    );
    if (isRenamed && name !== snakeCase(name)) {
      if (!this.#isAdded(name)) Reflect.get(source, snakeCase(name));
      return;
    }
    // The original knows the message, and which names other types have.
    if (misspelledName(name, Object.keys(source)) !== undefined || !this.#isAdded(name)) Reflect.get(source, name);
  }

  /** The same for a function such as lodash's `get`, whose path is a list of names or a text with dots and indexes. */
  checkPath(object: unknown, path: unknown): void {
    const steps: readonly unknown[] =
      typeof path === "string" ? (path.match(/[^.[\]]+/g) ?? []) : Array.isArray(path) ? path : [];
    let part = object;
    for (const step of steps) {
      // The plan's own objects notice the read.
      if (typeof part !== "object" || part === null || viewKind(part) !== undefined) return;
      this.checkMissing(part, String(step));
      part = Object.getOwnPropertyDescriptor(part, String(step))?.value;
    }
  }

  /** Whether the policy's text assigns to a member of this name, or has one in an object that a spread fills. */
  #isAdded(name: string): boolean {
    const word = name.replaceAll(/\W/g, ".");
    const adds = new RegExp(
      `[."']${word}(?:["']\\])?\\s*(?:\\?\\?|\\|\\||\\+)?=(?![=>])|(?:\\.\\.\\.|assign\\()[^;]*?[{,]\\s*${word}\\s*[:,}]`,
    );
    const isAdded =
      this.#added.get(name) ??
      [...this.#files.sources.values()].some((bytes) => adds.test(Buffer.from(bytes).toString()));
    this.#added.set(name, isAdded);
    return isAdded;
  }
}

function snakeCase(name: string): string {
  return name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

/** A copy may leave some members out, as the rest of a pattern does. */
function hasMostOf(object: object, names: readonly string[]): boolean {
  if (names.length < minMembers) return Object.keys(object).join() === names.join();
  let missing = 0;
  return names.every((name) => name in object || ++missing <= names.length / 4);
}
