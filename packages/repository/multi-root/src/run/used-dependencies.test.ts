import { existsSync } from "node:fs";
import path from "node:path";
import { openAll } from "landform";
import { describe, expect, it } from "vitest";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";
import { stateWithObject } from "../testdata/state-with-object.js";

const thing = 'resource "terraform_data" "x" {}\n';
const reads = (name, top = "..") =>
  `data "terraform_remote_state" "it" {\n backend = "local"\n config = { path = "${top}/${name}/terraform.tfstate" }\n}\n`;
const stateOf = (name) => ({ [`${name}/terraform.tfstate`]: stateWithObject(name) });
/** `app` uses `network`, which uses `base`. All three have objects, and `web` has no state. */
const files = {
  "base/main.tf": thing,
  "network/main.tf": thing + reads("base"),
  "app/main.tf": thing + reads("network"),
  "web/main.tf": thing + reads("network"),
  ...stateOf("base"),
  ...stateOf("network"),
  ...stateOf("app"),
};
const unit = {
  "web/main.tf": thing,
  "web/terragrunt.hcl": `remote_state {
    backend  = "local"
    generate = { path = "backend.tf", if_exists = "overwrite" }
    config   = { path = "\${get_terragrunt_dir()}/../web.json" }
  }
  generate "reads" {\n path = "reads.tf"\n if_exists = "overwrite"\n contents = <<T\n${reads("network", "${get_terragrunt_dir()}/..")}T\n}`,
};
const stages = (workspace) => ({
  "landform.roots.hcl": `root "web" {\n for_each = ["dev"]\n on_demand = ["pr-*"]\n ${workspace}\n}`,
});
const all = ["base", "network", "app"];

describe("a destroy with the dependencies of app", { timeout: 60_000 }, () => {
  it.each([
    { when: "a dependent has objects", more: stateOf("web"), want: ["app"], said: "base, network: web has objects" },
    { when: "a dependent has no state", want: all },
    {
      when: "only the farther one is used",
      more: { ...stateOf("web"), "web/main.tf": thing + reads("base") },
      want: ["network", "app"],
      said: "base: web has objects",
    },
    {
      when: "a dependent has only data sources",
      more: { "web/terraform.tfstate": stateWithObject("web").replace('"managed"', '"data"') },
      want: all,
    },
    {
      when: "a dependent's state is damaged",
      more: { "web/terraform.tfstate": "{" },
      want: ["app"],
      said: "the state of web cannot be read",
    },
    { when: "the dependent is selected", more: stateOf("web"), roots: ["app", "web"], want: [...all, "web"] },
    {
      when: "one is named",
      more: stateOf("web"),
      roots: ["app", "network"],
      want: ["network", "app"],
      said: "base: web has objects",
    },
    { when: "one is left out", roots: ["app", "!network"], want: ["app"], said: "base: network has objects" },
    {
      when: "a unit has objects",
      more: { ...unit, "web.json": stateWithObject("web") },
      want: ["app"],
      said: "web has objects",
    },
    { when: "a unit has no state", more: unit, want: all },
    {
      when: "a stage has objects",
      more: { ...stages("workspace = each.key"), ...stateOf("web/terraform.tfstate.d/pr-1") },
      want: ["app"],
      said: "web@pr-1 has objects",
    },
    { when: "there is no stage", more: stages("workspace = each.key"), want: all },
  ])("if $when", async ({ more, roots = ["app"], want, said }) => {
    const { directory } = rootsDirectory({ ...files, ...more });
    const opened = await openAll({ directory, env: quietEnv });
    const plan = await opened.plan({ mode: "destroy", roots, withDependencies: true });
    expect(plan.roots.map(({ name }) => name)).toEqual(want);
    // That one names the declared dependents of what is destroyed, whatever their states have.
    const warnings = plan.warnings.filter(({ summary }) => summary !== "Other roots depend on this one");
    expect(warnings.map(({ detail }) => detail)).toEqual(said ? [expect.stringContaining(said)] : []);
    expect(existsSync(path.join(directory, "web/terraform.tfstate.d/dev"))).toBe(false);
  });
});
