// @module-tag long
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, readFileSync } from "node:fs";
import path from "node:path";
import { text } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { SMTPServer } from "smtp-server";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { asOwnUser, RunServer, resource, until } from "../../support/run-server.js";
import { sandbox } from "../../support/sandbox.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { copyOf, stored } from "./stored-copy.js";
import { approve, endRestore, restore } from "./stored-server.js";

/** A `server -dev` that has started on a stored database. */
async function restoredServer(name: string, server = new RunServer([asOwnUser])): Promise<RunServer> {
  onTestFinished(() => server.remove());
  await restore(name, server);
  return server;
}

it.skipIf(!havePostgres)("continues with a released server's database (needs PostgreSQL)", async () => {
  const server = await restoredServer("server");
  const { run, read, write } = copyOf("server", server.env);
  write({ saved: read("saved").replace("127.0.0.1:18443", server.env.TF_CLOUD_HOSTNAME) });
  await run("init");
  expect(await run("output -raw length")).toBe("5");
  await run("apply saved");
  expect(await run("output -raw length")).toBe("12");
  // Without the encrypted variable, the length would go back to that of the default.
  await run("plan -detailed-exitcode");

  const waiting = "run-1e4jbRgaaKBmtMgc";
  expect(await server.run(waiting)).toMatchObject({ status: "planned" });
  await server.api("POST", `/runs/${waiting}/actions/apply`, {});
  await until(async () => (await server.run(waiting)).status === "applied");
});

/** A directory with a stand-in for `ssh`, which serves one repository, and only to the holder of the stored key. */
function privateRepository(): string {
  const lineOfKey = "2gAAAAtzc2gtZWQyNTUxOQAAACCBWtbRLOXhHQFkb5PwX+8v/5AfQMZD574qtGbQ5ZdoCw";
  const { directory, write } = sandbox({ "private/main.tf": 'output "word" { value = "private" }' });
  for (const line of ["init -q -b main", "add -A", "-c user.name=t -c user.email=t@example.test commit -qm start"])
    execFileSync("git", line.split(" "), { cwd: path.join(directory, "private") });
  write({
    ssh: `#!/bin/sh\ncat "$HOME"/.ssh/* | grep -qF '${lineOfKey}' || exit 255\nexec git upload-pack '${directory}/private'\n`,
  });
  chmodSync(path.join(directory, "ssh"), 0o755);
  return directory;
}

it.skipIf(!havePostgres)(
  "continues with a released server's module, SSH key, pool, connection and waiting run (needs PostgreSQL)",
  async () => {
    const server = await restoredServer("server-0.3");
    const workspace = await server.api("GET", "/organizations/default/workspaces/kept");
    const word = async () => (await server.state(workspace)).outputs.word.value;
    const waiting = "run-sXY75KM12qiSvaK5";
    expect(await server.run(waiting)).toMatchObject({ status: "planned" });
    await server.api("POST", `/runs/${waiting}/actions/apply`, {});
    await server.untilLogged(waiting, "Waiting for a worker of the pool inside");

    const env = {
      PATH: `${privateRepository()}${path.delimiter}${process.env.PATH}`,
      SSL_CERT_FILE: server.env.SSL_CERT_FILE,
    };
    const worker = await server.startWorkerWith(env, "-pool=default/inside");
    onTestFinished(() => void worker.kill("SIGKILL"));
    expect(await server.settled(waiting), await server.log(waiting, "apply")).toMatchObject({ status: "applied" });
    expect(await word()).toBe("waiting-listed-private");

    const listed = `module "listed" { source = "${server.env.TF_CLOUD_HOSTNAME}/default/listed/null" }\n`;
    await server.apply(
      workspace,
      `${listed}module "private" { source = "git::ssh://git@127.0.0.1/private.git" }
      output "word" { value = "next-\${module.listed.word}-\${module.private.word}" }`,
    );
    expect(await word()).toBe("next-listed-private");
    const client = sandbox({ "main.tf": listed });
    expect(await client.run(["get"], { env: server.env })).toMatchObject({ code: 0 });
    expect(client.read(".terraform/modules/listed/main.tf")).toContain("listed");

    // That release let runs read every repository, and stored assessments-enforced and e-mail without effect.
    const [connection] = await server.api("GET", "/organizations/default/oauth-clients");
    expect(connection.attributes["readable-repositories"]).toEqual([]);
    expect(workspace.attributes).toMatchObject({ "assessments-enabled": false, "drift-interval-seconds": 86400 });
    const headers = { Cookie: await server.signIn(server.token) };
    const page = async (name: string) => (await server.send("GET", `/app/default/${name}`, { headers })).text;
    expect(await page("@audit")).toContain("narrowed the readable repositories");
    await server.api("PATCH", `/oauth-clients/${connection.id}`, resource({ "readable-repositories": ["*"] }));
    expect(await page("@forges")).toContain("Narrow its readable repositories");
    expect(await page("kept/notifications")).toContain("are not sent, because no mail server is set");
  },
);

/** A mail server that accepts everything, and the flags that make a server use it. */
async function startMailbox() {
  const messages: string[] = [];
  const smtp = new SMTPServer({
    disabledCommands: ["STARTTLS", "AUTH"],
    disableReverseLookup: true,
    async onData(stream, _session, done) {
      messages.push(await text(stream));
      done();
    },
  });
  await once(smtp.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => smtp.close());
  const flags = [`-smtp-url=smtp://127.0.0.1:${smtp.server.address().port}`, "-smtp-from=landform@example.test"];
  return { messages, flags };
}

it.skipIf(!havePostgres)("continues with a released server's groups and unsent e-mail (needs PostgreSQL)", async () => {
  const { messages, flags } = await startMailbox();
  const server = new RunServer([asOwnUser, ...flags]);
  // The stored readers name this address. `freePort` never chooses it.
  server.env.TF_CLOUD_HOSTNAME = "127.0.0.1:32140";
  await restoredServer("server-0.4", server);
  await until(() => messages.some((message) => message.includes("Subject: default/network: Run planned")));

  const storedRuns = gunzipSync(readFileSync(path.join(stored, "server-0.4", "database.sql.gz"))).toString();
  const runs = server.sql("SELECT id FROM runs").split("\n");
  expect(runs.filter((id) => !storedRuns.includes(id))).toEqual([]);
  expect(server.sql("SELECT name FROM workspaces WHERE behind IS NOT NULL OR is_restored")).toBe("");

  const statusOf = async (group: string) => (await server.api("GET", `/run-groups/${group}`)).attributes.status;
  const waiting = "grp-YgT6iUUWDZavcB4g";
  expect(await statusOf(waiting)).toBe("needs_approval");
  await server.api("POST", `/run-groups/${waiting}/actions/apply`, {});

  // In the other group, the reader's preview waits for a pool's worker. It gets the outputs that the release has planned.
  const worker = await server.startWorkerWith({ SSL_CERT_FILE: server.env.SSL_CERT_FILE }, "-pool=default/inside");
  onTestFinished(() => void worker.kill("SIGKILL"));
  await until(async () => (await statusOf("grp-9JcoWAYKM43c5L2k")) === "needs_approval");
  expect(await server.log("run-KiEQCuane7sEf884", "plan")).toContain("10.3.0.0/16");

  await until(async () => (await statusOf(waiting)) === "finished");
  const reader = await server.api("GET", "/organizations/default/workspaces/database");
  expect((await server.state(reader)).outputs.cidr.value).toBe("10.2.0.0/16");
});

it.skipIf(!havePostgres)(
  "continues with a released server's pool token and waiting run (needs PostgreSQL)",
  async () => {
    const server = await restoredServer("server-0.5");
    const token = readFileSync(path.join(stored, "server-0.5", "pool-token"), "utf8").trim();
    const waiting = "run-AdSTKQw9rz6xVHfr";
    expect(await server.run(waiting)).toMatchObject({ status: "planned" });
    await server.api("POST", `/runs/${waiting}/actions/apply`, {});
    const queue = async () => (await server.send("GET", "/api/worker/queue", { token })).json;
    await until(async () => (await queue()).waiting === 1);
    expect(await queue()).toMatchObject({ waiting: 1, running: 0, total: 1, workers: expect.any(Number) });

    const box = sandbox();
    const flags = [`-server=${server.url}`, "-once", "-run-as=self", "-confine=off", `-work-dir=${box.directory}/runs`];
    const env = { LANDFORM_WORKER_TOKEN: token, SSL_CERT_FILE: server.env.SSL_CERT_FILE };
    expect(await box.run(["worker", ...flags], { env })).toMatchObject({ code: 0 });
    expect(await server.settled(waiting), await server.log(waiting, "apply")).toMatchObject({ status: "applied" });
    const workspace = await server.api("GET", "/organizations/default/workspaces/network");
    expect((await server.state(workspace)).outputs.network.value).toBe("10.1.0.0/16 in north");
  },
);

it.skipIf(!havePostgres)("continues with a released server's rounds, limits and hold (needs PostgreSQL)", async () => {
  const server = await restoredServer("server-0.6");
  const [secondRound, largePlan] = ["run-MWmBywrcKmRGJX8g", "run-ZA9Fb2EPustaG2X8"];
  const workspace = (name: string) => server.api("GET", `/organizations/default/workspaces/${name}`);
  for (const workers of ["/agent-pools/apool-kS5MnRUgtBbJmCYW", "/organizations/default/shared-workers"])
    expect((await server.api("GET", workers)).attributes["organization-scoped"]).toBe(false);

  const box = sandbox();
  const ended = await box.run(["server", "-end-restore"], { env: server.readEnvironment("server.env") });
  expect(ended.stdout).toContain("by themselves again: 4.");

  const token = readFileSync(path.join(stored, "server-0.6", "pool-token"), "utf8").trim();
  const flags = [`-server=${server.url}`, "-once", "-run-as=self", "-confine=off", `-work-dir=${box.directory}/runs`];
  const env = { LANDFORM_WORKER_TOKEN: token, SSL_CERT_FILE: server.env.SSL_CERT_FILE };
  for (const id of [largePlan, secondRound]) {
    await server.api("POST", `/runs/${id}/actions/apply`, {});
    expect(await box.run(["worker", ...flags], { env })).toMatchObject({ code: 0 });
    expect(await server.settled(id), await server.log(id, "apply")).toMatchObject({ status: "applied" });
  }
  const { owner, disk } = (await server.state(await workspace("large"))).outputs;
  expect([owner.value, disk.value]).toEqual(["b", "31c07a7c-de7f-4adf-9c92-7b31d3aa10fe"]);
  expect((await server.run(secondRound))["next-round-run-id"]).toMatch(/^run-/);
});

it.skipIf(!havePostgres)("continues with a released server's held run and round files (needs PostgreSQL)", async () => {
  const server = await restoredServer("server-0.7");
  const [held, secondRound] = ["run-tmbmNhShLZL3cppv", "run-QAVCxVibySbm4Dze"];
  expect((await server.send("GET", "/metrics")).text).toMatch(/^landform_half_applied_workspaces 1$/m);
  expect((await server.api("GET", "/applies/apply-cMxftTcE72bfzbSj")).attributes["resource-additions"]).toBe(1);

  expect(await server.run(held)).toMatchObject({ status: "planned" });
  await sandbox().run(["server", "-end-restore"], { env: server.readEnvironment("server.env") });
  await until(async () => (await server.run(held)).status === "applied");

  // Each round's provisioner fails unless it finds the files of the earlier ones.
  const thirdRound = await approve(server, secondRound);
  await approve(server, thirdRound);
  expect(await server.log(thirdRound, "apply")).toContain("3 added");
});

describe.skipIf(!havePostgres)("the database of release 0.8.0 (needs PostgreSQL)", () => {
  const server = new RunServer([asOwnUser]);
  const workspace = (name: string) => server.api("GET", `/organizations/default/workspaces/${name}`);
  const output = async (name: string, key: string) => (await server.state(await workspace(name))).outputs[key].value;
  const metrics = async () => (await server.send("GET", "/metrics")).text;
  const page = async (name: string) => {
    const headers = { Cookie: await server.signIn(server.token) };
    return (await server.send("GET", `/app/default/${name}`, { headers })).text;
  };
  const queue = async (name: string, attributes = {}) =>
    (await server.api("POST", "/runs", resource(attributes, { workspace: (await workspace(name)).id }))).id;
  const newestRun = async (name: string) =>
    (await server.api("GET", `/workspaces/${(await workspace(name)).id}/runs`))[0].id;

  beforeAll(async () => {
    await restore("server-0.8", server);
    expect(await metrics()).toMatch(/^landform_restored_workspaces 9$/m);
    endRestore(server);
  });
  afterAll(() => server.remove());

  it("gives triggered runs the approved files and run variables", async () => {
    const followers = ["declined", "planner", "staged", "targeted"];
    const earlier = await Promise.all(followers.map(newestRun));
    await server.apply(await workspace("network"), 'resource "terraform_data" "next" {}');
    const triggered = await until(async () => {
      const ids = await Promise.all(followers.map(newestRun));
      return ids.every((id) => !earlier.includes(id)) && ids;
    });
    const statuses = await Promise.all(triggered.map(async (id) => (await server.settled(id)).status));
    expect(statuses).toEqual(["applied", "applied", "applied", "planned"]);
    await approve(server, triggered[3]);
    const seen = await Promise.all(followers.map((name) => output(name, "seen")));
    expect(seen).toEqual(["approved large", "approved large", "edited large", "edited default"]);
  });

  it("lets a declined upload and a planner's upload wait for a person", async () => {
    for (const name of ["declined", "planner"]) {
      await server.api("PATCH", `/workspaces/${(await workspace(name)).id}`, resource({ "auto-apply": true }));
      expect(await server.settled(await queue(name))).toMatchObject({ status: "planned" });
    }
    expect(await page(`planner/runs/${await newestRun("planner")}`)).toContain("reviewer");
  });

  it("finishes a failed apply with its inputs", async () => {
    await server.setEnvironment(await workspace("broken"), { QUOTA: "raised" });
    await approve(server, await queue("broken", { "prefer-applied": true }));
    expect(await output("broken", "seen")).toBe("large");
  });

  it("names the object that an apply has lost", async () => {
    expect(await page("lossy/runs/run-B4jkmNNx8DLjjdri")).toContain("local_file.note: gone");
    expect((await workspace("lossy")).attributes.drift.addresses).toEqual(["local_file.note"]);
  });

  // In both of these, a round fails unless it has the small files of the first, and does not load the generated backend.tf.
  it("continues a waiting round that lacks an oversized file", async () => {
    const thirdRound = await approve(server, "run-njBjBpqtfyJFkwLF");
    await server.settled(thirdRound);
    expect(await page(`large/runs/${thirdRound}`)).toContain("image.raw");
    await approve(server, thirdRound);
    expect(await output("large", "apps")).toBe(1);
  });

  it("plans a round from its stored files", async () => {
    const env = { SSL_CERT_FILE: server.env.SSL_CERT_FILE };
    const worker = await server.startWorkerWith(env, "-pool=default/inside");
    onTestFinished(() => void worker.kill("SIGKILL"));
    await approve(server, await approve(server, "run-wUhYa9UmAtRDEzfR"));
    expect(await output("queued", "apps")).toBe(1);
  });
});
