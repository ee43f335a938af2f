// @module-tag long

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { createLocalJWKSet, jwtVerify } from "jose";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { newId } from "../../../packages/apps/server/src/ids.js";
import { decodeFrames, encodeFrame } from "../../../packages/apps/server/src/job/frames.js";
import { limits } from "../../../packages/apps/server/src/limits.js";
import { asOwnUser, resource, until, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { cleanEnvironment, landform } from "../../support/sandbox.js";
import { freePorts } from "../../support/servers/ports.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { sharedDirectory } from "../../support/shared-directory.js";
import { startWorkerNetwork } from "./worker-network.js";

const oneObject = 'resource "terraform_data" "a" {}';

describe.skipIf(!havePostgres)(`workers that hold only a token (${withoutPostgres})`, () => {
  const server = useRunServer(asOwnUser);

  async function newToken(poolId) {
    const route = `/agent-pools/${poolId}/authentication-tokens`;
    const { id, attributes } = await server.api("POST", route, resource({ description: "test" }));
    return { id, secret: attributes.token };
  }

  async function newPool() {
    const { id } = await server.api("POST", "/organizations/default/agent-pools", resource({ name: newId("pool") }));
    const workspace = await server.workspace({ "execution-mode": "agent", "agent-pool-id": id });
    return { id, workspace, token: await newToken(id) };
  }

  const queueOf = async ({ token }) => (await server.send("GET", "/api/worker/queue", { token: token.secret })).json;

  describe("the server", () => {
    /** Plays a worker, without executing anything. */
    function pretendWorker({ secret }, settings = {}) {
      const worker = { id: newId("host"), version: "1.2.3", leaseMs: 60_000, jobTimeoutMs: 60_000, ...settings };
      const send = (method, route, body?, version = "2") =>
        server.send(method, `/api/worker${route}`, {
          body,
          token: secret,
          headers: { "Landform-Worker-Protocol": version },
        });
      const offer = () => until(async () => (await send("POST", "/wait", { worker })).json.offer);
      const claim = async (offered, id = newId("job")) =>
        (await send("PUT", `/jobs/${id}`, { worker, offer: offered })).json.job && id;
      return { worker, send, offer, claim };
    }

    async function claimedJob(attributes = {}) {
      const pool = await newPool();
      await server.setEnvironment(pool.workspace, { PASSWORD: "the-secret-of-this-pool" }, { sensitive: true });
      const run = await server.startRun(pool.workspace, oneObject, attributes);
      const own = pretendWorker(pool.token);
      const offer = await own.offer();
      const job = await own.claim(offer);
      /** Each request is its number, what it asks, and its body. */
      const ask = async (...requests) => {
        const frames = requests.map(([id, request, body = ""]) => encodeFrame({ id, request }, Buffer.from(body)));
        const { bytes } = await own.send("POST", `/jobs/${job}/requests`, Buffer.concat(frames));
        return decodeFrames(bytes).frames.map(({ header, body }) => JSON.parse(header).error ?? String(body));
      };
      return { ...own, pool, run, offer, job, ask };
    }

    const statusesFor = async ({ send }, job) => [
      (await send("GET", `/jobs/${job}/task`)).status,
      (await send("POST", `/jobs/${job}/requests`, encodeFrame({ id: 99, request: { kind: "readState" } }))).status,
      (await send("POST", `/jobs/${job}/heartbeat`)).status,
      (await send("POST", `/jobs/${job}/end`, { outcome: { kind: "failed" }, log: "" })).status,
    ];

    const state = (serial) => JSON.stringify({ version: 4, serial, lineage: "l", outputs: {}, resources: [] });

    it("offers and gives a job only to its pool, and answers it only to the token that has claimed it", async () => {
      const [pool, other] = [await newPool(), await newPool()];
      const run = await server.startRun(pool.workspace, oneObject);
      const [own, stranger] = [pretendWorker(pool.token), pretendWorker(other.token, { leaseMs: 1000 })];
      const offer = await own.offer();
      expect((await stranger.send("POST", "/wait", { worker: stranger.worker })).json).toEqual({});
      expect([await stranger.claim(offer), await stranger.claim(run)]).toEqual([undefined, undefined]);
      expect(await queueOf(other)).toEqual({ waiting: 0, running: 0, total: 0, workers: 1 });
      expect(await queueOf(pool)).toEqual({ waiting: 1, running: 0, total: 1, workers: 1 });

      const job = await own.claim(offer);
      const neighbour = pretendWorker(await newToken(pool.id));
      for (const each of [stranger, neighbour]) {
        expect(await each.claim(offer, job)).toBeUndefined();
        expect(await statusesFor(each, job)).toEqual([410, 410, 410, 410]);
        expect((await each.send("POST", "/register", { worker: own.worker })).status).toBe(409);
      }
      expect(await statusesFor(own, job)).toEqual([200, 200, 200, 200]);
      const ended = async ({ send }) => (await send("POST", "/ended-runs", { runIds: [run] })).json.runIds;
      expect([await ended(own), await ended(stranger)]).toEqual([[run], []]);
    });

    it("gives a job to one of the workers that claim it together", async () => {
      const pool = await newPool();
      const run = await server.startRun(pool.workspace, oneObject);
      const workers = Array.from({ length: 5 }, () => pretendWorker(pool.token));
      const offer = await workers[0].offer();
      const jobs = await Promise.all(workers.map(({ claim }) => claim(offer)));
      expect(jobs.filter(Boolean)).toHaveLength(1);
      expect(await server.events(run)).toEqual(["pending", "plan_queued", "planning"]);
      expect(await queueOf(pool)).toMatchObject({ waiting: 0, running: 1 });
    });

    it("gives a job nothing once its claim has ended, and keeps none of its secrets", async () => {
      const own = await claimedJob();
      const task = (await own.send("GET", `/jobs/${own.job}/task`)).json;
      expect(task.env.PASSWORD).toBe("the-secret-of-this-pool");
      const [{ token }] = Object.values(task.credentials);
      const readWorkspace = async () =>
        (await server.send("GET", `/api/v2/workspaces/${own.pool.workspace.id}`, { token })).status;
      expect(await readWorkspace()).toBe(200);
      await own.send("POST", `/jobs/${own.job}/end`, { log: "" });
      expect([await statusesFor(own, own.job), await readWorkspace()]).toEqual([[410, 410, 410, 410], 401]);
      expect(server.sql(`SELECT count(*) FROM jobs WHERE run_id = '${own.run}'`)).toBe("0");
      // The interrupted run is queued again, and the next attempt does not revive the last.
      expect(await pretendWorker(own.pool.token).offer()).not.toBe(own.offer);
    });

    it("passes a cancellation on, and then starts the workspace's next run", async () => {
      const { send, job, run, pool, offer } = await claimedJob();
      const next = await server.startRun(pool.workspace, oneObject);
      await server.api("POST", `/runs/${run}/actions/cancel`);
      expect((await send("POST", `/jobs/${job}/heartbeat`)).json.order).toBe("stop");
      await server.api("POST", `/runs/${run}/actions/force-cancel`);
      expect((await send("POST", `/jobs/${job}/heartbeat`)).status).toBe(410);
      expect(await server.run(run)).toMatchObject({ status: "canceled" });
      await until(async () => (await server.run(next)).status === "plan_queued");
      expect(await pretendWorker(pool.token).claim(offer)).toBeUndefined();
    });

    it("says that a run waits for a worker that has fallen silent", async () => {
      const { run, send, job } = await claimedJob();
      const signs = async () => [
        (await server.run(run))["waiting-for"]?.reason,
        Number(/^landform_silent_runs (\d+)/m.exec((await server.send("GET", "/metrics")).text)[1]),
      ];
      server.sql("UPDATE jobs SET seen_at = now()");
      server.sql(`UPDATE jobs SET seen_at = now() - interval '40 s' WHERE id = '${job}'`);
      expect(await signs()).toEqual([expect.stringContaining("its worker, which has stopped answering"), 1]);
      await send("POST", `/jobs/${job}/heartbeat`);
      expect(await signs()).toEqual([undefined, 0]);
    });

    it("signs a job's identity token, for its own workspace and phase", async () => {
      const pool = await newPool();
      await server.setEnvironment(pool.workspace, { TFC_WORKLOAD_IDENTITY_AUDIENCE: "example" });
      await server.startRun(pool.workspace, oneObject);
      const { send, offer, claim } = pretendWorker(pool.token);
      const { identities } = (await send("GET", `/jobs/${await claim(await offer())}/task`)).json;
      const keys = createLocalJWKSet((await server.send("GET", "/.well-known/jwks")).json);
      const { payload } = await jwtVerify(identities[0].token, keys, { audience: "example" });
      expect(payload).toMatchObject({ terraform_workspace_id: pool.workspace.id, terraform_run_phase: "plan" });
    });

    it("doubles nothing for a repeated request, and ignores one that has been overtaken", async () => {
      const own = await claimedJob();
      const task = async () => (await own.send("GET", `/jobs/${own.job}/task`)).json;
      expect([await own.claim(own.offer, own.job), await task()]).toEqual([own.job, await task()]);
      const writes = [
        [1, { kind: "log" }, "one line\n"],
        [2, { kind: "writeState" }, state(1)],
        [3, { kind: "writeJournal", name: "batch" }, "entry"],
      ];
      await Promise.all([own.ask(...writes), own.ask(...writes)]);
      await own.ask([4, { kind: "deleteJournal", name: "batch" }], [5, { kind: "writeState" }, state(2)]);
      await own.ask(...writes);
      expect(await own.ask([6, { kind: "listJournal" }], [7, { kind: "readState" }])).toEqual(["", state(2)]);
      expect((await server.log(own.run, "plan")).match(/one line/g)).toHaveLength(1);
      expect(server.sql(`SELECT count(*) FROM state_versions WHERE run_id = '${own.run}'`)).toBe("2");
    });

    it("refuses a write again when it is repeated, and lets a speculative plan write nothing", async () => {
      const own = await claimedJob({ "plan-only": true });
      const requests = [
        [1, { kind: "writeState" }, state(1)],
        [2, { kind: "log" }, "later\n"],
      ];
      const refusal = ["This run does not hold the workspace's lock."];
      expect([await own.ask(...requests), await own.ask(...requests)]).toEqual([refusal, refusal]);
      expect(await own.ask([3, { kind: "writeJournal", name: "batch" }])).toEqual(refusal);
    });

    it("joins the pieces of one upload, whatever arrives late or twice", async () => {
      const { send, job, ask } = await claimedJob();
      const frame = encodeFrame({ id: 1, request: { kind: "writeState" } }, Buffer.from(state(1)));
      const post = async (route, upload, position, body) =>
        (await send("POST", `/jobs/${job}/${route}?upload=${upload}&position=${position}`, body, "2")).status;
      expect([
        await post("pieces", 1, 1, Buffer.from("old")),
        await post("pieces", 2, 0, frame.subarray(0, 10)),
        await post("requests", 2, 2, frame.subarray(20)),
        await post("pieces", 2, 1, frame.subarray(10, 20)),
        await post("pieces", 1, 0, Buffer.from("late")),
        await post("requests", 2, 2, frame.subarray(20)),
        await post("requests", 2, 2, frame.subarray(20)),
        await post("pieces", 3, 139, frame),
      ]).toEqual([200, 200, 409, 200, 200, 200, 200, 422]);
      expect(await ask([2, { kind: "readState" }])).toEqual([state(1)]);
      await send("POST", `/jobs/${job}/end`, { outcome: { kind: "failed" }, log: "" });
      expect(server.sql("SELECT count(*) FROM job_pieces")).toBe("0");
    });

    it("limits the size and the form of each request", async () => {
      const { send, job, worker, pool } = await claimedJob();
      const announce = async (method, route, bytes) => {
        const headers = { "Landform-Worker-Protocol": "2", "Content-Length": bytes + 1, Connection: "close" };
        return (await server.send(method, `/api/worker${route}`, { token: pool.token.secret, headers })).status;
      };
      expect([
        await announce("POST", `/jobs/${job}/requests`, limits.batchBytes),
        await announce("POST", `/jobs/${job}/end`, limits.reportBytes),
        await announce("PUT", `/jobs/${job}`, limits.bodyBytes),
        ...(await Promise.all(
          ["register", "wait", "leave", "ended-runs"].map((name) => announce("POST", `/${name}`, limits.bodyBytes)),
        )),
      ]).toEqual([413, 413, 413, 413, 413, 413, 413]);

      const frame = encodeFrame({ id: 1, request: { kind: "confirmLock" } });
      const batches = [
        Buffer.from("Hello, world"),
        frame.subarray(0, -1),
        Buffer.concat(Array(limits.batchMessages + 1).fill(frame)),
        encodeFrame({ id: 1, request: { kind: "readArtifact", name: "variables" } }),
      ];
      for (const batch of batches) expect((await send("POST", `/jobs/${job}/requests`, batch)).status).toBe(400);
      const greedy = { ...worker, jobTimeoutMs: 365 * 24 * 3600_000 };
      expect((await send("POST", "/register", { worker: greedy })).status).toBe(422);
    });

    it("tells a worker of a newer protocol to upgrade the servers", async () => {
      const { send, worker } = pretendWorker((await newPool()).token);
      const { status, text } = await send("POST", "/register", { worker }, "3");
      expect([status, text]).toEqual([426, expect.stringMatching(/worker is too new.*Upgrade the servers/)]);
    });

    it("gives a worker of an old release no new job, and lets it end the one that it holds", async () => {
      const { send, ask, job, offer, pool, run, ...claimant } = await claimedJob({ "auto-apply": true });
      // As if the servers had been upgraded since the claim.
      const worker = { ...claimant.worker, version: "0.9.0" };
      const other = await server.workspace({ "execution-mode": "agent", "agent-pool-id": pool.id });
      await server.startRun(other, oneObject);
      const nextOffer = await pretendWorker(pool.token).offer();
      const askForWork = async () => {
        const answers = [
          await send("POST", "/register", { worker }),
          await send("POST", "/wait", { worker }),
          await send("PUT", `/jobs/${newId("job")}`, { worker, offer: nextOffer }),
        ];
        for (const { text } of answers) expect(text).toMatch(/has landform 0\.9\.0.*Upgrade the worker/);
        return answers.map(({ status }) => status);
      };

      expect(await askForWork()).toEqual([409, 409, 409]);
      expect((await send("PUT", `/jobs/${job}`, { worker, offer })).json.job.runId).toBe(run);
      expect((await send("GET", `/jobs/${job}/task`, undefined, "1")).status).toBe(200);
      await ask([1, { kind: "writeState" }, state(1)]);
      expect(await ask([2, { kind: "readState" }])).toEqual([state(1)]);
      expect((await send("POST", `/jobs/${job}/end`, { outcome: { kind: "failed" }, log: "" })).status).toBe(200);

      expect(await askForWork()).toEqual([426, 426, 426]);
      expect(await queueOf(pool)).toMatchObject({ waiting: 1, running: 0 });
    });

    it("stores a token's hash, and ends the claims of a revoked one", async () => {
      const pool = await newPool();
      const row = server.sql(`SELECT pool_tokens FROM pool_tokens WHERE hash = sha256('${pool.token.secret}')`);
      expect([row.includes(pool.token.id), row.includes(pool.token.secret)]).toEqual([true, false]);
      const route = `/api/v2/authentication-tokens/${pool.token.id}`;
      await server.api("POST", "/organizations", resource({ name: "other" }));
      for (const token of [
        await server.createToken("apply"),
        await server.createToken("admin", "/organizations/other"),
      ])
        for (const method of ["GET", "DELETE"]) expect((await server.send(method, route, { token })).status).toBe(404);

      const run = await server.startRun(pool.workspace, oneObject);
      const own = pretendWorker(pool.token, { leaseMs: 1000 });
      const job = await own.claim(await own.offer());
      await own.send("GET", `/jobs/${job}/task`);
      expect((await server.send("DELETE", route, { token: server.token })).status).toBe(204);
      expect(await statusesFor(own, job)).toEqual([401, 401, 401, 401]);
      await until(() => server.sql(`SELECT count(*) FROM tokens WHERE run_id = '${run}'`) === "0");
    });

    it("lists the pools that allow a workspace, and their workspaces, as far as a token may see them", async () => {
      const [first, second] = [await newPool(), await newPool()];
      await server.api("PATCH", `/agent-pools/${second.id}`, resource({ "organization-scoped": false }));
      const list = async (query, token = server.token) =>
        (await server.send("GET", `/api/v2/organizations/default/agent-pools?sort=-created-at&${query}`, { token }))
          .json;
      const allowing = `filter[allowed_workspaces][name]=${first.workspace.name}`;
      expect([(await list("")).data[0].id, (await list(allowing)).data[0].id]).toEqual([second.id, first.id]);
      const token = await server.createToken("read", `/workspaces/${second.workspace.id}`);
      expect((await list(allowing, token)).data).toEqual([]);
      expect((await list("include=workspaces", token)).included.map(({ id }) => id)).toEqual([second.workspace.id]);
    });

    it("shows a pool's workers and jobs on its page and in the metrics, and no canceled run as waiting", async () => {
      const { pool, worker, run } = await claimedJob();
      const waiting = await server.startRun(pool.workspace, oneObject, { "plan-only": true });
      await until(async () => (await queueOf(pool)).waiting === 1);
      const { text: metrics } = await server.send("GET", "/metrics");
      expect(metrics.split("\n").filter((line) => line.includes(pool.id))).toEqual([
        `landform_pool_workers{pool="${pool.id}"} 1`,
        `landform_pool_jobs{pool="${pool.id}",status="waiting"} 1`,
        `landform_pool_jobs{pool="${pool.id}",status="running"} 1`,
      ]);
      await server.api("POST", `/runs/${waiting}/actions/cancel`);
      expect(await queueOf(pool)).toEqual({ waiting: 0, running: 1, total: 1, workers: 1 });

      const page = async (token) =>
        (
          await server.send("GET", `/app/default/@pools/${pool.id}`, {
            headers: { Cookie: await server.signIn(token) },
          })
        ).text;
      const shown = [worker.id, "1.2.3", run, pool.token.id];
      const outsider = await server.createToken("admin", `/workspaces/${(await server.workspace()).id}`);
      const [ofAdmin, ofOutsider] = [await page(server.token), await page(outsider)];
      expect(shown.filter((each) => ofAdmin.includes(each))).toEqual(shown);
      expect(shown.filter((each) => ofOutsider.includes(each))).toEqual([worker.id, "1.2.3"]);
    });
  });

  describe("a worker", () => {
    let network: Awaited<ReturnType<typeof startWorkerNetwork>>;
    beforeAll(async () => {
      network = await startWorkerNetwork(server);
    });

    function spawnWorker({ secret }, ...flags) {
      const workDirectory = path.join(server.directory, "token-runs");
      const argv = ["worker", `-server=${network.url}`, asOwnUser, "-confine=off", `-work-dir=${workDirectory}`];
      const env = cleanEnvironment({ ...network.env, LANDFORM_WORKER_TOKEN: secret });
      const child = spawn(landform, [...argv, ...flags], { env });
      const worker = { child, workDirectory, output: "", exitCode: once(child, "close").then(([code]) => code) };
      child.stderr.on("data", (chunk) => (worker.output += chunk));
      onTestFinished(() => void child.kill("SIGKILL"));
      return worker;
    }

    /** An apply that is inside the create of `b`, until the file `open` exists. `c` comes after it. */
    async function insideChange({ workspace }) {
      const world = sharedDirectory();
      world.write("created");
      const object = (name, after, wait = "") => `resource "terraform_data" "${name}" {
        depends_on = [${after}]
        provisioner "local-exec" { command = "echo $HTTPS_PROXY; echo ${name}$LANDFORM_WORKER_TOKEN >> ${world.path}/created${wait}" }
      }\n`;
      const gate = `; until test -e ${world.path}/open; do sleep 0.1; done`;
      const main = object("a", "") + object("b", "terraform_data.a", gate) + object("c", "terraform_data.b");
      const run = await server.startRun(workspace, main, { "auto-apply": true });
      const created = () => world.read("created").split("\n").slice(0, -1);
      await until(() => created().includes("b"));
      return { run, created, open: () => world.write("open") };
    }

    it("applies through a proxy that loses each reply once, and across a restart of the server", async () => {
      const [pool, other] = [await newPool(), await newPool()];
      await server.setEnvironment(other.workspace, { PASSWORD: "the-secret-of-another-pool" }, { sensitive: true });
      await server.startRun(other.workspace, oneObject);
      network.losesReplies = true;
      onTestFinished(() => {
        network.losesReplies = false;
      });
      const worker = spawnWorker(pool.token, "-pass-env=LANDFORM_*");
      const { run, created, open } = await insideChange(pool);
      await server.stop();
      open();
      await server.start();
      expect(await server.settled(run)).toMatchObject({ status: "applied" });
      expect([created(), (await server.state(pool.workspace)).resources.length]).toEqual([["a", "b", "c"], 3]);
      expect(await server.events(run)).not.toContain("interrupted");
      expect((await server.log(run, "apply")).match(/Apply complete/g)).toHaveLength(1);
      expect(await server.log(run, "apply")).toContain("http://team:(sensitive value)@127.0.0.1");
      expect(network.lostReplies).toBeGreaterThan(10);
      const received = network.received.get(pool.token.secret);
      expect([pool, other].map(({ workspace }) => received.includes(workspace.id))).toEqual([true, false]);
      expect(received).not.toContain("another-pool");
      expect(readdirSync(worker.workDirectory)).toEqual([]);

      await server.api("DELETE", `/authentication-tokens/${pool.token.id}`);
      expect(await worker.exitCode).toBe(1);
      expect(worker.output).toMatch(/refuses this worker's token[\s\S]*revoked/);
    });

    it("waits out a cut that is longer than its lease, unless another worker can take over", async () => {
      const pool = await newPool();
      const worker = spawnWorker(pool.token, "-lease=2s");
      const { run, created, open } = await insideChange(pool);
      network.cut.add(pool.token.secret);
      open();
      await setTimeout(4000);
      expect(server.sql(`SELECT count(*) FROM jobs WHERE run_id = '${run}'`)).toBe("1");

      const successor = spawnWorker(await newToken(pool.id), "-once");
      expect(await successor.exitCode).toBe(0);
      expect(await server.settled(run)).toMatchObject({ status: "planned" });
      expect(await server.log(run, "apply")).toContain("terraform_data.b (create)");
      network.cut.clear();
      await until(() => worker.output.includes(`${run}: interrupted`));
      expect(created()).toEqual(["a", "b"]);
      expect((await server.state(pool.workspace)).resources.map(({ name }) => name)).toContain("a");
    });

    function useFirewall(rule) {
      network.firewall = rule;
      onTestFinished(() => {
        network.firewall = undefined;
      });
    }

    it.each([
      ["refuses this worker's requests", (body) => body.length > 8192 && 413],
      ["does not wait for the server's replies", (_, url) => url.endsWith("/wait") && 504],
    ])("takes no job behind a proxy that %s", async (fault, rule) => {
      const pool = await newPool();
      await server.startRun(pool.workspace, oneObject);
      await until(async () => (await queueOf(pool)).waiting === 1);
      useFirewall(rule);
      const worker = spawnWorker(pool.token);
      expect([await worker.exitCode, worker.output]).toEqual([1, expect.stringContaining(fault)]);
      expect(await queueOf(pool)).toMatchObject({ waiting: 1, workers: 0 });
    });

    it("ends a run whose state is refused, and the next run stores its objects in pieces", async () => {
      const pool = await newPool();
      useFirewall((body) => body.includes('"writeState"') && 413);
      spawnWorker(pool.token);
      const run = await server.startRun(pool.workspace, oneObject, { "auto-apply": true });
      expect(await server.settled(run)).toMatchObject({ status: "errored" });
      expect(await server.log(run, "apply")).toMatch(/writeState.* is refused.* 413.*\n.*proxy or firewall/);
      expect(await server.events(run)).not.toContain("interrupted");

      network.firewall = undefined;
      const large = `resource "terraform_data" "b" { input = [for n in range(1000) : "${"x".repeat(1200)}"] }`;
      const next = await server.startRun(pool.workspace, `${oneObject}\n${large}`, { "auto-apply": true });
      expect(await server.settled(next)).toMatchObject({ status: "applied" });
      expect(await server.log(next, "apply")).toContain("1 added");
      expect((await server.state(pool.workspace)).resources).toHaveLength(2);
    });

    it.each([
      ["-server=http://landform.test", "x", "Use HTTPS and no path"],
      ["-pool=default/a", "x", "the token chooses the pool"],
      ["-job-timeout=100h", "x", "use 72h or less"],
      ["-lease=90s", "", "set LANDFORM_WORKER_TOKEN"],
    ])("does not start with %s and the token %j", async (flag, secret, message) => {
      const worker = spawnWorker({ secret }, flag);
      expect([await worker.exitCode, worker.output.replace(/\s+/g, " ")]).toEqual([
        1,
        expect.stringContaining(message),
      ]);
    });

    it("takes one job with -once, and has a health address", async () => {
      const [pool, [port]] = [await newPool(), await freePorts(1)];
      const health = (route) => fetch(`http://127.0.0.1:${port}${route}`).then(({ status }) => status, String);
      network.cut.add(pool.token.secret);
      const worker = spawnWorker(pool.token, "-once", `-health=127.0.0.1:${port}`);
      await until(() => worker.output.includes("does not answer"));
      expect([await health("/healthz"), await health("/readyz")]).toEqual([200, 503]);
      network.cut.clear();
      await until(async () => (await health("/readyz")) === 200);
      const run = await server.startRun(pool.workspace, oneObject, { "auto-apply": true });
      expect(await worker.exitCode).toBe(0);
      await until(async () => (await server.run(run)).status === "apply_queued");
      await until(async () => (await queueOf(pool)).waiting === 1);
      expect(await queueOf(pool)).toEqual({ waiting: 1, running: 0, total: 1, workers: 0 });
    });
  });
});
