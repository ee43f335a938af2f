import { assert, describe, expect, it } from "vitest";
import { applied, contextFor, planRequest } from "../testing/engine-fixture.js";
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

it.each(['module "m" {\nsource = "./m"', 'resource "test_object" "a" {'])(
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
