import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const latin1 = Buffer.from("M\xfcnchen", "latin1");
const content = "data.local_file.a[0].content";
const copy = (argument) => `resource "local_file" "b" {\n filename = "out"\n ${argument}\n}\n`;

async function reading(bytes, code) {
  const box = sandbox({ "main.tf": `data "local_file" "a" {\n count = 1\n filename = "in"\n}\n${code}` });
  writeFileSync(path.join(box.directory, "in"), bytes);
  await box.run(["init"]);
  return box;
}

it("refuses each use of a string that is not UTF-8", async () => {
  const uses = [
    `input = ${content}`,
    `input = "\${${content}}\${timestamp()}"`,
    `input = try(${content}, "")`,
    `input = sha256(${content})`,
    'input = lookup(data.local_file.a[0], "content")',
    "input = data.local_file.a[*].content",
    'input = join("", data.local_file.a[*].content)',
    "input = jsonencode(data.local_file.a[0])",
    "input = data.local_command.c.stdout",
    'input = urldecode("%FC")',
    'input = base64gunzip("H4sIAAAAAAAA//sDALpRCWYBAAAA")',
    'count = 1\n provisioner "local-exec" { command = "echo ${data.local_file.a[count.index].content}" }',
    'provisioner "local-exec" { command = join("", data.local_file.a[*].content) }',
    'provisioner "local-exec" { command = lookup(data.local_file.a[0], "content") }',
    'provisioner "local-exec" { command = join("", [for file in data.local_file.a : file.content]) }',
    'for_each = { a = data.local_file.a[0] }\n provisioner "local-exec" { command = each.value.content }',
  ];
  const blocks = uses.map((use, index) => `resource "terraform_data" "r${index}" {\n ${use}\n}\n`);
  const command = 'data "local_command" "c" {\n command = "cat"\n arguments = ["in"]\n}\n';
  const refused = [];
  // Validation stops a plan at the errors of constants.
  for (const isConstant of [true, false]) {
    const box = await reading(
      latin1,
      command + blocks.filter((block) => block.includes("data.") !== isConstant).join(""),
    );
    const { stdout } = await box.run(["plan", "-json"], { dialect: "tofu" });
    for (const { diagnostic } of stdout
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line)))
      if (diagnostic?.summary === "String is not valid UTF-8")
        refused.push(Number(/"r(\d+)"/.exec(diagnostic.snippet.context)[1]));
  }
  expect(refused.sort((a, b) => a - b)).toEqual([...uses.keys()]);
});

it.each([
  { what: "Base64", bytes: latin1, argument: `content_base64 = ${content}_base64` },
  {
    what: "a merged object",
    bytes: latin1,
    argument: 'content_base64 = merge(data.local_file.a[0], {})["content_base64"]',
  },
  {
    what: "a provisioner's other attributes",
    bytes: latin1,
    argument: `content_base64 = one(data.local_file.a[*].content_base64)
      provisioner "local-exec" { command = "echo \${self.id} \${lookup(data.local_file.a[0], "id")}" }`,
  },
  {
    what: "a replacement character of its own",
    bytes: Buffer.from("\ufeff\ufffd😀"),
    argument: `content = ${content}`,
  },
])("copies a file through $what, and then plans no change", async ({ bytes, argument }) => {
  const box = await reading(bytes, `${copy(argument)}output "whole" { value = data.local_file.a }`);
  for (const command of ["plan -out=saved", "apply saved", "plan -detailed-exitcode"])
    expect(await box.run(command.split(" "))).toMatchObject({ code: 0 });
  expect(readFileSync(path.join(box.directory, "out"))).toEqual(bytes);
});
