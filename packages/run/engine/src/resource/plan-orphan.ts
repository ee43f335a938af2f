import { formatAbsResourceInstance } from "@landform/addrs";
import { nullValue } from "@landform/cty";
import { type DiagnosticSink, noBytes } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { ActionReason } from "@landform/plan";
import { warningAt } from "../diagnostics.js";
import type { Effect } from "./findings.js";
import type { FoundObject } from "./found-object.js";
import { planRemoval } from "./plan-destroy.js";
import { type PlanOptions, placed } from "./plan-managed.js";
import { presentEffects, presentObject } from "./present-object.js";
import type { ResourceInstance } from "./resource-block.js";

/** An object that the configuration has no place for. */
export interface OrphanObject extends FoundObject {
  readonly reason?: ActionReason;
  /** What a `removed` block says, if there is one. */
  readonly destroy?: boolean;
}

/** Plan that an object goes away, or is forgotten where that is wanted. */
export async function planOrphan(
  instance: ResourceInstance,
  orphan: OrphanObject,
  options: PlanOptions,
  diags: DiagnosticSink,
): Promise<readonly Effect[]> {
  const { previousAddress, deposedKey } = orphan;
  const { dialect } = instance.block;
  const isLeftUnseen =
    !hasFeature(dialect, "refreshesForgottenObjects") &&
    (orphan.destroy ?? instance.config?.lifecycle.destroy) === false &&
    !options.refreshOnly;
  const isRefreshed = options.refresh && !isLeftUnseen;
  const present = await presentObject(instance, orphan, { refresh: isRefreshed }, diags);
  if (present === undefined) return [];
  const effects = presentEffects(instance, present, previousAddress, deposedKey, diags);
  if (options.refreshOnly) return effects;
  if (present.current === undefined)
    return deposedKey === undefined ? effects : [...effects, nothingLeft(instance, orphan)];
  const isCurrent = deposedKey !== undefined || !hasFeature(dialect, "staleOrphans");
  const object = isCurrent ? present.current : present.recorded;
  const planned = await planRemoval(instance, object, orphan.destroy, diags);
  if (planned === undefined) return effects;
  if (planned.change.action === "forget" && hasFeature(dialect, "forgetWarningPerObject"))
    diags.add(willBeForgotten(instance));
  const reason = planned.reason ?? (deposedKey === undefined ? orphan.reason : undefined);
  const change = placed(instance, previousAddress, planned, deposedKey);
  return [...effects, { kind: "change", change: reason === undefined ? change : { reason, ...change } }];
}

/** The plan speaks of each deposed object, even of one that is gone. */
function nothingLeft(instance: ResourceInstance, { previousAddress, deposedKey }: OrphanObject): Effect {
  const nothing = nullValue(instance.block.type);
  const change = { action: "no-op", before: nothing, after: nothing } as const;
  const planned = { change, requiredReplace: [], private: noBytes };
  return { kind: "change", change: placed(instance, previousAddress, planned, deposedKey) };
}

function willBeForgotten({ address, block }: ResourceInstance) {
  const detail = `${formatAbsResourceInstance(address)} will be removed from the state, but will continue to exist. To manage it again later, import it.`;
  const verb = hasFeature(block.dialect, "rewordedLifecycleSummaries") ? "will" : "going to";
  return warningAt(undefined, `Resource ${verb} be removed from the state`, detail);
}
