import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const main = 'resource "terraform_data" "a" {}\noutput "o" { value = tonumber(terraform_data.a.id) }';

async function output(dialectAndCommand: string, files: Readonly<Record<string, string>> = {}): Promise<string> {
  const { stdout } = await sandbox({ "main.tf": main, ...files }).run(`-dialect=${dialectAndCommand}`.split(" "));
  return stdout;
}

it.each([
  { command: "tofu get", option: "-test-directory=missing", text: "Test directory does not exist" },
  { command: "tofu init", option: "-test-directory=missing", text: "Test directory does not exist" },
  { command: "tofu graph", option: "-verbose", text: '(close)", shape = "diamond"]' },
])("$command prints $text only with $option", async ({ command, option, text }) => {
  expect(await output(command)).not.toContain(text);
  expect(await output(`${command} ${option}`)).toContain(text);
});

it.each([
  { run: "command = plan\nplan_options { target = [terraform_data.none] }", field: '"output_changes"' },
  { run: "command = apply", field: '"test_state"' },
])("test -verbose of terraform-1.15 omits $field if it is empty or the apply failed", async ({ run, field }) => {
  const files = { "a.tftest.hcl": `run "a" {\n${run}\n}` };
  expect(await output("terraform test -json -verbose", files)).toContain(field);
  expect(await output("terraform-1.15 test -json -verbose", files)).not.toContain(field);
});
