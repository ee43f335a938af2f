// @module-tag long
import { expect, it } from "vitest";
import { followGuide } from "./follow-guide.js";

it("unknown-values.md works as it is written", async () => {
  const box = await followGuide("docs/guides/unknown-values.md");
  const replicas = JSON.parse(box.read("terraform.tfstate")).resources.find(({ name }) => name === "replica");
  expect(replicas.instances).toHaveLength(2);
});

it("environments.md works as it is written", async () => {
  const box = await followGuide("docs/guides/environments.md");
  expect(box.read("terraform.tfstate.d/production/terraform.tfstate")).toContain("production-2");
  expect(box.read("network/dev.tfstate")).toContain("shop-dev");
});

it("recovery.md works as it is written", async () => {
  // The ID of a copy differs in each run, so readers fill in their own.
  const ownId = String.raw`$(landform state recover | grep -Eo '\b1-[0-9a-f]{6}\b' | head -n 1)`;
  const box = await followGuide("docs/guides/recovery.md", { adapt: (page) => page.replace("1-9f2c1a", ownId) });
  const [, diskId] = /disk: Creation complete .*\[id=(.+)\]/.exec(box.read("apply.log"));
  expect(box.read("terraform.tfstate")).toContain(diskId);
});

it("rollouts.md ends with every node on the reverted image", async () => {
  const box = await followGuide("docs/guides/rollouts.md");
  const nodes = JSON.parse(box.read("terraform.tfstate")).resources.find(({ name }) => name === "node");
  expect(nodes.instances.map(({ attributes }) => attributes.triggers_replace.value)).toEqual(["v2", "v2", "v2"]);
});
