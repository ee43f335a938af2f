import { chmodSync, existsSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import path from "node:path";
import { open, openAll } from "landform";
import { describe, expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";
import { gitRepository, moduleRegistry } from "../../support/module-releases.js";
import { haveTerraform } from "../../support/sandbox.js";

const lockName = ".landform.lock.hcl";
const says = (text) => `output "says" {\n  value = "${text}"\n}\n`;
const call = (name, source, version) =>
  `module "${name}" {\n  source = "${source}"\n${version ? `  version = "${version}"\n` : ""}}\n`;

/** A repository with `v1.0.0`, which a registry has as acme/net/cloud. */
async function setUp() {
  const repository = gitRepository();
  const registry = await moduleRegistry({ net: {} });
  const publish = (version, text = says(version)) => {
    registry.modules.net[version] = `${repository.source}?ref=v${version}`;
    return repository.release(`v${version}`, { "main.tf": text, ".hidden": "x" });
  };
  const first = publish("1.0.0");
  const [box, home] = [inProcessSandbox(), inProcessSandbox({ "cli.tfrc": registry.hostBlocks })];
  const env = { TF_CLI_CONFIG_FILE: path.join(home.directory, "cli.tfrc") };
  const run = (...argv) => box.run([...argv, "-no-color"], { env });
  return {
    ...{ box, env, run, registry, repository, publish, first },
    tagged: `${repository.source}?ref=v1.0.0`,
    async succeeds(...argv) {
      const { code, stdout, stderr } = await run(...argv);
      expect(code, stderr).toBe(0);
      return stdout;
    },
    remove: (name = ".terraform") => rmSync(path.join(box.directory, name), { recursive: true }),
    installed: (key, root = ".") => /"([^"]*)"\n}/.exec(box.read(`${root}/.terraform/modules/${key}/main.tf`))?.[1],
    /** Replace the history, so that the first commit is gone. */
    rewrite() {
      repository.git("checkout", "-q", "--orphan", "other");
      repository.git("tag", "-d", ...repository.git("tag").split("\n"));
      publish("1.0.0", says("rewritten"));
      repository.git("branch", "-M", "main");
      repository.git("reflog", "expire", "--expire=now", "--all");
      repository.git("gc", "-q", "--prune=now");
    },
  };
}

describe("modules lock", { tags: ["long"] }, () => {
  it("keeps the installed versions, nested ones too, until init -upgrade or a changed constraint", async () => {
    const { box, run, succeeds, publish, remove, installed, registry, first } = await setUp();
    const outer = gitRepository();
    const commit = outer.release("v1.0.0", { "main.tf": call("inner", "acme/net/cloud", ">= 1.0") });
    const calls = call("outer", `${outer.source}?ref=v1.0.0`) + call("local", "./local");
    box.write({ "main.tf": calls + call("net", "acme/net/cloud", "~> 1.0"), "local/main.tf": "" });
    await succeeds("init");
    expect(existsSync(path.join(box.directory, lockName))).toBe(false);
    publish("1.1.0");
    await succeeds("modules", "lock");
    const locked = box.read(lockName);
    const shown = locked.replaceAll(first, "FIRST").replace(commit, "OUTER").replace(outer.source, "git::URL");
    expect(shown).toMatchInlineSnapshot(`
      "# This file is maintained by "landform modules lock" and "landform init". Commit it.

      format_version = 1

      module "net" {
        source  = "acme/net/cloud"
        version = "1.0.0"
        commit  = "FIRST"
        hash    = "m1:j3sxDQH3tm7NMJBlsL472JCNoqBwd/J6l6km6BJEiKY="
      }

      module "outer" {
        source = "git::URL?ref=v1.0.0"
        commit = "OUTER"
        hash   = "m1:r53DdJxDXCsVczTGdEBM/sG/enge1vz02pnhSrs7lRE="
      }

      module "outer.inner" {
        source  = "acme/net/cloud"
        version = "1.0.0"
        commit  = "FIRST"
        hash    = "m1:j3sxDQH3tm7NMJBlsL472JCNoqBwd/J6l6km6BJEiKY="
      }
      "
    `);

    const { asked } = registry;
    box.write({ ".terraform/modules/net/build.zip": "made by the module" });
    expect(await succeeds("init", "-lockfile=readonly")).not.toContain("Downloading");
    expect(registry.asked).toBe(asked);
    remove();
    await succeeds("-dialect=tofu", "get");
    expect([installed("net"), installed("outer.inner"), box.read(lockName)]).toEqual(["1.0.0", "1.0.0", locked]);

    box.write({ "main.tf": calls + call("net", "acme/net/cloud", "~> 1.1") });
    expect((await run("init", "-lockfile=readonly")).stderr).toContain("Error: Module dependency changes detected");
    expect(box.read(lockName)).toBe(locked);
    expect(await succeeds("init")).toContain(`Updated ${lockName}`);
    expect([installed("net"), installed("outer.inner")]).toEqual(["1.1.0", "1.0.0"]);
    box.write({ "main.tf": calls });
    await succeeds("init", "-upgrade");
    expect(box.read(lockName).match(/^module .*|\d\.\d\.\d(?="\n {2}commit)/gm)).toEqual([
      'module "outer" {',
      "1.0.0",
      'module "outer.inner" {',
      "1.1.0",
    ]);

    // As after a checkout of an older commit.
    box.write({ [lockName]: locked });
    expect((await run("plan")).stderr).toMatch(/Inconsistent dependency lock file.*module.outer.module.inner/s);
  });

  it("installs an edited module again, and refuses a tag that has moved", async () => {
    const { box, run, succeeds, publish, remove, installed, tagged, first } = await setUp();
    box.write({ "main.tf": call("a", `${tagged}&depth=1`) + call("b", `${tagged}&depth=1`) });
    await succeeds("init");
    await succeeds("modules", "lock");
    const locked = box.read(lockName);
    expect(locked.match(/commit = .*/g)).toEqual([`commit = "${first}"`, `commit = "${first}"`]);

    box.write({ ".terraform/modules/a/main.tf": says("edited"), ".terraform/modules/b/extra.tf": "" });
    await succeeds("init");
    expect([installed("a"), installed("b")]).toEqual(["1.0.0", "1.0.0"]);
    expect(existsSync(path.join(box.directory, ".terraform/modules/b/extra.tf"))).toBe(false);

    publish("1.0.0", says("moved"));
    await succeeds("init");
    remove();
    box.write({ "main.tf": call("renamed", `${tagged}&depth=1`) });
    const { code, stderr } = await run("init");
    expect(code).toBe(1);
    expect(stderr).toMatch(/Error: Module tag has moved.*init\s+-upgrade/s);
    expect(box.read(lockName)).toBe(locked);
    expect(readdirSync(path.join(box.directory, ".terraform/modules"))).toEqual(["modules.json"]);
    box.write({ "main.tf": call("a", `${tagged}&depth=1`) });
    expect(await succeeds("init", "-upgrade")).toContain("Warning: Module release has changed");
    expect(installed("a")).toBe("moved");
  });

  it.skipIf(!haveTerraform)("verifies what terraform has installed (needs terraform)", async () => {
    const { box, env, run, succeeds, publish, remove, tagged } = await setUp();
    const terraform = async (...argv) => expect((await box.run(argv, { env, program: "terraform" })).code).toBe(0);
    const refused = { code: 1, stderr: expect.stringMatching(/not installed as.*module\.a.*module\.renamed/s) };
    box.write({ "main.tf": call("a", tagged) + call("b", tagged) });
    await succeeds("modules", "lock");
    box.write({ "main.tf": call("a", tagged) + call("renamed", tagged) });
    remove();
    await terraform("init");
    await succeeds("plan", "-out=saved");

    publish("1.0.0", says("moved"));
    await terraform("init", "-upgrade");
    expect(await run("plan")).toMatchObject(refused);
    expect(await run("apply", "saved")).toMatchObject(refused);
    remove();
    await terraform("init");
    expect(await run("apply", "-auto-approve")).toMatchObject(refused);
  });

  it("has one hash for Git, tar and ZIP, whatever the line ends and modes, and refuses another archive", async () => {
    const { box, run, succeeds, remove, repository, registry } = await setUp();
    const { git, directory, source } = repository;
    repository.release("v2", { "main.tf": says("2"), "bin/rün.sh": "a\nb\n", ".gitignore": "x\n", data: "\0\r\n" });
    symlinkSync("bin/rün.sh", path.join(directory, "link"));
    chmodSync(path.join(directory, "bin/rün.sh"), 0o755);
    git("add", "-A");
    git("commit", "-q", "-m", "link");
    const archive = (name, ...options) => {
      git(...options, "-o", path.join(box.directory, name), "HEAD");
      registry.archives.set(`/${name}`, readFileSync(path.join(box.directory, name)));
      return `${registry.url}/${name}`;
    };
    const sources = [
      source,
      archive("a.tar.gz", "archive"),
      `${archive("b.tar.gz", "archive", "--prefix=net-2/")}//*`,
      archive("c.zip", "-c", "core.autocrlf=true", "archive"),
    ];
    box.write({ "main.tf": sources.map((each, index) => call(`m${index}`, each)).join("") });
    await succeeds("modules", "lock");
    const hashes = box.read(lockName).match(/m1:.*=/g);
    expect(hashes).toEqual(sources.map(() => hashes[0]));
    expect(hashes[0]).toMatchInlineSnapshot(`"m1:DaSzRLIS0TrEhY0/c7YAW5rQ8lQooCsIpkiSu+B+hJE="`);

    remove();
    const windows = { GIT_CONFIG_PARAMETERS: "'core.autocrlf=true' 'core.symlinks=false'" };
    expect(await box.run(["init", "-lockfile=readonly"], { env: windows })).toMatchObject({ code: 0, stderr: "" });
    expect(box.read(".terraform/modules/m0/main.tf")).toContain("\r\n");

    remove();
    rmSync(path.join(directory, "link"));
    symlinkSync("main.tf", path.join(directory, "link"));
    git("commit", "-q", "-a", "-m", "other link");
    archive("a.tar.gz", "archive");
    // The branch of m0 has moved on too, which is no reason for a message.
    const { stdout, stderr } = await run("init");
    expect(`${stdout}${stderr}`.match(/(?:Error|Warning): .*/g)).toEqual(["Error: Module content has changed"]);
    expect(stderr).toContain("module.m1");
  });

  it("leaves no file behind if a registry refuses, and does not ignore a damaged file", async () => {
    const { box, run, registry } = await setUp();
    box.write({ "main.tf": call("net", "acme/net/cloud", "1.0.0") });
    registry.isDown = true;
    expect((await run("modules", "lock")).code).toBe(1);
    expect(readdirSync(box.directory)).toEqual(["main.tf"]);
    registry.isDown = false;
    box.write({ [lockName]: "<<<<<<< HEAD\n" });
    expect((await run("init")).stderr.match(/Error: .*/g)).toEqual(["Error: Invalid module lock file"]);
    expect(box.read(lockName)).toBe("<<<<<<< HEAD\n");
  });

  it.each([
    ["a tag", (repository) => call("net", `${repository.source}?ref=v\${var.release}`)],
    ["a version", () => call("net", "acme/net/cloud", `\${var.release}`)],
  ])("warns only while the environments of a directory differ in %s", async (_, callOf) => {
    const { box, run, publish, repository } = await setUp();
    publish("2.0.0");
    box.write({
      "landform.hcl": 'dialect = "terraform-1.15"\n',
      "landform.roots.hcl": `root "." {
  for_each  = ["staging", "production"]
  workspace = each.key
  var_files = ["\${each.key}.tfvars"]
}
`,
      "main.tf": `variable "release" {\n  type = string\n  const = true\n}\n${callOf(repository)}`,
      "production.tfvars": 'release = "1.0.0"\n',
      "staging.tfvars": 'release = "2.0.0"\n',
    });
    const differing = await run("modules", "lock", "-all");
    expect(differing.code, differing.stderr).toBe(0);
    expect(differing.stdout + differing.stderr).toContain("Warning: Module lock does not cover every environment");
    box.write({ "production.tfvars": 'release = "2.0.0"\n' });
    const equal = await run("modules", "lock", "-all");
    expect([equal.code, equal.stdout + equal.stderr]).toEqual([0, expect.not.stringContaining("Warning")]);
  });

  it("covers every root and the sources of units", async () => {
    const { box, run, succeeds, publish, remove, installed, tagged, rewrite } = await setUp();
    const outer = gitRepository();
    outer.release("v1", { "app/main.tf": call("inner", "acme/net/cloud", "~> 1.0") });
    const unit = (source) => `terraform {\n  source = "${source}"\n}\n`;
    const root = `terraform {\n  backend "local" {}\n}\n${call("net", "acme/net/cloud", "~> 1.0")}`;
    box.write({
      "a/main.tf": root,
      "b/main.tf": root,
      "git/terragrunt.hcl": unit(tagged),
      "registry/terragrunt.hcl": unit("tfr:///acme/net/cloud?version=1.0.0"),
      "nested/terragrunt.hcl": unit(`${outer.source}//app?ref=v1`),
    });
    await succeeds("modules", "lock", "-all");
    expect(box.read(`nested/${lockName}`).match(/^\w.* \{/gm)).toEqual(["unit {", 'module "inner" {']);
    const locks = () => ["a", "b", "git", "registry", "nested"].map((name) => box.read(`${name}/${lockName}`));
    const locked = locks();
    publish("1.1.0");
    for (const name of ["a/.terraform", "b/.terraform", "git/.terragrunt-cache", "nested/.terragrunt-cache"])
      remove(name);
    await succeeds("init", "-all", "-lockfile=readonly");
    expect([installed("net", "a"), installed("net", "b"), ...locks()]).toEqual(["1.0.0", "1.0.0", ...locked]);
    expect(await succeeds("-chdir=git", "plan")).toContain('says = "1.0.0"');

    rewrite();
    remove("git/.terragrunt-cache");
    expect((await run("-chdir=git", "plan")).stderr).toContain("Error: Module tag has moved");
    expect(locks()).toEqual(locked);
    await succeeds("-chdir=git", "init", "-upgrade");
    expect(await succeeds("-chdir=git", "plan")).toContain('says = "rewritten"');
    publish("1.1.0");
    await succeeds("-chdir=nested", "init", "-upgrade");
    expect(box.read(`nested/${lockName}`)).toMatch(/^unit \{.*version = "1.1.0"/ms);
    box.write({ "registry/terragrunt.hcl": unit("tfr:///acme/net/cloud?version=1.1.0") });
    expect((await run("-chdir=registry", "init", "-lockfile=readonly")).code).toBe(1);
    await succeeds("-chdir=registry", "modules", "lock");
    expect(box.read(`registry/${lockName}`)).toContain('version = "1.1.0"');
  });

  it("is obeyed by the library, which initializes again after the file has changed", async () => {
    const { box, env, publish, installed } = await setUp();
    box.write({ "main.tf": `terraform {\n  backend "local" {}\n}\n${call("net", "acme/net/cloud", "~> 1.0")}` });
    await using project = await open({ directory: box.directory, env });
    await project.lockModules();
    const locked = box.read(lockName);
    publish("1.1.0");
    await (await open({ directory: box.directory, env, init: { upgrade: true } })).close();
    expect(installed("net")).toBe("1.1.0");
    box.write({ [lockName]: locked });
    await project.plan();
    expect(installed("net")).toBe("1.0.0");
    rmSync(path.join(box.directory, lockName));
    await (await openAll({ directory: box.directory, env, init: false })).lockModules();
    expect(box.read(lockName)).toBe(locked);
  });
});
