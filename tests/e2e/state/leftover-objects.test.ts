import { describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const builtin = 'provider["terraform.io/builtin/terraform"]';
const nullProvider = 'provider["registry.terraform.io/hashicorp/null"]';
const apply = ["apply", "-auto-approve", "-no-color"];
const success = { code: 0, stderr: "" };

function resource(address: string, provider: string | undefined, ...objects: readonly object[]) {
  const [type, name] = address.split(".");
  const instances = objects.map((object) => ({ attributes: { id: "1" }, ...object }));
  return { mode: "managed", type, name, provider, instances };
}

function project(config: string, ...resources: readonly object[]) {
  return sandbox({
    "main.tf": config,
    "terraform.tfstate": JSON.stringify({ version: 4, lineage: "x", serial: 1, resources }),
  });
}

const moved = (from: string, to: string) => `moved {\nfrom = ${from}\nto = ${to}\n}\n`;

describe("an instance with only a deposed object", () => {
  const deposed = resource("terraform_data.a", builtin, { deposed: "0000000a" });

  it("is listed, but cannot be tainted", async () => {
    const box = project("", deposed);
    expect((await box.run(["state", "list"])).stdout).toBe("terraform_data.a\n");
    expect((await box.run(["taint", "terraform_data.a"])).stderr).toContain("has only a deposed object");
  });

  it("is described as in Terraform when it is moved and forgotten", async () => {
    const removed = "removed {\nfrom = terraform_data.b\nlifecycle { destroy = false }\n}";
    const box = project(moved("terraform_data.a", "terraform_data.b") + removed, deposed);
    expect((await box.run(["-dialect=terraform", "plan", "-no-color"])).stdout).toContain(`
 # terraform_data.b (deposed object 0000000a) will be removed from Terraform state, but will not be destroyed
 # (left over from a partially-failed replacement of this instance)
 # (destroy = false is set in the configuration)
  # (moved from terraform_data.a)
`);
  });
});

describe("a change of provider", () => {
  const counted = 'resource "terraform_data" "a" { count = 1 }\n';

  it("converts each moved object from its own provider, including those to destroy", async () => {
    const box = project(
      counted + moved("null_resource.a", "terraform_data.a[1]") + moved("terraform_data.b", "terraform_data.a[0]"),
      resource("null_resource.a", nullProvider, { attributes: { id: "1", triggers: { k: "v" } } }),
      resource("terraform_data.b", builtin, {}),
    );
    expect((await box.run(["-dialect=terraform", "plan", "-destroy", "-refresh=false"])).stdout).toContain(
      "triggers_replace",
    );
    expect(await box.run(["-dialect=terraform", ...apply])).toMatchObject(success);
  });

  it("needs no conversion for an implied move in the dialect tofu", async () => {
    const box = project(counted, resource("terraform_data.a", nullProvider, {}));
    expect(await box.run(["-dialect=tofu", "plan"])).toMatchObject(success);
  });

  it("keeps the state readable when only some instances leave a provider with for_each", async () => {
    const objects = [0, 1].map((index_key) => ({ index_key, provider: `${builtin}.by["k"]` }));
    const box = project(
      'resource "terraform_data" "a" { count = 2 }',
      resource("terraform_data.a", undefined, ...objects),
    );
    await box.run([...apply, "-target=terraform_data.a[0]"]);
    expect(box.read("terraform.tfstate")).not.toContain(".by");
    expect(await box.run(["plan", "-detailed-exitcode"])).toMatchObject(success);
  });
});

describe("a state from Terraform in the dialect tofu", () => {
  it.each([
    { source: "hashicorp/null", host: "registry.opentofu.org" },
    { source: "registry.terraform.io/hashicorp/null", host: "registry.terraform.io" },
  ])("moves and destroys objects with the configured provider $source", async ({ source, host }) => {
    const box = project(
      `terraform {
        required_providers { null = { source = "${source}" } }
      }
      provider "null" { alias = "x" }
      resource "null_resource" "b" {}
      ${moved("null_resource.a", "null_resource.b")}`,
      resource("null_resource.a", nullProvider, {}),
      resource("null_resource.orphan", `${nullProvider}.x`, {}),
    );
    expect(await box.run(["-dialect=tofu", ...apply])).toMatchObject(success);
    expect(JSON.parse(box.read("terraform.tfstate")).resources).toMatchObject([
      { name: "b", provider: `provider["${host}/hashicorp/null"]` },
    ]);
  });
});

it("drops the resources without instances that old releases stored", async () => {
  const box = project("", resource("terraform_data.a", builtin));
  await box.run(apply);
  expect(JSON.parse(box.read("terraform.tfstate")).resources).toEqual([]);
});
