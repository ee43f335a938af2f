// @module-tag long
import { exec, execFile, execSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { homedir } from "node:os";
import path from "node:path";
import { env } from "node:process";
import { promisify } from "node:util";
import { open } from "landform";
import { expect, it } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";

useOwnFolders();

/** The diagnostics of a plan for the directory `root`, each with its line. */
async function outcome(code) {
  mkdirSync("root");
  const head = `import fs from "node:fs"; import path from "node:path"; import { component, compute, moved, ref, resource } from "landform/config"; const add = (name, args = {}) => resource("terraform_data", name, args), fail = () => JSON.parse("{");`;
  const files = {
    "root/main.tf.ts": `${head}\n${code}`,
    "root/.env": "",
    "root/c.ts": "export const region = 1;",
    "root/invalid.ts": "export const = 1;",
    "root/needs.ts": 'import "absent";',
    "root/entry.ts": 'import { output } from "landform/config"; export default async () => output("o", 1);',
    "root/both": "",
    both: "",
    outer: "",
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(name, text);
  const found = await open({ directory: "root" })
    .then((project) => project.plan().finally(() => project.close()))
    .then(
      (plan) => plan.warnings,
      (error) => error.diagnostics,
    );
  return found.map(({ severity, subject, detail }) => `${severity} ${subject?.start.line} ${detail}`).join("\n");
}

const abandoned = /^error 2 This only prints an error/;
const incomplete = /^warning 2 This only prints an error/;
const outside = /^warning [12] An address in text/;
const none = /^$/;

it.each([
  ['try { add("a"); fail(); add("b"); } catch (error) { console.debug(error.name); }', abandoned],
  [
    'add("a"); try { fail(); resource("terraform_data", "b", {}); } catch (e) { console.debug(e.message); }',
    incomplete,
  ],
  [
    'const main = async () => { fail(); add("a"); }; try { await main(); } catch (e) { console.debug(e.name); }',
    abandoned,
  ],
  ['await Promise.allSettled(["a", "b"].map(async (name) => add(name)));', none],
  ['try { fail(); } catch (error) { console.debug(error.name); } add("a");', none],
  ['try { add("a", fail()); } catch (error) { console.debug(error.name); add("a"); }', none],
  ['(async () => { add("a"); fail(); })().then(() => {}, (error) => { if (!error) console.error(); });', /^error/],
  ['add("a"); await Promise.any([(async () => fail())(), 1]);', none],
  [
    'let n = 0; const f = async () => { if (n++ === 0) fail(); resource("terraform_data", "a", {}); }; await f().catch(f).then(() => {});',
    none,
  ],
  ['add("a"); fs.readdir("/absent", (error) => void error);', none],
  ['fs.readdir("/absent", (error) => add(error ? "a" : "b"));', none],
  ['const c = await import("./c.js"), { size = 1 } = c; c.setup?.(c.default ?? c);', none],
  ['component("c", function* () { yield add("a"); });', /^error 2 .*A generator runs after/],
  ['process.env.TF_WORKSPACE = "prod";', /^warning 1 The program sets TF_WORKSPACE/],
  ['await Promise.reject(new Error("optional")).catch(() => {}); add("a");', none],
  [
    'try { try { add("a"); } catch (e) { console.debug(e.name); } } catch (e) { console.debug(e.name); } finally { add("b"); }',
    none,
  ],
  ['compute(add("a").input, () => { try { fail(); } catch (error) { console.debug(error.name); } });', none],

  ['add("a"); try { await import("./invalid.js"); } catch {}', /^error 1 .*cannot be compiled/],
  ['add("a"); try { require("./needs.js"); } catch {}', /^warning 2 A file of the program failed to load.*absent/],
  ['add("a"); await import("./absent.js").catch(() => {}); await import("absent").catch(() => {});', none],
  ['add("a"); export const stacks = [() => add("b")]; export default function unused() {}', none],
  ['import "./entry.js"; add("a");', none],
  ['export default () => add("a");', /^warning 1 .*does not call its default export/],
  ['import * as entry from "./entry.js"; add("a"); if (Date.now() < 0) entry.default();', none],
  ['import "./c.js"; add("a");', none],
  ['add("a"); export const names = { of: (name) => name };', none],

  ['fs.existsSync(".env");', /^error 2 This reads .*import\.meta\.dirname/],
  ['try { fs.readFileSync(path.resolve(".env")); } catch {}', /^error 2 This reads/],
  ['(await import("node:child_process")).execSync("exit 0", { cwd: import.meta.dirname });', none],
  ['compute("outer", (name) => fs.readFileSync(name, "utf8"));', none],
  ['add("a", { input: [path.resolve("outer"), import.meta.filename] });', none],
  ['fs.readFileSync(path.resolve(import.meta.dirname, "../both"));', none],
  ['fs.readFileSync("outer"); fs.existsSync("absent");', none],
  ['fs.readFileSync(path.join(import.meta.dirname, "../both"));', none],
  ['for (const place of ["..", "."]) fs.existsSync(path.join(import.meta.dirname, place, ".env"));', none],

  ['const tags = {}; for (const name of ["a", "b"]) { tags.name = name; add(name, { input: tags }); }', none],
  ['const earlier = []; for (const name of ["a", "b"]) earlier.push(add(name, { depends_on: earlier }));', none],

  ['add("a"); component("c", () => { add("a"); add("b", { input: ref("terraform_data.a").id }); });', outside],
  ['add("a"); component("c", () => { add("b", { depends_on: ["terraform_data.a"] }); add("a"); });', outside],
  ['add("a"); component("c", () => add("b", { input: ref("terraform_data.a").id }));', none],
  ['component("c", () => moved({ from: "terraform_data.a", to: add("a") }));', none],
])("loses nothing in silence: %s", async (code, want) => {
  expect(await outcome(code)).toMatch(want);
});

it("gives an inline program its env through what is imported outside", async () => {
  const [run, runNow, variables] = [promisify(exec), execSync, env];
  const command = `"${process.execPath}" -p process.env.STAGE`;
  const program = async () => {
    const { output } = await import("landform/config");
    const texts = [String(runNow(command)), (await run(command)).stdout, variables.STAGE];
    output(
      "stages",
      texts.map((text) => text.trim()),
    );
  };
  const project = await open({ env: { STAGE: "prod" }, program });
  expect((await project.apply()).outputs.stages).toEqual(["prod", "prod", "prod"]);
});

it("gives its env to the child processes of the application's helpers", async () => {
  writeFileSync(
    "helpers.mjs",
    `import children, { execFileSync, spawnSync } from "node:child_process";
     const call = [process.execPath, ["-p", "process.env.STAGE"]];
     export const stages = () =>
       [execFileSync(...call), children.spawnSync(...call).stdout, spawnSync(...call, { env: { STAGE: "own" } }).stdout];`,
  );
  const { stages } = createRequire(import.meta.url)(path.resolve("helpers.mjs"));
  const [run, node] = [promisify(execFile), process.execPath];
  const program = async () => {
    const { output } = await import("landform/config");
    const texts = [...stages(), (await run(node, ["-p", "process.env.STAGE"])).stdout];
    output("stages", texts.join("").trim().split(/\s+/));
  };
  const project = await open({ env: { STAGE: "prod" }, program });
  expect((await project.apply()).outputs.stages).toEqual(["prod", "prod", "own", "prod"]);
  expect(String(stages()[0]).trim()).toBe("undefined");
});

it("gives a program the directories of its env", async () => {
  const program = async () => {
    const [{ output }, { tmpdir }] = [await import("landform/config"), await import("node:os")];
    output("directories", [homedir(), tmpdir()]);
  };
  const own = { HOME: "/tenant", USERPROFILE: "/tenant", TMPDIR: "/scratch/", TEMP: "/scratch" };
  const { outputs } = await (await open({ env: own, program })).apply();
  expect(outputs.directories).toEqual(["/tenant", "/scratch"]);
});
