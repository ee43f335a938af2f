import { groupBy, memoize } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { ConfiguredProvider } from "@landform/engine";
import { matchesName } from "@landform/system";
import { type Data, dataOf } from "../../plain/data.js";
import { type Condition, factsOf, type Owner } from "../type-facts.js";
import type { TypeLists } from "./list-all.js";
import { readObject } from "./read-object.js";
import { textsAt } from "./value-paths.js";

/** Recognizes what a service makes for itself, by the conditions in the table of facts. */
export class ServiceObjects {
  readonly #provider: ConfiguredProvider;
  readonly #lists: TypeLists;
  readonly #dialect: Dialect;
  /** The listed objects of an owner's type, by the value that they share with what they own. */
  readonly #listedOwners = memoize(async ({ type, same }: Owner) => {
    const { value: listed } = await this.#lists.list(type);
    const owners = listed.map(({ value }) => dataOf(value));
    const entries = owners.flatMap((data) => textsAt(data, same?.[1] ?? "id").map((text) => ({ text, data })));
    return groupBy(entries, ({ text }) => text);
  });

  constructor(provider: ConfiguredProvider, lists: TypeLists, dialect: Dialect) {
    this.#provider = provider;
    this.#lists = lists;
    this.#dialect = dialect;
  }

  async has(type: string, data: Data): Promise<boolean> {
    for (const condition of factsOf(type).madeByService ?? []) if (await this.#meets(data, condition)) return true;
    return false;
  }

  async #meets(data: Data, { where = {}, owner }: Condition): Promise<boolean> {
    if (!Object.entries(where).every(([path, pattern]) => allMatch(textsAt(data, path), pattern))) return false;
    if (owner === undefined) return true;
    for (const each of await this.#ownersOf(data, owner))
      if (hasSameValue(data, each, owner) && (await this.#meets(each, owner))) return true;
    return false;
  }

  async #ownersOf(data: Data, owner: Owner): Promise<readonly Data[]> {
    const [text] = textsAt(data, owner.id ?? owner.same?.[0] ?? "id");
    if (text === undefined) return [];
    if (owner.id === undefined) return (await this.#listedOwners(owner)).get(text)?.map((each) => each.data) ?? [];
    const read = await readObject(this.#provider, owner.type, { id: text }, this.#dialect);
    return read.kind === "read" ? [dataOf(read.value)] : [];
  }
}

function allMatch(texts: readonly string[], pattern: string): boolean {
  return pattern === "" ? texts.length === 0 : texts.length > 0 && texts.every((text) => matchesName(text, pattern));
}

/** A DNS name is the same with a final dot. */
function hasSameValue(owned: Data, owner: Data, { same }: Owner): boolean {
  if (same === undefined) return true;
  const valuesAt = (data: Data, path: string) => textsAt(data, path).map((text) => text.replace(/\.$/, ""));
  return valuesAt(owned, same[0]).some((text) => valuesAt(owner, same[1]).includes(text));
}
