// @module-tag long
import { describe, expect, it } from "vitest";
import { cloud } from "./testdata/cloud.js";

/** In a text, `«old¦new»` marks what the edit replaces. */
const sides = (files, index) =>
  Object.fromEntries(
    Object.entries(files).map(([name, text]) => [
      name,
      text.replace(/«([^¦]*)¦([^»]*)»/g, (_, ...both) => both[index]),
    ]),
  );
const item = (body, name = "a") => `resource "acme_item" "${name}" {\n  name = "${name}"\n\n${body}\n}\n`;
const added = (name, description, type, value) =>
  `«¦\nvariable "${name}" {\n  description = "${description}"\n  type        = ${type}\n  default     = ${value}\n}\n»`;

const prod = { workspace: "prod", given: ["prod.tfvars"] };
/** A root with two variable files. `set` is what production's file gains. */
const twoFiles = (main, variable, set) => ({
  "main.tf": main,
  "variables.tf": `variable "env" {}\n${variable}`,
  "prod.tfvars": `env = "prod"\n«¦\n${set}»`,
  "dev.tfvars": 'env = "dev"\n',
});

const narrowed = [
  [
    "a long name, without the words that another block has too",
    { shop_priority_delivery_backlog_delay_item_warning: { size: 5 } },
    prod,
    twoFiles(
      item(
        "  size = «2¦var.priority_backlog_delay_warning_size»",
        "shop_priority_delivery_backlog_delay_item_warning",
      ) + item("  size = 2", "shop_bulk_delivery_backlog_delay_item_warning"),
      added(
        "priority_backlog_delay_warning_size",
        "Sets size of acme_item.shop_priority_delivery_backlog_delay_item_warning",
        "number",
        2,
      ),
      "priority_backlog_delay_warning_size = 5\n",
    ),
  ],
  [
    "a literal",
    { a: { size: 5 } },
    prod,
    twoFiles(
      item('  size = «"2"¦var.a_size»'),
      added("a_size", "Sets size of acme_item.a", "number", 2),
      "a_size = 5\n",
    ),
  ],
  [
    "an argument that is not written",
    { a: { public: true } },
    prod,
    twoFiles(
      item("  size«¦  » = 1«¦\n  public = var.a_public»"),
      added("a_public", "Sets public of acme_item.a, unless it is null", "bool", null),
      "a_public = true\n",
    ),
  ],
  [
    "a template that the new text does not fit",
    { a: { kind: "other" } },
    prod,
    twoFiles(
      item('  kind = «¦coalesce(var.a_kind, »"in (${var.env})"«¦)»'),
      added("a_kind", "Sets kind of acme_item.a, unless it is null", "string", null),
      'a_kind = "other"\n',
    ),
  ],
  ...["!local.is_test", "local.is_live", 'var.env != "dev"'].map((test) => [
    `the result of ${test}`,
    { a: { public: false } },
    prod,
    twoFiles(
      `locals {\n  is_test = !contains(["prod"], var.env)\n  is_live = var.env == "prod"\n}\n${item(`  public = «¦coalesce(var.a_public, »${test}«¦)»`)}${item("  kind = var.env", "b")}`,
      added("a_public", "Sets public of acme_item.a, unless it is null", "bool", null),
      "a_public = false\n",
    ),
  ]),
  [
    "two variables in a file without a last line end",
    { a: { kind: "y", size: 5 } },
    prod,
    {
      ...twoFiles(item('  kind = «"x"¦var.a_kind»\n  size = «2¦var.a_size»'), "", 'a_kind = "y"\n\na_size = 5\n'),
      "variables.tf": `variable "env" {}«¦\n»${added("a_kind", "Sets kind of acme_item.a", "string", '"x"')}${added("a_size", "Sets size of acme_item.a", "number", 2)}`,
    },
  ],
  [
    "two tags",
    { a: { tags: { Env: "prod", A: "1", B: "2" } } },
    prod,
    twoFiles(
      `locals {\n  tags = { Env = var.env }\n}\n${item("  tags = «local.tags¦merge(local.tags, var.a_extra_tags)»")}${item("  tags = local.tags", "b")}`,
      added("a_extra_tags", "Added to tags of acme_item.a", "map(string)", "{}"),
      'a_extra_tags = {\n  A = "1"\n  B = "2"\n}\n',
    ),
  ],
  [
    "an element in a document",
    { a: { kind: '{"Action":["get","put"]}' } },
    prod,
    twoFiles(
      item('  kind = jsonencode({ Action = «["get"]¦concat(["get"], var.a_kind_extra_action)» })'),
      added("a_kind_extra_action", "Added to kind.Action of acme_item.a", "list(string)", "[]"),
      'a_kind_extra_action = ["put"]\n',
    ),
  ],
  [
    "a list that has lost an element",
    { a: { hosts: ["x"] } },
    prod,
    twoFiles(
      item('  hosts = «["x", "y"]¦var.a_hosts»'),
      added("a_hosts", "Sets hosts of acme_item.a", "list(string)", '["x", "y"]'),
      'a_hosts = ["x"]\n',
    ),
  ],
  [
    "a nested block",
    { a: { rule: [{ port: 22, from: null }] } },
    prod,
    twoFiles(
      item(
        '  size = 1«¦\n\n  dynamic "rule" {\n    for_each = var.a_extra_rule\n\n    content {\n      port = rule.value.port\n    }\n  }»',
      ),
      added("a_extra_rule", "Added to rule of acme_item.a", "any", "[]"),
      "a_extra_rule = [\n  {\n    port = 22\n  },\n]\n",
    ),
  ],
  [
    "one instance",
    { y: { size: 5 } },
    prod,
    twoFiles(
      'resource "acme_item" "a" {\n  for_each = toset(["x", "y"])\n  name     = each.key\n  size     = «2¦lookup(var.a_size, each.key, 2)»\n}\n',
      added("a_size", "Sets size of acme_item.a, by the key of the instance", "map(number)", "{}"),
      "a_size = {\n  y = 5\n}\n",
    ),
  ],
  [
    "one instance in a module that only this root calls",
    { y: { size: 5 } },
    {},
    {
      "main.tf": 'module "m" {\n  source = "./m"\n«¦  a_size = {\n    y = 5\n  }\n»}\n',
      "m/main.tf": `resource "acme_item" "a" {\n  for_each = toset(["x", "y"])\n  name     = each.key\n  size     = «2¦lookup(var.a_size, each.key, 2)»\n}\n${added("a_size", "Sets size of acme_item.a, by the key of the instance", "map(number)", "{}")}`,
    },
  ],
  [
    "a literal in a module, through the root",
    { a: { size: 5 } },
    prod,
    {
      ...twoFiles(
        'module "db" {\n  source = "./m"\n«¦  a_size = var.db_a_size\n»}\n',
        added("db_a_size", "Sets a_size of module.db", "number", 2),
        "db_a_size = 5\n",
      ),
      "m/main.tf": item("  size = «2¦var.a_size»") + added("a_size", "Sets size of acme_item.a", "number", 2),
    },
  ],
  [
    "a module of two roots",
    { a: { size: 5 } },
    { directory: "prod" },
    {
      "prod/main.tf": 'module "m" {\n  source = "../m"\n«¦  a_size = 5\n»}\n',
      "dev/main.tf": 'module "m" {\n  source = "../m"\n}\n',
      "m/main.tf": item("  size = «2¦var.a_size»") + added("a_size", "Sets size of acme_item.a", "number", 2),
    },
  ],
  [
    "a table by environment",
    { a: { size: 5 } },
    { workspace: "prod" },
    {
      "terraform.tfstate.d/dev/x": "",
      "main.tf": `locals {
  stages = {
    dev  = { kind = "x"«¦, a_size = 2» }
    prod = { kind = "y"«¦, a_size = 5» }
  }
  stage = local.stages[terraform.workspace]
}\n${item("  kind = local.stage.kind\n  size = «2¦local.stage.a_size»")}`,
    },
  ],
  [
    "workspaces without files",
    { a: { size: 5 } },
    { workspace: "prod" },
    {
      "terraform.tfstate.d/dev/x": "",
      "main.tf": item('  kind = terraform.workspace\n  size = «2¦terraform.workspace == "prod" ? 5 : 2»'),
    },
  ],
  [
    "a tag of one object in one environment's code",
    { a: { tags: { A: "1", B: "2" } } },
    {},
    {
      "main.tf": `locals {\n  tags = { A = "1" }\n}\n${item('  tags = «local.tags¦merge(local.tags, { B = "2" })»')}${item("  tags = local.tags", "b")}`,
    },
  ],
];

describe("a value in shared code", () => {
  it.each(narrowed)("%s", async (_, change, run, files) => {
    const world = cloud(sides(files, 0));
    await world.apply(run);
    world.change(change);
    const { changes } = await world.drift(run);
    expect(changes.flatMap(({ left }) => left ?? [])).toEqual([]);
    expect(Object.fromEntries(Object.keys(files).map((name) => [name, world.read(name)]))).toEqual(sides(files, 1));
    expect(await world.pending(run)).toEqual([]);
  });

  it("is left at the argument, and not at the test behind it, if no variable fits", async () => {
    const locals = 'locals {\n  is_test = !contains(["default"], terraform.workspace)\n}\n';
    const world = cloud({
      "main.tf": 'module "m" {\n  source = "./node_modules/m"\n}\n',
      "node_modules/m/locals.tf": locals,
      "node_modules/m/main.tf": item("  public = !local.is_test\n  kind = terraform.workspace"),
    });
    await world.apply();
    world.change({ a: { public: false } });
    const { changes } = await world.drift();
    const place = { file: expect.stringMatching(/main\.tf$/), line: 4 };
    expect(changes).toMatchObject([{ left: { reason: "operand" }, place }]);
  });

  it("is kept a second time in the variable that it has got", async () => {
    const world = cloud(sides(twoFiles(item("  size = 2"), "", ""), 0));
    for (const size of [5, 8]) {
      await world.apply(prod);
      world.change({ a: { size } });
      await world.drift(prod);
    }
    expect(world.read("prod.tfvars")).toBe('env = "prod"\n\na_size = 8\n');
  });
});

describe("a wider edit", () => {
  const main = `locals {\n  n = «2¦var.a_size»\n}\n${item("  size = local.n")}${item("  zone = local.n", "b")}`;
  const files = twoFiles(main, added("a_size", "Sets size of acme_item.a", "number", 2), "a_size = 5\n");
  const reach = { objects: ["acme_item.b (replaced)"], environments: [] };

  async function drifted() {
    const world = cloud(sides(files, 0));
    await world.apply(prod);
    world.change({ a: { size: 5 } });
    return world;
  }

  it("is all that one instance of count gets", async () => {
    const counted = 'resource "acme_item" "a" {\n  count = 2\n  name  = "a${count.index}"\n  size  = 2\n}\n';
    const world = cloud(sides(twoFiles(counted, "", ""), 0));
    await world.apply(prod);
    world.change({ a0: { size: 5 } });
    const { changes, files: edited } = await world.drift(prod);
    expect(changes).toMatchObject([{ wider: { objects: ["acme_item.a[1]"], environments: [] } }]);
    expect(edited).toEqual([]);
  });

  it("is offered with all that it changes, and not made", async () => {
    const result = await (await drifted()).drift(prod, { allowWider: ["acme_item.b"] });
    expect(result.changes).toMatchObject([{ left: { reason: "object" }, wider: reach, place: { line: 2 } }]);
    expect(result.changes[0].wider.files.map(({ after }) => after)).toContain(sides(files, 1)["main.tf"]);
    expect(result.files).toEqual([]);
  });

  it("is made for an address that allows it, and spares the other environments", async () => {
    const world = await drifted();
    const { changes } = await world.drift(prod, { allowWider: ["acme_item.a"] });
    expect(changes.map(({ left, wider }) => [left, wider])).toEqual([[undefined, { ...reach, files: [] }]]);
    expect(Object.fromEntries(Object.keys(files).map((name) => [name, world.read(name)]))).toEqual(sides(files, 1));
    expect(await world.pending(prod)).toEqual(["b"]);
  });
});
