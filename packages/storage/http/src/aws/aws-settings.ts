import { parseDuration } from "@landform/diagnostics/go-time";
import type { ProcessEnvironment } from "@landform/system";
import { expandPath } from "./expand-path.js";

/** How to reach AWS, and as whom. Empty text means that the environment or the profile decides. */
export interface AwsSettings {
  readonly region: string;
  readonly stsRegion: string;
  readonly endpoints: Readonly<Partial<Record<AwsService, string>>>;
  readonly usesFips: boolean;
  readonly usesDualStack: boolean;
  readonly maxAttempts: number;
  readonly retryMode: string;
  readonly insecure: boolean;
  readonly caBundle: string;
  /** Variables that arguments override: proxies and the metadata service. */
  readonly env: ProcessEnvironment;
  /** The proxy for HTTPS if no argument or variable names one. */
  readonly fallbackHttpsProxy?: string;
  readonly keys: { readonly accessKeyId: string; readonly secretAccessKey: string; readonly sessionToken: string };
  readonly profile: string;
  /** A profile that gave way to keys in the environment. Its `ca_bundle` still counts. */
  readonly overriddenProfile?: string;
  /** Search for credentials as Terraform before 1.6 does. */
  readonly usesOlderChain?: boolean;
  readonly files: AwsFiles;
  readonly role: AssumedRole | undefined;
  readonly webIdentity: WebIdentity | undefined;
  readonly allowedAccounts: readonly string[];
  readonly forbiddenAccounts: readonly string[];
}

/** As spelled in a `services` section of the shared configuration. */
export type AwsService = "dynamodb" | "iam" | "kms" | "s3" | "signin" | "sso" | "sso_oidc" | "sts";

/** Files to read instead of `~/.aws/config` and `~/.aws/credentials`. */
export interface AwsFiles {
  readonly config?: readonly string[];
  readonly credentials?: readonly string[];
}

export interface AssumedRole {
  readonly arn: string;
  readonly sessionName?: string | undefined;
  readonly durationSeconds?: number | undefined;
  readonly externalId?: string | undefined;
  readonly policy?: string | undefined;
  readonly policyArns?: readonly string[];
  readonly sourceIdentity?: string | undefined;
  readonly tags?: ReadonlyMap<string, string>;
  readonly transitiveTagKeys?: readonly string[];
}

export interface WebIdentity extends AssumedRole {
  readonly token?: string | undefined;
  readonly tokenFile?: string | undefined;
}

/** The arguments of a block. One that is not set is empty, 0, false or undefined. */
export interface AwsArguments {
  text(name: string): string;
  flag(name: string): boolean;
  number(name: string): number;
  texts(name: string): readonly string[];
  textMap(name: string): ReadonlyMap<string, string>;
  block(name: string): AwsArguments | undefined;
}

/** Everything comes from the environment and the profile. */
export const defaultAwsSettings: AwsSettings = {
  region: "",
  stsRegion: "",
  endpoints: {},
  usesFips: false,
  usesDualStack: false,
  maxAttempts: 5,
  retryMode: "",
  insecure: false,
  caBundle: "",
  env: {},
  keys: { accessKeyId: "", secretAccessKey: "", sessionToken: "" },
  profile: "",
  files: {},
  role: undefined,
  webIdentity: undefined,
  allowedAccounts: [],
  forbiddenAccounts: [],
};

/** Decode the arguments that the `s3` backend and the `aws_kms` key provider share. */
export function decodeAwsSettings(given: AwsArguments, env: ProcessEnvironment): AwsSettings {
  const endpoint = (name: AwsService) => given.block("endpoints")?.text(name) ?? "";
  const [config, credentials] = [given.texts("shared_config_files"), given.texts("shared_credentials_files")];
  const [role, web] = [given.block("assume_role"), given.block("assume_role_with_web_identity")];
  return {
    region: given.text("region") || env.AWS_REGION || env.AWS_DEFAULT_REGION || "",
    stsRegion: given.text("sts_region"),
    endpoints: { dynamodb: endpoint("dynamodb"), s3: endpoint("s3"), sso: endpoint("sso"), sts: endpoint("sts") },
    usesFips: given.flag("use_fips_endpoint"),
    usesDualStack: given.flag("use_dualstack_endpoint"),
    maxAttempts: given.number("max_retries") || defaultAwsSettings.maxAttempts,
    retryMode: given.text("retry_mode"),
    insecure: given.flag("insecure"),
    caBundle: expandPath(given.text("custom_ca_bundle"), env),
    env: overriddenVariables(given),
    keys: {
      accessKeyId: given.text("access_key"),
      secretAccessKey: given.text("secret_key"),
      sessionToken: given.text("token"),
    },
    profile: given.text("profile"),
    files: { ...(config.length > 0 && { config }), ...(credentials.length > 0 && { credentials }) },
    role: role && decodeRole(role),
    webIdentity: web && decodeWebIdentity(web, env),
    allowedAccounts: given.texts("allowed_account_ids"),
    forbiddenAccounts: given.texts("forbidden_account_ids"),
  };
}

function overriddenVariables(given: AwsArguments): ProcessEnvironment {
  const variables = {
    HTTP_PROXY: given.text("http_proxy"),
    HTTPS_PROXY: given.text("https_proxy"),
    NO_PROXY: given.text("no_proxy"),
    AWS_EC2_METADATA_DISABLED: given.flag("skip_metadata_api_check") ? "true" : "",
    AWS_EC2_METADATA_SERVICE_ENDPOINT: given.text("ec2_metadata_service_endpoint"),
    AWS_EC2_METADATA_SERVICE_ENDPOINT_MODE: given.text("ec2_metadata_service_endpoint_mode"),
  };
  return Object.fromEntries(Object.entries(variables).filter(([, value]) => value !== ""));
}

function decodeRole(given: AwsArguments): AssumedRole {
  const nanoseconds = parseDuration(given.text("duration"));
  return {
    arn: given.text("role_arn"),
    sessionName: given.text("session_name"),
    durationSeconds: typeof nanoseconds === "bigint" ? Number(nanoseconds / 1_000_000_000n) : undefined,
    externalId: given.text("external_id"),
    policy: given.text("policy").trim(),
    policyArns: given.texts("policy_arns"),
    sourceIdentity: given.text("source_identity"),
    tags: given.textMap("tags"),
    transitiveTagKeys: given.texts("transitive_tag_keys"),
  };
}

function decodeWebIdentity(given: AwsArguments, env: ProcessEnvironment): WebIdentity {
  const role = decodeRole(given);
  return {
    ...role,
    arn: role.arn || env.AWS_ROLE_ARN || "",
    sessionName: role.sessionName || env.AWS_ROLE_SESSION_NAME,
    token: given.text("web_identity_token") || env.AWS_WEB_IDENTITY_TOKEN,
    tokenFile: expandPath(given.text("web_identity_token_file"), env) || env.AWS_WEB_IDENTITY_TOKEN_FILE,
  };
}
