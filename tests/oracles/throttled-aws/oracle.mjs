// Plans objects of the real AWS provider on moto, behind a proxy with latency, with Terraform and with landform.
// It fails unless landform is faster than the first program both without quotas and with them, and its plan is empty.
// It needs moto_server, and the provider aws 5.100.0 in LANDFORM_TEST_MIRROR. Run it with loopback only:
// unshare -n sh -c 'ip link set lo up; node tests/oracles/throttled-aws/oracle.mjs [--services=30] [--slowdown=1] [TERRAFORM [OTHER]...]'
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { createWorkplace } from "../../bench/shapes/workplace.mjs";
import { startMoto } from "../../support/servers/moto.mjs";
import { filesOf } from "./configuration.mjs";
import { startProxy } from "./proxy.mjs";

const { values, positionals } = parseArgs({
  options: { services: { type: "string", default: "30" }, slowdown: { type: "string", default: "1" } },
  allowPositionals: true,
});
const landform = fileURLToPath(new URL("../../../bin/landform", import.meta.url));
const programs = [...(positionals.length > 0 ? positionals : ["terraform"]), landform];

const moto = await startMoto();
const proxy = await startProxy(moto.url, Number(values.slowdown));

async function initialized(program, files = {}) {
  const work = createWorkplace(program, process.env.LANDFORM_TEST_MIRROR);
  work.write({ ...filesOf(Number(values.services), proxy.url), ...files });
  await work.run("init");
  await work.run("validate");
  return work;
}

const seed = await initialized(landform);
await seed.run("apply -auto-approve");
proxy.remember();
await seed.run("apply -refresh-only -auto-approve");

console.log(
  "| Quotas | Program | Seconds | Processor seconds | Accepted requests | Refused |\n|---|---|--:|--:|--:|--:|",
);
for (const hasQuotas of [false, true]) {
  const times = [];
  for (const program of programs) {
    const work = await initialized(program, { "terraform.tfstate": seed.read("terraform.tfstate") });
    const counts = proxy.throttle(hasQuotas);
    const { seconds, cpuSeconds } = await work.run("plan -detailed-exitcode");
    times.push(seconds);
    const time = `${seconds.toFixed(1)} (${(seconds / times[0]).toFixed(2)})`;
    const cells = [hasQuotas ? "Yes" : "No", program, time, cpuSeconds.toFixed(1), counts.accepted, counts.refused];
    console.log(`| ${cells.join(" | ")} |`);
  }
  if (times.at(-1) >= times[0]) process.exitCode = 1;
}
proxy.close();
moto.close();
