// @module-tag long
import { describe, expect, it } from "vitest";
import { compare, shell, verdicts } from "../../support/compare.js";
import { haveTerraform, landform, sandbox } from "../../support/sandbox.js";

const { LANDFORM_TERRAFORM_1_3: oldTerraform, LANDFORM_TERRAGRUNT_1_0: terragrunt } = process.env;
const mirror = process.env.LANDFORM_TEST_MIRROR;
const resource = (name, input) => `resource "terraform_data" "${name}" { input = ${input} }\n`;

describe.skipIf(!haveTerraform)("compare PLAN (needs terraform)", () => {
  it("takes the workspace, variables, targets and replacements from the plan, and plans its moves", async () => {
    const code = `variable "size" { default = 0 }\nvariable "tier" { default = "low" }
      ${resource("place", "[path.cwd, abspath(path.module)]")}${resource("b", "[var.size, var.tier]")}`;
    const box = sandbox({ "main.tf": code + resource("old", 1) });
    shell(box, "terraform workspace new prod; terraform apply -auto-approve; terraform workspace select default");
    const moved = "moved {\n from = terraform_data.old\n to = terraform_data.new\n}";
    box.write({ "main.tf": code + resource("new", 1) + resource("untargeted", 1) + moved });
    const targets = ["place", "b", "old", "new"].map((name) => `-target=terraform_data.${name}`).join(" ");
    shell(box, `TF_WORKSPACE=prod terraform plan -out=tfplan -var=size=2 ${targets} -replace=terraform_data.new`);
    const { code: exitCode, stdout } = await compare(box, ["tfplan"], { env: { TF_VAR_tier: "high" } });
    expect(stdout.split("\n")[0]).toBe(
      "same         this directory: 2 changes [workspace prod; state terraform.tfstate.d/prod/terraform.tfstate; with tfplan]",
    );
    expect(exitCode).toBe(0);
  });

  it("shows differences without secrets, and plans at the time of the saved plan", async () => {
    const input = '{ size = file("size"), key = "${var.key}${file("size")}", at = plantimestamp() }';
    const box = sandbox({ "main.tf": `variable "key" { sensitive = true }\n${resource("a", input)}`, size: "small" });
    shell(box, "terraform plan -out=tfplan -var=key=hunter-2; sleep 1; printf large > size; touch tfplan");
    const { code, stdout, stderr } = await compare(box, ["-json", "tfplan"]);
    expect(stdout + stderr).not.toContain("hunter");
    expect(JSON.parse(stdout).environments[0]).toMatchObject({
      saved_plan: "tfplan",
      differences: [
        { attribute: "input.key", other: "(sensitive value)" },
        { attribute: "input.size", other: '"small"', landform: '"large"' },
      ],
      unstable: [],
    });
    expect(code).toBe(2);
  });

  it("reads the files around the root, and does not blame landform for an edited template", async () => {
    const input = '[templatefile("../texts/motd", {}), fileset("..", "texts/**"), fileset("..", "**/motd")]';
    const box = sandbox({ "app/main.tf": resource("a", input), "texts/motd": "hello" });
    const line = async () => (await box.run(["-chdir=app", "compare", "-no-color", "tfplan"])).stdout;
    shell(box, "git init; terraform -chdir=app plan -out=tfplan; touch texts/motd");
    expect(await line()).toMatch(/^same /);
    box.write({ "texts/motd": "goodbye" });
    expect(await line()).toMatch(/^not checked .* \.\.\/texts\/motd is newer than the saved plan/);
  });

  it.each([
    { since: "echo '# edited' >> module/main.tf", reason: "module/main.tf has changed since the plan" },
    { since: "touch more.tf", reason: "more.tf has changed since the plan" },
    { since: "terraform apply -var=token=a tfplan", reason: "Its state has changed since", args: ["-var=token=a"] },
    { since: "rm -r .terraform", reason: "Its modules are not installed here" },
    { since: "true", reason: "The plan does not hold the ephemeral value of token" },
    { since: "echo text > tfplan", reason: "The file is not a plan" },
  ])("checks nothing after: $since", async ({ since, reason, args = [] }) => {
    const box = sandbox({
      "main.tf": 'variable "token" { ephemeral = true }\nmodule "m" { source = "./module" }',
      "module/main.tf": resource("a", 1),
    });
    shell(box, `terraform init; terraform plan -var=token=a -out=tfplan; ${since}`);
    const result = await compare(box, [...args, "tfplan"]);
    expect(verdicts(result)).toEqual([expect.stringContaining(`not checked  this directory: ${reason}`)]);
    expect(result.code).toBe(1);
  });

  it("knows that other commands follow the release that has written the plan's workspace", async () => {
    const box = sandbox({ "main.tf": resource("a", 1) });
    shell(box, "terraform workspace new prod; terraform apply -auto-approve; terraform plan -out=tfplan");
    shell(box, "terraform workspace select default");
    const [{ dialect, usual_dialect }] = JSON.parse((await compare(box, ["-json", "tfplan"])).stdout).environments;
    expect([dialect, usual_dialect]).toEqual([expect.stringMatching(/^terraform-/), dialect]);
  });

  it.skipIf(!oldTerraform)("follows the release of the plan (needs terraform 1.3)", async () => {
    const box = sandbox({ "main.tf": 'output "a" { value = 1 }' });
    shell(box, `${oldTerraform} plan -out=tfplan`);
    const { stdout } = await compare(box, ["-json", "tfplan"]);
    expect(JSON.parse(stdout).environments).toMatchObject([{ verdict: "same", dialect: "terraform-1.3.9" }]);
  });

  it.skipIf(!terragrunt)("finds the plan of a unit in its working copy (needs terragrunt)", async () => {
    const box = sandbox({
      "module/main.tf": `variable "name" {}\n${resource("a", "[var.name, path.cwd]")}`,
      "app/terragrunt.hcl": 'terraform { source = "..//module" }\ninputs = { name = "app" }',
    });
    shell(box, `git init; cd app; TG_TF_PATH=terraform ${terragrunt} plan -out=tfplan`);
    const { stdout } = await box.run(["-chdir=app", "compare", "-no-color", "tfplan"]);
    expect(stdout).toMatch(/^same +this directory: 1 change/);
  });

  /** Runs `compare` in a directory that a shell has entered through the link `link`. */
  async function compareBehindLink(box, directory, plan) {
    const script = `cd link/${directory} && exec "${landform}" compare -no-color ${plan}`;
    return verdicts(await box.run(["-c", script], { program: "sh" }));
  }

  it("sees the paths of a directory that was entered through a link", async () => {
    const box = sandbox({ "real/app/main.tf": resource("a", '[path.cwd, abspath(path.module), abspath("../x")]') });
    shell(box, "ln -s real link; cd link; git init; cd app; terraform plan -out=tfplan");
    expect(await compareBehindLink(box, "app", "tfplan")).toEqual(["same         this directory: 1 change"]);
  });

  it.skipIf(!mirror)("lets a program resolve that link, or keep it (needs LANDFORM_TEST_MIRROR)", async () => {
    const data = 'data "external" "a" {\n program = ["sh", "paths.sh"]\n query = { given = path.cwd }\n}\n';
    const box = sandbox({
      "real/app/main.tf": data + resource("a", "[data.external.a.result, data.external.a.query]"),
      "real/app/paths.sh": `printf '{"physical": "%s", "logical": "%s"}' "$(pwd -P)" "$(pwd)"`,
    });
    shell(box, "ln -s real link; git init real");
    shell(box, `cd link/app; terraform init -plugin-dir=${mirror}; terraform plan -out=tfplan`);
    expect(await compareBehindLink(box, "app", "tfplan")).toEqual(["same         this directory: 1 change"]);
  });

  it.skipIf(!terragrunt)("takes the newest plan of a unit, also behind a link (needs terragrunt)", async () => {
    const box = sandbox({
      "real/module/main.tf": 'variable "size" { type = number }\nresource "terraform_data" "a" { count = var.size }',
      "real/app/terragrunt.hcl": 'terraform { source = "../module" }',
    });
    const plan = (size, out) =>
      shell(box, `cd link/app; TG_TF_PATH=terraform ${terragrunt} plan -var=size=${size} -out=${out}`);
    shell(box, "ln -s real link; git init real");
    plan(1, "$PWD/tfplan");
    plan(2, "$PWD/tfplan");
    expect(await compareBehindLink(box, "app", "tfplan")).toEqual(["same         this directory: 2 changes"]);
    plan(3, "tfplan");
    expect(await compareBehindLink(box, "app", "tfplan")).toEqual(["same         this directory: 3 changes"]);
  });
});

it("takes no plan of landform for evidence, and no option that the plan has settled", async () => {
  const box = sandbox({ "main.tf": resource("a", 1) });
  await box.run(["plan", "-out=tfplan"]);
  expect(verdicts(await compare(box, ["tfplan"]))).toEqual([expect.stringContaining("landform itself has saved")]);
  expect((await compare(box, ["-destroy", "tfplan"])).stderr).toContain("Remove -destroy.");
});
