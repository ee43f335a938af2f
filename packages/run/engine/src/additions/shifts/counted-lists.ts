import {
  type AbsResourceInstance,
  formatAbsResourceInstance,
  formatModuleInstance,
  formatResource,
  type ModuleInstance,
  moduleOf,
} from "@landform/addrs";
import type { ModuleCall, ModuleNode, ResourceConfig } from "@landform/config";
import { moduleAt } from "@landform/config";
import { isReplace, type Plan, type ResourceInstanceChange } from "@landform/plan";
import type { BlockSchema } from "@landform/schema";
import { resourceConfig } from "../../evaluate/resource-config.js";
import { resourceSchema, type SchemaSource } from "../../providers/schemas.js";

/** A resource block or a module call with `count`, within one instance of the module that contains it. */
export interface CountedList {
  /** The block's address without an index, such as `module.network.aws_subnet.private`. */
  readonly address: string;
  readonly module: ModuleInstance;
  readonly block: ResourceConfig | ModuleCall;
  /**
   * The changes of the list's instances, grouped by resource. A resource block has one group, under the key `""`. A
   * module call has one for each resource instance inside the module.
   */
  readonly series: Map<string, Series>;
  /**
   * For each index that exists in the state, its address there. That address differs from the configured one if the
   * plan moves the block.
   */
  readonly stored: Map<number, string>;
  newLength: number;
}

/**
 * The changes whose addresses differ only in one `count` index, such as `module.app[0].aws_instance.web` and
 * `module.app[1].aws_instance.web`.
 */
export interface Series {
  readonly block: ResourceConfig;
  readonly schema: BlockSchema;
  readonly changes: Map<number, ResourceInstanceChange>;
}

/** Maps the old `count` index of each item that has changed position to its new index. */
export type Shift = ReadonlyMap<number, number>;

export function altersObject({ change: { action } }: ResourceInstanceChange): boolean {
  return action === "update" || isReplace(action);
}

export function addressIn(module: ModuleInstance, name: string): string {
  return module.length === 0 ? name : `${formatModuleInstance(module)}.${name}`;
}

/**
 * Group the plan's changes by the resource blocks and module calls with `count` that they belong to. An object that was
 * deleted outside landform still counts as having its index in the state.
 */
export function countedLists(
  { changes, drift }: Pick<Plan, "changes" | "drift">,
  config: ModuleNode,
  schemas: SchemaSource,
): readonly CountedList[] {
  const lists = new Map<string, CountedList>();
  const vanished = new Set(drift.flatMap(({ address, change }) => (change.action === "delete" ? nameOf(address) : [])));
  for (const planned of changes) {
    const { address, previousAddress, change, deposedKey, provider } = planned;
    if (address.resource.mode !== "managed" || deposedKey !== undefined) continue;
    const module = moduleAt(config, moduleOf(address.module))?.module;
    const block = module && resourceConfig(module, address.resource);
    const schema = resourceSchema(schemas, provider.provider, address.resource)?.block;
    const isStored = change.before.kind !== "null" || (vanished.size > 0 && vanished.has(nameOf(address)));
    for (const [depth, { key }] of [...address.module, address].entries()) {
      const list = typeof key === "number" ? listAt(address, depth, config, lists) : undefined;
      if (list === undefined || typeof key !== "number") continue;
      if (isStored && !list.stored.has(key)) list.stored.set(key, storedPrefix(previousAddress, address, depth));
      if (change.after.kind !== "null") list.newLength = Math.max(list.newLength, key + 1);
      if (block === undefined || schema === undefined) continue;
      const rest = depth < address.module.length ? nameOf({ ...address, module: address.module.slice(depth + 1) }) : "";
      const series = list.series.get(rest) ?? { block, schema, changes: new Map() };
      list.series.set(rest, series);
      series.changes.set(key, planned);
    }
  }
  return [...lists.values()];
}

const nameOf = formatAbsResourceInstance;

/**
 * Find or create the entry in `lists` for the module call at `depth` in the address, or for the resource if `depth` is
 * past the last call. Returns undefined if that block no longer has `count`.
 */
function listAt(
  { module: steps, resource }: AbsResourceInstance,
  depth: number,
  config: ModuleNode,
  lists: Map<string, CountedList>,
): CountedList | undefined {
  const module = steps.slice(0, depth);
  const call = steps[depth]?.name;
  const address = addressIn(module, call === undefined ? formatResource(resource) : `module.${call}`);
  const known = lists.get(address);
  if (known !== undefined) return known;
  const node = moduleAt(config, moduleOf(module));
  const block = node && (call === undefined ? resourceConfig(node.module, resource) : node.children.get(call)?.call);
  if (block?.count === undefined) return undefined;
  const list = { address, module, block, series: new Map(), stored: new Map(), newLength: 0 };
  lists.set(address, list);
  return list;
}

/**
 * The part of the `previous` address that corresponds to the module call or resource at `depth` in `address`. The two
 * addresses differ if the object has moved.
 */
function storedPrefix(previous: AbsResourceInstance, address: AbsResourceInstance, depth: number): string {
  if (depth === address.module.length) return nameOf(previous);
  const callsBelow = address.module.length - depth - 1;
  const prefix = previous.module.slice(0, Math.max(0, previous.module.length - callsBelow));
  return formatModuleInstance(prefix.length > 0 ? prefix : address.module.slice(0, depth + 1));
}
