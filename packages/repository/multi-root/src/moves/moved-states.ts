import {
  type AbsResourceInstance,
  configResourceOf,
  formatAbsResource,
  formatAbsResourceInstance,
  formatConfigResource,
} from "@landform/addrs";
import { addToGroup, invariant } from "@landform/diagnostics";
import {
  emptyState,
  type InstanceState,
  type ResourceState,
  replaceRecords,
  type State,
  type StoredObject,
} from "@landform/state";
import type { ObjectMove, RootAddress } from "../root-move.js";
import { movesManagedObject } from "./follow-moves.js";

/** States by the name of their root. */
export type States = ReadonlyMap<string, State>;

/**
 * Copy the moving objects into their destination states. An object that an interrupted move already copied is kept, and
 * a different object at the address is a conflict. Data sources are not copied.
 */
export function copyObjects(states: States, moves: readonly ObjectMove[]) {
  const copied = new Map(states);
  const edited = new Map<string, Map<string, ResourceState>>();
  const conflicts: ObjectMove[] = [];
  const renamed = renamedDependencies(moves);
  for (const move of moves.filter(movesManagedObject)) {
    const { from, to } = move;
    const source = resourceAt(states.get(from.root), from.address);
    const state = copied.get(to.root);
    const instance = source?.instances.get(from.address.key);
    invariant(source !== undefined && instance !== undefined && state !== undefined, "a move is between known states");
    const { module, resource, key } = to.address;
    const home = resourceAt(state, to.address) ?? { ...source, module, resource, instances: new Map() };
    const present = home.instances.get(key);
    if (present !== undefined) {
      if (!hasSameObjects(present, instance)) conflicts.push(move);
      continue;
    }
    const moved = withRenamedDependencies(instance, (name) => renamed.get(dependencyKey(move, name)) ?? []);
    const resources = edited.get(to.root) ?? new Map(state.resources);
    resources.set(formatAbsResource(home), { ...home, instances: new Map(home.instances).set(key, moved) });
    edited.set(to.root, resources);
    const address = formatAbsResourceInstance(to.address);
    const records = states.get(from.root)?.records?.get(formatAbsResourceInstance(from.address)) ?? [];
    const arriving = records.map((record) => ({ address, record }));
    copied.set(
      to.root,
      replaceRecords({ ...state, resources }, (_, at) => at === address, arriving),
    );
  }
  return { states: copied, conflicts };
}

/** The states after renaming whole roots. A destination that an interrupted rename already filled keeps its objects. */
export function statesAfterRootRenames(
  states: States,
  renames: readonly { readonly from: string; readonly to: string }[],
): States {
  const renamed = new Map(states);
  for (const { from, to } of renames) {
    const source = states.get(from);
    const destination = states.get(to);
    invariant(source !== undefined && destination !== undefined, "a rename is between known states");
    renamed.set(from, emptyState).set(to, hasObjects(destination) ? destination : source);
  }
  return renamed;
}

export function hasObjects(state: State): boolean {
  return managedObjects(state).length > 0;
}

/** Whether `state` has every managed object of `other`, at any address. */
export function hasAllObjectsOf(state: State, other: State): boolean {
  const identities = (each: State) => managedObjects(each).map(({ type, object }) => `${type} ${identityOf(object)}`);
  const held = new Set(identities(state));
  return identities(other).every((each) => held.has(each));
}

function managedObjects({ resources }: State) {
  return [...resources.values()]
    .filter(({ resource }) => resource.mode === "managed")
    .flatMap(({ resource: { type }, instances }) =>
      [...instances.values()].flatMap(objectsOf).map((object) => ({ type, object })),
    );
}

function objectsOf({ current, deposed }: InstanceState): readonly StoredObject[] {
  return [...(current ? [current] : []), ...deposed.values()];
}

/** The state of `root` without the objects that move out of it. Returns `state` itself if there are none. */
export function withoutMovedObjects(root: string, state: State, moves: readonly ObjectMove[]): State {
  const leaving = moves.filter(({ from }) => from.root === root);
  const resources = new Map(state.resources);
  for (const { from } of leaving) {
    const name = formatAbsResource(from.address);
    const resource = resources.get(name);
    const instances = new Map(resource?.instances);
    instances.delete(from.address.key);
    if (resource === undefined || instances.size === 0) resources.delete(name);
    else resources.set(name, { ...resource, instances });
  }
  const vacated = new Set(leaving.map(({ from }) => formatAbsResourceInstance(from.address)));
  return leaving.length === 0 ? state : replaceRecords({ ...state, resources }, (_, address) => vacated.has(address));
}

export function resourceAt(state: State | undefined, address: AbsResourceInstance): ResourceState | undefined {
  return state?.resources.get(formatAbsResource(address));
}

/**
 * The new addresses of moving resources, for rewriting dependencies. Dependencies on resources that stay behind are
 * dropped.
 */
function renamedDependencies(moves: readonly ObjectMove[]): ReadonlyMap<string, readonly string[]> {
  const nameOf = ({ address }: RootAddress): string => formatConfigResource(configResourceOf(address));
  const renamed = new Map<string, string[]>();
  for (const move of moves) addToGroup(renamed, dependencyKey(move, nameOf(move.from)), nameOf(move.to));
  return new Map(Array.from(renamed, ([key, names]) => [key, [...new Set(names)]]));
}

function dependencyKey({ from, to }: ObjectMove, dependency: string): string {
  return [from.root, to.root, dependency].join("\0");
}

function withRenamedDependencies(instance: InstanceState, rename: (name: string) => readonly string[]): InstanceState {
  const edit = (object: StoredObject): StoredObject => ({
    ...object,
    dependencies: [...new Set(object.dependencies.flatMap(rename))].sort(),
  });
  const deposed = new Map(Array.from(instance.deposed, ([key, object]) => [key, edit(object)]));
  return { ...instance, ...(instance.current && { current: edit(instance.current) }), deposed };
}

function hasSameObjects(present: InstanceState, arriving: InstanceState): boolean {
  const identities = (instance: InstanceState) => objectsOf(instance).map(identityOf);
  return identities(arriving).every((each) => identities(present).includes(each));
}

/** The ID of an object, or else all its attributes. */
function identityOf({ attributesJson, attributesFlat }: StoredObject): string {
  const attributes: unknown = attributesJson === undefined ? attributesFlat : JSON.parse(attributesJson);
  const id = typeof attributes === "object" && attributes !== null && "id" in attributes ? attributes.id : undefined;
  return JSON.stringify(id || attributes);
}
