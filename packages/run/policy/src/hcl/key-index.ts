import { asList, asNumber, formatNumber, isMarked, type Value } from "@landform/cty";
import { addToGroup } from "@landform/diagnostics";

/** Shorter lists are searched as fast without an index. */
export const shortestIndexed = 8;

/** Each position has some keys, or `undefined` if they cannot be told. */
export type Keys = readonly Value[] | undefined;

/** Finds the positions that may have a key, so that a join does not compare each object with all others. */
export class KeyIndex {
  readonly #count: number;
  readonly #byText = new Map<string, number[]>();
  /** Positions with a key that has no text. They are candidates for any value. */
  readonly #others: number[] = [];

  constructor(positions: readonly Keys[]) {
    this.#count = positions.length;
    for (const [position, keys] of positions.entries()) {
      const texts = textsOf(keys);
      if (texts === undefined) this.#others.push(position);
      else for (const text of texts) addToGroup(this.#byText, text, position);
    }
  }

  /** Whether a key with a text equals `wanted`. */
  has(wanted: Value): boolean {
    return this.#byText.has(keyText(wanted) ?? "");
  }

  /** The candidates for any of `wanted` that pass `test`, in order. `undefined` as soon as `test` cannot tell for one. */
  select(wanted: Keys, test: (position: number) => boolean | undefined): readonly number[] | undefined {
    const found = new Set<number>();
    for (const position of this.#candidates(textsOf(wanted))) {
      const passes = test(position);
      if (passes === undefined) return undefined;
      if (passes) found.add(position);
    }
    return [...found].sort((a, b) => a - b);
  }

  *#candidates(texts: readonly string[] | undefined): Generator<number> {
    if (texts === undefined) {
      for (let position = 0; position < this.#count; position++) yield position;
    } else {
      yield* this.#others;
      for (const text of texts) yield* this.#byText.get(text) ?? [];
    }
  }
}

function textsOf(keys: Keys): readonly string[] | undefined {
  const texts = keys?.map(keyText);
  return texts?.every((text) => text !== undefined) === true ? texts : undefined;
}

/** The elements of a known list, set or tuple without marks of its own. */
export function plainElements(value: Value | undefined): Keys {
  return value?.kind === "known" && Array.isArray(value.raw) && !isMarked(value) ? asList(value) : undefined;
}

/** Equal for equal values. Only nulls and known primitives without marks have one. */
export function keyText(value: Value): string | undefined {
  if (value.kind === "unknown" || isMarked(value)) return undefined;
  if (value.kind === "null") return "null";
  if (value.type.kind === "number") return formatNumber(asNumber(value));
  if (typeof value.raw === "string") return `"${value.raw}`;
  return typeof value.raw === "boolean" ? String(value.raw) : undefined;
}
