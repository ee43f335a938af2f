import type { Path, PathStep, Value } from "@landform/cty";
import type { ValueType } from "../schema/value-type.js";

/** Validates a configured value. */
export interface Validator<in T> {
  /** Called only with a known value that is not null. */
  readonly known?: (value: T, context: ValidationContext) => void;
  /** Also called for null and unknown values. Use it for rules about several attributes. */
  readonly always?: (value: Value, context: ValidationContext) => void;
}

/** One validator or several. */
export type Validators<T> = Validator<T> | readonly Validator<T>[];

export interface ValidationContext {
  /** The underlying cty value. */
  readonly value: Value;
  readonly path: Path;
  /** `path` formatted for messages: `rule[0].port`. Empty for a function argument. */
  readonly place: string;
  /** The whole configuration; for an argument of a function, the argument. */
  readonly config: Value;
  /** Report an error at this value, or at another path. */
  readonly error: (summary: string, detail: string, path?: Path) => void;
  /** Report a warning. Ignored for function arguments, which cannot have warnings. */
  readonly warning: (summary: string, detail: string, path?: Path) => void;
  /**
   * Report a violated rule in the plugin framework's style: "must be even, got: 3". `about` is appended to the summary
   * "Invalid Attribute Value".
   */
  readonly invalid: (rule: string, about?: "Length" | "Match") => void;
  /** The context of an element. */
  readonly at: (step: PathStep, element: Value) => ValidationContext;
}

/** A validator that reads the value itself. */
export type ErasedValidator = (value: Value, context: ValidationContext) => void;

export function eraseValidators<C>(
  valueType: ValueType<unknown, unknown, C>,
  validate: Validators<C> | undefined,
): readonly ErasedValidator[] {
  if (validate === undefined) return [];
  const validators = isList(validate) ? validate : [validate];
  return validators.map(({ known, always }) => (value, context) => {
    always?.(value, context);
    if (value.kind === "known") known?.(valueType.decode(value), context);
  });
}

function isList<C>(validate: Validators<C>): validate is readonly Validator<C>[] {
  return Array.isArray(validate);
}
