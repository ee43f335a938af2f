import type { AttributeSchema, BlockSchema } from "@landform/schema";
import { formatCollection, formatMembers, formatType, type Member } from "./format-type.js";

type Attributes = ReadonlyMap<string, AttributeSchema>;

/** Names an interface for each block of a schema. Equal blocks share one: some AWS resources repeat theirs thousands of times. */
export class SchemaInterfaces {
  readonly #namesByBody = new Map<string, string>();
  readonly #uses = new Map<string, number>();

  /** The compiler writes out a private alias in a package's declarations, where it would import an interface from here. */
  get declarations(): readonly string[] {
    return Array.from(this.#namesByBody, ([body, name]) => `type ${name} = ${body};`);
  }

  /**
   * What a program may write in a block. `owner` and `part` name the interface. Each argument links to `page`, because
   * editors show no help for a type's name in quotes.
   */
  argumentsOf(block: BlockSchema, owner: string, part = "", page?: string): string {
    const members = this.#settable(block.attributes, owner).map((member) => {
      const { type } = block.attributes.get(member.name) ?? {};
      const isList = type?.kind === "list" || type?.kind === "set";
      const content = isList && type.element.kind === "object" ? formatType(type.element) : undefined;
      const asBlocks = content === undefined ? "" : ` | AsBlocks<${content}>`;
      return { ...member, type: `${member.isOptional ? "Optional" : "Argument"}<${member.type}>${asBlocks}` };
    });
    const blocks = Array.from(block.blockTypes, ([name, { nesting, minItems, block: nested }]): Member => {
      const content = this.argumentsOf(nested, owner, name);
      const type = nesting === "map" ? `Record<string, ${content}>` : `Blocks<${content}>`;
      const isOptional = minItems === 0;
      return { ...documented(name, nested), type: isOptional ? `${type} | undefined` : type, isOptional };
    });
    return this.name(
      `${owner}_${part}_arguments`,
      [...members, ...blocks].map((member) => ({ ...member, page })),
    );
  }

  /** What a reference to the block's object has. */
  attributesOf(block: BlockSchema, owner: string, part = ""): string {
    const blocks = Array.from(block.blockTypes, ([name, { nesting, block: nested }]) => ({
      ...documented(name, nested),
      type: formatCollection(nesting, this.attributesOf(nested, owner, name)),
    }));
    return this.name(`${owner}_${part}_attributes`, [...this.#readable(block.attributes, owner), ...blocks]);
  }

  /** The interface with these members. A new one is named after `words`. */
  name(words: string, members: readonly Member[]): string {
    const body = formatMembers(members);
    const known = this.#namesByBody.get(body);
    if (known !== undefined) return known;
    const base = words.replace(/(?:^|[^A-Za-z\d])+([A-Za-z\d]?)/g, (_, letter: string) => letter.toUpperCase());
    const use = (this.#uses.get(base) ?? 0) + 1;
    this.#uses.set(base, use);
    const name = `${/^\d/.test(base) ? "_" : ""}${base}${use === 1 ? "" : use}`;
    this.#namesByBody.set(body, name);
    return name;
  }

  #settable(attributes: Attributes, owner: string): readonly Member[] {
    const settable = [...attributes].filter(([, { required, optional }]) => required === true || optional === true);
    return settable.map(([name, attribute]) => ({
      ...documented(name, attribute),
      type: typeOf(attribute, (nested) => this.name(`${owner}_${name}_input`, this.#settable(nested, owner))),
      isOptional: attribute.required !== true,
    }));
  }

  #readable(attributes: Attributes, owner: string): readonly Member[] {
    return Array.from(attributes, ([name, attribute]) => ({
      ...documented(name, attribute),
      type: typeOf(attribute, (nested) => this.name(`${owner}_${name}_value`, this.#readable(nested, owner))),
    }));
  }
}

function typeOf({ type, nestedType }: AttributeSchema, nameOf: (nested: Attributes) => string): string {
  if (nestedType !== undefined) return formatCollection(nestedType.nesting, nameOf(nestedType.attributes));
  return type === undefined ? "unknown" : formatType(type);
}

function documented(name: string, { description, deprecated }: AttributeSchema | BlockSchema): Omit<Member, "type"> {
  return { name, description, isDeprecated: deprecated };
}
