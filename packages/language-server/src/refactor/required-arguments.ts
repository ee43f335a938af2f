import type { ModuleNode } from "@landform/config";
import type { Type } from "@landform/cty";
import { appendLineTo, type Block, type NativeBody, placeAt } from "@landform/hcl";
import { attributeType, type BlockSchema } from "@landform/schema";
import { nodeOf } from "../navigate/owners.js";
import type { Document } from "../workspace/document.js";
import type { Workspace } from "../workspace/workspace.js";
import { type Action, textOf } from "./action.js";

/** Add what the resource, data source or module call at `byte` lacks, with empty values. */
export async function requiredArguments(document: Document, byte: number, workspace: Workspace): Promise<Action[]> {
  const [block] = placeAt(document.file.body, byte).blocks;
  if (block?.body.kind !== "native" || textOf(block.closeBraceRange, document) !== "}") return [];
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
  const written = new Set(body?.blocks.map(({ type, labels }) => (type === "dynamic" ? labels[0] : type)));
  const attributes = [...(schema?.attributes ?? [])]
    .filter(([name, { required }]) => required && !body?.attributes.has(name) && !written.has(name))
    .map(([name, attribute]) => `${name} = ${emptyText(attributeType(attribute))}`);
  const blocks = [...(schema?.blockTypes ?? [])]
    .filter(([name, { minItems }]) => minItems > 0 && !written.has(name))
    .map(([name, { block }]) => [`${name} {`, ...missingIn(block), "}"].join("\n"));
  const isFirst = attributes.length + written.size + (body?.attributes.size ?? 0) === 0;
  return [...attributes, ...blocks.map((text, at) => (isFirst && at === 0 ? text : `\n${text}`))];
}

async function schemaOf(
  { type, labels }: Block,
  document: Document,
  workspace: Workspace,
): Promise<BlockSchema | undefined> {
  const analyzed = await workspace.module(document.directory);
  const { managedResources, dataResources, ephemeralResources } = analyzed.root.module;
  const address = (type === "resource" ? labels : [type, ...labels]).join(".");
  const resource = managedResources.get(address) ?? dataResources.get(address) ?? ephemeralResources.get(address);
  const schemas = resource && (await workspace.schemas(analyzed, resource.provider));
  const table = type === "resource" ? "resourceTypes" : type === "data" ? "dataSources" : "ephemeralResourceTypes";
  return schemas?.[table].get(labels[0] ?? "")?.block;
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
