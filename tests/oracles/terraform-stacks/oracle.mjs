// Applies, changes and destroys seeded Stacks with landform and with Terraform's runtime. Each step must end with the same
// objects and outputs, in the same order of components. Every fourth seed goes through saved plans.
//
// Usage: node tests/oracles/terraform-stacks/oracle.mjs [SEEDS=1-200] [--record=FILE]
// Needs a build, or LANDFORM_DEV=1, and Terraform 1.15 in LANDFORM_TERRAFORM_1_15. It uses no network.
// FILE keeps the runtime's outcomes for the next run. Delete it after a change to the stories.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { removeDirectory, temporaryDirectory, writeFiles } from "../../support/directories.mjs";
import { loadLandform } from "../../support/in-process.mjs";
import { zoneState } from "./code.mjs";
import { LandformDeployment } from "./deployment.mjs";
import { exceptions } from "./exceptions.mjs";
import { judge, play } from "./judge.mjs";
import { startRpcApi } from "./rpcapi.mjs";
import { RuntimeDeployment } from "./runtime.mjs";
import { storyOf } from "./stories.mjs";

const { values, positionals } = parseArgs({ options: { record: { type: "string" } }, allowPositionals: true });
const [first, last = first] = (positionals[0] ?? "1-200").split("-").map(Number);
const record = values.record && existsSync(values.record) ? JSON.parse(readFileSync(values.record, "utf8")) : {};
const zoneFile = `${temporaryDirectory({ "zone.tfstate": zoneState })}/zone.tfstate`;
const landform = await loadLandform(() => []);
await using api = await startRpcApi(process.env.LANDFORM_TERRAFORM_1_15 ?? "terraform-1.15");

const totals = { stories: 0, steps: 0, failedSteps: 0, changes: 0, listed: 0, different: 0 };
for (let seed = first; seed <= last; seed++) {
  const steps = storyOf(seed);
  record[seed] ??= await play(steps, new RuntimeDeployment(api), zoneFile);
  const directory = temporaryDirectory();
  const box = {
    write: (files) => writeFiles(directory, files),
    run: (args) => landform(args, directory, { HOME: directory }),
  };
  const ours = await play(steps, new LandformDeployment(box, seed % 4 === 0), zoneFile);
  removeDirectory(directory);
  const differences = judge(steps, ours, record[seed]);
  totals.stories++;
  totals.steps += steps.length;
  totals.failedSteps += ours.filter(({ errors }) => errors.length > 0).length;
  totals.changes += ours.flatMap(({ events }) => events).filter(({ kind }) => kind === "start").length;
  if (exceptions.has(seed) && differences.length > 0) totals.listed++;
  else if (exceptions.has(seed) || differences.length > 0) {
    totals.different++;
    console.log([`Seed ${seed}:`, ...(exceptions.has(seed) ? ["it is listed, but agrees"] : differences)].join("\n  "));
  }
}
if (values.record) writeFileSync(values.record, JSON.stringify(record));
console.log(totals);
process.exitCode = totals.different > 0 ? 1 : 0;
