import { describe, expect, it } from "vitest";
import { cloud } from "./testdata/cloud.js";

/** While the table has a change, the module's data sources are read only during the apply. */
async function drifted({ role, table = 'length("ab")', more = "" }) {
  const world = cloud({
    "main.tf": `resource "acme_item" "table" {
  name = "table"
  size = ${table}
}
resource "acme_item" "policy" {
  name = "policy"
  kind = "read"
}
module "app" {
  source     = "./app"
  given      = { policy = acme_item.policy.kind, name = acme_item.policy.name }
  depends_on = [acme_item.table]
}
${more}`,
    "app/main.tf": `variable "given" {}
data "acme_document" "own" {
  parts = [var.given.name]
}
data "acme_document" "merged" {
  parts = [var.given.policy]
}
locals {
  late = data.acme_document.own.text
}
output "merged" {
  value = data.acme_document.merged.text
}
resource "acme_item" "role" {
  name = "role"
  ${role}
}
`,
  });
  await world.apply();
  world.change({ table: { size: 5 }, policy: { kind: "write" } });
  return world;
}

const merged = "kind = data.acme_document.merged.text";

describe("an edit beside a change that leaves arguments unknown", () => {
  it.each([
    ["a data source", merged],
    ["a function", "kind = jsonencode([var.given.policy, local.late])"],
    ["a loop", 'hosts = [for each in [var.given.policy] : join("-", [each, local.late])]'],
    ["a nested block", `disk {\n${merged}\n}`],
    [
      "a dynamic block",
      'dynamic "disk" {\nfor_each = [var.given.policy]\ncontent {\nkind = join("-", [disk.value, local.late])\n}\n}',
    ],
  ])("is left if it reaches one through %s", async (_, role) => {
    const { changes, files } = await (await drifted({ role })).drift();
    expect(files).toEqual([]);
    expect(changes[0]).toMatchObject({
      address: "acme_item.policy",
      left: {
        reason: "object",
        detail: expect.stringMatching(/cannot verify.*module.app.acme_item.role.*drift again/),
      },
      wider: { objects: ["module.app.acme_item.role (known after apply)"] },
    });
  });

  it("is left if it reaches one through an output", async () => {
    const more = 'resource "acme_item" "user" {\n  name = "user"\n  kind = module.app.merged\n}\n';
    const { changes } = await (await drifted({ role: "", more })).drift();
    expect(changes[0].wider.objects).toEqual(["acme_item.user (known after apply)"]);
  });

  it("is made if it reaches none", async () => {
    const world = await drifted({ role: "kind = upper(local.late)" });
    const { changes } = await world.drift();
    expect(changes.map(({ left }) => left?.reason)).toEqual([undefined, "computed"]);
    expect(world.read("main.tf")).toContain('kind = "write"');
  });

  it("is made next to an unknown entry of the same map", async () => {
    const world = await drifted({ role: 'tags = merge({ A = "1" }, { B = local.late })' });
    world.change({ role: { tags: { A: "2", B: "policy" } } });
    await world.drift();
    expect(world.read("app/main.tf")).toContain('{ A = "2" }');
  });

  it("is judged again once the other change is kept", async () => {
    const { changes } = await (await drifted({ role: merged, table: "2" })).drift();
    expect(changes.map(({ left }) => left?.detail)).toEqual([
      "An edit here would also change module.app.acme_item.role.",
      undefined,
    ]);
  });

  it("is made for an address that allows it", async () => {
    const world = await drifted({ role: merged });
    await world.drift({}, { allowWider: ["acme_item.policy"] });
    expect(world.read("main.tf")).toContain('kind = "write"');
  });
});
