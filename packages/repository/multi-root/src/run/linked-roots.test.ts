// @module-tag long
import { readFileSync } from "node:fs";
import path from "node:path";
import { open, openAll } from "landform";
import { describe, expect, it } from "vitest";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";

async function setUp(files) {
  const { directory, write } = rootsDirectory(files);
  return { directory, write, roots: await openAll({ directory, env: quietEnv }) };
}

const reads = (name) =>
  `data "terraform_remote_state" "${name}" {\n backend = "local"\n config = { path = "../${name}/terraform.tfstate" }\n}\n`;
const from = (name) => `data.terraform_remote_state.${name}.outputs.out`;
const item = (input, more = "") =>
  `resource "terraform_data" "x" {\n input = ${input}\n ${more}\n}\noutput "out" { value = terraform_data.x.output }\n`;
const statuses = (plan) => plan.roots.map(({ name, status }) => `${name} ${status}`);

describe("data sources that look up the objects of another root", { timeout: 120_000 }, () => {
  const writes = (text, more = "") =>
    `resource "local_file" "f" {\n filename = "../setting.txt"\n content = "${text}"\n ${more}\n}`;
  const lookup = (more) => ({
    "a/main.tf": writes("one"),
    "b/main.tf": "",
    "c/main.tf": `data "local_file" "f" { filename = "../setting.txt" }\n${item("data.local_file.f.content", more)}`,
    "landform.roots.hcl": 'root "b" { depends_on = ["a"] }\nroot "c" { depends_on = ["b"] }',
  });

  it("are read during the apply, also in a new environment and from a saved plan", async () => {
    const { roots, write } = await setUp(lookup());
    expect((await roots.apply()).outputs.c).toEqual({ out: "one" });
    expect((await roots.plan()).hasChanges).toBe(false);
    write({ "a/main.tf": writes("two") });
    expect((await roots.apply(await (await roots.plan()).bytes())).outputs.c).toEqual({ out: "two" });
  });

  it("get another round instead of replacing an object for an unknown value", async () => {
    const { roots, write } = await setUp(lookup("triggers_replace = data.local_file.f.content"));
    await roots.apply();
    write({ "a/main.tf": writes("one", 'file_permission = "0600"') });
    const rounds = [];
    await roots.apply({
      review: (plan) => rounds.push([statuses(plan).at(-1), plan.roots.at(-1).plan.summary.add]) > 0,
    });
    expect(rounds).toEqual([
      ["c waiting", 0],
      ["c planned", 0],
    ]);
  });
});

describe("an output that turns out to be null", { timeout: 120_000 }, () => {
  it.each([
    { use: `[${from("a")}]`, want: [null] },
    { use: `[try(${from("a")}, "unset")]`, want: ["unset"] },
    { use: '[lookup(data.terraform_remote_state.a.outputs, "out", "unset")]', want: ["unset"] },
  ])("gives $want for $use", async ({ use, want }) => {
    const { roots } = await setUp({
      "a/main.tf":
        'resource "terraform_data" "x" {}\noutput "out" { value = terraform_data.x.id == "" ? "set" : null }',
      "b/main.tf": reads("a") + item(use),
    });
    expect((await roots.apply(await (await roots.plan()).bytes())).outputs.b).toEqual({ out: want });
    expect((await roots.plan()).hasChanges).toBe(false);
  });
});

describe("secrets of another root", { timeout: 120_000 }, () => {
  const secret = (text) => `output "out" {\n value = "${text}"\n sensitive = true\n}`;
  const derived = (value) => item(`strrev(upper(split(":", ${value})[1]))`);
  const wiring = 'root "b" {\n input "v" {\n root = "a"\n output = "out"\n }\n}';
  const views = async (plan) =>
    [...plan.roots.map((root) => root.plan.text()), await plan.markdown(), await plan.html()].join();

  it.each([
    { link: "a data source", files: { "b/main.tf": reads("a") + derived(from("a")) } },
    { link: "an input", files: { "b/main.tf": `variable "v" {}\n${derived("var.v")}`, "landform.roots.hcl": wiring } },
  ])("stay hidden through any function after $link, and reach no state as marks", async ({ files }) => {
    const { roots, write, directory } = await setUp({
      "a/main.tf": secret("user:drowssap1"),
      "c/main.tf": reads("b") + item(`lower(${from("b")})`),
      ...files,
    });
    const leak = /[12]password|drowssap/i;
    const first = await roots.loadPlan(await (await roots.plan()).bytes());
    expect(await views(first)).not.toMatch(leak);
    await roots.apply({ roots: ["a", "b"] });
    expect(await views(await roots.plan({ roots: ["c"] }))).not.toMatch(leak);
    expect((await roots.apply()).outputs.c).toEqual({ out: "1password" });
    expect(readFileSync(path.join(directory, "b/terraform.tfstate"), "utf8")).not.toMatch(/get_attr|"sensitive": true/);
    expect((await (await open({ directory: path.join(directory, "c"), env: quietEnv })).plan()).hasChanges).toBe(false);
    expect(await views(await roots.plan({ mode: "destroy" }))).not.toMatch(leak);
    write({ "a/main.tf": secret("user:drowssap2") });
    const rotated = await roots.plan();
    expect(rotated.summary.change).toBe(2);
    expect(await views(rotated)).not.toMatch(leak);
  });
});
