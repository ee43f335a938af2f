// @module-tag long
import type { ChildProcess } from "node:child_process";
import { randomBytes } from "node:crypto";
import { readdirSync, statSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { temporaryDirectory } from "../../support/directories.mjs";
import { RunServer, resource, until, withoutPostgres } from "../../support/run-server.js";
import { type RunOptions, sandbox } from "../../support/sandbox.js";
import { freePort } from "../../support/servers/ports.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";

const run = (line: string, env = {}, onStart?: RunOptions["onStart"]) =>
  sandbox({ "broken.tfrc": "provider_installation {" }).run([...line.split(" "), "-no-color"], { env, onStart });
const settings = {
  LANDFORM_DATABASE_URL: "postgres://user:hunter2@127.0.0.1:1/db",
  LANDFORM_SERVER_KEYS: "a".repeat(64),
};

it.each([
  { line: "server", env: {}, want: "Missing database settings" },
  { line: "server", env: settings, want: "Missing certificate or key" },
  { line: "server -retire-keys -create-token=x", env: settings, want: "cannot be used with -retire-keys" },
  { line: "server -data=x", env: settings, want: "-data needs -dev" },
  { line: "server -dev -listen=8443", env: {}, want: "Invalid -listen" },
  { line: "server -listen=:8443", env: settings, want: "Missing -url" },
  { line: "server -url=http://example.test", env: settings, want: "Invalid -url" },
  { line: "server -tls-cert=none -tls-key=none", env: settings, want: "Invalid -tls-cert" },
  { line: "server -url=https://example.test", env: settings, want: "127.0.0.1:1/db cannot be used" },
  {
    line: "worker -run-as=self -confine=off",
    env: { ...settings, LANDFORM_SERVER_KEYS: "hunter2" },
    want: "Invalid server key",
  },
  {
    line: "worker -run-as=self -confine=off",
    env: { ...settings, LANDFORM_DATABASE_URL: "hunter2" },
    want: "Invalid database URL",
  },
  { line: "worker -cli-config=broken.tfrc", env: settings, want: "Invalid -cli-config" },
  { line: "worker -run-as=self -allow-network=127.0.0.1", env: settings, want: "Invalid -allow-network" },
  { line: "worker -concurrency=0", env: settings, want: "Invalid -concurrency" },
])("$line says: $want", async ({ line, env, want }) => {
  const { code, stderr } = await run(line, env);
  expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringContaining(want) });
  expect(stderr).not.toContain("hunter2");
});

describe.skipIf(!havePostgres)(`setting up a server (${withoutPostgres})`, () => {
  const server = new RunServer(["-keep-states=30", "-keep-audit=90"]);
  beforeAll(() => {
    // Unlike most tests' servers, this one starts from nothing.
    server.directory = temporaryDirectory();
    return server.start();
  });
  afterAll(() => server.remove());

  it("passes the flags for retention on to the workers", () => {
    const settings = server.sql("SELECT name, value FROM settings WHERE name LIKE 'kept-%' ORDER BY name");
    expect(settings).toBe("kept-audit-days|90\nkept-run-days|0\nkept-state-days|30");
  });

  it("writes the client's settings, and keeps its files private", () => {
    expect(Object.keys(server.env)).toEqual([
      "TF_CLOUD_HOSTNAME",
      "TF_CLOUD_ORGANIZATION",
      "SSL_CERT_FILE",
      "TF_CLI_CONFIG_FILE",
    ]);
    expect(
      readdirSync(server.directory).filter((name) => statSync(path.join(server.directory, name)).mode & 0o077),
    ).toEqual([]);
  });

  it("refuses a second start on the same data, and leaves the first alone", async () => {
    expect(await run(`server -dev -data=${server.directory} -listen=127.0.0.1:0`)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("The data directory is in use"),
    });
    expect(server.readEnvironment("client.env")).toMatchObject({ TF_CLOUD_HOSTNAME: server.env.TF_CLOUD_HOSTNAME });
    expect((await server.send("GET", "/readyz")).status).toBe(200);
  });

  it("deletes what has expired as soon as a server starts", async () => {
    await server.workspace();
    await server.workspace();
    const countOf = (condition: string) => server.sql(`SELECT count(*) FROM audit_events WHERE ${condition}`);
    const oldest = server.sql("SELECT id FROM audit_events ORDER BY created_at LIMIT 1");
    server.sql(`UPDATE audit_events SET created_at = now() - interval '91 days' WHERE id = '${oldest}'`);
    const others = countOf(`id <> '${oldest}'`);

    let child: ChildProcess;
    const serving = run(
      `server -listen=127.0.0.1:${await freePort()} -url=${server.url} -keep-audit=90`,
      server.readEnvironment("server.env"),
      (started) => (child = started),
    );
    onTestFinished(() => void child.kill("SIGKILL"));
    await until(() => countOf(`id = '${oldest}'`) === "0");
    expect(countOf("true")).toBe(others);
    child.kill("SIGKILL");
    await serving;
  });

  it("runs a second server behind a proxy, with a new key, a token from the command line and a rate limit", async () => {
    const workspace = await server.workspace();
    await server.api("POST", `/workspaces/${workspace.id}/vars`, resource({ key: "old", value: "from before" }));
    const old = server.readEnvironment("server.env");
    const key = randomBytes(32).toString("hex");
    expect((await run("server -create-token=eve", { ...old, LANDFORM_SERVER_KEYS: key })).stderr).toContain(
      "A server key is missing",
    );
    const env = { ...old, LANDFORM_SERVER_KEYS: `${key},${old.LANDFORM_SERVER_KEYS}` };
    const token = (await run("server -create-token=eve -organization=default", env)).stdout.trim();

    const port = await freePort();
    let child: ChildProcess;
    const serving = run(
      `server -listen=127.0.0.1:${port} -url=${server.url} -rate-limit=3`,
      env,
      (started) => (child = started),
    );
    onTestFinished(() => void child.kill("SIGKILL"));
    const get = (route: string) =>
      fetch(`http://127.0.0.1:${port}${route}`, { headers: { Authorization: `Bearer ${token}` } });
    await until(() => get("/healthz").catch(() => undefined));
    expect(await (await get(`/api/v2/workspaces/${workspace.id}/vars`)).text()).toContain("from before");
    const burst = await Promise.all(Array.from({ length: 40 }, () => get("/api/v2/account/details")));
    expect(burst.find(({ status }) => status === 429).headers.get("Retry-After")).toBe("1");
    child.kill();
    expect(await serving).toMatchObject({ code: 0 });
  });

  it("prints nothing but the token when it sets up a new database, also twice at once", async () => {
    server.sql("CREATE DATABASE fresh");
    const env = server.readEnvironment("server.env");
    env.LANDFORM_DATABASE_URL = env.LANDFORM_DATABASE_URL.replace(/postgres$/, "fresh");
    const printed = { code: 0, stdout: expect.stringMatching(/^landform_[\w-]{43}\n$/) };
    expect(await Promise.all([run("server -create-token=a", env), run("server -create-token=b", env)])).toMatchObject([
      printed,
      printed,
    ]);
  });

  it("refuses a database from a newer release", async () => {
    server.sql("INSERT INTO schema_migrations SELECT max(version) + 1 FROM schema_migrations");
    expect((await run("worker -run-as=self -confine=off", server.readEnvironment("server.env"))).stderr).toContain(
      "from a newer release",
    );
  });
});
