// @module-tag long
import { execFileSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

const resource = 'resource "terraform_data" "r" {}';
const include = 'include "root" { path = find_in_parent_folders("root.hcl") }';
const unit = (name, config = "", module = resource) => ({
  [`${name}/terragrunt.hcl`]: config,
  [`${name}/main.tf`]: module,
});

function repository(files) {
  const box = inProcessSandbox(files);
  const git = (line) =>
    execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@example.test", ...line.split(" ")], {
      cwd: box.directory,
    });
  box.write({ ".gitignore": ".terragrunt-cache\n.terraform*" });
  for (const line of ["init -q", "add -A", "commit -qm start"]) git(line);
  const run = async (line, env = {}) => {
    const { code, stdout, stderr } = await box.run([...line.split(" "), "-no-color"], { env });
    return { code, stdout, output: stdout + stderr };
  };
  return { ...box, git, run };
}

describe("skip in an included file", () => {
  const files = { "root.hcl": "skip = true", ...unit("a", include), ...unit("b", `${include}\nskip = true`) };

  it.each([
    [".terragrunt-version", "0.67.16\n", true],
    [".terragrunt-version", "latest:^0.45", true],
    [".tool-versions", "terraform 1.5.7\nterragrunt 0.45.0\n", true],
    ["mise.toml", '[tools]\n"aqua:gruntwork-io/terragrunt" = "0.58"', true],
    [".terragrunt-version", "0.68.0", false],
    [".tool-versions", "terraform 1.5.7", false],
  ])("with %s %j runs the unit: %s", async (name, text, runs) => {
    const { code, output } = await repository({ ...files, [name]: text }).run("plan -all");
    expect(code, output).toBe(0);
    expect(output).toContain("Left out by skip: b.");
    expect(output).toContain(
      runs ? "Selected 1 root: a" : "Left out by skip in root.hcl: a. Units inherit skip unless",
    );
  });

  it.each([
    ["", true],
    [">= 0.66", true],
    [">= 0.68", false],
  ])("named terragrunt.hcl, with no pin and the constraint %j, runs the unit: %s", async (constraint, runs) => {
    const { run } = repository({
      "terragrunt.hcl": `skip = true\nterragrunt_version_constraint = "${constraint}"`,
      ...unit("a", "include { path = find_in_parent_folders() }"),
    });
    expect((await run("plan -all")).output).toContain(runs ? "1 to add" : "Left out by skip in terragrunt.hcl: a.");
  });

  it("leaves the units in the graph", async () => {
    const { run } = repository({ ...files, ...unit("c", 'dependencies { paths = ["../a"] }') });
    expect(JSON.parse((await run("graph -all -json")).stdout).roots).toEqual([
      { path: "a", depends_on: [], excluded: true },
      { path: "b", depends_on: [], excluded: true },
      { path: "c", depends_on: ["a"] },
    ]);
  });
});

it.each([
  ["plan -all -root=b", "Left out by an exclude block: b."],
  ["validate -all -root=b", "Left out by an exclude block: b."],
  ["apply -all -root=!a -root=!b", "The options leave out every root: a, b."],
  ["plan -all -changed-since=HEAD", "No root has changed since HEAD."],
  ["run-all apply --terragrunt-strict-include", "include-dir names, and it names none"],
])("%s says why it selects nothing", async (line, want) => {
  const { run } = repository({ ...unit("a"), ...unit("b", 'exclude {\nif = true\nactions = ["all"]\n}') });
  expect(await run(line)).toMatchObject({ code: 0, output: expect.stringContaining(want) });
});

it("draws a dependency dashed if it is not selected", async () => {
  const { run } = repository({ ...unit("a"), ...unit("b", 'dependencies { paths = ["../a"] }') });
  expect((await run("graph -all -root=b")).stdout).toContain('  "b";\n  "b" -> "a";\n  "a" [style=dashed];\n');
  expect((await run("graph -all")).stdout).not.toContain("dashed");
});

describe("--queue-ignore-errors", () => {
  const database = (rest) => `output "name" { value = "stored" }\n${rest}`;
  const reader = unit(
    "app",
    'dependency "db" { config_path = "../db" }\ninputs = { name = dependency.db.outputs.name }',
    'variable "name" {}\nresource "terraform_data" "r" { input = var.name }\noutput "got" { value = var.name }',
  );

  it.each([
    ["plan", 'resource "terraform_data" "r" { input = file("missing") }'],
    ["apply", 'resource "terraform_data" "r" {\nprovisioner "local-exec" { command = "exit 1" }\n}'],
  ])("applies the dependents of a unit whose %s fails, with its stored outputs", async (_, failing) => {
    const { run, write } = repository(unit("db", "", database("")));
    await run("apply -all -auto-approve");
    write({ ...reader, "db/main.tf": database(failing) });
    const applied = async () => (await run("output -all -root=app")).output.includes('"stored"');

    expect((await run("run --all --non-interactive apply")).code).toBe(1);
    expect(await applied()).toBe(false);
    expect((await run("run --all --non-interactive --queue-ignore-errors apply")).code).toBe(1);
    expect(await applied()).toBe(true);
  });

  it("destroys the dependencies of a unit whose destroy fails", async () => {
    const stuck =
      'resource "terraform_data" "r" {\nprovisioner "local-exec" {\nwhen = destroy\ncommand = "exit 1"\n}\n}';
    const { run } = repository({ ...unit("db"), ...unit("app", 'dependencies { paths = ["../db"] }', stuck) });
    await run("apply -all -auto-approve");
    const env = { TERRAGRUNT_IGNORE_DEPENDENCY_ERRORS: "true" };
    expect((await run("run-all destroy --terragrunt-non-interactive", env)).code).toBe(1);
    expect((await run("state list -all")).stdout).toBe("app:terraform_data.r\n");
  });
});
