import { type AbsProviderConfig, formatAbsResource, formatAbsResourceInstance } from "@landform/addrs";
import { type State, WorkingState } from "@landform/state";
import type { DoubtedObject, Plan } from "./plan.js";

type DoubtingPlan = Pick<Plan, "doubtedObjects" | "priorState" | "previousRunState">;

/** The plan's prior state, with the objects that only a provider with unknown settings has reported as gone. */
export function withDoubtedObjects({ doubtedObjects, priorState, previousRunState }: DoubtingPlan): State {
  if (doubtedObjects === undefined) return priorState;
  const working = new WorkingState(priorState);
  restoreObjects(working, doubtedObjects, previousRunState);
  return working.snapshot();
}

/** The provider configuration of each doubted object. */
export function doubtingProviders({
  doubtedObjects = [],
  previousRunState,
}: DoubtingPlan): readonly AbsProviderConfig[] {
  return doubtedObjects.flatMap(
    ({ address }) => previousRunState.resources.get(formatAbsResource(address))?.provider ?? [],
  );
}

/** Copy `objects` from `source` into `working`. */
export function restoreObjects(working: WorkingState, objects: readonly DoubtedObject[], source: State): void {
  for (const { address, deposedKey } of objects) {
    const resource = source.resources.get(formatAbsResource(address));
    const instance = resource?.instances.get(address.key);
    const object = deposedKey === undefined ? instance?.current : instance?.deposed.get(deposedKey);
    if (resource === undefined || object === undefined) continue;
    const key = instance?.providerKey;
    working.setObject(address, object, { config: resource.provider, ...(key !== undefined && { key }) }, deposedKey);
  }
}

/** The address of an object, with the key of a deposed one. */
export function formatObject({ address, deposedKey }: DoubtedObject): string {
  const name = formatAbsResourceInstance(address);
  return deposedKey === undefined ? name : `${name} (deposed object ${deposedKey})`;
}
