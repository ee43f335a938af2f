// The files and values of one step of a story.
import { crc32 } from "node:zlib";
import { createRandom } from "../../support/random.mjs";

/** @typedef {{ secrets: "a" | "b", plains: "a" | "b" }} Sets Which of two sets of values a story is played with. */

export const withSecrets = (secrets) => ({ secrets, plains: "a" });

const loginModule = `variable "password" { sensitive = true }
variable "name" {}
resource "terraform_data" "inner" { input = { name = "inner-\${var.name}", password = var.password } }
output "name" { value = terraform_data.inner.output.name }
output "copy" { value = terraform_data.inner.output.password }
output "password" {
  value     = var.password
  sensitive = true
}
`;

/** The root's `variables`, and the outputs of the root `upstream`. `files` is the directory for `local_file`. */
export function valuesOf(story, step, { secrets, plains }, files) {
  const secret = (name) => textFor([name, secrets, story.rotates ? step : 0], story.hasOnlyLetters);
  const plainValues = story.plainVariables.map(({ name, changes }) => [
    name,
    textFor([name, plains, changes ? step : 0]),
  ]);
  const names = story.hasNames && { team: textFor(["team", plains]) };
  return {
    variables: { ...Object.fromEntries(plainValues), ...names, password: secret("password"), files },
    upstream: { key: secret("key"), net: textFor(["net", plains]) },
  };
}

/** The variables that stand for the upstream outputs, if the step takes those as inputs. */
export function linkedInputs(story, step, { key, net }) {
  return story.link === "inputs" && story.steps[step].isLinked ? { up_key: key, up_net: net } : {};
}

/** `remoteState` has the arguments of the data source that reads the upstream root. */
export function rootFiles(story, step, { remoteState, declaresPassword = true }) {
  const { code, isLinked } = story.steps[step];
  const names = [
    "files",
    ...story.plainVariables.map(({ name }) => name),
    ...Object.keys(linkedInputs(story, step, {})),
  ];
  const blocks = [
    `variable "password" { sensitive = ${declaresPassword} }`,
    ...names.map((name) => `variable "${name}" {}`),
  ];
  if (isLinked && story.link === "remote state") {
    const { backend, config } = remoteState;
    blocks.push(
      `data "terraform_remote_state" "up" {\n  backend = "${backend}"\n  config  = ${JSON.stringify(config)}\n}`,
    );
  }
  return { "main.tf": [...blocks, code].join("\n"), "login/main.tf": loginModule };
}

export function upstreamState(step, { key, net }) {
  const outputs = { key: { value: key, type: "string", sensitive: true }, net: { value: net, type: "string" } };
  return { version: 4, terraform_version: "1.11.4", serial: step + 1, lineage: "up", outputs, resources: [] };
}

function textFor(key, hasOnlyLetters = false) {
  const random = createRandom(crc32(key.join()));
  const letters = Array.from({ length: 11 + random.below(3) }, () => random.pick("bcdfghjklmnpqrstvwxz")).join("");
  if (hasOnlyLetters) return letters;
  return `${letters.slice(0, 4)}${10 + random.below(90)}-${letters[4].toUpperCase()}${letters.slice(5)}`;
}
