// Times the plan of a Terraform Stack against Terraform's runtime for Stacks, with the built-in provider and with a plugin.
// Each component has ten objects, and refers to two earlier components. Both sides start a process for each plan.
// Usage: node tests/bench/terraform-stacks.mjs MIRROR [COMPONENTS=50] [RUNS=3]
// Needs Terraform 1.15 in LANDFORM_TERRAFORM_1_15, and hashicorp/tls in the unpacked provider mirror.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { LandformDeployment } from "../oracles/terraform-stacks/deployment.mjs";
import { startRpcApi } from "../oracles/terraform-stacks/rpcapi.mjs";
import { RuntimeDeployment } from "../oracles/terraform-stacks/runtime.mjs";
import { temporaryDirectory, writeFiles } from "../support/directories.mjs";
import { median } from "../support/median.mjs";

const mirror = path.resolve(process.argv[2]);
const [count = 50, runs = 3] = process.argv.slice(3).map(Number);
const terraform = process.env.LANDFORM_TERRAFORM_1_15 ?? "terraform-1.15";
const landform = fileURLToPath(new URL("../../bin/landform", import.meta.url));

const providers = [
  { name: "terraform", source: "terraform.io/builtin/terraform", type: "terraform_data", body: "input = var.value" },
  { name: "tls", source: "hashicorp/tls", type: "tls_private_key", body: 'algorithm = "ED25519"', isPlugin: true },
];

function stackWith({ name, source, type, body, isPlugin }) {
  const components = Array.from({ length: count }, (_, index) => {
    const upstream = index === 0 ? [] : [2, 3].map((divisor) => `component.c${Math.floor(index / divisor)}.value`);
    return `component "c${index}" {
  source    = "./part"
  inputs    = { value = md5(jsonencode([${upstream.join(", ")}])) }
  providers = { ${name} = provider.${name}.main }
}`;
  });
  return {
    "main.tfcomponent.hcl": `required_providers {
  ${name} = { source = "${source}"${isPlugin ? ', version = ">= 4"' : ""} }
}
provider "${name}" "main" {}
${components.join("\n")}
`,
    "part/main.tf": `variable "value" {}
resource "${type}" "item" {
  count = 10
  ${body}
}
output "value" { value = ${type}.item[0].id }
`,
  };
}

function runLandform(args, cwd) {
  const options = { cwd, env: { PATH: process.env.PATH, HOME: home }, encoding: "utf8", maxBuffer: 2 ** 30 };
  const { status, stderr } = spawnSync(process.execPath, [landform, ...args], options);
  if (status !== 0) throw new Error(`${args.join(" ")} has failed:\n${stderr}`);
}

/** With Go's default settings, as the runtime has them for its users. */
async function runRuntime(deployment, method) {
  await using api = await startRpcApi(terraform, {});
  deployment.api = api;
  const { errors } = await deployment[method]("apply");
  if (errors.length > 0) throw new Error(errors.join("\n"));
}

async function secondsOf(work) {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1000;
}

async function compare(title, ours, theirs) {
  const pairs = [];
  for (let run = 0; run < runs; run++) {
    const runtime = await secondsOf(() => runRuntime(theirs, "plan"));
    pairs.push({ runtime, own: await secondsOf(() => ours.command("plan", "-out=saved")) });
  }
  const { runtime, own } = median(pairs, (pair) => pair.own / pair.runtime);
  const figures = `the runtime ${runtime.toFixed(2)} s, landform ${own.toFixed(2)} s`;
  console.log(`${count} components, ${title}: ${figures}, ratio ${(own / runtime).toFixed(2)}`);
}

/** The runtime gets the release that landform has locked. */
function lockedIn(directory) {
  const lock = readFileSync(path.join(directory, "shop", ".terraform.lock.hcl"), "utf8");
  return { version: /version\s*= "(.+)"/.exec(lock)[1], hash: /h1:[^"]+/.exec(lock)[0] };
}

const home = temporaryDirectory();
for (const provider of providers) {
  const directory = temporaryDirectory();
  const box = { write: (files) => writeFiles(directory, files), run: (args) => runLandform(args, directory) };
  const [ours, theirs] = [new LandformDeployment(box), new RuntimeDeployment()];
  for (const deployment of [ours, theirs]) deployment.write(stackWith(provider));
  ours.command("init", `-plugin-dir=${mirror}`);
  if (provider.isPlugin) theirs.plugin = { mirror, source: provider.source, ...lockedIn(directory) };
  await compare(`${provider.name}, first plan`, ours, theirs);
  ours.command("apply", "-auto-approve");
  await runRuntime(theirs, "run");
  await compare(`${provider.name}, no changes`, ours, theirs);
}
