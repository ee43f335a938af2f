import {
  type AbsProviderConfig,
  type AbsResourceInstance,
  formatAbsProviderConfig,
  formatConfigResource,
} from "@landform/addrs";
import type { Value } from "@landform/cty";
import { addToGroup, memoize } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ResourceState } from "@landform/state";
import type { StageBase } from "../../operation.js";
import { resourceSchema, type SchemaSource } from "../../providers/schemas.js";
import { typeOf } from "../common/changed-blocks.js";
import { type Data, dataOfValue, type Fields, fieldsOfValue, parseObject } from "../common/fields.js";
import { agreeOn } from "../shared-objects/agreement.js";
import { compareObjects } from "../shared-objects/compare-objects.js";
import { globalIdNames, type Proof, proofOfData } from "../shared-objects/proof.js";
import { requiredArgumentsOf } from "../shared-objects/provider-facts.js";
import { importedIds, soleNameIn } from "./import-blocks.js";
import { type Naming, namingOf, placeOf } from "./naming.js";
import { reachesObject, settingsIn } from "./provider-place.js";

export interface BaseObject extends Proof {
  readonly address: AbsResourceInstance;
  readonly naming: Naming | undefined;
  /**
   * The attributes that say where the object is, such as its region or its parent. An object with the same ID is a
   * different object if it differs in one of them.
   */
  readonly place: readonly string[];
  readonly providerSettings: () => Data | undefined;
}

const settingsData = memoize(dataOfValue);

/**
 * The objects of a base environment, such as `dev`, indexed by ID and by name. A stage that copies that environment,
 * such as `pr-12`, must not take over, change or destroy them.
 */
export class BaseObjects {
  readonly #byKey = new Map<string, BaseObject[]>();
  readonly #nameArguments = new Set<string>();
  readonly #settings: ReadonlyMap<string, Value>;

  /** `settings` has the settings of each of the stage's providers that has been configured so far. */
  constructor(base: StageBase, schemas: SchemaSource, settings: ReadonlyMap<string, Value>) {
    this.#settings = settings;
    for (const object of storedObjects(base, schemas)) this.#add(object);
    // Also add the objects that the base is going to import. Skip those that are in its state already, because the
    // state has more details than the `import` block.
    for (const object of objectsToImport(base, schemas))
      if (!keysOfObject(object).some((key) => this.#byKey.has(key))) this.#add(object);
  }

  #add(object: BaseObject): void {
    if (object.naming !== undefined) this.#nameArguments.add(object.naming.name);
    for (const key of keysOfObject(object)) addToGroup(this.#byKey, key, object);
  }

  /**
   * The object of the base environment that has the same name as `value`, in the same scope, such as a region. If
   * `isFinal`, a scope argument that is still unknown is assumed to get the provider's default, and so to match.
   */
  namedBy(planned: ResourceInstanceChange, value: Value, isFinal: boolean): BaseObject | undefined {
    const fields = fieldsOfValue(value);
    return this.#lookUp(keysOf(planned, fields, [...this.#nameArguments])).find(
      (other) => hasNameOf(other, fields, isFinal) && this.#reaches(planned, other),
    );
  }

  /** The object of the base environment that the stage's state has too, as the existing object of `planned`. */
  heldBy(planned: ResourceInstanceChange): BaseObject | undefined {
    const data = dataOfValue(planned.change.before);
    const fields = fieldsOfValue(planned.change.before);
    const { type } = planned.address.resource;
    const { globalId = "" } = proofOfData(type, data, undefined);
    return this.#lookUp([globalId, ...keysOf(planned, fields, ["id", ...this.#nameArguments])]).find((other) => {
      const { required = [] } = other.evidence;
      const own = proofOfData(type, data, undefined, required);
      if (own.globalId !== undefined && other.globalId !== undefined)
        return ["same", "likely"].includes(compareObjects(own, other)) && this.#reaches(planned, other, true);
      if (typeOf(other) !== typeOf(planned) || !this.#reaches(planned, other)) return false;
      if (hasNameOf(other, fields, true)) return true;
      const hasSameId = Boolean(data.id) && fields.get("id") === other.evidence.attributes.get("id");
      return hasSameId && agreeOn(other.place, own.evidence, other.evidence, "differ");
    });
  }

  #lookUp(keys: readonly string[]): readonly BaseObject[] {
    return keys.flatMap((key) => this.#byKey.get(key) ?? []);
  }

  #reaches({ provider }: ResourceInstanceChange, other: BaseObject, sharesGlobalId = false): boolean {
    const settings = this.#settings.get(formatAbsProviderConfig(provider));
    if (settings === undefined) return true;
    const [own, base] = [settingsData(settings), other.providerSettings()];
    // Equal ARNs or other global IDs mean the same object, whatever the other settings. The exception is a custom
    // endpoint, because an AWS emulator gives out the same IDs as other servers.
    if (sharesGlobalId) return !base?.endpoints || reachesObject({ endpoints: own.endpoints }, base, new Map());
    return reachesObject(own, base, other.evidence.attributes);
  }
}

function keysOfObject(object: BaseObject): readonly string[] {
  const { globalId, naming, evidence } = object;
  const keys = keysOf(object, evidence.attributes, naming ? ["id", naming.name] : ["id"]);
  return globalId === undefined ? keys : [globalId, ...keys];
}

function keysOf(object: Pick<BaseObject, "address">, fields: Fields, names: readonly string[]): readonly string[] {
  return names.filter((name) => fields.get(name)).map((name) => `${typeOf(object)} ${name} ${fields.get(name)}`);
}

function hasNameOf({ naming, evidence }: BaseObject, fields: Fields, isFinal: boolean): boolean {
  const isEqual = (name: string): boolean => fields.get(name) === evidence.attributes.get(name);
  if (naming === undefined || !isEqual(naming.name)) return false;
  return naming.scope.every((name) => isEqual(name) || (isFinal && fields.get(name) === undefined));
}

function storedObjects({ state, values }: StageBase, schemas: SchemaSource): readonly BaseObject[] {
  const stored = [...state.resources.values()].flatMap(currentObjects);
  const handles = new Set(stored.flatMap(({ data }) => [...globalIdNames, "name"].map((name) => String(data[name]))));
  const settingsOf = memoize((provider: AbsProviderConfig) => ({
    settings: settingsIn(values, provider, schemas),
  }));
  return stored.flatMap(({ address, provider, data }) => {
    const schema = resourceSchema(schemas, provider.provider, address.resource);
    if (schema === undefined) return [];
    const required = requiredArgumentsOf(schema);
    const proof = proofOfData(address.resource.type, data, undefined, required);
    const { attributes } = proof.evidence;
    const naming = namingOf(attributes, schema.block, handles);
    const place = placeOf(attributes, required, handles);
    return { ...proof, address, naming, place, providerSettings: () => settingsOf(provider).settings };
  });
}

/**
 * The objects that the base environment's `import` blocks name. A stage that skips such an import must not create an
 * object with the same name.
 */
function objectsToImport({ values }: StageBase, schemas: SchemaSource): readonly BaseObject[] {
  const { imports, managedResources } = values.node.module;
  return imports.flatMap((block) => {
    const { target, instance } = block;
    const { attributes } = resourceSchema(schemas, block.provider, target.resource)?.block ?? {};
    const name = ["name", "bucket"].find((each) => attributes?.has(each));
    if (name === undefined || block.id === undefined) return [];
    const module = target.module.map((call) => ({ name: call, key: undefined }));
    const address = instance ?? { module, resource: target.resource, key: undefined };
    const { alias } = block.providerRef ?? managedResources.get(formatConfigResource(target))?.providerRef ?? {};
    const provider = { module: [], provider: block.provider, ...(alias !== undefined && { alias }) };
    const common = { address, naming: { name, scope: [] }, place: [] };
    return importedIds(block, values).flatMap((id) => {
      const text = soleNameIn(id);
      if (text === undefined) return [];
      const data = { [name]: text, ...(id.startsWith("arn:") && { id, arn: id }) };
      const proof = proofOfData(target.resource.type, data, undefined);
      return { ...proof, ...common, providerSettings: () => settingsIn(values, provider, schemas) };
    });
  });
}

function currentObjects({ module, resource, provider, instances }: ResourceState) {
  if (resource.mode !== "managed") return [];
  return [...instances].flatMap(([key, { current }]) =>
    current ? [{ address: { module, resource, key }, provider, data: parseObject(current.attributesJson) }] : [],
  );
}
