// @module-tag long
import { mkdirSync, writeFileSync } from "node:fs";
import { expect, it } from "vitest";
import { useOwnFolders } from "../own-folder.js";
import { runInProcess, runTofu } from "../run-tofu.js";

useOwnFolders();

it("lets variables of the command line decide where modules are, in every command that loads them", async () => {
  writeFileSync("main.tofu", 'variable "m" {}\nmodule "a" {\n  source = "./${var.m}"\n}\n');
  mkdirSync("x");
  writeFileSync("x/main.tf", 'output "o" {\n  value = 1\n}\n');
  const commands = [["get"], ["init"], ["validate"], ["graph"], ["plan", "-input=false"], ["console"], ["test"]];
  for (const argv of commands) {
    const { code, stderr } = await runTofu([...argv, "-var", "m=x"], []);
    expect(stderr, argv.join(" ")).toBe("");
    expect(code).toBe(0);
  }
  expect((await runTofu(["validate", "-var", "m"], [])).stderr).toContain("Invalid -var option");
  expect((await runTofu(["-dialect=terraform", "validate", "-var", "m=x"], [])).stderr).toContain(
    "flag provided but not defined: -var",
  );
});

it("tells which variable is missing where its value is needed early", async () => {
  writeFileSync("main.tofu", 'variable "m" {}\nmodule "a" {\n  source = "./${var.m}"\n}\n');
  const { code, stderr } = await runTofu(["init", "-input=false"], []);
  expect(stderr).toContain("Error: Failed to request input from user for variable var.m");
  expect(stderr).toContain("module.a.source needs var.m, which has no value");
  expect(stderr).not.toContain("value must be known");
  expect(code).toBe(1);
});

function writeProject(): void {
  writeFileSync(
    "main.tofu",
    `variable "m" {}
variable "path" {}
variable "late" {}
terraform {
  backend "local" { path = var.path }
}
module "a" { source = "./\${var.m}" }
output "o" { value = "\${var.m} \${var.late}" }
`,
  );
  mkdirSync("x");
  writeFileSync("x/main.tf", "");
}

async function asked(command: string, answers: readonly string[], env = {}) {
  const { code, stdout } = await runInProcess(["tofu", ...command.split(" ")], env, [], answers);
  return { code, questions: stdout.match(/^var\.\w+$/gm) ?? [] };
}

it("asks once for each variable when it is needed, and applies a saved plan with those values", async () => {
  writeProject();
  expect(await asked("init -backend=false", ["x"])).toEqual({ code: 0, questions: ["var.m"] });
  expect(await asked("init", ["x", "state"])).toEqual({ code: 0, questions: ["var.m", "var.path"] });
  expect(await asked("plan -out p", ["x", "y", "state"])).toEqual({
    code: 0,
    questions: ["var.m", "var.late", "var.path"],
  });
  expect(await asked("apply p", [])).toEqual({ code: 0, questions: [] });
  expect((await runTofu(["output", "-var", "path=state", "-raw", "o"], [])).stdout).toBe("x y");
  for (const command of ["state list", "state pull", "workspace list", "providers", "show"]) {
    expect(await asked(`${command} -var path=state -var=m=x`, []), command).toEqual({ code: 0, questions: [] });
  }
});

it("does not ask where input is disabled", async () => {
  writeProject();
  expect(await asked("init -json", ["x"])).toEqual({ code: 1, questions: [] });
  expect(await asked("init", ["x"], { TF_INPUT: "0" })).toEqual({ code: 1, questions: [] });
});

it("asks for the passphrase of the encryption, also for a saved plan", async () => {
  writeFileSync(
    "main.tofu",
    `variable "secret" { sensitive = true }
terraform {
  encryption {
    key_provider "pbkdf2" "k" {
      passphrase = var.secret
      iterations = 200000
    }
    method "aes_gcm" "m" { keys = key_provider.pbkdf2.k }
    plan { method = method.aes_gcm.m }
  }
}
output "o" { value = 1 }
`,
  );
  for (const command of ["plan -out p", "apply p"]) {
    expect(await asked(command, ["a long enough passphrase"])).toEqual({ code: 0, questions: ["var.secret"] });
  }
});
