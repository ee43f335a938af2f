import { isRecord } from "@landform/diagnostics";
import { parseDuration } from "@landform/diagnostics/go-time";
import { type AwsSession, callAws, decodeAwsSettings, isAwsProblem, openAwsSession } from "@landform/http";
import { type KeyProvider, keyProblem } from "@landform/state/encryption";
import type { ArgumentSchema, Arguments } from "../arguments.js";
import type { KeyProviderType } from "./key-provider-type.js";

const keySpecs = ["AES_256", "AES_128"] as const;

const session: ArgumentSchema["attributes"] = {
  role_arn: "text",
  session_name: "text",
  duration: "text",
  policy: "text",
  policy_arns: "texts",
};

/** Data keys from AWS Key Management Service. */
export const awsKms: KeyProviderType = {
  arguments: {
    attributes: {
      kms_key_id: "text",
      key_spec: "text",
      encryption_context: "textMap",
      access_key: "text",
      allowed_account_ids: "texts",
      custom_ca_bundle: "text",
      ec2_metadata_service_endpoint: "text",
      ec2_metadata_service_endpoint_mode: "text",
      forbidden_account_ids: "texts",
      http_proxy: "text",
      https_proxy: "text",
      insecure: "flag",
      max_retries: "number",
      no_proxy: "text",
      profile: "text",
      region: "text",
      retry_mode: "text",
      secret_key: "text",
      shared_config_files: "texts",
      shared_credentials_files: "texts",
      skip_credentials_validation: "flag",
      skip_metadata_api_check: "flag",
      skip_requesting_account_id: "flag",
      sts_region: "text",
      token: "text",
      use_dualstack_endpoint: "flag",
      use_fips_endpoint: "flag",
    },
    required: ["kms_key_id", "key_spec"],
    blocks: {
      endpoints: { attributes: { iam: "text", sts: "text" } },
      assume_role: {
        attributes: { ...session, external_id: "text", tags: "textMap", transitive_tag_keys: "texts" },
        required: ["role_arn"],
      },
      assume_role_with_web_identity: {
        attributes: { ...session, web_identity_token: "text", web_identity_token_file: "text" },
      },
    },
  },
  async create(given, context) {
    const settings = decodeAwsSettings(given, context.env);
    const invalid = invalidArgument(given, settings.region);
    if (invalid !== undefined) return keyProblem(invalid);
    const opened = await openAwsSession(settings, context);
    if (opened.kind === "awsSession") return createProvider(opened, given);
    return keyProblem(`errors were encountered in aws kms configuration\n${opened.summary} : ${opened.detail}`);
  },
};

function invalidArgument(given: Arguments, region: string): string | undefined {
  const missing = ["kms_key_id", "key_spec"].find((name) => given.text(name) === "");
  if (missing !== undefined) return `no ${missing} provided`;
  if (keySpecOf(given) === undefined)
    return `invalid key_spec ${given.text("key_spec")}, expected one of [${keySpecs.join(" ")}]`;
  if (region === "") return 'the key\'s region is not known: set "region", or export AWS_REGION or AWS_DEFAULT_REGION';
  if (!/^(?:standard|adaptive|)$/i.test(given.text("retry_mode"))) return 'retry_mode must be "standard" or "adaptive"';
  if (given.texts("allowed_account_ids").length > 0 && given.texts("forbidden_account_ids").length > 0)
    return "only one of allowed_account_ids and forbidden_account_ids can be set";
  const role = ["assume_role", "assume_role_with_web_identity"].find((name) => {
    const duration = given.block(name)?.text("duration");
    return Boolean(duration) && typeof parseDuration(duration ?? "") !== "bigint";
  });
  return role && `the duration of ${role} must be a duration such as "1h30m"`;
}

function keySpecOf(given: Arguments): (typeof keySpecs)[number] | undefined {
  return keySpecs.find((spec) => spec === given.text("key_spec"));
}

async function createProvider(opened: AwsSession, given: Arguments): Promise<KeyProvider> {
  const { DecryptCommand, GenerateDataKeyCommand, KMSClient } = await import("@aws-sdk/client-kms");
  const client = new KMSClient(opened.clientConfig("kms"));
  const KeyId = given.text("kms_key_id");
  const context = encryptionContext(Object.fromEntries(given.textMap("encryption_context")));
  return {
    async newKey() {
      const command = new GenerateDataKeyCommand({ KeyId, KeySpec: keySpecOf(given), EncryptionContext: context });
      const answer = await callAws("KMS: GenerateDataKey", client.send(command));
      if (isAwsProblem(answer)) return keyProblem(`failed to generate key: ${answer.message}`);
      const { Plaintext: key, CiphertextBlob: ciphertext } = answer;
      if (key === undefined || ciphertext === undefined) return keyProblem(`failed to generate key: ${noKey}`);
      const metadata = {
        ciphertext_blob: Buffer.from(ciphertext).toString("base64"),
        ...(context && { encryption_context: context }),
      };
      return { kind: "newKey", key: Buffer.from(key), metadata };
    },
    async storedKey(metadata) {
      const { ciphertext_blob: ciphertext, encryption_context: stored } = isRecord(metadata) ? metadata : {};
      if (typeof ciphertext !== "string" || ciphertext === "") return undefined;
      const input = {
        KeyId,
        CiphertextBlob: Buffer.from(ciphertext, "base64"),
        EncryptionContext: encryptionContext(stored),
      };
      const answer = await callAws("KMS: Decrypt", client.send(new DecryptCommand(input)));
      if (isAwsProblem(answer)) return keyProblem(`: ${answer.message}`);
      return answer.Plaintext === undefined ? keyProblem(noKey) : Buffer.from(answer.Plaintext);
    },
  };
}

const noKey = "KMS answered without a key";

/** Undefined if it is empty. */
function encryptionContext(members: unknown): Record<string, string> | undefined {
  const entries = Object.entries(isRecord(members) ? members : {});
  return entries.length === 0 ? undefined : Object.fromEntries(entries.map(([name, value]) => [name, String(value)]));
}
