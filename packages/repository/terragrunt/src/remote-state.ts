import { asString, compareStrings, string, type Value, withoutMarksDeep } from "@landform/cty";
import type { DiagnosticSink } from "@landform/diagnostics";
import { formatValue, quoteText } from "@landform/hcl";
import { generatedFile } from "./generated-files.js";
import { ifExists } from "./language.js";
import { checkedMembers, flagIn, type Section, sectionOfObject, textIn, unitError } from "./section.js";
import type { GeneratedFile, UnitBackend } from "./unit.js";

/** The arguments with which Terragrunt creates a backend's bucket and table. The backend never sees them. */
const bootstrapArguments: Readonly<Record<string, RegExp>> = {
  s3: /^(?:skip_bucket_\w+|skip_object_ownership|skip_location_constraint|(?:skip_)?accesslogging_\w+|bucket_sse_\w+|s3_bucket_tags|dynamodb_table_tags|disable_bucket_update|enable_bucket_root_access|enable_lock_table_ssencryption|disable_aws_client_checksums)$/,
  gcs: /^(?:project|location|gcs_bucket_labels|skip_bucket_versioning|skip_bucket_creation|enable_bucket_policy_only)$/,
  azurerm:
    /^(?:location|tags|account_(?:tier|kind|replication_type)|access_tier|skip_(?:resource_group|storage_account|container)_creation|skip_versioning|enable_soft_delete|soft_delete_retention_days|allow_blob_public_access|minimum_tls_version|msi_resource_id|assign_blob_data_role|principal_id)$/,
};

const generateFields = { path: { type: string, required: true }, if_exists: ifExists };

/** Decode a `remote_state` whose values are all known. */
export function decodeRemoteState(
  section: Section,
  diags: DiagnosticSink,
): { readonly backend: UnitBackend; readonly file?: GeneratedFile } {
  const { range, values } = section;
  const members = (name: string): Map<string, Value> => {
    const given = values.get(name);
    const found = checkedMembers(name, given && withoutMarksDeep(given).value, range, diags) ?? [];
    return new Map([...found].sort(([a], [b]) => compareStrings(a, b)));
  };
  const type = textIn(section, "backend") ?? "";
  const config = backendArguments(type, members("config"));
  const bootstrapOptions = new Map([...members("config")].filter(([name]) => !config.has(name)));
  const common = { type, config, bootstrapOptions, disablesInit: flagIn(section, "disable_init") === true, range };
  const encryption = members("encryption");
  const generate = values.get("generate");
  if (generate === undefined) {
    if (encryption.size > 0)
      diags.add(unitError("Encryption needs a generated file", 'Add "generate" to this remote_state.', range));
    const overrides = [...config].flatMap(([name, value]) =>
      value.kind === "null" ? [] : `${name}=${optionText(value)}`,
    );
    return { backend: { ...common, overrides } };
  }
  const blocks = [
    hclBlockText(`backend ${quoteText(type)}`, argumentLines(config)),
    ...encryptionBlock(encryption, section, diags),
  ];
  const settings = sectionOfObject("generate", generate, generateFields, range, diags);
  const file = generatedFile(settings, `${hclBlockText("terraform", blocks)}\n`);
  return { backend: { ...common, overrides: undefined }, file };
}

function backendArguments(type: string, given: ReadonlyMap<string, Value>): ReadonlyMap<string, Value> {
  const bootstrap = Object.hasOwn(bootstrapArguments, type) ? bootstrapArguments[type] : undefined;
  const kept = [...given].filter(([name]) => bootstrap?.test(name) !== true);
  const renamed = kept.map(
    ([name, value]) => [type === "s3" && name === "lock_table" ? "dynamodb_table" : name, value] as const,
  );
  return new Map(renamed.sort(([a], [b]) => compareStrings(a, b)));
}

function encryptionBlock(
  given: ReadonlyMap<string, Value>,
  { range }: Section,
  diags: DiagnosticSink,
): readonly string[] {
  if (given.size === 0) return [];
  const provider = given.get("key_provider");
  const name = provider?.kind === "known" && provider.type.kind === "string" ? asString(provider) : "";
  if (!/^\w+$/.test(name)) diags.add(unitError("Missing required argument", 'encryption needs "key_provider".', range));
  const method = ["method = method.aes_gcm.default"];
  return [
    hclBlockText("encryption", [
      hclBlockText(
        `key_provider "${name}" "default"`,
        argumentLines([...given].filter(([key]) => key !== "key_provider")),
      ),
      hclBlockText('method "aes_gcm" "default"', [`keys = key_provider.${name}.default`]),
      hclBlockText("state", method),
      hclBlockText("plan", method),
    ]),
  ];
}

function optionText(value: Value): string {
  return value.type.kind === "string" ? asString(value) : formatValue(value);
}

function argumentLines(values: Iterable<readonly [string, Value]>): readonly string[] {
  return [...values].map(([name, value]) => `${name} = ${formatValue(value)}`);
}

function hclBlockText(header: string, lines: readonly string[]): string {
  return [`${header} {`, ...lines, "}"].join("\n");
}
