import { expect, it } from "vitest";
import { loadFiles, terraform, tofu } from "../testing/engine-fixture.js";
import { provisioningRemovalOf, removalOf, removedBlocks } from "./removed-blocks.js";

const address = { module: ["m", "n"], resource: { mode: "managed", type: "test_object", name: "a" } } as const;
const module = "module.m.module.n";
const resource = `${module}.test_object.a`;
const removed = (from: string, destroy: boolean) =>
  `removed {\n  from = ${from}\n  lifecycle { destroy = ${destroy} }\n}\n`;

async function blocksIn(root: string, child = "") {
  return removedBlocks(
    await loadFiles({ "main.tf": `${root}module "m" { source = "./m" }`, "m/main.tf": child }),
    tofu,
  );
}

it.each([
  { root: removed(module, true) + removed(resource, false), inTofu: false, inTerraform: false },
  { root: removed(resource, false) + removed(module, true), inTofu: true, inTerraform: false },
  { root: removed(resource, true) + removed(resource, false), inTofu: false, inTerraform: true },
  { root: removed(module, true), child: removed("module.n", false), inTofu: false, inTerraform: false },
  { root: removed(module, true) + removed(module, false), inTofu: false, inTerraform: true },
  { root: removed(resource, true), child: removed("module.n.test_object.a", false), inTofu: false, inTerraform: true },
])("chooses among overlapping blocks: $root", async ({ root, child, inTofu, inTerraform }) => {
  const blocks = await blocksIn(root, child);
  expect(removalOf(blocks, address, tofu)?.destroy).toBe(inTofu);
  expect(removalOf(blocks, address, terraform)?.destroy).toBe(inTerraform);
});

it("finds the provisioners of a resource in a removed module", async () => {
  const blocks = await blocksIn(removed(module, true) + removed(resource, true));
  expect(provisioningRemovalOf(blocks, address, tofu)).toBe(blocks[0]);
  expect(provisioningRemovalOf(blocks, address, terraform)).toBe(blocks[1]);
});

it("chooses among duplicate blocks whose provisioners run", async () => {
  const blocks = await blocksIn(removed(resource, true).repeat(2), removed("module.n.test_object.a", true));
  expect(provisioningRemovalOf(blocks, address, tofu)).toBe(blocks[0]);
  expect(provisioningRemovalOf(blocks, address, terraform)).toBe(blocks[1]);
});

it("runs no provisioners of a module's block in Terraform", async () => {
  expect(provisioningRemovalOf(await blocksIn(removed(module, true)), address, terraform)).toBeUndefined();
});
