import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

it("requires the provider and version of a provider block that required_providers omits", async () => {
  const { stdout } = await sandbox({ "main.tf": 'provider "a" { version = "1.0.0" }' }).run(["providers"]);
  expect(stdout).toContain("hashicorp/a] 1.0.0");
});

it("requires the providers of the modules that tests run", async () => {
  const box = sandbox({
    "main.tf": "locals {}",
    "setup/main.tf": 'resource "random_pet" "a" {}',
    "tests/a.tftest.hcl": 'run "setup" {\nmodule { source = "./setup" }\n}',
  });
  expect((await box.run(["init"])).stdout).toContain("hashicorp/random");
  expect((await box.run(["providers"])).stdout).toMatch(/test\.tests\.a\n.*run\.setup\n.*hashicorp\/random/);
});

it("does not require a provider of a test file that the tested module does not use", async () => {
  const box = sandbox({ "main.tf": "locals {}", "a.tftest.hcl": 'provider "other" {}\nrun "a" {}' });
  expect(await box.run(["test"], { dialect: "terraform" })).toMatchObject({ code: 0, stderr: "" });
});
