import { describe, expect, it } from "vitest";
import { object, reads, repository, root } from "./testdata/repository.js";

describe("what a plan does not show", () => {
  it("refuses equal plans whose provisioners, hooks, settings, files or unknown values differ", async () => {
    const runs = (command) => `provisioner "local-exec" { command = "${command}" }`;
    const unit = (name, text) => ({ ...root(name, object("x", "1")), [`${name}/terragrunt.hcl`]: text });
    const hook = (word) => `terraform {\n after_hook "h" {\n commands = ["apply"]\n execute = ["echo", ${word}]\n}\n}`;
    const environment = (value) =>
      `terraform {\n extra_arguments "e" {\n commands = ["plan", "apply"]\n env_vars = { PROFILE = ${value} }\n}\n}`;
    const program = (name, command, more = "") => ({
      ...root(name),
      [`${name}/main.tf.ts`]: `import { resource } from "landform/config";
resource("terraform_data", "x", { provisioner: [{ "local-exec": { command: ${command} } }] }); ${more}`,
    });
    const input = (name, value) => ({
      ...root(name, 'variable "v" {}', object("x", "1", runs("echo ${var.v}"))),
      [`${name}/terragrunt.hcl`]: `include "all" {\n path = "../all.hcl"\n expose = true\n}
dependency "d" { config_path = "../upstream" }\ninputs = { v = ${value} }`,
    });
    const files = (n) => ({
      ...root("command", object("x", "1", runs(`echo ${n}`))),
      ...root("variable", 'variable "v" {}', object("x", "1", runs("echo ${self.id} ${var.v}"))),
      "variable/terraform.tfvars": `v = ${n}`,
      ...root("script", object("x", "1", runs("sh ${path.module}/run.sh ${self.id}"))),
      "script/run.sh": `echo ${n}`,
      ...root("file", object("x", '"../assets"')),
      "assets/code.js": `${n}`,
      ...root("unknown", `locals { v = "\${timestamp()}${n}" }`, 'module "m" {\n source = "./m"\n v = local.v\n}'),
      "unknown/m/main.tf": `variable "v" {}\n${object("x", "var.v")}`,
      ...unit("hook", `locals { n = "${n}" }\n${hook("local.n")}`),
      ...unit("hook-of-job", hook(`get_env("TF_VAR_role"), "${n}"`)),
      ...unit("hook-local", `locals { n = "${n}" }\n${hook('get_env("TF_VAR_role"), local.n')}`),
      ...unit("environment", environment(`"${n}"`)),
      ...unit("environment-of-job", environment(`"\${get_env("TF_VAR_role")}${n}"`)),
      ...unit("same-environment", environment('get_env("TF_VAR_role")')),
      ...root("sensitive", 'variable "secret" { sensitive = true }', object("x", "1", runs("echo ${var.secret}"))),
      "sensitive/terraform.tfvars": `secret = ${n}`,
      ...root("listed", 'variable "v" {}', object("x", "1", runs("echo ${var.v}"))),
      "landform.roots.hcl": `root "listed" { variables = { v = ${n} } }`,
      ...program("program", `"echo ${n}"`),
      ...program("program-of-job", `"echo ${n}" + (process.env.HOME ?? "")`),
      ...program("same-program", '"echo"', `// ${n}`),
      ...root("upstream", object("x", "1"), 'output "o" { value = terraform_data.x.id }'),
      "upstream/terragrunt.hcl": "",
      ...input("input", `"${n}\${dependency.d.outputs.o}"`),
      ...input("input-included", '"${include.all.locals.n}${dependency.d.outputs.o}"'),
      ...input("input-of-job", '"${get_env("TF_VAR_role")}${include.all.locals.n}"'),
      ...input("same-input", `"\${get_env("TF_VAR_role")}\${dependency.d.outputs.o}", other = ${n}`),
      "all.hcl": `locals { n = ${n} }`,
      // Neither what the job supplies, nor the place of the checkout, nor another instance makes a difference.
      ...unit("same-unit", `${hook('get_env("TF_VAR_role")')}\ninputs = { n = ${n} }`),
      ...root(
        "same",
        `variable "role" {}\nlocals { all = { a = 1, b = ${n} } }`,
        object(
          "x",
          '"${timestamp()}${local.all[each.key]}"',
          `for_each = { a = 1 }\n${runs("echo ${var.role} ${path.cwd}")}`,
        ),
      ),
    });
    const repo = repository({ "README.md": "" });
    expect(await repo.plan(repo.open(files(1)), { env: { TF_VAR_role: "reader" } })).toMatchObject({ result: true });
    repo.merge(1);
    repo.push("main", files(2));
    const { log } = await repo.apply({ env: { TF_VAR_role: "writer" } });
    const differing = Array.from(log.matchAll(/^- Differs from the review: .* in `(.*)`/gm), ([, name]) => name);
    expect(differing.join(" ")).toBe(
      "command environment environment-of-job file hook hook-local hook-of-job input input-included input-of-job listed program program-of-job script sensitive unknown variable",
    );
  });

  it("refuses equal plans whose provisioners, hooks or unknown values use other values of a state", async () => {
    const runs = (value) => `provisioner "local-exec" { command = "echo \${${value}}" }`;
    const dependency = 'dependency "d" { config_path = "../unit" }';
    const outputs = (value) => [`output "o" { value = "${value}" }`, 'output "same" { value = 1 }'];
    const existing = (value) => ({
      ...root("a", object("old", `each.value`, `for_each = { one = "${value}", two = "" }`), ...outputs(value)),
      ...root("unit", ...outputs(value)),
      "unit/terragrunt.hcl": "",
    });
    const repo = repository(existing("staging"));
    await repo.applyByHand();
    const remote = "data.terraform_remote_state.a.outputs";
    const reviewed = repo.open({
      "a/new.tf": [
        object("attribute", "1", runs('terraform_data.old["one"].output')),
        object("same", "1", `for_each = { two = 1 }\n${runs("terraform_data.old[each.key].output")}`),
      ].join("\n"),
      ...root(
        "b",
        reads("a"),
        object("output", "1", runs(`${remote}.o`)),
        object("same", "1", runs(`${remote}.same`)),
        object("unknown", `"\${timestamp()}\${${remote}.o}"`),
      ),
      ...root(
        "c",
        'variable "v" {}',
        'variable "w" {}',
        object("v", "1", runs("var.v")),
        object("w", "1", runs("var.w")),
      ),
      "c/terragrunt.hcl": `${dependency}\ninputs = { v = dependency.d.outputs.o, w = dependency.d.outputs.same }`,
      ...root("d", object("hooked", "1")),
      "d/terragrunt.hcl": `${dependency}\nterraform {\n after_hook "h" {\n commands = ["apply"]\n execute = ["echo", dependency.d.outputs.o]\n}\n}`,
    });
    await repo.plan(reviewed);
    repo.push("main", existing("prod"));
    await repo.applyByHand();
    repo.merge(reviewed);
    const { log } = await repo.apply();
    const differing = Array.from(
      log.matchAll(/^- Differs from the review: `terraform_data.(.*)` in/gm),
      ([, name]) => name,
    );
    expect(differing).toEqual(["attribute", "output", "unknown", "v", "hooked"]);
  });

  it("names the values of a job that are not compared, in the review and in the apply", async () => {
    const variables = ["shown", "later", "overridden", "committed"].map(
      (name) => `variable "${name}" { default = "" }`,
    );
    const repo = repository(root("a"));
    const pull = repo.open({
      ...root(
        "a",
        ...variables,
        object("x", "var.shown"),
        object("y", '"${timestamp()}${var.later}${var.overridden}${var.committed}"'),
      ),
      "a/terraform.tfvars": 'committed = "1"',
      ...root("b", 'variable "v" {}', object("x", '"${timestamp()}${var.v}"')),
      "b/terragrunt.hcl": 'inputs = { v = get_env("HOME") }',
    });
    const env = { TF_VAR_shown: "1", TF_VAR_later: "1" };
    await repo.plan(pull, { env });
    expect(repo.comment(pull).body).toContain("other values from `get_env()`, `var.later`. They");
    expect(repo.comment(pull).body).not.toContain("runs provisioners");
    repo.merge(pull);
    const { result, log } = await repo.apply({ env: { ...env, TF_VAR_overridden: "1" } });
    expect(result).toBe(true);
    for (const text of [log, repo.comment(pull).body]) expect(text).toContain("`var.later`, `var.overridden`. They");
  });

  it.each([
    { more: "", isNoted: false },
    { more: 'provisioner "local-exec" { command = "true" }', isNoted: true },
  ])("says if commands will run: $isNoted", async ({ more, isNoted }) => {
    const repo = repository(root("a"));
    await repo.plan(repo.open(root("a", object("x", "1", more))));
    expect(repo.comment(1).body.includes("compared with the review")).toBe(isNoted);
  });
});
