// @module-tag long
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

it("refuses a string that is not UTF-8 on each way to an object", async () => {
  const uses = [
    `input = ${content}`,
    `input = "# \${${content}}"`,
    `input = try(${content}, "")`,
    `input = base64encode(${content})`,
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

const binary = Buffer.from("504b0304fffe8041e2825af09f9865cc81eda080c0af656e64e2", "hex");

// The digests are those of the real Terraform 1.9.8, 1.10.0 and 1.15.5, and of OpenTofu 1.11.5.
it.each([
  { dialect: "terraform-1.9", digest: "b9c0eea547c8c2e93ae3fa90db841621" },
  { dialect: "terraform-1.10", digest: "9d5f9e62ed4a20b0a506b0399ed99dcf" },
  { dialect: "tofu", digest: "b9c0eea547c8c2e93ae3fa90db841621" },
])("hashes a binary file as $dialect does, and stores no stray byte", async ({ dialect, digest }) => {
  const hashing = `${copy(`content = md5(${content})`)}output "whole" { value = data.local_file.a }`;
  const box = await reading(binary, hashing);
  const run = async (command) => {
    const result = await box.run(command.split(" "), { dialect });
    expect(result).toMatchObject({ code: 0 });
    return result.stdout;
  };
  const texts = [await run("init"), await run("plan -json -out=saved"), await run("show -json saved")];
  // The apply must take the bytes from the plan.
  writeFileSync(path.join(box.directory, "in"), "other");
  texts.push(await run("apply -json saved"), await run("show -json"));
  expect(readFileSync(path.join(box.directory, "out"), "utf8")).toBe(digest);
  const state = readFileSync(path.join(box.directory, "terraform.tfstate"), "utf8");
  expect(state).toContain(String.raw`"PK\u0003\u0004\ufffd\ufffd\ufffdA\ufffd\ufffdZ\ufffd\ufffd\ufffdé\ufffd`);
  expect([...texts, state].join("")).not.toMatch(/\\udc/i);
  writeFileSync(path.join(box.directory, "in"), binary);
  await run("plan -detailed-exitcode");
});

it("refuses a provisioner's string that only the apply knows", async () => {
  const command = `self.id == "" ? "" : "echo \${${content}} > out"`;
  const box = await reading(
    latin1,
    `resource "terraform_data" "a" {\n provisioner "local-exec" { command = ${command} }\n}`,
  );
  await box.run(["plan", "-out=saved"]);
  expect(await box.run(["apply", "saved"])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("not valid UTF-8"),
  });
});
