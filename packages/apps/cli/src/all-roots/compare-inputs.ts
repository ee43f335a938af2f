// Adapts the environment variables and paths that `compare` was given to its copy of the checkout.

import path from "node:path";
import { type CompareOptions, environmentForCopy } from "@landform/edits/compare";
import { currentWorkspace, type VariableOption } from "@landform/project";
import { isWithin, mergeEnvironments, type ProcessEnvironment, realPath } from "@landform/system";
import type { CommandContext } from "../command.js";

interface InputsForCopy extends Pick<CompareOptions, "outsideDataDirectory"> {
  readonly env: ProcessEnvironment;
}

/** The tools cannot use a `TF_DATA_DIR` outside the copy, but its workspace and backend still count. `-all` lists all workspaces. */
export async function inputsForCopy(context: CommandContext, hasManyRoots: boolean): Promise<InputsForCopy> {
  const { environment, originalDirectory } = context;
  const common = environment?.commonEnv ?? context.env;
  const env = environmentForCopy(common, originalDirectory);
  if (hasManyRoots || !common.TF_DATA_DIR || env.TF_DATA_DIR) return { env };
  const selected = await currentWorkspace(context.env);
  const isImplied = environment?.root.settings.workspace !== undefined || selected === (await currentWorkspace(env));
  return {
    env: isImplied ? env : mergeEnvironments(env, { TF_WORKSPACE: selected }),
    outsideDataDirectory: context.env.TF_DATA_DIR,
  };
}

interface PassedFiles extends Pick<CompareOptions, "backendConfig"> {
  readonly variables: readonly VariableOption[];
}

/** A file of the checkout may be passed through a link, as in `$PWD/prod.tfvars`. Pairing knows it by its real folder. */
export function withRealFolders({ backendConfig, variables }: PassedFiles, top: string): PassedFiles {
  const resolve = (file: string): string => {
    if (!path.isAbsolute(file) || isWithin(file, top)) return file;
    const real = path.join(realPath(path.dirname(file)) ?? path.dirname(file), path.basename(file));
    return isWithin(real, top) ? real : file;
  };
  return {
    backendConfig: backendConfig.map(resolve),
    variables: variables.map((each) => (each.kind === "file" ? { ...each, path: resolve(each.path) } : each)),
  };
}
