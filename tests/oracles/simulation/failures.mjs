// Checks what a failed apply says about where it has stopped, in seeded graphs on the test provider of tests/support/cloud.
//
// Each seed gives a configuration and a change, and lets one or two of the apply's writes fail. A seed is wrong if
//   - Terraform's next plan changes other objects than those reported as failed or skipped,
//   - the objects reported as destroyed and not created again are not the replaced ones that the cloud lacks, or
//   - the objects reported as failed are not those whose calls have failed.
// The seeds in exceptions.mjs must fail as listed there.
//
// Usage: node tests/oracles/simulation/failures.mjs FAILURES [FIRST_SEED]
// Needs Terraform and a build. LANDFORM names the `bin/landform` of another one, and LANDFORM_DEV=1 runs the source instead.
import { generateHistory } from "../../support/cloud/history.mjs";
import { argumentNames } from "../../support/cloud/provider.mjs";
import { createRandom } from "../../support/random.mjs";
import { compareWithList } from "../compare-with-list.mjs";
import { messagesOf, planWith } from "../unknowns/terraform.mjs";
import { summaryExceptions } from "./exceptions.mjs";
import { changeFor, changesOf, isReplacement, isWrite } from "./plan-limits.mjs";
import { World } from "./world.mjs";

const [wanted, firstSeed = 1] = process.argv.slice(2).map(Number);
if (!(wanted > 0)) throw new Error("Give the number of failures, such as 200.");

const world = new World();
const { cloud, terraform } = world;

const listOf = (names) => [...new Set(names)].sort().join(", ");
const withoutDeposedKey = (name) => name.replace(/ \(deposed object \w+\)$/, "");
const replaceFlags = (addresses) => addresses.map((address) => `-replace=${address}`);
const hasUnknownArgument = ({ change }) =>
  [...argumentNames, "keepers"].some((name) => change.after_unknown?.[name] === true);

/** Apply the second commit of a history with failing writes. Undefined if it is not direct, makes no write, or cannot be planned. */
async function failApply({ seed, way, commits: [first, second] }) {
  if (way !== "direct") return undefined;
  const run = (...args) => world.landform(args);
  const random = createRandom(seed);
  await world.reset(first.graph);
  await world.checkOut(first);
  if ((await run("apply", "-auto-approve", "-lock=false")).code !== 0) return undefined;
  // After a deletion by hand, or with a provider that finds nothing, the next plan differs for other reasons.
  await world.checkOut({ ...second, deleted: [], graph: { ...second.graph, inner: undefined } });
  const start = world.snapshot();
  const requested = world.storedAddresses(second.graph, second.replace);
  // An apply that avoids replacements may end before the chosen write. It is repeated with the number that it has made.
  for (let writes; writes !== 0; world.restore(start)) {
    const planning = await run("plan", "-out=tfplan", "-lock=false", ...replaceFlags(requested));
    if (planning.code !== 0) return undefined;
    const changes = changesOf(JSON.parse((await run("show", "-json", "tfplan")).stdout));
    writes ??= changes.flatMap(({ change }) => change.actions).filter((action) => action !== "no-op").length;
    const failing = [random.below(writes), ...(random.chance(0.3) ? [random.below(writes)] : [])];
    let count = 0;
    cloud.calls = [];
    cloud.intercept = async (call) => {
      if (isWrite(call) && failing.includes(count++)) throw new Error("The service is unavailable.");
    };
    const { code, stdout } = await run("apply", "-json", "-lock=false", `-parallelism=${second.parallelism}`, "tfplan");
    cloud.intercept = async () => {};
    if (code !== 0) return { changes, requested, calls: cloud.calls.filter(isWrite), messages: messagesOf(stdout) };
    if (cloud.calls.some((call) => isWrite(call) && call.error)) throw new Error("the apply hides a failed call");
    writes = count;
  }
  return undefined;
}

/** The faults of the report. */
async function judge({ changes, requested, calls, messages }) {
  const { failed, skipped } = messages.find(({ type }) => type === "apply_stopped");
  const lost = messages.find(({ type }) => type === "not_recreated")?.resources ?? [];
  const faults = [];
  const compare = (what, reported, real) => {
    if (listOf(reported) !== listOf(real))
      faults.push(`${what}: reported [${listOf(reported)}], real [${listOf(real)}]`);
  };
  const hasSucceeded = (operation, planned) =>
    calls.some((call) => call.operation === operation && !call.error && changeFor(changes, call) === planned);
  const gone = changes.filter(
    (each) => isReplacement(each) && hasSucceeded("delete", each) && !hasSucceeded("create", each),
  );
  compare(
    "not created again",
    lost.filter((address) => !address.includes("cloud_suffix")),
    gone.map(({ address }) => address),
  );
  compare(
    "failed",
    failed.map(withoutDeposedKey),
    calls.filter(({ error }) => error).map((call) => changeFor(changes, call).address),
  );

  const remainder = [...failed, ...skipped].map(withoutDeposedKey);
  const flags = ["-lock=false", "-out=next", ...replaceFlags(requested.filter((each) => remainder.includes(each)))];
  const next = await planWith(terraform, flags);
  if (next.error !== undefined) return [...faults, `Terraform cannot plan the rest: ${next.error.slice(0, 100)}`];
  const planned = next.changes.map(({ address }) => address);
  const lacking = remainder
    .filter((address) => !planned.includes(address))
    .map((address) => changes.find((each) => each.address === address));
  const isAgain = ({ address }) => planned.includes(address) && !remainder.includes(address);
  const again = next.changes.some(isAgain)
    ? changesOf(JSON.parse((await terraform(["show", "-json", "next"])).stdout)).filter(isAgain)
    : [];
  return [
    ...faults,
    ...lacking.map((each) => `the next plan lacks ${describe(each)}`),
    ...again.map((each) => `the next plan also has ${describe(each)}`),
  ];
}

/** The address of a change, with its cause if that may not last. */
function describe(planned) {
  if (planned.action_reason === "replace_by_triggers") return `a triggered change of ${planned.address}`;
  return `${hasUnknownArgument(planned) ? "an unknown" : "a known"} change of ${planned.address}`;
}

const totals = { passes: 0, listed: 0, fails: 0 };
try {
  for (let seed = firstSeed, failures = 0; failures < wanted; seed++) {
    const history = generateHistory(seed);
    const faults = await failApply(history)
      .then((stopped) => stopped && judge(stopped))
      .catch((error) => [error.message]);
    const { verdict, lines } = compareWithList(summaryExceptions, seed, faults ?? []);
    for (const line of lines) console.log(line);
    if (faults === undefined && verdict === "passes") continue;
    totals[verdict]++;
    if (++failures % 25 === 0) console.log(`# Up to seed ${seed}: ${JSON.stringify(totals)}`);
  }
} finally {
  await world.close();
}
console.log(`${wanted} reports: ${totals.passes} right, ${totals.listed} listed, ${totals.fails} wrong.`);
process.exitCode = totals.fails > 0 ? 1 : 0;
