import { mkdirSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import { valueAt } from "@landform/policy";
import { attr, block, defineDataSource, defineProvider, defineResource, types } from "@landform/provider-sdk";
import { open } from "landform";
import { expect, it } from "vitest";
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
  dataSources: [
    defineDataSource({ type: "demo_zone", schema: { state: attr.string({ computed: true }) }, read: () => ({}) }),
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
  [
    (_, a) => a.after.tgas,
    'demo_bucket has no attribute "tgas", nor has any other type of this plan\'s providers. Did you mean "tags"?',
  ],
  [(_, a) => valueAt(a.after, "tgas", "a"), 'no attribute "tgas"'],
  [(_, a) => a.after.versioning[0].enable, 'demo_bucket.versioning has no attribute "enable"'],
  [(_, a) => a.after.versioning.enabled, "demo_bucket.versioning is a list"],
  [(_, a) => valueAt(a.after, "versioning", "enabled"), "demo_bucket.versioning is a list"],
  [(_, a) => a.after.owner, 'no attribute "owner"'],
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
  [(_, a) => [a.type, a.after.encrypted, a.after.state, valueAt(a.after, "owner")], ["demo_bucket", null, null, null]],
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

it.each([
  ["each.value", "prod-1"],
  ["module.inner.plain", "k"],
  ["path.module", "n"],
  ["module.inner.hidden", "(sensitive value)"],
  ["path.cwd", "(known after apply)"],
  ["var.passing", "(known after apply)"],
  ["terraform_data.other.id", "(known after apply)"],
])("shows a provisioner's %s as %s", async (expression, want) => {
  const moreFiles = {
    "n.tf": `variable "passing" {\ndefault = "a"\nephemeral = true\n}
      module "n" {\nsource = "./n"\nfor_each = { k = local.region }\nwords = { (each.key) = each.value }\npassing = var.passing\n}`,
    "n/main.tf": `variable "words" {}\nvariable "passing" { ephemeral = true }\nresource "terraform_data" "other" {}
      module "inner" {\nsource = "./inner"\nword = keys(var.words)[0]\n}
      resource "terraform_data" "c" {\nfor_each = var.words\nprovisioner "local-exec" {\ncommand = ${expression}\nworking_dir = "."\n}\n}`,
    "n/inner/main.tf": `variable "word" {}\noutput "plain" { value = var.word }
      output "hidden" {\nvalue = "\${var.word}-7f3a91c2"\nsensitive = true\n}`,
  };
  const policy = reading(({ changes }) => {
    const { command, working_dir } = changes.find(({ name }) => name === "c").provisioners[0].config;
    return [command, working_dir];
  });
  expect(await outcome([policy], moreFiles)).toBe(`warning ${JSON.stringify([want, "."])}`);
});

it("keeps types and addresses that have the text of a secret", async () => {
  const secret = { "secret.tf": 'variable "s" {\ndefault = "data"\nsensitive = true\n}' };
  const policy = reading(({ variables }, _, b) => `${b.type} ${b.type}.${b.name} ${b.address} my_${variables.s}`);
  expect(await outcome([policy], secret)).toBe(
    'warning "terraform_data terraform_data.b module.m.terraform_data.b[0] my_(sensitive value)"',
  );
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

it("tells a policy the directory of a root elsewhere", async () => {
  mkdirSync("root");
  writeFileSync("root/main.tf", "");
  const project = await open({ directory: "root", policies: [reading(({ directory }) => directory)] });
  expect((await project.plan()).warnings).toMatchObject([{ detail: JSON.stringify(path.resolve("root")) }]);
});

const packages = Object.entries({ _: "lodash", "{ z }": "zod", "{ expect }": "chai" })
  .map(([names, name]) => `import ${names} from ${JSON.stringify(createRequire(import.meta.url).resolve(name))};`)
  .join("");

it.each([
  ['_.some(changes, { type: "demo_bucket", after: { tags: { a: "b" } } })', /^error No\.$/],
  ["_.isEmpty(_.cloneDeep(a.after)) || _.isEqual(a, {}) || _.get(a.after, 'owner')", /^$/],
  [
    "!z.object({ tags: z.record(z.string(), z.string()), owner: z.string().optional() }).safeParse(a.after).success",
    /^$/,
  ],
  ["!expect(a.after.versioning).to.deep.equal([{ enabled: true }])", /^$/],
  ["_.get(a.after, 'tgas.a')", /^error .*Did you mean "tags"/],
  ["_.some(changes, ({ after }) => after.owner)", /^error .*no attribute "owner"/],
  ['valueAt(a.after, "tags.a")', /^error .*valueAt\(value, "tags", "a"\)/],
  ['valueAt(a.after, ["tags", "a"])', /^error .*each step as an argument/],
  ["Object.assign(structuredClone(a).after.tags, { c: 1 }).c !== 1", /^$/],
])("gives packages and helpers the plan's values in %s", async (test, want) => {
  write({
    "a.ts": `${packages} import { valueAt } from "landform/policy";
      export default { name: "p", check({ changes, deny }) { const [a] = changes; if (${test}) deny("No."); } };`,
  });
  expect(await outcome([path.resolve("policies")])).toMatch(want);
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
    "returned an object",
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
  [{ "a.ts": 'export function check({ deny }) { deny("It ran."); }\nexport default { name: "p", check };' }, "It ran."],
  [{ "a.ts": `${fine}export const p = { name: "p", chek() {} };` }, '"p" is not a policy'],
  [{ "a.ts": `${fine}export const p = Promise.resolve(${members});` }, "is a promise"],
  [{ "a.ts": `${fine}export const all = [fine, undefined];` }, '"all.1" is not a policy'],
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

it("lists a provider that has no block", async () => {
  const policy = reading(({ providers }) => providers.map(({ name, config }) => [name, config]));
  const main = files["main.tf"].replace(/provider "demo".*/, "");
  expect(await outcome([policy], { "main.tf": main })).toBe('warning [["demo",{"region":null}]]');
});

function write(contents) {
  for (const [name, text] of Object.entries(contents)) {
    const file = path.join("policies", name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, name.endsWith(".json") ? text : head + text);
  }
}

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
