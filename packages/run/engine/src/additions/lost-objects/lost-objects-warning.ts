import { formatModuleInstance, formatResource } from "@landform/addrs";
import { attributeOf } from "@landform/cty";
import { abridge, type Diagnostic, groupBy } from "@landform/diagnostics";
import { commandFor, type Dialect } from "@landform/dialect";
import { formatObject, type Plan, type ResourceInstanceChange } from "@landform/plan";
import { warningAt } from "../../diagnostics.js";
import { blockNameOf } from "../common/changed-blocks.js";
import { type Damage, formatDamage } from "../common/find-damage.js";
import { unmarked } from "../common/object-names.js";

export interface LostObject {
  readonly change: ResourceInstanceChange;
  /** The replaced or lost object that it refers to. */
  readonly parent: ResourceInstanceChange;
  readonly damage: Damage;
}

const mostLines = 50;

export function lostObjectsWarning(lost: readonly LostObject[], plan: Plan, dialect: Dialect): Diagnostic {
  const addresses = lost.map(({ change }) => formatObject(change));
  const parents = new Set(lost.map(({ parent }) => formatObject(parent)));
  for (const address of addresses) parents.delete(address);
  const detail = [
    `The apply made no change to these objects, but they did not survive the replacement of ${abridge([...parents], 5).join(", ")}:`,
    abridge(
      lost.map(({ change, damage }) => formatDamage(formatObject(change), damage)),
      mostLines,
    ).join("\n"),
    plan.deferred.length > 0
      ? "The next round restores them."
      : `To restore them, apply again with the same variables:\n\n  ${commandFor(dialect.target)} apply`,
    ...lastingCure(lost, plan),
  ].join("\n\n");
  const warning = warningAt(undefined, "Objects were lost with a replaced object", detail);
  return { ...warning, extra: { kind: "lost-objects", addresses } };
}

function lastingCure(lost: readonly LostObject[], { changes }: Plan): readonly string[] {
  const instances = groupBy(changes, blockNameOf);
  const blocks = [...groupBy(lost, ({ change }) => blockNameOf(change))].map(([block, own]) => ({
    block,
    trigger: triggerFor(own, instances),
  }));
  const lines = blocks.map(({ block, trigger }) => `  ${block}: replace_triggered_by = [${trigger ?? "MARKER"}]`);
  return [
    "For an object that holds no data, the lasting cure is a trigger in its lifecycle block. It fires whenever a plan shows the parent's replacement:",
    abridge(lines, mostLines).join("\n"),
    ...(blocks.every(({ trigger }) => trigger !== undefined) ? [] : [markerAdvice]),
  ];
}

const markerAdvice =
  "A trigger cannot look up a parent, or name one in another module. For MARKER, give each object a terraform_data whose input is the id of its parent.";

/** A trigger that is right for every instance of the block of `lost`, if there is one. */
function triggerFor(
  lost: readonly LostObject[],
  instances: ReadonlyMap<string, readonly ResourceInstanceChange[]>,
): string | undefined {
  const [first] = lost;
  if (first === undefined) return undefined;
  const { address, change } = first.parent;
  const isBeside = ({ change: child, parent }: LostObject): boolean =>
    blockNameOf(parent) === blockNameOf(first.parent) &&
    formatModuleInstance(child.address.module) === formatModuleInstance(parent.address.module);
  if (!lost.every(isBeside)) return undefined;
  // The ID is unknown in a plan that replaces the parent. The whole object would fire for an update too.
  const attribute = attributeOf(unmarked(change.after), "id") === undefined ? "" : ".id";
  const keysOf = (each: ResourceInstanceChange) =>
    new Set(instances.get(blockNameOf(each))?.map((instance) => instance.address.key));
  const [childKeys, parentKeys] = [[...keysOf(first.change)], keysOf(first.parent)];
  const isPaired =
    lost.every((each) => each.change.address.key === each.parent.address.key) &&
    childKeys.every((key) => parentKeys.has(key));
  if (isPaired && address.key !== undefined)
    return `${formatResource(address.resource)}[${typeof address.key === "number" ? "count.index" : "each.key"}]${attribute}`;
  const lostKeys = new Set(lost.map((each) => each.change.address.key));
  const haveOneParent =
    lost.every(({ parent }) => parent.address.key === address.key) && lostKeys.size === childKeys.length;
  return haveOneParent ? `${formatObject({ address: { ...address, module: [] } })}${attribute}` : undefined;
}
