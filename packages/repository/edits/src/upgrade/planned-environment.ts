import type { Value } from "@landform/cty";
import { type Diagnostic, hasErrors, type SourceLookup } from "@landform/diagnostics";
import type { FoundMoves } from "@landform/engine";
import type { ResourceInstanceChange } from "@landform/plan";
import { findProjectMoves, type Project, type ProjectPlan, StateSession } from "@landform/project";
import type { Draft } from "../files/draft.js";
import type { OwnRun } from "../proof/other-environments.js";
import type { RunSetting } from "../proof/planned.js";
import type { Baseline } from "./plan-difference.js";
import type { UpgradeSnapshot } from "./scratch/snapshot.js";
import { runSettingOf } from "./upgrade-scope.js";
import type { UpgradedModule } from "./upgraded-modules.js";

/** The plan of one environment with the upgrade and some further edits. */
export interface TrialPlan {
  readonly draft: Draft;
  /** What the edits add to a unit's inputs. */
  readonly inputs: ReadonlyMap<string, Value>;
  readonly project: Project;
  readonly plan: ProjectPlan;
  readonly diagnostics: readonly Diagnostic[];
  /** The source files that `diagnostics` refer to. */
  readonly sources: SourceLookup;
  /** The objects that are destroyed or replaced only because of the upgrade. */
  readonly losses: readonly ResourceInstanceChange[];
}

export interface FailedPlan {
  readonly errors: readonly Diagnostic[];
}

type Parts = Pick<PlannedEnvironment, "name" | "snapshot" | "modules" | "baseline" | "hasNewProvider" | "initial">;

/** An environment whose plan with the new versions has succeeded, and which can be planned again with further edits. */
export class PlannedEnvironment implements OwnRun {
  readonly name: string;
  readonly first: RunSetting;
  readonly snapshot: UpgradeSnapshot;
  readonly modules: readonly UpgradedModule[];
  readonly baseline: Baseline;
  readonly hasNewProvider: boolean;
  /** The plan with the new versions and no other edit. The ranges of edits refer to its project. */
  readonly initial: TrialPlan;
  /** The plan with the edits that have been accepted so far. */
  current: TrialPlan;
  /** Whether the providers keep running between plans, which is faster but needs more memory. */
  staysRunning = false;
  /** The most recent plan, as long as its providers are still running. */
  #live: TrialPlan | undefined;

  constructor({ name, snapshot, modules, baseline, hasNewProvider, initial }: Parts) {
    this.name = name;
    this.first = { ...runSettingOf(snapshot), plan: initial.plan };
    this.snapshot = snapshot;
    this.modules = modules;
    this.baseline = baseline;
    this.hasNewProvider = hasNewProvider;
    this.initial = initial;
    this.current = initial;
    this.#live = initial;
  }

  /** Plan with the files of `draft`. An earlier plan is reused if none of this environment's files differ. */
  async plan(draft: Draft, inputs: TrialPlan["inputs"]): Promise<TrialPlan | FailedPlan> {
    const isOfDraft = (known: TrialPlan): boolean =>
      !draft.filesChangedSince(known.draft).some((file) => this.snapshot.reads(file));
    const known = [this.current, this.initial].find(isOfDraft);
    if (known !== undefined) return known;
    const planned = await this.#plan(draft, inputs);
    await this.pause();
    return planned;
  }

  /** Find the `moved` blocks that fit the current plan, with addresses relative to the root module. */
  async findMoves(signal: AbortSignal | undefined): Promise<FoundMoves | undefined> {
    const trial =
      this.#live === this.current ? this.current : await this.#plan(this.current.draft, this.current.inputs);
    const session = "errors" in trial ? undefined : (await StateSession.open(trial.project, {})).value;
    try {
      if (session === undefined || "errors" in trial) return undefined;
      const options = { variables: trial.plan.metadata.inputs ?? new Map(), refresh: true, ...(signal && { signal }) };
      const { value, diagnostics } = await findProjectMoves(trial.project, session.manager.state, options);
      return hasErrors(diagnostics) ? undefined : value;
    } finally {
      await session?.close();
      await this.pause();
    }
  }

  /** Stop the providers, unless they are to keep running. */
  async pause(): Promise<void> {
    if (this.staysRunning) return;
    this.#live = undefined;
    await this.snapshot.stopProviders();
  }

  async #plan(draft: Draft, inputs: TrialPlan["inputs"]): Promise<TrialPlan | FailedPlan> {
    const { snapshot, baseline } = this;
    snapshot.project.log.debug?.(`upgrade: planning ${this.name} with further edits`);
    const { project, plan, diagnostics = [] } = (await snapshot.plan(draft.files, inputs)) ?? {};
    const { sources } = snapshot;
    this.#live = project &&
      plan && { draft, inputs, project, plan, diagnostics, sources, losses: baseline.newLosses(plan) };
    return this.#live ?? { errors: diagnostics.filter(({ severity }) => severity === "error") };
  }
}
