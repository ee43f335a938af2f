// Each module call in the root of a Terraform Stack is a component. Components are ordered whole, so the rules that
// order single objects end at their borders.
import { formatModuleInstance, type ModuleInstance } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { memoize } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import type { State } from "@landform/state";

interface InModuleInstance {
  readonly module: ModuleInstance;
}

/** For each component, the others that it depends on, however indirectly. */
type StackOrder = ReadonlyMap<string, ReadonlySet<string>>;

export const isStack = ({ module }: ModuleNode): boolean => module.stackComponents !== undefined;

/** The name of the component that a resource is in. */
export const stackComponentOf = ({ module }: InModuleInstance): string => module[0]?.name ?? "";

/** The instance of that component, by `formatModuleInstance`. */
export const stackInstanceOf = ({ module }: InModuleInstance): string => formatModuleInstance(module.slice(0, 1));

/** Those `blocks` (by `formatConfigResource`) that are in the component `name`. Outside a Stack, all of them. */
export function withinStackComponent(
  root: ModuleNode,
  name: string | undefined,
  blocks: readonly string[],
): readonly string[] {
  return isStack(root) ? blocks.filter((block) => componentOfBlock(block) === name) : blocks;
}

/** The steps of each component instance. Outside a Stack, all are in one group. */
export function byStackInstance<Step extends { readonly change: ResourceInstanceChange }>(
  root: ModuleNode,
  steps: readonly Step[],
): Iterable<readonly Step[]> {
  return isStack(root) ? Map.groupBy(steps, ({ change }) => stackInstanceOf(change.address)).values() : [steps];
}

export const configuredOrder = memoize(({ module }: ModuleNode): StackOrder => {
  const direct = module.stackComponents?.upstream ?? new Map<string, readonly string[]>();
  return new Map(
    Array.from(direct, ([name, others]) => {
      const upstream = new Set(others);
      for (const other of upstream) for (const further of direct.get(other) ?? []) upstream.add(further);
      return [name, upstream];
    }),
  );
});

/** The order in which the objects of `state` were applied. It still has the components that the configuration has lost. */
export const storedOrder = memoize((state: State): StackOrder => {
  const order = new Map<string, ReadonlySet<string>>();
  for (const [name, resources] of Map.groupBy(state.resources.values(), stackComponentOf)) {
    const objects = resources
      .flatMap(({ instances }) => [...instances.values()])
      .flatMap(({ current, deposed }) => [current, ...deposed.values()]);
    const blocks = new Set(objects.flatMap((object) => object?.dependencies ?? []));
    order.set(name, new Set(Array.from(blocks, componentOfBlock).filter((other) => other !== name)));
  }
  return order;
});

const componentOfBlock = (block: string): string => block.split(".", 2)[1] ?? "";
