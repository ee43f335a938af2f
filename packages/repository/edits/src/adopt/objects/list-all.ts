import { stringValue, type Value } from "@landform/cty";
import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import type { ConfiguredProvider } from "@landform/engine";
import { textAt, toPlainObject } from "../../plain/data.js";
import { resourceTypeFacts } from "../type-facts.js";
import { type ListedObject, listObjects, requiredListArguments } from "./list-objects.js";
import { readIdsFromDataSource } from "./unlistable.js";

/** A type whose objects supply the arguments for listing another, and the attribute for each argument. */
interface Parent {
  readonly type: string;
  readonly attributes: ReadonlyMap<string, string>;
}

/**
 * Lists each type of one provider configuration at most once. Some types are listed only within a parent, such as the records
 * of a zone. The names of the arguments tell which type that is, and its objects are listed first.
 */
export class TypeLists {
  readonly #provider: ConfiguredProvider;
  readonly #signal: AbortSignal | undefined;
  readonly #scope: ReadonlyMap<string, Value>;
  readonly #lists = new Map<string, Promise<WithDiagnostics<readonly ListedObject[]>>>();

  /** `scope` has arguments, such as a region, for each list that takes them. */
  constructor(
    provider: ConfiguredProvider,
    signal: AbortSignal | undefined,
    scope: ReadonlyMap<string, Value> = new Map(),
  ) {
    this.#scope = scope;
    this.#provider = provider;
    this.#signal = signal;
  }

  canList(type: string): boolean {
    const needed = requiredListArguments(this.#provider, type);
    if (needed === undefined) return false;
    return needed.length === 0 || (resourceTypeFacts(type).listedWithin ?? this.#parentOf(type, [])) !== undefined;
  }

  /** All objects of a type, with their values if the provider sends them. After errors, the list is incomplete. */
  list(type: string): Promise<WithDiagnostics<readonly ListedObject[]>> {
    const list = this.#lists.get(type) ?? this.#list(type);
    this.#lists.set(type, list);
    return list;
  }

  /** The first `limit` objects, without their values. */
  identities(type: string, limit: number): Promise<WithDiagnostics<readonly ListedObject[]>> {
    return this.#list(type, limit);
  }

  async #list(type: string, limit?: number): Promise<WithDiagnostics<readonly ListedObject[]>> {
    const searches = await this.#argumentsOfSearches(type);
    const found: ListedObject[] = [];
    const diagnostics: Diagnostic[] = [...searches.diagnostics];
    for (const given of searches.value) {
      if (this.#signal?.aborted || found.length === limit) break;
      const listed = await this.#search(type, given, limit && limit - found.length);
      for (const each of listed.value) found.push(each);
      diagnostics.push(...listed.diagnostics);
    }
    return { value: found, diagnostics };
  }

  /** The arguments of one search for each parent, or of a single search if the type needs none. */
  async #argumentsOfSearches(type: string): Promise<WithDiagnostics<readonly ReadonlyMap<string, Value>[]>> {
    const { listedWithin } = resourceTypeFacts(type);
    if (listedWithin && requiredListArguments(this.#provider, type)?.includes(listedWithin.argument)) {
      const ids = await readIdsFromDataSource(this.#provider, listedWithin);
      if (ids) return { value: ids.map((id) => new Map([[listedWithin.argument, stringValue(id)]])), diagnostics: [] };
      const detail = `The data source ${listedWithin.source} cannot be read.`;
      return { value: [], diagnostics: [{ severity: "error", summary: "Type cannot be listed", detail }] };
    }
    const parent = this.#parentOf(type, []);
    if (parent === undefined) return { value: [new Map()], diagnostics: [] };
    const { value: parents, diagnostics } = await this.list(parent.type);
    const searches = new Map<string, ReadonlyMap<string, Value>>();
    for (const { identity, value } of parents) {
      const data = { ...toPlainObject(value), ...toPlainObject(identity) };
      const texts = Array.from(parent.attributes, ([name, attribute]) => [name, textAt(data, attribute)] as const);
      if (texts.every(([, text]) => text !== undefined))
        searches.set(texts.join(), new Map(texts.map(([name, text = ""]) => [name, stringValue(text)])));
    }
    return { value: [...searches.values()], diagnostics };
  }

  /**
   * List whole objects. One unreadable object can end such a list, so after an error only the identities are listed.
   */
  async #search(
    type: string,
    given: ReadonlyMap<string, Value>,
    limit: number | undefined,
  ): Promise<WithDiagnostics<readonly ListedObject[]>> {
    const accepted = this.#provider.schemas.listResourceTypes.get(type)?.block.attributes;
    const scope = [...this.#scope].filter(([name]) => accepted?.has(name));
    const options = { arguments: new Map([...scope, ...given]), signal: this.#signal };
    if (limit !== undefined) return listObjects(this.#provider, type, { ...options, limit });
    const whole = await listObjects(this.#provider, type, { ...options, includeObjects: true });
    if (!hasErrors(whole.diagnostics)) return whole;
    const identities = await listObjects(this.#provider, type, options);
    return identities.value.length < whole.value.length ? whole : identities;
  }

  /**
   * The type whose objects supply the arguments for listing `type`. `children` are the types already on the way, which
   * avoids a cycle.
   */
  #parentOf(type: string, children: readonly string[]): Parent | undefined {
    const { listResourceTypes, resourceTypes } = this.#provider.schemas;
    const needed = requiredListArguments(this.#provider, type) ?? [];
    const related = (needed.length === 0 ? [] : [...listResourceTypes.keys()])
      .filter((other) => other !== type && !children.includes(other))
      .map((other) => ({ other, closeness: parentTypeLikelihood(other, type, needed) }))
      .filter(({ closeness }) => closeness > 0)
      .sort((a, b) => b.closeness - a.closeness || a.other.length - b.other.length);
    for (const { other } of related) {
      const own = resourceTypes.get(other)?.block.attributes ?? new Map();
      const attributes = new Map(needed.map((name) => [name, parentAttributeForArgument(name, own)]));
      const isListable =
        requiredListArguments(this.#provider, other)?.length === 0 || this.#parentOf(other, [...children, type]);
      if (isListable && [...attributes.values()].every((name) => own.has(name))) return { type: other, attributes };
    }
    return undefined;
  }
}

const identifierSuffix = /_(id|arn|name)$/;

/**
 * A score for how likely `parent` supplies the arguments that listing `child` needs, or 0. It is highest if the parent
 * is named after an argument, as `aws_iam_role` is after `role_name`. Otherwise the child's name must start with the
 * parent's. A longer common prefix scores higher.
 */
function parentTypeLikelihood(parent: string, child: string, needed: readonly string[]): number {
  const parentWords = parent.split("_");
  const childWords = child.split("_");
  const shared = parentWords.findIndex((word, index) => word !== childWords[index]);
  const common = shared === -1 ? parentWords.length : shared;
  const named = needed.filter((name) => parent.endsWith(`_${name.replace(identifierSuffix, "")}`));
  if (named.length > 0) return 100 + common;
  return shared === -1 ? common : 0;
}

function parentAttributeForArgument(argument: string, attributes: ReadonlyMap<string, unknown>): string {
  return attributes.has(argument) ? argument : (identifierSuffix.exec(argument)?.[1] ?? "name");
}
