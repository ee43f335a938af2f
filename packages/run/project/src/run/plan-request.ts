import type { Value } from "@landform/cty";
import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import type { ApplyStanding, EngineEvent, InputValues, OperationContext, Timings } from "@landform/engine";
import type { State } from "@landform/state";
import type { StateAccess } from "../operations/state-access.js";
import type { ProjectPlan, StateVersion } from "../plan/plan-metadata.js";
import type { Project } from "../project.js";
import type { RequestOptions } from "../request-options.js";
import type { AppliedCounts } from "./apply-counts.js";
import type { HeadStart } from "./head-start.js";
import type { Policies } from "./policies.js";
import type { PlanReviewer, PlanToReview } from "./review-plan.js";

/** What a caller asks of `runPlan`. */
export interface PlanRequest extends RunSettings {
  /**
   * `plan` pauses after the policies, and `apply` continues to the end. `refresh` saves the objects that the plan has
   * read and applies none of its changes.
   */
  readonly goal: "plan" | "apply" | "refresh";
  /** The plan will be neither saved nor applied, so Git is not asked where it was made. */
  readonly isOnlyShown?: boolean | undefined;
  /** Whether the state is that of a stage on demand, which is often destroyed with newer code. */
  readonly isStage?: boolean | undefined;
  readonly project: Project;
  readonly variables: InputValues;
  readonly policies: Policies;
  /** A plan that was made or saved before. It takes the place of the planning step. */
  readonly earlierPlan?: ProjectPlan | undefined;
  /** Where to save the plan. One that has failed or was denied is saved as errored, so that no tool applies it. */
  readonly planPath?: string | undefined;
  /** A new file for the configuration of imports that have no resource block. */
  readonly generateConfigPath?: string | undefined;
  /** The value of `path.cwd`. Defaults to the project's directory. */
  readonly originalDirectory?: string | undefined;
  /** Supplies the results of data sources that read another root's planned outputs. */
  readonly foreseeRead?: OperationContext["foreseeRead"];
  /** What the root has refreshed while it waited for others. */
  readonly headStart?: HeadStart | undefined;
  /** The result of `plantimestamp()`, for a plan that repeats an earlier one. */
  readonly planTime?: Date;
  /** Planned in place of the stored state, when objects move between roots. The caller stores it before the apply. */
  readonly priorState?: State | undefined;
  /** Checks the plan against the moves between roots, and marks those that it has. After errors, there is no plan. */
  readonly checkMoves?: ((plan: ProjectPlan) => Promise<WithDiagnostics<ProjectPlan>>) | undefined;
}

/** The part of a request that is given again when a paused run resumes. */
export interface RunSettings {
  readonly options: RequestOptions;
  /** `journal: false` is for a state that does not outlive the process. */
  readonly state: Omit<StateAccess, "signal"> & { readonly journal?: false };
  /** Texts to hide although nothing marks them, such as a token. They are masked in messages, and conceal values. */
  readonly secrets?: readonly string[] | undefined;
  /** When aborted, no further work starts. Running provider calls finish, and their results are saved. */
  readonly signal: AbortSignal;
  /** When aborted, an apply starts no further change. Running ones are not interrupted. */
  readonly drain?: AbortSignal | undefined;
  /** When aborted, the run saves what it knows without waiting for provider calls. */
  readonly abandon?: AbortSignal | undefined;
}

type RunStep = "lock" | "plan" | "policies" | "save" | "review" | "apply" | "unlock";

/** How a caller shows a run and asks for approval. */
export interface RunHooks {
  /** Receives every diagnostic of the run, once. */
  readonly report: (diagnostics: readonly Diagnostic[], step: RunStep) => void;
  /** Receives a state that could be saved nowhere. No other copy exists. */
  readonly onUnsavedState: (stateJson: string) => void;
  /** Runs the engine's `work` with a listener for its progress. */
  readonly watch: <T>(
    operation: WatchedOperation,
    work: (onEvent: (event: EngineEvent) => void) => Promise<T>,
  ) => Promise<T>;
  /** Asked in order before an apply, and only if the policies have passed. Without any, the plan is approved. */
  readonly reviewers: readonly PlanReviewer[];
  /** Nobody looks at a new plan before its apply, so the auto-approval checks of a Stack's deployment must pass. */
  readonly isAutoApproved?: boolean | undefined;
  /** The approval is that of a person who is told what an interrupted run may have created. Otherwise such a create is refused. */
  readonly allowUnknownCreates?: boolean | undefined;
  /** Called with the locked state. `false` ends the run as declined, before anything is planned. */
  readonly acceptsState?: (state: State) => boolean;
  /** Called with the plan and the policies' findings, also if the plan has failed or was denied. */
  readonly showPlan?: (planned: PlanToReview, findings: readonly Diagnostic[]) => Promise<void>;
  /** Receives the command that undoes a refresh which has dropped objects. Without this hook, that is a warning. */
  readonly showUndo?: (command: string, lifetime?: string) => void;
  /** With the option `timings`: called after the planning step and after the apply, also if they fail. */
  readonly showTimings?: ((timings: Timings) => void) | undefined;
  /** Called before the state is unlocked, which may be slow or fail. */
  readonly showResult?: (result: RunResult) => Promise<void>;
}

type WatchedOperation =
  { readonly kind: "plan"; readonly state: State } | { readonly kind: "apply"; readonly plan: ProjectPlan };

export type RunResult = PausedRun | AppliedRun | StoppedRun;

/** A run whose plan has passed its policies. It holds no lock. */
export interface PausedRun {
  readonly kind: "paused";
  readonly plan: ProjectPlan;
  readonly policies: Policies;
  /** The file with generated configuration, if there was any to generate. */
  readonly generatedTo: string | undefined;
  /**
   * Lock the state again, then review and apply the plan. `resolved` has values for variables that were unknown. `version`
   * is that under which the caller has stored the request's `priorState`.
   */
  readonly resume: (
    settings: RunSettings,
    hooks: RunHooks,
    resolved?: ReadonlyMap<string, Value>,
    version?: StateVersion,
  ) => Promise<RunResult>;
}

export interface AppliedRun {
  readonly kind: "applied";
  readonly project: Project;
  readonly plan: ProjectPlan;
  readonly state: State;
  readonly counts: AppliedCounts;
}

/** `denied`: by a policy. `declined`: by a reviewer. The errors, if there are any, have been reported. */
export interface StoppedRun {
  readonly kind: "failed" | "denied" | "declined";
  readonly plan?: ProjectPlan | undefined;
  /** Set if the apply had started. */
  readonly counts?: AppliedCounts;
  /** What has become of the plan's changes, if it has any and the apply had started. */
  readonly standing?: ApplyStanding;
}
