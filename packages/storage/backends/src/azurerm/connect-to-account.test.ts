import { chmodSync } from "node:fs";
import path from "node:path";
import { dialects } from "@landform/dialect";
import { HttpClient, signInProblem } from "@landform/http";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { temporaryDirectory } from "../../../../../tests/support/directories.mjs";
import { answerTo } from "../../../../../tests/support/http-answer.js";
import { connectToAccount } from "./connect-to-account.js";
import { withSharedKey } from "./shared-key.js";

const usual = "https://acct.blob.core.windows.net";
const zoned = "https://acct.z1.blob.azure.test";
const account = "/subscriptions/sub/resourceGroups/my%20group/providers/Microsoft.Storage/storageAccounts/acct";
const [listKeys, readAccount] = [`POST ${account}/listKeys`, `GET ${account}`];
const endpoint = (blob) => ({ [readAccount]: { properties: { primaryEndpoints: { blob } } } });
const keys = { [listKeys]: { keys: [{ value: btoa("fetched") }] } };
const problemWith = (text) => signInProblem(expect.stringContaining(text));

const signedWith = (key) => ({
  search: "?comp=list",
  ...withSharedKey({ url: new URL("https://blob.test/c?comp=list") }, "acct", Buffer.from(key)).headers,
});

/** No request leaves the process. Resource Manager has `documents`, and the Azure CLI is signed in to `subscription`. */
async function connect(settings, { documents = {}, dialect = dialects.terraform, subscription = "sub" } = {}) {
  const az = `#!/bin/sh\necho '{"accessToken":"'$4'","expires_on":9e9,"subscription":"${subscription}"}'\n`;
  const directory = temporaryDirectory({ az }, onTestFinished);
  chmodSync(path.join(directory, "az"), 0o755);
  const spy = vi.spyOn(HttpClient.prototype, "send").mockImplementation(async (request) => {
    const isAllowed = request.headers?.authorization === "Bearer --resource=https://management.core.windows.net/";
    const document = isAllowed ? documents[`${request.method} ${request.url.pathname}`] : undefined;
    return answerTo(request, document ?? "", { status: document ? 200 : 403 });
  });
  onTestFinished(() => spy.mockRestore());
  const values = { storage_account_name: "acct", resource_group_name: "my group", ...settings };
  const given = { text: (name) => String(values[name] ?? ""), flag: (name) => values[name] === true };
  const result = await connectToAccount(given, { dialect, env: { PATH: directory }, directory });
  const credentials = async (search = "?comp=list") => {
    await result.send({ url: new URL(`https://blob.test/c${search}`) });
    const [{ url, headers }] = spy.mock.lastCall;
    return { search: url.search, ...headers };
  };
  return { result, credentials };
}

describe("with a secret of the account", () => {
  const access_key = btoa("given");

  it("prefers the access key", async () => {
    const { result, credentials } = await connect({ access_key, sas_token: "sig=1", use_azuread_auth: true });
    expect([result.url, await credentials()]).toEqual([usual, signedWith("given")]);
  });

  it.each([
    ["sv=1&sig=a%2B", "", "?sv=1&sig=a%2B"],
    [" ?sig=1\n", "?comp=list", "?comp=list&sig=1"],
  ])("adds the SAS token %j to the query %j", async (sas_token, search, want) => {
    const { result, credentials } = await connect({ sas_token, use_azuread_auth: true });
    expect([result.url, await credentials(search)]).toEqual([usual, { search: want }]);
  });

  it("finds the account in another cloud", async () => {
    const { result } = await connect({ access_key: `${access_key}\n`, environment: "china" });
    expect(result.url).toBe("https://acct.blob.core.chinacloudapi.cn");
  });

  it.each([
    [{ access_key: "not base64!" }, "access_key is not base64"],
    [{ access_key, environment: "moon" }, 'unknown Azure environment "moon"'],
    [{ access_key, storage_account_name: "a b" }, "is not a URL"],
    [{ access_key, lookup_blob_endpoint: true, resource_group_name: "" }, "blob endpoint of the storage account: set"],
    [{ resource_group_name: "" }, "set resource_group_name, or set one of use_azuread_auth"],
    [{ use_cli: false }, "no Azure credentials are configured"],
    [{ use_cli: false, use_azuread_auth: true }, "no Azure credentials are configured"],
  ])("refuses %j", async (settings, reason) => {
    expect((await connect(settings)).result).toEqual(problemWith(reason));
  });
});

// The fake Azure CLI is a shell script.
describe.skipIf(process.platform === "win32")("with Entra ID", () => {
  const documents = { ...keys, ...endpoint(`${zoned}/`) };

  it("sends a token for the storage service", async () => {
    const { result, credentials } = await connect({ use_azuread_auth: true }, { documents });
    const authorization = "Bearer --resource=https://storage.azure.com";
    expect([result.url, await credentials("")]).toEqual([usual, { search: "", authorization }]);
  });

  it.each([
    ["Terraform looks the endpoint up too", {}, { documents }, zoned],
    ["Terraform may be denied the endpoint", {}, { documents: keys }, usual],
    ["OpenTofu keeps the usual endpoint", {}, { documents, dialect: dialects.tofu }, usual],
    ["OpenTofu looks it up if told to", { lookup_blob_endpoint: true }, { documents, dialect: dialects.tofu }, zoned],
  ])("fetches the access key: %s", async (_, settings, options, url) => {
    const { result, credentials } = await connect(settings, options);
    expect([result.url, await credentials()]).toEqual([url, signedWith("fetched")]);
  });

  it.each([
    [{}, { subscription: "" }, "set subscription_id"],
    [{}, {}, "cannot look up the access key of the storage account: management.azure.com answered 403"],
    [{}, { documents: { [listKeys]: { keys: [] } } }, "the answer does not contain it"],
    [{ lookup_blob_endpoint: true }, { documents: keys }, "cannot look up the blob endpoint"],
  ])("says which look-up has failed: %#", async (settings, options, reason) => {
    expect((await connect(settings, options)).result).toEqual(problemWith(reason));
  });
});
