import { describe, expect, it } from "vitest";
import { planned } from "../../testing/engine-fixture.js";

describe("a plan past the limit", () => {
  const objects = (name, count, more = "") => `resource "test_object" "${name}" {\ncount = ${count}\n${more}\n}\n`;
  const waiting = "depends_on = [test_object.first]";
  const call = (more) => `module "m" {\nsource = "./m"\n${more}\n}\n`;

  it.each([
    { what: "a block that waits", code: objects("b", 500_000, waiting) },
    { what: "a module that waits", code: call(`count = 2\nn = 250000\n${waiting}`) },
    { what: "a module's output", code: call(`n = 0\n${waiting}`) + objects("b", "module.m.many") },
    {
      what: "a block after one with an unknown count",
      code: objects("u", "length(test_object.first[0].id)") + objects("b", 500_000, "depends_on = [test_object.u]"),
    },
  ])("plans none of its instances, with $what", async ({ code }) => {
    const files = {
      "main.tf": objects("first", 600_000) + code,
      "m/main.tf": `variable "n" {}\nlocals { n = var.n }\n${objects("x", "local.n")}output "many" { value = 500000 }`,
    };
    const lines = (await planned(files)).split("\n").filter(Boolean);
    expect(lines).toEqual([
      "errored",
      expect.stringMatching(/^error: .*Too many instances; .* at least 1,100,000 resource instances/),
    ]);
  });
});
