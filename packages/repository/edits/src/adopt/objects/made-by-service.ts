import { memoize } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { ConfiguredProvider } from "@landform/engine";
import { type Data, toPlainObject } from "../../plain/data.js";
import { type Condition, type DataList, type Owner, resourceTypeFacts } from "../type-facts.js";
import { readObject } from "./read-object.js";
import { readIdsFromDataSource } from "./unlistable.js";
import { matchesAtPaths, textValuesAtPath } from "./value-paths.js";

/** Recognizes the objects that a cloud service creates for itself, by the conditions in type-facts.ts. */
export class ServiceObjects {
  readonly #provider: ConfiguredProvider;
  readonly #dialect: Dialect;
  readonly #idsIn = memoize(async (list: DataList) => new Set(await readIdsFromDataSource(this.#provider, list)));

  constructor(provider: ConfiguredProvider, dialect: Dialect) {
    this.#provider = provider;
    this.#dialect = dialect;
  }

  has(type: string, data: Data): Promise<boolean> {
    return this.meetsAny(data, resourceTypeFacts(type).madeByService ?? []);
  }

  /** The type whose block describes an object from the list of `listedType`, if that is another type. */
  async properTypeOf(listedType: string, data: Data): Promise<string | undefined> {
    for (const [type, condition] of Object.entries(resourceTypeFacts(listedType).alsoLists ?? {}))
      if (await this.#meetsCondition(data, condition)) return type;
    return undefined;
  }

  async meetsAny(data: Data, conditions: readonly Condition[]): Promise<boolean> {
    for (const condition of conditions) if (await this.#meetsCondition(data, condition)) return true;
    return false;
  }

  async #meetsCondition(data: Data, { where, owner, among }: Condition): Promise<boolean> {
    if (!matchesAtPaths(data, where)) return false;
    if (among !== undefined && !(await this.#idsIn(among)).has(String(data.id))) return false;
    if (owner === undefined) return true;
    const [id] = textValuesAtPath(data, owner.id);
    const read = id === undefined ? undefined : await readObject(this.#provider, owner.type, { id }, this.#dialect);
    const ownerData = read?.kind === "read" ? toPlainObject(read.value) : undefined;
    return (
      ownerData !== undefined && sharesValueWithOwner(data, ownerData, owner) && this.#meetsCondition(ownerData, owner)
    );
  }
}

/** Whether both objects have the same value at the paths of `same`. The final dot of a DNS name is ignored. */
function sharesValueWithOwner(owned: Data, owner: Data, { same }: Owner): boolean {
  if (same === undefined) return true;
  const valuesAt = (data: Data, path: string) => textValuesAtPath(data, path).map((text) => text.replace(/\.$/, ""));
  return valuesAt(owned, same[0]).some((text) => valuesAt(owner, same[1]).includes(text));
}
