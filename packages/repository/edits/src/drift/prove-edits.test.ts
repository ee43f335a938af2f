import { expect, it } from "vitest";
import { cloud } from "./testdata/cloud.js";

const item = (name, more = "") => `resource "acme_item" "${name}" {\n  name = "${name}"\n  size = var.n\n${more}}\n`;
const variable = (more = "") => `variable "n" {\n  default = 2\n${more}}\n`;
const below5 = '  validation {\n    condition     = var.n < 5\n    error_message = "No."\n  }\n';

it.each([
  ["changes another object", variable() + item("a") + item("b"), "object"],
  ["changes another argument", variable() + item("a", "  kind = var.n\n"), "unproved"],
  ["makes the plan fail", variable(below5) + item("a"), "unproved"],
])("drift writes no edit that %s", async (_, main, reason) => {
  const world = cloud({ "main.tf": main });
  await world.apply();
  world.change({ a: { size: 9 } });
  expect((await world.drift()).changes).toMatchObject([{ left: { reason } }]);
  expect(world.read("main.tf")).toBe(main);
});

it("drift writes no edit that changes another environment", async () => {
  const main = 'resource "acme_item" "a" {\n  name = "a"\n  size = 2\n}\n';
  const world = cloud({ "main.tf": main, "terraform.tfstate.d/dev/x": "" });
  await world.apply({ workspace: "prod" });
  world.change({ a: { size: 9 } });
  expect((await world.drift({ workspace: "prod" })).changes).toMatchObject([{ left: { reason: "environment" } }]);
  expect(world.read("main.tf")).toBe(main);
});
