import {
  type AbsProviderConfig,
  type AbsResource,
  type AbsResourceInstance,
  formatAbsResource,
  formatAbsResourceInstance,
  type InstanceKey,
} from "@landform/addrs";
import { endOf, type HealthRecord, isHealthRecord, type StateRecord } from "./records/record-kinds.js";
import { listRecords, replaceRecords, type StateRecords } from "./records/state-records.js";
import type { CheckResult, InstanceState, OutputState, ResourceState, State, StoredObject } from "./state.js";

/** Which provider configuration manages an object; `key` where that has instances (OpenTofu). */
export interface ManagingProvider {
  readonly config: AbsProviderConfig;
  readonly key?: InstanceKey;
}

/**
 * The state that a walk changes as it goes. Every access takes constant time. What it hands out never changes:
 * `snapshot()` shares all data with the working state and costs nothing itself; the first change to a resource after
 * it copies that resource's list of instances, so take snapshots now and then, not after every change.
 */
export class WorkingState {
  #resources: Map<string, ResourceState>;
  #outputs: Map<string, OutputState>;
  #checkResults: readonly CheckResult[] | undefined;
  #records: Map<string, readonly StateRecord[]>;
  /** Instance maps made since the last snapshot: only these may be changed. */
  #owned = new WeakSet<ReadonlyMap<InstanceKey, InstanceState>>();
  #isShared = false;

  constructor(state: State = emptyState) {
    this.#resources = new Map(state.resources);
    this.#outputs = new Map(state.outputs);
    this.#checkResults = state.checkResults;
    this.#records = new Map(state.records);
  }

  getResource(address: AbsResource): ResourceState | undefined {
    return this.#resources.get(formatAbsResource(address));
  }

  getInstance(address: AbsResourceInstance): InstanceState | undefined {
    return this.getResource(address)?.instances.get(address.key);
  }

  /** The current object, or the deposed one of this key. */
  getObject(address: AbsResourceInstance, deposedKey?: string): StoredObject | undefined {
    const instance = this.getInstance(address);
    return deposedKey === undefined ? instance?.current : instance?.deposed.get(deposedKey);
  }

  /** Put an object in place of the current one, or of the deposed one of this key. */
  setObject(address: AbsResourceInstance, object: StoredObject, provider: ManagingProvider, deposedKey?: string): void {
    const { deposed = noDeposed, current } = this.getInstance(address) ?? {};
    if (deposedKey === undefined && current === undefined)
      this.endRecords(address, (record) => endOf(record) === "arrival");
    this.#setInstance(address, provider.config, {
      ...(deposedKey === undefined ? { current: object, deposed } : withDeposed(current, deposed, deposedKey, object)),
      ...(provider.key !== undefined && { providerKey: provider.key }),
    });
  }

  /** Forget the current object, or the deposed one of this key. What is left empty by this goes too. */
  removeObject(address: AbsResourceInstance, deposedKey?: string): void {
    const instance = this.getInstance(address);
    if (instance === undefined) return;
    if (deposedKey === undefined) {
      this.endRecords(address, (record) => endOf(record) === "removal");
      this.#replaceInstance(address, instance.deposed.size === 0 ? undefined : withoutCurrent(instance));
      return;
    }
    const left = new Map(instance.deposed);
    left.delete(deposedKey);
    this.#replaceInstance(address, { ...instance, deposed: left });
  }

  /** Give an instance with all its objects another address, where nothing is yet; false if there is nothing to move. */
  moveInstance(from: AbsResourceInstance, to: AbsResourceInstance): boolean {
    const resource = this.getResource(from);
    const instance = resource?.instances.get(from.key);
    if (resource === undefined || instance === undefined || this.getInstance(to) !== undefined) return false;
    this.#replaceInstance(from, undefined);
    this.#setInstance(to, resource.provider, instance);
    this.#moveRecords(from, to);
    return true;
  }

  /** As `moveInstance` for all instances of a resource; false unless there are none at `to` yet. */
  moveResource(from: AbsResource, to: AbsResource): boolean {
    const moved = this.getResource(from);
    if (moved === undefined || (this.getResource(to)?.instances.size ?? 0) > 0) return false;
    this.#unshare();
    this.#resources.delete(formatAbsResource(from));
    this.#resources.set(formatAbsResource(to), { ...moved, module: to.module, resource: to.resource });
    for (const key of moved.instances.keys()) this.#moveRecords({ ...from, key }, { ...to, key });
    return true;
  }

  get outputs(): ReadonlyMap<string, OutputState> {
    return this.#outputs;
  }

  setOutput(name: string, output: OutputState): void {
    this.#unshare();
    this.#outputs.set(name, output);
  }

  removeOutput(name: string): void {
    this.#unshare();
    this.#outputs.delete(name);
  }

  setCheckResults(results: readonly CheckResult[] | undefined): void {
    this.#checkResults = results;
  }

  getRecords(address: AbsResourceInstance): readonly StateRecord[] {
    return this.#records.size === 0 ? [] : (this.#records.get(formatAbsResourceInstance(address)) ?? []);
  }

  /** Add `record`, in place of any other of its kind at that address. */
  setRecord(address: AbsResourceInstance, record: StateRecord): void {
    this.#setRecords(address, [...this.getRecords(address).filter(({ kind }) => kind !== record.kind), record]);
  }

  /** Delete the records of `address` that `isEnded` selects. */
  endRecords(address: AbsResourceInstance, isEnded: (record: StateRecord) => boolean): void {
    const records = this.getRecords(address);
    if (records.some(isEnded))
      this.#setRecords(
        address,
        records.filter((record) => !isEnded(record)),
      );
  }

  /** Replace the records of rollouts at all addresses. */
  setHealthRecords(records: StateRecords<HealthRecord>): void {
    this.#records = new Map(replaceRecords(this.snapshot(), isHealthRecord, listRecords({ records })).records);
  }

  /** All resources as they are now; don't change the state while going through them. */
  resources(): Iterable<ResourceState> {
    return this.#resources.values();
  }

  /** Forget resources without instances. */
  pruneEmptyResources(): void {
    this.#unshare();
    for (const [key, resource] of this.#resources) if (resource.instances.size === 0) this.#resources.delete(key);
  }

  snapshot(): State {
    this.#isShared = true;
    this.#owned = new WeakSet();
    const state = { outputs: this.#outputs, resources: this.#resources, checkResults: this.#checkResults };
    return this.#records.size === 0 ? state : { ...state, records: this.#records };
  }

  #moveRecords(from: AbsResourceInstance, to: AbsResourceInstance): void {
    if (this.#records.size === 0) return;
    this.#setRecords(to, this.getRecords(from));
    this.#setRecords(from, []);
  }

  #setRecords(address: AbsResourceInstance, records: readonly StateRecord[]): void {
    this.#unshare();
    const key = formatAbsResourceInstance(address);
    if (records.length === 0) this.#records.delete(key);
    else this.#records.set(key, records);
  }

  #setInstance(address: AbsResourceInstance, provider: AbsProviderConfig, instance: InstanceState): void {
    this.#unshare();
    const key = formatAbsResource(address);
    const resource = this.#resources.get(key);
    const instances = this.#ownInstances(resource?.instances);
    instances.set(address.key, instance);
    if (resource?.provider === provider && resource.instances === instances) return;
    this.#resources.set(key, { module: address.module, resource: address.resource, provider, instances });
  }

  /** Changes, or removes if nothing is left of it, an instance that is there. */
  #replaceInstance(address: AbsResourceInstance, instance: InstanceState | undefined): void {
    this.#unshare();
    const key = formatAbsResource(address);
    const resource = this.#resources.get(key);
    if (resource === undefined) return;
    const instances = this.#ownInstances(resource.instances);
    const isEmpty = instance === undefined || (instance.current === undefined && instance.deposed.size === 0);
    if (isEmpty) instances.delete(address.key);
    else instances.set(address.key, instance);
    if (instances.size === 0) this.#resources.delete(key);
    else if (instances !== resource.instances) this.#resources.set(key, { ...resource, instances });
  }

  #ownInstances(instances: ReadonlyMap<InstanceKey, InstanceState> | undefined): Map<InstanceKey, InstanceState> {
    if (instances instanceof Map && this.#owned.has(instances)) return instances;
    const own = new Map(instances);
    this.#owned.add(own);
    return own;
  }

  #unshare(): void {
    if (!this.#isShared) return;
    this.#isShared = false;
    this.#resources = new Map(this.#resources);
    this.#outputs = new Map(this.#outputs);
    this.#records = new Map(this.#records);
  }
}

export const emptyState: State = { outputs: new Map(), resources: new Map(), checkResults: undefined };

/** Is there nothing to remember? Results of checks and records do not count. */
export function isEmptyState({ outputs, resources }: State): boolean {
  return outputs.size === 0 && resources.size === 0;
}

const noDeposed: ReadonlyMap<string, StoredObject> = new Map();

function withoutCurrent({ current: _, ...rest }: InstanceState): InstanceState {
  return rest;
}

function withDeposed(
  current: StoredObject | undefined,
  deposed: ReadonlyMap<string, StoredObject>,
  key: string,
  object: StoredObject,
): InstanceState {
  return { ...(current !== undefined && { current }), deposed: new Map([...deposed, [key, object]]) };
}
