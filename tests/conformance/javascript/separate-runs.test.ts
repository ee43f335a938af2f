// Runs share a process with each other and with the caller, but neither their environment nor their globals.
import dns from "node:dns";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import { createRequire } from "node:module";
import os from "node:os";
import path from "node:path";
import { inspect } from "node:util";
import { open } from "landform";
import { output } from "landform/config";
import { beforeEach, expect, it } from "vitest";
import { useOwnFolders } from "../../own-folder.js";

const head = `import { compute, output, resource } from "landform/config";
const stage = process.env.RUN_STAGE, here = import.meta.dirname, late = resource("terraform_data", "late", {}).id;
const pause = () => new Promise((resolve) => setTimeout(resolve, 20));
`;

useOwnFolders();
beforeEach(() => {
  for (const stage of ["dev", "prod"]) {
    mkdirSync(stage);
    writeFileSync(`${stage}/.env`, `RUN_FILE=${stage}\nRUN_STAGE=other\n`);
    writeFileSync(`${stage}/w.cjs`, 'require("worker_threads").parentPort.postMessage(process.env.RUN_STAGE)');
  }
});

async function apply(options, applyOptions = {}) {
  const project = await open(options);
  const { outputs, warnings } = await project.apply(applyOptions).finally(() => project.close());
  return [outputs.o, ...warnings.map(({ summary }) => summary)];
}

function applyStage(stage, program) {
  writeFileSync(`${stage}/main.tf.ts`, head + program);
  return apply({ directory: path.resolve(stage), env: { RUN_STAGE: stage } });
}

const worker = (options) =>
  `import { SHARE_ENV, Worker } from "node:worker_threads"; new Worker(here + "/w.cjs", ${options}).on("message", (m) => output("o", m))`;

it.each([
  'process.loadEnvFile(here + "/.env"); output("o", process.env.RUN_FILE === process.env.RUN_STAGE && stage)',
  'import { loadEnvFile, env } from "node:process"; loadEnvFile(here + "/.env"); output("o", env.RUN_FILE)',
  'Object.defineProperty(process.env, "RUN_FILE", { value: stage }); output("o", process.env.RUN_FILE)',
  'process.env = { RUN_FILE: stage }; output("o", new Function("return process.env.RUN_FILE")())',
  'output("o", compute(late, () => new Function("return process.env.RUN_STAGE")()))',
  worker("{}"),
  'if (!("runValue" in globalThis)) Object.defineProperty(globalThis, "runValue", { value: stage }); await pause(); output("o", runValue)',
  'globalThis.runValue ??= stage; await pause(); output("o", compute(late, () => runValue))',
  'process.runValue ??= stage; await pause(); output("o", process.runValue)',
  'String.prototype.runValue ??= () => stage; await pause(); output("o", compute(late, (id) => id.runValue()))',
  'if (![].runValue) Object.defineProperty(Array.prototype, "runValue", { value: stage }); await pause(); output("o", [].runValue)',
  'Object.assign(Math, { runValue: Math.runValue ?? stage }); await pause(); output("o", Math.runValue)',
  'import path from "node:path"; path.runValue ??= stage; await pause(); output("o", path.runValue)',
])("keeps two runs apart: %s", async (program) => {
  expect([await applyStage("dev", program), await applyStage("prod", program)]).toEqual([["dev"], ["prod"]]);
  expect(await Promise.all([applyStage("dev", program), applyStage("prod", program)])).toEqual([["dev"], ["prod"]]);
  expect(process.env.RUN_FILE).toBeUndefined();
  expect(Object.getOwnPropertyDescriptor(process, "env")).toHaveProperty("value");
});

it("warns of a worker that would share the environment", async () => {
  expect(await applyStage("dev", worker("{ env: SHARE_ENV }"))).toEqual(["dev", "Worker cannot share the environment"]);
});

it("gives the environment to functions that have no checked copy", async () => {
  const bound = (() => [process.env.RUN_STAGE, os.tmpdir()]).bind(null);
  const env = { RUN_STAGE: "prod", TMPDIR: path.resolve("prod") };
  expect(await apply({ env, program: () => output("o", bound()) })).toEqual([["prod", env.TMPDIR]]);
});

it("gives what a program sets to the provisioners of its own root", async () => {
  const provisioner = '{ "local-exec": { command: "echo ${RUN_FILE:-none} > seen" } }';
  await applyStage(
    "dev",
    `process.loadEnvFile(here + "/.env"); resource("terraform_data", "a", { provisioner: ${provisioner} })`,
  );
  await applyStage("prod", `resource("terraform_data", "a", { provisioner: ${provisioner} })`);
  expect(["dev", "prod"].map((stage) => readFileSync(`${stage}/seen`, "utf8"))).toEqual(["dev\n", "none\n"]);
});

it("gives the environment to policies", async () => {
  writeFileSync(
    "policy.ts",
    `import { definePolicy } from "landform/policy"; process.env.RUN_FILE = "policy";
    export default definePolicy({ name: "stage", check: ({ deny }) => { if (process.env.RUN_STAGE !== "dev") deny("no"); } });`,
  );
  const options = { env: { RUN_STAGE: "dev" }, program: () => output("o", 1) };
  expect(await apply(options, { policies: [path.resolve("policy.ts")] })).toEqual([1]);
  expect(process.env.RUN_FILE).toBeUndefined();
});

const settings = () => [
  https.globalAgent,
  http.globalAgent,
  http.request,
  { ...https.globalAgent.options, ...inspect.defaultOptions },
  dns.getServers(),
  [].runOther,
  globalThis.runOther,
];

it.each([
  ["https.globalAgent = new https.Agent({ name })", "https.globalAgent.options.name"],
  ["http.globalAgent = new http.Agent({ name })", "http.globalAgent.options.name"],
  ["https.globalAgent.options.name = name", "https.globalAgent.options.name"],
  ["http.request = () => name", "http.request.name === 'request' ? undefined : http.request()"],
  ["net.Server.prototype.runOther = name", "new net.Server().runOther"],
  ["dns.setServers([`127.0.0.1:${name.length}`])", "{ 3: 'dev', 4: 'prod' }[dns.getServers()[0]?.split(':')[1]]"],
  ["util.inspect.defaultOptions.depth = name.length", "{ 3: 'dev', 4: 'prod' }[util.inspect.defaultOptions.depth]"],
  ["Array.prototype.runOther = name", "[].runOther"],
  ["(function () { return this; })().runOther = name", "globalThis.runOther"],
])("keeps a package's setting to its run: %s", async (write, read) => {
  mkdirSync("node_modules/setter", { recursive: true });
  writeFileSync(
    "node_modules/setter/index.js",
    `const [dns, http, https, net, util] = ["dns", "http", "https", "net", "util"].map((name) => require(name));
    exports.read = () => (${read}); exports.write = (name) => { ${write} };`,
  );
  const program = `import { read, write } from "setter"; const before = read() ?? ""; await pause(); write(stage); await pause();
    const now = read(); output("o", compute(late, () => before + now + read()))`;
  const before = settings();
  const both = await Promise.all([applyStage("dev", program), applyStage("prod", program)]);
  expect(both).toEqual([["devdev"], ["prodprod"]]);
  expect(settings()).toEqual(before);
});

it("keeps the settings of an inline program and a policy to them, and those of the caller in place", async () => {
  writeFileSync(
    "policy.ts",
    `import { definePolicy } from "landform/policy"; Array.prototype.runOther = "policy";
    export default definePolicy({ name: "own", check: ({ deny }) => { if ([].runOther !== "policy") deny("no"); } });`,
  );
  const before = settings();
  const program = async () => {
    https.globalAgent.options.name = "inline";
    await new Promise((resolve) => setTimeout(resolve, 100));
    output("o", https.globalAgent.options.name);
  };
  const timer = setInterval(() => (http.runCount = (http.runCount ?? 0) + 1), 1);
  const counts = [];
  const reader = setInterval(() => counts.push(http.runCount ?? 0), 1);
  expect(await apply({ program }, { policies: [path.resolve("policy.ts")] })).toEqual(["inline"]);
  for (const each of [timer, reader]) clearInterval(each);
  expect(counts).toEqual(counts.toSorted((a, b) => a - b));
  expect(settings()).toEqual(before);
});

it.each([
  "(function () { return this === globalThis; })()",
  "(function () { var root = this; return root === globalThis; })()",
  'Function("return this")() === global',
  "globalThis.globalThis === globalThis && global.global === global",
  "(function () { return globalThis === this && globalThis.process === process; })()",
])("gives a package one global object: %s", async (test) => {
  mkdirSync("node_modules/same", { recursive: true });
  writeFileSync("node_modules/same/index.js", `module.exports = ${test};`);
  expect(await applyStage("dev", 'import same from "same"; output("o", same)')).toEqual([true]);
});

it("warns of a file that Node has cached with another environment", async () => {
  writeFileSync("cached-stage.cjs", "module.exports = process.env.RUN_CACHED");
  const load = createRequire(path.resolve("main.js"));
  const program = () => output("o", load("./cached-stage.cjs"));
  expect(await apply({ env: { RUN_CACHED: "dev" }, program })).toEqual(["dev"]);
  expect(await apply({ env: { RUN_CACHED: "prod" }, program })).toEqual(["dev", "File keeps an earlier environment"]);
});

it("warns the later runs of a global that cannot be removed", async () => {
  const program =
    'globalThis.runFixed ?? Object.defineProperty(globalThis, "runFixed", { value: stage, configurable: false });';
  await applyStage("dev", program);
  expect(await applyStage("prod", `${program} output("o", runFixed)`)).toContain("Global cannot be removed");
});
