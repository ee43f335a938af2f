// @module-tag long
import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const unit = (name) => ({
  [`${name}/terragrunt.hcl`]: `locals { git = run_cmd("--terragrunt-quiet", "git", "--version") }
    remote_state {
      backend  = "local"
      generate = { path = "backend.tf", if_exists = "overwrite" }
      config   = { path = "\${get_repo_root()}/${name}.tfstate" }
    }`,
  [`${name}/main.tf`]: `resource "terraform_data" "${name}" {}`,
});

it.each(["destroy -all", "apply -all -destroy"])("%s keeps a unit that is only in doubt", async (command) => {
  const box = sandbox({ ".gitignore": ".terra*\n", ...unit("prod"), ...unit("preview") });
  for (const args of ["init -q", "add -A", "-c user.name=a -c user.email=a@example.test commit -qm start"])
    execFileSync("git", args.split(" "), { cwd: box.directory });
  expect(await box.run(["apply", "-all", "-auto-approve"])).toMatchObject({ code: 0 });
  box.write({ "preview/more.tf": "", "pipeline.yaml": "" });

  const { code, stdout } = await box.run([...command.split(" "), "-auto-approve", "-changed-since=HEAD"]);
  expect(stdout).toContain("Left out, as no change is known to affect them: prod.");
  expect(code).toBe(0);
  expect(["prod", "preview"].map((name) => JSON.parse(box.read(`${name}.tfstate`)).resources.length)).toEqual([1, 0]);
});

it("refuses a copied unit under -root alone, but shows its outputs", async () => {
  const { "prod/terragrunt.hcl": settings } = unit("prod");
  const box = sandbox({ ".git/HEAD": "", ...unit("prod"), "qa/terragrunt.hcl": settings, "qa/main.tf": "" });
  const { code, stderr } = await box.run(["-root=qa", "apply", "-auto-approve"]);
  expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringContaining("Two roots share one state") });
  expect(await box.run(["-root=qa", "output"])).toMatchObject({ code: 0 });
});

it("gives a root the output of a unit that is not selected", async () => {
  const box = sandbox({
    ".git/HEAD": "",
    ...unit("db"),
    "db/main.tf": 'output "name" { value = "orders" }',
    "app/main.tf": 'variable "db" {}\noutput "db" { value = var.db }',
    "landform.roots.hcl": 'root "app" {\n  input "db" {\n    root   = "db"\n    output = "name"\n  }\n}',
  });
  expect(await box.run(["apply", "-all", "-auto-approve", "-root=db"])).toMatchObject({ code: 0 });
  expect(await box.run(["plan", "-all", "-root=app"])).toMatchObject({
    code: 0,
    stdout: expect.stringContaining("orders"),
  });
});
