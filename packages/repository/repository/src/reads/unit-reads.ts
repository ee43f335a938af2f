import path from "node:path";
import { stringsIn, withExtraFiles } from "@landform/analysis";
import { isAutoVariablesFile, nodeConfigFiles } from "@landform/config";
import { isWhollyKnown } from "@landform/cty";
import type { Project, VariableOption } from "@landform/project";
import type { UnitDraft } from "@landform/terragrunt";
import { disk } from "../file-reader.js";
import type { RootSource, UnitDefinition } from "../root-source.js";
import { draftedInputs } from "../states/sketch-unit.js";
import { draftedRunOf } from "../units/drafted-run.js";
import { extraFilesOf } from "../units/extra-files.js";
import { localModuleOf } from "../units/unit-file.js";
import type { Reads } from "./reads.js";

/** How to load a root's configuration in order to search it. */
export interface ModuleRun {
  readonly options: RootSource["options"];
  /** The directories against which the module's relative paths are resolved. */
  readonly directories: readonly string[];
  /** The variables whose values are not known before planning. */
  readonly unknownInputs?: (project: Project) => readonly string[];
}

/**
 * Add the paths in a unit's files, inputs and hooks. Returns how to load its module in place, with the files that the unit
 * adds to it. For a remote source, that is only those files.
 */
export async function addUnitReads(
  root: RootSource,
  unit: UnitDefinition,
  reads: Reads,
): Promise<ModuleRun | undefined> {
  const run = await draftedRunOf(unit);
  const draft = run?.draft ?? (await unit.draft());
  for (const file of [...draft.filesRead, ...draft.namedFiles]) reads.paths.add(file);
  reads.doubt = doubtOf(draft);
  if (draft.isIncomplete) reads.markIncomplete("its source or an include cannot be evaluated");
  if (run === undefined) return undefined;

  const { package: source, workingDirectory } = run.source;
  const module = localModuleOf(run.source) ?? draft.directory;
  reads.modules.add(module);
  // A path inside the working copy names a file of the source or of the unit.
  const directories = [...new Set([workingDirectory, module])];
  const passed = [...[...draft.inputs.values()].flatMap(stringsIn), ...draft.hookWords];
  for (const text of [...passed, ...draft.generated.map(({ text }) => text)]) reads.addMention(text, directories);
  // A `git::file://` source may be the repository that has changed, with a branch as its `ref`.
  const repository = source.kind === "remote" ? /^git::file:\/\/([^?]*)/.exec(source.address)?.[1] : undefined;
  if (repository !== undefined) reads.addMention(`${repository}/*`, directories);

  const added = extraFilesOf(draft, module, { files: disk, encode: (text) => Buffer.from(text) });
  const automatic = added
    .filter(({ name }) => /^terraform\.tfvars(?:\.json)?$/.test(name) || isAutoVariablesFile(name))
    .map(({ name, content }): VariableOption => ({ kind: "file", path: path.join(module, name), content }));
  const files = withExtraFiles(root.options.disk ?? nodeConfigFiles, module, added);
  const variables = [...automatic, ...run.variables];
  return {
    options: { ...root.options, directory: module, env: run.env, workspace: run.workspace, variables, disk: files },
    directories,
    unknownInputs: (project) =>
      [...draftedInputs(draft, project)].flatMap(([name, value]) => (isWhollyKnown(value) ? [] : name)),
  };
}

function doubtOf(draft: UnitDraft): string | undefined {
  if (draft.runsPrograms) return "it calls run_cmd";
  if (draft.readsUnknownPaths) return "it reads a file whose path is not known before planning";
  if (draft.generatesUnknownFiles) return "a file that it generates is not known before planning";
  if (draft.hasUnknownArguments) return "its extra arguments are not known before planning";
  return draft.hasUnknownInputs ? "its inputs are not known before planning" : undefined;
}
