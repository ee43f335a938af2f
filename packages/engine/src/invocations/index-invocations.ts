import { type ConfigResource, configResourceOf, formatConfigResource } from "@landform/addrs";
import { addToGroup } from "@landform/diagnostics";
import type { ActionInvocation, InvocationTrigger } from "@landform/plan";
import type { DirectInvocationVertex, TriggerVertex } from "../graph/vertex.js";
import { timingOf } from "./trigger-events.js";

/** The planned invocations that a vertex has to carry out. */
export type InvocationLookup = (vertex: TriggerVertex | DirectInvocationVertex) => readonly ActionInvocation[];

export function indexInvocations(invocations: readonly ActionInvocation[]): InvocationLookup {
  // Direct invocations have no key.
  const groups = new Map<string | undefined, ActionInvocation[]>();
  for (const invocation of invocations) {
    const { trigger } = invocation;
    const key = trigger && keyOf(configResourceOf(trigger.resource), timingOf(trigger.event), trigger);
    addToGroup(groups, key, invocation);
  }
  return (vertex) =>
    groups.get(vertex.kind === "trigger" ? keyOf(vertex.resource.address, vertex.stage, vertex) : undefined) ?? [];
}

function keyOf(
  resource: ConfigResource,
  stage: TriggerVertex["stage"],
  { blockIndex, listIndex }: TriggerVertex | InvocationTrigger,
): string {
  return `${formatConfigResource(resource)} ${stage} ${blockIndex} ${listIndex}`;
}
