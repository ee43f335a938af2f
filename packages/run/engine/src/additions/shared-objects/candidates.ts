import type { Value } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import { isReplace, type ResourceInstanceChange } from "@landform/plan";
import type { IdentitySchema } from "@landform/schema";
import { changesOf, isPartial, isUntouched, type PlannedRoot } from "./managed-objects.js";
import { providerParts } from "./proof.js";

/**
 * The changes that may refer to the same remote object as another change, because they have the same ID or resource
 * identity. This is a cheap filter before `compareObjects`, and in most plans it finds nothing.
 */
export function findCandidates(roots: readonly PlannedRoot[]): ReadonlySet<ResourceInstanceChange> {
  const candidates = new Set<ResourceInstanceChange>();
  if (roots.every(({ plan }) => changesOf(plan).every(isUntouched))) return candidates;
  const leavesObjectsOut = roots.some(({ plan }) => isPartial(plan));
  const seen = new Map<string, ResourceInstanceChange>();
  const note = (text: string | undefined, planned: ResourceInstanceChange): void => {
    if (text === undefined) return;
    const earlier = seen.get(text);
    if (earlier === undefined) seen.set(text, planned);
    else if (earlier !== planned) candidates.add(earlier).add(planned);
  };
  for (const root of roots) {
    const schemaOf = identitySchemas(root);
    for (const planned of changesOf(root.plan)) {
      // A targeted or partly deferred plan has no changes for some objects, so any real change may share its object
      // with one of those.
      if (leavesObjectsOut && !isUntouched(planned)) candidates.add(planned);
      const { action, before, beforeIdentity, after } = planned.change;
      const schema = schemaOf(planned);
      note(idOf(before), planned);
      note(identityText(before, beforeIdentity, schema), planned);
      if (action !== "create" && !isReplace(action)) continue;
      note(idOf(after), planned);
      note(identityText(after, undefined, schema), planned);
    }
  }
  return candidates;
}

/**
 * Returns a function that looks up the identity schema for a change. It caches the last result, because changes are
 * sorted by address, so that most have the same type as the one before.
 */
function identitySchemas({ schemas }: PlannedRoot): (planned: ResourceInstanceChange) => IdentitySchema | undefined {
  let last: ResourceInstanceChange | undefined;
  let schema: IdentitySchema | undefined;
  return (planned) => {
    const { provider, address } = planned;
    if (last?.provider !== provider || last.address.resource.type !== address.resource.type)
      schema = schemas?.get(provider.provider)?.identities.get(address.resource.type);
    last = planned;
    return schema;
  };
}

/**
 * The object's ARN or self link, or else its `id`. The first two are preferred, because two resource types can give the
 * same remote object different `id` values.
 */
function idOf(object: Value): string | undefined {
  return textAt(object, "arn") || textAt(object, "self_link") || textAt(object, "id");
}

function identityText(object: Value, identity: Value | undefined, schema?: IdentitySchema): string | undefined {
  const parts = schema?.attributes ?? (identity?.type.kind === "object" ? identity.type.attributes : undefined);
  if (parts === undefined || object.kind !== "known") return undefined;
  const texts = ownParts(parts).map((name) => textAt(identity, name) ?? textAt(object, name) ?? "");
  return texts.join("\n");
}

const ownParts = memoize((parts: ReadonlyMap<string, unknown>): readonly string[] =>
  [...parts.keys()].filter((name) => !providerParts.includes(name)).toSorted(),
);

function textAt(object: Value | undefined, name: string): string | undefined {
  if (object?.kind !== "known" || !(object.raw instanceof Map)) return undefined;
  const attribute: Value | undefined = object.raw.get(name);
  return attribute?.kind === "known" && typeof attribute.raw === "string" ? attribute.raw : undefined;
}
