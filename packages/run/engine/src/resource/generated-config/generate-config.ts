import { formatLocalProviderConfig, impliedLocalName, type LocalProviderConfig } from "@landform/addrs";
import type { ResourceConfig } from "@landform/config";
import { type Value, withoutMarksDeep } from "@landform/cty";
import { type DiagnosticSink, hasErrors } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { formatSource, parseConfig } from "@landform/hcl";
import { type BlockSchema, configFromState, emptyValue } from "@landform/schema";
import { unknownAsNull } from "@landform/state";
import { concealedLike } from "../marks.js";
import { reportFromProvider } from "../provider-diagnostics.js";
import type { ConfiguredInstance, ResourceBlock } from "../resource-block.js";
import { writeBody } from "./write-body.js";

/** A resource block that was written for an object. */
export interface GeneratedConfig {
  readonly config: ResourceConfig;
  readonly text: string;
}

/** Write the block that a placeholder stands for, so that it declares the instance's object as it is. */
export async function generateConfig(
  { block, config }: ConfiguredInstance,
  object: Value,
  diags: DiagnosticSink,
): Promise<GeneratedConfig | undefined> {
  const written = await generateBody(block, object, diags);
  if (written === undefined) return undefined;
  const { value: body, diagnostics } = parseConfig(formatSource(written), config.body.range.filename);
  for (const diagnostic of diagnostics) diags.add(diagnostic);
  if (hasErrors(diagnostics)) return undefined;
  const { provider, alias } = block.provider.address;
  const local: LocalProviderConfig = { localName: provider.type, ...(alias !== undefined && { alias }) };
  const isImplied = alias === undefined && local.localName === impliedLocalName(config.type);
  const providerArgument = isImplied ? "" : `provider = ${formatLocalProviderConfig(local)}\n`;
  const text = formatSource(`resource "${config.type}" "${config.name}" {\n${providerArgument}${written}}`);
  return { config: { ...config, body }, text };
}

/** The arguments and blocks that declare `object`, chosen by its provider if that can. `undefined` after an error. */
export async function generateBody(
  block: ResourceBlock,
  object: Value,
  diags: DiagnosticSink,
): Promise<string | undefined> {
  const { dialect, schema } = block;
  const marksWriteOnly = hasFeature(dialect, "generatedWriteOnlyComments");
  if (!hasFeature(dialect, "generateResourceConfig"))
    return writeBody(withoutLegacyId(schema.block), object, { from: "state", marksWriteOnly });
  const config = await configOf(block, withoutMarksDeep(object).value, diags);
  // A provider gets no marks, so it may repeat a secret such as a sensitive import ID.
  return config && writeBody(schema.block, concealedLike(config, object), { from: "config", marksWriteOnly });
}

async function configOf(
  { provider, schema, typeName }: ResourceBlock,
  state: Value,
  diags: DiagnosticSink,
): Promise<Value | undefined> {
  if (provider.schemas.capabilities.generateResourceConfig !== true) return configFromState(state, schema.block);
  const { config, diagnostics } = await provider.provider.generateResourceConfig({ typeName, state });
  reportFromProvider(diagnostics, {}, diags);
  if (hasErrors(diagnostics)) return undefined;
  return config.kind === "known" ? unknownAsNull(config) : emptyValue(schema.block);
}

/** The old SDK gives each resource an `id` that is no argument in truth. */
function withoutLegacyId(schema: BlockSchema): BlockSchema {
  const id = schema.attributes.get("id");
  if (id?.optional !== true || id.computed !== true) return schema;
  return { ...schema, attributes: new Map([...schema.attributes].filter(([name]) => name !== "id")) };
}
