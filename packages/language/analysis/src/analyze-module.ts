import { cleanPath } from "@landform/addrs";
import {
  type ConfigFiles,
  type InstalledModule,
  isComponentFile,
  isQueryFile,
  type LoadedConfig,
  type LoadProgram,
  loadConfig,
  type ResolveModule,
  resolveInstalledModules,
  type StaticSurroundings,
  selectFiles,
} from "@landform/config";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { isHclConfiguration, isVariablesFile } from "./configuration-files.js";
import type { Environment, ExtraFile } from "./environment.js";
import { readSourceFiles, type SourceFile } from "./source-file.js";

/** A directory that was read as a root module, without `init`, and without running a provider or a program. */
export interface AnalyzedModule extends Pick<LoadedConfig, "root" | "sources"> {
  readonly directory: string;
  /** For `ModuleValues`. It has the dialect. */
  readonly surroundings: StaticSurroundings;
  /** The directory's own configuration files, and then its override files. */
  readonly files: readonly SourceFile[];
  /** The configuration files that the environment adds. They are part of `root`, but not in the directory on disk. */
  readonly extraFiles: readonly SourceFile[];
  /** Every `*.tfvars` and `*.tfvars.json` file in the directory. */
  readonly variableFiles: readonly SourceFile[];
  /** The other files that can refer to its declarations: tests, queries, and the files for the other tool. Not parsed. */
  readonly otherSources: readonly Uint8Array[];
  /** The directory has `*.tf.ts` files. Without `loadProgram`, what they declare and refer to is missing. */
  readonly hasPrograms: boolean;
  /** The problems of loading. A remote module that is not installed has no node, and is no problem. */
  readonly diagnostics: readonly Diagnostic[];
}

export interface AnalysisOptions {
  /** Each file is parsed once, as long as these return the same bytes for it. */
  readonly files: ConfigFiles;
  readonly surroundings: StaticSurroundings;
  readonly installed?: Iterable<InstalledModule>;
  /** Its extra files are loaded with the module. */
  readonly environment?: Pick<Environment, "extraFiles" | "workingDirectory"> | undefined;
  /** Set to load what a plan would: this runs the programs, and modules with absolute paths are read in place. */
  readonly loadProgram?: LoadProgram | undefined;
}

export async function analyzeModule(options: AnalysisOptions): Promise<AnalyzedModule> {
  const { surroundings, installed = [], environment } = options;
  const { rootDirectory: directory, dialect } = surroundings;
  const extra = new Set(environment?.extraFiles.map(({ name }) => name));
  const files = withExtraFiles(options.files, directory, environment?.extraFiles ?? []);
  const findInstalled = resolveInstalledModules(installed, { dialect });
  const resolveModule: ResolveModule = (request) => {
    const source = request.call.sourceAddress;
    const isAbsolute = /^(?:[A-Za-z]:)?[\\/]/.test(request.call.source);
    if (isAbsolute && options.loadProgram) return { directory: cleanPath(request.call.source) };
    return source?.kind === "local"
      ? { directory: cleanPath(`${request.parentDirectory}/${source.path}`) }
      : findInstalled(request, new DiagnosticList());
  };
  const { loadProgram = skipPrograms } = options;
  const loading = { ...surroundings, files, resolveModule, loadProgram, forAnalysis: true };
  const { value, diagnostics } = await loadConfig(directory, loading);
  const names = (await files.list(directory)) ?? [];
  const { primary: ordinary, overrides, programs } = selectFiles(names, dialect);
  const primary = value.root.module.stackComponents ? names.filter(isComponentFile).sort() : ordinary;
  const read = (chosen: readonly string[]): Promise<readonly SourceFile[]> =>
    readSourceFiles(
      chosen.map((name) => cleanPath(`${directory}/${name}`)),
      files,
    );
  return {
    directory,
    surroundings,
    root: value.root,
    sources: value.sources,
    files: await read([...primary, ...overrides].filter((name) => !extra.has(name))),
    extraFiles: await read([...primary, ...overrides].filter((name) => extra.has(name))),
    variableFiles: await read(names.filter((name) => isVariablesFile(name) && !extra.has(name)).sort()),
    otherSources: await readOthers(directory, [...primary, ...overrides], files),
    hasPrograms: programs.length > 0,
    diagnostics,
  };
}

/** Whether a problem of loading may be due only to a `const` variable that has no default, and so no value here. */
export function needsConstant({ extra }: Diagnostic, root: AnalyzedModule["root"]): boolean {
  if (extra?.kind !== "unknownConstant") return false;
  return [...root.module.variables.values()].some((each) => each.constant === true && each.default === undefined);
}

/** A view of `files` in which the module in `directory` also has the files that a Terragrunt unit adds. */
export function withExtraFiles(files: ConfigFiles, directory: string, extra: readonly ExtraFile[]): ConfigFiles {
  if (extra.length === 0) return files;
  const added = extra.map(({ name }) => name);
  const contents = new Map(extra.map(({ name, content }) => [cleanPath(`${directory}/${name}`), content]));
  return {
    async list(listed) {
      const names = await files.list(listed);
      return cleanPath(listed) === cleanPath(directory) ? [...new Set([...(names ?? []), ...added])] : names;
    },
    read: async (path) => contents.get(cleanPath(path)) ?? files.read(path),
    realPath: async (path) => files.realPath?.(path),
  };
}

async function readOthers(directory: string, loaded: readonly string[], files: ConfigFiles): Promise<Uint8Array[]> {
  const beside = (await files.list(directory)) ?? [];
  const own = beside.filter((name) => isHclConfiguration(name) || isQueryFile(name));
  const below = ((await files.list(cleanPath(`${directory}/tests`))) ?? []).map((name) => `tests/${name}`);
  const tests = [...beside, ...below].filter((name) => /\.(?:tf|tofu)test\./.test(name));
  const names = [...own.filter((name) => !loaded.includes(name)), ...tests];
  const contents = await Promise.all(names.map((name) => files.read(cleanPath(`${directory}/${name}`))));
  return contents.filter((content) => content !== undefined);
}

const skipPrograms: LoadProgram = async () => ({ diagnostics: [], sources: new Map() });
