import type { ModuleNode, RawInput, TestFile, TestRun } from "@landform/config";
import { dynamicUnknown, objectValue, type Value } from "@landform/cty";
import { type VisitOutcome, walkGraph } from "@landform/dag";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { Plan } from "@landform/plan";
import { emptyState, type State } from "@landform/state";
import type { OperationContext } from "../operation.js";
import { idleOverrides } from "./check-overrides.js";
import { runOrder, stateKey } from "./run-order.js";
import { destroyTested, type RunInput, type RunOutcome, runTest } from "./run-test.js";
import type { SharedProviders } from "./shared-providers.js";
import { SharedWork } from "./shared-work.js";
import { type TestEvent, type TestedState, type TestFileResult, type TestRunResult, worstOf } from "./test-results.js";

/** What all files of a suite share. */
export interface SuiteInput {
  /** Its `config` is the module under test. */
  readonly context: OperationContext;
  /** The same object as `context.providers`. Each apply must run inside its `whileApplying`. */
  readonly providers: SharedProviders;
  /** What is given for variables from outside the test files, to the runs of the file `name`. */
  readonly givenTo: (name: string) => ReadonlyMap<string, RawInput>;
  readonly loadWith?: RunInput["loadWith"];
  /** The configurations of runs about other modules. */
  readonly modules: ReadonlyMap<TestRun, ModuleNode>;
  /** Aborted: finish the run that goes on, clean up, skip the rest. */
  readonly stop?: AbortSignal | undefined;
  /** At most so many `parallel` runs at once. */
  readonly runParallelism: number;
  /** Failed assertions show both operands and the referenced values besides their difference. */
  readonly verbose?: boolean | undefined;
  readonly emit: (event: TestEvent) => void;
}

interface ModuleState extends TestedState {
  /** The place of `run` among the runs. */
  readonly index: number;
}

/** What the runs of a file have left so far. */
interface FileProgress {
  readonly name: string;
  readonly file: TestFile;
  /** By `stateKey`. */
  readonly states: Map<string, ModuleState>;
  readonly outputs: Map<string, Value>;
  readonly results: Map<TestRun, TestRunResult>;
  /** Errors outside the runs. */
  readonly errors: Diagnostic[];
  readonly shared: SharedWork;
}

/** Do the runs of a file, each with the state that earlier runs of its module left, then destroy all of it. */
export async function runTestFile(name: string, file: TestFile, suite: SuiteInput): Promise<TestFileResult> {
  suite.emit({ kind: "fileStart", file: name });
  const progress: FileProgress = {
    name,
    file,
    states: new Map(),
    outputs: new Map(),
    results: new Map(),
    errors: [],
    shared: new SharedWork(),
  };
  await walkGraph(runOrder(file), { visit: (run) => visitRun(run, progress, suite), atOnce: suite.runParallelism });
  const { states, errors } = progress;
  const results = file.runs.flatMap((run) => progress.results.get(run) ?? []);
  const status = worstOf([errors.length > 0 ? "error" : "pass", ...results.map((each) => each.status)]);
  const configs = [suite.context.config, ...file.runs.flatMap((run) => suite.modules.get(run) ?? [])];
  const { dialect } = suite.context;
  const resources = [
    ...[...file.mockProviders.values()].flatMap((mock) => mock.overrides),
    ...file.overrides.resources,
  ];
  const overrides = { ...file.overrides, resources };
  const diagnostics = hasFeature(dialect, "overrideTargetsMustExist") ? [] : idleOverrides(configs, overrides);
  let result: TestFileResult = { name, status, runs: results, diagnostics: [...errors, ...diagnostics] };
  const left = [...states.values()].sort((a, b) => b.index - a.index);
  suite.emit({ kind: "cleanupStart", result, made: left });
  for (const { run, state } of left) {
    const problems = await cleanUp(name, runInput(run, state, progress, suite), suite);
    if (hasFeature(dialect, "failedCleanupFailsTest") && hasErrors(problems)) result = { ...result, status: "error" };
  }
  suite.emit({ kind: "fileDone", result });
  return result;
}

/** After an error in any run, those that have not started are skipped. */
async function visitRun(run: TestRun, progress: FileProgress, suite: SuiteInput): Promise<VisitOutcome> {
  const { name, file, states, outputs, results, errors } = progress;
  const key = stateKey(run);
  const isSkipped =
    suite.stop?.aborted === true || errors.length > 0 || [...results.values()].some(({ status }) => status === "error");
  if (!isSkipped) suite.emit({ kind: "runStart", file: name, run });
  const onPlan = (plan: Plan) => suite.emit({ kind: "runPlanned", file: name, run, plan });
  const {
    result,
    state,
    unstoredOutputs = new Map<string, Value>(),
    fileErrors = [],
  }: RunOutcome = isSkipped
    ? skipped(run)
    : await runTest(runInput(run, states.get(key)?.state ?? emptyState, progress, suite), onPlan);
  // Parallel runs find the same errors.
  if (errors.length === 0) errors.push(...fileErrors);
  if (state !== undefined) {
    states.set(key, { state, run, index: file.runs.indexOf(run) });
    outputs.set(run.name, objectValue(new Map([...outputsOf(state), ...unstoredOutputs])));
  } else if (result.plan !== undefined && hasFeature(suite.context.dialect, "plannedRunOutputs")) {
    outputs.set(run.name, objectValue(new Map([...plannedOutputs(result.plan), ...unstoredOutputs])));
  }
  results.set(run, result);
  suite.emit({ kind: "runDone", file: name, result, made: [...states.values()] });
  return "done";
}

function skipped(run: TestRun): RunOutcome {
  return { result: { run, status: "skip", diagnostics: [] } };
}

function outputsOf({ outputs }: State): ReadonlyMap<string, Value> {
  return new Map(Array.from(outputs, ([name, { value }]) => [name, value]));
}

/** Terraform lets later runs see what a run that only plans found out. */
function plannedOutputs({ outputChanges }: Plan): ReadonlyMap<string, Value> {
  const kept = outputChanges.filter(({ action }) => action !== "delete");
  return new Map(kept.map(({ name, after }) => [name, after.kind === "unknown" ? dynamicUnknown : after]));
}

function runInput(
  run: TestRun,
  state: State,
  { name, file, outputs, shared }: FileProgress,
  { context, providers, modules, givenTo, loadWith, verbose = false }: SuiteInput,
): RunInput {
  const config = modules.get(run) ?? context.config;
  return {
    context: { ...context, config },
    mainModule: context.config,
    file,
    run,
    given: givenTo(name),
    loadWith: modules.has(run) ? undefined : loadWith,
    outputs: new Map(outputs),
    state,
    verbose,
    shared,
    providers,
  };
}

async function cleanUp(file: string, input: RunInput, { emit }: SuiteInput): Promise<readonly Diagnostic[]> {
  const { run, state } = input;
  // Of data sources there is nothing to destroy.
  if (![...state.resources.values()].some(({ resource }) => resource.mode === "managed")) return [];
  emit({ kind: "runCleanupStart", file, run });
  const result = { run, ...(await destroyTested(input)) };
  emit({ kind: "cleanupDone", file, result });
  return result.diagnostics;
}
