import type { Value } from "@landform/cty";
import type { Diagnostic, DiagnosticList, SourceLookup, WithDiagnostics } from "@landform/diagnostics";
import type { InitOptions, PlanToReview, Project } from "@landform/project";
import type { OpenRound } from "@landform/project/watch";
import type { UnitDefinition } from "@landform/repository/picture";
import type { Filter, StackComponent, Unit, UnitSource } from "@landform/terragrunt";
import type { LoadedRoot, Outputs, StoredOutputs } from "./loaded-root.js";
import type { Root, RootsRun } from "./root.js";
import type { RootLink } from "./roots-plan.js";

/** The command that runs in Terragrunt units. Their hooks, arguments and functions depend on it. */
export interface UnitCommand {
  readonly command: string;
  readonly args: readonly string[];
  /**
   * How many of `RootSet.variables`, counted from the start, come from `TF_CLI_ARGS`. `extra_arguments` override those.
   */
  readonly presetVariables?: number;
  /** Receives the output of hooks, with their unit's directory, and that of `run_cmd`. */
  readonly print: (directory: string | undefined, text: string) => void;
  /** Whether units are initialized automatically when they need it. Defaults to true. */
  readonly initializes?: boolean;
  /** The command's filters. They decide which stacks are generated, and which units outside the directory are read. */
  readonly filters?: readonly Filter[] | undefined;
  /** Called when a rule of an `errors` block retries or ignores a failure of the unit in `directory`. */
  readonly onErrorRule?: (directory: string, rule: UsedErrorRule) => void;
  readonly signal?: AbortSignal | undefined;
}

export interface UsedErrorRule {
  readonly kind: "retry" | "ignore";
  /** The label of its block. */
  readonly name: string;
}

export type OutputsOfRoot = (root: string) => Outputs | undefined;

export interface UnitCommands {
  /** Evaluates the unit's configuration, with the stored outputs of its dependencies or else their mocks. */
  readonly render: () => Promise<WithDiagnostics<RenderedUnit | undefined>>;
  /** Creates the bucket and lock table of the unit's `remote_state`. The value has one line for each change. */
  readonly bootstrap: () => Promise<WithDiagnostics<readonly string[] | undefined>>;
}

export interface RenderedUnit {
  readonly config: Value;
  /** The secret texts inside the unit's plain strings, which cannot carry a sensitive mark. */
  readonly secrets: readonly string[];
}

/** The extra steps of a root that is a Terragrunt unit. Such a root runs in the unit's working copy. */
export interface RootUnit extends UnitDefinition, UnitCommands {
  /** The unit's configuration, evaluated without the outputs of other units. Undefined after errors. */
  readonly described: Unit | undefined;
  /** Reads the unit's state, as for a `dependency` block. */
  readonly readStored: () => Promise<StoredOutputs>;
  /** The `stack` and `unit` blocks that have generated this unit, outermost first. */
  readonly generatedBy?: readonly StackComponent[];
  /** The unit's source, which is often known even if the configuration has errors. */
  readonly source: UnitSource | undefined;
  /** Returns the function that prepares the unit before each watched plan, with its dependencies' stored outputs. */
  readonly rounds: () => OpenRound;
  /** Returns the absolute paths of the files that the unit's Terragrunt configuration reads. */
  readonly reading: () => readonly string[];
  /** The absolute path of the plan file that the unit's `extra_arguments` name for this command, if that is known. */
  readonly planFile?: string | undefined;
  /** The errors, if any, that have kept the working copy from being prepared. Undefined once it is ready. */
  readonly unprepared: readonly Diagnostic[] | undefined;
  /** Looks up the source text for diagnostics: first in the unit's Terragrunt files, and then in `others`. */
  readonly sources: (others?: SourceLookup) => SourceLookup;
  /**
   * The inputs that receive a secret, so that their values are masked. Set once the unit has been evaluated with its
   * dependencies' outputs.
   */
  readonly links?: readonly RootLink[];
  /** The `extra_arguments` of the command. Set inside `around`. */
  readonly args?: readonly string[];
  /**
   * Copy and initialize the working copy. If that needs the outputs of other roots, it happens only with
   * `readsOutputs`.
   */
  readonly prepare: (root: Root, readsOutputs?: boolean) => Promise<Root>;
  /** Bring the working copy up to date, without initializing it. Undefined after errors. */
  readonly copy: (diags: DiagnosticList) => Promise<Root["options"] | undefined>;
  readonly initialize: (options: Partial<InitOptions>, diags: DiagnosticList) => Promise<SourceLookup>;
  /** Run `work` on the prepared root, between the hooks of the command. */
  readonly around: <T extends { readonly diagnostics: readonly Diagnostic[] }>(
    root: Root,
    work: (root: Root) => Promise<T>,
    diags: DiagnosticList,
  ) => Promise<T | undefined>;
  /**
   * The variables and the run of a prepared unit, with unknown values for its dependencies' outputs. Nothing is evaluated
   * or run for that. Undefined if even the names of its inputs need those outputs.
   */
  readonly beforeOutputs: (
    root: LoadedRoot,
    run: RootsRun,
  ) => Promise<{ readonly inputs: LoadedRoot["inputs"]; readonly run: RootsRun } | undefined>;
  /** Evaluate the unit with its dependencies' planned outputs, and run its before hooks. Undefined after errors. */
  readonly startPlan: (
    root: LoadedRoot,
    step: UnitPlanStep,
    diags: DiagnosticList,
  ) => Promise<UnitPlan | "waiting" | undefined>;
  /**
   * Whether applying the unit's dependencies has changed its inputs or settings, so that it must be planned again. They
   * can change a file that it reads or the result of `run_cmd`. An output that was unknown can also turn out to be
   * null, and is then missing from `applied`. For a saved plan only the last case is checked, against the outputs in
   * `planned`.
   */
  readonly isOutdated: (applied: OutputsOfRoot, planned: OutputsOfRoot) => Promise<boolean>;
  /**
   * Evaluate the unit with the applied outputs, and call `apply` between its hooks. Undefined if an error came first.
   */
  readonly apply: <T>(
    planned: PlanToApply,
    applied: (name: string) => Outputs | undefined,
    run: RootsRun,
    apply: (
      resolved: ReadonlyMap<string, Value>,
      run: RootsRun,
      links: readonly RootLink[],
    ) => Promise<WithDiagnostics<T>>,
    diags: DiagnosticList,
  ) => Promise<UnitApplyResult<T> | undefined>;
}

export interface UnitApplyResult<T> {
  readonly value: T;
  /** Set if the apply has failed, and a rule of the unit ignores that, or asks for a new plan and another attempt. */
  readonly rule: UsedErrorRule["kind"] | undefined;
}

export interface PlanToApply extends PlanToReview {
  /** Whether the plan comes from the root's own plan file, so that its dependencies' plans may be from another run. */
  readonly isSavedAlone?: boolean;
  /** The command can plan a further round, which a `retry` rule needs. That is not so for a saved plan. */
  readonly canPlanAgain?: boolean;
}

export interface UnitPlanStep {
  readonly run: RootsRun;
  readonly isDestroy: boolean;
  /** The outputs of a root that has been planned in this round. */
  readonly planned: (name: string) => Outputs | undefined;
  /** Whether one of the unit's dependencies has planned changes. */
  readonly followsChanges: boolean;
  /** A dependency has hooks for `plan`, which may have written files. */
  readonly followsPlanHooks: boolean;
}

export interface UnitPlan {
  readonly root: LoadedRoot;
  /** The run, with the options from the unit's `extra_arguments` added. */
  readonly run: RootsRun;
  /** Runs `plan`, and repeats it while one of the unit's `retry` rules matches its errors. */
  readonly retrying: <T extends { readonly findings: readonly Diagnostic[] }>(plan: () => Promise<T>) => Promise<T>;
  /** The warning of the `ignore` rule that matches the errors of a plan, if there is one. */
  readonly ignore: (findings: readonly Diagnostic[]) => Promise<Diagnostic | undefined>;
  /** Run the hooks that follow a plan with these findings, and return their errors. */
  readonly finish: (findings: readonly Diagnostic[], isIgnored: boolean) => Promise<readonly Diagnostic[]>;
}

/** A unit's project. Until the unit is prepared its directory is empty or outdated, so only the unit's own errors count. */
export function projectWithUnitErrors(
  { value, diagnostics }: WithDiagnostics<Project>,
  unit: RootUnit,
): WithDiagnostics<Project> {
  return { value: { ...value, lookup: unit.sources(value.lookup) }, diagnostics: unit.unprepared ?? diagnostics };
}
