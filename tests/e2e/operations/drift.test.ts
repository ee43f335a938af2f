// @module-tag long

import { execFileSync } from "node:child_process";
import { existsSync, rmSync, symlinkSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

/** Each item is a JSON file in the directory `CLOUD`. */
const provider = `import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { attr, defineProvider, defineResource } from "landform/provider-sdk";
const fileOf = ({ name }) => process.env.CLOUD + "/" + name + ".json";
const store = ({ planned }) => (writeFileSync(fileOf(planned), JSON.stringify(planned)), planned);
const item = defineResource({
  type: "acme_item",
  schema: { name: attr.string({ required: true }), size: attr.number({ optional: true }), kind: attr.string({ optional: true }) },
  create: store,
  update: store,
  delete: ({ prior }) => rmSync(fileOf(prior)),
  read: ({ prior }) => (existsSync(fileOf(prior)) ? JSON.parse(readFileSync(fileOf(prior), "utf8")) : undefined),
});
export default defineProvider({ name: "acme", version: "1.0.0", resources: [item] });
`;

/** `roots` are the directories of the root modules. */
function repository(files, roots = ["."]) {
  const box = sandbox({ ...files, "provider.ts": provider, "cloud/.keep": "", ".git/HEAD": "" });
  const listed = JSON.stringify({
    landform: { providers: { "hashicorp/acme": path.join(box.directory, "provider.ts") } },
  });
  box.write(Object.fromEntries(roots.map((root) => [`${root}/package.json`, listed])));
  const env = { CLOUD: path.join(box.directory, "cloud"), HOME: path.join(box.directory, ".home"), NO_COLOR: "1" };
  const run = (line, more = {}) => box.run(line.split(" "), { env: { ...env, ...more } });
  return {
    ...box,
    run,
    async succeed(line) {
      const { code, stdout, stderr } = await run(line);
      expect(code, stdout + stderr).toBe(0);
      return stdout;
    },
    change(name, values) {
      const file = `cloud/${name}.json`;
      box.write({ [file]: JSON.stringify({ ...JSON.parse(box.read(file)), ...values }) });
    },
  };
}

const module = `variable "name" {}
variable "size" { default = 1 }
variable "kind" { default = "small" }

resource "acme_item" "app" {
  name = var.name
  size = var.size
  kind = "disk-\${var.kind}"
}
`;

/** Kills the process halfway through writing the file that has the text `KILL_AT`. */
const killHook = `const { open } = require("node:fs/promises");
open(__filename).then((handle) => {
  const methods = Object.getPrototypeOf(handle);
  const { writeFile } = methods;
  methods.writeFile = async function (content, ...rest) {
    if (!Buffer.from(content).includes(process.env.KILL_AT)) return writeFile.call(this, content, ...rest);
    await writeFile.call(this, content.slice(0, content.length >> 1));
    process.kill(process.pid, "SIGKILL");
  };
  return handle.close();
});
`;

describe("drift", () => {
  it("leaves each file old or new when it is killed, and finishes in the next run", async () => {
    const old = ['name = "a"\nsize = 2\n', 'kind = "slow"\n'];
    const edited = ['name = "a"\nsize = 5\n', 'kind = "fast"\n'];
    const box = repository({
      "main.tf": module,
      "a.auto.tfvars": old[0],
      "b.auto.tfvars": old[1],
      "kill.cjs": killHook,
    });
    const files = () => ["a.auto.tfvars", "b.auto.tfvars"].map((name) => box.read(name));
    const killAt = (text) =>
      box.run("drift -write", {
        KILL_AT: text,
        NODE_OPTIONS: `--require ${JSON.stringify(path.join(box.directory, "kill.cjs"))}`,
      });
    await box.succeed("apply -auto-approve");
    box.change("a", { size: 5, kind: "disk-fast" });
    await killAt(edited[0]);
    expect(files()).toEqual(old);
    await killAt(edited[1]);
    expect(files()).toEqual([edited[0], old[1]]);
    await box.succeed("drift -write");
    expect(files()).toEqual(edited);
  });

  it("shows the edits, makes them, and changes nothing else", async () => {
    const box = repository({
      "main.tf": `${module.replace("${var.kind}", "${var.name}-x")}variable "token" { sensitive = true }\n`,
      "prod.tfvars": 'name  = "prod"\ntoken = "hunter22"\nsize  = 2 # at night\n',
      "dev.tfvars": 'name = "dev"\n',
    });
    await box.succeed("apply -auto-approve -var-file=prod.tfvars");
    box.change("prod", { size: 5, kind: "disk-prod-y" });
    const state = box.read("terraform.tfstate");
    expect(await box.run("drift -var-file=prod.tfvars -detailed-exitcode")).toEqual({
      code: 2,
      stderr: "",
      stdout: `Changed outside. To keep these changes, the code needs the edits below:
  acme_item.app
    size: 2 → 5  (prod.tfvars:3)
      Check the comment at prod.tfvars:3, which may now be wrong.

--- old/prod.tfvars
+++ new/prod.tfvars
@@ -3 +3 @@
-size  = 2 # at night
+size  = 5 # at night

Changed outside, and left for you to keep or undo:
  acme_item.app
    kind: "disk-prod-x" → "disk-prod-y"
      main.tf:8: An edit here would also change dev.tfvars.
        -  kind = "disk-\${var.name}-x"
        +  kind = "disk-\${var.name}-y"
      To make this edit anyway, add -write -allow-wider=acme_item.app
      To ignore it, add to main.tf:5: lifecycle { ignore_changes = [kind] }
      That also applies to dev.tfvars.

Add -write to edit 1 file and keep 1 change. 1 change is left for you to decide.
`,
    });
    const document = JSON.parse(await box.succeed("drift -var-file=prod.tfvars -write -json acme_item.app"));
    expect(document).toMatchObject({
      format_version: "1.0",
      written: true,
      edits: [{ file: "prod.tfvars" }],
      changes: [
        { attribute: "kind", left: { reason: "environment" } },
        { attribute: "size", planned: 2, found: 5, place: { file: "prod.tfvars", line: 3 }, left: null },
      ],
    });
    expect(box.read("prod.tfvars")).toBe('name  = "prod"\ntoken = "hunter22"\nsize  = 5 # at night\n');
    expect(box.read("terraform.tfstate")).toBe(state);
    const widened = await box.succeed("drift -var-file=prod.tfvars -write -allow-wider acme_item.app");
    expect(widened).toContain("This edit also changes dev.tfvars.");
    expect(box.read("main.tf")).toContain("-y");
    expect((await box.run("drift -refresh=false")).stderr).toContain("Cannot use -refresh=false with drift");
  });

  it("says that Git ignores an edited file, and gives an object one list of ignored values", async () => {
    const item = (name, body) => `resource "acme_item" "${name}" {\n  name = "${name}"\n${body}\n}\n`;
    const computed = '  size = length("x")\n  kind = md5("x")\n  lifecycle {\n    prevent_destroy = true\n  }';
    const box = repository({
      "main.tf": `${item("a", computed)}${item("b", "  size = var.size")}variable "size" {}\n`,
      "terraform.tfvars": "size = 1\n",
      ".gitignore": "*.tfvars\n",
    });
    rmSync(path.join(box.directory, ".git"), { recursive: true });
    execFileSync("git", ["init", "--quiet"], { cwd: box.directory });
    await box.succeed("apply -auto-approve");
    box.change("a", { size: 5, kind: "y" });
    box.change("b", { size: 5 });
    const lines = (await box.succeed("drift")).split("\n").filter((line) => line.includes("ignore"));
    expect(lines).toEqual([
      "Git ignores terraform.tfvars, so other checkouts will not get its edits.",
      "      To ignore it, add to the lifecycle block at main.tf:5: ignore_changes = [kind]",
      "      To ignore it too, add to the same list: size",
    ]);
  });

  it("edits a roots file, and a shared file only if all its readers have drifted alike", async () => {
    const roots = (size) =>
      `root "app" {\n  for_each  = { prod = { size = ${size} }, dev = { size = 2 } }\n  workspace = each.key\n  variables = { name = each.key, size = each.value.size }\n}\n`;
    const box = repository(
      {
        "landform.roots.hcl": roots(2),
        "app/main.tf": module,
        "web/main.tf": module,
        "web/terraform.tfvars": 'name = "web"\n',
        "kind.tfvars": 'kind = "a"\n',
      },
      ["app", "web"],
    );
    for (const root of ["app", "web"])
      symlinkSync("../kind.tfvars", path.join(box.directory, root, "kind.auto.tfvars"));
    await box.succeed("init -all");
    await box.succeed("apply -all -auto-approve");
    box.change("prod", { kind: "disk-b", size: 5 });
    box.change("web", { kind: "disk-b" });
    await box.succeed("drift -all -write");
    expect([box.read("kind.tfvars"), box.read("landform.roots.hcl")]).toEqual(['kind = "a"\n', roots(5)]);
    box.change("dev", { kind: "disk-b" });
    await box.succeed("drift -all -write -detailed-exitcode");
    expect([box.read("kind.tfvars"), box.read("landform.roots.hcl")]).toEqual(['kind = "b"\n', roots(5)]);
  });

  it("edits the file of read_tfvars_file, which get_env selects, and sets a new variable there", async () => {
    const unit = `locals {
  stage = get_env("STAGE")
}
terraform {
  source = "./module"
}
remote_state {
  backend  = "local"
  generate = { path = "backend.tf", if_exists = "overwrite" }
  config   = { path = "\${get_terragrunt_dir()}/\${local.stage}.tfstate" }
}
inputs = merge(jsondecode(read_tfvars_file("\${local.stage}.tfvars")), { env = local.stage })
`;
    const main = `${module.replace("disk-${var.kind}", "a")}variable "env" {}\n`;
    const files = { "terragrunt.hcl": unit, "module/main.tf": main, "prod.tfvars": 'name = "prod"\nsize = 2\n' };
    const box = repository(files, ["module"]);
    for (const line of ["init", "apply -auto-approve"]) await box.run(line, { STAGE: "prod" });
    box.change("prod", { size: 5, kind: "b" });
    expect(await box.run("drift -write", { STAGE: "prod" })).toMatchObject({ code: 0 });
    expect(box.read("prod.tfvars")).toBe('name = "prod"\nsize = 5\n\napp_kind = "b"\n');
    expect(box.read("module/main.tf")).toContain("kind = var.app_kind");
  });

  it("edits a unit's inputs and the files that they come from, and runs its hooks once", async () => {
    const unit = (name, inputs) => `include "root" {
  path = find_in_parent_folders("root.hcl")
}
locals {
  env = read_terragrunt_config("env.hcl")
}
inputs = {
  name = "${name}"
${inputs}}
`;
    const root = `terraform {
  source = "\${get_parent_terragrunt_dir()}/module"
  after_hook "count" {
    commands = ["plan"]
    execute  = ["sh", "-c", "echo ran >> \${get_terragrunt_dir()}/.hooks"]
  }
}
inputs = {
  kind = "shared"
}
`;
    const size = "  size = local.env.locals.size\n";
    const box = repository(
      {
        "root.hcl": root,
        "module/main.tf": module,
        "prod/terragrunt.hcl": unit("prod", size),
        "prod/env.hcl": "locals {\n  size = 2\n}\n",
        "dev/terragrunt.hcl": unit("dev", ""),
        "dev/env.hcl": "",
      },
      ["module"],
    );
    await box.succeed("apply -all -auto-approve");
    box.change("prod", { size: 5, kind: "disk-own" });
    await box.succeed("-chdir=prod drift -write -detailed-exitcode");
    expect(box.read("prod/env.hcl")).toBe("locals {\n  size = 5\n}\n");
    expect(box.read("prod/terragrunt.hcl")).toBe(unit("prod", `${size}  kind = "own"\n`));
    expect([box.read("prod/.hooks"), existsSync(path.join(box.directory, "dev/.hooks"))]).toEqual(["ran\n", false]);
    box.change("dev", { size: 3 });
    expect(await box.succeed("drift -all -write -detailed-exitcode")).toContain("dev:acme_item.app");
    expect(box.read("dev/terragrunt.hcl")).toBe(unit("dev", "  size = 3\n"));
    expect([box.read("root.hcl"), box.read("module/main.tf")]).toEqual([root, module]);
  });
});
