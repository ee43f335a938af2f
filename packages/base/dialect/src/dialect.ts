export type Tool = "terraform" | "tofu";

/** A tool and one of its releases. It decides the behaviour, names, defaults and words of a run. */
export interface Dialect {
  readonly name: Tool;
  /** "Terraform" or "OpenTofu", as messages say it. */
  readonly productName: string;
  /** What we report to providers, states and plans, and check `required_version` against: `1.11.4`. */
  readonly version: string;
  readonly registryHost: string;
  /** What `features` in `landform.hcl` adds to the release, sorted. Ask `hasFeature` instead of reading it. */
  readonly features?: readonly FeatureName[];
  /** "landform" if the program was started under that name. Ask `commandOf` or `ownNameOf` instead of reading it. */
  readonly command?: string;
  /** The global options that a suggested command needs in order to reach the same state. */
  readonly target?: CommandTarget;
  /** Nobody asked for this tool, so a run must not move a state's providers to its registry. */
  readonly isInferred?: boolean;
  /** The caller did not name this release, so a saved plan is opened as the release that made it. */
  readonly followsSavedPlans?: boolean;
  /** Only a state or a link names this release. The team may run a later one, so the syntax of later ones is accepted. */
  readonly isLowerBound?: boolean;
  /** A state or another root names a release before 1.6, but no pin or `required_version` excludes 1.6. */
  readonly isUnpinned?: boolean;
  /** The tool that the executable is named after, unless `landform.hcl` names the same one. */
  readonly linkedTool?: Tool | undefined;
  /** Set if the state had a say but could not be read. `program` is the executable's name, for choosing again. */
  readonly unconfirmed?: { readonly program: string } | undefined;
}

/** A name that `features` in `landform.hcl` takes. */
export type FeatureName =
  | "actions"
  | "backend_variables"
  | "enabled"
  | "encryption"
  | "imports_in_modules"
  | "mock_source"
  | "parallel_tests"
  | "prevent_destroy_expressions"
  | "query"
  | "required_providers_variables"
  | "typed_outputs";

/** The values of `-chdir` and `-root` that lead from the user's directory to an environment. */
export interface CommandTarget {
  readonly chdir?: string | undefined;
  readonly root?: string | undefined;
}

/** What `-dialect` takes: a tool, alone or with a release, such as `terraform-1.14` or `tofu-1.9.1`. */
export type DialectName = Tool | `${Tool}-1.${string}`;

/** A dialect as `hcl` and the built-in functions get it. Ask `languageHas` or `toolOf` instead of comparing it. */
export type Language = DialectName;
