// Runs each command at a usual size and at ten times that, and compares processor time and memory. Needs Linux and Git.
// Usage: node tests/bench/growth.mjs [--only CASE,CASE] [--steps REGEX] [--scale FACTOR] [--unmeasured] [--runs N] [--cli FILE]
// The cases are in growth/. --steps skips the steps that do not match, unless others need them.
// --scale 0 gives the least sizes that the commands need.
// --unmeasured only shows that the steps work: it calls this build's commands as functions, and omits the tenfold size.
// It exits with 1 if a command fails. It exits with 2 if a ratio is above 12, if a view takes over three times as long as its
// plan, or if a command on one object takes over three times as long as reading the large state.
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { callCommand } from "../support/commands.mjs";
import { measure } from "./fresh-job/measure.mjs";
import { commandCases } from "./growth/commands.mjs";
import { viewCases } from "./growth/views.mjs";

const mostGrowth = 12;
const mostTimesReading = 3;
const mostTimesPlan = 3;

const { values: options } = parseArgs({
  options: {
    only: { type: "string" },
    steps: { type: "string", default: "" },
    scale: { type: "string", default: "1" },
    unmeasured: { type: "boolean", default: false },
    runs: { type: "string", default: "1" },
    cli: { type: "string", default: fileURLToPath(new URL("../../bin/landform", import.meta.url)) },
  },
});

/**
 * A case has `files` of a size, and `steps` that run in order, in one directory. A step is a command line, or has one as `run`:
 * - `change` writes files first. It may be a function of the size.
 * - `once` marks a step that cannot be repeated.
 * - `isOnOneObject` compares it with the step that `readsState`.
 * - `isView` compares it with the last step that `isPlan`.
 */
const cases = { ...commandCases, ...viewCases };

const failures = [];
const misses = [];
const scratch = mkdtempSync(path.join(tmpdir(), "landform-bench-"));
process.on("exit", () => rmSync(scratch, { recursive: true, force: true }));
const env = { PATH: process.env.PATH, HOME: scratch, TF_INPUT: "0", NO_COLOR: "1" };

function write(directory, files) {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), text);
  }
}

function createRepository(files) {
  const directory = mkdtempSync(path.join(scratch, "repository-"));
  write(directory, { ...files, ".gitignore": ".terraform\n*.tfstate*\nsaved\nall.plan\n" });
  const identity = ["-c", "user.name=bench", "-c", "user.email=bench@example.test"];
  for (const args of ["init -q", "add -A", "commit -qm start"])
    execFileSync("git", [...identity, ...args.split(" ")], { cwd: directory, env });
  return directory;
}

async function runCommand(args, directory) {
  if (!options.unmeasured) return measure(path.resolve(options.cli), args, { cwd: directory, env });
  const { code, stdout, stderr } = await callCommand(args, directory, env);
  return { code, output: stdout + stderr };
}

/** The run with the least processor time. */
async function measureStep({ run, change = {}, once = false }, directory, size) {
  write(directory, typeof change === "function" ? change(size) : change);
  const results = [];
  for (let count = once ? 1 : Number(options.runs); count > 0; count--) {
    const result = await runCommand(run.split(" "), directory);
    // `lint` exits with 2 if it has findings.
    if (result.code !== 0 && result.code !== 2)
      failures.push(`${run} ended with ${result.code}:\n${result.output.slice(-1000)}`);
    if (result.output.includes("not traced")) misses.push(`${run} reaches the limit of tracing.`);
    results.push(result);
  }
  return results.toSorted((a, b) => a.cpuSeconds - b.cpuSeconds)[0];
}

const isNeeded = (step) => step.once || step.change || step.isPlan || step.readsState;

for (const name of options.only?.split(",") ?? Object.keys(cases)) {
  if (!Object.hasOwn(cases, name)) {
    failures.push(`There is no case "${name}". Choose from ${Object.keys(cases).join(", ")}.`);
    continue;
  }
  const { usual, least = 1, files, steps } = cases[name];
  const size = Math.max(least, Math.ceil(usual * Number(options.scale)));
  const chosen = steps
    .map((each) => (typeof each === "string" ? { run: each } : each))
    .filter((step) => isNeeded(step) || new RegExp(options.steps).test(step.run));
  if (options.unmeasured) {
    const directory = createRepository(files(size));
    for (const step of chosen) await measureStep(step, directory, size);
    console.log(`${name}: ${chosen.length} steps have run.`);
    continue;
  }
  const sizes = [size, size * 10];
  const directories = sizes.map((each) => createRepository(files(each)));
  console.log(
    `\n| ${sizes.join(" and ")} ${name} | CPU s | CPU s | Ratio | MiB | MiB | Ratio | Plans |\n|---|${"--:|".repeat(7)}`,
  );
  let readingSeconds;
  let planSeconds;
  for (const step of chosen) {
    const small = await measureStep(step, directories[0], sizes[0]);
    const large = await measureStep(step, directories[1], sizes[1]);
    const growth = { cpuSeconds: large.cpuSeconds / small.cpuSeconds, mib: large.mib / small.mib };
    const cells = (key, digits) => [small[key].toFixed(digits), large[key].toFixed(digits), growth[key].toFixed(1)];
    if (step.isPlan) planSeconds = large.cpuSeconds;
    const plans = step.isView ? large.cpuSeconds / planSeconds : undefined;
    const row = [...cells("cpuSeconds", 2), ...cells("mib", 0), plans?.toFixed(1) ?? ""];
    console.log(`| \`${step.run}\` | ${row.join(" | ")} |`);
    if (plans > mostTimesPlan) misses.push(`${name}: ${step.run} takes ${plans.toFixed(1)} times as long as its plan.`);
    if (Math.max(growth.cpuSeconds, growth.mib) > mostGrowth)
      misses.push(`${name}: ${step.run} grows faster than its input.`);
    if (step.readsState) readingSeconds = large.cpuSeconds;
    if (step.isOnOneObject && large.cpuSeconds > readingSeconds * mostTimesReading)
      misses.push(
        `${step.run} takes ${(large.cpuSeconds / readingSeconds).toFixed(1)} times as long as reading the state.`,
      );
  }
}
for (const problem of [...failures, ...misses]) console.error(problem);
if (failures.length > 0) process.exitCode = 1;
else if (misses.length > 0) process.exitCode = 2;
