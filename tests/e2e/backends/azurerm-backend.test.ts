// @module-tag long
import { execFileSync } from "node:child_process";
import { createHmac } from "node:crypto";
import { chmodSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { haveTofu, type Sandbox, sandbox } from "../../support/sandbox.js";
import { azureToken, storageAccountKey } from "../../support/servers/azure-cloud.mjs";
import { haveAzurite, startAzurite } from "../../support/servers/azurite.mjs";
import { backendBlock } from "../../support/servers/loopback.mjs";
import { encryptedWith, testSharedState, toolIn } from "../../support/shared-state.js";
import { describeStoreContract } from "../../support/store-contract.js";

describe.skipIf(!haveAzurite)("the azurerm backend (needs azurite-blob)", () => {
  let server: Awaited<ReturnType<typeof startAzurite>>;
  beforeAll(async () => {
    server = await startAzurite();
  });
  afterAll(() => server?.close());

  describeStoreContract({ configure: (name) => ({ files: { "main.tf": server.block(name) }, env: server.env }) });
  testSharedState("azurerm", () => server);

  const cloud = "https://arm.azure.test";
  const entra = { use_azuread_auth: true, tenant_id: "tenant", client_id: "client" };

  /** Put a stand-in for `az` in the directory, and return a PATH that finds it. */
  function withAzureCli(here: Sandbox): string {
    here.write({
      az: `#!/bin/sh\necho "$@" > az-arguments\necho '{"accessToken":"${azureToken(cloud)}","expires_on":4102444800,"subscription":"sub"}'\n`,
    });
    chmodSync(path.join(here.directory, "az"), 0o700);
    return `${here.directory}${path.delimiter}${process.env.PATH}`;
  }

  /** Run `init` with `settings` in place of the access key. Returns also what the stand-in cloud received. */
  async function init(settings: object, variables: Record<string, string> = {}, dialect?: string) {
    const { access_key: _, ...common } = server.settings("a b/ü.tfstate");
    const here = sandbox({
      "main.tf": `${backendBlock("azurerm", { ...common, ...settings })}output "o" { value = timestamp() }`,
      "id-token": "from-file\n",
    });
    const { certFile, keyFile } = server.certificate;
    const pfx = ["-in", certFile, "-inkey", keyFile, "-passout", "pass:pw", "-out", "client.pfx"];
    execFileSync("openssl", ["pkcs12", "-export", ...pfx], { cwd: here.directory });
    server.cloud.requests.length = 0;
    const ours = toolIn(
      here,
      {
        ...server.env,
        PATH: withAzureCli(here),
        AZURE_POD_IDENTITY_AUTHORITY_HOST: server.cloud.url,
        ...variables,
      },
      undefined,
      dialect,
    );
    const result = await ours.run("init");
    const received = server.cloud.requests.map(
      ({ url, body }) => `${url.href} ${[...new URLSearchParams(body)].join(" ")}`,
    );
    return { ...result, here, ours, received: received.join("\n") };
  }

  it.each([
    { name: "a client secret", settings: entra, env: { ARM_CLIENT_SECRET: "s3cret" }, sent: "client_secret,s3cret" },
    {
      name: "a client certificate",
      settings: { ...entra, client_certificate_path: "client.pfx", client_certificate_password: "pw" },
      sent: "client_assertion,eyJ",
    },
    {
      name: "GitHub Actions",
      settings: { ...entra, use_oidc: true },
      env: { ACTIONS_ID_TOKEN_REQUEST_URL: `${cloud}/github?v=2`, ACTIONS_ID_TOKEN_REQUEST_TOKEN: "t" },
      sent: "client_assertion,github for api://AzureADTokenExchange",
    },
    ...[
      { dialect: "terraform", sent: "client_assertion,github" },
      { dialect: "tofu", sent: "client_assertion,from-file" },
    ].map(({ dialect, sent }) => ({
      name: `GitHub Actions in an AKS pod, as ${dialect}`,
      settings: { ...entra, use_oidc: true },
      env: {
        ACTIONS_ID_TOKEN_REQUEST_URL: `${cloud}/github`,
        ACTIONS_ID_TOKEN_REQUEST_TOKEN: "t",
        AZURE_FEDERATED_TOKEN_FILE: "id-token",
      },
      dialect,
      sent,
    })),
    {
      name: "the key from Resource Manager, which also has the endpoint",
      settings: { ...entra, use_azuread_auth: false, resource_group_name: "group" },
      env: { ARM_CLIENT_SECRET: "s3cret", ARM_SUBSCRIPTION_ID: "sub" },
      sent: "/storageAccounts/acct?",
    },
    {
      name: "Azure Pipelines",
      settings: { ...entra, use_oidc: true, ado_pipeline_service_connection_id: "c1" },
      env: { ARM_OIDC_REQUEST_URL: `${cloud}/devops`, ARM_OIDC_REQUEST_TOKEN: "t" },
      sent: "client_assertion,devops for c1",
    },
    {
      name: "AKS workload identity",
      settings: { use_azuread_auth: true, use_aks_workload_identity: true },
      env: { AZURE_TENANT_ID: "tenant", AZURE_CLIENT_ID: "client", AZURE_FEDERATED_TOKEN_FILE: "id-token" },
      sent: "client_assertion,from-file",
    },
    {
      name: "a managed identity",
      settings: { ...entra, use_msi: true, msi_endpoint: `${cloud}/custom/identity/oauth2/token` },
      sent: /custom\/identity.*client_id=client/,
    },
    {
      name: "the key and endpoint from Resource Manager",
      settings: { ...entra, use_azuread_auth: false, resource_group_name: "group", lookup_blob_endpoint: true },
      env: { ARM_CLIENT_SECRET: "s3cret", ARM_SUBSCRIPTION_ID: "sub" },
      sent: "/storageAccounts/acct/listKeys",
    },
  ])("signs in with $name", async ({ settings, env, dialect, sent }) => {
    const { code, text, stderr, received } = await init(settings, env, dialect);
    expect([code, stderr], text).toEqual([0, ""]);
    expect(received).toMatch(sent);
  });

  it("takes the token and the subscription from the Azure CLI", async () => {
    const { code, text, here } = await init({ use_cli: true, resource_group_name: "group" });
    expect(code, text).toBe(0);
    expect(here.read("az-arguments")).toBe(`account get-access-token --output=json --resource=${cloud}\n`);
  });

  it.skipIf(!haveTofu)("shares a state encrypted through azure_vault with OpenTofu (needs tofu)", async () => {
    const settings = {
      vault_uri: "https://keys.azure.test",
      vault_key_name: "key",
      key_length: 32,
      metadata_host: "arm.azure.test",
    };
    const here = sandbox({ "main.tf": encryptedWith("azure_vault", settings) });
    const env = { ...server.env, PATH: withAzureCli(here) };
    const [ours, theirs] = [toolIn(here, env, undefined, "tofu"), toolIn(here, env, "tofu")];
    expect(await ours.run("apply", "-auto-approve", "-var=v=secret-one")).toMatchObject({ code: 0, stderr: "" });
    expect(here.read("terraform.tfstate")).not.toContain("secret-one");
    expect(here.read("az-arguments")).toContain("--resource=https://azure.test");
    expect(await theirs.ok("apply", "-auto-approve", "-var=v=two", "-no-color")).toContain('"secret-one" -> "two"');
    expect(await ours.ok("output", "-raw", "v")).toBe("two");
  });

  it("writes with a SAS token, and keeps snapshots", async () => {
    const query = { sv: "2018-11-09", ss: "b", srt: "sco", sp: "rwdlc", se: "2100-01-01T00:00:00Z" };
    const signed = ["acct", query.sp, query.ss, query.srt, "", query.se, "", "", query.sv, ""].join("\n");
    const sig = createHmac("sha256", Buffer.from(storageAccountKey, "base64")).update(signed).digest("base64");
    const { ours } = await init({ sas_token: `?${new URLSearchParams({ ...query, sig })}`, snapshot: true });
    await ours.ok("apply", "-auto-approve");
    expect((await server.api("GET", "states?restype=container&comp=list&include=snapshots")).text).toContain(
      "<Snapshot>",
    );
  });

  it.each([
    { settings: {}, want: "set resource_group_name, or set one of use_azuread_auth" },
    { settings: entra, want: "no Azure credentials are configured" },
    { settings: { ...entra, client_secret: "wrong" }, want: "AADSTS7000215" },
    { settings: { ...entra, client_certificate_path: "client.pfx" }, want: "client_certificate_password is wrong" },
    { settings: { access_key: "d3Jvbmc=" }, want: "Authorization" },
    { settings: { access_key: storageAccountKey, container_name: "absent" }, want: "404 ContainerNotFound" },
  ])("reports $want", async ({ settings, want }) => {
    const { code, text } = await init(settings);
    expect([code, text]).toEqual([1, expect.stringContaining(want)]);
  });
});
