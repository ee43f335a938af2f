import {
  generatedFileName,
  type LoadedProgram,
  type LoadProgram,
  type ProgramRequest,
  parseFile,
  programRecordName,
} from "@landform/config";
import { type Diagnostic, noBytes } from "@landform/diagnostics";
import { isGuard, type Program } from "@landform/typescript-config";
import type { ProjectOptions } from "../project-options.js";
import { knowsBackend } from "./knows-backend.js";
import { ModuleProgram } from "./module-program.js";
import { fileIn } from "./program-modules.js";
import { bodyOf, filesOf, runFiles, type Sources } from "./run-files.js";
import { readSaved } from "./saved-programs.js";

/** Runs each directory's program once, or reads its result if the files are those of a saved plan. */
export function createProgramLoader(options: ProjectOptions): LoadProgram {
  const rootDirectory = options.configDirectory ?? options.directory ?? ".";
  const allowed = new Set<string>();
  const results = new Map<string, Promise<LoadedProgram>>();
  const load = async (request: ProgramRequest): Promise<LoadedProgram> => {
    const { directory } = request;
    const { run, diagnostics, sources, lacksValue, knownVariables = new Set() } = await runFiles(request, options);
    if (run === undefined) return { sources, diagnostics };
    const { declarations } = run.value;
    if (directory === rootDirectory) for (const source of run.value.allowed) allowed.add(source);
    const command = options.partialProgramsFor;
    if (diagnostics.length > 0 && command !== "types" && !(await knowsBackend(run, { sources, lacksValue }, request)))
      return { sources, diagnostics };
    if (diagnostics.length > 0 && command === undefined && !lacksValue)
      return withSettingsOnly(run.value, { directory, sources, diagnostics });
    const imported = importedFiles(run.value, directory, sources);
    const runtime = new ModuleProgram(request, options, { version: 2, declarations, imported });
    runtime.attach(run, sources);
    runtime.knownVariables = knownVariables;
    // The generated files join the sources, and with them saved plans.
    const all = new Map(sources)
      .set(fileIn(directory, generatedFileName), runtime.document ?? noBytes)
      .set(fileIn(directory, programRecordName), runtime.record());
    const warnings = (command ?? options.installer) === undefined ? [] : diagnostics.map(asWarning);
    // Commands that only find the state need no variables, so a missing one stops those that evaluate the configuration.
    return {
      body: bodyOf(declarations, directory, sources),
      runtime,
      sources: all,
      diagnostics: [...warnings, ...runtime.located(run.warnings)],
      deferred: diagnostics,
    };
  };
  return (request) => {
    if (options.savedPrograms === true) return readSaved(request, options);
    if (request.download !== undefined && !allowed.has(request.download.source)) return readSynthesized(request);
    const result = results.get(request.directory) ?? load(request);
    results.set(request.directory, result);
    return result;
  };
}

/** The text of the declarations' files in other directories, which a saved plan would otherwise lack. */
function importedFiles({ declarations }: Program, directory: string, sources: Sources): Record<string, string> {
  const names = [...new Set(declarations.flatMap(filesOf))].filter((name) => name.includes("/"));
  const textOf = (name: string): string => Buffer.from(sources.get(fileIn(directory, name)) ?? noBytes).toString();
  return Object.fromEntries(names.map((name) => [name, textOf(name)]));
}

/** The state can still be read after a failure, which is when people need it. */
function withSettingsOnly(
  { declarations }: Program,
  { directory, sources, diagnostics }: LoadedProgram & { readonly directory: string },
): LoadedProgram {
  const body = bodyOf(
    declarations.filter(({ path }) => path[0] === "terraform" || path[0] === "variable"),
    directory,
    sources,
  );
  return {
    body,
    sources,
    diagnostics: diagnostics.map((problem) => ({ ...problem, extra: { kind: "programFailure" } })),
  };
}

/** A module that may not run is usable if its authors ship the result of `synth`. */
async function readSynthesized({ directory, programs, files, download }: ProgramRequest): Promise<LoadedProgram> {
  const file = fileIn(directory, generatedFileName);
  const bytes = await files.read(file);
  if (bytes !== undefined && !isGuard(bytes)) {
    const { value: body, diagnostics, source } = parseFile(bytes, file);
    return { body, diagnostics, sources: new Map([[file, source]]) };
  }
  const detail = `This module contains ${programs.join(", ")}, which would run with your permissions as soon as it is loaded. If you trust the module, add this to a *.tf.ts file of the root module:\n\n  import { allowTypeScript } from "landform/config";\n  allowTypeScript(${JSON.stringify(download?.source)});`;
  return failure("TypeScript in a downloaded module", detail, download?.range);
}

function asWarning(problem: Diagnostic): Diagnostic {
  const note = "Providers and modules that the program declares after this line are left out.";
  return { ...problem, severity: "warning", summary: "The program was not run to its end", note };
}

function failure(summary: string, detail: string, subject?: Diagnostic["subject"]): LoadedProgram {
  return { sources: new Map(), diagnostics: [{ severity: "error", summary, detail, ...(subject && { subject }) }] };
}
