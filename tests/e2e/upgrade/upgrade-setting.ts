import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { gitRepository, moduleRegistry } from "../../support/module-releases.js";
import { sandbox } from "../../support/sandbox.js";

export const variable = (name, value) =>
  `variable "${name}" {\n${value === undefined ? "" : `  default = ${value}\n`}}\n`;
export const object = (name, ...lines) =>
  `resource "terraform_data" "${name}" {\n${lines.map((line) => `  ${line}\n`).join("")}}\n`;
export const output = (name, value) => `output "${name}" {\n  value = ${value}\n}\n`;
export const call = (version, ...lines) =>
  `module "app" {\n  source  = "acme/app/cloud"\n  version = "${version}"\n${lines.map((line) => `\n  ${line}\n`).join("")}}\n`;

/** A sandbox, and a registry with these releases of acme/app/cloud. Each is the text of `main.tf`, or its files. */
export async function withReleases(releases, cliConfig = "") {
  const repository = gitRepository();
  const locations = {};
  const commits = {};
  for (const [version, files] of Object.entries(releases)) {
    commits[version] = repository.release(`v${version}`, typeof files === "string" ? { "main.tf": files } : files);
    locations[version] = `${repository.source}?ref=v${version}`;
  }
  const registry = await moduleRegistry({ app: locations });
  const [box, home] = [sandbox(), sandbox()];
  home.write({ "cli.tfrc": registry.hostBlocks + cliConfig });
  const env = { TF_CLI_CONFIG_FILE: path.join(home.directory, "cli.tfrc") };
  return { box, env, registry, repository, commits };
}

/** A hash of each file below a directory. */
export function snapshot(directory) {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const hashOf = (file) => createHash("sha1").update(readFileSync(file)).digest("hex");
  return Object.fromEntries(
    files.map((entry) => path.join(entry.parentPath, entry.name)).map((file) => [file, hashOf(file)]),
  );
}
