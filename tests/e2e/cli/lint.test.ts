// @module-tag long
import { readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const versions = 'terraform {\n  required_version = ">= 1.0"\n}\n';
const output = (value: string): string => `${versions}output "é" {\n  value = ${value}\n}\n`;

describe("lint", () => {
  it("checks each module of a repository once, whatever errors another has", async () => {
    const box = sandbox({
      ".git/HEAD": "",
      ".terraform-version": "0.12.31",
      "a b/main.tofu": output('"${1}"'),
      "a b/.terraform/modules/m/main.tf": 'variable "downloaded" {}',
      "a b/terragrunt.hcl": "",
      "broken/main.tofu": 'terraform {\n  required_version = ">= 9"\n}\nlocals {',
      "calls/main.tofu": `${versions}variable "v" {\n  type = string\n}\nmodule "a" {\n  source = "./\${var.v}"\n}\nmodule "b" {\n  source  = "a/b/c"\n  version = var.v\n}\n`,
    });
    const all = await box.run(["lint", "-recursive", "-json", ".", "a b/main.tofu"]);
    expect(all.code).toBe(1);
    expect(JSON.parse(all.stdout).diagnostics).toMatchObject([
      { severity: "error", range: { filename: "broken/main.tofu" } },
      { code: "terraform_deprecated_interpolation", fixable: true, range: { filename: "a b/main.tofu" } },
    ]);
    const sarif = await box.run(["-chdir=a b", "lint", "-sarif"]);
    expect(sarif.code).toBe(2);
    expect(JSON.parse(sarif.stdout).runs[0].results).toMatchObject([
      { locations: [{ physicalLocation: { artifactLocation: { uri: "a%20b/main.tofu" }, region: { startLine: 5 } } }] },
    ]);
  });

  const generating = (contents) =>
    `generate "g" {\n path = "g.tf"\n if_exists = "overwrite"\n contents = ${contents}\n}\n`;
  it.each([
    { what: "a generated file", unit: generating('"locals { a = local.tags }"'), kept: ["tags"] },
    { what: "a file of its own", files: { "live/more.tf": 'output "o" { value = local.tags }' }, kept: ["tags"] },
    { what: "a file that it cannot know", unit: generating('run_cmd("echo")'), kept: ["tags", "tag"] },
    { what: "nothing", kept: [] },
  ])("keeps the local values that a unit with a remote source uses in $what", async ({ unit = "", files, kept }) => {
    const box = sandbox({
      ".git/HEAD": "",
      "modules/app/main.tf": `${versions}locals {\n  tags = 1\n  tag = 2\n}\n`,
      "live/terragrunt.hcl": `terraform { source = "git::https://git.example.com/infra.git//modules/app" }\n${unit}`,
      ...files,
    });
    await box.run(["lint", "-recursive", "-fix"]);
    expect(box.read("modules/app/main.tf").match(/tags?/g) ?? []).toEqual(kept);
  });

  it("fixes files as they were saved, and keeps what a linked file gives another module", async () => {
    const savers: Record<string, (text: string) => Buffer> = {
      utf16: (text) => Buffer.from(`\ufeff${text}`.replaceAll("\n", "\r\n"), "utf16le"),
      mark: (text) => Buffer.from(`\ufeff${text}`),
      cr: (text) => Buffer.from(text.replaceAll("\n", "\r")),
    };
    const shared = `${versions}locals {\n  a = 1\n}\n`;
    const box = sandbox({ "shared/locals.tf": shared, "app/main.tf": 'output "a" {\n  value = local.a\n}\n' });
    box.write(Object.fromEntries(Object.keys(savers).map((name) => [`${name}/main.tf`, ""])));
    const file = (name: string): string => path.join(box.directory, name, "main.tf");
    for (const [name, save] of Object.entries(savers)) writeFileSync(file(name), save(output('"${1}"')));
    symlinkSync("../shared/locals.tf", path.join(box.directory, "app", "locals.tf"));
    const { code, stdout } = await box.run(["lint", "-recursive", "-fix", "-no-color"]);
    for (const [name, save] of Object.entries(savers)) expect(readFileSync(file(name))).toEqual(save(output("1")));
    expect(box.read("shared/locals.tf")).toBe(shared);
    expect([code, stdout.trimEnd().split("\n").at(-1)]).toEqual([2, "1 finding."]);
  });

  it("shows the lines of a variable file but for secrets, and counts many findings by rule", async () => {
    const unused = [..."abcdefghi"].map((name) => `variable "${name}" { type = number }\n`).join("");
    const box = sandbox({
      "main.tf": `${versions}${unused}variable "pin" {\n  type = number\n  sensitive = true\n}\n`,
      "prod.tfvars": 'pin = "hunter2"\na = "many"\n',
    });
    const { code, stdout } = await box.run(["lint", "-no-color"]);
    expect(code).toBe(2);
    expect(stdout).toContain('2: a = "many"');
    expect(stdout).not.toContain("hunter2");
    expect(stdout).toContain(
      "\n   10  terraform_unused_declarations\n    2  landform_unusable_value\n\n12 findings.\n",
    );
  });

  it("makes as many fixes as it promises, also where a called module is not there yet", async () => {
    const box = sandbox({
      ".git/HEAD": "",
      "vendored/main.tf": `${output('"${[{ a = [1] }].*.a.0}"')}module "m" {\n  source = "./vendor/m"\n}\n`,
      "invalid/main.tf": `${output('"${1}"')}unknown {}\n`,
      "shared/main.tf": `${versions}locals {\n  a = 1\n}\n`,
      "linking/use.tf": 'output "a" {\n  value = local.a\n}\n',
    });
    symlinkSync("../shared/main.tf", path.join(box.directory, "linking", "main.tf"));
    const summary = async (...flags) =>
      (await box.run(["lint", "-recursive", "-no-color", ...flags])).stdout.trimEnd().split("\n").at(-1);
    expect(await summary()).toBe("5 findings. Add -fix to correct 3 of them.");
    expect(await summary("-fix")).toBe("2 findings.");
    expect(await box.run(["lint", "vendored"])).toMatchObject({ code: 0, stdout: "", stderr: "" });
  });

  it("keeps one baseline for a repository, from whichever directory it runs", async () => {
    const unused = (name) => `variable "${name}" {\n  type = string\n}\n`;
    const box = sandbox({
      ".git/HEAD": "",
      "a/main.tf": output('"${1}"'),
      "b/main.tf": versions + unused("old"),
      "c/main.tf": versions + unused("old"),
    });
    const baseline = () => JSON.parse(box.read("landform-lint-baseline.json")).modules;
    expect(await box.run(["-chdir=a", "lint", "-recursive", "-update-baseline", ".."])).toMatchObject({
      code: 0,
      stdout: "Accepted 3 findings in ../landform-lint-baseline.json\n",
    });
    expect(await box.run(["lint", "-recursive", "-fix"])).toMatchObject({ code: 0, stdout: "" });

    box.write({ "b/main.tf": unused("new") + versions, "b/variables.tf": unused("old") });
    const json = JSON.parse((await box.run(["-chdir=b", "lint", "-json"])).stdout);
    expect(json).toMatchObject({ finding_count: 1, diagnostics: [{ detail: expect.stringContaining("var.new") }] });
    const sarif = await box.run(["lint", "-sarif", path.join(box.directory, "b")]);
    expect(JSON.parse(sarif.stdout).runs[0].results).toHaveLength(1);
    expect(JSON.parse((await box.run(["lint", "-recursive", "-json", "-no-baseline"])).stdout).finding_count).toBe(4);

    rmSync(path.join(box.directory, "c"), { recursive: true });
    await box.run(["-chdir=b", "lint", "-update-baseline"]);
    expect(baseline()).toEqual({
      a: { terraform_deprecated_interpolation: { "output.é.value": 1 } },
      b: { terraform_unused_declarations: { "variable.new": 1, "variable.old": 1 } },
    });
  });

  it("adds warnings to validate and plan with -lint", async () => {
    const box = sandbox({ "main.tf": 'variable "a" {\n  default = 1\n}\n' });
    const validated = await box.run(["validate", "-json", "-lint=all,!core:unused-variable"]);
    expect(JSON.parse(validated.stdout).diagnostics).toMatchObject([
      { summary: "Variable with no type (core:no-type-variable)" },
    ]);
    const planned = await box.run(["plan", "-no-color", "-lint", "core:improvement"]);
    expect(planned).toMatchObject({ code: 0, stdout: expect.stringContaining("not used (core:unused-variable)") });
  });
});
