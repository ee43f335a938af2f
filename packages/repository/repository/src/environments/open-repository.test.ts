import { mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { environmentValues, textAt } from "@landform/analysis";
import { isWhollyKnown } from "@landform/cty";
import { dialects } from "@landform/dialect";
import { formatValue, parseExpression } from "@landform/hcl";
import { analyzeDirectory } from "@landform/project";
import { describe, expect, it, onTestFinished } from "vitest";
import { findFileUsers } from "../picture/index.js";
import { openRepository } from "./open-repository.js";

function setUp(files, env = {}) {
  const directory = realpathSync.native(mkdtempSync(path.join(tmpdir(), "repository-")));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const at = (name) => path.join(directory, name);
  const write = (name, content) => {
    mkdirSync(path.dirname(at(name)), { recursive: true });
    if (typeof content === "object") symlinkSync(content.link, at(name));
    else writeFileSync(at(name), content);
  };
  for (const [name, content] of Object.entries(files)) write(name, content);
  const repository = openRepository({ directory, env });
  const load = (environment) =>
    analyzeDirectory(environment.moduleDirectory, {
      dialect: dialects.tofu,
      files: repository.files,
      env,
      environment,
    });
  /** The value of an expression in each environment of a root module. */
  const valuesOf = async (module, source) => {
    const found = {};
    for (const environment of await repository.ownEnvironmentsOf(at(module))) {
      const value = environmentValues(await load(environment), environment).evaluate(parseExpression(source, "").value);
      found[environment.name] = isWhollyKnown(value) ? formatValue(value).replace(/\s+/g, " ") : "?";
    }
    return found;
  };
  return { directory, at, write, repository, load, valuesOf };
}

const names = async (environments) => (await environments).map(({ name }) => name);
const declares = (...variables) => variables.map((name) => `variable "${name}" {}\n`).join("");
const sized = 'variable "size" {\n  default = "micro"\n}\n';
const calls = (source) => `module "m" {\n  source = "${source}"\n}\n`;
const unit = (rest = "", source = '"../../app"') => `terraform {\n  source = ${source}\n}\n${rest}\n`;
const generate = (name, text, rule = "overwrite") =>
  `generate "${name}" {\n  path = "${name}"\n  if_exists = "${rule}"\n  contents = <<E\n${text}\nE\n}\n`;
const hasLinks = process.platform !== "win32";

describe("a variable file without a roots file", () => {
  it.each([
    { is: "beside its root", files: { "main.tf": declares("a"), "prod.tfvars": "a = 1" }, want: [". (prod.tfvars)"] },
    {
      is: "in a folder below its root, beside a backend file that has one of the root's names",
      files: {
        "main.tf": declares("region"),
        "env/prod/terraform.tfvars": 'region = "x"',
        "env/prod/backend.tfvars": 'bucket = "b"\nkey = "k"\nregion = "x"',
      },
      want: [". (env/prod/terraform.tfvars)"],
      untied: ["env/prod/backend.tfvars"],
    },
    {
      is: "tied by one name inside its root's directory, and by half of its names elsewhere",
      files: {
        "app/main.tf": declares("region"),
        "app/prod.tfvars": "region = 1\nb = 1\nc = 1\nd = 1",
        "app/envs/dev.tfvars": "region = 1\nbucket = 1\nc = 1\nd = 1",
        "app/other.tfvars": "b = 1",
        "app/state.tfvars": "region = 1\nbucket = 1\nkey = 1\nmax_retries = 1",
        "vars/test.tfvars": "region = 1\nb = 1\nc = 1",
      },
      want: ["app (prod.tfvars)", "app (envs/dev.tfvars)"],
      untied: ["app/other.tfvars", "app/state.tfvars", "vars/test.tfvars"],
    },
    {
      is: "tied despite a misspelt name and a syntax error",
      files: { "main.tf": declares("a"), "envs/prod.tfvars": "a = 1\nb = [" },
      want: [". (envs/prod.tfvars)"],
    },
    {
      is: "one environment more if the root needs no file",
      files: { "main.tf": sized, "envs/prod.tfvars.json": '{"size": 1}' },
      want: [". (envs/prod.tfvars.json)", "."],
    },
    {
      is: "shared by the roots beside its folder, and not by their modules",
      files: {
        "a/main.tf": declares("x") + calls("../m"),
        "b/main.tf": declares("x"),
        "c/main.tf": declares("y"),
        "m/main.tf": declares("x"),
        "vars/prod.tfvars": "x = 1",
      },
      want: ["a (../vars/prod.tfvars)", "b (../vars/prod.tfvars)", "c"],
    },
    {
      is: "for the root that its path names",
      files: { "live/dev/main.tf": declares("x"), "live/prod/main.tf": declares("x"), "vars/prod.tfvars": "x = 1" },
      want: ["live/dev", "live/prod (../../vars/prod.tfvars)"],
    },
    {
      is: "never for a neighbour of the module that contains it",
      files: { "a/main.tf": declares("x"), "b/main.tf": declares("y"), "a/envs/prod.tfvars": "y = 1" },
      want: ["a", "b"],
      untied: ["a/envs/prod.tfvars"],
    },
    {
      is: "not inferred where a roots file names the files",
      files: {
        "landform.roots.hcl": 'root "a" {\n  var_files = ["prod.tfvars"]\n}',
        "a/main.tf": declares("x"),
        "a/prod.tfvars": "x = 1",
        "a/old.tfvars": "x = 1",
      },
      want: ["a"],
      untied: ["a/old.tfvars"],
    },
  ])("is $is", async ({ files, want, untied = [] }) => {
    const { repository, at } = setUp(files);
    expect(await names(repository.environments())).toEqual(want);
    expect((await repository.untiedVariableFiles()).map((file) => path.resolve(file))).toEqual(untied.map(at));
  });
});

describe("values", () => {
  it("follow the instances of a roots file in a subdirectory, in the order of a plan", async () => {
    const { valuesOf } = setUp({
      "infra/landform.roots.hcl": `root "app" {
        for_each  = ["dev", "prod"]
        workspace = each.key
        var_files = ["\${each.key}.tfvars"]
        variables = { c = "roots" }
      }`,
      "infra/app/main.tf": declares("a", "b", "c"),
      "infra/app/terraform.tfvars": 'a = "auto"\nb = "auto"',
      "infra/app/dev.tfvars": 'b = "dev"\nc = "dev"',
    });
    expect(await valuesOf("infra/app", '"${var.a} ${var.b} ${var.c} ${terraform.workspace}"')).toEqual({
      "infra/app@dev": '"auto dev roots dev"',
      "infra/app@prod": "?",
    });
  });

  it("have no workspace that no file names", async () => {
    expect(await setUp({ "main.tf": sized }).valuesOf(".", "terraform.workspace")).toEqual({ ".": "?" });
  });

  const file = (argument) =>
    `terraform {\n  source = "../../app"\n  extra_arguments "v" {\n    commands = ["plan"]\n    ${argument}\n  }\n}\ninputs = { size = "input" }`;
  it.each([
    { is: "the default", hcl: unit(), want: '"micro"' },
    { is: "an input", hcl: unit('inputs = { size = "large" }'), want: '"large"' },
    { is: "JSON text for a variable without a type", hcl: unit("inputs = { size = [1] }"), want: '"[1]"' },
    { is: "a variable of the process", hcl: unit("inputs = { size = 1 }"), env: { TF_VAR_size: "env" }, want: '"env"' },
    {
      is: "a copied file",
      hcl: unit("inputs = { size = 1 }"),
      more: { "terraform.tfvars": 'size = "own"' },
      want: '"own"',
    },
    { is: "a generated file", hcl: unit(generate("a.auto.tfvars", 'size = "made"')), want: '"made"' },
    { is: "a -var", hcl: file('arguments = ["-var", "size=arg"]'), want: '"arg"' },
    {
      is: "a -var-file",
      hcl: file('required_var_files = ["x.tfvars"]'),
      more: { "x.tfvars": 'size = "x"' },
      want: '"x"',
    },
    { is: "the input beside a missing optional file", hcl: file('optional_var_files = ["x.tfvars"]'), want: '"input"' },
    { is: "unknown with a missing required file", hcl: file('required_var_files = ["x.tfvars"]'), want: "?" },
    { is: "unknown from a program", hcl: unit('inputs = { size = run_cmd("touch", "ran") }'), want: "?" },
    { is: "unknown if all inputs are", hcl: unit('inputs = jsondecode(run_cmd("touch", "ran"))'), want: "?" },
    {
      is: "known beside an error",
      hcl: unit('inputs = { size = "large", other = get_env("UNSET") }'),
      want: '"large"',
    },
    {
      is: "unknown from a dependency, despite its mocks",
      hcl: unit(
        'dependency "d" {\n  config_path = "../d"\n  mock_outputs = { x = 1 }\n}\ninputs = { size = dependency.d.outputs.x }',
      ),
      want: "?",
    },
    {
      is: "known if an unknown condition may choose this module",
      hcl: unit(
        'inputs = { size = "large" }',
        'get_env("UNSET") == "prod" ? "git::https://example.com/a.git" : "../../app"',
      ),
      want: '"large"',
    },
  ])("in a unit are $is", async ({ hcl, more = {}, env, want }) => {
    const own = Object.entries({ "terragrunt.hcl": hcl, ...more }).map(([name, text]) => [`live/prod/${name}`, text]);
    const { valuesOf, at } = setUp({ "app/main.tf": sized, ...Object.fromEntries(own) }, env);
    expect(await valuesOf("app", "var.size")).toEqual({ "live/prod": want });
    expect(readdirSync(at("live/prod")).sort()).toEqual(["terragrunt.hcl", ...Object.keys(more)].sort());
  });

  it("have the places that set them, also in an include whose inputs are unknown", async () => {
    const { repository, at, valuesOf } = setUp({
      "app/main.tf": sized,
      "live/root.hcl": 'inputs = merge(jsondecode(get_env("UNSET")), { size = "common" })',
      "live/prod/terragrunt.hcl": unit('include {\n  path = "../root.hcl"\n}\ninputs = { "size" = "large" }'),
    });
    const [{ values, maySetAnyVariable }] = await repository.environmentsOf(at("app"));
    const places = [];
    for (const { nameRange } of values.get("size")) {
      const source = await repository.files.read(nameRange.filename);
      places.push(`${path.basename(nameRange.filename)} ${textAt({ source }, nameRange)}`);
    }
    expect([places, maySetAnyVariable]).toEqual([["root.hcl size", 'terragrunt.hcl "size"'], true]);
    expect(await valuesOf("app", "var.size")).toEqual({ "live/prod": '"large"' });
  });
});

describe("a unit's extra files", () => {
  const unknown = '${run_cmd("false")}';
  it.each([
    { is: "generated", hcl: generate("g.tf", 'locals {\n  a = "made"\n}'), want: '"made"' },
    { is: "copied", more: { "live/prod/own.tf": 'locals {\n  a = "own"\n}' }, want: '"own"' },
    {
      is: "over the module's",
      hcl: generate("main.tf", "locals {\n  a = 2\n}"),
      module: "locals {\n  a = 1\n}",
      want: "2",
    },
    {
      is: "skipped",
      hcl: generate("main.tf", "locals {\n  a = 2\n}", "skip"),
      module: "locals {\n  a = 1\n}",
      want: "1",
    },
    {
      is: "known beside unknown parts",
      hcl: generate("g.tf", `locals {\n  a = 1\n  b = [${unknown}, "x${unknown}"]\n}`),
      want: "1",
    },
    { is: "unknown in such a part", hcl: generate("g.tf", `locals {\n  a = "x-${unknown}"\n}`), want: "?" },
    { is: "incomplete", hcl: generate("g.tf", `${unknown}\nlocals {\n  a = 1\n}`), want: "1", isIncomplete: true },
  ])("are $is", async ({ hcl, more, module = "", want, isIncomplete = false }) => {
    const { valuesOf, repository, load } = setUp({
      "app/main.tf": module,
      "live/prod/terragrunt.hcl": unit(hcl),
      ...more,
    });
    const [environment] = await repository.environments();
    expect(await valuesOf("app", "local.a")).toEqual({ "live/prod": want });
    expect([environment.mayHaveOtherFiles, (await load(environment)).diagnostics]).toEqual([isIncomplete, []]);
  });
});

describe("readers", () => {
  const files = {
    "app/main.tf": `${sized}${calls("../modules/db")}`,
    "modules/db/main.tf": 'locals {\n  text = file("${path.module}/schema.sql")\n}',
    "modules/db/schema.sql": "",
    "modules/db/README.md": "",
    "live/root.hcl": "",
    "live/dev/terragrunt.hcl": unit(),
    "live/prod/terragrunt.hcl": unit('include {\n  path = "../root.hcl"\n}'),
    "live/prod/terraform.tfvars": "size = 1",
    "plain/main.tf": `${sized}${calls("../modules/db")}`,
    "plain/envs/qa.tfvars": "size = 1",
    "plain/envs/backend.tfvars": "key = 1",
  };
  const all = ["live/dev", "live/prod", "plain (envs/qa.tfvars)", "plain"];

  it.each([
    ["modules/db/main.tf", all],
    ["app/main.tf", ["live/dev", "live/prod"]],
    ["live/root.hcl", ["live/prod"]],
    ["live/prod/terraform.tfvars", ["live/prod"]],
    ["plain/envs/qa.tfvars", ["plain (envs/qa.tfvars)"]],
    ["plain/envs/backend.tfvars", []],
  ])("of %s", async (file, want) => {
    const { repository, at } = setUp(files);
    expect(await names(repository.readersOf(at(file)))).toEqual(want);
  });

  it.each([
    ["modules/db/schema.sql", all],
    ["modules/db/README.md", []],
  ])("of the data file %s are in the picture", async (file, want) => {
    const { repository, at } = setUp(files);
    const { users } = await findFileUsers(await repository.picture(), {
      top: at("."),
      files: [at(file)],
      needsName: true,
    });
    expect(users.map(({ name }) => name)).toEqual(want);
  });

  it("of a child module are the environments of its roots", async () => {
    const { repository, at } = setUp(files);
    expect(await names(repository.environmentsOf(at("modules/db")))).toEqual(all);
  });

  it.runIf(hasLinks)(
    "of a file that roots link to are those roots, which also get the variable files beside it (needs symbolic links)",
    async () => {
      const { repository, at } = setUp({
        "shared/variables.tf": declares("x"),
        "shared/envs/prod.tfvars": "x = 1",
        "a/main.tf": 'terraform {\n  backend "local" {}\n}',
        "a/variables.tf": { link: "../shared/variables.tf" },
      });
      expect(await names(repository.readersOf(at("shared/variables.tf")))).toEqual(["a (../shared/envs/prod.tfvars)"]);
    },
  );
});

describe("the picture", () => {
  const files = {
    "program/main.tf.ts": 'import { module } from "landform/config";\nmodule("db", { source: "../modules/db" });',
    "modules/db/main.tf": "",
    "other/main.tf": "",
  };

  it.each([
    ["passive", { name: "program", doubt: "its TypeScript is not run here" }],
    ["full", { name: "program" }],
  ])("with the %s evaluator has a TypeScript root as a user of its module", async (evaluator, want) => {
    const { at } = setUp({ ...files, "other/main.tf": calls("../modules/db") });
    const picture = await openRepository({ directory: at("."), env: {}, evaluator }).picture();
    const { users } = await findFileUsers(picture, {
      top: at("."),
      files: [at("modules/db/main.tf")],
      needsName: true,
    });
    expect(users.map(({ name, doubt }) => ({ name, doubt }))).toEqual([{ name: "other" }, want]);
  });
});

describe("after a change", () => {
  const files = {
    "app/main.tf": sized,
    "live/root.hcl": 'inputs = { size = "large" }',
    "live/prod/terragrunt.hcl": unit('include {\n  path = "../root.hcl"\n}'),
  };

  it("unsaved text counts until it is dropped", async () => {
    const { repository, at, valuesOf } = setUp(files);
    const seen = [await valuesOf("app", "var.size")];
    repository.edit(at("live/root.hcl"), Buffer.from('inputs = { size = "typed" }'));
    seen.push(await valuesOf("app", "var.size"));
    repository.edit(at("live/prod/terraform.tfvars"), Buffer.from('size = "new"'));
    seen.push(await valuesOf("app", "var.size"));
    for (const name of ["live/root.hcl", "live/prod/terraform.tfvars"]) repository.edit(at(name), undefined);
    seen.push(await valuesOf("app", "var.size"));
    expect(seen.map((each) => each["live/prod"])).toEqual(['"large"', '"typed"', '"new"', '"large"']);
  });

  it("an environment is kept across a keystroke in its module, and a new call is seen", async () => {
    const { repository, at } = setUp({ ...files, "db/main.tf": "" });
    const [before] = await repository.environmentsOf(at("app"));
    repository.edit(at("app/main.tf"), Buffer.from(`${sized}locals {}`));
    expect((await repository.environmentsOf(at("app")))[0]).toBe(before);
    repository.edit(at("app/main.tf"), Buffer.from(calls("../db")));
    expect(await names(repository.environmentsOf(at("db")))).toEqual(["live/prod"]);
  });

  it("refresh finds what has changed on disk", async () => {
    const { repository, write, valuesOf } = setUp(files);
    await valuesOf("app", "var.size");
    expect(repository.refresh()).toBe(false);
    write("live/root.hcl", 'inputs = { size = "changed" }');
    write("live/dev/terragrunt.hcl", unit());
    expect(repository.refresh()).toBe(true);
    expect(await valuesOf("app", "var.size")).toEqual({ "live/dev": '"micro"', "live/prod": '"changed"' });
    expect(repository.refresh()).toBe(false);
  });
});
