import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { isConfigurationFile } from "@landform/analysis";
import { Limiter } from "@landform/dag";
import { type Diagnostic, DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import type { VariableOption } from "@landform/project";
import type { ModuleScanner } from "@landform/repository/roots";
import { localModuleOf, unitOptions } from "@landform/repository/units";
import { ancestorsOf } from "@landform/system";
import { relativePath, type Unit, type UnitOutline } from "@landform/terragrunt";
import { defaultRootParallelism, type ModuleFetcher, type Root, rootError } from "../root.js";
import { createSharedDownloads } from "../root-downloads.js";
import type { GeneratedStacks } from "../root-stacks.js";
import type { RootUnit } from "../root-unit.js";
import { externalUnits, filesReadFor } from "./external-units.js";
import { sourcesOfGeneratedFiles } from "./find-stacks.js";
import type { RunnerOptions } from "./runner-options.js";
import { loadUnitWithoutWorkingCopy } from "./sketch-unit.js";
import { unitCommands } from "./unit-commands.js";
import { UnitOutputs } from "./unit-outputs.js";
import { unitPreparerForWatch } from "./unit-rounds.js";
import { UnitRunner } from "./unit-runner.js";
import { unitSteps } from "./unit-steps.js";
import type { UnitTree } from "./unit-tree.js";

export interface UnitRoots {
  readonly roots: readonly Root[];
  /** The absolute paths of the modules that units use as sources. They are not run as roots. */
  readonly modules: ReadonlySet<string>;
  /** The configurations that have not been evaluated, because no wanted unit depends on them. */
  readonly unread: readonly string[];
}

interface UnitFiles {
  /** The absolute paths of all Terragrunt configurations. */
  readonly files: readonly string[];
  /** If set, only these and their dependencies become roots. */
  readonly wantedFiles: readonly string[] | undefined;
  readonly stacks: GeneratedStacks | undefined;
}

export interface TreeOptions extends RunnerOptions {
  readonly variables: readonly VariableOption[];
}

/**
 * Turn the Terragrunt configurations `files`, which are below `base`, into roots. A file that another one includes is
 * not a unit.
 */
export async function unitRoots(
  base: string,
  { files, wantedFiles, stacks }: UnitFiles,
  options: TreeOptions,
  scanner: ModuleScanner,
  diags: DiagnosticSink,
): Promise<UnitRoots> {
  const runner = new UnitRunner({
    ...options,
    downloads: options.sharedSources ?? createSharedDownloads(options.startDirectory ?? base),
  });
  const nameOf = (file: string): string => relativePath(options.startDirectory ?? base, path.dirname(file));
  const tree: UnitTree = { runner, outputs: new UnitOutputs(runner), nameOf, variables: options.variables };
  const { read, unread } = await readUnits(files, wantedFiles ?? files, runner);
  const search = { base, filters: options.filters ?? [], reader: runner.reader };
  const external = await externalUnits(read, search, (file) => readUnit(file, runner));
  const usable = [...read, ...external].filter(
    ({ file, unit }) => unit === undefined || hasModule(unit, nameOf(file), diags),
  );
  const units = [...usable, ...failedStacks(stacks, runner)];
  const names = new Map(units.map(({ file }) => [file, nameOf(file)]));
  const excluded = excludedFiles(units.flatMap(({ unit }) => unit ?? []));
  const roots = units.map((found): Root => {
    const { file, outline } = found;
    const dependsOn = [...new Set(outline.dependencies.flatMap((each) => names.get(each.file) ?? []))];
    const modules = [path.dirname(file), ...localModules(outline, scanner)];
    const unit = createRootUnit(found, excluded.has(file), tree);
    const generatedBy = ancestorsOf(unit.directory)
      .flatMap((each) => stacks?.components.get(each)?.block ?? [])
      .reverse();
    return {
      name: nameOf(file),
      options: {
        dialect: options.dialect,
        directory: found.unit?.source.workingDirectory ?? path.dirname(file),
        lockDirectory: path.dirname(file),
        env: options.env,
        workspace: "default",
      },
      modules,
      settings: { variableFiles: [], inputs: [], dependsOn },
      unit: {
        ...unit,
        generatedBy,
        paths: [...unit.paths, ...sourcesOfGeneratedFiles([...unit.paths, ...modules], stacks)],
      },
    };
  });
  return { roots, modules: new Set(roots.flatMap(({ modules }) => modules)), unread };
}

/** Evaluate the `wanted` units, and those of `files` that they depend on, directly or not. */
async function readUnits(files: readonly string[], wanted: readonly string[], runner: UnitRunner) {
  const limiter = new Limiter(defaultRootParallelism);
  const unread = new Set(files);
  const included = new Set<string>();
  const read: FoundUnit[] = [];
  let next = wanted;
  while (next.length > 0) {
    const includes = await Promise.all(next.map((file) => limiter.run(() => runner.reader.includedBy(file))));
    for (const file of includes.flat()) included.add(file);
    for (const file of [...next, ...included]) unread.delete(file);
    const units = await Promise.all(
      next.filter((file) => !included.has(file)).map((file) => limiter.run(() => readUnit(file, runner))),
    );
    read.push(...units);
    const dependencies = units.flatMap(({ outline }) => outline.dependencies.map(({ file }) => file));
    next = [...new Set(dependencies)].filter((file) => unread.has(file));
  }
  return { read, unread: [...unread] };
}

interface FoundUnit {
  readonly file: string;
  /** The evaluated unit. Undefined if its configuration could be read only in part, as `outline`. */
  readonly unit: Unit | undefined;
  readonly outline: UnitOutline;
  readonly diagnostics: readonly Diagnostic[];
}

/** For `graph`, which needs only the dependencies, `run_cmd` is called only where a dependency's path needs it. */
async function readUnit(file: string, { reader, options }: UnitRunner): Promise<FoundUnit> {
  const isOffline = options.command === "graph";
  const { value: unit, diagnostics } = await reader.read(file, { isOffline });
  if (unit !== undefined) return { file, unit, outline: unit, diagnostics: missingDependencies(unit) };
  const { value: outline, diagnostics: gaps } = await reader.outline(file);
  return { file, unit, outline, diagnostics: isOffline ? [...gaps, ...missingDependencies(outline)] : diagnostics };
}

/**
 * Represent each block that could not be generated as a unit with errors, so that it stops only the commands that
 * select it.
 */
function failedStacks(stacks: GeneratedStacks | undefined, { reader }: UnitRunner): readonly FoundUnit[] {
  if (stacks === undefined || stacks.failures.size === 0) return [];
  for (const [file, text] of stacks.sources) reader.sources.set(file, text);
  return [...stacks.failures].map(([directory, { diagnostics, madeFrom }]) => ({
    file: path.join(directory, "terragrunt.hcl"),
    unit: undefined,
    outline: { dependencies: [], filesRead: madeFrom, source: undefined },
    diagnostics,
  }));
}

function createRootUnit(
  { file, unit, outline, diagnostics }: FoundUnit,
  isExcluded: boolean,
  tree: UnitTree,
): RootUnit {
  const { source, filesRead, dependencies } = outline;
  // A change that deletes or renames a dependency breaks this unit, and so has to select it.
  const paths = [...filesRead, ...dependencies.map((each) => each.file).filter((each) => !existsSync(each))];
  const common = {
    ...unitCommands(file, tree.runner, tree.outputs),
    described: unit,
    rounds: () => unitPreparerForWatch(file, tree.runner.options, tree.variables, tree),
    directory: path.dirname(file),
    source,
    paths,
    reading: () => filesReadFor({ file, outline }),
    planFile:
      unit?.settings && unitOptions(unit, unit.settings, tree.runner.options.command, new DiagnosticList()).planFile,
    isExcluded,
    unprepared: diagnostics,
    sources: tree.runner.sources.bind(tree.runner),
    ...(source && {
      sketch: (root: Root, remote?: ModuleFetcher) =>
        loadUnitWithoutWorkingCopy(root, { directory: path.dirname(file), source, unit }, tree, remote),
      fetchSource: () => tree.runner.fetchSource(source),
    }),
  };
  if (unit !== undefined && diagnostics.length === 0) return { ...common, ...unitSteps(unit, tree) };
  const fail = (diags: DiagnosticSink): Promise<undefined> => {
    for (const diagnostic of diagnostics) diags.add(diagnostic);
    return Promise.resolve(undefined);
  };
  const failed = () => Promise.resolve({ value: undefined, diagnostics });
  return {
    ...common,
    render: failed,
    bootstrap: failed,
    prepare: (root) => Promise.resolve(root),
    copy: fail,
    initialize: (_, diags) => fail(diags).then(() => common.sources()),
    around: (_root, _work, diags) => fail(diags),
    startPlan: (_root, _step, diags) => fail(diags),
    isOutdated: () => Promise.resolve(false),
    apply: (_planned, _applied, _run, _apply, diags) => fail(diags),
  };
}

/** Like Terragrunt, a run of many units skips one that has neither a source nor configuration files. */
function hasModule({ source, directory, settings }: Unit, name: string, diags: DiagnosticSink): boolean {
  if (source.text !== undefined || readdirSync(directory).some(isConfigurationFile)) return true;
  const detail = `${name} has no source and no configuration files, so it is no unit. To run its generated files, set source = ".".`;
  if (settings?.generated.length !== 0) diags.add({ severity: "warning", summary: "Directory is skipped", detail });
  return false;
}

export function missingDependencies({ dependencies }: UnitOutline): readonly Diagnostic[] {
  return dependencies
    .filter(({ file }) => !existsSync(file))
    .map(({ file, range }) => rootError("Dependency not found", `There is no ${file}. Correct the path.`, range));
}

/** The files of the units that `skip` or `exclude` leaves out, and of their dependencies with `exclude_dependencies`. */
function excludedFiles(units: readonly Unit[]): ReadonlySet<string> {
  const byFile = new Map(units.map((unit) => [unit.file, unit]));
  const withDependencies = new Set(
    units.filter(({ exclusion }) => exclusion?.withDependencies).map(({ file }) => file),
  );
  for (const file of withDependencies)
    for (const each of byFile.get(file)?.dependencies ?? []) withDependencies.add(each.file);
  return new Set([...withDependencies, ...units.filter(({ exclusion }) => exclusion).map(({ file }) => file)]);
}

function localModules({ source }: UnitOutline, scanner: ModuleScanner): readonly string[] {
  const module = localModuleOf(source);
  return module === undefined ? [] : [module, ...scanner.modulesOf(module)];
}
