// Usage: node tests/oracles/search/run.mjs DIRECTORY [QUERIES=200] [FIRST_SEED=1]
// Apply the roots below DIRECTORY with local states, and save `terraform show -json` of each as its `shown.json`.
import path from "node:path";
import { loadLandform } from "../../support/in-process.mjs";
import { compareSearches } from "./compare.mjs";

const [directory, count = 200, first = 1] = process.argv.slice(2);
const seeds = Array.from({ length: Number(count) }, (_, index) => Number(first) + index);
const landform = await loadLandform(() => []);
const run = (words, place, env) => landform(words, place, { ...process.env, ...env });
const { differences, counts } = await compareSearches(path.resolve(directory), seeds, run, console.error);
console.log([...differences, `${seeds.length} queries, ${differences.length} differences`].join("\n"), counts);
process.exitCode = differences.length === 0 ? 0 : 1;
