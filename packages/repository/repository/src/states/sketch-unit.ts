import path from "node:path";
import { type ConfigFiles, nodeConfigFiles } from "@landform/config";
import { dynamicUnknown, type Value } from "@landform/cty";
import { type Diagnostic, DiagnosticList, fileProblem } from "@landform/diagnostics";
import type { Project } from "@landform/project";
import { type UnitDraft, unknownVariable } from "@landform/terragrunt";
import { type ModuleFetcher, type RootSource, sharedVariableNames, type UnitDefinition } from "../root-source.js";
import { type DraftedRun, draftedRunOf } from "../units/drafted-run.js";
import { type FileContent, unitFiles } from "../units/unit-files.js";
import { variablesForPlan } from "../units/unit-variables.js";
import { loadUninitializedRoot, type RootSketch } from "./sketch-root.js";
import { stateOfRemoteState } from "./unit-outline.js";

/**
 * Load a unit's module as it would be in the working copy, without writing that copy. Remote sources are fetched only
 * if `remote` is given. Undefined if the unit's source cannot be evaluated.
 */
export async function sketchUnit(
  root: RootSource,
  unit: UnitDefinition,
  remote?: ModuleFetcher,
): Promise<RootSketch | undefined> {
  const run = await draftedRunOf(unit, remote);
  if (run === undefined) return undefined;
  const { draft, source, env, workspace, variables } = run;
  const { files, gaps } = virtualWorkingCopy(run);
  const sketch = await loadUninitializedRoot(
    {
      ...root,
      options: { ...root.options, directory: source.workingDirectory, env, workspace, variables, files },
      backendConfig: [...(draft.remoteState?.whole?.overrides ?? []), ...run.backendConfig],
    },
    remote,
  );
  const { project } = sketch;
  const shared = await sharedVariableNames(unit.given);
  return {
    project: { ...project, lookup: unit.sources?.(project.lookup) ?? project.lookup },
    inputs: await variablesForPlan(draftedInputs(draft, project), project, variables, shared),
    location: locationOfUnit(run, sketch),
    hasBackend: false,
    hasErrors: sketch.hasErrors,
    isPartial: gaps.length > 0 || draft.generatesUnknownFiles || sketch.isPartial === true,
    gaps: gaps.length > 0 ? gaps : sketch.gaps,
  };
}

/** A unit's inputs, in which each variable is unknown whose value the draft cannot pass on. */
export function draftedInputs({ inputs, hasUnknownInputs }: UnitDraft, project: Project): ReadonlyMap<string, Value> {
  const unlisted = hasUnknownInputs ? [...project.root.module.variables.keys()] : [];
  return new Map([
    ...[...unlisted, unknownVariable].map((name) => [name, dynamicUnknown] as const),
    // Null inputs are passed in a file that only the real working copy has, so the variable's default is not used.
    ...[...inputs].map(([name, value]) => [name, value.kind === "null" ? dynamicUnknown : value] as const),
  ]);
}

function locationOfUnit(run: DraftedRun, { project, location }: Omit<RootSketch, "inputs">): RootSketch["location"] {
  const { remoteState, generatesUnknownFiles } = run.draft;
  const { backend, cloud } = project.root.module;
  const hasBlock = backend !== undefined || cloud !== undefined;
  if (remoteState) return remoteState.whole && hasBlock ? location : stateOfRemoteState(run);
  // The state is the default one only if no missing file could have a backend block.
  return hasBlock || (run.packageDirectory !== undefined && !generatesUnknownFiles) ? location : undefined;
}

function virtualWorkingCopy({ draft, source, packageDirectory }: DraftedRun) {
  try {
    const copied = { directory: draft.directory, source };
    const { all } = unitFiles(copied, draft, { packageDirectory, keepsNullInputs: false }, new DiagnosticList());
    const placeholder = draft.generated.some(({ text }) => text.includes(unknownVariable))
      ? [[path.join(source.workingDirectory, `${unknownVariable}.tf`), placeholderDeclaration] as const]
      : [];
    const gaps = packageDirectory === undefined ? [unfetchedSourceWarning] : [];
    return { files: virtualFiles(new Map([...all, ...placeholder])), gaps };
  } catch (error) {
    const detail = `The unit's source cannot be read (${fileProblem(error)}), so any terraform_remote_state in it is not known. Correct the source.`;
    const warning = { ...unfetchedSourceWarning, detail, ...(source.range && { subject: source.range }) };
    return { files: virtualFiles(new Map()), gaps: [warning] };
  }
}

const placeholderDeclaration: FileContent = { text: `variable "${unknownVariable}" {}\n` };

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
