// Policies that use assertion packages, and what is reported when they fail.
import { mkdirSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { attr, block, defineProvider, defineResource, types } from "@landform/provider-sdk";
import { open } from "landform";
import { expect, it, onTestFinished, vi } from "vitest";
import { useOwnFolders } from "../../../../tests/own-folder.js";

useOwnFolders();

const schema = {
  key: attr.string({ optional: true }),
  days: attr.number({ optional: true }),
  tags: attr.map(types.string, { optional: true }),
  logging: block.list({ target: attr.string({ required: true }) }),
};
const resources = [defineResource({ type: "demo_db", schema, create: ({ planned }) => planned })];
const main = `terraform {\nrequired_providers {\ndemo = { source = "example.com/a/demo" }\n}\n}
resource "terraform_data" "b" {}
resource "demo_db" "a" {\ndays = 2\ntags = terraform_data.b.id == "" ? {} : { owner = "a" }\n}`;

/** Its matchers are closures, as jest's are. Its methods have no `length` to read, as those of chai 4. */
const matchers = `const guarded = (method) => Object.defineProperty(method, "length", { get() { throw new Error("length"); } });
exports.guarded = { isTwo: guarded((value) => value === 2) };
exports.isOwned = (data, name) => name in data && (data[name]?.constructor !== Object || "owner" in data[name]);
exports.compile = (name) => new Function("data", "return data." + name + " !== undefined");
exports.expect = (value) => {
  const all = (want) => {
    const check = (holds) => { if (holds !== want) throw new Error("No match."); };
    return { toBe: (other) => check(value === other), toBeDefined: () => check(value !== undefined), toBeUndefined: () => check(value === undefined) };
  };
  return { ...all(true), not: all(false) };
};`;

async function outcome(...checks) {
  mkdirSync("node_modules/matchers", { recursive: true });
  writeFileSync("node_modules/matchers/index.js", matchers);
  const policies = checks.map(
    (code, at) => `export const p${at} = { name: "p${at}", check({ changes, deny }) {
      const db = changes.find(({ name }) => name === "a"), { after } = db; ${code}; } };`,
  );
  const head = `import { assert, expect } from ${JSON.stringify(createRequire(import.meta.url).resolve("chai"))};
    import { compile, expect as want, guarded, isOwned } from "matchers";
    import { writeFileSync } from "node:fs";
    import { isUnknown } from "landform/policy";`;
  writeFileSync("p.ts", [head, ...policies].join("\n"));
  const providers = { "example.com/a/demo": defineProvider({ name: "demo", version: "1.0.0", resources }) };
  const project = await open({ files: { "main.tf": main }, providers, policies: ["p.ts"] });
  const found = await project.plan().then(
    (plan) => plan.warnings,
    (error) => error.diagnostics,
  );
  return found.map(({ severity, detail, extra }) => `${severity} ${extra?.policy} ${detail}`);
}

it.each([
  "expect(after.key).is.not.undefined",
  "expect(after.key, 'Set a key.').to.not.equal(undefined)",
  "expect(after.key).to.not.be.an('undefined')",
  "expect(after).to.have.property('key')",
  "expect(after).to.have.property('key').that.is.not.undefined",
  "expect(after.key).to.not.be.oneOf([undefined, ''])",
  "assert.isDefined(after.key)",
  "assert.notStrictEqual(after.key, undefined)",
  "want(after.key).toBeDefined()",
  "want(after.key).not.toBeUndefined()",
  "want(after.key).not.toBe(undefined)",
])("reports that %s holds for an unset attribute", async (code) => {
  expect(await outcome(code)).toEqual([expect.stringMatching(/^error p0 .*would have denied.*not set is null/)]);
});

it.each([
  "expect(after.days).to.equal(2).and.not.be.undefined",
  "expect(after).to.have.property('days', 2)",
  "expect(after).to.have.property('key').that.is.null",
  "expect(after).to.have.property('key', null)",
  "expect(after.key).to.be.null",
  "expect(after.key).to.be.oneOf([undefined, null])",
  "expect(after.key).to.not.exist",
  "expect(after.key).to.not.equal('weak')",
  "const own = { limit: null }; expect(own.limit).is.not.undefined",
  "want(after.key).toBe(null); want(after.days).toBeDefined()",
  "if (!guarded.isTwo(after.days)) deny('No.')",
])("accepts %s", async (code) => {
  expect(await outcome(code)).toEqual([]);
});

const zod = `const { z } = require(${JSON.stringify(createRequire(import.meta.url).resolve("zod"))})`;

it.each([
  ["if (!compile('key')(after)) deny('No.')", "error"],
  ["if (!compile('logging')(after)) deny('No.')", "error"],
  ["if (!compile('key')(JSON.parse(JSON.stringify(after)))) deny('No.')", "error"],
  ["expect(after).to.have.any.keys('key', 'logging')", "error"],
  ["expect(after).to.not.deep.include({ key: undefined })", "error"],
  ["assert.isOk(after.logging)", "warning"],
  ["want(after.logging).not.toBe(null)", "warning"],
  ["if (!isOwned(after, 'key')) deny('No.')", "error"],
  ["expect(after).to.include.keys('days', 'key')", "error"],
  ["expect(db).to.have.nested.property('after.key')", "error"],
  ["if (!compile('key')(after)) deny('No.'); if (after.key && after.key !== 'a') deny('Other.')", "warning"],
  ["if (!compile('key')({ key: after.key })) deny('No.')", "warning"],
])("reports that a package takes an unset attribute for being set in %s", async (code, severity) => {
  expect(await outcome(code)).toEqual([expect.stringMatching(`^${severity} p0 .*would have denied.*were absent`)]);
});

it.each([
  `${zod}; z.object({ key: z.string().nullable(), logging: z.array(z.unknown()) }).parse(after)`,
  `${zod}; z.object({ key: z.union([z.string(), z.number(), z.boolean()]).nullable() }).parse(after)`,
  "expect(after).to.deep.include({ key: null, logging: [] })",
  "if (!compile('key')(after)) deny('Another type.'); if (after.key !== null) deny('No.')",
  "if (!compile('days')(after) || after.logging.length > 0) deny('No.')",
  "writeFileSync('log', ''); if (!compile('days')(after) || after.key) deny('No.')",
])("accepts the unset attributes in %s", async (code) => {
  expect(await outcome(code)).toEqual([]);
});

it("warns of an unset attribute that a package reads if no trial is possible", async () => {
  expect(await outcome("writeFileSync('log', ''); if (!compile('key')(after)) deny('No.')")).toEqual([
    expect.stringMatching(/^warning p0 A package gets the unset attribute "key"/),
  ]);
});

const later = "await new Promise((resolve) => setTimeout(resolve, 30 * each))";

it.each([
  "expect(after.days).to.equal(3)",
  `[1, 2, 3].forEach(async (each) => { ${later}; throw new Error("Late."); })`,
])("runs the other policies after %s", async (code) => {
  expect(await outcome(code, "", "deny('No.')", "throw new Error('Also.')")).toEqual([
    expect.stringMatching(/^error p0 .* failed/),
    "error p2 No.",
    expect.stringMatching(/^error p3 .*Also/),
  ]);
});

it("survives a timer of a failed policy that throws while the next one runs", async () => {
  const first = "setTimeout(() => { throw new Error('Late.'); }, 100); throw new Error('No.')";
  expect(await outcome(first, "setTimeout(() => deny('Also.'), 300)")).toEqual([
    expect.stringMatching(/^error p0 .*No\./),
    "error p1 Also.",
  ]);
});

it("names the policies that cannot run after a failure", async () => {
  vi.stubEnv("LANDFORM_TYPESCRIPT_TIMEOUT", "2");
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await outcome("(async () => { await new Promise(() => {}); })(); throw new Error('No.')", "")).toEqual([
    expect.stringMatching(/^error p0 /),
    expect.stringMatching(/^warning p0 .*have not run: "p1"/),
  ]);
});

it.each([
  ["if (!('owner' in after.tags)) deny(db, 'No.')", true],
  ["if (!after.tags.owner) deny('No.')", true],
  ["if (!Object.keys(after.tags).includes('owner')) deny(db, 'No.')", true],
  ["expect(after.tags).to.have.property('owner')", true],
  ["if (after.tags === null || isUnknown(after.tags)) deny(db, 'No.')", false],
  ["if ({ ...after }.days === 2) deny(db, 'No.')", false],
  ["if (!after.tags.owner) deny(changes.find((each) => each !== db), 'No.')", false],
])("says whether %s has tested an unknown value", async (code, want) => {
  const [denial] = await outcome(code);
  expect(denial).toMatch(/^error p0/);
  expect(/not known until apply, after reading "tags" of demo_db\.a/.test(denial)).toBe(want);
});

it.each([
  'for (const each of Object.entries(changes)) if (each.type === "demo_db") deny("No.")',
  'for (const group of [[db]]) if (group.after?.days === 2) deny("No.")',
])("refuses a change's member of a list: %s", async (code) => {
  expect(await outcome(code)).toEqual([expect.stringMatching(/^error p0 .*This is a list/)]);
});

it("names the unknown value that a policy parses", async () => {
  expect(await outcome("JSON.parse(after.tags)")).toEqual([expect.stringMatching(/last read "tags".*isUnknown/s)]);
});

it("warns of a comparison of two unknown values", async () => {
  const id = 'changes.find(({ name }) => name === "b").after.id';
  expect(await outcome(`if (${id} !== after.tags) deny("No.")`)).toEqual([
    expect.stringMatching(/^warning p0 .*compares two unknown values/),
  ]);
  expect(await outcome(`if (!isUnknown(${id}) && ${id} !== after.tags) deny("No.")`)).toEqual([]);
});
