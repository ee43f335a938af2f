// @module-tag long
import { describe, expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

const components = `
required_providers {
  random = { source = "hashicorp/random", version = "~> 3.6" }
}
provider "random" "regional" {
  for_each = component.keys.regions
}
variable "regions" {
  type    = set(string)
  default = ["eu", "us"]
}
variable "tier" {
  type    = string
  default = null
}
variable "token" {
  type      = string
  ephemeral = true
  default   = "Tok-4471"
}
variable "password" {
  type      = string
  sensitive = true
  default   = "Pass-9310"
}
locals {
  common = { token = var.token, password = var.password, regions = var.regions, undeclared = true }
}
component "keys" {
  source = "./keys"
  inputs = local.common
}
component "store" {
  for_each  = var.regions
  source    = "./store"
  inputs    = { key = component.keys.id, tier = var.tier }
  providers = { random = provider.random.regional[each.key] }
}
output "stores" {
  type  = map(object({ tier = string, root = string, size = string }))
  value = component.store
}
output "password" {
  type  = string
  value = component.keys.password
}
`;

const files = {
  "landform.roots.hcl": 'root "shop" {\n  backend = "local"\n}\n',
  "shop/shop.tfcomponent.hcl": components,
  "shop/shop.tfdeploy.hcl": 'deployment "prod" {\n  inputs = { regions = null }\n}\n',
  "shop/terraform.tfvars": 'tier = "not loaded"\n',
  "shop/keys/main.tf": `
variable "token" { ephemeral = true }
variable "password" {}
variable "regions" {}
output "regions" { value = var.regions }
variable "label" { default = "key" }
resource "terraform_data" "key" { input = var.label }
output "id" { value = terraform_data.key.id }
output "password" { value = var.password }`,
  "shop/store/main.tf": `
terraform {
  backend "s3" {}
}
variable "key" {}
variable "tier" { default = "standard" }
resource "random_pet" "it" { keepers = { key = var.key, tier = var.tier } }
module "inner" { source = "./inner" }
output "tier" { value = var.tier }
output "size" { value = 3 }
output "root" { value = module.inner.root }`,
  "shop/store/inner/main.tf": 'output "root" { value = path.root }',
};

function stack(changed: Record<string, string> = {}) {
  const box = inProcessSandbox({ ...files, ...changed });
  const run = (...words: string[]) => box.run(["-root=shop@prod", ...words, "-no-color"]);
  const succeed = async (...words: string[]) => {
    const { code, stdout, stderr } = await box.run(["-root=shop@prod", ...words]);
    expect(code, stderr).toBe(0);
    return stdout;
  };
  return { box, run, succeed };
}

describe("the component files of a Terraform Stack", () => {
  it("are applied from a saved plan, which has its own copy of them", async () => {
    const { box, succeed } = stack();
    await succeed("init");
    const planned = await succeed("plan", "-out=saved");
    box.write({ "shop/shop.tfcomponent.hcl": components.replace("tier = var.tier", 'tier = "edited"') });
    const applied = await succeed("apply", "saved");
    expect(planned + applied).not.toMatch(/Tok-4471|Pass-9310|Warning/);
    const store = { root: "store", size: "3", tier: "standard" };
    expect(JSON.parse(await succeed("output", "-json"))).toMatchObject({
      stores: { sensitive: false, value: { eu: store, us: store } },
      password: { sensitive: true, value: "Pass-9310" },
    });
    expect(await succeed("state", "pull")).not.toContain("Tok-4471");
    box.write({ "shop/shop.tfcomponent.hcl": components });
    await succeed("plan", "-detailed-exitcode");
  });

  it("take component.NAME as a target", async () => {
    const { box, succeed } = stack();
    expect(await box.run(["init", "-all"])).toMatchObject({ code: 0 });
    await succeed("apply", "-auto-approve", '-target=component.store["eu"]');
    expect(await succeed("state", "list")).toBe('module.keys.terraform_data.key\nmodule.store["eu"].random_pet.it\n');
    expect(await succeed("state", "list", "component.keys")).toBe("module.keys.terraform_data.key\n");
    expect(await succeed("why", "component.store")).toContain('module.store["us"].random_pet.it');
  });

  it("appear in diagnostics, without their secrets", async () => {
    const { run } = stack({ "shop/shop.tfcomponent.hcl": components.replace('"Pass-9310"', '["Pass-9310"]') });
    const { code, stderr } = await run("init");
    expect(code).toBe(1);
    expect(stderr).toContain('on shop.tfcomponent.hcl line 24, in variable "password"');
    expect(stderr).not.toContain("Pass-9310");
  });

  it("are read by uses and lint", async () => {
    const { box } = stack({ "shop/more.tfcomponent.hcl": "locals {\n  idle = 1\n}\n" });
    const uses = await box.run(["-chdir=shop", "uses", "component.keys.id"]);
    expect(uses.stdout).toContain("random_pet.it");
    const { stdout, stderr } = await box.run(["-chdir=shop", "lint", "-no-color"]);
    expect((stdout + stderr).match(/^(?:Warning|Error): .*/gm)).toEqual([
      "Warning: Unused declaration (terraform_unused_declarations)",
    ]);
    expect(JSON.stringify(await box.run(["-chdir=shop", "lint", "-recursive"]))).not.toContain("local.idle");
    const findsLocal = async (option: string) => JSON.stringify(await box.run(["lint", option])).includes("local.idle");
    expect([await findsLocal("-all"), await findsLocal("-recursive")]).toEqual([true, false]);
  });
});
