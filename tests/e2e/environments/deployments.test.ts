// @module-tag long
import { execFileSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { open, openAll } from "landform";
import { describe, expect, it, onTestFinished } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

/** A Stack whose one component writes the file `out/NAME`. */
const stack = (directory, deployments) => ({
  [`${directory}/main.tfcomponent.hcl`]: `
required_providers {
  local = { source = "hashicorp/local" }
}
provider "local" "main" {}
variable "name" { type = string }
variable "text" {
  type    = string
  default = "none"
}
component "page" {
  source    = "../page"
  inputs    = { name = var.name, text = var.text }
  providers = { local = provider.local.main }
}
output "name" {
  type  = string
  value = var.name
}`,
  [`${directory}/main.tfdeploy.hcl`]: deployments,
  "page/main.tf": `
variable "name" {}
variable "text" {}
resource "local_file" "page" {
  filename = "../out/\${var.name}"
  content  = var.text
}`,
});

const deployment = (name, more = "", inputs = `name = "${name}"`) =>
  `deployment "${name}" {\n  inputs = { ${inputs} }\n  ${more}\n}\n`;
const local = (label, more = "") => `root "${label}" {\n  backend = "local"\n  ${more}\n}\n`;

function repository(files) {
  const box = inProcessSandbox({
    "landform.roots.hcl": local("shop"),
    ".gitignore": ".terraform*\n*.tfstate*\nout\n",
    ...files,
  });
  const git = (...args) =>
    execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.com", ...args], { cwd: box.directory });
  git("init", "-q");
  const run = async (line, env) => {
    const { code, stdout, stderr } = await box.run(line.split(" "), { env: { TF_INPUT: "0", NO_COLOR: "1", ...env } });
    return { code, text: (stdout + stderr).replaceAll(/\s+/g, " ") };
  };
  const withCode = (wanted) => async (line, env) => {
    const { code, text } = await run(line, env);
    expect(code, text).toBe(wanted);
    return text;
  };
  const out = path.join(box.directory, "out");
  return {
    ...box,
    succeed: withCode(0),
    fail: withCode(1),
    made: () => (existsSync(out) ? readdirSync(out).sort() : []),
    commit: () => [git("add", "-A"), git("commit", "-qm", "change")],
  };
}

async function applied(files) {
  const box = repository(files);
  await box.succeed("init -all");
  await box.succeed("apply -all -auto-approve");
  return box;
}

describe("a Stack without a backend", () => {
  it("is skipped and not formatted, and a command there prints the block to write", async () => {
    const box = repository({
      ...stack("shop", 'deployment   "prod" {}\n'),
      "landform.roots.hcl": "",
      "app/main.tf": "",
    });
    expect(await box.succeed("graph -all")).not.toMatch(/shop|page/);
    expect(await box.succeed("fmt -recursive")).not.toContain("shop");
    expect(await box.succeed("fmt shop/main.tfdeploy.hcl")).toContain("main.tfdeploy.hcl");
    for (const command of ["plan", "output", "state list"])
      expect(await box.fail(`-chdir=shop ${command}`)).toMatch(/root "shop" \{ backend = "local" \}.*does not migrate/);
  });
});

describe("deployments", () => {
  it("are environments with the workspaces of their names, and no label adds one", async () => {
    const roots = `root "**" { for_each = ["x"] }\n${local("shop")}root "shop@prod" { variables = { text = "own" } }`;
    const box = await applied({
      ...stack("shop", deployment("dev") + deployment("prod")),
      "landform.roots.hcl": roots,
    });
    expect([box.read("out/dev"), box.read("out/prod")]).toEqual(["none", "own"]);
    expect(await box.succeed("workspace list -all")).toContain("shop@dev dev shop@prod prod");
    expect(await box.succeed("-root=shop@prod state list")).toContain("module.page.local_file.page");
    expect(await box.succeed("show -all")).toContain("local_file");
    expect(await box.fail("-chdir=shop plan")).toContain("-root=@dev");
    await box.succeed("-chdir=shop validate");
    box.write({ "shop/main.tfdeploy.hcl": 'deployment   "dev" {}\n' });
    expect(await box.succeed("fmt -recursive")).toContain("main.tfdeploy.hcl");
    expect(await box.fail("plan -all")).toContain("shop@prod");
  });

  it("run only if their own block has a backend, when the Stack's has none", async () => {
    const files = stack("shop", deployment("dev", "", 'name = "dev", undeclared = 1') + deployment("prod"));
    expect((await applied({ ...files, "landform.roots.hcl": local("shop@dev") })).made()).toEqual(["dev"]);
  });

  it("are selected by changes, and a deleted one is kept until a removed block names it", async () => {
    const files = { ...stack("shop", deployment("dev") + deployment("prod")), "app/main.tf": "" };
    const box = await applied(files);
    box.commit();
    const selected = () => box.succeed("graph -all -changed-since=HEAD");
    for (const file of ["shop/main.tfdeploy.hcl", "shop/main.tfcomponent.hcl", "page/main.tf"]) {
      box.write({ [file]: `${files[file]}\n# edited\n` });
      expect(await selected()).toContain(`${file} has changed: shop@dev, shop@prod`);
      box.commit();
    }
    box.write({ "shop/main.tfdeploy.hcl": deployment("prod") });
    expect(await box.succeed("apply -all -auto-approve -changed-since=HEAD")).toContain("shop@dev");
    expect(box.made()).toEqual(["dev", "prod"]);
    box.commit();
    box.write({ "landform.roots.hcl": `${local("shop")}removed {\n from = "shop@dev"\n destroy = true\n}\n` });
    await box.succeed("apply -all -auto-approve");
    expect(box.made()).toEqual(["prod"]);
  });

  it.each([
    { deployments: deployment("a", "import = true"), error: "Unsupported import of a deployment" },
    { deployments: 'orchestrate "auto_approve" "a" {}', error: "Unsupported orchestrate block" },
    { deployments: deployment("a") + deployment("a"), error: "Duplicate deployment block" },
    { deployments: deployment("a", 'destroy = "soon"'), error: "Invalid value in a deployment file" },
    { deployments: deployment("a", "deployment_group = deployment_group.b"), error: "Invalid reference" },
    { deployments: 'deployment "a" { inputs = [] }', error: "Invalid inputs of a deployment" },
    { deployments: deployment("a", "", "name = []"), error: "main.tfdeploy.hcl line 2" },
    { roots: 'root "shop" { backend = "remote" }', error: "Remote runs of a Stack are not supported" },
    { roots: local("shop", 'for_each = ["b"]'), error: "Invalid for_each argument" },
    { roots: local("shop") + local("page"), error: "Invalid backend argument" },
  ])("are refused: $error", async ({ deployments = deployment("a"), roots = local("shop"), error }) => {
    const box = repository({ ...stack("shop", deployments), "landform.roots.hcl": roots });
    await box.run(["init", "-all"]);
    expect(await box.fail("apply -all -auto-approve")).toContain(error);
    expect(await box.fail("-root=shop@a apply -auto-approve")).toMatch(/Error/);
    expect(box.made()).toEqual([]);
  });
});

describe("a secret among the inputs", () => {
  const secret = 'variable "key" {\n  type      = string\n  sensitive = true\n}\n';
  const withInput = (input, locals = "") => ({
    ...stack("shop", `locals {\n  ${locals}\n}\n${deployment("a", "", `name = "a", ${input}`)}`),
    "shop/key.tfcomponent.hcl": secret,
  });

  it.each([
    { input: 'key = "k", text = sensitive("hush")', error: "Add sensitive = true to the variable" },
    { input: "key = tonumber(local.a)", locals: 'a = "hush"', error: "Invalid function argument" },
    { input: "key = local.a", locals: 'b = "hush${local.c}"\n  a = local.b', error: "Unsupported attribute" },
    { input: 'key = "k"', locals: 'a = sensitive("hush") +', error: "Invalid expression" },
  ])("is not shown: $input", async ({ input, locals, error }) => {
    const box = repository(withInput(input, locals));
    for (const line of ["plan -all", "-root=shop@a plan"]) {
      const text = await box.fail(line);
      expect(text).toContain(error);
      expect(text).not.toContain("hush");
    }
  });

  it("may be marked if its variable is sensitive", async () => {
    expect((await applied(withInput('key = sensitive("hush")'))).made()).toEqual(["a"]);
  });
});

it("moves -write puts no .tf file into a Stack", async () => {
  const files = stack("shop", deployment("a"));
  const box = await applied(files);
  box.write({ "page/main.tf": files["page/main.tf"].replace('"page"', '"renamed"') });
  for (const line of ["moves -all -write", "-root=shop@a moves -write"])
    expect(await box.fail(line)).toContain("Not supported for a Terraform Stack");
  expect(existsSync(path.join(box.directory, "shop/moved.tf"))).toBe(false);
});

describe("destroy = true", () => {
  it.each([
    ["-root=shop@dev apply -auto-approve"],
    ["-root=shop@dev plan -out=one.plan", "-root=shop@dev apply one.plan"],
    ["plan -all -out=all.plan", "apply -all all.plan"],
    ["plan -all -out-dir=plans", "apply -all -out-dir=plans"],
  ])("destroys that deployment alone with %s", async (...lines) => {
    const box = await applied(stack("shop", deployment("dev") + deployment("prod")));
    box.write({ "shop/main.tfdeploy.hcl": deployment("dev", "destroy = true") + deployment("prod") });
    await box.succeed("-root=shop@dev apply -refresh-only -auto-approve");
    expect(box.made()).toEqual(["dev", "prod"]);
    for (const line of lines) await box.succeed(line);
    expect(box.made()).toEqual(["prod"]);
  });

  it("is refused while a root reads the outputs, and destroys a reader first", async () => {
    const input = 'input "text" {\n root = "net"\n output = "name"\n}';
    const net = (more) => stack("net", deployment("dev", more, 'name = "net"'));
    const box = await applied({
      ...net(),
      ...stack("shop", deployment("dev")),
      "landform.roots.hcl": local("net") + local("shop", input),
    });
    box.write(net("destroy = true"));
    expect(await box.fail("apply -all -auto-approve")).toContain("still read its outputs: shop@dev");
    box.write(stack("shop", deployment("dev", "destroy = true")));
    expect(await box.succeed("apply -all -auto-approve")).toMatch(
      /shop@dev\W+module\S+ Destruction complete.*net@dev\W+module\S+ Destroying/,
    );
    expect(box.made()).toEqual([]);
    await box.succeed("plan -all -detailed-exitcode");
    await box.succeed("-root=shop@dev plan -detailed-exitcode");
  });
});

describe("an input from the service", () => {
  const blocks = `
identity_token "cloud" { audience = ["a"] }
store "varset" "keys" { name = "keys" }
upstream_input "core" { type = "stack" }
locals { shared = { text = "Bearer \${identity_token.cloud.jwt}" } }`;
  it.each([
    { inputs: 'merge(local.shared, { name = "a" })', named: "identity_token.cloud," },
    { inputs: '{ name = "a", text = upper(store.varset.keys.stable.key) }', named: "store.varset.keys," },
    { inputs: '{ name = "a", text = try(upstream_input.core.id, "b") }', named: "upstream_input.core" },
  ])("must be given despite its default: $inputs", async ({ inputs, named }) => {
    const box = repository(stack("shop", `${blocks}\ndeployment "a" { inputs = ${inputs} }`));
    await box.succeed("init -all");
    expect(await box.fail("apply -all -auto-approve")).toContain(named);
    expect(await box.fail("-root=shop@a apply -auto-approve")).toContain(named);
    await box.succeed("-root=shop@a plan -out=a.plan", { TF_VAR_text: "given" });
    await box.succeed("-root=shop@a apply a.plan");
    expect(box.read("out/a")).toBe("given");
  });
});

describe("auto-approval checks", () => {
  const checked = (condition, name) => `
locals { most = 1 }
deployment_auto_approve "rule" {
  check {
    condition = ${condition}
    reason    = "It adds \${context.plan.changes.add}."
  }
}
deployment_group "group" { auto_approve_checks = [deployment_auto_approve.rule] }
${deployment("a", "deployment_group = deployment_group.group", `name = "${name}"`)}`;

  it.each([
    { condition: 'context.plan.component_changes["component.page"].total <= local.most' },
    { condition: "context.plan.changes.add == 0", error: "fails a check of deployment_auto_approve.rule. It adds 1." },
    { condition: "context.plan.deployment == deployment.a && length(context.warnings) == 0" },
    { condition: "context.plan.replans == 0", error: "Unsupported attribute" },
  ])("$condition", async ({ condition, error }) => {
    const box = repository(stack("shop", checked(condition, "a")));
    await box.succeed("init -all");
    if (error !== undefined) {
      expect(await box.fail("apply -all -auto-approve")).toContain(error);
      expect(await box.fail("-root=shop@a apply -auto-approve")).toContain(error);
      expect(box.made()).toEqual([]);
      await box.run(["-root=shop@a", "apply"], { input: "yes\n" });
      expect(box.made()).toEqual(["a"]);
    }
    await box.succeed("apply -all -auto-approve");
    expect(box.made()).toEqual(["a"]);
  });

  it("and destroy = true hold in the library", async () => {
    const box = await applied(stack("shop", deployment("a")));
    const ending = checked("context.plan.changes.remove == 0", "a").replace("inputs =", "destroy = true\ninputs =");
    box.write({ "shop/main.tfdeploy.hcl": ending });
    const all = await openAll({ directory: box.directory });
    await expect(all.apply()).rejects.toThrow("Plan needs a review");
    const project = await open({ directory: box.directory, root: "shop@a" });
    onTestFinished(() => project.close());
    await expect(project.apply()).rejects.toThrow("Plan needs a review");
    expect(box.made()).toEqual(["a"]);
    await project.apply({ review: () => true });
    expect(box.made()).toEqual([]);
  });
});

describe("a deployment group", () => {
  const grouped = (settings, names = ["a", "b", "c"]) =>
    stack(
      "shop",
      `deployment_group "g" { ${settings} }\n${names.map((name) => deployment(name, "deployment_group = deployment_group.g")).join("")}`,
    );
  const failing = (files, more = "") => ({
    ...files,
    "page/release.tf": `
resource "terraform_data" "release" {
  ${more}
  input = local_file.page.id
  lifecycle {
    postcondition {
      condition     = self.output == "" || var.name != "a"
      error_message = "Broken."
    }
  }
}`,
  });

  it("stops at its failure_tolerance, also in a saved plan and in the library", async () => {
    const box = repository(failing(grouped("failure_tolerance = 0")));
    await box.succeed("init -all");
    await box.succeed("plan -all -out=all.plan");
    expect(await box.fail("apply -all all.plan")).toContain("deployment_group.g has failure_tolerance = 0");
    expect(box.made()).toEqual(["a"]);
    await box.succeed("destroy -all -auto-approve -refresh=false");
    await expect((await openAll({ directory: box.directory })).apply()).rejects.toThrow("Broken.");
    expect(box.made()).toEqual(["a"]);
    await box.succeed("apply -all -auto-approve -root=!shop@a");
    expect(box.made()).toEqual(["a", "b", "c"]);
  });

  it("finishes all rounds of one deployment before the next starts", async () => {
    const box = repository(failing(grouped("failure_tolerance = 0"), "for_each = toset([local_file.page.id])"));
    await box.succeed("init -all");
    await box.fail("apply -all -auto-approve");
    expect(box.made()).toEqual(["a"]);
    await box.succeed("apply -all -auto-approve -root=!shop@a");
    expect(box.made()).toEqual(["a", "b", "c"]);
  });

  it('with eager_plan = "off" is applied only by hand', async () => {
    const files = grouped('eager_plan = "off"', ["a", "b"]);
    const box = repository({ ...files, "shop/more.tfdeploy.hcl": deployment("free") });
    await box.succeed("init -all");
    for (const line of ["apply -all -auto-approve", "-root=shop@a apply -auto-approve"])
      expect(await box.fail(line)).toContain('has eager_plan = "off"');
    await expect((await openAll({ directory: box.directory })).apply()).rejects.toThrow("needs a manual start");
    expect(box.made()).toEqual([]);
    await box.succeed("apply -all -auto-approve -root=!shop@a -root=!shop@b");
    await box.run(["-root=shop@a", "apply"], { input: "yes\n" });
    expect(box.made()).toEqual(["a", "free"]);
    await box.succeed("plan -all -out=all.plan");
    await box.succeed("apply -all all.plan");
    expect(box.made()).toEqual(["a", "b", "free"]);
    await box.succeed("apply -all -auto-approve");
  });
});
