// @module-tag release
import { chmodSync, existsSync } from "node:fs";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { haveBrowser } from "../../support/browser.js";
import { writeMirror } from "../../support/provider-mirror.js";
import { sandbox } from "../../support/sandbox.js";
import { codeServer, openVsCode } from "../../support/vscode.js";

const main = `variable "stage" {
  type    = string
  default = "dev"
}

resource "terraform_data" "web" {
  triggers_replace = "shop-\${var.stage}"
}

output "id" {
  value = "\${terraform_data.web.id}"
}
`;

const usesProvider = `terraform {
  required_providers {
    demo = { source = "example.test/acme/demo", version = "1.0.0" }
  }
}
resource "demo_thing" "a" { name = upper("b") }
`;

it.skipIf(codeServer === undefined || !haveBrowser)(
  "the packed extension works in VS Code (needs LANDFORM_CODE_SERVER and Chromium)",
  async () => {
    const box = sandbox({ "main.tf": main, "envs/prod.tfvars": 'stage = "prod"\n', "other/demo.tf": usesProvider });
    const at = (name: string) => path.join(box.directory, name);
    const leavesTrace = (name: string) => `#!/bin/sh\ntouch "${at(name)}"\n`;
    const files = { "terraform-provider-demo": leavesTrace("provider-ran") };
    await writeMirror(at("mirror"), [{ provider: "example.test/acme/demo", version: "1.0.0", files }]);
    box.write({
      "fresh/.git/HEAD": "",
      "fresh/new.tf": "locals {}\n",
      program: leavesTrace("program-ran"),
      ".vscode/settings.json": JSON.stringify({ "landform.path": at("program") }),
    });
    chmodSync(at("program"), 0o755);
    expect(await box.run(["-chdir=other", "init", `-plugin-dir=${at("mirror")}`])).toMatchObject({ code: 0 });
    expect(await box.run(["apply", "-auto-approve"])).toMatchObject({ code: 0 });

    const editor = await openVsCode(box.directory);
    onTestFinished(editor.close);
    const sees = (texts: () => Promise<string[]>, want: RegExp) =>
      expect.poll(async () => (await texts.call(editor)).join("\n"), { timeout: 90_000 }).toMatch(want);

    // Restricted Mode has highlighting, values and findings.
    await editor.open("other/demo.tf");
    await sees(editor.lines, /upper\("b"\).*"B"/);
    await editor.command("Landform: Start Plan");
    await sees(editor.notifications, /Trust this folder first/);
    await editor.open("main.tf");
    const style = (text: string) =>
      editor.page.locator(".view-line").getByText(text, { exact: true }).getAttribute("class");
    await expect.poll(async () => new Set(await Promise.all(["output", '"dev"', "default"].map(style))).size).toBe(3);
    await editor.command("View: Focus Problems");
    await sees(editor.problems, /interpolation/i);
    expect(await editor.hover(7, 35)).toContain('"dev"');
    expect(existsSync(at("provider-ran"))).toBe(false);

    await editor.trust();
    await editor.open("other/demo.tf");
    await expect.poll(() => existsSync(at("provider-ran"))).toBe(true);

    await editor.open("main.tf");
    await editor.rename(6, 29, "shop");
    await sees(editor.lines, /from = terraform_data.web/);
    await editor.command("File: Save All Files");
    await expect.poll(() => box.read("main.tf")).toContain("terraform_data.shop.id");

    await editor.command("Landform: Initialize Directory");
    await sees(() => editor.texts(".xterm-rows"), /successfully initialized/);
    await editor.command("Landform: Start Plan");
    await sees(editor.lenses, /move/);
    await editor.chooseVariableFile("envs/prod.tfvars");
    await sees(editor.lines, /"shop-prod"/);
    await sees(editor.lenses, /replaced: triggers_replace/);
    await sees(editor.statusBar, /Plan: .*1 to destroy/);
    await sees(editor.statusBar, /root \+ envs\/prod.tfvars/);
    await editor.chooseEnvironment("without -var-file");
    await sees(editor.lines, /"shop-dev"/);
    await sees(editor.statusBar, /Plan: .*0 to destroy/);
    await editor.command("Landform: Stop Plan");
    await expect.poll(() => editor.lenses()).toEqual([]);

    // In a repository of its own, nothing names a tool.
    await editor.open("fresh/new.tf");
    await editor.command("Landform: Initialize Directory");
    await editor.page.locator(".quick-input-list").getByText("Terraform", { exact: true }).click();
    await sees(() => editor.texts(".xterm-rows"), /Using.the.dialect.terraform/);

    // Even a trusted folder cannot name the program.
    expect(existsSync(at("program-ran"))).toBe(false);
  },
);
