import path from "node:path";
import { DiagnosticList, type DiagnosticSink, once } from "@landform/diagnostics";
import type { UnitDefinition } from "@landform/repository/picture";
import type { FoundRoots, FoundUnit } from "@landform/repository/search";
import { draftUnits, filesReadFor } from "@landform/repository/search/units";
import { unitOptions } from "@landform/repository/units";
import { relativePath } from "@landform/terragrunt";
import type { Root, RootSet } from "../root.js";
import { createSharedDownloads } from "../root-downloads.js";
import type { RootUnit } from "../root-unit.js";
import type { TreeOptions } from "./tree-options.js";
import { unitCommands } from "./unit-commands.js";
import { UnitOutputs } from "./unit-outputs.js";
import { fetchedPackage } from "./unit-packages.js";
import { unitPreparerForWatch } from "./unit-rounds.js";
import { UnitRunner } from "./unit-runner.js";
import { unitSteps } from "./unit-steps.js";
import type { UnitTree } from "./unit-tree.js";

export interface UnitRoots extends Pick<RootSet, "unevaluated"> {
  readonly units: readonly Root[];
}

/** Create what the units of a command in `directory` share. */
export function createUnitTree(options: TreeOptions, directory: string): UnitTree {
  const start = path.resolve(directory);
  const nameOf = (file: string): string => relativePath(start, path.dirname(file));
  const chdir = relativePath(options.launchDirectory ?? start, start);
  const runner = new UnitRunner({
    ...options,
    downloads: options.sharedSources ?? createSharedDownloads(start),
    targetOf: (file) => ({ chdir, root: nameOf(file) }),
  });
  return { runner, outputs: new UnitOutputs(runner), nameOf, variables: options.variables };
}

/** Turn the units that a search has found into roots that can be run. */
export function unitRoots(found: FoundRoots, tree: UnitTree): UnitRoots {
  const { dialect, env } = tree.runner.options;
  const units = found.units.map((each): Root => {
    const { name, modules, settings, problems } = each;
    const own = path.dirname(each.file);
    const directory = each.unit?.source.workingDirectory ?? own;
    const options = { dialect, directory, lockDirectory: own, env, workspace: "default" };
    return { name, options, modules, settings, problems, unit: createRootUnit(each, tree) };
  });
  if (found.unread.length === 0) return { units };
  const { directory, naming } = found;
  const draft = () =>
    draftUnits(found.unread, tree.runner.reader, {
      ...sourceAccess(tree),
      scanner: directory.scanner,
      nameOf: (each) => relativePath(naming.directory, each),
      readsOf: () => undefined,
    });
  return { units, unevaluated: { names: found.unread.map(tree.nameOf), draft: once(draft) } };
}

function sourceAccess({ runner, variables }: UnitTree): Required<Pick<UnitDefinition, "given" | "fetchedSource">> {
  return {
    given: { env: runner.options.env, variables },
    fetchedSource: async (source, remote) => fetchedPackage(source) ?? (remote && runner.fetchSource(source, remote)),
  };
}

function createRootUnit(found: FoundUnit, tree: UnitTree): RootUnit {
  const { file, unit, outline, diagnostics, paths, generatedBy, isExcluded } = found;
  const { source } = outline;
  const common = {
    ...unitCommands(file, tree.runner, tree.outputs),
    described: unit,
    readStored: () => tree.outputs.stored(file),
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
    generatedBy,
    draft: once(() => tree.runner.reader.draft(file)),
    ...sourceAccess(tree),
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
    beforeOutputs: () => Promise.resolve(undefined),
    startPlan: (_root, _step, diags) => fail(diags),
    isOutdated: () => Promise.resolve(false),
    apply: (_planned, _applied, _run, _apply, diags) => fail(diags),
  };
}
