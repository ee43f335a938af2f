import { type AbsResourceInstance, providersEqual } from "@landform/addrs";
import { compareStrings, hasDamagedString, nullValue, type Path, rawEquals, type Value } from "@landform/cty";
import { type DiagnosticSink, noBytes } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { Action } from "@landform/plan";
import type { DecodedObject } from "@landform/state";
import type { Move } from "../refactoring/move-objects.js";
import type { Effect } from "./findings.js";
import type { FoundObject, PresentObject } from "./found-object.js";
import { managerOf } from "./manager-of.js";
import { moveStored } from "./move-stored.js";
import { readStored } from "./read-stored.js";
import { refreshObject } from "./refresh.js";
import type { ResourceInstance } from "./resource-block.js";
import { storedForm, withMetadataOf } from "./stored-form.js";

/** Has the object moved to a block of another type, or of another provider? */
function isOfOtherType({ block }: ResourceInstance, { from, to, provider, isImplied }: Move): boolean {
  if (isImplied && !hasFeature(block.dialect, "impliedMovesConvert")) return false;
  return from.resource.type !== to.resource.type || !providersEqual(provider, block.provider.address.provider);
}

/** Whether the provider has to convert the stored object, which can leave out attributes that only a read fills in. */
export function needsConversion(instance: ResourceInstance, { stored, move }: FoundObject): boolean {
  const hasOlderIdentity =
    stored.identityJson !== undefined && (stored.identitySchemaVersion ?? 0) < (instance.block.identity?.version ?? 0);
  return (
    hasOlderIdentity ||
    stored.schemaVersion !== instance.block.schema.version ||
    (move !== undefined && isOfOtherType(instance, move))
  );
}

/** Decode a stored object with the schema at its present address. `undefined` after an error. */
export function recordedObject(
  instance: ResourceInstance,
  { stored, move }: FoundObject,
  diags: DiagnosticSink,
): Promise<DecodedObject | undefined> {
  return move !== undefined && isOfOtherType(instance, move)
    ? moveStored(instance, stored, move, diags)
    : readStored(instance, stored, diags);
}

/** Bring a stored object up to date: upgrade it, and ask the provider about it if wanted. `undefined` after an error. */
export async function presentObject(
  instance: ResourceInstance,
  found: FoundObject,
  options: { readonly refresh: boolean },
  diags: DiagnosticSink,
): Promise<PresentObject | undefined> {
  const early = found.readAhead === undefined ? "again" : await found.readAhead(diags);
  if (early !== "again") return early;
  const recorded = await recordedObject(instance, found, diags);
  if (recorded === undefined) return undefined;
  if (!options.refresh) return { recorded, current: recorded };
  const refreshed = await refreshObject(instance, recorded, diags, found.deposedKey);
  return refreshed && { recorded, current: refreshed.object };
}

/** What two states learn from bringing an object up to date, and what about it is drift. */
export function presentEffects(
  instance: ResourceInstance,
  { recorded, current }: PresentObject,
  previousAddress: AbsResourceInstance,
  deposedKey: string | undefined,
  diags: DiagnosticSink,
): readonly Effect[] {
  const { block, address } = instance;
  const place = { address, ...managerOf(block), ...(deposedKey === undefined ? {} : { deposedKey }) };
  const before = storedForm(instance, recorded, diags);
  if (before === undefined) return [];
  const isSame = current !== undefined && rawEquals(current.value, recorded.value);
  // A damaged string equals its stored form, which lacks the bytes that the apply may hash.
  const keepsForm = isSame && !hasDamagedString(current.value) && isSameIdentity(recorded.identity, current.identity);
  const after =
    current === undefined
      ? undefined
      : keepsForm
        ? withMetadataOf(current, before)
        : storedForm(instance, current, diags);
  const effects: Effect[] = [
    { kind: "object", in: "previousRun", object: before, ...place },
    { kind: "object", in: "refreshed", object: after, ...place },
  ];
  if (deposedKey !== undefined || (isSame && previousAddress === address)) return effects;
  const action: Action = current === undefined ? "delete" : isSame ? "no-op" : "update";
  const change = {
    address,
    previousAddress,
    provider: block.provider.address,
    change: { action, before: recorded.value, after: current?.value ?? nullValue(block.type) },
    requiredReplace: noPaths,
    private: noBytes,
  };
  effects.push({ kind: "drift", change });
  return effects;
}

const noPaths: readonly Path[] = [];

function isSameIdentity(a: Value | undefined, b: Value | undefined): boolean {
  return a === undefined || b === undefined ? a === b : rawEquals(a, b);
}

/** Two sorted lists of addresses as one. */
export function mergeAddresses(a: readonly string[], b: readonly string[]): readonly string[] {
  if (a.length === 0 || a === b) return b;
  if (b.length === 0 || (a.length === b.length && a.every((address, index) => address === b[index]))) return a;
  return [...new Set([...a, ...b])].sort(compareStrings);
}
