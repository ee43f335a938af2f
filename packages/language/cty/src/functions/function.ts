import type { Type } from "../types/type.js";
import type { Value } from "../values/value.js";

/** A function of the language. Pure: the same arguments always give the same result, unless `impure`. */
export interface CtyFunction {
  readonly description: string;
  readonly parameters: readonly Parameter[];
  /** Takes all arguments beyond `parameters`. */
  readonly variadic?: Parameter;
  /** The result type for these arguments, which may be unknown. `dynamic` if it cannot be determined yet. */
  readonly returnType: (args: readonly Value[]) => Type | FunctionError;
  /** Compute a result of `returnType`. The arguments are already converted, and satisfy the parameters' flags. */
  readonly call: (args: readonly Value[], returnType: Type) => Value | FunctionError;
  /** The arguments may have damaged strings: the function hashes their bytes, or its result is damaged wherever it has them. */
  readonly allowDamaged?: boolean;
  /** For a function that renders a template: the result if its variables keep their marks, which shows where they go. */
  readonly renderWithMarks?: ((args: readonly Value[]) => Value | FunctionError) | undefined;
  /** Says what is probably a mistake in known arguments: a warning if the call succeeds, else a note on its error. */
  readonly advise?: (args: readonly Value[]) => string | undefined;
  /** Refines the unknown result that is returned when `call` is skipped. */
  readonly refineUnknown?: (unknown: Value) => Value;
}

/**
 * By default a null argument is an error, an unknown one makes the result unknown, and marks propagate to the result.
 */
export interface Parameter {
  readonly name: string;
  readonly type: Type;
  readonly description?: string;
  readonly allowNull?: boolean;
  /** Advice for the error about a null argument. */
  readonly nullNote?: string | undefined;
  readonly allowUnknown?: boolean;
  /** Pass dynamically typed unknowns to the function instead of returning one. */
  readonly allowDynamic?: boolean;
  /** The function deals with marks itself. */
  readonly allowMarked?: boolean;
}

/** A failed call. `argumentIndex` is set when one argument caused the failure. */
export interface FunctionError {
  readonly kind: "functionError";
  readonly message: string;
  readonly argumentIndex?: number;
  readonly isRefusal?: boolean;
  /** Advice for the diagnostic, after the message. */
  readonly note?: string | undefined;
}

export function isFunctionError(result: Value | Type | FunctionError): result is FunctionError {
  return result.kind === "functionError";
}

export function functionError(message: string): FunctionError {
  return { kind: "functionError", message };
}

/** The reference has a result, which we cannot produce. `try` and `can` do not catch this: a fallback would be a wrong value. */
export function functionRefusal(message: string): FunctionError {
  return { kind: "functionError", message, isRefusal: true };
}

export function argumentError(argumentIndex: number, message: string): FunctionError {
  return { kind: "functionError", message, argumentIndex };
}
