// @module-tag long
import { once } from "node:events";
import { createServer } from "node:http";
import process from "node:process";
import { text } from "node:stream/consumers";
import { afterAll, beforeEach, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

/** The access keys that signed requests to S3. The key of a role is `CALLER-ROLE`. */
const signers = new Set<string>();
let sessions = 0;

/** STS, a container's credentials endpoint, and an empty bucket. The first session of the role "brief" has expired. */
const server = createServer((request, response) => {
  void text(request).then((body) => {
    const signer = /Credential=([^/]*)/.exec(request.headers.authorization ?? "")?.[1] ?? "token";
    const role = new URLSearchParams(body).get("RoleArn")?.split("/")[1];
    if (request.url === "/container") return response.end('{"AccessKeyId":"container","SecretAccessKey":"s"}');
    if (role !== undefined) {
      const [key, year] = role === "brief" && sessions++ === 0 ? ["expired", 2000] : [`${signer}-${role}`, 2200];
      const result = `${new URLSearchParams(body).get("Action")}Result`;
      return response.end(
        `<R><${result}><Credentials><AccessKeyId>${key}</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken><Expiration>${year}-01-01T00:00:00Z</Expiration></Credentials><AssumedRoleUser><Arn>${arn(role)}</Arn></AssumedRoleUser></${result}></R>`,
      );
    }
    signers.add(signer);
    if (request.url?.includes("list-type")) return response.end("<ListBucketResult/>");
    return response.writeHead(404).end("<Error><Code>NoSuchKey</Code></Error>");
  });
}).listen(0, "127.0.0.1");
await once(server, "listening");
const address = server.address();
const url = `http://127.0.0.1:${typeof address === "object" ? address?.port : ""}`;
afterAll(() => void server.close());
beforeEach(() => signers.clear());

const arn = (name: string) => `arn:aws:iam::123456789012:role/${name}`;
const role = (name: string, source: string) => `[profile ${name}]\nrole_arn = ${arn(name)}\n${source}`;
const keys = "aws_access_key_id = stored\naws_secret_access_key = s";
const profiles = [
  `[profile keys]\n${keys}`,
  "[profile regional]\nregion = us-east-1",
  "[profile helper]\ncredential_process = false",
  `[profile program]\ncredential_process = echo '{"Version":1,"AccessKeyId":"printed","SecretAccessKey":"hidden"}'`,
  `[profile future]\ncredential_process = echo '{"Version":2,"AccessKeyId":"printed","SecretAccessKey":"hidden"}'`,
  role("chained", "source_profile = program"),
  role("first", "source_profile = keys"),
  role("second", "source_profile = first"),
  role("brief", "source_profile = keys"),
  role("own", `source_profile = own\n${keys}`),
  role("cycle", "source_profile = cycle"),
  role("task", "credential_source = EcsContainer"),
  role("web", "web_identity_token_file = token"),
];
const withoutAws = Object.fromEntries(
  Object.keys(process.env)
    .filter((name) => name.startsWith("AWS_"))
    .map((name) => [name, ""]),
);
const pod = { AWS_WEB_IDENTITY_TOKEN_FILE: "token", AWS_ROLE_ARN: arn("pod") };

it.each<{ body: string; env: Record<string, string>; want: string[] }>([
  { body: 'profile = "brief"', env: {}, want: ["stored-brief"] },
  { body: 'profile = "second"', env: {}, want: ["stored-first-second"] },
  { body: 'profile = "own"', env: {}, want: ["stored-own"] },
  { body: 'profile = "cycle"', env: {}, want: [] },
  { body: 'profile = "regional"', env: {}, want: ["container"] },
  { body: 'profile = "keys"\nshared_config_files = ["~/profiles"]', env: {}, want: ["stored"] },
  { body: 'profile = "keys"\nshared_config_files = ["$HOME/profiles"]', env: {}, want: ["stored"] },
  { body: "", env: { AWS_PROFILE: "task" }, want: ["container-task"] },
  { body: "", env: { AWS_PROFILE: "web" }, want: ["token-web"] },
  { body: "", env: { AWS_PROFILE: "helper" }, want: [] },
  { body: "", env: { AWS_PROFILE: "program" }, want: ["printed"] },
  { body: "", env: { AWS_PROFILE: "chained" }, want: ["printed-chained"] },
  { body: "", env: { AWS_PROFILE: "future" }, want: [] },
  { body: "", env: { AWS_PROFILE: "misspelled" }, want: [] },
  { body: 'endpoints = { s3 = "http://a b" }', env: {}, want: [] },
  { body: "forbidden_account_ids = [null]", env: {}, want: ["container"] },
  { body: "", env: pod, want: ["token-pod"] },
  { body: "", env: { ...pod, AWS_ACCESS_KEY_ID: "exported", AWS_SECRET_ACCESS_KEY: "s" }, want: ["exported"] },
  { body: 'profile = "keys"', env: pod, want: ["stored"] },
  { body: 'access_key = "given"\nsecret_key = "s"', env: pod, want: ["given"] },
])("the s3 backend with $body and $env signs as $want", async ({ body, env, want }) => {
  const main = `terraform {
      backend "s3" {
        bucket = "states"
        key = "k"
        region = "us-east-1"
        skip_credentials_validation = true
        skip_requesting_account_id = true
        ${body}
      }
    }`;
  const box = sandbox({ profiles: profiles.join("\n"), token: "a token", "main.tf": main });
  const variables = {
    ...withoutAws,
    HOME: box.directory,
    AWS_CONFIG_FILE: "profiles",
    AWS_ENDPOINT_URL: url,
    AWS_CONTAINER_CREDENTIALS_FULL_URI: `${url}/container`,
    ...env,
  };
  const { code, stderr } = await box.run(["init"], { dialect: "terraform", env: variables });
  expect(stderr).toMatch(want.length === 0 ? /No valid credential|cycle|invalid s3 endpoint/ : /^$/);
  expect(stderr).not.toContain("hidden");
  expect({ code, signers: [...signers] }).toEqual({ code: want.length === 0 ? 1 : 0, signers: want });
});

it("downloads modules as the profile's role", async () => {
  const box = sandbox({ profiles: profiles.join("\n"), "main.tf": `module "m" { source = "s3::${url}/b/m.zip" }` });
  const env = { ...withoutAws, AWS_CONFIG_FILE: "profiles", AWS_PROFILE: "first", AWS_ENDPOINT_URL: url };
  const { stderr } = await box.run(["get"], {
    env: { ...env, HOME: box.directory, AWS_EC2_METADATA_DISABLED: "true" },
  });
  expect(stderr).toContain("NoSuchKey");
  expect([...signers]).toEqual(["stored-first"]);
});
