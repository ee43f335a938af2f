import { concealedPaths, isWhollyKnown, rawEquals, type Value, withoutMarksDeep } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { isStepProblem, type StepProblem } from "@landform/hcl";
import { type Action, type Change, isReplace, type ResourceInstanceChange } from "@landform/plan";
import type { DecodedObject, StoredObject } from "@landform/state";
import { isAllowed } from "../apply-guard.js";
import { errorAt } from "../diagnostics.js";
import { applyResourceChange, type Outcome } from "./apply-change.js";
import { isAsPlanned } from "./check-final-plan.js";
import { conditionsHold } from "./checks/instance-conditions.js";
import { evaluateConfig, validateConfig } from "./evaluate-config.js";
import type { Effect } from "./findings.js";
import { managerOf } from "./manager-of.js";
import { concealedLike, sameSensitivity } from "./marks.js";
import { type PlannedChange, planChange } from "./plan-change.js";
import type { InstanceFindings } from "./plan-managed.js";
import { withProgress } from "./progress.js";
import { runProvisioners } from "./provisioners/run-provisioners.js";
import { readStored } from "./read-stored.js";
import type { ConfiguredInstance } from "./resource-block.js";
import { shownImport } from "./shown-import.js";
import { storedForm } from "./stored-form.js";

/** What is to be done with one instance, and what is there now. */
export interface ApplyTask {
  readonly planned: ResourceInstanceChange;
  /** The current object; the one to be replaced may be gone already. */
  readonly stored: StoredObject | undefined;
  /** What a postcondition finds when no object came to be. */
  readonly missing: () => StepProblem | undefined;
  /** Set when that object stays until the new one is there: the key it then has. */
  readonly deposedKey: string | undefined;
  /** Journals the provider call, which is made only if this returns true. */
  readonly begin: () => boolean | Promise<boolean>;
  /** Records an effect immediately, so that a new object is in the state while its provisioners run. */
  readonly record: (effect: Effect) => void;
  /** Makes a new object visible under its address, which its provisioners may use instead of `self`. */
  readonly publish: (value: Value) => void;
  /** Called with the final planned value. The change is made only if it returns true. */
  readonly beforeChange: ((planned: Value) => Promise<boolean>) | undefined;
  /** Set if the apply has planned this change itself, in place of a conditional one. */
  readonly decided?: (FinalPlan & { readonly prior: DecodedObject }) | undefined;
}

/** Carry out the planned change of one instance of a managed resource. */
export async function applyManaged(
  instance: ConfiguredInstance,
  task: ApplyTask,
  diags: DiagnosticSink,
): Promise<InstanceFindings> {
  const effects: Effect[] = [];
  if (!(await conditionsHold(instance, "precondition", undefined, "error", effects, diags))) return { effects };
  const { planned, decided } = task;
  if (planned.change.importing !== undefined) reportImport(instance, planned.change.importing);
  if (planned.change.action === "no-op") return checked(instance, planned.change.after, effects, diags);
  const prior = decided === undefined ? await priorObject(instance, task, diags) : { object: decided.prior };
  const final = decided ?? (prior && (await finalPlan(instance, planned, prior.object, diags)));
  if (prior === undefined || final === undefined) return { effects };
  const { address, block } = instance;
  if (block.guard && !(await isAllowed(block.guard, { kind: "change", address }, final.plan.change.after, diags)))
    return { effects };
  if (task.beforeChange !== undefined && !(await task.beforeChange(final.plan.change.after))) return { effects };
  if (final.plan.change.action === "no-op") {
    keepConcealed(instance, task, final.plan.change.after, effects);
    return checked(instance, final.plan.change.after, effects, diags);
  }
  const changed = await change(instance, task, prior.object, final, effects, diags);
  if (changed === undefined) return { effects };
  const { object, failed } = changed;
  if (object !== undefined && !failed) block.guard?.applied(address, object.value);
  // Without a new object, one that was to stay until then is what there is.
  const before = task.deposedKey === undefined ? undefined : planned.change.before;
  const there = object?.value ?? before ?? (instance.config.postconditions.length > 0 ? task.missing() : undefined);
  if (there === undefined) return { effects };
  // What is there after a failure is checked too, but nothing may be made from it.
  const findings = await checked(instance, there, effects, diags);
  return failed ? { effects } : findings;
}

/** The plan's value was unknown, so only `value` says where the object has secrets. The record of marks needs that. */
function keepConcealed(
  { address, block }: ConfiguredInstance,
  { stored }: ApplyTask,
  value: Value,
  effects: Effect[],
): void {
  const concealed = concealedPaths(value);
  if (stored === undefined || concealed.length === 0) return;
  effects.push({
    kind: "unchangedObject",
    in: "working",
    address,
    ...managerOf(block),
    object: { ...stored, concealed },
  });
}

/** Only emits events: the object entered the state during the plan. */
function reportImport({ block, address }: ConfiguredInstance, importing: NonNullable<Change["importing"]>): void {
  block.emit({ kind: "importStart", address, ...shownImport(importing) });
  block.emit({ kind: "importDone", address, ...shownImport(importing) });
}

async function checked(
  instance: ConfiguredInstance,
  value: Value | StepProblem,
  effects: Effect[],
  diags: DiagnosticSink,
): Promise<InstanceFindings> {
  const holds = await conditionsHold(instance, "postcondition", value, "error", effects, diags);
  return holds && !isStepProblem(value) ? { value, effects } : { effects };
}

/** What the change starts from: nothing for a new object, and for one that takes the place of another. */
async function priorObject(
  instance: ConfiguredInstance,
  { planned, stored }: ApplyTask,
  diags: DiagnosticSink,
): Promise<{ readonly object: DecodedObject | undefined } | undefined> {
  if (stored === undefined || planned.change.action !== "update") return { object: undefined };
  const object = await readStored(instance, stored, diags);
  return object && { object: { ...object, value: concealedLike(object.value, planned.change.before) } };
}

export interface FinalPlan {
  readonly plan: PlannedChange;
  readonly config: Value;
}

/** Plan again, now that all values are known: it must come to the same. */
async function finalPlan(
  instance: ConfiguredInstance,
  planned: ResourceInstanceChange,
  prior: DecodedObject | undefined,
  diags: DiagnosticSink,
): Promise<FinalPlan | undefined> {
  const config = await finalConfig(instance, planned, diags);
  if (config === undefined) return undefined;
  const replanned = await planChange(instance, prior, config, { plannedPrivate: planned.private }, diags);
  if (replanned === undefined) return undefined;
  const plan = asReplacement(replanned, planned.change.action);
  return isAsPlanned(instance, planned, plan, config, diags) ? { plan, config } : undefined;
}

/** The block's arguments, wholly known and validated by the provider. `undefined` after an error. */
export async function finalConfig(
  instance: ConfiguredInstance,
  planned: ResourceInstanceChange,
  diags: DiagnosticSink,
): Promise<Value | undefined> {
  const evaluated = await evaluateConfig(instance, diags);
  const config = evaluated && concealedLike(evaluated, planned.change.after);
  if (config === undefined || !(await validateConfig(instance, config, diags))) return undefined;
  if (!isWhollyKnown(config)) {
    const detail = `An argument of ${instance.name} is still unknown, although all its dependencies have been applied. This is a bug in landform: please report it.`;
    diags.add(errorAt(undefined, "Configuration contains unknown value", detail));
    return undefined;
  }
  return config;
}

/** The object to be replaced is out of the way by now: making the new one is what is left of the replacement. */
function asReplacement(plan: PlannedChange, plannedAction: Action): PlannedChange {
  if (!isReplace(plannedAction) || plan.change.action !== "create") return plan;
  return { ...plan, change: { ...plan.change, action: plannedAction } };
}

/** Make the change and return the resulting object. Undefined if the change was not allowed to start. */
async function change(
  instance: ConfiguredInstance,
  task: ApplyTask,
  prior: DecodedObject | undefined,
  { plan, config }: FinalPlan,
  effects: Effect[],
  diags: DiagnosticSink,
): Promise<{ readonly object?: DecodedObject | undefined; readonly failed: boolean } | undefined> {
  const { block, config: written, name } = instance;
  const making = isReplace(plan.change.action) ? { ...plan.change, action: "create" as const } : plan.change;
  if (onlySensitivityChanges(plan)) {
    // The provider is not called, but the update is reported and counted like any other.
    await withProgress(instance, making, undefined, async () => ({
      value: making.after,
      private: plan.private,
      failed: false,
    }));
    const object = prior && { ...prior, value: making.after, dependencies: block.dependencies };
    if (object !== undefined) keep(instance, task, object, effects, diags);
    return { object, failed: false };
  }
  const found = new DiagnosticList();
  if (!(await task.begin())) return undefined;
  const outcome = await withProgress(instance, making, undefined, async () => {
    const made = await applyResourceChange(
      instance,
      { ...plan, change: making, hasPredecessor: task.deposedKey !== undefined },
      config,
      { body: written.body, address: name },
      found,
    );
    const provisions = making.action === "create" && written.provisioners.length > 0;
    return provisions ? provision(instance, task, made, found) : made;
  });
  const object = objectAfter(outcome, making.action, prior, block);
  if (object !== undefined && object !== prior) keep(instance, task, object, effects, found);
  found.addTo(diags);
  return { object, failed: found.hasErrors };
}

/** Run the provisioners for an object that is there now. Until they are through it counts as damaged. */
async function provision(
  instance: ConfiguredInstance,
  task: ApplyTask,
  made: Outcome,
  diags: DiagnosticSink,
): Promise<Outcome> {
  const { config, scope, block } = instance;
  const provisioners = config.provisioners.filter(({ when }) => when === "create");
  if (provisioners.length === 0 || made.failed || made.value === undefined) return made;
  const damaged = objectAfter({ ...made, failed: true }, "create", undefined, block);
  const written: Effect[] = [];
  if (damaged !== undefined) keep(instance, task, damaged, written, diags);
  for (const effect of written) task.record(effect);
  task.publish(made.value);
  const provisioning = { provisioners, connection: config.connection, scope };
  return { ...made, failed: !(await runProvisioners(instance, provisioning, made.value, diags)) };
}

function onlySensitivityChanges({ change: { action, before, after } }: PlannedChange): boolean {
  if (action !== "update" || sameSensitivity(before, after)) return false;
  return rawEquals(withoutMarksDeep(before).value, withoutMarksDeep(after).value);
}

/** The object to store. After a failure without a result, that is the prior object. */
function objectAfter(
  outcome: Outcome,
  action: Action,
  prior: DecodedObject | undefined,
  block: ConfiguredInstance["block"],
): DecodedObject | undefined {
  const { value, failed, identity } = outcome;
  if (value === undefined) return undefined;
  if (value.kind === "null") return failed ? prior : undefined;
  return {
    status: failed ? (action === "create" ? "tainted" : (prior?.status ?? "ready")) : "ready",
    value,
    private: outcome.private,
    dependencies: block.dependencies,
    createBeforeDestroy: block.createBeforeDestroy,
    ...(identity === undefined ? {} : { identity }),
  };
}

/** Store the object. The one that it replaces, if it still exists, is stored under its deposed key. */
function keep(
  instance: ConfiguredInstance,
  { stored, deposedKey }: ApplyTask,
  object: DecodedObject,
  effects: Effect[],
  diags: DiagnosticSink,
): void {
  const { address, block, config } = instance;
  const place = { in: "working", address, ...managerOf(block) } as const;
  const skipDestroy = config.lifecycle.destroy === false && hasFeature(block.dialect, "destroyFlagInState");
  const kept = storedForm(instance, { ...object, ...(skipDestroy ? { skipDestroy } : {}) }, diags);
  if (kept === undefined) return;
  if (deposedKey !== undefined && stored !== undefined) {
    effects.push({ kind: "object", ...place, deposedKey, object: stored });
  }
  effects.push({ kind: "object", object: kept, ...place });
}
