import { createHash } from "node:crypto";
import path from "node:path";
import { parsePattern } from "@landform/addrs";
import { valueToJson, withoutMarksDeep } from "@landform/cty";
import { type Diagnostic, escapeLine, hasErrors, plain } from "@landform/diagnostics";
import type { InputValues } from "@landform/engine";
import { type LogLine, planLines } from "@landform/json-output";
import { hideConcealed, hidingNote } from "@landform/plan";
import {
  type AppliedRun,
  addressProblems,
  concealSecretOutputs,
  declaredOptions,
  deferredBlocks,
  deferredLine,
  findUnreadSecrets,
  ignoredEnvironment,
  lacksProviders,
  nextRoundLine,
  openPlanFile,
  openPolicies,
  operationCanceled,
  optionDeclarations,
  outputLines,
  outputsAfter,
  outputsOf,
  ownBackend,
  type PlainObject,
  type PlanRequest,
  type PlanReviewer,
  type PlanToReview,
  type Policies,
  type PolicySource,
  type Project,
  planSchemas,
  progressText,
  projectMismatches,
  type RoundHooks,
  type RunHooks,
  type RunOptions,
  type RunResult,
  readSavedPlanInputs,
  readVariables,
  resultLine,
  runInRounds,
  secretLabelsInOutputs,
  standingLines,
  unlessAborted,
  type VariableOption,
} from "@landform/project";
import type { State } from "@landform/state";
import type { Call } from "./call.js";
import { checkSavedPlan, checkVariableFiles, movesCheck, warnOfDependents } from "./environment.js";
import { errorDiagnostic } from "./error.js";
import { fromEngineEvent } from "./events.js";
import { maskedResultLines } from "./json-lines.js";
import type { ApplySettings, EvaluateOptions, PlanSettings, PolicyOptions } from "./options.js";
import { otherWorkspaces } from "./other-workspaces.js";
import { LandformPlan, type PlanContent, type PlanSummary } from "./plan.js";
import type { Runner } from "./runner.js";
import { parsed } from "./state.js";

/** The result of a successful apply. */
export interface ApplyOutcome {
  /** The root module's outputs. */
  readonly outputs: PlainObject;
  /** What was done. */
  readonly summary: PlanSummary;
  /** The resources whose changes the plan has deferred. Plan and apply again unless this is empty. */
  readonly waiting: readonly string[];
  readonly warnings: readonly Diagnostic[];
}

/** A project with the values of its variables. */
export interface LoadedProject {
  readonly project: Project;
  readonly variables: InputValues;
}

/**
 * Load the project, read its variables and call `use`. Only the state reveals some required providers, so `use` checks
 * it with `isReady`. If that fails and `use` returns undefined, the project is initialized and `use` is called again.
 */
export async function withProject<T>(
  runner: Runner,
  call: Call,
  options: EvaluateOptions & Pick<PlanSettings, "mode">,
  use: (loaded: LoadedProject, isReady: (state: State) => boolean) => Promise<T | undefined>,
): Promise<T> {
  runner.checkInputs(call, options.mode);
  const given = runner.variables(call, options);
  const project = await runner.load(call, given);
  await checkVariableFiles(call, runner.settings, project, given);
  call.check(undeclaredVariables(project, runner.settings.options, options));
  const variables = call.take(await readVariables(project, given));
  const first = await use({ project, variables }, (state) => !runner.mayInit || !lacksProviders(project, state));
  const value = first ?? (await use({ project: await runner.init(call, given), variables }, () => true));
  return call.take({ value, diagnostics: [] });
}

/** A value for an undeclared variable is an error, as with `-var`. */
export function undeclaredVariables(
  { root }: Pick<Project, "root">,
  ...options: readonly EvaluateOptions[]
): readonly Diagnostic[] {
  return options
    .flatMap(({ variables = {} }) =>
      Object.keys(variables).filter((name) => Reflect.get(variables, name) !== undefined),
    )
    .filter((name) => !root.module.variables.has(name))
    .map((name) =>
      errorDiagnostic(
        "Value for undeclared variable",
        `The option "variables" sets "${name}", but the root module declares no such variable. Correct the name or add a "variable" block.`,
      ),
    );
}

export function runOptions(call: Call, project: Project, { parallelism, limits }: EvaluateOptions): RunOptions {
  return { signal: call.signal, onEvent: progressListener(call, project), parallelism, limits };
}

function progressListener(call: Call, { dialect }: Pick<Project, "dialect">): NonNullable<RunOptions["onEvent"]> {
  return (event) => {
    const line = call.print && progressText(event, dialect, plain);
    if (line) call.print?.(line);
    call.jsonLog?.event(event);
    call.emit(fromEngineEvent(event));
  };
}

export async function createPlan(runner: Runner, call: Call, options: PlanSettings): Promise<LandformPlan> {
  const planned = await runFromStart(runner, call, "plan", options);
  call.checkSignal();
  runner.plannedVariables.add(digestOfVariables(planned.plan));
  return new LandformPlan(await contentFor(planned), call.warnings);
}

export async function planAndApply(
  runner: Runner,
  call: Call,
  options: PlanSettings & ApplySettings,
): Promise<ApplyOutcome> {
  return outcomeOf(call, (await runFromStart(runner, call, "apply", options)).result);
}

async function runFromStart(
  runner: Runner,
  call: Call,
  goal: PlanRequest["goal"],
  options: PlanSettings & ApplySettings,
) {
  // The engine's errors would not say which address is wrong.
  const addresses = optionDeclarations.flatMap(({ name, type }): unknown =>
    type === "addresses" ? options[name] : [],
  );
  for (const address of addresses) if (typeof address === "string") parsed(call, parsePattern, address);
  await warnOfDependents(call, runner.settings, options.mode);
  return withProject(runner, call, options, async (loaded, acceptsState) => {
    call.check(addressProblems(options, loaded.project.dialect));
    const showPlan: RunHooks["showPlan"] = async (planned, findings) => {
      if (planned.plan.errored) return;
      if (hasErrors(findings)) call.deniedPlan = await contentFor(planned);
      call.print?.(new LandformPlan(await contentFor(planned), []).text({ secrets: call.secrets }));
      if (call.jsonLog)
        for (const line of planLines(hideConcealed(planned.plan), planned.project.dialect)) call.jsonLog.line(line);
    };
    const { result, project } = await run(runner, call, { ...loaded, goal }, options, { acceptsState, showPlan });
    return result.plan && { project, plan: result.plan, result };
  });
}

/** Call `runPlan` on behalf of `call`, which ends if there are errors. */
async function run(
  runner: Runner,
  call: Call,
  start: Pick<PlanRequest, "goal" | "project" | "variables" | "earlierPlan">,
  options: PlanSettings & ApplySettings,
  hooks: Pick<RunHooks, "acceptsState" | "showPlan"> = {},
): Promise<{ readonly result: RunResult; readonly project: Project }> {
  const policies = await loadPolicies(runner, call, options);
  const guard = (reviewer: PlanReviewer): PlanReviewer => guardReviewer(runner, call, reviewer);
  const request: PlanRequest = {
    ...start,
    options: declaredOptions(options),
    isStage: runner.settings.environment?.root.settings.isStage,
    policies: { ...policies, reviewers: policies.reviewers.map(guard) },
    state: runner.stateAccess(call),
    secrets: call.secrets,
    signal: call.signal,
    drain: options.drain,
    checkMoves: movesCheck(call, runner.settings, start),
  };
  const reviewers = ownReviewers(runner, call, options).map(guard);
  const allHooks: RoundHooks = {
    ...hooks,
    onNextRound: (round) => showLine(call, nextRoundLine(round)),
    report: (diagnostics) => call.recordMasked(diagnostics),
    onUnsavedState: (stateJson) => call.keepUnsaved(stateJson),
    showTimings: (timings) => call.recordTimings(timings),
    watch: (_, work) => work(progressListener(call, start.project)),
    reviewers,
    isAutoApproved: reviewers.length === 0,
    allowUnknownCreates: options.allowUnknownCreates,
  };
  const others = otherWorkspaces.get(options);
  const ended = others
    ? await (await import("@landform/multi-root/plan-workspace")).planWorkspace(request, allHooks, others)
    : { result: await runInRounds(request, allHooks), project: start.project };
  if (ended.result.kind === "failed" && ended.result.standing !== undefined) {
    call.standing = ended.result.standing;
    call.printDiagnostics();
    for (const line of standingLines(call.standing)) showLine(call, line);
  }
  call.check([]);
  return ended;
}

async function contentFor({ project, plan }: PlanToReview): Promise<PlanContent> {
  return { project, plan, schemas: await planSchemas(project, plan) };
}

export async function loadPlan(runner: Runner, call: Call, file: string | Uint8Array, options: EvaluateOptions) {
  if (!(file instanceof Uint8Array)) call.checkString("The path of a saved plan", file);
  const projectOptions = runner.projectOptions(runner.variables(call, options));
  const opened = await openPlanFile(file, { ...projectOptions, toApply: true });
  call.sources = opened.value?.project.lookup;
  const { project: loaded, plan, schemas }: PlanContent = call.take(opened);
  const { marks, rootRecord } = plan.metadata;
  const needsMarks = loaded.otherStates === undefined && (marks ?? rootRecord ?? loaded.sensitiveInputs) !== undefined;
  const project = needsMarks
    ? (await import("@landform/multi-root/other-states")).withSavedPlanSecretsMasked(loaded, plan)
    : loaded;
  await findUnreadSecrets(project, plan);
  return { project, plan, schemas };
}

/** Apply a plan that was made earlier, unless it is for another project or the state has changed since. */
export async function applyEarlierPlan(
  runner: Runner,
  call: Call,
  content: PlanContent,
  options: ApplySettings,
): Promise<ApplyOutcome> {
  await checkSavedPlan(call, runner.settings, content);
  const { project, plan } = content;
  runner.checkInputs(call, plan.mode);
  const { directory, backend } = runner.settings.project;
  if (project.directory !== directory || ownBackend(project) !== backend)
    call.fail("Plan is for another project", "Apply the plan with the project that created or loaded it.");
  call.sources = project.lookup;
  call.check(projectMismatches(plan, { ...project, workspace: runner.workspace }));
  call.check(undeclaredVariables(project, options));
  const variables = await inputsFor(runner, call, content, options);
  const { result } = await run(runner, call, { goal: "apply", project, variables, earlierPlan: plan }, options);
  return outcomeOf(call, result);
}

async function inputsFor(runner: Runner, call: Call, { project, plan }: PlanContent, options: EvaluateOptions) {
  const { options: defaults, project: own, memory } = runner.settings;
  const given = runner.givenVariables(call, options);
  const isEphemeral = (name: string): boolean => project.root.module.variables.get(name)?.ephemeral === true;
  const ephemeralEnv = Object.fromEntries(
    Object.entries(own.env ?? {}).filter(([name]) => isEphemeral(name.replace(/^TF_VAR_/, ""))),
  );
  // The roots file supplies only ephemeral values, because the plan has its others.
  const read = (env: Project["env"], all: readonly VariableOption[]) =>
    readSavedPlanInputs({ ...project, env }, plan, [...(runner.settings.environment?.variables ?? []), ...all], all);
  if (!runner.plannedVariables.has(digestOfVariables(plan))) {
    const all = [...runner.givenVariables(call, defaults), ...given];
    const inputs = await read(ephemeralEnv, all);
    // The automatic variables files of a project in memory, which override `TF_VAR_`, are not read here.
    const withEnv = memory ? inputs : await read(own.env ?? {}, all);
    if (withEnv.diagnostics.length > inputs.diagnostics.length) call.record([ignoredEnvironment]);
    return call.take(inputs);
  }
  if (plan.metadata.inputs !== undefined && given.length === 0) return plan.metadata.inputs;
  // This project has planned with these values, which override its own. Those then supply only ephemeral values.
  const ephemeral = Object.entries(defaults.variables ?? {}).filter(([name]) => isEphemeral(name));
  const all = [...runner.givenVariables(call, { variables: Object.fromEntries(ephemeral) }), ...given];
  return call.take(await read(ephemeralEnv, all));
}

function digestOfVariables({ variables }: PlanToReview["plan"]): string {
  const entries = [...variables].map(([name, marked]) => {
    const { value } = withoutMarksDeep(marked);
    return JSON.stringify([name, valueToJson(value, value.type)]);
  });
  return createHash("sha256").update(entries.sort().join()).digest("base64");
}

async function outcomeOf(call: Call, result: RunResult): Promise<ApplyOutcome> {
  if (result.kind !== "applied") {
    const hasEarlierRounds = "counts" in result;
    const effect = hasEarlierRounds ? "only the earlier rounds were applied" : "nothing was changed";
    call.fail("Plan not approved", `A reviewer declined the plan, so ${effect}.`);
  }
  call.printDiagnostics();
  const outputs = await outputsAfter(result.plan, result.state, result.project);
  call.print?.(resultText(result, outputs, call.secrets));
  if (call.jsonLog) for (const line of maskedResultLines(result, call.secrets)) call.jsonLog.line(line);
  // The caller may start the next round by itself, so this line gives no advice.
  showLine(call, deferredLine(result.plan, "plan"));
  const { added, changed, destroyed, imported, forgotten } = result.counts;
  const summary = { add: added, change: changed, destroy: destroyed, import: imported, forget: forgotten };
  return { outputs: outputsOf({ outputs }), summary, waiting: deferredBlocks(result.plan), warnings: call.warnings };
}

function showLine(call: Call, line: LogLine | undefined): void {
  if (line === undefined) return;
  call.print?.(`\n${escapeLine(line.message)}\n`);
  call.jsonLog?.line(line);
}

function resultText({ plan, counts }: AppliedRun, stored: State["outputs"], secrets: readonly string[]): string {
  const isDestroy = plan.mode === "destroy";
  const result = `\n${resultLine(counts, isDestroy, !plan.metadata.isRound)}\n`;
  if (isDestroy || stored.size === 0) return result;
  const outputs = concealSecretOutputs(stored, secrets);
  const note = hidingNote(secretLabelsInOutputs(outputs));
  const lines = outputLines(outputs, { showSensitive: false });
  return `${result}\nOutputs:\n\n${lines}${note === undefined ? "" : `\n${escapeLine(note)}\n`}`;
}

/** The policies of the project, and those of one operation. */
export function policySources(
  { settings: { options, base } }: Runner,
  { policies = [] }: PolicyOptions,
): readonly PolicySource[] {
  return [...(options.policies ?? []), ...policies].map((source) =>
    typeof source === "string" ? path.resolve(base, source) : source,
  );
}

async function loadPolicies(runner: Runner, call: Call, options: PolicyOptions): Promise<Policies> {
  const opened = await openPolicies(policySources(runner, options), runner.settings.project.env ?? {});
  call.sources = opened.value.withSources(call.sources);
  return call.take(opened);
}

function ownReviewers(runner: Runner, call: Call, options: ApplySettings): readonly PlanReviewer[] {
  const plans = new WeakMap<PlanToReview["plan"], LandformPlan>();
  return [runner.settings.options.review ?? [], options.review ?? []].flat().map((reviewer) => async (planned) => {
    const plan = plans.get(planned.plan) ?? new LandformPlan(await contentFor(planned), call.warnings);
    plans.set(planned.plan, plan);
    return reviewer(plan);
  });
}

/** A reviewer is the caller's code: it may never return, and it must not queue an operation behind its own. */
function guardReviewer(runner: Runner, call: Call, reviewer: PlanReviewer): PlanReviewer {
  return async (planned) => {
    runner.isReviewing = true;
    try {
      const review = async () => ({ verdict: await reviewer(planned) });
      const reviewed = await unlessAborted(review(), call.signal);
      return reviewed === undefined || call.signal.aborted ? [operationCanceled] : reviewed.verdict;
    } finally {
      runner.isReviewing = false;
    }
  };
}
