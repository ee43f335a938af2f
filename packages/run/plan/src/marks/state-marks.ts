import type { AbsResourceInstance } from "@landform/addrs";
import { concealingMarks, indexStep, type PathMarks, plainKey, secretLabelsOf } from "@landform/cty";
import type { InstanceState, State, StoredObject } from "@landform/state";
import { hasMarks, type Place, placesOf, type VersionMarks } from "./version-marks.js";

const unknownLabel = ["the stored value of a secret"];

/** `state` with `concealed` set on the objects and outputs that `marks` list. */
export function concealState(state: State, marks: VersionMarks): State {
  if (!hasMarks(marks)) return state;
  const outputs = Array.from(state.outputs, ([name, output]) => {
    const secretLabels = marks.outputs.get(name);
    return [
      name,
      secretLabels ? { ...output, concealed: true, secretLabels: knownLabels(secretLabels) } : output,
    ] as const;
  });
  const resources = Array.from(state.resources, ([address, resource]) => {
    const instances = Array.from(
      resource.instances,
      ([key, instance]) => [key, concealInstance(instance, placesOf(marks, { ...resource, key }))] as const,
    );
    return [address, { ...resource, instances: new Map(instances) }] as const;
  });
  return { ...state, outputs: new Map(outputs), resources: new Map(resources) };
}

export function placeOf({ path, marks }: PathMarks): Place {
  return { steps: path.flatMap((step) => plainKey(step) ?? []), secretLabels: recordedLabels(secretLabelsOf(marks)) };
}

/** A secret label can name an instance, whose key may be secret. */
export function recordedLabels(secretLabels: readonly string[] = []): readonly string[] {
  return secretLabels.map((secretLabel) => secretLabel.replace(/\["(?:[^"\\]|\\.)*"\]/g, ""));
}

export type AddressedInstance = InstanceState & { readonly address: AbsResourceInstance };

export function instancesOf({ resources }: State): readonly AddressedInstance[] {
  return [...resources.values()].flatMap(({ module, resource, instances }) =>
    Array.from(instances, ([key, instance]) => ({ address: { module, resource, key }, ...instance })),
  );
}

/** The `for_each` keys in an address, each with its block: those of its modules, and its own. */
export function keysIn({ module, resource, key }: AbsResourceInstance): readonly { key: string; block: string }[] {
  const calls = module.map((call) => ({ key: call.key, block: `module.${call.name}` }));
  return [...calls, { key, block: `${resource.type}.${resource.name}` }].flatMap((step) =>
    typeof step.key === "string" ? { key: step.key, block: step.block } : [],
  );
}

function concealInstance(instance: InstanceState, places: readonly Place[]): InstanceState {
  if (places.length === 0) return instance;
  const added = places.map(({ steps, secretLabels }) => ({
    path: steps.map(indexStep),
    marks: concealingMarks(...knownLabels(secretLabels)),
  }));
  const concealed = (object: StoredObject) => ({ ...object, concealed: [...(object.concealed ?? []), ...added] });
  const { current, deposed } = instance;
  return {
    ...instance,
    ...(current && { current: concealed(current) }),
    deposed: new Map(Array.from(deposed, ([key, object]) => [key, concealed(object)])),
  };
}

function knownLabels(secretLabels: readonly string[]): readonly string[] {
  return secretLabels.length > 0 ? secretLabels : unknownLabel;
}
