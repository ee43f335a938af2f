import { type AbsActionInstance, type ConfigResource, formatAbsResource, formatConfigResource } from "@landform/addrs";
import type { CheckConfig } from "@landform/config";
import { isWhollyKnown } from "@landform/cty";
import type { Graph } from "@landform/dag";
import { type Diagnostic, DiagnosticList, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { Plan } from "@landform/plan";
import { isEmptyState } from "@landform/state";
import { AddedNotes } from "../additions/common/added-notes.js";
import { type PlanAttempt, planRound } from "../additions/rounds/plan-round.js";
import { errorAt, executionHalted, warningAt } from "../diagnostics.js";
import { ConstantLocals } from "../evaluate/constant-locals.js";
import { buildGraph } from "../graph/build-graph.js";
import { configGraph, graphWithoutImports } from "../graph/config-graph.js";
import { destroyPlanGraph } from "../graph/destroy-plan-graph.js";
import { excludedMoves } from "../graph/excluded-moves.js";
import { expandComponents, expandReplacements } from "../graph/expand-components.js";
import { parseInvoke } from "../graph/parse-invoke.js";
import { resourceFacts } from "../graph/resource-facts.js";
import { neededBy, selectToDestroy } from "../graph/select-to-destroy.js";
import { parseSelection, type Selection, selectionWarning } from "../graph/selection.js";
import { buildSharedGraph } from "../graph/shared-graphs.js";
import type { ConfigVertex } from "../graph/vertex.js";
import type { OperationContext, PlanRequest } from "../operation.js";
import { loadSchemas } from "../providers/load-schemas.js";
import { withProviders } from "../providers/with-providers.js";
import { missingImportTargets, movedImportTargets, notGenerated } from "../refactoring/import-targets.js";
import { missedComponentObjects } from "../refactoring/missed-components.js";
import { blockedMoves, type Moves, moveObjects, noMoves } from "../refactoring/move-objects.js";
import { forgottenObjects, type RemovedBlock, removedBlocks, stillDeclared } from "../refactoring/removed-blocks.js";
import { replacedComponentObjects } from "../refactoring/replaced-components.js";
import { unconvertedMoves } from "../refactoring/unconverted-moves.js";
import { validateMoves } from "../refactoring/validate-moves.js";
import { declareChecks, expectRootOutputs } from "../resource/checks/declare-checks.js";
import { nothingFound } from "../resource/findings.js";
import { withPlaceholders } from "../resource/generated-config/placeholders.js";
import { checkRuleAttributes } from "../rules/check-rule-attributes.js";
import { type EvaluatedRule, evaluateRules } from "../rules/evaluate-rules.js";
import { protectedObjects, withStoredAddresses } from "../rules/protected-objects.js";
import { stackRollouts } from "../rules/stack-rollouts.js";
import { indexState, type StateIndex } from "../state-index.js";
import { checkableObjects } from "../walk/evaluate-check.js";
import { inspectionOf } from "../walk/inspect.js";
import { checkInvocations } from "../walk/invocations/check-invocations.js";
import { assemblePlan } from "../walk/plan/assemble-plan.js";
import { unclaimedComponents } from "../walk/plan/claim-stack-instances.js";
import { createPlanRun, type PlanRunInput } from "../walk/plan/create-plan-run.js";
import { deferDeletions } from "../walk/plan/defer-deletions.js";
import { deferStackComponents } from "../walk/plan/defer-stack-components.js";
import { deferUnverifiable } from "../walk/plan/defer-unverifiable.js";
import { EarlyReads, mostWaitingBlocks } from "../walk/plan/early-reads.js";
import { withNewMatches } from "../walk/plan/find-new-matches.js";
import { keepStoredReads } from "../walk/plan/keep-stored-reads.js";
import { planDestroyVertex } from "../walk/plan/plan-destroy-vertex.js";
import type { PlanResults } from "../walk/plan/plan-results.js";
import type { MoveTrial, PlanRun } from "../walk/plan/plan-run.js";
import { planVertex, recordPlanEffect } from "../walk/plan/plan-vertex.js";
import { withReadLimitAdvice } from "../walk/plan/read-limit-advice.js";
import { unmatchedPatterns } from "../walk/plan/unmatched-patterns.js";
import { unknownReplacements } from "../walk/plan/unmatched-replacements.js";
import { unmatchedRules } from "../walk/plan/unmatched-rules.js";
import { withinInstanceLimit } from "../walk/plan/within-instance-limit.js";
import { walk } from "../walk/walk.js";
import { checkApplyOrder } from "./check-apply-order.js";
import { addedMembers, addWaves, amendRefresh, amendResults, guardPlan, nameUnconfirmed } from "./plan-additions.js";
import { validateConfig } from "./validate.js";
import { withTracedErrors } from "./with-traced-errors.js";

/**
 * Compute the changes that make the infrastructure match the configuration. With errors, the result may hold a partial
 * plan, which can be shown but not applied.
 */
export async function plan(
  context: OperationContext,
  request: PlanRequest,
  moveTrial?: MoveTrial,
): Promise<WithDiagnostics<Plan | undefined>> {
  const result = await planRound((providersWait) => planOnce(context, request, { moveTrial, providersWait }));
  return moveTrial === undefined ? withTracedErrors(result, context, request) : result;
}

function planOnce(
  context: OperationContext,
  request: PlanRequest,
  { moveTrial, providersWait }: Required<Pick<Planning, "moveTrial" | "providersWait">>,
): Promise<PlanAttempt> {
  return withProviders(context, async (providers) => {
    const startedAt = context.now?.() ?? new Date();
    const diags = new DiagnosticList();
    const functionResults = new Map<string, string>();
    const constants = new ConstantLocals();
    const notes = new AddedNotes();
    const planned = withGeneratedConfig(context, request);
    const schemas = await loadSchemas(planned.context, request.priorState, providers, diags);
    if (!diags.hasErrors) await context.providerInputs?.collect(context.config.module, schemas, context.dialect);
    if (!diags.hasErrors) await validateConfig(context, providers, schemas, diags, constants);
    if (!diags.hasErrors && request.mode !== "normal" && request.forceReplace.length > 0) diags.add(unsupportedMode);
    const invoke = parseInvoke(request, context.dialect, diags);
    if (diags.hasErrors) return { value: undefined, diagnostics: diags.items };
    const rules = evaluateRules(context, request.variables, diags);
    diags.addAll(checkRuleAttributes(rules, planned.context.config, schemas));
    if (request.mode === "normal") diags.addAll(stackRollouts(rules, context.config));
    diags.addAll(unclaimedComponents(context.config, request.priorState));
    const moves = moveObjects(context.config, request.priorState, context.dialect);
    const surroundings = { config: context.config, ...moves };
    const addresses = expandComponents(request, surroundings, diags);
    const forceReplace = expandReplacements(request.forceReplace, surroundings, diags);
    const selection = parseSelection(addresses, { config: context.config, states: [moves.state] }, diags);
    if (selection !== undefined && !diags.hasErrors) {
      diags.add(selectionWarning([...request.targets, ...request.excludes], context, moves.state));
      diags.addAll(excludedMoves(moves, selection));
    }
    if (diags.hasErrors) return { value: undefined, diagnostics: diags.items };
    const removed = removedBlocks(context.config, context.dialect);
    diags.addAll(planProblems(context, request, removed));
    diags.addAll(deprecatedInputs(context, request));
    if (diags.hasErrors) return { value: undefined, diagnostics: diags.items };
    const requested: Planning = {
      ...planned,
      request: { ...request, ...addresses, forceReplace },
      providers,
      schemas,
      constants,
      moves,
      removed,
      rules,
      selection,
      invoke,
      startedAt,
      functionResults,
      moveTrial,
      providersWait,
      notes,
    };
    const planning = await withNewMatches(requested, diags);
    if (diags.hasErrors) return { value: undefined, diagnostics: diags.items };
    // Terraform still plans the rest, so that a partial plan can be shown.
    const lost = hasFeature(context.dialect, "missingImportTargetsStopPlan")
      ? []
      : lostImports(context, request, planning.selection);
    const results = request.mode === "destroy" ? await planDestroy(planning, diags) : await planConfig(planning, diags);
    if (results !== undefined) diags.addAll(lost);
    if (results !== undefined && moveTrial === undefined)
      diags.addAll(protectedObjects(rules, withStoredAddresses(results.changes, moves.moved), context.dialect));
    if (context.signal?.aborted === true) diags.add(executionHalted);
    if (results === undefined) return { value: undefined, diagnostics: diags.items };
    const added = addedMembers(results, notes, planning);
    const value = assemblePlan({ ...planning, context, results, functionResults, added, errored: diags.hasErrors });
    if (moveTrial !== undefined) return { value, diagnostics: diags.items };
    const findings = [...guardPlan(value, planning), ...(await nameUnconfirmed(value))];
    if (request.discardsChanges !== true) findings.push(...(await addWaves(value, planning)));
    diags.addAll(findings);
    if (hasErrors(findings)) return { value: { ...value, errored: true }, diagnostics: diags.items };
    // The waves were cut from the apply graph, so it has no cycle.
    if (value.rollouts === undefined) checkApplyOrder(planned.context, value, schemas, diags);
    return { value, diagnostics: diags.items, walked: { results, notes } };
  });
}

const unsupportedMode = errorAt(
  undefined,
  "Unsupported plan mode",
  "-replace cannot be combined with -destroy or -refresh-only. Remove one of the options.",
);

/** Warn about deprecated root module variables that were given a value. */
function deprecatedInputs({ config, dialect }: OperationContext, { variables }: PlanRequest): readonly Diagnostic[] {
  return [...config.module.variables.values()].flatMap(({ name, deprecated, deprecatedRange, range }) => {
    if (deprecated === undefined || !variables.has(name)) return [];
    if (hasFeature(dialect, "nullSkipsDeprecation")) {
      const isNull = variables.get(name)?.value.kind === "null";
      return isNull ? [] : [warningAt(deprecatedRange, "Deprecated variable got a value", deprecated)];
    }
    const detail = `var.${name} was given a value, but is deprecated: ${deprecated}`;
    return [warningAt(range, "Deprecated variable used from the root module", detail)];
  });
}

/** Validate `removed` and `import` blocks statically. */
function planProblems(
  { config, dialect }: OperationContext,
  request: PlanRequest,
  removed: readonly RemovedBlock[],
): readonly Diagnostic[] {
  const moved = hasFeature(dialect, "importTargetErrorsAtBlock") ? movedImportTargets(config) : [];
  if (request.mode !== "normal" || moved.length > 0) return moved;
  const isGenerating = request.generateConfigPath !== undefined;
  // Nothing is generated for a resource that is in the state. Terraform plans to destroy it, OpenTofu fails.
  const needsBlock = (target: ConfigResource) =>
    !isGenerating || request.priorState.resources.has(formatConfigResource(target));
  const lost = hasFeature(dialect, "missingImportTargetsStopPlan")
    ? missingImportTargets(config, dialect, needsBlock)
    : [];
  return [...(isGenerating ? notGenerated(config, dialect) : []), ...lost, ...stillDeclared(removed, config, dialect)];
}

function lostImports(
  { config, dialect }: OperationContext,
  request: PlanRequest,
  selection: Selection | undefined,
): readonly Diagnostic[] {
  if (request.mode !== "normal" || request.generateConfigPath !== undefined) return [];
  const isSelected = (block: ConfigResource): boolean => selection === undefined || selection.targets.concerns(block);
  return missingImportTargets(config, dialect, isSelected);
}

/** Add a placeholder resource for each import target whose configuration will be generated. */
function withGeneratedConfig(
  context: OperationContext,
  { mode, priorState, generateConfigPath }: PlanRequest,
): Pick<Planning, "context" | "placeholders"> {
  if (generateConfigPath === undefined || mode !== "normal") return { context };
  const { config, placeholders } = withPlaceholders(context.config, priorState, generateConfigPath);
  return { context: { ...context, config }, placeholders };
}

interface Planning extends PlanRunInput {
  readonly request: PlanRequest;
  readonly startedAt: Date;
  readonly rules: readonly EvaluatedRule[];
  readonly invoke: AbsActionInstance | undefined;
  /** Apply moves, so that the state uses the configuration's current addresses. */
  readonly moves: Moves;
  readonly moveTrial: MoveTrial | undefined;
  readonly notes: AddedNotes;
}

/** Build and walk the plan graph for the configuration and the state. */
async function planConfig(planning: Planning, diags: DiagnosticList): Promise<PlanResults | undefined> {
  const { context, schemas, request, moves, selection } = planning;
  const { config, dialect } = context;
  const input = { config, state: indexState(moves.state), schemas, dialect, selection, invoke: planning.invoke };
  const recipe = request.mode === "refresh-only" ? graphWithoutImports : configGraph;
  const graph = buildSharedGraph(context, recipe, input, diags);
  if (graph === undefined || diags.hasErrors) return undefined;
  const created = createPlanRun(
    planning,
    moves.state,
    resourceFacts(graph, input, { countsOrphans: true, rules: planning.rules }),
  );
  const earlyReads = EarlyReads.for(graph, created);
  const run: PlanRun = { ...created, earlyReads, moveTrial: planning.moveTrial };
  declareChecks(config, run.results.checks);
  const found = new DiagnosticList();
  // The changes found while refreshing for a destroy plan are not going to happen.
  const skipsTriggers = request.mode === "destroy" && hasFeature(dialect, "destroyTriggers");
  await walk(
    graph,
    {
      name: "walkPlan",
      releasesProviders: request.mode !== "destroy" && request.inspect === undefined,
      limitsProviders: true,
      run,
      execute: withinInstanceLimit(graph, run, (vertex) =>
        skipsTriggers && vertex.kind === "trigger" ? nothingFound : planVertex(vertex, run, request.priorState.outputs),
      ),
      record: (effect) => {
        planning.notes.record(effect);
        recordPlanEffect(effect, run);
      },
      ...(earlyReads && { waitingVertices: mostWaitingBlocks, onEnd: earlyReads.end, onFailure: earlyReads.stop }),
    },
    earlyReads === undefined ? found : { add: (each) => found.add(withReadLimitAdvice(each, context)) },
  );
  await earlyReads?.finish();
  deferUnverifiable(graph, run);
  deferStackComponents(run);
  deferDeletions(run);
  if (planning.moveTrial === undefined) await amendResults(graph, run, planning, found);
  found.addAll(await run.openObjects.close());
  checkInvocations(graph, run, found);
  expectUnevaluated(graph, run);
  // An invalid move may be the cause of the other errors.
  const moveProblems = validateMoves(moves.statements, run.modules);
  diags.addAll(hasErrors(moveProblems) ? moveProblems : [...found.items, ...moveProblems]);
  const unconverted = unconvertedMoves(moves, run.results.previousRun);
  if (!diags.hasErrors && context.signal?.aborted !== true) diags.addAll(unconverted);
  if (hasErrors(moveProblems) || unconverted.length > 0) return undefined;
  if (!hasFeature(dialect, "forgetWarningPerObject")) diags.addAll(forgottenObjects(run.results.changes));
  diags.addAll(missedComponentObjects(config, run.results.changes));
  diags.addAll(replacedComponentObjects(config, run.results.changes));
  const blocked = diags.hasErrors ? undefined : blockedMoves(moves, dialect);
  if (blocked !== undefined) diags.add(blocked);
  if (request.mode !== "destroy") diags.addAll(unmatched(planning, run));
  await request.inspect?.(inspectionOf(run), diags.items);
  return run.results;
}

/** Report the patterns and `-replace` addresses that match nothing. */
function unmatched(planning: Planning, { modules }: PlanRun): readonly Diagnostic[] {
  const { context, request, moves, selection, rules } = planning;
  const search = { config: context.config, states: [moves.state, request.priorState], modules };
  return [
    ...unmatchedPatterns(request, selection, search),
    ...unknownReplacements(request.forceReplace, context.config, moves.state),
    ...unmatchedRules(rules, search, request.mode === "normal"),
  ];
}

/** Report checks even when errors prevented their evaluation, or a target selected only their data source. */
function expectUnevaluated(graph: Graph<ConfigVertex>, run: PlanRun): void {
  for (const vertex of graph.vertices) {
    const config = checkOf(vertex);
    if (config === undefined) continue;
    const objects = checkableObjects({ module: vertex.module, config }, run);
    if (objects.addresses.length > 0 || run.modules.isWithoutInstances(vertex.module))
      run.results.checks.expect(objects);
  }
}

function checkOf(vertex: ConfigVertex): CheckConfig | undefined {
  if (vertex.kind === "check") return vertex.config;
  const name = vertex.kind === "resource" ? vertex.config.checkName : undefined;
  return name === undefined ? undefined : vertex.module.module.checks.get(name);
}

/** Plan the destruction of every object. The refresh that comes first needs a full plan walk. */
async function planDestroy(planning: Planning, diags: DiagnosticList): Promise<PlanResults | undefined> {
  const { context, schemas, request, moves, selection } = planning;
  const refreshes = request.refresh && request.minimalRefresh !== true && !isEmptyState(moves.state);
  const refreshing = forRefreshWalk(planning);
  const refreshed = refreshes ? await refreshAll(refreshing, diags) : undefined;
  if (diags.hasErrors) return undefined;
  if (refreshed !== undefined) amendRefresh(refreshed, planning.notes, planning, diags);
  if (refreshed !== undefined && refreshing.request.allowDeferral === true) keepStoredReads(refreshed);
  const state = refreshed?.refreshed.snapshot() ?? moves.state;
  const { config, dialect } = context;
  const index = indexState(state);
  const destroying = selection && selectToDestroy(selection, index);
  const graph = buildGraph(
    destroyPlanGraph,
    { config, state: index, schemas, dialect, selection, destroying },
    diags,
    context.log,
  );
  if (graph === undefined || diags.hasErrors) return undefined;
  // The refresh walk has already applied the moves.
  const moved = refreshed === undefined ? moves : noMoves;
  const deferredEarlier = new Set(refreshed?.deferred.map(({ address }) => address));
  // Provider arguments that were unknown in that walk come from the state in this one.
  if (deferredEarlier.size > 0) planning.providers.forgetConfigured();
  const run: PlanRun = {
    ...createPlanRun({ ...planning, moves: moved }, state, new Map()),
    deferredEarlier,
    refreshResults: refreshed,
    ...(destroying && { isSelected: (_block, address) => destroying.includes(address) }),
  };
  declareChecks(config, run.results.checks);
  if (selection === undefined) expectRootOutputs(config, run.results.checks);
  await walk(
    graph,
    {
      name: "walkPlanDestroy",
      releasesProviders: true,
      run,
      execute: (vertex) => planDestroyVertex(vertex, run),
      record: (effect) => recordPlanEffect(effect, run),
    },
    diags,
  );
  diags.addAll(await run.openObjects.close());
  diags.addAll(unmatched(planning, run));
  keepNeeded(run, index, diags);
  deferStackComponents(run, { isDestroy: true });
  deferDeletions(run);
  if (!hasFeature(dialect, "forgetWarningPerObject")) diags.addAll(forgottenObjects(run.results.changes));
  return refreshed === undefined ? run.results : run.results.startingFrom(refreshed);
}

/**
 * A variable is unknown if the root that supplies it is gone. A destroy takes the instances from the state, so its refresh
 * passes over the blocks whose `count` or `for_each` is unknown. The destroy itself defers nothing.
 */
function forRefreshWalk(planning: Planning): Planning {
  const { request } = planning;
  const areKnown = request.variables.values().every(({ value }) => isWhollyKnown(value));
  if (areKnown || request.allowDeferral === true) return planning;
  return { ...planning, providersWait: false, request: { ...request, allowDeferral: true } };
}

/** The dependencies of an object that cannot be destroyed are kept too, and their problems are not reported. */
function keepNeeded({ results }: PlanRun, state: StateIndex, diags: DiagnosticList): void {
  const { undestroyable } = results;
  const needed = neededBy(
    undestroyable.map(({ resource }) => resource),
    state,
  );
  results.leaveAlone(needed);
  const first = undestroyable.filter(({ resource }) => !needed.has(formatAbsResource(resource)));
  // The dependencies in a state can form a cycle, in which no object comes first.
  diags.addAll((first.length > 0 ? first : undestroyable).flatMap(({ diagnostics }) => diagnostics));
}

/**
 * Refresh by running a normal plan. Its errors are reported; its warnings are dropped, since that plan is internal. A
 * program with a wrong assumption cannot be planned, so the objects that the walk has not reached then stay as stored.
 */
async function refreshAll(planning: Planning, diags: DiagnosticList): Promise<PlanResults | undefined> {
  const { context, removed, selection } = planning;
  const request: PlanRequest = { ...planning.request, mode: "normal" };
  const found = new DiagnosticList();
  found.addAll(planProblems(context, request, removed));
  const results = found.hasErrors ? undefined : await planConfig(planning, found);
  if (!hasFeature(context.dialect, "missingImportTargetsStopPlan"))
    found.addAll(lostImports(context, request, selection));
  const hasWrongAssumption = results !== undefined && results.programChecksThatAre("failed").length > 0;
  if (found.hasErrors && !hasWrongAssumption) diags.addAll(found.items);
  return results;
}
