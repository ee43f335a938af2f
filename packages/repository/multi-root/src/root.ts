import { compareStrings } from "@landform/cty";
import type { Diagnostic, SourceLookup, WithDiagnostics } from "@landform/diagnostics";
import type { EngineEvent, Timings } from "@landform/engine";
import type { SharedDownloads } from "@landform/installer";
import type { Project, ProjectOptions, RequestOptions, VariableOption } from "@landform/project";
import type { RootSource } from "@landform/repository/picture";
import type { RootMove } from "@landform/repository/roots";
import {
  type GeneratedStacks,
  isOutside,
  type ModuleScanner,
  noSettings,
  type RootBlocks,
  type RootNaming,
} from "@landform/repository/roots";
import type { LockInfo } from "@landform/state";
import type { ProcessEnvironment } from "@landform/system";
import type { Filter } from "@landform/terragrunt";
import type { RootUnit } from "./root-unit.js";

/**
 * A root module with its own state, which can be run. `chooseDialect` is set only if the roots were opened `onDemand`, and
 * `options.dialect` then throws until it is called. `loadRoot` and the functions that select roots call it.
 */
export interface Root extends RootSource {
  /** The unit's extra steps, if the root is a Terragrunt unit. */
  readonly unit?: RootUnit;
  /** Set for a removed root that is to be destroyed. It runs in a copy of the last commit that had it. */
  readonly former?: FormerRoot;
  /**
   * The root's project, if it has just been opened without errors. This saves `loadRoot` from reading the files again.
   */
  readonly opened?: WithDiagnostics<Project> | undefined;
}

/** Wrap a single directory as a `Root`, for the functions that take roots. */
export function standaloneRoot(options: ProjectOptions): Root {
  return {
    name: ".",
    options: { directory: ".", workspace: "default", ...options },
    modules: [],
    settings: noSettings,
  };
}

export interface FormerRoot {
  readonly commit: string;
  /** The roots that depended on the removed root in its last commit, directly or not. */
  readonly users: readonly string[];
  /** The roots that the removed root depended on. */
  readonly uses: readonly string[];
}

/** What the roots file says about roots that no longer exist, and the means to find them in Git's history. */
export interface RootsPast extends Omit<RootBlocks, "moves"> {
  readonly naming: RootNaming;
  readonly env: ProcessEnvironment;
  /**
   * Opens the roots in a copy of an earlier commit: only the root or directory `only`, or else all of them for a graph.
   */
  readonly openCopy: (directory: string, only?: string) => Promise<WithDiagnostics<RootSet>>;
  /** The Git revision that the run compares with. */
  readonly since?: string | undefined;
  /**
   * Deepens a shallow clone with this `git fetch` option, and returns false on failure. Defaults to fetching from
   * `origin`.
   */
  readonly deepen?: ((option: string) => Promise<boolean>) | undefined;
}

/**
 * The roots of one roots file, by name and in name order. Those outside `directory` have names that start with `..`. They are
 * not selected, but take part in every check.
 */
export interface RootSet {
  /** The working directory. */
  readonly directory: string;
  readonly roots: ReadonlyMap<string, Root>;
  readonly unevaluated?: UnevaluatedUnits | undefined;
  /** For each CDKTF app that has not been run, a name that stands for all of its stacks. */
  readonly unknownStacks?: readonly string[] | undefined;
  /** The other roots of the checkout, if no roots file says which belong together. They take part only in checks. */
  readonly outer?: (() => Promise<readonly RootSource[]>) | undefined;
  /** The path to `directory` from where the command was typed, for the commands that messages suggest. */
  readonly chdir?: string | undefined;
  /** The `moved` blocks of the roots file. */
  readonly moves?: readonly RootMove[] | undefined;
  readonly past?: RootsPast | undefined;
  /** The variables given for all roots. Each root takes those that it declares. */
  readonly variables: readonly VariableOption[];
  /**
   * Choose a root's dialect again, after modules have been installed. If the release changes, the root is replaced in
   * `roots` and returned.
   */
  readonly chooseAgain?: (root: Root) => Promise<Root | undefined>;
  /** Open the roots again, with the stages of these names. */
  readonly openWithStages?: (names: readonly string[]) => Promise<WithDiagnostics<RootSet>>;
  /** The units generated from Terragrunt stack files, if there are any. */
  readonly stacks?: GeneratedStacks | undefined;
  /** The filters from `.terragrunt-filters` and `.terragrunt-excludes`, which apply to every selection. */
  readonly storedFilters?: readonly Filter[] | undefined;
  /** Whether the command must not use the network, like `graph`. */
  readonly isOffline?: boolean | undefined;
  /** By default each step of a command has downloads of its own. */
  readonly downloads?: SharedDownloads | undefined;
  /** A quick scan of the roots' source text, used to skip loading unrelated roots. Without it all roots are loaded. */
  readonly scanner?: ModuleScanner | undefined;
  /** The text of the roots file. */
  readonly sources: SourceLookup;
}

/** The Terragrunt units that are missing from a set's `roots`, because the command can neither select nor depend on them. */
interface UnevaluatedUnits {
  readonly names: readonly string[];
  /** Describe them without starting their programs. */
  readonly draft: () => Promise<readonly RootSource[]>;
}

/** The names of the roots at or below the working directory. */
export function rootNamesInWorkingDirectory({
  roots,
  unevaluated,
}: Pick<RootSet, "roots" | "unevaluated">): readonly string[] {
  const names = unevaluated ? [...roots.keys(), ...unevaluated.names].sort(compareStrings) : [...roots.keys()];
  return names.filter((name) => !isOutside(name));
}

/**
 * How far a root has come. "excluded": by `skip` or an `exclude` block. "done": applied, or finished a command that
 * does not plan.
 */
export type RootStatus = "selected" | "excluded" | "started" | "skipped" | "planned" | "done";

/** How an operation on many roots runs, and where it reports. */
export interface RootsRun {
  /** Receives diagnostics as they occur. `root` is undefined for those about the whole set. */
  readonly report: (root: string | undefined, diagnostics: readonly Diagnostic[], sources?: SourceLookup) => void;
  /** Receives the policies' findings instead of `report`. They are also in the root's plan. */
  readonly reportFindings?: (root: string, findings: readonly Diagnostic[], sources?: SourceLookup) => void;
  readonly onEvent?: (root: string, event: EngineEvent) => void;
  /** With the option `timings`: called after each plan and each apply of a root. */
  readonly onTimings?: (root: string, timings: Timings) => void;
  /** Called once for each run whose lock a root waits for. */
  readonly onWaitForLock?: (root: string, holder: LockInfo) => void;
  /** Receives the JSON of a state that could not be saved anywhere. */
  readonly onUnsavedState?: (root: string, stateJson: string) => void;
  /** When aborted, no further root starts, and those that run stop as usual. */
  readonly signal: AbortSignal;
  /** When aborted, applies save their state without waiting for provider calls. */
  readonly abandon?: AbortSignal;
  readonly lock: boolean;
  readonly lockTimeoutMs: number;
  /** The plans will be neither saved nor applied. */
  readonly isOnlyShown?: boolean;
  /** See `RunHooks.allowUnknownCreates`. */
  readonly allowUnknownCreates?: boolean;
  /** The plan options for every root. Callers must reject those that are declared with `needsOneRoot`. */
  readonly options?: RequestOptions;
  /** Texts to mask in all events, diagnostics and plans. */
  readonly secrets?: readonly string[];
  /**
   * Only warn if a `TF_VAR_` variable differs from its value in a saved plan, even in dialects that treat this as an
   * error.
   */
  readonly onlyWarnsOfEnvironment?: boolean;
  /** Receives a sentence that says why a selection by changes has some roots. */
  readonly onSelected?: (reason: string) => void;
  /** Receives a sentence that says why roots are not selected. */
  readonly onLeftOut?: (reason: string) => void;
  /** The caller shows the notes of each plan, so no warning needs to repeat one. */
  readonly showsNotes?: boolean;
  /** The dependents of a root that fails are still planned and applied, with the outputs that its state has. */
  readonly continuesAfterFailure?: boolean;
  /** A unit whose plan or apply fails as one of its `ignore` rules expects does not fail the run. */
  readonly appliesIgnoreRules?: boolean;
  /** After a root has failed, no further root starts. */
  readonly failsFast?: boolean;
  /**
   * Receives each root's progress. Failures go to `report`. `cause` is the failed root for which this one was skipped.
   */
  readonly onStage?: (root: string, status: RootStatus, cause?: string) => void;
  /** The maximum number of concurrent roots, which also bounds the number of provider processes. */
  readonly rootParallelism: number;
}

export const defaultRootParallelism = 8;

/** A run that only selects or links roots, so it takes no lock. */
export function plainRun(report: RootsRun["report"]): RootsRun {
  const { signal } = new AbortController();
  return { report, signal, lock: false, lockTimeoutMs: 0, rootParallelism: defaultRootParallelism };
}
