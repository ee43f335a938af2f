import type { ModuleRequest, ResolvedModule } from "@landform/config";
import type { Value } from "@landform/cty";
import {
  abridge,
  type Diagnostic,
  type SourceLookup,
  type SourceRange,
  type WithDiagnostics,
} from "@landform/diagnostics";
import type { EngineEvent } from "@landform/engine";
import type { Project, ProjectOptions, RequestOptions, VariableOption } from "@landform/project";
import type { RootMove } from "./root-move.js";
import type { GeneratedStacks } from "./root-stacks.js";
import type { RootUnit } from "./root-unit.js";

/** A root module with its own state. */
export interface Root {
  /** Its path from the base directory, with forward slashes. An instance adds `@` and its own name. */
  readonly name: string;
  readonly options: ProjectOptions & { readonly directory: string; readonly workspace: string };
  /** The absolute paths of the local modules that it calls, directly or not. */
  readonly modules: readonly string[];
  readonly settings: RootSettings;
  /** The `-backend-config` options that its settings stand for. Files have absolute paths. */
  readonly backendConfig?: readonly string[];
  /** Errors that stop a run only if it selects this root. */
  readonly problems?: readonly Diagnostic[];
  /** Set if it is a Terragrunt unit. */
  readonly unit?: RootUnit;
  /**
   * The root's project, if it has just been opened without errors. This saves `loadRoot` from reading the files again.
   */
  readonly opened?: WithDiagnostics<Project> | undefined;
}

/** What the `root` blocks of the roots file say about one root. */
export interface RootSettings {
  /** The instance's name, if its directory has several states. Each instance has its own `TF_DATA_DIR`. */
  readonly instance?: string;
  readonly workspace?: string;
  /** The user promises that the programs of this instance write no file that another instance uses. */
  readonly separateFiles?: boolean;
  /** Relative to the root's directory. */
  readonly backendFiles?: readonly string[];
  /** Each is `NAME=VALUE`. */
  readonly backendArguments?: readonly string[];
  readonly variables?: ReadonlyMap<string, Value>;
  /** The roots that it does not wait for, although it reads them or is ordered after them. */
  readonly ignored?: readonly string[];
  /** The roots that are selected whenever it is. */
  readonly wants?: readonly string[];
  /**
   * Further files whose changes select the root: backend files, files that the roots file reads for it, and Terramate's
   * `watch`. Paths are absolute.
   */
  readonly filesRead?: readonly string[];
  /** Relative to the root's directory. */
  readonly variableFiles: readonly string[];
  readonly dependsOn: readonly string[];
  readonly inputs: readonly WiredInput[];
  readonly range?: SourceRange;
}

/** A variable that takes its value from an output of another root. */
export interface WiredInput {
  readonly variable: string;
  readonly root: string;
  readonly output: string;
  readonly range: SourceRange;
}

/** The roots below one directory, by name and in name order. */
export interface RootSet {
  readonly directory: string;
  readonly roots: ReadonlyMap<string, Root>;
  /** The path to `directory` from where the command was typed, for the commands that messages suggest. */
  readonly chdir?: string | undefined;
  /** The `moved` blocks of the roots file. */
  readonly moves?: readonly RootMove[] | undefined;
  /** The variables given for all roots. Each root takes those that it declares. */
  readonly variables: readonly VariableOption[];
  /**
   * Choose a root's dialect again, after modules have been installed. If the release changes, the root is replaced in
   * `roots` and returned.
   */
  readonly chooseAgain?: (root: Root) => Promise<Root | undefined>;
  /** Set if there are Terragrunt stack files. */
  readonly stacks?: GeneratedStacks | undefined;
  /** The text of the roots file. */
  readonly sources: SourceLookup;
}

/** Fetches the remote modules of a root that has not been initialized. */
export interface ModuleFetcher {
  /** `unrelated`: it reads no state, so a root's edges do not depend on it. Undefined if it cannot be fetched. */
  resolve(request: ModuleRequest, options: Root["options"]): Promise<ResolvedModule | "unrelated" | undefined>;
}

/** How an operation on many roots runs, and where it reports. */
export interface RootsRun {
  /** Receives diagnostics as they occur. `root` is undefined for those about the whole set. */
  readonly report: (root: string | undefined, diagnostics: readonly Diagnostic[], sources?: SourceLookup) => void;
  readonly onEvent?: (root: string, event: EngineEvent) => void;
  /** Receives a state that could be saved nowhere. */
  readonly onUnsavedState?: (root: string, stateJson: string) => void;
  /** When aborted, no further root starts, and those that run stop as usual. */
  readonly signal: AbortSignal;
  /** When aborted, applies save their state without waiting for provider calls. */
  readonly abandon?: AbortSignal;
  readonly lock: boolean;
  readonly lockTimeoutMs: number;
  /** The options of each root's run. Callers refuse those that are declared with `needsOneRoot`. */
  readonly options?: RequestOptions;
  /** Texts to mask in all events, diagnostics and plans. */
  readonly secrets?: readonly string[];
  /** A `TF_VAR_` variable that differs from a saved plan is a warning even where the dialect makes it an error. */
  readonly onlyWarnsOfEnvironment?: boolean;
  /** @deprecated Use `options.parallelism`. */
  readonly parallelism?: number | undefined;
  /** Receives a sentence that says why roots are not selected. */
  readonly onLeftOut?: (reason: string) => void;
  /** The dependents of a root that fails are still planned and applied, with the outputs that its state has. */
  readonly continuesAfterFailure?: boolean;
  /** The maximum number of concurrent roots, which also bounds the number of provider processes. */
  readonly rootParallelism: number;
}

export const defaultRootParallelism = 8;

export function rootError(summary: string, detail: string, subject?: SourceRange): Diagnostic {
  return { severity: "error", summary, detail, ...(subject && { subject }) };
}

/** Names of roots for a message. */
export function someNames(names: readonly string[]): string {
  return abridge(names, 20).join(", ");
}
