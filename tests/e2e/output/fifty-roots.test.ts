// @module-tag long
import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const module = (
  kind,
  name,
) => `variable "tag" { default = "a" }\nvariable "disk" { default = 1 }\nvariable "mode" { default = "true" }
resource "terraform_data" "${kind}" { input = { name = "${name}", tag = var.tag } }`;
const names = ["dev", "test1", "stage", "prod", "eu"].flatMap((env) =>
  [..."abcdefghij"].map((kind) => [`${env}/${kind}`, kind]),
);
const database = `\nresource "terraform_data" "db" {
  triggers_replace = var.disk
  provisioner "local-exec" { command = var.mode }
}`;

it("shows what fifty roots share once, and ends with what needs attention", async () => {
  const box = sandbox({
    ...Object.fromEntries(
      names.map(([name, kind]) => [`${name}/main.tf`, module(kind, name) + (name === "eu/a" ? database : "")]),
    ),
    "idle/main.tf": 'output "o" { value = 1 }',
  });
  const run = async (...argv) => {
    const { stdout, stderr } = await box.run([argv[0], "-all", "-no-color", ...argv.slice(1)]);
    return { lines: stdout.trimEnd().split("\n"), stdout, stderr };
  };
  await run("apply", "-auto-approve");

  const summary = await run("plan", "-summary", "-var=tag=b");
  expect(summary.lines.length).toBeLessThanOrEqual(30);
  expect(summary.lines.at(-1)).toBe("51 plans: 0 to add, 50 to change, 0 to destroy. No changes in 1 root.");

  const full = await run("plan", "-var=tag=b", "-var=disk=2");
  expect(full.stdout.match(/~ tag +=/g)).toHaveLength(10);
  expect(full.stdout).toContain("=== 5 roots: dev/a, eu/a, prod/a, stage/a, test1/a ===");
  expect(full.stdout.match(/^=== .+/gm)).toHaveLength(11);
  expect(full.lines.slice(-4, -2)).toEqual(["All that is destroyed or replaced", "-/+ terraform_data.db in eu/a"]);

  const failed = await run("apply", "-auto-approve", "-var=disk=2", "-var=mode=exit 3");
  expect(failed.lines.slice(-10).join("\n")).toMatch(
    /No object changed in 50 roots.\n {2}eu\/a: failed .*\n.*local-exec provisioner error\n.*exit 3/,
  );
});

it("reports a mistake in a shared module once", async () => {
  const call = 'module "m" { source = "../modules/m" }';
  const box = sandbox({
    "a/main.tf": call,
    "b/main.tf": call,
    "c/main.tf": call,
    "modules/m/main.tf": 'output "o" { value = [][1] }',
  });
  await box.run(["init", "-all"]);
  const { stdout, stderr } = await box.run(["plan", "-all", "-no-color", "-root-parallelism=1"]);
  expect([stdout, stderr].map((text) => text.match(/Error: Invalid index/g)?.length)).toEqual([1, 1]);
  expect(stderr).toContain('The error "Invalid index" of a also occurs in 2 roots: b, c');

  const summary = await box.run(["plan", "-all", "-summary", "-no-color", "-root-parallelism=1"]);
  expect([summary.code, summary.stderr.match(/Error: Invalid index/g)?.length]).toEqual([1, 1]);
  expect(summary.stdout).not.toContain("Invalid index");
  expect(summary.stdout).toContain("Planning failed. (in a, b, c)");
});
