import { type AbsResourceInstance, formatAbsResourceInstance, parseAbsResourceInstance } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { addressAfterMoves } from "@landform/engine";
import { isReplace, type Plan, type ResourceInstanceChange } from "@landform/plan";
import type { UnknownCreate } from "../state/unknown-creates.js";

/** Those of `creates` that applying `plan` would make a second time, also under a new address. */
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
    return planned !== undefined && repeats(planned, create, plan) ? [{ ...create, plannedAddress }] : [];
  });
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
