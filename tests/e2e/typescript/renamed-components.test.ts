// @module-tag long
import { expect, it } from "vitest";
import { warmSandboxes } from "./warm-sandbox.js";

const warmSandbox = warmSandboxes();

const program = (code) => `import { component, each, module, moved, resource } from "landform/config";
  const password = (name = "password", more = {}) => resource("random_password", name, { length: 20, ...more });
  const named = (name, text, more = {}) => resource("terraform_data", name, { triggers_replace: text, ...more });
  const service = (key, text, more = () => {}) => component(key, () => {
    named("table", text);
    named("user", password().result);
    more();
  });
  ${code}\n`;
const files = {
  "inner/main.tf": `variable "text" {}
    resource "terraform_data" "a" { triggers_replace = var.text }
    resource "random_password" "b" { length = 9 }`,
};
const call = (from, to) => `moved({ from: "${from}", to: "${to}" });`;

async function edited(before, after, file = "main.tf.ts", others = {}) {
  const box = warmSandbox({ ...files, ...others, [file]: before });
  const run = async (...args) => {
    const { code, stdout, stderr } = await box.run([...args, "-no-color"]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    return stdout;
  };
  await run("init");
  await run("apply", "-auto-approve");
  box.write({ [file]: after });
  await run("init");
  return { box, run };
}

const callsIn = (text) => text.match(/moved\(\{.*?\}\);/g) ?? [];
const renamed = (code, from = "orders", to = "sales") => [
  code.replaceAll("KEY", from),
  code.replaceAll("KEY", to),
  [call(from, to)],
];

it.each([
  ["a component", ...renamed('service("KEY", "t")')],
  ["one without a secret", ...renamed('component("KEY", () => named("table", "t"))')],
  ["one around another", ...renamed('service("KEY", "t", () => service("db", "u"))')],
  ["one that has only another", ...renamed('component("KEY", () => service("db", "u"))')],
  ["a module inside", ...renamed('service("KEY", "t", () => module("m", { source: "./inner", text: "u", count: 1 }))')],
  ["equal instances", ...renamed('service("KEY", "t", () => password("all", { count: 2 }))')],
  [
    "a loop of which one instance is evident",
    ...renamed(
      `named("stays", "x"); service("KEY", "t", () => named("all", each.value, { for_each: { a: "x", b: "y" } }))`,
    ),
  ],
  ["a key that gets longer", ...renamed('service("KEY", "t")', "api", "api_v2")],
  ["a key that starts another", ...renamed('service("KEY", "t"); service("api_v2", "u")', "api", "web")],
  [
    "an inner one",
    'service("app", "t", () => service("db", "u"))',
    'service("app", "t", () => service("store", "u"))',
    [call("app_db", "app_store")],
  ],
  [
    "an inner and an outer one",
    'service("app", "t", () => service("db", "u"))',
    'service("shop", "t", () => service("store", "u"))',
    [call("app", "shop"), call("app_db", "shop_store")],
  ],
  [
    "two at once",
    'service("api", "t"); service("api_v2", "u")',
    'service("z", "t"); service("b", "u")',
    [call("api", "z"), call("api_v2", "b")],
  ],
  ["an added member", 'service("a", "t")', 'service("b", "t", () => password("more"))', [call("a", "b")]],
  ["a removed member", 'service("a", "t", () => password("more"))', 'service("b", "t")', [call("a", "b")], 1],
])("prints the calls for %s", async (_, before, after, calls, removed = 0) => {
  const { box, run } = await edited(program(before), program(after));
  const planWithCalls = async () => {
    box.write({ "main.tf.ts": program(`${after};\n${calls.join("\n")}`) });
    const plan = await run("plan");
    expect(plan).toContain(` ${removed} to destroy.`);
    expect(plan).not.toContain("Warning");
    box.write({ "main.tf.ts": program(after) });
  };
  const proposal = await run("moves", "-write");
  expect(callsIn(proposal)).toEqual(calls);
  expect(proposal).not.toMatch(/^moved\(|^# moved \{|even with a moved block/m);
  await planWithCalls();
  const isDone = proposal.includes("destroys nothing");
  expect(callsIn(await run("moves"))).toEqual(isDone ? [] : calls);
  box.write({ "moved.tf": "" });
  await planWithCalls();
});

it("writes every block for an inner and an outer component that need no call", async () => {
  const nested = (outer, inner) =>
    program(`component("${outer}", () => { named("a", "t"); component("${inner}", () => named("b", "u")); })`);
  const { run } = await edited(nested("app", "db"), nested("shop", "store"));
  expect(callsIn(await run("moves", "-write", "-detailed-exitcode"))).toEqual([]);
  expect(await run("plan")).toContain("0 to add, 0 to change, 0 to destroy.");
});

it("says which module's program needs the call", async () => {
  const [before, after] = renamed('service("KEY", "t")');
  const { run } = await edited(program(before), program(after), "app/main.tf.ts", {
    "main.tf": 'module "app" { source = "./app" }',
  });
  expect(await run("moves")).toContain(`# ${call("orders", "sales")} // in the program of module.app\n`);
});

it.each([
  [
    "a renamed member",
    'service("a", "t", () => password("old_key"))',
    'service("a", "t", () => password("key"))',
    "# moved {",
  ],
  [
    "a member that also gets a count",
    'service("a", "t", () => password("key"))',
    'service("b", "t", () => password("key", { count: 1 }))',
    "#   to   random_password.b_key[0]",
  ],
  [
    "components that nothing tells apart",
    'for (const key of ["a", "b"]) component(key, () => password())',
    'for (const key of ["c", "d"]) component(key, () => password())',
    "#   from a, b\n#   to   c, d\n",
  ],
  [
    "a key that is part of an argument",
    'service("a", "a")',
    'service("b", "b")',
    "terraform_data.a_table -> terraform_data.b_table: triggers_replace\n",
  ],
])("prints no call for %s", async (_, before, after, expected) => {
  const proposal = await (await edited(program(before), program(after))).run("moves");
  expect(callsIn(proposal)).toEqual([]);
  expect(proposal).toContain(expected);
});

it("names the argument that keeps a module from moving, but not its value", async () => {
  const inner = `variable "text" {}
    resource "random_pet" "role" { keepers = sensitive({ (var.text) = var.text }) }
    resource "random_pet" "policy" { prefix = random_pet.role.id }`;
  const root = (name) => `module "${name}" {\n source = "./inner"\n text = "hush-${name}"\n}`;
  const { run } = await edited(root("a"), root("b"), "main.tf", { "inner/main.tf": inner });
  expect(await run("plan")).toContain("moves");
  const proposal = await run("moves");
  expect(proposal).toContain(`#   module.a.random_pet.role -> module.b.random_pet.role: keepers
#   module.a.random_pet.policy -> module.b.random_pet.policy: prefix (unknown until apply)\n`);
  expect(proposal).not.toContain("hush");
});

const sites = (prefix, count) =>
  `for (let i = 0; i < ${count}; i++)
    component("${prefix}" + i, () => resource("terraform_data", "files", { input: { name: "${prefix}" + i, size: i } }));`;

it("tells 40 components apart by a number", async () => {
  const { run } = await edited(program(sites("old", 40)), program(sites("new", 40)));
  const want = Array.from({ length: 40 }, (_, index) => call(`old${index}`, `new${index}`));
  expect(callsIn(await run("moves")).sort()).toEqual(want.sort());
});

it("reports a crowd of components once, and still finds the renames beside it", async () => {
  const others = (key) => `service("${key}", "t"); component("${key}2", () => password("admin"));`;
  // `inner` is scored, but the component around it could be any of the crowd.
  const nested = (key) =>
    `component("${key}", () => {
      resource("terraform_data", "files", { input: { name: "${key}" } });
      component("${key}x", () => password("inner"));
    });`;
  const code = (prefix, key) => program(`${sites(prefix, 101)} ${others(key)} ${nested(`${prefix}est`)}`);
  const { run } = await edited(code("old", "orders"), code("new", "sales"));
  const text = await run("moves");
  expect(callsIn(text)).toEqual([call("orders", "sales"), call("orders2", "sales2")]);
  const [, from, to] = /too many to compare.*\n# {3}from (.*)\n# {3}to {3}(.*)/.exec(text);
  expect([from.split(", ").length, to.split(", ").length]).toEqual([102, 102]);
});
