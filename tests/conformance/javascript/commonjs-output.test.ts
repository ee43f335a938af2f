// @module-tag long
// tsc is the oracle: TypeScript that it compiles to CommonJS gives the same as a program and as a bundle, or is reported.
import path from "node:path";
import process from "node:process";
import _ from "lodash";
import { expect, it } from "vitest";
import { writeFiles } from "../../support/directories.mjs";
import { generateTypeScript } from "./generate-typescript.js";
import { compile, folderWith, inNode, ways } from "./run-modules.js";

const settings = (compilerOptions) => ({ "tsconfig.json": JSON.stringify({ compilerOptions }) });

const first = Number(process.env.LANDFORM_SEED ?? 0);
const count = Number(process.env.LANDFORM_CASES ?? 6);

it(`runs ${count} generated projects as tsc's output runs`, { timeout: 3_600_000 }, async () => {
  const [wrong, tally] = [[], { program: 0, bundle: 0 }];
  const options = { module: "commonjs", target: "es2022", esModuleInterop: true, noCheck: true };
  const seeds = _.range(first, first + count);
  const compiled = folderWith(settings(options));
  for (const seed of seeds) writeFiles(path.join(compiled, `${seed}`), generateTypeScript(seed));
  compile(compiled);
  for (const seed of seeds) {
    const files = { ...generateTypeScript(seed), ...settings(options) };
    const want = inNode(compiled, `${seed}/main.js`).value;
    if (want === undefined) continue;
    for (const way of ["program", "bundle"]) {
      const got = await ways[way](folderWith(files), "main.ts");
      if (got.value === want) tally[way]++;
      else if (got.report === undefined || way === "bundle") wrong.push({ seed, way, want, got });
    }
  }
  console.info(tally);
  expect(wrong).toEqual([]);
  expect(tally.program).toBeGreaterThanOrEqual(count / 3);
});

const others = {
  "list.json": '["a", "b"]',
  "settings.json": '{ "z": 1, "default": 2 }',
  "node_modules/call/index.js": 'module.exports = Object.assign(() => "called", { n: 1 });',
  "node_modules/modern/index.mjs": "export const n = 1;",
  "node_modules/modern/package.json": '{ "exports": "./index.mjs" }',
  "early.ts": "export const word = globalThis.word;",
  "types.ts": "export interface Shape {} export namespace Shape { export type A = 1; } export const b = 1;",
  "barrel.ts": 'export { Shape, b } from "./types"; export const a = 2;',
};
const project = (code) => folderWith({ ...others, ...settings({ module: "commonjs" }), "main.ts": code });
const giving = (imports, value) => `${imports}\nexport const handler = async () => JSON.stringify(${value});`;

// The values are those of TypeScript 5.9, because later releases always have esModuleInterop.
it.each([
  ['import * as call from "call";', "[call(), call.n]", ["called", 1]],
  ["", '(await import("call"))()', "called"],
  ['import * as list from "./list.json";', "[list, list.length]", [["a", "b"], 2]],
  ['import * as all from "./settings.json";', "Object.keys(all)", ["z", "default"]],
  ['import * as all from "./types";', "Object.keys(all)", ["b"]],
  ['import * as all from "./barrel";', "Object.keys(all)", ["b", "a"]],
  // These are written for a bundler.
  ['import call from "call"; import all from "./settings.json";', "[call(), all.z]", ["called", 1]],
  ['import * as call from "call";', "call.default()", "called"],
])("gives %s %s without esModuleInterop", async (imports, value, want) => {
  for (const run of Object.values(ways))
    expect(await run(project(giving(imports, value)), "main.ts")).toEqual({ value: JSON.stringify(want) });
});

it.each([
  ['import os from "node:os"; import { type } from "node:os"; os.type = () => "patched";', "type()", "patched"],
  ["export const n = 1; module.exports.n = 2;", "n", 2],
])("gives %s %s in an archive", async (imports, value, want) => {
  expect(await ways.bundle(project(giving(imports, value)), "main.ts")).toEqual({ value: JSON.stringify(want) });
});

it("runs a statement above an import first in an archive", async () => {
  const code = giving('globalThis.word = "set";\nimport { word } from "./early";', "[word]");
  expect(await ways.bundle(project(code), "main.ts")).toEqual({ value: '["set"]' });
});

it("bundles a file for CommonJS that imports an ES module", async () => {
  const got = await ways.bundle(project(giving('import { n } from "modern";', "n")), "main.ts");
  expect(got).toEqual({ value: "1" });
});

it("names an archive's file as tsc does", async () => {
  const code = giving('import path from "node:path";', "path.basename(__filename)");
  expect(await ways.bundle(project(code), "main.ts")).toEqual({ value: '"main.js"' });
});

it("runs an import of a type if importsNotUsedAsValues says so", async () => {
  const files = {
    ...settings({ module: "commonjs", importsNotUsedAsValues: "preserve" }),
    "a.ts": 'export interface A {} globalThis.ran = "yes";',
    "main.ts": giving('import { A } from "./a";', "globalThis.ran"),
  };
  for (const run of Object.values(ways)) expect(await run(folderWith(files), "main.ts")).toEqual({ value: '"yes"' });
});
