import path from "node:path";
import { compareStrings } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type DiagnosticSink, type WithDiagnostics } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { sourceLookup } from "@landform/hcl";
import { type CliConfig, loadCliConfig } from "@landform/installer";
import {
  coversRoot,
  expandRoots,
  findRoots,
  ModuleScanner,
  pathOf,
  placeOf,
  type RootInstance,
  RootNames,
  type RootRemoval,
  readRootsFile,
  resolveMoves,
  resolveRenames,
  rootsFileName,
  terramateOrder,
  unsharedInputs,
} from "@landform/repository";
import { type Environment, withSlashes } from "@landform/system";
import { rootsOfApp } from "./cdktf/stack-roots.js";
import { synthesize } from "./cdktf/synthesize.js";
import { chooseDialects } from "./find/choose-dialects.js";
import { type Root, type RootSet, type RootsPast, rootError } from "./root.js";
import type { RootsOptions } from "./roots-options.js";
import { directoriesWithStacks, type SearchedDirectories } from "./units/find-stacks.js";
import { findUnits, runnerOptions } from "./units/find-units.js";

/** Find the roots below a directory, without loading their configurations. The set is empty after errors. */
export function openRoots(options: RootsOptions): Promise<WithDiagnostics<RootSet>> {
  return openSome(options, undefined);
}

/** With `only`, the set has just that root or the instances of that directory, and no other unit is evaluated. */
export async function openSome(options: RootsOptions, only: string | undefined): Promise<WithDiagnostics<RootSet>> {
  const isWanted = (name: string): boolean => only === undefined || coversRoot(only, name);
  const { directory, env, variables } = options;
  const diags = new DiagnosticList();
  const file = readRootsFile(directory, diags);
  const sources = new Map(file.sources);
  const scanner = new ModuleScanner();
  const base = path.resolve(directory);
  const app = diags.hasErrors ? undefined : await synthesize(base, env, options.units, diags);
  const { directories, stacks }: SearchedDirectories = diags.hasErrors
    ? { directories: [] }
    : await directoriesWithStacks(base, file, () => runnerOptions(options), diags);
  const { paths: searched, doubts } = diags.hasErrors
    ? { paths: [], doubts: undefined }
    : findRoots(base, directories, file, scanner, diags);
  const found = app && !diags.hasErrors ? rootsOfApp(app, searched, base, file, scanner) : searched;
  const isOpened = (name: string): boolean => only === undefined || coversRoot(name, only);
  const { plain, units } = await findUnits({ names: found.filter(isOpened), stacks }, file, options, scanner, diags);
  const others = found.filter((name) => !isOpened(name));
  const paths = [...plain, ...others, ...units.map(({ name }) => name)];
  const instances = diags.hasErrors
    ? []
    : [...expandRoots(directory, plain, file, diags), ...expandRoots(directory, others, file, new DiagnosticList())];
  const names = new RootNames([...instances, ...units], paths);
  if (!diags.hasErrors && only === undefined) {
    checkRoots(instances.length + units.length + file.removals.length, env, diags);
    names.checkLabels(file.blocks, diags);
  }
  const hasMoves = !diags.hasErrors && only === undefined;
  const moves = hasMoves ? resolveMoves(file, [...instances, ...units], diags) : [];
  const formerNames = hasMoves ? resolveRenames(file, [...instances, ...units], diags) : [];
  const order = terramateOrder(directory, directories, new Set(paths), sources);
  const ordered = <Each extends RootInstance & Pick<Root, "problems">>(root: Each): Each => {
    const stack = order.get(pathOf(root));
    const settings = names.resolve(root, app?.stacks.get(pathOf(root)) ?? stack?.after ?? [], diags);
    const problems = [doubts?.get(pathOf(root)) ?? [], stillPresent(root.name, file.removals)].flat();
    // Any file of an app's directory may have gone into its stacks.
    if (app?.stacks.has(pathOf(root)))
      return { ...root, settings: { ...settings, filesRead: [...(settings.filesRead ?? []), base] }, problems };
    if (stack === undefined) return { ...root, settings, problems };
    const filesRead = [...(settings.filesRead ?? []), ...stack.watched];
    return {
      ...root,
      settings: { ...settings, filesRead, wants: names.inDirectories(stack.wants, root) },
      problems: [...problems, ...stack.problems, ...unsharedInputs(stack.inputs, root.settings)],
    };
  };
  const resolved = diags.hasErrors ? [] : instances.filter(({ name }) => isWanted(name)).map(ordered);
  const opened = diags.hasErrors ? [] : await openInstances(resolved, options, scanner, sources, diags);
  const all = diags.hasErrors ? [] : [...opened.map(({ root }) => root), ...units.map(ordered)];
  const roots = new Map(all.sort((a, b) => compareStrings(a.name, b.name)).map((root) => [root.name, root]));
  const chooseAgain = async (root: Root): Promise<Root | undefined> => {
    const dialect = await opened.find((each) => each.root.name === root.name)?.chooseAgain();
    if (dialect === undefined || dialect.version === root.options.dialect.version) return undefined;
    const changed = { ...root, options: { ...root.options, ...options.project(dialect), dialect } };
    roots.set(root.name, changed);
    return changed;
  };
  // A mistake in a block with a pattern is found for each root that it matches.
  const distinct = new Map(
    diags.items.map((each) => [JSON.stringify([each.summary, each.detail, each.subject, each.note]), each]),
  );
  const chdir = withSlashes(path.relative(options.launchDirectory ?? base, base)) || undefined;
  const openCopy: RootsPast["openCopy"] = (copy, name) => {
    const asGraph = { offline: true, units: { ...options.units, command: "graph" } };
    const launchDirectory = options.launchDirectory ?? base;
    return openSome({ ...options, directory: copy, launchDirectory, ...(name === undefined && asGraph) }, name);
  };
  const past = { renames: file.renames, formerNames, removals: file.removals, env, openCopy };
  const value = {
    directory,
    chdir,
    roots,
    moves,
    past,
    variables,
    chooseAgain,
    stacks,
    sources: sourceLookup(sources),
  };
  return { value, diagnostics: [...distinct.values()] };
}

/** A block that has done its work must not destroy a new root of the same name. */
function stillPresent(name: string, removals: readonly RootRemoval[]): readonly Diagnostic[] {
  const detail = `${name} is still a root. Delete it, or delete this block if the name belongs to a new root.`;
  return removals.flatMap(({ from, range }) =>
    coversRoot(from, name) ? rootError("Removed root still exists", detail, range) : [],
  );
}

interface OpenedRoot {
  readonly root: Root;
  readonly chooseAgain: () => Promise<Dialect>;
}

/** Choose the dialect of each root, and build the options of its project. */
async function openInstances(
  instances: readonly (RootInstance & Pick<Root, "problems">)[],
  options: RootsOptions,
  scanner: ModuleScanner,
  sources: Map<string, Uint8Array>,
  diags: DiagnosticList,
): Promise<readonly OpenedRoot[]> {
  const places = await Promise.all(instances.map(async (root) => ({ root, ...(await placeOf(root, options)) })));
  const chosen = await chooseDialects(places, options, sources);
  // An error that all roots have, such as an unknown dialect, is reported once. `graph` also works if the files pin a
  // release that is not supported.
  const isTolerated = options.offline === true && !(options.dialect || options.env.LANDFORM_DIALECT);
  if (!isTolerated && new Set(chosen.map(({ diagnostics }) => diagnostics[0]?.detail)).size === 1)
    diags.addAll(chosen[0]?.diagnostics ?? []);
  const cliConfigs = new Map<string, CliConfig>();
  const roots: OpenedRoot[] = [];
  for (const { place, dialect, diagnostics, warning, chooseAgain } of chosen) {
    const { root, backendConfig, ...own } = place;
    const cliConfig = cliConfigs.get(dialect.name) ?? (await readCliConfig(dialect, options, diags));
    cliConfigs.set(dialect.name, cliConfig);
    if (warning) diags.add({ ...warning, note: `This is about the root ${root.name}.` });
    const opened = {
      ...root,
      options: { ...options.project(dialect), cliConfig, dialect, ...own },
      modules: scanner.modulesOf(path.resolve(place.directory)),
      backendConfig,
      problems: [...(root.problems ?? []), ...diagnostics],
    };
    roots.push({ root: opened, chooseAgain });
  }
  return roots;
}

async function readCliConfig(
  dialect: Dialect,
  { env, directory, launchDirectory }: RootsOptions,
  diags: DiagnosticSink,
) {
  const { value, problems } = await loadCliConfig(env, dialect, launchDirectory ?? directory);
  for (const problem of launchDirectory === undefined ? [...problems.file, ...problems.installation] : [])
    diags.add({ ...problem, severity: "warning" });
  return value;
}

function checkRoots(count: number, env: Environment, diags: DiagnosticSink): void {
  if (count === 0) {
    const detail = `No directory here or below is a root module. Change to the directory above your roots, or list them in ${rootsFileName}.`;
    diags.add(rootError("No root modules found", detail));
  }
  if (path.isAbsolute(env.TF_DATA_DIR ?? "")) {
    const detail =
      "TF_DATA_DIR is absolute, so all roots would share one backend setting. Make it relative or unset it.";
    diags.add(rootError("Shared data directory", detail));
  }
}
