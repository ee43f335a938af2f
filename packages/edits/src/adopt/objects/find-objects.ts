import { formatAbsProviderConfig } from "@landform/addrs";
import type { Value } from "@landform/cty";
import { type Diagnostic, type DiagnosticSink, memoize } from "@landform/diagnostics";
import { type ConfiguredProvider, formatIdentity } from "@landform/engine";
import type { BlockSchema } from "@landform/schema";
import { matchesName } from "@landform/system";
import { type Data, dataOf, identifierNames, textAt } from "../../plain/data.js";
import type { AdoptRequest, SkippedObject, UnlistedType } from "../adoption.js";
import type { AdoptSession } from "../session.js";
import { ImportSources } from "./import-block.js";
import { TypeLists } from "./list-all.js";
import { requiredListArguments } from "./list-objects.js";
import { formatManaged, type ManagedObjects } from "./managed-objects.js";
import { canHaveTags, givenNamesOf, tagsOf } from "./object-names.js";
import { firstError, type ReadObject, readObject } from "./read-object.js";
import type { Search } from "./searches.js";

/** An object that exists. Its values have no marks, and may hold secrets. */
export interface FoundObject {
  readonly type: string;
  readonly search: Search;
  readonly provider: ConfiguredProvider;
  readonly schema: BlockSchema;
  readonly name: string;
  readonly identity: Value | undefined;
  readonly value: Value;
  readonly data: Data;
  /** Set once it has been read through what an `import` block can say. */
  readonly read?: ReadObject;
}

export interface FoundObjects {
  /** Those that no state manages and that the filters keep. With `write`, all have been `read`. */
  readonly objects: readonly FoundObject[];
  /** All that the providers have returned. */
  readonly seen: readonly FoundObject[];
  readonly managed: number;
  readonly skipped: readonly SkippedObject[];
  readonly unlisted: readonly UnlistedType[];
}

export interface FindInput {
  readonly session: AdoptSession;
  readonly request: AdoptRequest;
  readonly searches: readonly Search[];
  /** For each search. */
  readonly providerOf: (search: Search) => ConfiguredProvider;
  readonly managed: ManagedObjects;
}

/** What a list gives: the value may be missing. */
type Sighting = Omit<FoundObject, "value" | "data"> & { readonly value?: Value };

/** Run the searches, and keep each unmanaged object once. */
export async function findObjects(input: FindInput, diags: DiagnosticSink): Promise<FoundObjects> {
  const { session, request, searches, providerOf, managed } = input;
  const { dialect } = session.project;
  const listsOf = memoize((provider: ConfiguredProvider) => new TypeLists(provider, session.root.signal));
  const sourcesOf = memoize((provider: ConfiguredProvider) => new ImportSources(provider, session));
  const isPossible = (search: Search): boolean =>
    search.source !== undefined || listsOf(providerOf(search)).canList(search.type);
  const sightings = await session.each("list", searches.filter(isPossible), (search) =>
    runSearch(search, providerOf(search), listsOf(providerOf(search)), session, diags),
  );
  const skipped: SkippedObject[] = [];
  const skip = ({ type, name }: Sighting, reason: string): readonly never[] => {
    skipped.push({ type, name, reason });
    return [];
  };
  const withValue = async (each: Sighting): Promise<readonly FoundObject[]> => {
    const { type, provider, identity, value } = each;
    const listed = value && { ...each, value, data: dataOf(value) };
    if (identity === undefined || (listed && !needsTags(listed, input))) return listed ? [listed] : [];
    const read = await readObject(provider, type, { identity }, dialect);
    if (read.kind === "read") return [{ ...each, value: read.value, data: dataOf(read.value) }];
    if (listed) return skip(each, `its tags cannot be read: ${read.reason}`);
    return managed.find(each) === undefined && hasName(each.name, {}, request) ? skip(each, read.reason) : [];
  };
  const seen = distinct((await session.each(undefined, sightings.flat(), withValue)).flat());
  const wanted = seen.filter(
    ({ search, name, data }) => search.source !== undefined || (hasName(name, data, request) && hasTags(data, request)),
  );
  const unmanaged = wanted.filter((each) => {
    const manager = managed.find(each);
    if (manager !== undefined && each.search.source !== undefined)
      skip(each, `it is ${formatManaged(manager)} already`);
    return manager === undefined;
  });
  const withSource = async (each: FoundObject): Promise<readonly FoundObject[]> => {
    if (each.read !== undefined || each.identity === undefined) return [each];
    const read = await sourcesOf(each.provider).find(each.type, each.identity, each.value);
    return read.kind === "read"
      ? [{ ...each, read, value: read.value, data: dataOf(read.value) }]
      : skip(each, read.reason);
  };
  const objects = request.write ? (await session.each("read", unmanaged, withSource)).flat() : unmanaged;
  const hasNamedObjects = (type: string): boolean => searches.some((each) => each.source && each.type === type);
  const unlisted = new Map(
    searches
      .filter((search) => !isPossible(search) && !hasNamedObjects(search.type))
      .map((search) => [search.type, requiredListArguments(providerOf(search), search.type) ?? []]),
  );
  return {
    objects: objects.toSorted(byTypeAndName),
    seen,
    managed: wanted.length - unmanaged.length,
    skipped,
    unlisted: Array.from(unlisted, ([type, needs]) => ({ type, needs })),
  };
}

export function byTypeAndName(a: Pick<FoundObject, "type" | "name">, b: Pick<FoundObject, "type" | "name">): number {
  const [first, second] = a.type === b.type ? [a.name, b.name] : [a.type, b.type];
  return first === second ? 0 : first < second ? -1 : 1;
}

async function runSearch(
  search: Search,
  provider: ConfiguredProvider,
  lists: TypeLists,
  { project }: AdoptSession,
  diags: DiagnosticSink,
): Promise<readonly Sighting[]> {
  const { type, source, block } = search;
  const schema = provider.schemas.resourceTypes.get(type)?.block;
  if (schema === undefined) {
    const detail = `The provider has no type "${type}". Correct the address of this block.`;
    diags.add({ severity: "error", summary: "Invalid resource type", detail, ...(block && { subject: block.range }) });
    return [];
  }
  if (source === undefined) {
    const { value: listed, diagnostics } = await lists.list(type);
    const problem = firstError(diagnostics);
    if (problem !== undefined) diags.add(listingFailed(search, problem));
    for (const { severity, summary, detail } of diagnostics)
      if (severity === "warning") diags.add({ severity, summary, detail });
    return listed.map(({ displayName, ...each }) => ({
      ...each,
      search,
      provider,
      schema,
      name: displayName || formatIdentity(each.identity),
    }));
  }
  const name = "id" in source ? source.id : formatIdentity(source.identity);
  const read = await readObject(provider, type, source, project.dialect);
  if (read.kind === "read")
    return [{ type, search, provider, schema, name, identity: read.identity, value: read.value, read }];
  const detail = `${block ? `The ${type} of this block` : `${type}=${name}`} cannot be imported: ${read.reason}.`;
  diags.add({ severity: "error", summary: "Cannot read the object", detail, ...(block && { subject: block.range }) });
  return [];
}

/** A pattern may match services that the credentials do not reach, which is no reason to stop. */
function listingFailed({ type, isMatched }: Search, problem: string): Diagnostic {
  const detail = `The list of ${type} is missing or incomplete. ${problem}`;
  return { severity: isMatched ? "warning" : "error", summary: "Failed to list objects", detail };
}

/** An object may be both named and listed, or be listed by two configurations of a provider. The first sighting counts. */
function distinct(objects: readonly FoundObject[]): readonly FoundObject[] {
  const known = new Set<string>();
  return objects.filter(({ type, identity, data, search, name }) => {
    const identifiers = identifierNames.map((each) => textAt(data, each));
    const key = JSON.stringify(
      identity
        ? [type, dataOf(identity)]
        : [type, formatAbsProviderConfig(search.provider), identifiers.join("") || name],
    );
    return !known.has(key) && known.add(key);
  });
}

function hasName(displayName: string, data: Data, { names = [] }: AdoptRequest): boolean {
  const own = [displayName, ...givenNamesOf(data), ...identifierNames.flatMap((name) => textAt(data, name) ?? [])];
  return names.length === 0 || names.some((pattern) => own.some((name) => matchesName(name, pattern)));
}

/** Some lists leave out the tags, so an object that shows none is read before a tag can rule it out. */
function needsTags(object: FoundObject, { request, managed }: FindInput): boolean {
  const { read, schema, name, data } = object;
  if (!request.tags?.length || read !== undefined || !canHaveTags(schema) || tagsOf(data).size > 0) return false;
  return hasName(name, data, request) && managed.find(object) === undefined;
}

function hasTags(data: Data, { tags = [] }: AdoptRequest): boolean {
  const own = tags.length === 0 ? undefined : tagsOf(data);
  return tags.every((tag) => {
    const [key = "", pattern = "*"] = tag.split(/=(.*)/s);
    const text = own?.get(key);
    return text !== undefined && matchesName(text, pattern);
  });
}
