// Where the job's provider comes from, and the cloud that it plans against. The servers listen on loopback.
import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { createServer } from "node:http";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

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
  const key = await generateKey({ type: "rsa", userIDs: [{ name: "Benchmark" }], format: "object" });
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

/** Start moto, which imitates AWS, and wait until it answers. */
export async function startMoto() {
  const placeholder = createServer();
  const url = await listen(placeholder);
  await once(placeholder.close(), "close");
  const moto = spawn("moto_server", ["-H", "127.0.0.1", "-p", new URL(url).port], { stdio: "ignore" });
  const stop = () => moto.kill();
  process.on("exit", stop);
  // Moto loads a service on its first request, which would otherwise count against the first program.
  const warmUp = {
    method: "POST",
    headers: { Authorization: "AWS4-HMAC-SHA256 Credential=test/20250101/us-east-1/sts/aws4_request" },
    body: new URLSearchParams({ Action: "GetCallerIdentity", Version: "2011-06-15" }),
  };
  for (let attempt = 0; attempt < 240; attempt++) {
    if (await fetch(url, warmUp).catch(() => undefined)) return { url, stop };
    await sleep(500);
  }
  throw new Error("moto_server does not answer.");
}

async function listen(server) {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${server.address().port}`;
}
