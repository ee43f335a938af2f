import { nestedType, textAt } from "@landform/analysis";
import type { ModuleNode } from "@landform/config";
import type { Type } from "@landform/cty";
import { schemasByMode } from "@landform/engine";
import { appendLineTo, type Block, type NativeBody, placeAt } from "@landform/hcl";
import { attributeType, type BlockSchema } from "@landform/schema";
import { resourceOf } from "../values/sites.js";
import type { Document } from "../workspace/document.js";
import { nodeOf } from "../workspace/owners.js";
import type { Workspace } from "../workspace/workspace.js";
import type { Action } from "./action.js";

/** Add what the resource, data source or module call at `byte` lacks, with empty values. */
export async function requiredArguments(document: Document, byte: number, workspace: Workspace): Promise<Action[]> {
  const [block] = placeAt(document.file.body, byte).blocks;
  if (block?.body.kind !== "native" || textAt(document.file, block.closeBraceRange) !== "}") return [];
  const lines =
    block.type === "module"
      ? missingInputs((await nodeOf(document.directory, workspace)).children.get(block.labels[0] ?? ""), block.body)
      : missingIn(await schemaOf(block, document, workspace), block.body);
  return lines.length === 0
    ? []
    : [{ title: "Add the required arguments", edits: [appendLineTo(block, lines.join("\n"))] }];
}

function missingInputs(called: ModuleNode | undefined, body: NativeBody): readonly string[] {
  return [...(called?.module.variables.values() ?? [])]
    .filter((variable) => variable.default === undefined && !body.attributes.has(variable.name))
    .map(({ name, type }) => `${name} = ${emptyText(type)}`);
}

function missingIn(schema: BlockSchema | undefined, body?: NativeBody): readonly string[] {
  const written = new Set(body?.blocks.map(nestedType));
  const attributes = [...(schema?.attributes ?? [])]
    .filter(([name, { required }]) => required && !body?.attributes.has(name) && !written.has(name))
    .map(([name, attribute]) => `${name} = ${emptyText(attributeType(attribute))}`);
  const blocks = [...(schema?.blockTypes ?? [])]
    .filter(([name, { minItems }]) => minItems > 0 && !written.has(name))
    .map(([name, { block }]) => [`${name} {`, ...missingIn(block), "}"].join("\n"));
  const isFirst = attributes.length + written.size + (body?.attributes.size ?? 0) === 0;
  return [...attributes, ...blocks.map((text, at) => (isFirst && at === 0 ? text : `\n${text}`))];
}

async function schemaOf(block: Block, document: Document, workspace: Workspace): Promise<BlockSchema | undefined> {
  const module = await workspace.module(document.directory);
  const resource = resourceOf(block, module.root.module);
  const schemas = resource && (await workspace.schemas(module, resource.provider));
  return schemas && schemasByMode(schemas, resource.mode).get(resource.type)?.block;
}

const emptyTexts: Readonly<Partial<Record<Type["kind"], string>>> = {
  string: '""',
  number: "0",
  bool: "false",
  list: "[]",
  set: "[]",
  tuple: "[]",
  map: "{}",
  object: "{}",
};

const emptyText = ({ kind }: Type): string => emptyTexts[kind] ?? "null";
