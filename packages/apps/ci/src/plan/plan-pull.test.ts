// @module-tag long
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { extractAndVerifyRecord } from "../record/record.js";
import { object, reads, repository, root } from "../testdata/repository.js";

const policy = (test: string) => `import { definePolicy } from "landform/policy";
export default definePolicy({ name: "p", check({ changes, deny }) { for (const change of changes) if (${test}) deny(change, "No."); } });`;
const pointer = "version https://git-lfs.github.com/spec/v1\noid sha256:0\n";
const large = { ".gitattributes": "*.zip filter=lfs\n", "assets/x.zip": pointer };

describe("planPull", () => {
  it("does not replace a denial with the result of a job that plans fewer roots", async () => {
    const reader = root("a", 'variable "v" { default = 0 }', object("x", "var.v"));
    const repo = repository({ ...reader, "prod.tfvars": "v = 1", ".landform/policies/p.ts": policy("true") });
    const pull = repo.open({ "prod.tfvars": "v = 2" });
    expect((await repo.plan(pull, { varFile: "prod.tfvars" })).result).toBe(false);
    expect((await repo.plan(pull)).log).toContain('with "a", which this job does not plan');
    expect([repo.status("pull-1"), repo.comment(pull).body]).toEqual(["failure", expect.stringContaining("Denied")]);
  });

  const modify = (clone) => writeFileSync(path.join(clone, "a/main.tf"), "");
  const inWorkspaces = (more = "") => ({
    "a/main.tf": `terraform {\n backend "local" { workspace_dir = "STATES/all" }\n}\nvariable "v" {}\n${more}`,
  });
  const job = (workspace: string, more = {}) => ({ env: { TF_WORKSPACE: workspace, TF_VAR_v: "1" }, ...more });

  it.each([
    { when: "before it plans", failing: job("dev", { prepare: modify }) },
    { when: "in its root", failing: { env: { TF_WORKSPACE: "dev" } } },
  ])("keeps a denial when the job of another pipeline fails $when, and is run again", async ({ failing }) => {
    const repo = repository({ ...inWorkspaces(), ".landform/policies/p.ts": policy("true") });
    const pull = repo.open(inWorkspaces(object("x", "var.v", 'count = terraform.workspace == "prod" ? 1 : 0')));
    for (const options of [job("prod"), failing, job("dev")]) {
      expect((await repo.plan(pull, options)).result).toBe(false);
      expect([repo.status("pull-1"), repo.comment(pull).body]).toEqual(["failure", expect.stringContaining("Denied")]);
    }
  });

  it("lets only the same pipeline pass after a job that has failed without a plan", async () => {
    const repo = repository(inWorkspaces());
    const pull = repo.open(inWorkspaces(object("x", "var.v")));
    expect((await repo.plan(pull, job("prod"))).result).toBe(true);
    await repo.plan(pull, job("prod", { prepare: modify }));
    expect(repo.comment(pull).body).toContain("uncommitted changes");
    expect((await repo.plan(pull, job("dev"))).log).toContain("Two pipelines have the same name");
    expect((await repo.plan(pull, job("prod"))).result).toBe(true);
  });

  it("has no warning for the first objects of a root, a data source elsewhere or a changed README", async () => {
    const repo = repository({ ...root("a"), ...root("b", 'data "terraform_data" "found" {}') });
    await repo.plan(repo.open({ ...root("a", object("x", "1")), "README.md": "More" }));
    expect(repo.comment(1).body).toMatch(/Commit `\w+`\n\n\*\*1 to add.*\n\n(?:\|.*\n){3}\n<details>/);
  });

  it("plans the changed roots and their dependents, without what the base branch has changed since", async () => {
    const net = (cidr) => root("net", object("vpc", cidr), 'output "cidr" { value = terraform_data.vpc.input }');
    const app = root("app", reads("net"), object("server", "data.terraform_remote_state.net.outputs.cidr"));
    const repo = repository({ ...net(1), ...app, ...root("net/nested", object("x", "1")), ...root("other") });
    const pull = repo.open({ ...net(2), "examples/main.tf": "" });
    repo.push("main", root("other", object("later", "1")));
    const { result, log } = await repo.plan(pull, { isShallow: true });
    expect([result, repo.status("pull-1")]).toEqual([true, "success"]);
    expect(log).toContain("Planning 2 of 4 roots: app, net");
    expect(repo.comment(pull).body).toContain("**Not planned,** because no root reads them: `examples/main.tf`.");
    expect(repo.comment(pull).body).toContain("**2 to add, 0 to change, 0 to destroy, 1 output.**");
  });

  it("hides the sensitive outputs of a state that no root owns, also when their use ends, and the token", async () => {
    const read = "data.terraform_remote_state.db.outputs";
    const keyed = (more = "") => object("k", "1", `for_each = toset([strrev(${read}.pw)])\n${more}`);
    const uses = [reads("db"), object("x", `strrev(${read}.pw)`), object("y", `${read}.host`), keyed()];
    const repo = repository(root("a"));
    const outputs = {
      pw: { value: "swordfish9", type: "string", sensitive: true },
      host: { value: "db1", type: "string" },
    };
    const state = { version: 4, terraform_version: "1.5.7", serial: 1, lineage: "l", outputs, resources: [] };
    writeFileSync(path.join(repo.top, "db.tfstate"), JSON.stringify(state));
    const planned = async (...blocks: string[]) => {
      const pull = repo.open(root("a", ...blocks));
      await repo.plan(pull);
      const record = extractAndVerifyRecord(repo.comment(pull).body.replace(/.*\n/, ""), {
        secret: undefined,
        isExplicit: false,
        scope: "",
      });
      expect(repo.comment(pull).body + JSON.stringify(record)).not.toMatch(/swordfish|hsifdrows|a-lasting-token/);
      return repo.comment(pull).body;
    };
    expect(await planned(...uses)).toContain('"db1"');
    repo.merge(1);
    expect((await repo.apply()).result).toBe(true);
    expect(repo.result(1)).not.toContain("hsifdrows");
    const failing = `lifecycle {\n precondition {\n condition = each.key == ""\n error_message = "No."\n }\n}`;
    expect(await planned(reads("db"), keyed(failing))).toContain("precondition failed");
    const ended = [object("x", '"plain"'), object("y", '"db2"'), object("t", '"Bearer a-lasting-token"')];
    expect(await planned(...ended)).toContain('"db1" -> "db2"');
  });

  it("takes the policies, and what they import, from the base branch", async () => {
    const rules = { "rules/p.ts": `import { banned } from "../banned.ts";\n${policy("change.name === banned")}` };
    const repo = repository({ ...root("a"), ...rules, "banned.ts": 'export const banned = "x";' });
    const pull = repo.open({
      ...root("a", object("x", "1")),
      "banned.ts": 'export const banned = "y";',
      "own/p.ts": policy("false"),
    });
    expect((await repo.plan(pull, { policies: ["rules"] })).result).toBe(false);
    expect(repo.comment(pull).body).toMatch(/-->\n## Denied by a policy/);
    expect((await repo.plan(pull, { policies: ["own"] })).log).toContain("Policies are not on the base branch");
    expect(repo.status("pull-1")).toBe("failure");
  });

  it.each([
    'readFileSync(process.env.HERE + "/rules/deny.txt", "utf8")',
    'execSync("cat rules/*", { cwd: process.env.HERE, encoding: "utf8" })',
  ])("refuses changes together with the data that a policy gets from %s", async (read) => {
    const imports = 'import { execSync } from "node:child_process";\nimport { readFileSync } from "node:fs";\n';
    const rules = { ".landform/policies/p.ts": imports + policy(`change.name === ${read}`), "rules/deny.txt": "x" };
    const repo = repository({ ...root("a"), ...rules });
    onTestFinished(() => void vi.unstubAllEnvs());
    const plan = (files) => repo.plan(repo.open(files), { prepare: (clone) => vi.stubEnv("HERE", clone) });
    const weakened = await plan({ ...root("a", object("x", "1")), "rules/deny.txt": "y" });
    expect([weakened.result, weakened.log]).toEqual([
      false,
      expect.stringContaining("A policy has used rules/deny.txt"),
    ]);
    expect((await plan({ "rules/deny.txt": "y" })).result).toBe(true);
    expect((await plan({ ...root("a", object("y", "1")), "notes.txt": "" })).result).toBe(true);
  });

  it("names the units that an exclude block leaves out", async () => {
    const unit = (x) => ({ "u/terragrunt.hcl": `inputs = { x = ${x} }\nexclude {\n if = true\n actions = ["all"]\n}` });
    const repo = repository({ ...root("a"), ...root("u"), ...unit(1) });
    expect((await repo.plan(repo.open(unit(2)))).result).toBe(true);
    expect(repo.comment(1).body).toMatch(/an `exclude` block leaves them out: `u`\./);
  });

  it("fails a pull request that breaks the policies, and passes one that only corrects them", async () => {
    const file = ".landform/policies/p.ts";
    const repo = repository({ ...root("a"), [file]: policy("true") });
    expect((await repo.plan(repo.open({ [file]: "{{" }))).log).toContain(
      "Policies of the pull request cannot be loaded",
    );
    expect(repo.status("pull-1")).toBe("failure");
    repo.merge(1);
    const corrected = { [file]: policy("false") };
    expect((await repo.plan(repo.open({ ...corrected, ...root("a", object("x", "1")) }))).result).toBe(false);
    expect((await repo.plan(repo.open(corrected))).result).toBe(true);
  });

  it("shows a failed check block, without failing", async () => {
    const repo = repository(root("a"));
    const check = 'check "c" {\n assert {\n condition = local.n > 1\n error_message = "Too few."\n}\n}';
    expect((await repo.plan(repo.open(root("a", "locals { n = 1 }", check)))).result).toBe(true);
    expect(repo.comment(1).body).toMatch(/Check block assertion failed[\s\S]*Too few/);
  });

  it("plans the roots that read what an earlier step has built", async () => {
    const files = { ...root("a", object("x", 'file("${path.module}/../build/app")')), ...root("b") };
    const repo = repository({ ...files, ".gitignore": "build\n" });
    const prepare = (clone) => {
      mkdirSync(path.join(clone, "build"));
      writeFileSync(path.join(clone, "build/app"), "2");
    };
    expect((await repo.plan(repo.open({ "src/app.js": "2" }), { prepare })).log).toContain("Planning 1 of 2 roots: a");
  });

  it.each([
    { copy: "a/common.tf", ignored: "a/common.tf", call: "" },
    { copy: "vendor/m/common.tf", ignored: "vendor", call: 'module "m" { source = "../vendor/m" }' },
  ])("plans and applies a root for which a step has copied $copy", async ({ copy, ignored, call }) => {
    const common = (value) => ({ "modules/common/main.tf": object("x", value) });
    const repo = repository({ ...root("a", call), ...root("b"), ...common("1"), ".gitignore": ignored });
    const prepare = (clone) => cpSync(path.join(clone, "modules/common/main.tf"), path.join(clone, copy));
    await repo.seed({ prepare });
    const pull = repo.open(common("2"));
    expect((await repo.plan(pull, { prepare })).log).toContain("Planning 1 of 2 roots: a");
    repo.merge(pull);
    expect((await repo.apply({ prepare })).log).toContain("Applied: 0 to add, 1 to change");
  });

  it("keeps the statuses of one commit apart by base branch", async () => {
    const repo = repository(root("a"));
    repo.open({});
    repo.push("main", { ".landform/policies/p.ts": policy("true") });
    const pull = repo.open(root("a", object("x", "1")));
    await repo.plan(pull);
    repo.state.pulls[1] = { ...repo.pullRequest(pull), baseBranch: "pull-1" };
    await repo.plan(pull);
    expect([repo.status("pull-2"), repo.status("pull-2", "landform/plan@pull-1")]).toEqual(["failure", "success"]);
  });

  it("plans what the pipeline's variables and a downloaded module read", async () => {
    const module = repository({ "main.tf": object("x", 'file("${path.root}/../b/data.md")') });
    const call = `module "m" { source = "git::file://${module.top}/origin" }`;
    const workflow = (value) => ({ ".github/workflows/a.yml": `env:\n  TF_VAR_a: |\n    ${value}\n` });
    const repo = repository({ ...root("a", call), ...root("b"), "b/data.md": "1", ...workflow(1) });
    expect((await repo.plan(repo.open({ "b/data.md": "2" }))).log).toContain("Planning 2 of 2 roots");
    expect((await repo.plan(repo.open({ "other.txt": "2" }))).log).toContain("Planning 0 of 2 roots");
    expect((await repo.plan(repo.open(workflow(2)))).log).toContain("Planning 2 of 2 roots");
  });

  it("ignores a pointer of Git LFS that no planned root can name", async () => {
    const repo = repository({ ...large, ...root("a"), ...root("b", object("x", 'file("../assets/x.zip")')) });
    expect((await repo.plan(repo.open(root("a", object("x", '"../assets/y.zip"'))))).result).toBe(true);
  });

  it("finds the dependents that read a state in a downloaded module, and names those that it cannot fetch", async () => {
    const net = (cidr) => root("net", `output "cidr" { value = ${cidr} }`);
    const modules = repository({
      "plain/main.tf": "",
      "outer/main.tf": 'variable "state" {}\nmodule "inner" {\n source = "../inner"\n state = var.state\n}',
      "inner/main.tf": `variable "state" {}\n${reads("net").replace('"STATES/net.tfstate"', "var.state")}`,
    });
    const source = (name) => `source = "git::file://${modules.top}/origin//${name}"`;
    const call = (name, state) =>
      `module "m" {\n ${source(name)}\n ${state ? `state = "STATES/${state}.tfstate"` : ""}\n}`;
    const repo = repository({
      ...net(1),
      ...root("app", call("outer", "net")),
      ...root("other", call("outer", "plain")),
      ...root("plain", call("plain")),
      ...root("lost", call("absent")),
      "unit/backend.tf": root("unit")["unit/main.tf"],
      "unit/terragrunt.hcl": `terraform { ${source("outer")} }\ninputs = { state = "STATES/net.tfstate" }`,
      "unrelated/terragrunt.hcl": `terraform { ${source("plain")} }`,
    });
    const { result, log } = await repo.plan(repo.open(net(2)));
    expect([result, log]).toEqual([true, expect.stringContaining("Planning 3 of 7 roots: app, net, unit")]);
    expect(repo.comment(1).body).toContain("it is not known which states they read: lost.");
  });

  it.each([
    { file: ".woodpecker.yml", text: "commands: [landform ci plan]", count: 2 },
    { file: "scripts/setup.sh", text: "export TF_VAR_a=1", count: 2 },
    { file: "ci.env", text: "IMAGE_TAG=2", count: 2 },
    { file: "ci.env", text: "OTHER_TAG=2", count: 0 },
    { file: "notes.md", text: "export TF_VAR_a=1", count: 0 },
  ])("plans $count roots if $file gets $text", async ({ file, text, count }) => {
    const repo = repository({ ...root("a"), ...root("b"), "tag.hcl": 'inputs = { tag = get_env("IMAGE_TAG", "") }' });
    expect((await repo.plan(repo.open({ [file]: text }))).log).toContain(`Planning ${count} of 2 roots`);
  });

  it("plans a submodule as the merge has it, and refuses an empty one", async () => {
    const module = repository({ "main.tf": object("old", "1") });
    const repo = repository(root("a", 'module "m" { source = "../modules/m" }'));
    repo.git(path.join(repo.top, "origin"), "submodule", "add", `${module.top}/origin`, "modules/m");
    repo.push("main", {});
    const pull = repo.open({ "a/x.tf": object("x", "1") });
    module.push("main", { "main.tf": object("new", "1") });
    repo.git(path.join(repo.top, "origin/modules/m"), "pull");
    repo.push("main", {});
    expect((await repo.plan(pull, { isShallow: true })).log).toContain("Submodule is not checked out");
    const listing = repo.open(root("b", object("x", 'fileset("../modules/m", "*")')));
    expect((await repo.plan(listing)).log).toContain('The root "b" uses modules/m, which is empty.');
    await repo.plan(pull, { isShallow: true, prepare: (clone) => repo.git(clone, "submodule", "update", "--init") });
    expect(repo.comment(pull).body).toContain("module.m.terraform_data.new");
  });

  it("leaves the text of an error to the log", async () => {
    const repo = repository(root("a"));
    const pull = repo.open(root("a", 'variable "v" {}', object("x", "tonumber(var.v)")));
    expect((await repo.plan(pull, { env: { TF_VAR_v: "masked-by-ci" } })).log).toContain("masked-by-ci");
    expect(repo.comment(pull).body).not.toContain("masked-by-ci");
  });

  it("runs nothing of a fork", async () => {
    const repo = repository(root("a"));
    const pull = repo.open({ "b/terragrunt.hcl": 'locals { x = run_cmd("touch", "STATES/ran") }' });
    repo.state.pulls[0] = { ...repo.pullRequest(pull), fromFork: true };
    expect((await repo.plan(pull)).result).toBe(false);
    expect(existsSync(path.join(repo.top, "ran"))).toBe(false);
    expect([repo.status("pull-1"), repo.comment(pull).body]).toEqual([
      "failure",
      expect.stringContaining("from a fork"),
    ]);
  });

  it("leaves the comment to a newer commit, and after the merge", async () => {
    const repo = repository(root("a"));
    const pull = repo.open(root("a", object("x", '"old"')));
    const old = repo.tip("pull-1");
    let current = "";
    const overtake = async () => {
      repo.push("pull-1", root("a", object("x", '"new"')));
      await repo.plan(pull);
      current = repo.comment(pull).body;
    };
    expect((await repo.plan(pull, { showPlan: overtake })).log).toContain("Pull request has a newer commit");
    expect((await repo.plan(pull, { at: old })).log).toContain("Checkout is not the head of the pull request");
    repo.merge(pull);
    expect((await repo.plan(pull)).log).toContain("Pull request is not open");
    expect(repo.comment(pull).body).toBe(current);
    expect([repo.status(old), repo.status("pull-1")]).toEqual(["failure", "success"]);
  });

  it.each([
    { problem: "Reference to undeclared", files: root("a", object("x", "var.nothing")) },
    { problem: "Unclosed configuration block", files: { "a/main.tf": "resource {" } },
    { problem: "cannot be merged with its base branch", base: root("a", object("x", "2")) },
    {
      problem: "uncommitted changes",
      options: { prepare: (clone) => writeFileSync(path.join(clone, "a/main.tf"), "") },
    },
    { problem: "Review key is too short", options: { env: { LANDFORM_REVIEW_KEY: "short" } }, isSilent: true },
    {
      problem: "Checkout is sparse",
      options: { prepare: (cwd) => execFileSync("git", ["sparse-checkout", "set", "b"], { cwd }) },
      isSilent: true,
    },
    { problem: "Policies would be ignored", base: { "a/.landform/policies/p.ts": policy("true") } },
    { problem: "State would be lost", files: { "a/main.tf": object("x", "1") } },
    {
      problem: "Git LFS file is not checked out",
      base: { ...large, "a/app.zip": pointer },
    },
    ...[
      root("a", object("x", 'filesha256("../assets/x.zip")')),
      root("a", object("x", "file(timestamp())")),
      // Only the plan has this path.
      root("a", object("y", 'replace("_assets/x.zip", "_", terraform_data.z.input)'), object("z", '"../"')),
      { ...root("a"), "a/terragrunt.hcl": 'inputs = { code = "${get_terragrunt_dir()}/../assets/x.zip" }' },
    ].map((files) => ({ problem: "assets/x.zip holds only its pointer", base: large, files })),
    { problem: "may not comment", forge: { mayComment: false } },
  ])("fails without a review: $problem", async ({ problem, files, base, options, forge, isSilent }) => {
    const repo = repository(root("a"));
    const pull = repo.open(files ?? root("a", object("x", "1")));
    if (base) repo.push("main", base);
    Object.assign(repo.state, forge);
    expect(await repo.plan(pull, options)).toMatchObject({ result: false, log: expect.stringContaining(problem) });
    expect(repo.status("pull-1")).toBe(isSilent ? undefined : "failure");
    const key = { secret: undefined, isExplicit: false, scope: "" };
    const records = repo.state.comments.map(({ body }) =>
      extractAndVerifyRecord(body.replace("<!-- landform -->\n", ""), key),
    );
    expect(records.filter((each) => "record" in each && each.record.reviewed)).toEqual([]);
  });
});
