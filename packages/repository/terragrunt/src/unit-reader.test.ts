import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import { containsMark, dynamicUnknown, objectValue, stringValue, withMark } from "@landform/cty";
import { dialects } from "@landform/dialect";
import { describe, expect, it, onTestFinished } from "vitest";
import { inputText } from "./input-text.js";
import { UnitReader } from "./unit-reader.js";

async function read(files, { env = {}, outputsOf, command = "plan", isOfMany = false, separator = "/" } = {}) {
  const top = realpathSync(mkdtempSync(path.join(tmpdir(), "landform-unit-")));
  onTestFinished(() => rmSync(top, { recursive: true }));
  for (const [name, text] of Object.entries(typeof files === "string" ? { "u/terragrunt.hcl": files } : files)) {
    mkdirSync(path.dirname(path.join(top, name)), { recursive: true });
    writeFileSync(path.join(top, name), text);
  }
  const options = { dialect: dialects.tofu, command, args: [], separator, ...(isOfMany && { startDirectory: top }) };
  const printed = [];
  const onOutput = (text) => printed.push(text);
  const reader = new UnitReader({ env: { PATH: process.env.PATH, ...env }, onOutput, ...options });
  const { value: unit, diagnostics } = await reader.read(path.join(top, "u/terragrunt.hcl"), { outputsOf });
  const inputs = Object.fromEntries([...(unit?.inputs ?? [])].map(([name, value]) => [name, inputText(value)]));
  const errors = diagnostics.map(({ summary, subject }) => (subject ? `${subject.start.line}: ${summary}` : summary));
  return { top, reader, unit, inputs, errors, printed };
}

describe("Terragrunt 1.2", () => {
  const outputsOf = async ({ file }, mocks) =>
    file ? objectValue({ id: stringValue(path.basename(path.dirname(file))) }) : mocks.fill(objectValue({}));
  const dependency = (expansion, body) => `dependency "d" {\nexpansion {\n${expansion}\n}\n${body}\n}\n`;
  const ids = "inputs = { ids = { for key, each in dependency.d : key => each.outputs.id } }";

  it.each([
    ['for_each = toset(["a", "b"])', 'config_path = "../${each.key}"', { a: "a", b: "b" }],
    ['for_each = { x = "a" }', 'config_path = "../${each.value}"', { x: "a" }],
    ["count = 2", 'config_path = "../s${count.index}"', { 0: "s0", 1: "s1" }],
    ["count = 2", "enabled = false\nmock_outputs = { id = count.index }", { 0: 0, 1: 1 }],
    ["count = 0", 'config_path = "../a"', {}],
  ])("expands a dependency with %s and %s", async (expansion, body, want) => {
    const { inputs, errors } = await read(dependency(expansion, body) + ids, { outputsOf });
    expect([errors, JSON.parse(inputs.ids)]).toEqual([[], want]);
  });

  it.each([
    "",
    "count = 1\nfor_each = {}",
    "count = -1",
    "count = 1.5",
    "count = null",
    'for_each = ["a"]',
    "for_each = toset([true])",
  ])("refuses the expansion %j", async (expansion) => {
    expect((await read(dependency(expansion, 'config_path = "../a"'))).errors).toEqual(["2: Invalid expansion"]);
  });

  it("generates the enabled instances of a stack's blocks", async () => {
    const stack = `unit "db" {
      expansion { for_each = { a = true, b = false } }
      enabled = each.value
      source = "../db"
      path = "db/\${each.key}"
    }
    unit "old" {
      enabled = false
      source = "../old"
      path = "old"
    }
    unit "app" {
      expansion { count = 1 }
      source = "../app"
      path = "app"
      autoinclude {
        dependency "one" { config_path = unit.db["a"].path }
        dependency "many" {
          expansion { for_each = toset(["a"]) }
          config_path = "../db/\${each.key}"
        }
        inputs = { index = count.index }
      }
    }`;
    const { top, reader } = await read({ "u/terragrunt.stack.hcl": stack });
    const { value, diagnostics } = await reader.readStack(path.join(top, "u/terragrunt.stack.hcl"));
    expect(diagnostics).toEqual([]);
    expect(value.components.map(({ name, key }) => `${name} ${key}`)).toEqual(["db a", "app 0"]);
    expect(value.idleTemplates).toEqual([path.join(top, "old")]);
    for (const part of [/config_path = "..\/db\/a"/, /for_each = toset\(\[\s*"a"/, /db\/\$\{each.key\}/, /index = 0/])
      expect(value.components[1].autoinclude).toMatch(part);
  });

  it.each([
    ["tfr:///a/b/c", "~> 1.2", { constraint: "~> 1.2", version: undefined }, []],
    ["tfr:///a/b/c", "1.2.0", { version: "1.2.0" }, []],
    ["tfr:///a/b/c", "new", {}, ["1: Invalid version"]],
    ["tfr:///a/b/c?version=1.0.0", "~> 1.2", {}, ["1: Invalid version"]],
    ["../module", "~> 1.2", {}, ["1: Invalid version"]],
  ])("reads the source %s with the version %s", async (source, version, wanted, want) => {
    const { unit, errors } = await read(`terraform {\nsource = "${source}"\nversion = "${version}"\n}`);
    expect([unit?.source.package ?? {}, errors]).toMatchObject([wanted, want]);
  });

  it.each([
    ["", ">= 1.0", false],
    ["1.1.3", ">= 1.0", false],
    ["1.1.4", ">= 1.0", true],
    ["1.1.5", ">= 1.0", false],
    ["1.2.0", ">= 1.0", true],
    ["", ">= 1.2", true],
  ])("with the pin %j and the constraint %j has newer gzip bytes: %s", async (pin, constraint, isNewer) => {
    const text = `terragrunt_version_constraint = "${constraint}"\ninputs = { a = base64gzip("hello") }`;
    const { inputs } = await read({ ".terragrunt-version": pin, "u/terragrunt.hcl": text });
    expect(gunzipSync(Buffer.from(inputs.a, "base64")).toString()).toBe("hello");
    expect(inputs.a !== "H4sIAAAAAAAA/8pIzcnJBwAAAP//AQAA//+GphA2BQAAAA==").toBe(isNewer);
  });

  it.each([
    ['templatestring("a-$${b}", { b = 1 })', "a-1"],
    ['urldecode("a%20b")', "a b"],
    ['base64gunzip(base64gzip("a"))', "a"],
    ['cidrcontains("10.0.0.0/8", "10.0.0.1")', "true"],
    ["issensitive(ephemeralasnull(1))", "false"],
    ['assumenotnull("a")', "a"],
    ['nonsensitive("a")', "a"],
    ['sum(["1", 2])', "3"],
    ['templatefile("outer.tpl", {})', "true"],
    ['core::upper("a")', "failed"],
  ])("evaluates %s by the release that the unit asks for", async (call, want) => {
    const resultWith = async (pin, constraint) => {
      const { inputs } = await read({
        ".terragrunt-version": pin,
        "root.hcl": `locals { release = trimspace("${constraint}") }\nterragrunt_version_constraint = local.release`,
        "u/outer.tpl": '${templatefile("inner.tpl", {})}',
        "u/inner.tpl": '${startswith("ab", "a")}',
        "u/terragrunt.hcl": `include { path = lower("../root.hcl") }\ninputs = { v = try(${call}, "failed") }`,
      });
      return inputs.v;
    };
    const results = [resultWith("1.2.0", ">= 1.0"), resultWith("", ">= 1.2"), resultWith("1.1.3", ">= 1.0")];
    expect(await Promise.all(results)).toEqual([want, want, "failed"]);
  });

  it.each([
    ["", [expect.stringContaining("urldecode needs Terragrunt 1.2")]],
    ["1.0.6", []],
    ["1.2.0", []],
  ])("names a function that try hides only without a pin: %j", async (pin, want) => {
    const text = 'inputs = { a = try(urldecode("a"), ""), b = can(urldecode("b")) }';
    expect((await read({ ".terragrunt-version": pin, "u/terragrunt.hcl": text })).printed).toEqual(want);
  });

  it.each(["try(later(), 1)", "can(later())", 'try(templatestring("$${later()}", {}), 1)'])(
    "refuses %s with a later pin",
    async (call) => {
      const errorsWith = async (pin) =>
        (await read({ ".terragrunt-version": pin, "u/terragrunt.hcl": `inputs = { v = ${call} }` })).errors;
      expect([await errorsWith("1.2.0"), await errorsWith("1.3.0")]).toEqual([
        [],
        [expect.stringContaining("function")],
      ]);
    },
  );

  it("keeps the older bytes in base64gzip_compat", async () => {
    const files = { ".terragrunt-version": "1.2.0", "u/terragrunt.hcl": 'inputs = { a = base64gzip_compat("hello") }' };
    const { inputs } = await read(files, { env: { TG_EXPERIMENT: "base64gzip-compat" } });
    expect(inputs).toEqual({ a: "H4sIAAAAAAAA/8pIzcnJBwAAAP//AQAA//+GphA2BQAAAA==" });
  });

  it("runs a shared command again in the next unit if it has failed", async () => {
    const text = 'inputs = { v = run_cmd("--terragrunt-global-cache", "cat", "text") }';
    const { top, reader, errors } = await read({ "u/terragrunt.hcl": text, "w/terragrunt.hcl": text, "w/text": "a" });
    const { diagnostics } = await reader.read(path.join(top, "w/terragrunt.hcl"));
    expect([errors, diagnostics]).toEqual([["1: Error in function call"], []]);
  });

  it.each([
    ["s3", "skip_object_ownership = true, skip_location_constraint = true"],
    ["azurerm", 'location = "west", skip_versioning = true'],
    ["s3", "enable_bucket_root_access = true"],
  ])("keeps from the backend %s the settings %s", async (type, settings) => {
    const { unit } = await read(`remote_state {\nbackend = "${type}"\nconfig = { key = "k", ${settings} }\n}`);
    expect(unit.settings.backend.overrides).toEqual(["key=k"]);
  });

  it("knows the variables that are listed, or that the configuration reads", async () => {
    const names = [
      "TG_NEW",
      "TG_LOG_LEVEL",
      "TG_NO_COLOR",
      "TG_PROVIDER_CACHE",
      "TG_NON_INTERACTIVE",
      "TG_OWN",
      "TG_HOOK",
    ];
    const text = 'inputs = { a = get_env(upper("tg_own")), b = "echo $TG_HOOK" }';
    const { reader } = await read(text, { env: Object.fromEntries(names.map((name) => [name, "1"])) });
    expect(reader.unknownVariables()).toEqual(["TG_NEW"]);
  });
});

describe("reading a unit", () => {
  const relative = "path_relative_to_include()";
  const state = (key, type = "s3") => `remote_state {\nbackend = "${type}"\nconfig = { path = ${key} }\n}`;
  const refused = ["1: State depends on the path separator"];
  it.each([
    [state(relative), refused],
    [state(`sha1(${relative})`), refused],
    [state(`replace(${relative}, "/", "-")`), refused],
    [
      `generate "b" {\npath = "b.tf"\nif_exists = "skip"\ncontents = "backend \\"gcs\\" { prefix = \\"\${${relative}}\\" }"\n}`,
      refused,
    ],
    [
      `terraform {\nextra_arguments "b" {\ncommands = ["init"]\narguments = ["-backend-config=key=\${${relative}}"]\n}\n}`,
      ["2: State depends on the path separator"],
    ],
    [state(`replace(${relative}, "\\\\", "/")`), []],
    [state(`replace(${relative}, "/", "\\\\")`), []],
    [state(relative, "local"), []],
  ])("gives Windows its backslashes, unless they would choose the state: %s", async (text, want) => {
    const files = {
      "far/above/root.hcl": `${text}\ninputs = { to = ${relative}, from = path_relative_from_include() }`,
      "u/terragrunt.hcl": 'include { path = "../far/above/root.hcl" }',
    };
    const { inputs, errors } = await read(files, { separator: "\\" });
    expect(errors).toEqual(want);
    if (want.length === 0) expect(inputs).toEqual({ to: "..\\..\\u", from: "..\\far\\above" });
    expect((await read(files)).inputs).toEqual({ to: "../../u", from: "../far/above" });
  });

  it.each([
    ["shallow", { a: "1", list: "[2]", map: '{"y":2}' }],
    ["deep", { a: "1", list: "[1,2]", map: '{"x":1,"y":2}' }],
    ["no_merge", { list: "[2]", map: '{"y":2}' }],
  ])("merges an include by the strategy %s", async (strategy, want) => {
    const { inputs } = await read({
      "root.hcl": "inputs = { a = 1, list = [1], map = { x = 1 } }",
      "u/terragrunt.hcl": `include "root" {\npath = find_in_parent_folders("root.hcl")\nmerge_strategy = "${strategy}"\n}
        inputs = { list = [2], map = { y = 2 } }`,
    });
    expect(inputs).toEqual(want);
  });

  it.each([
    ["shallow", []],
    ["deep", [".own"]],
  ])("merges the patterns to copy as Terragrunt does with the strategy %s", async (strategy, want) => {
    const { unit } = await read({
      "root.hcl": 'terraform { source = "../m" }',
      "u/terragrunt.hcl": `include "root" {\npath = "../root.hcl"\nmerge_strategy = "${strategy}"\n}
        terraform { include_in_copy = [".own"] }`,
    });
    expect(unit.settings.includeInCopy).toEqual(want);
  });

  it("passes strings as they are, other values as JSON, and null not as text", async () => {
    const { inputs } = await read(
      'inputs = { s = "$${a}", o = { k = "$${a}" }, n = 12345678901234567890.5, z = null }',
    );
    expect(inputs).toEqual({ s: "${a}", o: '{"k":"$${a}"}', n: "12345678901234567890.5", z: undefined });
  });

  it("reads a configuration that its run_cmd has written", async () => {
    const { inputs } = await read({
      "u/v.hcl": 'inputs = { v = "old" }',
      "u/new.hcl": 'inputs = { v = "new" }',
      "u/terragrunt.hcl":
        'locals { a = run_cmd("cp", "new.hcl", "v.hcl") }\ninputs = read_terragrunt_config("v.hcl").inputs',
    });
    expect(inputs).toEqual({ v: "new" });
  });

  it("runs each command once, also where its arguments are random or come from another", async () => {
    const { inputs } = await read(`locals {
        count = run_cmd("sh", "-c", "echo x >> calls; wc -l < calls")
        id = uuid()
      }
      inputs = {
        first = trimspace(run_cmd("echo", local.count))
        again = trimspace(run_cmd("sh", "-c", "echo x >> calls; wc -l < calls"))
        same = run_cmd("echo", local.id) == local.id
      }`);
    expect(inputs).toEqual({ first: "1", again: "1", same: "true" });
  });

  it.each([
    ['issensitive("a")', "failed"],
    ['core::upper("a")', "failed"],
    ["ephemeralasnull(1)", "failed"],
    ["plantimestamp()", "failed"],
    ['nonsensitive("a")', "failed"],
    ['nonsensitive(sensitive("a"))', "a"],
    ['cidrhost("010.0.0.0/8", 1)', "failed"],
    ['cidrhost("10.0.0.0/08", 1)', "10.0.0.1"],
    ['sum(["1", 2])', "failed"],
    ['sum([1, "2"])', "3"],
    ['element(["a", "b"], -1)', "b"],
    ["false && null.a", "false"],
    ['true ? "none" : tostring(null)', "none"],
    ["dependency.off.outputs", "failed"],
    ["dependency.skipped.outputs", "failed"],
    ["dependency.skipped.config_path", "failed"],
    ["dependency", '{"off":{},"skipped":{"inputs":null}}'],
  ])("evaluates %s as Terragrunt does", async (expression, want) => {
    const { inputs } = await read(`dependency "off" { enabled = false }
      dependency "skipped" {\nconfig_path = "../a"\nskip_outputs = true\n}
      inputs = { v = try(${expression}, "failed") }`);
    expect(inputs).toEqual({ v: want });
  });

  it.each([
    ['upper("a")', "A"],
    ['startswith("ab", "a")', "failed"],
    ['strcontains("ab", "a")', "failed"],
    ["issensitive(1)", "failed"],
    ['core::upper("a")', "failed"],
    ['nonsensitive("a")', "failed"],
    ['get_env("PATH")', "failed"],
  ])("evaluates %s in a template as Terragrunt does", async (expression, want) => {
    const { inputs } = await read({
      "u/t.tpl": `\${${expression}}`,
      "u/terragrunt.hcl": 'inputs = { v = try(templatefile("t.tpl", {}), "failed") }',
    });
    expect(inputs).toEqual({ v: want });
  });

  it.each([
    ['[for name in dependency.a.outputs.names : file("a.txt")]', true],
    ['[for name in ["a"] : file("a.txt") if local.late]', true],
    ['"%{for name in local.late}${file("a.txt")}%{endfor}"', true],
    ['try(local.late, file("a.txt"))', true],
    ['templatefile("reads.tpl", { names = local.late })', true],
    ['templatefile("a.txt", { names = local.late })', false],
    ['[local.late, [for name in ["a"] : try(local.none, file("${name}.txt"))]]', false],
  ])("knows whether %s may read more files once the outputs are known", async (expression, want) => {
    const { unit } = await read({
      "u/a.txt": "",
      "u/reads.tpl": "%{for name in names}${file(name)}%{endfor}",
      "u/terragrunt.hcl": `dependency "a" { config_path = "../a" }
        locals { late = dependency.a.outputs.late }\ninputs = { v = ${expression} }`,
    });
    expect(unit.readsUnknownPaths).toBe(want);
  });

  const dependent = `dependency "db" { config_path = "../db" }
    generate "g" {\npath = "g.txt"\nif_exists = "overwrite"\ncontents = dependency.db.outputs.host\n}
    inputs = { encoded = base64encode(dependency.db.outputs.password), plain = "x" }`;

  it("knows the dependencies, but not the settings that use them, without outputs", async () => {
    const { top, unit } = await read(dependent);
    expect(unit.dependencies.map(({ file }) => file)).toEqual([path.join(top, "db/terragrunt.hcl")]);
    expect(unit.settings).toBeUndefined();
  });

  it("keeps the marks of outputs on the inputs", async () => {
    const outputs = new Map([
      ["host", stringValue("h")],
      ["password", withMark(stringValue("p"), "sensitive")],
    ]);
    const { unit } = await read(dependent, { outputsOf: async () => objectValue(outputs) });
    expect([...unit.inputs].map(([name, value]) => [name, containsMark(value, "sensitive")])).toEqual([
      ["encoded", true],
      ["plain", false],
    ]);
  });

  it.each(['abspath("x")', 'templatefile("t.tpl", {})', 'try(templatefile("t.tpl", {}), "")'])(
    "starts the relative path of %s in the unit, and refuses it in a command on many",
    async (call) => {
      const files = {
        "t.tpl": '${abspath("x")}',
        "root.hcl": `inputs = { a = ${call} }`,
        "u/terragrunt.hcl": 'include "root" { path = "../root.hcl" }',
      };
      const { top, inputs } = await read(files);
      expect(inputs).toEqual({ a: path.join(top, "u/x") });
      expect(new Set((await read(files, { isOfMany: true })).errors)).toEqual(new Set(["Ambiguous relative path"]));
    },
  );

  it("repeats the random values in and after templates, also when an output becomes known", async () => {
    const { top, reader, inputs } = await read(
      {
        "u/now.tpl": "${uuid()} ${uuid()}",
        "u/late.tpl": "${uuid()}",
        "u/terragrunt.hcl": `dependency "d" { config_path = "../d" }
        inputs = { late = templatefile("late.tpl", dependency.d.outputs), now = templatefile("now.tpl", {}), own = uuid() }`,
      },
      { outputsOf: async () => dynamicUnknown },
    );
    const outputsOf = async () => objectValue(new Map());
    const again = (await reader.read(path.join(top, "u/terragrunt.hcl"), { outputsOf })).value.inputs;
    const [late, now, own] = ["late", "now", "own"].map((name) => inputText(again.get(name)));
    expect({ now, own }).toEqual({ now: inputs.now, own: inputs.own });
    expect(new Set([late, ...now.split(" "), own]).size).toBe(4);
  });

  it("reports the files that it has read", async () => {
    const { top, unit } = await read({
      "env.hcl": 'locals { name = file("name.txt") }',
      "name.txt": "n",
      "u/terragrunt.hcl": 'inputs = read_terragrunt_config("../env.hcl").locals',
    });
    expect(unit.filesRead.map((file) => path.relative(top, file))).toEqual(["env.hcl", "name.txt", "u/terragrunt.hcl"]);
  });

  it.each([
    ["\nunknown {}", "2: Unsupported block type"],
    ["# A unit\rinputs = {}\r", "Invalid line endings"],
    [
      'terraform {\nextra_arguments "x" {\ncommands = ["plan"]\nenv_vars = { TF_CLI_ARGS_plan = "-var=a=1" }\n}\n}',
      "2: Unsupported environment variable",
    ],
    ["\ninputs = { a = try(tostring(null), 1) }", "2: Error in function call"],
    ['dependency "a" { config_path = "../a" }\ninputs = try(dependency.a.inputs, {})', "Unsupported attribute"],
    [
      { "u/t.tpl": "${tostring(null)}", "u/terragrunt.hcl": 'inputs = { a = try(templatefile("t.tpl", {}), 1) }' },
      "1: Error in function call",
    ],
    ["skipped = true", "1: Unsupported argument"],
    ["terraform {\n  sauce = 1\n}", "2: Unsupported argument"],
    ["\ninputs = deep_merge({}, [])", "2: Invalid function argument"],
    ["locals {\na = local.b\nb = local.a\n}", "2: Cycle"],
    ['include { path = "terragrunt.hcl" }', "1: Nested include"],
    ['include { path = "missing.hcl" }', "1: Failed to read file"],
    ['inputs = read_terragrunt_config("terragrunt.hcl")', "1: Error in function call"],
    ['inputs = { a = get_env("MISSING") }', "1: Error in function call"],
    ['inputs = { a = run_cmd("false") }', "1: Error in function call"],
    ['inputs = { a = try(run_cmd("printf", "\\\\374"), "") }', "1: String is not valid UTF-8"],
    ["inputs = [1]", "1: Unsuitable value"],
    ['remote_state = { backend = "s3", bucket = "b" }', "1: Unsupported argument"],
    [
      'dependency "a" { config_path = "../a" }\nterraform { source = dependency.a.outputs.s }',
      "2: Value is not known early enough",
    ],
    ['terraform { source = "tfr:///a/b/c?version=" }', "1: Invalid source"],
    ['terraform { source = "cas::sha1:00" }', "1: Invalid source"],
    ['terraform_binary = "./wrapper.sh"', "1: Unsupported program"],
    ['terragrunt_version_constraint = "< 1.0"', "1: Unsupported Terragrunt version"],
    [{ ".git/HEAD": "", "u/terragrunt.hcl": 'inputs = { a = mark_glob_as_read("/*") }' }, "1: Error in function call"],
  ])("refuses %j", async (files, want) => {
    const { unit, errors } = await read(files);
    expect({ unit, errors }).toEqual({ unit: undefined, errors: [want] });
  });

  it.each([
    ["TG_AUTH_PROVIDER_CMD", "x", 1],
    ["TG_CONFIG", "terragrunt.hcl", 0],
    ["TG_CONFIG", "other.hcl", 1],
    ["TG_EXPERIMENT", "stacks", 0],
    ["TG_EXPERIMENT", "stacks,cas,stack-dependencies", 0],
    ["TG_EXPERIMENT", "stacks,symlinks,hook-context-env", 2],
    ["TG_EXPERIMENT", "block-iteration,bounded-discovery,optional-hooks,version-attribute", 0],
    ["TG_NO_DEPENDENCY_OUTPUTS", "true", 1],
    ["TG_OUT_DIR", "plans", 0],
    ["TG_QUEUE_IGNORE_DAG_ORDER", "true", 1],
    ["TERRAGRUNT_AUTO_INIT", "false", 1],
    ["TG_FAIL_FAST", "false", 0],
    ["TG_LOG_LEVEL", "debug", 0],
    ["TG_BUCKET_PREFIX", "own", 0],
  ])("has for %s=%s %i errors", async (name, value, count) => {
    expect((await read("", { env: { [name]: value } })).errors).toEqual(
      Array(count).fill("Unsupported Terragrunt option"),
    );
  });

  it.each([
    [">= 1.1.0", "", undefined],
    ["~> 1.0.2", "", undefined],
    [">= 0.50", "1.1.9", undefined],
    ["= 1.2.3", "", undefined],
    ["= 1.3.3", "", "= 1.3.3"],
    ["> 1.1, >= 2", "", "> 1.1, >= 2"],
    [">= 1.0", "1.4.0", "1.4"],
  ])("with the constraint %j and the pin %j names the later release %j", async (constraint, pin, want) => {
    const text = `terragrunt_version_constraint = "${constraint}"`;
    const { unit, errors } = await read({ ".terragrunt-version": pin, "u/terragrunt.hcl": text });
    expect([errors, unit.laterRelease]).toEqual([[], want]);
  });

  it.each([
    ["deep_merge({ a = { b = [1], c = 1 } }, null, { a = { b = [2], c = 2 } })", '{"a":{"b":[1,2],"c":2}}'],
    ['[for file in mark_glob_as_read("c/*.yaml") : basename(file)]', '["a.yaml"]'],
    ['[for file in mark_glob_as_read("c/**/*.yaml") : basename(file)]', '["b.yaml"]'],
    ['[for file in mark_glob_as_read("c/{*.yaml,**/*.y?ml}") : basename(file)]', '["a.yaml","b.yaml"]'],
    ['mark_glob_as_read("--terragrunt-boundary=.", "none/[a-z]")', "[]"],
    ['contains(get_default_retryable_errors(), "(?s).*provider.*tcp.*timeout.*")', "true"],
  ])("evaluates %s", async (expression, want) => {
    const files = { "u/c/a.yaml": "", "u/c/d/b.yaml": "", "u/terragrunt.hcl": `inputs = { v = ${expression} }` };
    expect(await read(files)).toMatchObject({ errors: [], inputs: { v: want } });
  });

  it("merges an autoinclude file over the unit, and evaluates nothing that it replaces", async () => {
    const { unit, inputs, errors, top } = await read(
      {
        "u/terragrunt.values.hcl": "kept = 1",
        "u/terragrunt.hcl": `dependency "db" { config_path = values.db }
          inputs = merge({ kept = values.kept, id = values.id }, { tags = { a = 1 }, own = dependency.db.outputs.id })`,
        "u/terragrunt.autoinclude.hcl": `dependency "db" { config_path = "../db" }
          inputs = { id = dependency.db.outputs.id, tags = { b = 2 } }`,
      },
      { outputsOf: async () => objectValue({ id: stringValue("real") }) },
    );
    expect([errors, inputs]).toEqual([[], { kept: "1", id: "real", own: "real", tags: '{"b":2}' }]);
    expect(unit.dependencies.map(({ file }) => path.relative(top, file))).toEqual([path.join("db", "terragrunt.hcl")]);
  });

  const modules = "git::https://example.com/modules.git";
  it.each([
    [{ TG_SOURCE: "/local//app" }, `${modules}//db?ref=v1`, "/local//db"],
    [{ TG_SOURCE: "/local/" }, `${modules}?ref=v1`, "/local//modules"],
    [{ TG_SOURCE: "/local" }, "", undefined],
    [{ TG_SOURCE_MAP: `a=b,${modules}=/local` }, `${modules}//db?ref=v1`, "/local//db"],
    [{ TG_SOURCE_MAP: `${modules}=${modules}?ref=v2` }, `${modules}//db?ref=v1`, `${modules}//db?ref=v2`],
    [{ TG_SOURCE_MAP: "a=b" }, "../db", "../db"],
  ])("with %j takes the source %j for %j", async (env, source, want) => {
    expect((await read(`terraform { source = "${source}" }`, { env })).unit.source.text).toBe(want);
  });

  it("reports variable files and templates while the settings wait for outputs", async () => {
    const { top, unit } = await read({
      "t.tpl": "${host}",
      "u/terragrunt.hcl": `dependency "db" { config_path = "../db" }
        inputs = { text = templatefile("../t.tpl", dependency.db.outputs) }
        terraform {\nextra_arguments "x" {\ncommands = ["plan"]
          arguments = ["-var-file=../a.tfvars", "-var=h=\${dependency.db.outputs.host}"]\n}\n}`,
    });
    expect(unit.filesRead.map((file) => path.relative(top, file))).toEqual(["a.tfvars", "t.tpl", "u/terragrunt.hcl"]);
  });
});
