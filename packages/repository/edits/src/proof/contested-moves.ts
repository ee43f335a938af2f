import type { MoveEndpoint, RemoveEndpoint } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import type { ModuleMove } from "@landform/engine";
import { nodesOf } from "../module-tree.js";

/**
 * Count the pairs of a `moved` block and another `moved` or `removed` block that have other plans for one of its ends.
 * Instance keys are ignored. A block in a module also reaches instances that no plan has shown, where such a pair could
 * fail the plan or take an object away. `added` count as if the configuration had them.
 */
export function contestedMoves(config: ModuleNode, added: readonly ModuleMove[] = []): number {
  const nodes = nodesOf(config);
  const written = nodes.flatMap((node) => node.module.moved.map(({ from, to }) => ({ module: node.path, from, to })));
  // A block that only changes keys forms a chain with a rename.
  const moves = [...written, ...added]
    .map(({ module, from, to }) => ({ from: nameOf(module, from), to: nameOf(module, to) }))
    .filter(({ from, to }) => from !== to);
  const removed = nodes.flatMap((node) => node.module.removed.map(({ from }) => nameOf(node.path, from)));
  const [bySource, byTarget] = [Map.groupBy(moves, ({ from }) => from), Map.groupBy(moves, ({ to }) => to)];
  const rivals = moves.map(
    ({ from, to }) =>
      (bySource.get(from) ?? []).filter((other) => other.to !== to).length +
      (byTarget.get(to) ?? []).filter((other) => other.from !== from).length +
      removed.filter((name) => `${name}.`.startsWith(`${from}.`)).length,
  );
  return rivals.reduce((sum, count) => sum + count, 0);
}

function nameOf(outer: ModuleMove["module"], end: MoveEndpoint | RemoveEndpoint): string {
  const { module, resource } = end.kind === "module" ? { ...end, resource: undefined } : end.address;
  const calls = [...outer, ...module.map((step) => (typeof step === "string" ? step : step.name))];
  return [...calls.map((name) => `module.${name}`), ...(resource ? [resource.type, resource.name] : [])].join(".");
}
