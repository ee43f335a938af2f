import {
  type AbsResource,
  absResourceOf,
  formatAbsResource,
  formatAbsResourceInstance,
  type InstanceKey,
  type ModuleInstance,
} from "@landform/addrs";
import { containsMarked, isWhollyKnown, rawEquals, type Value, withoutMarksDeep } from "@landform/cty";
import type { ActionInvocation, DeferredChange, OutputChange, ResourceInstanceChange } from "@landform/plan";
import { type ObjectChange, type State, WorkingState } from "@landform/state";
import type { LiveModule } from "../../evaluate/live-module.js";
import { CheckResults } from "../../resource/checks/check-results.js";
import type { ProgramCheckStatus, UndestroyableObject } from "../../resource/findings.js";
import { sameSensitivity } from "../../resource/marks.js";
import { stackInstanceOf } from "../../stack-components.js";
import { ResourcePlaces } from "./resource-places.js";

export interface ModuleOutput {
  readonly module: LiveModule;
  readonly name: string;
  readonly value: Value;
}

/** What a plan walk has found out so far. */
export class PlanResults {
  #changes: ResourceInstanceChange[] = [];
  readonly deferred: DeferredChange[] = [];
  readonly drift: ResourceInstanceChange[] = [];
  readonly invocations: ActionInvocation[] = [];
  readonly outputChanges: OutputChange[] = [];
  /** Outputs of called modules that have a value. */
  readonly moduleOutputs: ModuleOutput[] = [];
  readonly undestroyable: UndestroyableObject[] = [];
  /** By the address of each check. */
  readonly programChecks = new Map<string, ProgramCheckStatus>();
  /** The component instances that a Stack's `removed` blocks name, by `formatModuleInstance`. */
  readonly removedInstances = new Map<string, { readonly destroy: boolean }>();
  /** The number of objects that a minimal refresh has not read. */
  unreadObjects = 0;
  readonly checks: CheckResults;
  /** As the last run left it, brought to the present schemas and addresses. */
  readonly previousRun: WorkingState;
  /** As it is now. */
  readonly refreshed: WorkingState;
  readonly #byResource = new Map<string, Map<InstanceKey, ResourceInstanceChange>>();
  readonly #pending = new ResourcePlaces();
  readonly #deferred = new ResourcePlaces();

  constructor(state: State, previousRun = state, checks = new CheckResults()) {
    this.checks = checks;
    this.previousRun = new WorkingState(previousRun);
    this.refreshed = new WorkingState(state);
  }

  get changes(): readonly ResourceInstanceChange[] {
    return this.#changes;
  }

  programChecksThatAre(wanted: ProgramCheckStatus): readonly string[] {
    return [...this.programChecks].flatMap(([address, status]) => (status === wanted ? [address] : []));
  }

  /** Whether a Stack's `removed` block forgets the component instance that has this resource. */
  isForgotten(resource: AbsResource): boolean {
    return this.removedInstances.size > 0 && this.removedInstances.get(stackInstanceOf(resource))?.destroy === false;
  }

  addChange(change: ResourceInstanceChange, delaysReads = true): void {
    this.#changes.push(change);
    if (change.deposedKey !== undefined) return;
    const resource = absResourceOf(change.address);
    upsert(this.#byResource, formatAbsResource(resource), () => new Map()).set(change.address.key, change);
    if (change.change.action !== "no-op" && delaysReads) this.#pending.add(resource);
  }

  addDeferred(deferred: DeferredChange): void {
    this.deferred.push(deferred);
    this.#deferred.add(deferred.change.address);
  }

  /** Defer changes that were planned already. */
  deferChanges(mustWait: (change: ResourceInstanceChange) => boolean): void {
    const waiting = new Set(this.#changes.filter(mustWait));
    this.#changes = this.#changes.filter((change) => !waiting.has(change));
    for (const change of waiting) {
      this.addDeferred({ reason: "deferred_prereq", address: formatAbsResourceInstance(change.address), change });
      const { address, deposedKey } = change;
      if (deposedKey === undefined) this.#byResource.get(formatAbsResource(address))?.delete(address.key);
      if (change.change.importing === undefined) continue;
      this.previousRun.removeObject(address);
      this.refreshed.removeObject(address);
    }
  }

  /** Replace each entry of `changes`. `amend` must keep its address and its action. */
  amendChanges(amend: (change: ResourceInstanceChange) => ResourceInstanceChange): void {
    this.#changes = this.#changes.map(amend);
  }

  /** When everything goes away: plan nothing for these resources (by `formatAbsResource`). */
  leaveAlone(resources: ReadonlySet<string>): void {
    this.#changes = this.#changes.filter(({ address }) => !resources.has(formatAbsResource(address)));
  }

  /** What is known of an output already holds for the state as it is now. */
  addOutputChange(change: OutputChange): void {
    this.outputChanges.push(change);
    const { name, after, sensitive, concealed, secretLabels = [] } = change;
    if (after.kind === "null") this.refreshed.removeOutput(name);
    else if (isWhollyKnown(after))
      this.refreshed.setOutput(name, { value: after, sensitive, ...(concealed && { concealed, secretLabels }) });
  }

  /** The changes of the current objects of a resource, by instance key. */
  changesOf(resource: AbsResource): ReadonlyMap<InstanceKey, ResourceInstanceChange> {
    return this.#byResource.get(formatAbsResource(resource)) ?? noChanges;
  }

  /** Is one of the resources (by `formatConfigResource`) going to change? Other instances of `module` do not count. */
  hasPending(module: ModuleInstance, resources: readonly string[]): boolean {
    return this.#pending.hasAny(resources, module);
  }

  /** As `hasPending`, for changes that are left to a later plan. */
  hasDeferred(module: ModuleInstance, resources: readonly string[]): boolean {
    return this.#deferred.hasAny(resources, module);
  }

  /** The same results, with the states of an earlier walk before this one. Nobody asks for its drift. */
  startingFrom(earlier: PlanResults): PlanResults {
    const combined = new PlanResults(earlier.refreshed.snapshot(), earlier.previousRun.snapshot(), this.checks);
    for (const change of this.changes) combined.addChange(earlier.#withOwnMarks(change));
    for (const deferred of this.deferred) combined.addDeferred(deferred);
    for (const invocation of this.invocations) combined.invocations.push(invocation);
    return combined;
  }

  /** A removal has no configuration. This walk had one, which shows where the object's secrets are. */
  #withOwnMarks(removal: ResourceInstanceChange): ResourceInstanceChange {
    const { address, deposedKey, change } = removal;
    if (deposedKey !== undefined || !containsMarked(change.before)) return removal;
    const before = this.#byResource.get(formatAbsResource(absResourceOf(address)))?.get(address.key)?.change.before;
    const isSame =
      before !== undefined &&
      sameSensitivity(before, change.before) &&
      rawEquals(withoutMarksDeep(before).value, withoutMarksDeep(change.before).value);
    return isSame ? { ...removal, change: { ...change, before } } : removal;
  }

  setObject({ in: where, address, deposedKey, object, provider, providerKey }: ObjectChange): void {
    const state = where === "previousRun" ? this.previousRun : this.refreshed;
    // An instance has one provider key. That of its deposed objects, which can be outdated, stays in `previousRun` only.
    const instance = where === "refreshed" && deposedKey !== undefined ? state.getInstance(address) : undefined;
    const key = instance?.current === undefined ? providerKey : instance.providerKey;
    if (object === undefined) state.removeObject(address, deposedKey);
    else state.setObject(address, object, { config: provider, ...(key !== undefined && { key }) }, deposedKey);
  }
}

const noChanges: ReadonlyMap<InstanceKey, ResourceInstanceChange> = new Map();

function upsert<K, V>(map: Map<K, V>, key: K, create: () => V): V {
  const known = map.get(key);
  if (known !== undefined) return known;
  const created = create();
  map.set(key, created);
  return created;
}
