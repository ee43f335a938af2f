import { formatAbsResourceInstance, formatConfigResource, type InstanceKey } from "@landform/addrs";
import { concealedPaths, containsMark, markAtPaths, type PathMarks } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import { impliedType } from "@landform/schema";
import type { ResourceState } from "@landform/state";
import { instanceKeys } from "../../evaluate/repetition.js";
import { type ExpansionVertex, isEphemeral } from "../../graph/vertex.js";
import { resourceSchema } from "../../providers/schemas.js";
import { type Effect, type Findings, nothingFound } from "../../resource/findings.js";
import { statesByModule } from "../../state-index.js";
import { expandChecked } from "../expand-resource.js";
import type { Run } from "../run.js";
import { emptyValues, storedValue, storedValues, type TypedSchemas } from "../stored-values.js";
import type { ApplyRun } from "./apply-run.js";

export type PlannedInstances = Pick<ApplyRun, "plan" | "prior" | "leaving" | "deferred">;
export type ExpandingRun = Run & PlannedInstances;

/**
 * Expand a block while a plan is carried out. Until something is done with an instance it is as the state has it; when
 * everything goes away that is all there is to know.
 */
export function expandPlanned(vertex: ExpansionVertex, run: ExpandingRun): Findings {
  const { resource } = vertex;
  const schema = resourceSchema(run.schemas, resource.provider.provider, resource.config);
  if (schema === undefined) return nothingFound;
  const schemas: TypedSchemas = { schema, type: impliedType(schema.block) };
  const states = run.prior.byConfigResource.get(formatConfigResource(resource.address)) ?? [];
  if (isEphemeral(resource)) return expandChecked(vertex, run);
  if (run.plan.mode === "destroy") {
    const empty = emptyValues(resource, schemas.type, run.modules.instancesOf(resource.module));
    return { diagnostics: [], effects: [...empty, ...storedValues(resource, states, schemas, run.modules)] };
  }
  const stateIn = statesByModule(states);
  const expanded = expandChecked(vertex, run);
  const present = expanded.effects.flatMap((effect) => {
    if (effect.kind !== "resourceExpanded") return [];
    const state = stateIn(effect.module.address);
    const present = state === undefined ? [] : presentValues(effect, state, run, schemas);
    return run.deferred.size === 0 ? present : [...present, ...deferredValues(vertex, effect, run)];
  });
  return { ...expanded, effects: [...expanded.effects, ...present] };
}

/** Expand an unchanged block whose `count` or `for_each` cannot be evaluated: it has the stored instances that stay. */
export function expandStored({ resource }: ExpansionVertex, run: ExpandingRun): Findings {
  const schema = resourceSchema(run.schemas, resource.provider.provider, resource.config);
  if (schema === undefined) return nothingFound;
  const schemas: TypedSchemas = { schema, type: impliedType(schema.block) };
  const states = run.prior.byConfigResource.get(formatConfigResource(resource.address)) ?? [];
  const stored = states.flatMap((state) => {
    const instances = new Map([...state.instances].filter(([key]) => !run.leaving.has(nameOf(state, key))));
    const staying = { ...state, instances };
    return storedValues(resource, [staying], schemas, run.modules)
      .filter((effect) => effect.kind === "resourceExpanded")
      .flatMap((expanded) => [expanded, ...presentValues(expanded, staying, run, schemas)]);
  });
  const empty = emptyValues(resource, schemas.type, run.modules.instancesOf(resource.module));
  return { diagnostics: [], effects: [...empty, ...stored] };
}

type Expanded = Extract<Effect, { kind: "resourceExpanded" }>;

/** What the state has of a resource, but for what is about to leave it. */
function presentValues(
  { module, resource }: Expanded,
  state: ResourceState,
  run: ExpandingRun,
  schemas: TypedSchemas,
): readonly Effect[] {
  const effects: Effect[] = [];
  const concealed = concealedUnchanged(run.plan);
  const { otherStates } = run.context;
  const readsState = state.resource.mode === "data" && otherStates?.readerTypes.has(state.resource.type) === true;
  for (const [key, instance] of state.instances) {
    const isLeaving = run.leaving.size > 0 && run.leaving.has(nameOf(state, key));
    if (isLeaving) continue;
    const marks = concealed.size === 0 ? undefined : concealed.get(nameOf(state, key));
    const stored = storedValue(state, instance, schemas);
    const marked = marks && typeof stored === "function" ? () => markAtPaths(stored(), marks) : stored;
    // The state does not record which outputs of another state are secret, and a provisioner would print them.
    const value =
      readsState && typeof marked === "function"
        ? () => otherStates.completeRead({ module: state.module, resource: state.resource, key }, marked())
        : marked;
    effects.push({ kind: "instanceValue", module, resource, key, value });
  }
  return effects;
}

/** Where the plan conceals the objects that do not change, by address. The state does not record that. */
const concealedUnchanged = memoize(({ changes }: Plan): ReadonlyMap<string, readonly PathMarks[]> => {
  const found = changes.filter(({ change }) => change.action === "no-op" && containsMark(change.after, "concealed"));
  return new Map(
    found.map(({ address, change }) => [formatAbsResourceInstance(address), concealedPaths(change.after)]),
  );
});

/** Nobody sees more of what is left to a later plan than that one will begin with. */
function deferredValues(
  { resource: vertex }: ExpansionVertex,
  { module, resource, repetition }: Expanded,
  run: ExpandingRun,
): readonly Effect[] {
  return instanceKeys(repetition).flatMap((key): readonly Effect[] => {
    const name = formatAbsResourceInstance({ module: module.address, resource: vertex.address.resource, key });
    const deferred = run.deferred.get(name);
    return deferred === undefined
      ? []
      : [{ kind: "instanceValue", module, resource, key, value: deferred.change.after }];
  });
}

function nameOf({ module, resource }: ResourceState, key: InstanceKey): string {
  return formatAbsResourceInstance({ module, resource, key });
}
