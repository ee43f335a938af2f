// @module-tag long
import { symlinkSync, truncateSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const plan = ["plan", "-no-color"];

describe("past a limit, with a small heap", { timeout: 120_000 }, () => {
  const env = { NODE_OPTIONS: "--max-old-space-size=256" };
  const call = (source: string, count: number) => `module "m" {\nsource = "${source}"\ncount = ${count}\n}\n`;
  const data = (count: number) => `resource "terraform_data" "a" { count = ${count} }\n`;
  const later = (body: string) => `resource "terraform_data" "b" {\ncount = 600000\n${body}\n}\n`;

  it.each([
    { name: "count", files: { "main.tf": data(1e9) }, want: "more than the limit of 1,000,000 instances" },
    { name: "count in a module", files: { "main.tf": call("./a", 100), "a/main.tf": data(20_000) }, want: "1,020,000" },
    { name: "two blocks", files: { "main.tf": data(600_000) + later("") }, want: "1,200,000" },
    {
      name: "a block that waits for another",
      files: { "main.tf": data(600_000) + later("input = terraform_data.a[0].id") },
      want: "1,200,000",
    },
    {
      name: "a module that waits for a block",
      files: {
        "main.tf": `${data(600_000)}module "m" {\nsource = "./a"\nfor_each = toset(["x", "y"])\nn = 300000\ndepends_on = [terraform_data.a]\n}`,
        "a/main.tf": `variable "n" {}\n${data("var.n")}`,
      },
      want: "1,200,000",
    },
    {
      name: "nested modules",
      files: { "main.tf": call("./a", 500), "a/main.tf": call("./b", 500), "a/b/main.tf": "" },
      want: "Too many instances",
    },
  ])("$name", async ({ files, want }) => {
    const box = sandbox(files);
    await box.run(["get"]);
    const { code, stderr } = await box.run(plan, { env });
    expect({ code, text: stderr.replaceAll("\n", " ") }).toEqual({ code: 1, text: expect.stringContaining(want) });
  });

  it.each([
    'split("", local.long)',
    'replace(local.long, "", "123456789")',
    "yamlencode([for _ in range(100) : local.long])",
    `regexall("${"()".repeat(100)}", local.short)`,
    'jsondecode("[${join("", [for _ in range(101) : replace(local.short, " ", "1,")])}1]")',
  ])("%s", async (call) => {
    const texts = 'long = format("%20000000s", "")\nshort = format("%100000s", "")';
    const box = sandbox({ "main.tf": `locals {\n${texts}\nresult = ${call}\n}\n` });
    const { code, stderr } = await box.run(plan, { env });
    expect({ code, text: stderr.replaceAll("\n", " ") }).toEqual({
      code: 1,
      text: expect.stringContaining("too long"),
    });
  });

  it.each([
    { file: "big.tf", mebibytes: 101, want: "File too large" },
    { file: "terraform.tfvars", mebibytes: 101, want: "File too large" },
    { file: "terraform.tfstate", mebibytes: 520, want: "State too large" },
  ])("$file of $mebibytes MiB", async ({ file, mebibytes, want }) => {
    const box = sandbox({ "main.tf": data(1), [file]: "" });
    truncateSync(path.join(box.directory, file), mebibytes * 2 ** 20);
    expect(await box.run(plan, { env })).toMatchObject({ code: 1, stderr: expect.stringContaining(want) });
  });
});

describe("secrets", { timeout: 120_000 }, () => {
  const secret = 'variable "pw" {\n  sensitive = true\n}\n';

  it.each([
    { name: "a bad escape", files: { "main.tf": secret, "terraform.tfvars": 'pw = "PLANTED\\q"\n' } },
    { name: "a JSON word", files: { "main.tf": secret, "terraform.tfvars.json": '{"pw": PLANTED}' } },
    {
      name: "a failed validation",
      files: {
        "main.tf":
          'variable "pw" {\nsensitive = true\nvalidation {\ncondition = var.pw == ""\nerror_message = "No."\n}\n}\n',
        "terraform.tfvars": 'pw = "PLANTED"\n',
      },
    },
    {
      name: "a module's output",
      files: {
        "main.tf": 'module "a" { source = "./a" }\nresource "terraform_data" "a" { input = module.a.o }\n',
        "a/main.tf": 'output "o" {\nvalue = { k = "PLANTED" }\nsensitive = true\n}\n',
      },
    },
  ])("stay hidden in $name", async ({ files }) => {
    const box = sandbox(files);
    await box.run(["get"]);
    for (const argv of [plan, ["plan", "-json"]]) {
      const { stdout, stderr } = await box.run(argv, { dialect: "terraform" });
      expect(stdout + stderr).toMatch(/Error|Plan: 1 to add/);
      expect(stdout + stderr).not.toContain("PLANTED");
    }
  });

  it("stay hidden in the errors of fmt", async () => {
    const box = sandbox({ "env/a.tfvars": 'pw = "PLANTED\\q"\n', "env/b.tfvars": 'key = "%{PLANTED}"\n' });
    const { code, stderr } = await box.run(["fmt", "-recursive", "-no-color"]);
    expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining("b.tfvars line 1") });
    expect(stderr).not.toContain("PLANTED");
  });
});

it("escapes control characters in every text view", { timeout: 120_000 }, async () => {
  const box = sandbox({
    "main.tf": `
      locals { text = "a\\n\\u001b[2K\\u009b\\u202e\\rb" }
      resource "terraform_data" "a" {
        for_each = toset([local.text])
        input    = { (local.text) = local.text }
      }
      import {
        to = terraform_data.b
        id = local.text
      }
      resource "terraform_data" "b" {}
      output "o" { value = local.text }
      check "c" {
        assert {
          condition     = local.text == ""
          error_message = local.text
        }
      }`,
  });
  for (const argv of [["apply", "-auto-approve"], ["show"], ["output"], ["destroy", "-auto-approve"]]) {
    const { code, stdout, stderr } = await box.run([...argv, "-no-color"]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toContain("\\x1b[2K\\u009b\\u202e\\rb");
    expect(stdout).not.toMatch(/[\u001b\u009b\u202e\r]/);
  }
});

it("escapes control characters in a prompt", { timeout: 120_000 }, async () => {
  const box = sandbox({ "main.tf": 'variable "a" { description = "a\\u001b[2J" }\n' });
  expect((await box.run(plan)).stdout).toContain("a\\x1b[2J");
});

it("reports a broken plugin_path file", { timeout: 120_000 }, async () => {
  const main = 'resource "terraform_data" "a" {\nprovisioner "custom" {}\n}\n';
  const box = sandbox({ "main.tf": main, ".terraform/plugin_path": "[" });
  expect(await box.run(plan)).toMatchObject({ code: 1, stderr: expect.stringContaining("Error loading plugin path") });
});

it("does not take an unreadable workspace file for the default workspace", { timeout: 120_000 }, async () => {
  const box = sandbox({ "main.tf": "", ".terraform/other": "" });
  // A link to itself is unreadable even for root.
  symlinkSync("environment", path.join(box.directory, ".terraform", "environment"));
  const stderr = expect.stringContaining("Failed to read the selected workspace");
  expect(await box.run(plan)).toMatchObject({ code: 1, stderr });
  expect(await box.run(["workspace", "show"])).toMatchObject({ code: 1, stdout: "", stderr });
});

it("reads files from PowerShell, and ignores a dangling terraform.tfvars", { timeout: 120_000 }, async () => {
  const box = sandbox();
  const files = {
    "main.tf": 'variable "a" {}\r\noutput "o" { value = var.a }\r\n',
    "a.auto.tfvars.json": '{"a":"Zoë"}',
    ".terraform.lock.hcl": "# none\r\n",
    "cli.tfrc": "disable_checkpoint = true\r\n",
    "terraform.tfstate": '{"version":4,"serial":1,"lineage":"x","outputs":{"o":{"value":"é","type":"string"}}}',
  };
  for (const [name, text] of Object.entries(files)) {
    writeFileSync(path.join(box.directory, name), Buffer.from(`\ufeff${text}`, "utf16le"));
  }
  symlinkSync("absent", path.join(box.directory, "terraform.tfvars"));
  expect(await box.run(plan, { env: { TF_CLI_CONFIG_FILE: "cli.tfrc" } })).toEqual({
    code: 0,
    stdout: expect.stringContaining('o = "é" -> "Zoë"'),
    stderr: "",
  });
});
