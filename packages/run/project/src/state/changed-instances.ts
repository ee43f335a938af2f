import { formatAbsResourceInstance } from "@landform/addrs";
import { instancesEqual, type State } from "@landform/state";

/** The addresses of the instances that only one of the states has, or that differ between them. */
export function changedInstances(before: State, after: State): readonly string[] {
  const missingIn = (other: State, state: State) =>
    [...state.resources].flatMap(([name, { module, resource, instances }]) =>
      [...instances].flatMap(([key, instance]) => {
        const counterpart = other.resources.get(name)?.instances.get(key);
        const isSame = counterpart !== undefined && instancesEqual(instance, counterpart);
        return isSame ? [] : formatAbsResourceInstance({ module, resource, key });
      }),
    );
  return [...new Set([...missingIn(before, after), ...missingIn(after, before)])];
}
