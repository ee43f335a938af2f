// What an archive cannot have is an error or a warning.
import { expect, it } from "vitest";
import { bundled, fs, link, store, withHandler } from "../../support/bundles.js";
import { sandbox } from "../../support/sandbox.js";

it.each([
  ['import "gone";', /a\.ts:1 imports "gone", which cannot be found/],
  ['export const handler = () => require("./gone");', /cannot be found/],
  ['import { nope } from "./named.js"; nope();', /does not export/],
  ['import page from "./page.html"; page();', /neither code nor JSON/],
  ['export const handler = (name) => import("./texts/" + name + ".js");', /matches no file/],
  ["export const = 1;", /a\.ts:1:13/],
])("refuses to bundle %s", async (code, message) => {
  await expect(bundled(withHandler("a.ts", code), "code/a.ts")).rejects.toThrow(message);
});

it("refuses decorators that would lack their metadata", async () => {
  const box = withHandler("a.ts", "@((type) => type) export class Service {}");
  const compilerOptions = { experimentalDecorators: true, emitDecoratorMetadata: true };
  box.write({ "code/tsconfig.json": JSON.stringify({ compilerOptions }) });
  await expect(bundled(box, "code/a.ts")).rejects.toThrow("emitDecoratorMetadata");
});

it.each([
  ['export { load } from "env";', 'selfContained: ["env"]'],
  ['import "intel";', "intel-linux-x64 cannot run on Linux with arm64"],
  ['import "cosmiconfig";', 'selfContained: ["cosmiconfig"]'],
  ['import "db";', "db (for migrations at"],
  ['import "fonts"; export const handler = () => configure({ directory: "words" });', "a.ts (for words at"],
  ['export const handler = (name) => import("made/" + name);', "Use require"],
  ["export const handler = (name) => import(name);", '"include"'],
  [`${fs} export const handler = () => fs.existsSync("conf.json");`, 'selfContained: ["a.ts"]'],
  ['import { access } from "node:fs/promises"; export const handler = () => access("conf.json");', '"include"'],
  ["export const handler = (name) => read(path.join(import.meta.dirname, name));", '"include"'],
  ['export const root = path.join(__dirname, "..");', '"include"'],
  ['import { Worker } from "worker_threads"; export const handler = () => new Worker("./w.js");', '"include"'],
  ['export const handler = () => new Worker(new URL("named.js", import.meta.url));', "only named.ts exists"],
  ['export const handler = () => require("./word.mjs");', "Use import"],
  ['export const handler = (name) => require("/" + name);', '"include"'],
  ['export const handler = () => load(path.join(__dirname, "**/*.html"));', '"include"'],
  ["export const handler = () => loadAll(module);", '"include"'],
  ['import "fonts"; export const handler = () => read("/var/task/page.html");', "a.ts (for page.html at"],
  ['export const handler = () => path.dirname(require.resolve("./other.js"));', '"include"'],
  ['import { load } from "fonts"; export const handler = () => load("words");', "a.ts (for words at"],
  [
    "import 'fonts'; export const handler = (name) => ({ loadPath: `words/{{lng}}/${name}.json` });",
    "a.ts (for words/ at",
  ],
  ['export * from "made";', "List the names"],
  ['export * from "./arrow.cjs";', "List the names"],
  ['process.env.STAGE = "prod";\nimport "./other.js";', "Imports run before"],
])("warns of %s", async (code, detail) => {
  const { warnings } = await bundled(withHandler("a.ts", code), "code/a.ts");
  expect(warnings).toEqual([expect.stringContaining(detail)]);
});

it.each([
  [`${fs} export const handler = () => fs.readFileSync("/tmp/a");`, {}],
  ['export { load } from "env";', { selfContained: ["env"] }],
  ['import "@aws-sdk/client-s3";', {}],
  ['import "intel";', { architecture: "x86_64" }],
  [`${fs} export const handler = () => path.join(__dirname, "./page.html");`, {}],
  ['import "db";', { include: ["code/migrations"] }],
  ['import "gone/a"; import "mac";', { external: ["gone", "m*"], selfContained: ["gone", "mac"] }],
])("does not warn of %s with %j", async (code, options) => {
  expect(await bundled(withHandler("a.ts", code), "code/a.ts", options)).toMatchObject({ warnings: [] });
});

it("warns of native code for another platform, also if no file is missing", async () => {
  const { warnings } = await bundled(withHandler("a.ts", 'import "mac";'), "code/a.ts", { selfContained: true });
  expect(warnings).toEqual([expect.stringContaining("mac cannot run on Linux")]);
});

it("takes the files that a pattern from the code's place may match, and warns of those that a template includes", async () => {
  const box = sandbox({
    "a.cjs":
      'require("pug"); exports.handler = () => [__dirname + "/locales/{{lng}}.json", module.path + "/views/a.pug"].length;',
    "locales/de.json": "{}",
    "views/a.pug": "include b",
    "views/b.pug": "",
    "node_modules/pug/index.js": 'require("fs");',
  });
  const { files, warnings } = await bundled(box, "a.cjs");
  expect(files).toEqual(expect.arrayContaining(["locales/de.json", "views/a.pug"]));
  expect(warnings).toEqual([expect.stringContaining("lacks views/b.pug")]);
});

it("keeps the package.json that a package reads, and warns of a computed path into a package with two places", async () => {
  const manifest = '{ "config": { "port": 1 } }';
  const box = sandbox({
    "main.cjs": 'require("b"); require("x"); exports.handler = require("a");',
    "package.json": manifest,
    [`${store("a", 1)}/a/index.js`]:
      'require("x"); module.exports = () => String(require(process.cwd() + "/package.json").config.port);',
    [`${store("b", 1)}/b/index.js`]: 'require("x"); module.exports = (name) => require.resolve("x/" + name);',
    [`${store("x", 1)}/x/index.js`]: "",
    [`${store("x", 2)}/x/index.js`]: "",
  });
  link(box, {
    ...Object.fromEntries(["a", "b", "x"].map((name) => [`node_modules/${name}`, `${store(name, 1)}/${name}`])),
    ...Object.fromEntries(["a", "b"].map((name) => [`${store(name, 1)}/x`, `${store("x", 2)}/x`])),
  });
  const { result, warnings } = await bundled(box, "main.cjs");
  expect([result, warnings]).toEqual(["1", [expect.stringMatching(/^b may look for files/)]]);
});

it("reads a workspace's script by require.resolve, and leaves out a .env that its package does not name", async () => {
  const box = sandbox({
    "a.cjs": 'require("x"); exports.handler = () => String(require("fs").readFileSync(require.resolve("lib")));',
    "lib/index.js": "// ok",
    "node_modules/x/index.js": "process.env.A;",
    "node_modules/x/.env": "",
  });
  link(box, { "node_modules/lib": "lib" });
  const { result, files } = await bundled(box, "a.cjs");
  expect([result, files.filter((name) => name.includes(".env"))]).toEqual(["// ok", []]);
});

it("warns of a directory that is included, but not where the working directory has it", async () => {
  const box = withHandler("a.ts", 'import "db"; import "../shared.js";');
  box.write({ "shared.js": "" });
  const { warnings } = await bundled(box, "code/a.ts", { include: ["code/migrations"] });
  expect(warnings).toEqual([expect.stringContaining("db (for migrations at")]);
});

it.each([
  ["es5", "class A { n = 1; f() {\nfor (const key in this) use(key); } }", 1],
  ["ES5", "class A { f() {} } const a = new A();\nfor (const key in a) use(key);", 1],
  ["es5", 'import { ok } from "./named";\nfor (const key in ok.prototype) use(key);', 1],
  ["es5", "class A { f() { for (const key in this) if (this.hasOwnProperty(key)) use(key); } }", 0],
  ["es5", "class A { f() {} } export function list(all) {\nfor (const key in all) use(key); } list(new A());", 1],
  ["es5", "export function list(all) { for (const key in all) use(key); }", 0],
  [
    "es5",
    "class A { f(all) { for (const key in JSON.parse(all)) use(key); for (const key in new Error()) use(key); } }",
    0,
  ],
  ["es2015", "class A { f() { for (const key in this) use(key); } }", 0],
])("checks for...in with the target %s: %s", async (target, code, count) => {
  const box = withHandler("a.ts", code);
  box.write({ "code/tsconfig.json": JSON.stringify({ compilerOptions: { target } }) });
  const { warnings } = await bundled(box, "code/a.ts");
  expect(warnings).toEqual(Array(count).fill(expect.stringMatching(/^a\.ts:2 .*for\.\.\.in/)));
});
