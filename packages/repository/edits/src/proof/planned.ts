import path from "node:path";
import { type Project, type ProjectPlan, unitFileIn } from "@landform/project";
import type { WatchedPlan } from "@landform/project/watch";
import type { Invocation } from "@landform/repository";

/** The result of a plan that succeeded. */
export type Planned = WatchedPlan & { readonly project: Project; readonly plan: ProjectPlan };

/** The project and variables with which a root is run. */
export interface RunSetting extends Pick<WatchedPlan, "variables" | "unitFile"> {
  readonly project: Project;
  /** The plan, if any, which records where each variable's value came from. */
  readonly plan?: ProjectPlan | undefined;
}

export function isPlanned(result: WatchedPlan | undefined): result is Planned {
  return result?.project !== undefined && result.plan !== undefined;
}

/** The files of `-var-file` and its equivalents, as absolute paths in rising precedence. */
export function explicitVariableFiles({ variables }: RunSetting): readonly string[] {
  return variables.flatMap((each) =>
    each.kind === "file" && each.content === undefined ? path.resolve(each.path) : [],
  );
}

/** The directory that the user runs the command in. For a unit that is its own directory, not its working copy. */
export function directoryOf({ unitFile, project }: RunSetting): string {
  return unitFile === undefined ? path.resolve(project.directory) : path.dirname(unitFile);
}

export function invocationOf(setting: RunSetting, env: Invocation["env"]): Invocation {
  const { workspace, instance } = setting.project;
  return {
    directory: directoryOf(setting),
    workspace,
    instance,
    variableFiles: explicitVariableFiles(setting),
    variablesWithoutFile: variablesGivenWithoutFile(setting),
    unitFile: setting.unitFile ?? unitFileIn(directoryOf(setting), env),
    env,
  };
}

function variablesGivenWithoutFile({ plan, variables, project }: RunSetting): readonly string[] {
  if (plan === undefined) {
    const isGiven = (name: string): boolean =>
      project.env[`TF_VAR_${name}`] !== undefined ||
      variables.some((each) => each.kind === "value" && each.name === name);
    return [...project.root.module.variables.keys()].filter(isGiven);
  }
  const inMemory = variables.flatMap((each) => (each.kind === "file" && each.content ? each.path : []));
  return [...(plan.variableSources ?? [])].flatMap(([name, source]) =>
    source.kind === "file" && !inMemory.includes(source.filename) ? [] : name,
  );
}
