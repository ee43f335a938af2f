import type { LoadedConfig, ModuleNode, RawInput, TestFile, TestRun } from "@landform/config";
import { emptyObjectValue, nullValue, type Value } from "@landform/cty";
import { type Diagnostic, DiagnosticList, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { formatTraversal } from "@landform/hcl";
import type { Plan } from "@landform/plan";
import type { State } from "@landform/state";
import { functionsFor } from "../evaluate/functions.js";
import type { Inspect, OperationContext, PlanRequest } from "../operation.js";
import { apply } from "../operations/apply.js";
import { plan } from "../operations/plan.js";
import { validate } from "../operations/validate.js";
import { type Assertions, checkAssertions } from "./check-assertions.js";
import { expectedAmong, isMissingFailure, settleFailures, withPrematureFailures } from "./expected-failures.js";
import { HeldRecorder } from "./held-recorder.js";
import type { RunOutputs } from "./resolve-run.js";
import type { SharedProviders } from "./shared-providers.js";
import type { SharedWork } from "./shared-work.js";
import { testConfig } from "./test-config.js";
import { type TestRunResult, worstOf } from "./test-results.js";
import { type TestVariables, testVariables } from "./test-scope.js";

/** A run, and what is there when it begins. */
export interface RunInput {
  /** Its `config` is that of the module which the run is about. */
  readonly context: OperationContext;
  /** The module in whose directory the tests run. */
  readonly mainModule: ModuleNode;
  readonly file: TestFile;
  readonly run: TestRun;
  /** Given for variables from outside the test file. */
  readonly given: ReadonlyMap<string, RawInput>;
  /** Loads the module again, for a program whose declarations depend on the values of variables. */
  readonly loadWith?: ((variables: ReadonlyMap<string, Value>) => Promise<WithDiagnostics<LoadedConfig>>) | undefined;
  readonly outputs: RunOutputs;
  readonly verbose: boolean;
  readonly state: State;
  readonly shared: SharedWork;
  readonly providers: SharedProviders;
}

export interface RunOutcome {
  readonly result: TestRunResult;
  /** Set when something may have changed. */
  readonly state?: State;
  /** Outputs for later runs that no state holds: ephemeral and null ones. */
  readonly unstoredOutputs?: ReadonlyMap<string, Value>;
  /** Errors of the file that made it skip the run. */
  readonly fileErrors?: readonly Diagnostic[];
}

/** A run made ready: its module and variables as the test wants them. */
interface PreparedRun extends RunInput {
  readonly variables: TestVariables;
  /** The module with what its overridden modules declare. */
  readonly declared: ModuleNode;
}

/** Plan, apply unless the run only plans, and check what came of it. `onPlan` is told what is about to be applied. */
export async function runTest(input: RunInput, onPlan: (plan: Plan) => void): Promise<RunOutcome> {
  const { recorder } = input.context;
  if (recorder === undefined) return prepareAndRun(input, onPlan);
  // Coverage counts only the runs that pass.
  const held = new HeldRecorder();
  const outcome = await prepareAndRun({ ...input, context: { ...input.context, recorder: held } }, onPlan);
  if (outcome.result.status === "pass") held.passOn(recorder);
  return outcome;
}

async function prepareAndRun(input: RunInput, onPlan: (plan: Plan) => void): Promise<RunOutcome> {
  const diags = new DiagnosticList();
  const ofFile = new DiagnosticList();
  const prepared = prepare(
    await withOwnConfig(input, diags),
    diags,
    hasFeature(input.context.dialect, "testFileErrorsSkipRuns") ? ofFile : diags,
  );
  if (ofFile.hasErrors)
    return { result: { run: input.run, status: "skip", diagnostics: [] }, fileErrors: ofFile.items };
  if (prepared !== undefined) diags.addAll(await overriddenModuleErrors(prepared));
  const outcome =
    prepared === undefined || diags.hasErrors
      ? failed(input.run, [])
      : await (input.run.command === "plan" ? planOnly(prepared) : planAndApply(prepared, onPlan));
  const diagnostics = [...diags.items, ...outcome.result.diagnostics];
  return { ...outcome, result: { ...outcome.result, diagnostics } };
}

/** `input` with the configuration that the module's program declares for the variables of the run. */
async function withOwnConfig(input: RunInput, diags: DiagnosticList): Promise<RunInput> {
  const { context, file, run, loadWith } = input;
  const { program, variables: declared } = context.config.module;
  if (loadWith === undefined || program?.usesKnown !== true) return input;
  const functions = functionsFor(context, { isApply: false });
  // `prepare` reports the problems of the variables, once it has all their declarations.
  const { inputs, values } = testVariables(
    { ...input, declared, functions, dialect: context.dialect },
    new DiagnosticList(),
  );
  const isSet = (name: string): boolean => inputs.has(name) || file.variables.has(name) || run.variables.has(name);
  const { value, diagnostics } = await loadWith(new Map([...values].filter(([name]) => isSet(name))));
  diags.addAll(diagnostics.filter(({ severity }) => severity === "error"));
  return { ...input, context: { ...context, config: value.root } };
}

/** `ofFile` takes the problems of the file's variables. */
function prepare(input: RunInput, diags: DiagnosticList, ofFile = diags): PreparedRun | undefined {
  const { context, file, run, given, outputs, state, shared } = input;
  const { config, dialect } = context;
  diags.addAll(run.problems ?? []);
  if (diags.hasErrors) return undefined;
  const functions = functionsFor(context, { isApply: false });
  const declared = config.module.variables;
  const variables = testVariables({ file, run, given, declared, outputs, functions, dialect }, diags, ofFile);
  if (diags.hasErrors || ofFile.hasErrors) return undefined;
  const tested = testConfig(
    config,
    { mainModule: input.mainModule, file, run, scope: variables.scope, dialect, state, shared },
    diags,
  );
  if (diags.hasErrors) return undefined;
  return {
    ...input,
    variables,
    declared: tested.declared,
    context: { ...context, config: tested.config, test: tested.setting },
  };
}

/** The plan does not see what overridden modules declare, so their errors are found by a validation before it. */
async function overriddenModuleErrors({ context, declared }: PreparedRun): Promise<readonly Diagnostic[]> {
  if (declared === context.config || !hasFeature(context.dialect, "overriddenModulesValidated")) return [];
  const { diagnostics } = await validate({ ...context, config: declared });
  // The plan evaluates the validation rules again, and compares their failures with those that are expected.
  return diagnostics.filter(({ severity, extra }) => severity === "error" && extra?.kind !== "check");
}

async function planOnly(prepared: PreparedRun): Promise<RunOutcome> {
  const { run, context } = prepared;
  const watched = watch(prepared);
  const planned = await plan(context, { ...planRequest(prepared), inspect: watched.inspect });
  const diagnostics = settleFailures(run.expectFailures, planned.diagnostics);
  const isShown = planned.value !== undefined && !hasErrors(diagnostics);
  const seen = isShown ? { plan: planned.value } : {};
  const result = { ...conclude(prepared, diagnostics, watched.assertions()), ...seen };
  return {
    result: withExpectedFailures(result, planned.diagnostics, prepared),
    unstoredOutputs: watched.unstoredOutputs,
  };
}

async function planAndApply(prepared: PreparedRun, onPlan: (plan: Plan) => void): Promise<RunOutcome> {
  const { run, context, variables } = prepared;
  const planned = await plan(context, planRequest(prepared));
  if (planned.value === undefined || hasErrors(planned.diagnostics)) {
    return failed(run, withPrematureFailures(run.expectFailures, planned.diagnostics, context.dialect));
  }
  onPlan(planned.value);
  const watched = watch(prepared);
  const request = { plan: planned.value, variables: variables.inputs, inspect: watched.inspect };
  const { state, diagnostics } = await prepared.providers.whileApplying(() => apply(context, request));
  // Checks tell again, when all is known, what is wrong.
  const ofPlan = planned.diagnostics.filter(({ extra }) => extra?.kind !== "check" || extra.objectKind !== "check");
  const all = [...ofPlan, ...settleFailures(run.expectFailures, diagnostics)];
  const survivesMisses = hasFeature(context.dialect, "verboseExpectedFailures");
  const showsState = !hasErrors(survivesMisses ? all.filter((diagnostic) => !isMissingFailure(diagnostic)) : all);
  const result = {
    ...conclude(prepared, all, watched.assertions()),
    plan: planned.value,
    ...(showsState && { state }),
  };
  return {
    state,
    result: withExpectedFailures(result, diagnostics, prepared),
    unstoredOutputs: watched.unstoredOutputs,
  };
}

/** A verbose test shows the failures that it expected. They do not change the run's status. */
function withExpectedFailures(
  result: TestRunResult,
  diagnostics: readonly Diagnostic[],
  { run, verbose, context }: PreparedRun,
): TestRunResult {
  if (!verbose || !hasFeature(context.dialect, "verboseExpectedFailures")) return result;
  return { ...result, diagnostics: [...expectedAmong(run.expectFailures, diagnostics), ...result.diagnostics] };
}

/** Destroy what is left of runs; `input.run` is the last that changed the state. */
export async function destroyTested(
  input: RunInput,
): Promise<{ readonly state: State; readonly diagnostics: readonly Diagnostic[] }> {
  const diags = new DiagnosticList();
  const { config, dialect } = (await withOwnConfig(input, diags)).context;
  const destroyable = hasFeature(dialect, "testCleanupIgnoresPreventDestroy") ? withoutPreventDestroy(config) : config;
  // This plan has none of the run's targets, so what it evaluates was not tested.
  const prepared = prepare(
    { ...input, context: { ...input.context, config: destroyable, recorder: undefined } },
    diags,
  );
  if (prepared === undefined) return { state: input.state, diagnostics: diags.items };
  const { context, variables } = prepared;
  // The run has told its warnings already.
  const before = diags.items.filter(({ severity }) => severity === "error");
  const planned = await plan(context, { ...planRequest(prepared), mode: "destroy", targets: [], forceReplace: [] });
  if (planned.value === undefined || hasErrors(planned.diagnostics)) {
    return { state: input.state, diagnostics: [...before, ...planned.diagnostics] };
  }
  const request = { plan: planned.value, variables: variables.inputs };
  const { state, diagnostics } = await input.providers.whileApplying(() => apply(context, request));
  return { state, diagnostics: [...before, ...planned.diagnostics, ...diagnostics] };
}

function withoutPreventDestroy(node: ModuleNode): ModuleNode {
  const managedResources = new Map(node.module.managedResources);
  for (const [name, resource] of managedResources) {
    managedResources.set(name, { ...resource, lifecycle: { ...resource.lifecycle, preventDestroy: false } });
  }
  const children = new Map([...node.children].map(([name, child]) => [name, withoutPreventDestroy(child)]));
  const lifecycleRules = node.module.lifecycleRules?.map((rule) => ({ ...rule, preventDestroy: undefined }));
  return { ...node, module: { ...node.module, managedResources, ...(lifecycleRules && { lifecycleRules }) }, children };
}

function planRequest({ run, state, variables, context }: PreparedRun): PlanRequest {
  const { mode, refresh, target, replace } = run.options;
  return {
    mode,
    refresh,
    priorState: state,
    variables: variables.inputs,
    targets: target.map(formatTraversal),
    excludes: [],
    forceReplace: replace.map(formatTraversal),
    backend: { type: "local", config: emptyObjectValue, workspace: context.workspace },
  };
}

/** Evaluates the assertions of a run when its operation is over. */
function watch({ file, run, outputs, variables, context, verbose }: PreparedRun) {
  let assertions: Assertions | undefined;
  const { dialect, config } = context;
  const unstoredOutputs = new Map<string, Value>();
  const inspect: Inspect = async (inspection) => {
    for (const { name, ephemeral } of config.module.outputs.values()) {
      const value = inspection.output(name);
      if (value === undefined) continue;
      if (ephemeral) unstoredOutputs.set(name, value);
      else if (value.kind === "null" && hasFeature(dialect, "nullRunOutputs"))
        unstoredOutputs.set(name, nullValue(value.type));
    }
    const input = {
      run,
      runs: file.runs,
      verbose,
      outputs,
      variables: variables.values,
      declared: config.module.variables,
      dialect,
    };
    assertions = await checkAssertions(input, inspection);
  };
  return { inspect, assertions: () => assertions, unstoredOutputs };
}

/** Assertions say nothing where something else went wrong. */
function conclude(
  { run, context }: PreparedRun,
  diagnostics: readonly Diagnostic[],
  assertions: Assertions | undefined,
): Pick<TestRunResult, "run" | "status" | "diagnostics"> {
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  if (errors.length > 0) {
    const goesOn =
      run.command === "apply" &&
      hasFeature(context.dialect, "missingFailureContinues") &&
      errors.every(isMissingFailure);
    if (!goesOn) return { run, status: "error", diagnostics };
  }
  const status = worstOf([errors.length > 0 ? "fail" : "pass", assertions?.status ?? "pass"]);
  return { run, status, diagnostics: [...diagnostics, ...(assertions?.diagnostics ?? [])] };
}

function failed(run: TestRun, diagnostics: readonly Diagnostic[]): RunOutcome {
  return { result: { run, status: "error", diagnostics } };
}
