import { formatConfigResource, type InstanceKey, patternCoverage } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { compareStrings } from "@landform/cty";
import { type Graph, reachable, topologicalOrder } from "@landform/dag";
import type { LifecycleRule } from "@landform/plan";
import { declaredBlocks } from "../declared-blocks.js";
import { isStack, withinStackComponent } from "../stack-components.js";
import type { ConfigGraphInput } from "./config-graph-input.js";
import { ownReferenceKeys } from "./own-references.js";
import { readDependencies } from "./read-dependencies.js";
import { isOfResource } from "./transforms/keep-selected.js";
import { type ConfigVertex, type ExpansionVertex, isInCalledModule, type ResourceVertex } from "./vertex.js";
import { VertexIndex } from "./vertex-index.js";

/** What follows for a resource block from its place in the graph. */
export interface ResourceFacts {
  /** The addresses of all resources that it depends on, however indirectly, sorted. */
  readonly dependencies: readonly string[];
  /** Set by its block or a rule, or for a resource that depends on it. */
  readonly createBeforeDestroy: boolean;
  /** The resources whose pending changes put off reading a data source. */
  readonly readsAfter: readonly string[];
  /** The instances of its own that it refers to. */
  readonly ownReferenceKeys: readonly InstanceKey[];
}

export const noFacts: ResourceFacts = {
  dependencies: [],
  createBeforeDestroy: false,
  readsAfter: [],
  ownReferenceKeys: [],
};

export interface FactsOptions {
  /** Until they are gone, resources without a block count as parts of the module that they are in, if that is called. */
  readonly countsOrphans: boolean;
  readonly rules?: readonly LifecycleRule[] | undefined;
}

/** The facts of every resource block in the graph, which must mirror the configuration alone. */
export function resourceFacts(
  graph: Graph<ConfigVertex>,
  input: Pick<ConfigGraphInput, "config" | "schemas" | "dialect">,
  { countsOrphans, rules = [] }: FactsOptions,
): ReadonlyMap<ResourceVertex, ResourceFacts> {
  const counts = (vertex: ConfigVertex) =>
    vertex.kind === "resource" || (vertex.kind === "orphan" && countsOrphans && isInCalledModule(vertex));
  const dependencies = resourceDependencies(graph, counts);
  const ruled = blocksCreatedFirst(rules, input.config);
  const setsCreateFirst = (vertex: ConfigVertex) =>
    vertex.kind === "resource" &&
    (vertex.config.lifecycle.createBeforeDestroy === true ||
      (ruled.size > 0 && ruled.has(formatConfigResource(vertex.address))));
  const spreading = isStack(input.config) ? withoutStackEdges(graph) : graph;
  const createFirst = reachable(spreading, graph.vertices.filter(setsCreateFirst), "dependencies");
  let index: VertexIndex | undefined;
  const dependenciesOf = (vertex: ConfigVertex) => dependencies.get(vertex) ?? noDependencies;
  const dataSources = dataSourcesIn(graph);
  const readsAfter = (vertex: ExpansionVertex) => {
    const { resource } = vertex;
    index ??= new VertexIndex(graph.vertices, input.config);
    const upstream = hasConditions(resource)
      ? dependenciesOf(resource)
      : readDependencies(vertex, input, index, dependenciesOf);
    const all = withinStackComponent(input.config, resource.address.module[0], upstream);
    // A read changes nothing, so it never puts off another.
    return resource.config.mode === "data" ? all.filter((address) => !dataSources.has(address)) : all;
  };
  const facts = new Map<ResourceVertex, ResourceFacts>();
  for (const vertex of graph.vertices) {
    if (vertex.kind !== "expansion") continue;
    const { resource } = vertex;
    facts.set(resource, {
      dependencies: dependenciesOf(resource),
      createBeforeDestroy: createFirst.has(resource),
      readsAfter: resource.config.mode === "managed" ? [] : readsAfter(vertex),
      ownReferenceKeys: ownReferenceKeys(vertex, input),
    });
  }
  return facts;
}

/** Without the edges that leave a component of a Stack. The result only serves to follow dependencies. */
function withoutStackEdges(graph: Graph<ConfigVertex>): Graph<ConfigVertex> {
  const componentAt = (index: number) => graph.vertices[index]?.module.path[0];
  const dependencies = graph.dependencies.map((others, index) =>
    others.filter((other) => componentAt(other) === componentAt(index)),
  );
  return { ...graph, dependencies };
}

function dataSourcesIn({ vertices }: Graph<ConfigVertex>): ReadonlySet<string> {
  const blocks = vertices.filter((vertex) => vertex.kind === "resource").filter(({ config }) => config.mode === "data");
  return new Set(blocks.map(({ address }) => formatConfigResource(address)));
}

/** The addresses of the blocks for which a rule sets `create_before_destroy`. */
function blocksCreatedFirst(rules: readonly LifecycleRule[], root: ModuleNode): ReadonlySet<string> {
  const blocks = rules
    .filter(({ createBeforeDestroy }) => createBeforeDestroy)
    .flatMap(({ pattern }) =>
      declaredBlocks(root).filter(
        ({ address, config, keyTypes }) =>
          config.mode === "managed" && patternCoverage(pattern, address, keyTypes) === "all",
      ),
    );
  return new Set(blocks.map(({ address }) => formatConfigResource(address)));
}

/** A change of anything before it may be what makes a condition hold. */
function hasConditions({ config }: ResourceVertex): boolean {
  return config.preconditions.length + config.postconditions.length > 0;
}

const noDependencies: readonly string[] = [];

/**
 * For each vertex the sorted addresses of the resources it depends on. Lists are shared where a vertex adds nothing of
 * its own, and none are made for vertices that no resource depends on (an output may depend on everything).
 */
function resourceDependencies(
  graph: Graph<ConfigVertex>,
  counts: (vertex: ConfigVertex) => boolean,
): ReadonlyMap<ConfigVertex, readonly string[]> {
  const resources = graph.vertices.filter((vertex) => vertex.kind === "resource");
  const needed = reachable(graph, resources, "dependencies");
  const found = new Map<ConfigVertex, readonly string[]>();
  const passedOn = graph.vertices.map(() => noDependencies);
  for (const index of topologicalOrder(graph)) {
    const vertex = graph.vertices[index];
    if (vertex === undefined || !needed.has(vertex)) continue;
    const addresses = sortedUnion(graph.dependencies[index]?.map((other) => passedOn[other] ?? noDependencies) ?? []);
    found.set(vertex, addresses);
    const addsItself = isOfResource(vertex) && counts(vertex) && graph.dependents[index]?.length !== 0;
    passedOn[index] = addsItself ? withAddress(addresses, formatConfigResource(vertex.address)) : addresses;
  }
  return found;
}

function sortedUnion(lists: readonly (readonly string[])[]): readonly string[] {
  const filled = lists.filter((list) => list.length > 0);
  if (filled.length <= 1) return filled[0] ?? noDependencies;
  const distinct = new Set(filled);
  if (distinct.size === 1) return filled[0] ?? noDependencies;
  const union = new Set<string>();
  for (const list of distinct) for (const address of list) union.add(address);
  return [...union].sort(compareStrings);
}

function withAddress(sorted: readonly string[], address: string): readonly string[] {
  const before = sorted.findLastIndex((other) => compareStrings(other, address) <= 0);
  return sorted[before] === address ? sorted : sorted.toSpliced(before + 1, 0, address);
}
