import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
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
