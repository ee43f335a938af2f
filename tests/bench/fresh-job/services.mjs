// Where the job's provider comes from, and the cloud that it plans against. The servers listen on loopback.
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { startMoto } from "../../support/servers/moto.mjs";

const hosts = ["registry.terraform.io", "registry.opentofu.org"];
const version = "5.100.0";
const [os, arch] = [process.platform, process.arch === "x64" ? "amd64" : process.arch];
const filename = `terraform-provider-aws_${version}_${os}_${arch}.zip`;

/** Make a packed mirror of `archive` below `scratch`. Returns the CLI configuration that selects it. */
export function writeMirror(archive, scratch) {
  const mirror = path.join(scratch, "mirror");
  for (const host of hosts) {
    const folder = path.join(mirror, host, "hashicorp", "aws");
    mkdirSync(folder, { recursive: true });
    symlinkSync(path.resolve(archive), path.join(folder, filename));
  }
  return `provider_installation {\n  filesystem_mirror {\n    path = ${JSON.stringify(mirror)}\n  }\n}\n`;
}

/** A registry that has `archive` as a signed release, and sends it at `bytesPerSecond`. */
export async function startRegistry(archive, bytesPerSecond) {
  const bytes = readFileSync(archive);
  const documents = await documentsOf(bytes);
  const server = createServer((request, response) => {
    const document = documents.get(request.url);
    if (request.url === `/${filename}`) void sendSlowly(bytes, response, bytesPerSecond);
    else if (document === undefined) response.writeHead(404).end();
    else response.writeHead(200, { "Content-Type": "application/json" }).end(document);
  });
  const services = `services = {\n    "providers.v1" = "${await listen(server)}/v1/"\n  }`;
  return {
    cliConfig: hosts.map((host) => `host "${host}" {\n  ${services}\n}\n`).join(""),
    stop: () => server.close(),
  };
}

async function documentsOf(archive) {
  const { createMessage, generateKey, sign } = await import("openpgp");
  const key = await generateKey({ type: "rsa", rsaBits: 2048, userIDs: [{ name: "Benchmark" }], format: "object" });
  const shasum = createHash("sha256").update(archive).digest("hex");
  const sums = Buffer.from(`${shasum}  ${filename}\n`);
  const message = await createMessage({ binary: sums });
  const release = { version, protocols: ["5.0"], platforms: [{ os, arch }] };
  const download = {
    protocols: release.protocols,
    os,
    arch,
    filename,
    shasum,
    download_url: `/${filename}`,
    shasums_url: "/SHA256SUMS",
    shasums_signature_url: "/SHA256SUMS.sig",
    signing_keys: { gpg_public_keys: [{ ascii_armor: key.publicKey.armor() }] },
  };
  return new Map([
    ["/v1/hashicorp/aws/versions", JSON.stringify({ versions: [release] })],
    [`/v1/hashicorp/aws/${version}/download/${os}/${arch}`, JSON.stringify(download)],
    ["/SHA256SUMS", sums],
    ["/SHA256SUMS.sig", await sign({ message, signingKeys: key.privateKey, detached: true, format: "binary" })],
  ]);
}

const pieceBytes = 256 * 1024;
/** A network cannot make up for the time in which the client did not read. This much allows for late timers. */
const catchUpMs = 20;

async function sendSlowly(bytes, response, bytesPerSecond) {
  response.writeHead(200, { "Content-Type": "application/zip", "Content-Length": bytes.length });
  let due = performance.now();
  for (let start = 0; start < bytes.length && !response.destroyed; start += pieceBytes) {
    due = Math.max(due, performance.now() - catchUpMs) + (pieceBytes / bytesPerSecond) * 1000;
    if (due > performance.now()) await sleep(due - performance.now());
    await new Promise((resolve) => response.write(bytes.subarray(start, start + pieceBytes), resolve));
  }
  response.end();
}

/** moto loads a service on its first request, which would otherwise count against the first program. */
export async function startWarmMoto() {
  const moto = await startMoto();
  await moto.form("sts", { Action: "GetCallerIdentity", Version: "2011-06-15" });
  return moto;
}

async function listen(server) {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${server.address().port}`;
}
