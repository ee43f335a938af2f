// Node is the oracle: the unzipped archive gives what the sources give.
import { chmodSync, cpSync, mkdirSync, readdirSync, statSync, symlinkSync, utimesSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { open } from "landform";
import { expect, it } from "vitest";
import { type Sandbox, sandbox } from "../../support/sandbox.js";
import { unzip } from "../../support/unzip.js";

const head = 'import { assets, bundle, output } from "landform/config";\n';
const apply = (box) => box.run(["apply", "-auto-approve", "-no-color"]);
const program = (entry, options = {}) =>
  `${head}output("path", (await bundle("${entry}", ${JSON.stringify(options)})).path);`;

/** What the handler of `file` returns or throws. */
async function inNode(box: Sandbox, file: string, flags: readonly string[] = []) {
  const code = `try { const all = await import("./${file}"); console.log(await (all.handler ?? all.default.handler)()); } catch (error) { console.log(String(error)); }`;
  return (await box.run([...flags, "--input-type=module", "-e", code], { program: process.execPath })).stdout.trim();
}

async function bundled(box: Sandbox, entry: string, options = {}) {
  const project = await open({
    directory: box.directory,
    files: { "main.tf.ts": program(entry, options) },
    init: false,
  });
  const { outputs, warnings } = await project.apply().finally(() => project.close());
  const runtime = sandbox();
  const archive = path.resolve(box.directory, String(outputs.path));
  const files = await unzip(archive, runtime.directory);
  const index = files.includes("index.mjs") ? "index.mjs" : "index.js";
  // As in AWS Lambda.
  const result = await inNode(runtime, index, ["--no-experimental-detect-module", "--no-experimental-require-module"]);
  return { archive, files, index, result, runtime, warnings: warnings.map(({ detail }) => detail) };
}

function link(box: Sandbox, links: Record<string, string>): void {
  for (const [name, target] of Object.entries(links)) {
    mkdirSync(path.dirname(path.join(box.directory, name)), { recursive: true });
    symlinkSync(path.join(box.directory, target), path.join(box.directory, name), "junction");
  }
}

const withHandler = (name, code) =>
  sandbox({
    [`code/${name}`]: code,
    "code/other.js": 'exports.handler = () => require("node:path").basename("a/ok");',
    "code/compiled.ts": 'export const handler = () => "ok";',
    "code/compiled.js": 'exports.handler = () => "outdated";',
    "code/named.ts": "export class ok {}",
    "code/page.html": "ok",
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
    "code/types.ts": "export interface Shape {} export const ok = 'ok';",
    "code/tsconfig.json":
      '{ "compilerOptions": { "paths": { "@/*": ["./parts/*"] }, "jsx": "react", "jsxFactory": "h" } }',
    "code/node_modules/made/index.js": 'module.exports = Object.assign(() => "ok", { ["wo" + "rd"]: "ok" });',
    "code/node_modules/made/inner.js": 'exports.__esModule = true; exports.default = "ok";',
    "code/node_modules/fonts/index.js":
      'exports.load = (name) => require("fs").readFileSync(__dirname + "/" + name, "utf8");',
    "code/node_modules/fonts/a.txt": "ok",
    "code/node_modules/env/index.js": 'exports.load = () => require("path").resolve(process.cwd(), ".env");',
    "code/node_modules/mac/index.js": "",
    "code/node_modules/intel/package.json":
      '{ "optionalDependencies": { "intel-linux-x64": "1", "intel-darwin-x64": "1" } }',
    "code/node_modules/intel/index.js": "",
    "code/node_modules/intel-linux-x64/package.json": '{ "os": ["linux"], "cpu": ["x64"] }',
    "code/node_modules/intel-darwin-x64/package.json": '{ "os": ["darwin"], "cpu": ["x64"] }',
    "code/node_modules/cosmiconfig/index.js": "",
    "code/node_modules/db/index.js": 'exports.find = ({ from = "./migrations" }) => [process.cwd(), from];',
    "code/migrations/1.sql": "",
    "code/node_modules/typed/package.json": '{ "main": "src/index.ts" }',
    "code/node_modules/typed/src/index.ts":
      'import { o } from "./o"; import k from "./k"; import made from "made"; export const word: string = made() && o + k;',
    "code/node_modules/typed/src/o.ts":
      'export const o: string = require("fs").readFileSync(__dirname + "/o.txt", "utf8");',
    "code/node_modules/typed/src/o.mjs": "",
    "code/node_modules/typed/src/o.txt": "o",
    "code/node_modules/typed/src/k.js": 'module.exports = "k";',
    "code/passed.ts":
      'import { next, n } from "./counter.cjs"; export { n as m } from "./counter.cjs"; export { next, n };',
    "code/node_modules/mac/a.node": "Mach-O",
  });

it.each([
  ["a.js", 'exports.handler = () => "ok";', "index.js"],
  ["b.ts", 'export { handler } from "./compiled.js";', "index.mjs"],
  ["c.ts", 'export * from "./other.js";', "index.mjs"],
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
    'const f = (crypto) => crypto; exports.handler = () => typeof crypto && f.toString().startsWith("(crypto) =") && f("ok");',
    "index.js",
  ],
  [
    "t.mjs",
    'import data from "./data.json" with { type: "json" }; export { default as handler } from "./data.cjs"; data.word = "ok";',
    "index.mjs",
  ],
  ["a.cjs", 'module.exports = { ...require("./other.js") };', "index.js"],
  ["a.ts", '// path.join(__dirname, "page.html")\nexport const handler = () => __dirname && "ok";', "index.mjs"],
])("bundles %s so that a runtime finds its handler", async (name, code, index) => {
  expect(await bundled(withHandler(name, code), `code/${name}`)).toMatchObject({ index, result: "ok" });
});

const fs = 'import fs from "node:fs"; import path from "node:path";';

it.each([
  `${fs} export const handler = () => fs.readFileSync(path.join(__dirname, "page.html"), "utf8");`,
  `${fs} export const handler = () => fs.readFileSync(new URL("./page.html", import.meta.url), "utf8");`,
  `${fs} const here = import.meta.dirname; export const handler = (n = "k") => "o" + JSON.parse(fs.readFileSync(\`\${here}/words/\${n}/index.json\`));`,
  'import { createRequire } from "node:module"; const load = createRequire(import.meta.url); export const { handler } = load("./other.js");',
  'export const handler = require("./other").handler;',
  'import k from "./words/k/index.json" assert { type: "json" }; export const handler = () => "o" + k;',
  'import text from "fonts/a.txt"; export const handler = () => text;',
  'import word from "./parts/a"; export const handler = () => require(word ? "./parts/a" : "./named").default && word;',
  'import other = require("./other"); export = { handler: other.handler };',
  'import word from "@/a"; module.exports.handler = () => word;',
  'export const handler = async (name = "a") => (await import(`./parts/${name}.js`)).default;',
  'export const handler = async (name = "a") => (await import(path.join(__dirname, "parts", name))).default; import path from "node:path";',
  'export const handler = async (name = "data") => (await import(`./${name}.json`)).word.replace("old", "ok");',
  'import { word } from "./data.json"; import k from "./words/k"; export const handler = () => word[0] + k;',
  'import made, { word } from "made"; export const handler = () => made() === word && { word }.word;',
  'import word from "made/inner"; export const handler = () => word;',
  'import * as made from "made"; export const handler = async () => (await import("made")).word && made.word;',
  'import { n, next } from "./counter.cjs"\nconst all = [0, "ok"]\nnext()\nexport const handler = () => all[n]',
  'import { load } from "fonts"; export const handler = () => load("a.txt");',
  'import { Shape, ok } from "./types"; import { Gone } from "gone"; export { Shape as S } from "./types"; export { Shape }; export const handler = (_: Gone) => ok;',
  'import { ok as word } from "./word.mjs"; const f = (ok: string) => ok + word; export const handler = () => `${f}`.slice(1, 3);',
  'import * as o from "./a.js"; export const n = "ok"; export function handler() { return this?.n ?? o.handler(); }',
  'let word = "ok"; try { word = require("gone"); } catch {} export const handler = () => import("gone").catch(() => word);',
  'namespace N { export const word = "ok"; } const keep = (c) => c; @keep class C {} export const handler = () => C.name === "C" && N.word;',
  'import { word } from "typed"; export const handler = () => word;',
  'import { m, n, next } from "./passed"; next(); export const handler = () => [0, 0, "ok"][m + n];',
  'import { ok } from "./word.mjs"; const keep = (c) => c; @keep class C { constructor(ok) { this.a = { ok }; } } export const handler = () => ok && new C(1).a.ok && /constructor\\((\\w+)/.exec(`${C}`)[1];',
  'namespace N { export const a = 1; } const ok = "ok"; const f = ({ ok }) => (ok) => ok; export const handler = () => `${f}` === "({ ok }) => (ok) => ok" && f({})(ok);',
  "const f = (): void => { /* ok */ }; export const handler = () => /ok/.exec(`${f}`)?.[0];",
  'import { basename, ParsedPath } from "node:path"; export { ParsedPath }; export { Stats, PathLike } from "node:fs"; export const handler = () => basename("a/ok");',
])("runs the TypeScript %s", async (code) => {
  expect(await bundled(withHandler("a.ts", code), "code/a.ts")).toMatchObject({ result: "ok", warnings: [] });
});

it("compiles JSX", async () => {
  const box = withHandler("a.tsx", "const h = (tag: string) => tag; export const handler = () => <ok />;");
  expect(await bundled(box, "code/a.tsx")).toMatchObject({ result: "ok" });
});

const counter = (version) => `let n = 0; exports.next = () => "${version}." + ++n;`;
const store = (name, version) => `node_modules/.pnpm/${name}@${version}/node_modules`;

it.each([
  {
    name: "an await beside another import",
    files: {
      "main.mjs": 'import "./a.mjs"; import { word } from "./b.mjs"; export const handler = () => word;',
      "a.mjs": 'process.env.WORD = await "late";',
      "b.mjs": 'export const word = process.env.WORD ?? "early";',
    },
    want: "early",
  },
  {
    name: "a cycle",
    files: {
      "main.mjs": 'import "./a.mjs"; export const n = 1; export const handler = () => n;',
      "a.mjs": 'import { n } from "./main.mjs"; export const m = n + 1;',
    },
    want: "ReferenceError: Cannot access 'n' before initialization",
  },
  {
    name: "a script's own module, beside another index",
    files: {
      "main.js": 'exports.handler = () => require("./lib") + require("./index");',
      "index.js": 'module.exports = require("path").basename(module.filename);',
      "lib/package.json": '{ "main": "x.js" }',
      "lib/x.js": "module.exports = (function () { return typeof this; })();",
    },
    want: "objectindex.js",
  },
  {
    name: "the imports and exports of package.json",
    files: {
      "package.json": '{ "name": "me", "type": "module", "imports": { "#*": "./src/*.js" }, "exports": "./src/b.js" }',
      "main.js": 'import a from "#a"; import b from "me"; export const handler = () => a + b;',
      "src/a.js": 'export default "a";',
      "src/b.js": 'export default "b";',
    },
    want: "ab",
  },
  {
    name: "a worker",
    files: {
      "main.mjs": `import { Worker } from "node:worker_threads";
        export const handler = () => new Promise((done) => new Worker(new URL("w.cjs", import.meta.url)).on("message", done));`,
      "w.cjs": 'require("worker_threads").parentPort.postMessage(require("x").next());',
      "node_modules/x/index.js": counter(1),
    },
    want: "1.1",
  },
  {
    name: "npm's layout, with packages that are not declared or only named",
    files: {
      "package.json": '{ "dependencies": { "engine": "1" } }',
      "main.cjs": 'exports.handler = () => [require("a")("engine"), require("x").next()].join();',
      "node_modules/a/index.js":
        'module.exports = (name) => [require("b")(), require("x").next(), require(name), require("hoisted")];',
      "node_modules/a/node_modules/b/index.js": 'module.exports = require("x").next;',
      "node_modules/a/node_modules/x/index.js": counter(2),
      "node_modules/x/index.js": counter(1),
      "node_modules/engine/index.js": 'module.exports = "e";',
      "node_modules/hoisted/index.js": 'module.exports = "h";',
    },
    want: "2.1,2.2,e,h,1.1",
  },
  {
    name: "pnpm's layout, with a second release that two packages share",
    files: {
      "main.mjs":
        'import a from "a"; import b from "b"; import { next } from "x"; export const handler = () => [a(), b(), next()].join();',
      [`${store("a", 1)}/a/index.js`]: 'module.exports = require("x").next;',
      [`${store("b", 1)}/b/package.json`]: '{ "exports": "./b.mjs" }',
      [`${store("b", 1)}/b/b.mjs`]: 'export { next as default } from "x";',
      [`${store("x", 1)}/x/index.js`]: counter(1),
      [`${store("x", 2)}/x/index.js`]: counter(2),
    },
    links: {
      "node_modules/a": `${store("a", 1)}/a`,
      "node_modules/b": `${store("b", 1)}/b`,
      "node_modules/x": `${store("x", 1)}/x`,
      [`${store("a", 1)}/x`]: `${store("x", 2)}/x`,
      [`${store("b", 1)}/x`]: `${store("x", 2)}/x`,
    },
    want: "2.1,2.2,1.1",
  },
  {
    name: "plugins that are loaded by a computed name, and a generated package",
    files: {
      "package.json": '{ "dependencies": { "host": "1", "driver": "1", "kit-a": "1", "peer": "1", "unused": "1" } }',
      "main.cjs": 'exports.handler = () => require("host").join();',
      "node_modules/host/index.js":
        'module.exports = ["driver", "kit-" + "a", atob("cGVlcg==")].map((name) => require(name)).concat(require(".made/client"));',
      "node_modules/driver/index.js": 'module.exports = "d";',
      "node_modules/kit-a/index.js": 'module.exports = "k";',
      "node_modules/peer/package.json": '{ "peerDependencies": { "host": "1" } }',
      "node_modules/peer/index.js": 'module.exports = "p";',
      "node_modules/unused/a.node": "",
      "node_modules/.made/client/index.js": 'module.exports = "m";',
    },
    want: "d,k,p,m",
  },
  {
    name: "the project's package.json, a package's .env and directories without files",
    files: {
      "package.json": '{ "name": "me", "version": "1.2.3" }',
      "main.cjs":
        'exports.handler = () => [...require("a"), require("fs").readdirSync(__dirname + "/uploads").length > 9].join();',
      "uploads/.DS_Store": "",
      "node_modules/a/index.js": `const fs = require("fs"), { name, version } = JSON.parse(fs.readFileSync("package.json"));
        module.exports = [name, version, fs.readFileSync(__dirname + "/.env"), fs.existsSync(__dirname + "/cache")];`,
      "node_modules/a/.env": "A=1",
      "node_modules/a/cache/.DS_Store": "",
    },
    want: "me,1.2.3,A=1,true,false",
  },
  {
    name: "a script that is read from a package with two places",
    files: {
      "main.cjs": 'exports.handler = () => [require("a"), require("b"), require("x")].join();',
      [`${store("a", 1)}/a/index.js`]: 'module.exports = require("x");',
      [`${store("b", 1)}/b/index.js`]: 'module.exports = require("fs").readFileSync(require.resolve("x"));',
      [`${store("x", 1)}/x/index.js`]: "module.exports = 1;",
      [`${store("x", 2)}/x/index.js`]: "module.exports = 2;",
    },
    links: {
      "node_modules/a": `${store("a", 1)}/a`,
      "node_modules/b": `${store("b", 1)}/b`,
      "node_modules/x": `${store("x", 1)}/x`,
      [`${store("a", 1)}/x`]: `${store("x", 2)}/x`,
      [`${store("b", 1)}/x`]: `${store("x", 2)}/x`,
    },
    want: "2,module.exports = 2;,1",
  },
  {
    name: "a workspace",
    files: {
      "app/main.mjs":
        'import a from "@my/lib"; import b from "../lib/a.js"; import x from "x"; export const handler = () => [a(), b(), x.next()].join();',
      "lib/package.json": '{ "type": "module", "exports": "./a.js" }',
      "lib/a.js": 'import x from "x"; let n = 0; export default () => x.next() + "." + ++n;',
      "lib/node_modules/x/index.js": counter(2),
      "node_modules/x/index.js": counter(1),
    },
    links: { "node_modules/@my/lib": "lib" },
    want: "2.1.1,2.2.2,1.1",
  },
])("gives Node's result for $name", async ({ files, links = {}, want }) => {
  const box = sandbox(files);
  link(box, links);
  const [entry = ""] = Object.keys(files).filter((name) => name.includes("main."));
  const { result, warnings, runtime, files: names } = await bundled(box, entry);
  expect([await inNode(box, entry), result, warnings]).toEqual([want, want, []]);
  expect(runtime.read(names.find((name) => name.endsWith(entry)) ?? "")).toBe(files[entry]);
});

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
  ['import "mac";', "mac cannot run on Linux"],
  ['import "intel";', "intel-linux-x64 cannot run on Linux with arm64"],
  ['import "cosmiconfig";', 'selfContained: ["cosmiconfig"]'],
  ['import "db";', "db (for migrations at"],
  ['export const handler = () => configure({ directory: "words" });', "a.ts (for words at"],
  ['export const handler = (name) => import("made/" + name);', "Use require"],
  ["export const handler = (name) => import(name);", '"include"'],
  [`${fs} export const handler = () => fs.existsSync("conf.json");`, 'selfContained: ["a.ts"]'],
  ['import { access } from "node:fs/promises"; export const handler = () => access("conf.json");', '"include"'],
  ["export const handler = (name) => read(path.join(import.meta.dirname, name));", '"include"'],
  ['export const root = path.join(__dirname, "..");', '"include"'],
  ['export const handler = () => new Worker("./w.js");', '"include"'],
  ['export const handler = () => new Worker(new URL("named.js", import.meta.url));', "only named.ts exists"],
  ['export const handler = () => require("./word.mjs");', "Use import"],
  ['export const handler = (name) => require("/" + name);', '"include"'],
  ['export const handler = () => load(path.join(__dirname, "**/*.html"));', '"include"'],
  ["export const handler = () => loadAll(module);", '"include"'],
  ['export const handler = () => read("/var/task/page.html");', "a.ts (for page.html at"],
  ["export const handler = (name) => read(`/var/task/${name}`);", '"include"'],
  ['export const handler = () => path.dirname(require.resolve("./other.js"));', '"include"'],
  ['export const handler = () => configure("words");', "a.ts (for words at"],
  ["export const handler = (name) => ({ loadPath: `words/{{lng}}/${name}.json` });", "a.ts (for words/ at"],
  ['export * from "made";', "List the names"],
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
  ['import "gone/a"; import "mac";', { external: ["gone", "m*"] }],
])("does not warn of %s with %j", async (code, options) => {
  expect(await bundled(withHandler("a.ts", code), "code/a.ts", options)).toMatchObject({ warnings: [] });
});

it("takes the files that a pattern from the code's place may match, and warns of those that a template includes", async () => {
  const box = sandbox({
    "a.cjs": 'exports.handler = () => [__dirname + "/locales/{{lng}}.json", module.path + "/views/a.pug"].length;',
    "locales/de.json": "{}",
    "views/a.pug": "include b",
    "views/b.pug": "",
  });
  const { files, warnings } = await bundled(box, "a.cjs");
  expect(files).toEqual(expect.arrayContaining(["locales/de.json", "views/a.pug"]));
  expect(warnings).toEqual([expect.stringContaining("views/a.pug (for views/b.pug)")]);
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
  expect([result, warnings]).toEqual(["1", [expect.stringContaining('selfContained: ["b"]')]]);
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

it("takes a private file only by its own name, and keeps executable bits", async () => {
  const box = sandbox({
    "a.ts": 'export const handler = () => [__dirname + "/data", __dirname + "/.env"];',
    ".env": "",
    "data/.env.local": "",
    "data/terraform.tfstate.backup": "",
    "data/.terraform/a": "",
    "data/run": "",
    "more/b.txt": "",
    "more/.env": "",
    "node_modules/x/index.js": "",
  });
  chmodSync(path.join(box.directory, "data/run"), 0o700);
  const plain = await bundled(box, "a.ts");
  expect(plain.files.filter((name) => !/^(?:a\.|index|package|\.landform)/.test(name))).toEqual(["data/run"]);
  expect(plain.warnings).toHaveLength(1);
  if (process.platform !== "win32")
    expect(statSync(path.join(plain.runtime.directory, "data/run")).mode & 0o100).toBe(0o100);
  const { files, warnings } = await bundled(box, "a.ts", { include: [".env", "more", "x"] });
  expect(files.filter((name) => !plain.files.includes(name))).toEqual([
    ".env",
    "more/b.txt",
    "node_modules/x/index.js",
  ]);
  expect(warnings).toEqual([]);
});

it("builds again after any change, and only then", async () => {
  const box = sandbox({
    "src/a.ts": 'import x from "x"; export const handler = () => x;',
    "node_modules/x/index.js": "module.exports = 1;",
  });
  const { archive } = await bundled(box, "src/a.ts");
  const { ino } = statSync(archive);
  expect(statSync((await bundled(box, "src/a.ts")).archive).ino).toBe(ino);
  const file = path.join(box.directory, "node_modules/x/index.js");
  const { atime, mtime } = statSync(file);
  box.write({ "node_modules/x/index.js": "module.exports = 2;" });
  utimesSync(file, atime, mtime);
  expect((await bundled(box, "src/a.ts")).result).toBe("2");
  box.write({ "src/node_modules/x/index.js": "module.exports = 3;", "b.ts": "export default 4;" });
  expect((await bundled(box, "src/a.ts")).result).toBe("3");
  box.write({ "tsconfig.json": '{ "compilerOptions": { "paths": { "x": ["./b.ts"] } } }' });
  const last = await bundled(box, "src/a.ts");
  box.write({ [path.relative(box.directory, last.archive)]: "damaged" });
  expect([last.result, (await bundled(box, "src/a.ts")).result]).toEqual(["4", "4"]);
});

it("gives the same archive in another directory, where a saved plan is applied", async () => {
  const box = withHandler(
    "a.ts",
    'import made from "made"; export const handler = () => made(require(`${__dirname}/words/${made}`));',
  );
  box.write({ "main.tf.ts": program("code/a.ts") });
  const other = sandbox();
  cpSync(box.directory, other.directory, { recursive: true });
  expect(await box.run(["plan", `-out=${path.join(other.directory, "saved")}`])).toMatchObject({ code: 0 });
  expect(await other.run(["apply", "saved"], { env: { TZ: "Asia/Tokyo" } })).toMatchObject({ code: 0 });
  const archives = ({ directory }) =>
    readdirSync(path.join(directory, ".terraform/assets")).filter((name) => name.endsWith(".zip"));
  expect(archives(other)).toEqual(archives(box));
});

it.skipIf(process.platform === "darwin").each([{}, { "site/caf\u00e9.txt": "twin" }])(
  "refuses an asset whose path the engine would normalize, beside %j",
  async (others) => {
    const box = sandbox({ "main.tf.ts": `${head}output("o", assets("site"));`, "site/cafe\u0301.txt": "", ...others });
    expect(await apply(box)).toMatchObject({ code: 1, stderr: expect.stringContaining("NFC") });
  },
);

it("warns of a program that sets its environment above an import", async () => {
  const box = sandbox({ "main.tf.ts": `${head}process.env.STAGE = "prod";\nimport "./a.js";`, "a.ts": "" });
  expect(JSON.parse((await box.run(["validate", "-json"])).stdout).diagnostics).toMatchObject([
    { summary: "Environment is set too late", range: { filename: "main.tf.ts", start: { line: 2 } } },
  ]);
});
