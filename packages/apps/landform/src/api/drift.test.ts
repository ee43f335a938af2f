// @module-tag long
import path from "node:path";
import { definePolicy } from "@landform/policy";
import { describe, expect, it, onTestFinished } from "vitest";
import { cloud } from "../../../../repository/edits/src/drift/testdata/cloud.js";
import { open, openAll } from "../index.js";

const item = (name, size) => `resource "acme_item" "a" {\n  name = "${name}"\n  size = ${size}\n}\n`;
const optionsOf = ({ top, provider }) => ({
  providers: { "hashicorp/acme": provider },
  env: { HOME: path.join(top, ".home") },
});

describe("drift", () => {
  it("returns the edits of a project, and writes them on request", async () => {
    const world = cloud({ "main.tf": item("a", 1) });
    const project = await open({ directory: world.top, ...optionsOf(world) });
    onTestFinished(() => project.close());
    await project.apply();
    world.change({ a: { size: 2 } });
    const file = path.join(world.top, "main.tf");
    expect(await project.drift()).toEqual({
      changes: [
        {
          address: "acme_item.a",
          attribute: "size",
          summary: "1 → 2",
          isSecret: false,
          planned: 1,
          found: 2,
          place: { file, line: 3 },
        },
      ],
      edits: [{ path: file, before: item("a", 1), after: item("a", 2) }],
      warnings: [],
    });
    expect(world.read("main.tf")).toBe(item("a", 1));
    await project.drift({ write: true });
    expect(world.read("main.tf")).toBe(item("a", 2));
  });

  it.each([
    ["open", open],
    ["openAll", openAll],
  ])("leaves out an edit that a policy of %s denies", async (_, opening) => {
    const text = `terraform {\n  backend "local" {}\n}\n${item("a", 1)}`;
    const world = cloud({ "main.tf": text });
    const small = definePolicy({
      name: "small",
      check({ resources, deny }) {
        for (const each of resources) if (each.after.size > 4) deny(each, "Too large.");
      },
    });
    const project = await opening({ directory: world.top, policies: [small], ...optionsOf(world) });
    onTestFinished(() => project.close?.());
    await project.apply();
    world.change({ a: { size: 5 } });
    const { changes } = await project.drift({ write: true });
    expect(changes.map(({ left }) => left?.detail)).toEqual([
      'With the edit, the plan fails: Denied by policy "small".',
    ]);
    expect(world.read("main.tf")).toBe(text);
    world.change({ a: { size: 4 } });
    expect((await project.drift()).edits).toHaveLength(1);
  });

  it("edits a shared module once all its roots have drifted alike", async () => {
    const root = (name) => `module "m" {\n  source = "../m"\n  name   = "${name}"\n}\n`;
    const module = (size) => `variable "name" {}\n${item("${var.name}", size)}`;
    const local = 'terraform {\n  backend "local" {}\n}\n';
    const world = cloud({ "x/main.tf": local + root("x"), "y/main.tf": local + root("y"), "m/main.tf": module(1) });
    const roots = await openAll({ directory: world.top, ...optionsOf(world) });
    await roots.apply();
    world.change({ x: { size: 2 } });
    // Alone, x would get a variable.
    const { edits } = await roots.drift();
    expect(edits.map(({ after }) => after)).toContainEqual(expect.stringContaining("a_size = 2"));
    world.change({ y: { size: 2 } });
    await roots.drift({ write: true });
    expect(world.read("m/main.tf")).toBe(module(2));
  });
});
