// @module-tag long
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { open, openAll } from "landform";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { removeDirectory, temporaryDirectory } from "../../../../../tests/support/directories.mjs";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";

const usual = ".terraform/modules/db";
const own = ".terraform/instances/prod/modules/db";
const holding = (value, more = "") => `resource "terraform_data" "a" {\n triggers_replace = ${value}\n ${more}\n}\n`;
const program = 'provisioner "local-exec" { command = "echo" }';

/** A root with the instances dev and prod, which calls a module from Git. */
function setUp(ref = "main") {
  const { directory: top, write } = rootsDirectory({ "module/main.tf": "" });
  const [directory, cwd] = [path.join(top, "root"), path.join(top, "module")];
  const settings = "-c user.name=t -c user.email=t@example.com -c maintenance.auto=false";
  const git = (line) => execFileSync("git", `${settings} ${line}`.split(" "), { cwd });
  git("init -qb main --template=");
  write({
    "root/main.tf": `variable "name" { default = "" }\nmodule "db" { source = "git::${pathToFileURL(cwd)}?ref=${ref}" }`,
    "root/landform.roots.hcl":
      'root "." {\n for_each = ["dev", "prod"]\n workspace = each.key\n variables = { name = each.key }\n}',
  });
  const options = { directory, env: quietEnv };
  return {
    git,
    write,
    top,
    directory,
    publish(code, data = "") {
      write({ "module/main.tf": code, "module/data": data });
      git("add -A");
      git("commit -qm next");
      rmSync(path.join(directory, ".terraform/instances"), { recursive: true, force: true });
    },
    all: () => openAll(options),
    prod: () => open({ ...options, root: "@prod" }),
    dev: () => open({ ...options, root: "@dev" }),
    stored: (name) =>
      JSON.parse(readFileSync(path.join(directory, "terraform.tfstate.d", name, "terraform.tfstate"), "utf8"))
        .resources[0].instances[0].attributes.triggers_replace.value,
  };
}

describe("path.module of a downloaded module in an environment", { timeout: 120_000 }, () => {
  it.each([
    { applied: usual, value: "PATH", more: program },
    { applied: usual, value: "md5(PATH)", more: program },
    { applied: own, value: "abspath(PATH)", more: "" },
    { applied: own, value: "base64encode(PATH)", more: "lifecycle { prevent_destroy = true }" },
  ])("stays $applied in $value", async ({ applied, value, more }) => {
    const { publish, prod } = setUp();
    publish(holding(value.replace("PATH", `"${applied}"`), more));
    await (await prod()).apply();
    publish(holding(value.replace("PATH", "path.module"), more));
    expect((await (await prod()).plan()).summary).toMatchObject({ add: 0, change: 0, destroy: 0 });
  });

  it("is the environment's own in a new state if the module may write files", async () => {
    const { publish, prod, stored } = setUp();
    publish(holding("path.module", program));
    await (await prod()).apply();
    expect(stored("prod")).toBe(own);
  });

  it.each([
    { applied: own, use: holding("md5(module.db.o)") },
    { applied: usual, use: holding("try(upper(module.db.o), 1)") },
    { applied: own, use: 'output "o" { value = module.db.o }' },
    { applied: usual, use: 'output "o" { value = module.db.o }' },
    { applied: usual, use: holding(1, "for_each = toset([module.db.o])") },
  ])("stays $applied outside the module, in $use", async ({ applied, use }) => {
    const { publish, prod, write } = setUp();
    write({ "module/out.tf": 'output "o" { value = local.b }', "root/use.tf": use });
    publish(`locals {\n a = "${applied}"\n b = local.a\n}`);
    await (await prod()).apply();
    publish("locals {\n a = path.module\n b = local.a\n}");
    expect((await (await prod()).plan()).hasChanges).toBe(false);
  });

  it("is not tried in the usual folder until a change stores it", async () => {
    const { publish, prod, stored, directory } = setUp();
    for (const value of [1, 'md5(file(coalesce("", "${path.module}/data")))']) {
      publish(holding(value));
      await (await prod()).apply();
    }
    expect(existsSync(path.join(directory, usual))).toBe(false);
    publish(holding("path.module"));
    await (await prod()).apply();
    expect(stored("prod")).toBe(usual);
  });

  const reading = holding('[path.module, file("${path.module}/data")]');

  it("has each environment's own release, also for a saved plan in a new checkout", async () => {
    const { publish, git, all, stored, directory } = setUp("${var.name}");
    for (const name of ["dev", "prod"]) {
      publish(reading, name);
      git(`tag ${name}`);
    }
    const saved = await (await (await all()).plan()).bytes();
    rmSync(path.join(directory, ".terraform"), { recursive: true });
    await (await all()).apply(saved);
    for (const name of ["dev", "prod"]) expect(stored(name)).toEqual([usual, name]);
    expect(readdirSync(path.join(directory, ".terraform/modules")).sort()).toEqual(["db", "modules.json"]);
  });

  it("follows a branch whose other files have changed", async () => {
    const { publish, prod, stored } = setUp();
    for (const data of ["old", "new"]) {
      publish(reading, data);
      await (await prod()).apply();
      expect(stored("prod")).toEqual([usual, data]);
    }
  });

  it("fails if the files cannot be put there", async () => {
    const { publish, prod, write } = setUp();
    publish(reading);
    write({ "root/.terraform/modules": "" });
    await expect((await prod()).plan()).rejects.toThrow("Failed to copy modules");
  });
});

describe("a module that builds in the folder that environments share", { timeout: 120_000 }, () => {
  const step = (name, trigger, command, more = "") =>
    `resource "terraform_data" "${name}" {\n triggers_replace = ${trigger}\n ${more}\n provisioner "local-exec" { command = "${command}" }\n}\n`;
  const script = (text) => step("build", `[path.module, "${text}"]`, `echo ${text} > \${path.module}/out`);
  const file = (text, name = "out") =>
    `resource "local_file" "build" {\n filename = "\${path.module}/${name}"\n content = "${text}"\n}\n`;
  const upload = (count, after, name = "out") =>
    step(
      "upload",
      count,
      `cp \${path.module}/${name} \${terraform.workspace}.deployed`,
      `depends_on = [${after}.build]`,
    );
  const named = "${terraform.workspace}";
  const modules = {
    "a script": (text, count) => script(`${named}${text}`) + upload(count, "terraform_data"),
    "a script with equal builds": (text, count) => script(`all${text}`) + upload(count, "terraform_data"),
    "one file": (text, count) => file(`${named}${text}`) + upload(count, "local_file"),
    "one equal file": (text, count) => file(`all${text}`) + upload(count, "local_file"),
    "a file for each": (text, count) => file(`${named}${text}`, named) + upload(count, "local_file", named),
  };

  /** Both states have the usual path, as after Terraform. Dev and then prod have deployed the first build. */
  async function deploy(module) {
    const root = setUp();
    root.publish(holding(`"${usual}"`));
    await (await root.all()).apply();
    const release = (text, count) => root.publish(holding("path.module") + modules[module](text, count));
    release(1, 1);
    for (const name of ["dev", "prod"]) await (await root[name]()).apply();
    const has = (name) => readFileSync(path.join(root.directory, `${name}.deployed`), "utf8").trim();
    return { ...root, release, has };
  }

  const starts = new Map();
  afterAll(() => {
    for (const { copy } of starts.values()) removeDirectory(copy);
  });

  /** Deploys each module once. Later tests get a copy at the same path, which the module's address contains. */
  async function deployed(module) {
    const options = { recursive: true, preserveTimestamps: true, verbatimSymlinks: true };
    if (starts.has(module)) {
      const { root, copy } = starts.get(module);
      onTestFinished(() => removeDirectory(root.top));
      cpSync(copy, root.top, options);
      return root;
    }
    const [root, copy] = [await deploy(module), temporaryDirectory()];
    cpSync(root.top, copy, options);
    starts.set(module, { root, copy });
    return root;
  }

  it.each([
    { module: "a script", build: 2, want: "prod2" },
    { module: "a script with equal builds", build: 2, want: "all2" },
    { module: "one file", build: 2, want: "prod2" },
    { module: "one equal file", build: 1, want: "all1" },
    { module: "a file for each", build: 1, want: "prod1" },
  ])("deploys $want from $module, although dev was applied since the plan", async ({ module, build, want }) => {
    const { release, dev, prod, has } = await deployed(module);
    release(build, 2);
    const saved = await (await (await prod()).plan()).bytes();
    await (await dev()).apply();
    await (await prod()).apply(saved);
    expect(has("prod")).toBe(want);
  });

  const copies = ".terraform/modules/.landform-builds.v1";
  const loseCopies = (directory) => rmSync(path.join(directory, copies), { recursive: true });

  it.each(["a script", "one file"])("deploys the earlier builds of %s again with -all", async (module) => {
    const { release, all, has, write } = await deployed(module);
    write({
      "root/landform.roots.hcl":
        'root "." {\n for_each = ["dev", "prod"]\n workspace = each.key\n separate_files = true\n}',
      "root/dev.deployed": "",
      "root/prod.deployed": "",
    });
    release(1, 2);
    await (await all()).apply();
    expect([has("dev"), has("prod")]).toEqual(["dev1", "prod1"]);
    release(2, 3);
    await (await all()).apply();
    expect([has("dev"), has("prod")]).toEqual(["dev2", "prod2"]);
  });

  it("refuses a saved plan whose copy is gone, and applies the next plan", async () => {
    const { release, dev, prod, has, directory } = await deployed("one file");
    release(1, 2);
    const saved = await (await (await prod()).plan()).bytes();
    await (await dev()).apply();
    loseCopies(directory);
    await expect((await prod()).apply(saved)).rejects.toThrow(/modules\/db\/out has been overwritten.*Plan again/s);
    await (await prod()).apply();
    expect([has("dev"), has("prod")]).toEqual(["dev1", "prod1"]);
  });

  it("refuses to deploy a build whose copy is damaged, until it is built again", async () => {
    const { release, dev, has, write, directory } = await deployed("a script");
    for (const name of readdirSync(path.join(directory, copies))) write({ [`root/${copies}/${name}`]: "prod1\n" });
    write({ "root/other.tf": holding(1), "root/dev.deployed": "" });
    await (await dev()).apply();
    release(1, 2);
    await expect((await dev()).apply()).rejects.toThrow(/out is missing.*module.db.terraform_data.build to -replace/s);
    await (await dev()).apply({ replace: ["module.db.terraform_data.build"] });
    expect(has("dev")).toBe("dev1");
  });

  it("puts back a build that a killed swap has only removed", async () => {
    const { release, dev, has, write, directory } = await deployed("a script");
    rmSync(path.join(directory, usual, "out"));
    write({ "root/dev.deployed": "" });
    release(1, 2);
    await (await dev()).apply();
    expect(has("dev")).toBe("dev1");
  });

  it("does not put back the file of a deleted resource", async () => {
    const { publish, prod, directory } = await deployed("one file");
    publish(holding("path.module", program));
    await (await prod()).apply();
    await (await prod()).plan();
    expect(existsSync(path.join(directory, usual, "out"))).toBe(false);
  });

  /** The texts of the builds and of their copies. */
  const builds = (directory) =>
    readdirSync(path.join(directory, ".terraform/modules"), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => readFileSync(path.join(entry.parentPath, entry.name), "utf8").trim())
      .filter((text) => /^(?:dev|prod|all)\d$/.test(text));

  it.each([
    { module: "a script", left: ["dev1"] },
    { module: "one file", left: ["dev1"] },
    { module: "a script with equal builds", left: ["all1"] },
  ])("keeps only the other environment's builds of $module after a destroy", async ({ module, left }) => {
    const { release, dev, prod, has, write, directory } = await deployed(module);
    release(2, 2);
    await (await prod()).apply();
    await (await prod()).apply({ mode: "destroy", targets: ["module.db.terraform_data.upload"] });
    expect(builds(directory)).toContain(left[0].replace("dev", "prod").replace("1", "2"));
    await (await prod()).apply({ mode: "destroy" });
    expect(builds(directory)).toEqual(left);
    write({ "root/dev.deployed": "" });
    release(1, 2);
    await (await dev()).apply();
    expect(has("dev")).toBe(left[0]);
    await (await dev()).apply({ mode: "destroy" });
    expect(builds(directory)).toEqual([]);
  });

  it("deletes the builds of an environment that a removed block destroys", async () => {
    const { all, write, directory } = await deployed("a script");
    const root = (names) => `root "." {\n for_each = ${names}\n workspace = each.key\n separate_files = true\n}\n`;
    write({ "root/.gitignore": ".terraform\n*.tfstate*\n", "root/landform.roots.hcl": root('["dev", "prod"]') });
    const commit = "git init -q && git add . && git -c user.name=t -c user.email=t@example.com commit -qm first";
    execFileSync("sh", ["-c", commit], { cwd: directory });
    write({ "root/landform.roots.hcl": `${root('["dev"]')}removed {\n from = ".@prod"\n destroy = true\n}` });
    await (await all()).apply();
    expect(new Set(builds(directory))).toEqual(new Set(["dev1"]));
  });

  it("lets the builds of -all take turns", async () => {
    const { publish, all, has, write } = await deployed("a script");
    write({
      "root/landform.roots.hcl":
        'root "." {\n for_each = ["dev", "prod"]\n workspace = each.key\n separate_files = true\n}',
    });
    publish(holding("path.module") + modules["a script"](2, 2).replace("cp ", "sleep 0.3; cp "));
    await (await all()).apply();
    expect([has("dev"), has("prod")]).toEqual(["dev2", "prod2"]);
  });
});

describe("the warning of the longer path", { timeout: 120_000 }, () => {
  it.each([
    { value: "path.module", more: program, want: 1 },
    { value: "md5(path.module)", more: program, want: 1 },
    { value: "path.module", more: "", want: 0 },
    { value: 1, more: 'provisioner "local-exec" { command = "echo ${path.module}" }', want: 0 },
  ])("comes $want times for $value with $more", async ({ value, more, want }) => {
    const { publish, prod } = setUp();
    const count = ({ warnings }) => warnings.filter(({ summary }) => summary.includes("path.module")).length;
    publish(holding(value, more));
    expect(count(await (await prod()).apply())).toBe(want);
    expect(count(await (await prod()).plan({ replace: ["module.db.terraform_data.a"] }))).toBe(0);
  });
});
