// @module-tag long
import { createServer as createHttpServer } from "node:http";
import { createServer } from "node:net";
import path from "node:path";
import { newLockInfo } from "@landform/backends";
import { dialects } from "@landform/dialect";
import { initProject } from "@landform/project";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { readFiles, temporaryDirectory, writeFiles } from "../../support/directories.mjs";
import { haveTerraform, landform, sandbox } from "../../support/sandbox.js";
import { makeAuthority } from "../../support/servers/authority.mjs";
import { startConsul } from "../../support/servers/consul.mjs";
import { backendBlock, isOnPath, listen } from "../../support/servers/loopback.mjs";
import { freePort } from "../../support/servers/ports.mjs";
import { havePostgres, type PostgresServer, startPostgres } from "../../support/servers/postgres.mjs";
import { openBackendIn } from "../../support/store-contract.js";

const keys = temporaryDirectory({ "empty/ca.pem": "" }, afterAll);
const file = (name) => path.join(keys, name);
const haveOpenssl = isOnPath("openssl");
const unknownAuthority = /unknown authority|self-signed|unable to verify/;

beforeAll(() => {
  if (!haveOpenssl) return;
  makeAuthority(keys, "localhost");
  const ca = readFiles(keys)["ca.pem"];
  writeFiles(keys, { "nested/folder/ca.pem": ca });
});

async function initErrors(block, env = {}) {
  const { directory } = sandbox({ "main.tf": block });
  const { diagnostics } = await initProject({ dialect: dialects.terraform, directory, env });
  return diagnostics.map(({ summary, detail }) => `${summary} ${detail}`).join("\n");
}

/** landform locks and writes a state, or fails with `refusal`. Terraform's `init` must end in the same way. */
async function expectConnection(block, given, refusal) {
  const env = { SSL_CERT_FILE: file("other.pem"), SSL_CERT_DIR: file("empty"), ...given };
  if (haveTerraform) {
    const { code, stderr } = await sandbox({ "main.tf": block }).run(["init"], { program: "terraform", env });
    expect(code, `Terraform: ${stderr}`).toBe(refusal ? 1 : 0);
  }
  if (refusal) return expect(await initErrors(block, env)).toMatch(refusal);
  const { value: store } = await (await openBackendIn(sandbox({ "main.tf": block }), env)).open("default");
  const { id } = await store.locking.tryLock(newLockInfo("test", dialects.terraform));
  await store.read();
  const state = { version: 4, terraform_version: "1.5.7", serial: 1, lineage: id };
  expect(await store.write(Buffer.from(JSON.stringify(state)))).toEqual([]);
  expect(await store.locking.unlock(id)).toEqual({ kind: "unlocked" });
}

describe.skipIf(!havePostgres || !haveOpenssl)("pg with TLS and passwords (needs PostgreSQL and openssl)", () => {
  let server: PostgresServer;
  beforeAll(async () => {
    const rules = ["host all tester all trust", "hostssl all client all cert", "hostssl all all all md5"];
    const pems = readFiles(keys);
    const files = {
      "ca.pem": pems["ca.pem"],
      "server.crt": pems["server.pem"],
      "server.key": pems["server.key"],
      "postgresql.auto.conf": "ssl = on\nssl_ca_file = 'ca.pem'\n",
      "pg_hba.conf": rules.join("\n"),
    };
    server = await startPostgres({ files });
    server.query(`CREATE USER client SUPERUSER;
      SET password_encryption = 'scram-sha-256'; CREATE USER scram SUPERUSER PASSWORD 'secret';
      SET password_encryption = 'md5'; CREATE USER old SUPERUSER PASSWORD 'secret'`);
    return server.close;
  });
  const trusted = { SSL_CERT_FILE: file("ca.pem") };
  const root = (name) => ({ PGSSLROOTCERT: file(name) });

  it.each([
    ["SCRAM", "", {}],
    ["MD5", "user=old", {}],
    ["a wrong password", "password=wrong", {}, /password authentication failed/],
    ["no TLS", "sslmode=disable", {}, /no pg_hba.conf entry/],
    ["a client certificate", "user=client", { PGSSLCERT: file("client.pem"), PGSSLKEY: file("client.key") }],
    ["no client certificate", "user=client", {}, /valid client certificate/],
    ["SSL_CERT_FILE", "sslmode=verify-full", trusted],
    ["SSL_CERT_DIR", "sslmode=verify-full", { SSL_CERT_DIR: file("nested/folder") }],
    ["a root certificate", "sslmode=verify-full", root("ca.pem")],
    ["the server's certificate as the root", "sslmode=verify-full", root("server.pem")],
    ["a large hello", "sslmode=verify-full", { ...trusted, GODEBUG: "tlsmlkem=1" }],
    ["an unknown authority", "sslmode=verify-full", {}, unknownAuthority],
    ["a root that replaces the system's", "sslmode=require", { ...trusted, ...root("other.pem") }, unknownAuthority],
    ["an empty root", "sslmode=verify-ca", { ...trusted, ...root("empty/ca.pem") }, unknownAuthority],
    ["another name with verify-full", "sslmode=verify-full host=127.0.0.1", trusted, /does not match/],
    ["another name with verify-ca", "sslmode=verify-ca host=127.0.0.1", trusted],
    ["a setting of the session", "default_transaction_read_only=on", {}, /read-only transaction/],
  ])("%s", async (_, keywords, env, refusal) => {
    const conn_str = `host=localhost port=${server.port} dbname=postgres user=scram password=secret ${keywords}`;
    await expectConnection(backendBlock("pg", { conn_str }), env, refusal);
  });

  it("binds SCRAM to the connection, and takes sslrootcert=system", async () => {
    const conn_str = `postgres://scram:secret@localhost:${server.port}/postgres?channel_binding=require&sslrootcert=system`;
    expect(await initErrors(backendBlock("pg", { conn_str }), trusted)).toBe("");
  });
});

describe.skipIf(!process.env.LANDFORM_CONSUL || !haveOpenssl)(
  "consul with TLS and ACLs (needs LANDFORM_CONSUL and openssl)",
  () => {
    let usual = {};
    beforeAll(async () => {
      const [port, token] = [await freePort(), "management"];
      const settings = `ports { https = ${port} }
      addresses { http = "127.0.0.1 unix://${file("consul.sock")}" }
      ca_file = "${file("ca.pem")}"
      cert_file = "${file("server.pem")}"
      key_file = "${file("server.key")}"
      verify_incoming_https = true
      primary_datacenter = "dc1"
      acl { enabled = true, default_policy = "deny", tokens { master = "${token}", agent = "${token}" } }`;
      const { url, close } = await startConsul({ settings, token });
      const create = async (kind, document) => {
        const request = { method: "PUT", headers: { "X-Consul-Token": token }, body: JSON.stringify(document) };
        return (await fetch(`${url}/v1/acl/${kind}`, request)).json();
      };
      // The permissions that the manual lists. A new agent refuses policies until it has left its legacy mode.
      const Rules = 'key_prefix "states/network" { policy = "write" }\nsession_prefix "" { policy = "write" }';
      await vi.waitFor(() => create("policy", { Name: "states", Rules }), { timeout: 60_000, interval: 200 });
      const { SecretID } = await create("token", { Policies: [{ Name: "states" }] });
      writeFiles(keys, { token: `${SecretID}\n` });
      usual = {
        CONSUL_HTTP_ADDR: `https://127.0.0.1:${port}`,
        CONSUL_TLS_SERVER_NAME: "localhost",
        CONSUL_CAPATH: file("nested"),
        CONSUL_CLIENT_CERT: file("client.pem"),
        CONSUL_CLIENT_KEY: file("client.key"),
        CONSUL_HTTP_TOKEN: SecretID,
      };
      return close;
    });

    it.each([
      ["CONSUL_CAPATH and CONSUL_TLS_SERVER_NAME", {}],
      ["a server name with a port", { CONSUL_TLS_SERVER_NAME: "localhost:8501" }],
      ["CONSUL_CACERT before CONSUL_CAPATH", { CONSUL_CACERT: file("ca.pem"), CONSUL_CAPATH: file("missing") }],
      ["SSL_CERT_FILE", { CONSUL_CAPATH: "", SSL_CERT_FILE: file("ca.pem") }],
      ["no verification", { CONSUL_CAPATH: "", CONSUL_HTTP_SSL_VERIFY: "false" }],
      ["a token file", { CONSUL_HTTP_TOKEN: "", CONSUL_HTTP_TOKEN_FILE: file("token") }],
      ["a Unix socket", { CONSUL_HTTP_ADDR: `unix://${file("consul.sock")}` }],
      ["a wrong server name", { CONSUL_TLS_SERVER_NAME: "other.test" }, /valid for localhost, not other.test/],
      ["a folder without a CA", { CONSUL_CAPATH: file("empty"), SSL_CERT_FILE: file("ca.pem") }, unknownAuthority],
      ["a missing folder", { CONSUL_CAPATH: file("missing") }, /no such file/],
      ["an unknown token", { CONSUL_HTTP_TOKEN: "unknown" }, /403/],
    ])("%s", async (_, env, refusal) => {
      await expectConnection(backendBlock("consul", { path: "states/network" }), { ...usual, ...env }, refusal);
    });
  },
);

describe("the proxy of a cluster", () => {
  const block = async () =>
    backendBlock("kubernetes", { secret_suffix: "app", host: `http://127.0.0.1:${await freePort()}` });

  it("is used for a server on this machine, whatever NO_PROXY says", async () => {
    const proxy = createHttpServer((_, response) => response.writeHead(403).end('{"message":"the proxy answered"}'));
    onTestFinished(() => proxy.close().closeAllConnections());
    const env = { KUBE_PROXY_URL: `http://127.0.0.1:${await listen(proxy)}`, NO_PROXY: "*" };
    expect(await initErrors(await block(), env)).toContain("the proxy answered");
  });

  it("is not bypassed if it is invalid", async () => {
    expect(await initErrors(await block(), { KUBE_PROXY_URL: "http://127.0.0.1:port" })).toContain(
      "proxy is not a URL",
    );
  });
});

describe("a firewall that drops TLS hellos", () => {
  /** It accepts PostgreSQL's request for TLS, and passes the size of each hello to `onHello`. */
  function startFirewall(onHello) {
    const handshakeRecord = 22;
    const server = createServer((socket) => {
      socket.on("error", () => undefined);
      socket.on("data", (bytes) =>
        bytes[0] === handshakeRecord ? onHello(5 + bytes.readUInt16BE(3), socket) : socket.write("S"),
      );
    });
    onTestFinished(() => void server.close());
    return listen(server);
  }

  const blocks = {
    pg: (port, more = "") => backendBlock("pg", { conn_str: `host=127.0.0.1 port=${port} user=u ${more}` }),
    s3: (port) =>
      backendBlock("s3", {
        bucket: "b",
        key: "k",
        region: "us-east-1",
        access_key: "test",
        secret_key: "test",
        use_path_style: true,
        endpoints: { s3: `https://127.0.0.1:${port}`, sts: `https://127.0.0.1:${port}` },
      }),
  };

  it.each([
    { type: "pg", GODEBUG: "tlsmlkem=1", fits: false },
    { type: "pg", GODEBUG: "", fits: true },
    { type: "s3", GODEBUG: "", fits: true },
  ])("$type with $GODEBUG fits one packet: $fits", async ({ type, GODEBUG, fits }) => {
    const seen = new Set();
    const port = await startFirewall((size, socket) => seen.add(size <= 1460) && socket.destroy());
    const env = { GODEBUG, AWS_MAX_ATTEMPTS: "1", AWS_EC2_METADATA_DISABLED: "true" };
    const { stderr } = await sandbox({ "main.tf": blocks[type](port) }).run(["init"], { program: landform, env });
    expect([...seen], stderr).toEqual([fits]);
  });

  it("is mentioned when pg times out", async () => {
    const port = await startFirewall(() => undefined);
    const errors = await initErrors(blocks.pg(port, "connect_timeout=4"), { GODEBUG: "tlsmlkem=1" });
    expect(errors).toMatch(/handshake timeout .*GODEBUG=tlsmlkem=0/);
  });
});
