import type { AnalyzedModule, Environment, SourceFile } from "@landform/analysis";
import { plainEnvironment } from "@landform/analysis";
import { relativePath } from "../baseline/baseline-file.js";
import { extraFileAt, extraSources } from "./extra-files.js";
import type { LintContext } from "./lint-context.js";

/** A module as the root of one environment. */
export interface Run {
  readonly environment: Environment;
  readonly module: AnalyzedModule;
}

/** There is at least one. A module of which nothing is known runs without values. */
export function runsOf(module: AnalyzedModule, { environments = [], modules }: LintContext): readonly Run[] {
  const own = environments.filter(({ moduleDirectory }) => moduleDirectory === module.directory);
  if (own.length === 0) return [runWithoutValues(module)];
  return own.map((environment) => ({ environment, module: modules?.get(environment) ?? module }));
}

export function runWithoutValues(module: AnalyzedModule): Run {
  return { environment: plainEnvironment(module.directory, module.directory), module };
}

/** The words that name an environment in a sentence, with the space before them. */
export function usingWords({ environment, module }: Run): string {
  const { definedBy, name, variableFiles } = environment;
  const file = definedBy === "variableFile" ? variableFiles.at(-1) : undefined;
  if (file !== undefined) return ` with ${relativePath(module.directory, file.path)}`;
  return definedBy === "default" ? "" : ` in ${name}`;
}

/** The variable files of a run, except the generated ones. */
export function storedVariableFiles({ environment }: Run): readonly SourceFile[] {
  return environment.variableFiles.filter(({ path }) => extraFileAt(path, environment) === undefined);
}

/** The files on disk that give the module values, by their paths. */
export function valueFiles(module: AnalyzedModule, context: LintContext): ReadonlyMap<string, SourceFile> {
  const files = [...runsOf(module, context).flatMap(storedVariableFiles), ...(context.inputFiles ?? [])];
  return new Map(files.map((file) => [file.path, file]));
}

/** Whether each environment adds a file for which `test` holds. */
export function isAlwaysAdded(
  module: AnalyzedModule,
  context: LintContext,
  test: (file: SourceFile) => boolean,
): boolean {
  return runsOf(module, context).every(({ environment }) => extraSources(environment).some(test));
}
