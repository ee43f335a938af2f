import type { ResourceConfig } from "@landform/config";
import { addToGroup, DiagnosticList, isRecord } from "@landform/diagnostics";
import { partialContentOf } from "@landform/hcl";
import type { BlockSchema } from "@landform/schema";
import { type Data, identifierNames, parseDocument, stringsIn, textAt } from "../data.js";

/** An adopted or a managed object. */
export interface Party {
  readonly type: string;
  readonly data: Data;
  /** Undefined for a type of another root's provider. */
  readonly schema?: BlockSchema | undefined;
}

/** A member of `parent` describes what `child` is a resource for, as the inline rules of a security group do. */
export interface Overlap<Each> {
  readonly parent: Each;
  readonly member: string;
  readonly child: Each;
  /** The child's type is named after the member. Without that, only their values agree. */
  readonly isNamed: boolean;
}

/** Finds the objects that an object names in its own attributes. */
export class Parents<Each extends Party> {
  readonly #byName = new Map<string, Each[]>();

  constructor(objects: readonly Each[]) {
    for (const object of objects) for (const name of namesOf(object)) addToGroup(this.#byName, name, object);
  }

  /** With the text that names each. */
  of(child: Each): readonly (readonly [Each, string])[] {
    return [...new Set(settingsOf(child).flatMap(([, value]) => (typeof value === "string" ? value : [])))].flatMap(
      (text) =>
        (this.#byName.get(text) ?? []).flatMap((each) => (each.type === child.type ? [] : [[each, text] as const])),
    );
  }
}

function namesOf({ data }: Party): ReadonlySet<string> {
  return new Set([...identifierNames, "name"].flatMap((name) => textAt(data, name) ?? []));
}

/** Attributes that many objects share without being related. */
const commonNames: ReadonlySet<string> = new Set(["id", "region", "tags", "tags_all", "labels", "timeouts"]);

function settingsOf({ data, schema }: Party): readonly (readonly [string, unknown])[] {
  return Object.entries(data).filter(([name]) => !commonNames.has(name) && isSettable(schema, name));
}

function isSettable(schema: BlockSchema | undefined, name: string): boolean {
  const attribute = schema?.attributes.get(name);
  return attribute === undefined || attribute.required === true || attribute.optional === true;
}

/** The members of the objects that `child` names, in which the child's own settings stand again. */
export function overlapsOf<Each extends Party>(child: Each, parents: Parents<Each>): readonly Overlap<Each>[] {
  return parents.of(child).flatMap(([parent, link]) => {
    const own = new Set(settingsOf(child).flatMap(([, value]) => leavesOf(value)));
    own.delete(link);
    return settingsOf(parent).flatMap(([member, value]) => {
      const isNamed = isNamedAfter(child.type, member, parent.type);
      const elements = Array.isArray(value)
        ? value
        : parseDocument(typeof value === "string" ? value : undefined)
          ? [value]
          : [];
      const describesChild = (element: unknown): boolean => {
        const shared = new Set(leavesOf(element).filter((leaf) => own.has(leaf))).size;
        return isNamed ? shared >= 1 : isRecord(element) && shared >= 2 && 2 * shared >= own.size;
      };
      return elements.some(describesChild) ? { parent, member, child, isNamed } : [];
    });
  });
}

/** The words that the child's type adds to the parent's include a word of the member. `rules` counts as `rule`. */
function isNamedAfter(childType: string, member: string, parentType: string): boolean {
  const singular = (text: string): readonly string[] =>
    text.split("_").map((word) => word.replace(/ies$/, "y").replace(/s$/, ""));
  const [child, parent] = [singular(childType), singular(parentType)];
  const added = child.filter((word) => !parent.includes(word));
  return singular(member).some((word) => (added.length > 0 ? added : child.slice(-1)).includes(word));
}

/** Strings, and numbers other than 0. Equal JSON documents give equal leaves, however they are laid out. */
function leavesOf(data: unknown): readonly string[] {
  if (typeof data === "number") return data === 0 ? [] : [String(data)];
  if (typeof data === "object" && data !== null) return Object.values(data).flatMap(leavesOf);
  if (typeof data !== "string" || data === "") return [];
  const document = parseDocument(data);
  return [document === undefined ? data : stringsIn(document).toSorted().join("\n")];
}

/**
 * The arguments of `parent` that only mirror `child`: the provider filled them in when the child was attached, as a gateway
 * gives an address its network interface. Writing them would be wrong for a new object, or make a cycle.
 */
export function mirroredMembers(parent: Party, child: Party, link: string): readonly string[] {
  const attributeOf = ({ schema }: Party, name: string) => schema?.attributes.get(name);
  const isChosen = settingsOf(child).some(([name, value]) => value === link && !attributeOf(child, name)?.computed);
  if (!isChosen || link === textAt(parent.data, "name")) return [];
  const assigned = Object.keys(child.data).filter((name) => name === "id" || !isSettable(child.schema, name));
  const texts = new Set(assigned.map((name) => textAt(child.data, name)));
  return settingsOf(parent).flatMap(([name, value]) =>
    attributeOf(parent, name)?.computed && typeof value === "string" && value !== link && texts.has(value) ? name : [],
  );
}

/** Whether a block sets an argument or has nested blocks of this name. */
export function declares({ body }: ResourceConfig, member: string): boolean {
  const diags = new DiagnosticList();
  const asArgument = partialContentOf(body, { attributes: [{ name: member }], blocks: [] }, diags).content;
  const kinds = [
    { type: member, labels: [] },
    { type: "dynamic", labels: ["type"] },
  ];
  const { blocks } = partialContentOf(body, { attributes: [], blocks: kinds }, diags).content;
  return asArgument.attributes.size > 0 || blocks.some(({ type, labels }) => type === member || labels[0] === member);
}
