import type { CtyNumber } from "../number/number.js";
import type { Type } from "../types/type.js";

/**
 * An immutable known, null or unknown value, with its type and marks. Use the constructors in `construct.ts`, which
 * maintain the invariants below.
 */
export type Value = KnownValue | NullValue | UnknownValue;

export interface KnownValue {
  readonly kind: "known";
  readonly type: Type;
  readonly raw: Raw;
  readonly marks: Marks;
  /**
   * The flags `containsUnknown` and `containsMarks` for nested values, excluding the value itself, `containsDamage`, and above
   * them the number of nested values (see `sizeOf`). 0 for primitives other than damaged strings.
   */
  readonly inner: number;
  /** Only on a string or number that is derived from a secret; see `ingredients.ts`. It is no part of the value's identity. */
  readonly ingredients?: Ingredients;
}
export interface NullValue {
  readonly kind: "null";
  readonly type: Type;
  readonly marks: Marks;
}
export interface UnknownValue {
  readonly kind: "unknown";
  readonly type: Type;
  readonly refinement: Refinement;
  readonly marks: Marks;
}

/**
 * - string: a string in NFC; bool: a boolean; number: a `CtyNumber`
 * - list, tuple: the elements in order; set: the elements without duplicates in the reference's set order, unmarked
 *   (marks of elements are hoisted to the set)
 * - map, object: a Map that iterates in key order (`compareStrings`); an object has every attribute of its type
 * - capsule: whatever the host put in
 */
export type Raw = string | boolean | CtyNumber | readonly Value[] | ReadonlyMap<string, Value> | CapsuleRaw;
export interface CapsuleRaw {
  readonly capsule: unknown;
}

export const containsUnknown = 1;
export const containsMarks = 2;
/** The value is a damaged string, or has one; see `damaged-string.ts`. It is no part of the value's identity. */
export const containsDamage = 4;
export const innerFlags = containsUnknown | containsMarks | containsDamage;
export const sizeShift = 3;

/** `"sensitive"`, `"concealed"`, `"ephemeral"`, or what a host program adds. */
export type Mark = string;
export type Marks = ReadonlySet<Mark>;
export const noMarks: Marks = new Set();

/** What went into a text. */
export interface Ingredients {
  /** The unmarked texts. */
  readonly plain: string;
  /** For each marked value, its texts: one for a string, and several for a collection. */
  readonly secrets: readonly (readonly string[])[];
}

/** Constraints on the eventual value of an unknown. Empty means unconstrained. */
export interface Refinement {
  readonly notNull?: true;
  readonly stringPrefix?: string;
  readonly numberMin?: NumberBound;
  readonly numberMax?: NumberBound;
  readonly lengthMin?: number;
  readonly lengthMax?: number;
}
export interface NumberBound {
  readonly value: CtyNumber;
  readonly inclusive: boolean;
}
export const noRefinement: Refinement = {};

/** A step into a value: an attribute name, or a known, unmarked string or number key. Set elements use the element itself. */
export type PathStep =
  { readonly kind: "attribute"; readonly name: string } | { readonly kind: "index"; readonly key: Value };
export type Path = readonly PathStep[];
