import {
  type AbsResourceInstance,
  configResourceOf,
  formatConfigResource,
  formatModuleInstance,
  type Module,
  moduleOf,
  modulesEqual,
} from "@landform/addrs";
import type { State } from "@landform/state";
import type { ApplyVertex, DestroyVertex, ForgetVertex } from "../vertex.js";
import { isDestroyedLate } from "./object-before.js";

/** What happens to objects of one resource: they are made or changed, destroyed before or after that, or forgotten. */
export type Phase = "changed" | "destroyed early" | "destroyed late" | "forgotten";

/** All that happens in one phase to the objects of one resource that count for some other object. */
export interface ChangeGroup {
  /** Tells groups apart. */
  readonly name: string;
  readonly members: readonly Member[];
}

type Member = ApplyVertex | DestroyVertex | ForgetVertex;

/** The changes of one resource in one phase: all of them, and those in each module instance. */
interface ResourceGroups {
  readonly module: Module;
  readonly all: ChangeGroup;
  readonly byModuleInstance: ReadonlyMap<string, ChangeGroup>;
}

/** Finds what is going to happen to a resource. It is asked for each pair of dependent blocks, so it builds no names. */
export class ChangeGroups {
  readonly #vertices: readonly Member[];
  readonly #state: State;
  /** Built on first use: objects without dependencies never ask. */
  readonly #phases = new Map<Phase, ReadonlyMap<string, ResourceGroups>>();

  constructor(vertices: readonly Member[], state: State) {
    this.#vertices = vertices;
    this.#state = state;
  }

  /**
   * What happens to `resource` (by `formatConfigResource`) as far as it counts for an object at `address`: inside the
   * same module only objects of the same instance of it do.
   */
  find(phase: Phase, resource: string, { module }: AbsResourceInstance): ChangeGroup | undefined {
    const groups = this.#resourcesAt(phase).get(resource);
    if (groups === undefined || !modulesEqual(groups.module, moduleOf(module))) return groups?.all;
    return groups.byModuleInstance.get(formatModuleInstance(module));
  }

  #resourcesAt(phase: Phase): ReadonlyMap<string, ResourceGroups> {
    const known = this.#phases.get(phase);
    if (known !== undefined) return known;
    const inPhase = this.#vertices.filter((vertex) => phaseOf(vertex, this.#state) === phase);
    const byResource = Map.groupBy(inPhase, ({ change }) => formatConfigResource(configResourceOf(change.address)));
    const resources = new Map<string, ResourceGroups>();
    for (const [resource, members] of byResource)
      resources.set(resource, resourceGroups(`${resource} ${phase}`, members));
    this.#phases.set(phase, resources);
    return resources;
  }
}

function resourceGroups(name: string, all: readonly Member[]): ResourceGroups {
  const byModuleInstance = new Map<string, ChangeGroup>();
  for (const [instance, members] of Map.groupBy(all, ({ change }) => formatModuleInstance(change.address.module)))
    byModuleInstance.set(instance, { name: `${name} in ${instance}`, members });
  return { module: moduleOf(all[0]?.change.address.module ?? []), all: { name, members: all }, byModuleInstance };
}

function phaseOf(vertex: Member, state: State): Phase | undefined {
  if (vertex.kind === "apply") return vertex.change.change.action === "no-op" ? undefined : "changed";
  if (vertex.kind === "forget") return "forgotten";
  return isDestroyedLate(vertex, state) ? "destroyed late" : "destroyed early";
}
