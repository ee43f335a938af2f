import { execFileSync, spawnSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import https from "node:https";
import { tmpdir } from "node:os";
import path from "node:path";
import { connect } from "node:tls";
import { dialects } from "@landform/dialect";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { HttpClient } from "./http-client.js";
import { isHttpProblem } from "./http-problem.js";
import { tlsOptions } from "./tls-options.js";

const directory = mkdtempSync(path.join(tmpdir(), "landform-tls-"));
afterAll(() => rmSync(directory, { recursive: true }));

const openssl = (line) => execFileSync("openssl", line.split(" "), { cwd: directory, stdio: "pipe" });
const read = (name) => readFileSync(path.join(directory, name), "utf8");
const keyFiles = new Map();

/** `kind` is the size of an RSA key, or a curve. */
function keyFile(role, kind) {
  return keyFiles.getOrInsertComputed(`${role}-${kind}.key`, (name) => {
    const { privateKey } =
      typeof kind === "number"
        ? generateKeyPairSync("rsa", { modulusLength: kind })
        : generateKeyPairSync("ec", { namedCurve: kind });
    writeFileSync(path.join(directory, name), privateKey.export({ type: "pkcs8", format: "pem" }));
    return name;
  });
}

function issue({ leaf = 2048, ca = 2048, hash = "sha256", rootHash = "sha256", hasNames = true }) {
  const [caKey, key] = [keyFile("ca", ca), keyFile("leaf", leaf)];
  const names = hasNames ? " -addext subjectAltName=DNS:localhost" : "";
  openssl(`req -x509 -key ${caKey} -${rootHash} -subj /CN=ca -out ca.pem`);
  openssl(`req -x509 -key ${key} -CA ca.pem -CAkey ${caKey} -${hash} -subj /CN=localhost -out leaf.pem${names}`);
  return { ca: read("ca.pem"), certificate: read("leaf.pem"), key: read(key) };
}

/** Whether an HTTP request succeeds, and whether a plain TLS connection does, such as that of the pg backend. */
async function outcomes({ server: serverOptions, client, verifies = true, ...chain }) {
  const { ca, certificate, key } = issue(chain);
  const own = client && issue({ leaf: client });
  const settings = { ca, verifies, certificate: own?.certificate, key: own?.key };
  const server = https.createServer(
    {
      ...{ cert: certificate, key, minVersion: "TLSv1", ciphers: "ALL:@SECLEVEL=0" },
      ...(own && { requestCert: true, ca: own.ca }),
      ...serverOptions,
    },
    (_, response) => response.end(),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  const { port } = server.address();
  const http = new HttpClient({ dialect: dialects.terraform, env: {}, tls: settings });
  const answer = await http.send({ url: new URL(`https://localhost:${port}`) });
  const connected = tlsOptions({}, settings).then(async (options) => {
    const socket = connect({ ...options, host: "localhost", port });
    await once(socket, "secureConnect");
    socket.destroy();
    return true;
  });
  return [!isHttpProblem(answer), await connected.catch(() => false)];
}

const tls12 = { maxVersion: "TLSv1.2" };
const cipher = (name) => ({ server: { ...tls12, ciphers: `${name}:@SECLEVEL=0`, dhparam: "auto" } });

// The results are those of Terraform 1.15.5. Version 1.11.4 also accepts RSA keys under 1,024 bits, and SHA-1 in a handshake.
describe.skipIf(spawnSync("openssl", ["version"]).status !== 0)("TLS, as in Terraform (needs openssl)", () => {
  it.each([
    ["RSA keys of 2,048 bits", {}],
    ["a server's key of 1,024 bits", { leaf: 1024 }],
    ["a server's key of 1,024 bits in TLS 1.2", { leaf: 1024, server: tls12 }],
    ["an authority's key of 1,024 bits", { ca: 1024 }],
    ["a client's key of 1,024 bits", { client: 1024 }],
    ["a client's key of 2,048 bits", { client: 2048 }],
    ["keys on P-256 and P-384", { leaf: "prime256v1", ca: "secp384r1" }],
    ["an authority's key on P-224", { ca: "secp224r1" }],
    ["a root that signs itself with SHA-1", { rootHash: "sha1" }],
    ["a SHA-1 signature without verification", { hash: "sha1", verifies: false }],
    ["ECDHE-RSA-AES128-SHA", cipher("ECDHE-RSA-AES128-SHA")],
    ["ECDHE-RSA-CHACHA20-POLY1305", cipher("ECDHE-RSA-CHACHA20-POLY1305")],
  ])("accepts %s", async (_, given) => {
    expect(await outcomes(given)).toEqual([true, true]);
  });

  it.each([
    ["a server's key of 512 bits", { leaf: 512, server: tls12 }],
    ["a server's key of 1,000 bits", { leaf: 1000, server: tls12 }],
    ["an authority's key of 512 bits", { ca: 512 }],
    ["an authority's key of 1,000 bits", { ca: 1000 }],
    ["an authority's key on P-192", { ca: "prime192v1" }],
    ["a client's key of 512 bits", { client: 512, server: tls12 }],
    ["a SHA-1 signature", { hash: "sha1" }],
    ["an MD5 signature", { hash: "md5" }],
    ["a host that is only in the common name", { hasNames: false }],
    ["TLS 1.0", { server: { maxVersion: "TLSv1" } }],
    ["TLS 1.1", { server: { maxVersion: "TLSv1.1" } }],
    ["SHA-1 in the handshake", { server: { ...tls12, sigalgs: "RSA+SHA1" } }],
    ["SHA-224 in the handshake", { server: { ...tls12, sigalgs: "RSA+SHA224" } }],
    ...[
      "AES128-GCM-SHA256",
      "AES256-SHA",
      "AES128-CCM",
      "DHE-RSA-AES128-GCM-SHA256",
      "ECDHE-RSA-AES128-SHA256",
      "ECDHE-ARIA128-GCM-SHA256",
      "ECDHE-RSA-NULL-SHA",
    ].map((name) => [name, cipher(name)]),
  ])("refuses %s", async (_, given) => {
    expect(await outcomes(given)).toEqual([false, false]);
  });
});
