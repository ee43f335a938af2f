import path from "node:path";
import { describe, expect, it } from "vitest";
import { findUses } from "./find-uses.js";
import { linkedRoots } from "./linked-root.js";
import { repositoryOf, taking, usersIn } from "./testdata/repository.js";

const backend = (key) => `terraform {\nbackend "s3" {\nbucket = "b"\n${key ? `key = "${key}"` : ""}\n}\n}\n`;
const reading = (key, more = "", name = "up") =>
  `data "terraform_remote_state" "${name}" {\nbackend = "s3"\nconfig = { bucket = "b", key = ${key} }\n${more}\n}\n`;
const up = "data.terraform_remote_state.up";
const outputs = `resource "t" "vpc" {}\noutput "id" { value = t.vpc.id }\noutput "zone" { value = 1 }\n`;
const net = { "net/main.tf": backend("net") + outputs };
const users = async (files, subject = "net:output.id") => usersIn((await repositoryOf(files)).picture, subject);
const search = async (files, root, address) =>
  findUses((await repositoryOf(files)).picture, { roots: [root] }, address);

it("gives each line of a block once, in the order of roots, files and lines", async () => {
  const { directory, picture } = await repositoryOf({
    "b/main.tf": `${backend("b")}variable "s" {}\nvariable "k" {}\nlocals { s = { a = var.s } }\noutput "o" { value = var.s }
resource "t" "z" {\nsure = [local.s[var.k], var.s, local.s[var.k]]\nunsure = local.s[var.k]\n}\n${taking("a", "var.s")}`,
    "b/a.tf.json": JSON.stringify({ resource: { t: { y: { a: "${var.s}" }, x: { a: "${var.s}" } } } }),
    "a/z.tf": reading('"b"') + taking("first", `${up}.outputs.o`),
    "c/main.tf": reading('"b"') + taking("last", `${up}.outputs.o`),
  });
  const { uses, gaps } = await findUses(picture, { roots: ["b"] }, "var.s");
  const lines = uses.map(({ root, address, file, line, doubt }) =>
    [root, address, ...path.relative(directory, file).split(path.sep), line, doubt?.reason ?? "certain"].join(" "),
  );
  expect([lines, gaps.size]).toEqual([
    [
      "a t.first a z.tf 6 certain",
      "b t.x b a.tf.json 1 certain",
      "b t.y b a.tf.json 1 certain",
      "b output.o b main.tf 10 certain",
      "b t.z b main.tf 12 certain",
      "b t.z b main.tf 13 computed-key",
      "b t.a b main.tf 15 certain",
      "c t.last c main.tf 6 certain",
    ],
    0,
  ]);
});

it("looks in every call of a module", async () => {
  const calling = (name) =>
    `module "${name}" { source = "../m" }\n${taking("user", `module.${name}.id`)}resource "t" "vpc" {}\n`;
  const { directory, picture } = await repositoryOf({
    "m/main.tf": outputs,
    "a/main.tf": backend("a") + calling("x") + taking("own", "t.vpc"),
    "b/main.tf": backend("b") + calling("y"),
  });
  const inModule = (name, address) => findUses(picture, { module: path.join(directory, name) }, address);
  expect((await inModule("m", "t.vpc")).uses.map(({ root, address }) => `${root}:${address}`)).toEqual([
    "a:t.user",
    "b:t.user",
  ]);
  expect((await inModule("m", "t.something")).detail).toBe("The configuration does not declare module.x.t.something.");
  expect(await inModule("none", "t.vpc")).toMatchObject({
    severity: "error",
    detail: expect.stringMatching(/^No root that uses/),
  });
});

describe("a remote state", () => {
  it("passes on the outputs that are read, through any number of roots", async () => {
    const files = {
      ...net,
      "middle/main.tf": `${backend("middle")}${reading('"net"')}output "passed" { value = ${up}.outputs.id }`,
      "last/main.tf": reading('"middle"') + taking("id", `${up}.outputs.passed`),
      "other/main.tf": reading('"net"') + taking("zone", `${up}.outputs.zone`) + taking("config", `${up}.config`),
      "foreign/main.tf": `${reading('"elsewhere"')}data "t" "up" {}\n${taking("id", `[${up}.outputs.id, data.t.up.outputs.id]`)}`,
    };
    expect(await users(files, "net:t.vpc")).toBe("last:id, middle:output.passed, net:output.id");
  });

  it("is told apart by the keys of its block and its module", async () => {
    const each = 'for_each = toset(["net", "other"])';
    const code = [
      'variable "k" {}\n',
      reading("each.key", each),
      reading('"net"', each, "same"),
      `module "m" {\nsource = "./m"\n${each}\nkey = each.key\n}\n`,
      taking("net", `${up}["net"].outputs.id`),
      taking("other", `${up}["other"].outputs.id`),
      taking("any", `${up}[var.k].outputs.id`),
      taking("all", `[for s in ${up} : s.outputs.id]`),
      taking("same", "data.terraform_remote_state.same[var.k].outputs.id"),
      taking("module_net", 'module.m["net"].id'),
      taking("module_other", 'module.m["other"].id'),
    ];
    const child = `variable "key" {}\n${reading("var.key")}output "id" { value = ${up}.outputs.id }`;
    expect(await users({ ...net, "app/main.tf": code.join(""), "app/m/main.tf": child })).toBe(
      "app:all, app:any?, app:module_net, app:net, app:same",
    );
  });

  it.each([
    { files: net, read: reading("var.k"), want: /^The state that data.terraform_remote_state.up reads is not known/ },
    { files: net, read: reading('"net"', "count = 0"), key: "[0]", want: /has no instance with the values/ },
    {
      files: { "net/main.tf": backend() + outputs },
      read: reading('"net"'),
      want: /^The files do not say where the state of net is/,
    },
  ])("may be that of any root if it is not known whose it is: $want", async ({ files, read, key = "", want }) => {
    const app = `variable "k" {}\n${read}${taking("id", `${up}${key}.outputs.id`)}${taking("zone", `${up}${key}.outputs.zone`)}`;
    expect((await search({ ...files, "app/main.tf": app }, "net", "output.id")).uses).toMatchObject([
      { address: "t.id", doubt: { reason: "unknown-upstream", detail: expect.stringMatching(want) } },
    ]);
  });

  it("passes on its doubt through further unknown states", async () => {
    const passing = (name, from) =>
      `${backend(name)}variable "k" {}\n${reading("var.k")}output "${name}" { value = ${up}.outputs.${from} }`;
    expect(await users({ ...net, "a/main.tf": passing("a", "b"), "b/main.tf": passing("b", "id") })).toBe(
      "a:output.a?, b:output.b?",
    );
  });

  it.each([
    { hosts: ["one.example"], want: "app:plain, app:secret" },
    { hosts: ["one.example", "two.example"], want: "app:plain?, app:secret?" },
  ])("is read by tfe_outputs, from $hosts", async ({ hosts, want }) => {
    const cloud = (host) =>
      `terraform {\ncloud {\nhostname = "${host}"\norganization = "o"\nworkspaces { name = "w" }\n}\n}\n`;
    const roots = Object.fromEntries(hosts.map((host) => [`${host}/main.tf`, cloud(host) + outputs]));
    const read = 'data "tfe_outputs" "up" {\norganization = "o"\nworkspace = "w"\n}\n';
    const app =
      read +
      taking("secret", "data.tfe_outputs.up.values.id") +
      taking("plain", "data.tfe_outputs.up.nonsensitive_values.id");
    expect(await users({ ...roots, "app/main.tf": app }, "one.example:output.id")).toBe(want);
  });
});

it("follows the input blocks of the roots file", async () => {
  const input = (name, output) => `input "${name}" {\nroot = "net"\noutput = "${output}"\n}\n`;
  const app = ["id", "zone", "free"].map((name) => `variable "${name}" {}\n${taking(name, `var.${name}`)}`).join("");
  const rootsFile = `root "app" {\n${input("id", "id")}${input("zone", "zone")}}`;
  expect(await users({ ...net, "app/main.tf": app, "landform.roots.hcl": rootsFile })).toBe("app:id");
});

it("searches each root after those that it reads, so that a chain of roots does not deepen the stack", async () => {
  const { picture } = await repositoryOf({
    "a/main.tf": backend("a") + reading('"b"'),
    "b/main.tf": `${backend("b")}variable "v" {}`,
    "landform.roots.hcl": 'root "b" {\ninput "v" {\nroot = "net"\noutput = "id"\n}\n}',
    ...net,
  });
  expect((await linkedRoots(picture)).map(({ source }) => source.name)).toEqual(["net", "b", "a"]);
});

it("ends on cycles of values and of roots", async () => {
  const reader = (name, other) =>
    `${backend(name)}${reading(`"${other}"`)}variable "s" {}\noutput "o" { value = [var.s, ${up}.outputs.o] }\n`;
  const cycle = `locals {\na = [local.b[0], var.s]\nb = [for v in local.a : local.b[0].c]\n}\n${taking("cycle", "local.a")}`;
  expect(await users({ "a/main.tf": reader("a", "b") + cycle, "b/main.tf": reader("b", "a") }, "a:var.s")).toBe(
    "a:cycle, a:output.o, b:output.o",
  );
});

describe("a root that is not fully searched", () => {
  const calling = (source) => `${backend("app")}module "m" { source = "${source}" }`;

  it.each([
    { files: { "app/main.tf": `${backend("app")}resource {` }, want: ["its configuration has errors"] },
    {
      files: { "app/main.tofu": backend("app"), "app/.terraform-version": "1.11.4" },
      want: ["its dialect does not read its .tofu files"],
    },
    { files: { "app/main.tf": calling("acme/far/aws") }, want: ["module.m is not installed"] },
    {
      files: { "app/main.tf": calling("./m"), "app/m/main.tf": 'module "n" { source = "./none" }' },
      want: ["module.m.module.n cannot be loaded"],
    },
    { files: { "app/main.tf": calling("./m"), "app/m/main.tf": "resource {" }, want: ["its modules have errors"] },
    { files: { "app/main.tf": calling("./m"), "app/m/main.tf": "" }, want: undefined },
    {
      files: {
        "app/main.tf": 'variable "v" {}',
        "landform.roots.hcl": 'root "app" {\ninput "v" {\nroot = "nett"\noutput = "id"\n}\n}',
      },
      want: ["its root block names a root that is not found"],
    },
  ])("says why: $want", async ({ files, want }) => {
    expect((await search({ ...net, ...files }, "net", "output.id")).gaps).toEqual(new Map(want && [["app", want]]));
  });

  it.each([
    { program: { knownVariables: ["v", "other"] }, want: ["its TypeScript takes module.m.var.v with known()"] },
    { program: { omissions: [{}] }, want: ["a part of its TypeScript has not run"] },
    { program: {}, want: undefined },
  ])("may have a program: $want", async ({ program, want }) => {
    const { picture } = await repositoryOf({
      "main.tf": 'variable "s" {}\nmodule "m" {\nsource = "./m"\nv = var.s\n}',
      "m/main.tf": 'variable "v" {}\nvariable "other" { default = 1 }',
    });
    const { module } = (await picture.load(".")).project.root.children.get("m");
    Object.assign(module, { program: { knownVariables: [], omissions: [], functions: new Map(), ...program } });
    expect((await findUses(picture, { roots: ["."] }, "var.s")).gaps.get(".")).toEqual(want);
  });
});

it.each([
  { defaults: "", want: ["gone", "lost"] },
  { defaults: "defaults = { gone = 1, other = 1 }", want: ["lost"] },
  { defaults: "defaults = local.defaults", want: [] },
  { defaults: "", more: { "net/broken.tf": "resource {" }, want: [] },
])("reports the undeclared outputs $want for a read with $defaults", async ({ defaults, more, want }) => {
  const app = `${reading('"net"', defaults)}${taking("a", `[${up}.outputs.id, ${up}.outputs.gone]`)}locals { unused = ${up}.outputs.lost }
    resource "t" "guarded" {\ncount = can(${up}.outputs.maybe) ? 1 : 0\na = ${up}.outputs.maybe\n}`;
  const { directory, repository } = await repositoryOf({ ...net, ...more, "app/main.tf": backend("app") + app });
  const reads = await repository.undeclaredReadsIn(path.join(directory, "app"));
  expect([...new Set(reads.map(({ output }) => output))].sort()).toEqual(want);
});
