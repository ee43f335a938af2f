import { nodeCrypto } from "@landform/lang/node";
import { describe, expect, it } from "vitest";
import { apply } from "../../operations/apply.js";
import { plan } from "../../operations/plan.js";
import {
  contextFor,
  formatDiagnostics,
  formatState,
  planRequest,
  terraform,
  tofu,
} from "../../testing/engine-fixture.js";
import { TestCloud } from "../../testing/test-provider.js";

const block = (header, ...lines) => `${[`${header} {`, ...lines, "}"].join("\n")}\n`;
const user = (...lines) => block('resource "test_object" "b"', 'name = "b"', ...lines);
const call = (...lines) => block('module "m"', 'source = "./m"', ...lines);
const local = 'locals { text = file("data") }\n';
const missing = { kind: "fileProblem", isMissing: true, message: "missing" };

/** Apply `source` twice, with `local.step` as 1 and 2. In the second apply, `atApply` gives the file for the cloud's log. */
async function secondApply(source, atApply, { dialect, exact = false }) {
  const cloud = new TestCloud();
  const step = async (number, priorState, textAtApply) => {
    const config = {
      "main.tf": `locals { step = ${number} }\nresource "test_object" "a" { name = "a${number}" }\n${source}`,
      "m/main.tf": `variable "v" { default = 1 }\n${user("value = var.v")}output "v" { value = var.v }`,
    };
    const context = { ...(await contextFor(config, cloud, dialect)), exact };
    const reading = (text) => {
      const read = () => (text(cloud.log) === undefined ? missing : Buffer.from(text(cloud.log)));
      return { ...context, functionAccess: { files: { read }, crypto: nodeCrypto } };
    };
    const { value } = await plan(
      reading(() => "one"),
      { ...planRequest, priorState },
    );
    cloud.log.length = 0;
    return apply(reading(textAtApply), { plan: value, variables: new Map() });
  };
  const first = await step(1, planRequest.priorState, () => "one");
  const { state, diagnostics } = await step(2, first.state, atApply);
  const log = cloud.log.filter((line) => !line.startsWith("configure"));
  return { log, problems: formatDiagnostics(diagnostics), state: formatState(state) };
}

describe("a file that differs from the plan's, from Terraform 1.13 on", () => {
  const dialect = { ...terraform, version: "1.15.5" };
  const replaced = user("fixed = local.step", 'value = file("data")');

  it.each([
    ["a local value", local],
    ["a module's argument", call('v = file("data")')],
    ["a count", user('count = length(file("data"))')],
    ["a replacement", replaced],
  ])("is refused before any change in %s", async (_, source) => {
    for (const text of ["two", undefined]) {
      const { log, problems } = await secondApply(source, () => text, { dialect });
      expect(log).toEqual([]);
      expect(problems).toMatch(/"data".*Nothing was applied.*terraform-1\.15\.5/s);
    }
  });

  it.each([
    ["an unchanged object", user('value = file("data")')],
    ["a root output", 'output "o" { value = file("data") }'],
    ["a call in try", 'locals { text = try(file("data"), "") }'],
  ])("is accepted in %s", async (_, source) => {
    expect(await secondApply(source, () => "two", { dialect })).toMatchObject({ log: ["update a2"], problems: "" });
  });

  it("may be restored by a change that its reader waits for", async () => {
    const source = call('v = file("data")', "depends_on = [test_object.a]");
    const built = (log) => (log.includes("update a2") ? "one" : "stale");
    expect((await secondApply(source, built, { dialect })).problems).toBe("");
  });

  it("stops an exact apply where Terraform stops", async () => {
    const { log, problems } = await secondApply(local, () => "two", { dialect, exact: true });
    expect(log).toEqual(["update a2"]);
    expect(problems).toMatch(/"data" has changed since the plan.*terraform-1\.15\.5/);
  });

  it("is not named if its path is sensitive", async () => {
    const { problems } = await secondApply('locals { a = file(sensitive("hidden")) }', () => "two", { dialect });
    expect(problems).toContain("the file has changed");
    expect(problems).not.toContain("hidden");
  });
});

describe("a changed file that decides the instances of a block, before Terraform 1.13", () => {
  it("does not stop the creation of an instance that uses only its key", async () => {
    const source = user('for_each = toset(local.step == 1 ? [] : [file("data")])', "value = each.key");
    const { log, problems } = await secondApply(source, () => "two", { dialect: terraform });
    expect([problems, ...log.sort()]).toEqual(["", "create b", "update a2"]);
  });

  it("does not show a deleted instance to other blocks", async () => {
    const counter = 'resource "test_object" "c" { value = length(test_object.b) }';
    const source = user('count = length(file("data")) - local.step') + counter;
    expect((await secondApply(source, () => "longer", { dialect: terraform })).problems).toBe("");
  });
});

describe("a file that is missing during the apply", () => {
  const withoutFile = (source, dialect = tofu) => secondApply(source, () => undefined, { dialect });

  // OpenTofu 1.11.5 and Terraform 1.11.4 need the same files.
  it.each([
    ["an unchanged object", false, local + user("value = local.text")],
    ["a module's argument", false, call('v = file("data")')],
    ["a module's count", false, call('count = length(file("data"))')],
    ["a changed object", true, local + user("value = [local.text, local.step]")],
    ["a root output", true, `${local}output "o" { value = local.text }`],
    ["a provider", true, `${local}provider "test" { region = local.text }`],
    ["a whole module", true, call('v = file("data")') + user("value = [module.m, local.step]")],
  ])("OpenTofu needs it for %s: %s", async (_, isNeeded, source) => {
    expect((await withoutFile(source)).problems).toMatch(isNeeded ? /no file exists/ : /^$/);
    expect((await withoutFile(source, terraform)).problems).toMatch(/no file exists/);
  });

  it("is not needed by Terraform 1.5 for an unchanged object that a change refers to", async () => {
    const source = `${local}${user("value = local.text")}resource "test_object" "c" { value = [test_object.b.id, local.step] }`;
    expect((await withoutFile(source, { ...terraform, version: "1.5.7" })).problems).toBe("");
    expect((await withoutFile(source)).problems).toMatch(/no file exists/);
  });

  it("leaves an output the instances that stay", async () => {
    const output = 'output "o" { value = test_object.c.id == "" ? -1 : length(test_object.b) }';
    const replaced = 'resource "test_object" "c" { fixed = local.step }\n';
    const { problems, state } = await withoutFile(
      user('count = length(file("data")) - local.step') + replaced + output,
    );
    expect(problems).toBe("");
    expect(state).toMatch(/^output\.o = 1$/m);
  });
});
