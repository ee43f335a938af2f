/** A destructuring pattern, as far as `Operations.destructure` needs to know it. */
export type Shape =
  | { readonly kind: "array"; readonly elements: readonly (Shape | null)[] }
  | { readonly kind: "object"; readonly members: readonly ShapeMember[]; readonly hasRest: boolean };

export interface ShapeMember {
  /** Null for a computed key. */
  readonly key: string | null;
  readonly hasDefault: boolean;
  readonly shape: Shape | null;
}

export type Callable = (...args: unknown[]) => unknown;

/** A member of an object, as the target of an assignment. */
export interface AssignmentTarget {
  value: unknown;
}

/**
 * Every operation through which JavaScript can learn something about a value. Checked code performs none of them itself,
 * but calls these functions. Each may throw, or give another result.
 */
export interface Operations {
  /** Returns `value`, whose truth is about to be tested. */
  test(value: unknown): unknown;
  /** Returns `value`, which is about to be tested for `null` and `undefined`. */
  testNullish(value: unknown): unknown;
  /** `value ?? otherwise()`, where `otherwise` has no effects. */
  coalesce(value: unknown, otherwise: () => unknown): unknown;
  /** Returns what a template string should insert for `value`. */
  text(value: unknown): unknown;
  /** Returns `value`, which is about to be converted to a number. */
  number(value: unknown): unknown;
  typeOf(value: unknown): string;
  /** `typeof value === name`. */
  hasType(value: unknown, name: string): boolean;
  binary(operator: string, left: unknown, right: unknown): unknown;
  get(object: unknown, key: unknown): unknown;
  place(object: unknown, key: unknown): AssignmentTarget;
  remove(object: unknown, key: unknown): boolean;
  /** Returns `key`, which is about to name a new member. */
  newKey(key: unknown): unknown;
  /** Returns `key`, by which a pattern is about to read a member. */
  patternKey(key: unknown): unknown;
  /** Returns what to iterate over in place of `value`. */
  iterate(value: unknown): unknown;
  /** Returns `value`, whose members are about to be listed. */
  enumerate(value: unknown): unknown;
  /** Returns what to match against a pattern in place of `value`. */
  destructure(value: unknown, shape: Shape): unknown;
  /** Returns the function to call for `callee` with this receiver. `name` is the callee as it is written. */
  callee(callee: unknown, receiver: unknown, name: string): Callable;
  /** Returns the function to construct with in place of `callee`. */
  constructorOf(callee: unknown, name: string): unknown;
  /** Returns the class to extend in place of `base`. */
  readonly superclass?: (base: unknown) => unknown;
  /** Receives the value of a parameter that has a default. */
  defaulted(value: unknown): void;
  /**
   * A `try` starts whose handler only prints the error, and the result receives that error. `isDeclaring`: the block calls
   * `resource` or the like.
   */
  beginTry(isDeclaring: boolean): (error: unknown) => void;
}

/** Where a function comes from: code that calls `Operations`, an installed package, or Node. */
export type CodeKind = "checked" | "package" | "builtIn";

/** Stands in the source text of each compiled function and class. */
export function codeKindMark(codeKind: Exclude<CodeKind, "builtIn">): string {
  return `landform:${codeKind}-code`;
}

/** Adds the steps that the compiler composes from `Operations`. */
export function operationRuntime(operations: Operations): object {
  const runtime = {
    superclass: (base: unknown): unknown => base,
    ...operations,
    /** A register for a value that the generated code needs twice. It is read before anything else is evaluated. */
    held: undefined as unknown,
    endTry: (report: (error: unknown) => void, error: unknown): void => report(error),
    isPresent(value: unknown): boolean {
      runtime.held = value;
      return value !== null && value !== undefined;
    },
    method: (object: unknown, key: unknown, name: string): Callable =>
      operations.callee(operations.get(object, key), object, name),
    /** For private and inherited methods, which only code inside the class can read. */
    methodFrom: (object: unknown, read: (object: unknown) => unknown, name: string, isOptional: boolean): unknown => {
      const callee = read(object);
      return isOptional && (callee === null || callee === undefined)
        ? undefined
        : operations.callee(callee, object, name);
    },
    /** Reads the place now, and returns the function that completes a compound assignment. */
    update(place: AssignmentTarget, operator: string): (operand: unknown) => unknown {
      const before = place.value;
      return (operand) => (place.value = operations.binary(operator, before, operand));
    },
    /** Returns `place`, whose value is about to be tested or incremented. */
    checkPlace(place: AssignmentTarget, check: "test" | "testNullish" | "number"): AssignmentTarget {
      const value = operations[check](place.value);
      const checked = {
        get value(): unknown {
          return value;
        },
        set value(next: unknown) {
          place.value = next;
        },
      };
      runtime.held = checked;
      return checked;
    },
  };
  return runtime;
}
