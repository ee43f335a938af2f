// Finds which of a directory's environments a command runs in, and infers the others that no file describes.

import { realpathSync } from "node:fs";
import path from "node:path";
import { type Environment, isVariablesFile, readSourceFiles, variablesIn } from "@landform/analysis";
import { isAutoVariablesFile } from "@landform/config";
import type { ProcessEnvironment } from "@landform/system";
import { undefinedOnError } from "../file-reader.js";
import { matchesPattern } from "../find/path-patterns.js";
import { nameIn } from "./layout.js";
import type { Repository } from "./open-repository.js";
import { variantsForOtherBackends, variantsForUndeclaredBackends, workspaceInOtherBackend } from "./other-backends.js";
import { formatRootBlock, type RootBlock } from "./root-block.js";
import { isNamedAfter } from "./undeclared-files.js";

/** How a command was told to run a root. Paths are absolute. */
export interface Invocation {
  /** The directory in which the user runs the command. For a unit this is its own directory, not its working copy. */
  readonly directory: string;
  readonly workspace: string;
  /** The name of an environment of the roots file, if the command has selected one. */
  readonly instance: string | undefined;
  /** The files of `-var-file` and its equivalents, in rising precedence. */
  readonly variableFiles: readonly string[];
  /** The variables that get their value in a way that no file shows, such as `-var`. */
  readonly variablesWithoutFile: readonly string[];
  /** The configuration of the Terragrunt unit, if the root is one. */
  readonly unitFile: string | undefined;
  /** The environment variables of the command. */
  readonly env: ProcessEnvironment;
}

/** The placeholder for the other workspaces of a backend that fails to list them. */
export const unlistedWorkspaces = "(cannot be listed)";

/** Facts about a backend that the caller must supply, because they are known only once it is opened. */
export interface BackendFacts {
  readonly otherWorkspaces: readonly string[];
  /** Whether the state's location came from `init -backend-config`, rather than from the backend block. */
  readonly isChosenAtInit: boolean;
  /** The key of the state's location, if it is known. */
  readonly stateKey?: string | undefined;
  /** The same for another workspace. */
  readonly stateKeyOf?: (workspace: string) => string | undefined;
}

/** One of the repository's environments, or a variant of it with another workspace or other variable files. */
export interface EnvironmentVariant {
  readonly name: string;
  /** The name of the repository's environment that this variant is based on. */
  readonly base: string;
  readonly workspace: string | undefined;
  /** The variant's own variable files, besides the automatic ones. Absent if they are those of `base`. */
  readonly files?: readonly string[];
  /** The variables whose values are unknown, because they may be given on the command line. */
  readonly unknown?: readonly string[];
  /** The variable files of the `base` environment that this variant replaces with its own. */
  readonly unreadFiles?: readonly string[];
  /** The environment variable whose other values this variant represents, if any. */
  readonly variable?: string;
  /** Why it is not certain that the environment is run in this way, worded to follow "because". */
  readonly doubt?: string | undefined;
  /** The blocks that would settle the doubt. */
  readonly rootBlocks?: readonly RootBlock[] | undefined;
}

export interface EnvironmentsBeside {
  /** The repository's environment that the current run is, or is a variant of. Undefined if its directory has none. */
  readonly base: string | undefined;
  /** The names of the repository's environments that are already represented by the current run or by `others`. */
  readonly covered: readonly string[];
  readonly others: readonly EnvironmentVariant[];
  /** For the units that run with another value of an environment variable, the files that only its present value selects. */
  readonly unreadBy?: ReadonlyMap<string, readonly string[]>;
}

/** Find the other environments of the directory in which a command runs. Those that cannot be listed count as one. */
export async function findSiblingEnvironments(
  invocation: Invocation,
  backend: BackendFacts,
  repository: Repository,
): Promise<EnvironmentsBeside> {
  const here = (await repository.environments()).filter(
    (each) => path.resolve(each.directory) === invocation.directory,
  );
  const [first] = here;
  if (first === undefined) return { base: undefined, covered: [], others: [] };
  const described = here.filter(isDefinedInFiles);
  if (described.length === 0) return besideUndescribedRoot(invocation, backend, here, repository);
  const self = await findOwnEnvironment(invocation, backend, described, repository);
  const base = (self ?? first).name;
  const permanent = await withoutStages(backend.otherWorkspaces, base, repository);
  const unlisted = permanent.filter((name) => !described.some(({ workspace }) => workspace === name));
  const ofWorkspaces = (await withoutThoseOfOtherRoots(unlisted, backend, repository)).flatMap((workspace) =>
    variantsForUnlistedWorkspace(invocation, workspace, self, described),
  );
  const ofBackends =
    backend.isChosenAtInit && first.definedBy !== "unit"
      ? await besideDeclaredBackends(invocation, base, here, repository)
      : [];
  const ofUnit = self?.callsGetEnv ? await besideUnit(invocation, self, repository) : undefined;
  const others = [...ofWorkspaces, ...ofBackends, ...(ofUnit?.others ?? [])];
  const isOwn = (each: Environment): boolean =>
    each.definedBy === "variableFile"
      ? invocation.variableFiles.includes(namedVariableFiles(each).at(-1) ?? "")
      : each === self;
  return { ...ofUnit, base, covered: here.filter(isOwn).map(({ name }) => name), others };
}

/** Environments that name no backend say nothing about other backends, and those that do may leave backend files over. */
async function besideDeclaredBackends(
  invocation: Invocation,
  base: string,
  here: readonly Environment[],
  repository: Repository,
): Promise<readonly EnvironmentVariant[]> {
  const otherFiles = here.flatMap(namedVariableFiles).filter((file) => !invocation.variableFiles.includes(file));
  return (await namesBackend(base, repository))
    ? variantsForUndeclaredBackends(invocation, base, repository)
    : variantsForOtherBackends(invocation, base, otherFiles, repository);
}

async function besideUndescribedRoot(
  invocation: Invocation,
  backend: BackendFacts,
  here: readonly Environment[],
  repository: Repository,
): Promise<EnvironmentsBeside> {
  const base = here[0]?.name ?? "";
  // Collect the automatic variable files, so that one read through a link is not mistaken for another environment.
  const automatic = here.flatMap((each) =>
    each.variableFiles
      .map((file) => path.resolve(file.path))
      .filter((file) => !namedVariableFiles(each).includes(file)),
  );
  const read = [...automatic, ...invocation.variableFiles].map(
    (file) => undefinedOnError(() => realpathSync(file)) ?? file,
  );
  const tied = here.filter(({ definedBy }) => definedBy === "variableFile").flatMap(namedVariableFiles);
  const files = tied.filter((file) => !read.includes(file) && !invocation.variableFiles.includes(file));
  const isChosenAtInit = backend.isChosenAtInit && !(await namesBackend(base, repository));
  const inferred = await inferEnvironments(invocation, base, files, { ...backend, isChosenAtInit }, repository);
  const ofBackends = isChosenAtInit ? await variantsForOtherBackends(invocation, base, files, repository) : [];
  return { base, covered: here.map(({ name }) => name), others: [...inferred, ...ofBackends] };
}

/** The described environment that a command runs in. Environments with the same values are told apart by their states. */
async function findOwnEnvironment(
  invocation: Invocation,
  { stateKey }: BackendFacts,
  described: readonly Environment[],
  repository: Repository,
): Promise<Environment | undefined> {
  const matching = described.filter((each) => runsInEnvironment(invocation, each));
  if (matching.length <= 1) return matching[0];
  const picture = await repository.picture();
  const states = await Promise.all(matching.map(({ name }) => picture.stateOf(name)));
  const owners = matching.filter((_, at) => states[at]?.kind === "known" && states[at].value.key === stateKey);
  return owners.length === 1 ? owners[0] : undefined;
}

/** Stages on demand follow the code, so their workspaces are not protected from an edit. */
async function withoutStages(
  workspaces: readonly string[],
  base: string,
  repository: Repository,
): Promise<readonly string[]> {
  if (workspaces.length === 0) return [];
  const { stages = [], workspace: own = "default" } = (await repository.picture()).roots.get(base)?.settings ?? {};
  // A pattern that also matches a declared workspace does not show which of the others are stages.
  const patterns = stages.flatMap(({ workspace }) =>
    workspace?.includes("*") && !matchesPattern(own, workspace) ? workspace : [],
  );
  return workspaces.filter((name) => !patterns.some((pattern) => matchesPattern(name, pattern)));
}

/** Roots that share a backend see each other's workspaces. One whose state another root declares belongs to that root. */
async function withoutThoseOfOtherRoots(
  workspaces: readonly string[],
  { stateKeyOf }: BackendFacts,
  repository: Repository,
): Promise<readonly string[]> {
  const remaining = new Set(workspaces);
  for (const { name, workspace } of (await repository.environments()).filter(isDefinedInFiles)) {
    if (workspace === undefined || !remaining.has(workspace)) continue;
    const state = await (await repository.picture()).stateOf(name);
    if (state.kind === "known" && state.value.key === stateKeyOf?.(workspace)) remaining.delete(workspace);
  }
  return [...remaining];
}

/** Whether the roots file gives an environment its backend settings. */
async function namesBackend(name: string, repository: Repository): Promise<boolean> {
  return ((await repository.picture()).roots.get(name)?.backendConfig ?? []).length > 0;
}

function hasNamedEnvironments(environments: readonly Environment[]): boolean {
  return environments.some(({ root }) => root?.name.includes("@"));
}

/** A workspace that the files do not describe may have the values of any environment that they do. */
function variantsForUnlistedWorkspace(
  invocation: Invocation,
  workspace: string,
  self: Environment | undefined,
  described: readonly Environment[],
): readonly EnvironmentVariant[] {
  const variant = { name: workspaceName(workspace), workspace };
  if (!hasNamedEnvironments(described)) return described.map(({ name }) => ({ ...variant, base: name }));
  const doubt = "no environment in the roots file uses that workspace, so it may have the values of any";
  const rootBlocks = blocksForWorkspaces(invocation.directory, [{ workspace, files: invocation.variableFiles }]);
  return [...new Set([self ?? [], described].flat())].map(({ name }) => ({
    ...variant,
    base: name,
    doubt,
    rootBlocks,
  }));
}

/** An environment for each workspace. There is none if the backend has failed to list them. */
function blocksForWorkspaces(
  directory: string,
  variants: readonly Pick<EnvironmentVariant, "workspace" | "files">[],
): readonly RootBlock[] {
  if (variants.some(({ workspace }) => workspace === unlistedWorkspaces)) return [];
  return variants.map(({ workspace, files = [] }) =>
    formatRootBlock(directory, { workspace, var_files: files.map((file) => nameIn(directory, file)) }, workspace),
  );
}

/** The variants of a unit for other values of the environment variables that choose its state. */
async function besideUnit(
  { unitFile, env }: Invocation,
  unit: Environment,
  repository: Repository,
): Promise<Pick<EnvironmentsBeside, "others" | "unreadBy">> {
  if (unitFile === undefined) return { others: [] };
  const { environmentVariablesSelectingState, unitsForOtherValues } = await import("./state-variables.js");
  const units = (await repository.environments()).filter(({ definedBy }) => definedBy === "unit");
  const others: EnvironmentVariant[] = [];
  const unreadBy = new Map<string, readonly string[]>();
  for (const { name, selectedFiles } of await environmentVariablesSelectingState(unitFile, env)) {
    const elsewhere = unitsForOtherValues(unit.name, env[name], units);
    const unreadFiles = elsewhere.length > 0 ? [...selectedFiles, unitFile] : selectedFiles;
    for (const other of elsewhere) unreadBy.set(other, [...(unreadBy.get(other) ?? []), ...unreadFiles]);
    others.push({
      name: `other values of ${name}`,
      base: unit.name,
      workspace: unit.workspace,
      unreadFiles,
      variable: name,
    });
  }
  return { others, unreadBy };
}

/** Whether files define the environment: it is a unit, or the roots file gives it a name or variable files. */
function isDefinedInFiles(environment: Environment): boolean {
  if (environment.definedBy !== "rootsFile") return environment.definedBy === "unit";
  return environment.root?.name.includes("@") === true || namedVariableFiles(environment).length > 0;
}

/** The variable files that are not read automatically. */
export function namedVariableFiles({ variableFiles, moduleDirectory }: Environment): readonly string[] {
  const isAutomatic = (file: string): boolean => {
    const name = path.basename(file);
    const hasAutomaticName =
      isVariablesFile(name) && (name.startsWith("terraform.tfvars") || isAutoVariablesFile(name));
    return hasAutomaticName && path.dirname(file) === path.resolve(moduleDirectory);
  };
  return variableFiles.map((file) => path.resolve(file.path)).filter((file) => !isAutomatic(file));
}

/** Whether a command without `-all` runs in this environment, judging by its variable files and workspace. */
function runsInEnvironment(invocation: Invocation, environment: Environment): boolean {
  const { instance, workspace } = invocation;
  if (environment.definedBy === "unit") return true;
  if (instance !== undefined) return environment.name.endsWith(`@${instance}`);
  const hasSameFiles = namedVariableFiles(environment).every((file) => invocation.variableFiles.includes(file));
  return hasSameFiles && (environment.workspace ?? workspace) === workspace;
}

/** The variable files of the root in `directory` that are named after a workspace, unless its environments are described. */
export async function filesOfWorkspace(
  directory: string,
  workspace: string,
  repository: Repository,
): Promise<readonly string[]> {
  const here = (await repository.environments()).filter((each) => path.resolve(each.directory) === directory);
  if (here.some(isDefinedInFiles)) return [];
  const tied = here.filter(({ definedBy }) => definedBy === "variableFile").flatMap(namedVariableFiles);
  return [...new Set(tied)].filter((file) => isNamedAfter(directory, file, workspace));
}

/** Whether a variable file of the root in `directory` is named after one of `workspaces`, but not after `workspace`. */
export function isForOtherWorkspace(
  directory: string,
  file: string,
  workspace: string,
  workspaces: readonly string[],
): boolean {
  return !isNamedAfter(directory, file, workspace) && workspaces.some((each) => isNamedAfter(directory, file, each));
}

/**
 * The run's variable files with `workspace` in place of its own in their paths, as `staging/app.tfvars` is to
 * `prod/app.tfvars`. Undefined if none is named after the run's workspace, or one of those has no separate counterpart.
 */
function counterpartFiles(invocation: Invocation, workspace: string): readonly string[] | undefined {
  const { directory, workspace: current, variableFiles: own } = invocation;
  const files = own.map((file) => {
    const renamed = path
      .relative(directory, file)
      .replace(/[^\\/.]+/g, (word) => (word === current ? workspace : word));
    return path.resolve(directory, renamed);
  });
  const targetOf = (file: string) => undefinedOnError(() => realpathSync(file));
  const ownTargets = own.map(targetOf);
  const targets = files.filter((file) => !own.includes(file)).map(targetOf);
  const areSeparate = targets.every((target) => target !== undefined && !ownTargets.includes(target));
  return targets.length > 0 && areSeparate ? files : undefined;
}

function workspaceName(workspace: string): string {
  return `workspace ${workspace}`;
}

/**
 * Infer environments from a root's other variable files and workspaces. With `-var-file=prod.tfvars`, `dev.tfvars` is
 * another environment. It replaces the files named after the run's workspace, or else the run's last file if that is
 * the only one or sets the same variable. A workspace that no file is named after may use any of them.
 */
async function inferEnvironments(
  invocation: Invocation,
  base: string,
  files: readonly string[],
  { otherWorkspaces: workspaces, isChosenAtInit }: BackendFacts,
  repository: Repository,
): Promise<readonly EnvironmentVariant[]> {
  const { directory, workspace: current } = invocation;
  const own = invocation.variableFiles;
  const last = own.at(-1);
  const parsed = await readSourceFiles([...files, ...own], repository.files);
  const namesIn = (file: string | undefined): readonly string[] =>
    parsed.flatMap((each) => (each.path === file ? [...variablesIn(each).keys()] : []));
  /**
   * The run's variable files that another environment would use too. With `isLastOwn`, the last file is taken to be
   * specific to this run, unless another file is named after its workspace.
   */
  const sharedWith = (workspace: string | undefined, isLastOwn: boolean): readonly string[] => {
    const shared = own.filter(
      (file) => workspace === undefined || !isForOtherWorkspace(directory, file, workspace, [current]),
    );
    return isLastOwn && shared.length === own.length ? own.slice(0, -1) : shared;
  };
  const common = { base, unknown: invocation.variablesWithoutFile };
  const withFile = (file: string, workspace: string | undefined): readonly string[] => {
    const replacesLast = own.length === 1 || namesIn(file).some((name) => namesIn(last).includes(name));
    return [...sharedWith(workspace, replacesLast), file];
  };
  const onlyWorkspace = isChosenAtInit ? workspaceInOtherBackend(current) : current;
  const byFile = files.map((file) => {
    const workspace =
      workspaces.length === 0 ? onlyWorkspace : workspaces.find((each) => isNamedAfter(directory, file, each));
    return { ...common, name: nameIn(directory, file), workspace, files: withFile(file, workspace) };
  });
  // The search ties no file to this root that lies below another module, but the run's own files show where to look.
  const byCounterpart = workspaces
    .filter((workspace) => !byFile.some((run) => run.workspace === workspace))
    .flatMap((workspace) => {
      const counterparts = counterpartFiles(invocation, workspace);
      return counterparts ? { ...common, name: workspaceName(workspace), workspace, files: counterparts } : [];
    });
  const known = [...byFile, ...byCounterpart];
  const unnamed = workspaces.filter((workspace) => !known.some((run) => run.workspace === workspace));
  const named = workspaces.flatMap((workspace) => known.findLast((run) => run.workspace === workspace) ?? []);
  // An unnamed workspace gets the present files, which protects it until the user corrects them.
  const assumed = [current, ...unnamed].map((workspace) => ({ workspace, files: own }));
  const doubt = own.length + files.length > 0 && {
    doubt: "no variable file is named after it, so it may use any",
    rootBlocks: blocksForWorkspaces(directory, [...assumed, ...named]),
  };
  const byWorkspace = unnamed.flatMap((workspace) => {
    const choices = [own, sharedWith(workspace, files.length > 0), ...files.map((file) => withFile(file, workspace))];
    const distinct = new Map(choices.map((each) => [each.join("\n"), each]));
    const variant = { ...common, ...doubt, name: workspaceName(workspace), workspace };
    return Array.from(distinct.values(), (each) => ({ ...variant, files: each }));
  });
  return [...known, ...byWorkspace];
}
