// Compares the state that a command has opened with those of the environments.

import { existsSync } from "node:fs";
import { isSameLocation } from "@landform/backends";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { commandOf, shellWord } from "@landform/dialect";
import { type Project, type ProjectOptions, settingsInUse, settingsWith, type VariableOption } from "@landform/project";
import { abbreviatedNameList, RootNaming, splitDataDirectory } from "@landform/repository/roots";
import {
  backendOfRoot,
  loadUninitializedRoot,
  openUninitialized,
  recordBackendArguments,
} from "@landform/repository/states";
import { mergeEnvironments } from "@landform/system";
import { stageOfWorkspace } from "../find/find-stage.js";
import { recordWorkspace } from "../link/record-workspace.js";
import type { Root } from "../root.js";
import { foreignFileErrors } from "../select/variable-files.js";
import { stateLocationOf } from "../state-location-of.js";
import { declaredEnvironmentsIn, type SelectedEnvironment } from "./open-environment.js";

/** What all projects of a command share, such as the dialect. */
type Shared = Pick<ProjectOptions, "dialect" | "providers" | "cliConfig" | "log">;

export interface StateOwner {
  readonly kind: "declared" | "unknown" | "none";
  /** A sentence that names the owner, or else the environments to choose from. */
  readonly text: string;
  /** Whether no backend is set up for commands without `-root`. */
  readonly lacksBackend?: boolean;
}

/** Which environment owns the state of `project`. Undefined if there is no other state to mistake it for. */
export async function ownerOfState(project: Project, shared: Shared): Promise<StateOwner | undefined> {
  const { directory, env } = project;
  const declared = await declaredEnvironmentsIn(directory, mergeEnvironments(env, { TF_WORKSPACE: undefined }));
  const [first] = declared;
  if (first === undefined || project.rootErrors.length > 0) return undefined;
  const names = abbreviatedNameList(declared.map(({ name }) => name));
  const stage = stageOfWorkspace(project.workspace, directory);
  const advice = stage
    ? `To select the stage with this workspace, add -root=${shellWord(`@${stage}`)}.`
    : `Select one with -root, as in -root=${shellWord(first.instance ? `@${first.instance}` : ".")}.`;
  // `init -all` sets up the backends of the environments, and none for plain commands.
  const isUnselected = first.instance !== undefined && splitDataDirectory(env.TF_DATA_DIR).instance === undefined;
  if (isUnselected && hasErrors((await settingsInUse(project)).diagnostics))
    return {
      kind: "none",
      text: `This directory has the environments ${names}. ${advice}`,
      lacksBackend: !existsSync(project.dataDirectory.backendState),
    };
  const location = await stateLocationOf(project);
  if (location === undefined) return undefined;
  const ownedBy = (owner: string): StateOwner | undefined =>
    first.instance === undefined ? undefined : { kind: "declared", text: `This state belongs to ${owner}.` };
  const unknown: string[] = [];
  for (const environment of declared) {
    const other = (await loadUninitializedRoot(rootOfEnvironment(environment, shared))).location;
    if (other === undefined) unknown.push(environment.name);
    else if (isSameLocation(location, other)) return ownedBy(`the environment ${environment.name}`);
  }
  for (const environment of env.TF_WORKSPACE ? await declaredEnvironmentsIn(directory, env) : []) {
    const other = (await loadUninitializedRoot(rootOfEnvironment(environment, shared))).location;
    if (other !== undefined && isSameLocation(location, other))
      return ownedBy(`the workspace "${environment.workspace}" of the environment ${environment.name}`);
  }
  if (unknown.length === 0)
    return { kind: "none", text: `This state belongs to none of the environments ${names}. ${advice}` };
  const text = `This state may belong to ${abbreviatedNameList(unknown)}. Select an environment with -root.`;
  return first.instance === undefined ? undefined : { kind: "unknown", text };
}

/** Errors if `project` has the state of a declared environment, and `variables` name the file of another. */
export async function variableFileErrors(
  project: Project,
  variables: readonly VariableOption[],
  shared: Shared,
): Promise<readonly Diagnostic[]> {
  const { directory, env } = project;
  const declared = await declaredEnvironmentsIn(directory, mergeEnvironments(env, { TF_WORKSPACE: undefined }));
  const base = declared[0]?.roots.path;
  if (base === undefined) return [];
  const naming = new RootNaming(base, base);
  for (const environment of declared) {
    const { name, root } = environment;
    const errors = foreignFileErrors({ name, directory, settings: root.settings, variables }, naming);
    if (errors.length > 0 && (await runsIn(environment, project, shared))) return errors;
  }
  return [];
}

/** Whether `-root` has selected the environment, or else the project's workspace and backend lead to its state. */
async function runsIn(environment: SelectedEnvironment, project: Project, shared: Shared): Promise<boolean> {
  if (project.instance !== undefined) return project.instance === environment.instance;
  const location = await stateLocationOf(project);
  const other = location && (await loadUninitializedRoot(rootOfEnvironment(environment, shared))).location;
  return location !== undefined && other !== undefined && isSameLocation(location, other);
}

/** An error if the last `init` has not set up the backend arguments that the roots file gives now. */
export async function backendProblems(
  environment: SelectedEnvironment,
  shared: Shared,
): Promise<readonly Diagnostic[]> {
  if (environment.root.settings.range === undefined) return [];
  const { project } = await openUninitialized(rootOfEnvironment(environment, shared), undefined);
  // Leave errors in the configuration to the command itself, which reports them as it would without -root.
  if (project.rootErrors.length > 0) return [];
  const { diagnostics } = await backendOfRoot(project, environment.backendConfig);
  if (diagnostics.length === 0 || (await settingsWith(project, [])).value === undefined) return [];
  const advice = `To use the state that they name now, run "${commandOf(shared.dialect)} init -reconfigure". To take the old state along, use -migrate-state instead.`;
  const detail = `The backend arguments of ${environment.name} have changed since the last init. ${advice}`;
  return diagnostics.map((each) => (each.extra?.kind === "backendChanged" ? { ...each, detail } : each));
}

/** Record the environment's backend arguments and workspace, after `init` has set up its backend. */
export async function recordEnvironmentInit(
  { root, backendConfig }: SelectedEnvironment,
  project: Project,
): Promise<readonly Diagnostic[]> {
  return [
    ...(await recordWorkspace(project, root.settings)),
    ...(await recordBackendArguments(project, backendConfig)),
  ];
}

/** An environment in the form that the functions for many roots take. */
export function rootOfEnvironment(environment: SelectedEnvironment, shared: Shared): Root {
  const { name, directory, env, workspace, instance, variables, backendConfig, root } = environment;
  const { dialect, providers = [], cliConfig, log } = shared;
  const options = {
    dialect,
    providers,
    ...(cliConfig && { cliConfig }),
    ...(log && { log }),
    directory,
    env,
    workspace,
    instance,
    deployment: environment.deployment,
    variables,
  };
  return { name, options, modules: [], settings: root.settings, backendConfig };
}
