// The configurations. A platform has 92 shared objects, and 29 for each service.
import { awsNameOf, sources, types } from "./catalog.mjs";

export const logName = "calls.jsonl";

export const objectsOf = (services) => 92 + 29 * services;

export const requirement = `terraform {
  required_providers {
    aws = { source = "${sources.aws}" }
  }
}
`;

/** A block of `count` objects. Each of `needs` is an input such as `var.network`, or a block such as `role.task`. */
function resource(address, count, ...needs) {
  const [type, name] = address.split(".");
  return `resource "${awsNameOf(type)}" "${name}" {
  count = ${count}
  name  = "\${var.name}-${name}-\${count.index}"
  needs = flatten([${needs.map(idsOf).join(", ")}])
}
`;
}

const idsOf = (need) => (need.startsWith("var.") ? need : `${need.replace(/^\w+/, awsNameOf)}[*].id`);

function moduleOf(inputs, blocks, outputs = {}) {
  return [
    requirement,
    ...["name", ...inputs].map((name) => `variable "${name}" {}\n`),
    ...blocks,
    ...Object.entries(outputs).map(([name, block]) => `output "${name}" { value = ${idsOf(block)} }\n`),
  ].join("");
}

const network = moduleOf(
  [],
  [
    resource("network.this", 1),
    resource("gateway.this", 1, "network.this"),
    resource("subnet.this", 9, "network.this"),
    resource("route_table.this", 4, "network.this"),
    resource("association.this", 9, "subnet.this", "route_table.this"),
    resource("address.nat", 3, "gateway.this"),
    resource("nat.this", 3, "address.nat", "subnet.this"),
    resource("route.this", 4, "route_table.this", "nat.this"),
  ],
  { network: "network.this", subnets: "subnet.this" },
);

const cluster = moduleOf(
  ["network", "subnets"],
  [
    resource("role.this", 2),
    resource("key.this", 1, "role.this"),
    resource("policy.this", 1, "key.this"),
    resource("attachment.this", 6, "role.this", "policy.this"),
    resource("log_group.this", 1),
    resource("firewall.this", 2, "var.network"),
    resource("firewall_rule.this", 12, "firewall.this"),
    resource("cluster.this", 1, "var.subnets", "attachment.this", "firewall_rule.this", "log_group.this"),
    resource("template.this", 3, "cluster.this"),
    resource("node_group.this", 3, "template.this"),
    resource("addon.this", 4, "node_group.this"),
  ],
);

const database = moduleOf(
  ["network", "subnets"],
  [
    resource("firewall.this", 1, "var.network"),
    resource("firewall_rule.this", 2, "firewall.this"),
    resource("database_setting.this", 2, "var.subnets"),
    resource("role.monitoring", 1),
    resource("attachment.monitoring", 1, "role.monitoring"),
    resource("log_group.this", 2),
    resource("database.this", 1, "firewall.this", "database_setting.this", "attachment.monitoring", "log_group.this"),
  ],
  { firewall: "firewall.this" },
);

const edge = moduleOf(
  ["network", "subnets"],
  [
    resource("firewall.this", 1, "var.network"),
    resource("firewall_rule.this", 3, "firewall.this"),
    resource("balancer.this", 1, "firewall.this", "var.subnets"),
    resource("zone.this", 1),
    resource("certificate.this", 1),
    resource("record.validation", 2, "zone.this", "certificate.this"),
    resource("listener.this", 2, "balancer.this", "certificate.this"),
    resource("namespace.this", 1),
  ],
  { balancer: "balancer.this", listeners: "listener.this", zone: "zone.this", namespace: "namespace.this" },
);

const service = moduleOf(
  ["network", "subnets", "database_firewall", "balancer", "listeners", "zone", "namespace"],
  [
    resource("bucket.this", 1),
    resource("bucket_setting.this", 3, "bucket.this"),
    resource("queue.this", 2),
    resource("table.this", 1),
    resource("log_group.this", 1),
    resource("role.this", 2),
    resource("policy.this", 2, "bucket.this", "queue.this", "table.this"),
    resource("attachment.this", 3, "role.this", "policy.this"),
    resource("firewall.this", 1, "var.network"),
    resource("firewall_rule.this", 3, "firewall.this", "var.database_firewall"),
    resource("target_group.this", 1, "var.network"),
    resource("listener_rule.this", 1, "target_group.this", "var.listeners"),
    resource("task.this", 1, "role.this", "log_group.this"),
    resource("deployment.this", 1, "task.this", "listener_rule.this", "firewall.this", "var.subnets", "var.namespace"),
    resource("scaling_target.this", 1, "deployment.this"),
    resource("scaling_policy.this", 2, "scaling_target.this"),
    resource("alarm.this", 2, "deployment.this", "queue.this"),
    resource("record.this", 1, "var.zone", "var.balancer"),
  ],
  { roles: "role.this" },
);

const inNetwork = (name) => `module "${name}" {
  source  = "./${name}"
  name    = "${name}"
  network = module.network.network
  subnets = module.network.subnets
}
`;

export const moduleFiles = {
  "network/main.tf": network,
  "cluster/main.tf": cluster,
  "database/main.tf": database,
  "edge/main.tf": edge,
  "service/main.tf": service,
};

const platform = (services) => ({
  ...moduleFiles,
  "main.tf": `module "network" {
  source = "./network"
  name   = "network"
}
${["cluster", "database", "edge"].map(inNetwork).join("")}
module "service" {
  source            = "./service"
  for_each          = toset([for number in range(${services}) : "service-\${number}"])
  name              = each.key
  network           = module.network.network
  subnets           = module.network.subnets
  database_firewall = module.database.firewall
  balancer          = module.edge.balancer
  listeners         = module.edge.listeners
  zone              = module.edge.zone
  namespace         = module.edge.namespace
}
locals {
  roles = flatten([for service in module.service : service.roles])
}
`,
});

function providerBlock(settings, ...lines) {
  const given = Object.entries(settings).map(([name, value]) => `${name} = ${value}`);
  return `provider "aws" {\n  ${[`log = abspath("${logName}")`, ...given, ...lines].join("\n  ")}\n}\n`;
}

/** Each gives the files for a number of services. The roles are numerous, and need nothing, so Terraform reads them early. */
const shapes = {
  platform,
  "one type": (services) => ({
    "main.tf": `variable "name" { default = "all" }\n${resource("firewall_rule.this", objectsOf(services))}`,
  }),
  "waiting data source": (services) => ({
    ...platform(services),
    "waiting.tf": `data "${awsNameOf("report")}" "roles" {\n  needs = local.roles\n}\n`,
  }),
  "waiting provider": (services, settings) => ({
    ...platform(services),
    "waiting.tf": `${providerBlock(settings, 'alias = "inner"', 'token = sha1(join(",", local.roles))')}
resource "${awsNameOf("manifest")}" "this" {
  provider = aws.inner
  count    = ${5 * services}
  name     = "manifest-\${count.index}"
}
`,
  }),
};

/** `settings` are the arguments of the provider. */
export function filesOf({ shape, source = sources.aws }, services, settings) {
  const files = { "provider.tf": requirement + providerBlock(settings), ...shapes[shape](services, settings) };
  return Object.fromEntries(Object.entries(files).map(([name, text]) => [name, text.replace(sources.aws, source)]));
}

/** A rule for each of the three slowest objects. */
export const takesRules = Object.entries({ cluster: "cluster", database: "database", edge: "balancer" })
  .map(
    ([module, type]) =>
      `lifecycle "module.${module}.${awsNameOf(type)}.this" {\n  takes = "${types[type].seconds}s"\n}\n`,
  )
  .join("");
