// The option `root` of `open`. The code for many roots is loaded only if it is set, or below a roots file.

import type { EnvironmentInputs, SelectedEnvironment } from "@landform/multi-root";
import type { PlanMode } from "@landform/plan";
import {
  type FindStage,
  guardMoves,
  type PlanRequest,
  type PlanToReview,
  type Project,
  type VariableOption,
} from "@landform/project";
import { isBelowRootsFile, type ProcessEnvironment } from "@landform/system";
import type { Call } from "./call.js";
import type { OpenOptions } from "./options.js";
import type { RunnerSettings } from "./runner.js";

type Settings = Pick<RunnerSettings, "environment" | "project" | "options">;

/** The options that would lead to another state than the environment's. */
const conflicting = ["workspace", "backend", "files"] as const;

export async function environmentOf(
  call: Call,
  options: OpenOptions,
  directory: string,
  env: ProcessEnvironment,
): Promise<SelectedEnvironment | undefined> {
  if (options.root === undefined) return undefined;
  call.checkString('The option "root"', options.root);
  for (const name of conflicting.filter((each) => options[each] !== undefined))
    call.fail("Invalid option", `"root" selects the state, so it cannot be combined with "${name}". Remove one.`);
  const opened = await (await import("@landform/multi-root")).openEnvironment(options.root, directory, env);
  call.sources = opened.sources;
  return call.take(opened);
}

/** The values of the environment's `input` blocks, as the other roots' states have them now. */
export async function inputsOf(call: Call, settings: Settings): Promise<EnvironmentInputs | undefined> {
  const { environment } = settings;
  if (environment === undefined || environment.root.settings.inputs.length === 0) return undefined;
  const { environmentInputs } = await import("@landform/multi-root");
  return call.take(await environmentInputs(environment, optionsForOtherRoots(settings)));
}

function optionsForOtherRoots({ project: { providers = [] }, options: { dialect } }: Settings) {
  return { dialect: typeof dialect === "string" ? dialect : undefined, project: () => ({ providers }) };
}

export async function checkBackend(call: Call, { environment, project }: Settings): Promise<void> {
  if (environment) call.check(await (await import("@landform/multi-root")).backendProblems(environment, project));
}

export async function checkRefusals(call: Call, { environment }: Settings): Promise<void> {
  if (environment) call.check(await (await import("@landform/multi-root")).environmentRefusals(environment));
}

/** Also without `root`, since a workspace or a backend can select the state of a declared environment. */
export async function checkVariableFiles(
  call: Call,
  { project: shared }: Settings,
  project: Project,
  variables: readonly VariableOption[],
): Promise<void> {
  // A backend that the caller supplies has none of the declared states.
  if (shared.backend || !variables.some(({ kind }) => kind === "file") || !isBelowRootsFile(project.directory)) return;
  call.check(await (await import("@landform/multi-root")).variableFileErrors(project, variables, shared));
}

export async function warnOfDependents(call: Call, { environment }: Settings, mode?: PlanMode): Promise<void> {
  if (environment)
    call.record(await (await import("@landform/multi-root")).survivingDependentWarnings(environment, mode));
}

export function movesCheck(
  call: Call,
  settings: Settings,
  { project, earlierPlan }: Pick<PlanRequest, "project" | "earlierPlan">,
): PlanRequest["checkMoves"] {
  // A backend that the caller supplies has no state of an earlier commit's root.
  const onRename = earlierPlan === undefined && settings.project.backend === undefined ? "refuse" : "ignore";
  return guardMoves(project.directory, onRename, async () =>
    (await import("@landform/multi-root")).moveChecks(project, optionsForOtherRoots(settings), call.signal),
  );
}

export async function checkSavedPlan(
  call: Call,
  { environment, project }: Settings,
  saved: PlanToReview,
): Promise<void> {
  if (environment === undefined && saved.plan.metadata.rootRecord === undefined) return;
  const { otherEnvironmentErrors, rootOfEnvironment, standaloneRoot } = await import("@landform/multi-root");
  const root = environment ? rootOfEnvironment(environment, project) : standaloneRoot(project);
  call.check(await otherEnvironmentErrors(saved, root));
}

export async function recordInit(call: Call, { environment }: Settings, initialized: Project): Promise<void> {
  if (environment)
    call.check(await (await import("@landform/multi-root")).recordEnvironmentInit(environment, initialized));
}

/** Without `root`, a workspace or a saved plan can still select a stage. */
export function stageFinder(environment: SelectedEnvironment | undefined): FindStage {
  return async (run) => {
    const mayBeStage = environment ? environment.root.settings.isStage : isBelowRootsFile(run.directory);
    return mayBeStage ? (await import("@landform/multi-root")).findStage(run) : undefined;
  };
}
