import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { forbidStandardError } from "../../../../../tests/support/standard-error.js";
import { HttpClient } from "../http-client.js";
import { isSignInProblem } from "../sign-in/sign-in.js";
import { type GoogleSignIn, signInToGoogle } from "./google-sign-in.js";

const dialect = { name: "tofu", productName: "OpenTofu", version: "1.12.6", registryHost: "r" } as const;
const http = new HttpClient({ dialect, env: {} });
const key = generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ type: "pkcs8", format: "pem" });

/** Stands in for the token, federation, impersonation and metadata services. Each token says how it was obtained. */
const server = createServer(async ({ url = "", headers }, response) => {
  const body = Buffer.concat(await response.req.toArray()).toString();
  requests.push(body);
  const form = new URLSearchParams(body);
  const isRefused = form.get("refresh_token") === "revoked";
  const source = form.get("subject_token") ?? form.get("grant_type")?.split(":").at(-1) ?? "machine";
  const account = /serviceAccounts\/(.*):generateAccessToken/.exec(url)?.[1];
  const impersonated = {
    accessToken: `${account} by ${headers.authorization?.slice(7)}`,
    expireTime: "2100-01-01T00:00:00Z",
  };
  const answer = isRefused
    ? { error: "invalid_grant" }
    : account
      ? impersonated
      : { access_token: source, expires_in: 3600 };
  response.writeHead(isRefused ? 400 : 200, { "content-type": "application/json" }).end(JSON.stringify(answer));
});
const requests: string[] = [];
const folder = mkdtempSync(path.join(tmpdir(), "landform-google-"));
let host = "";

beforeAll(async () => {
  await once(server.listen(0, "127.0.0.1"), "listening");
  host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  writeFileSync(path.join(folder, "id-token"), "from-ci");
  writeFileSync(path.join(folder, "key.json"), json(serviceAccount));
});
beforeEach(() => void requests.splice(0));
beforeEach(forbidStandardError);
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

const json = (credentials: object) => JSON.stringify(credentials).replaceAll("HOST", () => host);
const serviceAccount = {
  type: "service_account",
  client_email: "a@b",
  private_key: key,
  token_uri: "http://HOST/token",
};
const user = {
  type: "authorized_user",
  client_id: "c",
  client_secret: "s",
  refresh_token: "r",
  token_uri: "http://HOST/token",
};
const impersonationUrl = "http://HOST/v1/projects/-/serviceAccounts/ci@p:generateAccessToken";
const federation = {
  type: "external_account",
  audience: "//iam.googleapis.com/projects/1/locations/global/workloadIdentityPools/p/providers/p",
  subject_token_type: "urn:ietf:params:oauth:token-type:jwt",
  token_url: "http://HOST/sts",
  credential_source: { file: path.join(folder, "id-token") },
};

/** The token after two requests for it, or the problem. */
async function token(
  settings: Partial<GoogleSignIn>,
  variables: Record<string, string> = {},
): Promise<string | undefined> {
  const env = {
    HOME: folder,
    GCE_METADATA_HOST: host,
    GOOGLE_IAM_CREDENTIALS_CUSTOM_ENDPOINT: `http://${host}/v1/`,
    ...variables,
  };
  const authorize = await signInToGoogle({ scope: "scope", ...settings }, { env, http, directory: folder });
  const result = isSignInProblem(authorize) ? authorize : await authorize().then(authorize);
  return isSignInProblem(result) ? result.message : result.headers.authorization;
}

function stubEnvironment(variables: Record<string, string>): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

describe("signInToGoogle", () => {
  it.each([
    { credentials: serviceAccount, want: "jwt-bearer", calls: 1 },
    { credentials: user, want: "refresh_token", calls: 1 },
    { credentials: federation, want: "from-ci", calls: 1 },
    {
      credentials: {
        ...federation,
        credential_source: {
          url: "http://HOST/id",
          format: { type: "json", subject_token_field_name: "access_token" },
        },
      },
      want: "machine",
      calls: 2,
    },
    {
      credentials: { ...user, type: "external_account_authorized_user", token_url: "http://HOST/sts" },
      want: "refresh_token",
      calls: 1,
    },
    {
      credentials: { ...federation, service_account_impersonation_url: impersonationUrl },
      want: "ci@p by from-ci",
      calls: 2,
    },
    {
      credentials: {
        type: "impersonated_service_account",
        service_account_impersonation_url: impersonationUrl,
        source_credentials: user,
      },
      want: "ci@p by refresh_token",
      calls: 2,
    },
  ])("obtains and reuses $want", async ({ credentials, want, calls }) => {
    expect(await token({ credentials: json(credentials) })).toBe(`Bearer ${want}`);
    expect(requests).toHaveLength(calls);
  });

  it.each([
    { settings: {}, env: {}, want: "machine" },
    { settings: { credentials: "~/key.json" }, env: { GOOGLE_OAUTH_ACCESS_TOKEN: "own" }, want: "own" },
    { settings: { credentials: "~/key.json" }, env: {}, want: "jwt-bearer" },
    { settings: {}, env: { GOOGLE_APPLICATION_CREDENTIALS: "key.json" }, want: "jwt-bearer" },
    { settings: { impersonate: "x@p" }, env: {}, want: "x@p by machine" },
  ])("with $settings and $env", async ({ settings, env, want }) => {
    expect(await token(settings, env)).toBe(`Bearer ${want}`);
  });

  // The library reads the variables of these two sources from the process.
  it("exchanges a request that is signed with AWS's keys", async () => {
    stubEnvironment({ AWS_REGION: "eu-west-1", AWS_ACCESS_KEY_ID: "AKIAOWN", AWS_SECRET_ACCESS_KEY: "s" });
    const source = { environment_id: "aws1", regional_cred_verification_url: "http://HOST/{region}" };
    expect(await token({ credentials: json({ ...federation, credential_source: source }) })).toMatch(
      /^Bearer .*AKIAOWN.*eu-west-1/,
    );
  });

  it("exchanges the token that a program prints", async () => {
    stubEnvironment({ GOOGLE_EXTERNAL_ACCOUNT_ALLOW_EXECUTABLES: "1" });
    const file = path.join(folder, "answer.json");
    const answer = { version: 1, success: true, token_type: federation.subject_token_type, id_token: "from-program" };
    writeFileSync(file, json(answer));
    const credentials = json({ ...federation, credential_source: { executable: { command: `cat "${file}"` } } });
    expect(await token({ credentials })).toBe("Bearer from-program");
  });

  it("uses what gcloud has stored", async () => {
    writeFileSync(path.join(folder, "application_default_credentials.json"), json(user));
    expect(await token({}, { CLOUDSDK_CONFIG: folder })).toBe("Bearer refresh_token");
  });

  it.each([user, { type: "service_account" }])("leaves console.warn as it was, for a $type", async (credentials) => {
    const { warn } = console;
    await token({ credentials: json(credentials) });
    expect(console.warn).toBe(warn);
  });

  it("impersonates through delegates", async () => {
    expect(await token({ accessToken: "own", impersonate: "x@p", delegates: ["d@p"] })).toBe("Bearer x@p by own");
    expect(JSON.parse(requests[0] ?? "")).toMatchObject({
      delegates: ["projects/-/serviceAccounts/d@p"],
      scope: ["scope"],
    });
  });

  it.each([
    { credentials: { ...user, refresh_token: "revoked" }, want: "cannot sign in to Google Cloud: invalid_grant" },
    { credentials: { ...serviceAccount, private_key: "?" }, want: "cannot sign in to Google Cloud" },
    { credentials: { type: "service_account" }, want: "invalid Google credentials" },
  ])("reports $want", async ({ credentials, want }) => {
    expect(await token({ credentials: json(credentials) })).toContain(want);
  });

  it("does not print a key that was given in place of its path", async () => {
    expect(await token({}, { GOOGLE_APPLICATION_CREDENTIALS: json(user) })).toBe(
      "GOOGLE_APPLICATION_CREDENTIALS must be the path of a file; put JSON in GOOGLE_CREDENTIALS",
    );
  });
});
