import { type AbsResourceInstance, formatAbsResourceInstance, parseAbsResourceInstance } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { addressAfterMoves } from "@landform/engine";
import { isReplace, type Plan, type ResourceInstanceChange } from "@landform/plan";
import type { Project } from "../project.js";
import { repeatRiskAt } from "../state/journal/repeat-risk.js";
import { needsDecision, type UnknownCreate } from "../state/journal/unknown-creates.js";
import { hideKeys } from "./hidden-keys.js";
import type { ProjectPlan } from "./plan-metadata.js";

/** Those of `creates` that applying `plan` would make a second time, also under a new address, and that a person must settle. */
export function repeatedCreates(
  plan: Plan,
  creates: readonly UnknownCreate[],
  config: ModuleNode,
): readonly UnknownCreate[] {
  if (creates.length === 0) return [];
  const changes = new Map(
    plan.changes.filter(createsObject).map((each) => [formatAbsResourceInstance(each.address), each]),
  );
  return creates.flatMap((create) => {
    const plannedAddress = possibleAddresses(create.address, config).find((each) => changes.has(each));
    const planned = changes.get(plannedAddress ?? "");
    const isRepeated = planned !== undefined && repeats(planned, create, plan);
    return isRepeated && needsDecision(create, config) ? [{ ...create, plannedAddress }] : [];
  });
}

/** Whether `plan` may be applied unattended, however the interrupted create at `address` has ended. */
export function isSafeToRepeat(address: string, { metadata }: ProjectPlan, project: Project): boolean {
  // These include the finished objects of a pending journal.
  const refused = metadata.repeatedCreates ?? [];
  if (refused.includes(address) || refused.includes(hideKeys(address, project))) return false;
  return repeatRiskAt(address, project.root) === "none";
}

/** Where the configuration may declare the object of an interrupted create by now. */
export function possibleAddresses(text: string, config: ModuleNode): readonly string[] {
  const address = parseAbsResourceInstance(text);
  const candidates = address === undefined ? [] : withImpliedMove(addressAfterMoves(config, address));
  return candidates.map((each) => formatAbsResourceInstance(each));
}

function createsObject({ change }: ResourceInstanceChange): boolean {
  return change.action === "create" || isReplace(change.action);
}

/** `address`, and the one that it has once its block gains or loses `count`. */
function withImpliedMove(address: AbsResourceInstance): readonly AbsResourceInstance[] {
  if (address.key === undefined) return [address, { ...address, key: 0 }];
  return address.key === 0 ? [address, { ...address, key: undefined }] : [address];
}

function repeats({ change }: ResourceInstanceChange, { kind }: UnknownCreate, plan: Plan): boolean {
  // An object that is being replaced has been imported or moved there since, which settles the address.
  if (kind !== "replace") return change.action === "create";
  // This create follows the deletion, so it has not begun if the refresh still finds the old object.
  return change.action !== "delete-then-create" || plan.skippedRefresh === true;
}
