import { formatModuleInstance, formatResource } from "@landform/addrs";
import { attributeOf } from "@landform/cty";
import { abridge, type Diagnostic } from "@landform/diagnostics";
import { commandFor, type Dialect } from "@landform/dialect";
import { formatObject, type ResourceInstanceChange } from "@landform/plan";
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

export function lostObjectsWarning(lost: readonly LostObject[], dialect: Dialect): Diagnostic {
  const addresses = lost.map(({ change }) => formatObject(change));
  const parents = lost.map(({ parent }) => parent).filter(({ change }) => change.action !== "no-op");
  const list = (lines: readonly string[]): string => abridge([...new Set(lines)], mostLines).join("\n");
  const detail = [
    `The plan showed no change for these objects, but they did not survive the replacement of ${abridge([...new Set(parents.map(formatObject))], 5).join(", ")}:`,
    list(lost.map(({ change, damage }) => formatDamage(formatObject(change), damage))),
    `To restore them, apply again with the same variables:\n\n  ${commandFor(dialect.target)} apply`,
    "To have them replaced together in future, add this to the lifecycle block of each:",
    list(lost.map(lastingCure)),
    ...(lost.every(isBesideParent) ? [] : [acrossModules]),
  ].join("\n\n");
  const warning = warningAt(undefined, "Objects were lost with a replaced object", detail);
  return { ...warning, extra: { kind: "lost-objects", addresses } };
}

const acrossModules =
  'A trigger cannot name a resource of another module. There, add a terraform_data "parent" whose input is a value that changes with each replacement of the parent.';

/** The parent's ID is unknown in a plan that replaces it, and so fires the trigger. An update of the parent does not. */
function lastingCure(lost: LostObject): string {
  const { change, parent } = lost;
  const hasId = attributeOf(unmarked(parent.change.after), "id") !== undefined;
  const trigger = isBesideParent(lost) ? `${parentReference(lost)}${hasId ? ".id" : ""}` : "terraform_data.parent";
  return `  ${blockNameOf(change)}: replace_triggered_by = [${trigger}]`;
}

function parentReference({ change, parent: { address } }: LostObject): string {
  if (address.key === undefined || address.key !== change.address.key)
    return formatObject({ address: { ...address, module: [] } });
  return `${formatResource(address.resource)}[${typeof address.key === "number" ? "count.index" : "each.key"}]`;
}

function isBesideParent({ change, parent }: LostObject): boolean {
  return formatModuleInstance(change.address.module) === formatModuleInstance(parent.address.module);
}
