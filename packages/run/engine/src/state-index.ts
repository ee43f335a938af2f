import {
  type AbsResourceInstance,
  configResourceOf,
  formatConfigResource,
  formatModuleInstance,
  type ModuleInstance,
} from "@landform/addrs";
import type { ResourceState, State } from "@landform/state";

/** The resources of a state by the block that they came from. Made once for each run. */
export interface StateIndex {
  /** By `formatConfigResource`; one entry for each instance of the module. */
  readonly byConfigResource: ReadonlyMap<string, readonly ResourceState[]>;
}

export function indexState(state: State): StateIndex {
  const byConfigResource = Map.groupBy(state.resources.values(), (resource) =>
    formatConfigResource(configResourceOf(resource)),
  );
  return { byConfigResource };
}

/** Finds the state of a resource in one instance of its module. */
export function statesByModule(
  states: readonly ResourceState[],
): (module: ModuleInstance) => ResourceState | undefined {
  const byModule = new Map(states.map((state) => [formatModuleInstance(state.module), state]));
  return (module) => byModule.get(formatModuleInstance(module));
}

/** The address of every instance in a state. */
export function storedInstances({ resources }: State): readonly AbsResourceInstance[] {
  return [...resources.values()].flatMap(({ module, resource, instances }) =>
    Array.from(instances.keys(), (key) => ({ module, resource, key })),
  );
}
