import { isRecord } from "@landform/diagnostics";

/** An integer beyond 2^53 is a `bigint`. Lists, sets and tuples are arrays. */
export type PolicyValue = null | boolean | number | bigint | string | Unknown | readonly PolicyValue[] | PolicyObject;

export interface PolicyObject {
  readonly [name: string]: PolicyValue;
}

/** A registered symbol, because a policy from an npm package may import another copy of this module. */
const brand: unique symbol = Symbol.for("landform.policy.unknown");

/** Stands for a value that is not known until apply. Test for it with `isUnknown`. */
export interface Unknown {
  readonly [brand]: true;
}

const unknownText = (): string => "(known after apply)";

export const unknown: Unknown = Object.freeze(
  Object.defineProperties({ [brand]: true } as const, {
    toString: { value: unknownText },
    toJSON: { value: unknownText },
  }),
);

export function isUnknown(value: unknown): value is Unknown {
  return typeof value === "object" && value !== null && brand in value;
}

/** The part of `value` at a path of names and indexes. Unknown if it is inside an unknown value, and null if it is absent. */
export function valueAt(value: PolicyValue | undefined, ...path: readonly (string | number)[]): PolicyValue {
  const [step, ...rest] = path;
  if (step === undefined || isUnknown(value)) return value ?? null;
  const hasStep = (Array.isArray(value) || isRecord(value)) && Object.hasOwn(value, step);
  return hasStep ? valueAt(Reflect.get(value, step), ...rest) : null;
}
