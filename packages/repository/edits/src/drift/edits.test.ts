// @module-tag long
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import path from "node:path";
import { toValue } from "@landform/provider-sdk";
import { describe, expect, it } from "vitest";
import { secretsInDriftedValues } from "../secrets/outside-secrets.js";
import { cloud } from "./testdata/cloud.js";

/** In a text, `«old¦new»` marks what the edit replaces. */
const side = (text, index) => text.replace(/«([^¦]*)¦([^»]*)»/g, (_, ...sides) => sides[index]);
const sides = (files, index) =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [name, side(text, index)]));

const item = (body, name = "a") => `resource "acme_item" "${name}" {\n  name = "${name}"\n\n${body}\n}\n`;
const call = (body) => `module "m" {\n  source = "./m"\n${body}}\n`;
const variable = (name, value) => `variable "${name}" {\n  default = ${value}\n}\n`;
const rules = `  dynamic "rule" {
    for_each = var.rules
    content {
      port = rule.value.port
      from = compact(split(",", lookup(rule.value, "from", "")))
    }
  }`;

const edited = [
  ["a literal, beside its comment", { a: { size: 5 } }, item("  size = «2¦5» # per zone, ünless")],
  ["a string with a template's markers", { a: { kind: 'a"${b}' } }, item('  kind = «"x"¦"a\\"$${b}"»')],
  ["a new argument", { a: { public: true } }, item("  size«¦  » = 1«¦\n  public = true»")],
  ["an argument that is gone", { a: { kind: null } }, item('  size = 1«\n  kind = "x"¦»')],
  [
    "a block on one line",
    { a: { size: 1 } },
    'resource "acme_item" "a" {« name = "a" ¦\n  name = "a"\n  size = 1\n»}\n',
  ],
  ["a value that forces a replacement", { a: { zone: "b" } }, item('  zone = "«a¦b»"')],
  [
    "the entries of a map",
    { a: { tags: { A: "1", C: "4", "D e": "5" } } },
    item(
      '  tags = {\n    # first\n    A«¦    » = "1"\n«    B = "2"\n¦»    C«¦    » = "«3¦4»" # third\n«¦    "D e" = "5"\n»  }',
    ),
  ],
  ["a map on one line", { a: { tags: { B: "2", C: "3" } } }, item('  tags = { «A = "1", ¦»B = "2"«¦, C = "3"» }')],
  [
    "two entries of a new map",
    { a: { tags: { A: "1", B: "2" } } },
    item('  size = 1«¦\n  tags = {\n    A = "1"\n    B = "2"\n  }»'),
  ],
  ["a list", { a: { hosts: ["a", "x", "b"] } }, item('  hosts = [\n    "a", # one\n«¦    "x",\n»    "b"\n  ]')],
  ["the end of a list", { a: { hosts: ["a", "b"] } }, item('  hosts = [\n    "a"«¦,\n    "b"»\n  ]')],
  ["a set", { a: { groups: ["a", "z"] } }, item('  groups = ["z", «"m", ¦»"a"]')],
  [
    "a part of concat",
    { a: { hosts: ["a", "c", "d"] } },
    `locals {\n  more = ["«b¦c»", "d"]\n}\n${item('  hosts = concat(["a"], local.more)')}`,
  ],
  [
    "nested blocks",
    {
      a: {
        rule: [
          { port: 22, from: ["b"] },
          { port: 443, from: null },
          { port: 80, from: ["c"] },
        ],
      },
    },
    item(
      '  rule {\n    port = 443\n  }\n\n  rule {\n    port = 22\n    from = ["«a¦b»"]\n  }«¦\n\n  rule {\n    from = ["c"]\n    port = 80\n  }»',
    ),
  ],
  [
    "a block that is gone",
    { a: { disk: [{ size: 2, kind: null }] } },
    item("«  disk {\n    size = 1\n  }\n\n¦»  disk {\n    size = 2\n  }"),
  ],
  [
    "the elements of a dynamic block",
    {
      a: {
        rule: [
          { port: 22, from: ["a", "b"] },
          { port: 80, from: ["c"] },
        ],
      },
    },
    {
      "main.tf": call(
        '  rules = [\n    { port = 22, from = "a«¦,b»" },\n«¦    {\n      from = "c"\n      port = 80\n    },\n»  ]\n',
      ),
      "m/main.tf": variable("rules", "[]") + item(rules),
    },
  ],
  [
    "a block that a variable switches on",
    { a: { disk: [{ size: 8, kind: null }] } },
    {
      "main.tf": call("«¦  disk   = 8\n»"),
      "m/main.tf":
        variable("disk", "null") +
        item(
          '  dynamic "disk" {\n    for_each = var.disk != null ? [1] : []\n    content {\n      size = var.disk\n    }\n  }',
        ),
    },
  ],
  [
    "a module's default",
    { a: { size: 5 } },
    { "main.tf": call("«¦  size   = 5\n»"), "m/main.tf": variable("size", 2) + item("  size = var.size") },
  ],
  [
    "the tags of one object of a module",
    { a: { tags: { Env: "x", Owner: "me" } } },
    {
      "main.tf": call('  tags   = { Env = "x" }\n«¦  a_tags = {\n    Owner = "me"\n  }\n»'),
      "m/main.tf":
        variable("tags", "{}") +
        variable("a_tags", "{}") +
        item("  tags = merge(var.tags, var.a_tags)") +
        item("  tags = var.tags", "b"),
    },
  ],
  [
    "a shared value that has drifted everywhere",
    { a: { tags: { Env: "y" } }, b: { tags: { Env: "y" } } },
    `locals {\n  tags = { Env = "«x¦y»" }\n}\n${item("  tags = merge(local.tags, {})")}${item("  tags = local.tags", "b")}`,
  ],
  [
    "a variable file, through a factor",
    { a: { size: 7200 } },
    {
      "main.tf": variable("hours", 9) + item("  size = var.hours * 3600"),
      "terraform.tfvars": "hours = «1¦2»\r\n# end\r\n",
    },
  ],
  [
    "a variable file without the variable or a last line end",
    { a: { size: 5 } },
    {
      "main.tf": variable("size", 2) + variable("b", 1) + item("  size = var.size"),
      "terraform.tfvars": "b«¦   » = 1«¦\nsize = 5\n»",
    },
  ],
  ["the default of a root's variable", { a: { size: 5 } }, variable("size", "«2¦5»") + item("  size = var.size")],
  ["a branch", { a: { size: 7 } }, variable("env", '"prod"') + item('  size = var.env == "prod" ? «5¦7» : 2')],
  [
    "a variable in a template",
    { a: { kind: "db-new-1" } },
    variable("v", '"«old¦new»"') + item('  kind = "db-${var.v}-1"'),
  ],
  [
    "the text of a template",
    { a: { kind: "x-large" } },
    variable("v", '"x"') + item('  kind = "${var.v}-«small¦large»"'),
  ],
  [
    "an argument of format",
    { a: { kind: "t3.big" } },
    variable("v", '"«small¦big»"') + item('  kind = format("t3.%s", var.v)'),
  ],
  ["a heredoc", { a: { kind: "a\n  b\n" } }, item("  kind = <<-EOT\n    a\n«    c¦      b»\n  EOT\n  size = 1")],
  [
    "JSON in a heredoc",
    { a: { kind: '{\n  "On": "a",\n  "Action": ["get", "put"]\n}\n' } },
    variable("v", '"a"') + item('  kind = <<EOT\n{\n  "On": "${var.v}",\n  "Action": ["get"«¦, "put"»]\n}\nEOT'),
  ],
  ["JSON whose layout counts", { a: { kind: '{"a":2}' } }, item('  kind = «<<EOT\n{ "a": 1 }\nEOT¦"{\\"a\\":2}"»')],
  ["an empty string", { a: { kind: "" } }, item('  kind = "«x¦»"')],
  [
    "a template of YAML",
    { a: { size: 5, kind: "app:2" } },
    {
      "main.tf": `locals {\n  c = yamldecode(templatefile("c.yaml", { tag = "«1¦2»" }))\n}\n${item("  size = local.c.size\n  kind = local.c.a.image")}`,
      "c.yaml": "a: { image: 'app:${tag}' }\nsize: «2¦5»\n",
    },
  ],
  [
    "a template of JSON",
    { a: { kind: '{"port": 81, "cpu": 4}' } },
    {
      "main.tf": item('  kind = templatefile("t.json", { port = «80¦81» })'),
      "t.json": '{"port": ${port}, "cpu": «2¦4»}',
    },
  ],
  [
    "a template of text",
    { a: { kind: "listen 80\nworkers 4\n" } },
    { "main.tf": item('  kind = templatefile("t.conf", { port = 80 })'), "t.conf": "listen ${port}\nworkers «2¦4»\n" },
  ],
  [
    "a public part of a secret document",
    { a: { kind: "registry/app:2.0" }, b: { password: "image: registry/app:2.0\npin: s3cr3t-old\n" } },
    item('  kind = "registry/app:«1¦2».0"') +
      item(
        '  password = "image: registry/app:1.0\\npin: s3cr3t-old\\n"\n  lifecycle {\n    ignore_changes = [password]\n  }',
        "b",
      ),
  ],
  ["a list in another order", { a: { hosts: ["a", "c", "d"] } }, item('  hosts = [«"b", ¦»"a"«¦, "c", "d"»]')],
  ["jsonencode", { a: { kind: '{"a":[{"b":2}]}' } }, item("  kind = jsonencode({ a = [{ b = «1¦2» }] })")],
  [
    "one instance, through a loop",
    { y: { size: 9 } },
    `locals {\n  all = [{ name = "x", size = 1 }, { name = "y"«¦, size = 9» }]\n}
resource "acme_item" "a" {
  for_each = { for each in local.all : each.name => each }
  name     = each.key
  size     = try(each.value.size, 1)
}\n`,
  ],
  [
    "an element for a count",
    { a1: { size: 9 } },
    `${variable("sizes", "[1, «1¦9»]")}resource "acme_item" "a" {\n  count = 2\n  name  = "a\${count.index}"\n  size  = element(var.sizes, count.index)\n}\n`,
  ],
  [
    "a YAML file",
    { a: { size: 5, kind: "no", hosts: ["a", "b"], tags: { B: "2", C: "x y" } } },
    {
      "main.tf": `locals {\n  c = yamldecode(file("\${path.module}/c.yaml"))\n}\n${item("  size  = local.c.size\n  kind  = local.c.kind\n  hosts = local.c.hosts\n  tags  = local.c.tags")}`,
      "c.yaml":
        "# é\nsize: «2¦5» # two\nkind: '«x¦no»'\nhosts:\n- a\n«¦- b\n»tags:\n«  A: one\n¦»  B: \"2\"\n«¦  C: x y\n»",
    },
  ],
  [
    "the last items of YAML collections",
    { a: { hosts: [], groups: [], tags: {} } },
    {
      "main.tf": `locals {\n  c = yamldecode(file("c.yaml"))\n}\n${item("  hosts  = local.c.hosts\n  groups = local.c.groups\n  tags   = local.c.tags")}`,
      "c.yaml": "hosts:«\n  - a\n  - b¦ []»\ngroups: # who\n«- a¦  []»\ntags:«\n  A: one¦ {}»\n",
    },
  ],
  [
    "a JSON file",
    { a: { tags: { A: "${x}", C: "3" } } },
    {
      "main.tf": item('  tags = jsondecode(file("c.json")).tags'),
      "c.json": '{\n  "tags": {\n    "A": "«1¦${x}»",\n    «"B": "2"¦"C": "3"»\n  }\n}\n',
    },
  ],
  [
    "JSON syntax",
    { a: { size: 5, kind: "${x}" } },
    {
      "main.tf.json":
        '{\n  "variable": { "size": {} },\n  "resource": { "acme_item": { "a": { "name": "a", "size": "${var.size}"«¦, "kind": "$${x}"» } } }\n}\n',
      "terraform.tfvars.json": '{ "size": «2¦5» }\n',
    },
  ],
  [
    "an object that others refer to",
    { a: { size: 5 }, b: { size: 5 } },
    item("  size = «2¦5»") + item("  size = acme_item.a.size", "b"),
  ],
];

describe("drift edits", () => {
  it.each(edited)("%s", async (_, changes, given) => {
    const files = typeof given === "string" ? { "main.tf": given } : given;
    const world = cloud(sides(files, 0));
    await world.apply();
    world.change(changes);
    const result = await world.drift();
    expect(result.changes.flatMap(({ left }) => left ?? [])).toEqual([]);
    expect(Object.fromEntries(Object.keys(files).map((name) => [name, world.read(name)]))).toEqual(sides(files, 1));
    expect(await world.pending()).toEqual([]);
  });
});

const prod = { workspace: "prod", given: ["prod.tfvars"] };
const twoFiles = { "prod.tfvars": 'env = "prod"\n', "dev.tfvars": 'env = "dev"\n' };
const inEnv = (body) => `variable "env" {}\n${item(body)}`;
const twoRoots = (module) => ({
  "prod/main.tf": call("").replace("./m", "../m"),
  "dev/main.tf": call("").replace("./m", "../m"),
  "m/main.tf": module,
});

/** The last column is the reason and the place, or nothing if the marked edit is made. */
const guarded = [
  [
    "another object",
    { size: 5 },
    {},
    variable("n", 2) + item("  size = var.n") + item("  size = var.n", "b"),
    "object main.tf:2",
  ],
  [
    "another attribute",
    { size: 5 },
    {},
    variable("n", 2) + item("  size = var.n\n  kind = var.n"),
    "unproved main.tf:2",
  ],
  [
    "the number of other objects",
    { size: 2 },
    {},
    `${variable("n", 1)}${item("  size = var.n")}resource "acme_item" "b" {\n  count = var.n\n  name = "b\${count.index}"\n}\n`,
    "object main.tf:2",
  ],
  ["a reference", { size: 5 }, {}, item("  size = acme_item.b.size") + item("  size = 1", "b"), "reference main.tf:4"],
  ["a function", { kind: "x" }, {}, item('  kind = md5("a")'), "computed main.tf:4"],
  [
    "a validation",
    { size: 9 },
    {},
    `variable "n" {\n  default = 1\n  validation {\n    condition = var.n < 5\n    error_message = "No."\n  }\n}\n${item("  size = var.n")}`,
    "unproved main.tf:2",
  ],
  [
    "a condition",
    { kind: "big" },
    {},
    variable("big", false) + item('  kind = var.big ? "big" : "small"'),
    "condition main.tf:7",
  ],
  [
    "a value that also decides a condition",
    { public: false },
    {},
    `${variable("prod", true)}${item("  public = var.prod")}locals {\n  strict = !var.prod\n  limit = local.strict ? 1 : 2\n}\n`,
    "condition main.tf:7",
  ],
  [
    "one that does so in a module",
    { public: false },
    {},
    {
      "main.tf": variable("prod", true) + item("  public = var.prod") + call("  on = var.prod\n"),
      "m/main.tf": `variable "on" {}\nlocals {\n  limit = var.on ? 1 : 2\n}\n`,
    },
    "condition main.tf:7",
  ],
  [
    "a value whose tests keep their results",
    { size: 5 },
    {},
    variable("n", "«2¦5»") + item('  size = var.n\n  kind = var.n > 1 ? "many" : "one"'),
  ],
  [
    "an operand that other code reads",
    { size: 40 },
    {},
    `${variable("n", 2)}${item("  size = var.n * 10")}output "n" {\n  value = var.n\n}\n`,
    "operand main.tf:7",
  ],
  ["-var", { size: 5 }, { given: ["n=1"] }, variable("n", 2) + item("  size = var.n"), "given main.tf:1"],
  ["a deleted object", null, {}, item(""), "deleted"],
  [
    "the default of two variable files",
    { size: 5 },
    prod,
    { ...twoFiles, "prod.tfvars": 'env = "prod"\n«¦n   = 5\n»', "main.tf": variable("n", 2) + inEnv("  size = var.n") },
  ],
  [
    "their own entry",
    { size: 5 },
    prod,
    { ...twoFiles, "main.tf": inEnv("  size = { prod = «2¦5», dev = 2 }[var.env]") },
  ],
  [
    "their automatic file",
    { size: 5 },
    prod,
    {
      ...twoFiles,
      "terraform.tfvars": "n = 2\n",
      "prod.tfvars": 'env = "prod"\n«¦n   = 5\n»',
      "main.tf": variable("n", 1) + inEnv("  size = var.n"),
    },
  ],
  [
    "text beside an unknown value",
    { kind: "b-y" },
    prod,
    { ...twoFiles, "main.tf": inEnv('  kind = "${acme_item.b.name}-x"') + item("", "b") },
    "environment main.tf:5",
  ],
  [
    "a literal of two workspaces",
    { size: 5 },
    { workspace: "prod" },
    { "terraform.tfstate.d/dev/x": "", "main.tf": item("  size = 2") },
    "environment main.tf:4",
  ],
  [
    "their own entry in a YAML file",
    { size: 5 },
    { workspace: "prod" },
    {
      "terraform.tfstate.d/dev/x": "",
      "c.yaml": "prod: «2¦5»\ndev: 2\n",
      "main.tf": item('  size = yamldecode(file("c.yaml"))[terraform.workspace]'),
    },
  ],
  [
    "their shared anchor",
    { size: 5 },
    { workspace: "prod" },
    {
      "terraform.tfstate.d/dev/x": "",
      "c.yaml": "dev: &all {size: 2}\nprod: *all\n",
      "main.tf": item('  size = yamldecode(file("c.yaml"))[terraform.workspace].size'),
    },
    "environment c.yaml:1",
  ],
  [
    "a template with an unknown value",
    { size: 5 },
    { workspace: "prod" },
    {
      "terraform.tfstate.d/dev/x": "",
      "c.yaml": "name: ${name}\nsize: 2\n",
      "main.tf": item('  size = yamldecode(templatefile("c.yaml", { name = acme_item.b.name })).size') + item("", "b"),
    },
    "environment c.yaml:2",
  ],
  ["a literal of the only workspace", { size: 5 }, { workspace: "prod" }, item("  size = «2¦5»")],
  [
    "an output that another root reads",
    { size: 5 },
    { directory: "prod" },
    {
      "prod/main.tf": `${item("  size = 2")}output "size" { value = acme_item.a.size }\n`,
      "app/main.tf": `data "terraform_remote_state" "prod" {
  backend = "local"
  config  = { path = "../prod/terraform.tfstate" }
}
${item("  size = data.terraform_remote_state.prod.outputs.size")}`,
    },
    "environment prod/main.tf:4",
  ],
  ["a sensitive attribute", { password: "s3cr3t-new" }, {}, item('  password = "old"'), "secret main.tf:4"],
  [
    "a sensitive variable",
    { kind: "s3cr3t-new" },
    {},
    `variable "v" {\n  default = "old"\n  sensitive = true\n}\n${item("  kind = var.v")}`,
    "secret main.tf:1",
  ],
  [
    "one that is made nonsensitive",
    { kind: "s3cr3t-new" },
    {},
    `variable "v" {\n  default = "old"\n  sensitive = true\n}\n${item("  kind = nonsensitive(var.v)")}`,
    "secret main.tf:1",
  ],
  [
    "a secret from a variable file, through a module",
    { password: "s3cr3t-new" },
    {},
    {
      "main.tf": `variable "pin" {}\n${call("  pin = var.pin\n")}`,
      "m/main.tf": `variable "pin" { sensitive = true }\n${item("  password = var.pin")}`,
      "terraform.tfvars": '# mine\npin = "s3cr3t-old"\n',
    },
    "secret terraform.tfvars:2",
  ],
  [
    "a secret beside a public variable",
    { kind: "me:s3cr3t-new" },
    {},
    {
      "main.tf": `variable "user" {}\nvariable "pin" { sensitive = true }\n${item('  kind = "${var.user}:${var.pin}"')}`,
      "terraform.tfvars": 'user = "me"\npin = "s3cr3t-old"\n',
    },
    "secret terraform.tfvars:2",
  ],
  [
    "the copy of a secret",
    { kind: "url?s3cr3t-old" },
    {},
    item('  kind = "x"') + item('  password = "s3cr3t-old"', "b"),
    "secret main.tf:4",
  ],
  ["a secret's name", { tags: { DB_PASSWORD: "s3cr3t-new" } }, {}, item("  tags = {}"), "secret main.tf:4"],
  [
    "a secret in JSON",
    { kind: '[{"name":"API_TOKEN","value":"s3cr3t-new"}]' },
    {},
    item("  kind = jsonencode([])"),
    "secret main.tf:4",
  ],
  ["a password in an address", { hosts: ["pg://me:s3cr3t-new@db"] }, {}, item("  hosts = []"), "secret main.tf:4"],
];

describe("drift and its limits", () => {
  it.each(guarded)("%s", async (_, change, run, given, reason) => {
    const files = typeof given === "string" ? { "main.tf": given } : given;
    const world = cloud(sides(files, 0));
    await world.apply(run);
    world.change({ a: change });
    const { changes } = await world.drift(run);
    const place = ({ place }) =>
      place ? ` ${path.relative(world.top, place.file).replaceAll(path.sep, "/")}:${place.line}` : "";
    expect(changes.map((each) => each.left && each.left.reason + place(each))).toEqual([reason]);
    expect(Object.fromEntries(Object.keys(files).map((name) => [name, world.read(name)]))).toEqual(sides(files, 1));
    expect(JSON.stringify(changes)).not.toContain("s3cr3t");
  });

  it("leaves the author's changes in place, and reads each object once", async () => {
    const text = (size, groups, kind) =>
      item(`  size   = ${size}\n  groups = ${groups}\n  kind   = "${kind}"`) + item("  size = 1", "b");
    const world = cloud({ "main.tf": text(1, '["a"]', "x") });
    await world.apply();
    world.write({ "main.tf": text(2, '["a", "mine"]', "x") });
    world.change({ a: { size: 3, groups: ["a", "theirs"], kind: "y" } });
    const { changes } = await world.drift();
    expect(world.reads.sort()).toEqual(["a", "b"]);
    expect(changes.map(({ attribute, summary, left }) => [attribute, summary, left?.reason])).toEqual([
      ["groups", '+ "theirs"', undefined],
      ["kind", '"x" → "y"', undefined],
      ["size", "2 → 3", "pending"],
    ]);
    expect(world.read("main.tf")).toBe(text(2, '["a", "mine", "theirs"]', "y"));
  });

  it("keeps only what is selected, and still guards the rest", async () => {
    const text =
      variable("n", 1) + item('  size = var.n\n  kind = "«x¦y»"') + item('  size = var.n\n  kind = "x"', "b");
    const world = cloud({ "main.tf": side(text, 0) });
    await world.apply();
    world.change({ a: { size: 2, kind: "y" }, b: { kind: "y" } });
    const { changes } = await world.drift({}, { targets: ["acme_item.a"] });
    expect(changes.map(({ left }) => left?.ignore.rule)).toEqual([undefined, "lifecycle { ignore_changes = [size] }"]);
    expect(world.read("main.tf")).toBe(side(text, 1));
  });

  it("edits an argument that is only read back through a computed attribute", async () => {
    const text = `resource "acme_manifest" "a" {
  name     = "a"
  manifest = { spec = { size = «1¦3», ports = [80«¦, 443»] } }
}\n`;
    const world = cloud({ "main.tf": side(text, 0) });
    await world.apply();
    world.change({ a: { object: toValue({ spec: { size: 3, ports: [80, 443] } }) } });
    const { changes } = await world.drift();
    expect(changes.map(({ attribute, left }) => [attribute, left])).toEqual([
      ["object.spec.ports", undefined],
      ["object.spec.size", undefined],
    ]);
    expect(world.read("main.tf")).toBe(side(text, 1));
    expect((await world.drift()).changes).toEqual([]);
  });

  it("leaves such an argument if the edit changes another part of it", async () => {
    const text = `${variable("n", 1)}resource "acme_manifest" "a" {
  name     = "a"
  manifest = { least = var.n, most = var.n }
}\n`;
    const world = cloud({ "main.tf": text });
    await world.apply();
    world.change({ a: { object: toValue({ least: 1, most: 3 }) } });
    const { changes } = await world.drift();
    expect(changes.map(({ left }) => left)).toEqual([
      { reason: "unproved", detail: "With the edit, the plan changes the object in another way." },
    ]);
    expect(world.read("main.tf")).toBe(text);
  });

  it("lists a setting that only a computed attribute shows, and no time", async () => {
    const world = cloud({ "main.tf": 'resource "acme_release" "a" {\n  name = "a"\n  values = "x"\n}\n' });
    await world.apply();
    world.change({ a: { checked_at: "2" } });
    expect((await world.drift()).changes).toEqual([]);
    world.change({ a: { deployed_values: "y" } });
    expect((await world.drift()).changes).toMatchObject([{ summary: '"x" → "y"', left: { reason: "reported" } }]);
  });

  it("lets a person overrule the scanner for one object, but no mark", async () => {
    const world = cloud({ "main.tf": item('  password = "old"\n  tags = {}') + item("  tags = {}", "b") });
    await world.apply();
    world.change({ a: { password: "s3cr3t-new", tags: { Token: "bus" } }, b: { tags: { Token: "tram" } } });
    const { changes } = await world.drift({}, { notSecret: ["acme_item.a"] });
    expect(changes.map(({ left }) => left && [left.reason, left.isScanned])).toEqual([
      ["secret", undefined],
      undefined,
      ["secret", true],
    ]);
    expect(world.read("main.tf").match(/bus|tram|s3cr3t/g)).toEqual(["bus"]);
  });

  it("finds the secrets among the values from outside, for other views of the plan", async () => {
    const world = cloud({ "main.tf": item('  tags = { Token = "own" }') });
    await world.apply();
    world.change({ a: { kind: "x", tags: { Token: "own", PGPASSWORD: "s3cr3t-new" } } });
    expect(secretsInDriftedValues(await world.plan())).toEqual(["s3cr3t-new"]);
  });

  it("points to the comment on an edited line", async () => {
    const world = cloud({ "main.tf": item('  size = 900 // 15 minutes\n  kind = "a #1"') });
    await world.apply();
    world.change({ a: { size: 60, kind: "b" } });
    const { changes } = await world.drift();
    expect(changes.map(({ comments }) => comments?.map(({ line }) => line))).toEqual([undefined, [4]]);
  });

  it.each([
    { text: '  description = "Up to 60 jobs"', isStale: true },
    { text: '  description = "In a 1-minute period"', isStale: true },
    { text: '  kind = <<X\n{\n"description": "Keep 60"\n}\nX', isStale: true, line: 7 },
    { text: "  # Never below 60.", isStale: true },
    { text: "  # See ticket 600.", isStale: false },
    { text: '  description = "Counts 5xx of ${lower("60")}"', isStale: false },
  ])("points to prose that states the old value: $text", async ({ text, isStale, line = 5 }) => {
    const main = `resource "acme_item" "a" {\n  name = "a"\n  size = var.n\n\n${text}\n}\n${variable("n", 1)}`;
    const world = cloud({ "main.tf": main, "terraform.tfvars": "n = 60\n" });
    await world.apply();
    world.change({ a: { size: 120 } });
    const { changes } = await world.drift();
    expect(changes[0].comments?.map((place) => placeIn(world, place))).toEqual(
      isStale ? [`main.tf:${line}`] : undefined,
    );
  });

  it("does not point to a description that the edit itself corrects", async () => {
    const world = cloud({ "main.tf": item('  description = "For orders"') });
    await world.apply();
    world.change({ a: { description: "For orders and refunds" } });
    const { changes } = await world.drift();
    expect(changes.map(({ comments }) => comments)).toEqual([undefined]);
  });

  it("masks the secrets beside an edit", async () => {
    const main = `variable "pin" { sensitive = true }\n${variable("replicas", 1)}${item("  size = var.replicas")}`;
    const world = cloud({ "main.tf": main, "terraform.tfvars": "pin = 12\n" });
    await world.apply();
    world.change({ a: { size: 2 } });
    const { files } = await world.drift();
    expect(files[0].masked).toEqual({
      before: "pin = (sensitive value)\n",
      after: "pin = (sensitive value)\nreplicas = 2\n",
    });
  });
});

const placeIn = (world, { file, line }) => `${path.relative(world.top, file).replaceAll(path.sep, "/")}:${line}`;

describe("files that Git ignores", () => {
  const main = (value) => variable("n", value) + variable("env", '""') + item("  size = var.n");
  // The last columns are the reason why the change is left, and the edited files that are reported as ignored.
  it.each([
    ["get no new variable", {}, { "main.tf": main("«2¦5»"), "terraform.tfvars": "" }, undefined, []],
    [
      "give way to an earlier file",
      { given: ["tracked.tfvars", "own.tfvars"] },
      { "main.tf": main(2), "tracked.tfvars": "«¦n = 5\n»", "own.tfvars": "" },
      undefined,
      [],
    ],
    ["leave a default that others use", prod, { "main.tf": main(2), ...twoFiles }, "environment", []],
    [
      "are edited where they have the value",
      {},
      { "main.tf": main(1), "terraform.tfvars": "n = «2¦5»\n" },
      undefined,
      ["terraform.tfvars"],
    ],
  ])("%s", async (_, run, files, reason, ignored) => {
    const world = cloud({ ...sides(files, 0), ".gitignore": "*.tfvars\n" });
    rmSync(path.join(world.top, ".git"), { recursive: true });
    execFileSync("git", ["init", "--quiet"], { cwd: world.top });
    if ("tracked.tfvars" in files) execFileSync("git", ["add", "--force", "tracked.tfvars"], { cwd: world.top });
    await world.apply(run);
    world.change({ a: { size: 5 } });
    const result = await world.drift(run);
    expect(result.changes.map(({ left }) => left?.reason)).toEqual([reason]);
    expect(result.files.flatMap((file) => (file.isIgnored ? path.basename(file.path) : []))).toEqual(ignored);
    expect(Object.fromEntries(Object.keys(files).map((name) => [name, world.read(name)]))).toEqual(sides(files, 1));
  });
});

describe("the rule that ignores a value", () => {
  const size = '  size = length("x")';
  const rule = "lifecycle { ignore_changes = [size] }";
  it.each([
    ["is a new block", {}, { "main.tf": item(size) }, ["main.tf:1", rule, undefined, undefined]],
    [
      "goes into the block that there is",
      {},
      { "main.tf": item(`${size}\n  lifecycle {\n    prevent_destroy = true\n  }`) },
      ["main.tf:5", "ignore_changes = [size]", "lifecycle", undefined],
    ],
    [
      "goes into the list that there is",
      {},
      { "main.tf": item(`${size}\n  lifecycle {\n    ignore_changes = [kind]\n  }`) },
      ["main.tf:6", "size", "ignore_changes", undefined],
    ],
    ["names other roots", { directory: "prod" }, twoRoots(item(size)), ["m/main.tf:1", rule, undefined, ["dev"]]],
    [
      "names other variable files",
      prod,
      { ...twoFiles, "main.tf": inEnv(size) },
      ["main.tf:2", rule, undefined, ["dev.tfvars"]],
    ],
    [
      "names other objects",
      {},
      {
        "main.tf": call('  name = "a"\n') + call('  name = "b"\n').replace('"m"', '"n"'),
        "m/main.tf": `resource "acme_item" "a" {\n  name = var.name\n${size}\n}\nvariable "name" {}\n`,
      },
      ["m/main.tf:1", rule, undefined, ["module.n.acme_item.a"]],
    ],
  ])("%s", async (_, run, files, want) => {
    const world = cloud(files);
    await world.apply(run);
    world.change({ a: { size: 5 } });
    const [
      {
        left: { ignore },
      },
    ] = (await world.drift(run)).changes;
    expect([placeIn(world, ignore), ignore.rule, ignore.into, ignore.shared]).toEqual(want);
  });
});

describe("the place of an edit", () => {
  const main = variable("kind", '"x"') + variable("size", 2) + item("  kind = var.kind\n  size = var.size");
  it.each([
    ["a variable file", { "main.tf": main, "terraform.tfvars": "# one\n# two\n" }, "terraform.tfvars", [3, 4]],
    ["one without a last line end", { "main.tf": main, "terraform.tfvars": "size = 2" }, "terraform.tfvars", [2, 1]],
    ["an empty one in JSON", { "main.tf": main, "terraform.tfvars.json": "{}\n" }, "terraform.tfvars.json", [2, 3]],
    ["a module's call", { "main.tf": call(""), "m/main.tf": main }, "main.tf", [3, 4]],
    ["a line that has moved", { "main.tf": `${item("  size = local.n")}locals {\n  n = 2\n}\n` }, "main.tf", [5, 8]],
  ])("is its line in the edited file: %s", async (_, files, file, lines) => {
    const world = cloud(files);
    await world.apply();
    world.change({ a: { kind: "y", size: 5 } });
    const { changes } = await world.drift();
    expect(changes.map(({ place }) => placeIn(world, place))).toEqual(lines.map((line) => `${file}:${line}`));
  });
});

it.each([
  ["2628000 * 12 * 3", 157680000, "157680000"],
  ["60 * 60 * 24", 172800, "172800"],
  ["30 + 5", 40, "40"],
  ["60 * 5", 90, "90"],
  ["60 * 60 * 3", 21600, "60 * 60 * 6"],
  ["7 * 24 * 3600", 1209600, "14 * 24 * 3600"],
  ["local.day * 7", 1209600, "local.day * 14"],
])("edits %s to give %d as %s", async (old, size, want) => {
  const code = (expression) => `locals {\n  day = 86400\n}\n${item(`  size = ${expression}`)}`;
  const site = cloud({ "main.tf": code(old) });
  await site.apply();
  site.change({ a: { size } });
  await site.drift();
  expect(site.read("main.tf")).toBe(code(want));
});
