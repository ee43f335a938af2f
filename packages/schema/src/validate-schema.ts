import { hasDynamic } from "@landform/cty";
import type { AttributeSchema, BlockSchema, NestedBlockSchema } from "./block-schema.js";
import { attributeType, shapeOf } from "./block-shape.js";

const validBlockName = /^[a-z0-9_]+$/;

/** What is wrong with a schema as such, as `a.b: message`. Empty: nothing. */
export function validateSchema(block: BlockSchema): readonly string[] {
  const problems: string[] = [];
  validateBlock(block, "", problems);
  return problems;
}

function validateBlock(block: BlockSchema, prefix: string, problems: string[]): void {
  for (const [name, attribute] of block.attributes) validateAttribute(attribute, name, prefix, problems);
  for (const [name, nested] of block.blockTypes) {
    const place = prefix + name;
    if (block.attributes.has(name)) problems.push(`${place}: an attribute and a block have this name`);
    else if (!validBlockName.test(name)) problems.push(`${place}: a name consists of a-z, 0-9 and "_"`);
    validateItems(nested, place, problems);
    validateBlock(nested.block, `${place}.`, problems);
  }
}

function validateItems(
  { nesting, minItems, maxItems, block }: NestedBlockSchema,
  place: string,
  problems: string[],
): void {
  const report = (message: string) => problems.push(`${place}: ${message}`);
  if (minItems < 0 || maxItems < 0) report("MinItems or MaxItems is negative");
  switch (nesting) {
    case "single":
      if (minItems !== maxItems) report("a single block's MinItems and MaxItems differ");
      else if (minItems < 0 || minItems > 1) report("a single block's MinItems and MaxItems are 0 or 1");
      return;
    case "group":
      if (minItems !== 0 || maxItems !== 0) report("a group block takes no MinItems or MaxItems");
      return;
    case "map":
      if (minItems !== 0 || maxItems !== 0) report("a map of blocks takes no MinItems or MaxItems");
      return;
    default: {
      if (minItems > maxItems && maxItems !== 0) report("MinItems is above MaxItems");
      if (nesting === "set" && shapeOf(block).isDynamic) report("a set cannot hold attributes of dynamic type");
    }
  }
}

function validateAttribute(attribute: AttributeSchema, name: string, prefix: string, problems: string[]): void {
  const { required, optional, computed, type, nestedType } = attribute;
  const report = (message: string) => problems.push(`${prefix}${name}: ${message}`);
  if (optional !== true && required !== true && computed !== true) report("must set Optional, Required or Computed");
  if (optional === true && required === true) report("cannot set both Optional and Required");
  if (computed === true && required === true) report("cannot set both Computed and Required");
  if (type === undefined && nestedType === undefined) report("either Type or NestedType must be defined");
  if (nestedType === undefined) return;
  if (type !== undefined) problems.push(`${name}: Type and NestedType cannot both be set`);
  if (nestedType.nesting === "set" && hasDynamic(attributeType(attribute)))
    report("a set cannot hold attributes of dynamic type");
  for (const [inner, schema] of nestedType.attributes) validateAttribute(schema, inner, prefix, problems);
}
