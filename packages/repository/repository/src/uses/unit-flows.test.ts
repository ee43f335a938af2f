import path from "node:path";
import { describe, expect, it } from "vitest";
import { findUses } from "./find-uses.js";
import { repositoryOf, taking, usersIn } from "./testdata/repository.js";

const source = (text) => `terraform {\nsource = "${text}"\n}\n`;
const remote = source("git::https://example.test/m.git");
const dependency = (more = "", where = '"../net"') => `dependency "net" {\nconfig_path = ${where}\n${more}\n}\n`;
const include = (label, more = "") => `include ${label} {\npath = "../common.hcl"\n${more}\n}\n`;
const generate = (name, contents, ifExists = "overwrite") =>
  `generate "${name}" {\npath = "${name}.tf"\nif_exists = "${ifExists}"\ncontents = ${contents}\n}\n`;
const id = "dependency.net.outputs.id";
const net = { "net/terragrunt.hcl": "", "net/main.tf": 'output "id" { value = 1 }\noutput "zone" { value = 1 }' };
const module = `variable "a" {}\nvariable "b" {}\n${taking("a", "var.a")}${taking("b", "var.b")}`;

const repositoryWith = (unit, more) => repositoryOf({ ...net, "app/terragrunt.hcl": unit, ...more });

it.each([
  { unit: `${dependency()}inputs = { a = ${id}, b = dependency.net.outputs.zone, undeclared = ${id} }`, want: "a" },
  { unit: `${dependency()}locals { a = 1 }\ninputs = { a = local.a, b = other.net.outputs.id }`, want: "" },
  { unit: `${dependency("", 'run_cmd("where")')}inputs = { a = ${id} }`, want: "a?" },
  { unit: `${dependency("", '"../elsewhere"')}inputs = { a = ${id} }`, want: "" },
  { unit: `${include('"c"')}inputs = { b = 1 }`, want: "a" },
  { unit: `${include('"c"', 'merge_strategy = "deep"')}inputs = { b = 1 }`, want: "a, b" },
  {
    unit: `${include('"c"', 'expose = true\nmerge_strategy = "no_merge"')}inputs = { b = include.c.inputs.a }`,
    want: "b",
  },
  { unit: `${include("", 'expose = true\nmerge_strategy = "no_merge"')}inputs = { b = include.inputs.a }`, want: "b" },
  {
    unit: `locals { c = read_terragrunt_config("../common.hcl") }\ninputs = { a = local.c.${id}, b = local.c.locals.fixed }`,
    want: "a",
  },
  {
    unit: `inputs = { a = read_terragrunt_config("../relay.hcl").locals.c.inputs.a, b = upper("../common.hcl").inputs }`,
    want: "a",
  },
  {
    unit: `inputs = { a = read_terragrunt_config(run_cmd("which")).inputs, b = read_terragrunt_config().inputs }`,
    want: "",
  },
  {
    unit: `${dependency()}iam_role = ${id}\nterraform {\nbefore_hook "h" {\ncommands = []\nexecute = [${id}]\n}\n}\ngenerate "g" {\npath = "g.txt"\nif_exists = "skip"\ncontents = ${id}\n}`,
    want: "generate.g, iam_role, terraform",
  },
])("follows a dependency's output to $want: $unit", async ({ unit, want }) => {
  const { picture } = await repositoryWith(unit, {
    "app/main.tf": module,
    "common.hcl": `${dependency("", '"${get_parent_terragrunt_dir()}/net"')}locals { fixed = 1 }\ninputs = { a = ${id}, b = ${id} }`,
    "relay.hcl": 'locals { c = read_terragrunt_config("common.hcl") }',
  });
  expect((await usersIn(picture, "net:output.id")).replaceAll("app:", "")).toBe(want);
});

it("tells the instances of an expanded dependency apart", async () => {
  const expanded = dependency('expansion { for_each = toset(["net", "other"]) }', '"../${each.key}"');
  const inputs = 'inputs = { a = dependency.net["net"].outputs.id, b = dependency.net["other"].outputs.id }';
  const { picture } = await repositoryWith(expanded + inputs, { "app/main.tf": module });
  expect(await usersIn(picture, "net:output.id")).toBe("app:a");
});

it("looks nothing up in a unit whose source cannot be evaluated, but finds what its blocks take", async () => {
  const unit = `${source('${run_cmd("which")}')}${dependency()}iam_role = ${id}`;
  const { picture } = await repositoryWith(unit);
  expect(await usersIn(picture, "net:output.id")).toBe("app:iam_role");
  expect(await usersIn(picture, "app:var.a")).toBe(
    "var.a cannot be looked up. The root app is not read completely, because its source cannot be evaluated.",
  );
});

it("follows an include without a label beside other blocks", async () => {
  const exposed = include("", 'expose = true\nmerge_strategy = "no_merge"');
  const unit = `${exposed}terraform {}\ninputs = { a = include.inputs.a, b = other.inputs.a }`;
  const common = `${dependency("", '"${get_parent_terragrunt_dir()}/net"')}inputs = { a = ${id} }`;
  const { picture } = await repositoryWith(unit, { "app/main.tf": module, "common.hcl": common });
  expect(await usersIn(picture, "net:output.id")).toBe("app:a");
});

describe("a unit whose source has not been fetched", () => {
  it.each([
    { inputs: `{ a = ${id}, b = 1 }`, want: "app:inputs.a" },
    { inputs: "merge(local.unknown, dependency.net.outputs)", want: "app:inputs" },
  ])("uses its inputs: $inputs", async ({ inputs, want }) => {
    const { picture } = await repositoryWith(`${remote}${dependency()}inputs = ${inputs}`);
    expect(await usersIn(picture, "net:output.id")).toBe(want);
  });

  it("may have any output, but nothing else", async () => {
    const unit = `${dependency()}inputs = { a = dependency.net.outputs.any.id, b = dependency.net.outputs.any.name }`;
    const { picture } = await repositoryOf({
      "net/terragrunt.hcl": remote,
      "app/terragrunt.hcl": unit,
      "app/main.tf": module,
    });
    expect(await usersIn(picture, "net:output.any")).toBe("app:a, app:b");
    expect(await usersIn(picture, "net:output.any.id")).toBe("app:a");
    expect(await usersIn(picture, "net:var.any")).toMatch(
      /not read completely, because its source has not been fetched/,
    );
    expect(await usersIn(picture, "app:output.any")).toBe("The configuration does not declare output.any.");
  });
});

it.each([
  { unit: remote, want: "its source has not been fetched" },
  { unit: source("../none"), want: "its source is missing" },
  { unit: source('${run_cmd("which")}'), want: "its source cannot be evaluated" },
  { unit: include('"missing"'), want: "its Terragrunt files have errors" },
  { unit: generate("g", 'run_cmd("code")'), want: "it generates files that are not known" },
])("is not fully searched if $want", async ({ unit, want }) => {
  const { picture } = await repositoryWith(unit, { "app/main.tf": module });
  expect((await findUses(picture, { roots: ["net"] }, "output.id")).gaps).toEqual(new Map([["app", [want]]]));
});

it.each([
  { from: "../modules//app", home: "modules" },
  { from: "git::https://example.test/m.git//app", home: ".fetched" },
])("gives the place where a use is written, not its copy: $from", async ({ from, home }) => {
  const generated = (name, ifExists) => generate(name, JSON.stringify(taking(name, "var.a")), ifExists);
  const unit =
    source(from) + generated("new", "skip") + generated("replaced", "overwrite") + generated("skipped", "skip");
  const { directory, picture } = await repositoryWith(unit, {
    [`${home}/app/main.tf`]: `${module}module "m" {\nsource = "../m"\nv = var.a\n}`,
    [`${home}/app/replaced.tf`]: "",
    [`${home}/app/skipped.tf`]: taking("skipped", "var.a"),
    [`${home}/app/own.tf`]: "",
    [`${home}/m/main.tf`]: `variable "v" {}\n${taking("inner", "var.v")}`,
    "app/own.tf": taking("own", "var.a"),
    "m/main.tf": "",
  });
  const placesOf = ({ uses }) =>
    Object.fromEntries(
      uses.map(({ address, file }) => [address, path.relative(directory, file).replaceAll(path.sep, "/")]),
    );
  expect(placesOf(await findUses(picture, { roots: ["app"] }, "var.a"))).toEqual({
    "t.a": `${home}/app/main.tf`,
    "t.own": "app/own.tf",
    "t.new": "app/terragrunt.hcl",
    "t.replaced": "app/terragrunt.hcl",
    "t.skipped": `${home}/app/skipped.tf`,
    "module.m.t.inner": `${home}/m/main.tf`,
  });
  expect(placesOf(await findUses(picture, { module: path.join(directory, home, "m") }, "var.v"))).toEqual({
    "module.m.t.inner": `${home}/m/main.tf`,
  });
});

it.each([
  { mocks: "", want: ["gone"] },
  { mocks: "mock_outputs = { gone = 1 }", want: [] },
])("reports the undeclared outputs $want of a dependency with $mocks", async ({ mocks, want }) => {
  const unit = `${dependency(mocks)}inputs = { a = ${id}, undeclared = dependency.net.outputs.gone }`;
  const { directory, repository } = await repositoryWith(unit, { "app/main.tf": module });
  const reads = await repository.undeclaredReadsIn(path.join(directory, "app"));
  expect([...new Set(reads.map(({ output }) => output))]).toEqual(want);
});
