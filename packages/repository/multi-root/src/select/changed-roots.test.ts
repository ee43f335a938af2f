// @module-tag long
import { execFileSync } from "node:child_process";
import { mkdirSync, rmSync, symlinkSync, unlinkSync } from "node:fs";
import path from "node:path";
import { hasErrors } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import { changedRoots } from "../changes/changed-roots.js";
import { RootLoader } from "../link/root-loader.js";
import { openRoots } from "../open-roots.js";
import { initRoots } from "../run/each-root.js";
import { planRoots } from "../run/plan-roots.js";
import { rootsDocument } from "../run/review-roots.js";
import { rootsDirectory } from "../testdata/roots-directory.js";
import { withPreparedUnits } from "../units/unit-runs.js";

const out = (value) => `output "out" { value = ${value} }\n`;
const call = (source, more = "") => `module "m" {\n source = "${source}"\n ${more}\n}\n${out("module.m.out")}`;
const variable = `variable "v" { default = "none" }\n${out("var.v")}`;

/** Each file that contains "one" is changed in turn. The second element lists the roots that this must select. */
const tree = {
  "plain/main.tf": [out('"one"'), "plain"],
  "shared/size.tf.txt": [out('"one"'), "linked"],
  "shared/values.txt": ['v = "one"', "values"],
  "values/main.tf": [variable],
  "module/main.tf": [call("./lib/m")],
  "modules/lib/m/main.tf": [`${call("../../sibling")}# one`, "module"],
  "modules/sibling/main.tf": [out('file("${path.module}/../../shared/sibling.txt")')],
  "shared/sibling.txt": ["one", "module"],
  "passed/main.tf": [call("../modules/reader", 'file = "${path.root}/../plain/passed.txt"')],
  "modules/reader/main.tf": [`variable "file" {}\n${out("file(var.file)")}# one`, "passed"],
  "plain/passed.txt": ["one", "passed plain"],
  "template/main.tf": [out('templatefile("../shared/outer.tftpl", {})')],
  "shared/outer.tftpl": ['one ${file("../shared/inner.txt")}', "template"],
  "shared/inner.txt": ["one", "template"],
  "glob/main.tf": [out('[for name in fileset("..", "teams/*/*.yaml") : filemd5("../${name}")]')],
  "teams/a/team.yaml": ["one", "glob"],
  "teams/a/notes.txt": ["one", ""],
  "provider/main.tf": [
    `locals { top = "\${path.module}/.." }\ndata "local_file" "x" { filename = format("%s/shared/%s", local.top, "read.txt") }\n${out("data.local_file.x.content")}`,
  ],
  "shared/read.txt": ["one", "provider"],
  "late/main.tf": [
    `data "local_file" "x" { filename = "name.txt" }\nlocals { file = "../late-files/\${data.local_file.x.content}.json" }\n${out("file(local.file)")}`,
  ],
  "late/name.txt": ["a"],
  "late-files/a.json": ["one", "late"],
  "json/main.tf.json": ['{ "output": { "out": { "value": { "a": ["${file(\\"../shared/json.txt\\")}"] } } } }'],
  "shared/json.txt": ["one", "json"],
  "script/main.tf.ts": [
    'import { asset, output } from "landform/config";\nimport { text } from "../lib/text.js";\noutput("out", { value: text + asset("../shared/asset.txt").md5 });',
  ],
  "lib/text.ts": ['import data from "./data.json";\nexport const text = "one" + data.text;', "script"],
  "lib/data.json": ['{ "text": "one" }', "script"],
  "shared/asset.txt": ["one", "script"],
  "landform.roots.hcl": [
    'roots = ["*", "live/unit"]\nroot "app" {\n for_each = ["dev", "prod"]\n workspace = each.key\n var_files = ["${each.key}.tfvars"]\n}',
  ],
  "app/main.tf": [`${variable}# one`, "app@dev app@prod"],
  "app/dev.tfvars": ['v = "one"', "app@dev"],
  "app/prod.tfvars": ['v = "one"', "app@prod"],
  "live/root.hcl": ['inputs = { file = "${get_repo_root()}/shared/unit.txt" } # one', "live/unit"],
  "live/unit/terragrunt.hcl": [
    'include { path = find_in_parent_folders("root.hcl") }\nterraform { source = "../../modules//unit" }',
  ],
  "modules/unit/main.tf": [`variable "file" {}\n${out('[file(var.file), file("../unit-data/a.txt")]')}`],
  "modules/unit-data/a.txt": ["one", "live/unit"],
  "shared/unit.txt": ["one", "live/unit"],
  "README.md": ["one", ""],
};
const links = {
  "linked/main.tf": "../shared/size.tf.txt",
  "values/a.auto.tfvars": "../shared/hop",
  "shared/hop": "values.txt",
  "module/lib": "../modules/lib",
  "plain/loop": ".",
};

const { signal } = new AbortController();
const run = {
  report() {},
  signal,
  lock: false,
  lockTimeoutMs: 0,
  rootParallelism: 8,
};

function repository(files, linked = {}) {
  const { directory, write } = rootsDirectory({ ".gitignore": ".terraform*\nlandform.generated.*\n", ...files });
  const at = (name) => path.join(directory, name);
  for (const [name, target] of Object.entries(linked)) {
    mkdirSync(path.dirname(at(name)), { recursive: true });
    symlinkSync(target, at(name));
  }
  const git = (...args) =>
    execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@example.invalid", ...args], {
      cwd: directory,
      stdio: "pipe",
    });
  const commit = () => git("add", "-A") && git("commit", "-qm", "change");
  git("init", "-q", "-b", "main");
  commit();
  const open = async (base = directory) => {
    const env = { PATH: process.env.PATH, HOME: process.env.HOME, LANDFORM_DIALECT: "tofu" };
    const units = { command: "plan", args: [], print() {} };
    return (await openRoots({ directory: base, env, variables: [], units, project: () => ({}) })).value;
  };
  const changed = async (revision = "HEAD", base = directory) => {
    const { value, diagnostics } = await changedRoots(await open(base), revision);
    const names = [...value.names, ...(value.doubts?.keys() ?? [])].sort();
    return { ...value, names, said: diagnostics.map(({ summary, detail }) => `${summary}: ${detail}`).join("\n") };
  };
  return { directory, at, write, git, commit, open, changed };
}

/** The planned outputs of each of these roots that can be planned. */
async function plans(set, names = [...set.roots.keys()]) {
  const modules = [...set.roots].filter(([name, { unit }]) => !unit && names.includes(name));
  await initRoots({ ...set, roots: new Map(modules) }, {}, {}, run);
  const loader = await RootLoader.open(await withPreparedUnits(set, names, run), { ...run, purpose: "run" });
  await loader.loadWithDependencies(names);
  const linked = { ...(await loader.link()), findUnlinked: async () => [] };
  const selected = [...linked.roots.values()].filter((root) => !hasErrors(root.diagnostics)).map(({ name }) => name);
  const { roots } = (await rootsDocument(await planRoots({ ...linked, selected }, {}, run))).value;
  return new Map(roots.flatMap(({ path: name, plan }) => (plan ? [[name, JSON.stringify(plan.output_changes)]] : [])));
}

const texts = Object.fromEntries(Object.entries(tree).map(([name, [text]]) => [name, text]));
/** Without one of these, the command finds other roots or refuses to run. */
const namedByRootsFile = ["landform.roots.hcl", "app/main.tf", "live/unit/terragrunt.hcl"];
const edits = Object.entries(tree).filter(([, [, want]]) => want !== undefined);

describe("changedRoots", { timeout: 900_000 }, () => {
  it("selects exactly the roots that read a file, without init", async () => {
    const { write, changed } = repository(texts, links);
    const got = {};
    for (const [name, [text]] of edits) {
      write({ [name]: text.replace("one", "two") });
      got[name] = (await changed()).names.join(" ");
      write({ [name]: text });
    }
    expect(got).toEqual(Object.fromEntries(edits.map(([name, [, want]]) => [name, want])));
  });

  it("selects every root whose plan changes after an edit or a deletion", async () => {
    const { at, write, git, open, changed } = repository(texts, links);
    const before = await plans(await open());
    expect(before.size).toBe(14);
    const edit = (name) => write({ [name]: texts[name].replace("one", "two") });
    const remove = (name) => unlinkSync(at(name));
    const undo = () => git("checkout", "-q", ".");

    const deletions = [];
    for (const name of [...Object.keys(tree), ...Object.keys(links)]) {
      if (namedByRootsFile.includes(name)) continue;
      remove(name);
      const { names, removed } = await changed();
      deletions.push({ name, selected: [...names, ...removed] });
      undo();
    }
    // The case above shows that an edit selects the roots that `tree` lists.
    const edited = edits.map(([name, [, want]]) => ({ name, selected: want.split(" ") }));

    // One plan of a root checks all the changes that have not selected it.
    for (const [root, plan] of before)
      for (const [change, files] of [
        [edit, edited],
        [remove, deletions],
      ]) {
        for (const { name, selected } of files) if (!selected.includes(root)) change(name);
        expect((await plans(await open(), [root])).get(root), `${root} after ${change.name}`).toBe(plan);
        undo();
      }

    for (const { name } of edited) edit(name);
    const after = await plans(await open());
    expect([...before.keys()].filter((root) => after.get(root) === before.get(root))).toEqual([]);
  });

  it.each([
    [`resource "terraform_data" "x" {}\n${out("file(terraform_data.x.id)")}`, "a path at a/main.tf:2 is not known"],
    ['data "external" "x" { program = ["./look"] }', "data.external.x runs a program"],
  ])("selects in doubt: %s", async (text, reason) => {
    const { write, changed } = repository({ "a/main.tf": text, "b/main.tf": "" });
    write({ "b/main.tf": "# new" });
    expect(await changed()).toMatchObject({ names: ["b"], said: "" });
    write({ "notes.txt": "" });
    const { names, doubts, said } = await changed();
    expect(names).toEqual(["a", "b"]);
    expect(doubts.get("a")).toContain(reason);
    expect(said).toContain("No root is known to read notes.txt");
  });

  it("selects the roots that a changed part of the roots file concerns", async () => {
    const moved = (from, to) => `moved {\n from = "${from}"\n to = "${to}"\n}\n`;
    const before = `root "c" { for_each = ["dev", "prod"] }\n${moved("older", "b")}`;
    const { write, changed } = repository({
      "landform.roots.hcl": before,
      ...Object.fromEntries(["a", "b", "c", "d/e"].map((name) => [`${name}/main.tf`, ""])),
    });
    const cases = {
      "# Nothing.": "",
      [`# Why.\n${moved("old", "a")}`]: "a",
      [moved("oldest", "older")]: "b",
      [moved("older:module.m", "d/e:module.m")]: "b d/e",
      'removed {\n from = "gone"\n destroy = false\n}': "",
      'root "d/*" { workspace = "w" }': "d/e",
      'root "c@dev" { workspace = "w" }': "c@dev c@prod",
      "locals { x = 1 }": "a b c@dev c@prod d/e",
    };
    const got = {};
    for (const added of Object.keys(cases)) {
      write({ "landform.roots.hcl": `${before}${added}\n` });
      const { names, said } = await changed();
      got[added] = names.join(" ") + said;
    }
    expect(got).toEqual(cases);
  });

  it("names removed roots and instances, but no module or example", async () => {
    const { at, changed } = repository({
      "landform.roots.hcl":
        'root "app" {\n for_each = [for name in fileset(".", "*.env") : trimsuffix(name, ".env")]\n}',
      "app/main.tf": "",
      "app/dev.env": "",
      "app/prod.env": "",
      "old/main.tf": call("../part"),
      "part/main.tf": "",
      "examples/a/main.tf": "",
    });
    for (const name of ["old", "part", "examples", "app/dev.env"]) rmSync(at(name), { recursive: true });
    expect((await changed()).removed).toEqual(["app@dev", "old"]);
  });

  it("names a removed root beside units, but not the source of a unit", async () => {
    const { at, changed } = repository({
      "kept/terragrunt.hcl": "",
      "kept/main.tf": "",
      "unit/terragrunt.hcl": 'terraform { source = "../part" }',
      "part/main.tf": "",
      "old/main.tf": "",
    });
    for (const name of ["unit", "part", "old"]) rmSync(at(name), { recursive: true });
    expect((await changed()).removed).toEqual(["old", "unit"]);
  });

  it("selects a unit whose reads hide behind an output or a generated module call", async () => {
    const generated = 'module \\"m\\" { source = \\"${get_repo_root()}/modules/outer\\" }';
    const { write, changed } = repository({
      ...Object.fromEntries(["a", "late", "generating"].map((name) => [`${name}/main.tf`, ""])),
      "a/terragrunt.hcl": "",
      "late/terragrunt.hcl":
        'dependency "a" { config_path = "../a" }\ninputs = { v = file("../data/${dependency.a.outputs.name}") }',
      "generating/terragrunt.hcl": `generate "g" {\npath = "g.tf"\nif_exists = "skip"\ncontents = "${generated}"\n}`,
      "modules/outer/main.tf": call("../inner"),
    });
    write({ "modules/inner/main.tf": "" });
    expect((await changed()).names).toEqual(["generating"]);
    write({ "data/one": "" });
    expect((await changed()).names).toEqual(["generating", "late"]);
  });

  it("selects a unit whose source is this repository, because its revision may be a branch", async () => {
    const { directory, write, commit, changed } = repository({ "modules/m/main.tf": "" });
    const source = (query) => `terraform { source = "git::file://${directory}//modules/m${query}" }`;
    write({ "head/terragrunt.hcl": source(""), "pinned/terragrunt.hcl": source("?ref=v1") });
    write({ "branch/terragrunt.hcl": source("?ref=main") });
    commit();
    write({ "modules/m/main.tf": "# changed" });
    expect((await changed()).names).toEqual(["branch", "head", "pinned"]);
  });

  it("selects a Terramate stack that watches a changed file", async () => {
    const { write, changed } = repository({
      "a/main.tf": "",
      "a/stack.tm.hcl": 'stack { watch = ["/version.txt"] }',
      "b/main.tf": "",
    });
    write({ "version.txt": "2" });
    expect(await changed()).toMatchObject({ names: ["a"], said: "" });
  });

  it("compares with a merge base, counts a pinned release, and refuses what a shallow clone lacks", async () => {
    const { directory, at, write, git, commit, changed } = repository({
      "x/a/main.tf": "",
      "x/b/main.tf": "",
      "x/c/main.tf": "",
    });
    git("branch", "work");
    write({ "x/a/main.tf": "# on main" });
    commit();
    git("checkout", "-q", "work");
    write({ "x/b/main.tf": "# committed" });
    commit();
    write({ "x/c/new.tf": "" });
    expect((await changed("main...", at("x"))).names).toEqual(["b", "c"]);
    const clone = rootsDirectory({}).directory;
    git("clone", "-q", "--depth=1", "--no-single-branch", `file://${directory}`, clone);
    expect((await changed("origin/main", clone)).names).toEqual(["x/a", "x/b"]);
    for (const revision of ["origin/main...", "HEAD~1"])
      expect((await changed(revision, clone)).said).toContain("In a shallow clone, fetch it first");
    write({ ".opentofu-version": "1.9.0" });
    expect((await changed("HEAD", at("x"))).names).toEqual(["a", "b", "c"]);
  });
});
