// Usage: node tests/oracles/catch-up/simulate.mjs [--seeds=30] [--first-seed=1] [--steps=60] [--fault-every=5] [--reuse-processes]
//
// Teams merge, tag, fail, repair, discard, retry and lock, while the worker is killed and backups are restored. After each
// step, every workspace must plan no change with Terraform, or be shown as behind or in progress. Nothing may be applied
// that was not shown, or created twice without a person. In the end, all must catch up.
//
// The seeds share one server and take their steps together. A seed fixes the choices, but not the timing of a kill.
// Progress and problems go to standard error as they come. `--reuse-processes` saves the start of a process for each job.
// Needs PostgreSQL, and `gitea`, `git` and `terraform` on the PATH.
import { readFileSync, rmSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { Deployment, organization, range, stop } from "../../support/deployment/deployment.mjs";
import { startForge } from "../../support/deployment/forge.mjs";
import { createRandom } from "../../support/random.mjs";
import { launcher, startJobPool } from "./job-pool.mjs";
import { Judge } from "./judge.mjs";
import { Team } from "./team.mjs";

const number = (initial) => ({ type: "string", default: String(initial) });
const { values: flags } = parseArgs({
  options: {
    seeds: number(30),
    "first-seed": number(1),
    steps: number(60),
    "fault-every": number(5),
    "reuse-processes": { type: "boolean" },
  },
});
const patienceMs = 180_000;
const faults = ["backup", "kill", "restore"];

const reusesProcesses = flags["reuse-processes"] === true;
const deployment = await Deployment.start({ withProxy: true, ...(reusesProcesses && { program: launcher }) });
if (reusesProcesses) await startJobPool(deployment.directory);
const gitea = await startForge();
const startWorker = () => deployment.startWorker("-concurrency=3", ...(reusesProcesses ? ["-run-as=self"] : []));
let worker = await startWorker();
const forge = { "service-provider": "gitea", "http-url": gitea.url, "oauth-token-string": gitea.token };
const client = await deployment.api(`/organizations/${organization}/oauth-clients`, { attributes: forge });
const connection = client.relationships["oauth-tokens"].data[0].id;
const teams = range(Number(flags.seeds)).map(
  (index) => new Team(Number(flags["first-seed"]) + index, { deployment, gitea, connection }),
);
const judges = teams.map((team) => new Judge(team));
const random = createRandom(-Number(flags["first-seed"]));
const done = {};
const count = (name) => {
  done[name] = (done[name] ?? 0) + 1;
};
let backup;

for (const team of teams) await team.setUp();
for (const level of [["network"], ["database", "release"], ["app"]]) {
  for (const team of teams) for (const role of level) await team.catchUp(team.ids[role]);
  await approveAll();
}

for (const step of range(Number(flags.steps))) {
  await Promise.all(teams.map(async (team) => count(await team.step())));
  const turn = (step + 1) / Number(flags["fault-every"]);
  if (Number.isInteger(turn)) await injectFault(faults[(turn - 1) % faults.length]);
  await settle();
  for (const judge of judges) await judge.judge();
  const problems = judges.flatMap((judge) => judge.problems).length;
  console.error(`step ${step + 1} after ${Math.round(process.uptime())} s, ${problems} problems so far`);
}
await recover();
report();

/** Each fault meets the runs that the step has just started. */
async function injectFault(fault) {
  await sleep(random.below(4000));
  count(fault);
  for (const team of teams) team.history.push(`${team.history.pop()}, then ${fault}`);
  if (fault === "backup") {
    backup = await deployment.backUp();
    return;
  }
  await stop(worker, "SIGKILL");
  if (fault === "restore") {
    // The ledger must be complete before the restore forgets the runs that wrote it.
    await deployment.jobsEnded();
    for (const judge of judges) await judge.judgeLedger();
    await deployment.restore(backup);
  }
  // These save the waits for the lease and for the next regular check.
  await deployment.rows("UPDATE workers SET seen_at = seen_at - interval '1 hour'");
  await deployment.rows("UPDATE repositories SET due_at = now()");
  worker = await startWorker();
}

/** Wait until the server has seen every commit, and all that is left waits for a person or a lock. */
async function settle() {
  const commits = teams.flatMap((team) =>
    Object.entries(team.ids).map(([role, id]) => `${id} ${role === "release" ? team.tagCommit : team.head}`),
  );
  const query = `SELECT (SELECT max(id) FROM run_events) AS event,
    (SELECT count(*) FROM runs JOIN workspaces ON workspaces.id = workspace_id WHERE ended_at IS NULL AND status <> 'planned'
       AND NOT (status = 'pending' AND (kind = 'apply' AND lock_holder IS NOT NULL OR runs.id IN (SELECT paused_run_id FROM group_members WHERE paused_run_id IS NOT NULL))))
    + (SELECT count(*) FROM repository_hints) + (SELECT count(*) FROM repositories WHERE worker_id IS NOT NULL OR due_at < now())
    + (SELECT count(*) FROM repository_links WHERE workspace_id || ' ' || seen_commit <> ALL ($1)) AS open`;
  let last;
  let changedAt = Date.now();
  for (let quiet = 0; quiet < 4; await sleep(300)) {
    const [{ event, open }] = await deployment.rows(query, commits);
    quiet = Number(open) === 0 && event === last ? quiet + 1 : 0;
    if (event !== last) changedAt = Date.now();
    last = event;
    if (Date.now() - changedAt < patienceMs) continue;
    judges[0].report(`the server is stuck:\n${readFileSync(deployment.logFile, "utf8").slice(-3000)}`);
    report();
  }
}

async function approveAll() {
  for (let isWaiting = true; isWaiting;) {
    await settle();
    isWaiting = false;
    for (const team of teams) {
      for (const run of await team.runs("status = 'planned'")) await team.approve(run);
      isWaiting ||= (await team.runs("ended_at IS NULL")).length > 0;
    }
  }
}

/** The faults stop, and a person approves what waits and presses the button of what is behind. */
async function recover() {
  for (const team of teams) rmSync(team.place.outage, { force: true });
  await Promise.all(teams.map((team) => team.repair()));
  for (const team of teams) while (await team.unlock());
  for (const _ of range(6)) {
    await approveAll();
    const pressed = await Promise.all(teams.map((team) => team.catchUp()));
    if (pressed.every((each) => each === undefined)) break;
  }
  await approveAll();
  for (const judge of judges) {
    await judge.judge();
    for (const { attributes } of await judge.team.workspaces())
      if (attributes.behind !== null) judge.report(`${attributes.name} does not catch up: ${attributes.behind.reason}`);
    const status = await judge.branchStatus();
    if (status !== undefined && status !== "success")
      judge.report(`all have caught up, and the branch's status is ${status}`);
  }
}

function report() {
  const total = (name) => judges.reduce((sum, { counts }) => sum + counts[name], 0);
  for (const { problems, team } of judges.filter((judge) => judge.problems.length > 0))
    console.log([...problems, ...team.history.map((text, index) => `  ${index + 1}. ${text}`)].join("\n"));
  console.log(
    Object.entries(done)
      .sort()
      .map(([name, times]) => `${times} ${name}`)
      .join(", "),
  );
  console.log(
    `${total("changes")} changes in the cloud, of which ${total("approvedDoubles")} were doubles that a person approved`,
  );
  console.log(`${total("plans")} plans by Terraform, and ${total("behind")} times a workspace was behind`);
  const problems = judges.flatMap((judge) => judge.problems).length;
  console.log(`${teams.length} seeds of ${flags.steps} steps, ${problems} problems`);
  process.exit(problems === 0 ? 0 : 1);
}
