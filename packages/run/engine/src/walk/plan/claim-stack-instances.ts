// An instance of a Stack's component leaves the state only through a `removed` block.
import { formatAbsResource, formatInstanceKey, formatModuleInstance, type InstanceKey } from "@landform/addrs";
import type { ModuleNode, RemovedComponent } from "@landform/config";
import { abridge, type Diagnostic, DiagnosticList, hasErrors, memoize, type SourceRange } from "@landform/diagnostics";
import type { ResourceState, State } from "@landform/state";
import { errorAt } from "../../diagnostics.js";
import { hasInstance } from "../../evaluate/repetition.js";
import type { ModuleCallVertex } from "../../graph/vertex.js";
import type { Effect, Findings } from "../../resource/findings.js";
import { isStack, stackComponentOf } from "../../stack-components.js";
import type { StateIndex } from "../../state-index.js";
import { evaluateRemovals } from "../evaluate-removals.js";
import { expandModuleCall } from "../expand-module-call.js";
import type { PlanRun } from "./plan-run.js";

/** Expand a module call. If it is a Stack's component, exactly one block must name each of its stored instances. */
export function expandAndClaim(vertex: ModuleCallVertex, run: PlanRun): Findings {
  const expanded = expandModuleCall(vertex, run);
  if (!isStack(vertex.module)) return expanded;
  const { name, range } = vertex.call;
  const repetition = expanded.effects.find((effect) => effect.kind === "moduleExpanded")?.repetition;
  const diags = new DiagnosticList();
  diags.addAll(expanded.diagnostics);
  const removals = evaluateRemovals(vertex, run, diags);
  if (repetition === undefined || hasErrors(diags.items)) return { diagnostics: diags.items, effects: [] };
  // While the keys are unknown, all changes of the component are deferred.
  const areKeysKnown = repetition.kind !== "unknown";
  const removed = new Map<InstanceKey, RemovedComponent>();
  for (const { block, key } of removals.filter((each) => each.kind === "known")) {
    if (removed.has(key)) diags.add(namedTwice(block, key, "a removed block"));
    else if (areKeysKnown && hasInstance(repetition, key)) diags.add(namedTwice(block, key, "its component block"));
    removed.set(key, block);
  }
  const stored = keysOf(storedComponents(run.state).get(name) ?? []);
  const unclaimed = stored.filter((key) => areKeysKnown && !hasInstance(repetition, key) && !removed.has(key));
  const undecided = removals.find(({ kind }) => kind === "unknown")?.block;
  if (unclaimed.length > 0) diags.add(undecided ? unknownRemoval(undecided) : unclaimedError(name, unclaimed, range));
  const effects = Array.from(removed, ([key, { destroy }]): Effect => {
    return { kind: "instanceRemoved", instance: formatModuleInstance([{ name, key }]), destroy };
  });
  return { diagnostics: diags.items, effects: [...expanded.effects, ...effects] };
}

/** The errors for the objects of a Stack's state that are in none of its module calls. */
export function unclaimedComponents(root: ModuleNode, state: State): readonly Diagnostic[] {
  if (!isStack(root)) return [];
  return [...byComponent([...state.resources.values()])]
    .filter(([name]) => !root.children.has(name))
    .map(([name, resources]) => (name === "" ? outsideComponents(resources) : unclaimedError(name, keysOf(resources))));
}

const storedComponents = memoize(({ byConfigResource }: StateIndex) =>
  byComponent([...byConfigResource.values()].flat()),
);

function byComponent(resources: readonly ResourceState[]): ReadonlyMap<string, readonly ResourceState[]> {
  const managed = resources.filter(({ resource, instances }) => resource.mode === "managed" && instances.size > 0);
  return Map.groupBy(managed, stackComponentOf);
}

function keysOf(resources: readonly ResourceState[]): readonly InstanceKey[] {
  return [...new Set(resources.map(({ module }) => module[0]?.key))];
}

const formatInstance = (name: string, key: InstanceKey): string => `component.${name}${formatInstanceKey(key)}`;

function unclaimedError(name: string, keys: readonly InstanceKey[], range?: SourceRange): Diagnostic {
  const instances = keys.map((key) => formatInstance(name, key));
  const detail = `The state has objects of ${abridge(instances, 10).join(", ")}, which no component block or removed block names. To keep an instance, declare it again. To destroy or forget it, name it with its key in the "from" of a removed block.`;
  return errorAt(range, "Unclaimed component instance", detail);
}

function outsideComponents(resources: readonly ResourceState[]): Diagnostic {
  const detail = `The state has ${abridge(resources.map(formatAbsResource), 5).join(", ")}, but all objects of a Stack are in components. If this is the state of another root, give the Stack its own backend_config.`;
  return errorAt(undefined, "Objects outside of components", detail);
}

function namedTwice({ name, fromRange }: RemovedComponent, key: InstanceKey, other: string): Diagnostic {
  const detail = `This block removes ${formatInstance(name, key)}, but ${other} already names that instance. Name it only once.`;
  return errorAt(fromRange, "Component instance named twice", detail);
}

function unknownRemoval({ name, fromRange }: RemovedComponent): Diagnostic {
  const detail = `Which instances of component.${name} this block removes is not known until apply. Use keys that are known when planning, or apply their source first with -target.`;
  return errorAt(fromRange, "Unknown keys in removed block", detail);
}
