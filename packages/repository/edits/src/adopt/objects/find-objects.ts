import { type DiagnosticSink, memoize } from "@landform/diagnostics";
import type { ConfiguredProvider } from "@landform/engine";
import { hasSensitive } from "@landform/schema";
import type { AdoptRequest, OwnedObjects, PassedOver, SkippedObject, UnlistedType } from "../adoption.js";
import type { AdoptSession } from "../session.js";
import type { Exclusions } from "./exclusions.js";
import { hasName, hasTags } from "./filters.js";
import { byTypeAndName, type FoundObject, foundObjectKey, type PartialObject, toFoundObject } from "./found-object.js";
import { ImportSources } from "./import-block.js";
import { ServiceObjects } from "./made-by-service.js";
import { coveredReason, formatManaged, type ManagedObjects } from "./managed-objects.js";
import { canHaveTags, tagsOf } from "./object-names.js";
import { Owners, ownedObjectsWarning } from "./owners.js";
import { readObject } from "./read-object.js";
import { isLeftOutAsContent, mostCounted, SearchRunner } from "./run-searches.js";
import type { Search } from "./searches.js";

export interface FoundObjects {
  /** The unmanaged objects that pass the filters. With `write`, all have been read from the provider. */
  readonly objects: readonly FoundObject[];
  /** The unmanaged objects that a type pattern skips by default, or that are excluded by ID. */
  readonly unwanted: readonly FoundObject[];
  /** The objects in which secrets and public IDs are looked for. */
  readonly seen: readonly FoundObject[];
  readonly managed: number;
  readonly skipped: readonly SkippedObject[];
  readonly passedOver: readonly PassedOver[];
  readonly owned: readonly OwnedObjects[];
  readonly unlisted: readonly UnlistedType[];
  readonly failedTypes: readonly string[];
}

export interface FindInput {
  readonly session: AdoptSession;
  readonly request: AdoptRequest;
  readonly searches: readonly Search[];
  readonly exclusions: Exclusions;
  /** Returns the configured provider for a search. */
  readonly providerOf: (search: Search) => ConfiguredProvider;
  readonly managed: ManagedObjects;
}

/** Why an object that was found gets no block. */
type Omission = "managed" | "excluded" | "otherType" | PassedOver["reason"];

/** Run the searches, and keep each unmanaged object once. */
export async function findObjects(input: FindInput, diags: DiagnosticSink): Promise<FoundObjects> {
  const { session, request, searches, providerOf, exclusions } = input;
  const runner = new SearchRunner(session, providerOf, diags);
  const finder = new Finder(input, diags);
  const listed = await finder.add(await runner.run(searches));
  const named = await finder.add(await runner.namedIn(listed));
  const wanted = [...listed, ...named];
  const omissions = new Map(
    await session.each(undefined, wanted, async (each) => [each, await finder.reasonToOmit(each)] as const),
  );
  const having = (...some: readonly (Omission | undefined)[]) =>
    wanted.filter((each) => some.includes(omissions.get(each)));
  const chosen = await finder.withoutOwned(having(undefined), finder.seen.values());
  const objects = request.write ? await finder.readForImport(chosen) : chosen;
  const adopted = new Set(objects);
  const contested = [...finder.owners].filter(([each]) => adopted.has(each));
  if (contested.length > 0) diags.add(ownedObjectsWarning(contested));
  const owned = [...finder.owners].filter(([{ search }]) => search.isMatched);
  for (const each of [...runner.problems(), ...exclusions.unusedWarnings()]) diags.add(each);
  for (const [partial, reason] of runner.unread) finder.skip(partial, reason);
  // Leave out public parameters, such as image IDs, which providers mark as sensitive although they are not secret.
  const seen = [...finder.seen.values()].filter(
    (each) => !(omissions.get(each) === "service" && hasSensitive(each.schema)),
  );
  const counted = (reason: PassedOver["reason"]): readonly PassedOver[] =>
    Array.from(
      Map.groupBy(having(reason).toSorted(byTypeAndName), ({ type }) => type),
      ([type, { length: count }]) => {
        const mayBeMore = reason === "content" && seen.filter((each) => each.type === type).length === mostCounted;
        return { type, reason, count, ...(mayBeMore && { more: true }) };
      },
    );
  return {
    objects: objects.toSorted(byTypeAndName),
    unwanted: [...having("excluded", "service"), ...owned.map(([each]) => each)],
    seen,
    managed: having("managed").length,
    skipped: finder.skipped,
    passedOver: [...counted("content"), ...counted("service")],
    owned: Array.from(
      Map.groupBy(owned.map(([, owner]) => owner).sort(), (owner) => owner),
      ([owner, { length: count }]) => ({ owner, count }),
    ),
    unlisted: runner.unlisted(searches),
    failedTypes: runner.failedTypes,
  };
}

class Finder {
  /** All objects found so far, by `foundObjectKey`. If one is found twice, the first is kept. */
  readonly seen = new Map<string, FoundObject>();
  readonly skipped: SkippedObject[] = [];
  /** The programs that own objects, except where the user has named the object's ID or its owner. */
  readonly owners = new Map<FoundObject, string>();
  readonly #input: FindInput;
  readonly #ownersOf: (provider: ConfiguredProvider) => Owners;
  readonly #servicesOf: (provider: ConfiguredProvider) => ServiceObjects;
  readonly #sourcesOf = memoize((provider: ConfiguredProvider) => new ImportSources(provider, this.#input.session));
  /**
   * Reads the objects named by `-exclude TYPE=ID`. They must be imported to be recognized, because an import ID need
   * not be one of their attributes.
   */
  readonly #excludedOf = memoize((search: Search) => {
    const { session, exclusions, providerOf } = this.#input;
    const read = (id: string) => readObject(providerOf(search), search.type, { id }, session.project.dialect);
    return Promise.all(exclusions.idsOf(search.type).map(async (id) => ({ id, read: await read(id) })));
  });

  constructor(input: FindInput, diags: DiagnosticSink) {
    const { dialect } = input.session.project;
    this.#input = input;
    this.#ownersOf = memoize((provider) => new Owners(provider, dialect, diags));
    this.#servicesOf = memoize((provider) => new ServiceObjects(provider, dialect));
  }

  /** Record the objects, and return those that are new and pass the `-name` and `-tag` filters. */
  async add(partials: readonly PartialObject[]): Promise<readonly FoundObject[]> {
    const { session, request } = this.#input;
    const objects = (await session.each(undefined, partials, (each) => this.#readValueIfNeeded(each))).flat();
    const added = objects.filter(
      (each) => !this.seen.has(foundObjectKey(each)) && this.seen.set(foundObjectKey(each), each),
    );
    return added.filter(
      ({ search, name, data }) =>
        search.source !== undefined || (hasName(name, data, request) && hasTags(data, request)),
    );
  }

  /** Why the object gets no block. Undefined if it is to be adopted. */
  async reasonToOmit(object: FoundObject): Promise<Omission | undefined> {
    const { type, search, provider, data } = object;
    const isExcluded = this.#input.exclusions.hasObject(object, await this.#excludedImportIds(object));
    const properType = await this.#servicesOf(provider).properTypeOf(type, data);
    if (properType !== undefined && search.source === undefined && this.#isListedOrExcluded(properType))
      return "otherType";
    const manager = this.#input.managed.find(object);
    if (manager !== undefined) {
      if (search.source !== undefined) this.skip(object, `it is ${formatManaged(manager)} already`);
      return "managed";
    }
    if (isExcluded) return "excluded";
    const covering = this.#input.managed.covering(object);
    if (covering !== undefined) {
      this.skip(object, coveredReason(covering));
      return "otherType";
    }
    if (properType !== undefined) {
      this.skip(object, `it belongs to the type ${properType}, so adopt that type`);
      return "otherType";
    }
    if (isLeftOutAsContent(search)) return "content";
    return search.isMatched && (await this.#servicesOf(provider).has(type, data)) ? "service" : undefined;
  }

  #isListedOrExcluded(type: string): boolean {
    const { searches, exclusions } = this.#input;
    return exclusions.hasType(type) || searches.some((search) => search.type === type && search.source === undefined);
  }

  /** Record the owners of `objects`, and drop the owned ones that only a pattern matches. */
  async withoutOwned(objects: readonly FoundObject[], parents: Iterable<FoundObject>): Promise<readonly FoundObject[]> {
    const { session, request } = this.#input;
    for (const each of parents) this.#ownersOf(each.provider).remember(each);
    await session.each(undefined, objects, async (each) => {
      const owner = each.search.source ? undefined : await this.#ownersOf(each.provider).of(each.type, each.data);
      if (owner !== undefined && !request.takeFrom?.includes(owner)) this.owners.set(each, owner);
    });
    return objects.filter((each) => !(each.search.isMatched && this.owners.has(each)));
  }

  /** Read the objects as their `import` blocks will. That may reveal an owner's tags, which some lists leave out. */
  async readForImport(objects: readonly FoundObject[]): Promise<readonly FoundObject[]> {
    const read = (await this.#input.session.each("read", objects, (each) => this.#resolveImportSource(each))).flat();
    return this.withoutOwned(read, read);
  }

  async #resolveImportSource(object: FoundObject): Promise<readonly FoundObject[]> {
    const { type, provider, identity, value } = object;
    if (object.read !== undefined || identity === undefined) return [object];
    const read = await this.#sourcesOf(provider).find(type, identity, value);
    return read.kind === "read" ? [{ ...toFoundObject(object, read.value), read }] : this.skip(object, read.reason);
  }

  skip({ type, name }: PartialObject, reason: string): readonly never[] {
    this.skipped.push({ type, name, reason });
    return [];
  }

  async #readValueIfNeeded(partial: PartialObject): Promise<readonly FoundObject[]> {
    const { session, request, managed, exclusions } = this.#input;
    const { type, provider, identity, value, name } = partial;
    const listed = value && toFoundObject(partial, value);
    if (identity === undefined || (listed && !this.#needsTags(listed))) return listed ? [listed] : [];
    const read = await readObject(provider, type, { identity }, session.project.dialect);
    if (read.kind === "read") return [toFoundObject(partial, read.value)];
    if (exclusions.hasObject(listed ?? toFoundObject(partial, identity), [])) return [];
    if (listed) return this.skip(partial, `its tags cannot be read: ${read.reason}`);
    return managed.find(partial) === undefined && hasName(name, {}, request) ? this.skip(partial, read.reason) : [];
  }

  /** Some lists leave out the tags, so an object that shows none is read before a tag can rule it out. */
  #needsTags(object: FoundObject): boolean {
    const { request, managed } = this.#input;
    const { read, schema, name, data, search } = object;
    if (!request.tags?.length || read !== undefined || !canHaveTags(schema) || tagsOf(data).size > 0) return false;
    return !isLeftOutAsContent(search) && hasName(name, data, request) && managed.find(object) === undefined;
  }

  async #excludedImportIds(object: FoundObject): Promise<readonly string[]> {
    return (await this.#excludedOf(object.search)).flatMap(({ id, read }) => {
      const other = read.kind === "read" && { ...toFoundObject(object, read.value), identity: read.identity, name: id };
      return other && foundObjectKey(other) === foundObjectKey(object) ? id : [];
    });
  }
}
