// @module-tag long
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { loadLandform } from "../../support/in-process.mjs";
import { sandbox } from "../../support/sandbox.js";

const objects = new Map();
let deleted = [];

function cluster({ attr, defineProvider, defineResource }) {
  const resource = (type) =>
    defineResource({
      type,
      schema: {
        id: attr.string({ computed: true, useStateForUnknown: true }),
        name: attr.string({ required: true, onChange: "replace" }),
        data: attr.string({ optional: true }),
        wait: attr.bool({ optional: true }),
      },
      create: ({ planned }) => store({ ...planned, id: `ns/${planned.name}` }),
      update: ({ planned }) => store(planned),
      read: ({ prior }) => objects.get(prior.id) && { ...objects.get(prior.id), wait: prior.wait },
      delete: ({ prior }) => void deleted.push(prior.id),
      import({ id }) {
        if (id === "ns/broken") throw new Error("cannot import");
        return { id };
      },
    });
  const store = (object) => objects.set(object.id, object).get(object.id);
  const types = ["config_map", "secret", "gadget"].flatMap((kind) => [`kubernetes_${kind}`, `kubernetes_${kind}_v1`]);
  return defineProvider({ name: "kubernetes", version: "3.0.0", resources: types.map(resource) });
}

function firewall({ attr, defineProvider, defineResource }) {
  const computed = attr.string({ computed: true, useStateForUnknown: true });
  const hooks = { read: ({ prior }) => prior, delete: ({ prior }) => void deleted.push(prior.id) };
  const old = defineResource({
    type: "aws_security_group_rule",
    schema: {
      id: computed,
      security_group_rule_id: computed,
      type: attr.string({ required: true }),
      ranges: attr.number({ required: true }),
    },
    create: ({ planned }) => ({
      ...planned,
      id: "sgrule-1",
      security_group_rule_id: planned.ranges > 1 ? "" : "sgr-1",
    }),
    ...hooks,
  });
  const fresh = defineResource({
    type: "aws_vpc_security_group_ingress_rule",
    schema: { id: computed },
    create: () => ({ id: "sgr-2" }),
    import: ({ id }) => ({ id }),
    ...hooks,
  });
  return defineProvider({ name: "aws", version: "6.0.0", resources: [old, fresh] });
}

const landform = await loadLandform((sdk) => [cluster(sdk), firewall(sdk)]);

/** Apply `main`, and then give its resources their new types, and make the `edit`. */
async function retyped(main, { edit = (text) => text, files = {}, applies = ["apply -auto-approve"] } = {}) {
  const { directory } = sandbox({ "main.tf": main, ...files });
  const env = { PATH: process.env.PATH, HOME: sandbox().directory };
  const run = async (line, want = 0) => {
    const { code, stdout, stderr } = await landform(line.split(" "), directory, env);
    expect(code, line + stdout + stderr).toBe(want);
    return stdout + stderr;
  };
  for (const line of applies) await run(line);
  for (const name of ["main.tf", ...Object.keys(files)]) {
    const file = path.join(directory, name);
    writeFileSync(file, edit(readFileSync(file, "utf8").replace(/kubernetes_(config_map|secret|gadget)/g, "$&_v1")));
  }
  deleted = [];
  const file = path.join(directory, "changed-types.tf");
  return { run, written: () => (existsSync(file) ? readFileSync(file, "utf8") : undefined) };
}

const block = (name, body, type = "config_map") => `resource "kubernetes_${type}" "${name}" {\n${body}\n}\n`;
const timeout = 120_000;

it("keeps objects whose type changes, also in modules, under new names and beside a rename", { timeout }, async () => {
  const { run, written } = await retyped(
    `${block("a", 'name = "a"\nwait = true')}${block("before", 'name = "${kubernetes_config_map.a.name}-b"', "secret")}
     ${block("user", 'name = "user-${kubernetes_config_map.a.id}"')}
     resource "terraform_data" "before" { input = "renamed" }
     module "m" {\n for_each = toset(["x", "y"])\n source = "./m"\n name = each.key\n}`,
    {
      files: { "m/main.tf": `variable "name" {}\n${block("c", "count = 1\nname = var.name")}` },
      applies: ["init", "apply -auto-approve"],
      edit: (text) => text.replaceAll('"before"', '"after"'),
    },
  );
  expect(await run("plan")).toContain('run "landform moves"');
  expect(await run("moves")).toContain("keep 5 objects under a new type. -write adds them to changed-types.tf.");
  expect(written()).toBeUndefined();
  const output = await run("moves -write -detailed-exitcode");
  expect(output).toContain("Delete them once every environment has applied them");
  expect(output).not.toContain("still destroys");
  expect(written()).toContain("from = module.m.kubernetes_config_map.c\n");
  expect(written()).toContain('to = module.m["y"].kubernetes_config_map_v1.c[0]\n  id = "ns/y"');
  expect(await run("moves -write")).toContain("No moves to propose.");
  expect(await run("apply -auto-approve")).toContain("5 imported, 0 added");
  expect(deleted).toEqual([]);
  await run("plan -detailed-exitcode");
});

it("leaves to the user what no plan proves, and writes the rest", { timeout }, async () => {
  const { run, written } = await retyped(
    [
      block("fine", 'name = "fine"\ndata = sensitive("fine")'),
      block("updated", 'name = "updated"\ndata = "old"'),
      block("replaced", 'name = "r-old"'),
      block("broken", 'name = "broken"'),
      block("hidden", 'name = sensitive("hunter22")'),
      block("fewer", 'for_each = toset(["stays", "old"])\nname = each.key'),
      block("tainted", 'name = "tainted"'),
      block("unlisted", 'name = "unlisted"', "gadget"),
    ].join(""),
    {
      applies: ["apply -auto-approve", "taint kubernetes_config_map.tainted"],
      edit: (text) => text.replaceAll('old"', 'new"'),
    },
  );
  const output = await run("moves -write -detailed-exitcode", 2);
  expect(output).toContain("updated\n#     Because the plan would also change data.");
  expect(output).toContain("replaced\n#     Because the plan would replace it, because of name.");
  expect(output).toContain("broken\n#     Because a plan that imports it fails.");
  expect(output).toContain("hidden\n#     Because an ID or an instance key is secret.");
  expect(output).toContain('fewer["old"] has no successor');
  expect(output).toContain("tainted is tainted");
  expect(output).toContain("The plan still destroys 8 objects");
  expect(written().match(/(?<=(?:from|id) = ).*/g)).toEqual(["kubernetes_config_map.fine", '"ns/fine"']);
  const json = await run("moves -json");
  expect(JSON.parse(json).type_changes.undecided).toHaveLength(6);
  expect(output + json).not.toContain("hunter22");
});

it("gives each workspace its own IDs, or writes nothing", { timeout }, async () => {
  const { run, written } = await retyped(
    block("a", 'name = "a-${terraform.workspace}"') +
      block("same", 'name = "same"') +
      block("only", 'count = terraform.workspace == "prod" ? 1 : 0\nname = "only"'),
    {
      files: { "landform.roots.hcl": 'root "." {\n for_each = ["dev", "prod"]\n workspace = each.key\n}' },
      applies: ["apply -all -auto-approve"],
    },
  );
  expect(await run("-root=@dev moves -write -detailed-exitcode", 2)).toMatch(/would also reach \S*prod/);
  await run("moves -all -root=@dev -write -detailed-exitcode", 2);
  expect(written()).toBeUndefined();
  expect(await run("moves -all -write -detailed-exitcode")).not.toContain("still destroys");
  expect(written()).toContain('id = "ns/same"');
  expect(await run("-root=@dev apply -auto-approve")).toContain("2 imported, 0 added");
  expect(await run("-root=@prod apply -auto-approve")).toContain("3 imported, 0 added");
  expect(deleted).toEqual([]);
  expect(await run("-root=@prod state show kubernetes_config_map_v1.a")).toContain('"ns/a-prod"');
});

it("imports a security group rule by its rule ID, and only in its own direction", { timeout }, async () => {
  const rule = (name, type, ranges) =>
    `resource "aws_security_group_rule" "${name}" {\ntype = "${type}"\nranges = ${ranges}\n}\n`;
  const { run, written } = await retyped(
    rule("one", "ingress", 1) + rule("two", "ingress", 2) + rule("out", "egress", 1),
    {
      edit: (text) =>
        text
          .replaceAll("aws_security_group_rule", "aws_vpc_security_group_ingress_rule")
          .replace(/^(type|ranges) .*/gm, ""),
    },
  );
  const output = await run("moves -write -detailed-exitcode", 2);
  expect(output).toContain("two\n#     Because the state has no ID");
  expect(output).toContain("The plan still destroys 2 objects");
  expect(written().match(/(?<=(?:from|id) = ).*/g)).toEqual(["aws_security_group_rule.one", '"sgr-1"']);
});

const named = `variable "env" { default = "x" }\n${block("a", "name = var.env")}`;

it.each([
  {
    reason: "would also reach",
    applies: ["workspace new other", "apply -auto-approve", "workspace select default", "apply -auto-approve"],
  },
  {
    reason: 'a "removed" block already',
    edit: (text) => `${text}removed {\n from = kubernetes_config_map.a\n lifecycle { destroy = true }\n}\n`,
  },
  {
    reason: "would also reach caller",
    files: {
      "caller/main.tf": 'terraform {\n backend "local" {}\n}\nmodule "m" { source = "../" }',
      ".git/HEAD": "ref: refs/heads/main\n",
    },
  },
  { reason: "needs Terraform 1.7", files: { "versions.tf": 'terraform { required_version = ">= 1.5" }' } },
  {
    reason: "uses a provider with for_each",
    main: `provider "kubernetes" {\n alias = "by"\n for_each = toset(["x"])\n}
      ${block("a", 'provider = kubernetes.by["x"]\nname = "a"')}`,
  },
  {
    reason: "this unit runs in a copy of its source",
    main: "",
    files: { "m/main.tf": named, "unit/terragrunt.hcl": 'terraform {\n source = "../m"\n}' },
    applies: ["apply -all -auto-approve"],
    line: "moves -all",
  },
  {
    reason: "a Terraform Stack has no place",
    main: "",
    files: {
      "m/main.tf": named,
      "shop/main.tfcomponent.hcl": `required_providers {\n kubernetes = { source = "hashicorp/kubernetes" }\n}
        provider "kubernetes" "main" {}
        component "m" {\n source = "../m"\n providers = { kubernetes = provider.kubernetes.main }\n}`,
      "shop/main.tfdeploy.hcl": 'deployment "dev" {\n inputs = {}\n}',
      "landform.roots.hcl": 'root "shop" {\n backend = "local"\n}',
    },
    applies: ["init -all", "apply -all -auto-approve"],
    line: "moves -all",
  },
  {
    reason: "this root has stages",
    files: { "landform.roots.hcl": 'root "." {\n for_each = ["dev"]\n on_demand = ["pr-*"]\n workspace = each.key\n}' },
    applies: ["apply -all -auto-approve"],
    line: "moves -all",
  },
  {
    reason: "the same workspace name need different IDs",
    files: {
      "backend.tf": 'terraform {\n backend "local" {}\n}',
      "landform.roots.hcl": `root "." {\n for_each = ["dev", "prod"]\n variables = { env = each.key }
        backend_config = { path = "\${each.key}.tfstate" }\n}`,
    },
    applies: ["init -all", "apply -all -auto-approve"],
    line: "moves -all",
  },
])("writes nothing, and says: $reason", { timeout }, async ({ reason, main = named, line = "moves", ...options }) => {
  const { run, written } = await retyped(main, options);
  expect(await run(`${line} -write -detailed-exitcode`, 2)).toContain(reason);
  expect(written()).toBeUndefined();
});
