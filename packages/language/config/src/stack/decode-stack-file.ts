import { type Diagnostic, DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import {
  type Attribute,
  type Block,
  type Body,
  type BodySchema,
  contentOf,
  type Expression,
  functionCallsIn,
  partialContentOf,
  traversalOf,
} from "@landform/hcl";
import type { DecodeContext } from "../decode/decode-context.js";
import { type DecodedFile, emptyFile } from "../decode/decode-file.js";
import { decodeLocals } from "../decode/decode-locals.js";
import { decodeOutput } from "../decode/decode-output.js";
import type { ProviderBlock } from "../decode/decode-provider.js";
import { checkLocalName } from "../decode/decode-provider-ref.js";
import { decodeRequiredProviders } from "../decode/decode-required-providers.js";
import { decodeVariable, type VariableBlock } from "../decode/decode-variable.js";
import { isModuleMetaName } from "../decode/module-call-schema.js";
import { checkName } from "../decode/names.js";
import { singleBlock } from "../decode/special-blocks.js";
import { withDefaultForNull } from "./bind-component.js";
import { type ComponentBlock, decodeComponent, decodeRemoval, type RemovalBlock } from "./decode-component.js";
import { expressionsOfProvider, providerAsValue } from "./stack-references.js";

/** What one `*.tfcomponent.hcl` or `*.tfcomponent.json` file declares. */
export interface StackFile {
  /** What an ordinary module can declare too. A component is among its module calls. */
  readonly declarations: DecodedFile;
  readonly components: readonly ComponentBlock[];
  readonly removals: readonly RemovalBlock[];
  /** All that can refer to a component. */
  readonly expressions: readonly Expression[];
}

export const fileSchema: BodySchema = {
  attributes: [{ name: "language" }],
  blocks: [
    { type: "required_providers", labels: [] },
    { type: "provider", labels: ["type", "name"] },
    { type: "component", labels: ["name"] },
    { type: "variable", labels: ["name"] },
    { type: "output", labels: ["name"] },
    { type: "locals", labels: [] },
    { type: "removed", labels: [] },
    { type: "stack", labels: ["name"] },
  ],
};

export function decodeStackFile(body: Body, context: DecodeContext, diags: DiagnosticSink): StackFile {
  const { attributes, blocks } = contentOf(body, fileSchema, diags);
  checkEdition(attributes.get("language"), diags);
  const decodeAll = <Decoded>(type: string, decode: (block: Block) => Decoded | undefined): readonly Decoded[] =>
    blocks.filter((block) => block.type === type).flatMap((block) => decode(block) ?? []);
  for (const problem of decodeAll("stack", embeddedStack)) diags.add(problem);
  const requiredProviders = decodeAll("required_providers", (block) => decodeRequiredProviders(block, context, diags));
  const providers = decodeAll("provider", (block) => decodeStackProvider(block, diags));
  const variables = decodeAll("variable", (block) => decodeStackVariable(block, context, diags));
  const locals = decodeAll("locals", (block) => decodeLocals(block, diags)).flat();
  const outputs = decodeAll("output", (block) => decodeOutput(block, context, diags));
  const components = decodeAll("component", (block) => decodeComponent(block, context, diags));
  const removals = decodeAll("removed", (block) => decodeRemoval(block, context, diags));
  const terraform = [{ requiredProviders, backends: [], clouds: [], encryptions: [], providerMetas: [] }];
  const moduleCalls = components.map(({ call }) => call);
  return {
    declarations: { ...emptyFile([]), terraform, providers, variables, locals, outputs, moduleCalls },
    components,
    removals,
    expressions: [
      ...providers.flatMap(expressionsOfProvider),
      ...[...locals, ...outputs].flatMap(({ expression }) => expression ?? []),
      ...[...components, ...removals].flatMap(({ expressions }) => expressions),
    ],
  };
}

function checkEdition(language: Attribute | undefined, diags: DiagnosticSink): void {
  if (language === undefined) return;
  const keyword = traversalOf(language.expression);
  if (keyword?.root === "TFStack2023" && keyword.steps.length === 0) return;
  const detail = "Stacks have only one edition. Write language = TFStack2023, or remove the argument.";
  diags.add({ severity: "error", summary: "Invalid language edition", detail, subject: language.expression.range });
}

function embeddedStack({ labels, headerRange: subject }: Block): Diagnostic {
  const detail = `landform does not run embedded Stacks. Declare the components and providers of "${labels[0]}" in this Stack, or deploy it as a Stack of its own.`;
  return { severity: "error", summary: '"stack" blocks are not supported', detail, subject };
}

export const providerSchema: BodySchema = {
  attributes: [{ name: "for_each" }],
  blocks: [{ type: "config", labels: [] }],
};

function decodeStackProvider(block: Block, diags: DiagnosticSink): ProviderBlock | undefined {
  const { attributes, blocks } = contentOf(block.body, providerSchema, diags);
  const { headerRange: range, labelRanges } = block;
  const [name = "", alias = ""] = block.labels;
  if (!checkLocalName(name, range, diags)) return undefined;
  checkName(alias, "provider configuration name", labelRanges[1], diags);
  const duplicate = {
    summary: "Duplicate config block",
    detail: (first: string) => `There is another config block at ${first}. Merge the two.`,
  };
  const config = singleBlock(blocks, "config", duplicate, diags);
  const body = config?.body ?? { kind: "synthetic", attributes: new Map(), range, endRange: range };
  const forEach = attributes.get("for_each")?.expression;
  return { name, alias, body, range, nameRange: labelRanges[0] ?? range, ...(forEach && { forEach }) };
}

const typeSchema: BodySchema = { attributes: [{ name: "type" }], blocks: [] };

function decodeStackVariable(block: Block, context: DecodeContext, diags: DiagnosticSink): VariableBlock | undefined {
  const type = partialContentOf(block.body, typeSchema, new DiagnosticList()).content.attributes.get("type");
  const providerType = type && functionCallsIn(type.expression).find(({ name }) => name === "providerconfig");
  if (providerType !== undefined) {
    diags.add(providerAsValue(providerType.range));
    return undefined;
  }
  const problems = new DiagnosticList();
  const variable = decodeVariable(block, context, problems);
  // No module block calls a Stack, so its variables may have names such as "version".
  const isAllowedName = isModuleMetaName(variable.name, context);
  for (const problem of problems.items)
    if (!isAllowedName || problem.summary !== "Invalid variable name") diags.add(problem);
  return withDefaultForNull(variable);
}
