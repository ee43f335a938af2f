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
