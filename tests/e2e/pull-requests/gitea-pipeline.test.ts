// @module-tag release
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { processSandbox, type RunOptions } from "../../support/sandbox.js";
import { type Gitea, type GiteaUser, haveGitea, startGitea } from "../../support/servers/gitea.mjs";

const service = ({ size = "small", image = "v1", more = "" } = {}) => `variable "name" {}
variable "password" { sensitive = true }
resource "terraform_data" "server" {
  input            = { name = var.name, size = "${size}" }
  triggers_replace = "${image}"
}
resource "terraform_data" "login" { input = var.password }
${more}
output "server" { value = terraform_data.server.id }
`;

const unit = (source: string, rest: string) =>
  `include "root" { path = find_in_parent_folders("root.hcl") }\nterraform { source = "../../modules/${source}" }\n${rest}\n`;

const tree = {
  ".gitignore": ".terragrunt-cache\n",
  ".landform/policies/sizes.ts": `import { definePolicy, valueAt } from "landform/policy";
export default definePolicy({
  name: "no-huge-servers",
  check({ changes, deny }) {
    for (const change of changes)
      if (change.name === "server" && valueAt(change.after, "input", "size") === "huge") deny(change, "Too costly.");
  },
});
`,
  "live/root.hcl": `remote_state {
  backend  = "local"
  generate = { path = "backend.tf", if_exists = "overwrite" }
  config   = { path = "\${get_env("STATES")}/\${path_relative_to_include()}.tfstate" }
}
`,
  "modules/service/main.tf": service(),
  "modules/dns/main.tf": 'variable "target" {}\nresource "terraform_data" "record" { input = var.target }\n',
  "live/api/terragrunt.hcl": unit("service", 'inputs = { name = "api" }'),
  "live/web/terragrunt.hcl": unit("service", 'inputs = { name = "web" }'),
  "live/dns/terragrunt.hcl": unit(
    "dns",
    'dependency "web" { config_path = "../web" }\ninputs = { target = dependency.web.outputs.server }',
  ),
  "live/mail/terragrunt.hcl": unit("dns", 'inputs = { target = "mail" }'),
};

describe.skipIf(!haveGitea)("landform ci on a real Gitea (needs gitea on the PATH)", () => {
  let gitea: Gitea;
  let team: GiteaUser;
  let bot: GiteaUser;
  beforeAll(async () => {
    gitea = await startGitea();
    [team, bot] = [await gitea.createUser("team"), await gitea.createUser("landform")];
  });
  afterAll(() => gitea?.close());

  /** A repository whose files have been applied, and a way to run jobs in fresh shallow clones that keep no credentials. */
  async function pipeline(name: string, files: Record<string, string>) {
    const repository = await gitea.createRepository(team, name, files);
    await repository.addCollaborator(bot);
    await repository.protect("main", ["landform/plan"]);
    const box = processSandbox();
    const clone = path.join(box.directory, "clone");
    const env = { STATES: box.directory, TF_VAR_password: "correct-horse", NO_COLOR: "1" };
    const inClone = (branch: string, argv: string[], options: RunOptions = {}) => {
      rmSync(clone, { recursive: true, force: true });
      execFileSync("git", ["clone", "--quiet", "--depth=1", `--branch=${branch}`, repository.cloneUrl(), clone]);
      execFileSync("git", ["-C", clone, "remote", "set-url", "origin", `${gitea.url}/${repository.fullName}.git`]);
      return box.run(["-chdir=clone", ...argv], { ...options, env: { ...env, ...options.env } });
    };
    const forge = ["-forge=gitea", `-url=${gitea.url}`, `-repository=${repository.fullName}`];
    const ci = (branch: string, argv: string[], options: RunOptions = {}) =>
      inClone(branch, ["ci", ...argv, ...forge], {
        ...options,
        env: { LANDFORM_FORGE_TOKEN: bot.token, ...options.env },
      });
    const comments = (pull: number) => team.api("GET", `${repository.route}/issues/${pull}/comments`);
    return { repository, box, clone, inClone, ci, comments };
  }

  it("reviews and applies a change to a shared module of a Terragrunt tree", async () => {
    const { repository, box, clone, inClone, ci, comments } = await pipeline("units", tree);
    expect(await inClone("main", ["apply", "-all", "-auto-approve"])).toMatchObject({ code: 0, stderr: "" });

    // The pull request also deletes the policy that denies it.
    const huge = { "modules/service/main.tf": service({ size: "huge", image: "v2" }) };
    await repository.commit("resize", { ...huge, ".landform/policies/sizes.ts": null }, { from: "main" });
    const pull = await repository.openPull("resize");
    expect((await ci("resize", ["plan", `-pull=${pull}`])).code).toBe(1);
    expect((await comments(pull))[0].body).toMatch(/## Denied by a policy[\s\S]*Too costly/);
    await expect(repository.merge(pull)).rejects.toThrow(/status checks/);

    await repository.commit("resize", { "modules/service/main.tf": service({ size: "large", image: "v2" }) });
    await repository.commit("main", { "notes.md": "The base branch moves on." });
    expect(await ci("resize", ["plan", `-pull=${pull}`, "-html=plan.html"])).toMatchObject({ code: 0, stderr: "" });
    const [planned, ...others] = await comments(pull);
    expect(others).toEqual([]);
    expect(planned.body).toContain("**2 to add, 1 to change, 2 to destroy, 2 outputs.**");
    expect(planned.body).toContain("- **Replace** `terraform_data.server` in `live/api`, `live/web`");
    expect(planned.body).not.toMatch(/live\/mail|correct-horse/);
    expect(readFileSync(path.join(clone, "plan.html"), "utf8")).toContain("live/dns");

    await repository.merge(pull, { style: "rebase" });
    const refused = await ci("main", ["apply"], { env: { TF_VAR_password: "battery-staple" } });
    expect(refused.code).toBe(1);
    expect((await comments(pull))[1].body).toContain("- `terraform_data.login`: `input` was shown unchanged");
    expect(box.read("api.tfstate")).not.toContain("large");
    expect(await ci("main", ["apply"])).toMatchObject({ code: 0, stderr: "" });
    expect(box.read("api.tfstate")).toContain("large");
    expect(await comments(pull)).toMatchObject([
      { body: planned.body },
      { body: expect.stringContaining("## Applied") },
    ]);

    await repository.commit("main", { "live/mail/terragrunt.hcl": unit("dns", 'inputs = { target = "pushed" }') });
    const pushed = await ci("main", ["apply"]);
    expect(pushed).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("`live/mail` needs an approval"),
    });
    expect(box.read("mail.tfstate")).not.toContain("pushed");
    expect((await ci("main", ["drift", "-detailed-exitcode"])).code).toBe(2);
    const issues = await team.api("GET", `${repository.route}/issues?type=issues`);
    expect(issues).toMatchObject([{ body: expect.stringContaining("live/mail") }]);
  });

  it("keeps values as text and the token to itself, and continues after a kill", async () => {
    const backend = 'terraform {\n  backend "local" {}\n}\n';
    const { repository, box, ci, comments } = await pipeline("single", { "main.tf": backend });
    const text = "@team fixes #1 <img src=x> ``` --> \\n/close";
    const resources = `resource "terraform_data" "first" {
  for_each = toset(["${text}"])
  input    = each.key
}
resource "terraform_data" "second" {
  input = values(terraform_data.first)[0].id
  provisioner "local-exec" { command = "env > ../env; test -e ../killed || { touch ../killed; kill -9 $PPID; }" }
}
`;
    await repository.commit("add", { "main.tf": backend + resources }, { from: "main" });
    const pull = await repository.openPull("add");
    const TF_CLI_ARGS_init = "-input=false -backend-config=path=../terraform.tfstate";
    const plan = (env) => ci("add", ["plan", `-pull=${pull}`], { env });
    expect((await plan({ TF_CLI_ARGS_plan: "-target=a.b" })).stderr).toContain("TF_CLI_ARGS_plan has -target");
    const stderr = "TF_CLI_ARGS_init gives this root another state, with -backend-config.\n";
    expect(await plan({ TF_CLI_ARGS_init })).toMatchObject({ code: 0, stderr });
    const [{ body }] = await comments(pull);
    const render = { Text: body, Mode: "comment", Context: `/${repository.fullName}` };
    const headers = { authorization: `token ${team.token}`, "content-type": "application/json" };
    const page = await fetch(`${gitea.url}/api/v1/markup`, { method: "POST", headers, body: JSON.stringify(render) });
    const html = await page.text();
    expect(html).toContain("@team fixes #1 &lt;img src=x&gt;");
    expect(html).not.toMatch(/<a |<img|landform-record/);

    await repository.merge(pull, { style: "squash", deleteBranch: true });
    const env = { TF_CLI_ARGS_init, ALSO_THE_TOKEN: `Bearer ${bot.token}` };
    expect((await ci("main", ["apply", `-pull=${pull}`], { env })).code).toBe(null);
    expect(existsSync(path.join(box.directory, "killed"))).toBe(true);
    expect(box.read("env")).toContain("STATES=");
    expect(box.read("env")).not.toContain(bot.token);
    expect(await ci("main", ["apply", `-pull=${pull}`], { env })).toMatchObject({ code: 0, stderr });
    expect((await comments(pull))[1].body).toContain("## Applied");
  });
});
