import { formatAbsResourceInstance } from "@landform/addrs";
import type { InputValue } from "@landform/config";
import { concealingMarks, isWhollyKnown, type Value, withMarks } from "@landform/cty";
import { DiagnosticList, hasErrors, isLossReport } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { type Action, type Plan, withDoubtedObjects } from "@landform/plan";
import {
  type ApplyJournal,
  endUnknownCreate,
  isHealthRecord,
  type ProviderOperation,
  replaceRecords,
  type State,
  WorkingState,
} from "@landform/state";
import { errorAt, executionHalted } from "../diagnostics.js";
import { findTiedChanges } from "../explanation/tied-changes.js";
import { buildApplyGraph } from "../graph/build-apply-graph.js";
import { indexInvocations } from "../graph/index-invocations.js";
import { isPlanned, partialApplyWarning } from "../graph/selection.js";
import type { ApplyRequest, ApplyResult, InputValues, OperationContext } from "../operation.js";
import { loadSchemas } from "../providers/load-schemas.js";
import type { ProviderInstances } from "../providers/provider-instances.js";
import { withProviders } from "../providers/with-providers.js";
import { removedBlocks } from "../refactoring/removed-blocks.js";
import { CheckResults } from "../resource/checks/check-results.js";
import { declareChecks, recordedChecks } from "../resource/checks/declare-checks.js";
import { unexpandedIn } from "../resource/deferral/unexpanded.js";
import type { Effect, Findings } from "../resource/findings.js";
import { changesWithoutConfig } from "../resource/generated-config/changes-without-config.js";
import { shownImport } from "../resource/shown-import.js";
import { indexState } from "../state-index.js";
import type { ApplyRun } from "../walk/apply/apply-run.js";
import { recordApplyEffect } from "../walk/apply/apply-vertex.js";
import { type ChangeStep, ChangeTally, isChange } from "../walk/apply/change-tally.js";
import { DeletionsFirst, isMixed } from "../walk/apply/deletions-first.js";
import { expectedDurations } from "../walk/apply/durations.js";
import type { PlannedInstances } from "../walk/apply/expand-planned.js";
import { plannedOperations } from "../walk/apply/planned-operations.js";
import { rankVertices } from "../walk/apply/ranks.js";
import { restoreUnstorableOutputs } from "../walk/apply/storable-outputs.js";
import { createRun, type RunInput } from "../walk/create-run.js";
import { inspectionOf } from "../walk/inspect.js";
import {
  addedOrders,
  addedRefusals,
  createApplyAdditions,
  loadConfirmation,
  loadRollouts,
  type RolloutApply,
  withStageGuard,
} from "./apply-additions.js";
import { applyDrained, Drain } from "./drain.js";
import { UncheckedImports } from "./unchecked-imports.js";
import { UnverifiedResults } from "./unverified-results.js";
import { withTracedErrors } from "./with-traced-errors.js";

/** Apply a plan. The returned state records every completed change, even when there are errors. */
export function apply(context: OperationContext, request: ApplyRequest): Promise<ApplyResult> {
  return withProviders(context, async (providers) => {
    const diags = new DiagnosticList();
    // A doubted object stays in every state that is saved, until a provider with its real settings has missed it too.
    const prior = withDoubtedObjects(request.plan);
    const rollouts = await loadRollouts(request.plan, prior);
    // A normal apply without a rollout rule has no members, so it ends their records.
    const start = rollouts?.start ?? (request.plan.mode === "normal" ? replaceRecords(prior, isHealthRecord) : prior);
    const working = new WorkingState(start);
    restoreUnstorableOutputs(working, request.plan);
    await applyTo(working, { context, request, providers, start, rollouts }, diags);
    const { variableSources } = request.plan;
    const given = { variables: variablesOf(request.plan, request.variables), variableSources };
    return withTracedErrors({ state: working.snapshot(), diagnostics: diags.items }, context, given);
  });
}

interface Applying {
  readonly context: OperationContext;
  readonly request: ApplyRequest;
  readonly providers: ProviderInstances;
  /** The state before the first change. */
  readonly start: State;
  readonly rollouts: RolloutApply | undefined;
}

async function applyTo(working: WorkingState, applying: Applying, diags: DiagnosticList): Promise<void> {
  const { context, request, providers, start, rollouts } = applying;
  // The setting also counts for a plan that another tool has saved.
  const plan = context.exact === true && request.plan.exact !== true ? { ...request.plan, exact: true } : request.plan;
  if (plan.errored) {
    const detail = "Planning ended with an error, or a policy denied this plan. Fix that and create a new plan.";
    diags.add(errorAt(undefined, "Cannot apply incomplete plan", detail));
    return;
  }
  diags.addAll(changesWithoutConfig(plan));
  if (diags.hasErrors) return;
  const schemas = await loadSchemas(context, start, providers, diags);
  if (diags.hasErrors) return;
  const built = buildApplyGraph(context, plan, schemas, diags, { ...addedOrders(plan), ...rollouts?.orders });
  if (built === undefined || diags.hasErrors) return;
  const { graph, facts, input, instanceActions } = built;
  const { config, dialect } = input;
  const runInput: RunInput = {
    context: withStageGuard(context, plan, schemas),
    schemas,
    providers,
    variables: variablesOf(plan, request.variables),
    rules: plan.lifecycleRules,
    isApply: true,
    unexpanded: unexpandedIn(plan.deferred),
    deferralAllowed: plan.deferred.length > 0,
    planTime: plan.timestamp,
    ...(plan.functionResults && { functionResults: { kind: "check", hashes: plan.functionResults } }),
  };
  const planned: PlannedInstances = {
    plan,
    prior: plan.doubtedObjects === undefined ? input.state : indexState(plan.priorState),
    leaving: leavingInstances(plan),
    deferred: deferredInstances(plan),
  };
  diags.addAll(await addedRefusals(built, runInput, planned));
  if (diags.hasErrors) return;
  const confirmation = await loadConfirmation(plan);
  const unchecked = new UncheckedImports(runInput.context.guard === undefined ? [] : plan.changes);
  const unverified = new UnverifiedResults(graph, plan);
  const storable = (state: State): State => unverified.omitFrom(unchecked.omitFrom(state));
  const journal = request.onStart?.(storable(start));
  journal?.expect?.(() => rollouts?.operations(built) ?? plannedOperations(graph, plan), context.parallelism);
  const drain = new Drain(context.drain, plan, () => findTiedChanges({ config, dialect, plan, schemas }));
  const interruptions = [context.signal, journal?.halted].filter((signal) => signal !== undefined);
  const interrupted = AbortSignal.any(interruptions);
  const stop = AbortSignal.any([...interruptions, drain.stopped]);
  const tally = new ChangeTally(graph.vertices, working);
  request.onWalk?.(() => tally.standing());
  const deletionsFirst = isMixed(plan) ? new DeletionsFirst() : undefined;
  // A rank would let a creation overtake a deletion, or keep a replaced object down for longer.
  const rankOf = deletionsFirst === undefined ? rankVertices(graph, expectedDurations(plan, context)) : undefined;
  const run: ApplyRun = {
    ...createRun({ ...runInput, rankOf }),
    deletionsFirst,
    ...planned,
    timeline: request.timeline,
    plannedOutputs: knownOutputs(plan),
    facts,
    isSelected: (block, address) => isPlanned(input.selection, block, address),
    working,
    invocationsOf: indexInvocations(plan.invocations),
    instanceActions,
    tally,
    destroyed: [],
    checks: new CheckResults(),
    removed: removedBlocks(config, dialect),
    isStopping: () => stop.aborted,
    enqueue: (operation) => journal?.enqueue?.(operation),
    begin: (operation) => {
      if (!drain.admits(operation)) return false;
      tally.begin(operation);
      endUnknownCreate(working, operation);
      // The drain relies on an admitted change being made, even if the apply stops while the journal is written.
      return journal === undefined || beginOperation(operation, journal, interrupted);
    },
    record: (effect) => {
      recordApplyEffect(effect, run);
      if (effect.kind === "providerConfigured") unchecked.allow(effect.provider.address);
      unverified.record(effect);
      writeJournal(effect, journal);
      if (effect.kind === "object") request.onState?.(() => storable(working.snapshot()));
    },
  };
  declareChecks(config, run.checks);
  expectChecks(plan, run.checks);
  // These actions run inside the vertices of changes, which count as uses of the resource's provider only.
  if (instanceActions.size > 0) for (const { provider } of plan.invocations) providers.retain(provider);
  reportGeneratedImports(plan, context);
  const { execute, walk, finish, readBack } = createApplyAdditions(
    built,
    run,
    diags,
    rollouts && {
      rollouts,
      store: async () => (await request.store?.(() => storable(working.snapshot()))) ?? [],
      mayGoOn: () => !stop.aborted && drain.admitsWave(),
    },
    confirmation,
  );
  await walk({
    name: plan.mode === "destroy" ? "walkDestroy" : "walkApply",
    releasesProviders: request.inspect === undefined,
    run,
    execute: (vertex) => (isChange(vertex) ? count(vertex, execute(vertex), run, request) : execute(vertex)),
    record: run.record,
    signal: stop,
  });
  await finish();
  // An interrupt from here on has stopped no change, so the apply still succeeds.
  const wasInterrupted = context.signal?.aborted === true;
  await readBack();
  await request.inspect?.(inspectionOf(run), diags.items);
  diags.addAll(await run.openObjects.close());
  conclude(run);
  if (wasInterrupted) diags.add(executionHalted);
  // A loss is found after the last change, so it leaves the state as a success would.
  if (hasErrors(diags.items.filter((each) => !isLossReport(each)))) unchecked.removeFrom(working);
  unverified.removeFrom(working);
  if (journal?.halted?.aborted === true) diags.add(notRecordable);
  if (drain.stopped.aborted) diags.add(applyDrained);
  if (plan.targets.length + plan.excludes.length > 0) diags.add(partialApplyWarning(dialect));
}

/** These objects have no block in the plan's configuration, and so no vertex. They are in its prior state already. */
function reportGeneratedImports({ changes }: Plan, { onEvent }: OperationContext): void {
  for (const { address, change } of changes) {
    if (change.generatedConfig === undefined || change.importing === undefined) continue;
    onEvent?.({ kind: "importStart", address, ...shownImport(change.importing) });
    onEvent?.({ kind: "importDone", address, ...shownImport(change.importing) });
  }
}

function deferredInstances({ deferred }: Plan): ApplyRun["deferred"] {
  const current = deferred.filter(({ change }) => change.deposedKey === undefined);
  return new Map(current.map(({ change }) => [formatAbsResourceInstance(change.address), change]));
}

function leavingInstances({ changes, deferred }: Plan): ReadonlySet<string> {
  const all = [...changes, ...deferred.map(({ change }) => change)];
  const leaving = all.filter(({ change, deposedKey }) => deposedKey === undefined && isRemoval(change.action));
  return new Set(leaving.map(({ address }) => formatAbsResourceInstance(address)));
}

const isRemoval = (action: Action): boolean => action === "delete" || action === "forget";

function knownOutputs({ outputChanges }: Plan): ReadonlyMap<string, Value> {
  const known = outputChanges.filter(({ action, after }) => action !== "delete" && isWhollyKnown(after));
  return new Map(
    known.map(({ name, after, concealed, secretLabels = [] }) => [
      name,
      concealed ? withMarks(after, concealingMarks(...secretLabels)) : after,
    ]),
  );
}

async function count(
  vertex: ChangeStep,
  step: Findings | Promise<Findings>,
  run: ApplyRun,
  { onChangeEnd }: ApplyRequest,
): Promise<Findings> {
  const findings = await step;
  run.tally.end(vertex, findings);
  onChangeEnd?.();
  return findings;
}

/** Conditions that were checked during planning are checked again during apply. */
function expectChecks({ checkResults }: Plan, checks: CheckResults): void {
  for (const { objectKind, configAddress, status, objects } of checkResults) {
    // In a plan file, a check that was not evaluated also has no objects.
    if (objects === undefined || (objects.length === 0 && status === "unknown")) continue;
    checks.expect({ objectKind, configAddress, addresses: objects.map(({ address }) => address) });
  }
}

function writeJournal(effect: Effect, journal: ApplyJournal | undefined): void {
  if (effect.kind === "object") journal?.change(effect);
  else if (effect.kind === "journalEnd") journal?.end(effect.operation);
}

/** A remote journal takes time, during which the run may be interrupted or lose its lock. */
function beginOperation(
  operation: ProviderOperation,
  journal: ApplyJournal,
  stop: AbortSignal,
): boolean | Promise<boolean> {
  const mayStart = () => {
    if (stop.aborted) journal.end(operation);
    return !stop.aborted;
  };
  const recording = journal.begin(operation);
  return recording instanceof Promise ? recording.then(mayStart) : mayStart();
}

const notRecordable = errorAt(
  undefined,
  "Apply stopped early",
  "Changes could no longer be recorded safely. Those that were running have finished, and no others were started.",
);

/** The variable values stored in the plan, plus the ephemeral ones, which the caller supplies again. */
function variablesOf(plan: Plan, given: InputValues): InputValues {
  const remembered = Array.from(plan.variables, ([name, value]): [string, InputValue] => [
    name,
    { value, source: "plan" },
  ]);
  return new Map([...remembered, ...given]);
}

function conclude({ plan, working, checks, context }: ApplyRun): void {
  for (const { name, action } of plan.outputChanges) if (action === "delete") working.removeOutput(name);
  // A failed apply of Terraform leaves such resources behind.
  working.pruneEmptyResources();
  if (plan.mode === "destroy" && working.snapshot().resources.size === 0) working.setHealthRecords(new Map());
  // Applying a refresh-only plan reads no data sources and checks no resources: only the plan knows the results.
  const results = plan.mode === "refresh-only" ? plan.checkResults : recordedChecks(checks, context.dialect);
  const keepsCheckBlocks = hasFeature(context.dialect, "checkBlockResults");
  working.setCheckResults(results.filter(({ objectKind }) => keepsCheckBlocks || objectKind !== "check"));
}
