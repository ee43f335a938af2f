// Checks that an apply skips only needless replacements, in seeded graphs on the test provider of tests/kit/cloud.
//
// Each seed gives a configuration, a change, a way to apply it, and sometimes a failing call or a kill. A seed fails if
//   - a call goes beyond the plan, or an argument or output gets another value than the plan showed as known,
//   - an object is kept that must be replaced, the state and the cloud differ, or Terraform's next plan is not empty, or
//   - the apply fails, but succeeds when conditional replacements are turned off.
// The control is Terraform, staged with -target. It tells which replacements were needless.
//
// Usage: node oracles/unknowns/graphs.mjs [--control-every=N] [--verbose] [--keep] SEED|FIRST-LAST...
//   --control-every  Runs the control for the seeds that are multiples of N. The default is 10.
//   --verbose        Prints every command with its output, and the calls that write.
//   --keep           Leaves the configurations on disk.
// Needs Terraform and a build. LANDFORM names the `bin/landform` of another one, and LANDFORM_DEV=1 runs the source instead.
import { mkdtempSync, realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseArgs } from "node:util";
import { Cloud } from "../../tests/kit/cloud/cloud.mjs";
import { cloudProvider } from "../../tests/kit/cloud/provider.mjs";
import { removeDirectory, temporaryDirectory } from "../../tests/kit/directories.mjs";
import { importSource } from "../../tests/kit/import-source.mjs";
import { loadLandform } from "../../tests/kit/in-process.mjs";
import { Trial } from "./trial.mjs";

const settingOff = { "landform.hcl": "conditional_replacements = false\n" };

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    "control-every": { type: "string", default: "10" },
    verbose: { type: "boolean" },
    keep: { type: "boolean" },
  },
});
const seeds = positionals.flatMap((range) => {
  const [first, last = first] = range.split("-").map(Number);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
});
if (seeds.length === 0) throw new Error("Name a seed or a range of seeds, such as 1-500.");

const scratch = realpathSync(mkdtempSync(path.join(tmpdir(), "landform-unknowns-")));
const cloud = new Cloud();
const { serveCloud } = await importSource("tests/kit/cloud/serve.mjs");
const server = await serveCloud(cloud);
const env = {
  PATH: process.env.PATH,
  HOME: scratch,
  CHECKPOINT_DISABLE: "1",
  LANDFORM_DIALECT: "terraform",
  NO_COLOR: "1",
};
const tools = {
  cloud,
  env,
  // Each run of Terraform is so short that threads and collecting garbage only cost time.
  terraformEnv: { ...env, ...server.env, GOGC: "off", GOMAXPROCS: "1" },
  landform: await loadLandform((sdk) => cloudProvider(sdk, cloud)),
  log: options.verbose ? console.log : () => {},
};

// A release without the setting would reject it, and that failure would excuse every other one.
const hasSetting =
  (await tools.landform(["validate"], temporaryDirectory({ ...settingOff, "main.tf": "" }), env)).code === 0;
if (!hasSetting)
  console.log("This build cannot turn conditional replacements off, so its failures are compared with its own.");

const totals = { wrong: 0, failing: 0, replaced: 0, kept: 0, controlled: 0, needless: 0, avoided: 0 };

async function faultsOf(trial) {
  await trial.setUp();
  const { faults, error, replaced, kept } = await trial.run();
  if (error !== undefined) {
    const off = await trial.run(hasSetting ? settingOff : {});
    if (off.error === undefined) return [...faults, `it succeeds with the setting off, but fails with "${error}"`];
    totals.failing++;
    tools.log(`# ${trial.seed} fails with the setting off too: ${off.error}`);
    return faults;
  }
  totals.replaced += replaced.length;
  totals.kept += kept.length;
  if (trial.seed % Number(options["control-every"]) !== 0 || trial.scenario.trouble !== undefined) return faults;

  const { planned, needless } = await trial.runControl();
  if (needless === undefined) return faults;
  if (planned.toSorted().join() !== replaced.toSorted().join())
    faults.push(`the plan replaces [${replaced}], but Terraform's replaces [${planned}]`);
  const missed = needless.filter((address) => !kept.includes(address));
  if (missed.length > 0) tools.log(`# ${trial.seed} needlessly replaces ${missed.join(", ")}`);
  totals.controlled++;
  totals.needless += needless.length;
  totals.avoided += needless.length - missed.length;
  return faults;
}

try {
  for (const seed of seeds) {
    const trial = new Trial(seed, path.join(scratch, String(seed)), tools);
    const faults = await faultsOf(trial).catch((error) => [error.message]);
    if (options.keep) console.log(`# ${trial.directory}`);
    else removeDirectory(trial.folder);
    if (faults.length === 0) continue;
    totals.wrong++;
    console.log(
      `${seed} WRONG: ${faults.join("; ")}. To repeat: node oracles/unknowns/graphs.mjs --verbose --keep ${seed}`,
    );
  }
} finally {
  await server.close();
  if (!options.keep) removeDirectory(scratch);
}
console.log(
  `${seeds.length - totals.wrong} of ${seeds.length} graphs are right. ${totals.failing} fail with the setting off too.`,
);
console.log(`The applies kept ${totals.kept} of ${totals.replaced} objects that were planned to be replaced.`);
console.log(
  `They avoided ${totals.avoided} of ${totals.needless} needless replacements in the ${totals.controlled} graphs with a control.`,
);
process.exitCode = totals.wrong > 0 ? 1 : 0;
