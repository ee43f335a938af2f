import { quoted } from "@landform/diagnostics";
import { misspelledName, viewKind } from "../strict-members.js";

/** What plan JSON, Sentinel and Pulumi call the members of a change. */
const foreignMembers = /^(?:change|values|props|properties|(?:action|module|provider|resource)_\w+)$/;

/** Fewer members could be those of any object. */
const minMembers = 3;

/** Recognizes copies of the plan's objects, however they were made: each copy starts with a listing of the members. */
export class Copies {
  readonly #fail: (message: string) => never;
  /** One object for each set of members. */
  readonly #originals = new Map<string, { readonly view: object; readonly names: readonly string[] }>();
  #hasListedIndexes = false;

  constructor(fail: (message: string) => never) {
    this.#fail = fail;
  }

  /** `names` are the members of `view` that every kind of copy has. */
  noteListing(view: object, names: readonly string[]): void {
    if (Array.isArray(view)) this.#hasListedIndexes = true;
    else if (names.length >= minMembers) this.#originals.set(names.join(), { view, names });
  }

  /** `object` if it is of the plan, or else what it is a copy of. */
  sourceOf(object: unknown): unknown {
    if (viewKind(object) !== undefined) return object;
    if (typeof object !== "object" || object === null) return undefined;
    return [...this.#originals.values()].find(({ names }) => hasMostOf(object, names))?.view;
  }

  /** A policy may add members to its copy, so only a name that is nearly or elsewhere a real one fails. */
  checkMissing(object: unknown, name: string): void {
    if (typeof object === "string" && this.#hasListedIndexes && /^\d+$/.test(object)) {
      if (/^(?:actions|address|after|before|mode|module|name|type)$/.test(name))
        this.#fail(`It reads ${quoted(name)} of an index of a list. Write "for (const item of list)".`);
    }
    const source = this.sourceOf(object);
    if (typeof source !== "object" || source === null || source === object || name in Object(object)) return;
    const isForeign = viewKind(source) === "item" && foreignMembers.test(name);
    // The original knows the message, and which names other types have.
    if (isForeign || misspelledName(name, Object.keys(source)) !== undefined) Reflect.get(source, name);
  }
}

/** A copy may leave some members out, as the rest of a pattern does. */
function hasMostOf(object: object, names: readonly string[]): boolean {
  let missing = 0;
  return names.every((name) => name in object || ++missing <= names.length / 4);
}
