import { cpSync, existsSync, realpathSync, rmSync } from "node:fs";
import path from "node:path";
import { containsMarked, withoutMarksDeep } from "@landform/cty";
import { DiagnosticList, hasErrors } from "@landform/diagnostics";
import { formatValue } from "@landform/hcl";
import { type DataDirectory, dataDirectoryOf, readModuleManifest } from "@landform/installer";
import { looksSecret } from "@landform/lint/secrets";
import { missingArguments, type Root } from "@landform/multi-root";
import { openScratchRoot, type ScratchRoot } from "@landform/multi-root/scratch";
import { textsIn } from "@landform/plan";
import { declaredBackend, type Project, type ProjectOptions, type VariableOption } from "@landform/project";
import { loadUninitializedRoot } from "@landform/repository/states";
import { isWithin, mergeEnvironments } from "@landform/system";
import { nodesOf } from "../../module-tree.js";
import { type Obstacle, obstacle } from "../comparison.js";
import { failureOf, inWorkspace, type OpenedRoot, type Session } from "./environment.js";
import { linkPackages } from "./provider-cache.js";

/** Open a plain root. The other tool runs each environment in the usual data directory, which `path.module` depends on. */
export async function openModule(given: Root, session: Session): Promise<OpenedRoot | Obstacle> {
  const { set, copy, runner, hasManyRoots } = session;
  await given.chooseDialect?.();
  const { directory, env: ownEnv = {} } = given.options;
  const env = mergeEnvironments(ownEnv, { TF_DATA_DIR: runner.env.TF_DATA_DIR });
  const root = { ...given, options: { ...given.options, env, readOnlyBackend: true } };
  await copy.include(directory);
  const data = dataDirectoryOf(directory, env);
  if (![data, dataDirectoryOf(directory, ownEnv)].every((each) => copy.isPrivate(each.modulesManifest)))
    return obstacle(
      "Its data directory is behind a link that leaves the repository",
      "Compare in a checkout without that link.",
    );
  const realDirectory = copy.scratch.realPathOf(directory);
  const real = dataDirectoryOf(realDirectory, env);
  // The record of the team's last `init` has the arguments that it was given.
  const { outsideDataDirectory: outside } = session;
  const record = (outside === undefined ? [ownEnv, env] : [{ TF_DATA_DIR: outside }])
    .map((each) => dataDirectoryOf(realDirectory, each))
    .find((each) => existsSync(each.backendState));
  rmSync(data.backendState, { force: true });
  if (record && !root.backendConfig?.length) cpSync(record.backendState, data.backendState, { dereference: true });

  const { project, hasBackend } = await loadUninitializedRoot(root);
  if (project.rootErrors.length > 0) return failureOf("landform cannot load it", project.rootErrors);
  // Terraform's `init` only warns of arguments for a root without a `backend` block.
  if (project.root.module.backend === undefined && session.backendConfig.length > 0) {
    const backendConfig = root.backendConfig?.slice(session.backendConfig.length) ?? [];
    return openModule({ ...given, backendConfig }, { ...session, backendConfig: [] });
  }
  if (!hasBackend) return backendObstacle(root, project);
  for (const { module } of nodesOf(project.root)) await copy.include(module.directory);
  const diags = new DiagnosticList();
  const linked = await openScratchRoot(root, set, diags);
  if (diags.hasErrors) return failureOf("landform cannot load it", diags.items);
  const inputs = [...linked.givenValues.values()].map(({ value }) => value);
  return {
    kind: "opened",
    root,
    project,
    directory,
    env,
    inputs: inputs.length === 0 ? [] : [inputsFile(linked)],
    secrets: [...inputs.flatMap((value) => (containsMarked(value) ? textsIn(value) : [])), ...secretArguments(root)],
    upstream: async () => [],
    async prepare(command) {
      if (command !== "init") return;
      await linkPackages(real.providers, data.providers);
      copyModules(real, data);
    },
    async round({ workspace, variables }, dialect) {
      const own = dataDirectoryOf(directory, ownEnv);
      const aside = own.path === data.path ? {} : await installInEnvironment(data, own, directory);
      return {
        ...linked,
        ...(!hasManyRoots && { optionalVariables: [...(root.settings.variables?.keys() ?? [])] }),
        project: { ...root.options, env: inWorkspace(ownEnv, workspace, project), dialect, variables, aside },
        workspace,
        diagnostics: [],
      };
    },
  };
}

/** Why landform cannot tell where the state of a root is. */
async function backendObstacle({ backendConfig = [], problems = [] }: Root, project: Project): Promise<Obstacle> {
  const { value: backend, diagnostics } = await declaredBackend(project, backendConfig);
  const errors = [...problems, ...diagnostics];
  if (backend === undefined || hasErrors(problems))
    return failureOf(
      "landform cannot load its backend",
      errors,
      'Run "landform init" in a spare checkout for the whole message.',
    );
  const missing = missingArguments({ ...project, type: backend.type.name, config: backend.config });
  const lack = missing.length > 0 ? `: the backend has no ${missing.join(" or ")}` : "";
  const cure = "Pass -backend-config, or declare its environments in landform.roots.hcl.";
  return failureOf(`Its files do not say where its state is${lack}`, lack ? [] : errors, cure);
}

/** Give an environment the packages that the other tool has installed, at the paths where landform's `init` would put them. */
async function installInEnvironment(
  usual: DataDirectory,
  own: DataDirectory,
  root: string,
): Promise<NonNullable<ProjectOptions["aside"]>> {
  copyModules(usual, own);
  const { value: records } = await readModuleManifest(usual.modulesManifest, root);
  const moved = (file: string): string =>
    isWithin(file, usual.path) ? path.join(own.path, path.relative(usual.path, file)) : file;
  const modules = [...records].map(([key, each]) => [key, { ...each, directory: moved(each.directory) }] as const);
  return { providersDirectory: usual.providers, modules: new Map(modules) };
}

/** Copy the modules that `init` has installed, unless the target has its own. */
export function copyModules({ modulesManifest: from }: DataDirectory, { modulesManifest: to }: DataDirectory): void {
  if (existsSync(from) && !existsSync(to))
    cpSync(realpathSync(path.dirname(from)), path.dirname(to), { recursive: true, verbatimSymlinks: true });
}

function inputsFile({ givenValues }: ScratchRoot): VariableOption {
  const lines = [...givenValues].map(
    ([name, { value }]) => `${name} = ${formatValue(withoutMarksDeep(value).value)}\n`,
  );
  return { kind: "file", path: "inputs.tfvars", content: Buffer.from(lines.join("")) };
}

function secretArguments({ backendConfig = [] }: Root): readonly string[] {
  return backendConfig.flatMap((each) => {
    const [, name, value] = /^(\w+)=(.+)$/s.exec(each) ?? [];
    return value && looksSecret(value, name) ? value : [];
  });
}
