import { type Type, typeString, unknownValue, type Value } from "@landform/cty";
import type { InputValues } from "@landform/engine";
import { formatSource, quoteText } from "@landform/hcl";
import type { WrittenCode } from "../adoption.js";
import type { FoundObject } from "../objects/find-objects.js";
import { importBlock } from "../objects/import-block.js";
import type { ReadObject } from "../objects/read-object.js";
import type { Secrets } from "../secrets.js";
import type { AdoptSession } from "../session.js";
import { snakeCase, UniqueNames } from "./block-names.js";
import type { Item } from "./items.js";
import { type Link, type Reference, References, type Target, withoutCycles } from "./references.js";
import { type BlockContext, type BlockToWrite, renderBlock } from "./render-block.js";

/** An object whose block has been pruned and named. */
export interface Adoptee extends BlockToWrite {
  readonly object: FoundObject;
  readonly read: ReadObject;
  readonly address: string;
  /** See `Pruned`. */
  readonly lost?: readonly string[];
}

export interface RenderedCode {
  /** The variables and the resource blocks. */
  readonly resources: string;
  readonly imports: string;
  /** The last line of each block in `resources`, in order. Variables have no address. */
  readonly ends: readonly { readonly address: string | undefined; readonly line: number }[];
  readonly variables: WrittenCode["variables"];
  /** The values that stand for those variables in a plan. They are secrets, or unknown. */
  readonly values: InputValues;
}

/** The code for some objects, which refers to one another and to the `managed` ones. */
export function renderFiles(
  adoptees: readonly Adoptee[],
  managed: readonly Target[],
  secrets: Secrets,
  { project }: AdoptSession,
): RenderedCode {
  const own = adoptees.map((adoptee) => ({ adoptee, from: targetOf(adoptee) }));
  const references = new References([...own.map(({ from }) => from), ...managed]);
  const contextOf = (
    from: Target,
    accept: (found: Reference, item: Item) => boolean,
    variable: BlockContext["variable"],
  ): BlockContext => {
    const accepted = (found: Reference | undefined, item: Item) =>
      found && accept(found, item) ? found.expression : undefined;
    return {
      secrets,
      variable,
      reference: (text, use, item) => accepted(references.find(text, { ...use, from }), item),
      innerReference: (text, item) => accepted(references.findIdentifier(text, from), item),
    };
  };
  // The first pass only collects the references, so that a cycle can be broken at its least important one.
  const links: Link[] = [];
  for (const { adoptee, from } of own) {
    const note = ({ target: to }: Reference, item: Item): boolean =>
      links.push({ from, to, priority: priorityOf(item) }) > 0;
    renderBlock(
      adoptee,
      contextOf(from, note, () => "unused"),
    );
  }
  const allowed = withoutCycles(links);
  const variables = new Variables(project.root.module.variables.keys());
  const blocks = own.map(({ adoptee, from }) => {
    const isAllowed = ({ target }: Reference): boolean => allowed.get(from)?.has(target) === true;
    const context = contextOf(from, isAllowed, (...given) => variables.declare(adoptee, ...given));
    return { address: adoptee.address, text: renderBlock(adoptee, context) };
  });
  const all = [...variables.blocks.map((text) => ({ address: undefined, text })), ...blocks];
  let line = 0;
  const ends = all.map(({ address, text }) => {
    line += text.split("\n").length;
    return { address, line };
  });
  const imports = adoptees
    .filter(({ object }) => object.search.block === undefined)
    .map(({ address, read }) => importBlock(address, read.source));
  const resources = all.map(({ text }) => text).join("\n");
  return { resources, imports: imports.join("\n"), ends, variables: variables.declared, values: variables.values };
}

function targetOf({ object: { type, data, schema }, address }: Adoptee): Target {
  return { type, data, schema, expressionFor: (attribute) => `${address}.${attribute}` };
}

/** An object can least do without its required arguments. Nested rules and documents are the usual source of cycles. */
function priorityOf({ required, computed, names }: Item): number {
  return (names.length > 1 ? 3 : 0) + (required ? 0 : computed ? 2 : 1);
}

class Variables {
  readonly blocks: string[] = [];
  readonly declared: WrittenCode["variables"][number][] = [];
  readonly values = new Map<string, { readonly value: Value; readonly source: "caller" }>();
  readonly #names: UniqueNames;

  constructor(taken: Iterable<string>) {
    this.#names = new UniqueNames(taken);
  }

  declare(owner: Adoptee, names: readonly string[], type: Type, value: Value | undefined, sensitive: boolean): string {
    const last = names.at(-1) ?? "";
    const name = this.#names.take(`${owner.name}_${snakeCase(last) || "value"}`);
    const description = `The ${last} of ${owner.address}${value ? "" : ", which the provider cannot read"}`;
    const lines = [
      `description = "${quoteText(description)}"`,
      `type = ${typeString(type)}`,
      ...(sensitive ? ["sensitive = true"] : []),
    ];
    this.blocks.push(formatSource(`variable "${name}" {\n${lines.join("\n")}\n}\n`));
    this.declared.push({ name, description, sensitive });
    this.values.set(name, { value: value ?? unknownValue(type), source: "caller" });
    return name;
  }
}
