// Times a pull request that reaches 10 workspaces, among 12 and among many that follow the same repository.
// Usage: node bench/server-groups.mjs [--workspaces=1000] [--rounds=3]. Needs Linux. The servers take turns.
// The repository has a directory for each of the many. A third server has the 12 in a repository of only their directories,
// which shows what a repository's size costs. The rows of each further workspace are copies of a real workspace's.
import { readdirSync, readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { range } from "../tests/kit/deployment/deployment.mjs";
import { applyStatus, planStatus, Site } from "../tests/kit/deployment/site.mjs";
import { median } from "../tests/kit/median.mjs";

const { values } = parseArgs({
  options: { workspaces: { type: "string", default: "1000" }, rounds: { type: "string", default: "3" } },
});
const reached = [["w0"], ["w1", "w2", "w3"], ["w4", "w5", "w6", "w7", "w8", "w9"]];
const sources = {
  w1: "w0",
  w2: "w0",
  w3: "w0",
  w4: "w1",
  w5: "w1",
  w6: "w2",
  w7: "w2",
  w8: "w3",
  w9: "w3",
  w11: "w10",
};

const many = Number(values.workspaces);
const sites = [await createSite(12, 12), await createSite(12, many), await createSite(many, many)];
// The first round warms the processes up.
for (const round of range(Number(values.rounds) + 1))
  for (const each of sites) {
    const times = await timePull(each, round + 1);
    if (round > 0) each.times.push(times);
  }
console.log(`Median seconds for 12 workspaces in 12 directories, 12 in ${many}, and ${many} in ${many}.`);
console.log("The ratios are those of the last to the second and to the first.");
for (const name of Object.keys(sites[0].times[0])) {
  const medians = sites.map(({ times }) => median(times.map((each) => each[name])));
  const [smallest, few, all] = medians;
  const columns = [...medians, all / few, all / smallest].map((figure) => figure.toFixed(2).padStart(8));
  console.log(name.padEnd(16) + columns.join(""));
}
process.exit(0);

function rootText(site, source, value = "0") {
  const read = source ? `data "terraform_remote_state" "above" {\n  ${site.stateOf(source)}\n}\n` : "";
  const input = source ? "data.terraform_remote_state.above.outputs.value" : value;
  return `${read}resource "terraform_data" "a" { input = ${input} }\noutput "value" { value = terraform_data.a.input }\n`;
}

async function createSite(count, directories) {
  const site = await Site.start();
  const { deployment } = site;
  const sourceOf = (index) => (index < 12 ? sources[`w${index}`] : "w10");
  const files = range(directories).map((index) => [`w${index}/main.tf`, rootText(site, sourceOf(index))]);
  await site.push("main", Object.fromEntries(files));
  for (const index of range(12)) await site.connect(`w${index}`, { "auto-apply": true });
  const worker = await deployment.startWorker();
  await site.applyLevels([[...reached[0], "w10"], [...reached[1], "w11"], reached[2]]);
  const copy = await deployment.copier();
  const [original, name] = [`'${site.ids.get("w11")}'`, "'w' || (n + 11)"];
  const [isOwn, links] = [`workspace_id = ${original}`, { workspace_id: "'ws-' || n" }];
  const workspace = { id: links.workspace_id, name, working_directory: name };
  await deployment.rows(`
    SET LOCAL session_replication_role = replica;
    ${copy("workspaces", count - 12, workspace, `id = ${original}`)}
    ${copy("repository_links", count - 12, links, isOwn)}
    ${copy("configurations", count - 12, { ...links, id: "id || '-' || n" }, isOwn)}
    UPDATE organizations SET workspace_count = ${count}`);
  await deployment.rows("VACUUM ANALYZE");
  return { site, times: [], pids: [worker.pid, deployment.server.pid, deployment.postgres.pid, site.gitea.pid] };
}

/** From opening the pull request to its status, and from the merge to the status of the applies. */
async function timePull({ site, pids }, round) {
  const timed = async (work) => {
    const [start, cpu] = [performance.now(), cpuSeconds(pids)];
    await work();
    return [(performance.now() - start) / 1000, cpuSeconds(pids) - cpu];
  };
  const passes = async (commit, context) => {
    const verdict = await site.until(context, () => site.verdict(commit, context));
    if (verdict !== "success") throw new Error(`${context} is ${verdict}:\n${await site.comments(round)}`);
  };
  const commit = await site.pushBranch(`change-${round}`, { "w0/main.tf": rootText(site, undefined, round) });
  const plan = await timed(async () => {
    await site.openPull(`change-${round}`);
    await passes(commit, planStatus);
  });
  const apply = await timed(async () => passes(await site.merge(round), applyStatus));
  const applied = await site.deployment.count("runs WHERE status = 'applied'");
  if (applied !== 12 + 10 * round) throw new Error(`Pull request ${round} has not been applied in 10 workspaces.`);
  return {
    "plan, elapsed": plan[0],
    "apply, elapsed": apply[0],
    "both, elapsed": plan[0] + apply[0],
    "plan, CPU": plan[1],
    "apply, CPU": apply[1],
    "both, CPU": plan[1] + apply[1],
  };
}

/** Of these processes and their descendants, including those that have ended. */
function cpuSeconds(pids) {
  const processes = readdirSync("/proc").flatMap((name) => {
    try {
      const fields = readFileSync(`/proc/${Number(name)}/stat`, "utf8")
        .split(") ")[1]
        .split(" ")
        .map(Number);
      return { pid: Number(name), parent: fields[1], ticks: fields[11] + fields[12] + fields[13] + fields[14] };
    } catch {
      return [];
    }
  });
  const total = (members) =>
    members.reduce((sum, { pid, ticks }) => sum + ticks + total(processes.filter(({ parent }) => parent === pid)), 0);
  return total(processes.filter(({ pid }) => pids.includes(pid))) / 100;
}
