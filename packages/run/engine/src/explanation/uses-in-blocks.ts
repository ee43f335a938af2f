import { dynamicUnknown, objectValue } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { type Block, type Body, type Expression, partialContentOf, traversalOf } from "@landform/hcl";
import type { BlockSchema } from "@landform/schema";
import { anyKey, existence, type Selector } from "../evaluate/selector.js";
import { type Evaluations, iterate, outcomeOf, sizeOf } from "./evaluations.js";
import { usesIn } from "./find-uses.js";
import { elementsIn } from "./relevant-iterations.js";
import { type Use, uncertainIf } from "./use.js";
import type { UseContext } from "./use-context.js";

/** The names in a body that are of interest, as a tree. Nested blocks have no indexes in it. */
export type Names = ReadonlyMap<string, Names>;

/** An argument in a body or in its blocks. */
export interface NestedArgument {
  readonly expression: Expression;
  readonly context: UseContext;
}

export interface NestedUses {
  readonly arguments: readonly NestedArgument[];
  /** Those of the arguments, and those that decide which `dynamic` blocks there are. */
  readonly uses: readonly Use[];
}

export function namesInSchema({ attributes, blockTypes }: BlockSchema): Names {
  return new Map([
    ...Array.from(attributes.keys(), (name) => [name, noNames] as const),
    ...Array.from(blockTypes, ([name, { block }]) => [name, namesInSchema(block)] as const),
  ]);
}

const noNames: Names = new Map();

/**
 * The uses of the arguments with these `names`, in the blocks that the plan has expanded. If only `some` of the blocks of
 * a type matter, the uses of several are uncertain, because blocks are not told apart.
 */
export function usesInBlocks(body: Body, names: Names, context: UseContext, wanted: "all" | "some"): NestedUses {
  const schema = {
    attributes: Array.from(names.keys(), (name) => ({ name })),
    blocks: [...Array.from(names.keys(), (type) => ({ type, labels: [] })), { type: "dynamic", labels: ["type"] }],
  };
  const { attributes, blocks } = partialContentOf(body, schema, new DiagnosticList()).content;
  const own = context.evaluations.length === 0 ? [] : [...attributes.values()];
  const nested = blocks.map((block) => {
    const inner = names.get(typeOf(block));
    if (inner === undefined) return { arguments: [], uses: [] };
    const found =
      block.type === "dynamic"
        ? usesInDynamic(block, inner, context, wanted)
        : usesInBlocks(block.body, inner, context, wanted);
    const hasSiblings = blocks.some((other) => other !== block && typeOf(other) === typeOf(block));
    return { ...found, uses: uncertainIf(wanted === "some" && hasSiblings, found.uses) };
  });
  return {
    arguments: [...own.map(({ expression }) => ({ expression, context })), ...nested.flatMap((each) => each.arguments)],
    uses: [...own.flatMap(({ expression }) => usesIn(expression, [], context)), ...nested.flatMap(({ uses }) => uses)],
  };
}

export function typeOf({ type, labels }: Block): string {
  return type === "dynamic" ? (labels[0] ?? "") : type;
}

const dynamicSchema = {
  attributes: [{ name: "for_each" }, { name: "iterator" }],
  blocks: [{ type: "content", labels: [] }],
};

/** The parts of a `dynamic` block. Undefined for any other block, and if one is missing. */
export function dynamicOf(block: Block): { collection: Expression; iterator: string; content: Body } | undefined {
  if (block.type !== "dynamic") return undefined;
  const { attributes, blocks } = partialContentOf(block.body, dynamicSchema, new DiagnosticList()).content;
  const [collection, renamed] = ["for_each", "iterator"].map((name) => attributes.get(name)?.expression);
  const content = blocks[0]?.body;
  const iterator = renamed === undefined ? block.labels[0] : traversalOf(renamed)?.root;
  return collection && content && iterator !== undefined ? { collection, iterator, content } : undefined;
}

function usesInDynamic(block: Block, names: Names, outer: UseContext, wanted: "all" | "some"): NestedUses {
  const dynamic = dynamicOf(block);
  if (dynamic === undefined) return { arguments: [], uses: [] };
  const { collection, iterator, content } = dynamic;
  const evaluations = iterate(outer.evaluations, {
    collection,
    bind: ([key, value] = [dynamicUnknown, dynamicUnknown]) => new Map([[iterator, objectValue({ key, value })]]),
  });
  const uses = ([member, ...rest]: Selector, at: Evaluations) =>
    member === "key"
      ? []
      : uncertainIf(elementsIn(at, evaluations) !== undefined, usesIn(collection, [anyKey, ...rest], outer));
  const bindings = new Map(outer.bindings).set(iterator, { step: anyKey, uses });
  const inside = usesInBlocks(content, names, { evaluations, bindings }, wanted);
  const mayBeSeveral = outer.evaluations.some((scope) => (sizeOf(outcomeOf(collection, scope)) ?? 2) > 1);
  return {
    ...inside,
    uses: [
      ...usesIn(collection, [anyKey, existence], outer),
      ...uncertainIf(wanted === "some" && mayBeSeveral, inside.uses),
    ],
  };
}
