// Compares the state that a command has opened with those of the environments.
import { isSameLocation } from "@landform/backends";
import type { Diagnostic } from "@landform/diagnostics";
import { commandOf } from "@landform/dialect";
import { type Project, type ProjectOptions, settingsWith } from "@landform/project";
import {
  backendOfRoot,
  loadUninitializedRoot,
  openUninitialized,
  recordBackendArguments,
} from "@landform/repository/states";
import { mergeEnvironments } from "@landform/system";
import { recordWorkspace } from "../link/record-workspace.js";
import { abbreviatedNameList, type Root } from "../root.js";
import { stateLocationOf } from "../state-location-of.js";
import { environmentsOfRootIn, type SelectedEnvironment } from "./open-environment.js";

/** What all projects of a command share, such as the dialect. */
type Shared = Pick<ProjectOptions, "dialect" | "providers" | "cliConfig" | "log">;

/** A sentence that names the environment which owns the state of `project`. Undefined if its directory has no instances. */
export async function stateOwnerText(project: Project, shared: Shared): Promise<string | undefined> {
  const { directory, env } = project;
  const instances = await environmentsOfRootIn(directory, mergeEnvironments(env, { TF_WORKSPACE: undefined }));
  const location = instances.length > 0 ? await stateLocationOf(project) : undefined;
  if (location === undefined) return undefined;
  const unknown: string[] = [];
  for (const environment of instances) {
    const other = (await loadUninitializedRoot(rootOfEnvironment(environment, shared))).location;
    if (other === undefined) unknown.push(environment.name);
    else if (isSameLocation(location, other)) return `This state belongs to the environment ${environment.name}.`;
  }
  for (const environment of env.TF_WORKSPACE ? await environmentsOfRootIn(directory, env) : []) {
    const other = (await loadUninitializedRoot(rootOfEnvironment(environment, shared))).location;
    if (other !== undefined && isSameLocation(location, other))
      return `This state belongs to the workspace "${environment.workspace}" of the environment ${environment.name}.`;
  }
  if (unknown.length > 0)
    return `This state may belong to ${abbreviatedNameList(unknown)}. Select an environment with -root.`;
  const names = abbreviatedNameList(instances.map(({ name }) => name));
  return `This state belongs to none of the environments ${names}. Select one with -root.`;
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
    variables,
  };
  return { name, options, modules: [], settings: root.settings, backendConfig };
}
