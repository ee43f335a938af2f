import { once } from "node:events";
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { createServer as createEchoServer } from "node:net";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import { runInThisContext } from "node:vm";
import { valueAt } from "@landform/policy";
import { attr, block, defineProvider, defineResource, types } from "@landform/provider-sdk";
import { open } from "landform";
import { expect, it, onTestFinished } from "vitest";
import { useOwnFolders } from "../../../../tests/own-folder.js";

useOwnFolders();

const resource = (type, schema) =>
  defineResource({ type, schema, create: ({ planned }) => planned, read: ({ prior }) => prior, delete() {} });
const demo = defineProvider({
  name: "demo",
  version: "1.0.0",
  schema: { region: attr.string({ optional: true }) },
  resources: [
    resource("demo_bucket", {
      tags: attr.map(types.string, { optional: true }),
      versioning: block.list({ enabled: attr.bool({ optional: true }) }),
    }),
    resource("demo_disk", {
      encrypted: attr.bool({ optional: true }),
      flag: attr.string({ optional: true }),
      rules: attr.string({ optional: true }),
      zones: attr.list(types.string, { optional: true }),
      backup: block.list({ days: attr.number({ optional: true }) }),
    }),
  ],
});
const files = {
  "main.tf": `
    terraform {\nrequired_providers {\ndemo = { source = "example.com/a/demo" }\n}\n}
    variable "stage" { default = "prod" }
    locals { region = "\${var.stage}-1" }
    provider "demo" { region = upper(local.region) }
    resource "demo_bucket" "a" {\ntags = { a = "b" }\nversioning { enabled = true }\n}
    module "m" {\nsource = "./m"\nword = local.region\n}`,
  "m/main.tf": `variable "word" {}
    resource "terraform_data" "b" {\ncount = 1\ninput = { a = 1 }\nprovisioner "local-exec" { command = "echo \${var.word} \${count.index}" }\n}`,
};

async function outcome(policies, moreFiles = {}) {
  const project = await open({
    files: { ...files, ...moreFiles },
    providers: { "example.com/a/demo": demo },
    policies,
  });
  const found = await project.plan().then(
    (plan) => plan.warnings,
    (error) => error.diagnostics,
  );
  return found.map(({ severity, detail }) => `${severity} ${detail}`).join("\n");
}

const reading = (read) => ({
  name: "p",
  check(context) {
    try {
      context.warn(JSON.stringify(read(context, ...context.changes)) ?? "undefined");
    } catch {}
  },
});

it.each([
  [(context) => context.change, 'The context of a policy has no member "change". Did you mean "changes"?'],
  [({ changes }) => changes.size, 'The list of changes has no member "size"'],
  [(_, a) => a.action, 'A change has no member "action"'],
  [(_, a) => a.actions.includes("destroy"), 'There is no action "destroy"'],
  [(_, a) => a.actions.indexOf("replace"), "A replacement has both delete and create"],
  [(_, a) => a.after.tgas, 'demo_bucket has no attribute "tgas". Did you mean "tags"?'],
  [(_, a) => valueAt(a.after, "tgas", "a"), 'no attribute "tgas"'],
  [(_, a) => a.after.versioning[0].enable, 'demo_bucket.versioning has no attribute "enable"'],
  [(_, a) => a.after.versioning.enabled, "demo_bucket.versioning is a list"],
  [(_, a) => valueAt(a.after, "versioning", "enabled"), "demo_bucket.versioning is a list"],
  [(_, a) => a.type === "demo_bucket" && a.after.encrypted, 'no attribute "encrypted"'],
  [(_, __, b) => b.provisioners[0].config.cmd, 'local-exec has no attribute "cmd"'],
  [({ providers }) => providers[0].config.zone, 'provider.demo has no attribute "zone"'],
  [({ modules }) => modules[0].src, 'A module has no member "src"'],
  [({ variables }) => variables.stgae, 'There is no variable "stgae"'],
])("fails on %s, although the policy catches the error", async (read, want) => {
  const text = await outcome([reading(read)]);
  expect(text).toMatch(/^error /);
  expect(text).toContain(want);
});

it.each([
  [(_, a, b) => [a.after.tags.other, b.after.input.other, a.after.versioning[1], a.reason], [null, null, null, null]],
  [(_, a, b) => [b.type, b.after.tags, a.after.encrypted], ["terraform_data", null, null]],
  [({ variables }, a) => [variables.other, valueAt(a.after, "encrypted"), "acl" in a.after], [null, null, false]],
  [(_, a) => [{ ...a }.name, isDeepStrictEqual(a.after.versioning, [{ enabled: true }])], ["a", true]],
  [({ providers }) => providers.map(({ name, config }) => [name, config]), [["demo", { region: "PROD-1" }]]],
  [(_, a) => [a.actions.includes("create"), isDeepStrictEqual(a.actions, ["create"])], [true, true]],
  [(_, a) => structuredClone(a).after.tags, { a: "b" }],
  [({ modules }) => modules, [{ address: "module.m", name: "m", source: "./m" }]],
  [
    (_, __, { provisioners: [{ type, when, config }] }) => [type, when, config.command],
    ["local-exec", "create", "echo prod-1 0"],
  ],
])("allows %s", async (read, want) => {
  expect(await outcome([reading(read)])).toBe(`warning ${JSON.stringify(want)}`);
});

it("keeps types and addresses that have the text of a secret", async () => {
  const secret = { "secret.tf": 'variable "s" {\ndefault = "data"\nsensitive = true\n}' };
  const policy = reading(({ variables }, _, b) => `${b.type} ${b.type}.${b.name} ${b.address} my_${variables.s}`);
  expect(await outcome([policy], secret)).toBe(
    'warning "terraform_data terraform_data.b module.m.terraform_data.b[0] my_(sensitive value)"',
  );
});

it("warns of a misspelled name before `in`", async () => {
  const text = await outcome([reading((_, a) => "tgas" in a.after)]);
  expect(text).toMatch(/^warning .*"tgas" is never in demo_bucket. Did you mean "tags"\?\nwarning false$/);
});

it.each([
  ["if (a.actions.create) deny('No.')", /^error .*actions is a list, and has no member "create"/],
  ["if (a.provider.name === 'demo') deny('No.')", /^error .*provider is a string/],
  ["if (changes.filter(Boolean).count > 0) deny('No.')", /^error .*has no member "count"/],
  ["if (a.name.split('-').lenght > 0) deny('No.')", /^error .*Did you mean "length"/],
  ["process.once('exit', () => deny('No.'))", /^error .*runs after the plan has been checked/],
  ["for (const rule of [{ run: (c) => `Bad ${c.name}` }]) rule.run(a)", /^warning .*looks like a finding/],
  ["({ demo_bucket: (c) => [{ message: `Bad ${c.name}` }] })[a.type]?.(a)", /^warning .*looks like a finding/],
  ["await Promise.any([1, (async () => { if (a.name) throw new Error('No.'); })()])", /^warning .*swallows it/],
  ["if ([['delete'], ['delete', 'create']].includes(a.actions)) deny('No.')", /^error .*a list equals only itself/],
  ["if (Object.keys(a.after).includes('tgas')) deny('No.')", /^warning .*"tgas" is never in demo_bucket/],
  ["if (Object.hasOwn(a.after, 'tgas')) deny('No.')", /^error .*Did you mean "tags"/],
  ["if (Object.keys(a.after).includes('acl')) deny('No.')", /^$/],
  ["for (const [k] of Object.entries(a.after)) if (k === 'tgas') deny('No.')", /^warning .*looks for "tgas"/],
  ["if (new Set(Object.keys(a.after)).has('tgas')) deny('No.')", /^warning .*looks for "tgas"/],
  ["for (const k in a.after) if (k === 'acl' || k === 'zones') deny('No.')", /^$/],
  ["if (a.type.startsWith('demo_buk')) deny('No.')", /^warning .*a part of "demo_bucket"/],
  ["if (a.type.endsWith('_buckets')) deny('No.')", /^warning .*a part of "demo_bucket"/],
  ["if (a.type.includes('mo_dsik')) deny('No.')", /^warning .*a part of "demo_disk"/],
  ["if (['demo_disk', 'google_', 'terra_'].some((start) => a.type.startsWith(start))) deny('No.')", /^$/],
  ["for (const c of changes) if (c.actions.join() === 'Create') deny('No.')", /^warning .*no action "Create"/],
  ["if (changes.some((x) => /destroy|delete/.test(x.actions.join()))) deny('No.')", /^warning .*no action "destroy"/],
  ["for (const { actions } of changes) if (actions.join('').includes('replace')) deny('No.')", /^warning .*"replace"/],
  ["for (const c of changes) if (['delete,create', 'no-op'].includes(c.actions.join())) deny('No.')", /^$/],
  ["for (const c of changes) if (/^(DEL|update)/i.test(c.actions.join(' and '))) deny('No.')", /^$/],
  [
    "for (const x of changes[1].after.output) deny('No.')",
    /not iterable.*"output" of module.m.terraform_data.b.*isUnknown/,
  ],
  ["const notes = ['b c', 'a b']; notes.sort(); console.debug(notes.length)", /^$/],
])("loses no finding in %s", async (code, want) => {
  write({ "a.ts": `export default { name: "p", async check({ changes, deny }) { const [a] = changes; ${code}; } };` });
  expect(await outcome([path.resolve("policies")])).toMatch(want);
});

it.each([
  ["guard(); export default { name: 'p', check() {} };", "error a\nerror b"],
  ["export const [first] = guard();", "error a"],
])("runs what a package defines for a call: %s", async (code, want) => {
  write({
    "node_modules/guard/index.js": `const denying = (name) => definePolicy({ name, check: ({ deny }) => deny(name) });
      export const unchosen = denying("c"), guard = () => ["a", "b"].map(denying);`,
    "a.ts": `import { guard } from "guard"; ${code}`,
  });
  expect(await outcome([path.resolve("policies")])).toBe(want);
});

it.each([
  ['"secret"', /but the paths of this plan are relative to its root module/],
  ['path.resolve("secret")', /but the paths of this plan are relative to its root module/],
  ['path.resolve(directory, "secret")', /Found it/],
])("does not miss the file %s of a root elsewhere", async (file, want) => {
  mkdirSync("root");
  writeFileSync("root/secret", "");
  writeFileSync("root/main.tf", 'resource "terraform_data" "a" {}');
  write({
    "a.ts": `import fs from "node:fs"; import path from "node:path";
      export default { name: "p", check({ directory, deny }) { if (fs.existsSync(${file})) deny("Found it."); } };`,
  });
  const project = await open({ directory: "root", policies: [path.resolve("policies")] });
  await expect(project.plan()).rejects.toThrow(want);
});

it.each([
  ['probe(a.after.versioning, "fantasy-land/equals")', ""],
  ['probe(a.after.versioning, "equals")', ""],
  ['probe(a.after, "map")', ""],
  ['probe(a, "clone")', ""],
  ['probe(a.after, "any")', 'no attribute "any"'],
  ['probe(a.after, "tgas")', 'no attribute "tgas"'],
  ["a.after.filter", 'no attribute "filter"'],
])("lets only a package probe for a method: %s", async (read, want) => {
  write({
    "node_modules/prober/index.js": "exports.probe = (value, name) => value[name];",
    "a.ts": `import { probe } from "prober";
      export default { name: "p", check({ changes: [a], deny }) { if (${read}) deny("No."); } };`,
  });
  expect(await outcome([path.resolve("policies")])).toEqual(want && expect.stringContaining(want));
});

it.each([
  ['await import("./_rule.js").catch(() => {});', ""],
  ["", 'await Promise.allSettled([import("./_rule.js")]).then(String);'],
])("fails if a caught import of its own file does: %s%s", async (atLoad, inCheck) => {
  write({
    "_rule.ts": 'import "absent";',
    "a.ts": `${atLoad} export default { name: "p", async check() { ${inCheck} } };`,
  });
  expect(await outcome([path.resolve("policies")])).toMatch(/^error .*"absent"/);
});

it("runs a policy's imports before it, and waits for their top-level await", async () => {
  write({
    "_limit.ts": 'import "node:os"; export const limit = await Promise.resolve("Too many.");',
    "a.ts": `import { limit } from "./_limit.js"; const message = limit;
      export default { name: "p", check({ deny }) { deny(message); } };`,
  });
  expect(await outcome([path.resolve("policies")])).toBe("error Too many.");
});

it.each([
  [() => ["too big"], "returned a list"],
  [({ changes }) => changes.filter(() => true), "returned a list"],
  [({ changes }) => changes.map(async () => false), "returned a list"],
  [async () => ({ allow: false }), "returned an object"],
  [() => new Error("no"), "returned an object"],
  [() => 0, "returned a number"],
  [
    ({ deny }) =>
      () =>
        deny("No."),
    "returned a function",
  ],
  [
    async function* ({ deny }) {
      yield deny("No.");
    },
    "is a generator",
  ],
])("refuses the result of %s", async (check, want) => {
  expect(await outcome([{ name: "p", check }])).toMatch(new RegExp(`^error .*${want}`));
});

const head = 'import { definePolicy } from "landform/policy";\n';
const fine = 'export const fine = definePolicy({ name: "fine", check() {} });\n';
const members = '{ name: "p", check: ({ deny }) => deny("It ran.") }';
const denying = `definePolicy(${members})`;

it.each([
  [{ "a.ts": `${fine}${denying};` }, "It ran."],
  [{ "a.ts": denying }, "It ran."],
  [{ "a.ts": `${fine}export const all = { storage: new Map([["p", [[${members}]]]]) };` }, "It ran."],
  [{ "a.ts": `${fine}import "./_b.ts";`, "_b.ts": `export const p = ${denying};` }, "It ran."],
  [{ "a.ts": fine, "x/y/b.mts": `export default ${denying};` }, "It ran."],
  [{ "a.ts": `export const make = () => ${denying};\nmake();` }, "It ran."],
  [{ "a.ts": `${fine}export const make = () => ${denying};` }, "nothing uses it"],
  [{ "a.ts": `${fine}export function check2({ deny }) { deny("No."); }` }, "nothing uses it"],
  [{ "a.ts": `${fine}export function check({ deny }) { deny("No."); }` }, "nothing uses it"],
  [{ "a.ts": `${fine}class Rule { check() {} }\nexport class Mine extends Rule {}` }, "nothing uses it"],
  [{ "a.ts": 'export function check({ deny }) { deny("It ran."); }\nexport default { name: "p", check };' }, "It ran."],
  [{ "a.ts": 'export default { name: "p", check(_, report) { report?.("No."); } };' }, "gets only one argument"],
  [
    { "a.ts": 'export default { name: "p", check: ({ workspace }) => workspace.name !== "a" };' },
    "workspace is a string",
  ],
  [{ "a.ts": `${fine}const p = ${members};` }, "nothing uses it"],
  [{ "a.ts": `${fine}const p = ${members}, all = [p];` }, "nothing uses it"],
  [{ "a.ts": `${fine}new (class { constructor(all) { this.all = all; } })([${members}]);` }, "only stored"],
  [{ "a.ts": `${fine}function check2({ deny }) { deny("No."); }` }, "nothing uses it"],
  [{ "a.ts": `${fine}export const p = { name: "p", chek() {} };` }, '"p" is not a policy'],
  [{ "a.ts": `${fine}export const p = Promise.resolve(${members});` }, "is a promise"],
  [{ "a.ts": `${fine}export const all = [fine, undefined];` }, '"all.1" is not a policy'],
  [{ "a.ts": 'export default { name: "p", check() {}, validate() {} };' }, 'has the member "validate"'],
  [{ "a.ts": `export default { name: "q", check() {}, rules: [${members}] };` }, 'has the member "rules"'],
  [{ "a.ts": `export default { name: "q", check() { ${denying}; } };` }, "which never runs"],
  [{ "a.ts": `definePolicy({ name: "q", check() {} }, ${members});` }, "takes one policy"],
  [{ "a.ts": 'export default { name: "p", check() { console.assert(false, "Too big."); } };' }, "Too big."],
  [
    {
      "a.ts": `import net from "node:net"; export default { name: "p", check({ deny }) {
        const server = net.createServer((peer) => { server.close(); setTimeout(() => peer.end("It ran."), 30).unref(); });
        server.listen(0, "127.0.0.1", () => net.connect(server.address().port, "127.0.0.1").on("data", (text) => deny(String(text))));
      } };`,
    },
    "It ran.",
  ],
  [{ "a.ts": fine, "b.tsx": "" }, "cannot be run"],
  [{ "a.ts": fine, "b.ts.txt": denying }, "cannot be run"],
])("runs or refuses %j", async (contents, want) => {
  write(contents);
  const text = await outcome([path.resolve("policies")]);
  expect(text).toMatch(/^error /);
  expect(text).toContain(want);
});

it.each([
  { "a.ts": `${fine}export const limit = 3, isBig = (n) => n > limit;`, "README.md": denying, "data.yaml": "" },
  { "a.ts": 'export default { name: "p", description: "", limit: 9, check() { return this.limit > 1; } };' },
  {
    "a.ts": `const rules = { other: ${members} }; export default { name: "q", check: (c) => rules[c.mode]?.check(c) };`,
  },
  {
    "a.ts": `import limits from "./limits.json"; import unused from "./limits.json"; import type Shape from "./limits.json";
      export default { name: "p", check: () => limits.size !== undefined };`,
    "limits.json": '{ "size": null }',
  },
  { "a.ts": 'export { fine } from "pack";', "node_modules/pack/index.js": `${fine}export const p = ${denying};` },
])("passes %j", async (contents) => {
  write(contents);
  expect(await outcome([path.resolve("policies")])).toBe("");
});

it.each([
  ['level: "advisory", check() {}', /^warning .*"level", which has no effect/],
  [
    "check({ changes: [a], warn }) { const copy = structuredClone(a); copy.after.tags.c = 1; warn(JSON.stringify(copy.after.tags)); }",
    /^warning {"a":"b","c":1}$/,
  ],
])("runs a policy with %s", async (text, want) => {
  write({ "a.ts": `export default definePolicy({ name: "p", ${text} });` });
  expect(await outcome([path.resolve("policies")])).toMatch(want);
});

it.each([
  ['valueAt(a.after, "tags.a")', 'valueAt(value, "tags", "a")'],
  ['valueAt(a.after, ["tags", "a"])', "each step as an argument"],
  ['a.type === "demo_buket"', 'Did you mean "demo_bucket"?'],
  ["['demo_buckets'].includes(a.type)", 'Did you mean "demo_bucket"?'],
  ['a.actions === "create"', "as a whole"],
  ['"create" in a.actions', "as a whole"],
  ['a.actions[0] === "created"', 'no action "created"'],
  ['a.actions[0] === "Create"', 'no action "Create"'],
  ['a.actions.some((each) => each === "destroy")', 'no action "destroy"'],
  ['a.actions.some((each) => ["delete", "replace"].includes(each))', 'no action "replace"'],
  ['["create", "update"].includes(a.actions)', "as a whole"],
  ['a.type === "aws:s3/bucket:Bucket"', "that a resource block has"],
  ['a.type === "aws:s3/bucket:Bucket"', "a.ts: A policy compares"],
  [
    '[{ type: { aws_s3_bucket: "aws:s3/bucket:Bucket" }[a.type] }].some((r) => r.type === "aws:s3/bucket:Bucket")',
    undefined,
  ],
  ['a.mode === "resource"', 'no mode "resource"'],
  ['mode === "apply"', 'no mode "apply"'],
  ["a.after.tags === undefined", "Write after.tags == null"],
  ["a.before === undefined", "Write before == null"],
  ["a.after.tags === null || a.after.tags === undefined", undefined],
  ["a.after.tags.a === undefined", undefined],
  ['a.provider === "demo"', 'such as "example.com/a/demo"'],
  ['variables.stage.value === "prod"', "is the value itself"],
  ['a.actions.length > 1 && (mode === "destroy" || a.type === "demo_disk" || a.type === "other_bucket")', undefined],
  [
    '((kind) => kind === "replace")(a.actions.length > 1 ? "replace" : "other") /* a.type === "demo_buket" */',
    undefined,
  ],
  ['a.actions.length > 1 && ["created", "owner"].some((tag) => a.after.tags[tag] === "deleted")', undefined],
])("finds out whether %s can hold", async (test, want) => {
  const check = `check({ changes: [a], variables, mode, deny }) { if (${test}) deny("No."); }`;
  write({ "a.ts": `import { valueAt } from "landform/policy"; export default definePolicy({ name: "p", ${check} });` });
  const text = await outcome([path.resolve("policies")]);
  expect(text).toEqual(want === undefined ? "" : expect.stringContaining(want));
});

const each = (body) => `for (const c of changes) { ${body} }`;

it.each([
  ['changes.forEach((c) => { if (c.isImport) return "No."; })', "function of forEach"],
  ["changes.filter((c) => c.isImport).forEach((c) => { if (c.name) return false; })", "function of forEach"],
  ["const test = (c) => c.isImport && `No ${c.name}.`; changes.forEach(test)", "function of forEach"],
  ['changes.forEach((c) => { if (!c.isImport) return false; deny(c, "No."); })', undefined],
  ['changes.forEach((c) => c.isImport && deny(c, "No."))', undefined],
  [each('if (c.type === "DemoBucket") deny(c, "No.");'), "that a resource block has"],
  [each('if (c.provider.name === "demo") deny(c, "No.");'), "provider is a string"],
  [each('if (c.provider.length > 99 || c.after.tags?.name?.first) deny(c, "No.");'), undefined],
  ['for (const [address, c] of Object.entries(changes)) if (address.startsWith("demo")) deny(c, "No.");', "is a list"],
  ['for (const [index, c] of Object.entries(changes)) if (index === "9") deny(c, "No.");', undefined],
  [each('if (!("tags" in c.after)) deny(c, "No.");'), "Write after.tags == null"],
  [
    "const assert = () => {}; try { assert(false); } catch (error) { console.error(error); }",
    "catches a failed assertion",
  ],
  ['Promise.all(changes.map(async (c) => { if (JSON.parse("1") > c.name) return "No."; }))', "ignores the message"],
  ['Promise.allSettled(changes.map(async (c) => { if (c.isImport) throw new Error("No."); }))', "ignores the failures"],
  ["changes.every((c) => !c.isImport)", "the result of every"],
  [`function test(c) { if (c.isImport) return "No."; } ${each("test(c);")}`, "the result of test"],
  [`function test(c) { if (c.isImport) throw new Error("No."); return true; } ${each("test(c);")}`, undefined],
  [each('if (c.isImport) new Error("No.");'), "does not throw it"],
  [each('const problem = new Error("No.");'), "does not throw it"],
  [each("if (c.isImport) deny;"), "without calling it"],
  [`const found: string[] = []; ${each("found.push(c.name);")}`, "never reads it"],
  [`const found = []; ${each("found.push(c.name);")} if (found.length > 9) deny("No.")`, undefined],
  [`const skipped = []; ${each("skipped.push(c.name);")}`, undefined],
  ['const timer = setTimeout(() => deny("No."), 9e6); timer.unref()', "Remove unref"],
  ['const timer = setTimeout(() => deny("Too slow."), 9e6); timer.unref(); clearTimeout(timer)', undefined],
  ['setTimeout(() => console.warn("slow"), 9e6).unref()', undefined],
  [each('if (c.module === "m") deny(c, "No.");'), 'such as "module.app"'],
  ['if (changes.some(({ module }) => module === null)) deny("No.")', "in the root module"],
  [each('if (c.address === "module.m.terraform_data.b") deny(c, "No.");'), '"module.m.terraform_data.b[0]"'],
  [each('if (c.address.startsWith("m.terraform_data")) deny(c, "No.");'), 'the plan has "module.m.terraform_data"'],
  [`const kept = new Set(["demo-bucket.a"]); ${each('if (kept.has(c.address)) deny(c, "No.");')}`, '"demo_bucket.a"'],
  [each('if (c.address === "demo_bucket.b" || c.module === "module.n" || c.name === "c") deny(c, "No.");'), undefined],
])("finds out whether %s can deny", async (body, want) => {
  write({ "a.ts": `export default definePolicy({ name: "p", check({ changes, deny }) { ${body} } });` });
  const text = await outcome([path.resolve("policies")]);
  expect(text).toEqual(want === undefined ? "" : expect.stringContaining(want));
});

it.each([
  ["const { encrypted } = disk; report(encrypted === undefined)", "never undefined"],
  ['report(typeof disk.encrypted === "undefined")', "never undefined"],
  ["report({ ...disk, a: 1 }.encrypted === undefined)", "never undefined"],
  ['report(!Object.hasOwn(disk, "encrypted"))', "never undefined"],
  ["const { encrypted = false } = disk; report(encrypted === false)", "never undefined"],
  ['assert(valueAt(disk, "encrypted") !== undefined)', "never undefined"],
  ["report(bucket.tags.other === null)", "a map lacks"],
  ["let total = 0; for (const { type } of changes) total += table[type]; report(total > 50)", "NaN"],
  ["report(changes.length > Number(table.most))", "NaN"],
  ["report(Number(bucket.tags.days) > 30)", undefined],
  ["report(changes.filter(({ name }) => name) > 1)", "Compare its length"],
  ["report(new Set(changes).length > 1)", "Write size"],
  ["report([c].size > 0)", "Write length"],
  ["report(![disk].every(({ flag }) => flag))", 'the string "false"'],
  ["report(!disk.backup)", "Test its length"],
  ["report(disk.backup == null)", "Test its length"],
  ['report(bucket.versioning[0].enabled === "true")', "never equals a string"],
  ["report(new Set([22]).has(Number(disk.zones.length + 21).toFixed()))", "never equals a string"],
  ['report(disk.zones === "a")', "A list equals only itself"],
  ['report("a" in disk.zones)', "A list equals only itself"],
  ['const sought = ["create"]; report(sought.includes(c.actions))', "A list equals only itself"],
  ["const ok = async () => false; report(!ok())", "promise as a condition"],
  ["report(![1].every(async () => false))", "promise as a condition"],
  ["try { disk.zones[0].some(); } catch {}", "some is not a function"],
  ["try { disk.encrypted.a; } catch (error) { console.debug(); }", "goes on"],
  ['try { if (disk.zones.length > 0) throw new Error("No."); } catch { console.debug(); }', "goes on"],
  ['try { await null; if (disk.zones.length > 0) throw new Error("No."); } catch { console.debug(); }', "goes on"],
  ['assert("encrypted" in disk)', "never undefined"],
  ['assert("encrypted" in disk); report(disk.encrypted === false)', undefined],
  ["try { if (!(await false)) throw new Error(`Not sent: ${c.address}`); } catch { console.debug(); }", undefined],
  [
    'let n = 1; const get = () => { if (n) throw new Error("No."); }; try { n = get(); } catch { console.debug(); }',
    undefined,
  ],
  ["assert(disk.backup)", "Test its length"],
  ["await Promise.allSettled([(async () => assert.equal(1, 2))()])", "goes on"],
  ["const parse = (v) => JSON.parse(v); parse('{\"success\": false}')", "validation that has failed"],
  ['report({ ...c }.action === "create")', 'no member "action"'],
  ['report(valueAt(c, "tags"))', 'no member "tags"'],
  ["for (const key in changes) report(key.type)", "of an index"],
  ['const is = (type) => c.type === type; report(is("demo_storage_bucket"))', /^warning .*Did you mean "demo_bucket"/],
  ["report({ demo_queue: true }[c.type])", /^warning .*"demo_queue"/],
  ["if (disk.encrypted === undefined) warn('No.')", /^warning .*would have warned/],
  ["report(disk.encrypted !== undefined && disk.encrypted !== null)", undefined],
  ['report("encrypted" in disk && disk.encrypted === true)', undefined],
  ["report(disk.tags === null || c.before?.tags === null)", undefined],
  ["const limits = { a: null }, limit = limits.a; report(limit === undefined)", undefined],
  ["report(disk.backup && disk.backup.length > 0); report((disk.backup || []).length > 0)", undefined],
  ['report(seen.has("a")); seen.add("a"); if (disk.encrypted === undefined || !disk.backup) return', undefined],
  ["let p; for (const _ of [1, 2]) { if (!p) p = Promise.resolve(false); report(await p); }", undefined],
  ["let p; for (const _ of [1, 2]) if (!p) report(await (p = Promise.resolve(false)))", undefined],
  ["try { report(disk.encrypted.a); } catch {}", undefined],
  ['try { await null; throw new TypeError("fetch failed", { cause: 1 }); } catch { console.debug(); }', undefined],
  [
    "const [a] = await Promise.allSettled([(async () => assert.equal(1, 2))()]); report(a.status !== 'rejected')",
    undefined,
  ],
  ["const copy = { ...c }; report(copy.note)", 'no member "note"'],
  ["report(structuredClone(c).after.versioning[0].locked)", 'no attribute "locked"'],
  ['const copy = { ...c }; if (c.isImport) copy.note = "a"; report(copy.note)', undefined],
  ['const copy = c.isImport ? { ...c, note: "a" } : { ...c }; report(copy.note)', undefined],
  ["switch (disk.encrypted) { case undefined: report(true); }", "never undefined"],
  ["switch (disk.encrypted) { case undefined: case null: break; default: report(true); }", undefined],
  ["const row = { on: disk.encrypted }; report(row.on === undefined)", "never undefined"],
  ['report(new Map([["on", disk.encrypted]]).get("on") === undefined)', "never undefined"],
  ["report(Object.is(disk.encrypted, undefined))", "never undefined"],
  ["report(table.limits[0] === undefined)", undefined],
  ['report(valueAt(disk, "foo"))', /^warning .*demo_disk has no attribute "foo"/],
  ['report(valueAt(bucket, "tags", "foo") ?? Object.hasOwn(disk, "foo"))', undefined],
  ['const _ = { get: Reflect.get }; report(_.get({ ...c }, "foo.bar"))', 'no member "foo"'],
  ['const _ = { get: Reflect.get }; report(_.get({ ...c }, "isImport") ?? _.get(table, "foo"))', undefined],
  ['if (!disk.backup) throw new Error("Other schema."); report(disk.backup.length > 1)', undefined],
  ['if (!disk.backup) throw new Error("No."); for (const { days } of disk.backup) report(days < 1)', "Test its length"],
])("observes %s", async (body, want) => {
  write({
    "a.ts": `import assert from "node:assert"; import { valueAt } from "landform/policy"; const seen = new Set(), table = JSON.parse('{"limits": [null]}');
    export default definePolicy({ name: "p", async check({ changes, deny, warn }) {
      const [c] = changes, [bucket, disk] = changes.map(({ after }) => after), report = (isBad) => isBad && deny("No.");
      ${body} } });`,
  });
  const disk = { "disk.tf": 'resource "demo_disk" "d" {\nzones = ["a"]\nflag = "false"\n}' };
  const text = await outcome([path.resolve("policies")], disk);
  expect(text).toMatch(typeof want === "string" ? /^error / : (want ?? /^$/));
  if (typeof want === "string") expect(text).toContain(want);
});

it.each([
  ["", 'fs.appendFileSync("log", "x"); TEST', ""],
  ["", 'fs.appendFileSync("log", "x"); if (!disk.backup) deny("No.")', "Test its length"],
  ['fs.writeFileSync("log", "");', 'await fs.promises.appendFile("log", "x"); TEST', "a.ts:5 does not fit"],
  ["", 'TEST execSync("echo x >> log")', "a.ts:5 does not fit"],
  ["", "try { await fetch(url); } catch { deny('Unreachable.'); } TEST", "a.ts:5 does not fit"],
  ["", "TEST await send(url)", "a.ts:5 does not fit"],
  ['import post from "pack/post.mjs";', "TEST await post(url)", "a.ts:5 does not fit"],
  ["const options = { fetch };", "TEST await Reflect.apply(options.fetch, null, [url])", "a.ts:5 does not fit"],
  [
    "",
    "TEST await new Promise((done) => http.get(url, (answer) => answer.resume().on('end', done)))",
    "a.ts:5 does not fit",
  ],
])("has the effect of %s %s once, although a test nearly holds", async (start, body, want) => {
  const server = createServer((_, response) => {
    appendFileSync("log", "x");
    response.setHeader("connection", "close").end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  write({
    "a.ts": `import { execSync } from "node:child_process"; import fs from "node:fs"; import http from "node:http"; import send from "pack";
    const url = "http://127.0.0.1:${Object(server.address()).port}"; ${start}
    export default { name: "p", async check({ changes: [, { after: disk }], deny }) {
      ${body.replace("TEST", 'if (typeof disk.encrypted !== "undefined" && disk.encrypted) deny("No.");')} } };`,
  });
  mkdirSync("policies/node_modules/pack", { recursive: true });
  writeFileSync("policies/node_modules/pack/index.js", "module.exports = (url) => fetch(url).then(() => {});");
  writeFileSync("policies/node_modules/pack/post.mjs", "export default (url) => fetch(url).then(() => {});");
  const text = await outcome([path.resolve("policies")], { "disk.tf": 'resource "demo_disk" "d" {}' });
  expect(text).toEqual(want && expect.stringContaining(want));
  expect(readFileSync("log", "utf8").trim()).toBe("x");
});

it.each([
  ["userData", /^$/],
  ["userDta", /^error .*no attribute "user_dta"/],
])("lets a copy in camel case lack %s only if another type has it", async (name, want) => {
  const text = attr.string({ optional: true });
  const resources = [
    resource("demo_a", { a: text, b: text, c: text, key_id: text }),
    resource("demo_b", { user_data: text }),
  ];
  write({
    "a.ts": `const camel = (name) => name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
    export default { name: "p", check({ changes: [{ after }], deny }) {
      const props = Object.fromEntries(Object.entries(after).map(([name, value]) => [camel(name), value]));
      if (props.${name} === "a") deny("No."); } };`,
  });
  const project = await open({
    files: { "main.tf": `${files["main.tf"].split("variable")[0]}resource "demo_a" "a" {}` },
    providers: { "example.com/a/demo": defineProvider({ name: "demo", version: "1.0.0", resources }) },
    policies: [path.resolve("policies")],
  });
  expect(
    await project.plan().then(
      () => "",
      ({ diagnostics }) => `error ${diagnostics[0].detail}`,
    ),
  ).toMatch(want);
});

it("lists a provider that has no block", async () => {
  const policy = reading(({ providers }) => providers.map(({ name, config }) => [name, config]));
  const main = files["main.tf"].replace(/provider "demo".*/, "");
  expect(await outcome([policy], { "main.tf": main })).toBe('warning [["demo",{"region":null}]]');
});

it("refuses an object that returns its findings to forEach", async () => {
  const policy = {
    name: "p",
    check({ changes }) {
      // biome-ignore lint/suspicious/useIterableCallbackReturn: the mistake under test
      changes.forEach(({ name }) => `${name} is not allowed.`);
    },
  };
  expect(await outcome([policy])).toContain("function of forEach");
});

const firstZone = (disk) => disk.zones[0];
const log = [];
const isSafe = async (disk) => disk.encrypted;

it.each([
  [
    (disk) => {
      try {
        return firstZone(disk) === "a";
      } catch {
        console.debug();
      }
    },
    /^error .*goes on/,
  ],
  [(disk) => !disk.backup, /^error .*Test its length/],
  [(disk) => log.push(1) && disk.backup.length > 0, /^$/],
  [(disk) => appendFileSync("log", "x") ?? !disk.backup, /^warning .*"backup" loses/],
  [(disk) => appendFileSync("log", "x") ?? (!disk.backup || disk.backup.length > 0), /^$/],
  [(disk) => appendFileSync("log", "x") ?? !isSafe(disk), /^warning .*"isSafe" loses/],
  [
    () => {
      globalThis.policyLog ??= log;
      globalThis.policyLog.push(1);
    },
    /^$/,
  ],
  [(disk) => appendFileSync("log", "x") ?? typeof disk.encrypted === "undefined", /^warning .*Pass the path/],
])("examines an object that denies if %s", async (isBad, want) => {
  log.length = 0;
  onTestFinished(() => void Reflect.deleteProperty(globalThis, "policyLog"));
  const check = ({ changes }) => !isBad(changes[1].after);
  expect(await outcome([{ name: "p", check }], { "disk.tf": 'resource "demo_disk" "d" {}' })).toMatch(want);
  expect(log.length).toBeLessThan(2);
});

it("warns of a comparison in an object whose text has no spaces", async () => {
  const check = runInThisContext("(f)=>({changes})=>f()&&changes[0].after.tags!==undefined")(Date.now.bind(Date));
  expect(await outcome([{ name: "p", check }])).toMatch(/^warning .*"!==undefined" loses/);
});

it("refuses an object that drops the result of a validation", async () => {
  const schema = { safeParse: Boolean };
  const check = ({ changes }) => {
    schema.safeParse(changes);
  };
  expect(await outcome([{ name: "p", check }])).toContain("ignores the result of a validation");
});

it.each([
  ['socket.once("data", () => deny("No."))', /^warning .*has not been called/],
  ['await new Promise((done) => socket.once("data", () => done(deny("No."))).write("?"))', /^error No.$/],
  ['socket.on("error", () => deny("No.")); [].forEach(() => deny("No."))', /^$/],
])("notices whether %s waits for an open connection", async (body, want) => {
  const sockets = [];
  const server = createEchoServer((socket) => sockets.push(socket.pipe(socket)));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    for (const socket of sockets) socket.end();
    server.close();
  });
  write({
    "a.ts": `import net from "node:net"; const socket = net.connect(${Object(server.address()).port}, "127.0.0.1").resume();
    export default { name: "p", async check({ deny }) { ${body} } };`,
  });
  expect(await outcome([path.resolve("policies")])).toMatch(want);
});

it("refuses an object whose assertion would only print", async () => {
  const check = ({ changes }) => console.assert(changes.length > 0);
  expect(await outcome([{ name: "p", check }])).toContain("only prints");
});

it("refuses an async test in every", async () => {
  const check = ({ changes }) => changes.every(async () => false);
  expect(await outcome([{ name: "p", check }])).toContain("takes each promise for true");
});

it("refuses the address of a provider in the other registry", async () => {
  const check = ({ changes }) => !changes.some(({ provider }) => provider === "registry.terraform.io/hashicorp/random");
  const project = await open({
    files: { "main.tf": 'resource "random_pet" "a" {}' },
    policies: [{ name: "p", check }],
  });
  await expect(project.plan()).rejects.toThrow('provider.endsWith("/hashicorp/random")');
});

it.each([
  [
    'for (const c of changes) for (const p of c.provisioners) if (p.type === "local_exec")',
    'Did you mean "local-exec"',
  ],
  ['if (changes.some((c) => c.provisioners.some(({ when }) => when === "creation")))', "are create, destroy"],
  [
    'for (const c of changes) for (const p of c.provisioners) if (["failure"].includes(p.onFailure))',
    "are fail, continue",
  ],
  [
    'for (const c of changes) for (const p of c.provisioners) if (p.type === "chef" || p.type.startsWith("remote") || p.when === "destroy")',
    undefined,
  ],
  ['for (const c of changes) if (c.reason === "replace_by_requets")', "replace_by_request,"],
  [
    'for (const c of changes) if (c.reason?.startsWith("replace_") || c.mode === "data" || c.after.input?.mode === "x")',
    undefined,
  ],
  ['const any = (changes) => changes.some((c) => c.reason === "own"); if (!any([{ reason: "own" }]))', undefined],
  ['for (const c of changes) if (c.mode === "manged")', "are managed, data"],
  ['if (mode === "refresh")', "refresh-only"],
  ['const is = (_, mode) => mode === "strict"; if (is(1, "lax") || mode === "destroy")', undefined],
  ['if (providers.some((p) => p.name === "a/demo"))', "source address"],
  ["for (const c of changes) if (JSON.stringify(c.actions) === '[\"destroy\"]')", 'no action "destroy"'],
  ["for (const c of changes) if (JSON.stringify(c.actions) === '[\"no-op\"]')", undefined],
  ['for (const c of changes) if (c.actions == ["create"])', "equals only itself"],
  ['for (const c of changes) switch (c.actions) { case ["create"]: deny("No."); } if (!mode)', "equals only itself"],
  ["for (const c of changes) if (c.after.tags === {})", "equals only itself"],
  ["for (const c of changes) if (c.after.versioning?.includes({ enabled: true }))", "equals only itself"],
  ["const none = {}; for (const c of changes) if ((c.after.tags ?? none) === none && c.isImport)", undefined],
  ['for (const c of changes) if (c.provisioners.includes("local-exec"))', "holds objects"],
  ['if (modules.includes("./m"))', "holds objects"],
  ["if (changes[0].after.tags.length === 1)", "no length or size"],
  ["if (0 < changes[0].after.tags.size)", "no length or size"],
  ["const { tags } = changes[0].after; if (!(tags.length === 1 || Object.keys(tags).length === 1))", undefined],
])("finds out whether the test can hold in %s", async (test, want) => {
  write({
    "a.ts": `export default { name: "p", check({ changes, mode, modules, providers, deny }) { ${test} deny("No."); } };`,
  });
  const text = await outcome([path.resolve("policies")]);
  expect(text).toEqual(want === undefined ? "" : expect.stringContaining(want));
});

function write(contents) {
  for (const [name, text] of Object.entries(contents)) {
    const file = path.join("policies", name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, name.endsWith(".json") ? text : head + text);
  }
}

it.each([
  ['if (d.after.rules.Statement?.length) deny("No.")', "Parse it first"],
  ['if (providers[0].config.region?.constant_value === "a") deny("No.")', "region is a string"],
  ['if (a.after.tags.length < 3) deny("No.")', "A map has no length"],
  ['for (const b in d.after.backup) if (b.keep_days < 7) deny("No.")', "of an index of a list"],
  ['if (!d.after.flag) deny("No.")', 'the string "false"'],
  ['const [{ after: { flag, rules } }] = [d]; if (!flag && rules) deny("No.")', 'the string "false"'],
  ['if (!changes.filter((c) => c.isImport)) deny("No.")', "An empty list is true"],
  ['const parse = () => ({ success: false }); if (!parse()) deny("No.")', "failed validation"],
  ['function* all() { deny("No."); } all()', "drops a generator"],
  ['_(changes).map((c) => deny(c, "No."))', "lazy chain"],
  ['_.filter(changes, { actions: "create" }).forEach((c) => deny(c, "No."))', "actions is a list"],
  ['_.some(changes, ["actions", "create"]) && deny("No.")', "actions is a list"],
  ['_.some(changes, { actions: ["delete"] }) && deny("No.")', undefined],
  ['_.some([{ actions: "read" }], { actions: "create" }) && deny("No.")', undefined],
  ['_(changes).forEach((c) => c.isImport && deny(c, "No."))', undefined],
  ['if (d.after.flag && d.after.flag !== "false") deny("No.")', undefined],
  ['if (d.after.rules.length < 2 || JSON.parse(d.after.rules).Statement.Sid?.a) deny("No.")', undefined],
  ['const found = changes.filter((c) => c.isImport); if (found && found.length > 0) deny("No.")', undefined],
])("examines the use of a value in %s", async (body, want) => {
  const lodash = JSON.stringify(createRequire(import.meta.url).resolve("lodash"));
  const check = `check({ changes, providers, deny }) {
    const [a, d] = ["a", "d"].map((name) => changes.find((c) => c.name === name)); ${body}; }`;
  write({
    "a.ts": `${body.startsWith("_") ? `import _ from ${lodash};` : ""} export default { name: "p", ${check} };`,
  });
  const disk =
    'resource "demo_disk" "d" {\nflag = false\nrules = jsonencode({ Statement = {} })\nbackup { days = 1 }\n}';
  const text = await outcome([path.resolve("policies")], { "disk.tf": disk });
  expect(text).toEqual(want === undefined ? "" : expect.stringContaining(want));
});

it.each([
  ['"http://"', /Use https/],
  ['"https://"', /^https:\/\/example$/],
])("evaluates the functions of an output that a policy waits for, with %s", async (scheme, want) => {
  const program = `import { compute, output, resource } from "landform/config";
    output("url", compute(resource("terraform_data", "a", { input: "example" }).output, (host) => ${scheme} + host));`;
  const check = ({ outputs: [url], deny }) => {
    if (typeof url.after === "string" && url.after.startsWith("http:")) deny(url, "Use https.");
  };
  const project = await open({ files: { "main.tf.ts": program }, policies: [{ name: "p", check }] });
  const result = await project.apply().then(({ outputs }) => outputs.url, String);
  expect(result).toMatch(want);
});

it.each([
  ["type = object({ open = optional(bool, true) })", "warning true"],
  ["ephemeral = true", "is ephemeral"],
])("gives a policy the value of a variable with %s, or fails", async (setting, want) => {
  const policies = [reading(({ variables }) => variables.v?.open)];
  const text = await outcome(policies, { "v.tf": `variable "v" { ${setting} }`, "terraform.tfvars": "v = {}" });
  expect(text).toContain(want);
});

it("warns if the apply never gives a policy the settings of a provider", async () => {
  const main = `terraform {\nrequired_providers {\ndemo = { source = "example.com/a/demo" }\n}\n}
    resource "terraform_data" "a" {}
    provider "demo" { region = terraform_data.a.id }`;
  const check = ({ providers, deny }) => {
    if (providers.some(({ config }) => config.region === "us")) deny("Not there.");
  };
  const options = { files: { "main.tf": main }, providers: { "example.com/a/demo": demo } };
  const { warnings } = await (await open({ ...options, policies: [{ name: "p", check }] })).apply();
  expect(warnings).toMatchObject([{ summary: "Provider settings were not checked" }]);
});
