// The configurations around the public data files. Fabric's own code reads its files. Providers are stand-ins in this
// process, whose schemas are taken from the resource blocks.
import { readFileSync } from "node:fs";
import path from "node:path";

const resource = (argument) => `resource "google_thing" "it" {\n  ${argument}\n}\n`;

function rendered(file, text) {
  const names = new Set(Array.from(text.matchAll(/\$\{([\w-]+)\}/g), ([, name]) => name));
  return `templatefile("\${path.module}/${file}", { ${Array.from(names, (name, at) => `${name} = ${7000 + at}`).join(", ")} })`;
}

/** Each gives the text of `main.tf` and the variables. The data is in the folder `data`. */
export const setups = {
  values: ({ file }) => [resource(`documents = [file("${file}")]`)],
  valuesTemplate: ({ file, text }) => [resource(`documents = [${rendered(file, text)}]`)],
  nestedValues: ({ file }) => [
    resource(`documents = [yamlencode({ enabled = true, config = yamldecode(file("${file}")) })]`),
  ],
  // The AWS provider normalizes policies and container definitions, as encoding them again does.
  policy: ({ file }) => [resource(`policy = jsonencode(jsondecode(file("${file}")))`)],
  task: ({ file, text }) => [resource(`container_definitions = jsonencode(jsondecode(${rendered(file, text)}))`)],
  firewall: ({ file, clones }) => [
    fabric(clones, "net-vpc-firewall", ["variables.tf", "main.tf"]),
    { project_id: "p", network: "n", factories_config: { rules_folder: path.dirname(file) } },
  ],
  subnets: ({ file, clones }) => [
    `${fabric(clones, "net-vpc", ["variables.tf", "subnets.tf"]).split('resource "google_compute_subnetwork_iam_binding"')[0]}
locals {
  ctx = var.context
  project_id = "p"
  network = { name = "n" }
  internal_ranges_ids = {}
}`,
    { project_id: "p", name: "n", factories_config: { subnets_folder: path.dirname(file) } },
  ],
  orgPolicies: ({ clones }) => [
    fabric(clones, "organization", ["variables.tf", "organization-policies.tf"]),
    {
      organization_id: "organizations/1",
      factories_config: { org_policies: "data" },
      context: { condition_vars: { organization: { id: "1", domain: "example.com", customer_id: "C1" } } },
    },
  ],
};

function fabric(clones, module, files) {
  return files
    .map((file) => readFileSync(path.join(clones, "cloud-foundation-fabric/modules", module, file), "utf8"))
    .join("\n")
    .replace(/^ {2}(?:provider += google-beta|depends_on = \[[^\]]*\])/gm, "");
}

const lists = /^documents$|_values$|^ports$|_fields$/;
const sets = /_ranges$|_tags$|_accounts$/;
const replacing = /^(?:name|region|ip_cidr_range|container_definitions)$/;

/** A provider with every argument and dynamic block that the formatted `code` uses. */
export function standIn({ attr, block, types, defineProvider, defineResource }, code) {
  const attribute = (name) => {
    const options = { optional: true, ...(replacing.test(name) && { onChange: "replace" }) };
    if (sets.test(name)) return attr.set(types.string, options);
    return lists.test(name) ? attr.list(types.string, options) : attr.string(options);
  };
  const schemaOf = (body, indent) => {
    const all = (pattern) => [...body.matchAll(new RegExp(`^ {${indent}}${pattern}`, "gms"))];
    return Object.fromEntries([
      ...all("(?!for_each)(\\w+) += ").map(([, name]) => [name, attribute(name)]),
      ...all(`dynamic "(\\w+)" (.*?)^ {${indent}}\\}`).map(([, name, inner]) => [
        name,
        block.list(schemaOf(inner, indent + 4)),
      ]),
    ]);
  };
  const schemas = {};
  for (const [, type, body] of code.matchAll(/^resource "(\w+)"(.*?)^\}/gms))
    schemas[type] = { ...schemas[type], ...schemaOf(body, 2) };
  const store = ({ planned }) => planned;
  const resources = Object.entries(schemas).map(([type, schema]) =>
    defineResource({ type, schema, create: store, update: store, read: ({ prior }) => prior, delete() {} }),
  );
  return defineProvider({ name: "google", version: "7.0.0", resources });
}
