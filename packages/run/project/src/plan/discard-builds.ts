// Builds may hold secrets, so what is kept of an environment's builds ends with the environment.
import path from "node:path";
import { type Diagnostic, fileProblem } from "@landform/diagnostics";
import { type DataDirectory, dataDirectoryOf, sharePackages, usualModulesFolder } from "@landform/installer";
import type { Project } from "../project.js";
import { latestDigests, readBuildLog, withoutEnvironment, writeBuildLog } from "./build-log.js";
import { contentOf, isInPackages, keyOf } from "./built-file.js";
import { copiesFolder, deleteKept, keptOnlyFor } from "./kept-builds.js";
import { type Swap, swapBuilds } from "./put-back-builds.js";
import type { SharedFolder } from "./shared-builds.js";
import { waitingForModules } from "./usual-folder.js";

/** Delete the builds of a destroyed environment and their copies, except those that another one uses. Returns warnings. */
export async function discardBuilds(project: Project, signal: AbortSignal | undefined): Promise<readonly Diagnostic[]> {
  const warnings = await discardIn(folderOf(project.directory, project.dataDirectory), project, signal);
  const { formerDirectory: former, env } = project;
  if (former === undefined) return warnings;
  return [...warnings, ...(await discardIn(folderOf(former, dataDirectoryOf(former, env)), project, signal))];
}

async function discardIn(
  folder: SharedFolder,
  project: Project,
  signal: AbortSignal | undefined,
): Promise<readonly Diagnostic[]> {
  if (folder.usual === folder.own) return [];
  try {
    if (!(await hasLeftovers(folder))) return [];
    const onLongWait = () => project.onNotice?.(waitingForModules(folder.usual));
    const held = await sharePackages({ ...folder, isApply: true, isWriting: true, signal, onLongWait });
    await discard(folder).finally(() => held.release());
    return [];
  } catch (error) {
    const detail = `${copiesFolder(folder.usual)} may still have files that this environment's modules have written, including secrets: ${fileProblem(error)}. Run the destroy again.`;
    return [{ severity: "warning", summary: "Failed to delete kept builds", detail }];
  }
}

/** It names no packages, because the configuration may no longer call the modules that have built. */
function folderOf(directory: string, dataDirectory: DataDirectory): SharedFolder {
  return {
    rootDirectory: path.resolve(directory),
    own: path.dirname(dataDirectory.modulesManifest),
    usual: usualModulesFolder(dataDirectory),
    keys: [],
    mayWrite: true,
    environment: path.basename(dataDirectory.path),
    writers: [],
  };
}

async function hasLeftovers(folder: SharedFolder): Promise<boolean> {
  const log = await readBuildLog(folder);
  const isLogged = log.values().some(({ digests }) => digests[folder.environment] !== undefined);
  return isLogged || (await keptOnlyFor(folder.usual, folder.environment, latestDigests(log))).length > 0;
}

/** The files go before their entries in the log, because any environment could take an unlogged file for its own. */
async function discard(folder: SharedFolder): Promise<void> {
  const { usual, environment } = folder;
  const log = await readBuildLog(folder);
  // An entry without digests still tells an environment with an unlogged build that its file is gone.
  const rest = new Map(Array.from(log, ([file, build]) => [file, withoutEnvironment(build, environment)]));
  const packages = { ...folder, keys: Array.from(log.keys(), keyOf) };
  const swaps: Swap[] = [];
  for (const [file, { digests }] of log) {
    const digest = digests[environment];
    if (digest === undefined || !isInPackages(packages, file)) continue;
    const isShared = Object.values(rest.get(file)?.digests ?? {}).includes(digest);
    if (!isShared && (await contentOf(usual, file))?.digest === digest) swaps.push({ file, digest: undefined });
  }
  await swapBuilds(packages, swaps);
  await writeBuildLog(folder, rest);
  await deleteKept(usual, await keptOnlyFor(usual, environment, latestDigests(rest)));
}
