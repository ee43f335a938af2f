import { formatAbsProviderConfig, formatAbsResourceInstance } from "@landform/addrs";
import { identityOf, type ResourceState, type State, type StoredObject } from "@landform/state";

interface PlacedObject {
  readonly address: string;
  readonly resource: ResourceState;
  readonly object: StoredObject;
}

/**
 * The addresses of the objects of `state` that `earlier` lacks. At one address, an object with another ID is another
 * object. One that has moved must have all of its attributes, because some types give every object the same ID.
 */
export function lackedObjects(state: State, earlier: State): readonly string[] {
  const [now, before] = [objectsOf(state), objectsOf(earlier)];
  const departed = Map.groupBy(missingFrom(now, before), contentOf);
  const lacked = missingFrom(before, now).filter((each) => departed.get(contentOf(each))?.pop() === undefined);
  return [...new Set(lacked.map(({ address }) => address))];
}

function objectsOf({ resources }: State): readonly PlacedObject[] {
  return [...resources.values()]
    .filter(({ resource }) => resource.mode === "managed")
    .flatMap((resource) =>
      [...resource.instances].flatMap(([key, { current, deposed }]) => {
        const address = formatAbsResourceInstance({ module: resource.module, resource: resource.resource, key });
        return [current ?? [], ...deposed.values()].flat().map((object) => ({ address, resource, object }));
      }),
    );
}

/** The `objects` that `others` do not have at the same address. */
function missingFrom(others: readonly PlacedObject[], objects: readonly PlacedObject[]): readonly PlacedObject[] {
  const places = new Set(others.map(placeOf));
  return objects.filter((each) => !places.has(placeOf(each)));
}

function placeOf({ address, object }: PlacedObject): string {
  const identity = identityOf(object);
  // An object without an ID has only its address.
  return identity.startsWith("{") ? address : `${address} ${identity}`;
}

/** The attributes are parsed, because the tools lay JSON out differently. */
function contentOf({ resource: { resource, provider }, object }: PlacedObject): string {
  const attributes: unknown = object.attributesJson ? JSON.parse(object.attributesJson) : object.attributesFlat;
  return JSON.stringify([formatAbsProviderConfig(provider), resource.type, attributes]);
}
