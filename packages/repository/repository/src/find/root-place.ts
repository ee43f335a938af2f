import { existsSync } from "node:fs";
import path from "node:path";
import { formatValue } from "@landform/hcl";
import { dataDirectoryName } from "@landform/installer";
import { currentWorkspace, type Deployment, type VariableOption } from "@landform/project";
import { mergeEnvironments, type ProcessEnvironment } from "@landform/system";
import type { DeclaredRoot } from "./expand-roots.js";
import { pathOf } from "./path-patterns.js";
import { rootsFileName } from "./roots-file.js";

/** The options that apply to every root of a command. */
interface SharedOptions {
  /** The directory of the roots file. */
  readonly directory: string;
  readonly env: ProcessEnvironment;
  readonly variables: readonly VariableOption[];
  readonly backendConfig?: readonly string[];
}

export interface RootPlace extends Required<SharedOptions> {
  /** The root's own directory. */
  readonly directory: string;
  readonly instance: string | undefined;
  readonly workspace: string;
  readonly deployment?: Deployment;
}

/** Where a root runs, and with which variables and backend arguments. */
export async function runSettingsOfRoot(root: DeclaredRoot, options: SharedOptions): Promise<RootPlace> {
  const { instance, workspace, variableFiles, variables, backendFiles = [], backendArguments = [] } = root.settings;
  const { deployment, sensitiveVariables } = root.settings;
  const directory = path.join(options.directory, pathOf(root));
  const env = instance === undefined && workspace === undefined ? options.env : environmentOf(root, options.env);
  const own = variableFiles.map(
    (each): VariableOption => ({ kind: "file", path: path.isAbsolute(each) ? each : path.join(directory, each) }),
  );
  if (variables?.size) {
    const lines = [...variables].map(([name, value]) => `${name} = ${formatValue(value)}\n`);
    const places = deployment && { places: deployment.inputPlaces };
    own.push({
      kind: "file",
      path: `<variables in ${rootsFileName}>`,
      content: Buffer.from(lines.join("")),
      ...places,
      ...(sensitiveVariables?.size && { secrets: sensitiveVariables }),
    });
  }
  return {
    directory,
    instance,
    ...(deployment && { deployment }),
    env,
    workspace: workspace ?? (await selectedWorkspace(env, directory)),
    variables: [...own, ...options.variables],
    backendConfig: [
      ...(options.backendConfig ?? []),
      ...backendFiles.map((each) => path.resolve(directory, each)),
      ...backendArguments,
    ],
  };
}

function environmentOf(
  { settings: { instance, workspace } }: DeclaredRoot,
  shared: ProcessEnvironment,
): ProcessEnvironment {
  return mergeEnvironments(shared, {
    // Unset TF_WORKSPACE if the roots file selects the workspace, because backends check it and provisioners inherit
    // it.
    ...(workspace !== undefined && { TF_WORKSPACE: undefined }),
    ...(instance !== undefined && {
      TF_DATA_DIR: path.join(shared.TF_DATA_DIR || ".terraform", "instances", instance),
    }),
  });
}

/**
 * The name of an empty marker file in an environment's data directory, which says that the roots file selected its
 * workspace.
 */
export const declaredWorkspaceMark = "workspace-from-roots-file";

/** The workspace selected in a data directory, ignoring one that the roots file selected but no longer names. */
export async function selectedWorkspace(env: ProcessEnvironment, directory: string): Promise<string> {
  const isOutdated = !!env.TF_DATA_DIR && existsSync(path.resolve(directory, env.TF_DATA_DIR, declaredWorkspaceMark));
  // Most roots of a large repository have no data directory, and a read that fails costs more than this check.
  const hasSelection = !isOutdated && existsSync(path.resolve(directory, dataDirectoryName(env), "environment"));
  return hasSelection ? currentWorkspace(env, directory) : env.TF_WORKSPACE || "default";
}

/** Split a `TF_DATA_DIR` into the environment that it belongs to, and its value without that environment. */
export function splitDataDirectory(value: string | undefined): {
  readonly parent: string | undefined;
  readonly instance: string | undefined;
} {
  const [, parent = value, instance] = /^(.*)[\\/]instances[\\/]([^\\/]+)[\\/]?$/.exec(value ?? "") ?? [];
  return { parent, instance };
}
