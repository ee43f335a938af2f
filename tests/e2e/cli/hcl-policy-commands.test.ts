// @module-tag long
import { existsSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { read } from "../../manual/repository.js";
import { gitRepository, moduleRegistry } from "../../support/module-releases.js";
import { sandbox } from "../../support/sandbox.js";

const examples = read("docs/guides/policies.md").matchAll(/```hcl\n# (\S+)\n(.*?)```/gs);
const guide = Object.fromEntries(Array.from(examples, ([, name, code]) => [name, code]));
const item = (input: string) => `resource "terraform_data" "a" {\n  input = ${input}\n}\n`;
const rule = (header: string, condition: string, message = "Not allowed.") =>
  `${header} "rule" {\n  enforce {\n    condition = ${condition}\n    error_message = "${message}"\n  }\n}\n`;

it("formats a policy only if it is named", async () => {
  const text = "locals {\na=1\n}\n";
  const box = sandbox({ "a.policy.hcl": text, "a.policytest.hcl": text });
  expect(await box.run(["fmt", "-check"])).toMatchObject({ code: 0 });
  expect(await box.run(["fmt", "a.policy.hcl", "a.policytest.hcl"])).toMatchObject({ code: 0 });
  expect(box.read("a.policy.hcl") + box.read("a.policytest.hcl")).toBe("locals {\n  a = 1\n}\n".repeat(2));
});

it("runs the guide's test, and fails one that expects something else", async () => {
  const wrong = 'resource "terraform_data" "open" {\n  attrs = { input = "public" }\n}\n';
  const box = sandbox({ ...guide, "policies/wrong.policytest.hcl": wrong, "empty/README.md": "" });
  const test = (...args: string[]) => box.run(["test", "-no-color", ...args]);
  expect(await test("-policies=policies", "-filter=policies/private.policytest.hcl")).toMatchObject({
    code: 0,
    stdout: expect.stringContaining("Success! 1 passed, 0 failed."),
  });
  expect(await test("-policies=policies")).toMatchObject({
    code: 1,
    stdout: expect.stringContaining("Failure! 1 passed, 1 failed."),
    stderr: expect.stringMatching(/wrong.policytest.hcl line 1.*Nothing is public/s),
  });
  expect(await test("-policies=empty")).toMatchObject({ code: 1, stderr: expect.stringContaining("No tests") });
  expect((await test("-policies=policies", "-junit-xml=a")).stderr).toContain("Unsupported option -junit-xml");
});

it("checks what is deployed, in one root and in all", async () => {
  const box = sandbox({
    ...guide,
    "open/main.tf": item('"public"'),
    "closed/main.tf": item('sensitive("hunter2-hunter2")'),
    "echo/a.policy.hcl": rule('resource_policy "terraform_data"', 'attrs.output == ""', "It is ${attrs.output}."),
    "code/a.ts": 'export default { name: "scripted", check() {} };',
  });
  expect(await box.run(["apply", "-all", "-auto-approve"])).toMatchObject({ code: 0 });
  const show = (root: string, ...args: string[]) => box.run([`-chdir=${root}`, "show", "-no-color", ...args]);
  expect(await show("closed", "-policies=../policies")).toMatchObject({
    code: 0,
    stdout: "Checked 1 stored object. No policy denies.\n",
  });
  const all = await box.run(["show", "-all", "-no-color", "-policies=policies"]);
  expect(all).toMatchObject({ code: 1, stderr: expect.stringMatching(/# open.*main.tf line 1.*Nothing is public/s) });
  const echoed = await show("closed", "-policies=../echo");
  expect(echoed.code).toBe(1);
  expect(echoed.stderr).not.toContain("hunter2");
  expect(await show("open", "-policies=../code")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("scripted"),
  });
  expect((await show("open", "-policy=../policies")).stderr).toContain("only for a saved plan");
  expect((await show("open", "-policies=../policies", "")).stderr).toContain("only for a saved plan");
});

it("does not pass all roots while one of their other workspaces has unchecked objects", async () => {
  const box = sandbox({ ...guide, "app/main.tf": item('terraform.workspace == "default" ? "private" : "public"') });
  const check = (env = {}) => box.run(["show", "-all", "-no-color", "-policies=policies"], { env });
  for (const words of [
    ["apply", "-auto-approve"],
    ["workspace", "new", "old"],
    ["workspace", "select", "default"],
  ])
    expect(await box.run(["-chdir=app", ...words])).toMatchObject({ code: 0 });
  expect(await check()).toMatchObject({ code: 0 });

  await box.run(["-chdir=app", "apply", "-auto-approve"], { env: { TF_WORKSPACE: "old" } });
  expect(await check()).toMatchObject({ code: 1, stderr: expect.stringContaining("- app (workspace old)") });
  expect(await check({ TF_WORKSPACE: "old" })).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("Nothing is public"),
  });
  expect(await check({ TF_WORKSPACE: "default" })).toMatchObject({ code: 0 });
});

it("refuses a module before its download, and a provider before it is selected", async () => {
  const box = sandbox({
    "remote/main.tf": 'module "m" {\n  source = "git::file:///missing/repository?sshkey=hunter2-hunter2"\n}\n',
    "local/main.tf": 'module "m" {\n  source = "./m"\n}\nresource "random_id" "a" {\n  byte_length = 1\n}\n',
    "local/m/main.tf": "",
    "modules/a.policy.hcl": rule('module_policy "*"', 'meta.source == "./m"', "Not allowed. ${meta.source}"),
    "providers/a.policy.hcl": rule('provider_policy "random"', 'meta.version == "0.0.1"'),
    "later/a.policy.hcl": rule('provider_policy "random"', 'attrs.region == "a"'),
  });
  const init = (root: string, policies: string) => box.run([`-chdir=${root}`, "init", `-policies=../${policies}`]);
  const denied = { code: 1, stderr: expect.stringContaining("Not allowed.") };
  const remote = await init("remote", "modules");
  expect(remote).toMatchObject(denied);
  expect(remote.stderr).not.toContain("hunter2");
  expect(remote.stdout).not.toContain("Downloading");
  expect(await init("local", "providers")).toMatchObject(denied);
  expect(existsSync(path.join(box.directory, "local/.terraform.lock.hcl"))).toBe(false);
  expect(await init("local", "modules")).toMatchObject({ code: 0 });
  expect(await init("local", "later")).toMatchObject({ code: 0 });
});

it("checks the version that a registry offers, and one that is installed already", async () => {
  const repository = gitRepository();
  repository.release("v1.0.0", { "main.tf": "" });
  const registry = await moduleRegistry({ net: { "1.0.0": `${repository.source}?ref=v1.0.0` } });
  const box = sandbox({
    "cli.tfrc": registry.hostBlocks,
    "main.tf": 'module "net" {\n  source = "acme/net/cloud"\n}\n',
    "old/a.policy.hcl": rule('module_policy "*"', 'meta.version == "1.0.0"'),
    "new/a.policy.hcl": rule('module_policy "*"', 'meta.version == "2.0.0"'),
  });
  const env = { TF_CLI_CONFIG_FILE: path.join(box.directory, "cli.tfrc") };
  const init = (policies: string) => box.run(["init", `-policies=${policies}`], { env });
  const denied = { code: 1, stderr: expect.stringContaining("Not allowed.") };
  expect(await init("new")).toMatchObject(denied);
  expect(existsSync(path.join(box.directory, ".terraform/modules/net"))).toBe(false);
  expect(await init("old")).toMatchObject({ code: 0 });
  expect(await init("new")).toMatchObject(denied);
  expect(await init("old")).toMatchObject({ code: 0, stdout: expect.not.stringContaining("Downloading") });
});
