import {
  type AbsResourceInstance,
  formatAbsResourceInstance,
  type InstanceKey,
  type ModuleInstance,
  matchesPattern,
} from "@landform/addrs";
import { dynamicUnknown, type Value } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink, traced } from "@landform/diagnostics";
import type { DeferredReason } from "@landform/plan";
import type { ResourceState } from "@landform/state";
import type { LiveModule } from "../../evaluate/live-module.js";
import { instanceData, instanceKeys, type Repetition } from "../../evaluate/repetition.js";
import type { ResourceFacts } from "../../graph/resource-facts.js";
import type { ResourceVertex } from "../../graph/vertex.js";
import type { ResolvedImport } from "../../refactoring/resolved-import.js";
import { missingSelf } from "../../resource/checks/missing-self.js";
import { deferEffects, deferIfAsked } from "../../resource/deferral/defer-effects.js";
import { formatUnexpanded, isUnexpanded } from "../../resource/deferral/unexpanded.js";
import { type Effect, type Findings, nothingFound } from "../../resource/findings.js";
import { referencedValue } from "../../resource/marks.js";
import type { ForcedReplacement } from "../../resource/plan-change.js";
import { planData } from "../../resource/plan-data.js";
import { type InstanceFindings, planManaged } from "../../resource/plan-managed.js";
import { isTriggered } from "../../resource/replace-triggers.js";
import type { ConfiguredInstance, ResourceBlock } from "../../resource/resource-block.js";
import { instanceBlock } from "../instance-block.js";
import { storedValue } from "../stored-values.js";
import type { PlanRun } from "./plan-run.js";

/** What planning the instances of one block takes. */
export interface BlockPlanning {
  readonly vertex: ResourceVertex;
  readonly block: ResourceBlock;
  readonly facts: ResourceFacts;
  /** By `formatAbsResourceInstance`. */
  readonly imports: ReadonlyMap<string, ResolvedImport>;
  readonly stateIn: (module: ModuleInstance) => ResourceState | undefined;
  readonly run: PlanRun;
}

/** One task for each instance that a block declares. */
export function planInstances(planning: BlockPlanning): readonly (() => Promise<Findings>)[] {
  const { vertex, run, stateIn } = planning;
  const plan = run.context.log?.tracer === undefined ? planInstance : planInSpan;
  return run.modules.instancesOf(vertex.module).flatMap((module) => {
    const repetition = module.resource(vertex.localName)?.repetition;
    if (repetition === undefined) return [];
    const state = stateIn(module.address);
    return instanceKeys(repetition).map((key) => () => plan(planning, { module, repetition, key, state }));
  });
}

function planInSpan(planning: BlockPlanning, place: InstanceContext): Promise<Findings> {
  const { vertex, run } = planning;
  const address = { module: place.module.address, resource: vertex.address.resource, key: place.key };
  const attributes = { "landform.address": formatAbsResourceInstance(address) };
  return traced(run.context.log?.tracer, "Plan instance", attributes, () => planInstance(planning, place));
}

/** Where an instance stands, and what the state has of its resource. */
interface InstanceContext {
  readonly module: LiveModule;
  readonly repetition: Repetition;
  readonly key: InstanceKey;
  readonly state: ResourceState | undefined;
}

async function planInstance(planning: BlockPlanning, place: InstanceContext): Promise<Findings> {
  const { vertex, block, run } = planning;
  const { module, repetition, key } = place;
  const address: AbsResourceInstance = { module: module.address, resource: vertex.address.resource, key };
  if (!run.isSelected(vertex.address, address)) return leftAlone(planning, place);
  const { mode, range } = vertex.config;
  // A refresh does not plan the instances that a resource declares.
  if (mode === "data" || !run.options.refreshOnly)
    run.recorderIn(module)?.reach(mode === "data" ? mode : "resource", range);
  const diags = new DiagnosticList();
  const data = instanceData(repetition, key);
  const management = { kind: "declared", config: vertex.config, module, data } as const;
  const managed = instanceBlock(block, address, run, management, diags);
  if (managed === undefined) return { diagnostics: diags.items, effects: [] };
  const instance: ConfiguredInstance = {
    block: managed,
    address,
    name: formatAbsResourceInstance(address),
    config: vertex.config,
    scope: run.scopes.in(module, data),
  };
  const reason = reasonToDefer(planning, place);
  const { value = valueOfNothing(planning, place), effects } = await planByMode(
    instance,
    planning,
    { isDeferred: reason !== undefined, ...place },
    diags,
  );
  const told =
    reason !== undefined && effects.some((effect) => mustWait(effect, reason))
      ? deferEffects(instance, effects, reason, formatUnexpanded(module, address))
      : deferIfAsked(instance, effects);
  if (value === undefined) return { diagnostics: diags.items, effects: told };
  const seen: Effect = {
    kind: "instanceValue",
    module,
    resource: vertex.localName,
    key,
    value: referencedValue(value, managed),
  };
  return { diagnostics: diags.items, effects: told.concat(seen) };
}

function reasonToDefer(
  { facts, run }: BlockPlanning,
  { module, repetition }: InstanceContext,
): DeferredReason | undefined {
  if (run.unexpanded !== "any") return undefined;
  if (repetition.kind === "unknown" || isUnexpanded(module)) return "instance_count_unknown";
  return run.results.hasDeferred(module.address, facts.dependencies) ? "deferred_prereq" : undefined;
}

/** An instance that does not change has nothing to wait for, unless an unknown `enabled` may still remove it. */
function mustWait(effect: Effect, reason: DeferredReason): boolean {
  return effect.kind === "change" && (effect.change.change.action !== "no-op" || reason === "instance_count_unknown");
}

/** Where nothing is repeated there is something to refer to even without an object, though no more is known of it. */
function valueOfNothing({ run }: BlockPlanning, { repetition }: InstanceContext): Value | undefined {
  return run.options.refreshOnly && repetition.kind === "single" ? dynamicUnknown : undefined;
}

/** An instance that is not to be planned is what the state says. */
function leftAlone({ vertex, block }: BlockPlanning, { module, key, state }: InstanceContext): Findings {
  const stored = state?.instances.get(key);
  if (state === undefined || stored === undefined) return nothingFound;
  const value = storedValue(state, stored, block);
  return { diagnostics: [], effects: [{ kind: "instanceValue", module, resource: vertex.localName, key, value }] };
}

function planByMode(
  instance: ConfiguredInstance,
  { facts, imports, run }: BlockPlanning,
  { module, state, isDeferred }: InstanceContext & { readonly isDeferred: boolean },
  diags: DiagnosticSink,
): Promise<InstanceFindings> {
  const { address, config, name } = instance;
  if (config.mode === "data") {
    const dependenciesPending = isDeferred || run.results.hasPending(address.module, facts.readsAfter);
    return planData(
      config.type === "terraform_remote_state" ? { ...instance, readGroup: readGroupFor(facts, run) } : instance,
      { dependenciesPending, previousAddress: run.previousAddress(address) },
      run.options,
      diags,
    );
  }
  const found = new DiagnosticList();
  // The trigger of a deferred instance may be deferred too, and then has no change yet.
  const forced = forcedReplacement(instance, module, run, isDeferred ? new DiagnosticList() : found);
  found.addTo(diags);
  const move = run.moveTo(address);
  const history = {
    stored: state?.instances.get(address.key)?.current,
    readAhead: run.earlyReads?.take(name),
    missing: () => missingSelf(address.key, state?.instances, run.context.dialect),
    previousAddress: move?.from ?? address,
    move,
    forced,
    isUndecided: found.hasErrors,
    importing: imports.get(name),
    isPlaceholder: run.placeholders.has(config),
  };
  const isNew = history.stored === undefined && history.importing === undefined;
  if (run.moveTrial !== undefined && (isNew || run.moveTrial.isDisplaced(name)))
    return run.moveTrial.planNew(instance, history, run, diags);
  return planManaged(instance, history, run.options, diags);
}

/** A dependency may write the remote state even in a plan, so only reads that follow the same ones are grouped. */
function readGroupFor({ dependencies }: ResourceFacts, { readGroups }: PlanRun): object {
  const key = dependencies.join();
  const group = readGroups.get(key) ?? {};
  readGroups.set(key, group);
  return group;
}

function forcedReplacement(
  { address, config, scope, name, block: { dialect } }: ConfiguredInstance,
  module: LiveModule,
  { results, options, forceReplace, replacePatterns }: PlanRun,
  diags: DiagnosticSink,
): ForcedReplacement | undefined {
  const { replaceTriggeredBy } = config.lifecycle;
  if (replaceTriggeredBy.length > 0 && !options.refreshOnly) {
    if (isTriggered(replaceTriggeredBy, module, scope, { results, dialect }, diags)) return "replace_by_triggers";
  }
  const isRequested = forceReplace.has(name) || replacePatterns.some((pattern) => matchesPattern(pattern, address));
  return isRequested ? "replace_by_request" : undefined;
}
