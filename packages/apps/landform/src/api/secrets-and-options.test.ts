import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { inspect } from "node:util";
import { describe, expect, it, onTestFinished } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";
import { temporaryDirectory } from "../../../../../tests/support/directories.mjs";
import { open } from "../index.js";

useOwnFolders();

async function inMemory(text, options = {}) {
  const project = await open({ files: { "main.tf": text }, env: { TF_CLI_CONFIG_FILE: undefined }, ...options });
  onTestFinished(() => project.close());
  return project;
}

describe("errors about confidential values", () => {
  const variables = { text: "hunter2 x", ephemeral: "hunter3", list: ["hunter4"], map: { hunter5: "hunter6" } };
  const declarations = Object.keys(variables)
    .map((name) => `variable "${name}" { ${name === "ephemeral" ? name : "sensitive"} = true }\n`)
    .join("");

  it.each([
    ["cidrhost(var.text, 1)", "invalid CIDR address: (sensitive value)."],
    ["parseint(var.text, 10)", "cannot parse (sensitive value) as"],
    [`yamldecode("a: *\${var.ephemeral}")`, "no anchor (sensitive value) is"],
    [`timeadd(substr(var.text, 0, 3), "1h")`, "(sensitive value)"],
    ["lookup({ a = 1 }, var.ephemeral)", "has no attribute (sensitive value)."],
    ["try(parseint(var.text, 10))", "cannot parse (sensitive value) as"],
    ["{ for x in [var.text, var.text] : x => 1 }", "The key (sensitive value) occurs"],
    ["[for x in var.list : tonumber(x)]", "cannot convert (sensitive value) to"],
    ["[for x in var.list : [for y in [upper(x)] : y + 1]]", "a number is required"],
    ["[for key, value in var.map : key.name]", 'no attribute "name"'],
    ['lookup({ a = var.text }, "public")', 'has no attribute "public"'],
  ])("%s", async (expression, want) => {
    const project = await inMemory(`${declarations}locals { a = ${expression} }`, { variables });
    const error = await project.plan().catch((thrown) => thrown);
    expect(error.diagnostics[0].detail).toContain(want);
    expect(error.message + JSON.stringify(error.diagnostics)).not.toMatch(/hun/i);
  });
});

it("logs no stored output that comes from a sensitive value of the roots file", async () => {
  const files = {
    "landform.roots.hcl": 'root "app" { variables = { key = sensitive("hunter2") } }',
    "app/main.tf": 'variable "key" {}\noutput "key" { value = var.key }\noutput "size" { value = 1 }',
  };
  const directory = temporaryDirectory(files, onTestFinished);
  const project = await open({ directory, root: "app", env: { TF_CLI_CONFIG_FILE: undefined } });
  onTestFinished(() => project.close());
  await project.apply();
  const outputs = await project.outputs();
  expect(inspect(outputs)).toBe("{ key: '<sensitive>', size: 1 }");
  expect(outputs).toEqual({ key: "hunter2", size: 1 });
});

it("masks the secrets option in the outputs after an apply", async () => {
  let printed = "";
  const onOutput = (text) => (printed += text);
  const project = await inMemory('output "url" { value = "db://hunter2@host" }', { secrets: ["hunter2"], onOutput });
  expect((await project.apply()).outputs.url).toBe("db://hunter2@host");
  expect(printed).toContain("url = <sensitive>");
  expect(printed).not.toContain("hunter2");
});

it.each([
  [{ replace: ["module.a"] }, 'Invalid force-replace address "module.a"'],
  [{ replace: ["data.a.b"] }, 'Invalid force-replace address "data.a.b"'],
  [{ limits: [{ pattern: "terraform_data", parallel: 1 }] }, "Invalid option"],
  [{ limits: [{ pattern: "terraform_data", parallelism: 0 }] }, "Invalid option"],
  [{ limits: [{ pattern: "a b", retries: 1 }] }, "Invalid option"],
  [{ mode: "refresh-only", refresh: false }, "Invalid option"],
  [{ limits: [{ timeoutMs: 1 }] }, "Invalid option"],
])("refuses %j, as the command line does", async (options, summary) => {
  const project = await inMemory('resource "terraform_data" "a" {}');
  await expect(project.plan(options)).rejects.toMatchObject({ diagnostics: [{ summary }] });
});

describe("copies of secrets in messages", () => {
  const secret =
    'variable "s" {\n sensitive = true\n default = "hunter2"\n}\nresource "terraform_data" "a" { input = var.s }\n';

  it.each([
    ["a provider's error", 'resource "time_static" "t" { rfc3339 = sensitive("hunter3") }'],
    ["a data source's error", 'data "local_file" "f" { filename = sensitive("hunter3") }'],
    ["a function's error", 'output "n" { value = tonumber(terraform_data.a.output) }'],
    [
      "a condition",
      'check "c" {\n assert {\n condition = terraform_data.a.output == ""\n error_message = terraform_data.a.output\n}\n}',
    ],
    [
      "a provisioner",
      `resource "terraform_data" "b" {\n provisioner "local-exec" { command = "echo \${terraform_data.a.output}; exit 1" }\n}`,
    ],
  ])("%s", async (_, text) => {
    const seen = [];
    const project = await inMemory(secret + text, { onEvent: (event) => seen.push(event) });
    await project.apply().catch((error) => seen.push(error.diagnostics));
    expect(JSON.stringify(seen)).toContain("sensitive");
    expect(JSON.stringify(seen)).not.toContain("hunter");
  });

  it("the secrets option in an import", async () => {
    const seen = [];
    const project = await inMemory(secret, { secrets: ["hunter2"], onEvent: (event) => seen.push(event) });
    await project.import("terraform_data.a", "db-hunter2");
    expect(seen).toContainEqual(expect.objectContaining({ id: "db-(sensitive value)" }));
    expect(JSON.stringify(seen)).not.toContain("hunter");
  });

  it("masks the secrets option in values, and not in the words around them", async () => {
    let printed = "";
    const text =
      'resource "terraform_data" "a" {\n input = "destroy"\n provisioner "local-exec" { command = "echo complete" }\n}';
    const project = await inMemory(text, { secrets: ["destroy", "complete"], onOutput: (each) => (printed += each) });
    await project.apply();
    expect(printed).toContain("input  = (sensitive value)");
    expect(printed).toContain("(local-exec): (sensitive value)");
    expect(printed).toMatch(/0 to destroy\..*Creation complete after.*Apply complete!/s);
  });
});

it("refuses a saved plan that was made with other variables than those of open", async () => {
  const text = 'variable "v" {}\noutput "v" { value = var.v }';
  const directory = mkdtempSync(path.join(tmpdir(), "landform-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const [first, second] = [
    await inMemory(text, { directory, variables: { v: "1" } }),
    await inMemory(text, { directory, variables: { v: "9" } }),
  ];
  const saved = await (await first.plan({ variables: { v: "2" } })).bytes();
  await expect(second.apply(saved)).rejects.toThrow(/variable/);
  expect((await first.apply(saved)).outputs).toEqual({ v: "2" });
});

it("hides the whole copy of a map that has a secret as a key", async () => {
  let printed = "";
  const text = `variable "s" { sensitive = true }
    resource "terraform_data" "a" { input = { (var.s) = 1 } }
    output "o" { value = terraform_data.a.output }`;
  const project = await inMemory(text, { variables: { s: "hunter2" }, onOutput: (each) => (printed += each) });
  await project.apply();
  const plan = await project.plan({ mode: "destroy" });
  expect(printed).toContain("o = <sensitive>");
  expect([printed, await plan.markdown(), await plan.html(), plan.redactedJsonText()].join()).not.toContain("hunter2");
});
