// Applies many runs while workers are killed and frozen and PostgreSQL restarts, then compares the states with the cloud.
// The script also plays the person: it approves plans, and follows the instructions of runs that are held.
//
// With --token-workers, two pools of workers that hold only a token execute the runs, behind a load balancer and two
// servers. Their links are cut, replies are lost, requests arrive twice, and the servers restart one after the other.
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { copyFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { startCloud } from "../tests/kit/deployment/cloud.mjs";
import { Deployment, range, stop, until } from "../tests/kit/deployment/deployment.mjs";
import { createNamespace, leaveMachineNetwork, startBalancer } from "../tests/kit/deployment/network.mjs";
import { createPools } from "../tests/kit/deployment/pools.mjs";
import { freePort } from "../tests/kit/servers/ports.mjs";

const defaults = { runs: 1000, workspaces: 100, workers: 3, kills: 30, freezes: 3, restarts: 2, "change-ms": 400 };
/** `workers` is then the number in each pool. Half of the cuts last longer than the lease. */
const tokenDefaults = { workers: 2, cuts: 40, "rolling-restarts": 5, "lease-seconds": 10 };
const numbers = [...Object.keys({ ...defaults, ...tokenDefaults }), "log"].map((name) => [name, { type: "string" }]);
const { values } = parseArgs({ options: { ...Object.fromEntries(numbers), "token-workers": { type: "boolean" } } });
const hasTokens = values["token-workers"] === true;
const option = (name) => Number(values[name] ?? { ...defaults, ...(hasTokens && tokenDefaults) }[name] ?? 0);
/** Runs count as stuck when none has had an event for this long. */
const patienceSeconds = 120;

if (hasTokens) leaveMachineNetwork();
const deployment = await Deployment.start();
const cloud = await startCloud(option("change-ms"), `${deployment.directory}/cloud`);
const pools = hasTokens ? await createPools(deployment) : [];
const archive = deployment.pack(cloud.files);
const workspaces = [];
for (const index of range(option("workspaces")))
  workspaces.push(
    await (pools[index % 2]?.createWorkspace(deployment, index, cloud.files) ??
      deployment.createWorkspace(`w${index}`, archive)),
  );
const runs = new Map();
for (const index of range(option("runs"))) {
  const workspace = workspaces[index % workspaces.length];
  const generation = 1 + Math.floor(index / workspaces.length);
  const id = await deployment.queueRun(workspace, { generation }, randomInt(5) > 0);
  runs.set(id, { workspace: workspace.name, generation });
  workspace.pool?.own.add(id);
}

const startedAt = performance.now();
const workers = new Set();
const faults = { kills: 0, killsInApply: 0, freezes: 0, freezesInApply: 0, expelled: 0, crashes: 0, restarts: [] };
const networkFaults = { cuts: 0, cutsInApply: 0, rollingRestarts: 0 };
const person = { named: 0, deleted: new Set() };
const servers = hasTokens ? [deployment.server, await deployment.startServer(await freePort())] : [];
const balancer = hasTokens && (await startLossyBalancer());
// With tokens, the one worker that has the database executes only the workflows.
const places = hasTokens ? [undefined] : range(option("workers")).map(() => undefined);
for (const pool of pools)
  for (const index of range(option("workers")))
    places.push({ pool, directory: `${pool.directory}/${index}`, ...(await createNamespace()) });
await Promise.all(places.map(addWorker));
const pending = [
  ...range(option("kills")).map(() => kill),
  ...range(option("freezes")).map(() => freeze),
  ...range(option("restarts")).map((index) => () => restart(index % 2 === 0 ? "fast" : "immediate")),
  ...range(option("cuts")).map((index) => () => cut(index % 2 === 0 ? 2.5 : 0.5)),
  ...range(option("rolling-restarts")).map(() => restartServers),
]
  .map((inject) => ({ inject, afterRuns: randomInt(Math.ceil(runs.size * 0.95)) }))
  .sort((a, b) => b.afterRuns - a.afterRuns);
const injected = [];
let databaseIsUp = Promise.resolve();
let serversAreUp = Promise.resolve();

await until(async () => {
  const ended = await deployment.count("runs WHERE ended_at IS NOT NULL");
  if (pending.at(-1)?.afterRuns <= ended) injected.push(sleep(randomInt(1000)).then(pending.pop().inject));
  for (const run of await deployment.rows("SELECT id, hold_reason FROM runs WHERE status = 'planned'"))
    await approve(run);
  const recent =
    "(SELECT created_at FROM run_events ORDER BY id DESC LIMIT 1) last WHERE created_at > now() - $1::interval";
  return ended === runs.size || (await deployment.count(recent, `${patienceSeconds} s`)) === 0;
}, 1000);
const seconds = (performance.now() - startedAt) / 1000;
await Promise.all(injected);
await databaseIsUp;
const isClean = await report();
if (values.log !== undefined) copyFileSync(deployment.logFile, values.log);
process.exit(isClean ? 0 : 1);

function startLossyBalancer() {
  const onReply = (token, ...reply) => pools.find((pool) => pool.token === token).inspectReply(...reply);
  const ports = servers.map(({ port }) => port);
  return startBalancer(deployment.directory, ports, { lossRate: 0.03, copyRate: 0.02, onReply });
}

async function startWorker(place) {
  if (place === undefined) return deployment.startWorker();
  const { pool } = place;
  const lease = `-lease=${option("lease-seconds")}s`;
  const worker = await deployment.startTokenWorker({ ...balancer, ...place, token: pool.token }, lease);
  worker.lines.on("line", (line) => pool.inspect(Buffer.from(line)));
  return Object.assign(worker, { place });
}

/** A worker cannot start while the database is down, so this tries again, as a service manager would. */
async function addWorker(place) {
  const worker = await until(() => startWorker(place).catch(() => undefined), 1000);
  workers.add(worker);
  worker.once("exit", (code) => {
    if (worker.mayExit) return;
    workers.delete(worker);
    faults.crashes++;
    console.error(`${worker.id} exited with ${code}`);
    void addWorker(place);
  });
}

/** No other fault hits the worker until it is added again. */
async function takeWorker(isSuitable = () => true) {
  const worker = await until(() => {
    const suitable = [...workers].filter(isSuitable);
    const chosen = suitable.length > 0 && suitable[randomInt(suitable.length)];
    return workers.delete(chosen) && chosen;
  });
  worker.place?.pool.inspectFiles();
  return worker;
}

async function wasApplying({ id }) {
  return (await deployment.count("runs WHERE worker_id = $1 AND status = 'applying'", id)) > 0;
}

async function kill() {
  const worker = await takeWorker();
  worker.mayExit = true;
  await stop(worker, "SIGKILL");
  faults.kills++;
  if (await wasApplying(worker)) faults.killsInApply++;
  await addWorker(worker.place);
}

/** The worker's jobs stay alive. It continues a few seconds after others have taken them over, and must then exit. */
async function freeze() {
  if (hasTokens) return freezeTokenWorker();
  const worker = await takeWorker();
  worker.mayExit = true;
  worker.kill("SIGSTOP");
  faults.freezes++;
  if (await wasApplying(worker)) faults.freezesInApply++;
  await addWorker();
  await until(() => deployment.count("workers WHERE id = $1 AND is_dead", worker.id), 1000);
  await sleep(randomInt(6000));
  worker.kill("SIGCONT");
  const [code] = await Promise.race([once(worker, "exit"), sleep(30_000, [])]);
  if (code === 1) faults.expelled++;
}

/** A token worker only loses its jobs, and goes on with others. */
async function freezeTokenWorker() {
  const worker = await takeWorker(({ place }) => place !== undefined);
  worker.kill("SIGSTOP");
  faults.freezes++;
  if (await wasApplying(worker)) faults.freezesInApply++;
  await sleep(option("lease-seconds") * 2500);
  worker.kill("SIGCONT");
  workers.add(worker);
}

async function cut(leases) {
  const worker = await takeWorker(({ place }) => place !== undefined);
  worker.place.cut();
  networkFaults.cuts++;
  if (await wasApplying(worker)) networkFaults.cutsInApply++;
  await sleep(option("lease-seconds") * 1000 * leases);
  worker.place.mend();
  workers.add(worker);
}

/** One server is asked to stop, and the other is killed. */
function restartServers() {
  networkFaults.rollingRestarts++;
  serversAreUp = serversAreUp.then(async () => {
    for (const [index, server] of servers.entries()) {
      await stop(server, index === 0 ? "SIGTERM" : "SIGKILL");
      servers[index] = await until(() => deployment.startServer(server.port).catch(() => undefined), 1000);
    }
  });
  return serversAreUp;
}

function restart(mode) {
  faults.restarts.push(mode);
  databaseIsUp = databaseIsUp.then(() => deployment.restartPostgres(mode, 3000));
  return databaseIsUp;
}

/** Delete the objects that the run may have created, as its hold reason asks, and approve it. */
async function approve({ id, hold_reason: reason }) {
  const { workspace, generation } = runs.get(id);
  for (const [, address] of (reason ?? "").matchAll(/^ {2}- (\S+) \((?:create|replace)\)$/gm)) {
    if (!reason.includes("Look for these objects")) break;
    person.named++;
    for (const object of cloud.objects.values()) {
      if (object.workspace !== workspace || object.address !== address || object.generation !== generation) continue;
      cloud.objects.delete(object.id);
      person.deleted.add(object.id);
    }
  }
  await deployment.api(`/runs/${id}/actions/apply`, {}).catch((error) => {
    // The server or the database is restarting. If the approval was lost, the next round repeats it.
    if (error.status !== undefined && error.status !== 503) throw error;
  });
}

async function stateObjects({ id }) {
  const version = await deployment.api(`/workspaces/${id}/current-state-version`).catch(() => undefined);
  if (version === undefined) return [];
  const { content } = await deployment.request(version.attributes["hosted-state-download-url"]);
  return JSON.parse(content).resources.flatMap(({ instances }) => instances.map(({ attributes }) => attributes));
}

/** How many pairs in a workspace, of runs or of job processes, were changing the cloud at the same time. */
function overlaps(member) {
  const spans = new Map();
  for (const { workspace, [member]: owner, startedAt, endedAt } of cloud.changes) {
    const key = `${workspace} ${owner}`;
    spans.set(key, { workspace, from: Math.min(startedAt, spans.get(key)?.from ?? startedAt), to: endedAt });
  }
  const all = [...spans.values()];
  const overlap = (a, b) => a.workspace === b.workspace && a.from < b.to && b.from < a.to;
  return all.flatMap((a, index) => all.slice(0, index).filter((b) => overlap(a, b))).length;
}

/** For each interrupted job: the status that it interrupted, and the run's next event. */
function interruptions() {
  return deployment.rows(`
    SELECT (SELECT action FROM run_events WHERE run_id = e.run_id AND id < e.id AND action <> 'interrupted' ORDER BY id DESC LIMIT 1) AS during,
      (SELECT action FROM run_events WHERE run_id = e.run_id AND id > e.id ORDER BY id LIMIT 1) AS next
    FROM run_events e WHERE action = 'interrupted'`);
}

async function tokenFailures() {
  for (const pool of pools) pool.inspectFiles();
  const [first, second] = pools;
  const { requests, lost, copied, failed } = balancer.counts;
  const { cuts, cutsInApply, rollingRestarts } = networkFaults;
  const mebibytes = ((first.inspectedBytes + second.inspectedBytes) / 2 ** 20).toFixed(0);
  console.log(`network: ${cuts} cuts (${cutsInApply} hit an apply), ${rollingRestarts} rolling restarts; of ${requests} requests, ${lost} lost their reply, ${copied} arrived twice, ${failed} found no server
pools: ${mebibytes} MiB inspected, with ${first.countSeen(first) + second.countSeen(second)} of the ${first.own.size + second.own.size} names and IDs of their own`);
  const doubledStates = "(SELECT FROM state_versions GROUP BY workspace_id, serial, md5 HAVING count(*) > 1) doubled";
  return {
    "names and IDs of the other pool": first.countSeen(second) + second.countSeen(first),
    "states stored twice": await deployment.count(doubledStates),
    "jobs left over": await deployment.count("jobs"),
  };
}

async function report() {
  const statuses = await deployment.rows("SELECT status, count(*) FROM runs GROUP BY status ORDER BY count DESC");
  const interrupted = await interruptions();
  const applies = interrupted.filter(({ during }) => during === "applying");
  const then = (action) => applies.filter(({ next }) => next === action).length;
  const recorded = (await Promise.all(workspaces.map(stateObjects))).flat();
  const recordedIds = new Set(recorded.map(({ id }) => id));
  const created = cloud.changes
    .filter(({ action, object }) => action === "create" && object !== undefined && !person.deleted.has(object.id))
    .map(({ object }) => `${object.workspace} ${object.address} ${object.generation}`);
  const failures = {
    "runs not applied": await deployment.count("runs WHERE status <> 'applied'"),
    "objects lost": [...cloud.objects.keys()].filter((id) => !recordedIds.has(id)).length,
    "created twice": created.length - new Set(created).size,
    "never created": 2 * runs.size + workspaces.length - new Set(created).size,
    "in a state but not in the cloud": recorded.filter(({ id }) => !cloud.objects.has(id)).length,
    "overlapping runs": overlaps("run"),
    "overlapping jobs": overlaps("job"),
    "workers that exited unasked": faults.crashes,
    ...(hasTokens ? await tokenFailures() : { "frozen workers that stayed": faults.freezes - faults.expelled }),
  };
  const list = (pairs) => pairs.map(([name, count]) => `${count} ${name}`).join(", ");
  console.log(`${runs.size} runs, ${workspaces.length} workspaces, ${places.length} workers, ${seconds.toFixed(0)} s: ${list(statuses.map(Object.values))}
faults: ${faults.kills} kills (${faults.killsInApply} hit an apply), ${faults.freezes} freezes (${faults.freezesInApply} hit an apply), PostgreSQL restarts: ${faults.restarts.join(", ") || "none"}
interrupted: ${interrupted.length - applies.length} plans, ${applies.length} applies (${then("applied")} continued by themselves, ${then("planned")} held, ${then("interrupted")} interrupted again)
holds named ${person.named} objects, of which ${person.deleted.size} existed and were deleted
cloud: ${cloud.changes.length} changes, ${cloud.objects.size} objects at the end
${list(Object.entries(failures))}`);
  for (const { id, status } of await deployment.rows(
    "SELECT id, status FROM runs WHERE status NOT IN ('applied', 'pending')",
  )) {
    const { attributes } = await deployment.api(`/applies/${id}`);
    const planned = await deployment.api(`/plans/${id}`);
    const logs = await Promise.all(
      [planned.attributes, attributes].map((each) => deployment.request(each["log-read-url"])),
    );
    console.error(`\n${id} is ${status}:\n${logs.map(({ content }) => content).join("")}`);
  }
  return Object.values(failures).every((count) => count === 0);
}
