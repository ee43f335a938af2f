import { hasErrors } from "@landform/diagnostics";
import type { TestEvent, TestStatus } from "@landform/engine";
import { lacksProviders, loadTests, testProject } from "@landform/project";
import { withSlashes } from "@landform/system";
import type { Call } from "./call.js";
import type { EvaluateOptions } from "./options.js";
import type { Runner } from "./runner.js";

/** The options of `project.test`. */
export interface TestSettings extends EvaluateOptions {
  /** Run only these test files, by their paths from the project's directory. */
  readonly filter?: readonly string[] | undefined;
  /** Searched for test files besides the project's directory. Defaults to `tests`. */
  readonly testDirectory?: string | undefined;
}

/** The result of one `run` block. */
export interface TestRunOutcome {
  readonly file: string;
  readonly run: string;
  readonly status: TestStatus;
}

export async function runTests(runner: Runner, call: Call, options: TestSettings): Promise<readonly TestRunOutcome[]> {
  runner.checkInputs(call);
  const variables = runner.variables(call, options);
  let project = await runner.load(call, variables);
  let loaded = await loadTests(project, options.testDirectory);
  const modules = [...loaded.value.modules.values()];
  if (runner.mayInit && (hasErrors(loaded.diagnostics) || lacksProviders(project, undefined, modules))) {
    project = await runner.init(call, variables);
    loaded = await loadTests(project, options.testDirectory);
  }
  call.sources = loaded.value.lookup;
  const tests = call.take(loaded);
  const { parallelism = 0, limits = [] } = options;
  const filter = options.filter?.map(withSlashes) ?? [...tests.files.keys()];
  const unknown = filter.find((name) => !tests.files.has(name));
  if (unknown !== undefined) call.fail("Unknown test file", `The project has no test file "${unknown}".`);
  const files = new Map([...tests.files].filter(([name]) => filter.includes(name)));
  const onEvent = (event: TestEvent): void => {
    if (event.kind === "cleanupDone") call.record(event.result.diagnostics);
    if (event.kind !== "runDone") return;
    call.emit({ kind: "testRunDone", file: event.file, run: event.result.run.name, status: event.result.status });
  };
  // With `stop` rather than `signal`, the objects that the tests have created are still destroyed.
  const settings = { env: project.env, variables, parallelism, limits, stop: call.signal, onEvent };
  const { value: suite, diagnostics } = await testProject(project, { ...tests, files }, settings);
  const results = suite?.files ?? [];
  call.check([...diagnostics, ...results.flatMap((file) => [file, ...file.runs]).flatMap((each) => each.diagnostics)]);
  call.checkSignal();
  if (suite?.status === "fail" || suite?.status === "error") call.fail("Tests failed", "A run block did not pass.");
  return results.flatMap(({ name, runs }) => runs.map(({ run, status }) => ({ file: name, run: run.name, status })));
}
