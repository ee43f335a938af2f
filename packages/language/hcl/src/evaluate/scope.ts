import type { CtyFunction, Value } from "@landform/cty";
import type { DiagnosticSink, SourceRange } from "@landform/diagnostics";
import type { Language } from "@landform/dialect";
import type { ForExpression } from "../syntax/expression.js";
import type { Traversal, TraversalStep } from "../syntax/traversal.js";

/**
 * The variables and functions available to an expression. Supply plain values in `variables`, and use `resolve` for
 * names whose whole value is expensive to build.
 */
export interface Scope {
  readonly variables?: ReadonlyMap<string, Value>;
  /** The iteration variable of a `for` expression. */
  readonly element?: NamedElement;
  /**
   * Resolve a reference whose root is not in `variables`. The result says how many steps it consumed. Return undefined
   * to try the parent scope.
   */
  readonly resolve?: (reference: ScopeReference, diags: DiagnosticSink) => ResolvedReference | undefined;
  /** By full name, namespaces included. */
  readonly functions?: FunctionTable;
  /** Selects the rules and messages. Inherited from the parent scope; defaults to `tofu`. */
  readonly dialect?: Dialect;
  /** Inherited from the parent scope, unless it is `false`. */
  readonly recorder?: Recorder | false;
  readonly parent?: Scope;
}

/** Learns which parts of the code were reached. It gets no values, and may be told of a part many times. */
export interface Recorder {
  readonly reach: (kind: PartKind, range: SourceRange) => void;
}

export type PartKind =
  // The chosen side of a conditional, a `for` that has produced an element, and the body of such a `dynamic` block.
  | ("true_side" | "false_side" | "for" | "dynamic")
  // The engine tells of these: the header of a block that has an instance, and the condition of a rule that has failed.
  | ("resource" | "data" | "ephemeral" | "module")
  | ("validation" | "precondition" | "postcondition" | "assert");

/** A single variable binding, which is cheaper than a map in long loops. */
interface NamedElement {
  readonly loop?: ForExpression;
  readonly keyName: string | undefined;
  readonly key: Value;
  readonly valueName: string;
  readonly value: Value;
}

export type Dialect = Language;

export interface ScopeReference {
  readonly root: string;
  readonly rootRange: SourceRange;
  /** Literal steps, and computed keys as long as they are known and unmarked. */
  readonly steps: readonly TraversalStep[];
  /** The reference as written, as far as it is literal. */
  readonly traversal: Traversal;
}

export interface ResolvedReference {
  readonly value: Value;
  /** How many of `steps` lead to `value`. The evaluator takes the rest. */
  readonly stepsTaken: number;
}

export interface FunctionTable {
  /** `dialect` is that of the calling scope, which is stricter inside `try`. A table that wraps another must pass it on. */
  get(name: string, dialect?: Dialect): CtyFunction | undefined;
  /** For suggestions. */
  names(): Iterable<string>;
  /** A more specific diagnostic than "There is no function named", if the table has one. */
  explainMissing?(name: string): MissingFunction | undefined;
}

/** The text of the diagnostic for a call to an undefined function. */
export interface MissingFunction {
  readonly summary: string;
  readonly detail: string;
  /** The release that the code is written for may have the function, so `try` and `can` must not hide the error. */
  readonly isRefusal?: boolean;
}
