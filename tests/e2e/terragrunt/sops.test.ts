import { chmodSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const secretsFile = (version: string) => `db:\n  password: Zk29-${version}\ntoken: Rr41-${version}\n`;

it("hides what sops_decrypt_file returns, and shows the inputs beside it", async () => {
  const box = sandbox({
    // The stand-in for sops prints the file as it is.
    "bin/sops": '#!/bin/sh\ncat "$2"\n',
    "secrets.yaml": secretsFile("old"),
    "key.txt": "Qp71-key",
    "root.hcl": 'locals { secrets = yamldecode(sops_decrypt_file("${get_parent_terragrunt_dir()}/secrets.yaml")) }',
    "app/terragrunt.hcl": `
      include "root" {
        path   = find_in_parent_folders("root.hcl")
        expose = true
      }
      generate "token" {
        path      = "token.tf"
        if_exists = "overwrite"
        contents  = "resource \\"terraform_data\\" \\"token\\" { input = \\"\${include.root.locals.secrets.token}\\" }"
      }
      inputs = merge(include.root.locals.secrets, { region = "eu-west-1", key = sops_decrypt_file("../key.txt") })`,
    "app/main.tf": `
      variable "db" { type = map(string) }
      variable "key" {}
      variable "region" {}
      resource "terraform_data" "login" { input = { url = "app:\${var.db.password}@db", key = var.key, region = var.region } }`,
  });
  chmodSync(path.join(box.directory, "bin/sops"), 0o755);
  const env = { PATH: `${path.join(box.directory, "bin")}${path.delimiter}${process.env.PATH}` };
  const run = async (line: string) => {
    const { code, stdout, stderr } = await box.run(line.split(" "), { env });
    expect(code, stderr).toBe(0);
    expect(stdout + stderr, line).not.toMatch(/Zk29|Rr41|Qp71/);
    return stdout;
  };

  expect(await run("plan -all -out=first")).toContain("eu-west-1");
  for (const view of ["markdown", "html"]) expect(await run(`show -all -${view} first`)).toContain("eu-west-1");
  await run("apply -all first");
  box.write({ "secrets.yaml": secretsFile("new") });
  await run("-chdir=app plan -out=second");
  for (const view of ["markdown", "html"]) expect(await run(`-chdir=app show -${view} second`)).toContain("login");
  await run("plan -all -out=third");
  for (const view of ["markdown", "html"]) expect(await run(`show -all -${view} third`)).toContain("login");
  await run("-chdir=app render");
});
