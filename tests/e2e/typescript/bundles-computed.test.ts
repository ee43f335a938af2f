// A package takes a plugin or a file from the project by a name that it only gets when it runs.
import { statSync } from "node:fs";
import { expect, it } from "vitest";
import { bundled, inNode } from "../../support/bundles.js";
import { sandbox } from "../../support/sandbox.js";

const ordinary = {
  "README.md": "",
  LICENSE: "",
  "docs/plan.png": "",
  "tsconfig.json": "{}",
  "docker-compose.yml": "",
  "test/event.json": "{}",
  "network.tf.ts": 'export const later = ({ assets, bundle }) => [assets("site"), bundle("other/index.ts")];',
  "site/index.html": "",
  "other/index.ts": 'import "./lib/a";',
  "other/lib/a.ts": "",
};

/** The warning that knows of no name which is sought. */
const general = expect.stringMatching(/^The archive lacks the files that no code names/);

const withPlugin = (files = {}) =>
  sandbox({
    ...ordinary,
    "package.json": '{ "dependencies": { "host": "1", "extra": "1", "missing": "1" } }',
    "a.cjs": 'exports.handler = () => require("host")(["ex", "tra"].join(""));',
    "node_modules/host/index.js": "module.exports = (name) => require(name);",
    "node_modules/extra/index.js": 'module.exports = "ok";',
    ...files,
  });

it.each([
  "module.exports = (name) => require(name);",
  "module.exports = async (name) => (await import(/* webpackIgnore: true */ `${name}`)).default;",
  "module.exports = (name) => module.require(name);",
  'const load = require("module").createRequire(__filename); module.exports = (name) => load(name);',
  'module.exports = (name) => require("module").createRequire(__filename)(name);',
  "const __require = require; module.exports = (name) => __require(name);",
])("warns of a dependency that nothing imports, for %s", async (host) => {
  const box = withPlugin({ "node_modules/host/index.js": host });
  expect((await bundled(box, "a.cjs")).warnings).toEqual([
    expect.stringMatching(/^host \(for the package extra\) .*"include".*selfContained: \["host"\]/),
  ]);
  expect(await bundled(box, "a.cjs", { include: ["extra"] })).toMatchObject({ result: "ok", warnings: [general] });
});

it.each([
  { "test/a.ts": 'import "extra";' },
  { "other/b.ts": 'import type { A } from "extra";\n// import "extra";' },
  { "function.tf.ts": 'export const variables = { PLUGIN: "extra" };' },
  { "node_modules/extra/package.json": '{ "bin": "cli.js", "types": "a.d.ts" }' },
])("warns of that dependency beside %j", async (files) => {
  expect((await bundled(withPlugin(files), "a.cjs")).warnings).toEqual([expect.stringContaining("package extra")]);
});

it.each([
  [{ "other/b.ts": 'import { a } from "extra/a";' }, {}],
  [{}, { external: ["extra"] }],
  [
    { "node_modules/host/index.js": 'module.exports = (name) => require("./" + name) && require(__dirname + name);' },
    {},
  ],
  [{ "package.json": '{ "devDependencies": { "extra": "1" } }' }, {}],
  [
    {
      "package.json": '{ "dependencies": { "tool": "1", "shapes": "1", "@types/a": "1" } }',
      "node_modules/tool/package.json": '{ "bin": "cli.js" }',
      "node_modules/shapes/package.json": '{ "exports": { "types": "./index.d.ts" }, "types": "index.d.ts" }',
      "node_modules/@types/a/index.d.ts": "",
    },
    {},
  ],
  [
    {
      "package.json": '{ "dependencies": { "db": "1", "extra": "1" } }',
      "other/b.ts": 'import "db";',
      "node_modules/db/package.json": '{ "peerDependenciesMeta": { "extra": { "optional": true } } }',
    },
    {},
  ],
])("does not warn of a dependency with %j and %j", async (files, options) => {
  const { warnings } = await bundled(withPlugin(files), "a.cjs", options);
  expect(warnings.join()).not.toContain("the package");
});

it.each([
  ["settings.json", '{ "plugin": "extra" }'],
  ["settings.yaml", "plugin: extra"],
])("takes a dependency that %s names", async (name, text) => {
  const box = withPlugin({
    [name]: text,
    "a.cjs": `exports.handler = () => require("host")(/e\\w+a/.exec(require("fs").readFileSync(__dirname + "/${name}"))[0]);`,
  });
  expect(await bundled(box, "a.cjs")).toMatchObject({ result: "ok", warnings: [general] });
});

it("keeps the archive while the rest of the project changes, until that changes the warning", async () => {
  const box = withPlugin({ "other/b.ts": 'import "extra";' });
  const { ino } = statSync((await bundled(box, "a.cjs")).archive);
  box.write({ "other/b.ts": 'import "extra"; export const n = 1;' });
  expect(statSync((await bundled(box, "a.cjs")).archive).ino).toBe(ino);
  box.write({ "other/b.ts": "" });
  expect((await bundled(box, "a.cjs")).warnings).toEqual([expect.stringContaining("the package extra")]);
  expect((await bundled(box, "a.cjs", { selfContained: ["host"] })).warnings).toEqual([]);
});

const withReader = (code, files = {}) =>
  sandbox({
    ...ordinary,
    "package.json": "{}",
    "a.cjs": 'exports.handler = () => require("reader")(["te", "xts"].join(""));',
    "node_modules/reader/index.js": `const fs = require("fs"), path = require("path"); ${code}`,
    ...files,
  });

it("warns of data that a package may open and the archive lacks", async () => {
  const code = "module.exports = (name) => fs.readdirSync(name).join();";
  const box = withReader(code);
  expect((await bundled(box, "a.cjs")).warnings).toEqual([general]);
  box.write({ "texts/de.txt": "" });
  expect((await bundled(box, "a.cjs")).warnings).toEqual([expect.stringContaining("lacks texts/de.txt")]);
  const { result, warnings } = await bundled(box, "a.cjs", { include: ["texts"] });
  expect([await inNode(box, "a.cjs"), result, warnings]).toEqual(["de.txt", "de.txt", [general]]);
});

it.each([
  ["module.exports = (name) => require(path.join(process.cwd(), name));", "texts/index.js", "lacks texts/index.js"],
  ["module.exports = (name) => path.join(process.cwd(), name);", "other/lib/a/de.txt", "lacks other/lib/a/de.txt"],
  ['module.exports = () => fs.readdirSync("texts");', "texts/de.txt", "reader (for texts at"],
  [
    "module.exports = (name) => fs.readdirSync(path.join(process.cwd(), name));",
    "texts/index.js",
    "lacks the files that",
  ],
])("checks %s against %s", async (code, file, want) => {
  const { warnings } = await bundled(withReader(code, { [file]: "" }), "a.cjs");
  expect(warnings).toEqual([expect.stringContaining(want)]);
});

const reading = "exports.handler = () => require('fs').readFileSync(process.env.CA_FILE, 'utf8');";

it.each([
  [reading, 'CA_FILE: "docs/plan.png"', "a.cjs (for docs/plan.png in CA_FILE)"],
  [reading, '"CA_FILE": "/var/task/site/"', "a.cjs (for site in CA_FILE)"],
  ["", 'NODE_EXTRA_CA_CERTS: "./ca.pem"', "a.cjs (for ca.pem in NODE_EXTRA_CA_CERTS)"],
  ['exports.handler = () => require("reader");', 'TEXT_DIR: "site"', "reader (for site in TEXT_DIR)"],
  ['exports.handler = () => require("host")(process.env.ENGINE);', 'ENGINE: "extra"', "a.cjs (for extra in ENGINE)"],
  [reading, 'OTHER_FILE: "docs/plan.png"', "The archive lacks ca.pem"],
  ["exports.handler = () => process.env.STAGE;", 'STAGE: "site"', undefined],
])("checks %s against the variable %s", async (code, variable, want) => {
  const box = withPlugin({
    "a.cjs": code,
    "ca.pem": "",
    "function.tf.ts": `export const variables = { ${variable} };`,
    "other/b.ts": 'import "extra";',
    "node_modules/reader/index.js": 'module.exports = require("fs").readdirSync(process.env.TEXT_DIR);',
  });
  expect((await bundled(box, "a.cjs")).warnings).toEqual(want === undefined ? [] : [expect.stringContaining(want)]);
});
