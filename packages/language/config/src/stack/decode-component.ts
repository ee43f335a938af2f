import { formatLocalProviderConfig } from "@landform/addrs";
import { type DiagnosticSink, formatRange, rangeBetween, type SourceRange } from "@landform/diagnostics";
import {
  type Attribute,
  asStaticList,
  asStaticMap,
  type Block,
  type BodyContent,
  type BodySchema,
  contentOf,
  type Expression,
  parseExpression,
  traversalOf,
} from "@landform/hcl";
import type { DecodeContext } from "../decode/decode-context.js";
import type { ModuleCallBlock } from "../decode/decode-module-call.js";
import { decodeProviderRef } from "../decode/decode-provider-ref.js";
import { decodeBool } from "../decode/literal.js";
import { checkName } from "../decode/names.js";
import { singleBlock } from "../decode/special-blocks.js";
import type { PassedProvider } from "../module.js";
import type { RemovedComponent } from "../stack-components.js";
import { providerAsValue } from "./stack-references.js";

export interface ComponentBlock {
  /** Without inputs, which depend on the variables of the module, and without `dependsOn`. */
  readonly call: ModuleCallBlock;
  readonly inputs: Expression | undefined;
  /** The values that it is made from, and the entries of `depends_on`. */
  readonly expressions: readonly Expression[];
}

export interface RemovalBlock extends Pick<ComponentBlock, "call" | "expressions"> {
  readonly removed: RemovedComponent;
}

const callArguments = [
  { name: "source", required: true },
  { name: "version" },
  { name: "for_each" },
  { name: "providers" },
];
export const componentSchema: BodySchema = {
  attributes: [...callArguments, { name: "inputs" }, { name: "depends_on" }],
  blocks: [],
};
export const removedSchema: BodySchema = {
  attributes: [...callArguments, { name: "from", required: true }],
  blocks: [{ type: "lifecycle", labels: [] }],
};
export const lifecycleSchema: BodySchema = { attributes: [{ name: "destroy" }], blocks: [] };

export function decodeComponent(block: Block, context: DecodeContext, diags: DiagnosticSink): ComponentBlock {
  const content = contentOf(block.body, componentSchema, diags);
  const name = block.labels[0] ?? "";
  checkName(name, "component name", block.labelRanges[0], diags);
  const call = decodeCall(name, block.headerRange, content, context, diags);
  const inputs = content.attributes.get("inputs")?.expression;
  const dependsOn = decodeDependsOn(content.attributes.get("depends_on"), diags);
  return { call, inputs, expressions: [...expressionsOfCall(call), ...(inputs ? [inputs] : []), ...dependsOn] };
}

export function decodeRemoval(block: Block, context: DecodeContext, diags: DiagnosticSink): RemovalBlock | undefined {
  const content = contentOf(block.body, removedSchema, diags);
  const from = content.attributes.get("from")?.expression;
  if (from === undefined) return undefined;
  const { names, key } = addressIn(from) ?? { names: [] };
  const [root, name] = names;
  if (root !== "component" || name === undefined || names.length > 2) {
    const detail = `Write component.NAME or component.NAME[KEY].${root === "stack" ? ' "stack" blocks are not supported.' : ""}`;
    diags.add({ severity: "error", summary: 'Invalid "from" argument', detail, subject: from.range });
    return undefined;
  }
  const range = block.headerRange;
  const call = decodeCall(name, range, content, context, diags);
  const { forEach } = call;
  if (forEach !== undefined && key === undefined) {
    const detail = `With for_each, "from" names one instance for each element. Write component.${name}[each.key].`;
    diags.add({ severity: "error", summary: 'Invalid "from" argument', detail, subject: from.range });
  }
  const destroy = decodeDestroy(content.blocks, context, diags);
  const removed = { name, destroy, fromRange: from.range, range, ...(key && { key }), ...(forEach && { forEach }) };
  return { call, removed, expressions: [...expressionsOfCall(call), ...(key ? [key] : [])] };
}

function decodeDestroy(blocks: readonly Block[], context: DecodeContext, diags: DiagnosticSink): boolean {
  const duplicate = {
    summary: "Duplicate lifecycle block",
    detail: (first: string) => `There is another lifecycle block at ${first}. Merge the two.`,
  };
  const lifecycle = singleBlock(blocks, "lifecycle", duplicate, diags);
  const destroy = lifecycle && contentOf(lifecycle.body, lifecycleSchema, diags).attributes.get("destroy");
  return decodeBool(destroy, context, diags) ?? true;
}

function decodeCall(
  name: string,
  range: SourceRange,
  { attributes }: BodyContent,
  context: DecodeContext,
  diags: DiagnosticSink,
): ModuleCallBlock {
  const source = attributes.get("source");
  const version = attributes.get("version");
  const forEach = attributes.get("for_each")?.expression;
  const providers = attributes.get("providers");
  return {
    name,
    range,
    body: { kind: "synthetic", attributes: new Map(), range, endRange: range },
    ...(source && { source, hasOwnVersion: version !== undefined }),
    ...(version && { version }),
    ...(forEach && { forEach }),
    ...(providers && { providers: decodeProviders(providers, context, diags) }),
  };
}

function expressionsOfCall({ forEach, providers = [] }: ModuleCallBlock): readonly Expression[] {
  return [forEach, ...providers.map(({ inParent }) => inParent.key)].filter((each) => each !== undefined);
}

function decodeProviders(
  attribute: Attribute,
  context: DecodeContext,
  diags: DiagnosticSink,
): readonly PassedProvider[] {
  if (attribute.expression.kind !== "object" && attribute.expression.kind !== "json") {
    diags.add(providerAsValue(attribute.expression.range));
    return [];
  }
  const passed = new Map<string, PassedProvider>();
  for (const item of asStaticMap(attribute.expression, diags) ?? []) {
    const { range } = item.value;
    const inChild = decodeProviderRef(item.key, "providers", context, diags);
    const { names, key } = addressIn(item.value) ?? { names: [] };
    const [root, localName, alias] = names;
    if (root !== "provider" || localName === undefined || alias === undefined || names.length > 3) {
      diags.add(providerAsValue(range));
      continue;
    }
    if (inChild === undefined) continue;
    const name = formatLocalProviderConfig(inChild);
    const previous = passed.get(name);
    if (previous !== undefined) {
      const detail = `${name} is assigned twice, first at ${formatRange(previous.range)}. Remove one of the entries.`;
      diags.add({ severity: "error", summary: "Duplicate provider address", detail, subject: range });
    }
    const inParent = { localName, alias, nameRange: range, range, ...(key && { key }) };
    passed.set(name, { inChild, inParent, range: rangeBetween(item.key.range, range) });
  }
  return [...passed.values()];
}

function decodeDependsOn(attribute: Attribute | undefined, diags: DiagnosticSink): readonly Expression[] {
  const entries = (attribute && asStaticList(attribute.expression, diags)) ?? [];
  for (const entry of entries.filter((each) => addressIn(each)?.names[0] !== "component")) {
    const detail = "A component can depend only on other components. Write component.NAME.";
    diags.add({ severity: "error", summary: "Invalid depends_on target", detail, subject: entry.range });
  }
  return entries.map(inNativeSyntax);
}

interface Address {
  readonly names: readonly string[];
  readonly key?: Expression;
}

/** Reads names that are joined with dots, and one key after them, as in `provider.aws.regional[each.key]`. */
function addressIn(written: Expression): Address | undefined {
  const expression = inNativeSyntax(written);
  const traversal = traversalOf(expression.kind === "index" ? expression.collection : expression);
  if (traversal === undefined) return undefined;
  const names = [traversal.root];
  let key = expression.kind === "index" ? expression.key : undefined;
  for (const step of traversal.steps) {
    if (step.kind === "attribute") names.push(step.name);
    else if (step.kind === "index" && key === undefined && step === traversal.steps.at(-1))
      key = { kind: "literal", value: step.key, range: step.range };
    else return undefined;
  }
  return { names, ...(key && { key }) };
}

/** JSON has an address in a string, with or without `${}` around it. */
function inNativeSyntax(expression: Expression): Expression {
  if (expression.kind !== "json" || expression.json.kind !== "string") return expression;
  const text = expression.json.value.replace(/^\$\{(.*)\}$/s, "  $1");
  const { filename, start } = expression.range;
  const parsed = parseExpression(text, filename, { ...start, column: start.column + 1, byte: start.byte + 1 });
  return parsed.diagnostics.length === 0 ? parsed.value : expression;
}
