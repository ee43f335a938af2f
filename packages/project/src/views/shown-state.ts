import { concealedParts, declaresResource } from "@landform/config";
import { attributeStep } from "@landform/cty";
import { sensitiveNames } from "@landform/schema";
import type { ResourceState, State, StoredObject } from "@landform/state";
import type { Project } from "../project.js";
import type { SchemaCatalog } from "../providers/schema-catalog.js";

type ShownProject = Pick<Project, "root" | "dialect" | "otherStates">;

/** `state` for display, with the sensitive marks that the dialect's release has lost. It must never be saved. */
export function shownState(stored: State, { root, dialect, otherStates }: ShownProject, schemas: SchemaCatalog): State {
  const state = otherStates?.marks?.hide(stored) ?? stored;
  const received = otherStates?.secrets();
  const parts = concealedParts(root, dialect, {
    received,
    sensitiveNames: (each) => sensitiveNames(schemas.blockOf(each.provider, each)),
  });
  if (parts === undefined) return state;
  const secretNames = ({ module, resource, provider }: ResourceState): readonly string[] => {
    if (received === undefined || declaresResource(root, module, resource)) return parts.argumentsOf(module, resource);
    // Nothing tells which arguments of a removed block have held the secrets of other states.
    const { attributes = [], blockTypes = [] } = schemas.blockOf(provider.provider, resource) ?? {};
    return [...attributes, ...blockTypes].flatMap(([name]) => (name === "id" ? [] : name));
  };
  return {
    ...state,
    outputs: mapValues(state.outputs, (output, name) =>
      parts.hasOutput(name) ? { ...output, sensitive: true } : output,
    ),
    resources: mapValues(state.resources, (each) => withSensitive(each, secretNames(each))),
  };
}

/** Mark the outputs that human-readable lists hide. JSON output does not change. */
export function withConcealedOutputs(
  outputs: State["outputs"],
  { root, dialect, otherStates }: ShownProject,
): State["outputs"] {
  const parts = concealedParts(root, dialect, { received: otherStates?.secrets() });
  return mapValues(outputs, (output, name) =>
    parts?.hasOutput(name) || otherStates?.marks?.hasOutput(name) ? { ...output, concealed: true } : output,
  );
}

function withSensitive(resource: ResourceState, names: readonly string[]): ResourceState {
  const paths = names.map((name) => [attributeStep(name)]);
  const marked = (object: StoredObject) => ({ ...object, sensitivePaths: [...object.sensitivePaths, ...paths] });
  const instances = mapValues(resource.instances, ({ current, deposed, ...rest }) => ({
    ...rest,
    ...(current && { current: marked(current) }),
    deposed: mapValues(deposed, marked),
  }));
  return { ...resource, instances };
}

function mapValues<K, V>(map: ReadonlyMap<K, V>, change: (value: V, key: K) => V): ReadonlyMap<K, V> {
  return new Map(Array.from(map, ([key, value]) => [key, change(value, key)]));
}
