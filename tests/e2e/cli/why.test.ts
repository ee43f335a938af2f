// @module-tag long
import { describe, expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

const before = `
variable "size" {
  default = 1
}
locals {
  label = "size-\${var.size}"
}
resource "terraform_data" "a" {
  input            = 1
  triggers_replace = local.label
}
resource "terraform_data" "b" {
  input = terraform_data.a.id
}
output "b" {
  value = terraform_data.b.output
}
`;

describe("why", () => {
  it("sets apart the origins that it is not certain of", async () => {
    const box = inProcessSandbox({
      "main.tf": `variable "a" { default = 1 }
variable "b" { default = 2 }
locals { l = [var.a, var.b] }
output "o" { value = sort(local.l)[0] }`,
    });
    const { stdout } = await box.run(["why", "output.o"]);
    expect(stdout).toMatch(/\n {6}local\.l\n.*\n {8}may come from:\n {10}var\.a\n.*\n {10}var\.b\n/);
  });

  it("tells what a change comes from, line by line", async () => {
    const box = inProcessSandbox({ "main.tf": before });
    await box.run(["apply", "-auto-approve"]);
    box.write({ "main.tf": before.replace("default = 1", "default = 2") });
    const { code, stdout, stderr } = await box.run(["why", "terraform_data.b"]);
    expect(stderr).toBe("");
    expect(code).toBe(0);
    expect(stdout).toMatchInlineSnapshot(`
      "terraform_data.b will be updated in-place:
        - input changes (known after apply)
              main.tf:13  input = terraform_data.a.id
              terraform_data.a.id
                terraform_data.a must be replaced
        - the provider recomputes output

      terraform_data.a must be replaced:
        - triggers_replace can't be changed in place
              main.tf:10  triggers_replace = local.label
              local.label
                main.tf:6  label = "...\${var.size}"
                var.size
                  main.tf:2  default of size (a cause if this changed since the last apply)
      "
    `);
  });

  it("ends where each value is set, also in a saved plan, and repeats no trace", async () => {
    const main = (n: number) => `variable "file" {}
variable "option" {}
variable "shell" {}
variable "edited" { default = "v${n}" }
resource "terraform_data" "a" {
  count = 2
  input = { file = var.file.web.size, option = var.option, shell = var.shell, edited = var.edited, twice = var.shell }
}`;
    const box = inProcessSandbox();
    const run = (n: number, ...argv: string[]) => {
      box.write({ "main.tf": main(n), "terraform.tfvars": `file = {\n  web = {\n    size = ${n}\n  }\n}\n` });
      return box.run([...argv, `-var=option=${n}`], { env: { TF_VAR_shell: `${n}` } });
    };
    await run(1, "apply", "-auto-approve");
    await run(2, "plan", "-out=plan");
    expect((await box.run(["why", "terraform_data.a", "plan"])).stdout).toMatchInlineSnapshot(`
      "terraform_data.a[0] will be updated in-place,
      terraform_data.a[1] will be updated in-place:
        - input.edited changes
              main.tf:7  edited = var.edited
              var.edited
                main.tf:4  default of edited (a cause if this changed since the last apply)
        - input.file changes
              main.tf:7  file = var.file.web.size
              var.file.web.size
                terraform.tfvars:3  sets file
        - input.option changes
              main.tf:7  option = var.option
              var.option
                -var sets option
        - input.shell changes
              main.tf:7  shell = var.shell
              var.shell
                TF_VAR_shell sets shell
        - input.twice changes
              main.tf:7  twice = var.shell
              var.shell (see above)
        - the provider recomputes output
      "
    `);
    const [{ causes }] = JSON.parse((await box.run(["why", "-json", "terraform_data.a", "plan"])).stdout).explanations;
    expect(causes[1].origins[0].set_by).toEqual({ kind: "file", filename: "terraform.tfvars", line: 3 });
  });

  it("names what is read, what stands in the part that changes, and where something is waited for", async () => {
    const files = (text: string) => ({
      "conf.txt": text,
      "main.tf": `data "local_file" "conf" {
  filename = "conf.txt"
}
locals {
  settings = { text = data.local_file.conf.content, other = terraform_data.other.id }
}
resource "terraform_data" "other" {
  triggers_replace = "${text}"
}
resource "terraform_data" "read" {
  count = 1
  input = { fixed = [terraform_data.other.id], changing = "\${local.settings.text} \${count.index}" }
}
data "local_file" "later" {
  filename   = "conf.txt"
  depends_on = [terraform_data.other]
}
`,
    });
    const box = inProcessSandbox(files("one"));
    await box.run(["init"]);
    await box.run(["apply", "-auto-approve"]);
    const changed = files("two");
    box.write({
      ...changed,
      "main.tf": changed["main.tf"].replace('triggers_replace = "two"', 'triggers_replace = "one"'),
    });
    expect((await box.run(["why", "terraform_data.read"])).stdout).toMatchInlineSnapshot(`
      "terraform_data.read[0] will be updated in-place:
        - input.changing changes
              main.tf:12  changing = "\${local.settings.text} \${count.index}"
              local.settings.text
                main.tf:5  text = data.local_file.conf.content
                data.local_file.conf.content
                  main.tf:1  data "local_file" "conf" {
        - the provider recomputes output
      "
    `);
    box.write(changed);
    expect((await box.run(["why", "data.local_file.later"])).stdout).toMatchInlineSnapshot(`
      "data.local_file.later will be read during apply:
        - something that it depends on changes first
              terraform_data.other
                main.tf:16  depends_on = [terraform_data.other]
                terraform_data.other must be replaced
              its arguments are known. If it need not wait, remove depends_on from data.local_file.later, and the plan shows its result

      terraform_data.other must be replaced:
        - triggers_replace can't be changed in place
              main.tf:8  triggers_replace = "two"
      "
    `);
  });

  it("explains a saved plan, of either program", async () => {
    const box = inProcessSandbox({ "main.tf": before });
    await box.run(["plan", "-out=plan"]);
    box.write({ "main.tf": "" });
    expect((await box.run(["why", "terraform_data.a", "plan"])).stdout).toMatchInlineSnapshot(`
      "terraform_data.a will be created:
        - the object does not exist yet
              main.tf:8  resource "terraform_data" "a" {
      "
    `);
    const { stdout } = await box.run(["why", "-json", "terraform_data.a", "plan"]);
    expect(JSON.parse(stdout).explanations[0]).toMatchObject({ address: "terraform_data.a", actions: ["create"] });
  });

  it("answers for outputs, for all in a module, and for data that were read while planning", async () => {
    const files = (size: number) => ({
      "main.tf": `module "m" {
  source   = "./m"
  for_each = { a = ${size}, b = 1 }
  size     = each.value
}
data "local_file" "conf" {
  filename = "main.tf"
}
output "ids" {
  value = [for one in module.m : one.id]
}
output "same" {
  value = 1
}
`,
      "m/main.tf": `variable "size" {}
resource "terraform_data" "a" {
  triggers_replace = var.size
}
output "id" {
  value = terraform_data.a.id
}
`,
    });
    const box = inProcessSandbox(files(1));
    await box.run(["init"]);
    await box.run(["apply", "-auto-approve"]);
    box.write(files(2));
    await box.run(["plan", "-out=plan"]);
    const why = async (...argv: readonly string[]) => (await box.run(["why", ...argv, "plan"])).stdout;
    const replaced = (await why('module.m["a"].terraform_data.a')).trimEnd();
    expect(replaced).toContain('module.m["a"].terraform_data.a must be replaced:');
    expect(await why("module.m")).toBe(`${replaced}\n`);
    expect(await why('module.m["b"]')).toBe('module.m["b"].terraform_data.a stays as it is.\n');
    expect(await why("output.same")).toBe("output.same stays as it is.\n");
    expect(await why("output.ids")).toMatchInlineSnapshot(`
      "output.ids will change:
            main.tf:10  value = [for one in module.m : one.id]
            module.m.id
              m/main.tf:6  value = terraform_data.a.id
              module.m.terraform_data.a.id
                module.m["a"].terraform_data.a must be replaced
            module.m
              main.tf:3

      module.m["a"].terraform_data.a must be replaced:
        - triggers_replace can't be changed in place
              m/main.tf:3  triggers_replace = var.size
              module.m["a"].var.size
                main.tf:4  size = each.value
                each.value
                  main.tf:3
      "
    `);
    expect(await why("data.local_file.conf")).toBe(
      "data.local_file.conf was read while planning, so the apply has nothing to do for it.\n",
    );
    expect(JSON.parse(await why("-json", "output.ids")).explanations[0]).toMatchObject({
      output: "ids",
      actions: ["update"],
      range: { filename: "main.tf", start: { line: 10 } },
    });
  });

  it("is part of plan where that is asked for", async () => {
    const box = inProcessSandbox({ "main.tf": before });
    const { stdout } = await box.run(["plan", "-explain"]);
    expect(stdout).toContain("terraform_data.b will be created:\n  - the object does not exist yet\n");
  });

  it("adds one message for each change to the JSON output of plan", async () => {
    const box = inProcessSandbox({ "main.tf": before });
    await box.run(["apply", "-auto-approve"]);
    const { stdout } = await box.run(["plan", "-explain", "-json", "-var=size=2"]);
    const messages = stdout
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line));
    expect(messages.filter(({ type }) => type === "explanation")).toMatchObject([
      {
        "@message": "terraform_data.a: Explanation",
        explanation: { causes: [{ attributes: ["triggers_replace"], origins: [{ name: "local.label" }] }] },
      },
      { explanation: { address: "terraform_data.b", actions: ["update"] } },
      { "@message": "output.b: Explanation", explanation: { origins: [{ changes: ["terraform_data.b"] }] } },
    ]);
  });

  it("never shows a secret", async () => {
    const secret = (text: string) => `resource "terraform_data" "s" {\n  input = sensitive("${text}")\n}\n`;
    const box = inProcessSandbox({ "main.tf": secret("hush-1") });
    await box.run(["apply", "-auto-approve"]);
    box.write({ "main.tf": secret("hush-2") });
    const { stdout } = await box.run(["why", "terraform_data.s"]);
    expect(stdout).toContain("  - input changes\n        main.tf:2\n");
    expect(stdout).not.toContain("hush");
  });

  it("shows no secret that is written beside or behind an ordinary value", async () => {
    const files = (n: number) => ({
      "main.tf": `locals { password = "hush-${n}-\${path.module}" }
resource "terraform_data" "a" {
  input            = { "é" = sensitive("hush"), user = "user-${n}" } # hush
  triggers_replace = md5(local.password)
}
resource "terraform_data" "b" {
  for_each = { for key in ["k${n}"] : key => "hush" }
  input    = sensitive(each.value)
}
output "o" {
  value     = "hush-${n}"
  sensitive = true
}`,
      "more.tf.json": JSON.stringify({
        resource: { terraform_data: { [`c${n}`]: { input: `\${sensitive("hush")}` } } },
      }),
    });
    const box = inProcessSandbox(files(1));
    await box.run(["apply", "-auto-approve"]);
    box.write(files(2));
    const { stdout } = await box.run(["plan", "-explain", "-no-color"]);
    const explanation = stdout.slice(stdout.indexOf("Changes to Outputs"));
    expect(explanation).toContain('main.tf:3  user = "user-2"\n');
    expect(explanation).toContain("output.o will change:\n      main.tf:11\n");
    expect(explanation).not.toContain("hush");
  });

  it("does not take the other result of a conditional for the name of an argument", async () => {
    const box = inProcessSandbox({
      "main.tf": `resource "terraform_data" "a" {}
data "terraform_remote_state" "d" {
  backend   = "local"
  workspace = lower(false ? "hush" : terraform_data.a.id)
}`,
    });
    const { stdout } = await box.run(["why", "data.terraform_remote_state.d"]);
    expect(stdout).toContain("main.tf:4  terraform_data.a.id\n");
  });

  const inJson = (workspace: string) => ({
    "d.tf.json": JSON.stringify({ data: { terraform_remote_state: { d: { backend: "local", workspace } } } }),
  });

  it.each([
    {
      inside: "a call of sensitive",
      files: {
        "d.tf": `data "terraform_remote_state" "d" {
  backend  = "local"
  defaults = sensitive({ hush = terraform_data.a.id })
}`,
      },
      want: "d.tf:3",
    },
    {
      inside: "a JSON string, after escapes",
      files: inJson(`\${md5("hush")}\${terraform_data.a.id}`),
      want: "d.tf.json:1",
    },
    { inside: "a JSON string, with escapes", files: inJson(`\${terraform_data.a.output["k"]}`), want: "d.tf.json:1" },
    {
      inside: "a plain JSON string",
      files: inJson(`a\${terraform_data.a.id}`),
      want: "d.tf.json:1  terraform_data.a.id",
    },
  ])("quotes a reference only if that is safe: inside $inside", async ({ files, want }) => {
    const box = inProcessSandbox({ "main.tf": 'resource "terraform_data" "a" { input = { k = "x" } }', ...files });
    expect((await box.run(["why", "data.terraform_remote_state.d"])).stdout).toContain(` ${want}\n`);
  });

  it("finds an object by the address that it moves away from", async () => {
    const box = inProcessSandbox({ "main.tf": 'resource "terraform_data" "old" {}' });
    await box.run(["apply", "-auto-approve"]);
    box.write({
      "main.tf": 'resource "terraform_data" "new" {}\nmoved {\nfrom = terraform_data.old\nto = terraform_data.new\n}',
    });
    expect((await box.run(["why", "terraform_data.old"])).stdout).toMatchInlineSnapshot(`
      "terraform_data.new stays as it is:
        - it was terraform_data.old before it was moved
              main.tf:2  moved {
      "
    `);
  });

  it("finds an object by an address in the middle of its moves", async () => {
    const box = inProcessSandbox({ "main.tf": 'resource "terraform_data" "a" {}' });
    await box.run(["apply", "-auto-approve"]);
    const moved = (from: string, to: string) =>
      `moved {\nfrom = terraform_data.${from}\nto = terraform_data.${to}\n}\n`;
    box.write({ "main.tf": `resource "terraform_data" "c" {}\n${moved("a", "b")}${moved("b", "c")}` });
    expect((await box.run(["why", "terraform_data.b"])).stdout).toMatchInlineSnapshot(`
      "terraform_data.c stays as it is:
        - it was terraform_data.a before it was moved
              main.tf:2  moved {
        - it was terraform_data.b before it was moved
              main.tf:6  moved {
      "
    `);
  });

  it("prints warnings on standard error", async () => {
    const box = inProcessSandbox({ "main.tf": before });
    const { stdout, stderr } = await box.run(["why", "-json", "-target=terraform_data.a", "terraform_data.a"]);
    expect(JSON.parse(stdout).explanations).toHaveLength(1);
    expect(stderr).toContain("Resource targeting is in effect");
  });

  it("quotes keys and references in full", async () => {
    const box = inProcessSandbox({
      "main.tf": `variable "v" { default = 1 }
resource "terraform_data" "a" {
  input = { "kubernetes.io/role" = var.v, other = "hidden", "a \\"b" = var.v, größe = var.v }
}
data "local_file" "d" { filename = terraform_data.a.output.other }
`,
      hidden: "",
    });
    await box.run(["apply", "-auto-approve"]);
    const { stdout } = await box.run(["why", "-var=v=2", "data.local_file.d"]);
    expect(
      stdout
        .split("\n")
        .map((line) => line.trim())
        .filter((line) => /^(- input|main.tf:[35])/.test(line)),
    ).toEqual([
      "main.tf:5  filename = terraform_data.a.output.other",
      '- input["a \\"b"] changes',
      'main.tf:3  "a \\"b" = var.v',
      "- input.größe changes",
      "main.tf:3  größe = var.v",
      '- input["kubernetes.io/role"] changes',
      'main.tf:3  "kubernetes.io/role" = var.v',
    ]);
  });

  it("warns of a saved plan that failed", async () => {
    const box = inProcessSandbox({ "main.tf": `${before}output "bad" { value = [0][terraform_data.a.input] }` });
    await box.run(["plan", "-out=plan"]);
    expect((await box.run(["why", "terraform_data.a", "plan"])).stderr).toContain("The saved plan is incomplete");
  });

  it.each([
    { argv: ["why"], want: "expects an address" },
    { argv: ["why", "a b"], want: 'Invalid address "a b"' },
    { argv: ["why", "module.m"], want: "The plan does not have module.m." },
    { argv: ["why", "output.none"], want: "The plan does not have output.none." },
    { argv: ["why", "module.m.output.x"], want: "The plan does not have module.m.output.x." },
    { argv: ["why", "terraform_dta.a"], want: "Did you mean terraform_data.a?" },
    { argv: ["why", "terraform_data.none"], want: "Nothing planned for this address" },
  ])("$argv", async ({ argv, want }) => {
    const { code, stderr } = await inProcessSandbox({ "main.tf": before }).run(argv);
    expect(code).toBe(1);
    expect(stderr).toContain(want);
  });
});
