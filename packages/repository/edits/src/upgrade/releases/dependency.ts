import type { Module, Provider, RegistryModuleSource, Version, VersionConstraint } from "@landform/addrs";
import type { SourceRange } from "@landform/diagnostics";

/** Something versioned that a root uses: a remote module, a Terragrunt unit's source or a provider. */
export interface Dependency {
  readonly kind: "module" | "source" | "provider";
  /**
   * The name to show, such as `module.app.module.vpc`, `hashicorp/aws`, `source` for a unit, or `unit.app` in a stack
   * file.
   */
  readonly name: string;
  /** The names of the module calls from the root to this module. Empty for sources and providers. */
  readonly path: Module;
  /** The source address to show, without its version or credentials. */
  readonly address: string;
  /** The module's directory inside its package. Empty for a top-level module or a provider. */
  readonly subdirectory: string;
  readonly fetchedFrom: FetchSource;
  /**
   * The version in use: the locked or installed one, or else the only one allowed. For Git it is the `ref`, which may
   * be a branch or commit. Undefined if `init` has not chosen one yet.
   */
  readonly present: string | undefined;
  readonly constraints: readonly Constraint[];
  /** Whether the call is inside a downloaded module, which the user cannot edit. */
  readonly isIndirect: boolean;
}

/** Where a dependency's releases are listed. */
type FetchSource =
  | { readonly kind: "registry"; readonly source: RegistryModuleSource }
  /** `address` is the full package address, including its `ref` and any credentials. */
  | { readonly kind: "git"; readonly address: string }
  | { readonly kind: "provider"; readonly provider: Provider };

/** A `version` argument, or the `source` that has a `ref` or a version in it. */
export interface Constraint {
  /** The constraint as text, such as `~> 5.0` or `ref=v1.2.0`. */
  readonly text: string;
  /** The parsed constraint. Undefined for a Git `ref`, which allows only the current release. */
  readonly allows: readonly VersionConstraint[] | undefined;
  /** The constraint's source range. For a unit's source, it is that of the `terraform` block. */
  readonly range: SourceRange;
  /** The name of the downloaded module or source that contains the constraint. Undefined in the user's own files. */
  readonly download: string | undefined;
  /** The file to show to the user. It is absolute, or relative to the downloaded module if `download` is set. */
  readonly file: string;
  readonly line: number;
}

export interface Release {
  readonly version: Version;
  /** The release as a constraint or `ref` would name it, such as `5.1.0` or the tag `vpc/v5.1.0`. */
  readonly name: string;
  /** The commit that the release's Git tag points to. */
  readonly commit?: string;
}

export interface Releases {
  /** All releases, oldest first, including pre-releases. Empty for a Git source whose `ref` is a branch. */
  readonly all: readonly Release[];
  /** The release in use. It may be missing from `all` if it was withdrawn. */
  readonly present: Release | undefined;
}
