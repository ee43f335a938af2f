// @module-tag long
import { execFileSync } from "node:child_process";
import { existsSync, rmSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";
import { sandbox } from "../../support/sandbox.js";
import { tree } from "./tree.js";

const env = { NO_COLOR: "1" };

function units(files, createBox = inProcessSandbox) {
  const box = createBox(files);
  const run = async (line, code = 0, more = {}) => {
    const result = await box.run(line.split(" "), { env: { ...env, ...more } });
    const text = result.stdout + result.stderr;
    expect(result.code, text).toBe(code);
    return text;
  };
  const outputs = async () => JSON.parse((await box.run(["output", "-all", "-json"], { env })).stdout);
  return { ...box, run, outputs };
}

const hook = (kind, command, text) =>
  `${kind}_hook "${command}" {\ncommands = ["${command}"]\nexecute = ["sh", "-c", "echo ${text} >> \${get_terragrunt_dir()}/../log"]\n}\n`;

describe("Terragrunt units", () => {
  it.each(["plan -all", "-chdir=a plan"])("%s advises the typed command in a unit that names a tool", async (line) => {
    const { run } = units({
      "a/terragrunt.hcl": 'terraform_binary = "tofu"',
      "a/main.tf": 'module "m" { source = "git::file:///missing" }',
    });
    expect(await run(line, 1, { TG_NO_AUTO_INIT: "true" })).toMatch(/"landform -(root|chdir)=a init"/);
  });

  it("keeps a dependency's sensitive output from known, also in one unit", async () => {
    const program = (name) => `import { known, output, t, variable } from "landform/config";
      const all = { name: variable("name", { type: t.string }), token: variable("token", { type: t.string }) };
      const reversed = [...known(all.${name})].reverse().join("");
      console.log(reversed);
      output("o", reversed);`;
    const files = {
      "db/terragrunt.hcl": "",
      "db/main.tf": 'output "name" { value = "plain" }\noutput "token" {\nvalue = "hunter2"\nsensitive = true\n}',
      "app/terragrunt.hcl": 'dependency "db" { config_path = "../db" }\ninputs = dependency.db.outputs',
      "app/main.tf.ts": program("name"),
    };
    // The program writes to the process's own output.
    const { run, write } = units(files, sandbox);
    await run("-chdir=db apply -auto-approve");
    expect(await run("-chdir=app apply -auto-approve")).toContain('o = "nialp"');
    write({ "app/main.tf.ts": program("token") });
    for (const command of ["-chdir=app plan", "-chdir=app apply -auto-approve", "plan -all"]) {
      const text = await run(command, 1);
      expect(text).not.toContain("2retnuh");
      expect(text).toContain("which is secret");
    }
    await run("-chdir=app state list");
  });

  it("adopts an object into a unit with a source, with the inputs and variable files of its plan", async () => {
    const { run, read } = units({
      ".git/HEAD": "",
      "module/main.tf": 'variable "name" {}\nvariable "size" {}\nresource "terraform_data" "own" { input = var.name }',
      "db/terragrunt.hcl": "",
      "db/main.tf": 'output "name" { value = "shop" }',
      "app/own.tfvars": "size = 2",
      "app/terragrunt.hcl": `terraform {
        source = "../module"
        extra_arguments "own" {
          commands  = ["plan", "apply"]
          arguments = ["-lock-timeout=1m", "-var-file=\${get_terragrunt_dir()}/own.tfvars"]
        }
      }
      dependency "db" { config_path = "../db" }
      inputs = dependency.db.outputs`,
    });
    await run("-chdir=db apply -auto-approve");
    expect(await run("-chdir=app adopt -input=false -write terraform_data=one")).toContain("Wrote adopted.tf and");
    expect(read("app/adopted_imports.tf")).toContain('id = "one"');
    expect(await run("-chdir=app apply -auto-approve")).toContain("1 imported, 1 added");
    expect(await run("-chdir=app adopt")).toContain("The plan creates nothing.");
  });

  it("builds a new tree from a saved plan, and follows a change downstream without showing secrets", async () => {
    const { run, outputs } = units(tree);
    const first = await run("plan -all -out=saved");
    expect(first).toContain("2 plans: ");
    expect(first).toContain("app-of-one");
    expect(first).not.toContain("mock-");
    await run("apply -all saved");
    const stored = await outputs();
    expect(stored["live/app"].peers.value).toEqual([stored["live/db"].id.value, "fixed"]);
    const second = await run("apply -all -auto-approve", 0, { DB_NAME: "two" });
    expect(second).toContain('"app-of-one" -> "app-of-two"');
    const alone = await run("-chdir=live/app destroy -auto-approve");
    for (const name of ["one", "two"]) expect(first + second + alone).not.toContain(btoa(`password-${btoa(name)}`));
    await run("destroy -all -auto-approve");
  });

  it("plans one unit with mocks, and never applies or saves them", async () => {
    const { run } = units(tree);
    expect(await run("-chdir=live/app plan")).toMatch(/Mock outputs are used/);
    for (const line of [
      "-chdir=live/app apply -auto-approve",
      "-chdir=live/app plan -out=p",
      "apply -all -root=live/app -auto-approve",
    ])
      expect(await run(line, 1)).toContain("Dependency has no outputs");
    await run("-chdir=live/db apply -auto-approve");
    await run("-chdir=live/app apply -auto-approve");
    expect(await run("-chdir=live/app output -raw name")).toBe("app-of-one");
    expect(await run("-chdir=live/app state list")).toBe("terraform_data.this\n");
  });

  it("gives a unit another round if its files or hooks need what a dependency creates", async () => {
    const { run, read, outputs } = units({
      "a/main.tf": 'resource "terraform_data" "a" {}\noutput "id" { value = terraform_data.a.id }',
      "a/terragrunt.hcl": `terraform {\n${hook("after", "apply", "after-a")}}`,
      "b/main.tf": "",
      "b/terragrunt.hcl": `dependency "a" { config_path = "../a" }
        generate "g" {\npath = "g.tf"\nif_exists = "overwrite"\ncontents = "output \\"id\\" { value = \\"\${dependency.a.outputs.id}\\" }"\n}`,
      "c/main.tf": 'variable "v" {}\noutput "v" { value = var.v }',
      "c/c.tfvars": 'v = "from the file"',
      "c/terragrunt.hcl": `dependencies { paths = ["../b"] }\ninputs = { v = "input" }
        terraform {\n${hook("before", "apply", "before-c")}
          extra_arguments "x" {\ncommands = get_terraform_commands_that_need_vars()\nrequired_var_files = ["c.tfvars"]\n}\n}`,
    });
    await run("apply -all -auto-approve");
    const { a, b, c } = await outputs();
    expect([b.id.value, c.v.value, read("log")]).toEqual([a.id.value, "from the file", "after-a\nbefore-c\n"]);
  });

  it("fetches a source once, and drops the files that a new version lacks", async () => {
    const box = units({ "repo/m/main.tf": "", "repo/m/old.tf": 'resource "terraform_data" "old" {}' });
    const repository = path.join(box.directory, "repo");
    const commit = (tag) =>
      execFileSync(
        "sh",
        ["-c", `git init -q && git add -A && git -c user.name=t -c user.email=t@t commit -qm m && git tag ${tag}`],
        { cwd: repository },
      );
    commit("v1");
    rmSync(path.join(repository, "m/old.tf"));
    commit("v2");
    const unit = `terraform { source = "git::file://${repository}//m?ref=\${get_env("REF")}" }`;
    box.write({ "live/a/terragrunt.hcl": unit, "live/b/terragrunt.hcl": unit });
    const trace = path.join(box.directory, "trace");
    await box.run("-chdir=live apply -all -auto-approve", 0, { REF: "v1", GIT_TRACE: trace });
    expect(box.read("trace").match(/built-in: git upload-pack/g)).toHaveLength(1);
    expect(await box.run("-chdir=live/b plan", 0, { REF: "v2" })).toContain("1 to destroy");
  });

  it("conceals what a module derives from a secret, also two units away and in a saved plan", async () => {
    const reader = (from) =>
      `terraform { source = "../m" }\ndependency "d" { config_path = "../${from}" }\ninputs = { v = dependency.d.outputs.v }`;
    const { run } = units({
      "a/main.tf": 'output "v" {\nvalue = "hunter2-secret"\nsensitive = true\n}',
      "a/terragrunt.hcl": "",
      "b/terragrunt.hcl": reader("a"),
      "c/terragrunt.hcl": reader("b"),
      "m/main.tf": `variable "v" {}\nresource "terraform_data" "r" { input = strrev(var.v) }
        resource "terraform_data" "each" {\nfor_each = toset([strrev(var.v)])\ninput = lower(each.key)\n}
        resource "terraform_data" "follows" {\nfor_each = toset([strrev(var.v)])
          lifecycle { replace_triggered_by = [terraform_data.each[each.key]] }\n}
        output "v" { value = "\${strrev(var.v)}!" }`,
    });
    const lines = ["plan -all -out=saved", "apply -all saved", "-chdir=c plan -replace=terraform_data.r"];
    for (const line of [...lines, "-chdir=b show"]) expect(await run(line), line).not.toMatch(/hunter2|2retnuh/);
    expect(await run("output -all -root=b")).toContain("v = <sensitive>");
    expect(await run("-chdir=c output -raw v")).toBe("!hunter2-secret!");
  });

  it("retries and ignores errors by the unit's rules", async () => {
    const { run, read, write } = units({
      "u/main.tf": `resource "terraform_data" "r" {
        provisioner "local-exec" { command = "echo x >> $LOG; test $(wc -l < $LOG) = 1 && echo fla''ky; false" }
      }`,
      "u/terragrunt.hcl": `terraform {
          extra_arguments "e" {\ncommands = ["apply"]\nenv_vars = { LOG = "\${get_terragrunt_dir()}/../log" }\n}
        }
        errors {
          retry "r" {\nretryable_errors = ["Output: flaky"]\nmax_attempts = 3\nsleep_interval_sec = 0\n}
          ignore "i" {\nignorable_errors = ["Error", "!flaky"]\nsignals = { revert = true }\n}
        }`,
    });
    expect(await run("-chdir=u apply -auto-approve")).toContain("Error is ignored");
    expect([read("log"), read("u/error-signals.json")]).toEqual(["x\nx\n", '{"revert":true}']);
    write({ log: "" });
    expect(await run("apply -all -auto-approve")).toContain("Error is ignored");
    expect(read("log")).toBe("x\nx\n");
  });

  it("draws the graph without starting programs or needing variables", async () => {
    const { run } = units({
      "root.hcl": 'locals {\nid = run_cmd("false")\nenv = get_env("NOT_SET")\n}',
      "a/terragrunt.hcl": 'include { path = "../root.hcl" }\nterraform { source = "../m/${get_env("NOT_SET")}" }',
      "b/terragrunt.hcl": 'include { path = "../root.hcl" }\ndependency "a" { config_path = "../a" }',
    });
    expect(await run("graph -all")).toContain('"b" -> "a"');
  });

  it("draws the remote states in units' modules, and names what it cannot search", async () => {
    const backend = (key) => `{ bucket = "b", region = "r", key = ${key} }`;
    const unit = (source, rest) => `terraform { source = "${source}" }\n${rest}`;
    const box = units({
      "m/main.tf": `variable "from" { default = "plain" }
        data "terraform_remote_state" "s" {\nbackend = "s3"\nconfig = ${backend("var.from")}\n}`,
      "plain/main.tf": 'terraform {\nbackend "s3" {\nbucket = "b"\nregion = "r"\nkey = "plain"\n}\n}',
      "base/terragrunt.hcl": unit(
        "../m",
        `remote_state {\nbackend = "s3"\nconfig = ${backend('"base"')}
        generate = { path = "backend.tf", if_exists = "overwrite" }\n}`,
      ),
      "app/terragrunt.hcl": unit("../m", 'inputs = { from = "base" }'),
      "unknown/terragrunt.hcl": unit("../m", 'inputs = { from = run_cmd("false") }'),
      "remote/terragrunt.hcl": unit("git::file:///missing", ""),
    });
    const text = await box.run("graph -all");
    expect(text.match(/"\w+" -> "\w+"/g).sort()).toEqual(['"app" -> "base"', '"base" -> "plain"']);
    expect(text.match(/^.*Warning: .*/gm).sort()).toEqual([
      "[remote] Warning: Modules are not searched",
      "[unknown] Warning: Remote state is not known before planning",
    ]);
    expect(existsSync(path.join(box.directory, "app/.terragrunt-cache"))).toBe(false);
  });

  it("warns once about the sources that it has not fetched", async () => {
    const unit = (name) => [`${name}/terragrunt.hcl`, `terraform { source = "git::file:///${name}" }`];
    const text = await units(Object.fromEntries(["a", "b", "c"].map(unit))).run("graph -all");
    expect(text.match(/^.*Warning: .*/gm)).toEqual(["[a] Warning: Modules are not searched"]);
    expect(text.replace(/\s*\[a\]\s*/g, " ")).toContain("The same holds for b, c.");
  });

  describe("with links through blocks and data sources", () => {
    const unit = (key, rest = "", module = "m") => `terraform { source = "../modules/${module}" }
      remote_state {
        backend = "local"
        config = { path = "\${get_terragrunt_dir()}/../${key}.tfstate" }
        generate = { path = "backend.tf", if_exists = "overwrite" }
      }
      ${rest}\n`;
    const files = {
      "modules/m/main.tf": 'output "name" { value = "a" }',
      "modules/reader/main.tf": `variable "from" {}
        data "terraform_remote_state" "s" {\nbackend = "local"\nconfig = { path = var.from }\n}`,
      "base/terragrunt.hcl": unit("base"),
      "db/terragrunt.hcl": unit("db", 'dependencies { paths = ["../base"] }'),
      "app/terragrunt.hcl": unit("app", 'inputs = { from = "${get_terragrunt_dir()}/../db.tfstate" }', "reader"),
      "other/terragrunt.hcl": unit("other"),
    };

    it.each(["-root=base -with-dependents", "-root=app -with-dependencies"])(
      "%s initializes no unrelated unit",
      async (selection) => {
        const box = units(files);
        await box.run(`plan -all ${selection}`);
        const isInitialized = (name) => existsSync(path.join(box.directory, name, ".terragrunt-cache"));
        expect(["app", "base", "db", "other"].filter(isInitialized)).toEqual(["app", "base", "db"]);
      },
    );

    it("-with-dependents finds the unit that shares a state", async () => {
      const box = units({ ...files, "copy/terragrunt.hcl": unit("other") });
      expect(await box.run("plan -all -root=other -with-dependents", 1)).toContain("Two roots share one state");
    });

    it("-changed-since selects the unit whose dependency has been renamed", async () => {
      const box = units(files);
      const identity = "-c user.name=a -c user.email=a@example.test";
      for (const args of ["init -q", "add -A", `${identity} commit -qm start`, "mv base network"])
        execFileSync("git", args.split(" "), { cwd: box.directory });
      expect(await box.run("plan -all -changed-since=HEAD", 1)).toContain("[db] Error: Dependency not found");
    });
  });

  it.each([
    ["prevent_destroy = true", "-chdir=u apply -destroy -auto-approve", "Unit cannot be destroyed"],
    [`terraform {\n${hook("before", "init-from-module", "x; false #")}}`, "-chdir=u plan", "Hook failed"],
    ['remote_state { backend = "local" }', "plan -all", "Missing backend block"],
    ['dependencies { paths = ["../gone"] }', "plan -all", "Dependency not found"],
    [
      'terraform {\nextra_arguments "x" {\ncommands = ["plan"]\narguments = ["-target=a.b"]\n}\n}',
      "plan -all",
      "Unsupported extra argument",
    ],
    ['terraform {\nbefore_hook "x" {\ncommands = ["plan"]\nexecute = ["false"]\n}\n}', "-chdir=u plan", "Hook failed"],
    [
      'generate = { g = { path = "main.tf", if_exists = "overwrite_terragrunt", contents = "" } }',
      "-chdir=u plan",
      "Generated file already exists",
    ],
  ])("refuses %j in %s", async (text, line, want) => {
    expect(await units({ "u/main.tf": "", "u/terragrunt.hcl": text, "d/terragrunt.hcl": "" }).run(line, 1)).toContain(
      want,
    );
  });

  it("leaves out an excluded unit, and is not stopped by a broken one that is not selected", async () => {
    const { run } = units({
      "a/main.tf": "",
      "a/terragrunt.hcl": "",
      "b/main.tf": "",
      "b/terragrunt.hcl": 'exclude {\nif = true\nactions = ["plan"]\n}',
      "c/terragrunt.hcl": "unknown {}",
    });
    expect(await run("plan -all -root=a -root=b")).toContain("Selected 1 root: a");
    expect(await run("plan -all", 1)).toMatch(/Unsupported block type.*c\/terragrunt.hcl line 1/s);
  });
});
