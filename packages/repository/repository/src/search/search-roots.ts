import { existsSync } from "node:fs";
import path from "node:path";
import { isStacksFile } from "@landform/config";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { type ConnectedRoot, type RootBlocks, RootConnections, type SearchResult } from "../find/connect-roots.js";
import type { DeclaredRoot } from "../find/expand-roots.js";
import { pathRefersToRoot } from "../find/resolve-renames.js";
import { RootsDirectory } from "../find/roots-directory.js";
import { rootsFileName } from "../find/roots-file.js";
import { environmentsNamedBy } from "../find/stages.js";
import { findRootsFile, isOutside, RootNaming } from "../find/working-directory.js";
import { rootError } from "../root.js";
import type { GeneratedStacks } from "../root-stacks.js";
import type { Evaluator, SearchRequest } from "./evaluator.js";
import { anyStackIn, appWritingTo, findApps } from "./find-apps.js";
import { type FoundUnits, findUnits } from "./find-units.js";
import type { FoundUnit } from "./read-units.js";
import { type SearchedApp, withAppStacks } from "./stack-roots.js";

/** The roots that one command follows, named by their paths from its working directory. */
export interface FoundRoots {
  readonly directory: RootsDirectory;
  readonly naming: RootNaming;
  /** The roots that are no Terragrunt units, with one entry for each environment. */
  readonly plainRoots: readonly ConnectedRoot[];
  readonly units: readonly (FoundUnit & ConnectedRoot)[];
  /** The absolute paths of the Terragrunt configurations that have not been evaluated. */
  readonly unread: readonly string[];
  readonly blocks: RootBlocks;
  readonly stacks: GeneratedStacks | undefined;
  /** For each CDK for Terraform app that has not been run, a name that stands for all of its stacks. */
  readonly unknownStacks: readonly string[];
}

/** Where the results of a search go besides its value. */
export interface SearchReport {
  readonly diags: DiagnosticList;
  /** Receives the files that diagnostics refer to. */
  readonly sources: Map<string, Uint8Array>;
}

/**
 * Find the roots of the nearest roots file, or without one those below the working directory. No configuration is loaded.
 * Undefined after errors.
 */
export async function searchRoots(
  request: SearchRequest,
  evaluator: Evaluator,
  { diags, sources }: SearchReport,
): Promise<FoundRoots | undefined> {
  const own = new DiagnosticList();
  const directory = new RootsDirectory(request.base ?? findBaseDirectory(request), own);
  const found = await searchDirectories(directory, request, evaluator, own);
  const nested = found && request.base === undefined && directory.soleRootsFileBelow(found.directories, found.paths);
  if (nested)
    return searchRoots({ ...request, base: path.join(request.directory, nested) }, evaluator, { diags, sources });

  diags.addAll(own.items);
  const search = { request, directory, naming: new RootNaming(directory.path, request.directory), diags, sources };
  const listed = found && (await listRoots(found, evaluator, search));
  for (const [name, text] of directory.sources) sources.set(name, text);
  return listed && connectRoots(listed, search);
}

interface Search extends SearchReport, Pick<FoundRoots, "directory" | "naming"> {
  readonly request: SearchRequest;
}

/** The directory of the roots file that applies in `directory`. A CDK for Terraform app ignores any above it. */
function findBaseDirectory({ directory, selection }: SearchRequest): string {
  if (existsSync(path.join(directory, "cdktf.json"))) return directory;
  return findRootsFile(directory) ?? (selection && appWritingTo(directory)) ?? directory;
}

interface FoundDirectories extends Omit<SearchResult, "roots">, Pick<FoundRoots, "stacks" | "unknownStacks"> {}

/** Find the directories of the roots, after running apps and generating stacks. */
async function searchDirectories(
  directory: RootsDirectory,
  request: SearchRequest,
  evaluator: Evaluator,
  diags: DiagnosticList,
): Promise<FoundDirectories | undefined> {
  if (diags.hasErrors) return undefined;
  const existing = directory.list(diags);
  const apps: SearchedApp[] = [];
  for (const app of diags.hasErrors ? [] : await findApps(existing, directory, request, evaluator))
    apps.push({ ...app, result: app.isNeeded ? await evaluator.runApp(app.directory, diags) : undefined });
  if (diags.hasErrors) return undefined;
  const listed = apps.some(({ isNeeded }) => isNeeded) ? directory.list(diags) : existing;
  const { directories, stacks } = await evaluator.generate(directory, listed, diags);
  if (diags.hasErrors) return undefined;
  const found = directory.search(directories, diags);
  if (diags.hasErrors) return undefined;
  const unknownStacks = apps.flatMap((app) => (app.isNeeded ? [] : anyStackIn(app.stacksDirectory, request.directory)));
  return { directories, stacks, unknownStacks, ...withAppStacks(found, apps, directory) };
}

interface ListedRoots extends FoundDirectories, SearchResult, Omit<FoundUnits, "plain"> {
  /** The plain roots that are opened, with one entry for each environment. */
  readonly plainRoots: readonly DeclaredRoot[];
}

/** Evaluate the units, and expand the other directories into their environments. */
async function listRoots(
  found: FoundDirectories,
  evaluator: Evaluator,
  { request, directory, naming, diags }: Search,
): Promise<ListedRoots | undefined> {
  const { only } = request;
  const isOpened = (name: string): boolean => only === undefined || pathRefersToRoot(name, naming.inFile(only));
  const names = found.paths.filter(isOpened);
  const { plain, units, unread } = await findUnits({ ...found, names }, directory, request, evaluator, diags);
  if (diags.hasErrors) return undefined;

  const stages = [...(request.stages ?? []), ...environmentsNamedBy(only === undefined ? [] : [only])];
  const plainRoots = directory.expand(plain, diags, stages);
  const unopened = [
    ...found.paths.filter((name) => !isOpened(name)),
    ...unread.map((file) => directory.nameOf(path.dirname(file))),
  ];
  const roots = [...plainRoots, ...directory.expand(unopened, new DiagnosticList(), stages), ...units];
  const paths = [...plain, ...unopened, ...units.map(({ name }) => name)];
  return diags.hasErrors ? undefined : { ...found, units, unread, plainRoots, roots, paths };
}

/** Resolve the names by which the roots file and Terramate's files refer to roots. */
function connectRoots(
  listed: ListedRoots,
  { request, directory, naming, diags, sources }: Search,
): FoundRoots | undefined {
  const { only } = request;
  const connections = new RootConnections(directory, listed, naming);
  for (const [name, text] of connections.sources) sources.set(name, text);
  const blocks = only === undefined ? connections.checkedBlocks(diags) : connections.uncheckedBlocks();
  if (only === undefined) {
    const names = [...listed.roots.map(({ name }) => naming.shown(name)), ...blocks.removals.map(({ from }) => from)];
    if (names.every(isOutside)) reportNoRoots(naming, listed.directories, diags);
  }
  if (diags.hasErrors) return undefined;

  const plainRoots = listed.plainRoots
    .filter(({ name }) => only === undefined || pathRefersToRoot(only, naming.shown(name)))
    .map((root) => connections.connect(root, diags));
  const units = listed.units.map((unit) => ({ ...unit, ...connections.connect(unit, diags) }));
  const { stacks, unknownStacks, unread } = listed;
  return diags.hasErrors ? undefined : { directory, naming, plainRoots, units, unread, blocks, stacks, unknownStacks };
}

function reportNoRoots(naming: RootNaming, directories: ListedRoots["directories"], diags: DiagnosticSink): void {
  const file = path.join(naming.shown("."), rootsFileName);
  const detail =
    naming.base === naming.directory
      ? `No directory here or below is a root module. Change to the directory above your roots, or list them in ${rootsFileName}.`
      : `None of the roots of ${file} is here or below. Change to a directory with roots. If this one is a root, give it a root block in that file, and check that it is not excluded.`;
  const hasStacks = directories.some(({ entries }) => entries.some(isStacksFile));
  const note = hasStacks ? ` Terraform Stacks are roots only once ${rootsFileName} gives them a backend.` : "";
  diags.add({ ...rootError("No root modules found", detail + note), extra: { kind: "noRoots" } });
}
