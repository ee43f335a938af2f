import path from "node:path";
import {
  type Environment,
  environmentsOf,
  hasWorkspaceForEach,
  isStack,
  keyOf,
  labelOf,
  nameOf,
  type Places,
  type Repository,
  type Root,
  upstreamOf,
} from "./model.js";

type Files = Record<string, string>;

/** A directory with a configuration, which the roots file excludes. */
export const excludedRoot = "live/retired";
const rootsFile = "landform.roots.hcl";

/** The text of each file, by its path from the top of the checkout. */
export function filesOf(repository: Repository, places: Places): Files {
  const all = environmentsOf(repository, places);
  const files: Files = { "root.hcl": unitInclude(places) };
  for (const environment of all) {
    const upstream = upstreamOf(environment, all);
    const own =
      environment.root.backend === "unit" ? unitFiles(environment, upstream) : rootFiles(environment, upstream);
    for (const [name, text] of Object.entries(own)) files[path.join(environment.root.path, name)] = text;
  }
  if (repository.hasRootsFile) {
    files[rootsFile] = rootsFileText(repository, places);
    files[`${excludedRoot}/main.tf`] = moduleText("excluded");
  }
  const entries = Object.entries(files).map(([name, text]) => [path.join(repository.base, name), text]);
  return { ".gitignore": ".terraform/\n.terragrunt-cache/\n*.tfstate*\n", ...Object.fromEntries(entries) };
}

/** A module without a backend. Its objects and its output show the workspace and every variable. */
export function moduleText(id: string, remoteState?: string): string {
  const read = `data "terraform_remote_state" "upstream" {
  backend = "local"
  config  = { path = "${remoteState}" }
}
`;
  return `variable "label" { default = "unset" }
variable "size" { default = 1 }
variable "team" { default = "nobody" }
variable "release" { default = "0" }
variable "upstream" { default = "none" }
${remoteState === undefined ? "" : read}
locals {
  name     = join("/", ["${id}", terraform.workspace, var.label, var.size, var.team, var.release])
  upstream = ${remoteState === undefined ? "var.upstream" : "data.terraform_remote_state.upstream.outputs.name"}
}

resource "terraform_data" "server" {
  count = var.size
  input = "\${local.name} reads \${local.upstream}"
}

output "name" { value = local.name }
`;
}

function rootFiles({ root, instance, backend }: Environment, upstream: Environment | undefined): Files {
  const remoteState = root.link?.kind === "remote_state" ? upstream.stateFile : undefined;
  const files: Files = { "main.tf": moduleText(root.id, remoteState) };
  const backendArguments = `path = "${backend.path}"\nworkspace_dir = "${backend.workspace_dir}"\n`;
  if (root.backend !== "none")
    files["backend.tf"] = `terraform {\nbackend "local" {\n${root.backend === "block" ? backendArguments : ""}}\n}\n`;
  if (root.backend === "backend_files") files[`${instance ?? "own"}.tfbackend`] = backendArguments;
  if (root.labelSources.includes("terraform.tfvars")) files["terraform.tfvars"] = 'label = "terraform.tfvars"\n';
  if (root.labelSources.includes("var_files"))
    files[`vars/${instance ?? "own"}.tfvars`] = `label = "${labelOf("var_files", instance)}"\n`;
  return files;
}

function unitFiles({ root }: Environment, upstream: Environment | undefined): Files {
  const module = root.hasSource ? path.relative(root.path, `modules/${root.id}`) : ".";
  const lines = ['include "root" { path = find_in_parent_folders("root.hcl") }'];
  if (root.hasSource) lines.push(`terraform { source = "${module}" }`);
  if (upstream) lines.push(`dependency "upstream" { config_path = "${path.relative(root.path, upstream.root.path)}" }`);
  lines.push(`inputs = { label = "inputs"${upstream ? ", upstream = dependency.upstream.outputs.name" : ""} }\n`);
  return { "terragrunt.hcl": lines.join("\n"), [`${module}/main.tf`]: moduleText(root.id) };
}

function unitInclude({ states }: Places): string {
  return `remote_state {
  backend  = "local"
  generate = { path = "backend.tf", if_exists = "overwrite" }
  config   = { path = "${states}/by-path/\${path_relative_to_include()}/terraform.tfstate" }
}
`;
}

function rootsFileText({ roots, moved, removed }: Repository, places: Places): string {
  const blocks = [`exclude = ["${excludedRoot}"]`];
  if (roots.some(isStack)) blocks.push(block('root "stacks/*"', ["variables = { team = root.name }"]));
  for (const root of roots) {
    const lines = [...rootArguments(root, places), ...inputBlock(root, roots)];
    // Beside units, a directory without a backend is a root only if a block names it.
    if (lines.length > 0 || root.backend === "none") blocks.push(block(`root "${root.path}"`, lines));
    if (root.largeInstance)
      blocks.push(block(`root "${nameOf(root.path, root.largeInstance)}"`, ["variables = { size = 3 }"]));
  }
  for (const { from, to } of moved) blocks.push(block("moved", [`from = "${from}"`, `to = "${to}"`]));
  for (const { from, destroy } of removed) blocks.push(block("removed", [`from = "${from}"`, `destroy = ${destroy}`]));
  return `${blocks.join("\n\n")}\n`;
}

function rootArguments(root: Root, { states }: Places): string[] {
  const instance = root.instances.length > 0 ? "${each.key}" : undefined;
  const lines = instance ? [`for_each = ${JSON.stringify(root.instances)}`] : [];
  if (hasWorkspaceForEach(root)) {
    const exception = root.defaultInstance ? `each.key == "${root.defaultInstance}" ? "default" : ` : "";
    lines.push(`workspace = ${exception}each.key`);
  } else if (root.workspace) lines.push(`workspace = "${root.workspace}"`);
  if (root.backend === "backend_config") {
    const folder = `${states}/${keyOf(root, "${root.path}", instance)}`;
    lines.push(
      `backend_config = { path = "${folder}/terraform.tfstate", workspace_dir = "${folder}/terraform.tfstate.d" }`,
    );
  }
  if (root.backend === "backend_files") lines.push(`backend_files = ["${instance ?? "own"}.tfbackend"]`);
  if (root.labelSources.includes("var_files")) lines.push(`var_files = ["vars/${instance ?? "own"}.tfvars"]`);
  if (root.labelSources.includes("variables"))
    lines.push(`variables = { label = "${labelOf("variables", instance)}" }`);
  return lines;
}

function inputBlock({ link }: Root, roots: readonly Root[]): string[] {
  if (link?.kind !== "input") return [];
  const source = roots.find(({ id }) => id === link.rootId);
  return block('input "upstream"', [`root = "${nameOf(source.path, link.instance)}"`, 'output = "name"']).split("\n");
}

function block(header: string, lines: readonly string[]): string {
  return `${header} {\n${lines.map((line) => `  ${line}\n`).join("")}}`;
}
