import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { attr, defineProvider, defineResource } from "@landform/provider-sdk";
import { expect, it, onTestFinished } from "vitest";
import { open } from "./open.js";

const item = defineResource({
  type: "acme_item",
  schema: { kind: attr.string({ required: true }) },
  create: ({ planned }) => planned,
  update: ({ planned }) => planned,
  delete() {},
  read: () => ({ kind: "drifted" }),
});
const files = {
  ".git/HEAD": "",
  "landform.roots.hcl": 'root "shop" { backend = "local" }',
  "shop/main.tfdeploy.hcl": 'deployment "prod" {}',
  "shop/main.tfcomponent.hcl": `
required_providers {
  acme = { source = "hashicorp/acme" }
}
provider "acme" "main" {}
component "site" {
  source    = "./site"
  providers = { acme = provider.acme.main }
}`,
  "shop/site/main.tf": 'resource "acme_item" "a" {\n  kind = "written"\n}\n',
};

it("drift says why it edits nothing in a Terraform Stack", async () => {
  const directory = realpathSync(mkdtempSync(path.join(tmpdir(), "landform-stack-drift-")));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), text);
  }
  const acme = defineProvider({ name: "acme", version: "1.0.0", resources: [item] });
  const project = await open({ directory, root: "shop@prod", providers: { acme } });
  onTestFinished(() => project.close());
  await project.apply();
  const { changes, edits } = await project.drift({ write: true });
  expect(edits).toEqual([]);
  expect(changes[0]?.left?.detail).toContain("edits cannot be checked in a Terraform Stack");
});
