// @module-tag long
import { existsSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";
import { tree } from "./tree.js";

function open(files = tree, directory = "live") {
  const box = inProcessSandbox(files);
  const run = async (line, { code = 0, unit = ".", env = {} } = {}) => {
    const result = await box.run([`-chdir=${directory}/${unit}`, ...line.split(" ")], { env });
    expect(result.code, `${line}\n${result.stderr}`).toBe(code);
    return result.stdout + result.stderr;
  };
  const outputs = async () => JSON.parse((await box.run([`-chdir=${directory}`, "output", "-all", "-json"])).stdout);
  return { box, run, outputs };
}

const token = btoa(`password-${btoa("one")}`);

it("applies the plans in --out-dir with the outputs that were unknown, from another directory too", async () => {
  const { box, run, outputs } = open();
  await run("run --all --out-dir ../plans/live --json-out-dir ../json -- plan");
  const { resource_changes: changes } = JSON.parse(box.read("json/app/tfplan.json"));
  expect(changes[0].change.after.input[0]).toBe("app-of-one");
  const shown = await run("run --all --out-dir ../plans/live -- show");
  expect(shown).toContain("app-of-one");
  expect(shown).not.toContain(token);
  expect(await run("run --all --out-dir plans -- apply", { unit: ".." })).not.toContain(token);
  const { app, db } = await outputs();
  expect(app.peers.value).toEqual([db.id.value, "fixed"]);
});

it("applies each plan in its unit, and keeps the secrets of a dependency hidden before it is applied", async () => {
  const { run, outputs } = open();
  await run("run --all -- plan -out=own");
  const shown = await run("show own", { unit: "app" });
  expect(shown).toContain("app-of-one");
  expect(shown).not.toContain(token);
  expect(await run("apply own", { unit: "app", code: 1 })).toContain("Dependency has no outputs");
  await run("apply own", { unit: "db" });
  expect(await run("apply own", { unit: "app" })).not.toContain(token);
  const { app, db } = await outputs();
  expect(app.peers.value).toEqual([db.id.value, "fixed"]);
});

it("applies no plan that is missing, older than a failure, or made with outputs that were never stored", async () => {
  const { box, run, outputs } = open();
  await run("run --all --non-interactive apply");
  await run("run --all --filter db -- plan -out=own", { env: { DB_NAME: "two" } });
  expect(await run("run --all -- apply own", { code: 1 })).toContain("Missing plan file");
  await run("run --all -- plan -out=own", { env: { DB_NAME: "two" } });
  expect(await run("run --all --filter app -- apply own", { code: 1 })).toContain("Saved plan is stale");
  box.write({ "components/service/broken.tf": "nonsense" });
  await run("run --all -- plan -out=own", { code: 1 });
  box.write({ "components/service/broken.tf": "" });
  expect(await run("run --all -- apply own", { code: 1 })).toContain("Failed to load");
  const { app, db } = await outputs();
  expect([db.name.value, app.name.value]).toEqual(["one", "app-of-one"]);
});

const plain = 'resource "terraform_data" "r" {}\noutput "id" { value = terraform_data.r.id }';

it("saves where extra_arguments say before the after hooks run, and applies what they name", async () => {
  const config = `terraform {
    extra_arguments "save" {
      commands  = ["plan"]
      arguments = ["-out", "\${get_terragrunt_dir()}/saved"]
    }
    extra_arguments "use" {
      commands  = ["apply"]
      arguments = ["-lock-timeout", "1m", "\${get_terragrunt_dir()}/saved"]
    }
    after_hook "check" {
      commands = ["plan"]
      execute  = ["test", "-s", "\${get_terragrunt_dir()}/saved"]
    }
  }`;
  const { box, run } = open({ "live/a/terragrunt.hcl": config, "live/a/main.tf": plain });
  await run("plan -all");
  box.write({ "live/a/later.tf": 'resource "terraform_data" "later" {}' });
  await run("run --all --non-interactive apply");
  expect(await run("state list", { unit: "a" })).toBe("terraform_data.r\n");
});

it("warns of a unit that waits, and keeps one file for an absolute path", async () => {
  const waiting = `dependency "a" { config_path = "../a" }
    generate "id" {
      path      = "id.tf"
      if_exists = "overwrite"
      contents  = "# \${dependency.a.outputs.id}"
    }`;
  const files = { "live/a/terragrunt.hcl": "", "live/b/terragrunt.hcl": waiting };
  const { box, run } = open({ ...files, "live/a/main.tf": plain, "live/b/main.tf": plain });
  expect(await run("run --all --out-dir plans -- plan")).toContain("Saved plans are incomplete");
  expect(existsSync(path.join(box.directory, "live/plans/b"))).toBe(false);
  const file = path.join(box.directory, "all.plan");
  await run(`run --all -- plan -out=${file}`);
  await run(`run --all -- apply ${file}`, { code: 2 });
});

it("orders the own plans of plain roots by the states that they read", async () => {
  const reader = `data "terraform_remote_state" "z" {
      backend = "local"
      config  = { path = "../z/terraform.tfstate" }
    }
    output "id" { value = data.terraform_remote_state.z.outputs.id }`;
  const { run, outputs } = open({ "live/a/main.tf": reader, "live/z/main.tf": plain });
  await run("plan -all -out-dir=plans");
  await run("apply -all -out-dir=plans");
  const { a, z } = await outputs();
  expect(a.id.value).toBe(z.id.value);
});
