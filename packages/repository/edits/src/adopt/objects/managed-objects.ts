import { type AbsResourceInstance, formatAbsResourceInstance, formatResource } from "@landform/addrs";
import type { ModuleNode, ResourceConfig } from "@landform/config";
import { type Path, plainKey, type Value, withoutMarksDeep, withoutMarksDeepWithPaths } from "@landform/cty";
import { addToGroup, isRecord } from "@landform/diagnostics";
import { compareObjects, proofOfData } from "@landform/engine";
import type { Plan } from "@landform/plan";
import type { State } from "@landform/state";
import { type Data, identifierNames, parseDocument, stringsIn, textAt, toPlainObject } from "../../plain/data.js";
import { isSameUnderOtherType, pairedIds, sharesRule } from "./other-types.js";

/** An object that a state has, or that an `import` block is about to add to one. */
export interface ManagedObject {
  readonly type: string;
  readonly address: AbsResourceInstance;
  /** The name of the root and non-default workspace that manage it. Undefined for the state that `adopt` runs in. */
  readonly root: string | undefined;
  readonly data: Data;
  readonly identity: Data | undefined;
  /** The strings that are marked as sensitive. */
  readonly secrets: readonly string[];
  /** The object's `resource` block. Undefined if the block has been removed or moved. */
  readonly config: ResourceConfig | undefined;
}

/** An existing object that is looked up in the states. Its values have no marks. */
export interface SoughtObject {
  readonly type: string;
  readonly identity?: Value | undefined;
  /**
   * The object's attributes. Without them, objects that differ only in something unrecorded, such as their account,
   * look the same.
   */
  readonly value?: Value | undefined;
}

/** The objects of some states, indexed by the strings that can name them. */
export class ManagedObjects {
  readonly all: readonly ManagedObject[];
  /** Whether a state could not be read, and so may manage further objects. */
  readonly isIncomplete: boolean;
  readonly #byText = new Map<string, ManagedObject[]>();

  constructor(objects: readonly ManagedObject[], { isIncomplete = false } = {}) {
    this.all = objects;
    this.isIncomplete = isIncomplete;
    for (const object of objects) {
      const own = Object.keys(object.data).flatMap((name) => textAt(object.data, name) ?? []);
      for (const text of new Set([...own, ...stringsIn(object.identity)])) addToGroup(this.#byText, text, object);
    }
  }

  /** The objects that have `text` as an attribute. */
  holding(text: string): readonly ManagedObject[] {
    return this.#byText.get(text) ?? [];
  }

  /** The entry of a state for this remote object, if there is one. A state may be out of date, so no proof is needed. */
  find({ type, identity: identityValue, value }: SoughtObject): ManagedObject | undefined {
    const identity = identityValue && toPlainObject(identityValue);
    const data = toPlainObject(value);
    const texts = [
      ...identifierNames.map((name) => textAt(data, name)),
      ...Object.keys(identity ?? {}).map((name) => identity && textAt(identity, name)),
    ];
    // Look up candidates by the rarest string only, because an account or region is part of every identity.
    const groups = texts.map((text) => (text ? this.holding(text) : [])).filter(({ length }) => length > 0);
    const byId = identifierNames.flatMap((name) => this.holding(textAt(data, name) ?? ""));
    const candidates = new Set([...byId, ...(groups.sort((a, b) => a.length - b.length)[0] ?? [])]);
    const sought = proofOfData(type, data, identity);
    const typed = { type, data, identity };
    const paired = pairedIds(typed).flatMap((id) => this.holding(id));
    return (
      [...candidates].find(
        (each) => compareObjects(sought, proofOfData(each.type, each.data, each.identity)) !== "different",
      ) ?? [...candidates, ...paired].find((each) => isSameUnderOtherType(typed, each))
    );
  }

  /** The entry of a state that manages a security group's rule under another type, without recording its ID. */
  covering({ type, value }: SoughtObject): ManagedObject | undefined {
    const data = toPlainObject(value);
    return this.holding(textAt(data, "security_group_id") ?? "").find((each) => sharesRule({ type, data }, each));
  }
}

/** Why an object that `covering` has found gets no block. */
export function coveredReason(manager: ManagedObject): string {
  return `${formatManaged(manager)} manages a rule with the same ports and source already`;
}

export function formatManaged({ root, address }: ManagedObject): string {
  return `${root === undefined ? "" : `${root}:`}${formatAbsResourceInstance(address)}`;
}

/** The managed objects of a state, including deposed ones. */
export function objectsInState(state: State, config: ModuleNode, root: string | undefined): readonly ManagedObject[] {
  return [...state.resources.values()]
    .filter(({ resource }) => resource.mode === "managed")
    .flatMap(({ module, resource, instances }) =>
      [...instances].flatMap(([key, { current, deposed }]) =>
        [...(current ? [current] : []), ...deposed.values()].map((stored): ManagedObject => {
          const address = { module, resource, key };
          const [attributes, identity] = [stored.attributesJson, stored.identityJson].map(parseDocument);
          const data = isRecord(attributes) ? attributes : (stored.attributesFlat ?? {});
          return {
            type: resource.type,
            address,
            root,
            data,
            identity: isRecord(identity) ? identity : undefined,
            secrets: stringsAt(data, stored.sensitivePaths),
            config: stored === current ? blockOf(config, address) : undefined,
          };
        }),
      ),
    );
}

/** The objects that a plan imports. */
export function importedObjects({ changes }: Plan, config: ModuleNode): readonly ManagedObject[] {
  return changes
    .filter(({ change }) => change.importing !== undefined)
    .map(({ address, change: { before, beforeIdentity } }) => {
      const { value, paths } = withoutMarksDeepWithPaths(before);
      const data = toPlainObject(value);
      const identity =
        beforeIdentity?.kind === "known" ? toPlainObject(withoutMarksDeep(beforeIdentity).value) : undefined;
      const secrets = stringsAt(
        data,
        paths.map(({ path }) => path),
      );
      const { type } = address.resource;
      return { type, address, root: undefined, data, identity, secrets, config: blockOf(config, address) };
    });
}

function stringsAt(data: Data, paths: readonly Path[]): readonly string[] {
  return paths.flatMap((path) =>
    stringsIn(
      path.reduce<unknown>((inner, step) => {
        const key = plainKey(step);
        return typeof inner === "object" && inner !== null && key !== undefined ? Reflect.get(inner, key) : inner;
      }, data),
    ),
  );
}

function blockOf(root: ModuleNode, { module, resource }: AbsResourceInstance): ResourceConfig | undefined {
  const node = module.reduce<ModuleNode | undefined>((parent, { name }) => parent?.children.get(name), root);
  return node?.module.managedResources.get(formatResource(resource));
}
