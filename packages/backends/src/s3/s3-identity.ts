import { readFile } from "node:fs/promises";
import {
  type AwsCredentials,
  awsCredentials,
  awsCredentialsFrom,
  awsProfileKeys,
  type HttpClient,
  readAwsProfile,
  textsOf,
} from "@landform/http";
import { parseDuration } from "@landform/lang";
import type { BackendContext, BackendProblem } from "../backend.js";
import { type AwsService, askAws } from "./aws-service.js";
import { renewingCredentials } from "./renewing-credentials.js";
import type { AssumedRole, IdentitySettings, S3Settings } from "./s3-settings.js";
import { serviceUrl } from "./service-url.js";

export interface FoundIdentity {
  readonly credentials?: AwsService["credentials"];
  readonly diagnostics: readonly BackendProblem[];
}

/** Who the user is for Amazon; checked by asking it, unless that is not wanted. */
export async function findIdentity(
  settings: S3Settings,
  http: HttpClient,
  context: BackendContext,
): Promise<FoundIdentity> {
  const { identity } = settings;
  const sts: AwsService = {
    http,
    title: "STS",
    name: "sts",
    region: identity.stsRegion || settings.region,
    retries: settings.retries,
  };
  const url = new URL(serviceUrl("sts", settings));
  const find = () => credentialsOf(identity, { sts, url, context });
  const found = await find();
  if (typeof found === "string" && (identity.role ?? identity.webIdentity) !== undefined)
    return { diagnostics: [failure("Cannot assume IAM Role", found)] };
  if (typeof found !== "object") return { diagnostics: [noCredentials(context, found)] };
  const problems = await verify(identity, found, { sts, url, context });
  return { credentials: renewingCredentials(found, find), diagnostics: problems };
}

interface Asking {
  readonly sts: AwsService;
  readonly url: URL;
  readonly context: BackendContext;
}

/** A string says why a role cannot be assumed or a `credential_process` failed. */
async function credentialsOf(identity: IdentitySettings, asking: Asking): Promise<AwsCredentials | string | undefined> {
  const { webIdentity, role } = identity;
  const own = webIdentity ? await assumeWithToken(webIdentity, asking) : await ownCredentials(identity, asking);
  if (own === undefined || typeof own === "string" || role === undefined) return own;
  return assume(role, own, asking);
}

async function ownCredentials(
  { accessKeyId, secretAccessKey, sessionToken, ...identity }: IdentitySettings,
  asking: Asking,
): Promise<AwsCredentials | string | undefined> {
  if (accessKeyId !== "" && secretAccessKey !== "")
    return { accessKeyId, secretAccessKey, ...(sessionToken !== "" && { sessionToken }) };
  const { profile, files, skipsMachine, machineEndpoint } = identity;
  const { http } = asking.sts;
  const env: BackendContext["env"] = {
    ...asking.context.env,
    ...(skipsMachine && { AWS_EC2_METADATA_DISABLED: "true" }),
    ...(machineEndpoint !== "" && { AWS_EC2_METADATA_SERVICE_ENDPOINT: machineEndpoint }),
  };
  if (profile === "") {
    const keys = await awsCredentialsFrom("Environment", env, http);
    if (keys !== undefined) return keys;
    const { AWS_WEB_IDENTITY_TOKEN_FILE: tokenFile, AWS_ROLE_ARN: arn, AWS_ROLE_SESSION_NAME: sessionName = "" } = env;
    if (tokenFile && arn) return assumeWithToken({ ...noRole, arn, sessionName, token: "", tokenFile }, asking);
  }
  return profileCredentials(profile, files, { ...asking, context: { ...asking.context, env } });
}

/** Follows a chain of `source_profile`; `chain` has the profiles that led here. An empty name is the default profile. */
async function profileCredentials(
  profile: string,
  files: IdentitySettings["files"],
  asking: Asking,
  chain: readonly string[] = [],
): Promise<AwsCredentials | string | undefined> {
  const { env } = asking.context;
  const { http } = asking.sts;
  const name = profile || env.AWS_PROFILE || "default";
  const settings = await readAwsProfile(name, env, files);
  const keys = awsProfileKeys(settings);
  if (chain.length > 0 && keys !== undefined) return keys;
  if (chain.includes(name)) return `source_profile forms a cycle: ${[...chain, name].join(", ")}`;
  const role = roleOfProfile(settings);
  if (role.arn === "") return awsCredentials(profile, env, http, files);
  const tokenFile = settings.get("web_identity_token_file");
  if (tokenFile !== undefined) return assumeWithToken({ ...role, token: "", tokenFile }, asking);
  const source = settings.get("source_profile");
  const base =
    source === undefined
      ? (keys ?? (await awsCredentialsFrom(settings.get("credential_source") ?? "", env, http)))
      : await profileCredentials(source, files, asking, [...chain, name]);
  return typeof base === "object" ? assume(role, base, asking) : base;
}

function roleOfProfile(settings: ReadonlyMap<string, string>): AssumedRole {
  const text = (name: string) => settings.get(name) ?? "";
  return {
    ...noRole,
    arn: text("role_arn"),
    sessionName: text("role_session_name"),
    externalId: text("external_id"),
    duration: text("duration_seconds"),
  };
}

const noRole: AssumedRole = {
  arn: "",
  sessionName: "",
  duration: "",
  externalId: "",
  policy: "",
  policyArns: [],
  sourceIdentity: "",
  tags: {},
  transitiveTagKeys: [],
};

function assume(role: AssumedRole, credentials: AwsCredentials, { sts, url }: Asking) {
  return askForRole({ ...sts, credentials: async () => credentials }, url, "AssumeRole", roleParameters(role));
}

async function assumeWithToken(
  role: NonNullable<IdentitySettings["webIdentity"]>,
  { sts, url }: Asking,
): Promise<AwsCredentials | string> {
  const token = role.token || (await readFile(role.tokenFile, "utf8").catch(() => ""));
  if (token === "") return `no web identity token: ${JSON.stringify(role.tokenFile)} could not be read`;
  return askForRole(sts, url, "AssumeRoleWithWebIdentity", { ...roleParameters(role), WebIdentityToken: token });
}

async function askForRole(
  service: AwsService,
  url: URL,
  operation: string,
  parameters: Readonly<Record<string, string>>,
): Promise<AwsCredentials | string> {
  const answer = await askSts(service, url, operation, parameters);
  if (answer.kind === "awsProblem") return answer.message;
  const document = answer.body.toString();
  const [accessKeyId] = textsOf("AccessKeyId", document);
  const [secretAccessKey] = textsOf("SecretAccessKey", document);
  const [sessionToken] = textsOf("SessionToken", document);
  const [expiration] = textsOf("Expiration", document);
  if (accessKeyId === undefined || secretAccessKey === undefined) return `${operation}: no credentials in the answer`;
  return {
    accessKeyId,
    secretAccessKey,
    ...(sessionToken !== undefined && { sessionToken }),
    ...(expiration !== undefined && { expiration }),
  };
}

function askSts(service: AwsService, url: URL, operation: string, parameters: Readonly<Record<string, string>>) {
  return askAws(service, {
    operation,
    url,
    method: "POST",
    headers: { "content-type": "application/x-www-form-urlencoded" },
    body: new URLSearchParams({ Action: operation, Version: "2011-06-15", ...parameters }).toString(),
  });
}

function roleParameters(role: AssumedRole): Readonly<Record<string, string>> {
  const seconds = secondsOf(role.duration);
  const parameters: Record<string, string> = {
    RoleArn: role.arn,
    RoleSessionName: role.sessionName || `landform-${Date.now()}`,
    ...(seconds > 0 && { DurationSeconds: String(seconds) }),
    ...(role.externalId !== "" && { ExternalId: role.externalId }),
    ...(role.policy !== "" && { Policy: role.policy }),
    ...(role.sourceIdentity !== "" && { SourceIdentity: role.sourceIdentity }),
  };
  role.policyArns.forEach((arn, index) => {
    parameters[`PolicyArns.member.${index + 1}.arn`] = arn;
  });
  Object.entries(role.tags).forEach(([key, value], index) => {
    parameters[`Tags.member.${index + 1}.Key`] = key;
    parameters[`Tags.member.${index + 1}.Value`] = value;
  });
  role.transitiveTagKeys.forEach((key, index) => {
    parameters[`TransitiveTagKeys.member.${index + 1}`] = key;
  });
  return parameters;
}

function secondsOf(duration: string): number {
  if (/^\d+$/.test(duration)) return Number(duration);
  const nanoseconds = parseDuration(duration);
  return typeof nanoseconds === "bigint" ? Number(nanoseconds / 1_000_000_000n) : 0;
}

async function verify(
  { skipsValidation, allowedAccounts, forbiddenAccounts }: IdentitySettings,
  credentials: AwsCredentials,
  { sts, url }: Asking,
): Promise<readonly BackendProblem[]> {
  const isLimited = allowedAccounts.length > 0 || forbiddenAccounts.length > 0;
  if (skipsValidation && !isLimited) return [];
  const answer = await askSts({ ...sts, credentials: async () => credentials }, url, "GetCallerIdentity", {});
  if (answer.kind === "awsProblem")
    return [failure(`validating provider credentials: retrieving caller identity from STS: ${answer.message}`)];
  const [account = ""] = textsOf("Account", answer.body.toString());
  const isAllowed =
    !forbiddenAccounts.includes(account) && (allowedAccounts.length === 0 || allowedAccounts.includes(account));
  return isAllowed ? [] : [failure("Invalid account ID", `AWS account ID not allowed: ${account}`)];
}

function noCredentials({ dialect }: BackendContext, reason: string | undefined): BackendProblem {
  const page =
    dialect.name === "tofu"
      ? "https://opentofu.org/docs/language/settings/backends/s3"
      : "https://developer.hashicorp.com/terraform/language/backend/s3";
  return failure(
    "No valid credential sources found",
    `Please see ${page}\nfor more information about providing credentials.${reason === undefined ? "" : `\n\nError: ${reason}`}`,
  );
}

function failure(summary: string, detail = ""): BackendProblem {
  return { severity: "error", summary, detail };
}
