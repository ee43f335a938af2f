// A conditional replacement is made if a linked one is, even if its own values turn out unchanged. That can destroy an
// object needlessly if the plan was made before the outputs of other root modules were known. Terraform would have
// planned with the real outputs, and kept the object.
import { formatAbsResourceInstance } from "@landform/addrs";
import { abridge, type Diagnostic } from "@landform/diagnostics";
import { isReplace, type Plan, type ResourceInstanceChange } from "@landform/plan";
import { errorAt } from "../../diagnostics.js";
import type { BuiltApplyGraph } from "../../graph/build-apply-graph.js";
import { objectBefore } from "../../graph/ordering/object-before.js";
import { blockNameOf, ChangedBlocks } from "../common/changed-blocks.js";
import { readsOutputs } from "./forcing-values.js";
import { LinkedReplacements } from "./linked-replacements.js";

/** Plans the objects at `targets` again with the values that are known now, without refreshing them. */
export type PlanAgain = (targets: readonly string[]) => Promise<Plan | undefined>;

/**
 * An error if applying `plan` would replace an object that a new plan keeps, now that the outputs of other root modules
 * are known.
 */
export async function sparedByOutputs(
  plan: Plan,
  { configVertices, facts, input }: BuiltApplyGraph,
  planAgain: PlanAgain,
): Promise<readonly Diagnostic[]> {
  const conditional = plan.changes.filter(({ condition }) => condition === "valuesChange");
  if (conditional.length < 2) return [];
  if (plan.hadUnknownVariables !== true && !plan.changes.some(readsOutputs)) return [];
  const blocks = new ChangedBlocks(plan.changes, configVertices, { ...input, facts });
  const links = new LinkedReplacements(new Set(conditional), blocks, (change) =>
    objectBefore(plan.previousRunState, change),
  );
  const conditionalBlocks = new Set(conditional.map(blockNameOf));
  const isLinked = (change: ResourceInstanceChange): boolean =>
    links.needsJointDecision(change) || blocks.dependenciesOf(change).some((block) => conditionalBlocks.has(block));
  if (!conditional.some(isLinked)) return [];

  const informed = await planAgain(conditional.map(addressOf));
  if (informed === undefined || informed.errored) return [];
  const current = informed.changes.filter(({ deposedKey }) => deposedKey === undefined);
  const actions = new Map(current.map((each) => [addressOf(each), each.change.action]));
  const isReplaced = (change: ResourceInstanceChange): boolean => {
    const action = actions.get(addressOf(change));
    return action === undefined || isReplace(action);
  };
  const certain = links.makeCertain(conditional.filter(isReplaced));
  const needless = conditional.filter((change) => certain.has(change) && !isReplaced(change));
  return needless.length === 0 ? [] : [needlessReplacements(needless.map(addressOf))];
}

const addressOf = ({ address }: ResourceInstanceChange): string => formatAbsResourceInstance(address);

function needlessReplacements(addresses: readonly string[]): Diagnostic {
  const detail = [
    "This plan was made before the outputs of other roots were known. It would replace these objects together with others, although a plan with the real outputs keeps them:",
    `  ${abridge(addresses, 10).join("\n  ")}`,
    "Nothing was applied in this root. Plan and apply it again.",
  ].join("\n\n");
  return errorAt(undefined, "Plan would replace objects needlessly", detail);
}
