import path from "node:path";
import { cleanPath } from "@landform/addrs";
import { checkTestProviders, type ModuleNode, type TestFile, type TestRun } from "@landform/config";
import { type Diagnostic, DiagnosticList, type SourceLookup, type WithDiagnostics } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { type TestEvent, type TestSuiteResult, test } from "@landform/engine";
import { type Recorder, sourceLookup } from "@landform/hcl";
import { joinablePath, type ProcessEnvironment } from "@landform/system";
import { collectInputs } from "../inputs/collect-inputs.js";
import { landformSwitch } from "../landform-switch.js";
import type { Project } from "../project.js";
import { validationProblems } from "../providers/check-providers.js";
import { operationContext, type RunOptions } from "../run-operation.js";
import type { VariableOption } from "../variable-option.js";
import { readTestFiles } from "./read-test-files.js";
import { saveLeftovers } from "./save-leftovers.js";
import { defaultTestDirectory, loadTestModules } from "./test-modules.js";

/** The tests of a project, with the modules that they need. */
export interface ProjectTests {
  /** The test files by their path from the project's directory, in execution order. */
  readonly files: ReadonlyMap<string, TestFile>;
  /** The module under test, for runs that have a `module` block. */
  readonly modules: ReadonlyMap<TestRun, ModuleNode>;
  /** For rendering diagnostics about the project and its tests. */
  readonly lookup: SourceLookup;
  /** The files of `lookup`. */
  readonly sources: Project["sources"];
  readonly directory: string;
}

/** Find the test files of a project. */
export async function loadTests(
  project: Project,
  testDirectory = defaultTestDirectory,
): Promise<WithDiagnostics<ProjectTests>> {
  const { dialect, directory } = project;
  const diags = new DiagnosticList();
  if (hasFeature(dialect, "localTestDirectory") && !isLocal(testDirectory)) {
    const { sources } = project;
    const value = { files: new Map(), modules: new Map(), sources, lookup: sourceLookup(sources), directory };
    return { value, diagnostics: [foreignTestDirectory] };
  }
  const loaded = await readTestFiles(project, testDirectory);
  const { files } = loaded.value;
  diags.addAll(loaded.diagnostics);
  checkTestProviders(files, project.root.module, dialect, diags);
  const sources = new Map([...project.sources, ...loaded.value.sources]);
  const modules = new Map<TestRun, ModuleNode>();
  const found = await loadTestModules(files, project);
  diags.addAll(found.diagnostics);
  for (const [run, module] of found.value) {
    modules.set(run, module.root);
    for (const [name, text] of module.sources) sources.set(name, text);
  }
  const value = { files, modules, sources, lookup: sourceLookup(sources), directory: testDirectory };
  return { value, diagnostics: diags.items };
}

/** Whether `directory` is inside the project's directory. */
function isLocal(directory: string): boolean {
  return directory !== "" && !path.isAbsolute(directory) && !/^\.\.(\/|$)/.test(cleanPath(joinablePath(directory)));
}

const foreignTestDirectory: Diagnostic = {
  severity: "error",
  summary: "Invalid testing directory",
  detail: "Give -test-directory a relative path that stays inside the configuration's directory.",
};

export interface TestOptions extends Omit<RunOptions, "onEvent"> {
  readonly env: ProcessEnvironment;
  /** `-var` and `-var-file`, in order. */
  readonly variables: readonly VariableOption[];
  /** When aborted, the current run finishes, cleanup runs, and the remaining runs are skipped. */
  readonly stop?: AbortSignal;
  /** The maximum number of concurrent `parallel` runs. Defaults to 10. */
  readonly runParallelism?: number;
  /** Failed assertions show both operands and the referenced values besides their difference. */
  readonly verbose?: boolean | undefined;
  /** Learns what the runs that pass have reached. */
  readonly recorder?: Recorder | undefined;
  readonly onEvent?: (event: TestEvent) => void;
}

/** Run a project's tests. The value is undefined if variables are invalid or provider packages are missing. */
export async function testProject(
  project: Project,
  { files, modules, directory: testDirectory }: Pick<ProjectTests, "files" | "modules" | "directory">,
  { env, variables, stop, onEvent, runParallelism, verbose, recorder, ...options }: TestOptions,
): Promise<WithDiagnostics<TestSuiteResult | undefined>> {
  const notInstalled = await validationProblems(project);
  if (notInstalled.length > 0) return { value: undefined, diagnostics: notInstalled };
  const sources = new Map(project.sources);
  const { directory } = project;
  const own = await collectInputs({ directory, env, options: variables, sources });
  const inTests = path.join(directory, testDirectory);
  const forTests = await collectInputs({ directory: inTests, env: {}, options: [], sources });
  const diagnostics: readonly Diagnostic[] = [...own.diagnostics, ...forTests.diagnostics];
  if (diagnostics.some(({ severity }) => severity === "error")) return { value: undefined, diagnostics };
  const inBoth = new Map([...own.value, ...forTests.value]);
  // In Terraform, variable files in the test directory apply only to the tests in that directory.
  const isEverywhere = hasFeature(project.dialect, "sharedTestVariableFiles");
  const givenTo = (name: string) =>
    isEverywhere || name.startsWith(`${cleanPath(joinablePath(testDirectory))}/`) ? inBoth : own.value;
  let saving = Promise.resolve<readonly Diagnostic[]>([]);
  const context = { ...operationContext(project, options), recorder, exact: await landformSwitch(project, "exact") };
  const run = (): Promise<TestSuiteResult> =>
    test(context, {
      files,
      modules,
      givenTo,
      loadWith: project.loadWith,
      verbose,
      runParallelism,
      ...(stop && { stop }),
      onEvent: (event) => {
        if (event.kind === "cleanupDone" && hasFeature(project.dialect, "savesTestLeftovers")) {
          saving = saving.then(async (earlier) => [...earlier, ...(await saveLeftovers(project, event.result.state))]);
        }
        onEvent?.(event);
      },
    });
  const { strayErrors } = project.providerSetup;
  const result = (await strayErrors?.collectUnclaimed(run)) ?? { value: await run(), diagnostics: [] };
  return { value: result.value, diagnostics: [...diagnostics, ...result.diagnostics, ...(await saving)] };
}
