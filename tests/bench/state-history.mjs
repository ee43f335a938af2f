// The cost of the history. A day's timeline may take twice as long as `state list -all`, and many versions 300 MiB.
// Usage: node tests/bench/state-history.mjs [ROOTS=100] [RUNS=5] [VERSIONS=300]
// A count of 0 skips that part. The versions take 3.5 MB each on disk. It needs Linux, and LANDFORM names another executable.
import { writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { servers } from "../support/backends.mjs";
import { temporaryDirectory } from "../support/directories.mjs";
import { median } from "../support/median.mjs";
import { measure } from "./fresh-job/measure.mjs";

const [roots = 100, runs = 5, versions = 300] = process.argv.slice(2).map(Number);
const landform = process.env.LANDFORM ?? fileURLToPath(new URL("../../bin/landform", import.meta.url));
const [mostTimesListing, mostMib] = [2, 300];

async function run(line, cwd, more = {}, wanted = /./) {
  const env = { PATH: process.env.PATH, HOME: cwd, LANDFORM_DIALECT: "terraform-1.15", ...more };
  const result = await measure(landform, line.split(" "), { cwd, env });
  if (result.code !== 0 || !wanted.test(result.output))
    throw new Error(`${line} printed:\n${result.output.slice(-2000)}`);
  return result;
}

/** The states are in a local stand-in for an `oci` bucket, with ten objects each. A twentieth of them changed today. */
async function timeTimeline() {
  const server = await servers.oci();
  server.versions.isEnabled = true;
  const names = Array.from({ length: roots }, (_, index) => `r${index}`);
  const code = (name, input) =>
    `${server.block(name)}resource "terraform_data" "item" {\ncount = 10\ninput = ${input}\n}\n`;
  const cwd = temporaryDirectory(Object.fromEntries(names.map((name) => [`${name}/main.tf`, code(name, 1)])));
  const secondsOf = async (line, wanted) => (await run(line, cwd, server.env, wanted)).seconds;
  try {
    await secondsOf("init -all");
    await secondsOf("apply -all -auto-approve");
    for (const version of server.versions.list("")) version.time = new Date(version.time.getTime() - 48 * 3_600_000);
    const changed = names.filter((_, index) => index % 20 === 0);
    for (const name of changed) writeFileSync(path.join(cwd, name, "main.tf"), code(name, 2));
    await secondsOf(`apply -all -auto-approve ${changed.map((name) => `-root=${name}`).join(" ")}`);
    const total = new RegExp(`^${changed.length} entr`, "m");
    const pairs = [];
    for (let count = 0; count < runs; count++)
      pairs.push([
        await secondsOf("state list -all", /item\[9\]/),
        await secondsOf("state history -all -since=24h", total),
      ]);
    const [list, timeline] = median(pairs, ([first, second]) => second / first);
    const figures = `state list -all ${list.toFixed(2)} s, the timeline ${timeline.toFixed(2)} s`;
    console.log(`${roots} roots: ${figures}, ratio ${(timeline / list).toFixed(2)}`);
    if (timeline > list * mostTimesListing) process.exitCode = 2;
  } finally {
    server.close();
  }
}

/** In each version, one output and the first of 1,000 objects change. */
function stateAt(serial) {
  const resources = Array.from({ length: 1000 }, (_, index) => {
    const input = { value: `${index === 0 ? serial : 0}`.padEnd(3300, "x"), type: "string" };
    return {
      ...{ mode: "managed", type: "terraform_data", name: `r${index}` },
      provider: 'provider["terraform.io/builtin/terraform"]',
      instances: [{ schema_version: 0, attributes: { id: `id-${index}`, input } }],
    };
  });
  const outputs = { build: { value: `build-${serial}`, type: "string" } };
  return JSON.stringify({ version: 4, terraform_version: "1.11.4", serial, lineage: "bench", outputs, resources });
}

/** The versions are the backups of a local state. */
async function measureMemory() {
  const cwd = temporaryDirectory({ "main.tf": "", "terraform.tfstate": stateAt(versions) });
  for (let serial = 1; serial < versions; serial++)
    writeFileSync(path.join(cwd, `terraform.tfstate.${serial}.backup`), stateAt(serial));
  for (const rest of ["-limit=1", "-limit=all", "-limit=all terraform_data.r0", "-limit=all output.build"]) {
    const { mib, cpuSeconds } = await run(`state history ${rest}`, cwd, {}, /^This history goes back/m);
    console.log(`${versions} versions, ${rest}: ${mib.toFixed(0)} MiB, ${cpuSeconds.toFixed(1)} processor seconds`);
    if (mib > mostMib) process.exitCode = 2;
  }
}

if (roots > 0) await timeTimeline();
if (versions > 0) await measureMemory();
