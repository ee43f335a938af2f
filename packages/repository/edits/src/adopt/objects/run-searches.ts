import { abridge, type Diagnostic, type DiagnosticSink, memoize } from "@landform/diagnostics";
import { type ConfiguredProvider, formatIdentity } from "@landform/engine";
import { hasSensitive } from "@landform/schema";
import type { UnlistedType } from "../adoption.js";
import type { AdoptSession } from "../session.js";
import { resourceTypeFacts } from "../type-facts.js";
import { type PartialObject, toFoundObject } from "./found-object.js";
import { TypeLists } from "./list-all.js";
import { requiredListArguments } from "./list-objects.js";
import { firstError, readObject } from "./read-object.js";
import type { Search } from "./searches.js";
import { importIdsAtKnownPaths, type NamingObject, readIdsFromDataSource } from "./unlistable.js";
import { textValuesAtPath } from "./value-paths.js";

/** Counting the objects of a content type stops at this number, because a bucket may have millions of files. */
export const mostCounted = 1000;

/** Asks the providers for the objects of some searches, and records which searches did not work. */
export class SearchRunner {
  readonly #listsOf = memoize((provider: ConfiguredProvider) => new TypeLists(provider, this.#session.root.signal));
  /** The objects that exist but cannot be read, with the reasons. */
  readonly unread = new Map<PartialObject, string>();
  readonly #session: AdoptSession;
  readonly #providerOf: (search: Search) => ConfiguredProvider;
  readonly #diags: DiagnosticSink;
  readonly #unlistable = new Set<Search>();
  readonly #failures = new Map<Search, string>();
  #hasWorked = false;

  constructor(session: AdoptSession, providerOf: (search: Search) => ConfiguredProvider, diags: DiagnosticSink) {
    this.#session = session;
    this.#providerOf = providerOf;
    this.#diags = diags;
  }

  async run(searches: readonly Search[]): Promise<readonly PartialObject[]> {
    const isPossible = (search: Search): boolean => search.source !== undefined || this.#canList(search);
    for (const search of searches) if (!isPossible(search)) this.#unlistable.add(search);
    const partials = (await this.#session.each("list", searches.filter(isPossible), (each) => this.#run(each))).flat();
    // Fall back to data sources only if the provider can list some types. Otherwise the few types found would look like
    // the whole account.
    const canSearch = (search: Search): boolean => this.#providerOf(search).schemas.listResourceTypes.size > 0;
    for (const search of [...this.#unlistable].filter(canSearch)) {
      const { listedIn } = resourceTypeFacts(search.type);
      if (listedIn === undefined || listedIn.isPerObject) continue;
      const ids = await readIdsFromDataSource(this.#providerOf(search), listedIn);
      if (ids === undefined) continue;
      this.#unlistable.delete(search);
      this.#hasWorked = true;
      partials.push(...(await this.#readEach(search, ids)));
    }
    return partials;
  }

  /** Find objects of unlistable types through the IDs that `objects` mention. */
  async namedIn(objects: readonly NamingObject[]): Promise<readonly PartialObject[]> {
    const partials: PartialObject[] = [];
    for (const search of this.#unlistable) {
      const ids = [
        ...importIdsAtKnownPaths(objects, search.type),
        ...(await this.#idsListedPerObject(search, objects)),
      ];
      partials.push(...(await this.#readEach(search, ids)));
    }
    return partials;
  }

  async #idsListedPerObject(search: Search, objects: readonly NamingObject[]): Promise<readonly string[]> {
    const { listedIn } = resourceTypeFacts(search.type);
    if (!listedIn?.isPerObject) return [];
    const parentIds = objects.flatMap(({ type, data }) =>
      type === listedIn.source ? textValuesAtPath(data, "id") : [],
    );
    const lists = await this.#session.each(undefined, parentIds, (id) =>
      readIdsFromDataSource(this.#providerOf(search), listedIn, id),
    );
    return lists.flatMap((ids) => ids ?? []);
  }

  /** The types that cannot be listed, unless the user has named objects of them. */
  unlisted(searches: readonly Search[]): readonly UnlistedType[] {
    const named = new Set(searches.flatMap(({ source, type }) => (source ? type : [])));
    const open = new Map([...this.#unlistable].flatMap((each) => (named.has(each.type) ? [] : [[each.type, each]])));
    return Array.from(open, ([type, each]) => ({
      type,
      needs: requiredListArguments(this.#providerOf(each), type) ?? [],
    }));
  }

  /** The types whose lists are missing or incomplete. */
  get failedTypes(): readonly string[] {
    return [...new Set(Array.from(this.#failures.keys(), ({ type }) => type))].sort();
  }

  /**
   * The diagnostic for the lists that failed. A pattern may match services that the credentials do not cover, so that
   * is only a warning if another search worked.
   */
  problems(): readonly Diagnostic[] {
    const lines = Array.from(this.#failures, ([{ type }, problem]) => `  ${type}: ${problem}`).sort();
    if (lines.length === 0)
      return this.#hasWorked || this.#unlistable.size === 0 ? [] : [nothingListedError(this.#unlistable)];
    const isTolerable = this.#hasWorked && [...this.#failures.keys()].every(({ isMatched }) => isMatched);
    const advice = "Check the credentials and their permissions, or exclude these types.";
    const detail = `These lists are missing or incomplete. ${advice}\n\n${abridge(lines, 5).join("\n")}`;
    return [{ severity: isTolerable ? "warning" : "error", summary: "Failed to list objects", detail }];
  }

  #canList(search: Search): boolean {
    return this.#listsOf(this.#providerOf(search)).canList(search.type);
  }

  /** The type, provider and schema that all objects of a search share. Undefined if the provider lacks the type. */
  #commonFieldsOf(search: Search): Pick<PartialObject, "type" | "search" | "provider" | "schema"> | undefined {
    const provider = this.#providerOf(search);
    const schema = provider.schemas.resourceTypes.get(search.type)?.block;
    return schema && { type: search.type, search, provider, schema };
  }

  async #run(search: Search): Promise<readonly PartialObject[]> {
    const { type, source, block } = search;
    const commonFields = this.#commonFieldsOf(search);
    const fail = (summary: string, detail: string): readonly never[] => {
      this.#diags.add({ severity: "error", summary, detail, ...(block && { subject: block.range }) });
      return [];
    };
    if (commonFields === undefined)
      return fail("Invalid resource type", `The provider has no type "${type}". Correct the address of this block.`);
    if (source === undefined) return this.#list(commonFields);
    this.#hasWorked = true;
    const name = "id" in source ? source.id : formatIdentity(source.identity);
    const read = await readObject(commonFields.provider, type, source, this.#session.project.dialect);
    if (read.kind === "read") return [{ ...commonFields, name, identity: read.identity, value: read.value, read }];
    if (read.hasCrashed) {
      this.unread.set({ ...commonFields, name, identity: undefined }, read.reason);
      return [];
    }
    const subject = block ? `The ${type} of this block` : `${type}=${name}`;
    return fail("Cannot read the object", `${subject} cannot be imported: ${read.reason}.`);
  }

  async #list(
    commonFields: Pick<PartialObject, "type" | "search" | "provider" | "schema">,
  ): Promise<readonly PartialObject[]> {
    const { type, search, provider, schema } = commonFields;
    // Only count objects that are skipped as content. Stored secrets are still read, so that copies of them can be
    // recognized.
    const onlyCounts = isLeftOutAsContent(search) && !hasSensitive(schema);
    const lists = this.#listsOf(provider);
    const { value: listed, diagnostics } = await (onlyCounts ? lists.identities(type, mostCounted) : lists.list(type));
    const problem = firstError(diagnostics);
    if (problem !== undefined) this.#failures.set(search, problem);
    if (problem === undefined || listed.length > 0) this.#hasWorked = true;
    for (const { severity, summary, detail } of diagnostics)
      if (severity === "warning") this.#diags.add({ severity, summary, detail });
    return listed.map(({ displayName, ...each }) => {
      const partial = { ...each, ...commonFields, name: displayName || formatIdentity(each.identity) };
      return onlyCounts ? toFoundObject(partial, each.identity) : partial;
    });
  }

  /**
   * Read the objects with these IDs. A missing one is no error: a bucket's ID names its website configuration only if
   * it has one.
   */
  async #readEach(search: Search, ids: readonly string[]): Promise<readonly PartialObject[]> {
    const commonFields = ids.length === 0 ? undefined : this.#commonFieldsOf(search);
    if (commonFields === undefined) return [];
    const partials = await this.#session.each(undefined, ids, async (id) => {
      const read = await readObject(commonFields.provider, search.type, { id }, this.#session.project.dialect);
      if (read.kind === "read")
        return [{ ...commonFields, name: id, identity: read.identity, value: read.value, read }];
      if (read.kind === "failed") this.unread.set({ ...commonFields, name: id, identity: undefined }, read.reason);
      return [];
    });
    return partials.flat();
  }
}

export function isLeftOutAsContent({ type, isMatched }: Search): boolean {
  return isMatched === true && resourceTypeFacts(type).isContent === true;
}

function nothingListedError(searches: ReadonlySet<Search>): Diagnostic {
  const types = [...new Set(Array.from(searches, ({ type }) => type))];
  const subject = types.length === 1 ? types.join() : "any of these types";
  const detail = `The provider cannot list ${subject}, so nothing was searched. Name each object as TYPE=ID, or write an import block without a resource for it. A newer release of the provider may list more: "aws" does from release 6 on.`;
  return { severity: "error", summary: "The types cannot be listed", detail };
}
