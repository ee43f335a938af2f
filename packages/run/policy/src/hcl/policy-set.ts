import type { Type, Value } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import type { Expression, TypeDefaults } from "@landform/hcl";
import type { Operation, Subject } from "./subjects.js";

export interface NamedText {
  readonly filename: string;
  readonly text: string;
}

export interface PolicyFile {
  readonly policies: readonly PolicyBlock[];
  readonly locals: ReadonlyMap<string, Local>;
  readonly inputs: ReadonlyMap<string, Input>;
  readonly requiredProviders: readonly RequiredProvider[];
}

/** Where an expression stands, which decides what its names mean. */
export interface Place {
  readonly file: PolicyFile;
  readonly policy?: PolicyBlock;
}

export interface PolicyBlock {
  readonly file: PolicyFile;
  readonly kind: Subject["kind"];
  /** A type or a source, in which `*` stands for any text. */
  readonly target: string;
  readonly name: string;
  readonly range: SourceRange;
  readonly level: Expression | undefined;
  readonly filter: Expression | undefined;
  /** As written. */
  readonly operations: { readonly names: readonly Operation[]; readonly range: SourceRange } | undefined;
  readonly locals: ReadonlyMap<string, Local>;
  readonly rules: readonly Rule[];
}

/** An `enforce` block. */
export interface Rule {
  readonly condition: Expression;
  readonly errorMessage: Expression | undefined;
  readonly infoMessage: Expression | undefined;
}

export interface Local {
  readonly name: string;
  readonly range: SourceRange;
  readonly expression: Expression;
  readonly place: Place;
}

export interface Input {
  readonly name: string;
  readonly range: SourceRange;
  readonly type: Type;
  readonly typeDefaults: TypeDefaults | undefined;
  readonly defaultValue: Value | undefined;
  readonly nullable: boolean;
  readonly sensitive: boolean;
}

export interface RequiredProvider {
  readonly name: string;
  readonly source: string;
  readonly version: string | undefined;
  readonly range: SourceRange;
}

/** The declarations at the top level of all files, by name. A file's own come first; see `names.ts`. */
export interface SharedNames {
  readonly sharedLocals: ReadonlyMap<string, readonly Local[]>;
  readonly sharedInputs: ReadonlyMap<string, readonly Input[]>;
}

/** Valid policies, with values for their inputs. */
export interface PolicySet extends SharedNames {
  readonly policies: readonly PolicyBlock[];
  readonly inputs: ReadonlyMap<string, { readonly sensitive: boolean }>;
  readonly requiredProviders: readonly RequiredProvider[];
  /** `meta.tfe_workspace` and `meta.tfe_stack`, where they are known. */
  readonly hostedMeta: Readonly<Record<string, Value>>;
  readonly inputValues: ReadonlyMap<Input, Value>;
  /** Those that each resource policy judges, with the defaults. */
  readonly operations: ReadonlyMap<PolicyBlock, readonly Operation[]>;
  /** The locals that depend on what is judged. The others are computed once. */
  readonly localsOfSubject: ReadonlySet<Local>;
}
