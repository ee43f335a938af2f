// A `removed` block with an `import` block renames an object, as a `moved` block does.
import { formatProvider } from "@landform/addrs";
import type { AddressMove } from "@landform/config";
import { asString, type Value, valueToJson, withoutMarksDeep } from "@landform/cty";
import { isForgettingReplace, type ResourceInstanceChange } from "@landform/plan";

export interface Reimport {
  readonly forgotten: ResourceInstanceChange;
  readonly imported: ResourceInstanceChange;
}

/** The pairs of changes that forget an object, and import one with the same provider, type, and ID or identity. */
export function findReimports(changes: readonly ResourceInstanceChange[]): readonly Reimport[] {
  const imports = changes.filter(({ change }) => change.importing !== undefined);
  if (imports.length === 0) return [];
  const entries = changes.filter(forgetsObject).flatMap((each) => keysOf(each).map((key) => ({ key, each })));
  const byKey = Map.groupBy(entries, ({ key }) => key);
  return imports.flatMap((imported) => {
    const same = new Set(keysOf(imported).flatMap((key) => byKey.get(key)?.map(({ each }) => each) ?? []));
    same.delete(imported);
    return Array.from(same, (forgotten) => ({ forgotten, imported }));
  });
}

/** The move that a pair amounts to. It starts at the address in the stored state. */
export function moveOf({ forgotten, imported }: Reimport): AddressMove {
  return { from: forgotten.previousAddress, to: imported.address };
}

function forgetsObject({ deposedKey, change: { action } }: ResourceInstanceChange): boolean {
  return deposedKey === undefined && (action === "forget" || isForgettingReplace(action));
}

/** Two changes concern one object if they have a key in common. */
function keysOf({ provider, address, change }: ResourceInstanceChange): readonly string[] {
  const names = [idOf(change.before), identityOf(change.beforeIdentity)].filter((name) => name !== undefined);
  return names.map((name) => `${formatProvider(provider.provider)} ${address.resource.type} ${name}`);
}

/** An object without an `id` goes by its `arn` or its `name`. */
function idOf(object: Value): string | undefined {
  const { value } = withoutMarksDeep(object);
  if (value.kind !== "known" || !(value.raw instanceof Map)) return undefined;
  for (const name of ["id", "arn", "name"]) {
    const attribute: Value | undefined = value.raw.get(name);
    if (attribute?.kind === "known" && attribute.type.kind === "string" && asString(attribute) !== "")
      return `${name}=${asString(attribute)}`;
  }
  return undefined;
}

function identityOf(identity: Value | undefined): string | undefined {
  if (identity?.kind !== "known") return undefined;
  const json = valueToJson(withoutMarksDeep(identity).value, identity.type);
  return typeof json === "string" ? json : undefined;
}
