import {
  type Attribute,
  attr,
  type Block,
  block,
  type SchemaDefinition,
  types,
  type ValueType,
} from "@landform/provider-sdk";
import { shapeOf } from "@landform/schema";
import type { Choices } from "./choices.js";

/** What the surroundings of a member allow, by the rules of the plugin framework. */
interface Position {
  readonly depth: number;
  readonly allowsDynamic: boolean;
  readonly allowsWriteOnly: boolean;
}

const top: Position = { depth: 0, allowsDynamic: true, allowsWriteOnly: true };
const deepest = 2;

/** A valid schema with attributes of all types and flags, nested attributes, and blocks of all nesting modes. */
export function randomSchema(choices: Choices, position = top): SchemaDefinition {
  const names = position.depth < deepest ? ["part", "rule"].filter((name) => choices.chance(name, 0.45)) : [];
  const blocks = Object.fromEntries(names.map((name) => [name, randomBlock(choices.at(name), position)]));
  return { ...randomAttributes(choices, position), ...blocks };
}

function randomBlock(choices: Choices, position: Position): Block {
  const nesting = choices.pick("nesting", ["single", "group", "list", "set", "map"] as const);
  const create: (members: SchemaDefinition) => Block = block[nesting];
  return create(randomSchema(choices, inside(position, nesting)));
}

function inside({ depth, allowsDynamic, allowsWriteOnly }: Position, nesting: string): Position {
  return {
    depth: depth + 1,
    allowsDynamic: allowsDynamic && (nesting === "single" || nesting === "group"),
    allowsWriteOnly: allowsWriteOnly && nesting !== "set",
  };
}

/** Plans show `id`, `name` and `tags` even when they do not change. */
function randomAttributes(choices: Choices, position: Position): Readonly<Record<string, Attribute>> {
  const more = ["id", "name", "tags", "long_setting", "z"].filter((name) =>
    choices.chance(name, position.depth === 0 ? 0.6 : 0.25),
  );
  return Object.fromEntries(["item", ...more].map((name) => [name, randomAttribute(choices.at(name), position)]));
}

function randomAttribute(choices: Choices, position: Position): Attribute {
  const flags = randomFlags(choices);
  if (position.depth < deepest && choices.chance("nested", 0.25)) return nestedAttribute(choices, position, flags);
  if (choices.chance("default", 0.08)) return attr.string({ default: "usual", sensitive: flags.sensitive });
  const kind = choices.pick("kind", [
    "string",
    "string",
    "number",
    "bool",
    "dynamic",
    "list",
    "set",
    "map",
    "object",
  ] as const);
  const writeOnly = position.allowsWriteOnly && !flags.computed && kind !== "set" && choices.chance("write-only", 0.12);
  const options = { ...flags, writeOnly };
  const element = randomType(choices.at("element"));
  switch (kind) {
    case "string":
      return attr.string(options);
    case "number":
      return attr.number(options);
    case "bool":
      return attr.bool(options);
    case "dynamic":
      return position.allowsDynamic ? attr.dynamic(options) : attr.string(options);
    case "list":
      return attr.list(element, options);
    case "set":
      return attr.set(element, options);
    case "map":
      return attr.map(element, options);
    case "object":
      return attr.object({ first: element, name: types.string }, options);
  }
}

type Flags = ReturnType<typeof randomFlags>;

function randomFlags(choices: Choices) {
  const presence = choices.pick("presence", ["required", "optional", "optional", "computed", "optional computed"]);
  return {
    required: presence === "required",
    optional: presence.includes("optional"),
    computed: presence.includes("computed"),
    sensitive: choices.chance("sensitive", 0.1),
    useStateForUnknown: choices.chance("stable", 0.4),
    ...(choices.chance("replace", 0.06) && { onChange: "replace" as const }),
  };
}

function nestedAttribute(choices: Choices, position: Position, flags: Flags): Attribute {
  const nesting = choices.pick("nesting", ["single", "list", "set", "map"] as const);
  const create: (members: Readonly<Record<string, Attribute>>, options: Flags) => Attribute = attr[`${nesting}Nested`];
  const allowsWriteOnly = position.allowsWriteOnly && !flags.computed;
  return create(randomAttributes(choices, inside({ ...position, allowsWriteOnly }, nesting)), flags);
}

function randomType(choices: Choices): ValueType {
  if (choices.chance("primitive", 0.7))
    return choices.pick<ValueType>("type", [types.string, types.string, types.number, types.bool]);
  const element = randomType(choices.at("element"));
  const object = types.object({ id: types.number, value: element });
  return choices.pick<ValueType>("type", [types.list(element), types.set(element), types.map(element), object]);
}

/** Data sources cannot have write-only attributes. */
export function hasDataSource(schema: SchemaDefinition): boolean {
  return !shapeOf(block.single(schema).schema.block).hasWriteOnly;
}
