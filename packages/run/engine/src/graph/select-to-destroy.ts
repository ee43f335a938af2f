import {
  type AbsResourceInstance,
  type ConfigResource,
  formatAbsResource,
  formatConfigResource,
  formatModuleInstance,
  type InstanceKey,
  moduleOf,
  modulesEqual,
} from "@landform/addrs";
import { addToGroup, memoize } from "@landform/diagnostics";
import type { ResourceState } from "@landform/state";
import type { StateIndex } from "../state-index.js";
import type { Selection } from "./selection.js";

/** Which of the objects in a state are to be destroyed. */
export interface DestroySelection {
  /** Are any objects of this block, in whichever instance of its module? */
  readonly concerns: (block: ConfigResource) => boolean;
  readonly includes: (instance: AbsResourceInstance) => boolean;
}

/**
 * What depends on a target goes with it; what an excluded instance depends on stays with it. The state knows the
 * dependencies, of what is no longer configured too. They are those of a whole resource, and end at the instance of the
 * module where both are in the same one.
 */
export function selectToDestroy({ targets, excludes }: Selection, state: StateIndex): DestroySelection {
  const resources = [...state.byConfigResource.values()].flat();
  const isTargeting = !targets.isEmpty;
  const named = isTargeting ? targets : excludes;
  const seeds = resources.flatMap((resource) => {
    const instances = [...resource.instances.keys()].map((key) => ({ ...resource, key }));
    const found = instances.filter((instance) => named.contains(instance));
    return found.length === 0 ? [] : [{ resource, keys: new Set(found.map(({ key }) => key)) }];
  });
  const next = isTargeting ? dependentsIn(state) : (resource: ResourceState) => dependenciesOf(resource, state);
  const reached = reach(seeds, next);
  const isReached = (address: AbsResourceInstance): boolean =>
    reached.get(formatAbsResource(address))?.(address.key) ?? false;
  const includes = (address: AbsResourceInstance): boolean => isReached(address) === isTargeting;
  return {
    includes,
    concerns: (block) =>
      (state.byConfigResource.get(formatConfigResource(block)) ?? []).some((resource) =>
        [...resource.instances.keys()].some((key) => includes({ ...resource, key })),
      ),
  };
}

/** What these resources depend on, through others too, by `formatAbsResource`: it can't go before they do. */
export function neededBy(resources: readonly ResourceState[], state: StateIndex): ReadonlySet<string> {
  const needed = allReached(resources, (resource) => dependenciesOf(resource, state));
  return new Set([...needed].map(formatAbsResource));
}

/** The resources one dependency away, in groups. Many resources share a group, which is visited only once. */
type Neighbours = (resource: ResourceState) => readonly Group[];
type Group = readonly ResourceState[];

interface Seed {
  readonly resource: ResourceState;
  readonly keys: ReadonlySet<InstanceKey>;
}

/** By `formatAbsResource`: is the instance with this key reached? Behind the seeds, resources are reached as a whole. */
function reach(seeds: readonly Seed[], next: Neighbours): ReadonlyMap<string, (key: InstanceKey) => boolean> {
  const found = new Map(
    seeds.map(({ resource, keys }) => [formatAbsResource(resource), (key: InstanceKey) => keys.has(key)]),
  );
  const whole = allReached(
    seeds.map(({ resource }) => resource),
    next,
  );
  for (const resource of whole) found.set(formatAbsResource(resource), () => true);
  return found;
}

/** What is reached from these resources, which are part of it only where others lead back to them. */
function allReached(start: readonly ResourceState[], next: Neighbours): ReadonlySet<ResourceState> {
  const reached = new Set<ResourceState>();
  const groups = new Set(start.flatMap(next));
  for (const group of groups) {
    for (const resource of group) {
      if (reached.has(resource)) continue;
      reached.add(resource);
      for (const other of next(resource)) groups.add(other);
    }
  }
  return reached;
}

/** Within its own module, a resource depends only on those of the same module instance. */
function dependenciesOf(resource: ResourceState, { byConfigResource }: StateIndex): readonly Group[] {
  return dependencyNames(resource).map((name) => {
    const all = byConfigResource.get(name) ?? [];
    const isSameModule = all[0] !== undefined && modulesEqual(moduleOf(all[0].module), moduleOf(resource.module));
    return isSameModule ? (byModuleInstance(all).get(formatModuleInstance(resource.module)) ?? []) : all;
  });
}

const byModuleInstance = memoize((group: Group) => Map.groupBy(group, ({ module }) => formatModuleInstance(module)));

function dependentsIn(state: StateIndex): Neighbours {
  const ofGroup = new Map<Group, ResourceState[]>();
  for (const resource of [...state.byConfigResource.values()].flat()) {
    for (const group of dependenciesOf(resource, state)) addToGroup(ofGroup, group, resource);
  }
  const ofResource = new Map<ResourceState, Group[]>();
  for (const [group, dependents] of ofGroup) {
    for (const resource of group) addToGroup(ofResource, resource, dependents);
  }
  return (resource) => ofResource.get(resource) ?? [];
}

function dependencyNames({ instances }: ResourceState): readonly string[] {
  const names = new Set<string>();
  for (const { current, deposed } of instances.values()) {
    for (const object of [...(current === undefined ? [] : [current]), ...deposed.values()]) {
      for (const name of object.dependencies) names.add(name);
    }
  }
  return [...names];
}
