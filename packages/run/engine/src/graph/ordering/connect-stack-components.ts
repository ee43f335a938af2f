import type { GraphDraft } from "@landform/dag";
import { configuredOrder, isStack, stackComponentOf, stackInstanceOf, storedOrder } from "../../stack-components.js";
import type { ApplyGraphInput } from "../apply-graph-input.js";
import { isConfigVertex, type Vertex } from "../vertex.js";
import type { ChangeGroup } from "./change-groups.js";
import { connectUnlessCyclic, type OptionalEdge } from "./connect-unless-cyclic.js";
import { GroupEdges } from "./group-edges.js";

/** By the name of the component. */
type ComponentChanges = ReadonlyMap<string, ChangeGroup>;

/**
 * Apply the components of a Stack whole. The changes of the instances that stay, destructions included, go between the
 * start and the end of their module call, and `depends_on` chains the calls. Instances that leave go in reverse order,
 * and nothing that stays waits for them. Needs `addChanges`.
 */
export function connectStackComponents(draft: GraphDraft<Vertex>, input: ApplyGraphInput): void {
  const { config } = input;
  if (!isStack(config)) return;
  const { staying, leaving } = changesOfComponents(draft, input);
  const edges = new GroupEdges(draft);
  const inputs: OptionalEdge[] = [];
  for (const vertex of [...draft.vertices()].filter(isConfigVertex)) {
    const { kind, module } = vertex;
    if (kind === "moduleCall" && module === config) edges.allWaitFor(staying.get(vertex.call.name), vertex);
    else if (kind === "moduleEnd" && module === config) edges.waitForAll(vertex, staying.get(vertex.call.name));
    else if (kind === "variable" && module.path.length === 1) {
      const start = edges.startOf(staying.get(module.path[0] ?? ""));
      if (start !== undefined) inputs.push({ vertex: start, waitsFor: vertex });
    }
  }
  // An invalid input leaves its component untouched, unless its validation refers to the component's own objects.
  connectUnlessCyclic(draft, inputs);
  awaitDependents(draft, leaving, leaving, input);
}

/**
 * Destroy a removed instance after the components that depend on it, or did, have let go of it. Needs all other orders,
 * because it gives way to them: a renamed component must free the names of its objects before its successor can take them.
 */
export function connectRemovedInstances(draft: GraphDraft<Vertex>, input: ApplyGraphInput): void {
  if (input.plan.removedInstances === undefined) return;
  const { staying, leaving } = changesOfComponents(draft, input);
  awaitDependents(draft, leaving, staying, input);
}

function changesOfComponents(
  draft: GraphDraft<Vertex>,
  { plan }: ApplyGraphInput,
): Readonly<Record<"staying" | "leaving", ComponentChanges>> {
  const removed = new Set(plan.removedInstances);
  const steps = [...draft.vertices()].filter(
    (vertex) => vertex.kind === "apply" || vertex.kind === "destroy" || vertex.kind === "forget",
  );
  const byFate = Object.groupBy(steps, ({ change }) =>
    plan.mode === "destroy" || removed.has(stackInstanceOf(change.address)) ? "leaving" : "staying",
  );
  const groupsOf = (fate: keyof typeof byFate): ComponentChanges => {
    const byName = Map.groupBy(byFate[fate] ?? [], ({ change }) => stackComponentOf(change.address));
    return new Map(Array.from(byName, ([name, members]) => [name, { name: `${fate} component.${name}`, members }]));
  };
  return { staying: groupsOf("staying"), leaving: groupsOf("leaving") };
}

/** Make each of `leaving` wait for its `dependents`. If the state and the configuration disagree, the state wins. */
function awaitDependents(
  draft: GraphDraft<Vertex>,
  leaving: ComponentChanges,
  dependents: ComponentChanges,
  { config, plan }: ApplyGraphInput,
): void {
  if (leaving.size === 0) return;
  const edges = new GroupEdges(draft);
  for (const order of [storedOrder(plan.previousRunState), configuredOrder(config)]) {
    const wanted = [...dependents].flatMap(([name, changes]) =>
      [...(order.get(name) ?? [])].flatMap((upstream) => {
        const vertex = edges.startOf(leaving.get(upstream));
        const waitsFor = vertex && edges.endOf(changes);
        return vertex && waitsFor && !draft.dependenciesOf(vertex).has(waitsFor) ? [{ vertex, waitsFor }] : [];
      }),
    );
    connectUnlessCyclic(draft, wanted);
  }
}
