import path from "node:path";
import type { Environment } from "@landform/analysis";
import { DiagnosticList } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { sourceLookup } from "@landform/hcl";
import { loadCliConfig } from "@landform/installer";
import { chooseDialect, unitFileIn, type VariableOption } from "@landform/project";
import { type OpenRound, PlanWatch, type WatchedDisk, type WatchedProject } from "@landform/project/watch";
import { rootsFileName } from "@landform/repository";
import {
  type DeclaredRoot,
  environmentsNamedBy,
  noSettings,
  type RootPlace,
  RootsDirectory,
  readerWithUnsavedFiles,
  rootError,
  runSettingsOfRoot,
} from "@landform/repository/roots";
import { mergeEnvironments, type ProcessEnvironment } from "@landform/system";
import type { SelectedEnvironment } from "../environment/open-environment.js";
import { withCrossRootSecretsMasked } from "../secrets/other-states.js";

export interface EnvironmentWatchOptions {
  readonly env: ProcessEnvironment;
  /** Variable options that override the environment's own. */
  readonly variables?: readonly VariableOption[];
  /** Receives the output of a unit's hooks and programs. */
  readonly print?: (text: string) => void;
}

const program = "landform";

/**
 * Create a watch that plans a root module in `environment`. It starts providers, and a unit's hooks and `run_cmd`. A
 * variable that comes from another root's output is unknown.
 */
export async function watchEnvironment(environment: Environment, options: EnvironmentWatchOptions): Promise<PlanWatch> {
  const { env, variables = [], print = () => {} } = options;
  const unitFile = environment.definedBy === "unit" ? unitFileIn(environment.directory, env) : undefined;
  if (unitFile !== undefined) {
    const { unitPreparerForWatch } = await import("../units/unit-rounds.js");
    const { value: cliConfig } = await loadCliConfig(env, dialects.tofu);
    const command = { command: "plan", args: [], print: (_: unknown, text: string) => print(text) };
    const runner = { ...command, env, dialect: dialects.tofu, askedDialect: undefined, program, cliConfig };
    return new PlanWatch({ project: unitPreparerForWatch(unitFile, { ...runner, project: () => ({}) }, variables) });
  }
  let tool: ReturnType<typeof chooseDialectAndCliConfig> | undefined;
  return new PlanWatch({
    // Resolve the root again for each plan, because the roots file may have changed.
    project: async (disk) => {
      const diags = new DiagnosticList();
      const { root, base, sources } = rootOf(environment, disk, diags);
      if (root === undefined || diags.hasErrors)
        return { project: undefined, diagnostics: diags.items, ...(sources && { sources }) };
      const { workspace, backendConfig, ...place } = await runSettingsOfRoot(root, { directory: base, env, variables });
      const named = root.settings.workspace === undefined ? {} : { TF_WORKSPACE: workspace };
      const own = { ...place, env: mergeEnvironments(place.env, named) };
      tool ??= chooseDialectAndCliConfig(own, backendConfig);
      const { dialect, cliConfig } = await tool;
      return {
        project: { ...own, dialect, cliConfig },
        diagnostics: [],
        rootsDirectory: environment.root?.base,
        unknownVariables: root.settings.inputs.map(({ variable }) => variable),
        complete: (project) => withCrossRootSecretsMasked(project, []),
      };
    },
  });
}

/** Opens the project for each plan of a watch with `-root`, reading its variables from the roots file each time. */
export function projectOpenerForWatch(
  { name, roots, directory }: SelectedEnvironment,
  project: WatchedProject,
): OpenRound {
  return async (disk) => {
    const diags = new DiagnosticList();
    const listed = { root: { base: roots.path, name }, directory, definedBy: "rootsFile", variableFiles: [] } as const;
    const { root, sources } = rootOf(listed, disk, diags);
    if (root === undefined || diags.hasErrors)
      return { project: undefined, diagnostics: diags.items, ...(sources && { sources }) };
    const { variables, deployment } = await runSettingsOfRoot(root, {
      directory: roots.path,
      env: {},
      variables: project.variables ?? [],
    });
    const optionalVariables = [...(root.settings.variables?.keys() ?? [])];
    return {
      project: { ...project, variables, deployment },
      diagnostics: [],
      rootsDirectory: roots.path,
      optionalVariables,
    };
  };
}

/** Resolve an environment to its root, with the settings from the current roots file. */
function rootOf(
  {
    root: listed,
    directory,
    definedBy,
    variableFiles,
  }: Pick<Environment, "root" | "directory" | "definedBy" | "variableFiles">,
  disk: WatchedDisk,
  diags: DiagnosticList,
) {
  const inferred = definedBy === "variableFile" ? variableFiles.slice(-1).map((file) => file.path) : undefined;
  const withInferred = (root: DeclaredRoot): DeclaredRoot =>
    inferred ? { ...root, settings: { ...root.settings, variableFiles: inferred } } : root;
  if (listed === undefined) return { root: withInferred({ name: ".", settings: noSettings }), base: directory };
  const { base, name } = listed;
  disk.watched.file(path.join(base, rootsFileName));
  const roots = new RootsDirectory(base, diags, readerWithUnsavedFiles(disk.unsaved));
  const root = roots
    .expand([roots.nameOf(directory)], diags, environmentsNamedBy([name]))
    .find((each) => each.name === name);
  for (const each of root?.settings.filesRead ?? []) disk.watched.file(each);
  if (root === undefined && !diags.hasErrors)
    diags.add(
      rootError("Root not found", `${rootsFileName} no longer has a root "${name}". Choose another environment.`),
    );
  return { root: root && withInferred(root), base, sources: () => sourceLookup(roots.sources) };
}

async function chooseDialectAndCliConfig(
  place: Pick<RootPlace, "directory" | "env" | "variables">,
  backendConfig: readonly string[],
) {
  const { directory, env, variables } = place;
  const { dialect } = await chooseDialect({ directory, env, program, state: { variables, backendConfig } });
  return { dialect, cliConfig: (await loadCliConfig(env, dialect)).value };
}
