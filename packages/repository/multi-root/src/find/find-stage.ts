import path from "node:path";
import { DiagnosticList } from "@landform/diagnostics";
import type { DeclaredBase, DeclaredStage, FindStage } from "@landform/project";
import { environmentsIn } from "@landform/repository";
import { type DeclaredRoot, pathOf, runSettingsOfRoot, splitDataDirectory } from "@landform/repository/roots";
import { mergeEnvironments } from "@landform/system";

/** The stage that a run is in, whether `-root`, its data directory or only its workspace has selected it. */
export async function findStage(run: Parameters<FindStage>[0]): Promise<DeclaredStage | undefined> {
  const directory = path.resolve(run.directory);
  // The commands that select roots report the mistakes in the roots file.
  const ignored = new DiagnosticList();
  const { roots, environments: declared } = environmentsIn(directory, ignored);
  const data = splitDataDirectory(run.env.TF_DATA_DIR);
  const name = run.instance ?? data.instance ?? stageWithWorkspace(run.workspace, declared);
  if (name === undefined) return undefined;
  const stageIn = (root: string): DeclaredRoot | undefined =>
    roots.expand([root], ignored, [name]).find(({ settings }) => settings.instance === name);
  const stage = stageIn(roots.nameOf(directory));
  if (!stage?.settings.isStage) return undefined;
  const isBorrowed = ({ settings }: DeclaredRoot): boolean => settings.instance === stage.settings.base;
  const env = mergeEnvironments(run.env, { TF_DATA_DIR: data.parent });
  const options = { directory: roots.path, env, variables: [] };
  const isOwn = (root: string): boolean =>
    root.includes("@") ? root.endsWith(`@${name}`) : stageIn(root) !== undefined;
  // In a stage with a workspace of its own, TF_WORKSPACE names that one.
  const baseEnv = stage.settings.workspace === undefined ? env : mergeEnvironments(env, { TF_WORKSPACE: undefined });
  const { backendConfig } = await runSettingsOfRoot(stage, options);
  const asBase = async (base: DeclaredRoot): Promise<DeclaredBase> => ({
    ...(await runSettingsOfRoot(base, { ...options, env: baseEnv })),
    name: base.settings.instance ?? base.name,
    wiredInputs: new Map(
      stage.settings.inputs.map(({ variable, root }) => [
        variable,
        isBorrowed(base) && !isOwn(root) ? "shared" : "own",
      ]),
    ),
  });
  const { comparedWith } = stage.settings;
  const compared = declared.filter(
    (base) => isBorrowed(base) || (comparedWith?.includes(base.settings.instance ?? "") ?? true),
  );
  const bases = await Promise.all(
    compared.toSorted((a, b) => Number(isBorrowed(b)) - Number(isBorrowed(a))).map(asBase),
  );
  const { prefix = name } = stage.settings.stages?.find((each) => name.startsWith(each.prefix)) ?? {};
  const label = `${pathOf(stage)}@${prefix}*`;
  return { name, label, workspacePrefixes: workspacePrefixesOf(stage, declared), backendConfig, bases };
}

/** `findStage` for the roots of one command, which together wait only once for a backend that does not answer. */
export function createStageFinder(): FindStage {
  const silentBases = new Set<string>();
  return async (run) => {
    const stage = await findStage(run);
    return stage && { ...stage, silentBases };
  };
}

function workspacePrefixesOf({ settings }: DeclaredRoot, declared: readonly DeclaredRoot[]): readonly string[] {
  const prefixes = (settings.stages ?? []).map(({ workspace = "" }) => workspace.replace(/\*.*/, ""));
  const isOfEnvironment = (prefix: string): boolean =>
    declared.some(({ settings: { workspace = "default" } }) => workspace.startsWith(prefix));
  return prefixes.some(isOfEnvironment) ? [] : prefixes;
}

/** The name of the stage of the root in `directory` that would have this workspace. */
export function stageOfWorkspace(workspace: string, directory: string): string | undefined {
  const { environments } = environmentsIn(path.resolve(directory), new DiagnosticList());
  return stageWithWorkspace(workspace, environments);
}

function stageWithWorkspace(workspace: string, declared: readonly DeclaredRoot[]): string | undefined {
  if (declared.some(({ settings }) => settings.workspace === workspace)) return undefined;
  for (const { prefix, workspace: pattern = "" } of declared[0]?.settings.stages ?? []) {
    const suffix = new RegExp(`^${pattern.split("*").map(RegExp.escape).join("(.+)")}$`).exec(workspace)?.[1];
    if (suffix !== undefined) return prefix + suffix;
  }
  return undefined;
}
