import { stringValue } from "@landform/cty";
import { describe, expect, it } from "vitest";
import { applied, contextFor, formatDiagnostics, formatState, planRequest } from "../testing/engine-fixture.js";
import { TestCloud } from "../testing/test-provider.js";
import { plan } from "./plan.js";
import { validate } from "./validate.js";

const main = `
variable "v" { default = "1" }
variable "keys" { default = ["a"] }
variable "secret" {
  default   = true
  sensitive = true
}
locals { changed = var.v != "1" }
resource "test_object" "base" { name = "base" }
module "m" {
  source   = "./m"
  for_each = toset(["a", "b"])
  v        = var.v
  base     = test_object.base.id
}`;
const moduleWith = (body: string) => `variable "v" {}\nvariable "base" {}\nresource "test_object" "x" {\n${body}\n}`;
const second = new Map([["v", { value: stringValue("2"), source: "call" as const }]]);

/** Apply without rules, then plan with them and `var.v = "2"`. Lists the changes and the diagnostics' summaries. */
async function replanned(rules: string, body: string, { root = main, ...request } = {}) {
  const cloud = new TestCloud();
  const files = { "main.tf": main, "m/main.tf": moduleWith(body) };
  const { state } = await applied(files, { cloud });
  const context = await contextFor({ ...files, "main.tf": root, "landform.hcl": rules }, cloud);
  const variables = root === "" ? new Map() : second;
  const { value, diagnostics } = await plan(context, { ...planRequest, priorState: state, variables, ...request });
  const changes = (value?.changes ?? []).filter(({ change }) => change.action !== "no-op");
  return [
    ...changes.map(({ address, change }) => `${address.module[0]?.key ?? address.resource.name} ${change.action}`),
    ...diagnostics.map(({ summary }) => summary).filter((summary) => summary !== "Resource targeting is in effect"),
  ];
}

const refused = "Resource instance cannot be destroyed";
const updated = ["a update", "b update"];

describe("ignore_changes", () => {
  it.each([
    ["[value]", "var.v", []],
    ["all", "var.v", []],
    ["[name]", "var.v", updated],
    ["local.changed ? [value] : []", "var.v", []],
    ["local.changed ? [] : all", "var.v", updated],
    ['concat([name], ["value.a"], null)', "{ a = var.v }", []],
    ["[for key in var.keys : value[key]]", "tomap({ a = var.v, b = 1 })", []],
    ["[for key in var.keys : value[key]]", "tomap({ a = 1, b = var.v })", updated],
    ["[value.a]", "tomap({ a = var.v })", []],
    ["[value[*].a]", "[{ a = var.v }, { a = var.v }]", []],
    ["[value[*].a]", "[{ a = var.v, b = var.v }]", updated],
    ["[value[*].a[*].b]", "tomap({ k = { a = [{ b = var.v }] } })", []],
    ["[value[*].a]", "toset([{ a = var.v, port = 1 }, { a = 3 - var.v, port = 2 }])", []],
    ["[value[*].a, value[*].b]", "toset([for p in [1, 2] : { a = var.v, b = var.v, port = p }])", []],
    ["[value[*].a]", "toset([{ a = var.v, port = 1 }, { a = var.v, port = 1 + var.v }])", updated],
  ])("%s with value = %s", async (ignored, value, want) => {
    expect(await replanned(`lifecycle "*" { ignore_changes = ${ignored} }`, `value = ${value}`)).toEqual(want);
  });

  it("adds to the block's own, for the instances that match", async () => {
    const body = "name = var.v\nvalue = var.v\nlifecycle { ignore_changes = [name] }";
    expect(await replanned('lifecycle "module.m[\\"a\\"]" { ignore_changes = [value] }', body)).toEqual(["b update"]);
  });
});

describe("prevent_destroy", () => {
  const rule = 'lifecycle "module.m[\\"a\\"].*" { prevent_destroy = true }';
  const removed = (destroy: boolean) => `removed {\nfrom = module.m\nlifecycle { destroy = ${destroy} }\n}`;
  const moved = "moved {\nfrom = module.m\nto = module.n\n}";
  it.each([
    ["an update", "value = var.v", {}, 0],
    ["a replacement", "fixed = var.v", {}, 1],
    ["-replace", "", { forceReplace: ["*.x"] }, 1],
    ["a destroy plan", "", { mode: "destroy" }, 1],
    ["a destroy plan that excludes it", "", { mode: "destroy", excludes: ['*["a"]'] }, 0],
    ["a deleted key", "", { root: main.replace('"a", ', "") }, 1],
    ["a deleted module", "", { root: "" }, 1],
    ["a removed block that destroys", "", { root: `variable "v" {}\n${removed(true)}` }, 1],
    ["a removed block that forgets", "", { root: `variable "v" {}\n${removed(false)}` }, 0],
    ["a move to nowhere", "", { root: `variable "v" {}\n${moved}` }, 1],
    ["a destroy plan with a move", "", { mode: "destroy", root: `${main.replace('"m"', '"n"')}\n${moved}` }, 1],
  ])("%s", async (_, body, request, errors) => {
    expect((await replanned(rule, body, request)).filter((line) => line === refused)).toHaveLength(errors);
  });

  const left = "Object moves out of a lifecycle rule";
  const renamed = `${main.replace('module "m"', 'module "n"')}\n${moved}`;
  const protect = (label: string, value = "true") => `lifecycle "${label}" { prevent_destroy = ${value} }\n`;
  it.each([
    ["no rule", rule, {}, true],
    ["no rule, in a refresh", rule, { mode: "refresh-only" }, true],
    ["a rule that is off", protect("module.m") + protect("module.n", "false"), {}, true],
    ["a rule for other keys", protect("module.m") + protect('module.n[\\"a\\"]'), {}, true],
    ["another rule", protect("module.m") + protect("module.n"), {}, false],
    ["the same wildcard", protect("*.x"), {}, false],
    ["the renamed rule", protect("module.n"), {}, false],
    ["no rule, from one that is off", protect("module.m", "!local.changed"), {}, false],
    ["a removed block", rule, { root: `variable "v" {}\n${moved}\n${removed(false).replace(".m", ".n")}` }, false],
  ])("a move to %s", async (_, rules, request, isRefused) => {
    expect((await replanned(rules, "", { root: renamed, ...request })).includes(left)).toBe(isRefused);
  });

  const forgetBase = "removed {\nfrom = test_object.base\nlifecycle { destroy = false }\n}\n";
  const oldRule = protect("test_object.base");
  it.each([
    { what: "the same object", rules: oldRule, want: [left] },
    { what: "the same object, which it replaces", rules: oldRule, body: 'fixed = "new"', want: [refused] },
    { what: "the same object after a move", rules: oldRule, via: "between", want: [left] },
    { what: "the same object under a renamed rule", rules: protect("test_object.next"), want: [] },
    { what: "the same object under a further rule", rules: oldRule + protect("test_object.next"), want: [] },
    { what: "the same object from a rule that is off", rules: protect("test_object.base", "false"), want: [] },
    { what: "another object", rules: oldRule, imported: "other", want: [] },
  ])("a plan that forgets an object and imports $what", async ({ rules, body = "", imported = "base", via, want }) => {
    const cloud = new TestCloud();
    const first = await applied({ "main.tf": 'resource "test_object" "base" { name = "base" }' }, { cloud });
    const second = await applied({ "main.tf": 'resource "test_object" "other" { name = "other" }' }, { cloud });
    const [resource] = (imported === "base" ? first : second).state.resources.values();
    const { id } = JSON.parse([...resource.instances.values()][0].current.attributesJson);
    const forget = via
      ? `moved {\nfrom = test_object.base\nto = test_object.${via}\n}\n${forgetBase.replace("base", via)}`
      : forgetBase;
    const root = `${forget}import {\nto = test_object.next\nid = "${id}"\n}\nresource "test_object" "next" {\n${body}\n}`;
    const context = await contextFor({ "main.tf": root, "landform.hcl": rules }, cloud);
    const { diagnostics } = await plan(context, { ...planRequest, priorState: first.state });
    expect(diagnostics.filter(({ severity }) => severity === "error").map(({ summary }) => summary)).toEqual(want);
  });

  const errorsWith = async (files: Record<string, string>, request = {}) => {
    const cloud = new TestCloud();
    const first = { "main.tf": main, "m/main.tf": moduleWith("fixed = var.v") };
    const { state } = await applied(first, { cloud });
    const context = await contextFor({ ...first, ...files }, cloud);
    const { diagnostics } = await plan(context, { ...planRequest, priorState: state, variables: second, ...request });
    return diagnostics.filter(({ severity }) => severity === "error").map(({ summary }) => summary);
  };
  const misplaced = "Object is protected only in a called module";
  it.each([
    ["a replacement", protect("test_object.x"), "", {}, [misplaced]],
    ["a destroy", protect("*"), "", { mode: "destroy" }, [misplaced]],
    ["no change", protect("*"), "", { variables: new Map() }, []],
    ["an object outside of the module", protect("test_object.base"), "", { mode: "destroy" }, []],
    ["a rule that is off", protect("*", "false"), "", {}, []],
    ["an input that turns it off", protect("*", 'var.v == "1"'), "", {}, []],
    ["an input that turns it on", protect("*", 'var.v == "2"'), "", {}, [misplaced]],
    ["an input that is not known early", protect("*", 'var.base == ""'), "", {}, [misplaced]],
    ["the root's consent", protect("*"), protect("module.m.*", "false"), {}, []],
    ["consent for one instance", protect("*"), protect('module.m[\\"a\\"]', "false"), {}, [misplaced]],
    ["a root rule of another kind", protect("*"), 'lifecycle "*" { create_before_destroy = true }', {}, [misplaced]],
    ["the root's protection", protect("*"), protect("*.x"), {}, [refused, refused]],
  ])("in a called module, with %s", async (_, own, root, request, want) => {
    expect(await errorsWith({ "m/landform.hcl": own, "landform.hcl": root }, request)).toEqual(want);
  });
});

it("create_before_destroy spreads to dependencies and is stored", async () => {
  const rules = 'lifecycle "*.x" { create_before_destroy = true }';
  const { state } = await applied({
    "main.tf": main,
    "m/main.tf": moduleWith("fixed = var.base"),
    "landform.hcl": rules,
  });
  expect(formatState(state).match(/create before destroy/g)).toHaveLength(3);
  expect(await replanned(rules, "fixed = var.base", { forceReplace: ["test_object.base"] })).toEqual(
    ["base", "a", "b"].map((name) => `${name} create-then-delete`),
  );
});

it.each([
  [{ targets: ['module.m["a"*].*'] }, ["a update"]],
  [{ targets: ["module.m.test_object.*"] }, updated],
  [{ excludes: ['*["a"]'] }, ["b update"]],
  [{ excludes: ["test_object.*"] }, updated],
  [{ targets: ['*["b"]'], mode: "destroy" }, ["b delete"]],
  [{ forceReplace: ['*["b"].*'] }, ["a update", "b delete-then-create"]],
  [{ excludes: ['*["c"]'] }, [...updated, "Pattern matches nothing"]],
  [{ targets: ["other_*"] }, ["Pattern matches nothing"]],
])("patterns in %j", async (request, want) => {
  expect(await replanned("", "value = var.v", request)).toEqual(want);
});

it.each([
  ['"other.*" { prevent_destroy = true }', "Lifecycle rule matches nothing"],
  ['"*" { ignore_changes = [nane] }', 'no attribute or block "nane". Did you mean "name"?'],
  ['"*" { ignore_changes = local.changed ? [name[0]] : [] }', "name has no parts"],
  ['"*" { ignore_changes = [result.a] }', "Only the provider sets result.a in what * matches"],
  ['"*" { ignore_changes = [1] }', "This is not an attribute"],
  ['"*" { ignore_changes = ["a b"] }', '"a b" is not an attribute'],
  ['"*" { prevent_destroy = null }', "must be true or false"],
  ['"*" { prevent_destroy = var.secret }', "sensitive or ephemeral"],
  ['"*" { prevent_destroy = test_object.base.id == "" }', "is needed before planning"],
  ['"*" { prevent_destroy = var.other }', "Undefined variable"],
  ['"*" { replace_triggered_by = [] }', "Unsupported argument"],
  ['"*[0]" { create_before_destroy = true }', "cannot be set for some instances"],
  ['"a..*" {}', "Invalid address pattern"],
])("validation of lifecycle %s", async (rule, want) => {
  const files = { "main.tf": main, "m/main.tf": moduleWith(""), "landform.hcl": `lifecycle ${rule}` };
  const problems = await contextFor(files, new TestCloud()).then(
    async (context) => formatDiagnostics((await validate(context)).diagnostics),
    String,
  );
  expect(problems).toContain(want);
});

describe("a pattern with a key acts like the addresses that it matches", () => {
  const block = (name: string, keys: string, value = "1") =>
    `resource "test_object" "${name}" {\nfor_each = toset(${keys})\nname = "${name}-\${each.key}"\nvalue = ${value}\n}\n`;
  const config = (value: string) =>
    block("base", '["x"]', value) +
    block("app", '["prod", "dev"]', 'test_object.base["x"].value') +
    `resource "test_object" "lone" {\nname = "lone"\nvalue = ${value}\n}\n` +
    block("other", '["y"]', "test_object.lone.value") +
    block("last", '["z"]', 'test_object.other["y"].value');
  const changesOf = ({ log }) => log.filter((line) => /^(create|update)/.test(line)).sort();

  it.each([
    [{ targets: ['*["prod"]'] }, ["app-prod", "base-x"]],
    [{ targets: ['*["none"]'] }, []],
    [{ excludes: ['*["prod"]'] }, ["app-dev", "base-x", "last-z", "lone", "other-y"]],
    [{ excludes: ['*["y"]'] }, ["app-dev", "app-prod", "base-x", "lone"]],
  ])("%j", async (request, want) => {
    const creation = await applied(config("1"), request);
    expect(changesOf(creation)).toEqual(want.map((name) => `create ${name}`));
    const cloud = new TestCloud();
    const { state: priorState } = await applied(config("1"), { cloud });
    const update = await applied(config("2"), { cloud, priorState, ...request });
    expect(changesOf(update)).toEqual(want.map((name) => `update ${name}`));
    expect(creation.diagnostics + update.diagnostics).not.toContain("error");
  });

  it("is refused if the keys of a block are unknown, unless that block is left out anyway", async () => {
    const late = config("1") + block("late", '[test_object.app["prod"].id]');
    await expect(applied(late, { targets: ['*["prod"]'] })).rejects.toThrow("Cannot tell what a pattern matches");
    expect(changesOf(await applied(late, { excludes: ['*["prod"]'] }))).toContain("create app-dev");
  });
});

it.each([
  ["an old element", "2", [10, 20]],
  ["a new element", "3", [10, 21]],
])("a splat ignores changes in a set whose unknown element turns out to be %s", async (_, port, want) => {
  const files = (first: number, second: string) => ({
    "main.tf": `resource "test_object" "port" { value = ${second} }
      resource "test_object" "x" {
        value = toset([{ a = ${first}, port = 1 }, { a = ${first + 10}, port = tonumber(test_object.port.result) }])
      }
      output "a" { value = join(",", sort([for each in test_object.x.value : each.a])) }`,
    "landform.hcl": 'lifecycle "*.x" { ignore_changes = [value[*].a] }',
  });
  const cloud = new TestCloud();
  const { state: priorState } = await applied(files(10, '"2"'), { cloud });
  const { state, diagnostics } = await applied(files(11, port), { cloud, priorState });
  expect(diagnostics).toBe("");
  expect(state.outputs.get("a")?.value).toEqual(stringValue(want.join(",")));
});

it("keeps an ignored value in a set although it lacks the prefix of the unknown value in the code", async () => {
  const cloud = new TestCloud();
  const withElements = (elements) => `resource "test_object" "a" { value = toset([${elements}]) }\n`;
  const first = await applied(withElements('{ port = "80", note = "db-1" }, { port = "22", note = "db-2" }'), {
    cloud,
  });
  const unknown = '{ port = test_object.b.id == "" ? "1" : "80", note = "web-${test_object.b.id}" }';
  const files = {
    "main.tf": `${withElements(unknown)}resource "test_object" "b" {}`,
    "landform.hcl": 'lifecycle "*.a" { ignore_changes = [value[*].note] }',
  };
  const { state, diagnostics } = await applied(files, { cloud, priorState: first.state });
  expect([diagnostics, formatState(state).match(/"note":"[^"]+"/)[0]]).toEqual(["", '"note":"db-1"']);
});
