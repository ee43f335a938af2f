// @module-tag long
import { createHash } from "node:crypto";
import { readdirSync } from "node:fs";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import type { Dialect } from "@landform/dialect";
import { HttpClient } from "@landform/http";
import { loadCliConfig, ModuleSources, ServiceHosts } from "@landform/installer";
import { describe, expect, it } from "vitest";
import { ZipFile } from "yazl";
import { required } from "../../support/installation-play.js";
import { platform } from "../../support/provider-mirror.js";
import { archiveOf, certificate, type RegistryAnswer, startWebServer } from "../../support/provider-registry.js";
import { sandbox } from "../../support/sandbox.js";

const tofu: Dialect = {
  name: "tofu",
  productName: "OpenTofu",
  version: "1.12.6",
  registryHost: "registry.opentofu.org",
};
const http = new HttpClient({ dialect: tofu, env: { SSL_CERT_FILE: certificate } });
const imageType = "application/vnd.oci.image.manifest.v1+json";
const indexType = "application/vnd.oci.image.index.v1+json";
const basic = { authorization: `Basic ${btoa("u:p")}`, challenge: 'Basic realm="r"' };

const digestOf = (content: string | Buffer) => `sha256:${createHash("sha256").update(content).digest("hex")}`;
const descriptor = (content: string | Buffer, mediaType = "archive/zip") => ({
  mediaType,
  digest: digestOf(content),
  size: content.length,
});

function manifest(type: string, fields: object, mediaType = imageType) {
  const body = JSON.stringify({
    schemaVersion: 2,
    mediaType,
    artifactType: `application/vnd.opentofu.${type}`,
    ...fields,
  });
  return { body, headers: { "Content-Type": mediaType, "Docker-Content-Digest": digestOf(body) } };
}

const zip = new ZipFile();
zip.addBuffer(Buffer.from('output "a" { value = 1 }\n'), "sub/main.tf");
zip.end();
const archive = await buffer(zip.outputStream);
const layer = descriptor(archive);
const withLayers = (...layers: readonly object[]) => manifest("modulepkg", { layers });
const image = withLayers(descriptor("readme", "text/plain"), layer);
const latest = "v2/m/manifests/latest";
const blob = `v2/m/blobs/${layer.digest}`;
const pinned = `v2/m/manifests/${digestOf(image.body)}`;

/** A registry with the module package `m`, and a directory whose CLI configuration has credentials for it. */
async function start(answers: Readonly<Record<string, RegistryAnswer>> = {}) {
  const documents = new Map<string, RegistryAnswer>(
    Object.entries({ [latest]: image, [pinned]: image, [blob]: { body: archive }, ...answers }),
  );
  const { url, requests } = await startWebServer(documents);
  const { host } = new URL(url);
  const box = sandbox({
    config: `oci_credentials "${host}" {
  username = "u"
  password = "p"
}
provider_installation {
  oci_mirror {
    repository_template = "${host}/\${type}"
    include             = ["example.com/ex/*"]
  }
}`,
  });
  const env = {
    TF_CLI_CONFIG_FILE: path.join(box.directory, "config"),
    SSL_CERT_FILE: certificate,
    HOME: box.directory,
  };
  /** The problem, or "installed". */
  const pull = async (suffix = "", dialect = tofu): Promise<string> => {
    const hosts = new ServiceHosts({ dialect, env, http, cliConfig: (await loadCliConfig(env, dialect)).value });
    const problem = await new ModuleSources(hosts, env).fetch(
      `oci://${host}/m${suffix}`,
      path.join(box.directory, "m"),
    );
    const files = problem === undefined ? ["config", "m", "m/sub", "m/sub/main.tf"] : ["config"];
    expect(readdirSync(box.directory, { recursive: true }).sort()).toEqual(files);
    return problem?.message.replace(/^error downloading '.*?': /, "").replaceAll(host, "HOST") ?? "installed";
  };
  return { url, host, requests, box, env, pull, init: () => box.run(["init", "-no-color"], { env, dialect: "tofu" }) };
}

describe("an oci:// package", () => {
  it.each([
    ["", "installed"],
    [`?digest=${digestOf(image.body)}`, "installed"],
    ["?tag=v2", "resolving tag: HOST/m:v2: not found"],
    ["?tag=../x", 'invalid reference: invalid tag "../x"'],
    ["?tag=a&tag=b", 'too many "tag" arguments'],
    [`?tag=a&digest=${layer.digest}`, 'cannot set both "tag" and "digest" arguments'],
    ["?digest=md5:00", "invalid digest: unsupported digest algorithm"],
    ["?ref=a", 'unsupported argument "ref"'],
    [":v1", 'invalid reference: invalid repository "m:v1"'],
  ])("at m%s", async (suffix, want) => {
    expect(await (await start()).pull(suffix)).toBe(want);
  });

  it.each([
    ["does not name an image manifest", latest, manifest("modulepkg", {}, indexType)],
    ["unexpected artifact type", latest, manifest("provider-target", { layers: [layer] })],
    ["has no layer", latest, withLayers()],
    ["multiple layers", latest, withLayers(layer, layer)],
    ["invalid digest", latest, withLayers({ ...layer, digest: "../x" })],
    ["no valid size", latest, withLayers({ ...layer, size: -1 })],
    ["does not match digest", latest, { ...image, body: `${image.body} ` }],
    ["too large", latest, { body: " ".repeat(5 << 20), isEndless: true }],
    ["403: denied: no", latest, { status: 403, body: { errors: [{ code: "DENIED", message: "no" }] } }],
    ["mismatched digest", blob, { body: Buffer.alloc(layer.size) }],
    ["size is not", blob, { body: Buffer.alloc(layer.size + 1), isEndless: true }],
  ])("is rejected: %s", async (want, name, answer) => {
    expect(await (await start({ [name]: answer })).pull()).toContain(want);
  });

  it("must match the requested digest, whatever the registry reports", async () => {
    const { pull } = await start({ [pinned]: withLayers(layer) });
    expect(await pull(`?digest=${digestOf(image.body)}`)).toContain("does not match digest");
  });

  it("is unknown to Terraform", async () => {
    expect(await (await start()).pull("", { ...tofu, name: "terraform" })).toBe(
      "download not supported for scheme 'oci'",
    );
  });
});

describe("authentication", () => {
  const bearer = (realm: string) => ({
    ...image,
    requires: { authorization: "Bearer t", challenge: `Bearer realm="${realm}",service="a,b"` },
  });

  it("exchanges the password for a token, and reuses the token", async () => {
    const service = await start({
      "?scope=repository%3Am%3Apull&service=a%2Cb": { body: { token: "t" }, requires: basic },
    });
    const { pull, requests } = await start({ [latest]: bearer(service.url) });
    expect(await pull()).toBe("installed");
    expect(requests).toEqual([latest, `${latest} Bearer t`, `${blob} Bearer t`]);
  });

  it("refuses a token service without TLS", async () => {
    const { pull } = await start({ [latest]: bearer("http://localhost/") });
    expect(await pull()).toContain("is not an https: URL");
  });

  it("sends no credentials to the target of a redirect", async () => {
    const storage = await start();
    const { pull } = await start({
      [blob]: { status: 307, headers: { Location: storage.url + blob }, body: "", requires: basic },
    });
    expect(await pull()).toBe("installed");
    expect(storage.requests).toEqual([blob]);
  });

  it("ignores a challenge from the target of a redirect", async () => {
    const service = await start();
    const storage = await start({ [blob]: bearer(service.url) });
    const { pull } = await start({ [blob]: { status: 307, headers: { Location: storage.url + blob }, body: "" } });
    expect(await pull()).toBe(`GET "https://HOST/${blob}": response status code 401: Unauthorized`);
    expect(service.requests).toEqual([]);
  });
});

describe("init", () => {
  const [os, architecture] = platform.split("_");
  const tags = (names: readonly string[], next?: string): RegistryAnswer => ({
    body: { tags: names },
    headers: next === undefined ? {} : { Link: `<${next}>; rel="next"` },
  });
  const index = (target: string, ...systems: readonly unknown[]) => {
    const entry = { ...descriptor(target, imageType), artifactType: "application/vnd.opentofu.provider-target" };
    return manifest(
      "provider",
      { manifests: systems.map((os) => ({ ...entry, platform: { os, architecture } })) },
      indexType,
    );
  };

  it("installs a module and a provider", async () => {
    const plugin = await archiveOf({ provider: "ex/alpha", version: "1.1.0" }, platform);
    const target = manifest("provider-target", { layers: [descriptor(plugin)] });
    const elsewhere = await start({ page: tags(["1.1.0_b", "v2.0.0", "3"]) });
    const { host, box, init } = await start({
      "v2/alpha/tags/list": { ...tags(["1.0.0", "latest"], `${elsewhere.url}page`), requires: basic },
      "v2/alpha/manifests/1.1.0_b": index(target.body, "plan9", os),
      [`v2/alpha/manifests/${digestOf(target.body)}`]: target,
      [`v2/alpha/blobs/${digestOf(plugin)}`]: { body: plugin, requires: basic },
    });
    box.write({ "main.tf": `${required("example.com/ex/alpha")}\nmodule "m" { source = "oci://${host}/m//sub" }` });
    const { stdout, ...result } = await init();
    expect(result).toEqual({ code: 0, stderr: "" });
    expect(stdout).toContain("- m in .terraform/modules/m/sub");
    expect(stdout).toContain("- Installed example.com/ex/alpha v1.1.0+b (verified checksum)");
    expect(box.read(".terraform.lock.hcl")).toContain(digestOf(plugin).replace("sha256", "zh"));
    expect(elsewhere.requests).toEqual(["page"]);
  });

  it("locks the packages of the repositories that -oci-mirror names", async () => {
    const plugin = await archiveOf({ provider: "ex/alpha", version: "1.0.0" }, platform);
    const target = manifest("provider-target", { layers: [descriptor(plugin)] });
    const { host, box, env } = await start({
      "v2/ex/alpha/tags/list": tags(["1.0.0"]),
      "v2/ex/alpha/manifests/1.0.0": index(target.body, os),
      [`v2/ex/alpha/manifests/${digestOf(target.body)}`]: target,
      [`v2/ex/alpha/blobs/${digestOf(plugin)}`]: { body: plugin, requires: basic },
    });
    box.write({ "main.tf": required("example.com/ex/alpha") });
    const lock = (template: string) =>
      box.run(["providers", "lock", `-oci-mirror=${host}/${template}`], { env, dialect: "tofu" });
    expect((await lock("{name}")).stderr).toContain("Invalid OCI mirror URI template");
    expect(await lock("{namespace}/{type}")).toMatchObject({ code: 0, stderr: "" });
    expect(box.read(".terraform.lock.hcl")).toContain(digestOf(plugin).replace("sha256", "zh"));
  });

  it.each([
    ["none of these places has", { status: 404, body: "" }, image],
    ["the list of tags does not end", tags([], "list"), image],
    ["was not built for", tags(["1.0.0"]), index("", "plan9")],
    ["multiple descriptors for platform", tags(["1.0.0"]), index("", os, os)],
  ])("reports: %s", async (want, list, release) => {
    const { box, init } = await start({ "v2/alpha/tags/list": list, "v2/alpha/manifests/1.0.0": release });
    box.write({ "main.tf": required("example.com/ex/alpha") });
    expect((await init()).stderr.replaceAll("\n", " ")).toContain(want);
  });
});
