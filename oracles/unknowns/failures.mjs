// Checks what a failed apply says about where it has stopped, in seeded graphs on the test provider of tests/kit/cloud.
//
// Each seed gives a configuration and a change, and lets one or two of the apply's writes fail. A seed is wrong if
//   - Terraform's next plan changes other objects than those reported as failed or skipped,
//   - the objects reported as destroyed and not created again are not the replaced ones that the cloud lacks, or
//   - the objects reported as failed are not those whose calls have failed.
// The next plan may lack a skipped change that had unknown arguments or a trigger, because that can prove needless. It may
// also change a finished object again, if a read that waits for the remainder makes its arguments unknown. Both are counted.
//
// Usage: node oracles/unknowns/failures.mjs FAILURES [FIRST_SEED]
// Needs Terraform and a build. LANDFORM names the `bin/landform` of another one, and LANDFORM_DEV=1 runs the source instead.
import { mkdtempSync, realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { Cloud } from "../../tests/kit/cloud/cloud.mjs";
import { firstInstanceOf } from "../../tests/kit/cloud/graph.mjs";
import { argumentNames, cloudProvider } from "../../tests/kit/cloud/provider.mjs";
import { removeDirectory } from "../../tests/kit/directories.mjs";
import { importSource } from "../../tests/kit/import-source.mjs";
import { loadLandform } from "../../tests/kit/in-process.mjs";
import { createRandom } from "../../tests/kit/random.mjs";
import { changesOf, isReplacement, isWrite } from "./checks.mjs";
import { messagesOf, planWith, runTerraform } from "./terraform.mjs";
import { Trial } from "./trial.mjs";

const [wanted, firstSeed = 1] = process.argv.slice(2).map(Number);
if (!(wanted > 0)) throw new Error("Give the number of failures, such as 200.");

const scratch = realpathSync(mkdtempSync(path.join(tmpdir(), "landform-failures-")));
const cloud = new Cloud();
const { serveCloud } = await importSource("tests/kit/cloud/serve.mjs");
const server = await serveCloud(cloud);
const env = { PATH: process.env.PATH, HOME: scratch, CHECKPOINT_DISABLE: "1", LANDFORM_DIALECT: "terraform" };
const terraformEnv = { ...env, ...server.env, GOGC: "off", GOMAXPROCS: "1" };
const landform = await loadLandform((sdk) => cloudProvider(sdk, cloud));

const listOf = (names) => [...new Set(names)].sort().join(", ");
const withoutDeposedKey = (name) => name.replace(/ \(deposed object \w+\)$/, "");
const replaceFlags = (addresses) => addresses.map((address) => `-replace=${address}`);
const hasUnknownArgument = ({ change }) => argumentNames.some((name) => change.after_unknown?.[name] === true);

/** Apply the trial's change with failing writes. Undefined if it makes no write. */
async function failApply({ seed, scenario, directory, start }) {
  const run = (...args) => landform(args, directory, env);
  const random = createRandom(seed);
  const requested = scenario.replace.map(firstInstanceOf);
  // An apply that avoids replacements may end before the chosen write. It is repeated with the number that it has made.
  for (let writes; writes !== 0; start.restore()) {
    const planning = await run("plan", "-out=tfplan", "-lock=false", ...replaceFlags(requested));
    if (planning.code !== 0) throw new Error(`the plan fails: ${planning.stderr.slice(0, 200)}`);
    const changes = changesOf(JSON.parse((await run("show", "-json", "tfplan")).stdout));
    writes ??= changes.flatMap(({ change }) => change.actions).filter((action) => action !== "no-op").length;
    const failing = [random.below(writes), ...(random.chance(0.3) ? [random.below(writes)] : [])];
    let count = 0;
    cloud.calls = [];
    cloud.intercept = async (call) => {
      if (isWrite(call) && failing.includes(count++)) throw new Error("The service is unavailable.");
    };
    const { code, stdout } = await run(
      "apply",
      "-json",
      "-lock=false",
      `-parallelism=${scenario.parallelism}`,
      "tfplan",
    );
    cloud.intercept = async () => {};
    if (code !== 0) return { changes, requested, calls: cloud.calls.filter(isWrite), messages: messagesOf(stdout) };
    if (cloud.calls.some((call) => isWrite(call) && call.error)) throw new Error("the apply hides a failed call");
    writes = count;
  }
  return undefined;
}

/** The `faults` of the report, and whether Terraform's next plan is exactly its remainder. */
async function judge({ directory }, { changes, requested, calls, messages }) {
  const { failed, skipped } = messages.find(({ type }) => type === "apply_stopped");
  const lost = messages.find(({ type }) => type === "not_recreated")?.resources ?? [];
  const faults = [];
  const compare = (what, reported, real) => {
    if (listOf(reported) !== listOf(real))
      faults.push(`${what}: reported [${listOf(reported)}], real [${listOf(real)}]`);
  };
  const gone = changes.filter(
    (each) => isReplacement(each) && !cloud.objects.some(({ owner }) => owner === each.address),
  );
  compare(
    "not created again",
    lost,
    gone.map(({ address }) => address),
  );
  compare(
    "failed",
    failed.map(withoutDeposedKey),
    calls.filter(({ error }) => error).map(({ owner }) => owner),
  );

  const remainder = [...failed, ...skipped].map(withoutDeposedKey);
  const terraform = (args) => runTerraform(args, directory, terraformEnv);
  const flags = ["-lock=false", "-out=next", ...replaceFlags(requested.filter((each) => remainder.includes(each)))];
  const next = await planWith(terraform, flags);
  if (next.error !== undefined) return { faults, unplanned: next.error };
  const planned = next.changes.map(({ address }) => address);
  if (listOf(planned) === listOf(remainder)) return { faults, isEqual: true };

  const isNeedless = (each) => hasUnknownArgument(each) || each.action_reason === "replace_by_triggers";
  const needless = changes.filter(isNeedless).map(({ address }) => address);
  const again = planned.filter((address) => !remainder.includes(address));
  const nextChanges =
    again.length > 0 ? changesOf(JSON.parse((await terraform(["show", "-json", "next"])).stdout)) : [];
  const unknownAgain = nextChanges.filter(hasUnknownArgument).map(({ address }) => address);
  compare(
    "remainder",
    remainder.filter((address) => planned.includes(address) || !needless.includes(address)),
    planned.filter((address) => remainder.includes(address) || !unknownAgain.includes(address)),
  );
  return { faults, hasMore: again.length > 0 };
}

const totals = { failures: 0, wrong: 0, equal: 0, fewer: 0, more: 0, unplanned: 0 };
try {
  for (let seed = firstSeed; totals.failures < wanted; seed++) {
    const trial = new Trial(seed, path.join(scratch, String(seed)), { cloud, env, landform, log: () => {} });
    const verdict = await trial
      .setUp()
      .then(() => failApply(trial))
      .then((stopped) => stopped && judge(trial, stopped))
      .catch((error) => ({ faults: [error.message] }));
    removeDirectory(trial.folder);
    if (verdict === undefined) continue;
    const { faults, unplanned, isEqual, hasMore } = verdict;
    totals.failures++;
    if (faults.length > 0) console.log(`${seed} WRONG: ${faults.join("; ")}`);
    else if (unplanned) console.log(`# ${seed}: Terraform cannot plan the rest: ${unplanned.slice(0, 100)}`);
    if (faults.length > 0) totals.wrong++;
    else if (unplanned) totals.unplanned++;
    else if (isEqual) totals.equal++;
    else totals[hasMore ? "more" : "fewer"]++;
    if (totals.failures % 25 === 0) console.log(`# ${JSON.stringify(totals)}`);
  }
} finally {
  await server.close();
  removeDirectory(scratch);
}
console.log(`${totals.wrong} of ${totals.failures} reports are wrong.`);
console.log(
  `Terraform's next plan equals the remainder in ${totals.equal}, lacks needless changes in ${totals.fewer}, has unknown values again in ${totals.more}, and fails in ${totals.unplanned}.`,
);
process.exitCode = totals.wrong > 0 ? 1 : 0;
