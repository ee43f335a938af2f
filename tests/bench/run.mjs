// Measures our command line beside `terraform` and `tofu` (where they are on the PATH) on the same files, in turn, and
// reports the medians and their ratios. `npm run bench -- --help` tells the options.
import { spawn, spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { cpus, tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { buildRelease } from "../../scripts/build-release.ts";
import { median } from "../support/median.mjs";
import { buildOwnExecutable } from "./builds.mjs";
import { mainWorkloads, workloads, writeWorkload } from "./workloads.mjs";

const root = fileURLToPath(new URL("../..", import.meta.url));
const { values: options } = parseArgs({
  options: {
    only: { type: "string", multiple: true },
    main: { type: "boolean", default: false },
    release: { type: "boolean", default: false },
    executable: { type: "boolean", default: false },
    runs: { type: "string", default: "3" },
    "repeat-s": { type: "string", default: "3" },
    large: { type: "boolean", default: false },
    tools: { type: "string" },
    baseline: { type: "string" },
    provider: { type: "string" },
    "timeout-s": { type: "string", default: "300" },
    help: { type: "boolean", default: false },
  },
});
if (options.help) {
  console.log(`Usage: npm run bench -- [OPTION]...
Measures bin/landform as it is built. By default every workload that is not large runs.
  --only NAME      Run this workload. Can be repeated.
  --main           Run the six workloads of the README.
  --large          Also run the large workloads.
  --release        Compare with the last release instead of terraform and tofu, and exit with 2 if a workload has become slower.
  --baseline FILE  Also compare with this build of landform.
  --executable     Also build and measure the executable.
  --tools NAME,..  What to compare with: any of terraform, tofu, release and baseline.
  --runs N         The least number of runs. The default is 3.
  --repeat-s N     Repeat a short workload for this time with each tool. The default is 3.
  --timeout-s N    Stop a run after this time. The default is 300.
  --provider FILE  The binary of hashicorp/random, which the workloads of provider calls need.
                   \`go install github.com/hashicorp/terraform-provider-random@v3.9.0\` makes one.
Workloads:
  ${Object.keys(workloads).join("\n  ")}`);
  process.exit(0);
}

/** The tools' environment: no proxies for certificates, no calls home, no personal configuration. */
const env = { ...process.env, CHECKPOINT_DISABLE: "1", TF_IN_AUTOMATION: "1" };
for (const name of ["NODE_EXTRA_CA_CERTS", "TF_CLI_CONFIG_FILE"]) delete env[name];

const scratch = await mkdtemp(path.join(tmpdir(), "landform-bench-"));
process.on("exit", () => rmSync(scratch, { recursive: true, force: true }));

/** A mirror on disk that has nothing but the provider binary. */
async function mirrorOf(executable) {
  const mirror = path.join(scratch, "mirror");
  const platform = `${process.platform}_${process.arch === "x64" ? "amd64" : process.arch}`;
  const folder = path.join(mirror, "registry.terraform.io", "hashicorp", "random", "3.9.0", platform);
  await cp(executable, path.join(folder, "terraform-provider-random_v3.9.0"));
  env.TF_CLI_CONFIG_FILE = path.join(mirror, "cli.tfrc");
  const configuration = `provider_installation {\n  filesystem_mirror {\n    path = ${JSON.stringify(mirror)}\n  }\n}\n`;
  await writeFile(env.TF_CLI_CONFIG_FILE, configuration);
  return mirror;
}
const mirror = options.provider === undefined ? undefined : await mirrorOf(options.provider);

const onPath = (name) => spawnSync(name, ["version"], { env }).status === 0;
const isAsked = (name, byDefault) => options.tools?.split(",").includes(name) ?? byDefault;
const build = (name, command) => ({ name, command, arguments: ["-dialect=terraform"], isLandform: true });
const landform = build("landform", path.join(root, "bin", "landform"));
const ours = [landform, ...(options.executable ? [build("executable", await buildOwnExecutable(root, scratch))] : [])];
const others = [
  ...(options.release || isAsked("release", false) ? [build("release", buildRelease(root))] : []),
  ...(options.baseline ? [build("baseline", path.resolve(options.baseline))] : []),
  ...["terraform", "tofu"]
    .filter((name) => isAsked(name, !options.release) && onPath(name))
    .map((name) => ({ name, command: name, arguments: [] })),
];
const tools = [...ours, ...others];

/** One run: wall milliseconds and the largest resident size in MiB (0 where the system does not tell). */
function measure(tool, argv, cwd) {
  return new Promise((resolve, reject) => {
    const started = process.hrtime.bigint();
    const child = spawn(tool.command, [...tool.arguments, ...argv], { cwd, env, stdio: ["ignore", "ignore", "pipe"] });
    let errors = "";
    let peak = 0;
    child.stderr.on("data", (chunk) => {
      errors = (errors + chunk).slice(-2000);
    });
    const poll = setInterval(async () => {
      const status = await readFile(`/proc/${child.pid}/status`, "utf8").catch(() => "");
      peak = Math.max(peak, Number(status.match(/VmHWM:\s+(\d+) kB/)?.[1] ?? 0) / 1024);
    }, 15);
    const limit = setTimeout(() => child.kill("SIGKILL"), Number(options["timeout-s"]) * 1000);
    child.on("error", reject);
    child.on("close", (code, signal) => {
      clearInterval(poll);
      clearTimeout(limit);
      const ms = Number(process.hrtime.bigint() - started) / 1e6;
      if (signal === "SIGKILL") resolve({ ms, mib: peak, cut: true });
      else if (code === 0) resolve({ ms, mib: peak });
      else reject(new Error(`${tool.name} ${argv.join(" ")} ended with ${code}:\n${errors}`));
    });
  });
}

/** The state that applying `files` leaves. Made by landform for all tools: terraform would take minutes to hours. */
async function stateOf(files, base) {
  const directory = path.join(base, "state");
  await writeWorkload(directory, { files });
  await measure(landform, ["apply", "-auto-approve"], directory);
  return { "terraform.tfstate": await readFile(path.join(directory, "terraform.tfstate")) };
}

async function prepared(tool, { files, before, command }, state, base) {
  const directory = path.join(base, tool.name);
  await mkdir(directory, { recursive: true });
  await writeWorkload(directory, { files: { ...files, ...state } });
  if (command[0] !== "version" && command[0] !== "fmt") await measure(tool, ["init", "-input=false"], directory);
  if (before !== undefined) await measure(tool, before, directory);
  await cp(directory, `${directory}.start`, { recursive: true });
  return directory;
}

/** A run of a tenth of a second varies too much for a few of them to tell. */
const leastMsPerTool = Number(options["repeat-s"]) * 1000;
/** A workload that seems slower than the release runs this often, because a few runs can differ by a quarter by chance. */
const runsOfSuspect = 15;

const isSlower = ({ landform: own, release }) => release !== undefined && ratioOf(own, release) > 1.1;

async function runWorkload(workload) {
  const base = await mkdtemp(path.join(scratch, "workload-"));
  const able = tools.filter((tool) => tool.isLandform || !workload.isOurs);
  try {
    const results = new Map(able.map((tool) => [tool.name, []]));
    const directories = new Map();
    const state = workload.applied && (await stateOf(workload.applied, base));
    for (const tool of able) directories.set(tool.name, await prepared(tool, workload, state, base));
    const end = performance.now() + leastMsPerTool * able.length;
    const summaries = () => Object.fromEntries([...results].map(([tool, runs]) => [tool, summary(runs)]));
    const needsMore = (done) =>
      done < Number(options.runs) || performance.now() < end || (done < runsOfSuspect && isSlower(summaries()));
    for (let round = 0; needsMore(round); round++) {
      for (const tool of able) {
        const directory = directories.get(tool.name);
        if (["apply", "destroy"].includes(workload.command[0])) {
          await rm(directory, { recursive: true });
          await cp(`${directory}.start`, directory, { recursive: true });
        }
        results.get(tool.name).push(await measure(tool, workload.command, directory));
      }
    }
    return summaries();
  } finally {
    await rm(base, { recursive: true, force: true });
  }
}

/** The median of the ratios of runs that followed each other, which a machine's changing speed affects least. */
function ratioOf(own, other) {
  return median(own.times.map((ms, round) => ms / other.times[round]));
}

function ratioCell(own, other) {
  return other === undefined ? "" : `${other.cut ? "<" : ""}${ratioOf(own, other).toFixed(2)}`;
}

function timeCell(result) {
  return result === undefined ? "" : `${result.cut ? ">" : ""}${result.ms.toFixed(0)} (${result.mib.toFixed(0)})`;
}

function summary(runs) {
  const times = runs.map(({ ms }) => ms);
  return {
    times,
    ms: median(times),
    mib: Math.max(...runs.map(({ mib }) => mib)),
    cut: runs.some(({ cut }) => cut),
  };
}

const runsByDefault = ({ large, provider }) => (options.large || !large) && (mirror !== undefined || !provider);
const names =
  options.only ??
  (options.main ? mainWorkloads : Object.keys(workloads).filter((name) => runsByDefault(workloads[name])));
const report = {
  date: new Date().toISOString(),
  node: process.version,
  cpus: cpus().length,
  runs: Number(options.runs),
  results: {},
};
const pairs = others.flatMap((other) => ours.map((own) => [own.name, other.name]));
const slower = [];
const columns = [
  "workload",
  ...tools.map(({ name }) => `${name} ms (MiB)`),
  ...pairs.map(([own, other]) => `${own} to ${other}`),
];
console.log(`| ${columns.join(" | ")} |\n|${"---|".repeat(columns.length)}`);
for (const name of names) {
  const workload = workloads[name];
  if (workload === undefined) throw new Error(`no workload ${name}: --help lists them`);
  try {
    const result = await runWorkload(workload);
    report.results[name] = result;
    const cells = tools.map((tool) => timeCell(result[tool.name]));
    const ratios = pairs.map(([own, other]) => ratioCell(result[own], result[other]));
    if (isSlower(result)) slower.push(name);
    console.log(`| ${[name, ...cells, ...ratios].join(" | ")} |`);
  } catch (error) {
    console.log(`| ${name} | ${error.message.split("\n")[0]} |`);
    process.exitCode = 1;
  }
}
await mkdir(path.join(root, "tests", "bench", "results"), { recursive: true });
await writeFile(
  path.join(root, "tests", "bench", "results", "latest.json"),
  `${JSON.stringify(report, undefined, 2)}\n`,
);
if (slower.length > 0) {
  console.error(`Over a tenth slower than the last release: ${slower.join(", ")}`);
  process.exitCode ??= 2;
}
