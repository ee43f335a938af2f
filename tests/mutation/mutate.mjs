// Plants small bugs in the safety rules, one at a time, and lists those that no test notices.
// Usage: npm run mutate -- [AREA...] [--survivors] [--workers N]
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { areaNames, root } from "./areas.mjs";
import { installStryker } from "./install-stryker.mjs";
import { isCaught, isMissed, printSurvivor } from "./survivors.mjs";

/** The share of each area's mutants that its tests must catch. */
const leastShare = 0.9;

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    survivors: { type: "boolean", default: false },
    workers: { type: "string", default: String(availableParallelism()) },
    help: { type: "boolean", default: false },
  },
});
if (options.help || positionals.some((name) => !areaNames.includes(name))) {
  console.log(`Usage: npm run mutate -- [AREA]... [OPTION]...
  --survivors  Try only the mutants that the last run missed, and the files that have changed since.
  --workers N  Try so many mutants at once. The default is one for each core.
Areas: ${areaNames.join(", ")}`);
  process.exit(options.help ? 0 : 1);
}

installStryker();
const { mutantsOf, runArea } = await import("./run-area.mjs");

process.chdir(root);
const summary = [];
for (const name of positionals.length > 0 ? positionals : areaNames) {
  await runArea(name, { survivors: options.survivors, workers: Number(options.workers) });
  const mutants = mutantsOf(name);
  const missed = mutants.filter(isMissed);
  const caught = mutants.filter(isCaught).length;
  const share = caught / (caught + missed.length);
  missed.forEach(printSurvivor);
  summary.push(`${name}: ${caught} of ${caught + missed.length} caught (${(share * 100).toFixed(1)} %)`);
  if (!(share >= leastShare)) process.exitCode = 1;
}
console.log(`\n${summary.join("\n")}`);
