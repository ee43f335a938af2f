import type { Value } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { isReplace, type ResourceInstanceChange } from "@landform/plan";
import { assertObjectCompatible } from "@landform/schema";
import type { DecodedObject } from "@landform/state";
import type { FinalPlan } from "../../resource/apply-managed.js";
import { concealedLike } from "../../resource/marks.js";
import { planChange } from "../../resource/plan-change.js";
import type { ConfiguredInstance } from "../../resource/resource-block.js";

/** A plan that keeps or updates an existing object, instead of the replacement or creation that was planned for it. */
export interface InPlacePlan extends FinalPlan {
  readonly prior: DecodedObject;
}

/**
 * Ask the provider for a plan that keeps or updates `object`, given the final arguments `config`. Returns undefined if
 * the object has to be replaced. `isUsed` says whether any expression reads an attribute of the instance.
 */
export async function planInPlace(
  instance: ConfiguredInstance,
  planned: ResourceInstanceChange,
  { object, config }: { readonly object: DecodedObject; readonly config: Value },
  isUsed: (attribute: string) => boolean,
  diags: DiagnosticSink,
): Promise<InPlacePlan | undefined> {
  const found = new DiagnosticList();
  const prior = { ...object, value: concealedLike(object.value, planned.change.before) };
  // If planning the update fails, fall back to the replacement: a provider may reject an update and still accept the
  // new object.
  const plan = await planChange(instance, prior, config, {}, found);
  if (plan === undefined || found.hasErrors || isReplace(plan.change.action)) return undefined;
  // Dependents were planned with the known values of a new object. The existing object may have other values, because
  // of `ignore_changes` or older defaults. It can stay only if nothing reads an attribute that differs.
  const differences = assertObjectCompatible(instance.block.schema.block, planned.change.after, plan.change.after);
  if (differences.some(({ path: [step] }) => step?.kind !== "attribute" || isUsed(step.name))) return undefined;
  found.addTo(diags);
  return { prior, plan, config };
}
