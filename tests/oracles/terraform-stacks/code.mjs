// Writes the files of a Stack that `stories.mjs` has made up.

const header = `required_providers {
  terraform = { source = "terraform.io/builtin/terraform" }
}
provider "terraform" "main" {}
`;
const providers = "providers = { terraform = provider.terraform.main }";

const nestedModule = `variable "value" {}
resource "terraform_data" "item" { triggers_replace = var.value }
output "value" { value = terraform_data.item.id == "" ? "" : var.value }
`;

/** The state that the data sources read. */
export const zoneState = JSON.stringify({
  version: 4,
  serial: 1,
  lineage: "zone",
  outputs: { zone: { value: "north", type: "string" } },
  resources: [],
});

/** By their paths in the Stack's directory. `zoneFile` is the absolute path of `zoneState`. */
export function filesOf({ components, removed }, zoneFile) {
  const byName = new Map(components.map((component) => [component.name, component]));
  const blocks = [...components.map((each) => componentCode(each, byName)), ...removed.map(removedCode)];
  const values = components.map((component) => `${component.name} = ${resultOf(component)}`);
  const output = `output "values" {\n  type = map(string)\n  value = { ${values.join(", ")} }\n}\n`;
  const modules = [...components, ...removed.filter(({ resources }) => resources !== undefined)];
  return {
    "main.tfcomponent.hcl": [header, ...blocks, output].join("\n"),
    "nested/main.tf": nestedModule,
    ...Object.fromEntries(modules.map((each) => [`${each.name}/main.tf`, moduleCode(each, zoneFile)])),
  };
}

/** After a round, the runtime gives a deferred component null outputs, which `join` would reject. */
function resultOf({ name, keys }) {
  return keys ? `jsonencode([for each in component.${name} : each.value])` : `component.${name}.value`;
}

function componentCode({ name, keys, upstream, release, size, isBroken }, byName) {
  const through = (way) => upstream.filter((each) => each.way === way).map((each) => byName.get(each.name));
  const values = [...through("input").map(resultOf), `local.${name}`];
  return `locals {
  ${name} = jsonencode([${through("local").map(resultOf).join(", ")}])
}
component "${name}" {
  source = "./${name}"
  ${keys ? `for_each = toset(${JSON.stringify(keys)})` : ""}
  ${providers}
  depends_on = [${through("depends_on").map((each) => `component.${each.name}`)}]
  inputs = {
    release = "${release}${keys ? "-${each.key}" : ""}"
    size = ${size}
    broken = ${isBroken}
    upstream = jsonencode([${values.join(", ")}])
  }
}
`;
}

function removedCode({ name, keys, destroy }) {
  const from = keys
    ? `for_each = toset(${JSON.stringify(keys)})\n  from = component.${name}[each.key]`
    : `from = component.${name}`;
  return `removed {\n  ${from}\n  source = "./${name}"\n  ${providers}\n  lifecycle { destroy = ${destroy} }\n}\n`;
}

function moduleCode({ resources, result }, zoneFile) {
  const byName = new Map(resources.map((resource) => [resource.name, resource]));
  const reference = (name) => (byName.has(name) ? referenceTo(byName.get(name)) : '""');
  const textOf = ({ name, reads, after }) => `substr(md5(join(" ", ["${name}", ${reads}, ${reference(after)}])), 0, 6)`;
  return `variable "release" { default = "" }
variable "size" { default = 0 }
variable "broken" { default = false }
variable "upstream" { default = "" }
data "terraform_remote_state" "zone" {
  backend = "local"
  config = { path = ${JSON.stringify(zoneFile)} }
}
${resources.map((resource) => resourceCode(resource, textOf(resource))).join("\n")}
resource "terraform_data" "fault" {
  count = var.broken ? 1 : 0
  depends_on = [${resources.slice(0, 1).map(blockOf)}]
  lifecycle {
    postcondition {
      condition = self.id == ""
      error_message = "The component is broken."
    }
  }
}
output "value" { value = ${reference(result)} }
`;
}

const blockOf = ({ name, form }) => (form === "nested" ? `module.${name}` : `terraform_data.${name}`);

function referenceTo(resource) {
  const block = blockOf(resource);
  if (resource.form === "nested") return `${block}.value`;
  return resource.form === "single" ? `${block}.output` : `join("", [for each in ${block} : each.output])`;
}

function resourceCode({ name, form, isReplaced, createsFirst }, text) {
  if (form === "nested") return `module "${name}" {\n  source = "../nested"\n  value = ${text}\n}`;
  const repetition = { single: "", counted: "count = var.size", keyed: `for_each = toset([${text}])` }[form];
  return `resource "terraform_data" "${name}" {
  ${repetition}
  input = ${text}
  ${isReplaced ? `triggers_replace = ${text}` : ""}
  ${createsFirst ? "lifecycle { create_before_destroy = true }" : ""}
}`;
}
