import type { AnalyzedModule, Environment, SourceFile, UndeclaredRead } from "@landform/analysis";
import { readSourceFiles } from "@landform/analysis";
import type { ConfigFiles } from "@landform/config";
import { declaringFiles } from "./extra-files.js";
import { withoutShellValues } from "./written-inputs.js";

/** What the rest of the repository says about a module. */
export interface LintContext {
  /** The ways in which the module is run, with paths spelled as its own. Those of other root modules are ignored. */
  readonly environments?: readonly Environment[];
  /** Whether other modules have a link to this file. They may use the declarations that this one does not. */
  readonly isShared?: (path: string) => boolean;
  /** Whether a unit whose source is remote, and so could be this module, may use a local value such as `local.tags`. */
  readonly mayBeUsedRemotely?: (address: string) => boolean;
  /** A unit adds the directory's files to another module, so they are no whole module. */
  readonly isFragment?: boolean;
  /** The other files in which environments set values, such as a unit's `terragrunt.hcl`. */
  readonly inputFiles?: readonly SourceFile[];
  /** The module with the variables and local values that an environment's extra files add, where they add any. */
  readonly modules?: ReadonlyMap<Environment, AnalyzedModule>;
  /** The reads of outputs that other roots do not declare, in the module and in the files of these environments. */
  readonly undeclaredReads?: readonly UndeclaredRead[];
}

export interface LoadOptions extends Pick<LintContext, "undeclaredReads"> {
  readonly files: ConfigFiles;
  /** Analyzes the module together with these files. */
  readonly analyze: (environment: Pick<Environment, "extraFiles">) => Promise<AnalyzedModule>;
}

/** Read what the rules need to check the values of `environments`. Units that add the same declarations share an analysis. */
export async function loadContext(given: readonly Environment[], options: LoadOptions): Promise<LintContext> {
  const undeclaredReads = (options.undeclaredReads ?? []).filter(
    ({ unit }) => unit === undefined || given.some(({ directory }) => directory === unit),
  );
  const unitFiles = undeclaredReads.flatMap(({ unit, range }) => (unit === undefined ? [] : range.filename));
  const inputFiles = await readSourceFiles([...new Set([...given.flatMap(inputPaths), ...unitFiles])], options.files);
  const environments = given.map((environment) => withoutShellValues(environment, inputFiles));
  const modules = new Map<Environment, AnalyzedModule>();
  const analyzed = new Map<string, AnalyzedModule>();
  const numbers = new Map<Uint8Array, number>();
  for (const environment of environments) {
    const extraFiles = declaringFiles(environment);
    if (extraFiles.length === 0) continue;
    for (const { content } of extraFiles) if (!numbers.has(content)) numbers.set(content, numbers.size);
    const key = extraFiles.map(({ name, content }) => `${name} ${numbers.get(content)}`).join("/");
    const module = analyzed.get(key) ?? (await options.analyze({ extraFiles }));
    analyzed.set(key, module);
    modules.set(environment, module);
  }
  return { environments, modules, inputFiles, undeclaredReads };
}

function inputPaths({ values, variableFiles, extraFiles }: Environment): readonly string[] {
  const ranges = [
    ...[...values.values()].flat().flatMap(({ range }) => range ?? []),
    ...extraFiles.flatMap(({ addedBy }) => (addedBy.kind === "generated" ? addedBy.block : [])),
  ];
  return ranges.map(({ filename }) => filename).filter((name) => !variableFiles.some(({ path }) => path === name));
}
