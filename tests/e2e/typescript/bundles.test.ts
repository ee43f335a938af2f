import process from "node:process";
import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const head = 'import { assets, bundle, output } from "landform/config";\n';
const apply = (box) => box.run(["apply", "-auto-approve", "-no-color"]);
const withHandler = (name, code) =>
  sandbox({
    "main.tf.ts": `${head}output("path", (await bundle("code/${name}")).path);`,
    [`code/${name}`]: code,
    "code/other.js": 'exports.handler = () => require("node:path").basename("a/ok");',
    "code/compiled.ts": 'export const handler = () => "ok";',
    "code/compiled.js": 'exports.handler = () => "outdated";',
    "code/named.ts": "export class ok {}",
    "code/page.html": "",
    "code/sloppy.js":
      "exports.handler = () => { for (key in { ok: 1 }) last = key; return last; }; // a function in a class",
    "code/root.js": "var root = (function () { return this; })(); exports.handler = () => root.word;",
    "code/global.js": '(function () { this.word = "ok"; })();',
    "code/words/o.js": 'module.exports = "o";',
    "code/words/k/index.json": '"k"',
    "code/parts/a.ts": 'export default "ok";',
    "code/script.js": 'exports.handler = () => (!module.parent ? "command" : "ok");',
    "code/node_modules/both/package.json": '{ "exports": { "module": "./a.mjs", "default": "./a.js" } }',
    "code/node_modules/both/a.mjs": 'export default "for bundlers";',
    "code/node_modules/both/a.js": 'module.exports = "ok";',
    "code/node_modules/only/package.json": '{ "exports": { "module": "./a.mjs" } }',
    "code/node_modules/only/a.mjs": 'export default "ok";',
    "code/secret.mjs": 'process.env.WORD = await "ok";',
    "code/reader.mjs": "export const word = process.env.WORD;",
    "code/counter.cjs": "exports.n = 0; exports.next = () => { exports.n++; };",
    "code/params.mjs": "export const f = (ok = 1) => ({ ok, ok2: ok }); export class C { constructor(ok) {} }",
    "code/word.mjs": 'export const ok = String("ok");',
    "code/data.json": '{ "word": "old", "__esModule": true, "default": 1 }',
    "code/data.cjs": 'module.exports = () => require("./data.json").word;',
    "code/index.ts": 'export * from "./user.js"; export * from "./word.mjs";',
    "code/user.ts": 'import { ok } from "./index.js"; export const table = "table-" + ok;',
    "code/loop.ts": 'import * as a from "./a.js"; export const b = a.f();',
    "code/pure/package.json": '{ "sideEffects": false }',
    "code/pure/setup.js": 'globalThis.word = "ok"; export {};',
  });

it.each([
  ["a.js", 'exports.handler = () => "ok";', "index.js"],
  ["b.ts", 'export { handler } from "./compiled.js";', "index.mjs"],
  ["c.ts", 'export * from "./other.js";', "index.js"],
  [
    "d.ts",
    'import * as o from "./named.js"; class ok {} export const handler = () => o.ok.name === ok.name && ok.name;',
    "index.mjs",
  ],
  ["e.ts", 'export { handler } from "./sloppy.js";', "index.mjs"],
  ["f.js", '"use strict"; module.exports = require("./sloppy.js");', "index.js"],
  ["g.ts", 'export { handler } from "./script.js";', "index.mjs"],
  ["h.ts", 'import "./pure/setup.js"; export const handler = () => globalThis.word;', "index.mjs"],
  ["i.ts", 'import "./global.js"; export { handler } from "./root.js";', "index.mjs"],
  ["j.js", '"use strict"; require("./global.js"); module.exports = require("./root.js");', "index.js"],
  ["k.js", 'exports.handler = () => ["o", "k"].map((name) => require("./words/" + name)).join("");', "index.js"],
  [
    "l.ts",
    `const load = (name) => import("./parts/" + name).catch((error) => error.code === "ERR_MODULE_NOT_FOUND" && load("a.js"));
    const found = await load("b"); export const handler = () => found.default;`,
    "index.mjs",
  ],
  ["m.ts", 'import word from "both"; export const handler = () => word;', "index.mjs"],
  ["n.ts", 'import word from "only"; export const handler = () => word;', "index.mjs"],
  ["p.mjs", 'import { n, next } from "./counter.cjs"; next(); export const handler = () => ["ok"][n];', "index.mjs"],
  ["o.ts", 'const all = []; /*#__PURE__*/ all.push("ok"); export const handler = () => all[0];', "index.mjs"],
  [
    "q.mjs",
    'function page() { const word = () => "ok"; return word(); } export const handler = () => (0, eval)(`(${page})()`);',
    "index.mjs",
  ],
  [
    "r.mjs",
    `import { f, C } from "./params.mjs"; import { ok } from "./word.mjs";
    const first = (each) => each.toString().match(/\\((\\w*)/)[1];
    export const handler = () => first(f) === ok && f(2).ok + f(3).ok2 === 5 && C.name === "C" && first(C);`,
    "index.mjs",
  ],
  [
    "s.cjs",
    'const f = (crypto) => crypto; exports.handler = () => typeof crypto && f.toString().startsWith("crypto=") && f("ok");',
    "index.js",
  ],
  [
    "t.mjs",
    'import data from "./data.json" with { type: "json" }; export { default as handler } from "./data.cjs"; data.word = "ok";',
    "index.mjs",
  ],
  ["a.cjs", 'module.exports = { ...require("./other.js") };', "index.js"],
  ["a.ts", '// path.join(__dirname, "page.html")\nexport const handler = () => __dirname && "ok";', "index.mjs"],
])("bundles %s so that a runtime finds its handler", async (name, code, file) => {
  const box = withHandler(name, code);
  expect(await apply(box)).toMatchObject({ code: 0 });
  const archive = JSON.parse(box.read("terraform.tfstate")).outputs.path.value;
  // The archive has one stored file, so its content follows the first header.
  const runtime = `import fs from "node:fs";
    const zip = fs.readFileSync(${JSON.stringify(archive)}), nameEnd = 30 + zip.readUInt16LE(26);
    const name = String(zip.subarray(30, nameEnd)), start = nameEnd + zip.readUInt16LE(28);
    fs.writeFileSync(name, zip.subarray(start, start + zip.readUInt32LE(18)));
    const loaded = await import("./" + name);
    console.log(name, (name.endsWith(".mjs") ? loaded : loaded.default).handler());`;
  box.write({ "runtime.mjs": runtime, "package.json": "{}" });
  expect(await box.run(["runtime.mjs"], { program: process.execPath })).toMatchObject({ stdout: `${file} ok\n` });
});

it.each([
  'export const handler = () => read(path.join(__dirname, "page.html"));',
  'export const handler = () => read(new URL("./page.html", import.meta.url));',
  'import { createRequire } from "node:module"; const require = createRequire(import.meta.url); require("./other.js");',
])("refuses to bundle %s", async (code) => {
  const result = await apply(withHandler("a.ts", code));
  expect(result).toMatchObject({ code: 1, stderr: expect.stringMatching(/a\.ts\sopens\s"/) });
});

it.each([
  ['import "./secret.mjs"; export { word } from "./reader.mjs";', ["Import secret.mjs in reader.mjs"]],
  ['export { n, next } from "./counter.cjs";', ["keeps the first"]],
  ['export { next } from "./counter.cjs";', []],
  ['export { table } from "./index.js";', ['user.ts:1: "ok" is used before word.mjs:1']],
  ['export const handler = () => import("./index.js");', ['user.ts:1: "ok" is used before word.mjs:1']],
  ['export * from "./loop.js"; const n = [1]; export function f() { return n; }', ['"n" is used before']],
  ['export * from "./loop.js"; export const f = () => 1;', ['loop.ts:1: "f" is used before']],
  ['export * from "./loop.js"; var n = [1]; export function f() { return n; }', []],
  ['export * from "./loop.js"; const n = [1]; export function f() { return () => n; }', []],
  ['import "./word.mjs"; export { table } from "./index.js";', []],
  [
    'import { ok as word } from "./word.mjs"; const f = (ok) => ok + word; export const text = `${f}`;',
    ['the parameter "ok" becomes "ok2"'],
  ],
  ['export { default } from "only";', ['the condition "module"']],
])("warns if the bundle of %s differs from Node", async (code, details) => {
  const { stdout } = await withHandler("a.ts", code).run(["validate", "-json"]);
  expect(JSON.parse(stdout).diagnostics).toMatchObject(
    details.map((detail) => ({ severity: "warning", detail: expect.stringContaining(detail) })),
  );
});

it("refuses a computed import that matches no file", async () => {
  const box = withHandler("a.ts", 'export const handler = (name) => import("./texts/" + name + ".js");');
  box.write({ "code/texts/de.ts": "export default 1;" });
  expect(await apply(box)).toMatchObject({ code: 1, stderr: expect.stringMatching(/matches\sno\sfile/) });
});

it("refuses decorators that would lack their metadata", async () => {
  const box = withHandler("a.ts", "@((type) => type) export class Service {}");
  const compilerOptions = { experimentalDecorators: true, emitDecoratorMetadata: true };
  box.write({ "code/tsconfig.json": JSON.stringify({ compilerOptions }) });
  expect(await apply(box)).toMatchObject({ code: 1, stderr: expect.stringContaining("emitDecoratorMetadata") });
});

const withPackage = (code, options = "{}") =>
  sandbox({
    "main.tf.ts": `${head}\nawait bundle("a.ts", ${options});`,
    "a.ts": code,
    "node_modules/@x/fonts/index.js": 'exports.load = (name) => require("fs").readFileSync(__dirname + "/" + name);',
    "node_modules/plain/index.js": '// __dirname\nexports.load = () => require("node:os").EOL;',
    "node_modules/env/index.js": 'exports.load = () => require("path").resolve(process.cwd(), ".env");',
    "node_modules/finder/index.js": "exports.load = (cwd = process.cwd()) => cwd;",
    "node_modules/plugins/index.js": "exports.load = (name) => require(name);",
  });

it.each([
  ['export { load } from "@x/fonts"; export { load as b } from "plain";', "@x/fonts"],
  ['export { load } from "plugins";', "plugins"],
  ['export { load } from "env";', "env"],
  ['import fs from "node:fs"; export const handler = () => fs.existsSync("conf.json");', "a.ts"],
  ['import { access } from "node:fs/promises"; export const handler = () => access("conf.json");', "a.ts"],
  ["export const handler = (name) => read(path.join(import.meta.dirname, name));", "a.ts"],
  ['import { readFileSync } from "node:fs"; export const handler = () => readFileSync("./page.html");', "a.ts"],
  [
    'import { createRequire } from "node:module"; const require = createRequire(import.meta.url); export const handler = require("plain");',
    "a.ts",
  ],
  ['import m from "node:module"; export const handler = m.createRequire(import.meta.url)("plain");', "a.ts"],
  ['import { Worker } from "node:worker_threads"; export const handler = () => new Worker("./w.js");', "a.ts"],
])("warns that the bundle of %s may lack files", async (code, seeker) => {
  const { stdout } = await withPackage(code).run(["validate", "-json"]);
  expect(JSON.parse(stdout).diagnostics).toMatchObject([
    {
      severity: "warning",
      detail: expect.stringContaining(`selfContained: ["${seeker}"]`),
      range: { start: { line: 3 } },
    },
  ]);
});

it.each([
  ['export { load } from "plain";', "{}"],
  ['export { load } from "finder";', "{}"],
  ['import fs from "node:fs"; export const handler = () => fs.readFileSync("/tmp/a");', "{}"],
  ['export { load } from "@x/fonts";', '{ selfContained: ["@x/fonts"] }'],
  [
    'import { createRequire } from "node:module"; const require = createRequire(import.meta.url); export const handler = [require("fs"), require("@aws-sdk/client-s3")];',
    "{}",
  ],
  [
    'import { createRequire } from "node:module"; const require = createRequire(import.meta.url); export const handler = require("plain/a");',
    '{ external: ["plain"] }',
  ],
])("does not warn of %s with %s", async (code, options) => {
  const { stdout } = await withPackage(code, options).run(["validate", "-json"]);
  expect(JSON.parse(stdout).diagnostics).toEqual([]);
});

it.skipIf(process.platform === "darwin").each([{}, { "site/caf\u00e9.txt": "twin" }])(
  "refuses an asset whose path the engine would normalize, beside %j",
  async (others) => {
    const box = sandbox({ "main.tf.ts": `${head}output("o", assets("site"));`, "site/cafe\u0301.txt": "", ...others });
    expect(await apply(box)).toMatchObject({ code: 1, stderr: expect.stringContaining("NFC") });
  },
);

it.each([
  ['import * as o from "./named.js"; export const handler = () => o.nope();', ["Correct the name"]],
  [
    'import * as o from "./a.js"; export const n = 1; export function handler() { return this.n ?? o.handler(); }',
    ['gets no "this"'],
  ],
  ['import * as o from "./other.js"; export const handler = () => o();', ['without "* as"']],
  ['process.env.STAGE = "prod";\nimport "./other.js";', ["Imports run before"]],
  ['export const handler = (name) => import("./" + name + ".js");', ["could name ./compiled.ts"]],
  ['export const handler = (name) => import("./words/" + name + ".js");', []],
  ['export const handler = (name) => import("./parts/" + name);', []],
  ['import * as o from "./named.js"; export const handler = () => o.nope?.();', []],
])("has doubts about the bundle of %s: %j", async (code, want) => {
  const { stdout } = await withHandler("a.ts", code).run(["validate", "-json"]);
  expect(JSON.parse(stdout).diagnostics).toMatchObject(
    want.map((text) => ({ severity: "warning", detail: expect.stringContaining(text) })),
  );
});

it("warns of a program that sets its environment above an import", async () => {
  const box = sandbox({ "main.tf.ts": `${head}process.env.STAGE = "prod";\nimport "./a.js";`, "a.ts": "" });
  expect(JSON.parse((await box.run(["validate", "-json"])).stdout).diagnostics).toMatchObject([
    { summary: "Environment is set too late", range: { filename: "main.tf.ts", start: { line: 2 } } },
  ]);
});
