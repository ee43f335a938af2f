import { existsSync } from "node:fs";
import path from "node:path";
import { compareStrings } from "@landform/cty";
import {
  type Diagnostic,
  DiagnosticList,
  type DiagnosticSink,
  once,
  type WithDiagnostics,
} from "@landform/diagnostics";
import { sourceLookup } from "@landform/hcl";
import { findRootsFile, rootsFileName } from "@landform/repository";
import {
  type ConnectedRoot,
  isOutside,
  pathRefersToRoot,
  type RootBlocks,
  RootConnections,
  type RootInstance,
  RootNaming,
  RootsDirectory,
  type SearchResult,
} from "@landform/repository/roots";
import { withSlashes } from "@landform/system";
import { rootsOfCdktfApp } from "./cdktf/stack-roots.js";
import { synthesizeCdktfApp } from "./cdktf/synthesize.js";
import { openInstances } from "./open-instances.js";
import { type Root, type RootSet, type RootsPast, rootError, type UnevaluatedUnits } from "./root.js";
import type { GeneratedStacks } from "./root-stacks.js";
import type { RootsOptions } from "./roots-options.js";
import { directoriesWithStacks } from "./units/find-stacks.js";
import { type FoundUnits, findUnits, runnerOptions } from "./units/find-units.js";

/**
 * Find the roots of the nearest roots file, or without one those below `options.directory`. No configuration is loaded.
 * The set is empty after errors.
 */
export function openRoots(options: RootsOptions): Promise<WithDiagnostics<RootSet>> {
  return openRootsNamed(options, undefined);
}

/** Like `openRoots`. With `only`, the set has just that root or the instances of that directory, and no other unit is evaluated. */
export async function openRootsNamed(
  options: RootsOptions,
  only: string | undefined,
): Promise<WithDiagnostics<RootSet>> {
  const diags = new DiagnosticList();
  const directory = new RootsDirectory(options.base ?? findBaseDirectory(options.directory), diags);
  const sources = new Map(directory.file.sources);
  const found = await searchDirectories(directory, options, diags);
  const nested = found && options.base === undefined && directory.soleRootsFileBelow(found.directories, found.paths);
  if (nested) return openRootsNamed({ ...options, base: path.join(options.directory, nested) }, only);

  const naming = new RootNaming(directory.path, options.directory);
  const opening = { options, only, directory, naming, sources };
  const listed = found && (await listRoots(found, opening, diags));
  const connected = listed && connectRoots(listed, opening, diags);
  const opened = connected && (await assembleRootSet(connected, opening, diags));
  return {
    value: { ...commonSetMembers(options), roots: new Map(), ...opened, sources: sourceLookup(sources) },
    diagnostics: distinctDiagnostics(diags.items),
  };
}

/** The inputs that all steps of `openRootsNamed` share. Each step returns undefined after errors. */
interface Opening {
  readonly options: RootsOptions;
  readonly only: string | undefined;
  readonly directory: RootsDirectory;
  readonly naming: RootNaming;
  /** Receives the files that diagnostics refer to. */
  readonly sources: Map<string, Uint8Array>;
}

interface ListedRoots extends FoundDirectories, SearchResult, Omit<FoundUnits, "plain"> {
  /** The instances of the plain roots that are opened. */
  readonly instances: readonly RootInstance[];
}

/** Evaluate the units, and expand the other directories into their instances. */
async function listRoots(
  found: FoundDirectories,
  { options, only, directory, naming }: Opening,
  diags: DiagnosticList,
): Promise<ListedRoots | undefined> {
  const isOpened = (name: string): boolean => only === undefined || pathRefersToRoot(name, naming.inFile(only));
  const names = found.paths.filter(isOpened);
  const { plain, ...foundUnits } = await findUnits({ ...found, names }, directory, options, diags);
  if (diags.hasErrors) return undefined;

  const instances = directory.expand(plain, diags);
  const unopened = [...found.paths.filter((name) => !isOpened(name)), ...(foundUnits.unevaluated ?? [])];
  const units = foundUnits.units.map((unit) => withRootsFileNames(unit, naming));
  const roots = [...instances, ...directory.expand(unopened, new DiagnosticList()), ...units];
  const paths = [...plain, ...unopened, ...units.map(({ name }) => name)];
  return diags.hasErrors ? undefined : { ...found, ...foundUnits, instances, roots, paths };
}

/** Rename a unit and its dependencies to their paths from the roots file. */
function withRootsFileNames({ name, settings }: Root, naming: RootNaming): RootInstance {
  return { name: naming.inFile(name), settings: { ...settings, dependsOn: settings.dependsOn.map(naming.inFile) } };
}

interface ConnectedRoots extends Pick<RootSet, "stacks" | "storedFilters" | "unevaluated"> {
  readonly instances: readonly ConnectedRoot[];
  readonly units: readonly Root[];
  readonly blocks: RootBlocks;
}

/** Resolve the names by which the roots file and Terramate's files refer to roots. */
function connectRoots(
  listed: ListedRoots,
  { options, only, directory, naming, sources }: Opening,
  diags: DiagnosticList,
): ConnectedRoots | undefined {
  const connections = new RootConnections(directory, listed, naming);
  for (const [name, text] of connections.sources) sources.set(name, text);
  const blocks = only === undefined ? connections.checkedBlocks(diags) : connections.uncheckedBlocks();
  if (only === undefined) {
    const names = [...listed.roots.map(({ name }) => naming.shown(name)), ...blocks.removals.map(({ from }) => from)];
    checkRoots(names, naming, options, diags);
  }
  if (diags.hasErrors) return undefined;

  const instances = listed.instances
    .filter(({ name }) => only === undefined || pathRefersToRoot(only, naming.shown(name)))
    .map((root) => connections.connect(root, diags));
  const units = listed.units.map((unit) => ({
    ...unit,
    ...connections.connect(withRootsFileNames(unit, naming), diags),
  }));
  const { stacks, storedFilters } = listed;
  const unevaluated = unevaluatedUnits((listed.unevaluated ?? []).map(naming.shown), options);
  return diags.hasErrors ? undefined : { instances, units, blocks, stacks, storedFilters, unevaluated };
}

function unevaluatedUnits(names: readonly string[], options: RootsOptions): UnevaluatedUnits | undefined {
  if (names.length === 0) return undefined;
  const open = once(async () => {
    const { value } = await openRoots({ ...asGraph(options), onDemand: { report() {} } });
    return names.flatMap((name) => value.roots.get(name) ?? []);
  });
  return { names, open };
}

/** Options with which opening reads no state, and starts only the programs that the paths of dependencies need. */
function asGraph(options: RootsOptions): RootsOptions {
  return { ...options, offline: true, units: { ...options.units, command: "graph" } };
}

/** Open the roots that are not Terragrunt units, and combine them with the units into one `RootSet`. */
async function assembleRootSet(
  { instances, units, blocks: { moves, ...blocks }, ...others }: ConnectedRoots,
  { options, directory: { scanner }, naming, sources }: Opening,
  diags: DiagnosticList,
): Promise<Partial<RootSet> | undefined> {
  const opened = await openInstances(instances, options, { scanner, sources }, diags);
  if (diags.hasErrors) return undefined;

  const sorted = [...opened.map(({ root }) => root), ...units].sort((a, b) => compareStrings(a.name, b.name));
  const roots = new Map<string, Root>(sorted.map((root) => [root.name, root]));
  const chooseAgain = async (root: Root): Promise<Root | undefined> => {
    const dialect = await opened.find((each) => each.root.name === root.name)?.chooseAgain();
    if (dialect === undefined || dialect.version === root.options.dialect.version) return undefined;
    const changed = { ...root, options: { ...root.options, ...options.project(dialect), dialect } };
    roots.set(root.name, changed);
    return changed;
  };
  const past = { ...blocks, naming, env: options.env, openCopy: createCommitCopyOpener(options, naming) };
  return { ...others, roots, moves, past, chooseAgain, scanner };
}

/**
 * The directory of the roots file that applies in `directory`. A CDK for Terraform app ignores any roots file above it.
 */
function findBaseDirectory(directory: string): string {
  if (existsSync(path.join(directory, "cdktf.json"))) return directory;
  return findRootsFile(directory) ?? directory;
}

interface FoundDirectories extends Omit<SearchResult, "roots"> {
  readonly stacks: GeneratedStacks | undefined;
}

/** Find the directories of the roots, after running an app and generating stacks. Undefined after errors. */
async function searchDirectories(
  directory: RootsDirectory,
  options: RootsOptions,
  diags: DiagnosticList,
): Promise<FoundDirectories | undefined> {
  if (diags.hasErrors) return undefined;
  const app = await synthesizeCdktfApp(directory.path, options.env, options.units, diags);
  if (diags.hasErrors) return undefined;
  const { directories, stacks } = await directoriesWithStacks(directory, () => runnerOptions(options), diags);
  if (diags.hasErrors) return undefined;
  const { paths, doubts } = directory.search(directories, diags);
  if (diags.hasErrors) return undefined;
  return {
    directories,
    stacks,
    doubts,
    paths: app ? rootsOfCdktfApp(app, paths, directory) : paths,
    appStacks: app?.stacks,
  };
}

function commonSetMembers({ directory, launchDirectory, variables, downloads, offline }: RootsOptions) {
  const chdir = withSlashes(path.relative(launchDirectory ?? directory, directory)) || undefined;
  return { directory, chdir, variables, downloads, isOffline: offline };
}

/** Opens the roots in the copy of an earlier commit with the options of this command. */
function createCommitCopyOpener(options: RootsOptions, naming: RootNaming): RootsPast["openCopy"] {
  const launchDirectory = options.launchDirectory ?? naming.directory;
  return (base, only) => {
    const directory = path.join(base, naming.inFile("."));
    const inCopy = { ...options, base, directory, launchDirectory, onDemand: undefined };
    return openRootsNamed(only === undefined ? asGraph(inCopy) : inCopy, only);
  };
}

/** Drop repeats. A mistake in a block with a pattern is found once for each root that the pattern matches. */
function distinctDiagnostics(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const keyOf = ({ summary, detail, subject, note }: Diagnostic) => JSON.stringify([summary, detail, subject, note]);
  return [...new Map(diagnostics.map((each) => [keyOf(each), each])).values()];
}

/** Report a working directory without roots, and a data directory that all would share. `names` include removed roots with a block. */
function checkRoots(names: readonly string[], naming: RootNaming, options: RootsOptions, diags: DiagnosticSink): void {
  if (names.every(isOutside)) {
    const file = path.join(naming.shown("."), rootsFileName);
    const detail =
      naming.base === naming.directory
        ? `No directory here or below is a root module. Change to the directory above your roots, or list them in ${rootsFileName}.`
        : `None of the roots of ${file} is here or below. Change to a directory with roots. If this one is a root, give it a root block in that file, and check that it is not excluded.`;
    diags.add({ ...rootError("No root modules found", detail), extra: { kind: "noRoots" } });
  }
  if (path.isAbsolute(options.env.TF_DATA_DIR ?? "")) {
    const detail =
      "TF_DATA_DIR is absolute, so all roots would share one backend setting. Make it relative or unset it.";
    diags.add(rootError("Shared data directory", detail));
  }
}
