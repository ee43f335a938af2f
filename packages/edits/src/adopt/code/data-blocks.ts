import { asMap, objectValue, stringValue, type Value } from "@landform/cty";
import { formatSource, formatValue } from "@landform/hcl";
import { hasSensitive } from "@landform/schema";
import { matchesName } from "@landform/system";
import { dataOf, identifierNames, plain, textAt } from "../../plain/data.js";
import type { FoundObject } from "../objects/found-object.js";
import { givenNamesOf, tagsOf } from "../objects/object-names.js";
import { readDataSource } from "../objects/read-data-source.js";
import { nameIn } from "../objects/value-paths.js";
import type { Secrets } from "../secrets.js";
import { factsOf, typesWithId } from "../type-facts.js";
import { fitOf, looksAssigned, stemOf } from "./argument-names.js";
import { snakeCase, UniqueNames } from "./block-names.js";

/** A `data` block that has been read, and gives the ID that it stands for. */
export interface DataBlock {
  readonly text: string;
  readonly expression: string;
  /** The blocks that its arguments refer to. */
  readonly needs: readonly DataBlock[];
}

type Arguments = ReadonlyMap<string, Value>;

/** The object that has an ID, and one of the object's own arguments in which it stands. */
export interface Mention {
  readonly user: FoundObject;
  readonly argument: string;
  readonly id: string;
}

/** Finds `data` blocks for the objects that new code refers to, but that no block of this root manages. */
export class DataBlocks {
  readonly #blocks = new Map<string, DataBlock>();
  readonly #searched = new Set<string>();
  readonly #names: UniqueNames;
  readonly #secrets: Secrets;
  readonly #hasBlock: (id: string) => boolean;

  /** `taken` are the addresses of the module's data sources. `hasBlock` is true for the IDs of resources in this root. */
  constructor(taken: Iterable<string>, secrets: Secrets, hasBlock: (id: string) => boolean) {
    this.#names = new UniqueNames(taken);
    this.#secrets = secrets;
    this.#hasBlock = hasBlock;
  }

  get(user: FoundObject, id: string): DataBlock | undefined {
    return this.#blocks.get(keyOf(user, id));
  }

  /** Look for the block of a mention, unless its ID has one. */
  async add(mention: Mention): Promise<DataBlock | undefined> {
    const { user, id } = mention;
    if (!looksAssigned(id) || this.#hasBlock(id) || this.#secrets.isSecret(id)) return undefined;
    for (const type of this.get(user, id) ? [] : likelyTypes(mention)) {
      const search = `${type} ${keyOf(user, id)}`;
      if (this.#searched.has(search)) continue;
      this.#searched.add(search);
      const block = await this.#find(mention, type);
      if (block !== undefined) return this.#blocks.set(keyOf(user, id), block).get(keyOf(user, id));
    }
    return this.get(user, id);
  }

  /** The object is first read by its ID. The block then asks for it in the way that depends least on this account. */
  async #find(mention: Mention, type: string): Promise<DataBlock | undefined> {
    const { user, id } = mention;
    const read = async (given: Arguments) => {
      const result = await readDataSource(user.provider, type, given);
      const attribute = identifierNames.find((name) => textAt(dataOf(result), name) === id);
      return result && attribute !== undefined ? { result, attribute } : undefined;
    };
    for (const byId of queriesById(type, id)) {
      const object = await read(byId);
      if (object === undefined) continue;
      for (const query of [...portableQueries(type, object.result), byId]) {
        const proved = await read(query);
        const inner = proved && (await this.#innerBlocks(mention, query));
        if (proved && inner) return this.#block(user, type, query, proved, inner);
      }
    }
    return undefined;
  }

  /** The blocks for the IDs of further objects in a query, by argument. Undefined if the query must not be written. */
  async #innerBlocks({ user, id }: Mention, query: Arguments): Promise<ReadonlyMap<string, DataBlock> | undefined> {
    const blocks = new Map<string, DataBlock>();
    for (const [argument, value] of query) {
      const text = plain(value);
      if (this.#secrets.isSecret(JSON.stringify(text))) return undefined;
      if (typeof text !== "string" || text === id || !argument.endsWith("_id")) continue;
      const block = await this.add({ user, argument, id: text });
      if (block === undefined) return undefined;
      blocks.set(argument, block);
    }
    return blocks;
  }

  #block(
    { search: { providerArgument } }: FoundObject,
    type: string,
    query: Arguments,
    { result, attribute }: { readonly result: Value; readonly attribute: string },
    inner: ReadonlyMap<string, DataBlock>,
  ): DataBlock {
    const address = this.#names.take(`data.${type}.${this.#nameFor(type, query, result)}`);
    const lines = [
      ...(providerArgument === undefined ? [] : [`provider = ${providerArgument}\n`]),
      ...Array.from(query, ([name, value]) => `${name} = ${inner.get(name)?.expression ?? formatValue(value)}`),
    ];
    const text = formatSource(`data "${type}" "${address.split(".").at(-1)}" {\n${lines.join("\n")}\n}\n`);
    return { text, expression: `${address}.${attribute}`, needs: [...inner.values()] };
  }

  /** `default = true` gives `default`. */
  #nameFor(type: string, query: Arguments, result: Value): string {
    const asked = [...query].flatMap(([name, value]) => {
      const data = plain(value);
      if (data === true) return name.split("_", 1);
      return typeof data === "string" && !name.endsWith("_id") ? nameIn(data) : [];
    });
    const isById = query.has("id") || query.has("arn");
    const texts = [...(isById ? [] : [asked.join("_")]), ...givenNamesOf(dataOf(result))];
    const name =
      texts
        .filter((text) => !this.#secrets.isSecret(text))
        .map(snakeCase)
        .find(Boolean) ?? "existing";
    return /^\d/.test(name) ? `${type.split("_").at(-1)}_${name}` : name;
  }
}

function keyOf({ search }: FoundObject, id: string): string {
  return `${search.providerArgument ?? ""} ${id}`;
}

/**
 * Only the data source of a resource type stands for an object: others run programs or echo their arguments. One with a
 * sensitive attribute would put a secret into the state.
 */
function likelyTypes({ user, argument, id }: Mention): readonly string[] {
  const { dataSources, resourceTypes } = user.provider.schemas;
  const known = typesWithId(id).filter((type) => dataSources.has(type));
  const fit = (type: string): number => fitOf(stemOf(argument), user.type, type);
  const types =
    known.length > 0 ? known : [...dataSources.keys()].filter((type) => fit(type) > 0).sort((a, b) => fit(b) - fit(a));
  return types.filter((type) => {
    const schema = resourceTypes.has(type) ? dataSources.get(type)?.block : undefined;
    const isFixed = factsOf(type).fixedIds?.some((pattern) => matchesName(id, pattern));
    return schema !== undefined && !hasSensitive(schema) && !isFixed;
  });
}

function queriesById(type: string, id: string): readonly Arguments[] {
  const noun = type.split("_").at(-1);
  const names = id.startsWith("arn:") ? ["arn", `${noun}_id`] : ["id", `${noun}_id`];
  const queries = names.map((name) => new Map([[name, stringValue(id)]]));
  return [...queries, new Map([["name", stringValue(nameIn(id))]])];
}

function portableQueries(type: string, object: Value): readonly Arguments[] {
  const attributes = asMap(object);
  const data = dataOf(object);
  const byAttributes = [factsOf(type).foundBy ?? [], ["name"]]
    .filter((names) => names.length > 0 && names.every((name) => data[name]))
    .map((names) => new Map([...attributes].filter(([name]) => names.includes(name))));
  const tag = tagsOf(data).get("Name");
  return tag
    ? [...byAttributes, new Map([["tags", objectValue(new Map([["Name", stringValue(tag)]]))]])]
    : byAttributes;
}
