import { expect } from "vitest";

/** One thing that the provider did: from which line of its record to which. */
interface Call {
  readonly what: string;
  /** The object by its name or id. */
  readonly object: string;
  readonly from: number;
  readonly to: number;
}

interface Instance {
  readonly address: string;
  readonly resource: string;
  readonly module: string;
  readonly dependencies: readonly string[];
}

/** By `create x, delete y`, for each two calls about objects of which the first depends on the second. */
export type CallOrder = ReadonlyMap<string, Pair>;

interface Pair {
  /** `undefined`: at once. */
  readonly order: string | undefined;
  /** The addresses of the two instances, unless one is deleted. */
  readonly changed: readonly [dependent: string, dependency: string] | undefined;
}

/** Whether one vertex of Terraform's apply graph waits for another. */
export type WaitsFor = (dependent: string, dependency: string) => Promise<boolean>;

/**
 * In which order things were done to objects that depend on each other, as the states before and after say. In one
 * module, objects of different instances of it do not count for each other. When leftover objects go is chance where
 * what depends on their successors is only being made, and what has moved (by its address before) is not found any more
 * by what depended on it. `moved` also gives the module instance that such an object is in now.
 */
export function orderOfCalls(
  lines: readonly string[],
  states: readonly unknown[],
  moved: ReadonlyMap<string, string>,
  planned: ReadonlyMap<unknown, readonly unknown[]>,
): CallOrder {
  const lost = new Set(Array.from(moved.keys(), withoutKeys));
  const instances = new Map(states.flatMap(instancesIn));
  const calls = callsIn(lines);
  const order = new Map<string, Pair>();
  for (const one of calls) {
    for (const other of calls) {
      const [dependent, dependency] = [instances.get(one.object), instances.get(other.object)];
      if (dependent === undefined || dependency === undefined) continue;
      if (!dependsOn({ ...dependent, module: moved.get(dependent.address) ?? dependent.module }, dependency)) continue;
      if (lost.has(dependency.resource)) continue;
      if (one.what === "delete" && planned.get(one.object)?.includes(dependency.resource) === false) continue;
      if (one.what === "create" && isLeftover(other.object)) continue;
      const pair = `${one.what} ${one.object}, ${other.what} ${other.object}`;
      order.set(pair, {
        order: one.to < other.from ? "in this order" : other.to < one.from ? "the other way round" : undefined,
        changed: one.what === "delete" || other.what === "delete" ? undefined : [dependent.address, dependency.address],
      });
    }
  }
  return order;
}

/**
 * The dependencies in a plan's prior state, by object ID. Refreshing for a destroy plan gives an unchanged object
 * those of its block, so an older one no longer orders its deletion (seed 40366).
 */
export function plannedDependencies(planDocument: unknown): ReadonlyMap<unknown, readonly unknown[]> {
  const entriesIn = (part: unknown): (readonly [unknown, readonly unknown[]])[] => {
    if (!isObject(part)) return [];
    if (part.mode !== "managed" || !isObject(part.values)) return Object.values(part).flatMap(entriesIn);
    return [[part.values.id, Array.isArray(part.depends_on) ? part.depends_on : []]];
  };
  return new Map(entriesIn(isObject(planDocument) ? planDocument.prior_state : undefined));
}

/**
 * Where two orders contradict each other. What one program did at once may be in order by chance in the other. So may
 * the changes of two instances, if the one refers to a sibling of the other: `waitsFor` decides that.
 */
export async function contradictions(
  theirs: CallOrder,
  ours: CallOrder,
  waitsFor: WaitsFor,
): Promise<readonly string[]> {
  const found: string[] = [];
  for (const [pair, { order, changed }] of theirs) {
    const other = ours.get(pair)?.order;
    if (order === undefined || other === undefined || order === other) continue;
    if (changed === undefined || (await waitsFor(...changed)))
      found.push(`${pair}: terraform ${order}, landform ${other}`);
  }
  return found;
}

/** Whether there is a path between two vertices in the output of `graph -plan`. Both must be in it. */
export function hasPath(dot: string, from: string, to: string): boolean {
  const edges = Array.from(dot.matchAll(/^\s*(".*") -> (".*")$/gm), ([, vertex, waitsFor]) => ({ vertex, waitsFor }));
  const [start, end] = [from, to].map((address) => JSON.stringify(`[root] ${address}`));
  expect(edges.map(({ vertex }) => vertex)).toEqual(expect.arrayContaining([start, end]));
  const reached = new Set([start]);
  for (const each of reached) for (const { vertex, waitsFor } of edges) if (vertex === each) reached.add(waitsFor);
  return reached.has(end);
}

/** `play.ts` makes those, with such ids. */
function isLeftover(object: string): boolean {
  return object.endsWith("-old");
}

function dependsOn(dependent: Instance, { resource, module }: Instance): boolean {
  if (!dependent.dependencies.includes(resource)) return false;
  return withoutKeys(module) !== withoutKeys(dependent.module) || module === dependent.module;
}

const endings: Readonly<Record<string, string>> = { create: "created", update: "updated", delete: "deleted" };

function callsIn(lines: readonly string[]): readonly Call[] {
  return lines.flatMap((line, from): readonly Call[] => {
    const [what = "", object = ""] = line.split(" ");
    const ending = endings[what];
    if (ending === undefined) return [];
    const to = lines.indexOf(`${ending} ${object}`, from);
    return to < 0 ? [] : [{ what, object, from, to }];
  });
}

/** By name and by id. */
function instancesIn(state: unknown): readonly (readonly [string, Instance])[] {
  if (!isObject(state) || !Array.isArray(state.resources)) return [];
  return state.resources.filter(isObject).flatMap((resource) => {
    const module = typeof resource.module === "string" ? resource.module : "";
    const name = [withoutKeys(module), `${resource.type}.${resource.name}`].filter((part) => part !== "").join(".");
    const instances = Array.isArray(resource.instances) ? resource.instances.filter(isObject) : [];
    return instances.flatMap(({ attributes, dependencies, index_key }) => {
      const known = Array.isArray(dependencies) ? dependencies.map(String) : [];
      const key = index_key === undefined ? "" : `[${JSON.stringify(index_key)}]`;
      const address = `${module === "" ? "" : `${module}.`}${resource.type}.${resource.name}${key}`;
      const instance: Instance = { address, resource: name, module, dependencies: known };
      if (!isObject(attributes)) return [];
      return [attributes.name, attributes.id].flatMap((key) =>
        typeof key === "string" ? [[key, instance] as const] : [],
      );
    });
  });
}

function withoutKeys(address: string): string {
  return address.replaceAll(/\[[^\]]*\]/g, "");
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}
