// @module-tag long
// Without a pin, landform accepts the syntax of later releases. That must change nothing that works in the state's release.
import { spawnSync } from "node:child_process";
import path from "node:path";
import process from "node:process";
import { describe, expect, it } from "vitest";
import { acceptanceRows } from "../../packages/base/dialect/src/later-syntax.js";
import { runInProcess } from "../run-tofu.js";
import { sandbox } from "../support/sandbox.js";

/** Each of these fails, or has another value, in some release. */
const expressions = {
  configuredProviderFunctions: ["provider::terraform::alias::encode_expr(1)"],
  formatUntypedNull: ['format("%v", null)', 'format("%s", null)', 'formatlist("%v", null)'],
  longUnicodeClassNames: [
    String.raw`regex("\\p{Letter}", "a")`,
    String.raw`regexall("\\p{Letter}", "a")`,
    String.raw`replace("a", "/\\p{Letter}/", "b")`,
  ],
  negativeElements: ['element(tolist(["a", "b"]), -1)'],
  negativeTupleElements: ['element(["a", "b"], -1)'],
  redundantNonsensitiveErrors: ['nonsensitive("a")'],
  shortCircuitOperators: ["false && [][0]", "true || [][0]"],
};

const output = (value, name = "o") => `output "${name}" {\nvalue = ${value}\n}\n`;
const caught = (value) => output(`try(${value}, "fallback")`);
const variable = (more = "") => `variable "v" {\ndefault = "./m"\n${more}\n}\n`;
const object = (body) => `resource "terraform_data" "a" {\n${body}\n}\n`;
const moduleCall = (body) => `module "m" {\n${body}\n}\n`;

/** Syntax around a `try`, or a name inside one, that Terraform 1.5 and 1.11 reject. It is true if 1.11 as a lower bound accepts it. */
const configurations = {
  actions: [caught("action.a.b"), false],
  backendVariables: [`${variable()}terraform {\nbackend "local" { path = try(var.v, "b") }\n}`, false],
  constModuleSources: [variable("const = true") + moduleCall('source = try(var.v, "./none")'), true],
  constVariables: [variable("const = true") + caught("var.v"), true],
  convertFunction: [caught('convert("1", number)'), true],
  deprecation: [variable('deprecated = "No."') + caught("var.v"), true],
  enabledArgument: [object("lifecycle { enabled = try(true, false) }"), false],
  moduleSourceVariables: [variable() + moduleCall('source = try(var.v, "./none")'), false],
  outputTypes: [output("try(1, 2)\ntype = string"), true],
  preventDestroyExpressions: [object("lifecycle { prevent_destroy = try(true, false) }"), false],
  providerForEach: ['provider "terraform" {\nalias = "a"\nfor_each = try({}, {})\n}', false],
  queries: [caught("list.a.b"), false],
  tofuObject: [caught("tofu.workspace"), false],
};

/** Rows about blocks, arguments and flags. They are checked outside every expression, so nothing catches their errors. */
const outsideExpressions =
  `commandAliases constMayBeConfidential deprecatedRootOutputs destroyArgument destroyFlagInState
  enabledCountsAsRepetition encryption ephemeralOverrides forgetsBeforeCreating forgettingIgnoresCreateFirst
  ignoreNestedDeprecations importKeyExpressions jsonInto languageBlock lifecycleDestroy markedDynamicForEach mirrorOptions
  mockFunctions ociRegistries providerInstanceKeys registryProtocolsBlock rootConfigurationAliases showTargetOptions
  stateVariableFlags testEphemeralOutputs trustedMirrorHashes viewOptions`.split(/\s+/);

it("considers every row", () => {
  const tested = [...Object.keys({ ...expressions, ...configurations }), "earlyVariables", "testFileVariables"];
  expect([...tested, ...outsideExpressions].sort()).toEqual([...acceptanceRows].sort());
});

const env = { TF_INPUT: "0", TF_CLI_ARGS: "-no-color", CHECKPOINT_DISABLE: "1", PATH: process.env.PATH };

function real(program) {
  return async (cwd, args) => {
    const { status, stdout, stderr } = spawnSync(program, args, { cwd, env, encoding: "utf8" });
    return { code: status, stdout, stderr };
  };
}

function ours(name) {
  return (directory, args) => {
    const previous = process.cwd();
    process.chdir(directory);
    return runInProcess([name, ...args], env).finally(() => process.chdir(previous));
  };
}

/** A directory that `version` has applied. `run` gives the result of the last command, or of the first that fails. */
function rootOf(version, tool, files) {
  const state = JSON.stringify({ version: 4, terraform_version: version, serial: 1, lineage: "a" }, undefined, 2);
  const { directory } = sandbox({ ".git": "", "terraform.tfstate": state, "m/empty.tf": "", ...files });
  return async function run(line, ...rest) {
    const result = await tool(directory, line.split(" "));
    return result.code === 0 && rest.length > 0 ? run(...rest) : result;
  };
}

function findRelease(version) {
  const programs = ["terraform", ...(process.env.LANDFORM_OTHER_TERRAFORMS ?? "").split(path.delimiter)].filter(
    Boolean,
  );
  return programs.find((each) =>
    spawnSync(each, ["version"], { env, encoding: "utf8" }).stdout?.includes(`v${version}\n`),
  );
}

/** Outputs that catch the error of `expression` in each kind of place. */
function placesOf(expression, index, version) {
  const template = `"\${path.module}/${index}.tpl"`;
  const places = {
    try: `try(${expression}, "fallback")`,
    can: `can(${expression})`,
    second: `try([][0], ${expression}, "fallback")`,
    nested: `try(try(${expression}), "fallback")`,
    loop: `try([for each in [1] : ${expression}][0], "fallback")`,
    around_template: `try(templatefile(${template}, {}), "fallback")`,
    in_template: `templatefile("\${path.module}/${index}.try.tpl", {})`,
    ...(version !== "1.5.7" && {
      namespace: `core::try(${expression.replace(/^\w+\(/, "core::$&")}, "fallback")`,
      around_string: `try(templatestring(local.text${index}, {}), "fallback")`,
    }),
  };
  const outputs = Object.entries(places).map(([place, value]) => output(value, `${place}_${index}`));
  return {
    [`${index}.tf`]: `locals { text${index} = file(${template}) }\n${outputs.join("")}`,
    [`${index}.tpl`]: `\${${expression}}`,
    [`${index}.try.tpl`]: `\${${places.try}}`,
  };
}

const lockedFile = { "secrets.auto.tfvars": "\0GITCRYPT\0" };

for (const [version, name] of [
  ["1.5.7", "landform"],
  ["1.11.4", "landform"],
  ["1.11.4", "terraform"],
]) {
  const program = findRelease(version);
  describe.skipIf(program === undefined)(`${name} beside ${version} (needs terraform ${version})`, () => {
    const onBoth = async (files, ...lines) => ({
      theirs: await rootOf(version, real(program), files)(...lines),
      ours: await rootOf(version, ours(name), files)(...lines),
    });
    // Terraform 1.5 cannot parse a namespace.
    const all = Object.values(expressions)
      .flat()
      .filter((each) => version !== "1.5.7" || !each.includes("::"));

    it.each(["root", "child"])("catches the same errors in a %s module", async (where) => {
      const texts = all.flatMap((expression, index) => Object.entries(placesOf(expression, index, version)));
      const files = Object.fromEntries(texts.map(([file, text]) => [where === "root" ? file : `m/${file}`, text]));
      const call = where === "root" ? "" : moduleCall('source = "./m"') + output("module.m");
      const lines = ["init", "plan -out=saved", "show -json saved"];
      const results = await onBoth({ ...files, "main.tf": call }, ...lines);
      const [want, got] = [results.theirs, results.ours].map(({ code, stdout, stderr }) => {
        expect(code, stderr).toBe(0);
        return JSON.parse(stdout).output_changes;
      });
      expect(got).toEqual(want);
    });

    it.each(Object.entries(configurations))("lets no try hide that %s is missing", async (row, [text, isAccepted]) => {
      const results = await onBoth({ "main.tf": text }, "init", "plan");
      expect(results.theirs.code).toBe(1);
      expect(results.ours.stdout).not.toContain("fallback");
      expect(results.ours.code, `${row}: ${results.ours.stderr}`).toBe(isAccepted && version === "1.11.4" ? 0 : 1);
    });

    it.each(["init", "validate", "get", "providers", "graph", "plan"])(
      "%s treats a locked file alike",
      async (line) => {
        const results = await onBoth({ "main.tf": variable() + caught("var.v"), ...lockedFile }, line);
        expect(results.ours.code, results.ours.stderr).toBe(results.theirs.code);
      },
    );

    it.each(version === "1.5.7" ? [] : ["test -var=a=outside"])("gives the same values to %s", async (line) => {
      const test = `variables {
          a = "file"
          b = try(var.a, "fallback")
          c = try(element(["a", "b"], -1), "fallback")
        }
        run "r" {
          variables { d = var.a }
          assert {
            condition = [var.a, var.b, var.c, var.d, can(true || [][0])] == ["file", "outside", "fallback", "file", false]
            error_message = "Wrong."
          }
        }`;
      const main = [..."abcd"].map((each) => `variable "${each}" {}\n`).join("");
      const results = await onBoth({ "main.tf": main, "a.tftest.hcl": test }, line);
      expect([results.theirs.code, results.ours.code], results.ours.stderr).toEqual([0, 0]);
    });

    it("rejects format of null only where the release does", async () => {
      const results = await onBoth(
        { "main.tf": 'locals { a = [format("%s", null), formatlist("%d", null)] }' },
        "plan",
      );
      expect(results.ours.code, results.ours.stderr).toBe(results.theirs.code);
    });
  });
}

describe("an unpinned link", () => {
  const link = (files) => rootOf("1.11.4", ours("terraform"), files);

  it.each([
    ["false && [][0]", "false"],
    ['element(["a", "b"], -1)', '"b"'],
    ['format("%v", null)', '"null"'],
    [String.raw`regex("\\p{Letter}", "a")`, '"a"'],
    ['try(convert("1", number), 0)', "1"],
    ["try(local.outside, 0)", '"b"'],
    [
      '[try(element(["a", "b"], -1), "x"), element(["a", "b"], -1), try(element(["a", "b"], -1), "x")]',
      '["x","b","x"]',
    ],
  ])("computes %s", async (expression, want) => {
    const run = link({ "main.tf": `locals { outside = element(["a", "b"], -1) }\n${output(expression)}` });
    expect((await run("apply -auto-approve", "output -json o")).stdout.trim()).toBe(want);
  });

  it.each([
    { what: "nothing is given", declared: "", option: "" },
    { what: "the file has a variable block", declared: 'variable "c" { default = 1 }', option: " -var=a=outside" },
  ])("lets a test file's variables see each other if $what", async ({ declared, option }) => {
    const test = `${declared}\nvariables {\na = "file"\nb = var.a\n}
      run "r" {\nassert {\ncondition = var.b == "file"\nerror_message = "Wrong."\n}\n}`;
    const run = link({ "main.tf": 'variable "a" {}\nvariable "b" {}', "a.tftest.hcl": test });
    expect(await run(`test${option}`)).toMatchObject({ code: 0 });
  });
});

describe("a locked variable file", () => {
  const backend = (value) => `${variable()}terraform {\nbackend "local" { path = ${value} }\n}`;
  const source = (value, more) => variable(more) + moduleCall(`source = ${value}`);
  const borrowed = { "landform.hcl": 'features = ["backend_variables"]' };
  it.each([
    { what: "a constant with a default", main: source("var.v", "const = true") },
    { what: "a backend's variable", main: backend("var.v"), files: borrowed },
    { what: "a backend's variable inside try", main: backend('try(var.v, "b")'), files: borrowed },
    { what: "a backend's variable inside can", main: backend('can(var.v) ? "a" : "b"'), files: borrowed },
    { what: "a pin of a release that reads it", main: variable(), files: { ".terraform-version": "1.15.5" } },
    { what: "a state of a release that reads it", main: variable(), version: "1.15.5" },
    { what: "a source inside try", main: source('try(var.v, "./m")'), name: "landform", version: "1.7.10" },
  ])("fails init with $what", async ({ main, files, name = "terraform", version = "1.11.4" }) => {
    const lock = name === "landform" && {
      ".terraform.lock.hcl": '# This file is maintained automatically by "tofu init".',
    };
    const result = await rootOf(version, ours(name), { "main.tf": main, ...lockedFile, ...lock, ...files })("init");
    expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining("secrets.auto.tfvars") });
  });

  it("does not fail init if the backend reads no variable", async () => {
    const run = rootOf("1.11.4", ours("terraform"), {
      "main.tf": backend('"terraform.tfstate"'),
      ...lockedFile,
      ...borrowed,
    });
    expect(await run("init", "validate")).toMatchObject({ code: 0 });
  });
});

describe("a module with only .tofu files", () => {
  const warnings = async (dialect, files, line) => {
    const run = rootOf("1.11.4", ours("landform"), { "landform.hcl": `dialect = "${dialect}"`, ...files });
    if (line !== "init") await run("init");
    const { stdout, stderr } = await run(line);
    return `${stdout}${stderr}`.split("Module has only OpenTofu files").length - 1;
  };
  const calls = 'module "a" { source = "./t" }\nmodule "b" { source = "./t" }';
  const test = 'run "r" {}';

  it.each([
    ...["init", "validate", "validate -json", "test"].map((line) => [line, { "a.tofu": "", "a.tftest.hcl": test }]),
    ...["init", "validate", "plan", "test"].map((line) => [
      line,
      { "a.tf": calls, "t/a.tofu": "", "a.tftest.hcl": test },
    ]),
    ["validate", { "a.tofu.json": "{}" }],
    ["validate", { "a.tf": 'module "a" {\nsource = "./t"\nv = 1\n}', "t/a.tofu": 'variable "v" {}' }],
    ["test", { "a.tf": "", "t/a.tofu": "", "a.tftest.hcl": 'run "r" {\nmodule { source = "./t" }\n}' }],
  ])("gets one warning from %s with %j", async (line, files) => {
    expect(await warnings("terraform-1.15", files, line)).toBe(1);
  });

  it.each([
    ["tofu", { "a.tofu": "" }],
    ["terraform", { "a.tofu": "", "a.tf": "" }],
    ["terraform", { ".a.tofu": "" }],
    ["terraform", {}],
  ])("gets none in %s with %j", async (dialect, files) => {
    expect(await warnings(dialect, files, "validate")).toBe(0);
  });
});
