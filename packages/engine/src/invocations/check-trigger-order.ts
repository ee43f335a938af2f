import { hasFeature } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import type { DiagnosticSink } from "@landform/diagnostics";
import { isApplyable, type Plan } from "@landform/plan";
import { modulesIn } from "../config-tree.js";
import { buildApplyGraph } from "../graph/build-apply-graph.js";
import type { OperationContext } from "../operation.js";
import type { Schemas } from "../providers/schemas.js";
import { timingOf } from "./trigger-events.js";

/**
 * Report while planning the cycles that applying would run into. Only the apply graph makes a resource wait for the
 * actions before it, so a cycle through them does not show in the plan graph.
 */
export function checkTriggerOrder(
  context: OperationContext,
  plan: Plan,
  schemas: Schemas,
  diags: DiagnosticSink,
): void {
  if (!hasFeature(context.dialect, "actions") || !isApplyable(plan)) return;
  const mayHaveCycles = hasFeature(context.dialect, "instanceTriggers")
    ? plan.invocations.length > 0
    : [...modulesIn(context.config)].some(hasTriggersBefore);
  if (mayHaveCycles) buildApplyGraph(context, plan, schemas, diags);
}

function hasTriggersBefore({ module }: ModuleNode): boolean {
  if (module.actions.size === 0) return false;
  const triggers = [...module.managedResources.values()].flatMap(({ lifecycle }) => lifecycle.actionTriggers ?? []);
  return triggers.some(({ events }) => events.some((event) => timingOf(event) === "before"));
}
