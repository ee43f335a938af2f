import { asMap, objectValue, stringValue, type Value } from "@landform/cty";
import type { ConfiguredProvider } from "@landform/engine";
import { formatSource, formatValue } from "@landform/hcl";
import { type Data, identifierNames, normalizedIdentityPart, textAt, toPlainObject } from "../../plain/data.js";
import type { AdoptSession } from "../session.js";
import { resourceTypeFacts } from "../type-facts.js";
import { type ImportSource, type ReadObject, readObject, type Unread } from "./read-object.js";
import { nameInArn } from "./value-paths.js";

/** `to` is the address of an instance. `provider` is needed only for a resource that has that argument. */
export function importBlock(to: string, source: ImportSource, provider?: string): string {
  const naming =
    "id" in source
      ? `id = ${formatValue(stringValue(source.id))}`
      : `identity = ${formatValue(objectValue(new Map([...asMap(source.identity)].filter(([, part]) => part.kind !== "null"))))}`;
  return formatSource(`import {\n${provider ? `provider = ${provider}\n` : ""}to = ${to}\n${naming}\n}\n`);
}

/** How an import ID is built: the values of these attributes, joined by the separator. */
interface IdFormat {
  readonly names: readonly string[];
  readonly separator: string;
}

const separators = ["/", ",", ":", "_", "|"];

/**
 * Limits on guessing import IDs. `attempts` is the most imports for one object. Once `failures` imports for a type were
 * in vain, its other objects try only the formats that have worked. `preferred` applies if the `import` block could use
 * an identity instead.
 */
const limits = {
  needed: { attempts: 250, failures: 1000 },
  preferred: { attempts: 50, failures: 1 },
};

/** An ID that crashes the provider counts as this many imports, since a restart is slow. */
const costOfCrash = 50;

/**
 * Finds the import ID of an object that is known by its identity. An ID is preferred, because every release of
 * Terraform and OpenTofu accepts it. No schema says what an ID consists of, so IDs are guessed, and one counts only if
 * importing it gives the same identity.
 */
export class ImportSources {
  readonly #provider: ConfiguredProvider;
  readonly #session: AdoptSession;
  /**
   * The ID formats that have worked, by type. Searches of one type run in turn, so that each can use what the last one
   * has found.
   */
  readonly #learned = new Map<string, { formats: IdFormat[]; failures: number; search: Promise<unknown> }>();

  constructor(provider: ConfiguredProvider, session: AdoptSession) {
    this.#provider = provider;
    this.#session = session;
  }

  /** Read the object by an ID or identity that `importBlock` can write. Passing its `value` saves one read. */
  async find(type: string, identity: Value, value?: Value): Promise<ReadObject | Unread> {
    const { dialect } = this.#session.project;
    const allowsIdentities = await this.#session.allowsIdentities();
    const most = allowsIdentities ? limits.preferred : limits.needed;
    const byIdentity = () => readObject(this.#provider, type, { identity }, dialect);
    const first = value === undefined ? await byIdentity() : undefined;
    if (first !== undefined && first.kind !== "read") return first;
    const parts = this.#attributesUsableInId(type, identity, first?.value ?? value);
    const knownId = resourceTypeFacts(type).idPath?.map((name) => nameInArn(textAt(parts, name) ?? ""));
    if (knownId !== undefined) return readObject(this.#provider, type, { id: knownId.join("/") }, dialect);
    const tried = new Set<string>();
    let spent = 0;
    const attempt = async (formats: Iterable<IdFormat>): Promise<readonly [ReadObject, IdFormat] | undefined> => {
      for (const format of formats) {
        const texts = format.names.map((name) => textAt(parts, name));
        const id = texts.join(format.separator);
        if (texts.includes(undefined) || tried.has(id) || spent >= most.attempts) continue;
        tried.add(id);
        const read = await readObject(this.#provider, type, { id }, dialect);
        spent += read.kind === "failed" && read.hasCrashed ? costOfCrash : 1;
        if (read.kind === "read" && isSameObject(read, identity, parts)) return [read, format];
      }
      return undefined;
    };
    const learned = this.#learned.get(type) ?? { formats: [], failures: 0, search: Promise.resolve() };
    this.#learned.set(type, learned);
    const usual = await attempt([...learned.formats, { names: ["id"], separator: "" }]);
    if (usual !== undefined) return usual[0];
    // An object that cannot be read at all has no ID to find.
    const readable = first ?? (await byIdentity());
    if (readable.kind !== "read") return readable;
    const search = learned.search.then(async () => {
      const known = await attempt(learned.formats);
      if (known !== undefined || learned.failures >= most.failures) return known;
      const found = await attempt(this.#idFormatsToTry(type, parts));
      if (found === undefined) learned.failures += spent;
      else learned.formats.push(found[1]);
      return found;
    });
    learned.search = search;
    const [byId] = (await search) ?? [];
    if (byId !== undefined) return byId;
    if (allowsIdentities)
      return isSameObject(readable, identity, parts) ? readable : { kind: "failed", reason: anotherObject };
    const advice = `Name it as ${type}=ID, or require release 1.12 or later, which needs no ID`;
    return { kind: "failed", reason: `its import ID is not known. ${advice}` };
  }

  /** The attributes from which an ID may be built. Sensitive ones are left out. */
  #attributesUsableInId(type: string, identity: Value, value: Value | undefined): Data {
    const attributes = this.#provider.schemas.resourceTypes.get(type)?.block.attributes;
    const own = Object.entries(toPlainObject(value)).filter(([name]) => attributes?.get(name)?.sensitive !== true);
    return { ...Object.fromEntries(own), ...Object.fromEntries(nonEmptyIdentityParts(identity)) };
  }

  /**
   * The ID formats to try, the likeliest first: single identifiers, the identity's attributes in each order, and then
   * any two or three arguments.
   */
  *#idFormatsToTry(type: string, parts: Data): Iterable<IdFormat> {
    const { identities, resourceTypes } = this.#provider.schemas;
    const isSet = (name: string): boolean => textAt(parts, name) !== undefined;
    const identity = [...(identities.get(type)?.attributes ?? [])].filter(([name]) => isSet(name));
    const attributes = resourceTypes.get(type)?.block.attributes ?? new Map();
    const required = identity.flatMap(([name, { requiredForImport }]) => (requiredForImport ? name : []));
    // Whether the user chose an attribute's value. Computed ones, such as a region, are seldom part of an ID.
    const isChosen = (name: string): boolean => attributes.has(name) && !attributes.get(name)?.computed && isSet(name);
    const chosen = [...new Set([...required, ...identity.map(([name]) => name).filter(isChosen)])];
    const others = [...new Set([...required, ...[...attributes.keys()].filter(isChosen)])];
    for (const name of [...identifierNames, ...required, "name"]) yield { names: [name], separator: "" };
    const shapes = [
      [chosen, chosen.length],
      [required, required.length],
      [others, 2],
      [others, 3],
    ] as const;
    for (const [pool, length] of shapes.filter(([, each]) => each <= 5))
      for (const names of permutations(pool, length)) for (const separator of separators) yield { names, separator };
  }
}

const anotherObject = "importing its identity gives another object";

function* permutations(pool: readonly string[], length: number): Iterable<readonly string[]> {
  if (length === 0) return yield [];
  for (const first of pool) {
    const others = pool.filter((name) => name !== first);
    for (const rest of permutations(others, length - 1)) yield [first, ...rest];
  }
}

function nonEmptyIdentityParts(identity: Value): readonly (readonly [string, unknown])[] {
  return Object.entries(toPlainObject(identity)).filter(([, part]) => part !== null && part !== "");
}

function isSameObject(read: ReadObject, identity: Value, parts: Data): boolean {
  const found = read.identity && toPlainObject(read.identity);
  const wanted = toPlainObject(identity);
  if (found !== undefined)
    return Object.keys(wanted).every(
      (name) => normalizedIdentityPart(found, name) === normalizedIdentityPart(wanted, name),
    );
  const data = toPlainObject(read.value);
  const names = [...identifierNames, ...Object.keys(toPlainObject(identity))].filter((name) => textAt(data, name));
  return names.length > 0 && names.every((name) => textAt(data, name) === textAt(parts, name));
}
