// Usage: node oracles/approvals/oracle.mjs [--seeds=300] [--first-seed=1] [--triggers=2] [--build=DIRECTORY]
//
// Three roles upload, decline, target, fail, retry, check for drift and sign out, and a run trigger fires in between. Each
// run must plan the inputs that the model names, and apply by itself exactly if the model allows it.
//
// Every fourth seed has a repository. To save processor time, the seeds of a batch share that repository and the workspace
// that triggers them. `--build` names a built clone of another commit. Needs PostgreSQL, and `gitea` on the PATH.
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { Deployment, organization, range, smallConfiguration, until } from "../../tests/kit/deployment/deployment.mjs";
import { startGitea } from "../../tests/kit/servers/gitea.mjs";
import { codeOf } from "./code.mjs";
import { Fault, History } from "./history.mjs";

const text = (initial) => ({ type: "string", default: String(initial) });
const ownBuild = fileURLToPath(new URL("../..", import.meta.url));
const { values: flags } = parseArgs({
  options: { seeds: text(300), "first-seed": text(1), triggers: text(2), build: text(ownBuild) },
});
const batchSize = 20;

const { launcher, startJobPool } = await import(
  pathToFileURL(path.resolve(flags.build, "oracles/catch-up/job-pool.mjs"))
);
const [deployment, gitea] = await Promise.all([
  Deployment.start({ withProxy: true, program: launcher }),
  startGitea({ verifiesWebhookHosts: false }),
]);
for (const setting of ["fsync", "synchronous_commit", "full_page_writes", "jit"])
  await deployment.rows(`ALTER SYSTEM SET ${setting} = off`);
await deployment.rows("SELECT pg_reload_conf()");
await startJobPool(deployment.directory);
await deployment.startWorker("-concurrency=3", "-run-as=self", "-lease=120s");
const owner = await gitea.createUser("team");
const forge = { "service-provider": "gitea", "http-url": gitea.url, "oauth-token-string": owner.token };
const client = await deployment.api(`/organizations/${organization}/oauth-clients`, { attributes: forge });
const connection = client.relationships["oauth-tokens"].data[0].id;
const { id: setId } = await deployment.api(`/organizations/${organization}/varsets`, {
  attributes: { name: "outputs", global: true },
});
const variablesPath = `/varsets/${setId}/relationships/vars`;
const output = await deployment.api(variablesPath, {
  attributes: { key: "upstream", value: "", category: "terraform" },
});

const counts = new Map();
const count = (name) => counts.set(name, (counts.get(name) ?? 0) + 1);
let faults = 0;

const seeds = range(Number(flags.seeds)).map((index) => Number(flags["first-seed"]) + index);
for (let start = 0; start < seeds.length; start += batchSize) {
  const batch = seeds.slice(start, start + batchSize);
  await playBatch(batch);
  console.error(`seed ${batch.at(-1)} after ${Math.round(process.uptime())} s, ${faults} faults so far`);
}
for (const name of [...counts.keys()].sort()) console.log(`${name}: ${counts.get(name)}`);
console.log(`${seeds.length} histories, ${faults} faults`);
gitea.close();
process.exit(faults === 0 ? 0 : 1);

async function playBatch(batch) {
  const histories = new Set(batch.map((seed) => new History(seed, { deployment, count })));
  const commitOf = (revision) => codeOf({ revision, shape: revision }, deployment.directory);
  const repository = await gitea.createRepository(owner, `infra-${batch[0]}`, commitOf(0));
  const upstream = await deployment.createWorkspace(`upstream-${batch[0]}`, deployment.pack(smallConfiguration));
  await setOutput(0);
  await inEach(histories, (each) =>
    each.setUp(upstream.id, { identifier: repository.fullName, "oauth-token-id": connection }),
  );
  for (let generation = 1; generation <= Number(flags.triggers); generation++) {
    await repository.commit("main", commitOf(generation));
    for (const each of histories) if (each.model.hasRepository) each.expectCommit(generation);
    await inEach(histories, (each) => each.act());
    await setOutput(generation);
    const runId = await deployment.queueRun(upstream, { generation });
    await until(() => deployment.eventTime(runId, "applied"));
    await inEach(histories, async (each) => {
      await each.judgeTrigger();
      if (generation === Number(flags.triggers)) console.error(`seed ${each.seed} agrees: ${each.steps.join(", ")}`);
    });
  }
}

function setOutput(value) {
  const body = JSON.stringify({ data: { attributes: { value: String(value) } } });
  return deployment.request(`/api/v2${variablesPath}/${output.id}`, { method: "PATCH", body });
}

/** A history with a fault is reported and removed. */
function inEach(histories, step) {
  const attempts = [...histories].map((history) =>
    step(history).catch((error) => {
      console.log(
        `seed ${history.seed} ${error instanceof Fault ? error.message : error.stack}\n  ${history.steps.join(", ")}`,
      );
      faults++;
      histories.delete(history);
    }),
  );
  return Promise.all(attempts);
}
