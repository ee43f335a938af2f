import { stringFromBytes } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { parseConfig } from "@landform/hcl";
import { expect, it, vi } from "vitest";
import { planned } from "../testing/engine-fixture.js";
import { valueOfData } from "../testing/value-of-data.js";
import { checkProvisionersForDamage } from "./damaged-strings.js";

const file = { name: "city", text: stringFromBytes(Buffer.from("M\xfcnchen", "latin1")) };
const variables = new Map([["files", { value: valueOfData([file]), source: "call" }]]);

/** The summaries of the errors in a plan that creates an object with this body. */
async function errorsWith(body) {
  const text = await planned(`variable "files" {}\nresource "test_object" "a" {\n${body}\n}`, { variables });
  return Array.from(text.matchAll(/^error: \S+ ([^;[]+)/gm), ([, summary]) => summary.trim());
}

const provisioner = (command, when = "create") => `provisioner "local-exec" {\nwhen = ${when}\ncommand = ${command}\n}`;

it.each([
  "name = var.files[0].text",
  'name = try(var.files[0].text, "")',
  'name = "a ${upper(var.files[0].text)}"',
  "name = base64encode(var.files[0].text)",
  "value = var.files",
  "value = { (var.files[0].text) = 1 }",
  "for_each = toset(var.files[*].text)",
  'connection { host = var.files[0].text }\nprovisioner "local-exec" { command = "true" }',
  provisioner('"echo ${self.id} ${trimspace(var.files[0].text)}"'),
  provisioner("base64encode(var.files[0].text)"),
  "value = { deep = [var.files[0]] }",
  provisioner("var.files[0].text"),
  provisioner('"echo ${upper(var.files[0].text)} ${var.files[0].text}"'),
  provisioner('join("", var.files[*].text)'),
  provisioner('lookup(var.files[0], "text")'),
  provisioner('var.files[0][true ? "text" : "name"]'),
  provisioner("(var.files[0]).text"),
  provisioner('join("", [for file in var.files : file.text])'),
])("a plan refuses a string that is not UTF-8 once, in %s", async (body) => {
  expect(await errorsWith(body)).toEqual(["String is not valid UTF-8"]);
});

it.each([
  "name = var.files[0].name",
  "value = var.files[*].name",
  "value = length(var.files[0].text)",
  "for_each = { a = var.files[0].text }\nvalue = length(each.value)",
  provisioner('"echo ${self.id} ${length(var.files[0].text)}"'),
  provisioner('lookup(var.files[0], "name")'),
  provisioner('"echo ${self.id} ${var.files[0].name}"'),
  // The apply may write this file before the provisioner runs.
  provisioner('[for each in var.files : file("made-later")][0]'),
  provisioner("self.name", "destroy"),
])("a plan accepts the other attributes beside it, in %s", async (body) => {
  expect(await errorsWith(body)).toEqual([]);
});

// Another function, such as `file`, may only work once the apply has begun.
it.each([
  { command: '"echo ${upper(var.name)}"', want: ["upper"] },
  { command: '"${upper(file(var.name))} ${lower(var.name)}"', want: ["lower"] },
  { command: "core::templatefile(var.name, {})", want: [] },
  { command: "provider::test::run(var.name)", want: [] },
  { command: "upper(var.name)", when: "destroy", want: [] },
])("the check of a provisioner with $command calls $want", ({ command, when = "create", want }) => {
  const functions = { get: vi.fn(), names: () => [] };
  const scope = { functions, variables: new Map([["var", valueOfData({ name: "a" })]]) };
  const body = parseConfig(`command = ${command}`, "main.tf").value;
  checkProvisionersForDamage({ provisioners: [{ body, when }] }, scope, new DiagnosticList());
  expect(functions.get.mock.calls.map(([name]) => name)).toEqual(want);
});

const whole = { name: "city", result: file.text };

it.each([
  { value: "var.file.result", want: 1 },
  { value: "{ result = var.file.result }", want: 1 },
  { value: "merge(var.file, { copy = var.file.result })", want: 1 },
  { value: "var.file", want: 0 },
  { value: "{ all = [merge(var.file, { more = 1 })] }", want: 0 },
  { value: "length(var.file.result)", want: 0 },
])("a root output of $value has $want errors, where var.file is a whole data source", async ({ value, want }) => {
  const inputs = { variables: new Map([["file", { value: valueOfData(whole), source: "call" }]]) };
  const blocks = `variable "file" {}\ndata "test_data" "a" { name = "a" }\noutput "a" { value = ${value} }`;
  const text = await planned(blocks, inputs);
  expect(text.match(/^error: .*/gm) ?? []).toEqual(Array(want).fill(expect.stringContaining("not valid UTF-8")));
});
