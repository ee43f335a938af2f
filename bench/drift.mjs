// Measures `drift` on the complete example of terraform-aws-modules/vpc, applied on moto, with ten arguments changed
// through the API: its time against `tofu plan`, its memory against `landform plan`, and its reads of each object.
// Needs `tofu`, `moto_server` and GNU time, and a source of the AWS provider that the module's version accepts.
// Usage: node bench/drift.mjs MODULE_DIRECTORY [--runs 3]
import { execFile } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseArgs, promisify } from "node:util";
import { cleanEnvironment, landform, objectIn } from "../oracles/drift/servers.mjs";
import { median } from "../tests/kit/median.mjs";
import { startMoto } from "../tests/kit/servers/moto.mjs";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { runs: { type: "string", default: "3" } },
});
const top = mkdtempSync(path.join(tmpdir(), "landform-bench-drift-"));
const cwd = path.join(top, "examples", "complete");
const aws = await startMoto({ region: "eu-west-1" });
const env = { ...cleanEnvironment(), ...aws.env, LANDFORM_DIALECT: "tofu" };
const run = (argv, more = {}) =>
  promisify(execFile)(argv[0], argv.slice(1), { cwd, env: { ...env, ...more }, maxBuffer: 2 ** 30 });

/** The processor time includes that of the provider. The memory is the peak of landform's own process. */
async function measure(...argv) {
  const [times, peak, hook] = ["times", "peak", "peak.cjs"].map((name) => path.join(top, name));
  writeFileSync(peak, "0");
  writeFileSync(
    hook,
    `process.on("exit", () => require("fs").writeFileSync(${JSON.stringify(peak)}, String(process.resourceUsage().maxRSS)));`,
  );
  const { stdout } = await run(["time", "-f", "%e %U %S", "-o", times, ...argv], { NODE_OPTIONS: `--require ${hook}` });
  const [seconds, user, system] = readFileSync(times, "utf8").split(" ").map(Number);
  return { stdout, seconds, processor: user + system, megabytes: Number(readFileSync(peak, "utf8")) / 1024 };
}

async function changeTenArguments() {
  const state = JSON.parse(readFileSync(path.join(cwd, "terraform.tfstate"), "utf8"));
  const id = (name) => objectIn(state, `module.vpc.${name}`).id;
  const ec2 = (Action, parameters) => aws.form("ec2", { Action, Version: "2016-11-15", ...parameters });
  const tag = (name, Key, Value) =>
    ec2("CreateTags", { "ResourceId.1": id(name), "Tag.1.Key": Key, "Tag.1.Value": Value });
  await ec2("ModifyVpcAttribute", { VpcId: id("aws_vpc.this"), "EnableDnsHostnames.Value": false });
  await tag("aws_vpc.this", "Owner", "network");
  await tag("aws_vpc.this", "GithubOrg", "another");
  await tag("aws_subnet.private", "Name", "Private Subnet 1");
  await tag("aws_subnet.database", "Name", "Orders");
  await tag("aws_internet_gateway.this", "Incident", "42");
  await tag("aws_nat_gateway.this", "Cost", "7");
  await tag("aws_vpn_gateway.this", "Peer", "office");
  await tag("aws_vpc_dhcp_options.this", "Resolver", "consul");
  await tag("aws_route_table.public", "Reviewed", "yes");
}

/** The provider logs each request that it gets. */
async function countReads(command) {
  const { stderr } = await run([landform, command], { TF_LOG_PROVIDER: "trace" });
  return stderr.split("\n").filter((line) => line.includes("Received request") && /\bReadResource\b/.test(line)).length;
}

try {
  cpSync(positionals[0], top, { recursive: true, filter: (file) => path.basename(file) !== ".git" });
  await run(["git", "init", "-q", top]);
  await run(["tofu", "init"]);
  await run(["tofu", "apply", "-auto-approve", "-parallelism=100"]);
  await changeTenArguments();
  // This also fills the cache of schemas.
  const reads = await countReads("drift");
  const commands = {
    "tofu plan": ["tofu", "plan"],
    "landform plan": [landform, "plan"],
    "landform drift": [landform, "drift"],
  };
  const results = new Map(Object.keys(commands).map((name) => [name, []]));
  for (let round = 0; round < Number(options.runs); round++)
    for (const [name, argv] of Object.entries(commands)) results.get(name).push(await measure(...argv));
  console.log(results.get("landform drift")[0].stdout);
  const row = (all) =>
    Object.fromEntries(
      ["seconds", "processor", "megabytes"].map((key) => [key, median(all.map((each) => each[key])).toFixed(1)]),
    );
  console.table(Object.fromEntries([...results].map(([name, all]) => [name, row(all)])));
  const { resources } = JSON.parse(readFileSync(path.join(cwd, "terraform.tfstate"), "utf8"));
  console.log(
    `drift made ${reads} reads of ${resources.flatMap(({ mode, instances }) => (mode === "managed" ? instances : [])).length} objects.`,
  );
} finally {
  aws.close();
  rmSync(top, { recursive: true, force: true });
}
