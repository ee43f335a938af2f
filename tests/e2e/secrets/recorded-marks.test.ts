// @module-tag long
// Only the record of marks can tell that the reversed password is a secret, since it has none of the password's text.
import { existsSync, rmSync } from "node:fs";
import path from "node:path";
import { stripVTControlCharacters } from "node:util";
import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const password = "planted-Secret-4711";
const reversed = [...password].reverse().join("");
const record = "terraform.tfstate.marks";

const holder = `variable "password" {
  default   = "${password}"
  sensitive = true
}
resource "terraform_data" "db" { input = { host = "host-1", password = var.password } }\n`;
const client = (name, more = "") => `resource "terraform_data" "${name}" {
  input = { size = "size-1", key = strrev(terraform_data.db.output.password) }
  ${more}
}\n`;
const outputs = `output "key" { value = strrev(terraform_data.db.output.password) }
output "region" { value = "region-1" }\n`;

async function applied(source, always = {}) {
  const box = sandbox({ "main.tf": source });
  const run = async (line, { code = 0, env = {} } = {}) => {
    const result = await box.run(line.split(" "), { env: { ...always, ...env } });
    const text = stripVTControlCharacters(result.stdout + result.stderr).replace(/\s+/g, " ");
    expect({ code: result.code, text }).toMatchObject({ code });
    return text;
  };
  /** Expect these texts and no secret. */
  const shows = async (line, texts, options) => {
    const text = await run(line, options);
    for (const each of texts) expect(text).toContain(each);
    for (const each of [password, reversed]) expect(text).not.toContain(each);
  };
  await shows("apply -auto-approve", []);
  const edit = (next) => box.write({ "main.tf": next });
  return { box, run, shows, edit, dropRecord: () => rmSync(path.join(box.directory, record)) };
}

it("writes nothing for a root without secrets", async () => {
  const { box } = await applied('resource "terraform_data" "a" { input = "size-1" }');
  expect(existsSync(path.join(box.directory, record))).toBe(false);
});

it("hides what the apply hid, and nothing else, once the code is gone", async () => {
  const { box, run, shows, edit } = await applied(holder + client("app") + outputs);
  expect(box.read(record)).not.toMatch(/planted|detnalp|size-1/);
  edit("locals {}");
  for (const line of ["show", "plan -out=saved", "show -markdown saved", "apply saved", "state diff"])
    await shows(line, line === "apply saved" ? [] : ["size-1", "region-1"]);
  await shows("state history terraform_data.app", ["size-1"]);
  expect(await run("state diff -show-sensitive")).toContain(reversed);
  await shows("state diff -show-sensitive", ["LANDFORM_READ_ONLY"], { code: 1, env: { LANDFORM_READ_ONLY: "1" } });
});

it("carries the record through edits and a restore, and not through a push", async () => {
  const { box, run, shows, edit } = await applied(holder + client("app") + outputs);
  edit(holder);
  for (const line of ["state mv terraform_data.app terraform_data.b", "taint terraform_data.b"]) await run(line);
  await shows("plan", ["size-1", "region-1"]);
  box.write({ "earlier.tfstate": box.read("terraform.tfstate") });
  await run("state rm terraform_data.b");
  const [, restore] = /(state recover -restore\S*)/.exec(await run("state recover"));
  await run(restore);
  await shows("plan", ["terraform_data.b will be destroyed", "size-1", "region-1"]);
  await run("state push -force earlier.tfstate");
  await shows("plan", ["a removed output, which may hold a secret"]);
});

it("shows the plain values of a release that stores no marks of schemas, and advises what that release accepts", async () => {
  const { run, shows } = await applied(holder + client("app") + outputs, { LANDFORM_DIALECT: "terraform-1.5" });
  await shows("state history terraform_data.app", ["size-1"]);
  expect(await run("output", { code: 1 })).not.toContain("nonsensitive");
});

it("takes the record along to another backend", async () => {
  const { run, shows, edit } = await applied(holder + client("app") + outputs);
  edit('terraform {\n backend "local" { path = "moved.tfstate" }\n}');
  await run("init -force-copy");
  await shows("plan", ["size-1", "region-1"]);
});

it("keeps the places that a targeted apply or a refresh has not evaluated", async () => {
  const { run, shows, edit } = await applied(holder + client("app") + outputs);
  edit(`${holder}resource "terraform_data" "app" { input = "none" }`);
  await shows("apply -auto-approve -target=terraform_data.db", []);
  await run("refresh");
  await shows("show", ["size-1"]);
});

it.each([true, false])("records an update that turns out needless (with a record: %s)", async (hasRecord) => {
  const source = holder + client("app");
  const { shows, edit, dropRecord } = await applied(source);
  if (!hasRecord) dropRecord();
  edit(source.replace("host-1", "host-2"));
  for (const line of ["plan -out=saved", "apply saved"]) await shows(line, []);
  await shows("show", ["host-2", "size-1"]);
});

it("records an argument whose changes are ignored, in a state of another tool", async () => {
  const source = holder + client("app", "lifecycle { ignore_changes = [input] }");
  const { shows, dropRecord } = await applied(source);
  dropRecord();
  await shows("apply -auto-approve", []);
  await shows("show", ["size-1"]);
});

it("hides what the code has marked since the apply, and shows it once the mark is gone", async () => {
  const source = (isSensitive, size) => `${holder}variable "token" {
    default   = "token-551x"
    sensitive = ${isSensitive}
  }
  resource "terraform_data" "app" { input = { size = "${size}", token = upper(var.token) } }`;
  const { run, edit } = await applied(source(false, "size-1"));
  edit(source(true, "size-1"));
  expect(await run("state history terraform_data.app")).toMatch(/^(?!.*TOKEN-551X).*size-1/);
  await run("apply -auto-approve");
  edit(source(false, "size-2"));
  await run("apply -auto-approve");
  expect(await run("show")).toContain("TOKEN-551X");
});

it("hides old values while the record is damaged, and in earlier versions afterwards", async () => {
  const { box, shows, edit } = await applied(holder + client("app") + outputs);
  box.write({ [record]: "{" });
  edit(`${holder}output "region" { value = "region-1" }`);
  for (const line of ["plan", "show", "output", "state history terraform_data.app"])
    await shows(line, ["cannot be read"]);
  await shows("apply -auto-approve", ['region = "region-1"']);
  await shows("state diff", ["cannot be read"]);
  await shows("show", ["host-1"]);
});

it("encrypts the record with a new key in an apply that changes nothing", async () => {
  const method = (name) => `key_provider "pbkdf2" "${name}" {
      passphrase = "${name.repeat(8)}"
      iterations = 200000
    }
    method "aes_gcm" "${name}" { keys = key_provider.pbkdf2.${name} }\n`;
  const source = (...names) => `${holder}output "region" { value = "region-1" }
    terraform {
      encryption {
        ${names.map(method).join("")}
        state {
          method = method.aes_gcm.${names[0]}
          ${names[1] ? `fallback { method = method.aes_gcm.${names[1]} }` : ""}
        }
      }
    }`;
  const { run, edit } = await applied(source("old"), { LANDFORM_DIALECT: "tofu" });
  edit(source("new", "old"));
  await run("apply -auto-approve");
  edit(source("new"));
  expect(await run("output")).toBe('region = "region-1" ');
});

it("follows today's code for the outputs of a version that another tool has written since", async () => {
  const copy = "terraform_data.db.output.password";
  const source = (values) =>
    holder +
    Object.entries(values)
      .map(([name, value]) => `output "${name}" { value = ${value} }\n`)
      .join("");
  const reverse = `strrev(${copy})`;
  const name = "terraform_data.login.output";
  const login = 'resource "terraform_data" "login" { input = sensitive("login-4711") }\n';
  const { box, shows, edit } = await applied(
    login + source({ plain: reverse, kept: reverse, removed: reverse, edited: copy, unmarked: name }),
  );
  const state = JSON.parse(box.read("terraform.tfstate"));
  state.outputs.plain.value = "plain-1";
  box.write({ "terraform.tfstate": JSON.stringify({ ...state, serial: state.serial + 1 }) });
  edit(login + source({ plain: '"plain-1"', kept: reverse, edited: '"none"', unmarked: `nonsensitive(${name})` }));
  await shows("output", ["plain-1", "login-4711", 'hides "edited", "kept", "removed".'], { code: 1 });
  await shows("plan", []);
});

it("without a record, fails only for an output that takes the secret part of an object", async () => {
  const plain = {
    a: 'lookup(terraform_data.db.output, "host", "none")',
    b: "terraform_data.list.output[0]",
    c: 'terraform_data.each["a"].output',
  };
  const secret = Object.values(plain).map((each) =>
    each
      .replace(/"host"/, '"password"')
      .replace("[0]", "[1]")
      .replace('"a"', '"b"'),
  );
  const blocks = [...Object.entries(plain), ...secret.map((each, index) => [`s${index}`, `strrev(${each})`])];
  const { shows, dropRecord } = await applied(`${holder}
    resource "terraform_data" "list" { input = ["host-2", var.password] }
    resource "terraform_data" "each" {
      for_each = toset(["a", "b"])
      input    = { a = "host-3", b = var.password }[each.key]
    }
    ${blocks.map(([name, value]) => `output "${name}" { value = ${value} }`).join("\n")}`);
  dropRecord();
  await shows("output", ["host-1", "host-2", "host-3", 'hides "s0", "s1", "s2".', "nonsensitive()"], { code: 1 });
});

it("without a record, hides the password in an edited output in read-only mode", async () => {
  const output = (name, value) => `output "${name}" { value = ${value} }\n`;
  const { shows, edit, dropRecord } = await applied(
    holder + output("url", '"db://${terraform_data.db.output.password}"'),
  );
  dropRecord();
  edit(holder + output("url", '"db://none"'));
  await shows("output", ["url = <sensitive>"], { env: { LANDFORM_READ_ONLY: "1" } });
});
