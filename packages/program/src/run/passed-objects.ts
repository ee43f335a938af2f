import { types } from "node:util";
import { isPlainObject } from "../api/real-values.js";
import { type Json, refuse } from "../api/shared.js";

/** Their lists are often built up from one block to the next. */
const ordering = /^(?:depends_on|lifecycle)$/;

interface Use<Place> {
  readonly place: Place;
  readonly name: string;
  readonly content: readonly unknown[];
}

/** A block keeps what its arguments were. Other tools read them later, so code from there goes on to change them. */
export class PassedObjects<Place> {
  /** Only the last use counts, because a loop may change one object for each block. */
  readonly #lastUses = new Map<object, Use<Place>>();

  /** Remember `value`, which the block at `place` got as `name`, and all that is in it. */
  note(value: unknown, name: string, place: Place): void {
    const members = membersOf(value);
    if (members === undefined) return;
    this.#lastUses.set(Object(value), { place, name, content: members.flat() });
    for (const [key, member] of members)
      if (!ordering.test(String(key))) this.note(member, `${name}.${String(key)}`, place);
  }

  /** For each block with an argument that has changed since, the name of one. */
  changed(): ReadonlyMap<Place, string> {
    const names = new Map<Place, string>();
    for (const [value, { place, name, content }] of this.#lastUses) {
      const present = membersOf(value)?.flat() ?? [];
      if (present.length !== content.length || present.some((each, at) => !Object.is(each, content[at])))
        names.set(place, name);
    }
    return names;
  }
}

/** JavaScript's own choice between two objects gives one of them, and so its later changes. The engine's has copies. */
export class HeldAlternatives {
  /** By the code of the choice, as it stands in JSON. */
  readonly #held = new Map<string, PassedObjects<string>>();

  note(code: string, value: object, name: string): void {
    const key = JSON.stringify(code).slice(1, -1);
    const objects = this.#held.get(key) ?? new PassedObjects<string>();
    this.#held.set(key, objects);
    objects.note(value, name, name);
  }

  /** Stop the program if a block with this `body` would get an outdated copy. */
  check(body: Json): void {
    const text = this.#held.size === 0 ? "" : JSON.stringify(body);
    for (const [code, objects] of this.#held)
      for (const name of text.includes(code) ? objects.changed().keys() : [])
        refuse(
          `This block uses ${name}, which the program has changed since, but the engine chooses from a copy. Complete that value first, or use known(...) for a variable.`,
        );
  }
}

/** Calls no getter, and does not look into a reference. */
function membersOf(value: unknown): readonly (readonly [unknown, unknown])[] | undefined {
  if (typeof value !== "object" || value === null || types.isProxy(value)) return undefined;
  if (value instanceof Map || value instanceof Set) return [...value.entries()];
  if (!Array.isArray(value) && !isPlainObject(value)) return undefined;
  return Object.keys(value).map((key) => [key, Object.getOwnPropertyDescriptor(value, key)?.value]);
}
