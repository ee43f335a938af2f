// Infers the environments of a root whose backend is chosen with `init -backend-config`.

import path from "node:path";
import { type Environment, isConfigurationFile, readSourceFiles, variablesIn } from "@landform/analysis";
import { DiagnosticList } from "@landform/diagnostics";
import { isWithin } from "@landform/system";
import { listDirectories } from "../find/list-directories.js";
import type { EnvironmentVariant, Invocation } from "./environments-beside.js";
import { nameIn } from "./layout.js";
import type { Repository } from "./open-repository.js";
import { formatRootBlock, type RootBlock } from "./root-block.js";
import { isMostlyForBackend } from "./tie-variable-files.js";
import { isNamedAfter, isOfStage } from "./undeclared-files.js";

/**
 * The variants that stand for the root's other backends. `otherFiles` are the variable files that the command does not read.
 * Each of them is an environment already, so there is no further one if they account for all other backend files.
 */
export async function variantsForOtherBackends(
  invocation: Invocation,
  base: string,
  otherFiles: readonly string[],
  repository: Repository,
): Promise<readonly EnvironmentVariant[]> {
  const { directory, workspace, variableFiles: own, variablesWithoutFile: unknown } = invocation;
  const backendFiles = await findBackendFiles(directory, repository);
  const wordsOf = (file: string): readonly string[] => nameIn(directory, file).split(/[-_./]/);
  const ownWords = own.flatMap(wordsOf);
  const isNamedAlike = (backendFile: string, variableFile: string): boolean => {
    const words = wordsOf(variableFile).filter((word) => !ownWords.includes(word));
    return words.length > 0 && words.every((word) => wordsOf(backendFile).includes(word));
  };
  const unmatched = backendFiles.filter((file) => !otherFiles.some((other) => isNamedAlike(file, other)));
  const maySharePresentFiles = unmatched.length > 1;
  if (!maySharePresentFiles && own.length > 0 && otherFiles.length > 0) return [];
  const variant = {
    name: "other values of -backend-config",
    base,
    workspace: workspaceInOtherBackend(workspace),
    unknown,
    doubt:
      "the state is chosen with -backend-config, so there may be other backends until root blocks list each under backend_config or backend_files",
    rootBlocks: blocksForBackends(invocation, backendFiles),
  };
  return [{ ...variant, files: maySharePresentFiles ? own : [] }];
}

/** A variant for each backend file of a root that neither a `root` block nor a variable file of the same name accounts for. */
export async function variantsForUndeclaredBackends(
  invocation: Invocation,
  base: string,
  repository: Repository,
): Promise<readonly EnvironmentVariant[]> {
  const { directory, workspace, variableFiles: files, variablesWithoutFile: unknown } = invocation;
  const roots = [...(await repository.picture()).roots.values()];
  const environments = await repository.environments();
  const pathsOf = ({ variableFiles }: Environment) => variableFiles.map((file) => path.resolve(file.path));
  const used = new Set([...roots.flatMap(({ backendConfig = [] }) => backendConfig), ...environments.flatMap(pathsOf)]);
  const inferred = environments
    .filter((each) => each.definedBy === "variableFile" && path.resolve(each.directory) === directory)
    .flatMap((each) => pathsOf(each).slice(-1));
  const nested = environments.map((each) => path.resolve(each.directory)).filter((each) => !isWithin(directory, each));
  const isAccountedFor = (file: string): boolean =>
    used.has(file) ||
    nested.some((each) => isWithin(file, each)) ||
    inferred.some((each) => isNamedAfter(directory, file, path.parse(each).name)) ||
    roots.some(({ name, settings }) => name === base && isOfStage(directory, file, settings));
  const undeclared = (await findBackendFiles(directory, repository)).filter((file) => !isAccountedFor(file));
  return undeclared.map((file) => ({
    name: `the state of ${nameIn(directory, file)}`,
    base,
    workspace: workspaceInOtherBackend(workspace),
    files,
    unknown,
    doubt: "no root block lists that backend file",
    rootBlocks: blocksForBackends(invocation, [file]),
  }));
}

/** A root that uses workspaces may have any in a backend that has not been listed. */
export function workspaceInOtherBackend(selected: string): string | undefined {
  return selected === "default" ? selected : undefined;
}

/** The files at or below a root that have mostly backend settings. `mayBeOne` admits files without a usual name. */
export async function findBackendFiles(
  directory: string,
  { files }: Repository,
  mayBeOne: (file: string) => boolean = () => false,
): Promise<readonly string[]> {
  const mayHoldSettings = (name: string): boolean =>
    /backend/i.test(name) || (/\.(?:conf|config|hcl|tfvars)(?:\.json)?$/.test(name) && !isConfigurationFile(name));
  const names = listDirectories(directory, { exclude: [] }, new DiagnosticList())
    .flatMap(({ name, entries }) => entries.map((entry) => path.posix.join(name, entry)))
    .filter((name) => mayHoldSettings(name) || mayBeOne(path.join(directory, name)));
  const parsed = await readSourceFiles(
    names.sort().map((name) => path.join(directory, name)),
    files,
  );
  return parsed.filter((file) => isMostlyForBackend([...variablesIn(file).keys()])).map((file) => file.path);
}

/** One environment for each backend file. Each gets the present values, which protects it until the user corrects them. */
function blocksForBackends(invocation: Invocation, backendFiles: readonly string[]): readonly RootBlock[] {
  const { directory, workspace, variableFiles } = invocation;
  const common = {
    workspace: workspace === "default" ? undefined : workspace,
    var_files: variableFiles.length > 0 ? variableFiles.map((file) => nameIn(directory, file)) : undefined,
  };
  return backendFiles.map((file) => {
    const name = nameIn(directory, file);
    const environment = name.replace(/\.[^/]*$/, "").replace(/[^a-z0-9]+/gi, "-");
    return formatRootBlock(directory, { backend_files: [name], ...common }, environment);
  });
}
