// @module-tag long
import { describe, expect, it } from "vitest";
import { runInProcess } from "../../run-tofu.js";
import { sandbox } from "../../support/sandbox.js";

/** `run` takes a whole command line, whose first word is the name of the executable. */
function directoryWith(files) {
  const box = sandbox({ ".git": "", ...files });
  const run = async (line) => {
    const previous = process.cwd();
    process.chdir(box.directory);
    const env = { TF_INPUT: "0", TF_CLI_ARGS: "-no-color" };
    const { code, stdout, stderr } = await runInProcess(line.split(" "), env).finally(() => process.chdir(previous));
    return { code, text: stdout + stderr };
  };
  const succeed = async (line) => {
    const { code, text } = await run(line);
    expect(code, text).toBe(0);
    return text;
  };
  return { ...box, run, succeed };
}

const object = (name) => `resource "terraform_data" "${name}" {}\n`;
const mixed = { "main.tf": object("network"), "database.tofu": object("database") };
const failure = (text) => ({ code: 1, text: expect.stringContaining(text) });

describe("a link in a root with .tofu files", () => {
  const inModule = { "main.tf": 'module "m" { source = "./m" }', "m/a.tf": "", "m/b.tofu": object("database") };
  const inJson = { "main.tf": "", "a.tofu.json": '{"resource":{"terraform_data":{"database":{}}}}' };
  it.each([
    { what: "an apply", line: "terraform apply -auto-approve" },
    { what: "a plan without a lock", line: "terraform plan -lock=false" },
    { what: "an edit of the state", line: "terraform taint terraform_data.network" },
    { what: "a release's name", line: "terraform-1.15 plan" },
    { what: "a version file", later: { ".terraform-version": "1.15.5" } },
    { what: "a pin against the name tofu", later: { "landform.hcl": 'dialect = "terraform"' }, line: "tofu plan" },
    { what: "a local module", files: inModule },
    { what: "JSON", files: inJson },
    { what: "a release that both tools have", release: "tofu-1.9.1" },
    { what: "a later release that both tools have", release: "tofu-1.12.1" },
    { what: "-state", option: " -state=other.tfstate" },
  ])("refuses $what", async ({ files = mixed, later = {}, line = "terraform plan", option = "", ...given }) => {
    const { release = "tofu-1.11.5" } = given;
    const { run, succeed, write } = directoryWith(files);
    await succeed(`${release} init`);
    await succeed(`${release} apply -auto-approve${option}`);
    write(later);
    expect(await run(line + option)).toEqual(failure(`dialect = "${release}"`));
    expect(await succeed(`terraform state list${option}`)).toContain("terraform_data.database");
    write({ "landform.hcl": `dialect = "${release}"` });
    expect(await succeed(`terraform plan${option}`)).toContain("No changes.");
  });

  it("names the pin if there are no other files", async () => {
    expect(await directoryWith({ "main.tofu": "" }).run("terraform plan")).toEqual(failure('dialect = "tofu"'));
  });

  it.each([
    { what: "Terraform has applied", first: "terraform" },
    { what: "an older Terraform has applied", first: "terraform-1.5" },
    { what: "the link's pinned release has applied", first: "terraform-1.9.1", line: "terraform-1.9.1 plan" },
    { what: "landform.hcl agrees", first: "tofu", later: { "landform.hcl": 'dialect = "terraform"' } },
    { what: "-dialect agrees", first: "tofu", line: "terraform -dialect=terraform plan" },
  ])("plans if $what", async ({ first, later = {}, line = "terraform plan" }) => {
    const { succeed, write } = directoryWith(mixed);
    await succeed(`${first} apply -auto-approve`);
    write(later);
    expect(await succeed(line)).toContain("terraform_data.network: Refreshing state");
  });
});

it("applies a plan that a link has made as its own tool, whatever the pin", async () => {
  const { succeed, write, read } = directoryWith({ "main.tf": object("a") });
  await succeed("terraform plan -out=saved");
  write({ "landform.hcl": 'dialect = "tofu-1.11.5"' });
  expect(await succeed("terraform show saved")).toContain("terraform_data.a will be created");
  await succeed("terraform apply saved");
  expect(read("terraform.tfstate")).toContain('"terraform_version": "1.11.4"');
});

it("accepts the syntax of Terraform 1.15 through an unpinned link, and with the state that it writes", async () => {
  const { run, succeed } = directoryWith({
    "main.tf": `variable "v" {\ndefault = null\ndeprecated = "No."\n}
      resource "terraform_data" "a" { count = var.v != null && var.v.days > 7 ? 2 : 1 }`,
  });
  expect(await run("terraform -dialect=terraform plan")).toMatchObject({ code: 1 });
  for (const line of ["terraform plan -out=saved", "landform apply saved", "terraform plan", "landform plan"])
    await succeed(line);
  expect(await succeed("terraform version")).toContain("Terraform v1.11.4");
});

it("gives an unpinned link none of the extra checks and output of Terraform 1.15", async () => {
  const { succeed } = directoryWith({ "main.tf": 'variable "v" { type = list(string) }', "terraform.tfvars": "w = 1" });
  for (const command of ["init", "validate"]) expect(await succeed(`terraform ${command}`)).not.toContain("Warning");
  expect(await succeed("terraform apply -auto-approve -json -var=v=[]")).not.toContain("action_invocation");
});

it("computes the values of Terraform 1.11 through an unpinned link", async () => {
  const { succeed } = directoryWith({
    "main.tf": 'module "m" {\nsource = "./m"\ncount = 1\n}\noutput "o" { value = module.m }',
    "m/main.tf": "",
  });
  for (const command of ["init", "apply -auto-approve"]) await succeed(`terraform ${command}`);
  expect(JSON.parse(await succeed("terraform output -json")).o.type[0]).toBe("tuple");
});

describe("the words on which wrappers act", () => {
  it.each(["terraform", "tofu"])("%s init with an outdated lock file", async (tool) => {
    const { run } = directoryWith({
      "a/main.tf": 'terraform {\nrequired_providers {\nx = { source = "example.test/a/x", version = ">= 2" }\n}\n}',
      "a/.terraform.lock.hcl": 'provider "example.test/a/x" {\nversion = "1.0.0"\n}',
    });
    const { text } = await run(`${tool} -chdir=a init`);
    expect(text).toContain("does not match configured version constraint");
    expect(text).toContain(`must use ${tool} init -upgrade`);
  });

  it.each([
    ["terraform", "has lifecycle.prevent_destroy set"],
    ["tofu-1.11", "has lifecycle.prevent_destroy set"],
    ["tofu-1.12", "has prevent_destroy set"],
  ])("%s destroy says %j", async (tool, words) => {
    const { run, succeed } = directoryWith({
      "main.tf": `resource "terraform_data" "${"a".repeat(40)}" {\nlifecycle { prevent_destroy = true }\n}`,
    });
    await succeed(`${tool} apply -auto-approve`);
    expect(await run(`${tool} destroy -auto-approve`)).toEqual(failure(words));
  });
});

describe("a change between two releases", () => {
  const output = (value) => ({ "main.tf": `output "o" { value = tostring(${value}) }` });
  const ephemeral = 'variable "n" {\ndefault = 1\nephemeral = true\n}\nresource "terraform_data" "a" { count = var.n }';
  const cloud = { "main.tf": 'module "m" { source = "./m" }', "m/main.tf": "terraform {\ncloud {}\n}" };
  const selected = { "main.tf": "", ".terraform/environment": "a b" };
  it.each([
    ["tofu-1.11", "tofu-1.12", "Invalid count argument", { "main.tf": ephemeral }],
    ["terraform-1.15.8", "terraform-1.15.9", "Cloud configuration ignored", cloud],
    ["terraform-1.15", "terraform-1.16", "Invalid workspace name", selected],
    ["terraform-1.16.7", "terraform-1.17", "the result is infinite", output("log(0, 2)")],
    ["terraform-1.16.7", "terraform-1.17", "the result is infinite", output("pow(10, 400)")],
  ])("%s accepts what %s reports with %j", async (before, after, words, files) => {
    const { run, succeed } = directoryWith(files);
    await succeed(`${before} get`);
    expect(await succeed(`${before} plan`)).not.toContain(words);
    expect((await run(`${after} plan`)).text).toContain(words);
  });

  it("lets a user leave an invalid workspace", async () => {
    const { succeed } = directoryWith(selected);
    await succeed("terraform-1.16 workspace select default");
    await succeed("terraform-1.16 plan");
  });
});

describe("Terraform Stacks", () => {
  const stack = {
    "stack/a.tfcomponent.hcl": 'component "a" { source = "./a" }\ncomponent "b" { source = "../shared" }',
    "stack/a.tfdeploy.hcl": 'deployment "prod" {}',
    "stack/a/main.tf": 'module "inner" { source = "../inner" }',
    "stack/inner/main.tf": object("a"),
    "shared/main.tf": object("b"),
  };
  it.each(["init", "validate", "plan", "apply", "destroy"])("are refused by %s", async (command) => {
    const result = await directoryWith(stack).run(`landform -chdir=stack ${command}`);
    expect(result).toEqual(failure("Terraform Stack has no backend"));
  });

  it("lock their providers and show a saved plan without a selected deployment", async () => {
    const { succeed, write } = directoryWith({ ...stack, "landform.roots.hcl": 'root "stack" { backend = "local" }' });
    await succeed("landform init -all");
    await succeed("landform -chdir=stack providers lock");
    await succeed("landform -root=stack@prod plan -out=saved");
    write({ "landform.roots.hcl": "" });
    expect(await succeed("landform -chdir=stack show saved")).toContain("2 to add");
  });

  it("have no roots, and leave the roots beside them alone", async () => {
    const { run, succeed, write } = directoryWith(stack);
    expect(await run("landform plan -all")).toEqual(failure("Stacks"));
    write({ "stack/main.tf": object("own") });
    expect(await succeed("landform plan -all")).not.toMatch(/terraform_data\.[ab]\b/);
    expect(await succeed("landform -chdir=stack plan")).toContain("terraform_data.own");
  });
});
