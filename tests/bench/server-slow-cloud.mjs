// Times the plan of one workspace on a server, against the simulated cloud with its quotas. Needs Linux and PostgreSQL.
// Usage: node tests/bench/server-slow-cloud.mjs [--services 20] [--latency 300] [--release PROGRAM]
import { chmodSync, cpSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { parseArgs } from "node:util";
import { Deployment } from "../support/deployment/deployment.mjs";
import { writeFiles } from "../support/directories.mjs";
import { instantCloud, mirror } from "./slow-cloud/measure-case.mjs";
import { filesOf, objectsOf } from "./slow-cloud/platform.mjs";

const { values: options } = parseArgs({
  options: {
    services: { type: "string", default: "20" },
    latency: { type: "string", default: "300" },
    release: { type: "string" },
  },
});
const services = Number(options.services);
const settings = { ...instantCloud, latency_ms: "var.latency", quotas: "var.latency > 0" };
const files = {
  ...filesOf({ shape: "platform" }, services, settings),
  "latency.tf": 'variable "latency" { type = number }\n',
};

/** From queueing a run without changes until its end. */
async function secondsWith(program) {
  const deployment = await Deployment.start({ program, isDurable: false });
  const { directory } = deployment;
  // Runs have users of their own, who can read this directory.
  cpSync(mirror, `${directory}/mirror`, { recursive: true });
  chmodSync(`${directory}/mirror`, 0o755);
  writeFiles(directory, {
    "cli.tfrc": `provider_installation {\n  filesystem_mirror { path = "${directory}/mirror" }\n}\n`,
  });
  await deployment.startWorker(`-cli-config=${directory}/cli.tfrc`);
  const workspace = await deployment.createWorkspace("platform", deployment.pack(files));
  async function run(latency, expected) {
    const id = await deployment.queueRun(workspace, { latency });
    while ((await deployment.count("runs WHERE ended_at IS NULL")) > 0) await setTimeout(100);
    const {
      attributes: { status },
      relationships,
    } = await deployment.api(`/runs/${id}`);
    if (status === expected) return;
    const plan = await deployment.api(`/plans/${relationships.plan.data.id}`);
    const { content } = await deployment.request(plan.attributes["log-read-url"]);
    throw new Error(`The run has ended as ${status}:\n${String(content).slice(-2000)}`);
  }
  await run(0, "applied");
  const start = performance.now();
  await run(Number(options.latency), "planned_and_finished");
  return (performance.now() - start) / 1000;
}

for (const side of options.release === undefined ? ["landform"] : ["release", "landform"]) {
  const seconds = await secondsWith(side === "release" ? options.release : undefined);
  console.log(`${side}: ${objectsOf(services)} objects in ${seconds.toFixed(1)} s`);
}
// That stops the servers.
process.exit();
