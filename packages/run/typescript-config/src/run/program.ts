import type { Computation, Json } from "../api/shared.js";

/** A line of a program. */
export interface ProgramLine {
  /** Relative to the module's directory. */
  readonly file: string;
  readonly line: number;
}

export interface ProgramWarning extends ProgramLine {
  readonly summary: string;
  readonly detail: string;
  /** Code that may declare objects has not run. */
  readonly isOmission?: boolean;
}

/** A block in JSON syntax, or one local value. */
export interface Declaration extends ProgramLine {
  /** The block's type and labels. */
  readonly path: readonly string[];
  readonly body: Json;
  /** Several blocks may have this path. */
  readonly isRepeatable: boolean;
  /** How many checks the program had made before, any of which may have decided it. Earlier releases did not store this. */
  readonly checksBefore?: number;
  /** The calls of the components and functions that it is declared in, innermost first. */
  readonly callers?: readonly ProgramLine[];
  /** The keys of the components that it is declared in, outermost first. Earlier releases did not store this. */
  readonly components?: readonly string[];
  /** The variables that the program had read with `known` before. */
  readonly knownVariables?: readonly string[];
  /** The bundles of which `body` has a digest. */
  readonly bundles?: readonly BundleSource[];
}

export interface BundleSource {
  /** Relative to the module's directory, with forward slashes. */
  readonly entry: string;
  /** The archive's name and hashes. */
  readonly digests: readonly string[];
}

export interface DeferredCall extends Computation, ProgramLine {
  /** The expression that calls it. */
  readonly code: string;
}

/** The `from` of a `moved` or `removed` that a component has written as text. */
export interface ComponentSource extends ProgramLine {
  readonly written: string;
  /** With the component's key. */
  readonly scoped: string;
}

/** A call of `moved` for a component. */
export interface MovedComponent extends ProgramLine {
  /** The old addresses of its resources and modules. */
  readonly sources: readonly string[];
}

export interface Program {
  /** In the order of the calls. */
  readonly declarations: readonly Declaration[];
  /** The sources passed to `allowTypeScript`. */
  readonly allowed: readonly string[];
  /** By the number in their code. */
  readonly computations: readonly DeferredCall[];
  readonly componentSources: readonly ComponentSource[];
  readonly movedComponents: readonly MovedComponent[];
  /** The first call of `known`. */
  readonly knownAt: ProgramLine | undefined;
}
