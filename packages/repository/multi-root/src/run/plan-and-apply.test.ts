import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import path from "node:path";
import { attr, defineProvider, defineResource } from "@landform/provider-sdk";
import { open, openAll } from "landform";
import { describe, expect, it } from "vitest";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";

async function setUp(files, options = {}) {
  const { directory, write } = rootsDirectory(files);
  return { directory, write, roots: await openAll({ directory, env: quietEnv, ...options }) };
}

const reads = (name) =>
  `data "terraform_remote_state" "${name}" {\n backend = "local"\n config = { path = "../${name}/terraform.tfstate" }\n}\n`;
const from = (name) => `data.terraform_remote_state.${name}.outputs.out`;
const item = (input, more = "") =>
  `resource "terraform_data" "x" {\n input = ${input}\n ${more}\n}\noutput "out" { value = terraform_data.x.output }\n`;
const chain = {
  "a/main.tf": item('"one"'),
  "b/main.tf": reads("a") + item(from("a")),
  "c/main.tf": reads("b") + item(from("b")),
};
const wiring = (output) => `root "b" {\n input "v" {\n root = "a"\n output = "${output}"\n }\n}`;
const statuses = (plan) => plan.roots.map(({ name, status }) => `${name} ${status}`);

describe("openAll", { timeout: 120_000 }, () => {
  it("refuses the plan of another workspace, saved or not", async () => {
    const { directory, roots } = await setUp({ "a/main.tf": item('"one"') });
    const plan = await roots.plan();
    const other = await openAll({ directory, env: { ...quietEnv, TF_WORKSPACE: "prod" } });
    for (const each of [plan, await plan.bytes()]) await expect(other.apply(each)).rejects.toThrow("another workspace");
  });

  it.each(["a:module.m", "a:data.x.y"])("refuses to replace %s, as one root does", async (address) => {
    const { roots } = await setUp({ "a/main.tf": item('"one"') });
    await expect(roots.plan({ replace: [address] })).rejects.toThrow("Invalid force-replace address");
  });

  it("does not destroy the roots above an excluded object", async () => {
    const { roots } = await setUp(chain);
    await roots.apply();
    const destroy = (options) => roots.plan({ mode: "destroy", ...options });
    await expect(roots.destroy({ excludes: ["c:terraform_data.x", "b:*"] })).rejects.toThrow(
      /In a: The objects that are excluded in b, c/,
    );
    expect((await destroy({ excludes: ["b:terraform_data.x", "a:*"] })).summary.destroy).toBe(1);
    expect((await destroy({ excludes: ["c:terraform_data.absent"] })).summary.destroy).toBe(3);
    const targeted = await destroy({ targets: ["a:terraform_data.x", "c:terraform_data.absent"] });
    expect(await targeted.summaryText()).toContain(
      "These roots depend on this one, and keep objects that may use what this\nplan destroys: c.",
    );
    await expect(destroy({ targets: ["c:terraform_data.absent"], withDependencies: true })).rejects.toThrow(
      "In a: The objects that -target leaves in c",
    );
  });

  it("gives a plan its warnings", async () => {
    const { roots } = await setUp({ "a/main.tf": item('"one"') });
    const plan = await roots.plan({ targets: ["a:terraform_data.x"] });
    const want = [{ summary: "Resource targeting is in effect" }];
    expect([plan.warnings, plan.roots[0].plan.warnings]).toMatchObject([want, want]);
  });

  it("hides a secret that another root has copied to an ordinary output", async () => {
    const { roots } = await setUp({ "a/main.tf": item('sensitive("hunter2")'), "b/main.tf": chain["b/main.tf"] });
    await roots.apply({ roots: ["a"] });
    for (const options of [{}, { roots: ["b"] }]) {
      const text = (await roots.plan(options)).roots.at(-1).plan.text();
      expect(text).toContain("(sensitive value)");
      expect(text).not.toContain("hunter2");
    }
  });

  it("finds roots, but not modules, examples or fixtures", async () => {
    const { roots } = await setUp({
      "app/main.tf": 'module "m" { source = "../shared" }',
      "shared/main.tf": "",
      "modules/unused/main.tf": "",
      "examples/basic/main.tf": "",
      "test/fixture/main.tf": 'terraform {\n backend "local" {}\n}',
      "envs/test/main.tf": 'terraform {\n backend "local" {}\n}',
      "old/main.tf": "",
      "landform.roots.hcl": 'exclude = ["old"]',
    });
    expect(roots.names).toEqual(["app", "envs/test"]);
  });

  it.each([
    { beside: "prod/network", found: ["prod/network", "test/extra", "test/network"] },
    { beside: "prod/other", found: ["prod/other"] },
    { beside: "stacks/network", found: ["stacks/network"] },
  ])("finds $found in a top-level test directory beside $beside", async ({ beside, found }) => {
    const withBackend = [beside, "test/network", "test/extra", "test/fixtures/network"];
    const files = withBackend.map((name) => [`${name}/main.tf`, 'terraform {\n backend "local" {}\n}']);
    const { roots } = await setUp({ ...Object.fromEntries(files), "test/plain/main.tf": "" });
    expect(roots.names).toEqual(found);
  });

  it("asks whether a called directory with a backend is a root", async () => {
    const files = {
      "copy/main.tf": 'module "m" { source = "../prod" }',
      "prod/main.tf": 'terraform {\n backend "local" {}\n}',
    };
    const planned = async (text, options) => {
      const { roots } = await setUp({ ...files, "landform.roots.hcl": text });
      return (await roots.plan(options)).roots.map(({ name }) => name);
    };
    await expect(planned("")).rejects.toThrow("Directory may be a root or a module");
    expect(await planned("", { roots: ["copy"] })).toEqual(["copy"]);
    expect(await planned('exclude = ["prod"]')).toEqual(["copy"]);
    expect(await planned('root "prod" {}')).toEqual(["copy", "prod"]);
  });

  it.each([
    { file: "main.tf", content: Buffer.from('\ufeffmodule "m" { source = "../shared" }\n', "utf16le") },
    { file: "main.tf.json", content: '{ "\\u006dodule": { "m": { "source": "../shared" } } }' },
  ])("finds a module call that $file does not spell in plain bytes", async ({ file, content }) => {
    const { roots } = await setUp({ [`app/${file}`]: content, "shared/main.tf": "" });
    expect(roots.names).toEqual(["app"]);
  });

  it("finds edges through variables, locals, for_each and modules", async () => {
    const { roots } = await setUp({
      "a/main.tf": "",
      "b/main.tf": "",
      "c/terraform.tfvars": 'names = ["a", "b"]',
      "c/main.tf":
        'variable "names" {}\nmodule "m" {\n source = "./m"\n for_each = toset(var.names)\n name = each.key\n}',
      "c/m/main.tf": `variable "name" {}\nlocals { file = format("%s/../../%s/terraform.tfstate", path.module, var.name) }
        data "terraform_remote_state" "s" {\n backend = "local"\n config = { path = local.file }\n}`,
    });
    expect(await roots.graph()).toEqual({ a: [], b: [], c: ["a", "b"] });
  });

  it("leaves ordinary states, and destroys in reverse", async () => {
    const destroyed = [];
    const onEvent = ({ kind, action, root }) => kind === "applyDone" && action === "delete" && destroyed.push(root);
    const { roots, directory } = await setUp(chain, { onEvent });
    expect((await roots.apply()).outputs.c).toEqual({ out: "one" });
    expect((await roots.plan()).hasChanges).toBe(false);
    const alone = await open({ directory: path.join(directory, "c"), env: quietEnv });
    expect((await alone.plan()).hasChanges).toBe(false);
    await roots.destroy();
    expect(destroyed).toEqual(["c", "b", "a"]);
    await roots.destroy();
  });

  it("asks again for what depends on an unknown for_each", async () => {
    const each = `resource "terraform_data" "each" { for_each = toset([${from("a")}]) }\n`;
    const { roots } = await setUp({ ...chain, "b/each.tf": each });
    const saved = await roots.loadPlan(await (await roots.plan()).bytes());
    expect(statuses(saved)).toEqual(["a planned", "b partial", "c waiting"]);
    const rounds = [];
    const { outputs } = await roots.apply({ review: (plan) => rounds.push(statuses(plan)) > 0 });
    expect(rounds).toEqual([statuses(saved), ["b planned", "c planned"]]);
    expect(outputs.c).toEqual({ out: "one" });
  });

  it("does not configure a provider with an unknown value", async () => {
    const endpoints = new Set();
    const note = defineResource({
      type: "notes_note",
      schema: { id: attr.string({ computed: true }) },
      create: () => ({ id: "1" }),
      read: ({ prior }) => prior,
      delete: () => undefined,
    });
    const notes = defineProvider({
      name: "notes",
      version: "1.0.0",
      schema: { endpoint: attr.string({ required: true }) },
      configure: ({ config }) => endpoints.add(config.endpoint),
      resources: [note],
    });
    const b = `terraform {\n required_providers {\n notes = { source = "acme/notes" }\n }\n}
      provider "notes" { endpoint = ${from("a")} }\nresource "notes_note" "n" {}\n${reads("a")}${item("upper(notes_note.n.id)")}`;
    const { roots, write } = await setUp(
      { "a/main.tf": chain["a/main.tf"], "b/main.tf": b },
      { providers: { "acme/notes": notes } },
    );
    expect(await roots.apply(await (await roots.plan()).bytes())).toMatchObject({ waiting: ["b"] });
    expect((await roots.apply()).outputs.b).toEqual({ out: "1" });
    write({ "a/main.tf": item('"two"') });
    const added = [];
    await roots.apply({ review: (plan) => added.push(plan.summary.add) > 0 });
    expect(added).toEqual([0, 0]);
    expect([...endpoints]).toEqual(["one", "two"]);
  });

  it("wires an output to a variable, and follows causes across roots", async () => {
    const files = {
      ...chain,
      "b/main.tf": `variable "v" { type = string }\n${item("var.v")}`,
      "landform.roots.hcl": wiring("out"),
    };
    const { roots, write } = await setUp(files);
    expect((await roots.apply(await (await roots.plan()).bytes())).outputs.c).toEqual({ out: "one" });
    write({ "a/main.tf": item('"two"') });
    const plan = await roots.plan();
    expect(JSON.stringify(await plan.explain("c:terraform_data.x"))).toMatch(
      /output.out of b.*output.out of a.*a: terraform_data.x/,
    );
    expect((await roots.apply(plan)).outputs.c).toEqual({ out: "two" });
  });

  it("follows the part of an output that is read, through chains of changes, to its variable", async () => {
    const replaced = (name, value) => `resource "terraform_data" "${name}" { triggers_replace = ${value} }\n`;
    const { roots, write } = await setUp({
      "a/main.tf": `variable "org" {}\nvariable "names" {}
        ${replaced("ca", "var.org")}${replaced("issuer", "terraform_data.ca.id")}
        resource "terraform_data" "cert" {
          for_each         = toset(var.names)
          triggers_replace = terraform_data.issuer.id
        }
        output "out" { value = { for name in var.names : name => { id = terraform_data.cert[name].id } } }`,
      "a/terraform.tfvars": 'org = "old"\nnames = ["api", "web"]',
      "b/main.tf": reads("a") + replaced("file", `${from("a")}.api.id`) + replaced("last", "terraform_data.file.id"),
    });
    await roots.apply();
    write({ "a/terraform.tfvars": 'org = "new"\nnames = ["api"]' });
    const plan = await roots.plan();
    const summary = await plan.summaryText();
    expect(summary.slice(summary.indexOf("\nb: ")).match(/sets \w+/g)).toEqual(["sets org"]);
    expect(JSON.stringify(await plan.explain("b:terraform_data.last"))).toMatch(/a: terraform_data.ca must.*sets org/);
    expect(JSON.stringify(await plan.explain("b:data.terraform_remote_state.a"))).toContain("the state of a");
  });

  it("hides another root's sensitive outputs in every view", async () => {
    const a = 'output "out" {\n value = "hunter2-secret"\n sensitive = true\n}';
    const { roots, write } = await setUp({
      ...chain,
      "a/main.tf": a,
      "b/main.tf": reads("a") + item(`"db://\${${from("a")}}"`),
    });
    const plan = await roots.loadPlan(await (await roots.plan()).bytes());
    const views = [...plan.roots.map((root) => root.plan.text()), await plan.markdown(), await plan.html()];
    expect(views[1]).toContain("(sensitive value)");
    expect(views.join()).not.toContain("hunter2");
    expect((await roots.apply(plan)).outputs.c).toEqual({ out: "db://hunter2-secret" });
    write({ "a/main.tf": a.replace("hunter2", "rotated") });
    await roots.apply({ roots: ["a"] });
    const [, b, c] = (await roots.plan()).roots;
    expect(b.plan.text() + c.plan.text()).not.toMatch(/hunter2|rotated/);
  });

  it("hides encoded, numeric and passed-on secrets, also in errors and provisioner output", async () => {
    const output = (name, value) => `output "${name}" {\n value = ${value}\n sensitive = true\n}\n`;
    const encoded = ["base64encode", "base64gzip", "urlencode", "jsonencode"].map(
      (name) => `${name}("u:\${${from("a")}}")`,
    );
    const events = [];
    const { roots, write } = await setUp(
      {
        "a/main.tf": output("out", '"hunter2 <&>"') + output("pin", 918273),
        "b/main.tf": `${reads("a")}${item(from("a"), `provisioner "local-exec" { command = "echo '\${self.input}'" }`)}
          resource "terraform_data" "y" { input = [${encoded}, data.terraform_remote_state.a.outputs.pin] }`,
        "c/main.tf": reads("b") + item(from("b")),
      },
      { onEvent: (event) => event.root === "b" && event.kind.startsWith("provision") && events.push(event) },
    );
    const plan = await roots.plan({ roots: ["a", "b"] });
    expect(plan.roots[1].plan.text()).not.toMatch(/hunter2|918273|dTpodW50|H4sI/);
    await roots.apply(await plan.bytes());
    expect(JSON.stringify(events)).toContain("output suppressed");
    expect(JSON.stringify(events)).not.toContain("hunter2");
    expect((await roots.plan({ roots: ["c"] })).roots[0].plan.text()).not.toContain("hunter2");
    write({ "c/main.tf": reads("b") + item(`tonumber(${from("b")})`) });
    await expect(roots.plan()).rejects.toThrow(/^(?!.*hunter2).*sensitive string/s);
  });

  it("skips the dependents of a failed root, finishes the others, and completes in the next run", async () => {
    const failing = item(from("a"), 'provisioner "local-exec" { command = "test -f ready" }');
    const { roots, write } = await setUp({ ...chain, "b/main.tf": reads("a") + failing, "d/main.tf": item(1) });
    await expect(roots.apply()).rejects.toThrow("Apply again to complete b, c.");
    expect(await roots.outputs()).toEqual({ a: { out: "one" }, b: {}, c: {}, d: { out: 1 } });
    write({ "b/ready": "" });
    expect((await roots.apply()).outputs.c).toEqual({ out: "one" });
  });

  it("refuses a root whose state has changed, and changes nothing without approval", async () => {
    const { roots, directory } = await setUp(chain);
    await expect(roots.apply({ review: () => false })).rejects.toThrow("Plan not approved");
    const plan = await roots.plan();
    expect(plan.summary.add).toBe(3);
    await roots.apply({ roots: ["a"] });
    await expect(roots.apply(plan)).rejects.toThrow("Saved plan is stale");
    expect(existsSync(path.join(directory, "b/terraform.tfstate"))).toBe(false);
  });

  it("selects by path, by edges and by changes in local modules", async () => {
    const { roots, directory, write } = await setUp({
      ...chain,
      "b/m.tf": 'module "m" { source = "../lib" }',
      "lib/main.tf": "",
    });
    const git = (...args) =>
      execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@example.com", ...args], { cwd: directory });
    for (const args of [
      ["init", "-q"],
      ["add", "."],
      ["commit", "-qm", "first"],
    ])
      git(...args);
    write({ "lib/templates/new.txt": "" });
    const selected = async (selection) => Object.keys(await roots.graph(selection));
    expect(await selected({ changedSince: "HEAD" })).toEqual(["b"]);
    expect(await selected({ changedSince: "HEAD", withDependents: true })).toEqual(["b", "c"]);
    expect(await selected({ roots: ["./b/"], withDependencies: true })).toEqual(["a", "b"]);
    await expect(selected({ changedSince: "nowhere" })).rejects.toThrow("Failed to find changed roots");
    await expect(selected({ roots: ["z"] })).rejects.toThrow("Root not found");
  });

  it.each([
    ["a -> c -> b -> a", { "a/more.tf": reads("c") }],
    [
      "Two roots share one state",
      { "d/main.tf": 'terraform {\n backend "local" { path = "../a/terraform.tfstate" }\n}' },
    ],
    ['a declares no output "gone"', { "b/v.tf": 'variable "v" {}', "landform.roots.hcl": wiring("gone") }],
    ["Unsupported attribute", { "a/main.tf": 'output "other" { value = 1 }' }],
    ['There is no root "z"', { "landform.roots.hcl": 'root "a" { depends_on = ["z"] }' }],
    ["does not exclude c, because the letter case differs", { "landform.roots.hcl": 'exclude = ["gone", "C"]' }],
    ...["@OLD", "C@old"].map((pattern) => [
      `"${pattern}" in landform.roots.hcl does not exclude c@old`,
      { "landform.roots.hcl": `exclude = ["@gone", "${pattern}"]\nroot "c" { for_each = ["old", "new"] }` },
    ]),
    ["must be a list of strings", { "landform.roots.hcl": 'exclude = "a"' }],
  ])("reports %s", async (message, files) => {
    await expect(setUp({ ...chain, ...files }).then(({ roots }) => roots.plan())).rejects.toThrow(message);
  });
});
