// @module-tag long
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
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
  worker("{ env: SHARE_ENV }"),
  'if (!("runValue" in globalThis)) Object.defineProperty(globalThis, "runValue", { value: stage }); await pause(); output("o", runValue)',
  'globalThis.runValue ??= stage; await pause(); output("o", compute(late, () => runValue))',
  'process.runValue ??= stage; await pause(); output("o", process.runValue)',
])("keeps two runs apart: %s", async (program) => {
  expect([await applyStage("dev", program), await applyStage("prod", program)]).toEqual([["dev"], ["prod"]]);
  expect(await Promise.all([applyStage("dev", program), applyStage("prod", program)])).toEqual([["dev"], ["prod"]]);
  expect(process.env.RUN_FILE).toBeUndefined();
  expect(Object.getOwnPropertyDescriptor(process, "env")).toHaveProperty("value");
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

it("keeps the globals that a package sets to its run", async () => {
  mkdirSync("node_modules/setter", { recursive: true });
  writeFileSync(
    "node_modules/setter/index.js",
    "module.exports = (name) => { global.runOther ??= name; return () => runOther; };",
  );
  const program =
    'import set from "setter"; const read = set(stage); await pause(); output("o", compute(late, () => read()))';
  expect(await Promise.all([applyStage("dev", program), applyStage("prod", program)])).toEqual([["dev"], ["prod"]]);
  expect(globalThis.runOther).toBeUndefined();
});
