import { type Type, typeString, unknownValue, type Value } from "@landform/cty";
import type { InputValues } from "@landform/engine";
import { formatSource, quoteText } from "@landform/hcl";
import { toPlainJson } from "../../plain/data.js";
import type { WrittenCode } from "../adoption.js";
import { byTypeAndName, type FoundObject } from "../objects/found-object.js";
import { importBlock } from "../objects/import-block.js";
import type { ReadObject } from "../objects/read-object.js";
import type { Secrets } from "../secrets.js";
import type { AdoptSession } from "../session.js";
import { nounInArgumentName } from "./argument-names.js";
import { snakeCase, UniqueNames } from "./block-names.js";
import { type DataBlock, DataBlocks } from "./data-blocks.js";
import { type Item, itemsAtAllDepths } from "./items.js";
import {
  acyclicReferences,
  type BlockReference,
  type Reference,
  References,
  type ReferenceTarget,
} from "./references.js";
import { type BlockContext, type BlockToWrite, renderBlock } from "./render-block.js";

/** An object whose block has been pruned and named. */
export interface NewBlock extends BlockToWrite {
  readonly object: FoundObject;
  readonly read: ReadObject;
  readonly address: string;
  /** The arguments whose content or secret the block does not have. */
  readonly lacks: readonly string[];
  /** The arguments left out of the block because the provider rejects their values. */
  readonly lost?: readonly string[];
}

export interface RenderedCode {
  /** The source text of the variable, data and resource blocks. */
  readonly resources: string;
  readonly imports: string;
  /** The last line of each block in `resources`, in order. Only resources have an address. */
  readonly ends: readonly { readonly address: string | undefined; readonly line: number }[];
  readonly variables: WrittenCode["variables"];
  /** The values for the new variables during trial plans. They are secret or unknown. */
  readonly values: InputValues;
}

/** Writes the code for some objects, which refers to one another, to managed ones, and through `data` blocks to others. */
export class CodeRenderer {
  readonly #managed: readonly ReferenceTarget[];
  readonly #secrets: Secrets;
  readonly #session: AdoptSession;
  #dataBlocks: DataBlocks | undefined;
  #latest: { readonly newBlocks: readonly NewBlock[]; readonly code: RenderedCode } | undefined;

  constructor(managed: readonly ReferenceTarget[], secrets: Secrets, session: AdoptSession) {
    this.#managed = managed;
    this.#secrets = secrets;
    this.#session = session;
  }

  /** Look up the IDs in these blocks that belong neither to one of them nor to a managed object. */
  async findDataBlocks(newBlocks: readonly NewBlock[]): Promise<void> {
    const targets = [...newBlocks.map(asReferenceTarget), ...this.#managed];
    const references = new References(targets);
    const taken = this.#session.project.root.module.dataResources.keys();
    const dataBlocks = new DataBlocks(taken, this.#secrets, (id) => references.has(id));
    for (const { object: user, body, choices, changing } of newBlocks) {
      for (const item of itemsAtAllDepths(body, choices.omitted)) {
        if (item.kind !== "argument" || item.sensitive || choices.omitted.has(item)) continue;
        // A lookup would fail once a deployment has deleted the object.
        if (changing.some(({ paths }) => paths.includes(item.name))) continue;
        const argument = nounInArgumentName(item.name) === "" ? (item.names.at(-2) ?? "") : item.name;
        const ids = [toPlainJson(item.value)].flat().filter((each) => typeof each === "string");
        for (const id of this.#session.isAborted ? [] : ids) await dataBlocks.add({ user, argument, id });
      }
    }
    this.#dataBlocks = dataBlocks;
  }

  render(newBlocks: readonly NewBlock[]): RenderedCode {
    const latest = this.#latest;
    if (latest?.newBlocks.length === newBlocks.length && latest.newBlocks.every((each, at) => each === newBlocks[at]))
      return latest.code;
    this.#latest = { newBlocks, code: this.#render(newBlocks.toSorted((a, b) => byTypeAndName(a.object, b.object))) };
    return this.#latest.code;
  }

  #render(newBlocks: readonly NewBlock[]): RenderedCode {
    const own = newBlocks.map((newBlock) => ({ newBlock, from: asReferenceTarget(newBlock) }));
    const references = new References([...own.map(({ from }) => from), ...this.#managed]);
    const usedData = new Set<DataBlock>();
    const contextOf = (
      { newBlock, from }: (typeof own)[number],
      accept: (found: Reference, item: Item) => boolean,
      variable: BlockContext["variable"],
    ): BlockContext => {
      const accepted = (found: Reference | undefined, item: Item) =>
        found && accept(found, item) ? found.expression : undefined;
      const dataFor = (text: string): string | undefined => {
        const block = this.#dataBlocks?.get(newBlock.object, text);
        for (const each of block ? withReferencedDataBlocks(block) : []) usedData.add(each);
        return block?.expression;
      };
      return {
        secrets: this.#secrets.forBlock(newBlock),
        variable,
        reference: (text, use, item) => accepted(references.find(text, { ...use, from }), item) ?? dataFor(text),
        innerReference: (text, item) => accepted(references.findIdentifier(text, from), item) ?? dataFor(text),
      };
    };
    // The first pass only collects the references, so that a cycle can be broken at its least important one.
    const links: BlockReference[] = [];
    for (const each of own) {
      const note = ({ target: to }: Reference, item: Item): boolean =>
        links.push({ from: each.from, to, priority: referencePriorityOf(item) }) > 0;
      renderBlock(
        each.newBlock,
        contextOf(each, note, () => "unused"),
      );
    }
    const allowed = acyclicReferences(links);
    const variables = new Variables(this.#session.project.root.module.variables.keys());
    const blocks = own.map((each) => {
      const { newBlock, from } = each;
      const isAllowed = ({ target }: Reference): boolean => allowed.get(from)?.has(target) === true;
      const context = contextOf(each, isAllowed, (...given) => variables.declare(newBlock, ...given));
      return { address: newBlock.address, text: renderBlock(newBlock, context) };
    });
    const preamble = [...variables.blocks, ...Array.from(usedData, ({ text }) => text).sort()];
    const all = [...preamble.map((text) => ({ address: undefined, text })), ...blocks];
    let line = 0;
    const ends = all.map(({ address, text }) => {
      line += text.split("\n").length;
      return { address, line };
    });
    const imports = newBlocks
      .filter(({ object }) => object.search.block === undefined)
      .map(({ address, read }) => importBlock(address, read.source));
    const resources = all.map(({ text }) => text).join("\n");
    return { resources, imports: imports.join("\n"), ends, variables: variables.declared, values: variables.values };
  }
}

function withReferencedDataBlocks(block: DataBlock): readonly DataBlock[] {
  return [block, ...block.needs.flatMap(withReferencedDataBlocks)];
}

function asReferenceTarget({ object: { type, data, schema }, address }: NewBlock): ReferenceTarget {
  return { type, data, schema, expressionFor: (attribute) => `${address}.${attribute}` };
}

/**
 * Lower numbers are kept when a cycle of references must be broken: required arguments first, and nested blocks last.
 */
function referencePriorityOf({ required, computed, names }: Item): number {
  const ofNesting = names.length > 1 ? 3 : 0;
  if (required) return ofNesting;
  return ofNesting + (computed ? 2 : 1);
}

class Variables {
  readonly blocks: string[] = [];
  readonly declared: WrittenCode["variables"][number][] = [];
  readonly values = new Map<string, { readonly value: Value; readonly source: "caller" }>();
  readonly #names: UniqueNames;

  constructor(taken: Iterable<string>) {
    this.#names = new UniqueNames(taken);
  }

  declare(owner: NewBlock, names: readonly string[], type: Type, value: Value | undefined, sensitive: boolean): string {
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
