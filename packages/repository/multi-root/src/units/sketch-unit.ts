import path from "node:path";
import { type ConfigFiles, nodeConfigFiles } from "@landform/config";
import { dynamicUnknown } from "@landform/cty";
import { type Diagnostic, DiagnosticList, fileProblem } from "@landform/diagnostics";
import { currentWorkspace } from "@landform/project";
import { unitEnvironment, unitOptions } from "@landform/repository/units";
import type { Unit, UnitSettings } from "@landform/terragrunt";
import { sharedVariableNames } from "../link/load-root.js";
import { loadUninitializedRoot } from "../link/sketch-root.js";
import type { ModuleFetcher, Root } from "../root.js";
import type { UnitSketch } from "../root-unit.js";
import { type FileContent, unitFiles } from "./unit-files.js";
import { fetchedPackage } from "./unit-packages.js";
import type { UnitTree } from "./unit-tree.js";
import { variablesForPlan } from "./unit-variables.js";

/**
 * The parts of a unit that are known without calling `run_cmd`. `unit` is undefined if the rest cannot be evaluated.
 */
type KnownParts = Pick<Unit, "directory" | "source"> & { readonly unit: Unit | undefined };

/**
 * Load a unit's module as it would be in the working copy, without writing that copy. Remote sources are fetched only
 * if `remote` is given.
 */
export async function loadUnitWithoutWorkingCopy(
  root: Root,
  known: KnownParts,
  tree: UnitTree,
  remote?: ModuleFetcher,
): Promise<UnitSketch> {
  const { unit, source } = known;
  const settings = unit?.settings;
  const present = source.package.kind === "local" ? source.package.directory : fetchedPackage(source);
  const packageDirectory = present ?? (remote && (await tree.runner.fetchSource(source, remote)));
  const { files, gaps } = virtualWorkingCopy(known, settings, packageDirectory);
  const extra = (command: string) => unit && settings && unitOptions(unit, settings, command, new DiagnosticList());
  const given = tree.runner.options.env;
  const env = unit ? unitEnvironment(unit, settings ?? { extraArguments: [] }, "plan", given) : given;
  const variables = [...(extra("plan")?.variables ?? []), ...tree.variables];
  const workspace = await currentWorkspace(env, source.workingDirectory);
  const sketch = await loadUninitializedRoot(
    {
      ...root,
      options: { ...root.options, directory: source.workingDirectory, env, workspace, variables, files },
      backendConfig: [...(settings?.backend?.overrides ?? []), ...(extra("init")?.backendConfig ?? [])],
    },
    remote,
  );
  const { project } = sketch;
  const inputs =
    unit?.inputs ?? new Map([...project.root.module.variables.keys()].map((name) => [name, dynamicUnknown]));
  // Null inputs are passed in a file that only the real working copy has. Make them unknown here, so that the
  // variable's default is not used.
  const usable = new Map([...inputs].map(([name, value]) => [name, value.kind === "null" ? dynamicUnknown : value]));
  return {
    project: { ...project, lookup: tree.runner.sources(project.lookup) },
    inputs: await variablesForPlan(usable, project, variables, await sharedVariableNames(tree)),
    location: settings && sketch.location,
    isPartial: gaps.length > 0 || sketch.isPartial,
    gaps: gaps.length > 0 ? gaps : sketch.gaps,
  };
}

function virtualWorkingCopy(known: KnownParts, settings: UnitSettings | undefined, directory: string | undefined) {
  const { source } = known;
  const rules = settings ?? { generated: [], includeInCopy: [], excludeFromCopy: [] };
  try {
    const { all } = unitFiles(
      known,
      rules,
      { packageDirectory: directory, keepsNullInputs: false },
      new DiagnosticList(),
    );
    return { files: virtualFiles(all), gaps: directory === undefined ? [unfetchedSourceWarning] : [] };
  } catch (error) {
    const detail = `The unit's source cannot be read (${fileProblem(error)}), so any terraform_remote_state in it is not known. Correct the source.`;
    const warning = { ...unfetchedSourceWarning, detail, ...(source.range && { subject: source.range }) };
    return { files: virtualFiles(new Map()), gaps: [warning] };
  }
}

const unfetchedSourceWarning: Diagnostic = {
  severity: "warning",
  summary: "Modules are not searched",
  detail:
    "The unit's source has not been fetched, so any terraform_remote_state in it is not known. Run init -all to include it.",
};

/** A view of the working copy's files in memory. Other directories, such as installed modules, are read from disk. */
function virtualFiles(all: ReadonlyMap<string, FileContent>): ConfigFiles {
  return {
    async list(directory) {
      const wanted = path.resolve(directory);
      const names = [...all.keys()].filter((file) => path.dirname(file) === wanted).map((file) => path.basename(file));
      return names.length > 0 ? names : nodeConfigFiles.list(directory);
    },
    async read(file) {
      const content = all.get(path.resolve(file)) ?? { from: file };
      return "text" in content ? Buffer.from(content.text) : nodeConfigFiles.read(content.from);
    },
  };
}
