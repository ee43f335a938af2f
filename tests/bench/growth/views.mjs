// The cases that compare each view of a change with its plan, on the shapes that people write.
import { object, times } from "./texts.mjs";

const views = (...commands) => commands.map((run) => ({ run, isView: true }));
const reviews = ["show -summary saved", "show -markdown saved", "show -html saved"];

/** Applies the case's files, and plans `change`. */
const planOf = (change) => [
  { run: "init", once: true },
  { run: "apply -auto-approve", once: true },
  { run: "plan -out=saved", change, isPlan: true },
];

export const viewCases = {
  // Each instance of a for_each over flatten gets another role.
  flatten: {
    usual: 200,
    files: (size) => ({ "main.tf": membersText, "teams.yaml": teamsText(size, "read") }),
    steps: [
      ...planOf((size) => ({ "teams.yaml": teamsText(size, "write") })),
      ...views(...reviews, "why terraform_data.member saved", "plan -timings", "uses local.teams"),
      { run: "apply -timings saved", once: true },
      ...views("state history", "state history terraform_data.member"),
    ],
  },
  // A count becomes a for_each.
  rekeyed: {
    usual: 300,
    files: (size) => ({ "main.tf": countedText, "terraform.tfvars": namesText(0, size) }),
    steps: [
      ...planOf(() => ({ "main.tf": keyedText })),
      ...views(...reviews, "why terraform_data.user saved", "moves"),
    ],
  },
  // The first item of a counted list is removed.
  shifted: {
    usual: 200,
    least: 2,
    files: (size) => ({ "main.tf": countedText, "terraform.tfvars": namesText(0, size) }),
    steps: [
      ...planOf((size) => ({ "terraform.tfvars": namesText(1, size) })),
      ...views(...reviews, "why terraform_data.user saved", "moves"),
    ],
  },
  // A list, a list of objects, a map, a JSON document and a text change throughout.
  values: {
    usual: 500,
    files: (size) => ({ "main.tf": valuesText, "values.json": valuesJson(size, "old") }),
    steps: [
      ...planOf((size) => ({ "values.json": valuesJson(size, "new") })),
      ...views(...reviews, "why terraform_data.* saved"),
    ],
  },
  // All disks take their size from one variable. A tenth were resized by hand, each to another size.
  drift: {
    usual: 100,
    files: (size) => ({ ...boxFiles(), "main.tf": disksText(size), "terraform.tfvars": "size = 100\n" }),
    steps: [...planOf({ resized: "" }), ...views("drift", ...reviews, "why box_disk.data saved", "uses var.size")],
  },
  // The same disks as instances of a for_each, whose size is a literal.
  keys: {
    usual: 100,
    files: (size) => ({ ...boxFiles(), "main.tf": keyedDisksText(size) }),
    steps: [...planOf({ resized: "" }), ...views("drift")],
  },
  // Each component gets another key.
  components: {
    usual: 80,
    files: (size) => ({ "sites.tf.ts": sitesProgram(size, "old") }),
    steps: [...planOf((size) => ({ "sites.tf.ts": sitesProgram(size, "new") })), ...views("moves", ...reviews)],
  },
  // Each component gets another key, which is also in its arguments.
  crowd: {
    usual: 80,
    files: (size) => ({ "sites.tf.ts": sitesProgram(size, "old", "old") }),
    steps: [...planOf((size) => ({ "sites.tf.ts": sitesProgram(size, "new", "new") })), ...views("moves")],
  },
  // All blocks, outputs and secrets of a state change, and so do the secrets in one map. No record has their marks.
  versions: {
    usual: 300,
    files: (size) => ({ "main.tf": "", "old.json": stateJson(size, 1), "new.json": stateJson(size, 2) }),
    steps: ["state diff old.json new.json"],
  },
  // Each root reads the one before it, and the first one changes.
  chain: {
    usual: 20,
    least: 2,
    files: (size) =>
      Object.fromEntries(Array.from({ length: size }, (_, index) => [`r${index}/main.tf`, linkText(index, "old")])),
    steps: [
      { run: "init -all", once: true },
      { run: "apply -all -auto-approve", once: true },
      { run: "plan -all -out=all.plan", change: { "r0/main.tf": linkText(0, "new") }, isPlan: true },
      ...views(
        "show -all -summary all.plan",
        "show -all -markdown all.plan",
        "show -all -html all.plan",
        "why -all terraform_data.link all.plan",
        "uses r0:terraform_data.link",
      ),
    ],
  },
};

const membersText = `locals {
  teams   = yamldecode(file("teams.yaml"))
  members = flatten([for team, t in local.teams : [for user in t.users : { team = team, user = user, role = t.role }]])
}
resource "terraform_data" "member" {
  for_each = { for m in local.members : "\${m.team}/\${m.user}" => m }
  input    = each.value.role
}
`;

function teamsText(size, role) {
  const users = times(10, (index) => `    - user${index}\n`);
  return times(Math.ceil(size / 10), (index) => `team${index}:\n  role: ${role}\n  users:\n${users}`);
}

const namesText = (from, to) => `names = [\n${times(to - from, (index) => `  "user${from + index}",\n`)}]\n`;

const countedText = `variable "names" {
  type = list(string)
}
resource "terraform_data" "user" {
  count = length(var.names)
  input = var.names[count.index]
}
`;

const keyedText = `variable "names" {
  type = list(string)
}
resource "terraform_data" "user" {
  for_each = { for name in var.names : name => name }
  input    = each.value
}
`;

const valuesText = `locals {
  values = jsondecode(file("values.json"))
}
${object("list", "local.values.names")}${object("objects", "local.values.rules")}${object("map", "local.values.tags")}${object("json", "jsonencode(local.values.rules)")}${object("text", 'join("\\n", local.values.names)')}`;

/** Every second element has the `version` in it. */
function valuesJson(size, version) {
  const names = Array.from({ length: size }, (_, index) => `${index % 2 === 0 ? version : "same"}-${index}`);
  const rules = names.map((target, index) => ({ port: index, protocol: "tcp", target }));
  const tags = Object.fromEntries(names.map((name, index) => [`key${index}`, name]));
  return JSON.stringify({ names, rules, tags }, undefined, 2);
}

const boxProvider = `import { existsSync } from "node:fs";
import { attr, defineProvider, defineResource } from "landform/provider-sdk";
const isResized = (disk) => existsSync("resized") && disk.number % 10 === 0;
const disk = defineResource({
  type: "box_disk",
  schema: { number: attr.number({ required: true }), size: attr.number({ required: true }) },
  create: ({ planned }) => planned,
  read: ({ prior }) => (isResized(prior) ? { ...prior, size: 250 + prior.number } : prior),
  update: ({ planned }) => planned,
  delete() {},
});
export default defineProvider({ name: "box", version: "0.1.0", resources: [disk] });
`;

const boxFiles = () => ({
  "package.json": JSON.stringify({ landform: { providers: { "example.com/local/box": "./box.ts" } } }),
  "box.ts": boxProvider,
  "providers.tf": 'terraform {\n  required_providers {\n    box = { source = "example.com/local/box" }\n  }\n}\n',
});

const keyedDisksText = (size) => `resource "box_disk" "data" {
  for_each = { ${times(size, (index) => `d${index} = ${index}, `)}}
  number   = each.value
  size     = 100
}
`;

const disksText = (size) => `variable "size" {
  type = number
}
resource "box_disk" "data" {
  count  = ${size}
  number = count.index
  size   = var.size
}
`;

const sitesProgram = (size, prefix, name = "site ") => `import { component, resource } from "landform/config";
function site(index: number) {
  const files = resource("terraform_data", "files", { input: "${name}" + index });
  return { record: resource("terraform_data", "record", { input: files.id }) };
}
for (let index = 0; index < ${size}; index++) component("${prefix}" + index, () => site(index));
`;

function stateJson(size, serial) {
  const indexes = Array.from({ length: size }, (_, index) => index);
  const input = { type: "get_attr", value: "input" };
  const resource = (name, value, secretPaths) => ({
    mode: "managed",
    type: "terraform_data",
    name,
    provider: 'provider["terraform.io/builtin/terraform"]',
    instances: [{ schema_version: 0, attributes: { id: name, input: value }, sensitive_attributes: secretPaths }],
  });
  const map = Object.fromEntries(indexes.map((index) => [`k${index}`, `entry-${serial}-${index}`]));
  const inMap = Object.keys(map).map((key) => [input, { type: "index", value: { value: key, type: "string" } }]);
  const blocks = indexes.map((index) => resource(`r${index}`, `secret-${serial}-${index}`, [[input]]));
  const outputs = Object.fromEntries(indexes.map((index) => [`o${index}`, { value: serial + index, type: "number" }]));
  const resources = [...blocks, resource("map", map, inMap)];
  return JSON.stringify({ version: 4, terraform_version: "1.11.0", serial, lineage: "bench", outputs, resources });
}

function linkText(index, first) {
  const read = `data "terraform_remote_state" "previous" {\n  backend = "local"\n  config  = { path = "../r${index - 1}/terraform.tfstate" }\n}\n`;
  const input = index === 0 ? `"${first}"` : "data.terraform_remote_state.previous.outputs.name";
  return `terraform {\n  backend "local" {}\n}
${index === 0 ? "" : read}${object("link", input)}output "name" {\n  value = terraform_data.link.input\n}\n`;
}
