// @module-tag long
import { expect, it } from "vitest";
import { approvalIn, object, repository, root } from "../testdata/repository.js";

const deployments = (dev: string) => ({
  "shop/main.tfdeploy.hcl": `
deployment "dev" {
  ${dev}
  deployment_group = deployment_group.careful
}
deployment "prod" {}
deployment_group "careful" { auto_approve_checks = [deployment_auto_approve.never] }
deployment_auto_approve "never" {
  check { condition = false }
}`,
});
const stack = {
  "landform.roots.hcl": `root "shop" {
    backend        = "local"
    workspace      = "default"
    backend_config = { path = "STATES/\${each.key}.tfstate" }
  }`,
  "shop/main.tfcomponent.hcl": `
required_providers {
  terraform = { source = "terraform.io/builtin/terraform" }
}
provider "terraform" "main" {}
component "site" {
  source    = "./site"
  providers = { terraform = provider.terraform.main }
}`,
  "shop/site/main.tf": object("x", '"one"'),
};

it("pull requests create and destroy the deployments of a Terraform Stack, and are the review that a check asks for", async () => {
  const repo = repository(root("kept"));
  await repo.seed();
  expect(await repo.plan(repo.open({ ...stack, ...deployments("") }))).toMatchObject({ result: true });
  repo.merge(1);
  expect(await repo.apply()).toMatchObject({ result: true });
  expect([repo.inputs("dev"), repo.inputs("prod")]).toEqual([{ x: "one" }, { x: "one" }]);

  expect(await repo.plan(repo.open(deployments("destroy = true")))).toMatchObject({ result: true });
  expect(repo.comment(2).body).toContain("1 to destroy");
  repo.merge(2);
  expect(await repo.apply()).toMatchObject({ result: true });
  expect([repo.inputs("dev"), repo.inputs("prod")]).toEqual([{}, { x: "one" }]);
});

const grouped = (settings: string) => ({
  "shop/main.tfdeploy.hcl": `
deployment "dev" { deployment_group = deployment_group.all }
deployment "prod" { deployment_group = deployment_group.all }
deployment_group "all" { ${settings} }`,
});

async function merged(files: Record<string, string>) {
  const repo = repository(root("kept"));
  await repo.seed();
  const { result, log } = await repo.plan(repo.open({ ...stack, ...files }));
  expect(result, log).toBe(true);
  repo.merge(1);
  return repo;
}

it('a merge does not start a group with eager_plan = "off", but an approval does', async () => {
  const repo = await merged(grouped('eager_plan = "off"'));
  const { result, log } = await repo.apply();
  expect([result, repo.inputs("dev"), repo.inputs("prod")]).toEqual([false, {}, {}]);
  expect(repo.result(1)).toContain('eager_plan = "off"');
  expect(await repo.apply({ approvals: [approvalIn(log)] })).toMatchObject({ result: true });
  expect([repo.inputs("dev"), repo.inputs("prod")]).toEqual([{ x: "one" }, { x: "one" }]);
});

it("a merge stops at a group's failure_tolerance", async () => {
  const failing = `resource "terraform_data" "release" {
  lifecycle {
    postcondition {
      condition     = self.id == ""
      error_message = "Broken."
    }
  }
}`;
  const repo = await merged({ ...grouped("failure_tolerance = 0"), "shop/site/release.tf": failing });
  expect(await repo.apply()).toMatchObject({ result: false });
  expect(repo.inputs("prod")).toEqual({});
  expect(repo.result(1)).toContain("| `shop@prod` | 2 | 0 | 0 | skipped |");
  expect(repo.result(1)).toContain("shop@dev did not finish, and deployment_group.all has failure_tolerance = 0");
});
