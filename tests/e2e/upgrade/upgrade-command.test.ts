// @module-tag long
import { execFileSync } from "node:child_process";
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { beforeAll, describe, expect, it } from "vitest";
import { removeDirectory } from "../../support/directories.mjs";
import { writeMirror } from "../../support/provider-mirror.js";
import { haveTerraform } from "../../support/sandbox.js";
import { call, object, snapshot, variable, withReleases } from "./upgrade-setting.js";

let mirror = "";

beforeAll(async () => {
  const folder = mkdtempSync(path.join(tmpdir(), "landform-upgrade-"));
  const outfile = path.join(folder, "provider.cjs");
  const entryPoints = [fileURLToPath(new URL("testdata/cloud-provider.ts", import.meta.url))];
  await build({ entryPoints, outfile, bundle: true, platform: "node", conditions: ["landform-source"] });
  const releases = ["1.0.0", "2.0.0", "3.0.0"].map((version) => ({
    provider: "example.com/acme/cloud",
    version,
    files: { "terraform-provider-cloud": `#!/bin/sh\nRELEASE=${version} exec "${process.execPath}" "${outfile}"\n` },
  }));
  await writeMirror(path.join(folder, "mirror"), releases);
  mirror = `provider_installation {\n  filesystem_mirror { path = "${folder}/mirror" }\n}\n`;
  return () => removeDirectory(folder);
});

async function applied(releases, files, directory = ".") {
  const setting = await withReleases(releases, mirror);
  const { box, env } = setting;
  box.write(typeof files === "function" ? files(setting) : files);
  const run = (command, ...args) => box.run([`-chdir=${directory}`, command, "-no-color", ...args], { env });
  const json = async (...args) => {
    const { code, stdout, stderr } = await run("upgrade", "-json", ...args);
    return { code, stderr, ...(stdout && JSON.parse(stdout)) };
  };
  const git = (...args) =>
    execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.com", ...args], { cwd: box.directory });
  for (const args of [["init"], ["apply", "-auto-approve"]]) expect(await run(...args)).toMatchObject({ code: 0 });
  return { ...setting, run, json, git };
}

const requires = (version) =>
  `terraform {\n  required_providers {\n    cloud = { source = "example.com/acme/cloud", version = "${version}" }\n  }\n}\n`;
const module = (zone, open) =>
  variable("zone", zone) +
  variable("open", open) +
  object("it", "triggers_replace = var.zone") +
  object("rule", "input = var.open");

describe("landform upgrade NAME", () => {
  it("raises a module and the provider that it needs, as Terraform then plans it", async () => {
    const { box, run, env } = await applied(
      { "1.0.0": requires(">= 1.0") + module('"a"', true), "2.0.0": requires(">= 2.0") + module('"b"', false) },
      { "main.tf": call("~> 1.0"), "versions.tf": requires("~> 1.0") },
    );
    const { code, stdout, stderr } = await run("upgrade", "-write", "module.app");
    expect([code, stderr]).toEqual([2, ""]);
    expect(stdout).toMatchInlineSnapshot(`
      "module.app: 1.0.0 -> 2.0.0
      example.com/acme/cloud: 1.0.0 -> 2.0.0

      These edits were made:
        main.tf:3  module.app: "~> 1.0" -> "~> 2.0"
        versions.tf:3  example.com/acme/cloud: "~> 1.0" -> "~> 2.0"
        main.tf:1  module.app: zone = "a"
            This argument prevents the loss of module.app.terraform_data.it
        .terraform.lock.hcl  the new releases are locked

      The upgrade changes:

      Plan: 0 to add, 1 to change, 0 to destroy.

      Update (1)
        .terraform/modules/app/main.tf:9  default of open (a cause if this changed since the last apply)
          ~ module.app.terraform_data.rule: input true → false

      The new release changes these defaults. No edit restores the old values, since a new default may be a fix:
        module.app: open was true, and is false

      Verdict: updates only. No object is replaced or destroyed.
      Run "landform init" to install the new releases.
      "
    `);
    expect(box.read(".terraform.lock.hcl")).toMatch(
      /version {5}= "2.0.0"\n {2}constraints = ">= 2.0.0, ~> 2.0"\n {2}hashes/,
    );
    const program = haveTerraform ? { program: "terraform" } : {};
    expect((await box.run(["init", "-lockfile=readonly"], { env, ...program })).code).toBe(0);
    expect((await box.run(["plan", "-no-color"], { env, ...program })).stdout).toContain(
      "0 to add, 1 to change, 0 to destroy",
    );
  });

  it("lists what a provider no longer has, keeps its old default, and leaves the state alone", async () => {
    const disk = (line) => `resource "cloud_disk" "data" {\n  name = "data"\n${line}}\n`;
    const { box, json } = await applied(
      {},
      { "main.tf": disk('\n  legacy = "x"\n'), "versions.tf": requires(">= 1.0, < 2.0") },
    );
    const files = snapshot(box.directory);
    expect(await json("cloud=2")).toMatchObject({ code: 4, repairs: [{ kind: "error", file: "main.tf", line: 4 }] });
    expect(snapshot(box.directory)).toEqual(files);
    const state = box.read("terraform.tfstate");
    box.write({ "main.tf": disk("") });
    expect(await json("-write", "cloud=2")).toMatchObject({
      code: 0,
      releases: [{ kind: "provider", name: "example.com/acme/cloud", from: "1.0.0", to: "2.0.0" }],
      kept_arguments: [{ block: "cloud_disk.data", name: "tier", value: '"standard"', keeps: ["cloud_disk.data"] }],
    });
    expect([box.read("versions.tf"), box.read("terraform.tfstate")]).toEqual([requires(">= 2.0, < 3.0"), state]);
  });

  it("names the module that holds a provider back", async () => {
    const { json } = await applied({ "1.0.0": requires("< 2.0") }, { "main.tf": call("1.0.0") });
    expect(await json("-write", "cloud")).toMatchObject({
      code: 4,
      files: [],
      repairs: [
        { file: ".terraform/modules/app/main.tf", line: 3, text: expect.stringContaining("Upgrade module.app too") },
      ],
    });
  });

  it("updates the module lock file, and changes no file if a tag has moved", async () => {
    const { box, env, json, repository } = await applied(
      { "1.0.0": object("it"), "2.0.0": object("it"), "3.0.0": object("it") },
      { "main.tf": call("1.0.0") + call("2.0.0").replace('"app"', '"other"') },
    );
    await box.run(["modules", "lock"], { env });
    expect(await json("-write", "module.app")).toMatchObject({ code: 0, files: [".landform.lock.hcl", "main.tf"] });
    expect(box.read(".landform.lock.hcl")).toMatch(/version *= "3.0.0"/);
    const [upgraded, locked] = [box.read("main.tf"), box.read(".landform.lock.hcl")];
    box.write({ "main.tf": upgraded.replace("3.0.0", "2.0.0") });
    const stale = { code: 4, verdict: "needs_edits", files: [".landform.lock.hcl"] };
    expect(await json("module.app=2.0.0")).toMatchObject(stale);
    box.write({ "main.tf": upgraded });
    repository.release("v3.0.0", { "main.tf": object("another") });
    const moved = await box.run(["upgrade", "-write", "module.other"], { env });
    expect(moved).toMatchObject({ code: 1, stderr: expect.stringContaining("Module tag has moved") });
    expect([box.read("main.tf"), box.read(".landform.lock.hcl")]).toEqual([upgraded, locked]);
  });

  it("compares a branch that has the new version with its base, and calls it harmless only with the edits", async () => {
    const { box, json, run, git } = await applied(
      { "1.0.0": module('"a"', true), "2.0.0": module('"b"', true), "3.0.0": "" },
      { "main.tf": call("1.0.0"), ".gitignore": ".terraform\n*.tfstate*\n" },
    );
    for (const args of ["init -q -b main", "add -A", "commit -q -m one", "checkout -q -b bot"]) git(...args.split(" "));
    box.write({ "main.tf": call("2.0.0") });
    git("commit", "-q", "-a", "-m", "two");
    await run("init");
    const found = {
      releases: [{ name: "module.app", from: "1.0.0", to: "2.0.0" }],
      compared: true,
      kept_arguments: [{ name: "zone" }],
    };
    expect(await json("-since=main")).toMatchObject({ ...found, code: 4, verdict: "needs_edits", written: false });
    expect(await json("-since=main", "-write")).toMatchObject({ ...found, code: 0, written: true });
    expect(await json("-since=main")).toMatchObject({ code: 0, verdict: "no_change", files: [] });
  });

  it("upgrades a Terragrunt unit's source, with its inputs, moves and generated constraint", async () => {
    const unit = (source, name) => `include "root" {
  path = find_in_parent_folders("root.hcl")
}

terraform {
  source = "${source}"
}

inputs = {
  ${name} = "x"
}
`;
    const release = (name, zone, resource) =>
      variable(name, '""') + variable("zone", zone) + object(resource, `triggers_replace = [var.${name}, var.zone]`);
    const { box, json, run } = await applied(
      {
        "1.0.0": release("app_name", '"a"', "old"),
        "2.0.0": {
          "main.tf": `${release("name", '"b"', "new")}module "in" {\n  source = "./in"\n}\n`,
          "in/main.tf": requires(">= 2.0"),
        },
      },
      {
        "root.hcl": `generate "versions" {\n  path      = "versions.tf"\n  if_exists = "overwrite"\n  contents  = <<EOF\n${requires("~> 1.0")}EOF\n}\n`,
        "app/terragrunt.hcl": unit("tfr:///acme/app/cloud?version=1.0.0", "app_name"),
      },
      "app",
    );
    const files = snapshot(box.directory);
    const gone = { code: 4, repairs: [{ file: "terragrunt.hcl", line: 10, name: "app_name", likely_name: "name" }] };
    expect(await json("source")).toMatchObject(gone);
    expect(snapshot(box.directory)).toEqual(files);
    expect(await json("-write", "source")).toMatchObject({
      ...gone,
      files: [".terraform.lock.hcl", "terragrunt.hcl", "../root.hcl"],
    });
    expect(await json("source")).toMatchObject(gone);
    box.write({ "app/terragrunt.hcl": box.read("app/terragrunt.hcl").replace("app_name", "name") });
    expect(await json("-write", "source")).toMatchObject({ code: 2, changes: [{ action: "move" }] });
    expect(box.read("app/terragrunt.hcl")).toBe(
      unit("tfr:///acme/app/cloud?version=2.0.0", "name").replace(
        '"x"\n',
        '"x"\n\n  # The default before the upgrade. Without it, existing objects are destroyed.\n  zone = "a"\n',
      ),
    );
    expect((await run("plan")).stdout).toContain("0 to add, 0 to change, 0 to destroy");
  });
});
