import {
  type AbsResourceInstance,
  formatAbsResource,
  formatAbsResourceInstance,
  formatConfigResource,
  type InstanceKey,
  parseReference,
} from "@landform/addrs";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { type Expression, traversalsIn } from "@landform/hcl";
import type { Plan } from "@landform/plan";
import { declaredBlocks } from "../../../declared-blocks.js";
import type { OperationContext } from "../../../operation.js";
import { canTrigger } from "../../../resource/replace-triggers.js";
import { blockNameOf } from "../../common/changed-blocks.js";
import type { RollingFleet } from "../members/waves.js";
import { refusal } from "./refusal.js";

/**
 * An error if a member's `replace_triggered_by` fires because of an object outside that member. If the rollout stopped
 * halfway, the triggering change would be done already, so the next plan would not replace the remaining members.
 */
export function outsideTrigger(
  fleet: RollingFleet,
  plan: Plan,
  { config, dialect }: Pick<OperationContext, "config" | "dialect">,
): Diagnostic | undefined {
  if (!plan.changes.some(({ reason }) => reason === "replace_by_triggers")) return undefined;
  const blocks = new Map(declaredBlocks(config).map((block) => [formatConfigResource(block.address), block.config]));
  const firing = Map.groupBy(
    plan.changes.filter(({ change }) => canTrigger(change.action, dialect)),
    ({ address }) => formatAbsResource(address),
  );
  for (const member of fleet.waves.flat()) {
    const own = new Set(member.parts.map(({ change }) => change));
    for (const change of own) {
      if (change.reason !== "replace_by_triggers") continue;
      for (const expression of blocks.get(blockNameOf(change))?.lifecycle.replaceTriggeredBy ?? []) {
        const named = namedBy(expression, change.address);
        const candidates = (named && firing.get(named.resource)) ?? [];
        const trigger = candidates.find(
          (each) => !own.has(each) && (named?.key ?? each.address.key) === each.address.key,
        );
        if (trigger === undefined) continue;
        const detail = `${formatAbsResourceInstance(change.address)} is replaced because of ${formatAbsResourceInstance(trigger.address)}, which is not part of that member. If the apply stopped, the next one would leave the remaining members as they are. Give the trigger an instance for each member, refer to it by the member's key, and add it to rollout_with. Or pass its value to an argument that forces the replacement.`;
        return refusal(fleet, detail, expression.range);
      }
    }
  }
  return undefined;
}

/**
 * The resource instance that an element of `replace_triggered_by` refers to, as seen from the instance `at`. An
 * undefined `key` means all instances of the resource.
 */
function namedBy(
  expression: Expression,
  at: AbsResourceInstance,
): { readonly resource: string; readonly key: InstanceKey } | undefined {
  // The only second reference that `replace_triggered_by` allows is `count.index` or `each.key`, as in
  // `aws_ami.node[count.index]`.
  const [traversal, ownKey] = traversalsIn(expression);
  const subject = traversal && parseReference(traversal, new DiagnosticList())?.subject;
  if (subject?.kind !== "resource" && subject?.kind !== "resourceInstance") return undefined;
  const resource = formatAbsResource({ module: at.module, resource: subject.resource });
  if (subject.kind === "resourceInstance") return { resource, key: subject.key };
  return { resource, key: ownKey === undefined ? undefined : at.key };
}
