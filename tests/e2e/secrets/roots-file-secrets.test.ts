// @module-tag long
// A value that landform.roots.hcl marks as sensitive, for a variable that is not declared so.
import { readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const secret = "planted-Secret-4711";
const marked = `sensitive("${secret}")`;
const app = `variable "p" {}
variable "size" { default = "size-1" }
resource "terraform_data" "a" {
  input            = { key = var.p, size = var.size }
  triggers_replace = var.p
}
output "key" { value = var.p }\n`;
const block = (body, label = "app") => `root "${label}" {\n  ${body}\n}\n`;
const giving = (value, label) => block(`variables = { p = ${value} }`, label);
const local = (value) => `locals {\n  s = ${value}\n}\n`;

function setUp(roots, files = {}) {
  const box = sandbox({ ".git/HEAD": "", "landform.roots.hcl": roots, "app/main.tf": app, ...files });
  const run = async (line, code = 0) => {
    const { stdout, stderr, ...result } = await box.run(line.split(" "), { env: { NO_COLOR: "1" } });
    expect(result.code, stdout + stderr).toBe(code);
    return stdout + stderr;
  };
  return { ...box, run };
}

describe("stays hidden", () => {
  it.each([
    ["a call", giving(marked)],
    ["a part", giving(`{ a = [${marked}] }`)],
    ["the whole object", block(`variables = sensitive({ p = "${secret}" })`)],
    ["a local value", local(marked) + giving('"x-${local.s}"')],
    ["each.value", block(`for_each = { dev = ${marked} }\n  variables = { p = each.value }`)],
    ["a whole for_each", block(`for_each = sensitive({ dev = "${secret}" })\n  variables = { p = each.value }`)],
  ])("from %s", async (_, roots) => {
    const plan = await setUp(roots).run("plan -all");
    expect(plan).toContain("size-1");
    expect(plan).not.toContain(secret);
  });

  it("in a stage", async () => {
    const stages = `for_each = { dev = "d" }\n  on_demand = { "pr-*" = ${marked} }\n  workspace = each.key`;
    const { run } = setUp(block(`${stages}\n  variables = { p = each.value }`));
    await run("-root=app@pr-1 init");
    expect(await run("-root=app@pr-1 plan")).not.toContain(secret);
  });

  it.each([
    ["-root=app plan -out=a.plan", "-root=app show a.plan", "-chdir=app show a.plan", "-root=app apply a.plan"],
    ["plan -all -out=a.plan", "show -all a.plan", "apply -all a.plan"],
    ["-root=app apply -auto-approve"],
  ])("in %s and afterwards", async (...lines) => {
    const { run, directory } = setUp(giving(marked));
    const views = [
      "-root=app output",
      "-chdir=app output",
      "-chdir=app show",
      "output -all",
      "list",
      "lint -all -json",
      "plan -all -destroy",
    ];
    const codes = { "lint -all -json": 2 };
    for (const line of [...lines, ...views]) expect(await run(line, codes[line] ?? 0), line).not.toContain(secret);
    expect(readFileSync(path.join(directory, "app/terraform.tfstate"), "utf8")).toContain(secret);
  });

  // A plan of 0.11 has no marks for the secret either.
  it.each([
    ["-root=app plan -out=a.plan", "-root=app apply a.plan"],
    ["apply -all -auto-approve", "plan -all -out=a.plan", "apply -all a.plan"],
  ])("after a plan that was saved before the mark: %s", async (...lines) => {
    const { run, write } = setUp(giving(`"${secret}"`), { "app/size.tf": 'output "size" { value = var.size }' });
    for (const line of lines.slice(0, -1)) await run(line);
    write({ "landform.roots.hcl": giving(marked) });
    for (const line of [lines.at(-1), "-root=app output", "-chdir=app output", "-chdir=app show"]) {
      const shown = await run(line);
      expect(shown, line).toContain("size-1");
      expect(shown, line).not.toContain(secret);
    }
  });

  it("beside an input block", async () => {
    const input = 'input "size" {\n    root = "net"\n    output = "size"\n  }';
    const { run } = setUp(block(`variables = { p = ${marked} }\n  ${input}`), {
      "net/main.tf": 'resource "terraform_data" "n" {}\noutput "size" { value = "size-2" }\n',
    });
    await run("-root=net apply -auto-approve");
    for (const line of ["-root=app plan", "plan -all"]) {
      const plan = await run(line);
      expect(plan).toContain("size-2");
      expect(plan).not.toContain(secret);
    }
  });

  const validation = 'validation {\n    condition = var.p == ""\n    error_message = "Wrong."\n  }';
  it.each([
    ["a wrong type", giving(marked), app.replace("{}", "{ type = number }")],
    ["a failed validation", giving(marked), app.replace("{}", `{\n  ${validation}\n}`)],
    ["a mistake in its line", giving(`${marked}, size = local.typo`), app],
    ["a function's error", local(marked) + giving("tonumber(local.s)"), app],
  ])("after %s", async (_, roots, code) => {
    const { run } = setUp(roots, { "app/main.tf": code });
    for (const line of ["-root=app plan", "plan -all"]) expect(await run(line, 1)).not.toContain(secret);
  });
});

describe("changes nothing else", () => {
  const repeated = (argument, declaration = "") => ({
    "app/main.tf": `variable "p" { ${declaration} }\nresource "terraform_data" "a" {\n  ${argument}\n}\n`,
  });
  const other = { "app/main.tf": 'resource "terraform_data" "a" { input = "size-1" }\n', "db/main.tf": app };
  it.each([
    ["another variable", block(`variables = { p = ${marked}, size = "size-2" }`), {}, "size-2"],
    ["an output", giving(marked), {}, "+ key"],
    ["for_each", giving(`{ "user-17" = ${marked} }`), repeated("for_each = var.p"), 'a["user-17"]'],
    ["count", giving("sensitive(2)"), repeated("count = var.p"), "2 to add"],
    ["nonsensitive", local(marked) + giving("nonsensitive(local.s)"), {}, secret],
    ["a later block", giving(marked, "*") + giving('"plain-1"'), {}, "plain-1"],
    ["a root without the variable", giving(marked, "*"), other, "size-1"],
    [
      "a workspace",
      local('sensitive("blue")') + block('workspace = local.s\n  variables = { p = "a" }'),
      {},
      "1 to add",
    ],
    ["a sensitive variable", giving(marked), repeated("input = var.p", "sensitive = true"), "1 to add"],
  ])("%s", async (_, roots, files, want) => {
    expect(await setUp(roots, files).run("plan -all")).toContain(want);
  });

  it("the list of outputs fails for one that also has another secret", async () => {
    const mixed = `resource "terraform_data" "b" { input = sensitive("other-Secret-1") }
output "mixed" { value = [var.p, terraform_data.b.output] }`;
    const { run } = setUp(giving(marked), { "app/mixed.tf": mixed });
    await run("-root=app apply -auto-approve");
    expect(await run("-root=app output", 1)).toContain('The list hides "mixed".');
  });

  it("marking an applied value plans no change", async () => {
    const { run, write } = setUp(giving(`"${secret}"`));
    await run("apply -all -auto-approve");
    write({ "landform.roots.hcl": giving(marked) });
    for (const line of ["-root=app plan", "plan -all"]) await run(`${line} -detailed-exitcode`);
  });
});
