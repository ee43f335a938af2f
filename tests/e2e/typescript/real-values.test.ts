// @module-tag long
import { rmSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { librarySandbox, runProgram } from "../../support/library-program.js";
import { sandbox } from "../../support/sandbox.js";
import { warmSandboxes } from "./warm-sandbox.js";
import { failureOf } from "./with-project.js";

const warmSandbox = warmSandboxes();

const imports = `import { asset, assets, component, compute, count, each, expr, known, map, output, ref, removed, resource, t, terraform, variable } from "landform/config";\n`;
const apply = ["apply", "-auto-approve"];

async function run(box, argv, env = {}) {
  const { code, stdout, stderr } = await box.run([argv[0], "-no-color", ...argv.slice(1)], { env });
  return { code, text: (stdout + stderr).replace(/\s+/g, " ") };
}
const fails = (text) => ({ code: 1, text: expect.stringContaining(text) });
const outputs = (box) =>
  Object.fromEntries(
    Object.entries(JSON.parse(box.read("terraform.tfstate")).outputs).map(([name, { value }]) => [name, value]),
  );

describe("known", () => {
  it.each(["tofu", "terraform"])("gives variables and the workspace in the dialect %s", async (dialect) => {
    const box = sandbox({
      "main.tf": 'variable "zones" { default = { all = ["a", "b"] } }',
      "main.tf.ts": `${imports}const stage = known(variable("stage", { type: t.string }));
        if (stage === "prod") resource("terraform_data", "guard", {});
        output("all", [stage, known(ref("var.zones").all).length, known(ref("terraform.workspace"))]);`,
    });
    const env = { LANDFORM_DIALECT: dialect };
    expect(await run(box, ["init"], env)).toEqual({ code: 0, text: expect.stringContaining("not run to its end") });
    expect(await run(box, ["validate"], env)).toEqual(fails("known needs the value of var.stage"));
    expect(await run(box, ["plan", "-var=stage=prod", "-out=saved"], env)).toMatchObject({ code: 0 });
    expect(await run(box, ["apply", "saved"], env)).toMatchObject({ code: 0 });
    expect(outputs(box)).toEqual({ all: ["prod", 2, "default"] });
    expect(await box.run(["state", "list"], { env })).toMatchObject({ code: 0, stdout: "terraform_data.guard\n" });
    expect(await run(box, [...apply, "-input=false"], env)).toMatchObject({ code: 1 });
    expect(await box.run(["synth"], { env: { ...env, TF_VAR_stage: "a" } })).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("main.tf.ts line 2"),
    });
  });

  it("gives each run of a test its own variables", async () => {
    const runOf = (stage, want) =>
      `run "${stage}" {\n variables {\n stage = "${stage}"\n }\n assert {\n condition = output.all == "${want}"\n error_message = "no"\n }\n}\n`;
    const box = warmSandbox({
      "main.tf.ts": `${imports}const stage = known(variable("stage", { type: t.string }));
        const size = known(variable("size", { type: t.number }));
        output("all", stage === "prod" ? resource("terraform_data", "guard", { input: \`x\${size + 1}\` }).output : stage);`,
      "main.tftest.hcl": `variables {\n size = "2"\n}\n${runOf("dev", "dev")}${runOf("prod", "x3")}`,
    });
    expect(await run(box, ["test"])).toEqual({ code: 0, text: expect.stringContaining("2 passed") });
  });
});

describe("compute", () => {
  it("runs during the plan or the apply of a saved plan, and keeps sensitivity", async () => {
    const source = `${imports}const id = resource("terraform_data", "id", { input: "late" });
      const secret = variable("secret", { default: "hunter22", sensitive: true });
      const many = resource("terraform_data", "many", { for_each: compute(variable("n", { default: 2 }), (n) => new Set(["a", "b", "c"].slice(0, n))), input: compute(each.key, async (key) => key.repeat(2)) });
      output("many", map(many, (one) => one.output));
      output("late", compute({ text: \`\${id.output}!\` }, ({ text }) => [...text].reverse().join("")));
      output("secret", compute(secret, (text) => text.toUpperCase()), { sensitive: true });`;
    const box = sandbox({ "main.tf.ts": source });
    const planned = await run(box, ["plan", "-out=saved"]);
    expect(planned.text).toMatch(/input = "bb".*late = \(known after apply\).*secret = \(sensitive value\)/);
    expect(await run(box, ["show", "saved"])).toMatchObject({ code: 0 });
    box.write({ "main.tf.ts": source.replace("reverse()", "sort()") });
    expect(await run(box, ["apply", "saved"])).toEqual(fails("differs from the saved plan"));
    rmSync(path.join(box.directory, "main.tf.ts"));
    expect(await run(box, ["apply", "saved"])).toEqual(fails("program of the saved plan is missing"));
    box.write({ "main.tf.ts": source });
    expect(await run(box, ["apply", "saved"])).toMatchObject({ code: 0 });
    expect(outputs(box)).toEqual({ many: ["aa", "bb"], late: "!etal", secret: "HUNTER22" });
  });

  it("applies a saved plan whose program declares in another order", async () => {
    const box = sandbox({
      "main.tf.ts": `${imports}const id = resource("terraform_data", "id", { input: "x" }), all = {};
        for (const name of process.env.ORDER) {
          const keys = compute(id.output, (real) => ({ [name]: 1, [real]: 2, A: 3 }));
          all[name] = compute(keys, (real) => Object.keys(real).join(""));
          const own = resource("terraform_data", name, { input: map([name], (item) => compute(item, (real) => real + name)) });
          if (own.id) output(name, own.output);
          compute(own.id, () => {});
        }
        output("all", all);`,
    });
    await run(box, ["plan", "-out=saved"], { ORDER: "abc" });
    expect(await run(box, ["apply", "saved"], { ORDER: "abd" })).toEqual(fails("differs from the saved plan"));
    expect(await run(box, ["apply", "saved"], { ORDER: "cab" })).toMatchObject({ code: 0 });
    expect(outputs(box)).toEqual({ a: ["aa"], b: ["bb"], c: ["cc"], all: { a: "axA", b: "bxA", c: "cxA" } });
  });

  it("rejects a result that differs from the saved plan's", async () => {
    const box = sandbox({
      "main.tf.ts": `${imports}output("a", compute("value", (name) => process.env[name.toUpperCase()]));`,
    });
    await run(box, ["plan", "-out=saved"], { VALUE: "1" });
    expect(await run(box, ["apply", "saved"], { VALUE: "2" })).toEqual(fails("gave another result than before"));
  });

  const late = `${imports}const stage = process.env.STAGE, id = resource("terraform_data", "id", { input: "x" }).output;\n`;

  it("runs a worker in each of several roots", async () => {
    const source = `${imports}import { Worker } from "node:worker_threads";
      new Worker("require('worker_threads').parentPort.postMessage(process.env.STAGE)", { eval: true }).on("message", (text) => output("a", text));`;
    const box = sandbox({ "app/main.tf.ts": source });
    expect(await run(box, [...apply, "-all"], { STAGE: "prod" })).toEqual({
      code: 0,
      text: expect.stringContaining('a = "prod"'),
    });
  });

  it("applies a saved plan in another checkout, with other temporary files", async () => {
    const source = `${late}import fs from "node:fs"; import os from "node:os";
      const here = import.meta.dirname, scratch = fs.mkdtempSync(os.tmpdir() + "/scratch");
      process.on("exit", () => fs.rmdirSync(scratch));
      output("a", compute(id, (real) => [real, fs.existsSync(here), fs.existsSync(scratch)]));`;
    const box = sandbox({ "one/main.tf.ts": source, "deep/two/main.tf.ts": source });
    await box.run(["-chdir=one", "plan", "-out=../saved"]);
    expect(await box.run(["-chdir=deep/two", "apply", "../../saved"])).toMatchObject({ code: 0, stderr: "" });
    expect(JSON.parse(box.read("deep/two/terraform.tfstate")).outputs.a.value).toEqual(["x", true, true]);
  });
});

it.each([
  ["{ filename: later().path }", 'A promise has no member "path". Await it first.'],
  ["(({ path }) => path)(later())", 'A promise has no member "path". Await it first.'],
  ["{ ...later() }", "A promise has no members to list or spread. Await it first."],
  ['id.split("-")[0]', "Write fn.split(separator, text)[index], or compute("],
  ['(id + "").startsWith("a")', "Write fn.startswith(text, prefix), or compute("],
])("says what to write in place of %s", async (code, advice) => {
  const box = sandbox({
    "main.tf.ts": `${imports}const later = async () => ({ path: "a" }), { id } = resource("terraform_data", "a", {});
      output("a", ${code});`,
  });
  const failure = await failureOf(box, "plan");
  expect(failure).toContain(advice);
  expect(failure).toContain("main.tf.ts line 3");
});

describe("what a program takes for granted", () => {
  it("does not keep a partial destroy from being finished", async () => {
    const box = warmSandbox({
      "main.tf": 'provider "random" {}',
      "main.tf.ts": `${imports}void (resource("random_pet", "a", { for_each: ["x", "y"] }).y.id != null);`,
    });
    await run(box, ["init"]);
    await run(box, apply);
    await run(box, ["destroy", "-auto-approve", '-target=random_pet.a["y"]']);
    expect((await run(box, ["destroy", "-auto-approve"])).text).toContain("Resources: 1 destroyed");
  });

  it("is verified with the refreshed state before a destroy uses a provider's settings", async () => {
    const box = sandbox({
      "package.json": '{ "landform": { "providers": { "test/demo": "./provider.ts" } } }',
      "provider.ts": `import { attr, defineProvider, defineResource } from "landform/provider-sdk";
        const schema = { text: attr.string({ optional: true, onChange: "replace" }) };
        const thing = defineResource({ type: "demo_thing", schema, create: ({ planned }) => planned, read: () => ({ text: null }), delete() {} });
        export default defineProvider({ name: "demo", version: "1.0.0", schema, resources: [thing] });`,
      "main.tf.ts": `${imports}import { provider } from "landform/config";
        terraform({ required_providers: { demo: { source: "test/demo" } } });
        const a = resource("demo_thing", "a", { text: "set" });
        resource("demo_thing", "b", { provider: provider("demo", { alias: "b", text: a.text != null ? "one" : "other" }) });`,
    });
    expect(await run(box, apply)).toMatchObject({ code: 0 });
    expect(await run(box, ["destroy", "-auto-approve"])).toEqual(fails("is null, but the program went on"));
    expect(await run(box, ["destroy", "-auto-approve", "-refresh=false"])).toMatchObject({ code: 0 });
  });
});

describe("the library", () => {
  it("checks, refuses and names", async () => {
    const cases = {
      // What a program assumes about each, count and a loop's variable is verified for every instance.
      'resource("terraform_data", "a", { for_each: { x: 1, y: null }, input: each.value != null });':
        "each.value is null",
      'output("a", map(variable("l", { default: [1, null] }), (n) => n !== null));': "is null",
      "each.value != null;": "no block with for_each",
      'output("a", compute([], () => resource("terraform_data", "b", {})));': "not inside of compute",
      'output("a", compute(variable("s", { default: "hunter22", sensitive: true }), JSON.parse), { sensitive: true });':
        "could quote a sensitive input",
      'known(variable("s", { default: "x", sensitive: true }));': "would return it as a plain value",
      'known(resource("terraform_data", "a", {}).id);': "is not known yet",
      'resource("terraform_data", "a", {}, { protect: true });': "too many arguments",
      'removed({ from: "a_b.c", destroy: false, force: true });': "force",
      "process.exitCode = 1;": "process.exitCode",
      "(async () => { throw new Error('no'); })().catch((error) => error.stack || console.error(error));": "failed: no",
      "await Promise.reject(new Error('no')).catch((error) => error.stack || console.error(error));": "failed: no",
      "setTimeout(() => { throw new Error('late'); });": "failed: late",
      'import { missing } from "./lib/a.js"; output("a", [missing]);': 'no export named "missing"',
      'import { acl } from "./lib/b.cjs"; acl(variable("b", { default: false }));': "lib/b.cjs line 1",
      'output("a", `${() => 1}`);': "source text of a function",
      'output("a", btoa(`${() => 1}`));': "source text of a function",
      'output("a", btoa((() => 1).toString()));': "source text of a function",
      'output("a", btoa(require("text").of(() => 1)));': "source text of a function",
      'import { team } from "@lib/a"; output("a", team);': '{"a":"web"}',
      'import { greet } from "parts"; greet("a");': '{"a":"hello"}',
      'const s = variable("s", { default: "x" }); output("a", expr`"app-${s}"`);': '{"a":"app-x"}',
      'for (const { name, path } of assets("lib")) component(name, () => output("path", path));': '"a-ts-',
      'output("a", process.env.GIVEN);': '{"a":"yes"}',
      'output("a", String(require("child_process").execFileSync(process.execPath, ["-p", "process.env.GIVEN"])));':
        "yes",
      'process.env.STAGE = variable("s", { default: "x" });': "another process reads it",
      'output("a", process.stdin.isTTY === true);': '{"a":false}',
      'output("a", (await require("plugins").load("node:os")).EOL.length > 0);': '{"a":true}',
      'require("zlib").gzip("x", () => output("a", 1));': '{"a":1}',
      'new (require("worker_threads").Worker)("", { eval: true }).on("exit", () => output("a", 1));': '{"a":1}',
      'process.once("beforeExit", () => output("a", 1));': "at the end of the file",
      'if (import.meta.main && require.main === module) output("a", 1);': '{"a":1}',
      'import { names } from "./cycle/a.js"; output("a", names);': '"prefix" of "./a.js" has no value yet',
      'import { Site } from "./old/site.js"; output("a", { ...new Site("web") });':
        '{"a":{"id":1,"name":"web","url":"web.test"}}',
    };
    const box = librarySandbox({
      "infra/lib/a.ts": 'export const team = "web";',
      "infra/cycle/a.ts": 'import { name } from "./b.js"; export const prefix = "p", names = [name];',
      "infra/cycle/b.ts": 'import { prefix } from "./a.js"; export const name = prefix;',
      "infra/old/tsconfig.json": '{ "compilerOptions": { "target": "es2020" } }',
      "infra/old/site.ts":
        'class Base { id = 1; } export class Site extends Base { id: number; url = this.name + ".test"; constructor(public name: string) { super(); } }',
      "infra/lib/b.cjs": 'exports.acl = (open) => (open ? "public" : "private");',
      "infra/tsconfig.json":
        '{ "extends": "./missing.json", /* aliases */ "compilerOptions": { "paths": { "@lib/*": ["./lib/*"], } } }',
      "infra/node_modules/plugins/index.js": "exports.load = (name) => { return import(name); };",
      "infra/node_modules/text/index.js": "exports.of = (value) => String(value);",
      "infra/node_modules/parts/index.js":
        'const { output } = require("landform/config"); exports.greet = (name) => output(name, "hello");',
    });
    const lines = await runProgram(
      box,
      `import { open } from "landform";
      for (const source of ${JSON.stringify(Object.keys(cases))}) {
        const files = { "main.tf.ts": ${JSON.stringify(imports)} + source };
        const applied = open({ directory: "infra", files, env: { GIVEN: "yes" } }).then((project) => project.apply());
        console.log(await applied.then(({ outputs }) => JSON.stringify(outputs), (error) => error.message.replace(/\\s+/g, " ")));
      }`,
    );
    expect(lines).toEqual(Object.values(cases).map((text) => expect.stringContaining(text)));
  });

  it("runs an inline program with the same checks", async () => {
    const box = librarySandbox({
      "parts.mjs": `import { variable } from "landform/config";\nexport function acl() { return variable("open", { default: false }) ? "public" : "private"; }`,
    });
    const lines = await runProgram(
      box,
      `import { open } from "landform";
      import { compute, known, output, resource, variable } from "landform/config";
      import { acl } from "./parts.mjs";
      const suffix = "!";
      let runs = 0;
      class Box { #id = resource("terraform_data", "box", { input: "in" }); label() { return this.#id.output + suffix; } }
      const programs = [
        async ({ env }) => output("a", [env.STAGE, known(variable("n")) + 1, compute(new Box().label(), (text) => text.length)]),
        () => output("a", acl()),
        () => void runs++,
      ];
      for (const program of programs) {
        const applied = open({ program, env: { STAGE: "dev" }, variables: { n: 1 } }).then((project) => project.apply());
        console.log(await applied.then(({ outputs }) => JSON.stringify(outputs), (error) => error.message.replace(/\\s+/g, " ")));
      }`,
    );
    expect(lines).toEqual([
      '{"a":["dev",2,3]}',
      expect.stringContaining("var.open has no value"),
      expect.stringContaining("cannot assign to the variables around it"),
    ]);
  });
});

it.each([
  ["main.tf.mts", { code: 0, text: expect.stringContaining("a = 1") }],
  ["main.tf.js", fails("only *.tf.ts files are run")],
])("runs or refuses %s", async (name, want) => {
  expect(await run(warmSandbox({ [name]: `${imports}output("a", 1);` }), ["plan"])).toEqual(want);
});

it("reads the state although the program fails", async () => {
  const box = sandbox({ "main.tf.ts": `${imports}output("a", 1);\nif (process.env.FAIL) process.exitCode = 1;` });
  await run(box, apply);
  expect(await run(box, apply, { FAIL: "1" })).toEqual(fails("process.exitCode"));
  expect(await run(box, ["output", "a"], { FAIL: "1" })).toEqual({ code: 0, text: "1 " });
});

it("links roots through a template with a variable", async () => {
  const box = warmSandbox({
    "net/main.tf": 'output "id" { value = "n1" }',
    "app/main.tf.ts": `import { data, output, variable } from "landform/config";
      const path = \`../\${variable("upstream", { default: "net" })}/terraform.tfstate\`;
      output("id", data("terraform_remote_state", "net", { backend: "local", config: { path } }).outputs.id);`,
  });
  expect(await run(box, ["plan", "-all"])).toEqual({ code: 0, text: expect.stringMatching(/app.*id = "n1"/) });
});

describe("a program that fails", () => {
  const declared = `${imports}import { module } from "landform/config"; module("part", { source: "./part" });`;
  const files = { "part/main.tf": 'output "name" { value = 1 }' };

  it.each([
    `${declared} throw new Error("broken");`,
    `${declared} terraform({ backend: { local: {} } }); await import("./absent.js");`,
    `${declared} const = 1;`,
  ])("does not stop init and types, or drop a locked provider: %s", async (source) => {
    const lock = 'provider "registry.opentofu.org/hashicorp/random" {\n  version = "3.7.2"\n}\n';
    const box = warmSandbox({ ...files, "main.tf.ts": source });
    const warned = { code: 0, text: expect.stringContaining("not run to its end") };
    expect([await run(box, ["init"]), await box.run(["types"])]).toMatchObject([warned, { code: 0 }]);
    expect(await run(box, ["plan"])).toMatchObject({ code: 1 });
    box.write({ ".terraform.lock.hcl": lock });
    await run(box, ["init"]);
    expect(box.read(".terraform.lock.hcl")).toContain("3.7.2");
  });

  it("stops init, but not types, before it has declared its backend", async () => {
    const box = warmSandbox({ "main.tf.ts": `${imports}JSON.parse("{"); terraform({ backend: { local: {} } });` });
    expect([await box.run(["init"]), await box.run(["types"])]).toMatchObject([{ code: 1 }, { code: 0 }]);
  });
});
