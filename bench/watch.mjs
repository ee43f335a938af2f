// Measures `plan -watch` on the complete example of terraform-aws-modules/vpc, applied on moto: the time from saving one
// changed tag to the new plan, against `tofu plan`, and the memory over many edits.
// Needs `tofu` and `moto_server` on the PATH, and a source of the AWS provider that the module's version accepts.
// Usage: node bench/watch.mjs MODULE_DIRECTORY [--landform EXECUTABLE]... [--runs 3] [--edits 20] [--keep]
//        node bench/watch.mjs --reuse DIRECTORY …    with what --keep has left, while its moto runs
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    landform: { type: "string", multiple: true, default: [fileURLToPath(new URL("../bin/landform", import.meta.url))] },
    runs: { type: "string", default: "3" },
    edits: { type: "string", default: "20" },
    keep: { type: "boolean", default: false },
    reuse: { type: "string" },
  },
});
if (positionals.length === 0 && options.reuse === undefined) throw new Error("Name a copy of the VPC module.");

const folder = options.reuse ?? mkdtempSync(path.join(tmpdir(), "landform-bench-watch-"));
const cwd = path.join(folder, "examples", "complete");
const portFile = path.join(folder, "moto.port");
const port = options.reuse === undefined ? await freePort() : Number(readFileSync(portFile, "utf8"));
const env = {
  ...process.env,
  AWS_ENDPOINT_URL: `http://127.0.0.1:${port}`,
  AWS_ACCESS_KEY_ID: "test",
  AWS_SECRET_ACCESS_KEY: "test",
  AWS_EC2_METADATA_DISABLED: "true",
  CHECKPOINT_DISABLE: "1",
};
for (const name of ["NODE_EXTRA_CA_CERTS", "AWS_PROFILE", "AWS_SESSION_TOKEN"]) delete env[name];
const tofu = (...argv) => execFileSync("tofu", argv, { cwd, env, stdio: ["ignore", "ignore", "inherit"] });
const median = (numbers) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];

const moto =
  options.reuse === undefined
    ? spawn("moto_server", ["-H", "127.0.0.1", "-p", String(port)], { stdio: "ignore", detached: options.keep })
    : undefined;
try {
  if (moto !== undefined) await setUp();
  const fresh = median(Array.from({ length: Number(options.runs) }, timeTofuPlan));
  console.log(`tofu plan: ${fresh.toFixed(0)} ms`);
  for (const executable of options.landform) await measure(path.resolve(executable), fresh);
} finally {
  if (options.keep && moto !== undefined) {
    moto.unref();
    console.log(`Run again with --reuse ${folder}. Then stop moto with: kill ${moto.pid}`);
  } else if (moto !== undefined) {
    moto.kill();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  server.close();
  return port;
}

async function setUp() {
  cpSync(positionals[0], folder, { recursive: true, filter: (file) => path.basename(file) !== ".git" });
  writeFileSync(portFile, String(port));
  tofu("init");
  while (!(await fetch(`${env.AWS_ENDPOINT_URL}/moto-api/`).catch(() => undefined))) await setTimeout(200);
  // Most of an apply is the provider's waiting.
  tofu("apply", "-auto-approve", "-parallelism=100");
}

function timeTofuPlan() {
  const started = performance.now();
  tofu("plan");
  return performance.now() - started;
}

/** Each edit changes a tag that every object has, which is the slowest case. */
async function measure(executable, fresh) {
  const file = path.join(cwd, "main.tf");
  const original = readFileSync(file, "utf8");
  const argv = ["-dialect=tofu", "plan", "-watch", "-no-color"];
  const child = spawn(executable, argv, { cwd, env, stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(child, "exit");
  const chunks = child.stdout.setEncoding("utf8")[Symbol.asyncIterator]();
  const nextPlan = async () => {
    let text = "";
    while (!text.includes("Watching for changes.")) {
      const { value, done } = await chunks.next();
      if (done) throw new Error(`The watch has ended:\n${text}`);
      text += value;
    }
    return text;
  };
  const [times, memory] = [[], []];
  try {
    await nextPlan();
    for (let edit = 1; edit <= Number(options.edits); edit++) {
      await setTimeout(20);
      const started = performance.now();
      writeFileSync(file, original.replace(/(GithubOrg *= *)".*"/, `$1"edit-${edit}"`));
      const text = await nextPlan();
      times.push(performance.now() - started);
      if (!text.includes(`"edit-${edit}"`)) throw new Error(`The plan lacks the edit:\n${text}`);
      memory.push(residentMebibytes(child.pid));
    }
  } finally {
    child.kill("SIGINT");
    await ended;
    writeFileSync(file, original);
  }
  const fifth = Math.ceil(memory.length / 5);
  const fifths = (column) =>
    Array.from({ length: Math.ceil(memory.length / fifth) }, (_, at) =>
      median(memory.slice(at * fifth, (at + 1) * fifth).map((sample) => sample[column])).toFixed(0),
    );
  console.log(`${executable}
  from saving to the new plan: ${median(times).toFixed(0)} ms, ratio ${(median(times) / fresh).toFixed(3)} (first edit: ${times[0].toFixed(0)} ms)
  resident MiB in each fifth of ${times.length} edits: ${fifths(0).join(", ")}; of providers: ${fifths(1).join(", ")}`);
}

/** Of a process, and of its children together. */
function residentMebibytes(pid) {
  const rows = execFileSync("ps", ["-A", "-o", "pid=,ppid=,rss="], { encoding: "utf8" })
    .trim()
    .split("\n")
    .map((line) => line.trim().split(/\s+/).map(Number));
  return [0, 1].map((column) => rows.reduce((sum, row) => sum + (row[column] === pid ? row[2] / 1024 : 0), 0));
}
