import type { Value } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { isReplace, type ResourceInstanceChange } from "@landform/plan";
import { assertObjectCompatible } from "@landform/schema";
import type { DecodedObject } from "@landform/state";
import type { FinalPlan } from "../../resource/apply-managed.js";
import { concealedLike } from "../../resource/marks.js";
import { planChange } from "../../resource/plan-change.js";
import type { ConfiguredInstance } from "../../resource/resource-block.js";

/** The plan that keeps or updates an object which was to make way for a new one. */
export interface InPlacePlan extends FinalPlan {
  readonly prior: DecodedObject;
}

/**
 * Ask the provider whether `object` can stay with the arguments `config`. `isUsed` says whether anything reads an
 * attribute of the instance. The result is undefined if the object cannot stay.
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
  // A provider may refuse an update, and still accept the new object that the plan showed.
  const plan = await planChange(instance, prior, config, {}, found);
  if (plan === undefined || found.hasErrors || isReplace(plan.change.action)) return undefined;
  // Dependents were planned with the known values of a new object, which ignores no changes and has today's defaults.
  const differences = assertObjectCompatible(instance.block.schema.block, planned.change.after, plan.change.after);
  if (differences.some(({ path: [step] }) => step?.kind !== "attribute" || isUsed(step.name))) return undefined;
  found.addTo(diags);
  return { prior, plan, config };
}
