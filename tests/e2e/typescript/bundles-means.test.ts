// A function that has the means to reach a file gets a warning for the project's files that its archive lacks.
import { expect, it } from "vitest";
import { bundled } from "../../support/bundles.js";
import { sandbox } from "../../support/sandbox.js";

const imports = 'import fs from "node:fs"; import os from "node:os"; import path from "node:path";';
const forPeopleAndTools = [
  "README.md",
  "Makefile",
  "docs/a.png",
  "test/a.json",
  "cdk.json",
  "yarn.lock",
  "a.config.js",
];
const project = (code: string, files: Record<string, string> = { "data/seed.csv": "" }) =>
  sandbox({
    ...Object.fromEntries(forPeopleAndTools.map((name) => [name, ""])),
    "package.json": "{}",
    "a.ts": `${imports} ${code}`,
    "node_modules/reader/index.js": 'module.exports = (name) => require("fs").readdirSync(name);',
    "node_modules/wrapper/index.js": 'module.exports = require("reader");',
    "node_modules/pure/index.js": "module.exports = (name) => name;",
    ...files,
  });
const handler = (body: string): string => `export const handler = async (event) => { ${body} };`;
const running = (body: string): string => `import cp from "node:child_process"; ${handler(body)}`;
const warningsOf = async (box, options = {}) => (await bundled(box, "a.ts", options)).warnings;
const commonJs = { "tsconfig.json": '{ "compilerOptions": { "module": "commonjs", "esModuleInterop": true } }' };

it.each([
  handler("fs.readFileSync(event.file);"),
  handler("await fs.promises.open(`${event.name}.csv`);"),
  handler('fs.readdirSync(process.env.SEEDS ?? "/tmp");'),
  handler("fs.readFileSync(path.join(process.cwd(), event.name));"),
  handler("fs.readFileSync(`/var/task/${event.name}`);"),
  handler("event.use(fs);"),
  handler("event.files.map(fs.readFileSync);"),
  handler("fs[event.method](event.file);"),
  handler('const { readFile } = await import("fs/promises"); readFile(event.file);'),
  'export { readFile } from "node:fs";',
  `import { readFile as read } from "node:fs/promises"; ${handler("await read(event.file);")}`,
  `const read = require("node:util").promisify(fs.readFile); ${handler("await read(event.file);")}`,
  `import read from "wrapper"; ${handler("read(event.file);")}`,
  running("cp.execSync(event.command);"),
])("warns of the data that %s may read", async (code) => {
  const box = project(code);
  expect(await warningsOf(box)).toEqual([expect.stringContaining("The archive lacks data/seed.csv, which")]);
  expect(await warningsOf(project(code, {}))).toEqual([expect.stringContaining("lacks the files that no code names")]);
});

it("names the first files and the means in one warning, which selfContained settles", async () => {
  const files = { ffmpeg: "", "a.py": "", "scripts/run.sh": "", "texts/de.txt": "" };
  const box = project(`import "wrapper"; import "pure"; ${running("cp.exec(event.command);")}`, files);
  expect(await warningsOf(box)).toEqual([
    'The archive lacks a.py, ffmpeg, scripts/run.sh, and 1 more, which the function may need: a.ts can start processes and wrapper can open files. List what it needs in the option "include". When it has all of that, pass { selfContained: ["a.ts","wrapper"] }.',
  ]);
  expect(await warningsOf(box, { selfContained: ["a.ts"] })).toEqual([expect.stringContaining('["wrapper"]')]);
  expect(await warningsOf(box, { selfContained: ["a.ts", "wrapper"] })).toEqual([]);
  expect(await warningsOf(box, { selfContained: true })).toEqual([]);
});

it("counts a script in the archive and an external package as means", async () => {
  const box = project('import "layer"; import "@aws-sdk/client-s3";', { run: "#!/bin/sh\n. ./lib.sh", "lib.sh": "" });
  expect(await warningsOf(box, { include: ["run"], external: ["layer", "@aws-sdk/*"] })).toEqual([
    expect.stringMatching(/lacks lib\.sh, .*: run is a script or program and layer can open files\./),
  ]);
});

it.each([
  "require(event.name);",
  "await import(event.name);",
  "const load = require; load(event.name);",
  "require.main.require(event.name);",
  'eval("require")(event.name);',
  "event.names.map(require);",
  'new (require("node:worker_threads").Worker)(event.name);',
  'require("node:child_process").fork(event.name);',
])("warns of a module for %s", async (body) => {
  const box = project(handler(body), { "b.js": "" });
  expect(await warningsOf(box)).toEqual([expect.stringContaining('selfContained: ["a.ts"]')]);
});

it.each([
  handler("fs.readFileSync(`/tmp/${event.file}`); fs.writeFileSync(event.file, fs.constants.R_OK);"),
  handler('const to = await fs.promises.mkdtemp(os.tmpdir() + "/a"); fs.readFileSync(`${to}/${event.file}`);'),
  `import * as all from "fs"; import { statSync } from "fs"; ${handler('all.statSync("/a"); statSync(path.join(os.tmpdir(), event.file));')}`,
  handler('fs.readFileSync(require.resolve("pure")); fs.readFileSync(0); event.socket.open(event.url);'),
  `import wrap from "pure"; ${handler('return wrap("data/seed.csv", process.cwd(), path.basename(__dirname));')}`,
])("does not warn of %s, which lacks the means", async (code) => {
  expect(await warningsOf(project(code))).toEqual([]);
  expect(await warningsOf(project(code, { ...commonJs, "data/seed.csv": "" }))).toEqual([]);
});

const reading = (body: string) =>
  project(`import read from "reader"; import "./routes/b"; ${handler(body)}`, { "routes/b.ts": "", ".env": "" });

it.each([
  ['read("**/*.ts");', "**/*.ts"],
  ['read("./routes/*.{js,ts}");', "routes/*.{js,ts}"],
  ['read("routes/b.ts");', "routes/b.ts"],
  ["read(`node a.config.js ${event.file}`);", "a.config.js"],
  ['read(process.cwd() + "/docs/" + event.file);', "docs/"],
  ['read(path.join(process.cwd(), "docs", event.file));', "docs"],
  ['read(".env");', ".env"],
])("warns of the name in %s", async (body, name) => {
  expect(await warningsOf(reading(body))).toEqual([expect.stringContaining(`a.ts (for ${name} at`)]);
});

it.each([
  'read("routes/*.js", "./routes/", "routes", "/docs", "*", "*/*", "no test found");',
  'read(event.stage === "test", { "docs": 1 }, path.join(os.tmpdir(), "README.md"));',
])("does not warn of the strings in %s", async (body) => {
  expect(await warningsOf(reading(body), { selfContained: ["reader"] })).toEqual([]);
});
