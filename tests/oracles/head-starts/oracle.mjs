// Compares runs of -all, in which waiting roots refresh early, with those of -root-parallelism=1, on random repositories.
// Usage: node tests/oracles/head-starts/oracle.mjs [--cases=200] [--seed=1]
import { parseArgs } from "node:util";
import { startCloud, trial } from "./trial.mjs";

const { values } = parseArgs({
  options: { cases: { type: "string", default: "200" }, seed: { type: "string", default: "1" } },
});
const world = await startCloud();
const results = [];
for (let seed = Number(values.seed); results.length < Number(values.cases); seed++) {
  const result = await trial(seed, world);
  results.push(result);
  for (const fault of result.faults.slice(0, 5)) console.log(`seed ${seed}: ${fault}`);
}
const count = (test) => results.filter(test).length;
const faulty = count(({ faults }) => faults.length > 0);
console.log(`${results.length} repositories, ${count(({ repository }) => repository?.hasUnits)} of units, ${count(({ code }) => code !== 0)} with a failing root
${results.reduce((sum, { earlyReads }) => sum + earlyReads, 0)} early reads in ${count(({ earlyReads }) => earlyReads > 0)} plans
${faulty} with faults`);
process.exit(faulty === 0 ? 0 : 1);
