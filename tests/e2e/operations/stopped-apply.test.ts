// @module-tag long
import { spawnSync } from "node:child_process";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { haveTerraform, sandbox } from "../../support/sandbox.js";

const main = `
variable "v" { default = 1 }
resource "terraform_data" "image" {
  triggers_replace = var.v
  provisioner "local-exec" { command = "exit \${var.v - 1}" }
}
resource "terraform_data" "server" { triggers_replace = terraform_data.image.id }
resource "terraform_data" "dns" { input = terraform_data.server.id }
resource "terraform_data" "other" { input = var.v }
`;
const lost = "Destroyed and not created again: terraform_data.server.";
const counts =
  "The apply has stopped. Changes: 1 done, 1 failed, 2 skipped. Skipped: terraform_data.dns, terraform_data.server.";

async function afterApply(files: Record<string, string>, flags: string, next: string) {
  const box = sandbox(files);
  const run = (line: string) => box.run(line.trim().split(" "), { dialect: "terraform" });
  await run(`init ${flags}`);
  expect((await run(`apply -auto-approve ${flags}`)).code).toBe(0);
  const { code, stdout } = await run(`${next} -auto-approve -no-color ${flags}`);
  expect(code).toBe(1);
  return stdout;
}

it.each(["apply", "apply -rounds"])("%s ends with where things stand", async (command) => {
  const stdout = await afterApply({ "main.tf": main }, "", `${command} -var v=2`);
  expect(stdout.trimEnd().split("\n").slice(-3)).toEqual([lost, "", counts]);
});

it("names the objects in the JSON log", async () => {
  const lines = (await afterApply({ "main.tf": main }, "", "apply -json -var v=2")).trimEnd().split("\n");
  expect(lines.slice(-2).map((line) => JSON.parse(line))).toMatchObject([
    { type: "not_recreated", resources: ["terraform_data.server"] },
    {
      type: "apply_stopped",
      done: ["terraform_data.other"],
      failed: ["terraform_data.image"],
      skipped: ["terraform_data.dns", "terraform_data.server"],
    },
  ]);
});

it("says so under each failed root of -all", async () => {
  const stdout = await afterApply({ "app/main.tf": main }, "-all", "apply -var v=2");
  expect(stdout).toContain(`      ${lost}\n      ${counts}\n`);
});

it("counts what a failed destroy has left", async () => {
  const failing = main.replace(/command = .*"/, '\n when = destroy\n command = "exit 1"\n');
  const stdout = await afterApply({ "main.tf": failing }, "", "destroy");
  expect(stdout).toMatch(/\nThe apply has stopped\. Changes: 3 done, 1 failed, 0 skipped\.\n$/);
  expect(stdout).not.toContain("not created again");
});

it("reports the remainder that Terraform plans next, in seeded failures", { timeout: 300_000 }, ({ skip }) => {
  skip(!haveTerraform, "needs terraform");
  const script = fileURLToPath(new URL("../../oracles/simulation/failures.mjs", import.meta.url));
  const { stdout, stderr } = spawnSync(process.execPath, [script, "6"], { encoding: "utf8" });
  expect(stdout + stderr).toMatch(/^6 reports: 6 right, 0 listed, 0 wrong\.$/m);
});
