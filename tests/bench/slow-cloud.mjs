// Plans and applies generated platforms against a simulated cloud with latency and quotas. Needs Linux.
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { median } from "../support/median.mjs";
import { cases } from "./slow-cloud/cases.mjs";
import { instantCloud, measureApply, measurePlan, seedState } from "./slow-cloud/measure-case.mjs";
import { filesOf, objectsOf } from "./slow-cloud/platform.mjs";

const { values: options } = parseArgs({
  options: {
    cases: { type: "string", default: Object.keys(cases).join() },
    services: { type: "string", default: "20" },
    sides: { type: "string", default: "terraform,release,landform,tuned" },
    terraform: { type: "string", default: "terraform" },
    release: { type: "string" },
    runs: { type: "string", default: "1" },
    latency: { type: "string", default: "300" },
    slowdown: { type: "string", default: "1" },
    "time-scale": { type: "string", default: "0.3" },
    help: { type: "boolean", default: false },
  },
});
const landform = fileURLToPath(new URL("../../bin/landform", import.meta.url));
const programs = { terraform: options.terraform, release: options.release, landform, tuned: landform };
const caseNames = options.cases.split(",");
const sideNames = options.sides.split(",");

if (options.help || !caseNames.every((name) => name in cases) || !sideNames.every((name) => name in programs)) {
  console.log(`Usage: node tests/bench/slow-cloud.mjs [OPTION]...
  --cases NAME,..      Any of ${Object.keys(cases).join(", ")}.
  --services N,..      The sizes. The default of 20 gives ${objectsOf(20)} objects, and 80 gives ${objectsOf(80)}.
  --sides NAME,..      Any of terraform, release, landform and tuned. Ratios are to the first that runs.
                       "tuned" is landform with read_parallelism = 25, or in an apply with three takes rules.
  --terraform PROGRAM  A name on the PATH, or an absolute path. The default is terraform.
  --release PROGRAM    An earlier landform. The command exits with 2 if its plans or its reads differ.
  --runs N             Run the sides in turn N times, and show each one's run with the median time.
  --latency MS         The time of one request. The default is 300.
  --slowdown N         Stretches requests, quotas and back-off alike, so that processor time matters less.
  --time-scale N       Multiplies the time of creations. With the default of 0.3, a cluster takes 162 seconds.`);
  process.exit(options.help ? 0 : 1);
}

const usualCloud = {
  ...instantCloud,
  latency_ms: Number(options.latency),
  slowdown: Number(options.slowdown),
  time_scale: Number(options["time-scale"]),
};
const states = new Map();

async function stateOf(chosen, services) {
  const key = `${chosen.shape} ${chosen.source} ${services}`;
  if (!states.has(key)) states.set(key, await seedState(landform, chosen, services));
  return states.get(key);
}

async function measureSide(side, chosen, services) {
  const { cloud, tuning, isApply } = chosen;
  const files = filesOf(chosen, services, { ...usualCloud, ...cloud });
  if (side === "tuned") files["landform.hcl"] = tuning;
  if (isApply) return measureApply(programs[side], files);
  return measurePlan(programs[side], { ...files, "terraform.tfstate": await stateOf(chosen, services) });
}

/** Each side's result, by its name. */
async function measureCase(chosen, services) {
  const sides = sideNames.filter((side) => programs[side] !== undefined && (side !== "tuned" || "tuning" in chosen));
  const runs = new Map(sides.map((side) => [side, []]));
  for (let run = 0; run < Number(options.runs); run++) {
    for (const side of sides) runs.get(side).push(await measureSide(side, chosen, services));
  }
  return new Map(sides.map((side) => [side, median(runs.get(side), ({ seconds }) => seconds)]));
}

function outcomeOf(side, { digest, spanSeconds, chainSeconds }, release) {
  if (digest === undefined)
    return `${spanSeconds.toFixed(1)} s of changes, ${(spanSeconds / chainSeconds).toFixed(2)} of the longest chain`;
  if (side === "terraform") return "";
  if (side === "release" || release === undefined) return `plan ${digest}`;
  if (digest === release.digest) return `plan ${digest}, as the release`;
  process.exitCode = 2;
  return `plan ${digest}, NOT as the release`;
}

const printRow = (...cells) => console.log(`| ${cells.join(" | ")} |`);

printRow("Case", "Calls", "Side", "Seconds", "Processor seconds", "Seconds in calls", "Peak", "Refused", "Outcome");
console.log("|---|--:|---|--:|--:|--:|--:|--:|---|");
for (const services of options.services.split(",").map(Number)) {
  for (const name of caseNames) {
    const results = await measureCase(cases[name], services);
    const [first] = results.values();
    for (const [side, result] of results) {
      const times = ["seconds", "cpuSeconds", "secondsInCalls"].map(
        (figure) => `${result[figure].toFixed(1)} (${(result[figure] / first[figure]).toFixed(2)})`,
      );
      const outcome = outcomeOf(side, result, results.get("release"));
      printRow(name, result.ids.length, side, ...times, result.peak, result.refused, outcome);
    }
  }
}
