// @module-tag long
// The commands that read many states at once, and without `init`.
import { readdirSync, rmSync } from "node:fs";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { startHttpStateServer } from "../../support/http-state-server.js";
import { sandbox } from "../../support/sandbox.js";

const readOnly = { LANDFORM_READ_ONLY: "1" };
const local = (name) => `terraform {\n backend "local" { path = "../states/${name}.json" }\n}\n`;

function setUp(files, dialect = "terraform-1.11.4") {
  const box = sandbox(files);
  const run = (line, env = {}) =>
    box.run([...line.split(" "), "-no-color"], { env: { LANDFORM_DIALECT: dialect, ...env } });
  const succeed = async (line, env) => {
    const { code, stdout, stderr } = await run(line, env);
    expect(code, `${line}\n${stdout}${stderr}`).toBe(0);
    return stdout;
  };
  const forget = (...roots) => {
    for (const root of roots) rmSync(path.join(box.directory, root, ".terraform"), { recursive: true });
  };
  return { ...box, run, succeed, forget, files: () => readdirSync(box.directory, { recursive: true }).sort() };
}

/** A state as Terraform writes it, which has no record of marks. */
function stateOf(resources, outputs, version = "1.11.4") {
  const typed = Object.entries(outputs).map(([name, value]) => [name, { value, type: "string" }]);
  const document = { version: 4, terraform_version: version, serial: 1, lineage: "l", resources };
  return JSON.stringify({ ...document, outputs: Object.fromEntries(typed) });
}

function object(provider, type, attributes, marked = []) {
  const sensitive_attributes = marked.map((value) => [{ type: "get_attr", value }]);
  const instances = [{ schema_version: 0, attributes, sensitive_attributes }];
  return { mode: "managed", type, name: "x", provider: `provider["registry.terraform.io/${provider}"]`, instances };
}

describe("without init", { timeout: 120_000 }, () => {
  const commands = ["output -all", "output -all -json", "state history -all -json", "state locks -all -json"];

  it("prints what it does with init, and writes nothing", async () => {
    const code = `variable "s" {\n default = "hunter2-hunter2"\n sensitive = true\n}
resource "terraform_data" "x" { input = var.s }
output "copy" { value = terraform_data.x.output }
output "plain" { value = "visible" }`;
    const box = setUp({ "a/main.tf": local("a") + code, "b/main.tf": local("b") + code });
    await box.succeed("init -all");
    await box.succeed("apply -all -auto-approve");
    const all = async () => {
      const texts = [];
      for (const line of [...commands, "state history -all terraform_data.x"]) texts.push(await box.succeed(line));
      return [...texts, await box.succeed("output -all", readOnly)];
    };
    const initialized = await all();
    expect(initialized[0]).toContain('copy = <sensitive>\nplain = "visible"');
    box.forget("a", "b");
    const before = box.files();
    expect(await all()).toEqual(initialized);
    expect(box.files()).toEqual(before);
    expect((await box.run("state locks -all -freeze=x")).stderr).toContain("Backend initialization required");
  });

  it.each(commands)("names a root whose state is missing, and reads the others: %s", async (line) => {
    const box = setUp({ "a/main.tf": local("a"), "b/main.tf": local("b"), "states/b.json": stateOf([], { o: "v" }) });
    const { code, stdout, stderr } = await box.run(line);
    expect(code).toBe(1);
    expect(stderr).toContain("[a] Error: State is not read");
    expect(stderr).not.toContain("[b] Error");
    expect(stdout).toMatch(/"b"|# b/);
  });

  const secret = "hunter2-hunter2";
  const withProvider = {
    "a/main.tf": `${local("a")}terraform {\n required_providers {\n acme = { source = "acme/acme" }\n }\n}
resource "acme_db" "x" {}
output "url" { value = upper(acme_db.x.url) }
output "plain" { value = "visible" }`,
    "states/a.json": stateOf(
      [object("acme/acme", "acme_db", { id: "1", password: secret, url: `db://${secret}` }, ["password"])],
      { url: `DB://${secret.toUpperCase()}`, plain: "visible" },
    ),
  };
  const withModule = {
    "a/main.tf": `${local("a")}module "m" { source = "acme/db/acme" }
output "url" { value = module.m.password }
output "plain" { value = "visible" }`,
    "states/a.json": stateOf([], { url: secret, plain: "visible" }, "1.9.0"),
  };

  it.each([
    ["provider", withProvider],
    ["module", withModule],
  ])("hides an output that only a missing %s could tell from a secret", async (_, files) => {
    const box = setUp(files, "terraform-1.9");
    const { stdout, stderr } = await box.run("output -all");
    expect(stdout).toBe('# a\nplain = "visible"\nurl = <sensitive>\n');
    expect(stderr).toMatch(/Outputs are hidden.*init/s);
    for (const line of ["output -all", "output -all -json"])
      expect(JSON.stringify(await box.run(line, readOnly))).not.toMatch(/hunter2/i);
    expect(await box.succeed("output -all -show-sensitive")).toMatch(/hunter2/i);
  });

  it.each(["1.5.7", "1.11.4"])("hides the values in a history that Terraform %s wrote", async (version) => {
    const resources = [object("acme/acme", "acme_db", { id: "1", password: secret })];
    const box = setUp({ ...withProvider, "states/a.json": stateOf(resources, {}, version) });
    for (const env of [{}, readOnly]) {
      const text = await box.succeed("state history -all -json acme_db.x", env);
      expect(text).toContain("password");
      expect(text).not.toContain(secret);
    }
  });

  it.each([
    ["a backend", local("a")],
    ["no backend", ""],
  ])("hides what a missing module has marked since the last apply, with %s", async (_, backend) => {
    const module = (sensitive) =>
      `variable "p" {\n default = "${secret}"\n sensitive = ${sensitive}\n}
resource "terraform_data" "x" { input = var.p }
output "password" {\n value = var.p\n sensitive = ${sensitive}\n}`;
    const box = setUp({ ".library/main.tf": module(false) }, "terraform-1.9");
    const code = `module "m" { source = "${path.join(box.directory, ".library")}" }
# Only a state with a secret gets a record of marks.
resource "terraform_data" "copy" { input = sensitive("another-secret") }
output "url" { value = module.m.password }
output "plain" { value = "visible" }`;
    box.write({ "a/main.tf": backend + code });
    await box.succeed("init -all");
    await box.succeed("apply -all -auto-approve");
    box.write({ ".library/main.tf": module(true) });
    const expectHidden = async () => {
      expect.soft(await box.succeed("output -all")).toBe('# a\nplain = "visible"\nurl = <sensitive>\n');
      const history = await box.succeed("state history -all -json module.m.terraform_data.x");
      expect.soft(history).toContain("input");
      expect.soft(history).not.toContain(secret);
    };
    await expectHidden();
    rmSync(path.join(box.directory, "a/.terraform/modules"), { recursive: true });
    await expectHidden();
    box.forget("a");
    await expectHidden();
  });

  it("hides another state's secret, although the files do not show whose state that is", async () => {
    const box = setUp({
      "db/main.tf": `terraform {\n backend "local" {}\n}\noutput "s" {\n value = "${secret}"\n sensitive = true\n}`,
      "app/main.tf": `${local("app")}data "terraform_remote_state" "db" {
 backend = "local"\n config = { path = "../states/db.json" }\n}
output "url" { value = "db://\${data.terraform_remote_state.db.outputs.s}" }`,
    });
    await box.succeed("-chdir=db init -backend-config=path=../states/db.json");
    await box.succeed("-chdir=app init");
    await box.succeed("apply -all -auto-approve");
    const { version, terraform_version, serial, resources, outputs } = JSON.parse(box.read("states/app.json"));
    box.write({
      "states/app.json": JSON.stringify({ version, terraform_version, serial, lineage: "l", resources, outputs }),
    });
    expect(await box.succeed("output -all")).toContain("url = <sensitive>");
    box.forget("db", "app");
    expect((await box.run("output -all")).stdout).toBe("# app\nurl = <sensitive>\n");
  });

  it("reads an encrypted state only with its key, which show gets from the roots file too", async () => {
    const box = setUp(
      {
        "a/main.tf": `${local("a")}variable "key" {}
terraform {\n encryption {
 key_provider "pbkdf2" "k" {\n passphrase = var.key\n iterations = 200000\n }
 method "aes_gcm" "m" { keys = key_provider.pbkdf2.k }
 state { method = method.aes_gcm.m }\n }\n}
output "o" { value = "visible" }`,
        "landform.roots.hcl": 'root "a" { variables = { key = "correct-horse-battery-staple" } }',
      },
      "tofu",
    );
    await box.succeed("init -all");
    await box.succeed("apply -all -auto-approve");
    expect(await box.succeed("show -all")).toContain("visible");
    box.forget("a");
    expect(await box.succeed("output -all")).toContain("visible");
    box.write({ "landform.roots.hcl": "" });
    const { code, stderr } = await box.run("output -all");
    expect([code, stderr]).toEqual([1, expect.stringMatching(/\[a\] Error.*key/s)]);
  });
});

it.each(["init -all", "show -all", "output -all"])(
  "%s runs roots at once, and prints them in order",
  async (line) => {
    const server = await startHttpStateServer();
    onTestFinished(() => server.close());
    const roots = ["a", "b", "c"];
    const code = (name) => `terraform {\n backend "http" { address = "${server.url}/${name}" }\n}`;
    const box = setUp(Object.fromEntries(roots.map((name) => [`${name}/main.tf`, code(name)])));
    for (const name of roots) server.states.set(`/${name}`, stateOf([], { o: `value-${name}` }));
    if (line === "show -all") await box.succeed("init -all");
    // No read is answered before all have arrived.
    const arrived = Promise.withResolvers();
    let count = 0;
    server.before.set("GET", () => (++count === roots.length ? Promise.resolve(arrived.resolve()) : arrived.promise));
    expect(await box.succeed(line)).toMatch(
      line === "init -all" ? /Initialized 3 roots: a, b, c/ : /value-a.*value-b.*value-c/s,
    );
  },
  60_000,
);

describe.each([
  ["plain roots", {}],
  ["units", { "one/terragrunt.hcl": "", "two/terragrunt.hcl": "" }],
])("the JSON documents of -all for %s", (kind, units) => {
  const code = (name) => `resource "terraform_data" "${name}" { input = "same" }\noutput "o" { value = 1 }`;
  const withResource = (name) => ({ "one/main.tf": code(name), "two/main.tf": code(name) });

  it("name their roots", { timeout: 120_000 }, async () => {
    const box = setUp({ ...withResource("x"), ...units });
    await box.succeed("init -all");
    await box.succeed("apply -all -auto-approve");
    box.write(withResource("renamed"));
    // `apply` and `destroy` refuse -json. `upgrade` lists sources, and needs a registry for that.
    const rows = [
      ["plan -all -json -out=all.plan", "roots"],
      ["show -all -json all.plan", "roots"],
      ["plan -all -json -each -out=own.plan", "roots"],
      ["show -all -json -each own.plan"],
      ["show -all -json"],
      ["why -all -json", "explanations"],
      ["graph -all -json", "roots"],
      ["drift -all -json", "pending"],
      ["moves -all -json", "roots"],
      ["modules -all -json", "roots"],
      ["state history -all -json", "entries"],
      ["state locks -all -json", "locks"],
      ...(kind === "units" ? [["render -all -json"]] : []),
    ];
    for (const [line, list] of rows) {
      const { stdout } = await box.run(line);
      const items = list ? JSON.parse(stdout)[list] : stdout.trimEnd().split("\n").map(JSON.parse);
      expect
        .soft(new Set(items.flatMap((each) => each.roots ?? each.root ?? each.path)), `${line} ${stdout}`)
        .toEqual(new Set(["one", "two"]));
    }
    expect(Object.keys(JSON.parse(await box.succeed("output -all -json")))).toEqual(["one", "two"]);
    const { diagnostics } = JSON.parse((await box.run("lint -all -json")).stdout);
    expect(new Set(diagnostics.map(({ range }) => path.dirname(range.filename)))).toEqual(new Set(["one", "two"]));
  });
});
