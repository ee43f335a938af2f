import { describe, expect, it } from "vitest";
import { repositoryOf, taking, usersIn } from "./testdata/repository.js";

const resource = (name, body) => `resource "t" "${name}" {\n${body}\n}\n`;
const lifecycle = (name, body) => resource(name, `lifecycle {\n${body}\n}`);
const rule = (type, condition = "local.x", message = '"No."') =>
  `${type} {\ncondition = ${condition}\nerror_message = ${message}\n}`;
const call = (name, body) => `module "${name}" {\nsource = "./m"\n${body}\n}\n`;
const declared = 'variable "s" { default = "./m" }\nlocals {\nx = 1\nitems = { k = { id = var.s, name = 1 } }\n}\n';

/** Each block of `code` is named for the way in which it takes `var.s`, or starts with `no_` if it does not. */
async function usersOf(code, more = {}, file = "main.tofu") {
  const { picture } = await repositoryOf({
    [file]: declared + code,
    "m/main.tf": 'variable "v" { default = 1 }',
    ...more,
  });
  return (await usersIn(picture, "var.s")).split(", ");
}

it("finds the subject in each part of a resource block", async () => {
  const blocks = [
    taking("argument", "var.s"),
    taking("no_argument", "local.items.k.name"),
    resource("block", "outer {\ninner { a = var.s }\n}"),
    resource("count", "count = var.s"),
    resource("keys", "for_each = toset([var.s])"),
    resource("each_value", "for_each = local.items\na = each.value.id"),
    resource("no_each_value", "for_each = local.items\na = [each.key, each.value.name]"),
    resource("connection", "connection { host = var.s }"),
    resource("provisioner", 'provisioner "local-exec" { command = var.s }'),
    resource("provisioner_connection", 'provisioner "file" {\nconnection { host = var.s }\n}'),
    resource("provider", "provider = t.each[var.s]"),
    lifecycle("enabled", "enabled = var.s"),
    lifecycle("prevent_destroy", "prevent_destroy = var.s"),
    lifecycle("no_prevent_destroy", "prevent_destroy = true"),
    lifecycle("precondition", rule("precondition", "var.s")),
    lifecycle("postcondition", rule("postcondition", "local.x", "var.s")),
  ];
  const names = blocks.map((block) => /"t" "(\w+)"/.exec(block)[1]).filter((name) => !name.startsWith("no_"));
  expect(await usersOf(blocks.join(""))).toEqual(names.sort());
});

it("finds it in the other blocks of a module", async () => {
  const code = `
    data "t" "d" { a = var.s }
    provider "a" { region = var.s }
    provider "b" {
      alias    = "each"
      for_each = toset([var.s])
    }
    check "c" {\n${rule("assert", "var.s")}\n}
    variable "other" {\n${rule("validation", "var.other != var.s")}\n}
    output "value" { value = var.s }
    output "checked" {\nvalue = 1\n${rule("precondition", "var.s")}\n}
    output "awaiting" {\nvalue = 1\ndepends_on = [var.s]\n}
    import {\nto = t.id\nid = var.s\n}
    import {\nto = t.identity\nidentity = { id = var.s }\n}
    import {\nto = t.key[var.s]\nid = "i"\n}
    import {\nto = t.each[each.key]\nid = "i"\nfor_each = toset([var.s])\n}
    import {\nto = t.no[local.x]\nid = "i"\n}
    ${call("count", "count = var.s")}${call("enabled", "lifecycle { enabled = var.s }")}${call("no_input", "v = var.s")}
    ${call("providers", "providers = { b = b.each[var.s] }")}${call("awaiting", "depends_on = [local.items]")}
    module "source" { source = var.s }
    module "far" {\nsource = "acme/far/aws"\nv = var.s\n}`;
  expect(await usersOf(code)).toEqual([
    ...["check.c", "data.d", "import.each", "import.id", "import.identity", "import.key"],
    ...["module.awaiting", "module.count", "module.enabled", "module.far", "module.providers", "module.source"],
    ...["output.awaiting", "output.checked", "output.value", "provider.a", "provider.b.each", "var.other"],
  ]);
});

it.each([
  'backend "local" { path = var.s }',
  'encryption {\nkey_provider "pbkdf2" "k" { passphrase = var.s }\n}',
  'encryption {\nmethod "aes_gcm" "m" { keys = var.s }\n}',
])("finds it in the settings: %j", async (settings) => {
  expect(await usersOf(`terraform {\n${settings}\n}`)).toEqual(["terraform"]);
});

it("finds it in actions and their triggers", async () => {
  const code = `terraform { required_version = "~> 1.15.0" }
    action "t" "configured" {\nconfig { a = var.s }\n}
    action "t" "repeated" { count = var.s }
    ${lifecycle("triggering", "action_trigger {\nevents = [after_create]\nactions = [action.t.configured]\ncondition = var.s\n}")}`;
  expect(await usersOf(code, {}, "main.tf")).toEqual(["action.configured", "action.repeated", "triggering"]);
});

it("does not count a variable's own validation", async () => {
  const validated = (name, condition) => `variable "${name}" {\n${rule("validation", condition)}\n}\n`;
  const code = `${validated("s", "var.s")}${validated("v", "var.v != local.v")}locals { v = var.s }`;
  expect(await usersIn((await repositoryOf({ "main.tf": code })).picture, "var.s")).toBe("var.v");
});

describe("a dynamic block", () => {
  const dynamic = (name, collection, content, more = "") =>
    resource(name, `dynamic "rule" {\nfor_each = ${collection}\n${more}\ncontent { a = ${content} }\n}`);

  it("takes the keys of its collection, and the values that it uses", async () => {
    const code = [
      dynamic("keys", "toset([var.s])", "1"),
      dynamic("value", "local.items", "rule.value.id"),
      dynamic("iterator", "local.items", "it.value.id", "iterator = it"),
      dynamic("labels", "local.items", "1", "labels = [rule.value.id]"),
      dynamic("no_value", "local.items", "[rule.key, rule.value.name]"),
    ];
    expect(await usersOf(code.join(""))).toEqual(["iterator", "keys", "labels", "value"]);
  });

  it("is found in JSON syntax, where each string is a template", async () => {
    const rules = (a) => ({ dynamic: { rule: { for_each: "${local.items}", content: { a } } } });
    const t = {
      dynamic: rules("${rule.value.id}"),
      nested: { outer: [{ other: 1 }, { other: 1, inner: rules("${rule.value.id}") }] },
      beside: { outer: [{ other: "${var.s}" }, rules(1)] },
      inside: { outer: rules("${rule.value.id}") },
      no_inside: { outer: rules("${rule.value.name}") },
      no_dynamic: rules("${rule.value.name}"),
      no_nested: { outer: [{ other: 1 }, { other: 1, inner: rules("${rule.value.name}") }] },
      key: { a: { "${var.s}": 1 } },
      element: { a: [1, "${var.s}"] },
      member: { a: "${local.json.a[1]}" },
      no_element: { a: "${local.json.a[0]}" },
      no_member: { a: "${local.json.b}" },
    };
    const locals = { json: { a: [1, "${var.s}"], b: null } };
    expect(await usersOf("", { "more.tf.json": JSON.stringify({ resource: { t }, locals }) })).toEqual([
      "beside",
      "dynamic",
      "element",
      "inside",
      "key",
      "member",
      "nested",
    ]);
  });
});

it("leaves out what an override file replaces", async () => {
  const block = (type, value) => `${type} { a = ${value} }`;
  const versions = {
    kept_argument: ["a = var.s", "b = 1"],
    kept_block: [block("rule", "var.s"), block("other", 1)],
    new_argument: ["a = 1", "a = var.s"],
    new_block: ["", block("rule", "var.s")],
    no_argument: ["a = var.s", "a = 1"],
    no_block: [block("rule", "var.s"), block("rule", 1)],
  };
  const [base, override] = [0, 1].map((at) =>
    Object.entries(versions)
      .map(([name, bodies]) => resource(name, bodies[at]))
      .join(""),
  );
  expect(await usersOf(base, { "override.tf": override })).toEqual([
    "kept_argument",
    "kept_block",
    "new_argument",
    "new_block",
  ]);
});

describe("depends_on and replace_triggered_by", () => {
  const waiting = (name, reference) => resource(name, `depends_on = [${reference}]`);
  const files = {
    "main.tf": [
      resource("s", "count = 2"),
      call("m", "count = 2\nv = t.s[0].id"),
      call("other", ""),
      waiting("all", "t.s"),
      waiting("first", "t.s[0]"),
      waiting("second", "t.s[1]"),
      waiting("call", "module.m"),
      waiting("first_call", "module.m[0]"),
      waiting("second_call", "module.m[1]"),
      waiting("other_call", "module.other"),
      waiting("no_resource", "t.all"),
      lifecycle("replaced", "replace_triggered_by = [t.s[1]]"),
    ].join(""),
    "m/main.tf": `variable "v" { default = 1 }\n${resource("s", "")}output "o" { value = var.v }`,
  };

  it.each([
    ["t.s.id", "all, first, replaced, second"],
    ["t.s[0].id", "all, first"],
    ["module.m[1]", "call, second_call"],
    ["module.m.t.s", "call, first_call, second_call"],
    ["module.m[0].t.s", "call, first_call"],
  ])("take %s", async (subject, want) => {
    expect(await usersIn((await repositoryOf(files)).picture, subject)).toBe(want);
  });
});
