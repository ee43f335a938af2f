// @module-tag long
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import path from "node:path";
import { attr, defineProvider, defineResource } from "@landform/provider-sdk";
import { open, openAll } from "landform";
import { describe, expect, it } from "vitest";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";

const file = "landform.roots.hcl";
const moved = (from, to) => `moved {\n from = "${from}"\n to = "${to}"\n}\n`;
const removed = (from, destroy = true) => `removed {\n from = "${from}"\n destroy = ${destroy}\n}\n`;
const backend = (key) => `terraform {\n backend "local" { path = "STATES/${key}.json" }\n}\n`;
const required = 'terraform {\n required_providers {\n log = { source = "acme/log" }\n }\n}\n';
const thing = (name, value = '"v"') =>
  `resource "log_thing" "${name}" {\n name = "${name}"\n value = ${value}\n}\noutput "${name}" { value = log_thing.${name}.name }\n`;
const reads = (key) =>
  `data "terraform_remote_state" "it" {\n backend = "local"\n config = { path = "STATES/${key}.json" }\n}\n`;
const root = (name, ...blocks) => ({ [`${name}/main.tf`]: required + backend(name) + blocks.join("") });
const unit = (name, config, ...blocks) => ({
  [`${name}/terragrunt.hcl`]: `include "root" { path = find_in_parent_folders("root.hcl") }\n${config}`,
  [`${name}/main.tf`]: required + blocks.join(""),
});
const shared = {
  "root.hcl": `remote_state {
  backend  = "local"
  generate = { path = "backend.tf", if_exists = "overwrite" }
  config   = { path = "\${get_repo_root()}/../\${path_relative_to_include()}.json" }
}`,
};

/** A Git repository whose first commit has been applied. `calls` lists what the provider has done since. */
async function setUp(files) {
  const { directory: top, write: put } = rootsDirectory({
    "repo/.gitignore": ".terraform*\n.terragrunt-*\n*.tfstate*\n",
  });
  const directory = path.join(top, "repo");
  const env = { ...quietEnv, GIT_CONFIG_NOSYSTEM: "1", GIT_CONFIG_GLOBAL: "/dev/null" };
  const git = (...args) =>
    execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@example.test", ...args], {
      cwd: directory,
      stdio: "pipe",
    });
  const calls = [];
  const logged = (verb, object) => {
    calls.push(`${verb} ${object.name}`);
    return object;
  };
  const resource = defineResource({
    type: "log_thing",
    schema: { name: attr.string({ required: true }), value: attr.string({ required: true }) },
    create: ({ planned }) => logged("create", planned),
    update: ({ planned }) => logged("update", planned),
    read: ({ prior }) => prior,
    delete: ({ prior }) => void logged("delete", prior),
  });
  const providers = { "acme/log": defineProvider({ name: "log", version: "1.0.0", resources: [resource] }) };
  /** A name with `null` is removed, and so is all below it that Git tracks. */
  const write = (changes) => {
    for (const [name, text] of Object.entries(changes))
      if (text === null) git("rm", "-rq", name);
      else put({ [`repo/${name}`]: text.replaceAll("STATES", top) });
  };
  const commit = (changes = {}) => {
    write(changes);
    git("add", "-A");
    git("commit", "-qm", "change", "--allow-empty");
  };
  const all = (where = directory) => openAll({ directory: where, env, providers });
  git("init", "-q");
  commit(files);
  // Without Git on the PATH, this apply does not search the history for the states that are still empty.
  await (await openAll({ directory, env: { ...env, PATH: "" }, providers })).apply();
  calls.length = 0;
  const stateFile = (key) => path.resolve(top, key.endsWith(".tfstate") ? key : `${key}.json`);
  let clones = 0;
  return {
    top,
    directory,
    git,
    write,
    commit,
    calls,
    all,
    stateFile,
    names: (key) =>
      existsSync(stateFile(key))
        ? JSON.parse(readFileSync(stateFile(key), "utf8")).resources.flatMap(({ mode, name }) =>
            mode === "managed" ? name : [],
          )
        : undefined,
    plan: async (settings) => (await all()).plan(settings),
    apply: async (settings = {}) => (await all()).apply(settings),
    planAlone: async (name) => (await open({ directory: path.join(directory, name), env, providers })).plan(),
    clone() {
      const clone = path.join(top, `clone-${++clones}`);
      git("clone", "-q", directory, clone);
      return clone;
    },
    shallowClone() {
      const clone = path.join(top, `clone-${++clones}`);
      git("clone", "-q", "--depth=1", `file://${directory}`, clone);
      return clone;
    },
  };
}

const notesOf = ({ roots }) => roots.flatMap(({ name, notes }) => notes.map((note) => `${name}: ${note}`));
/** The details of the errors with which a plan refuses to create objects twice. */
const refusalsOf = (planning) =>
  planning.then(
    () => [],
    ({ diagnostics }) =>
      diagnostics.filter(({ severity }) => severity === "error").map(({ summary, detail }) => `${summary}: ${detail}`),
  );
const refusal = (text) => expect.stringMatching(new RegExp(`^Objects would be created twice: .*${text}`, "s"));
/** The `removed` block that a refusal offers. */
const wayOut = ([text]) => text.slice(text.indexOf("removed {"));
const expectSilence = (plan) => expect([plan.hasChanges, plan.warnings, notesOf(plan)]).toEqual([false, [], []]);

describe("a moved block for a whole root", () => {
  const before = root("old", thing("a"));
  const after = { old: null, ...root("new", thing("a")), [file]: moved("old", "new") };

  it("moves the state with a saved plan, lets a reader follow, and is then silent", async () => {
    const reader = (key) => root("app", reads(key), thing("b", "data.terraform_remote_state.it.outputs.a"));
    const repo = await setUp({ ...before, ...reader("old") });
    repo.commit(after);
    await expect(repo.plan()).rejects.toThrow("these roots still read: app");
    repo.commit(reader("new"));
    await expect(repo.planAlone("new")).rejects.toThrow("Move between roots is pending");
    await expect(repo.plan({ mode: "destroy" })).rejects.toThrow("Move between roots is pending");
    const plan = await repo.plan();
    expect(notesOf(plan)).toEqual(["new: This root was old, whose state moves here."]);
    const bytes = await plan.bytes();
    await (await repo.all(repo.shallowClone())).apply(bytes);
    expect([repo.calls, repo.names("old"), repo.names("new")]).toEqual([[], [], ["a"]]);
    await expect((await repo.all()).apply(bytes)).rejects.toThrow(/stale|different state lineage/);
    expectSilence(await repo.plan());
    const clone = repo.shallowClone();
    repo.git("-C", clone, "remote", "remove", "origin");
    expectSilence(await (await repo.all(clone)).plan());
  });

  it("is proposed by the plan that would create the root again, committed or not", async () => {
    const repo = await setUp({ ...before, ...root("retired", thing("z")) });
    repo.write({ old: null, retired: null, ...root("new", thing("a")), ...root("other", thing("y")) });
    const refusals = await refusalsOf(repo.plan());
    expect(refusals).toEqual([refusal('looks like the removed old, .*moved {\n +from = "old"\n +to   = "new"')]);
    repo.commit();
    repo.commit();
    expect([await refusalsOf(repo.apply()), repo.calls]).toEqual([refusals, []]);
    repo.write({ "new/landform.hcl": "exact = true" });
    expect(notesOf(await repo.plan())).toEqual([expect.stringMatching(/^new: This root looks like the removed old/)]);
    repo.commit({ "new/landform.hcl": "", [file]: wayOut(refusals) });
    await repo.apply();
    expect([repo.calls.sort(), repo.names("old")]).toEqual([["create a", "create y"], ["a"]]);
  });

  it("moves a unit whose key follows its path, with a unit that depends on it", async () => {
    const app = (name) =>
      unit(
        "app",
        `dependency "d" { config_path = "../${name}" }\ninputs = { v = dependency.d.outputs.a }`,
        'variable "v" {}\n',
        thing("b", "var.v"),
      );
    const repo = await setUp({ ...shared, ...unit("old", "", thing("a")), ...app("old") });
    repo.commit({ old: null, ...unit("new", "", thing("a", '"changed"')), ...app("new"), [file]: moved("old", "new") });
    await repo.apply();
    expect([repo.calls, repo.names("old"), repo.names("new")]).toEqual([["update a"], [], ["a"]]);
    expectSilence(await repo.plan());
  });

  it("has nothing to do if the key does not follow the path, or the state has come along", async () => {
    const repo = await setUp({ ...before, "here/main.tf": required + thing("b") });
    for (const [from, to] of [
      ["old", "new"],
      ["here", "there"],
    ])
      repo.git("mv", from, to);
    repo.commit({ [file]: moved("old", "new") + moved("here", "there") });
    expectSilence(await repo.plan());
  });

  it("finds a local state that has stayed in the old directory, through a chain of blocks", async () => {
    const repo = await setUp({ "old/main.tf": required + thing("a") });
    repo.commit({ old: null, "mid/main.tf": required + thing("a"), [file]: moved("old", "mid") });
    repo.commit({ mid: null, "new/main.tf": required + thing("a"), [file]: moved("old", "mid") + moved("mid", "new") });
    await repo.apply();
    const names = ["old", "new"].map((name) => repo.names(`repo/${name}/terraform.tfstate`));
    expect([repo.calls, ...names]).toEqual([[], [], ["a"]]);
  });

  it("holds for each instance, and renames a single one", async () => {
    const instances = (label, keys) =>
      `root "${label}" {\n for_each = ${JSON.stringify(keys)}\n backend_config = { path = "STATES/\${root.name}-\${each.key}.json" }\n}\n`;
    const module = `${required}terraform {\n backend "local" {}\n}\n${thing("a")}`;
    const repo = await setUp({ "old/main.tf": module, [file]: instances("old", ["dev", "prod"]) });
    repo.commit({
      old: null,
      "new/main.tf": module,
      [file]: instances("new", ["dev", "prod", "eu"]) + moved("old", "new"),
    });
    await repo.apply();
    repo.commit({
      [file]: instances("new", ["test", "prod", "eu"]) + moved("old", "new") + moved("new@dev", "new@test"),
    });
    await repo.apply();
    expect(repo.calls).toEqual(["create a"]);
    expect(["old-dev", "old-prod", "new-dev", "new-test", "new-prod"].map(repo.names)).toEqual([
      [],
      [],
      [],
      ["a"],
      ["a"],
    ]);
  });

  it("comes before the blocks for single objects, which may use the old name", async () => {
    const repo = await setUp(root("old", thing("a"), thing("b")));
    repo.commit({
      ...after,
      ...root("db", thing("b")),
      [file]: after[file] + moved("old:log_thing.b", "db:log_thing.b"),
    });
    await repo.apply();
    expect([repo.calls, ...["old", "new", "db"].map(repo.names)]).toEqual([[], [], ["a"], ["b"]]);
  });

  it("needs no history if the old directory keeps its backend, and must not keep more", async () => {
    const repo = await setUp(before);
    rmSync(path.join(repo.directory, ".git"), { recursive: true });
    repo.write({ ...root("new", thing("a")), [file]: after[file] });
    await expect(repo.apply()).rejects.toThrow("Moved root still exists");
    renameSync(path.join(repo.directory, "old"), path.join(repo.top, "away"));
    await expect(repo.apply()).rejects.toThrow("may be pending");
    repo.write(root("old"));
    await expect(repo.apply({ roots: ["old"] })).rejects.toThrow("is pending");
    await repo.apply();
    expect([repo.calls, repo.names("old"), repo.names("new")]).toEqual([[], [], ["a"]]);
  });

  it("does not overwrite the objects of another root", async () => {
    const repo = await setUp({ ...before, ...root("new", thing("b")) });
    repo.commit(after);
    await expect(repo.apply()).rejects.toThrow("each has objects of its own");
    expect([repo.calls, repo.names("old"), repo.names("new")]).toEqual([[], ["a"], ["b"]]);
  });
});

describe("a removed block", () => {
  it("destroys the root after its users and before what it used, and is then silent", async () => {
    const output = (name) => `data.terraform_remote_state.it.outputs.${name}`;
    const repo = await setUp({
      ...root("net", thing("n"), thing("subnet")),
      ...root("db", reads("net"), thing("d", output("subnet"))),
      ...root("app", reads("db"), thing("a", output("d"))),
    });
    repo.commit({ db: null, ...root("net", thing("n")), [file]: removed("db") });
    await expect(repo.plan()).rejects.toThrow("these roots still read its state: app");
    repo.commit(root("app", thing("a")));
    const bytes = await (await repo.plan()).bytes();
    await (await repo.all()).apply(bytes);
    expect(repo.calls).toEqual(["update a", "delete d", "delete subnet"]);
    expectSilence(await repo.plan());
    expectSilence(await (await repo.all(repo.shallowClone())).plan());
  });

  it("destroys units in reverse order, also from a shallow clone and with a module that is gone", async () => {
    const repo = await setUp({
      "root.hcl": shared["root.hcl"].replace("${get_repo_root()}/..", "STATES"),
      ...unit("kept", "", thing("k")),
      ...unit("net", "", thing("n")),
      "modules/db/main.tf": `${required}variable "v" {}\n${thing("d", "var.v")}`,
      "db/terragrunt.hcl": unit(
        "db",
        'terraform { source = "../modules/db" }\ndependency "n" { config_path = "../net" }\ninputs = { v = dependency.n.outputs.n }',
      )["db/terragrunt.hcl"],
    });
    repo.commit({ net: null, db: null, modules: null });
    repo.commit({ [file]: removed("net") + removed("db") });
    const roots = await repo.all(repo.shallowClone());
    await roots.apply(await roots.plan());
    expect([repo.calls, repo.names("db"), repo.names("kept")]).toEqual([["delete d", "delete n"], [], ["k"]]);
    expectSilence(await repo.plan());
  });

  it("destroys one instance, and a unit whose state is in its cache", async () => {
    const instances = (keys) =>
      `root "app" {\n for_each = ${JSON.stringify(keys)}\n workspace = each.key\n variables = { v = each.key }\n}\n`;
    const repo = await setUp({
      "app/main.tf": `${required}variable "v" {}\nresource "log_thing" "a" {\n name = var.v\n value = ""\n}`,
      "unit/terragrunt.hcl": "",
      "unit/main.tf": required + thing("u"),
      [file]: instances(["dev", "prod"]),
    });
    repo.commit({ unit: null, [file]: instances(["prod"]) + removed("app@dev") + removed("unit") });
    await repo.apply();
    expect([repo.calls.sort(), repo.names("repo/app/terraform.tfstate.d/dev/terraform.tfstate")]).toEqual([
      ["delete dev", "delete u"],
      [],
    ]);
    expectSilence(await repo.plan());
  });

  it("notices a new path in a stack file, and moves the unit's state", async () => {
    const stack = (name) => ({
      "live/terragrunt.stack.hcl": `unit "a" {\n source = "../units/a"\n path = "${name}"\n}`,
    });
    const [from, to] = ["live/.terragrunt-stack/old", "live/.terragrunt-stack/new"];
    const repo = await setUp({ ...shared, ...unit("units/a", "", thing("a")), ...stack("old") });
    repo.commit(stack("new"));
    expect(await refusalsOf(repo.plan())).toEqual([refusal(`looks like the removed ${from}`)]);
    repo.commit({ [file]: moved(from, to) });
    await repo.apply();
    expect([repo.calls, repo.names(from), repo.names(to)]).toEqual([[], [], ["a"]]);
  });

  it("destroys the unit of a stack file, and leaves a root that becomes an instance its objects", async () => {
    const stack = (...names) =>
      names.map((name) => `unit "${name}" {\n source = "../units/${name}"\n path = "${name}"\n}\n`).join("");
    const repo = await setUp({
      ...shared,
      ...unit("units/a", "", thing("a")),
      ...unit("units/b", "", thing("b")),
      "app/main.tf": required + thing("c"),
      "live/terragrunt.stack.hcl": stack("a", "b"),
      [file]: 'exclude = ["units"]\nroot "app" {}\n',
    });
    const blocks = removed("live/.terragrunt-stack/b") + moved("app", "app@prod");
    repo.commit({
      "live/terragrunt.stack.hcl": stack("a"),
      [file]: `exclude = ["units"]\nroot "app@prod" { workspace = "prod" }\n${blocks}`,
    });
    repo.commit();
    await repo.apply();
    expect([repo.calls, repo.names("repo/app/terraform.tfstate.d/prod/terraform.tfstate")]).toEqual([
      ["delete b"],
      ["c"],
    ]);
    expectSilence(await repo.plan());
  });

  it.each([true, false])("lets objects move out first, with destroy = %s", async (destroy) => {
    const repo = await setUp(root("app", thing("a"), thing("d")));
    repo.commit({
      app: null,
      ...root("db", thing("d")),
      [file]: removed("app", destroy) + moved("app:log_thing.d", "db:log_thing.d"),
    });
    await expect(repo.planAlone("db")).rejects.toThrow("Move between roots is pending");
    await repo.apply();
    expect([repo.calls, repo.names("app"), repo.names("db")]).toEqual(
      destroy ? [["delete a"], [], ["d"]] : [[], ["a"], ["d"]],
    );
    expectSilence(await repo.plan());
  });

  it("never destroys a root that has taken over the name or the state", async () => {
    const repo = await setUp({ ...root("old", thing("a")), ...root("kept") });
    repo.git("mv", "old", "new");
    repo.commit({ [file]: removed("old") });
    expectSilence(await repo.plan());
    repo.commit({ "old/main.tf": required + thing("b") });
    await expect(repo.apply()).rejects.toThrow("Removed root still exists");
    expect([repo.calls, repo.names("old")]).toEqual([[], ["a"]]);
  });

  it("fails if a new block cannot be checked, and otherwise only warns", async () => {
    const repo = await setUp({ ...root("old", thing("a")), ...root("kept") });
    repo.commit({ old: null, [file]: removed("old") });
    rmSync(repo.stateFile("old"));
    mkdirSync(repo.stateFile("old"));
    await expect(repo.plan({ changedSince: "HEAD~1" })).rejects.toThrow("Removed root cannot be checked");
    expect((await repo.plan()).warnings).toMatchObject([{ summary: "Removed root cannot be checked" }]);
    expectSilence(await repo.plan({ changedSince: "HEAD" }));
    expectSilence(await repo.plan({ roots: ["kept"] }));
  });
});

it.each([
  { text: moved("a", "./a/"), want: "name the same root" },
  { text: moved("old", "b"), want: 'There is no root "b"' },
  { text: moved("old", "a:x.y"), want: "To rename a root, write only its two paths" },
  { text: moved("../old", "a"), want: "the path of one root" },
  { text: removed("old/*"), want: "It has no pattern" },
  { text: "removed {\n from = module.m\n destroy = true\n}", want: "the path of one root" },
  { text: 'removed { from = "old" }', want: '"destroy"' },
  { text: removed("old") + moved("old", "a"), want: "also starts at old" },
])("refuses a roots file with: $want", async ({ text, want }) => {
  const { directory } = rootsDirectory({ "a/main.tf": "", [file]: text });
  await expect(openAll({ directory, env: quietEnv, init: false })).rejects.toThrow(want);
});

describe("a command below the roots file", () => {
  const start = { ...shared, ...unit("prod/db", "", thing("a")), ...root("dev/db", thing("b")), [file]: "" };
  const below = (repo, name) => repo.all(path.join(repo.directory, name));

  it("follows its moved blocks, and selects only the roots there", async () => {
    const repo = await setUp(start);
    repo.commit({
      "prod/db": null,
      ...unit("prod/orders", "", thing("a")),
      ...root("dev/db", thing("b", '"new"')),
      [file]: moved("prod/db", "prod/orders"),
    });
    const roots = await below(repo, "prod/orders");
    expect(roots.names).toEqual(["."]);
    const plan = await roots.plan();
    expect(notesOf(plan)).toEqual([".: This root was ../db, whose state moves here."]);
    await (await below(repo, "prod/orders")).apply(await plan.bytes());
    expect([repo.calls, repo.names("prod/db"), repo.names("prod/orders")]).toEqual([[], [], ["a"]]);
  });

  it("destroys only the removed roots there", async () => {
    const repo = await setUp({ ...start, ...root("dev/web", thing("c")), ...root("prod/web", thing("d")) });
    repo.commit({ "dev/web": null, "prod/web": null, [file]: removed("dev/web") + removed("prod/web") });
    await (await below(repo, "dev")).apply();
    expect(repo.calls).toEqual(["delete c"]);
  });

  it("does not destroy a state that a root elsewhere has taken over", async () => {
    const repo = await setUp({ ...start, ...root("dev/web", thing("c")) });
    const heir = { "prod/web/main.tf": root("dev/web", thing("c"))["dev/web/main.tf"] };
    repo.commit({ "dev/web": null, ...heir, [file]: removed("dev/web") });
    await (await below(repo, "dev")).apply();
    expect([repo.calls, repo.names("dev/web")]).toEqual([[], ["c"]]);
  });

  it("selects the roots there that have changed, and reaches others only when asked to", async () => {
    const repo = await setUp({ ...start, ...root("prod/app", reads("dev/db"), thing("c")) });
    repo.commit({ ...root("dev/db", thing("b", '"new"')), ...unit("prod/db", "", thing("a", '"new"')) });
    const selected = async (settings) =>
      (await (await below(repo, "prod")).plan(settings)).roots.map(({ name }) => name);
    expect(await selected({ changedSince: "HEAD~1" })).toEqual(["db"]);
    expect(await selected({ roots: ["**"] })).toEqual(["db", "app"]);
    expect(await selected({ roots: ["app"], withDependencies: true })).toEqual(["../dev/db", "app"]);
  });

  it("refuses a directory that is excluded, and a root that has a nearer roots file", async () => {
    const repo = await setUp(start);
    repo.write({ [file]: 'exclude = ["dev"]' });
    await expect(below(repo, "dev")).rejects.toThrow("No root modules found");
    repo.write({ [file]: "", [`dev/${file}`]: 'root "db" { workspace = "blue" }' });
    await expect(repo.plan()).rejects.toThrow("Root has another roots file");
    expectSilence(await repo.plan({ roots: ["prod"] }));
  });
});

describe("a root that gets another state", () => {
  const code = `variable "env" { default = "prod" }\nresource "log_thing" "a" {\n name = var.env\n value = "v"\n}\n`;
  const app = (key) => ({
    "app/main.tf": `${required}terraform {\n backend "local" {\n path = "STATES/${key}.json"\n workspace_dir = "STATES/ws"\n}\n}\n${code}`,
  });
  const fresh = async (repo, settings) => (await repo.all(repo.clone())).plan(settings);
  const relocation = (name, commit) => `moved {\n from = "${name}"\n to = "${name}"\n commit = "${commit}"\n}\n`;

  it.each([
    { what: "key", after: app("new"), key: "new" },
    {
      what: "key in the roots file",
      after: { [file]: 'root "app" { backend_config = { path = "STATES/new.json" } }' },
      key: "new",
    },
    { what: "workspace", after: { [file]: 'root "app" { workspace = "blue" }' }, key: "ws/blue/terraform.tfstate" },
  ])("is reported after a new $what, and a block moves the state", async ({ after, key }) => {
    const repo = await setUp(app("old"));
    const commit = repo.git("rev-parse", "--short", "HEAD").toString().trim();
    repo.commit(after);
    repo.commit({ "README.md": "" });
    for (const settings of [{}, { changedSince: commit }])
      expect(await refusalsOf(fresh(repo, settings))).toEqual([refusal("had another backend or workspace")]);
    repo.commit({ [file]: `${after[file] ?? ""}\n${relocation("app", commit)}` });
    await (await repo.all()).apply(await (await repo.plan()).bytes());
    expect([repo.calls, repo.names("old"), repo.names(key)]).toEqual([[], [], ["a"]]);
    expectSilence(await repo.plan());
  });

  it("starts anew with a removed block for any commit that had the old state, and for that state only", async () => {
    const repo = await setUp(app("old"));
    const first = repo.git("rev-parse", "HEAD").toString().trim();
    repo.commit({ "README.md": "" });
    repo.commit(app("new"));
    const block = wayOut(await refusalsOf(fresh(repo))).replace(/"[\da-f]{12}"/, `"${first}"`);
    repo.commit({ [file]: block.replace("false", "true") });
    await expect(fresh(repo)).rejects.toThrow("Invalid removed block");
    repo.commit({ [file]: block });
    await (await repo.all(repo.clone())).apply();
    expect([repo.calls, repo.names("old"), repo.names("new")]).toEqual([["create prod"], ["a"], ["a"]]);
    repo.commit(app("third"));
    expect(await refusalsOf(fresh(repo))).toEqual([refusal("had another backend or workspace")]);
  });

  it.each([
    { what: "key", settings: 'backend_config = { path = "STATES/new.json" }', want: "had another backend" },
    { what: "environment", settings: 'for_each = ["dev"]\n workspace = each.key', want: "before it got environments" },
  ])("gets only a note if its objects have other names after a new $what", async ({ settings, want }) => {
    const repo = await setUp(app("old"));
    repo.commit({ [file]: `root "app" {\n ${settings}\n variables = { env = "other" }\n}` });
    expect(notesOf(await fresh(repo))).toEqual([expect.stringContaining(want)]);
  });

  it("is destroyed in its new state by a block that has replaced the moved block", async () => {
    const repo = await setUp({ ...app("old"), ...root("other", thing("b")) });
    const commit = repo.git("rev-parse", "HEAD").toString().trim();
    repo.commit({ ...app("new"), [file]: relocation("app", commit) });
    await repo.apply();
    repo.write({ app: null, [file]: removed("app") });
    await repo.apply();
    expect(repo.calls).toEqual(["delete prod"]);
  });

  it("is reported after a new key of all units", async () => {
    const repo = await setUp({ ...shared, ...unit("db", "", thing("a")) });
    repo.commit({ "root.hcl": shared["root.hcl"].replace(".json", "-new.json") });
    expect(await refusalsOf(fresh(repo))).toEqual([refusal("had another backend or workspace")]);
  });

  it.each([
    { prod: "prod", want: [refusal('The state that app had before .* moves -all -write.*to   = "app@prod"')] },
    { prod: "default", want: [] },
  ])("is reported after it has become instances, unless one keeps it: $prod", async ({ prod, want }) => {
    const repo = await setUp(app("old"));
    const workspace = `workspace = each.key == "prod" ? "${prod}" : each.key`;
    const instances = `root "app" {\n for_each = ["dev", "prod"]\n ${workspace}\n variables = { env = each.key }\n}\n`;
    repo.commit({ [file]: instances });
    const refusals = await refusalsOf(repo.plan());
    expect(refusals).toEqual(want);
    if (refusals.length > 0) repo.commit({ [file]: instances + wayOut(refusals) });
    expect(notesOf(await repo.plan())).toEqual([]);
  });
});

it("initializes a renamed directory that has brought its backend settings along", async () => {
  const repo = await setUp(root("old", thing("a")));
  repo.git("mv", "old", "new");
  repo.write(root("new", thing("a")));
  expect(await refusalsOf(repo.plan())).toEqual([refusal("This root looks like the removed old")]);
});
