// Plans chains of four roots whose providers share the simulated cloud's quotas, beside the real Terragrunt. Needs Linux.
import { readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { writeFiles } from "../support/directories.mjs";
import { measure } from "./fresh-job/measure.mjs";
import { createWorkplace } from "./shapes/workplace.mjs";
import { estateFiles } from "./shared-quotas/estate.mjs";
import { openPullRequest } from "./shared-quotas/pull-request.mjs";
import { summarizeCalls } from "./slow-cloud/calls.mjs";
import { instantCloud, mirror } from "./slow-cloud/measure-case.mjs";
import { startQuotaServer } from "./slow-cloud/quota-server.mjs";

const { values: options } = parseArgs({
  options: {
    environments: { type: "string", default: "1,3" },
    accounts: { type: "string", default: "1" },
    services: { type: "string", default: "5" },
    latency: { type: "string", default: "300" },
    "no-quotas": { type: "boolean", default: false },
    sides: { type: "string", default: "terragrunt,release,all,units,ci" },
    landform: { type: "string", default: fileURLToPath(new URL("../../bin/landform", import.meta.url)) },
    terraform: { type: "string", default: "terraform" },
    terragrunt: { type: "string", default: "terragrunt" },
    release: { type: "string" },
    help: { type: "boolean", default: false },
  },
});
const { landform, release, terragrunt } = options;
const withAll = { init: "init -all", plan: "plan -all" };
const runAll = `run --all --non-interactive --tf-path ${options.terraform}`;
const sides = {
  terragrunt: { program: terragrunt, init: `${runAll} init`, plan: `${runAll} plan`, asUnits: true },
  release: { program: release, ...withAll },
  all: { program: landform, ...withAll },
  units: { program: landform, ...withAll, asUnits: true },
  ci: { program: landform, ...withAll, plan: "ci plan", hasPullRequest: true },
};
const sideNames = options.sides.split(",");

if (options.help || !sideNames.every((name) => name in sides)) {
  console.log(`Usage: node tests/bench/shared-quotas.mjs [OPTION]...
  --environments N,..  How many chains of four roots. The default is 1,3.
  --accounts N         How many accounts the chains are spread over. The default is 1.
  --services N         The size of a chain. The default of 5 gives 237 objects.
  --latency MS         The time of one request. The default is 300.
  --no-quotas          Refuse no request.
  --sides NAME,..      Any of ${Object.keys(sides).join(", ")}. Ratios are to the first that runs.
  --release PROGRAM    An earlier landform, for plan -all.
  --landform, --terraform, --terragrunt PROGRAM  A name on the PATH, or an absolute path.`);
  process.exit(options.help ? 0 : 1);
}

const quotaServer = await startQuotaServer();
const cloud = { latency_ms: Number(options.latency), quotas: !options["no-quotas"], quota_port: quotaServer.port };

async function run(program, line, place) {
  const result = await measure(program, line.split(" "), place);
  if (result.code !== 0) throw new Error(`${program} ${line} failed:\n${result.output.slice(-2000)}`);
  return result;
}

/** Each side has a directory of its own, and all have the same states. */
async function* measureEstate(environments, { home, env }) {
  const log = path.join(home, "calls.jsonl");
  const shape = { environments, accounts: Number(options.accounts), services: Number(options.services), states: home };
  async function prepare(name, { program, init, asUnits }, settings) {
    const place = { cwd: path.join(home, name), env };
    writeFiles(place.cwd, estateFiles({ ...shape, asUnits, settings: { log, ...instantCloud, ...settings } }));
    await run(program, init, place);
    return place;
  }
  await run(landform, "apply -all -auto-approve", await prepare("seed", sides.all));
  for (const name of sideNames.filter((each) => sides[each].program !== undefined)) {
    const { program, plan, hasPullRequest } = sides[name];
    const { cwd } = await prepare(name, sides[name], cloud);
    const pull = hasPullRequest ? await openPullRequest(cwd, env) : undefined;
    rmSync(log);
    quotaServer.refill();
    const result = await run(program, pull ? `${plan} ${pull.flags}` : plan, { cwd, env: { ...env, ...pull?.env } });
    pull?.close();
    yield { name, ...result, ...summarizeCalls(readFileSync(log, "utf8")) };
  }
}

console.log(
  "| Roots | Side | Reads | Seconds | Processor seconds | MiB | Peak | Refused |\n|--:|---|--:|--:|--:|--:|--:|--:|",
);
for (const environments of options.environments.split(",").map(Number)) {
  const work = createWorkplace(landform, mirror);
  let first;
  for await (const result of measureEstate(environments, work)) {
    first ??= result;
    const times = ["seconds", "cpuSeconds"].map(
      (figure) => `${result[figure].toFixed(1)} (${(result[figure] / first[figure]).toFixed(2)})`,
    );
    const { name, ids, mib, peak, refused } = result;
    console.log(`| ${[4 * environments, name, ids.length, ...times, mib.toFixed(0), peak, refused].join(" | ")} |`);
  }
  work.remove();
}
