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

/**
 * The cluster that one `lifecycle` rule with `rollout` covers in a plan, such as all instances of `aws_instance.node`.
 */
export interface Fleet {
  readonly rule: LifecycleRule;
  readonly size: number;
  /** The cluster's members in address order, including the members that do not change. */
  readonly members: readonly Member[];
  /**
   * The cluster-wide health checks: planned reads of the data sources in `rollout_with` that belong to no single
   * member.
   */
  readonly checks: readonly ResourceInstanceChange[];
  /**
   * The objects in `rollout_with` that cannot be assigned to one member, because several members have their instance
   * key.
   */
  readonly ambiguous: readonly ResourceInstanceChange[];
}

export interface Member {
  /**
   * The address of the resource instance or module instance that the rule's label matches, such as
   * `aws_instance.node[0]`.
   */
  readonly address: string;
  /** The instance keys in `address`. An object in `rollout_with` belongs to this member if it has the same keys. */
  readonly key: string;
  readonly parts: readonly Part[];
}

/** One resource instance that belongs to a cluster member, with its planned change, which may be a read or a no-op. */
export interface Part {
  readonly change: ResourceInstanceChange;
  /**
   * True if `rollout_with` matches this object, as it may a node's volume attachment. False if the rule's label matches
   * it.
   */
  readonly isSibling: boolean;
  /** The name of the object's block, which is the same for the corresponding objects of all members. */
  readonly block: string;
  /** The instance keys that distinguish this object from the same member's other instances of the block. */
  readonly keys: string;
}

/**
 * Group `changes` into one cluster for each rule with `rollout`, in the order of the rules. An object belongs to the
 * first rule whose label matches it, or else to the first rule whose `rollout_with` does.
 *
 * `stored` is the state, which also has the instances that a targeted plan leaves out.
 */
export function findFleets(
  rules: readonly LifecycleRule[],
  changes: readonly ResourceInstanceChange[],
  stored?: State,
): readonly Fleet[] {
  // A data source inside a `check` block cannot be a health check: it is read last, and its failure does not stop an
  // apply.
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

/**
 * The address of the cluster member that contains `address`, under a rule with this `label`. For the label
 * `module.node`, the member of `module.node[0].aws_instance.vm` is `module.node[0]`. Undefined if the label does not
 * match, or names a data source.
 */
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

/** Whether the change updates, replaces or destroys an existing object, and so may take it out of service. */
export function disturbsObject(change: ResourceInstanceChange): boolean {
  return changesObject(change) && change.change.action !== "create";
}

export function pendingReads({ parts }: Member): readonly ResourceInstanceChange[] {
  return parts.map(({ change }) => change).filter(({ change }) => change.action === "read");
}

interface GrowingMember extends Member {
  readonly parts: Part[];
}

/** Group the changes that `label` matches into cluster members, and remove those changes from `free`. */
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

/**
 * The block name in an address, without its first `steps` parts. With one step, `module.node[0].aws_instance.vm` gives
 * `aws_instance.vm`.
 */
export function blockIn({ module, resource }: AbsResourceInstance, steps: number): string {
  return [...module.map(({ name }) => name), formatResource(resource)].slice(steps).join(".");
}

/**
 * The instance keys in parts `from` to `to` of an address, as one string for comparison. Each module call is a part,
 * and so is the resource. The index `0` equals the key `"0"`.
 */
export function keysIn(address: AbsResourceInstance, from: number, to?: number): string {
  const steps = [...address.module, address].slice(from, to);
  return JSON.stringify(steps.flatMap(({ key }) => (key === undefined ? [] : String(key))));
}
