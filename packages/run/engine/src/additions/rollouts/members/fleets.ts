import {
  type AbsResourceInstance,
  type AddressPattern,
  formatAbsResource,
  formatAbsResourceInstance,
  formatModuleInstance,
  formatResource,
  matchedSteps,
} from "@landform/addrs";
import type { LifecycleRule, ResourceInstanceChange } from "@landform/plan";
import type { State } from "@landform/state";
import { blockNameOf } from "../../common/changed-blocks.js";

/** What one rule with `rollout` covers in a plan. */
export interface Fleet {
  readonly rule: LifecycleRule;
  readonly size: number;
  /** In the order of their addresses. Those that do not change are included. */
  readonly members: readonly Member[];
  /** The pending reads of the listed data sources that belong to no member. */
  readonly checks: readonly ResourceInstanceChange[];
  /** The listed objects whose key several members have. */
  readonly ambiguous: readonly ResourceInstanceChange[];
}

export interface Member {
  /** Of the resource instance or module instance that the label matches. */
  readonly address: string;
  /** The keys of that address, which its siblings share. */
  readonly key: string;
  readonly parts: readonly Part[];
}

/** A planned change or read of a member, or an object of it that stays as it is. */
export interface Part {
  readonly change: ResourceInstanceChange;
  /** Matched by `rollout_with`, and not by the label. */
  readonly isSibling: boolean;
  /** The name of its block, without what tells the members apart. */
  readonly block: string;
  /** The keys that tell it from the member's other instances of that block. */
  readonly keys: string;
}

/**
 * The fleets in the order of their rules. An object belongs to the first label that matches it, or else to the first list.
 * `stored` shows the instances that a targeted plan leaves out.
 */
export function findFleets(
  rules: readonly LifecycleRule[],
  changes: readonly ResourceInstanceChange[],
  stored?: State,
): readonly Fleet[] {
  // The data source of a `check` block stops nothing, and is read when all else is done.
  const free = new Set(changes.filter(({ reason }) => reason !== "read_because_check_nested"));
  const labelled = rules.flatMap((rule) =>
    rule.rollout === undefined ? [] : [{ rule, ...rule.rollout, members: takeMembers(rule.pattern, free) }],
  );
  const changesByBlock = Map.groupBy(changes, blockNameOf);
  const isOnlyInstance = (change: ResourceInstanceChange) =>
    changesByBlock.get(blockNameOf(change))?.length === 1 &&
    (stored?.resources.get(formatAbsResource(change.address))?.instances.size ?? 0) <= 1;
  return labelled.map(({ rule, size, with: listed, members }) => {
    const byKey = Map.groupBy(members, ({ key }) => key);
    const checks: ResourceInstanceChange[] = [];
    const ambiguous: ResourceInstanceChange[] = [];
    for (const change of free) {
      const steps = listed.map((pattern) => matchedSteps(pattern, change.address)).find((count) => count > 0);
      if (steps === undefined) continue;
      const [owner, other] = byKey.get(keysIn(change.address, 0, steps)) ?? [];
      const isOfOneMember = owner !== undefined && other === undefined;
      if (change.change.action === "read" && (!isOfOneMember || isOnlyInstance(change))) {
        checks.push(change);
      } else if (isOfOneMember) {
        owner.parts.push({ change, isSibling: true, block: blockNameOf(change), keys: keysIn(change.address, steps) });
        free.delete(change);
      } else if (other !== undefined) ambiguous.push(change);
    }
    return { rule, size, members, checks, ambiguous };
  });
}

/** The address of the member of which a label makes `address` a part. A data source is never a member by itself. */
export function memberAddress(label: AddressPattern, address: AbsResourceInstance): string | undefined {
  const steps = matchedSteps(label, address);
  if (steps === 0) return undefined;
  if (steps <= address.module.length) return formatModuleInstance(address.module.slice(0, steps));
  return address.resource.mode === "managed" ? formatAbsResourceInstance(address) : undefined;
}

/** Whether the change creates, updates, replaces or destroys a managed object. */
export function changesObject({ address, change: { action } }: ResourceInstanceChange): boolean {
  return address.resource.mode === "managed" && action !== "no-op" && action !== "forget";
}

/** Whether the change may take a present object out of service. */
export function disturbsObject(change: ResourceInstanceChange): boolean {
  return changesObject(change) && change.change.action !== "create";
}

export function pendingReads({ parts }: Member): readonly ResourceInstanceChange[] {
  return parts.map(({ change }) => change).filter(({ change }) => change.action === "read");
}

interface GrowingMember extends Member {
  readonly parts: Part[];
}

/** Move the changes that `label` matches from `free` into members. */
function takeMembers(label: AddressPattern, free: Set<ResourceInstanceChange>): readonly GrowingMember[] {
  const members = new Map<string, GrowingMember>();
  for (const change of free) {
    const address = memberAddress(label, change.address);
    if (address === undefined) continue;
    const steps = matchedSteps(label, change.address);
    const member = members.get(address) ?? { address, key: keysIn(change.address, 0, steps), parts: [] };
    const block = blockIn(change.address, steps);
    member.parts.push({ change, isSibling: false, block, keys: keysIn(change.address, steps) });
    members.set(address, member);
    free.delete(change);
  }
  return [...members.values()];
}

/** The name of an address's block, without the first `steps`. */
export function blockIn({ module, resource }: AbsResourceInstance, steps: number): string {
  return [...module.map(({ name }) => name), formatResource(resource)].slice(steps).join(".");
}

/** The keys of some steps of an address, as one text. The index `0` equals the key `"0"`. */
export function keysIn(address: AbsResourceInstance, from: number, to?: number): string {
  const steps = [...address.module, address].slice(from, to);
  return JSON.stringify(steps.flatMap(({ key }) => (key === undefined ? [] : String(key))));
}
