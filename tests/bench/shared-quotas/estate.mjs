// The simulated cloud's platform as a chain of four roots, for each of several environments.
import { moduleFiles, requirement } from "../slow-cloud/platform.mjs";

const call = (module, ...lines) =>
  `module "${module}" {\n  source = "../../modules/${module}"\n  ${lines.join("\n  ")}\n}\n`;
const taken = (from, ...names) => names.map((name) => `${name} = local.${from}.${name}`);
const inNetwork = taken("network", "network", "subnets");
const named = (module, ...lines) => call(module, `name = "\${local.environment}-${module}"`, ...lines);

/** Each root takes the output `all` of every root before it. */
const layersOf = (services) => ({
  network: `${named("network")}output "all" { value = module.network }\n`,
  data: `${named("database", ...inNetwork)}${named("edge", ...inNetwork)}output "all" { value = merge(module.database, module.edge) }\n`,
  cluster: `${named("cluster", ...inNetwork)}output "all" { value = local.data.zone }\n`,
  app: `${call(
    "service",
    `for_each = toset([for number in range(${services}) : "\${local.environment}-service-\${number}"])`,
    "name = each.key",
    "database_firewall = local.data.firewall",
    ...inNetwork,
    ...taken("data", "balancer", "listeners", "zone", "namespace"),
  )}output "all" { value = local.cluster }\n`,
});

const stateLink = (layer, file) => `data "terraform_remote_state" "${layer}" {
  backend = "local"
  config  = { path = "${file}" }
}
locals { ${layer} = data.terraform_remote_state.${layer}.outputs.all }
`;

const unitInput = (layer) => `variable "${layer}" { type = any }\nlocals { ${layer} = var.${layer} }\n`;

const unitFile = (root, before) => `terraform { source = "../..//${root}" }
${before.map((layer) => `dependency "${layer}" { config_path = "../${layer}" }\n`).join("")}
inputs = { ${before.map((layer) => `${layer} = dependency.${layer}.outputs.all`).join(", ")} }
`;

/** The states are in the directory `states`. `settings` are the provider's arguments. Units take values as Terragrunt's inputs. */
export function estateFiles({ environments, accounts, services, states, settings, asUnits }) {
  const files = Object.fromEntries(Object.entries(moduleFiles).map(([name, text]) => [`modules/${name}`, text]));
  for (let number = 0; number < environments; number++) {
    const stateOf = (layer) => `${states}/e${number}-${layer}.tfstate`;
    const given = Object.entries({ ...settings, profile: `account-${number % accounts}` });
    const before = [];
    for (const [layer, body] of Object.entries(layersOf(services))) {
      const root = `e${number}/${layer}`;
      files[`${root}/main.tf`] = `${requirement}terraform {
  backend "local" { path = "${stateOf(layer)}" }
}
provider "aws" {
${given.map(([name, value]) => `  ${name} = ${JSON.stringify(value)}\n`).join("")}}
locals { environment = "e${number}" }
${before.map((other) => (asUnits ? unitInput(other) : stateLink(other, stateOf(other)))).join("")}${body}`;
      if (asUnits) files[`${root}/terragrunt.hcl`] = unitFile(root, before);
      before.push(layer);
    }
  }
  return files;
}
