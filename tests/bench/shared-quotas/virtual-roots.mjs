// Plans a random repository in virtual time, with one quota for each service and account.
import { chmodSync } from "node:fs";
import path from "node:path";
import { openAll } from "landform";
import { removeDirectory, temporaryDirectory, writeFiles } from "../../support/directories.mjs";
import { inVirtualTime } from "../../support/virtual-time.mjs";
import { clientOf } from "../random-states/measure-state.mjs";
import { randomState } from "../random-states/random-state.mjs";
import { codeOf, preparePlan, providerWith, stateTextOf } from "../random-states/virtual-plan.mjs";
import { quotas } from "../slow-cloud/catalog.mjs";
import { providersByDirectory } from "./plugins-in-memory.mjs";

/** Random states at a quarter of their size. Chains have the same code, so they read the same services at the same time. */
function rootsOf({ environments, depth, accounts }, seed) {
  return Array.from({ length: depth * environments }, (_, at) => {
    const [level, environment] = [Math.floor(at / environments), at % environments];
    const blocks = randomState(10 * seed + (depth > 1 ? level : environment));
    return {
      name: `e${environment}-${level}`,
      upstream: level > 0 ? `e${environment}-${level - 1}` : undefined,
      account: `account-${environment % accounts}`,
      blocks: blocks.map((block) => ({ ...block, count: Math.ceil(block.count / 4) })),
    };
  });
}

/** No order of requests can take less than the busiest service needs to accept them all. */
export function leastSeconds(chosen, seed) {
  if (!chosen.cloud.hasQuotas) return 0;
  const blocks = rootsOf(chosen, seed).flatMap(({ account, blocks }) => blocks.map((block) => ({ ...block, account })));
  const byQuota = Map.groupBy(blocks, ({ account, service }) => `${account} ${service}`);
  const seconds = byQuota.values().map((group) => {
    const { burst, perSecond } = quotas[group[0].service];
    return (group.reduce((sum, { count, requests }) => sum + count * requests, 0) - burst) / perSecond;
  });
  return Math.max(0, ...seconds);
}

/** `callOf` gives a root's client, and `counts` throws unless each object was read once. */
function cloudFor(roots, settings) {
  const clients = new Map();
  let [reads, refused] = [0, 0];
  return {
    callOf: (root) => (kind, block, id) => {
      if (kind === "read") reads++;
      const client = clients.getOrInsertComputed(root.account, () => clientOf(settings, () => refused++));
      return client(kind, block, `${root.name} ${id}`);
    },
    counts() {
      const objects = roots.flatMap(({ blocks }) => blocks).reduce((sum, { count }) => sum + count, 0);
      if (reads !== objects) throw new Error(`${objects} objects were read ${reads} times`);
      return { refused };
    },
  };
}

/** Terragrunt's order: a root starts when its upstream is planned, and reads ten objects at once in dependency order. */
export async function measurePeer(chosen, seed) {
  const roots = rootsOf(chosen, seed);
  const cloud = cloudFor(roots, chosen.cloud);
  const context = { readsInOrder: true, wideReads: undefined };
  const plans = await Promise.all(
    roots.map((root) => preparePlan({ blocks: root.blocks, call: cloud.callOf(root), context })),
  );
  const seconds = await inVirtualTime(async () => {
    const ends = new Map();
    for (const [at, { name, upstream }] of roots.entries())
      ends.set(name, Promise.resolve(ends.get(upstream)).then(plans[at]));
    await Promise.all(ends.values());
    return performance.now() / 1000;
  });
  return { seconds, ...cloud.counts() };
}

/** Every block of a dependent root takes a value from its upstream. */
function filesOf({ name, upstream, account, blocks }, namespace) {
  const suffix = upstream ? "${data.terraform_remote_state.upstream.outputs.suffix}" : "";
  const link = `data "terraform_remote_state" "upstream" {
  backend = "local"
  config  = { path = "../${upstream}/terraform.tfstate" }
}`;
  return {
    [`${name}/main.tf`]: `terraform {
  required_providers {
    aws = { source = "${namespace}/aws" }
  }
  backend "local" {}
}
provider "aws" { profile = "${account}" }
output "suffix" { value = "" }
${upstream ? link : ""}
${blocks.map((block) => codeOf({ ...block, suffix })).join("")}`,
    [`${name}/terraform.tfstate`]: stateTextOf(blocks, {
      namespace,
      outputs: { suffix: { value: "", type: "string" } },
    }),
  };
}

/** A home directory with a mirror, whose package is installed as any other but never started. */
function homeWith(namespace) {
  const platform = `${process.platform}_${process.arch === "x64" ? "amd64" : process.arch}`;
  const program = `mirror/${namespace}/aws/5.100.0/${platform}/terraform-provider-aws_v5.100.0`;
  const home = temporaryDirectory({ [program]: "#!/bin/sh\n" });
  chmodSync(path.join(home, program), 0o755);
  writeFiles(home, { "cli.tfrc": `provider_installation {\n  filesystem_mirror { path = "${home}/mirror" }\n}\n` });
  return home;
}

/** The library's plan of all roots, with default settings. */
export async function measureOwn(chosen, seed) {
  const roots = rootsOf(chosen, seed);
  const cloud = cloudFor(roots, chosen.cloud);
  const namespace = chosen.isUnlisted ? "example.test/bench" : "registry.terraform.io/hashicorp";
  const home = homeWith(namespace);
  const directory = path.join(home, "work");
  providersByDirectory.clear();
  for (const root of roots) {
    writeFiles(directory, filesOf(root, namespace));
    providersByDirectory.set(path.join(directory, root.name), providerWith("aws", root.blocks, cloud.callOf(root)));
  }
  try {
    const env = { HOME: home, TF_CLI_CONFIG_FILE: path.join(home, "cli.tfrc"), LANDFORM_DIALECT: "terraform" };
    const all = await openAll({ directory, env });
    async function plan() {
      const { hasChanges } = await all.plan();
      if (hasChanges !== false) throw new Error(`The plan of seed ${seed} is not empty`);
      return performance.now() / 1000;
    }
    return { seconds: await inVirtualTime(plan, { usesFiles: true }), ...cloud.counts() };
  } finally {
    removeDirectory(home);
  }
}
