import { formatConfigResource, formatMoveEndpoint } from "@landform/addrs";
import { addToGroup } from "@landform/diagnostics";
import type { SkippedObject } from "../adoption.js";
import { plain, stringsIn } from "../data.js";
import type { FoundObject } from "../objects/find-objects.js";
import { formatManaged, type ManagedObject, type ManagedObjects } from "../objects/managed-objects.js";
import { firstError } from "../objects/read-object.js";
import type { Secrets } from "../secrets.js";
import type { AdoptSession } from "../session.js";
import { blockName, UniqueNames } from "./block-names.js";
import { type Body, bodyOf, itemsIn } from "./items.js";
import { schemaOf } from "./managed-targets.js";
import { declares, mirroredMembers, type Overlap, overlapsOf, Parents, type Party } from "./overlaps.js";
import { type Pruned, prune } from "./prune.js";
import type { Adoptee } from "./render-files.js";
import { Trials } from "./trials.js";

export interface CodeInput {
  readonly session: AdoptSession;
  /** All have been read. */
  readonly objects: readonly FoundObject[];
  readonly managed: ManagedObjects;
  readonly secrets: Secrets;
}

type Side = Party &
  (
    | { readonly found: FoundObject; readonly managed?: never }
    | { readonly found?: never; readonly managed: ManagedObject }
  );

/** Decide what the block of each object says, and what it is called. */
export async function chooseBlocks(
  input: CodeInput,
): Promise<{ adoptees: readonly Adoptee[]; skipped: readonly SkippedObject[] }> {
  const { session, secrets } = input;
  const reasons = new Map<FoundObject, string>();
  for (const object of input.objects) if (hasSecretSource(object, secrets)) reasons.set(object, "its ID is a secret");
  const { overlaps, avoided } = await relations({
    ...input,
    objects: input.objects.filter((each) => !reasons.has(each)),
  });
  for (const { parent, member, child } of overlaps) {
    const config = parent.managed?.config;
    if (child.found && parent.managed && config && declares(config, member))
      reasons.set(child.found, `${formatManaged(parent.managed)} manages it through its ${member}`);
  }
  const candidates = input.objects.flatMap((object) =>
    object.read && !reasons.has(object) ? { object, read: object.read } : [],
  );
  const pruned = await session.each("prune", candidates, async ({ object, read }) => {
    const body = bodyOf(object.schema, read.value);
    const trials = new Trials(object, read, body, session.project.dialect);
    return { object, read, body, ...(await prune(body, trials, new Set(avoided.get(object)))) };
  });
  for (const { object, verdict } of pruned) {
    const problem = firstError(verdict.errors);
    if (problem !== undefined) reasons.set(object, `the provider accepts no block for it: ${problem}`);
  }
  const results = new Map(pruned.map((each) => [each.object, each]));
  for (const { parent, member, child, isNamed } of overlaps) {
    const result = parent.found && !reasons.has(parent.found) ? results.get(parent.found) : undefined;
    const isWritten = result?.body.items.some((item) => item.name === member && !result.choices.omitted.has(item));
    if (result === undefined || !isWritten || !isNamed) continue;
    if (child.found) reasons.set(child.found, `${parent.type} ${result.object.name} manages it through its ${member}`);
    else reasons.set(result.object, `its ${member} is managed by ${formatManaged(child.managed)}`);
  }
  const names = new UniqueNames(takenAddresses(session));
  const parents = new Parents(input.objects);
  const adoptees = pruned
    .filter(({ object }) => !reasons.has(object))
    .map((each): Adoptee => {
      const { type, search } = each.object;
      const given = search.block?.target.resource.name;
      const address = given ? `${type}.${given}` : names.take(`${type}.${blockName(each.object, parents, secrets)}`);
      const name = address.slice(type.length + 1);
      return {
        ...each,
        type,
        name,
        address,
        provider: search.providerArgument,
        ignored: ignoredMembers(each.body, each),
      };
    });
  return { adoptees, skipped: Array.from(reasons, ([{ type, name }, reason]) => ({ type, name, reason })) };
}

/** An `import` block that the user has written is not written again. */
function hasSecretSource({ read, search }: FoundObject, secrets: Secrets): boolean {
  if (read === undefined || search.block !== undefined) return false;
  const texts = "id" in read.source ? [read.source.id] : stringsIn(plain(read.source.identity));
  return texts.some((text) => secrets.isSecret(text) || secrets.isSensitiveValue(text));
}

/** Which objects describe the same thing, and for each adopted object the members that it should leave to others. */
async function relations({ session, objects, managed }: CodeInput) {
  const sides: Side[] = objects.map((found) => ({ type: found.type, data: found.data, schema: found.schema, found }));
  for (const each of managed.all)
    sides.push({ type: each.type, data: each.data, schema: await schemaOf(session, each), managed: each });
  const [all, adopted] = [new Parents(sides), new Parents(sides.filter(({ found }) => found))];
  const overlaps: Overlap<Side>[] = [];
  const avoided = new Map<FoundObject, string[]>();
  for (const child of sides) {
    const parents = child.found ? all : adopted;
    for (const overlap of overlapsOf(child, parents)) {
      overlaps.push(overlap);
      if (overlap.parent.found) addToGroup(avoided, overlap.parent.found, overlap.member);
    }
    for (const [parent, link] of adopted.of(child))
      for (const member of mirroredMembers(parent, child, link))
        if (parent.found) addToGroup(avoided, parent.found, member);
  }
  return { overlaps, avoided };
}

/** An address in the state, or one that is moved or removed, would pair the new block with another object. */
function takenAddresses({ project, state }: AdoptSession): readonly string[] {
  const { managedResources, imports, moved, removed } = project.root.module;
  const endpoints = [...moved.flatMap(({ from, to }) => [from, to]).map((each) => each && formatMoveEndpoint(each))];
  return [
    ...managedResources.keys(),
    ...state.resources.keys(),
    ...imports.map(({ target }) => formatConfigResource(target)),
    ...endpoints.flatMap((text) => text?.replace(/\[.*/s, "") ?? []),
    ...removed.flatMap(({ from }) => (from?.kind === "resource" ? formatConfigResource(from.address) : [])),
  ];
}

/** A value that the provider does not return differs from any that a block gives, so only ignoring it keeps the object. */
function ignoredMembers(body: Body, { choices, verdict }: Pruned): readonly string[] {
  const placeholders = itemsIn(body, choices.omitted).filter(
    (item) => choices.placeholders.has(item) && !item.writeOnly,
  );
  const unread = body.items.filter(({ name, value }) => value.kind === "null" && verdict.replacing.includes(name));
  return [...new Set([...placeholders, ...unread].flatMap(({ names }) => names[0] ?? []))].sort();
}
