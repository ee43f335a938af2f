import type { DiagnosticList } from "@landform/diagnostics";
import type { Filter, UnitReader } from "@landform/terragrunt";
import type { Directory } from "../find/list-directories.js";
import type { RootsDirectory } from "../find/roots-directory.js";
import type { CdktfApp, GeneratedStacks } from "../root-stacks.js";

/** Runs the user's code for a search. This package starts no program and writes no file itself. */
export interface Evaluator {
  /** Run the CDK for Terraform app in the absolute path `directory`. Undefined after errors. */
  readonly runApp: (directory: string, diags: DiagnosticList) => Promise<CdktfApp | undefined>;
  /** Patterns as for `-root` that select at least what the command's Terragrunt filters do. */
  readonly reachOfFilters: () => Promise<readonly string[]>;
  /** Generate the Terragrunt stacks among the `listed` directories. Then list the directories that may be roots. */
  readonly generate: (
    directory: RootsDirectory,
    listed: readonly Directory[],
    diags: DiagnosticList,
  ) => Promise<GeneratedDirectories>;
  /** Run the TypeScript in the absolute path `directory`, to see whether it declares a backend. */
  readonly programHasBackend: (directory: string) => Promise<boolean>;
  /** Called once, and only if there are Terragrunt units. */
  readonly openUnits: (diags: DiagnosticList) => Promise<UnitEvaluator>;
}

export interface GeneratedDirectories {
  readonly directories: readonly Directory[];
  readonly stacks?: GeneratedStacks | undefined;
}

export interface UnitEvaluator {
  readonly reader: UnitReader;
  /** Whether `run_cmd` is called only where the path of a dependency needs it. */
  readonly isOffline: boolean;
  /** Terragrunt's filters, which can add units outside the directory. */
  readonly filters: readonly Filter[];
}

/** What a command wants from a search. */
export interface SearchRequest {
  /** The working directory. Roots are named by their paths from here. */
  readonly directory: string;
  /** The directory of the roots file. By default it is searched for above `directory`. */
  readonly base?: string | undefined;
  /** Find just this root, or the environments of this directory, and evaluate no other unit. */
  readonly only?: string | undefined;
  /** The names of the stages to include, where `on_demand` allows them. */
  readonly stages?: readonly string[] | undefined;
  /**
   * The patterns of the command's selection, if it selects by nothing else. The units that it can neither select nor
   * depend on are then not evaluated.
   */
  readonly patterns?: readonly string[] | undefined;
  /** Set by a command that runs many roots. Every CDK for Terraform app whose stacks it may select is then run. */
  readonly selection?: StackSelection | undefined;
}

export interface StackSelection {
  /** As for `-root`. Without any, all roots at or below the working directory. */
  readonly patterns: readonly string[];
  /** The command also selects dependencies or dependents, which can be anywhere. */
  readonly followsLinks?: boolean;
}
