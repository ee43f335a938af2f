import { withTarget } from "@landform/dialect";
import { expect, it } from "vitest";
import { plan } from "../../operations/plan.js";
import { applied, contextFor, planRequest, tofu } from "../../testing/engine-fixture.js";
import { TestCloud } from "../../testing/test-provider.js";

const item = "local.items[count.index]";
const each = (name, ...lines) =>
  `resource "test_object" "${name}" {\ncount = length(local.items)\n${lines.join("\n")}\n}\n`;
const [named, forced] = [each("a", `name = ${item}`), each("a", `fixed = ${item}`)];
const child = each("b", "fixed = test_object.a[count.index].id");
const calls = `module "m" {\nsource = "./one"\ncount = length(local.items)\nitem = ${item}\n}\n`;
const list = (source) => `module "m" {\nsource = "${source}"\nitems = local.items\n}\n`;
const listModule = `variable "items" {}\nlocals { items = var.items }\n${forced}`;
const modules = {
  "one/main.tf": 'variable "item" {}\nresource "test_object" "a" { name = var.item }',
  "set/main.tf": 'variable "items" { type = set(string) }\nresource "test_object" "b" { count = length(var.items) }',
  "own/main.tf": listModule,
  "acme/list/test/main.tf": listModule,
};

/** The details of the warnings after the list has changed. Each letter is an item. */
async function warnings(code, before, after, { newCode = code, dialect = tofu, wrap = "" } = {}) {
  const files = (text, items) => ({
    "main.tf": `locals { items = ${wrap}(${JSON.stringify([...items])}) }\n${text}`,
    ...modules,
  });
  const cloud = new TestCloud();
  const { state: priorState } = await applied(files(code, before), { cloud });
  const context = await contextFor(files(newCode, after), cloud, dialect);
  const { diagnostics } = await plan(context, { ...planRequest, priorState });
  return diagnostics.map(({ detail }) => detail);
}

const movesIn = (detail) =>
  Array.from(detail.matchAll(/state mv '(.*)' '(.*)'/g), ([, from, to]) => `${from}>${to}`)
    .join(" ")
    .replaceAll(/test_object\.|module\.|[[\]]/g, "");

it.each([
  ["the first name is removed", named, "pqr", "qr", "a0>a3 a1>a0 a2>a1"],
  ["a name is inserted", named, "pr", "pqr", "a1>a2"],
  ["names are rotated", named, "pqr", "qrp", "a0>a3 a1>a0 a2>a1 a3>a2"],
  ["a forcing argument shifts", forced, "pqr", "pr", "a1>a3 a2>a1"],
  ["a nameless object would be destroyed", each("a", `value = ${item}`), "pq", "q", "a0>a2 a1>a0"],
  ["a child has only unknown values", forced + child, "q", "pq", "a0>a1 b0>b1"],
  ["a block has no arguments", named + each("b"), "q", "pq", "a0>a1 b0>b1"],
  ["another block is numbered", named + each("b", 'name = "n${count.index}"'), "pq", "q", "a0>a2 a1>a0"],
  ["another list is as long", `${named}resource "test_object" "b" { count = 2 }`, "pq", "qp", "a0>a2 a1>a0 a2>a1"],
  ["module calls shift", calls, "pq", "q", "m0>m2 m1>m0"],
  ["a list shifts in a module", list("./own"), "q", "pq", "m.a0>m.a1"],
])("gives one warning with the moves if %s", async (_, code, before, after, moves) => {
  expect((await warnings(code, before, after)).map(movesIn)).toEqual([moves]);
});

it.each([
  ["an item is appended", named + child, "pq", "pqr"],
  ["the last item is removed", forced + child, "pqr", "pq"],
  ["one item changes", forced, "pqr", "pxr"],
  ["one item becomes like another", forced, "pqr", "qqr"],
  ["values trade places", each("a", `value = ${item}`), "pq", "qp"],
  ["the names are numbers", each("a", 'name = "n${count.index}"', `fixed = ${item}`), "pqr", "qr"],
  ["a module call is appended", calls, "p", "pq"],
])("is quiet if %s", async (_, code, before, after) => {
  expect(await warnings(code, before, after)).toEqual([]);
});

it("names both remedies with their environment, and no value", async () => {
  const options = { dialect: withTarget(tofu, { root: "app@dev" }), wrap: "sensitive" };
  const code = (named + child).replaceAll("length(local.items)", "nonsensitive(length(local.items))");
  const [detail] = await warnings(code, ["shush"], ["hush", "shush"], options);
  expect(detail.split("\n").filter((line) => line.startsWith(" "))).toEqual([
    "  landform -root=app@dev state mv 'test_object.a[0]' 'test_object.a[1]'",
    "  landform -root=app@dev state mv 'test_object.b[0]' 'test_object.b[1]'",
    "  landform -root=app@dev moves -write",
  ]);
  expect(detail).not.toContain("hush");
});

it("offers only commands for other people's modules", async () => {
  const [detail] = await warnings(list("acme/list/test"), "q", "pq");
  expect([movesIn(detail), detail.includes("for_each")]).toEqual(["m.a0>m.a1", false]);
});

it("uses the stored addresses while a rename is pending", async () => {
  const newCode = `${each("z", `name = ${item}`)}moved {\nfrom = test_object.a\nto = test_object.z\n}`;
  expect((await warnings(named, "pq", "q", { newCode })).map(movesIn)).toEqual(["a0>a2 a1>a0"]);
});

it("names an argument that stays with the index", async () => {
  const [detail] = await warnings(each("a", `name = ${item}`, 'fixed = "f${count.index}"'), "pq", "q");
  expect(detail).toContain("the value that it has now for test_object.a.fixed");
});

const settings =
  'locals {\nsize = 2\nall = { default = { queues = local.items, users = ["x", "y"] } }\nenv = local.all[terraform.workspace]\n}\n';
const [queues, users] = ["queues", "users"].map((name) => `local.all[terraform.workspace].${name}`);
const counting = (count, code = each("b")) => code.replace("length(local.items)", count);
const queue = counting(`length(${queues})`, each("a", `name = ${queues}[count.index]`));

it.each([
  ["counts the list through a local value", queue + counting('length(local.env["queues"])')],
  ["can be turned off", named + counting("local.size > 0 ? length(local.items) : 0")],
  ["counts the shifted block", named + counting("length(test_object.a)")],
  ["is attached, and has the same number", counting("local.size", forced) + counting("local.size", child)],
])("moves a block that %s", async (_, code) => {
  expect((await warnings(settings + code, "pq", "qp")).map(movesIn)).toEqual(["a0>a2 a1>a0 a2>a1 b0>b2 b1>b0 b2>b1"]);
});

it.each([
  ["counts the list under a constant key", queue + counting("length(local.all.default.queues)")],
  ["counts a list under a computed key", queue + counting('length(local.env[lower("QUEUES")])')],
  ["counts the list in a rebuilt map", queue + counting("length({ for k, v in local.env : k => v }.queues)")],
  ["counts the list as a fallback", queue + counting('length(lookup(local.env, "other", local.items))')],
  ["has a plain number", named + counting("2")],
  ["has a plain number, and indexes the list", named + counting("2", each("b", `value = length(${item})`))],
  ["counts the sorted list", named + counting("length(sort(local.items))")],
  ["gets the list as a set", named + list("./set")],
  ["shares only a number", counting("local.size", named) + counting("local.size")],
  ["is attached, but counts another list", forced + counting(`length(${users})`, child)],
  [
    "shares a list that has not shifted",
    counting(`length(${users})`, each("a", `fixed = ${item}`, `value = ${users}[count.index]`)) +
      counting(`length(${users})`),
  ],
])("only names a block that %s", async (_, code) => {
  const [detail] = await warnings(settings + code, "pq", "qp");
  expect(movesIn(detail)).toBe("a0>a2 a1>a0 a2>a1");
  expect(detail).toMatch(/do not cover \S*test_object\.b\./);
});

it.each([
  ["counts another list of the map", counting(`length(${users})`)],
  ["looks up another list", counting('length(try(lookup(local.env, "users", []), []))')],
  ["has a plain number, and indexes another list", counting("2", each("b", "value = local.env.users[count.index]"))],
])("does not name a block that %s", async (_, code) => {
  const [detail] = await warnings(settings + queue + code, "pq", "qp");
  expect(movesIn(detail)).toBe("a0>a2 a1>a0 a2>a1");
  expect(detail).not.toContain("test_object.b");
});
