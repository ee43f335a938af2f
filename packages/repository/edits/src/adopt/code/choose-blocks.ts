import { formatConfigResource, formatMoveEndpoint } from "@landform/addrs";
import { stringsIn, textAt, toPlainJson } from "../../plain/data.js";
import type { SkippedObject } from "../adoption.js";
import type { FoundObject } from "../objects/found-object.js";
import { formatManaged, type ManagedObjects } from "../objects/managed-objects.js";
import { firstError, type ReadObject } from "../objects/read-object.js";
import { crashReason, hasCrashed } from "../restarting-providers.js";
import type { Secrets } from "../secrets.js";
import type { AdoptSession } from "../session.js";
import { UniqueNames } from "./block-names.js";
import { changingMembers, derivedMembers } from "./changing.js";
import { type Content, contentArgumentsOf, ignoredMembers, membersMissingFromBlock } from "./content.js";
import { blockNames } from "./distinct-names.js";
import { type Body, bodyOf } from "./items.js";
import { Parents } from "./overlaps.js";
import { type AvoidedMembers, type Pruned, pruneArguments } from "./prune.js";
import { Relations } from "./relations.js";
import type { NewBlock } from "./render-files.js";
import { waivedSafeguards } from "./safeguards.js";
import { Trials } from "./trials.js";

export interface CodeInput {
  readonly session: AdoptSession;
  /** The objects to write blocks for. All have been read from the provider. */
  readonly objects: readonly FoundObject[];
  /** These objects stay unmanaged: they get no block, and no other block may describe them inline. */
  readonly unwanted: readonly FoundObject[];
  readonly managed: ManagedObjects;
  readonly secrets: Secrets;
}

export interface ChosenBlocks {
  readonly newBlocks: readonly NewBlock[];
  readonly skipped: readonly SkippedObject[];
}

interface PrunedObject extends Pruned {
  readonly object: FoundObject;
  readonly read: ReadObject;
  readonly body: Body;
  readonly content: Content;
}

/** Decide which objects get a block, what each block says, and what it is called. */
export async function chooseBlocks({ session, objects, unwanted, managed, secrets }: CodeInput): Promise<ChosenBlocks> {
  const reasons = new Map<FoundObject, string>();
  for (const object of objects)
    if (importBlockWouldHaveSecret(object, secrets)) reasons.set(object, "its ID is a secret");
  const isLeft = (object: FoundObject): boolean => !reasons.has(object);
  const relations = new Relations(objects.filter(isLeft), managed.all, unwanted);
  for (const [object, reason] of relations.covered()) reasons.set(object, reason);
  const candidates = objects.filter(isLeft).flatMap((object) => (object.read ? { object, read: object.read } : []));
  const pruned = await session.each("prune", candidates, ({ object, read }) =>
    pruneObject(object, read, relations.membersToOmitFrom(object), session),
  );
  for (const each of pruned) {
    const reason = reasonToSkipObject(each, managed);
    if (reason !== undefined) reasons.set(each.object, reason);
  }
  const usable = new Map(pruned.filter(({ object }) => isLeft(object)).map((each) => [each.object, each]));
  const isWritten = (object: FoundObject, member: string): boolean => {
    const result = usable.get(object);
    return result?.body.items.some((item) => item.name === member && !result.choices.omitted.has(item)) === true;
  };
  for (const [object, reason] of relations.objectsInlineInNewBlocks(isWritten)) reasons.set(object, reason);
  const left = pruned.filter(({ object }) => isLeft(object));
  const wanted = blockNames(
    left.map(({ object }) => object),
    new Parents([...objects, ...unwanted]),
    secrets,
  );
  const names = new UniqueNames(takenAddresses(session));
  const named = (each: PrunedObject): NewBlock => {
    const { object, body, choices, content } = each;
    const { type, search } = object;
    const given = search.block?.target.resource.name;
    const address = given ? `${type}.${given}` : names.take(`${type}.${wanted.get(object)}`);
    const name = address.slice(type.length + 1);
    const ignored = ignoredMembers(body, choices, content);
    const lacks = membersMissingFromBlock(body, choices, content);
    const changing = changingMembers(object, body, choices);
    return { ...each, type, name, address, provider: search.providerArgument, ignored, changing, lacks };
  };
  return {
    newBlocks: left.map(named),
    skipped: Array.from(reasons, ([{ type, name }, reason]) => ({ type, name, reason })),
  };
}

async function pruneObject(
  object: FoundObject,
  read: ReadObject,
  members: AvoidedMembers,
  { project: { dialect } }: AdoptSession,
): Promise<PrunedObject> {
  const body = bodyOf(object.schema, read.value);
  const identifying = new Set([textAt(object.data, "id"), ...stringsIn(read.identity && toPlainJson(read.identity))]);
  const content = contentArgumentsOf(object.type, body);
  const trials = new Trials(object, read, body, content.unwritten, dialect);
  const unwritten = new Set(content.unwritten);
  const derived = derivedMembers(object);
  const pruned = await pruneArguments({ ...body, items: body.items.filter((item) => !unwritten.has(item)) }, trials, {
    avoided: new Set([...members.avoided, ...derived]),
    foreign: new Set([...members.foreign, ...derived]),
    identifying,
  });
  const omitted = new Set([...pruned.choices.omitted, ...unwritten, ...waivedSafeguards(body)]);
  const choices = { ...pruned.choices, omitted };
  return { object, read, body, content, ...pruned, choices, verdict: trials.crash ?? pruned.verdict };
}

function reasonToSkipObject({ object, read, verdict }: PrunedObject, managed: ManagedObjects): string | undefined {
  if (hasCrashed(verdict.errors)) return crashReason;
  const problem = firstError(verdict.errors);
  if (problem !== undefined) return `the provider accepts no block for it: ${problem}`;
  if (verdict.replacing.length > 0) return `the plan would replace it, because of ${verdict.replacing.join(", ")}`;
  // Check the states again, because the import may have returned identifiers that the list lacked.
  const manager = managed.find({ type: object.type, identity: read.identity, value: read.value });
  return manager && `it is ${formatManaged(manager)} already`;
}

/** Whether a new `import` block would contain a secret. This is never so if the user has written the block. */
function importBlockWouldHaveSecret({ read, search }: FoundObject, secrets: Secrets): boolean {
  if (read === undefined || search.block !== undefined) return false;
  const texts = "id" in read.source ? [read.source.id] : stringsIn(toPlainJson(read.source.identity));
  return texts.some((text) => secrets.isSecret(text) || secrets.isSensitiveValue(text));
}

/**
 * The addresses that a new block must not get. Those in the state, or in `moved` and `removed` blocks, would tie it to
 * another object.
 */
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
