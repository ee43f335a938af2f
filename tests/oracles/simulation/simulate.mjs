// Checks the promises of an apply, in seeded histories on the cloud of tests/support/cloud.
//
// The default apply is compared with `exact = true`. A history gets the verdict of its worst commit:
//   equal, better  It is no worse than the control.
//   named          It is worse, but landform names the object and a cure, and the cure works.
//   staged         It is worse, but so is the control if it applies the upstream changes first.
//   listed         It is broken, and `exceptions.mjs` says why.
//   broken         It is worse in another way, goes beyond its plan, hides a loss, lets an object wait for unrelated work,
//                  or starts a deletion too late. Or it is listed, and has no such fault.
//
// With --retry, each failed or killed apply is repeated, and its advice is followed. `retry-trial.mjs` has the promises.
//   kept           The history keeps them.
//   listed         It breaks one, and `retry-exceptions.mjs` says why.
//   broken         It breaks one, or it is listed and does not.
//
// Usage: npm run simulate -- [OPTIONS] [SEED|FIRST-LAST...]      The default is 100001-100200.
//                    Seeds above 100000 have blocks with more instances than places (tests/support/cloud/crowds.mjs).
//   --exact          Compares `exact = true` with Terraform instead. A history is equal, has a known difference, is listed, or differs.
//   --retry          Judges retries instead.
//   --release=BIN    With --retry, the `bin/landform` of the release with which losses and refusals are compared.
//   --terraform      Terraform is the control of the default apply.
//   --spelling=NAME  How the providers spell names: name, identifier, arn or number. Seeds above 10000 choose for themselves.
//   --way=NAME       Only the histories that are applied in this way: direct, rounds or all. It can be repeated.
//   --minutes=N      Begins no history after this time.
//   --shrink         Prints the smallest form of each history that has a fault.
//   --verbose        Prints the code, every command with its output, and the calls that write.
// Needs a build, and for --exact and --terraform, Terraform 1.11 or newer. LANDFORM names the `bin/landform` of another build, and
// LANDFORM_DEV=1 runs the source. A TMPDIR in memory, such as /dev/shm, saves much time.
import { parseArgs } from "node:util";
import { codeOf } from "../../support/cloud/code.mjs";
import { generateHistory } from "../../support/cloud/history.mjs";
import { spellings } from "../../support/cloud/spellings.mjs";
import { varyHistory } from "../../support/cloud/variations.mjs";
import { compareWithList } from "../compare-with-list.mjs";
import { DefaultTrial } from "./default-trial.mjs";
import { ExactTrial } from "./exact-trial.mjs";
import { defaultExceptions, exactExceptions } from "./exceptions.mjs";
import { retryExceptions } from "./retry-exceptions.mjs";
import { RetryTrial } from "./retry-trial.mjs";
import { shrink } from "./shrink.mjs";
import { World } from "./world.mjs";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    exact: { type: "boolean" },
    retry: { type: "boolean" },
    release: { type: "string" },
    terraform: { type: "boolean" },
    spelling: { type: "string" },
    way: { type: "string", multiple: true },
    minutes: { type: "string" },
    shrink: { type: "boolean" },
    verbose: { type: "boolean" },
  },
});
if (options.spelling !== undefined && !(options.spelling in spellings))
  throw new Error(`The spellings are ${Object.keys(spellings).join(", ")}.`);
const seeds = (positionals.length > 0 ? positionals : ["100001-100200"]).flatMap((range) => {
  if (!/^\d+(-\d+)?$/.test(range)) throw new Error(`${range} is neither a seed nor a range such as 1-500.`);
  const [first, last = first] = range.split("-").map(Number);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
});

const deadline = performance.now() + Number(options.minutes ?? Infinity) * 60_000;
if (Number.isNaN(deadline)) throw new Error("--minutes needs a number.");
if (options.retry && options.exact) throw new Error("--retry judges the default apply, so it excludes --exact.");
if (options.release !== undefined && !options.retry) throw new Error("--release needs --retry.");

const Trial = chooseTrial();
const exceptions = chooseExceptions();
const worstVerdict = Trial.verdicts.at(-1);
const log = options.verbose ? console.log : () => {};
const world = new World(options.shrink ? undefined : log);
const verdicts = [];
const totals = { applies: 0, failed: 0, writes: 0 };
const retryCounts = {};
try {
  for (const seed of seeds) {
    if (performance.now() > deadline) {
      console.log(`The time is up. The next seed is ${seed}.`);
      break;
    }
    const history = varyHistory(generateHistory(seed), options.spelling);
    if (options.way && !options.way.includes(history.way)) continue;
    const result = await play(history, printFaults);
    verdicts.push(withExceptions(seed, result));
    for (const [name, count] of result.counts.flatMap(Object.entries))
      retryCounts[name] = (retryCounts[name] ?? 0) + count;
    totals.applies += result.applies.length;
    totals.failed += result.applies.filter(({ code }) => code !== 0).length;
    totals.writes += result.applies.flatMap(({ calls }) => calls).length;
    if (result.faults.length > 0 && options.shrink) await printSmallest(history, result);
    if (verdicts.length % 100 === 0) console.log(`# ${summary()}`);
  }
} finally {
  await world.close();
}
console.log(summary());
console.log(`landform made ${totals.writes} writes in ${totals.applies} applies, of which ${totals.failed} failed.`);
if (options.retry) printRetryCounts(retryCounts);
process.exitCode = verdicts.includes(worstVerdict) ? 1 : 0;

function chooseTrial() {
  if (options.retry) return RetryTrial;
  return options.exact ? ExactTrial : DefaultTrial;
}

/** With another spelling, a seed has another history. */
function chooseExceptions() {
  if (options.spelling !== undefined) return [];
  if (options.retry) return retryExceptions;
  if (options.exact) return exactExceptions;
  return options.terraform ? [] : defaultExceptions;
}

function withExceptions(seed, { verdict, faults }) {
  const texts = verdict === worstVerdict ? faults.map(({ text }) => text) : [];
  const comparison = compareWithList(exceptions, seed, texts);
  for (const line of comparison.lines) console.log(line);
  return { passes: verdict, listed: "listed", fails: worstVerdict }[comparison.verdict];
}

function printRetryCounts({ commits, retried, advised, unadvised, ...refusals }) {
  console.log(
    `Of ${commits} commits, ${retried} were retried, ${advised} needed the advice, and ${unadvised} kept failing without any.`,
  );
  if (options.release === undefined) return console.log("Without --release, losses and refusals are not compared.");
  const { refused = 0, needless = 0, refusedAfterKill = 0, needlessAfterKill = 0 } = refusals;
  console.log(`Newly refused: ${refused} commits, ${needless} of them needlessly.`);
  console.log(`Of those, refused for a killed create: ${refusedAfterKill}, ${needlessAfterKill} of them needlessly.`);
}

/** Resolves to the `verdict`, the `faults` and the `index` of the worst commit, and to all `applies` and `counts`. */
async function play(history, onFaults) {
  let worst = { verdict: "equal", faults: [] };
  const [applies, counts] = [[], []];
  const retrying = { release: options.release, reported: new Set() };
  await world.reset(history.commits[0].graph);
  for (const [index, commit] of history.commits.entries()) {
    world.log(`### Commit ${index + 1}`);
    await world.checkOut(commit);
    const trial = new Trial(world, history, index, options.terraform ? "terraform" : "exact", retrying);
    const { verdict, faults, applies: made, counts: counted = {} } = await trial.judge();
    counts.push(counted);
    applies.push(...made);
    if (faults.length > 0) onFaults?.(history, { verdict, faults, index });
    if (Trial.verdicts.indexOf(verdict) > Trial.verdicts.indexOf(worst.verdict)) worst = { verdict, faults, index };
    if (verdict === worstVerdict) break;
  }
  return { ...worst, applies, counts };
}

function summary() {
  const counts = Trial.verdicts.map((verdict) => `${verdicts.filter((each) => each === verdict).length} ${verdict}`);
  return `${verdicts.length} histories: ${counts.join(", ")}.`;
}

function printFaults({ seed, way, variations }, { verdict, faults, index }) {
  const texts = [...new Set(faults.map(({ text }) => text))].slice(0, 3);
  console.log(`${seed} ${verdict} (${[way, ...variations].join(", ")}, commit ${index + 1}): ${texts.join("; ")}`);
}

async function printSmallest(history, { verdict, faults, index }) {
  const smallest = await shrink({ ...history, commits: history.commits.slice(0, index + 1) }, async (candidate) => {
    const result = await play(candidate);
    return result.verdict === verdict && result.faults[0].kind === faults[0].kind;
  });
  for (const [number, { graph, ...events }] of smallest.commits.entries()) {
    console.log(`### Commit ${number + 1}: ${JSON.stringify(events)}`);
    for (const [name, text] of Object.entries(codeOf(graph))) console.log(`# ${name}\n${text}`);
  }
  world.log = (text) => (text.startsWith("# Writes") ? console.log(text) : log(text));
  await play(smallest, printFaults);
  world.log = () => {};
}
