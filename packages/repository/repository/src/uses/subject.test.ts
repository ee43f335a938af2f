import { describe, expect, it } from "vitest";
import { repositoryOf, taking, usersIn } from "./testdata/repository.js";

const blocks = (values) =>
  Object.entries(values)
    .map(([name, value]) => taking(name, value))
    .join("");

/** Asks all questions of one repository. */
async function expectAnswers(files, answers) {
  const { picture } = await repositoryOf(files);
  const found = {};
  for (const subject of Object.keys(answers)) found[subject] = await usersIn(picture, subject);
  expect(found).toEqual(answers);
}

it("names a resource, its instances and their attributes", () => {
  const declared = `resource "t" "one" {}\ndata "t" "one" {}\nephemeral "t" "one" {}
    resource "t" "counted" { count = 2 }\nresource "t" "keyed" { for_each = { a = 1, b = 1 } }\n`;
  const users = {
    id: "t.one.id",
    name: "resource.t.one.name",
    read: "data.t.one.id",
    opened: "ephemeral.t.one.id",
    first: "t.counted[0].id",
    ids: "t.counted[*].id",
    names: "t.counted[*].name",
    size: "length(t.counted)",
    a: 't.keyed["a"].id',
    any: "t.keyed[path.module].id",
    wrapped: "t.keyed[*].b.id",
  };
  return expectAnswers(
    { "main.tf": declared + blocks(users) },
    {
      "t.one": "id, name",
      "t.one.name": "name",
      "data.t.one.id": "read",
      "data.t.one.name": "",
      "ephemeral.t.one": "opened",
      "t.counted": "first, ids, names, size",
      "t.counted.id": "first, ids",
      "t.counted[1].id": "ids",
      't.keyed["a"]': "a, any?",
      "t.keyed.id": "a, any, wrapped",
    },
  );
});

it("passes over references that name nothing", () =>
  expectAnswers(
    { "main.tf": `variable "s" {}\n${blocks({ broken: "[var, var.none, module.none, count.index]", user: "var.s" })}` },
    { "var.s": "user" },
  ));

describe("in a called module", () => {
  const child = `variable "in" { type = object({ id = string }) }\n${taking("inner", "var.in")}resource "t" "own" {}
    output "passed" { value = var.in.id }\noutput "own" { value = t.own.id }\noutput "t" { value = { a = 1 } }`;
  const call = (name, body) => `module "${name}" {\nsource = "./m"\n${body}\n}\n`;

  it("follows inputs and outputs for each instance", () => {
    const root = `variable "x" {}\nvariable "y" {}\nvariable "key" {}
      ${call("m", "for_each = { a = var.x, b = 1 }\nin = { id = each.value, dropped = var.y }")}
      ${call("set", "for_each = toset([var.key])\nin = { id = 1 }")}
      ${blocks({ a: 'module.m["a"].passed', b: 'module.m["b"].passed', keys: "keys(module.set)", all: "module.m[*].a.passed" })}`;
    return expectAnswers(
      { "main.tf": root, "m/main.tf": child },
      { "var.x": "a, all, module.m.inner", "var.y": "", "var.key": "keys, module.set" },
    );
  });

  it("names a value in one instance, or in all", () => {
    const users = {
      first: "module.m[0].own",
      second: "module.m[1].own",
      any: "module.m[var.x].own",
      all: "module.m[*].own",
      passed: "module.m[*].passed",
      single: "module.single.own",
    };
    const root = `variable "x" {}\n${call("m", "count = 2\nin = { id = 1 }")}${call("single", "in = { id = 1 }")}`;
    return expectAnswers(
      { "main.tf": `${root}resource "t" "own" {}\n${blocks(users)}`, "m/main.tf": child },
      {
        "t.own": "",
        "module.m.t.own": "all, any, first, second",
        "module.m[0].t.own": "all, any?, first",
        "module.m[1].own": "all, any?, second",
        "module.m[1].output.own": "all, any?, second",
        "module.single": "single",
        "module.single.own.part": "single",
        "module.single.var.in": "module.single.inner",
        "module.single.owm":
          'The configuration does not declare module.single.output.owm. Did you mean "module.single.output.own"?',
        "module.single.var.im":
          'The configuration does not declare module.single.var.im. Did you mean "module.single.var.in"?',
      },
    );
  });
});

it("takes component.NAME for the call in a Terraform Stack", () =>
  expectAnswers(
    {
      "landform.roots.hcl": 'root "shop" { backend = "local" }',
      "shop/main.tfdeploy.hcl": 'deployment "a" {}',
      "shop/main.tfcomponent.hcl":
        'component "app" { source = "./app" }\noutput "o" {\ntype = string\nvalue = component.app.id\n}',
      "shop/app/main.tf": 'resource "t_component" "a" {}\noutput "id" { value = t_component.a.id }',
    },
    { "shop@a:component.app": "shop@a:output.o", "shop@a:module.app.t_component.a": "shop@a:output.o" },
  ));

describe("an address that names nothing", () => {
  const declared = `resource "t" "one" {}\nresource "t" "keyed" { for_each = { alpha = 1 } }\ndata "t" "d" { count = 1 }
    module "m" {\nsource = "./m"\ncount = 0\n}\nvariable "names" { default = { a = 1 } }
    resource "t" "named" { for_each = var.names }\nresource "t" "staged" { for_each = toset([terraform.workspace]) }
    variable "typed" { type = object({ in = object({ id = string }) }) }\nvariable "map" { type = map(string) }
    locals {\nids = { first = { id = 1 } }\nmap = tomap({ a = 1 })\nhidden = sensitive({ a = 1 })\nlist = [1]\nnone = {}\none = { a = 1 }\n}
    output "ids" { value = local.ids }`;
  const files = { "main.tf": declared, "m/main.tf": "" };

  it("is malformed", () => {
    const malformed = ["t", "t.one[var.key]", "t.one[*]", "1", "t.one x", "t.one[null]"];
    return expectAnswers(
      files,
      Object.fromEntries(malformed.map((text) => [text, expect.stringContaining("is no address")])),
    );
  });

  it("is not declared, or has a key that cannot exist", () =>
    expectAnswers(files, {
      "t.ome": 'The configuration does not declare t.ome. Did you mean "t.one"?',
      "component.something": "The configuration does not declare component.something.",
      "mydata.something.id": "The configuration does not declare mydata.something.",
      "database.something.id": "The configuration does not declare database.something.",
      "t.one[0]": "t.one has neither count nor for_each. Remove the key after it.",
      't.keyed["alphas"].id': 't.keyed has no instance "alphas". Did you mean "alpha"?',
      "data.t.d[1000]": 'data.t.d has no instance "1000". It has "0".',
      "module.m[0]": 'module.m has no instance "0".',
      "local.ids.something": 'local.ids has no key "something". It has "first".',
      'local.ids["first"].something': 'local.ids has no key "something". It has "id".',
      "local.map.something": 'local.map has no key "something". It has "a".',
      "local.none.a": 'local.none has no key "a".',
      "output.ids.something": 'output.ids has no key "something". It has "first".',
      "var.typed.in.something": 'var.typed has no key "something". It has "id".',
    }));

  it("is accepted if other values could give it, or if the keys are secret", () => {
    const possible = [
      't.named["b"]',
      't.staged["prod"]',
      'var.names["b"]',
      "var.map.b",
      "local.hidden.b",
      "local.list[5]",
    ];
    const existing = ['t.keyed["alpha"]', "var.typed.in.id", 'output.ids["first"]', "t.one.b", "t.keyed.b"];
    const answers = [...possible, ...existing].map((text) => [
      text,
      text.startsWith("var.names") ? expect.stringMatching(/^named/) : "",
    ]);
    return expectAnswers(files, Object.fromEntries(answers));
  });

  it("may be in a file that has not been read", () =>
    expectAnswers(
      { "main.tf": "resource {" },
      {
        "t.a":
          "The configuration does not declare t.a. The root . is not read completely, because its configuration has errors.",
      },
    ));
});

describe("a program", () => {
  /** Gives the root module what its TypeScript would have recorded. */
  async function withProgram(code, recorded) {
    const { picture } = await repositoryOf({ "main.tf": code });
    const program = { components: new Map(), knownVariables: new Set(), omissions: [], functions: new Map() };
    Object.assign((await picture.load(".")).project.root.module, { program: { ...program, ...recorded } });
    return picture;
  }

  it("has components, which stand for their members", async () => {
    const declared = 'resource "t" "api_a" {}\nresource "t" "api_b" {}\nresource "component" "real" {}\n';
    const components = new Map([
      ["api", ["t.api_a", "t.api_b"]],
      ["real", ["t.api_a"]],
    ]);
    const picture = await withProgram(declared + blocks({ a: "t.api_a.id", b: "t.api_b", c: "component.real" }), {
      components,
    });
    expect(await usersIn(picture, "component.api")).toBe("a, b");
    expect(await usersIn(picture, "component.real")).toBe("c");
    expect(await usersIn(picture, "component.apj")).toMatch(/Did you mean "component.api"/);
    expect(await usersIn(picture, "component.api.id")).toMatch(/does not declare component.api\./);
    expect(await usersIn(picture, "local.api")).toMatch(/does not declare local.api\./);
  });
});
