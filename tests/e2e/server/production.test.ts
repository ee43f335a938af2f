// @module-tag long
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { chmodSync, mkdirSync, readFileSync, symlinkSync } from "node:fs";
import path from "node:path";
import { parseEnv } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import { codeBlocks } from "../../manual/repository.js";
import { haveRunNetwork } from "../../support/run-network.js";
import { RunServer, resource, until } from "../../support/run-server.js";
import { cleanEnvironment, landform, sandbox } from "../../support/sandbox.js";
import { isOnPath } from "../../support/servers/loopback.mjs";
import { haveNginx, startNginx } from "../../support/servers/nginx.mjs";
import { freePort } from "../../support/servers/ports.mjs";
import { havePostgres, startPostgres } from "../../support/servers/postgres.mjs";

const bouncer = ["pgbouncer", "/usr/sbin/pgbouncer"].find((name) => spawnSync(name, ["--version"]).status === 0);
const unitFile = (name: string) => readFileSync(new URL(`../../../systemd/${name}`, import.meta.url), "utf8");
const privateCa = "sslmode=verify-full&sslrootcert=/etc/landform/tls.crt";

it.skipIf(!havePostgres || bouncer === undefined || !haveNginx || !isOnPath("openssl"))(
  "the production guides work with nginx, PgBouncer and a private CA (needs PostgreSQL, nginx, PgBouncer and OpenSSL)",
  async () => {
    const postgres = await startPostgres();
    onTestFinished(() => postgres.close());
    const [pooled, port] = [await freePort(), await freePort()];
    const box = sandbox({
      users: '"tester" "PASSWORD"',
      "pool.ini": `[databases]\n* = host=127.0.0.1 port=${new URL(postgres.url).port}\n[pgbouncer]
listen_addr = 127.0.0.1\nlisten_port = ${pooled}\nunix_socket_dir =\npool_mode = session\ndefault_pool_size = 60
auth_type = scram-sha-256\nauth_file = users
client_tls_sslmode = require\nclient_tls_cert_file = tls.crt\nclient_tls_key_file = key.pem\n`,
    });
    mkdirSync(path.join(box.directory, "bin"));
    symlinkSync(landform, path.join(box.directory, "bin", "landform"));
    const env = cleanEnvironment({ PATH: `${box.directory}/bin:${process.env.PATH}` });
    const running: ChildProcess[] = [];
    let output = "";
    const start = (line: string) => {
      const child = spawn("sh", ["-c", `exec ${line}`], { cwd: box.directory, env });
      for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += chunk));
      running.push(child);
    };
    const stop = (children: ChildProcess[]) =>
      Promise.all(children.filter((child) => child.kill()).map((child) => once(child, "exit")));
    onTestFinished(async () => {
      await stop(running);
    });
    const run = async (script: string, code = 0) => {
      const result = await box.run(["-ec", script], { program: "sh", env });
      expect(result.code, result.stderr + output).toBe(code);
      return code === 0 ? result.stdout.trim() : result.stderr;
    };
    const guide = (start: string) =>
      (codeBlocks("docs/guides/server-operations.md", "sh").find((block) => block.startsWith(start)) ?? "false")
        .trim()
        .split("\n");

    await run(`openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out tls.crt \
      -subj /CN=localhost -addext subjectAltName=DNS:localhost,IP:127.0.0.1; chmod a+r *.*`);
    chmodSync(box.directory, 0o755);
    postgres.query("CREATE DATABASE landform");
    start(`${bouncer} ${process.getuid?.() === 0 ? "-u postgres" : ""} pool.ini`);
    await until(() => output.includes("process up"), "PgBouncer");
    const settings = unitFile("landform.env")
      .replace(/landform:@PASSWORD@@.*(?=")/, `tester:PASSWORD@localhost:${pooled}/landform?${privateCa}`)
      .replace("@KEY@", "a".repeat(64))
      .replace(":8443 -url=https://@HOST@:8443", `127.0.0.1:${port}`)
      .replace("chain.pem", "tls.crt")
      .replaceAll("/etc/landform", box.directory);
    Object.assign(env, parseEnv(settings));
    env.WORKER_OPTIONS += ` -run-as=self -drain=0s ${haveRunNetwork ? "" : "-confine=off"}`;
    const [serve, work] = ["server", "worker"].map((name) =>
      /^ExecStart=\/usr\/local\/bin\/(.*)/m
        .exec(unitFile(`landform-${name}.service`))[1]
        .replace("/var/lib/landform", box.directory),
    );

    const createToken = guide("set -a").find((line) => line.includes("-create-token"));
    const client = new RunServer();
    Object.assign(client, {
      directory: box.directory,
      url: `https://127.0.0.1:${port}`,
      token: await run(createToken),
    });
    const startAll = async () => {
      start(serve);
      start(work);
      await until(
        async () => (await client.send("GET", "/readyz").catch(() => undefined))?.status === 200,
        "the server",
      );
    };
    await startAll();
    const workspace = await client.workspace({}, "acme");
    await client.api("POST", `/workspaces/${workspace.id}/vars`, resource({ key: "a", value: "kept" }));
    const hook = { name: "hook", url: "http://127.0.0.1:1/kept" };
    await client.api("POST", `/workspaces/${workspace.id}/notification-configurations`, resource(hook));
    const main = 'variable "a" {}\noutput "a" { value = var.a }';
    const waiting = await client.startRun(workspace, main);
    expect(await client.settled(waiting)).toMatchObject({ status: "planned" });

    const [newKey, [retire]] = ["b".repeat(64), guide("landform server -retire-keys")];
    env.LANDFORM_SERVER_KEYS = `${newKey},${env.LANDFORM_SERVER_KEYS}`;
    expect(await run(retire, 1)).toContain("An old key is still in use");
    await stop(running.splice(1));
    expect(await run(retire)).toMatch(/^\d+ values were encrypted again/);
    env.LANDFORM_SERVER_KEYS = newKey;

    const [dump, restore] = guide("pg_dump");
    await run(dump);
    postgres.query("CREATE DATABASE restored");
    env.LANDFORM_DATABASE_URL = env.LANDFORM_DATABASE_URL.replace("/landform?", "/restored?");
    await run(restore);
    await startAll();
    await client.api("POST", `/runs/${waiting}/actions/apply`);
    await until(async () => (await client.run(waiting)).status === "applied");
    expect((await client.state(workspace)).outputs.a.value).toBe("kept");
    expect(await client.log(waiting, "plan")).toContain("kept");
    const [{ attributes }] = await client.api("GET", `/workspaces/${workspace.id}/notification-configurations`);
    expect(attributes.url).toBe(hook.url);

    const [front, back] = [await freePort(), await freePort()];
    client.url = `https://127.0.0.1:${front}`;
    start(`landform server -listen=127.0.0.1:${back} -url=${client.url}`);
    await until(() => fetch(`http://127.0.0.1:${back}/readyz`).catch(() => undefined), "the server behind nginx");
    const site = codeBlocks("docs/guides/server-workers.md", "nginx")[0]
      .replaceAll(/10\.0\.0\.\d+:8080/g, `127.0.0.1:${back}`)
      .replace("listen 443", `listen 127.0.0.1:${front}`)
      .replace("chain.pem", "tls.crt")
      .replaceAll("/etc/landform", box.directory);
    onTestFinished((await startNginx(site, { port: front })).close);
    const large = await client.startRun(workspace, { "main.tf": main, noise: randomBytes(2e6).toString("hex") });
    expect(await client.settled(large)).toMatchObject({ status: "planned_and_finished" });
  },
);
