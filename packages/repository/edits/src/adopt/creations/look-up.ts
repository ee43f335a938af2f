import { asList, asMap, asString, containsMarked, type Value, withoutMarksDeep } from "@landform/cty";
import { commandFor } from "@landform/dialect";
import { type ConfiguredProvider, formatIdentity, identityFromArguments } from "@landform/engine";
import { leavesOf } from "@landform/plan";
import type { BlockSchema } from "@landform/schema";
import { toPlainJson } from "../../plain/data.js";
import { ImportSources } from "../objects/import-block.js";
import { TypeLists } from "../objects/list-all.js";
import { coveredReason, formatManaged, type ManagedObjects } from "../objects/managed-objects.js";
import { firstError, type ReadObject, readObject, type Unread } from "../objects/read-object.js";
import type { NamingObject } from "../objects/unlistable.js";
import type { AdoptSession } from "../session.js";
import {
  containsSensitiveArgument,
  type ImportPair,
  identifyingStrings,
  importIdTexts,
  objectKey,
  type PlannedCreation,
} from "./creation.js";
import { importIdFromArguments, importIdsMentionedIn } from "./likely-ids.js";
import { compareProfiles, type ValueProfile, valueProfileOf } from "./likeness.js";

/** The result of looking up one planned object. */
export type LookUpResult =
  /** The planned arguments determine a resource identity, and an existing object has it. */
  | { readonly kind: "identified"; readonly pair: ImportPair }
  /** These objects match equally well. A higher `score` is a better match, and 0 says only that nothing rules them out. */
  | {
      readonly kind: "matches";
      readonly pairs: readonly ImportPair[];
      readonly count: number;
      readonly score: number;
      /** The number of existing objects that could be the planned one, including the weaker matches. */
      readonly total: number;
    }
  /** The existing object matches, but must not be imported, for `reason`. */
  | { readonly kind: "refused"; readonly name: string; readonly reason: string }
  | { readonly kind: "unchecked"; readonly reason: string }
  | { readonly kind: "new" };

interface Listed {
  readonly key: string;
  readonly name: string;
  readonly identity: Value;
  readonly value: Value;
  readonly profile: ValueProfile;
}

/** The unmanaged objects of a type. */
export interface Listing {
  readonly objects: readonly Listed[];
  /** Why the list may be incomplete. Undefined if it is complete. */
  readonly problem: string | undefined;
}

export interface LookUpContext {
  readonly session: AdoptSession;
  readonly provider: ConfiguredProvider;
  readonly managed: ManagedObjects;
  /** The cache of lists, by type and scope. It is shared by all rounds. */
  readonly listings: Map<string, Promise<Listing>>;
  /** The `objectKey` of each object that is already paired with a block. */
  readonly taken: ReadonlySet<string>;
  /** The objects that are already paired with a block. */
  readonly found: readonly NamingObject[];
  /**
   * The names and IDs that other blocks' candidate objects refer to. An object with one of these is suggested first.
   */
  readonly needed: ReadonlySet<string>;
  /** Whether a trial plan has shown that the listed object cannot be imported for this planned resource. */
  readonly isRuledOut: (creation: PlannedCreation, listedKey: string) => boolean;
}

/** Of many equal matches, this many are read and shown. */
const mostMatches = 5;

/**
 * The attributes that many objects share, such as a region. Used for a type whose identity schema does not name them.
 */
const usualScope: ReadonlySet<string> = new Set(["region", "location", "project"]);

/** Searches for existing objects that match the resources which a plan would create with one provider configuration. */
export class LookUp {
  readonly #context: LookUpContext;
  readonly #sources: ImportSources;
  readonly #lists: TypeLists;

  constructor(context: LookUpContext) {
    const { provider, session } = context;
    this.#context = context;
    this.#sources = new ImportSources(provider, session);
    this.#lists = new TypeLists(provider, session.root.signal);
  }

  /** Look the object up by the identity that its arguments give. Undefined if they give none. */
  async byIdentity(creation: PlannedCreation): Promise<LookUpResult | undefined> {
    const schema = this.#context.provider.schemas.identities.get(creation.type);
    const identity = schema && identityFromArguments(schema, creation.planned);
    if (identity === undefined) return undefined;
    if (containsMarked(identity)) return { kind: "unchecked", reason: "the identity is sensitive" };
    const read = await this.#read(creation.type, { identity });
    if (read.kind !== "read") return read.kind === "missing" ? { kind: "new" } : uncheckedResult(read);
    const found = await this.#sources.find(creation.type, read.identity ?? identity, read.value);
    const name = importIdTexts(found.kind === "read" && "id" in found.source ? found.source : { identity }).join(" ");
    if (found.kind !== "read") return { kind: "refused", name, reason: found.reason };
    const pair = { creation, object: found, name };
    return this.#checkImportable(pair) ?? { kind: "identified", pair };
  }

  /**
   * Look for similar objects, if the identity is not known. The planned object counts as new only if a complete list
   * has no candidate.
   */
  async findBySimilarity(creation: PlannedCreation): Promise<LookUpResult> {
    const { taken, needed, isRuledOut } = this.#context;
    const { type } = creation;
    if (!this.#lists.canList(type))
      return (await this.#findByArgumentAsId(creation)) ?? this.#findByMentionedId(creation);
    const parts = [...(this.#context.provider.schemas.identities.get(type)?.attributes ?? [])];
    const scope = new Set(parts.flatMap(([name, { requiredForImport }]) => (requiredForImport ? [] : name)));
    const { objects, problem } = await this.#listExistingObjects(creation, scope);
    const planned = valueProfileOf(creation.leaves);
    const candidates = objects
      .map((each) => ({ ...compareProfiles(planned, each.profile, scope), listed: each }))
      .filter(({ kind, listed: { key } }) => kind !== "other" && !taken.has(key) && !isRuledOut(creation, key))
      .sort((a, b) => b.score - a.score);
    if (candidates.length === 0)
      return problem === undefined ? { kind: "new" } : { kind: "unchecked", reason: problem };
    const matches = candidates.filter(({ kind }) => kind === "match");
    const score = matches[0]?.score ?? 0;
    const best = score === 0 ? candidates : matches.filter((each) => each.score === score);
    const isNeeded = ({ listed }: (typeof best)[number]): number =>
      Number(identifyingStrings(listed.value).some((name) => needed.has(name)));
    const pairs: ImportPair[] = [];
    for (const { listed, isContradicted } of best.toSorted((a, b) => isNeeded(b) - isNeeded(a)).slice(0, mostMatches)) {
      const object = await this.#sources.find(type, listed.identity, listed.value);
      if (object.kind !== "read") return uncheckedResult(object);
      const pair = { creation, object, name: listed.name, listedKey: listed.key, isContradicted };
      const objection = this.#checkImportable(pair);
      if (objection !== undefined) return objection;
      pairs.push(pair);
    }
    return { kind: "matches", pairs, count: best.length, score, total: candidates.length };
  }

  /**
   * Try the planned arguments as import IDs, which many of them are. Finding nothing does not prove that the object is
   * new.
   */
  async #findByArgumentAsId(creation: PlannedCreation): Promise<LookUpResult | undefined> {
    const schema = this.#context.provider.schemas.resourceTypes.get(creation.type)?.block;
    const planned = valueProfileOf(creation.leaves);
    for (const id of schema ? candidateImportIds(schema, creation.planned) : []) {
      const object = await this.#read(creation.type, { id });
      if (object.kind !== "read") continue;
      const profile = valueProfileOf(leavesOf(object.value));
      const hasArgument = [...planned.texts].some(
        ([path, text]) => text === id.toLowerCase() && profile.texts.get(path) === text,
      );
      if (!hasArgument) continue;
      const pair = { creation, object, name: id };
      return this.#checkImportable(pair) ?? { kind: "matches", pairs: [pair], count: 1, score: 1, total: 1 };
    }
    return undefined;
  }

  /**
   * Try as import IDs the ID built from the planned arguments, and the IDs that matched objects refer to, as a server
   * refers to its instance profile.
   */
  async #findByMentionedId(creation: PlannedCreation): Promise<LookUpResult> {
    const { found, taken, managed, isRuledOut } = this.#context;
    const { type } = creation;
    const planned = valueProfileOf(creation.leaves);
    const candidates: { readonly pair: ImportPair; readonly score: number; readonly isMatch: boolean }[] = [];
    for (const id of [...importIdFromArguments(creation), ...importIdsMentionedIn(found, type)]) {
      const object = await this.#read(type, { id });
      if (object.kind !== "read" || managed.find(object) !== undefined) continue;
      const key = objectKey(type, object.identity, object.source);
      const { kind, score, isContradicted } = compareProfiles(
        planned,
        valueProfileOf(leavesOf(object.value)),
        usualScope,
      );
      const pair = { creation, object, name: id, isContradicted };
      if (
        kind !== "other" &&
        !taken.has(key) &&
        !isRuledOut(creation, key) &&
        this.#checkImportable(pair) === undefined
      )
        candidates.push({ pair, score, isMatch: kind === "match" });
    }
    if (candidates.length === 0) return { kind: "unchecked", reason: "the provider cannot list this type" };
    const score = Math.max(0, ...candidates.flatMap((each) => (each.isMatch ? each.score : [])));
    const best = score === 0 ? candidates : candidates.filter((each) => each.isMatch && each.score === score);
    const pairs = best.slice(0, mostMatches).map(({ pair }) => pair);
    return { kind: "matches", pairs, count: best.length, score, total: candidates.length };
  }

  /**
   * The existing objects of a planned object's type. The list gets its region or project, which may differ from the
   * provider's.
   */
  #listExistingObjects({ type, planned }: PlannedCreation, scope: ReadonlySet<string>): Promise<Listing> {
    const { listings, provider, session } = this.#context;
    const accepted = provider.schemas.listResourceTypes.get(type)?.block.attributes;
    const place = [...asMap(withoutMarksDeep(planned).value)].filter(
      ([name, value]) => scope.has(name) && accepted?.has(name) && value.kind === "known",
    );
    const key = JSON.stringify([type, place.map(([name, value]) => [name, toPlainJson(value)])]);
    const lists = place.length === 0 ? this.#lists : new TypeLists(provider, session.root.signal, new Map(place));
    const listing = listings.get(key) ?? this.#list(type, lists);
    listings.set(key, listing);
    return listing;
  }

  async #list(type: string, lists: TypeLists): Promise<Listing> {
    const { value: listed, diagnostics } = await lists.list(type);
    const error = firstError(diagnostics);
    if (error !== undefined) return { objects: [], problem: `the list fails: ${error}` };
    const objects: Listed[] = [];
    let problem: string | undefined;
    for (const { identity, displayName, value: sent } of listed) {
      const read = sent === undefined ? await this.#read(type, { identity }) : undefined;
      const value = read?.kind === "read" ? read.value : sent;
      if (this.#context.managed.find({ type, identity, value }) !== undefined) continue;
      if (read?.kind === "failed") problem ??= `an object of this type cannot be read: ${read.reason}`;
      if (value === undefined) continue;
      const name = displayName || formatIdentity(identity);
      objects.push({ key: objectKey(type, identity), name, identity, value, profile: valueProfileOf(leavesOf(value)) });
    }
    return { objects, problem };
  }

  #checkImportable({ creation, object, name }: ImportPair): LookUpResult | undefined {
    if ([name, ...importIdTexts(object.source)].some((text) => containsSensitiveArgument(creation, text)))
      return {
        kind: "refused",
        name: "(sensitive value)",
        reason: "its ID is sensitive. Import it with an expression",
      };
    if (this.#context.taken.has(objectKey(object.type, object.identity, object.source)))
      return { kind: "refused", name, reason: "another block describes the same object" };
    const manager = this.#context.managed.find(object);
    if (manager === undefined) {
      const covering = this.#context.managed.covering(object);
      return covering && { kind: "refused", name, reason: coveredReason(covering) };
    }
    const command = commandFor(this.#context.session.project.dialect.target);
    const advice = manager.config === undefined ? `. If it was moved, run "${command} moves"` : "";
    return { kind: "refused", name, reason: `it is ${formatManaged(manager)} already${advice}` };
  }

  #read(type: string, source: ReadObject["source"]): Promise<ReadObject | Unread> {
    return readObject(this.#context.provider, type, source, this.#context.session.project.dialect);
  }
}

function uncheckedResult({ reason }: Unread): LookUpResult {
  return { kind: "unchecked", reason };
}

/**
 * The strings that may name an object: required arguments, and optional ones that the provider would otherwise make up. They
 * are also taken from a required block, such as `metadata`.
 */
function candidateImportIds(schema: BlockSchema, planned: Value): readonly string[] {
  if (planned.kind !== "known") return [];
  const members = asMap(planned);
  const own = [...schema.attributes].flatMap(([name, { required, optional, computed }]) => {
    const value = members.get(name);
    const isNaming = required || (optional && computed);
    return isNaming && value?.kind === "known" && value.type.kind === "string" && !containsMarked(value)
      ? [asString(value)]
      : [];
  });
  const nested = [...schema.blockTypes].flatMap(([name, { block, nesting, minItems, maxItems }]) => {
    const list = members.get(name);
    const isOne = nesting === "list" && minItems === 1 && maxItems === 1 && list?.kind === "known";
    return isOne && !containsMarked(list) ? asList(list).flatMap((each) => candidateImportIds(block, each)) : [];
  });
  return [...new Set([...own, ...nested])].filter((text) => /^\S+$/.test(text));
}
