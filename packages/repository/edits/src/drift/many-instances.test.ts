// @module-tag long
import { describe, expect, it } from "vitest";
import { cloud } from "./testdata/cloud.js";

const keys = (count) => Array.from({ length: count }, (_, index) => `k${index}`);
const items = (names, body) =>
  `resource "acme_item" "a" {\n  for_each = toset(${JSON.stringify(names)})\n\n  name = each.key\n${body}}\n`;
const resized = (count) => Object.fromEntries(keys(count).map((key, index) => [key, { size: 10 + index }]));

async function drifted(files, changes, run = {}) {
  const world = cloud(files);
  await world.apply(run);
  world.change(changes);
  return world;
}

describe("instances of a for_each that have drifted in one place", () => {
  it.each([
    ["one", resized(1), "  size = 2\n", '  size = each.key == "k0" ? 10 : 2\n'],
    ["two", resized(2), "  size = 2\n", "  size = lookup({ k0 = 10, k1 = 11 }, each.key, 2)\n"],
    [
      "two alike",
      { k0: { size: 5 }, "a.b": { size: 5 } },
      "  size = 2\n",
      '  size = lookup({ "a.b" = 5, k0 = 5 }, each.key, 2)\n',
    ],
    [
      "many",
      resized(5),
      "  size = 2\n",
      "  size = lookup({\n    k0 = 10\n    k1 = 11\n    k2 = 12\n    k3 = 13\n    k4 = 14\n  }, each.key, 2)\n",
    ],
    [
      "a missing argument",
      resized(5),
      "",
      "  size = lookup({\n    k0 = 10\n    k1 = 11\n    k2 = 12\n    k3 = 13\n    k4 = 14\n  }, each.key, null)\n",
    ],
    [
      "new tags",
      { k0: { tags: { t: "1", a: "x", b: "y" } }, k1: { tags: { t: "1", a: "z" } } },
      '  tags = { t = "1" }\n',
      'lookup({\n    k0 = {\n      a = "x"\n      b = "y"\n    }\n    k1 = {\n      a = "z"\n    }\n  }, each.key, {}))\n',
    ],
    ["new blocks", { k0: { disk: [{ size: 1, kind: null }] }, k1: { disk: [{ size: 2, kind: null }] } }, "", "lookup("],
    ["new elements", { k0: { hosts: ["h", "i"] }, k1: { hosts: ["h", "j"] } }, '  hosts = ["h"]\n', "lookup("],
  ])("share one edit: %s", async (_, changes, before, after) => {
    const world = await drifted({ "main.tf": items([...keys(7), "a.b"], before) }, changes);
    await world.drift();
    expect(world.read("main.tf")).toContain(after);
    expect(await world.pending()).toEqual([]);
  });

  it("take as many plans for 40 as for 5", async () => {
    const plansFor = async (count) =>
      (await (await drifted({ "main.tf": items(keys(50), "  size = 2\n") }, resized(count))).drift()).plans;
    expect(await plansFor(40)).toBe(await plansFor(5));
  });

  it("are kept although the edit of one fails its proof", async () => {
    const rule = 'postcondition {\n      condition     = self.size != 11\n      error_message = "No."\n    }';
    const body = `  size = 2\n\n  lifecycle {\n    ${rule}\n  }\n`;
    const world = await drifted({ "main.tf": items(keys(8), body) }, resized(4));
    const { changes } = await world.drift();
    expect(changes.filter(({ left }) => left).map(({ address }) => address)).toEqual(['acme_item.a["k1"]']);
    expect(world.read("main.tf")).toContain("size = lookup({ k0 = 10, k2 = 12, k3 = 13 }, each.key, 2)");
  });

  it("join the lookup of an earlier run", async () => {
    const main = items(keys(4), "  size = lookup({ k0 = 10, k1 = 11 }, each.key, 2)\n");
    const world = await drifted({ "main.tf": main }, resized(3));
    await world.drift();
    expect(world.read("main.tf")).toContain("size = lookup({ k0 = 10, k1 = 11, k2 = 12 }, each.key, 2)");
  });

  it("stay under the condition of their environment", async () => {
    const prod = { workspace: "prod" };
    const main = items(keys(3), "  kind = terraform.workspace\n  size = 2\n");
    const world = await drifted({ "main.tf": main }, {}, { workspace: "dev" });
    await world.apply(prod);
    world.change(resized(2));
    await world.drift(prod);
    expect(world.read("main.tf")).toContain(
      'size = terraform.workspace == "prod" ? lookup({ k0 = 10, k1 = 11 }, each.key, 2) : 2',
    );
  });
});
