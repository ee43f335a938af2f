// Node is the oracle: a module graph gives the same as a program and as a bundle, or landform reports an error or a warning.
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { LandformError, open } from "landform";
import _ from "lodash";
import { expect, it, onTestFinished } from "vitest";
import { unzip } from "../../support/unzip.js";
import { generateModules } from "./generate-modules.js";

function folderWith(files: Record<string, string>): string {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-graph-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), text);
  }
  return directory;
}

/** What the file's handler returns in plain Node, or how it fails. */
function inNode(directory: string, file: string) {
  const code = `import { handler } from "./${file}"; console.log(await handler());`;
  const options = { cwd: directory, encoding: "utf8", timeout: 60_000 } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, ["--input-type=module", "-e", code], options);
  return status === 0 ? { value: stdout.trim() } : { failure: /^\w*Error.*/m.exec(stderr)?.[0] ?? stderr };
}

/** The value of `expression`, and the first error or warning. */
async function inLandform(directory: string, imports: string, expression: string) {
  const program = `import { bundle, output } from "landform/config"; ${imports}\noutput("o", ${expression});`;
  try {
    const project = await open({ directory, files: { "main.tf.ts": program }, init: false });
    const { outputs, warnings } = await project.apply().finally(() => project.close());
    return { value: outputs.o, report: warnings[0]?.detail };
  } catch (error) {
    if (!(error instanceof LandformError)) throw error;
    return { report: error.message };
  }
}

const ways = {
  program: (directory: string) => inLandform(directory, 'import { handler } from "./main.mjs";', "await handler()"),
  async bundle(directory: string) {
    const { value, report } = await inLandform(directory, "", '(await bundle("main.mjs")).path');
    if (value === undefined) return { report };
    const unzipped = folderWith({});
    await unzip(path.resolve(directory, value), unzipped);
    return { ...inNode(unzipped, "index.mjs"), report };
  },
};

/** `LANDFORM_MODULE_SEEDS=1000+500` runs 500 seeds from 1000. */
const [first = 0, count = 24] = process.env.LANDFORM_MODULE_SEEDS?.split("+").map(Number) ?? [];

it.each(Object.keys(ways))(`runs ${count} generated graphs as a %s`, { timeout: 3_600_000 }, async (way) => {
  const wrong = [];
  const tally = { equal: 0, equalWithWarning: 0, warned: 0, refused: 0, invalid: 0 };
  const compare = async (seed: number): Promise<void> => {
    const directory = folderWith(generateModules(seed));
    const want = inNode(directory, "main.mjs").value;
    if (want === undefined) return void tally.invalid++;
    const got = await ways[way](directory);
    if (got.value === want) tally[got.report === undefined ? "equal" : "equalWithWarning"]++;
    else if (got.report === undefined) wrong.push({ seed, want, got });
    else tally[got.value === undefined ? "refused" : "warned"]++;
  };
  for (const seeds of _.chunk(_.range(first, first + count), 6)) await Promise.all(seeds.map(compare));
  console.info(way, tally);
  expect(wrong).toEqual([]);
  // Warning of everything would pass too.
  expect(tally.equal).toBeGreaterThanOrEqual(count / 3);
  if (way === "bundle") expect(tally).toMatchObject({ warned: 0, refused: 0 });
});

it.each([
  ["this.toUpperCase() + this + String(this)", "`a-${s}`", { value: "A-PRODa-proda-prod" }],
  ["[typeof this, this.length].join()", '"abc"', { value: "object,3" }],
  ["this.length", "`a-${s}`", { report: expect.stringContaining("measure") }],
  ["[this][0].length", "`a-${s}`", { report: expect.stringContaining('"use strict"') }],
  ["typeof this", "s", { report: expect.stringContaining('"use strict"') }],
])("gives the right value of %s in a script, for %s, or refuses", async (code, receiver, want) => {
  const directory = folderWith({ "a.cjs": `this.f = function () { return ${code}; };` });
  const head = 'import { variable } from "landform/config"; import { f } from "./a.cjs";';
  const declaration = 'const s = variable("s", { default: "prod" });';
  expect(await inLandform(directory, head + declaration, `f.call(${receiver})`)).toEqual(want);
});
