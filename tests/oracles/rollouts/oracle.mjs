// Takes generated fleets through edits, mishaps, failures, kills, retries and reverts, while a model of the cluster logs who is up.
//
// A fleet fails if:
// - an apply has too many members down (promises.mjs),
// - an apply destroys an object needlessly, or succeeds with a reported fault or a second copy (outcomes.mjs),
// - healthy code does not bring all members back, although the operator follows the errors (repairs.mjs),
// - a plan is refused without a documented cause, or accepted with one, or
// - its objects differ from Terraform's once all is healthy.
//
// The seeds in known-faults.mjs must fail as listed there.
//
// Usage: node tests/oracles/rollouts/oracle.mjs [--verbose] [--retries=N] [--minutes=N] [--without-rule] [SEED | FIRST-LAST]...
//   --verbose       Print the code, the commands and each call.
//   --retries=N     Repeat each failed or killed command up to N times, instead of twice. With 0, reverts meet unfinished waves.
//   --minutes=N     Start no further fleet after N minutes.
//   --without-rule  Leave out the rollout, to see that the fleets then fail.
// Needs Terraform and a build. LANDFORM names the `bin/landform` of another build, and LANDFORM_DEV=1 runs the source.
import { parseArgs } from "node:util";
import { compareWithList } from "../compare-with-list.mjs";
import { playFleet } from "./history.mjs";
import { knownFaults } from "./known-faults.mjs";
import { World } from "./world.mjs";

const options = {
  verbose: { type: "boolean" },
  minutes: { type: "string" },
  retries: { type: "string", default: "2" },
  "without-rule": { type: "boolean" },
};
const { values, positionals } = parseArgs({ options, allowPositionals: true });
const seeds = (positionals.length > 0 ? positionals : ["9201-9220"]).flatMap((range) => {
  const [first, last = first] = range.split("-").map(Number);
  if (!(first <= last)) throw new Error(`${range} is neither a seed nor a range of seeds.`);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
});

const retries = Number(values.retries);
if (!Number.isInteger(retries) || retries < 0) throw new Error(`--retries needs a count, not "${values.retries}".`);
const deadline = Date.now() + Number(values.minutes ?? Infinity) * 60_000;
if (Number.isNaN(deadline)) throw new Error(`--minutes needs a number, not "${values.minutes}".`);
const hasRule = !values["without-rule"];
const exceptions = (hasRule && knownFaults[retries]) || [];

const world = new World(values.verbose ? console.log : () => {});
const counts = new Map();
const verdicts = { passes: 0, listed: 0, fails: 0 };
try {
  for (const seed of seeds) {
    if (Date.now() > deadline) break;
    const { faults, events } = await playFleet(world, seed, { hasRule, retries });
    for (const event of events) counts.set(event, (counts.get(event) ?? 0) + 1);
    const { verdict, lines } = compareWithList(exceptions, seed, faults);
    verdicts[verdict]++;
    for (const line of lines) console.log(line);
  }
} finally {
  await world.close();
}
console.log(Array.from(counts, ([event, count]) => `${event}: ${count}`).join(", "));
const { passes, listed, fails } = verdicts;
console.log(`${passes + listed + fails} fleets: ${passes} hold, ${listed} are listed, ${fails} fail.`);
process.exitCode = fails > 0 ? 1 : 0;
