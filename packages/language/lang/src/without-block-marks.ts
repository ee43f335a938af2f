import {
  asMap,
  conceal,
  containsMarked,
  elementsOf,
  isSecret,
  listValue,
  type Marks,
  objectValue,
  rawEquals,
  type Value,
  withoutMarks,
} from "@landform/cty";
import { type BlockSchema, emptyBlocks, type NestedBlockSchema } from "@landform/schema";

/**
 * Remove the marks that a `dynamic` block's `for_each` gave to the blocks in a list; their arguments keep them. Terraform
 * and OpenTofu mark only the arguments if the legacy SDK could express the schema, and other sensitive paths would plan
 * an update of their states. The arguments of nested blocks get no marks, so a block that has any is concealed. That
 * also holds for an ephemeral `for_each`, whose values those tools then store.
 */
export function withoutBlockMarks(block: Value, schema: BlockSchema): Value {
  if (block.kind !== "known" || !containsMarked(block)) return block;
  const { value, marks } = withoutMarks(block);
  const members = Array.from(asMap(value), ([name, member]): [string, Value] => {
    const nested = schema.blockTypes.get(name);
    return [name, nested === undefined ? member : inNested(member, nested)];
  });
  const unmarked = objectValue(new Map(members));
  return hasUnmarkedSecrets(value, schema, marks) ? conceal(unmarked, secretLabel) : unmarked;
}

/** A single block never gets the marks of its `for_each`, so it is concealed by the same rule. */
export function concealedSingleBlock(block: Value, schema: BlockSchema, forEachMarks: Marks): Value {
  return hasUnmarkedSecrets(block, schema, forEachMarks) ? conceal(block, secretLabel) : block;
}

const secretLabel = "the sensitive for_each of a dynamic block";

function hasUnmarkedSecrets(block: Value, schema: BlockSchema, forEachMarks: Marks): boolean {
  const isConfidential = isSecret(forEachMarks) || forEachMarks.has("ephemeral");
  return isConfidential && block.kind === "known" && hasNestedBlocks(block, schema);
}

function inNested(blocks: Value, { nesting, block }: NestedBlockSchema): Value {
  if (nesting === "single" || nesting === "group") return withoutBlockMarks(blocks, block);
  if (blocks.kind === "unknown") return withoutMarks(blocks).value;
  if (blocks.type.kind !== "list") return blocks;
  const elements = Array.from(elementsOf(blocks), ([, element]) => withoutBlockMarks(element, block));
  return listValue(blocks.type.element, elements);
}

function hasNestedBlocks(block: Value, schema: BlockSchema): boolean {
  return [...asMap(block)].some(([name, member]) => {
    const nested = schema.blockTypes.get(name);
    if (nested !== undefined) return !rawEquals(member, emptyBlocks(nested));
    // A configured attribute without marks is written as blocks.
    return member.kind !== "null" && member.marks.size === 0;
  });
}
