import {
  type AbsResourceInstance,
  configResourceOf,
  formatConfigResource,
  formatModuleInstance,
  moduleOf,
  modulesEqual,
} from "@landform/addrs";
import { addToGroup } from "@landform/diagnostics";
import type { State } from "@landform/state";
import type { ApplyVertex, DestroyVertex, ForgetVertex } from "../graph/vertex.js";
import { isDestroyedLate } from "./object-before.js";

/** What happens to objects of one resource: they are made or changed, destroyed before or after that, or forgotten. */
export type Stage = "changed" | "destroyed early" | "destroyed late" | "forgotten";

/** All that happens at one stage to the objects of one resource that count for some other object. */
export interface ChangeGroup {
  /** Tells groups apart. */
  readonly name: string;
  readonly members: readonly Member[];
}

type Member = ApplyVertex | DestroyVertex | ForgetVertex;

/** Finds what is going to happen to a resource. */
export class ChangeGroups {
  readonly #vertices: readonly Member[];
  readonly #state: State;
  /** Built on first use: objects without dependencies never ask. */
  #groups: ReadonlyMap<string, readonly Member[]> | undefined;

  constructor(vertices: readonly Member[], state: State) {
    this.#vertices = vertices;
    this.#state = state;
  }

  /**
   * What happens to `resource` (by `formatConfigResource`) as far as it counts for an object at `address`: inside the
   * same module only objects of the same instance of it do.
   */
  find(stage: Stage, resource: string, address: AbsResourceInstance): ChangeGroup | undefined {
    const name = groupName(stage, resource);
    this.#groups ??= groupChanges(this.#vertices, this.#state);
    const members = this.#groups.get(name);
    const first = members?.[0];
    if (members === undefined || first === undefined) return undefined;
    if (!modulesEqual(moduleOf(first.change.address.module), moduleOf(address.module))) return { name, members };
    const narrowName = nameInModule(name, address);
    const narrow = this.#groups.get(narrowName);
    return narrow && { name: narrowName, members: narrow };
  }
}

/** Each vertex is in the group of its resource, and in that of its resource in one module instance. */
function groupChanges(vertices: readonly Member[], state: State): ReadonlyMap<string, readonly Member[]> {
  const groups = new Map<string, Member[]>();
  for (const vertex of vertices) {
    const stage = stageOf(vertex, state);
    if (stage === undefined) continue;
    const { address } = vertex.change;
    const name = groupName(stage, formatConfigResource(configResourceOf(address)));
    addToGroup(groups, name, vertex);
    addToGroup(groups, nameInModule(name, address), vertex);
  }
  return groups;
}

function stageOf(vertex: Member, state: State): Stage | undefined {
  if (vertex.kind === "apply") return vertex.change.change.action === "no-op" ? undefined : "changed";
  if (vertex.kind === "forget") return "forgotten";
  return isDestroyedLate(vertex, state) ? "destroyed late" : "destroyed early";
}

function groupName(stage: Stage, resource: string): string {
  return `${resource} ${stage}`;
}

function nameInModule(name: string, address: AbsResourceInstance): string {
  return `${name} in ${formatModuleInstance(address.module)}`;
}
