import { assert, describe, expect, it } from "vitest";
import { applied, contextFor, formatState, planRequest, terraform, tofu } from "../testing/engine-fixture.js";
import { TestCloud } from "../testing/test-provider.js";
import { apply } from "./apply.js";
import { plan } from "./plan.js";

describe("a provisioner that names its own resource", () => {
  it("sees the new object, also in a replacement", async () => {
    const cloud = new TestCloud();
    const config = `resource "test_object" "a" {
  name = "a"
  provisioner "local-exec" { command = test_object.a.id }
}`;
    const { state, log } = await applied(config, { cloud });
    expect(log).toEqual(["create a", "id1"]);
    const replaced = await applied(config, { cloud, priorState: state, forceReplace: ["test_object.a"] });
    expect(replaced.log).toEqual(["destroy a", "create a", "id2"]);
  });

  it("runs after the instance that it names", async () => {
    const { log } = await applied(`resource "test_object" "a" {
  count = 2
  name  = count.index
  provisioner "local-exec" { command = "\${self.name} joins \${test_object.a[1].id}" }
}`);
    expect(log).toEqual(["create 1", "1 joins id1", "create 0", "0 joins id1"]);
  });
});

describe("when one instance of a resource fails", () => {
  it.each([
    { user: "value = test_object.a[1].id", isCreated: true },
    { user: "value = local.second", isCreated: true },
    { user: "depends_on = [test_object.a[1]]", isCreated: true },
    { user: "value = test_object.a[0].id", isCreated: false },
    { user: "value = [test_object.a[1].id, length(test_object.a)]", isCreated: false },
    { user: "value = test_object.a[0 + 1].id", isCreated: false },
    { user: 'value = test_object.a["1"].id', isCreated: false },
  ])("a resource with $user is created: $isCreated", async ({ user, isCreated }) => {
    const cloud = new TestCloud();
    cloud.failing.add("create 0");
    const config = `resource "test_object" "a" {
  count = 2
  name  = count.index
}
locals { second = test_object.a[1].id }
resource "test_object" "b" {
  name = "b"
  ${user}
}`;
    const { log } = await applied(config, { cloud });
    expect(log).toEqual(["create 0", "create 1", ...(isCreated ? ["create b"] : [])]);
  });
});

describe("a data source that is read during apply", () => {
  const objects = (more: string) => `resource "test_object" "a" {\nname = count.index\n${more}\n}\n`;
  const reading = (dependency: string) => `data "test_data" "d" {\nname = "d"\ndepends_on = [${dependency}]\n}\n`;

  it.each([
    { edit: "count = 2\nfixed = 1", dependency: "test_object.a[0]" },
    { edit: "count = 1", dependency: "test_object.a" },
  ])("waits for every destruction behind $dependency", async ({ edit, dependency }) => {
    const cloud = new TestCloud();
    const { state: priorState } = await applied(objects("count = 2"), { cloud });
    cloud.failing.add("destroy 1");
    const { log } = await applied(objects(edit) + reading(dependency), { cloud, priorState });
    expect(log).toContain("destroy 1");
    expect(log).not.toContain("read d");
  });

  it.each([
    { dialect: terraform, name: "length(module.m)", want: ["create a", "read 1"] },
    { dialect: terraform, name: "module.m.o", want: ["create a"] },
    { dialect: tofu, name: "length(module.m)", want: ["create a"] },
  ])("in $dialect.name, with $name and the depends_on of that module: $want", async ({ dialect, name, want }) => {
    const main = `resource "test_object" "a" { name = "a" }
module "m" {
  source     = "./m"
  depends_on = [test_object.a]
}
data "test_data" "d" { name = ${name} }`;
    const { log } = await applied({ "main.tf": main, "m/main.tf": 'output "o" { value = 1 }' }, { dialect });
    expect(log).toEqual(want);
  });

  it("keeps the old object of a create_before_destroy replacement by failing", async () => {
    const cloud = new TestCloud();
    const first = (fixed: number) => objects(`count = 1\nfixed = ${fixed}\nlifecycle { create_before_destroy = true }`);
    const { state: priorState } = await applied(first(1), { cloud });
    cloud.failing.add("read d");
    const { log } = await applied(first(2) + reading("test_object.a"), { cloud, priorState });
    expect(log).toEqual(["create 0", "read d"]);
  });

  it("comes first if the provider of the destroyed object needs it", async () => {
    const cloud = new TestCloud();
    const config = (count: number, region: string) =>
      `provider "test" {\nalias = "x"\nregion = ${region}\n}\nresource "test_object" "b" {\nprovider = test.x\nname = "b"\ncount = ${count}\n}\n`;
    const inner = 'resource "test_object" "a" {\nname = "a"\ncount = 1\n}\n';
    const before = `${inner + config(1, '"r"').replace('name = "b"', 'name = "b"\ndepends_on = [test_object.a]')}`;
    const { state: priorState } = await applied(before, { cloud });
    const after =
      inner.replace("count = 1", "count = 0") + reading("test_object.a") + config(0, "data.test_data.d.result");
    const { log, diagnostics } = await applied(after, { cloud, priorState, refresh: false });
    expect({ log, diagnostics }).toEqual({
      log: ["read d", "configure data of d", "destroy b", "destroy a"],
      diagnostics: "",
    });
  });
});

it.each([
  { dialect: terraform, want: ["test_object.a", "test_object.b"] },
  { dialect: tofu, want: ["test_object.b"] },
])("$dialect.name keeps $want if b depends on the forgotten a and cannot be destroyed", async ({ dialect, want }) => {
  const cloud = new TestCloud();
  const before = 'resource "test_object" "a" {}\nresource "test_object" "b" {\nname = "b"\nvalue = test_object.a.id\n}';
  const { state: priorState } = await applied(before, { cloud, dialect });
  cloud.failing.add("destroy b");
  const after = "removed {\nfrom = test_object.a\nlifecycle { destroy = false }\n}";
  const { state } = await applied(after, { cloud, dialect, priorState });
  expect(formatState(state).match(/^\S+/gm)).toEqual(want);
});

it("orders resources by a connection block without provisioners", async () => {
  const { log } = await applied(
    `resource "test_object" "a" {
  name = "a"
  connection { host = test_object.b.id }
}
resource "test_object" "b" { name = "b" }`,
    { targets: ["test_object.a"] },
  );
  expect(log).toEqual(["create b", "create a"]);
});

it("creates a resource that depends on a module whose check reads a data source", async () => {
  const { log } = await applied({
    "main.tf": 'module "m" { source = "./m" }\nresource "test_object" "b" {\nname = "b"\ndepends_on = [module.m]\n}',
    "m/main.tf": `resource "test_object" "a" { name = "a" }
check "c" {
  data "test_data" "d" { name = "d" }
  assert {
    condition     = data.test_data.d.result != ""
    error_message = "Empty."
  }
}`,
  });
  expect(log).toEqual(["create a", "read d", "create b"]);
});

it.each(['module "m" {\nsource = "./m"', 'resource "test_object" "a" {\nname = each.value'])(
  "reports a planned instance that for_each no longer has: %j",
  async (header) => {
    const cloud = new TestCloud();
    const context = (forEach: string) =>
      contextFor(
        { "main.tf": `${header}\nfor_each = ${forEach}\n}`, "m/main.tf": 'resource "test_object" "a" {}' },
        cloud,
      );
    const { value } = await plan(await context("{ k = 1 }"), planRequest);
    assert(value !== undefined);
    const { diagnostics } = await apply(await context("{}"), { plan: value, variables: new Map() });
    expect(diagnostics.map(({ summary }) => summary)).toEqual(["Planned instance is no longer declared"]);
  },
);
