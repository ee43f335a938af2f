// Plants bugs at random places of the engine and the storage, and lists those that no unit test notices.
// Usage: npm run mutate:sample -- SEED [--count N] [--workers N]
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { root } from "../areas.mjs";
import { installStryker } from "../install-stryker.mjs";
import { isMissed, printSurvivor, textAt } from "../survivors.mjs";

const folders = ["packages/run", "packages/storage"];

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { count: { type: "string", default: "100" }, workers: { type: "string", default: "1" } },
});
const seed = Number(positionals[0]);
if (!Number.isInteger(seed)) {
  console.error("Usage: npm run mutate:sample -- SEED [--count N] [--workers N]");
  process.exit(1);
}

installStryker();
const { drawMutants } = await import("./draw-mutants.mjs");
const { tryMutants } = await import("./try-mutants.mjs");

process.chdir(root);
const sample = await drawMutants({ folders, seed, count: Number(options.count) });
const report = path.join(root, "tests", "mutation", "reports", `sample-${seed}.json`);
const save = (content) => writeFileSync(report, JSON.stringify(content));
mkdirSync(path.dirname(report), { recursive: true });
save(sample);
process.env.LANDFORM_MUTATION_SAMPLE = report;
// With it, the long tests of the sampled packages run too.
process.env.CI = "true";

/** The instrumenter counts lines and columns from 0, and Stryker's reports from 1. */
function asReported({ fileName, location, ...mutant }) {
  const fromOne = ({ line, column }) => ({ line: line + 1, column: column + 1 });
  const place = { start: fromOne(location.start), end: fromOne(location.end) };
  return { ...mutant, file: fileName, location: place, original: textAt(readFileSync(fileName, "utf8"), place) };
}

const results = [];
for await (const tried of tryMutants(sample.mutants, { folders, workers: Number(options.workers) })) {
  const mutant = asReported(tried);
  results.push(mutant);
  save({ ...sample, results });
  if (isMissed(mutant)) printSurvivor(mutant);
}
const caught = results.filter((mutant) => !isMissed(mutant)).length;
console.log(`\nSeed ${seed}: ${caught} of ${results.length} caught, drawn from ${sample.population} mutants`);
// Vitest has set it for the tests that mutants have failed.
process.exitCode = 0;
