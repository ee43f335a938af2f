// @module-tag long
import { rmSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { gitRepository, moduleRegistry } from "../../support/module-releases.js";
import { sandbox } from "../../support/sandbox.js";

it("takes the newest release of a registry source that its version allows, and names a later pin once", async () => {
  const repository = gitRepository();
  const releases = ["1.0.0", "1.2.0", "2.0.0-rc1"].map((version) => {
    repository.release(version, { "main.tf": `output "release" { value = "${version}" }` });
    return [version, `${repository.source}?ref=${version}`];
  });
  const registry = await moduleRegistry({ net: Object.fromEntries(releases) });
  const unit = 'terraform { source = "tfr:///acme/net/cloud" }';
  const box = sandbox({
    "cli.tfrc": registry.hostBlocks,
    ".terragrunt-version": "1.7.0",
    "a/terragrunt.hcl": unit,
    "b/terragrunt.hcl": 'terraform {\nsource = "tfr:///acme/net/cloud"\nversion = "< 1.2"\n}',
  });
  const env = { TF_CLI_CONFIG_FILE: path.join(box.directory, "cli.tfrc") };
  const { code, stdout, stderr } = await box.run(["plan", "-all", "-no-color"], { env });
  expect([code, stdout]).toEqual([0, expect.stringContaining('"1.2.0"')]);
  expect(stdout).toContain('"1.0.0"');
  expect((stdout + stderr).match(/asks for Terragrunt \S+/g)).toEqual(["asks for Terragrunt 1.7."]);
});

it("locks the release that a range has chosen, in a registry that needs TG_TF_REGISTRY_TOKEN", async () => {
  const repository = gitRepository();
  const registry = await moduleRegistry({ net: {} });
  registry.token = "team-token";
  const publish = (version) => {
    repository.release(version, { "main.tf": `output "release" { value = "${version}" }` });
    registry.modules.net[version] = `${repository.source}?ref=${version}`;
  };
  const box = sandbox({
    "cli.tfrc": registry.hostBlocks,
    "terragrunt.hcl": 'terraform {\nsource = "tfr:///acme/net/cloud"\nversion = "~> 1.0"\n}',
  });
  const env = { TF_CLI_CONFIG_FILE: path.join(box.directory, "cli.tfrc"), TG_TF_REGISTRY_TOKEN: registry.token };
  const planned = async () => /release = "(.*)"/.exec((await box.run(["plan", "-no-color"], { env })).stdout)?.[1];
  publish("1.0.0");
  expect(await planned()).toBe("1.0.0");
  publish("1.0.1");
  expect(await box.run(["modules", "lock"], { env })).toMatchObject({ code: 0 });
  publish("1.1.0");
  publish("2.0.0");
  rmSync(path.join(box.directory, ".terragrunt-cache"), { recursive: true });
  expect(await planned()).toBe("1.0.1");
  expect(await box.run(["init", "-upgrade"], { env })).toMatchObject({ code: 0 });
  registry.isDown = true;
  expect(await planned()).toBe("1.1.0");
});

it("gives a unit the outputs of a stack by the names of its units", async () => {
  const block = (kind, name, source, more = "") =>
    `${kind} "${name}" {\nsource = "\${get_repo_root()}/catalog/${source}"\npath = "${name}"\n${more}\n}\n`;
  const wiring = `autoinclude {
    dependency "base" { config_path = stack.base.path }
    inputs = { name = "after-\${dependency.base.outputs.db.name}" }
  }`;
  const box = sandbox({
    ".git/HEAD": "",
    "catalog/unit/terragrunt.hcl": "inputs = { name = values.name }",
    "catalog/unit/main.tf": 'variable "name" {}\noutput "name" { value = var.name }',
    "catalog/base/terragrunt.stack.hcl": block("unit", "db", "unit", 'values = { name = "db" }'),
    "live/terragrunt.stack.hcl": block("stack", "base", "base") + block("unit", "app", "unit", wiring),
  });
  expect(await box.run(["apply", "-all", "-auto-approve"])).toMatchObject({ code: 0 });
  for (const place of ["-chdir", "-root"])
    expect((await box.run([`${place}=live/.terragrunt-stack/app`, "output", "-raw", "name"])).stdout).toBe("after-db");
});

it("runs a hidden unit when there is no other, and ignores its engine block", async () => {
  const box = sandbox({ ".cloud/app/terragrunt.hcl": 'engine { source = "unused" }', ".cloud/app/main.tf": "" });
  const { code, stdout } = await box.run(["plan", "-all"]);
  expect([code, stdout]).toEqual([0, expect.stringContaining(".cloud/app")]);
});

it("keeps to the discovery boundary, skips hooks, and names an unknown variable once", async () => {
  const hook = 'terraform {\nbefore_hook "h" {\ncommands = ["apply"]\nexecute = ["false"]\n}\n}';
  const box = sandbox({
    ".git/HEAD": "",
    "staging/vpc/terragrunt.hcl": `${hook}\ninputs = { policy = jsonencode({ user = "$\${name}" }) }`,
    "staging/vpc/main.tf": 'variable "policy" { type = map(string) }\noutput "user" { value = var.policy.user }',
    "production/app/terragrunt.hcl": 'dependencies { paths = ["../../staging/vpc"] }',
    "production/app/main.tf": 'output "a" { value = 1 }',
  });
  const args = "run --all --working-dir staging --no-hooks --non-interactive --filter ...vpc -- apply -no-color";
  const env = { TG_DISCOVERY_BOUNDARY: ".", TG_NEW_OPTION: "1", TG_LOG_LEVEL: "info" };
  const { code, stdout, stderr } = await box.run(args.split(" "), { env });
  expect([code, stderr.match(/TG_\w+/g)]).toEqual([0, ["TG_NEW_OPTION"]]);
  expect(stdout).toContain("{name}");
  expect(stdout).toContain("Found 1 root: vpc");
});
