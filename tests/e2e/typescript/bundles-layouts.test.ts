// @module-tag long
// Modules and packages find each other in an archive as they do on the disk.
import { expect, it } from "vitest";
import { bundled, inNode, link, store } from "../../support/bundles.js";
import { sandbox } from "../../support/sandbox.js";

const counter = (version) => `let n = 0; exports.next = () => "${version}." + ++n;`;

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
      "other.cjs": 'require("unused");',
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
  const { result, warnings } = await bundled(box, entry);
  expect([await inNode(box, entry), result, warnings]).toEqual([want, want, []]);
});

it.each([
  ["settings.json", '{ "plugin": "extra" }'],
  ["settings.yaml", "plugin: extra"],
])("takes a dependency that %s names", async (name, text) => {
  const box = sandbox({
    [name]: text,
    "package.json": '{ "dependencies": { "host": "1", "extra": "1", "unused": "1" } }',
    "a.cjs": `exports.handler = () => require("host")(/e\\w+a/.exec(require("fs").readFileSync(__dirname + "/${name}"))[0]);`,
    "node_modules/host/index.js": "module.exports = (name) => require(name);",
    "node_modules/extra/index.js": 'module.exports = "ok";',
    "node_modules/unused/index.js": "",
  });
  const { result, files } = await bundled(box, "a.cjs");
  expect([result, files.filter((each) => each.includes("unused"))]).toEqual(["ok", []]);
});

it("takes the directory of a path with a template", async () => {
  const box = sandbox({ "a.cjs": 'use(__dirname + "/locales/{{lng}}.json");', "locales/de.json": "{}", "b.json": "" });
  expect((await bundled(box, "a.cjs")).files.toSorted()).toEqual(["a.cjs", "index.js", "locales/", "locales/de.json"]);
});

it("takes no file from outside of the project", async () => {
  const other = sandbox({ "secret.txt": "" });
  const box = sandbox({
    "index.js": `require("fs").readFileSync(${JSON.stringify(`${other.directory}/secret.txt`)});`,
  });
  expect((await bundled(box, "index.js")).files).toEqual(["index.js"]);
});

it("reads the project's package.json, and a workspace's script by require.resolve", async () => {
  const box = sandbox({
    "package.json": '{ "config": { "port": 1 } }',
    "a.cjs": 'exports.handler = () => require("x") + require("fs").readFileSync(require.resolve("lib"));',
    "lib/index.js": "// ok",
    "node_modules/x/index.js": 'module.exports = require(process.cwd() + "/package.json").config.port;',
  });
  link(box, { "node_modules/lib": "lib" });
  expect((await bundled(box, "a.cjs")).result).toBe("1// ok");
});
