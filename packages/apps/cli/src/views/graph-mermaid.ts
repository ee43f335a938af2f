import { type ConfigResource, formatModule, formatResource } from "@landform/addrs";
import { compareStrings } from "@landform/cty";
import { findCycles, type Graph } from "@landform/dag";
import type { DrawnVertex } from "@landform/engine";

/** The graph of an operation as a Mermaid flowchart. Edges in cycles are red. */
export function operationMermaid(graph: Graph<DrawnVertex>): string {
  return flowchart(graph, ({ name }) => ({ group: "", label: name }));
}

/** How resource blocks depend on each other, with a subgraph for each module. */
export function resourceMermaid(graph: Graph<ConfigResource>): string {
  return flowchart(graph, ({ module, resource }) => ({ group: formatModule(module), label: formatResource(resource) }));
}

/** Nodes are numbered, because addresses can contain Mermaid's keywords and punctuation. */
function flowchart<V extends object>(
  graph: Graph<V>,
  describe: (vertex: V) => { group: string; label: string },
): string {
  const cycles = new Map(findCycles(graph).flatMap((cycle) => cycle.map((member) => [member, cycle])));
  const nodes = graph.vertices
    .map((vertex, index) => ({ ...describe(vertex), index, cycle: cycles.get(vertex) }))
    .sort((a, b) => compareStrings(a.group, b.group) || compareStrings(a.label, b.label))
    .map((node, id) => ({ ...node, id }));
  const declarations = [...Map.groupBy(nodes, ({ group }) => group)].flatMap(([group, members], id) => {
    const lines = members.map((node) => `n${node.id}[${quoteLabel(node.label)}]`);
    return group === "" ? lines : [`subgraph m${id}[${quoteLabel(group)}]`, ...lines.map(indent), "end"];
  });
  const byIndex = new Map(nodes.map((node) => [node.index, node]));
  const edges = nodes.flatMap((from) =>
    (graph.dependencies[from.index] ?? [])
      .flatMap((index) => byIndex.get(index) ?? [])
      .sort((a, b) => a.id - b.id)
      .map((to) => ({ from, to })),
  );
  const links = edges.map(({ from, to }) => `n${from.id} --> n${to.id}`);
  const cyclic = edges.flatMap(({ from, to }, index) =>
    from.cycle !== undefined && from.cycle === to.cycle ? [index] : [],
  );
  const styles = cyclic.length === 0 ? [] : [`linkStyle ${cyclic.join(",")} stroke:red,stroke-width:2px`];
  return ["flowchart LR", ...[...declarations, ...links, ...styles].map(indent), ""].join("\n");
}

function indent(line: string): string {
  return `  ${line}`;
}

/** Mermaid reads labels as HTML or Markdown, and `#34;` as the character with that code. */
function quoteLabel(label: string): string {
  return `"${label.replace(/["#$%&*<>\\`]/g, (character) => `#${character.charCodeAt(0)};`)}"`;
}
