import { asNumber, formatNumber, isMarked, type Value } from "@landform/cty";
import { addToGroup } from "@landform/diagnostics";

/** Shorter lists are searched as fast without an index. */
export const shortestIndexed = 8;

/** Finds the positions whose key may equal a value, so that a join does not compare each object with all others. */
export class KeyIndex {
  readonly #count: number;
  readonly #byText = new Map<string, number[]>();
  /** Positions whose key has no text. They are candidates for any value. */
  readonly #others: number[] = [];

  constructor(keys: readonly (Value | undefined)[]) {
    this.#count = keys.length;
    for (const [position, key] of keys.entries()) {
      const text = key === undefined ? undefined : keyText(key);
      if (text === undefined) this.#others.push(position);
      else addToGroup(this.#byText, text, position);
    }
  }

  /** Whether a key with a text equals `wanted`. */
  has(wanted: Value): boolean {
    return this.#byText.has(keyText(wanted) ?? "");
  }

  /** The candidates that pass `test`, in order. `undefined` as soon as `test` cannot tell for one. */
  select(wanted: Value, test: (position: number) => boolean | undefined): readonly number[] | undefined {
    const found: number[] = [];
    for (const position of this.#candidates(keyText(wanted))) {
      const passes = test(position);
      if (passes === undefined) return undefined;
      if (passes) found.push(position);
    }
    return found.sort((a, b) => a - b);
  }

  *#candidates(text: string | undefined): Generator<number> {
    if (text === undefined) {
      for (let position = 0; position < this.#count; position++) yield position;
    } else {
      yield* this.#others;
      yield* this.#byText.get(text) ?? [];
    }
  }
}

/** Equal for equal values. Only nulls and known primitives without marks have one. */
export function keyText(value: Value): string | undefined {
  if (value.kind === "unknown" || isMarked(value)) return undefined;
  if (value.kind === "null") return "null";
  if (value.type.kind === "number") return formatNumber(asNumber(value));
  if (typeof value.raw === "string") return `"${value.raw}`;
  return typeof value.raw === "boolean" ? String(value.raw) : undefined;
}
