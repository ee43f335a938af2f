import { dynamic, listOf, mapOf, setOf, type Type } from "@landform/cty";
import type { Feature } from "@landform/dialect";
import { ambiguousAttributesOf } from "@landform/lang";
import {
  type AttributeSchema,
  attributeType,
  type BlockSchema,
  type NestedBlockSchema,
  shapeOf,
} from "@landform/schema";

/** What is known about a value: its type, and more about the objects in it. */
export interface Shape {
  readonly type?: Type;
  /** The members of a block, or the attributes of the object that the value is or is a collection of. */
  readonly nested?: () => readonly Member[];
}

/** Something with a name that can be written somewhere. Completion lists members, and hover describes one. */
export interface Member extends Shape {
  readonly name: string;
  /** A namespace, such as `var`, is no value without a further name. */
  readonly kind: "argument" | "block" | "value" | "namespace" | "function" | "keyword" | "label" | "folder";
  readonly description?: string | undefined;
  readonly isMarkdown?: boolean;
  /** The page of its documentation. */
  readonly url?: string | undefined;
  /** Shown in place of the type. */
  readonly detail?: string;
  readonly required?: boolean | undefined;
  readonly sensitive?: boolean | undefined;
  /** The value or a part of it is sensitive, ephemeral or write-only. */
  readonly hasSecret?: boolean | undefined;
  /** Only the provider sets it. */
  readonly readOnly?: boolean;
  /** The advice, which may be empty. */
  readonly deprecated?: string | undefined;
  /** Only dialects with this feature have it. */
  readonly feature?: Feature;
  /** Of a block: the names of its labels. */
  readonly labels?: readonly string[];
  /** Of a block: a body may have several. */
  readonly repeats?: boolean;
  /** Of a block: where its other members, and the choices for its first label, come from. */
  readonly content?: Content;
  /** Of an argument that takes no ordinary expression. */
  readonly expects?: "constant" | "type" | "address" | "provider" | "attribute" | "source";
  /** Of an argument: values as they are written. */
  readonly choices?: readonly string[];
  /** The facts that are costly to find, such as a resource's schema. */
  readonly resolve?: () => Promise<Partial<Member>>;
}

export type TypedContent = "managed" | "data" | "ephemeral" | "action" | "list";
type Content =
  TypedContent | "provider" | "mock" | "module" | "variables" | "backend" | "provisioner" | "lint" | "dynamic";

export async function resolved(member: Member): Promise<Member> {
  const { resolve, ...known } = member;
  return { ...known, ...(await resolve?.()) };
}

/** What can follow a dot, or be a key in braces. */
export function attributesOf({ type = dynamic, nested }: Shape): readonly Member[] {
  if (type.kind === "dynamic") return nested?.() ?? [];
  if (type.kind !== "object") return [];
  const fromType = ([name, attribute]: readonly [string, Type]): Member => ({
    name,
    kind: "argument",
    type: attribute,
    required: !type.optional.has(name),
  });
  return nested?.() ?? [...type.attributes].map(fromType);
}

/** An element of a collection. The first member of an object or a tuple stands for the others. */
export async function elementOf(shape: Shape): Promise<Shape> {
  const { type = dynamic, nested } = shape;
  if ("element" in type) return { type: type.element, ...(nested && { nested }) };
  if (type.kind === "tuple") return { type: type.elements[0] ?? dynamic };
  const [first] = attributesOf(shape);
  return first ? resolved(first) : {};
}

/** The value under a name, in an object or a map. */
export async function memberOf(shape: Shape, name: string): Promise<Shape> {
  if (shape.type?.kind === "map") return elementOf(shape);
  const member = attributesOf(shape).findLast((each) => each.name === name);
  return member ? resolved(member) : {};
}

/** The members of a block of a provider, a backend or a provisioner. Nested blocks are converted on demand. */
export function membersOfSchema(schema: BlockSchema, isInSecret = false): readonly Member[] {
  const asBlocks = ambiguousAttributesOf(schema);
  const attributes = [...schema.attributes].map(([name, attribute]): Member => {
    const member = attributeMember(name, isInSecret ? { ...attribute, sensitive: true } : attribute);
    const element = asBlocks.get(name)?.element;
    const nested = element && (() => membersOfSchema(element, member.hasSecret));
    return nested ? { ...member, kind: "block", repeats: true, nested } : member;
  });
  return [...attributes, ...[...schema.blockTypes].map(([name, nested]) => blockMember(name, nested))];
}

/** The provider's words about a block or an attribute. */
export function documentationOf(schema: BlockSchema | AttributeSchema): Partial<Member> {
  const { description, descriptionKind, deprecated, deprecationMessage = "" } = schema;
  return {
    description,
    isMarkdown: descriptionKind === "markdown",
    ...(deprecated && { deprecated: deprecationMessage }),
  };
}

function attributeMember(name: string, attribute: AttributeSchema): Member {
  const { nestedType, required, optional, sensitive, writeOnly } = attribute;
  return {
    name,
    kind: "argument",
    type: attributeType(attribute),
    required,
    sensitive,
    hasSecret: sensitive || writeOnly || (nestedType && hasSecret(nestedType)),
    readOnly: !required && !optional,
    ...documentationOf(attribute),
    ...(nestedType && { nested: () => [...nestedType.attributes].map((entry) => attributeMember(...entry)) }),
  };
}

function blockMember(name: string, { nesting, block, minItems, maxItems }: NestedBlockSchema): Member {
  const collectionOf = { list: listOf, set: setOf, map: mapOf, single: undefined, group: undefined }[nesting];
  return {
    name,
    kind: "block",
    type: collectionOf?.(dynamic) ?? dynamic,
    required: minItems > 0,
    hasSecret: hasSecret(block),
    repeats: collectionOf !== undefined && maxItems !== 1,
    labels: nesting === "map" ? ["key"] : [],
    nested: () => membersOfSchema(block),
    ...documentationOf(block),
  };
}

function hasSecret(schema: Parameters<typeof shapeOf>[0]): boolean {
  return shapeOf(schema).hasSensitive || shapeOf(schema).hasWriteOnly;
}
