import { readdirSync } from "node:fs";
import path from "node:path";
import { open, openAll } from "landform";
import { describe, expect, it } from "vitest";
import { gitRepository, moduleRegistry } from "../../support/module-releases.js";
import { writeMirror } from "../../support/provider-mirror.js";
import { sandbox } from "../../support/sandbox.js";

const requires = (version) =>
  `terraform {\n  required_providers {\n    cloud = { source = "example.com/acme/cloud", version = "${version}" }\n  }\n}\n`;
const call = (name, source, version) =>
  `module "${name}" {\n  source = "${source}"\n${version ? `  version = "${version}"\n` : ""}}\n`;

async function setUp() {
  const repository = gitRepository();
  for (const tag of ["v1.0.0", "v1.1.0", "v2.0.0", "v3.0.0-rc1"])
    repository.release(tag, { "versions.tf": requires(tag.startsWith("v1") ? "< 3.0.0" : ">= 1.0.0") });
  const versions = ["1.0.0", "1.1.0", "2.0.0", "3.0.0-rc1"].map((each) => [each, `${repository.source}?ref=v${each}`]);
  const registry = await moduleRegistry({ net: Object.fromEntries(versions) });
  const [box, home] = [sandbox(), sandbox()];
  const releases = ["1.0.0", "2.0.0", "3.0.0"].map((version) => ({ provider: "example.com/acme/cloud", version }));
  await writeMirror(home.directory, releases);
  const mirror = `provider_installation {\n  filesystem_mirror { path = ${JSON.stringify(home.directory)} }\n}\n`;
  home.write({ "cli.tfrc": registry.hostBlocks + mirror });
  const env = { TF_CLI_CONFIG_FILE: path.join(home.directory, "cli.tfrc") };
  const run = (...argv) => box.run([...argv, "-no-color"], { env });
  return { box, run, env, registry, git: repository.source };
}

const withFixedNames = (text) => text.replace(/(?<=module-repository-)\w{6}/g, "xxxxxx");

/** Each constraint that rules out a newest release, with its place. */
const heldBy = ({ stdout }) =>
  JSON.parse(stdout).upgrades.flatMap(({ root, name, held_by: constraints }) =>
    constraints.map(({ constraint, file, line, download }) =>
      `${root} ${name}: ${constraint} at ${file}:${line} ${download ?? ""}`.trim(),
    ),
  );

describe("upgrade without names", { tags: ["long"] }, () => {
  it("lists registry modules, Git tags and providers before init, and writes nothing", async () => {
    const { box, run, git } = await setUp();
    box.write({
      "main.tf": `${requires("~> 2.0")}${call("net", "acme/net/cloud", "~> 1.0")}${call("app", "./app")}`,
      "backend.tf": 'terraform {\n  backend "http" { address = "http://127.0.0.1:1/" }\n}\n',
      "app/main.tf": ["v1.0.0", "v2.0.0", "main"].map((ref, i) => call(`git${i}`, `${git}?ref=${ref}`)).join(""),
    });
    const { stdout, ...rest } = await run("upgrade");
    expect(rest).toEqual({ code: 0, stderr: "" });
    expect(withFixedNames(stdout)).toMatchInlineSnapshot(`
      "Source                    Newest  In use
      acme/net/cloud            2.0.0   1.1.0 (1 call)
      module-repository-xxxxxx  v2.0.0  v1.0.0 (1 call), v2.0.0 (1 call),
                                        main (1 call, no release)
      example.com/acme/cloud    3.0.0   2.0.0 (1 root)

      example.com/acme/cloud is held back by "< 3.0.0" at versions.tf:3 of module.app.module.git0.
      example.com/acme/cloud is held back by "< 3.0.0" at versions.tf:3 of module.net.
      "
    `);
    expect(readdirSync(box.directory).sort()).toEqual(["app", "backend.tf", "main.tf"]);
  });

  it("takes the present versions from what init has chosen, also in JSON and in the library", async () => {
    const { box, run, env } = await setUp();
    box.write({ "main.tf": requires("1.0.0") + call("net", "acme/net/cloud", "1.0.0") });
    expect((await run("init")).code).toBe(0);
    box.write({ "main.tf": requires(">= 1.0") + call("net", "acme/net/cloud", "~> 1.0") });
    expect(JSON.parse((await run("upgrade", "-json")).stdout)).toMatchInlineSnapshot(`
      {
        "complete": true,
        "format_version": "1.0",
        "sources": [
          {
            "in_use": [
              {
                "calls": 1,
                "release": true,
                "version": "1.0.0",
              },
            ],
            "kind": "module",
            "newest": "2.0.0",
            "source": "acme/net/cloud",
          },
          {
            "in_use": [
              {
                "calls": 1,
                "release": true,
                "version": "1.0.0",
              },
            ],
            "kind": "provider",
            "newest": "3.0.0",
            "source": "example.com/acme/cloud",
          },
        ],
        "upgrades": [
          {
            "address": "acme/net/cloud",
            "allowed": "1.1.0",
            "held_by": [
              {
                "constraint": "~> 1.0",
                "download": null,
                "file": "main.tf",
                "line": 8,
              },
            ],
            "kind": "module",
            "name": "module.net",
            "newest": "2.0.0",
            "present": "1.0.0",
            "root": ".",
          },
          {
            "address": "example.com/acme/cloud",
            "allowed": "2.0.0",
            "held_by": [
              {
                "constraint": "< 3.0.0",
                "download": "module.net",
                "file": "versions.tf",
                "line": 3,
              },
            ],
            "kind": "provider",
            "name": "example.com/acme/cloud",
            "newest": "3.0.0",
            "present": "1.0.0",
            "root": ".",
          },
        ],
      }
    `);
    await using project = await open({ directory: box.directory, env, init: false });
    expect((await project.listUpgrades()).map(({ name, present, allowed }) => [name, present, allowed])).toEqual([
      ["module.net", "1.0.0", "1.1.0"],
      ["example.com/acme/cloud", "1.0.0", "2.0.0"],
    ]);
    box.write({ "main.tf": call("net", "acme/net/cloud", "2.0.0") });
    expect((await run("upgrade")).stdout).toMatch(/cloud +3.0.0 +1.0.0 \(1 root\)\n$/);
  });

  it("lists every root and unit with -all, and one unit without", async () => {
    const { box, run, env, git } = await setUp();
    const unit = (source) => `terraform {\n  source = "${source}"\n}\n`;
    const generated = `generate "versions" {\n  path = "pin.tf"\n  if_exists = "overwrite"\n  contents = <<EOF\n${requires("1.0.0")}EOF\n}\n`;
    box.write({
      "git/terragrunt.hcl": unit(`${git}?ref=v1.0.0`),
      "registry/terragrunt.hcl": unit("tfr:///acme/net/cloud?version=1.1.0"),
      "local/terragrunt.hcl": unit("../modules//app") + generated,
      "common.hcl": unit(`${git}?ref=v1.1.0`),
      "included/terragrunt.hcl":
        'include "common" {\n  path = "../common.hcl"\n}\nterraform {\n  include_in_copy = []\n}\n',
      "modules/app/main.tf": call("net", "acme/net/cloud", "1.1.0"),
      "plain/main.tf": `terraform {\n  backend "local" {}\n}\n${call("net", "acme/net/cloud", "1.0.0")}`,
    });
    const files = () => readdirSync(box.directory, { recursive: true }).sort();
    const before = files();
    const all = await run("upgrade", "-all");
    expect(all.code, all.stderr).toBe(0);
    expect(withFixedNames(all.stdout)).toMatchInlineSnapshot(`
      "Source                    Newest  In use
      acme/net/cloud            2.0.0   1.0.0 (1 call), 1.1.0 (2 calls)
      module-repository-xxxxxx  v2.0.0  v1.0.0 (1 call), v1.1.0 (1 call)
      example.com/acme/cloud    3.0.0   1.0.0 (1 root), 2.0.0 (4 roots)
      "
    `);
    expect(heldBy(await run("upgrade", "-all", "-json"))).toMatchInlineSnapshot(`
      [
        "git source: ref=v1.0.0 at git/terragrunt.hcl:1",
        "git example.com/acme/cloud: < 3.0.0 at versions.tf:3 source",
        "included source: ref=v1.1.0 at common.hcl:1",
        "included example.com/acme/cloud: < 3.0.0 at versions.tf:3 source",
        "local module.net: 1.1.0 at modules/app/main.tf:3",
        "local example.com/acme/cloud: 1.0.0 at local/terragrunt.hcl:4",
        "local example.com/acme/cloud: < 3.0.0 at versions.tf:3 module.net",
        "plain module.net: 1.0.0 at plain/main.tf:6",
        "plain example.com/acme/cloud: < 3.0.0 at versions.tf:3 module.net",
        "registry source: version=1.1.0 at registry/terragrunt.hcl:1",
        "registry example.com/acme/cloud: < 3.0.0 at versions.tf:3 source",
      ]
    `);
    expect(heldBy(await run("-chdir=git", "upgrade", "-json"))).toContain(". source: ref=v1.0.0 at terragrunt.hcl:1");
    const roots = await openAll({ directory: box.directory, env, init: false });
    const listed = await roots.listUpgrades({ roots: ["plain"] });
    expect(listed.map(({ root, name }) => `${root} ${name}`)).toEqual([
      "plain module.net",
      "plain example.com/acme/cloud",
    ]);
    expect(files()).toEqual(before);
  });

  it("lists the sources in a stack file", async () => {
    const { box, run } = await setUp();
    const catalog = gitRepository();
    for (const tag of ["v1.0.0", "v1.2.0"]) catalog.release(tag, { "app/terragrunt.hcl": "", "app/main.tf": "" });
    const source = `${catalog.source}//app?ref=v1.0.0`;
    box.write({ "terragrunt.stack.hcl": `unit "app" {\n  source = "${source}"\n  path = "app"\n}\n` });
    expect(heldBy(await run("upgrade", "-json"))).toContain(
      ".terragrunt-stack/app unit.app: ref=v1.0.0 at terragrunt.stack.hcl:1",
    );
  });

  it("reports a registry that refuses once, and lists the rest", async () => {
    const { box, run, registry, git } = await setUp();
    const calls = ["a", "b"].map((name) => call(name, "acme/net/cloud", "1.0.0"));
    box.write({ "main.tf": calls.join("") + call("git", `${git}?ref=v1.0.0`) });
    registry.isDown = true;
    const { code, stdout, stderr } = await run("upgrade");
    expect(code).toBe(1);
    expect(stdout).toMatch(/^module-repository-\w+ +v2.0.0 +v1.0.0/m);
    expect(stderr.match(/Error: .*/g)).toEqual(["Error: Failed to list releases"]);
  });
});

describe("init", { tags: ["long"] }, () => {
  it("names the files of conflicting constraints", async () => {
    const { box, run } = await setUp();
    box.write({ "main.tf": requires(">= 3.0") + call("net", "acme/net/cloud", "1.0.0") });
    const { code, stderr } = await run("init");
    expect(code).toBe(1);
    expect(stderr).toContain(
      '  ">= 3.0" at main.tf:3\n  "< 3.0.0" at .terraform/modules/net/versions.tf:3 (module.net)\n',
    );
  });
});
