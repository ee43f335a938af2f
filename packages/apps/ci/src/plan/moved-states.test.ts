// @module-tag long
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { object, repository, root } from "../testdata/repository.js";

const backend = (settings: string) => `terraform {\n backend "local" { ${settings} }\n}\n${object("x", "1")}\n`;
const layouts = {
  "its backend block": (key) => ({ "a/main.tf": backend(`path = "STATES/${key}.tfstate"`) }),
  "a backend file": (key) => ({
    "a/main.tf": backend(""),
    "a/backend.hcl": `path = "STATES/${key}.tfstate"`,
    "landform.roots.hcl": 'root "a" { backend_files = ["backend.hcl"] }',
  }),
  "a Terragrunt include": (key) => ({
    "a/terragrunt.hcl": 'include { path = find_in_parent_folders("root.hcl") }\nterraform { source = "../modules/m" }',
    "modules/m/main.tf": object("x", "1"),
    "root.hcl": `remote_state {
      backend  = "local"
      generate = { path = "backend.tf", if_exists = "overwrite" }
      config   = { path = "STATES/\${path_relative_to_include()}-${key}.tfstate" }
    }`,
  }),
};

describe("a pull request that gives a root another state", () => {
  it("is planned and named if it changes a value in a stack file", async () => {
    const stack = (key) => ({
      "terragrunt.stack.hcl": `unit "a" {\nsource = "./catalog/a"\npath = "a"\nvalues = { key = "${key}" }\n}`,
    });
    const repo = repository({
      ...stack("old"),
      "catalog/a/main.tf": backend(""),
      "catalog/a/terragrunt.hcl": `remote_state {\nbackend = "local"\nconfig = { path = "STATES/\${values.key}.tfstate" }\n}`,
    });
    await repo.seed();
    let clone = "";
    expect((await repo.plan(repo.open(stack("new")), { prepare: (each) => (clone = each) })).result).toBe(true);
    expect(repo.comment(1).body).toContain("**Another state than on the base branch:** `.terragrunt-stack/a`");
    expect(readFileSync(path.join(clone, ".terragrunt-stack/a/terragrunt.values.hcl"), "utf8")).toContain("new");
  });

  it.each(Object.entries(layouts))("is named first in the comment, if it changes %s", async (_, files) => {
    const repo = repository(files("old"));
    await repo.seed();
    expect((await repo.plan(repo.open(files("new")), { isShallow: true })).result).toBe(false);
    expect(repo.comment(1).body).toContain("Objects would be created twice");
    expect(repo.comment(1).body).toMatch(/Commit `\w+`\n\n\*\*Another state than on the base branch:\*\* `a`\. /);
    const other = repo.open({ "a/more.tf": object("y", "1"), ...root("b", object("z", "1")) });
    expect((await repo.plan(other)).result).toBe(true);
    expect(repo.comment(other).body).not.toMatch(/another state/i);
  });

  it("is applied as a new copy once it has the removed block of the error", async () => {
    const files = layouts["its backend block"];
    const repo = repository(files("old"));
    await repo.seed();
    const refused = await repo.plan(repo.open(files("new")), { isShallow: true });
    const [, commit] = /commit {2}= "(\w+)"/.exec(refused.log);
    const block = `removed {\n from = "a"\n commit = "${commit}"\n destroy = false\n}`;
    const pull = repo.open({ ...files("new"), "landform.roots.hcl": block });
    expect((await repo.plan(pull, { isShallow: true })).result).toBe(true);
    repo.push("main", { "README.md": "later" });
    repo.merge(pull, "squash");
    const { result, log } = await repo.apply({ isShallow: true });
    expect([result, repo.inputs("old"), repo.inputs("new")], log).toEqual([true, { x: 1 }, { x: 1 }]);
  });

  it("is named first if the job's settings have moved the state", async () => {
    const files = (word) => ({
      "a/main.tf": backend('workspace_dir = "STATES/all"'),
      "ci.sh": `TF_WORKSPACE=${word} landform ci plan`,
    });
    const repo = repository(files("old"));
    const old = { env: { TF_WORKSPACE: "old" } };
    const moved = { env: { TF_WORKSPACE: "new" } };
    await repo.seed(old);
    await repo.plan(repo.open(files("new")), moved);
    expect(repo.comment(1).body).toMatch(/Commit `\w+`\n\n\*\*Planned from an empty state[^:]*:\*\* `a`\. /);
    await repo.plan(repo.open({ "a/more.tf": object("y", "1") }), old);
    expect(repo.comment(2).body).not.toMatch(/empty state|another/);
  });

  it("is named if a submodule has moved the state", async () => {
    const module = repository({ "main.tf": backend('path = "STATES/old.tfstate"') });
    const repo = repository({});
    repo.git(path.join(repo.top, "origin"), "submodule", "add", `${module.top}/origin`, "a");
    repo.push("main", { "landform.roots.hcl": 'roots = ["a"]' });
    const options = { isShallow: true, prepare: (clone) => repo.git(clone, "submodule", "update", "--init") };
    expect((await repo.applyByHand(options)).result).toBe(true);
    module.push("main", { "main.tf": backend('path = "STATES/new.tfstate"') });
    repo.git(path.join(repo.top, "origin/a"), "pull");
    await repo.plan(repo.open({}), options);
    expect(repo.comment(1).body).toMatch(/Planned from an empty state/);
  });

  it.each([false, true])("is looked for without a trace in the checkout (sparse: %s)", async (isSparse) => {
    const repo = repository({
      ...root("a"),
      "gone.txt": "1",
      "built.txt": "1",
      swapped: "1",
      "far/gone": "1",
      "far/changed": "1",
    });
    const changes = { "gone.txt": null, "built.txt": null, "new/[x]*.txt": "2", swapped: null, "swapped/in.txt": "2" };
    const pull = repo.open({ ...root("a", object("x", "1")), ...changes, "far/gone": null, "far/changed": "2" });
    repo.push("main", { "later.txt": "3" });
    let clone = "";
    const prepare = (directory) => {
      clone = directory;
      if (isSparse) repo.git(clone, "sparse-checkout", "set", "a");
      writeFileSync(path.join(clone, "built.txt"), "untracked");
    };
    expect(await repo.plan(pull, { prepare, below: "a" })).toEqual({
      result: true,
      log: expect.not.stringMatching(/another state than/i),
    });
    expect(repo.git(clone, "status", "--porcelain", "--", ":!a/.terraform")).toBe("?? built.txt");
    expect(readFileSync(path.join(clone, "built.txt"), "utf8")).toBe("untracked");
  });
});
