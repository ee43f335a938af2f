// Plans seeded random states in virtual time, with the real engine, and compares the times with those of a release.
import { readFileSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { importSource } from "../support/import-source.mjs";
import { median } from "../support/median.mjs";

const { clouds, measureState, seedSets } = await importSource("tests/bench/random-states/measure-state.mjs");
const recording = new URL("random-states/recorded.json", import.meta.url);

const { values: options } = parseArgs({
  options: {
    sets: { type: "string", default: Object.keys(seedSets).join() },
    states: { type: "string", default: "60" },
    record: { type: "boolean", default: false },
    help: { type: "boolean", default: false },
  },
});
const setNames = options.sets.split(",");

if (options.help || !setNames.every((name) => name in seedSets)) {
  console.log(`Usage: node tests/bench/random-states.mjs [OPTION]...
  --sets NAME,..  Any of ${Object.keys(seedSets).join(", ")}.
  --states N      How many states of each set. The default is all 60.
  --record        Store this clone's times as those of the release. Run it in a clone of that release.`);
  process.exit(options.help ? 0 : 1);
}

/** By cloud and seed: the seconds with reads in dependency order, and those of the release. */
async function record() {
  const seconds = {};
  for (const cloud of Object.keys(clouds)) {
    seconds[cloud] = {};
    for (const seed of Object.values(seedSets).flat())
      seconds[cloud][seed] = [await measureState(seed, cloud, { inOrder: true }), await measureState(seed, cloud)];
  }
  writeFileSync(recording, JSON.stringify(seconds));
}

async function rowOf(seeds, cloud, recorded) {
  const results = [];
  for (const seed of seeds) {
    const [inOrder, release] = recorded[seed];
    results.push({ inOrder, release, own: await measureState(seed, cloud) });
  }
  const medianOf = (side) => median(results.map((result) => result[side] / result.inOrder)).toFixed(2);
  const changes = results.map(({ own, release }) => own / release);
  const counts = [changes.filter((ratio) => ratio < 0.9), changes.filter((ratio) => ratio > 1.1)];
  return [medianOf("release"), medianOf("own"), ...counts.map(({ length }) => length), Math.max(...changes).toFixed(2)];
}

async function compare() {
  const recorded = JSON.parse(readFileSync(recording, "utf8"));
  console.log(
    "| Set | Cloud | Median, release | Median, now | A tenth faster | A tenth slower | Worst ratio to the release |",
  );
  console.log("|---|---|--:|--:|--:|--:|--:|");
  for (const name of setNames) {
    for (const cloud of Object.keys(clouds)) {
      const row = await rowOf(seedSets[name].slice(0, Number(options.states)), cloud, recorded[cloud]);
      console.log(`| ${[name, cloud, ...row].join(" | ")} |`);
    }
  }
}

await (options.record ? record() : compare());
