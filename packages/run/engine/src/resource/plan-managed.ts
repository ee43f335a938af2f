import type { AbsResourceInstance } from "@landform/addrs";
import { unknownValue, type Value, withoutMarksDeep } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink, type Severity } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { StepProblem } from "@landform/hcl";
import { decodeBody } from "@landform/lang";
import type { ResourceInstanceChange } from "@landform/plan";
import { isReplace } from "@landform/plan";
import type { DecodedObject, StoredObject } from "@landform/state";
import { checkProvisionersForDamage } from "../evaluate/damaged-strings.js";
import { settled } from "../evaluate/settled.js";
import type { Move } from "../refactoring/move-objects.js";
import type { ResolvedImport } from "../refactoring/resolved-import.js";
import { conditionsHold } from "./checks/instance-conditions.js";
import { evaluateConfig, validateConfig } from "./evaluate-config.js";
import type { Effect } from "./findings.js";
import type { PresentObject, ReadAhead } from "./found-object.js";
import { generateConfig } from "./generated-config/generate-config.js";
import { type ImportedInstance, importObjects } from "./import-object.js";
import { sensitiveMarks, withConfigMarks } from "./marks.js";
import { type ForcedReplacement, type PlannedChange, planChange } from "./plan-change.js";
import { mergeAddresses, needsConversion, presentEffects, presentObject, recordedObject } from "./present-object.js";
import { preventsDestroy } from "./prevent-destroy.js";
import { refreshObject } from "./refresh.js";
import type { ConfiguredInstance, ResourceBlock, ResourceInstance } from "./resource-block.js";
import { concealImported } from "./shown-import.js";

/** How instances are planned in this walk. */
export interface PlanOptions {
  /** Ask providers what objects look like now. */
  readonly refresh: boolean;
  /** Without `refresh`: refresh an instance after all if its stored object would change. */
  readonly minimalRefresh?: boolean;
  /** Only find out what changed outside; plan nothing. */
  readonly refreshOnly: boolean;
  /** Declared instances without objects are not known yet, where else a walk that only refreshes has none of them. */
  readonly expectsMissing?: boolean;
  /** Of failed conditions. */
  readonly conditionSeverity: Severity;
}

/** What is known of an instance before it is planned. */
export interface InstanceHistory {
  readonly stored: StoredObject | undefined;
  readonly readAhead?: ReadAhead | undefined;
  /** What a postcondition finds in place of an object that is not there. */
  readonly missing?: () => StepProblem | undefined;
  /** The very same as the instance's address where it did not move. */
  readonly previousAddress: AbsResourceInstance;
  readonly move: Move | undefined;
  readonly forced?: ForcedReplacement | undefined;
  /** Something is wrong with what may force a replacement: nothing is planned. */
  readonly isUndecided?: boolean;
  /** Counts only where there is no object yet. */
  readonly importing?: ResolvedImport | undefined;
  /** The configuration is to be written from the object. */
  readonly isPlaceholder?: boolean;
}

/** What planning one instance found. */
export interface InstanceFindings {
  /** What others see of it; none after an error. */
  readonly value?: Value;
  readonly effects: readonly Effect[];
}

/** Plan one instance of a managed resource: bring its object up to date, then work out what has to happen to it. */
export async function planManaged(
  instance: ConfiguredInstance,
  history: InstanceHistory,
  options: PlanOptions,
  diags: DiagnosticSink,
): Promise<InstanceFindings> {
  if (options.minimalRefresh === true) return planMinimally(instance, history, options, diags);
  const present = await findObject(instance, history, options, diags);
  if (present === undefined) return { effects: [] };
  if (history.isUndecided === true)
    return { effects: effectsOf(instance, history, present, undefined, options, diags) };
  if (history.isPlaceholder === true) return planGenerated(instance, history, present, options, diags);
  return options.refreshOnly
    ? observe(instance, history, present, options, diags)
    : planPresent(instance, history, present, options, diags);
}

/** Plan from the stored object. Unless that shows neither a change nor an error, refresh the object and plan again. */
async function planMinimally(
  instance: ConfiguredInstance,
  history: InstanceHistory,
  options: PlanOptions,
  diags: DiagnosticSink,
): Promise<InstanceFindings> {
  const { stored, forced, isUndecided } = history;
  const refreshing = { ...options, refresh: true, minimalRefresh: false };
  const found = stored && { ...history, stored };
  if (found === undefined || forced !== undefined || isUndecided === true || needsConversion(instance, found))
    return planManaged(instance, history, refreshing, diags);
  const recorded = await recordedObject(instance, found, diags);
  if (recorded === undefined) return { effects: [] };
  const trialDiags = new DiagnosticList();
  const trial = await planPresent(instance, history, { recorded, current: recorded }, options, trialDiags);
  if (!trialDiags.hasErrors && trial.effects.some(isNoOp)) {
    trialDiags.addTo(diags);
    return { ...trial, effects: [...trial.effects, { kind: "unread" }] };
  }
  const refreshed = await refreshObject(instance, recorded, diags);
  if (refreshed === undefined) return { effects: [] };
  return planPresent(instance, history, { recorded, current: refreshed.object }, refreshing, diags);
}

function isNoOp(effect: Effect): boolean {
  return effect.kind === "change" && effect.change.change.action === "no-op";
}

interface FoundObject extends Partial<PresentObject> {
  /** Store the other objects that the `import` command received with this one. */
  readonly additional?: readonly Effect[];
}

async function findObject(
  instance: ConfiguredInstance,
  history: InstanceHistory,
  options: PlanOptions,
  diags: DiagnosticSink,
): Promise<FoundObject | undefined> {
  const { stored, importing } = history;
  if (stored !== undefined) return presentObject(instance, { ...history, stored }, options, diags);
  if (importing === undefined) return {};
  const { block, address, name } = instance;
  const provider = block.importMock?.(withoutMarksDeep(await configSoFar(instance)).value) ?? block.provider;
  const found = await importObjects({ block: { ...block, provider }, address, name }, importing, diags);
  if (block.deferrals?.reason !== undefined) return {};
  const takesMarks = hasFeature(block.dialect, "importsTakeConfigMarks") && history.isPlaceholder !== true;
  const [imported, ...others] = takesMarks ? await markedAsConfigured(instance, found) : found;
  const additional = others.flatMap(({ instance: other, object }) =>
    presentEffects(other, { recorded: object, current: object }, other.address, undefined, diags),
  );
  return imported && { recorded: imported.object, current: imported.object, additional };
}

/** Errors in the block are ignored: a plan reports them later, and the `import` command accepts an unfinished block. */
async function configSoFar({ block, config, scope }: ConfiguredInstance): Promise<Value> {
  const decode = (diags: DiagnosticSink) => decodeBody(config.body, block.schema.block, scope, diags);
  return settled(block.functions, decode, new DiagnosticList());
}

/** Make imported objects sensitive where the arguments are. */
async function markedAsConfigured(
  configured: ConfiguredInstance,
  imported: readonly ImportedInstance[],
): Promise<readonly ImportedInstance[]> {
  const paths = sensitiveMarks(await configSoFar(configured));
  return imported.map(({ instance, object }) => ({
    instance,
    object: { ...object, value: withConfigMarks(object.value, paths, configured.block) },
  }));
}

/** Take the object as it is for what the instance is. Others see nothing of an instance that has none. */
async function observe(
  instance: ConfiguredInstance,
  history: InstanceHistory,
  present: FoundObject,
  options: PlanOptions,
  diags: DiagnosticSink,
): Promise<InstanceFindings> {
  const value = present.current?.value ?? unknownValue(instance.block.type);
  const effects = [...effectsOf(instance, history, present, undefined, options, diags), ...(present.additional ?? [])];
  await conditionsHold(instance, "precondition", undefined, options.conditionSeverity, effects, diags);
  const isMissing = present.current === undefined && options.expectsMissing !== true;
  const self = isMissing && instance.config.postconditions.length > 0 ? (history.missing?.() ?? value) : value;
  await conditionsHold(instance, "postcondition", self, options.conditionSeverity, effects, diags);
  return isMissing ? { effects } : { value, effects };
}

async function planPresent(
  instance: ConfiguredInstance,
  history: InstanceHistory,
  present: Partial<PresentObject>,
  options: PlanOptions,
  diags: DiagnosticSink,
): Promise<InstanceFindings> {
  const checks: Effect[] = [];
  const answer = (await conditionsHold(instance, "precondition", undefined, options.conditionSeverity, checks, diags))
    ? await planConfigured(instance, present.current, history.forced, diags)
    : undefined;
  const planned = answer && withSecretImport(instance, answer, history);
  const effects = [...checks, ...effectsOf(instance, history, present, planned, options, diags)];
  if (planned === undefined) return { effects };
  const isPrevented = preventsDestroy(instance, planned.change.action, diags);
  if (isPrevented && !hasFeature(instance.block.dialect, "preventedChangesShown")) return { effects };
  const change = placed(instance, history.previousAddress, planned);
  effects.push({
    kind: "change",
    change: history.stored === undefined ? withImport(change, history.importing) : change,
  });
  if (isPrevented) return { effects };
  if (planned.change.action === "create" || isReplace(planned.change.action))
    checkProvisionersForDamage(instance.config, instance.scope, diags);
  const value = planned.change.after;
  const holds = await conditionsHold(instance, "postcondition", value, options.conditionSeverity, effects, diags);
  return holds ? { value, effects } : { effects };
}

/** Write the configuration of an object, and plan by that. What was written is told of even if nothing could be planned. */
async function planGenerated(
  placeholder: ConfiguredInstance,
  history: InstanceHistory,
  present: Partial<PresentObject>,
  options: PlanOptions,
  diags: DiagnosticSink,
): Promise<InstanceFindings> {
  const { current } = present;
  const generated = current && (await generateConfig(placeholder, current.value, diags));
  if (current === undefined || generated === undefined) return { effects: [] };
  const instance = { ...placeholder, config: generated.config };
  const findings = await planPresent(instance, history, present, options, diags);
  const asItIs = { action: "no-op", before: current.value, after: current.value } as const;
  const stays = { change: asItIs, requiredReplace: [], private: current.private };
  const isPlanned = findings.effects.some(({ kind }) => kind === "change");
  const effects: readonly Effect[] = isPlanned
    ? findings.effects
    : [...findings.effects, { kind: "change", change: placed(instance, history.previousAddress, stays) }];
  return { ...findings, effects: effects.map((effect) => withConfig(effect, generated.text)) };
}

/** The planned object still repeats the id that it was imported by. */
function withSecretImport(instance: ResourceInstance, planned: PlannedChange, history: InstanceHistory): PlannedChange {
  const { importing, stored } = history;
  if (stored !== undefined || importing?.concealed !== true) return planned;
  return {
    ...planned,
    change: { ...planned.change, after: concealImported(planned.change.after, instance, importing) },
  };
}

function withConfig(effect: Effect, generatedConfig: string): Effect {
  if (effect.kind !== "change") return effect;
  return { kind: "change", change: { ...effect.change, change: { ...effect.change.change, generatedConfig } } };
}

function withImport(
  placedChange: ResourceInstanceChange,
  importing: ResolvedImport | undefined,
): ResourceInstanceChange {
  if (importing === undefined) return placedChange;
  const { address: _, ...source } = importing;
  return { ...placedChange, change: { ...placedChange.change, importing: source } };
}

async function planConfigured(
  instance: ConfiguredInstance,
  current: DecodedObject | undefined,
  forced: ForcedReplacement | undefined,
  diags: DiagnosticSink,
): Promise<PlannedChange | undefined> {
  const config = await evaluateConfig(instance, diags);
  if (config === undefined || !(await validateConfig(instance, config, diags))) return undefined;
  return planChange(instance, current, config, { forced }, diags);
}

function effectsOf(
  instance: ConfiguredInstance,
  { previousAddress, stored }: InstanceHistory,
  { recorded, current }: Partial<PresentObject>,
  planned: PlannedChange | undefined,
  { refresh }: PlanOptions,
  diags: DiagnosticSink,
): readonly Effect[] {
  if (recorded === undefined) return [];
  const { block, config } = instance;
  const refreshed = current && {
    ...current,
    dependencies:
      planned?.change.action === "no-op"
        ? block.dependencies
        : dependenciesUntilChanged(current, refresh && stored !== undefined, block),
    createBeforeDestroy:
      block.createBeforeDestroy && (stored !== undefined || storesImportLifecycle(block, planned, refresh)),
    skipDestroy: config.lifecycle.destroy === false && hasFeature(block.dialect, "destroyFlagInState"),
  };
  return presentEffects(instance, { recorded, current: refreshed }, previousAddress, undefined, diags);
}

/**
 * An imported object normally gets `create_before_destroy` from its first change or the next plan. Terraform and OpenTofu
 * store it at once if they also store dependencies, and OpenTofu does with `-refresh=false`.
 */
function storesImportLifecycle(block: ResourceBlock, planned: PlannedChange | undefined, refresh: boolean): boolean {
  if (planned === undefined) return false;
  const storesDependencies = planned.change.action === "no-op" && block.dependencies.length > 0;
  return storesDependencies || (!refresh && hasFeature(block.dialect, "unrefreshedImportsStoreLifecycle"));
}

/**
 * An object that stays as it is gets the dependencies of its block at once, any other when its change is carried out; until
 * then, one of the state that was brought up to date has both.
 */
function dependenciesUntilChanged(
  { dependencies }: DecodedObject,
  isRefreshed: boolean,
  block: ResourceBlock,
): readonly string[] {
  return isRefreshed ? mergeAddresses(dependencies, block.dependencies) : dependencies;
}

/** A planned change at the place of `instance`. */
export function placed(
  { address, block }: ResourceInstance,
  previousAddress: AbsResourceInstance,
  planned: PlannedChange,
  deposedKey?: string,
): ResourceInstanceChange {
  return {
    address,
    previousAddress,
    ...(deposedKey === undefined ? {} : { deposedKey }),
    provider: block.provider.address,
    ...planned,
  };
}
