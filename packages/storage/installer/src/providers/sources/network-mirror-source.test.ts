import { parseVersion } from "@landform/addrs";
import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { answerTo } from "../../../../../../tests/support/http-answer.js";
import { networkMirrorSource } from "./network-mirror-source.js";

const provider = { hostname: "registry.test", namespace: "acme", type: "app" };
const version = parseVersion("1.2.0");
const folder = "https://mirror.test/all/registry.test/acme/app";
const notFound = { kind: "notFound", places: ["provider mirror at https://mirror.test/all/"] };
const failedWith = (text) => ({ kind: "failed", message: expect.stringContaining(text) });

/** A mirror that answers each request with `body`. `changes` replace members of that answer. */
function mirrorWith(
  body,
  { dialect = dialects.tofu, tokens = {}, trustsAllHashes = false, changes = {}, ...head } = {},
) {
  const requests = [];
  const send = async (request) => {
    requests.push({ ...request, url: request.url.href });
    return { ...answerTo(request, body, head), ...changes };
  };
  const limits = { timeoutMs: 1000, retries: 3 };
  const hosts = { dialect, limits, http: { send }, tokenFor: async (host) => tokens[host] };
  const source = networkMirrorSource({ url: new URL("https://mirror.test/all/"), hosts, retries: 2, trustsAllHashes });
  return {
    requests,
    list: (wanted = provider) => source.listVersions(wanted),
    find: () => source.findPackage(provider, version, "linux_amd64"),
  };
}

describe("a request", () => {
  it.each([
    [dialects.terraform, { "mirror.test": "own" }, { Authorization: "Bearer own" }, 3],
    [dialects.tofu, { "registry.test": "another host's" }, {}, 0],
  ])("has only the mirror's token, and the dialect's retries: %#", async (dialect, tokens, credentials, retries) => {
    const { list, find, requests } = mirrorWith({}, { dialect, tokens });
    await list();
    await find();
    const headers = { "X-Terraform-Version": dialect.version, ...credentials };
    const common = { headers, redirects: 5, timeoutMs: 1000, retries };
    expect(requests).toEqual(["index.json", "1.2.0.json"].map((file) => ({ url: `${folder}/${file}`, ...common })));
  });

  it("names an international host in ASCII", async () => {
    const { list, requests } = mirrorWith({});
    await list({ ...provider, hostname: "bücher.test" });
    expect(requests[0].url).toBe("https://mirror.test/all/xn--bcher-kva.test/acme/app/index.json");
  });

  it.each([
    ["{", {}, "invalid response content from mirror server"],
    ["[]", {}, "the document is not a JSON object"],
    ["{}", { type: "text/html" }, "does not have the Content-Type application/json"],
    ["{}", { changes: { headers: new Map() } }, "does not have the Content-Type application/json"],
    [
      "",
      {
        changes: {
          headers: new Map([
            ["content-type", "application/json"],
            ["content-length", "9e15"],
          ]),
        },
      },
      "too large",
    ],
    ["", { status: 401 }, "host mirror.test rejected the given authentication credentials"],
    ["", { status: 403 }, "host mirror.test rejected the given authentication credentials"],
    ["", { status: 500 }, "unsuccessful status 500"],
    ["", { changes: { kind: "httpProblem", message: "refused" } }, "for registry.test/acme/app: refused"],
  ])("fails on the answer %j with %j", async (body, options, reason) => {
    const { list, find } = mirrorWith(body, options);
    expect([await list(), await find()]).toEqual([failedWith(reason), failedWith(reason)]);
  });
});

describe("the versions", () => {
  it("are those of the index that can be read", async () => {
    const { list } = mirrorWith(
      { versions: { "1.2.0": {}, latest: {} } },
      { type: "application/json ; charset=utf-8" },
    );
    expect(await list()).toEqual({ kind: "versions", versions: [version], warnings: [] });
  });

  it.each([
    [{}, 200],
    [{ versions: { latest: {} } }, 200],
    ["", 404],
  ])("are not found in %j with the status %i", async (body, status) => {
    expect(await mirrorWith(body, { status }).list()).toEqual(notFound);
  });
});

describe("a package", () => {
  const indexWith = (hashes) => ({
    archives: { linux_amd64: { url: "app.zip", hashes }, darwin_arm64: { url: "mac.zip", hashes: ["h1:mac"] } },
  });

  it.each([
    [["h1:own"], false, { kind: "hashes", hashes: ["h1:own"], others: [] }],
    [["h1:own"], true, { kind: "hashes", hashes: ["h1:own"], others: ["h1:mac"] }],
    [[], true, { kind: "hashes", hashes: [], others: ["h1:mac"] }],
    [[], false, undefined],
  ])("with the hashes %j has other platforms' only if they are trusted: %s", async (hashes, trustsAllHashes, check) => {
    const url = new URL(`${folder}/app.zip`);
    expect(await mirrorWith(indexWith(hashes), { trustsAllHashes }).find()).toEqual({
      provider,
      version,
      platform: "linux_amd64",
      location: { kind: "remote", url, path: url.pathname, retries: 2, check },
    });
  });

  it("lies beside the index to which the mirror has redirected", async () => {
    const { find } = mirrorWith(indexWith([]), { changes: { url: new URL("https://cdn.test/a/1.2.0.json") } });
    expect((await find()).location.url.href).toBe("https://cdn.test/a/app.zip");
  });

  it.each([
    [{}, 200, { kind: "noPlatform", platform: "linux_amd64" }],
    [{ archives: { darwin_arm64: {} } }, 200, { kind: "noPlatform", platform: "linux_amd64" }],
    [{ archives: { linux_amd64: { url: "https://" } } }, 200, failedWith('invalid URL "https://"')],
    ["", 404, failedWith("has no index of its packages")],
  ])("is missing from %j with the status %i", async (body, status, want) => {
    expect(await mirrorWith(body, { status }).find()).toEqual(want);
  });
});
