// @module-tag long
import { readdirSync } from "node:fs";
import { expect, it } from "vitest";
import { followGuide } from "./follow-guide.js";

it("everyday-work.md works as it is written", async () => {
  const box = await followGuide("docs/getting-started/everyday-work.md");
  expect(box.read("plan.txt")).toContain("Plan: 2 to add");
  expect(box.read("web.env")).toContain("LOG_LEVEL=warn");
});

it("from-terraform-stacks.md ends with the page of one deployment", async () => {
  const box = await followGuide("docs/getting-started/from-terraform-stacks.md");
  expect(readdirSync(`${box.directory}/shop`).filter((name) => name.endsWith(".html"))).toEqual(["market.html"]);
});

it("testing.md reports each run, and leaves no object or state behind", async () => {
  const box = await followGuide("docs/guides/testing.md");
  expect(box.read("report.xml").match(/<testcase /g)).toHaveLength(6);
  expect(readdirSync(box.directory).filter((name) => /\.(env|txt|tfstate)$/.test(name))).toEqual([]);
});

it("importing.md keeps every port", async () => {
  const box = await followGuide("docs/guides/importing.md");
  const { resources } = JSON.parse(box.read("terraform.tfstate"));
  const ports = resources.flatMap(({ instances }) => instances.map(({ attributes }) => attributes.id));
  expect(ports.sort()).toEqual(["8025", "8080", "8200", "8300", "8443"]);
});

it("refactoring.md ends with only the renamed module in the state", async () => {
  const box = await followGuide("docs/guides/refactoring.md");
  const { resources } = JSON.parse(box.read("terraform.tfstate"));
  expect(resources).toMatchObject([{ module: "module.store", name: "settings" }]);
});

it("the example of moves.md prints its blocks without saving them", async () => {
  const box = await followGuide("docs/reference/moves.md");
  expect(readdirSync(box.directory)).not.toContain("moved.tf");
});

it("read-only.md leaves the object that it tries to destroy", async () => {
  const box = await followGuide("docs/guides/read-only.md");
  expect(JSON.parse(box.read("terraform.tfstate")).resources).toHaveLength(1);
});

it("features.md uses each feature, and ends with a decrypted state", async () => {
  const box = await followGuide("docs/guides/features.md");
  const { resources } = JSON.parse(box.read("prod.tfstate"));
  expect(resources.map(({ name }) => name)).toEqual(["cache", "database"]);
});

it("debugging-expressions.md ends with both queues in the state", async () => {
  const box = await followGuide("docs/guides/debugging-expressions.md");
  expect(JSON.parse(box.read("terraform.tfstate")).resources).toHaveLength(2);
});
