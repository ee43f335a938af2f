import type { Value } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import type { DecodedObject } from "@landform/state";
import type { ApplyVertex } from "../../graph/vertex.js";
import { finalConfig } from "../../resource/apply-managed.js";
import { conditionsHold } from "../../resource/checks/instance-conditions.js";
import type { Effect } from "../../resource/findings.js";
import { managerOf } from "../../resource/manager-of.js";
import { mergeAddresses } from "../../resource/present-object.js";
import { readStored } from "../../resource/read-stored.js";
import type { ConfiguredInstance } from "../../resource/resource-block.js";
import { storedForm } from "../../resource/stored-form.js";
import { declaredInstance } from "../../walk/apply/apply-instance.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { takeTurn } from "../../walk/take-turn.js";
import { isIdMadeOf } from "../common/object-names.js";
import { readAgain } from "../common/read-again.js";
import { stillExists } from "../doubted-objects/doubted-objects.js";
import type { Decisions } from "./decisions.js";
import { type InPlacePlan, planInPlace } from "./plan-in-place.js";

/**
 * The decision about a conditional change: a plan that keeps or updates the existing object, or `"as planned"` to
 * replace or create it. `undefined` after an error or an interrupt.
 */
export type Verdict = InPlacePlan | "as planned" | undefined;

/**
 * Decide whether a planned replacement or creation is really needed, or whether the existing object can stay. Call this
 * once all of the change's arguments are known.
 */
export async function decide(
  vertex: ApplyVertex,
  decisions: Decisions,
  run: ApplyRun,
  effects: Effect[],
  diags: DiagnosticList,
): Promise<Verdict> {
  if (!decisions.isOpen(vertex.change)) return decisions.planToKeep(vertex.change) ?? "as planned";
  const instance = declaredInstance(vertex, run, diags)?.instance;
  if (instance === undefined) return undefined;
  const check = async (): Promise<Verdict> => {
    if (run.isStopping()) return undefined;
    // Check the preconditions first, because they explain bad values better than the provider does. If all pass, their
    // results are not recorded here: applying the change checks them again.
    const checked = new DiagnosticList();
    if (!(await conditionsHold(instance, "precondition", undefined, "error", effects, checked))) {
      checked.addTo(diags);
      return undefined;
    }
    const config = await finalConfig(instance, vertex.change, diags);
    const decideKind = vertex.change.condition === "objectIsGone" ? decideCreation : decideReplacement;
    const verdict = config && (await decideKind({ vertex, instance, config, decisions, run }, diags));
    return diags.hasErrors ? undefined : verdict;
  };
  return takeTurn(vertex, instance.block.limiter, run, check, "check");
}

/**
 * Plan to keep the existing object, with an update if it needs one. Returns undefined if the object must be replaced.
 */
export async function planToStay(
  vertex: ApplyVertex,
  instance: ConfiguredInstance,
  present: { readonly object: DecodedObject; readonly config: Value },
  decisions: Decisions,
  diags: DiagnosticSink,
): Promise<InPlacePlan | undefined> {
  const { change } = vertex;
  const inPlace = await planInPlace(instance, change, present, (name) => decisions.isUsed(vertex, name), diags);
  if (inPlace === undefined || inPlace.plan.change.action === "no-op") return inPlace;
  return decisions.isHarmfulRename(change, inPlace.plan.change.after) ? undefined : inPlace;
}

interface Deciding {
  readonly vertex: ApplyVertex;
  readonly instance: ConfiguredInstance;
  readonly config: Value;
  readonly decisions: Decisions;
  readonly run: ApplyRun;
}

/**
 * Decide on a conditional replacement. The object is read again first, because earlier changes of this apply may have
 * changed or deleted it.
 */
async function decideReplacement(
  { vertex, instance, config, decisions, run }: Deciding,
  diags: DiagnosticList,
): Promise<Verdict> {
  const stored = run.working.getObject(instance.address);
  if (stored === undefined) return "as planned";
  // If the read fails, go on with the stored values. A failed read is no reason to destroy the object, or to fail an
  // apply whose plan did not include the read.
  const refreshed = await readAgain(instance, stored, new DiagnosticList());
  const object = refreshed === undefined ? await readStored(instance, stored, diags) : refreshed.object;
  if (object === undefined) {
    // The object is gone, and destroying it might fail, so remove it from the state. With `create_before_destroy` it
    // stays there for the later destroy step, as in Terraform.
    if (vertex.deposedKey === undefined) store(instance, undefined, run, diags);
    return "as planned";
  }
  const inPlace = await planToStay(vertex, instance, { object, config }, decisions, diags);
  // While the provider was planning, the decision about a linked replacement may have forced this one.
  if (inPlace === undefined || !decisions.isOpen(vertex.change)) return "as planned";
  decisions.keep(vertex.change, inPlace);
  store(instance, inPlace.prior, run, diags);
  return inPlace;
}

/**
 * Decide on a creation whose object may still exist, because the plan looked for it with unknown provider settings. An
 * existing object is kept only if it needs no change: the plan showed a creation, so nobody has approved an update.
 */
async function decideCreation(
  { vertex, instance, config, decisions, run }: Deciding,
  diags: DiagnosticList,
): Promise<Verdict> {
  const stored = run.working.getObject(instance.address);
  if (stored === undefined) return "as planned";
  const refreshed = await readAgain(instance, stored, diags);
  if (refreshed === undefined) return undefined;
  const { object } = refreshed;
  store(instance, object, run, diags);
  if (object === undefined) return "as planned";
  const inPlace = await planToStay(vertex, instance, { object, config }, decisions, diags);
  const triggersActions =
    run.plan.invocations.length > 0 && (instance.config.lifecycle.actionTriggers?.length ?? 0) > 0;
  const canStay = inPlace?.plan.change.action === "no-op" && !triggersActions;
  if (canStay) {
    decisions.keep(vertex.change, inPlace);
    return inPlace;
  }
  // The object's parent was just created anew, so the read has returned only that parent's default settings, and not
  // the old object.
  if (decisions.hasNewParent(vertex.change, object.value)) return "as planned";
  // If the ID consists only of the object's arguments, creating it cannot make a duplicate: the service overwrites the
  // object or rejects the request.
  if (isIdMadeOf(object.value, config, instance.block.schema.block)) return "as planned";
  diags.add(stillExists(instance.name, "needs a change that the plan did not show", instance.config.range));
  return undefined;
}

/**
 * Write the object that a read has returned to the working state, or remove it from the state if `read` is undefined.
 */
function store(
  instance: ConfiguredInstance,
  read: DecodedObject | undefined,
  run: ApplyRun,
  diags: DiagnosticList,
): void {
  const { address, block } = instance;
  const { dependencies, createBeforeDestroy } = block;
  const merged = read && {
    ...read,
    dependencies: mergeAddresses(read.dependencies, dependencies),
    createBeforeDestroy,
  };
  const object = merged && storedForm(instance, merged, diags);
  if (!diags.hasErrors) run.record({ kind: "object", in: "working", address, object, ...managerOf(block) });
}
