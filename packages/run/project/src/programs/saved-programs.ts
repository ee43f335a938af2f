import {
  type LoadedConfig,
  type LoadedProgram,
  nodeConfigFiles,
  type ProgramRequest,
  programRecordName,
  selectFiles,
} from "@landform/config";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { matchDeclarations, parseRecord } from "@landform/typescript-config";
import type { ProjectOptions } from "../project-options.js";
import { withInlineProgram } from "./lazy-programs.js";
import { ModuleProgram } from "./module-program.js";
import { fileIn, programModules } from "./program-modules.js";
import { bodyOf, digestOf, filesOf, readAll, runFiles } from "./run-files.js";

/** The result of a program as a saved plan has it. Nothing runs. */
export async function readSaved(request: ProgramRequest, options: ProjectOptions): Promise<LoadedProgram> {
  const { directory, programs, files } = request;
  const bytes = await files.read(fileIn(directory, programRecordName));
  const record = bytes && parseRecord(new TextDecoder().decode(bytes));
  if (record === undefined) {
    const detail = `The plan has no usable result of the TypeScript files in "${directory}". Create a new plan with this version of landform.`;
    return { sources: new Map(), diagnostics: [error("Failed to read configuration from plan file", detail)] };
  }
  const names = new Set([...((await files.list(directory)) ?? programs), ...record.declarations.flatMap(filesOf)]);
  const paths = Array.from(names, (name) => fileIn(directory, name));
  const sources = new Map(await readAll(paths, files));
  for (const [name, text] of Object.entries(record.imported ?? {}))
    sources.set(fileIn(directory, name), Buffer.from(text));
  const runtime = new ModuleProgram(request, options, record);
  return { body: bodyOf(record.declarations, directory, sources), runtime, sources, diagnostics: [] };
}

/** Run the programs of a saved plan again, to compare them with it and to get their functions. */
export async function compareWithSaved(saved: LoadedConfig, options: ProjectOptions): Promise<readonly Diagnostic[]> {
  const problems: Diagnostic[] = [];
  for (const { module } of programModules(saved)) {
    if (module.program instanceof ModuleProgram) problems.push(...(await runAgain(module.program, options)));
    if (hasErrors(problems)) break;
  }
  return problems;
}

async function runAgain(program: ModuleProgram, options: ProjectOptions): Promise<readonly Diagnostic[]> {
  const { request, stored } = program;
  const { directory } = request;
  const files = withInlineProgram(options.files ?? nodeConfigFiles, options);
  const { programs } = selectFiles((await files.list(directory)) ?? [], options.dialect);
  if (programs.length === 0) {
    // Without functions to call, the plan's result stands.
    const detail = `The plan calls functions of the TypeScript program in "${directory}", which is not here. Apply it where the program is.`;
    return stored.computed === undefined ? [] : [error("The program of the saved plan is missing", detail)];
  }
  const paths = programs.map((name) => fileIn(directory, name));
  const differs = error(
    "Configuration differs from the saved plan",
    `The program in ${paths.join(", ")} is not what it was when the plan was saved. If it was edited, create a new plan. If it reads the clock, random numbers or the environment, use a variable or a resource for those values.`,
  );
  if (stored.version === 1)
    return digestOf(await readAll(paths, files)) === digestOf(await readAll(paths, request.files)) ? [] : [differs];
  const { run, diagnostics, sources } = await runFiles({ ...request, programs, files }, program.options);
  if (run === undefined || diagnostics.length > 0) return diagnostics;
  const hasSameFunctions = stored.computed === undefined || stored.computed.sources === digestOf(sources);
  const ids = matchDeclarations(stored.declarations, run.value.declarations);
  if (!hasSameFunctions || ids === undefined) return [differs];
  program.attach(run, sources, ids);
  return [];
}

function error(summary: string, detail: string): Diagnostic {
  return { severity: "error", summary, detail };
}
