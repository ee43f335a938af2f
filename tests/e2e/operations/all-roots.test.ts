// @module-tag long
import { cpSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { rootsDirectory } from "../../../packages/repository/multi-root/src/testdata/roots-directory.js";
import { startHttpStateServer } from "../../support/http-state-server.js";
import { runCommand, sandbox } from "../../support/sandbox.js";

it("runs the example of three roots with -all", { timeout: 120_000 }, async () => {
  const { directory, write } = rootsDirectory({});
  cpSync(new URL("../../../examples/many-states", import.meta.url), directory, { recursive: true });
  const env = { NO_COLOR: "1" };
  const run = async (line, status = 0, input?: string) => {
    const [command, ...rest] = line.split(" ");
    const { code, stdout, stderr } = await runCommand(directory, [command, "-all", ...rest], { env, input });
    expect(code, stderr).toBe(status);
    return stdout;
  };
  expect(await run("init")).toContain("Found 3 roots: app, data, network");
  expect(await run("graph")).toContain('"app" -> "data"');
  expect(await run("apply", 1, "no\n")).toContain("Nothing was changed.");
  expect(await run("apply", 0, "yes\n")).toContain("app: 2 added, 0 changed, 0 destroyed");
  await run("plan -detailed-exitcode -var cidr=10.1.0.0/16 -out=all.plan", 2);
  for (const line of ["why terraform_data.server", "show", "apply"]) {
    const { stderr } = await runCommand(directory, ["-chdir=app", ...line.split(" "), "../all.plan"], { env });
    expect(stderr).toContain("This file has the plans of several roots. Add -all");
  }
  expect(await run("why app:terraform_data.server all.plan")).toContain("network: terraform_data.vpc must be replaced");
  expect(JSON.parse(await run("show -json all.plan")).roots.map(({ path }) => path)).toEqual([
    "network",
    "data",
    "app",
  ]);
  write({
    "deny.ts":
      'import { definePolicy } from "landform/policy";\nexport default definePolicy({ name: "no", check: ({ deny }) => deny("Frozen.") });',
  });
  expect(await run("plan -markdown -policy=deny.ts", 1)).toContain("Frozen.");
  expect(await run("apply -policy=deny.ts all.plan", 1)).toContain("Nothing was changed.");
  await run("show -json -markdown all.plan", 1);
  await run("plan -root-parallelism=0", 1);
  expect(await run("apply -var cidr=10.2.0.0/16 all.plan", 1)).not.toContain("Modifying");
  expect(await run("apply -var cidr=10.1.0.0/16 all.plan")).toContain("app: 0 added, 2 changed, 0 destroyed");
  expect(JSON.parse(await run("output -json")).app.servers.value.b.subnet).toBe("10.1.1.0/24");
  expect(await run("destroy -auto-approve")).toContain("Destroy complete!");
  write({ ".terraform-version": "0.12.31" });
  expect(await run("graph")).toContain('"app" -> "data"');
  await run("plan", 1);
});

it("links roots through a remote backend, and applies nothing if a state is unreachable", {
  timeout: 120_000,
}, async () => {
  const server = await startHttpStateServer();
  onTestFinished(() => server.close());
  const settings = (name) => `address = "${server.url}/${name}"`;
  const backend = (name) => `terraform {\n backend "http" {\n ${settings(name)}\n retry_max = 0\n }\n}\n`;
  const box = sandbox({
    "a/main.tf": `${backend("a")}resource "terraform_data" "x" { input = "one" }\noutput "out" { value = terraform_data.x.output }`,
    "b/main.tf": `${backend("b")}data "terraform_remote_state" "a" {\n backend = "http"\n config = { ${settings("a")} }\n}
      output "out" { value = data.terraform_remote_state.a.outputs.out }`,
  });
  await box.run(["init", "-all"]);
  server.refusals.set("GET", 403);
  expect((await box.run(["apply", "-all", "-auto-approve"])).stdout).toContain(
    "Not planned, because a has no plan that can be applied.",
  );
  expect(server.states.size).toBe(0);
  server.refusals.clear();
  await box.run(["apply", "-all", "-auto-approve"]);
  expect(JSON.parse(server.states.get("/b")).outputs.out.value).toBe("one");
});

it("plans and applies addresses in their roots, and shows the progress of roots", { timeout: 120_000 }, async () => {
  const read =
    'data "terraform_remote_state" "a" {\n backend = "local"\n config = { path = "../a/terraform.tfstate" }\n}';
  const box = sandbox({
    "a/main.tf":
      'resource "terraform_data" "x" {}\nresource "terraform_data" "y" {}\noutput "id" { value = terraform_data.x.id }',
    "b/main.tf": `${read}\nresource "terraform_data" "x" {}
      resource "terraform_data" "later" { for_each = toset([data.terraform_remote_state.a.outputs.id]) }`,
  });
  const apply = (...flags) => box.run(["apply", "-all", "-auto-approve", "-no-color", ...flags]);
  const targeted = await apply("-target=a:terraform_data.x");
  expect(targeted.stdout).toContain("[a] Finished (1 of 1 roots): 1 added");
  expect(targeted.stdout).not.toContain("[b]");
  expect((await apply("-exclude=a:terraform_data.y")).stdout).toMatch(/No object changed in 1 root.\n {2}b: 2 added/);
  // `b` takes two rounds, and its `x` must be replaced only in the first.
  const { stdout } = await apply("-replace=*:terraform_data.x");
  expect(stdout).toContain("Planning the next round");
  expect(stdout).toContain("  b: 2 added, 0 changed, 2 destroyed");
  for (const [flags, summary] of [
    [["-target=terraform_data.x"], "Address names no root"],
    [["-target=c:terraform_data.x"], "Root not found"],
    [["-root=a", "-replace=b:terraform_data.x"], "Root is not selected"],
  ])
    expect(await apply(...flags)).toMatchObject({ code: 1, stderr: expect.stringContaining(summary) });
});

it.each([
  ["root", "tofu", {}, "Error: Mismatch between input and plan variable value"],
  ["unit", "tofu", { "a/terragrunt.hcl": 'inputs = { other = "x" }' }, "Error: Mismatch between input and plan"],
  ["unit", "terraform", { "a/terragrunt.hcl": 'inputs = { other = "x" }' }, "Warning: Ignoring variable when applying"],
])("checks a TF_VAR_ against the saved plan of a %s in %s", { timeout: 120_000 }, async (_, dialect, files, want) => {
  const { directory } = rootsDirectory({
    "a/main.tf": 'variable "size" {}\nvariable "other" { default = "" }\noutput "size" { value = var.size }',
    ...files,
  });
  const run = (size, ...args) =>
    runCommand(directory, args, { env: { NO_COLOR: "1", LANDFORM_DIALECT: dialect, TF_VAR_size: size } });
  expect((await run("1", "plan", "-all", "-out=all.plan")).code).toBe(0);
  const { code, stdout, stderr } = await run("2", "apply", "-all", "all.plan");
  expect(stdout + stderr).toContain(want);
  expect(code).toBe(dialect === "tofu" ? 1 : 0);
});
