import path from "node:path";
import { formatModuleSource, type Module } from "@landform/addrs";
import {
  type LoadedConfig,
  type LoadOptions,
  loadConfig,
  type ModuleCall,
  type ModuleNode,
  type ResolveModule,
  resolveInstalledModules,
  type TestFile,
  type TestRun,
  type TestRunModule,
} from "@landform/config";
import { DiagnosticList, type DiagnosticSink, type WithDiagnostics } from "@landform/diagnostics";
import { workingDirectory } from "@landform/diagnostics/node";
import { languageOf } from "@landform/dialect";
import { type ModuleInstaller, readModuleManifest } from "@landform/installer";
import { functionTable } from "@landform/lang";
import { hasExperiment } from "../experiments.js";
import type { Project } from "../project.js";
import { readTestFiles } from "./read-test-files.js";

export const defaultTestDirectory = "tests";

/** Install the modules that `run` blocks name, and the modules that those call. Returns the files that were read. */
export async function installTestModules(
  project: Project,
  installer: Pick<ModuleInstaller, "resolveModule" | "onLoaded">,
  testDirectory: string,
): Promise<WithDiagnostics<Project["sources"]>> {
  const { directory } = project;
  const loaded = await readTestFiles(project, testDirectory);
  const sources = new Map(loaded.value.sources);
  const problems = await Promise.all(
    testModules(loaded.value.files).map(async ({ key, run, module }) => {
      const diags = new DiagnosticList();
      const call = callOf(run, module);
      const resolved = await installer.resolveModule({ path: [key], call, parentDirectory: directory }, diags);
      if (resolved !== undefined) {
        const loadedModule = await loadFrom(resolved.directory, module, project, {
          resolveModule: (request, sink) => installer.resolveModule({ ...request, path: [key, ...request.path] }, sink),
          onLoaded: (callPath) => installer.onLoaded([key, ...callPath]),
        });
        diags.addAll(loadedModule.diagnostics);
        for (const [name, text] of loadedModule.value.sources) sources.set(name, text);
      }
      installer.onLoaded([key]);
      return diags.items;
    }),
  );
  return { value: sources, diagnostics: [...loaded.diagnostics, ...problems.flat()] };
}

/** Load the modules that `run` blocks name, with their descendants. Local modules need not be installed. */
export async function loadTestModules(
  files: ReadonlyMap<string, TestFile>,
  project: Project,
): Promise<WithDiagnostics<ReadonlyMap<TestRun, LoadedConfig>>> {
  const { dialect, directory, dataDirectory } = project;
  const diags = new DiagnosticList();
  const found = new Map<TestRun, LoadedConfig>();
  const wanted = testModules(files);
  if (wanted.length === 0) return { value: found, diagnostics: [] };
  const { value: installed } = await readModuleManifest(dataDirectory.modulesManifest, directory);
  const findInstalled = resolveInstalledModules(installed.values(), { dialect });
  const byDirectory = new Map<string, LoadedConfig>();
  for (const { key, run, module } of wanted) {
    const find = (callPath: Module, call: InstallableCall, parentDirectory: string, sink: DiagnosticSink) => {
      const { sourceAddress } = call;
      const isInstalled = installed.has([key, ...callPath].join("."));
      if (sourceAddress?.kind === "local" && !isInstalled)
        return { directory: path.join(parentDirectory, sourceAddress.path) };
      return findInstalled({ path: [key, ...callPath], call }, sink);
    };
    const resolved = find([], callOf(run, module), directory, diags);
    if (resolved === undefined) continue;
    const resolveModule: ResolveModule = (request, sink) =>
      find(request.path, request.call, request.parentDirectory, sink);
    const earlier = byDirectory.get(resolved.directory);
    const loaded = earlier
      ? { value: earlier, diagnostics: [] }
      : await loadFrom(resolved.directory, module, project, { resolveModule });
    diags.addAll(loaded.diagnostics);
    found.set(run, loaded.value);
    if (loaded.diagnostics.length === 0 && isSameForAllRuns(loaded.value.root))
      byDirectory.set(resolved.directory, loaded.value);
  }
  return { value: found, diagnostics: diags.items };
}

/** Each run has its own copy of a remote module, and its own instance of a program. */
function isSameForAllRuns({ module, children }: ModuleNode): boolean {
  return (
    module.program === undefined &&
    [...module.moduleCalls.values()].every(({ sourceAddress }) => sourceAddress?.kind === "local") &&
    [...children.values()].every(isSameForAllRuns)
  );
}

/** The modules of a project's test runs, as far as they can be loaded. */
export async function testModuleRoots(project: Project, testDirectory: string): Promise<readonly ModuleNode[]> {
  const loaded = await readTestFiles(project, testDirectory);
  const modules = await loadTestModules(loaded.value.files, project);
  return Array.from(modules.value.values(), ({ root }) => root);
}

interface TestModule {
  /** The key in the module manifest: `test.tests.main.setup` for the run `setup` of `tests/main.tftest.hcl`. */
  readonly key: string;
  readonly run: TestRun;
  readonly module: TestRunModule;
}

/** `test.tests.main` for `tests/main.tftest.hcl`. */
export function testFileKey(name: string): string {
  return `test.${name.replace(/\.(?:tftest|tofutest)\.(?:hcl|json)$/, "").replaceAll("/", ".")}`;
}

function testModules(files: ReadonlyMap<string, TestFile>): readonly TestModule[] {
  return [...files].flatMap(([name, { runs }]) => {
    const file = testFileKey(name);
    return runs.flatMap((run) => (run.module ? [{ key: `${file}.${run.name}`, run, module: run.module }] : []));
  });
}

type InstallableCall = Pick<ModuleCall, "name" | "range" | "sourceAddress" | "sourceRange" | "versionConstraint">;

/** A synthetic module call for the module of a run. */
function callOf({ name }: TestRun, { source, range, sourceRange, versionConstraint }: TestRunModule): InstallableCall {
  return { name, range, sourceRange, sourceAddress: source, ...(versionConstraint && { versionConstraint }) };
}

function loadFrom(
  directory: string,
  { source, sourceRange }: TestRunModule,
  { dialect, directory: baseDirectory, workspace, env, files, functionAccess, loadProgram }: Project,
  options: Pick<LoadOptions, "resolveModule" | "onLoaded">,
): Promise<WithDiagnostics<LoadedConfig>> {
  return loadConfig(directory, {
    dialect,
    stateStores: hasExperiment(env, "state-stores"),
    files,
    loadProgram,
    download: source.kind === "local" ? undefined : { source: formatModuleSource(source), range: sourceRange },
    workspace,
    workingDirectory: path.resolve(workingDirectory(), baseDirectory),
    functions: functionTable({ dialect: languageOf(dialect), baseDirectory, ...functionAccess }),
    ...options,
  });
}
