// @module-tag long
import { realpathSync, renameSync, rmSync } from "node:fs";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import { describe, expect, it } from "vitest";
import { ZipFile } from "yazl";
import { required } from "../../support/installation-play.js";
import { platform } from "../../support/provider-mirror.js";
import {
  type Answers,
  certificate,
  generateSigningKey,
  type RegistryAnswer,
  startRegistry,
  startWebServer,
} from "../../support/provider-registry.js";
import { sandbox } from "../../support/sandbox.js";

const usualKey = await generateSigningKey();
const download = `my_org/alpha/1.0.0/download/${platform.replace("_", "/")}`;
const withoutKeys: Answers = {
  [download]: ({ body }) => ({ body: { ...(body as object), signing_keys: { gpg_public_keys: [] } } }),
};

/** A root that uses a module and a provider at `addressed`, and local registries that a `host` block calls `asked`. */
async function setUp(
  addressed: string,
  asked: string,
  { answers = {} as Answers, isOpenTofu = false, backend = "", key = usualKey } = {},
) {
  const zip = new ZipFile();
  zip.addBuffer(Buffer.from('output "x" { value = 1 }\n'), "main.tf");
  zip.end();
  const documents = new Map<string, RegistryAnswer>();
  const modules = await startWebServer(documents);
  const location = `${modules.url}net.zip`;
  documents.set("ex/net/aws/versions", { body: { modules: [{ versions: [{ version: "2.0.0" }] }] } });
  documents.set(
    "ex/net/aws/2.0.0/download",
    isOpenTofu ? { body: { location } } : { status: 204, headers: { "X-Terraform-Get": location }, body: "" },
  );
  documents.set("net.zip", { body: await buffer(zip.outputStream) });
  const providers = await startRegistry([{ provider: "my_org/alpha", version: "1.0.0" }], { answers, key });
  const box = sandbox();
  box.write({
    "main.tf": `${required(`${addressed}/my_org/alpha`)}module "net" { source = "${addressed}/ex/net/aws" }\n`,
    "backend.tf": `terraform {\n${backend}\n}\n`,
    "cli.tfrc": `host "${asked}" {\n services = { "providers.v1" = "${providers.url}", "modules.v1" = "${modules.url}" }\n}
credentials "${addressed}" { token = "addressed" }
credentials "${asked}" { token = "asked" }\n`,
  });
  const settings = {
    TF_CLI_CONFIG_FILE: path.join(box.directory, "cli.tfrc"),
    SSL_CERT_FILE: certificate,
    // A request for any host but the local ones fails at once.
    HTTPS_PROXY: "http://127.0.0.1:1",
  };
  const run = (argv: string[], env = {}) => box.run(argv, { dialect: "terraform", env: { ...settings, ...env } });
  return { box, run, requests: () => [...modules.requests, ...providers.requests] };
}

describe("LANDFORM_REGISTRY", () => {
  const env = { LANDFORM_REGISTRY: "registry.opentofu.org" };
  const hosts = ["registry.terraform.io", "registry.opentofu.org"] as const;

  it("downloads from the other registry with that one's token, and keeps the addresses", async () => {
    const { box, run, requests } = await setUp(...hosts, { isOpenTofu: true, answers: withoutKeys });
    expect(await run(["init"], env)).toMatchObject({ code: 0, stderr: "" });
    expect(box.read(".terraform.lock.hcl")).toContain('provider "registry.terraform.io/my_org/alpha"');
    expect(box.read(".terraform/modules/modules.json")).toContain("registry.terraform.io/ex/net/aws");
    expect(requests()).toEqual(
      expect.arrayContaining(["ex/net/aws/versions Bearer asked", `${download} Bearer asked`]),
    );
    expect(requests().join()).not.toContain("addressed");
  });

  it("refuses another build than the locked one, until providers lock has added its checksums", async () => {
    const { box, run } = await setUp(...hosts, { isOpenTofu: true });
    const original = `zh:${"0".repeat(64)}`;
    box.write({
      ".terraform.lock.hcl": `provider "${hosts[0]}/my_org/alpha" {\n version = "1.0.0"\n hashes = ["${original}"]\n}\n`,
    });
    const refused = await run(["init", "-no-color"], env);
    expect([refused.code, refused.stderr]).toEqual([1, expect.stringMatching(/LANDFORM_REGISTRY.*providers\s+lock/s)]);
    expect((await run(["providers", "lock"], env)).code).toBe(0);
    expect((await run(["init"], env)).code).toBe(0);
    expect(box.read(".terraform.lock.hcl")).toContain(original);
  });

  it("keeps its packages apart in a plugin cache, and still uses a locked one from the usual registry", async () => {
    const { box, run, requests } = await setUp(...hosts, { isOpenTofu: true });
    const release = `${hosts[0]}/my_org/alpha/1.0.0/${platform}`;
    const [usual, apart] = ["cache", `cache/via-${hosts[1]}`].map((top) => path.join(box.directory, top, release));
    const linked = () => realpathSync(path.join(box.directory, ".terraform/providers", release));
    const withCache = { ...env, TF_PLUGIN_CACHE_DIR: path.join(box.directory, "cache") };
    box.write({ [`cache/${release}/terraform-provider-alpha`]: "another build" });
    expect((await run(["init"], withCache)).code).toBe(0);
    expect(box.read(`cache/${release}/terraform-provider-alpha`)).toBe("another build");
    expect(linked()).toBe(realpathSync(apart));

    rmSync(usual, { recursive: true });
    renameSync(apart, usual);
    const downloads = () => requests().filter((request) => request.includes(download)).length;
    const before = downloads();
    expect((await run(["init"], withCache)).code).toBe(0);
    expect([linked(), downloads()]).toEqual([realpathSync(usual), before]);
  });

  it.each([
    { host: "registry.opentofu.org", more: { OPENTOFU_ENFORCE_GPG_VALIDATION: "true" } },
    { host: "mirror.test", more: {} },
  ])("demands a signature from $host with $more", async ({ host, more }) => {
    const { run } = await setUp(hosts[0], host, { answers: withoutKeys });
    expect((await run(["init", "-no-color"], { LANDFORM_REGISTRY: host, ...more })).stderr).toMatch(/unknown\s+issuer/);
  });

  it("must be the name of a host", async () => {
    const { run } = await setUp(...hosts);
    const { stderr } = await run(["init", "-no-color"], { LANDFORM_REGISTRY: "https://registry.opentofu.org" });
    expect(stderr.replace(/\s+/g, " ")).toContain('LANDFORM_REGISTRY is "https://registry.opentofu.org"');
  });
});

describe("localterraform.com", () => {
  const workspace = 'organization = "o"\nworkspaces { name = "w" }';

  it.each([
    { backend: `cloud {\nhostname = "TFE.test"\n${workspace}\n}`, env: {} },
    { backend: `cloud {\n${workspace}\n}`, env: { TF_CLOUD_HOSTNAME: "tfe.test" } },
    { backend: `backend "remote" {\nhostname = "tfe.test"\n${workspace}\n}`, env: {} },
  ])("is the host of $backend", async ({ backend, env }) => {
    const { box, run, requests } = await setUp("localterraform.com", "tfe.test", { backend });
    expect(await run(["init", "-backend=false"], env)).toMatchObject({ code: 0, stderr: "" });
    expect(box.read(".terraform.lock.hcl")).toContain('provider "localterraform.com/my_org/alpha"');
    expect(requests()).toEqual(
      expect.arrayContaining(["ex/net/aws/versions Bearer asked", `${download} Bearer asked`]),
    );
  });

  it("is the host that -backend-config gave", async () => {
    const { box, run } = await setUp("localterraform.com", "tfe.test", { backend: 'backend "remote" {}' });
    const backend = { type: "remote", config: { hostname: "tfe.test" } };
    box.write({ ".terraform/terraform.tfstate": JSON.stringify({ version: 3, backend }) });
    expect(await run(["get"])).toMatchObject({ code: 0, stderr: "" });
  });
});

it("passes over a listed version that does not parse", async () => {
  const versions = ["latest", "1.0.0"].map((version) => ({ version }));
  const answers = { "my_org/alpha/versions": () => ({ body: { versions } }) };
  const { run } = await setUp("reg.test", "reg.test", { answers });
  expect((await run(["init", "-no-color"])).stdout).toContain("Installed reg.test/my_org/alpha v1.0.0");
});

it("verifies a key on a curve for which the bundle needs a helper", async () => {
  const key = await generateSigningKey("Example", "brainpoolP256r1");
  const { run } = await setUp("reg.test", "reg.test", { key });
  expect((await run(["init", "-no-color"])).stdout).toContain(`key ID ${key.id}`);
});
