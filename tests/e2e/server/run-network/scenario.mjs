// Applies through confined workers, and prints the results as JSON. It must be root in new network and mount namespaces.
import { execFile, execFileSync } from "node:child_process";
import { createSocket } from "node:dgram";
import fs from "node:fs";
import { createServer } from "node:net";
import path from "node:path";
import { promisify } from "node:util";
import { Deployment, organization, stop } from "../../../support/deployment/deployment.mjs";
import { createPools } from "../../../support/deployment/pools.mjs";
import { temporaryDirectory, writeFiles } from "../../../support/directories.mjs";

const shell = (script) => execFileSync("sh", ["-ec", `PATH=$PATH:/usr/sbin; ${script}`]);
const files = temporaryDirectory();
writeFiles(files, { "resolv.conf": "nameserver 127.0.0.53\n" });
// The other host is in the range that slirp4netns takes by default.
shell(`ip link set lo up; ip link add one type veth peer name two; ip link set one up; ip link set two up
  ip address add 10.0.2.2/24 dev one; ip address add fd12::2/64 dev one nodad
  chmod 644 ${files}/resolv.conf; mount --bind ${files}/resolv.conf /etc/resolv.conf`);

for (const [port, host] of [[7000], [7001, "127.0.0.1"], [7002, "127.0.0.1"], [53, "127.0.0.53"]])
  createServer((socket) => socket.destroy()).listen(port, host);
const nameServer = createSocket("udp4").bind(53, "127.0.0.53");
nameServer.on("message", (query, { port, address }) => {
  const [header, answer] = ["81800001000100000000", "c00c000100010000003c00040a000202"];
  const question = query.subarray(12, query.indexOf(0, 12) + 5);
  const reply = [query.subarray(0, 2), Buffer.from(header, "hex"), question, Buffer.from(answer, "hex")];
  nameServer.send(reply, port, address);
});

const deployment = await Deployment.start({ withProxy: true, isDurable: false });
const certificate = path.join(deployment.directory, "localhost.pem");
const reasonOf = (error) => error.message.replaceAll(/\s+/g, " ");
const outcomeOf = (starting) => starting.then((worker) => stop(worker, "SIGKILL").then(() => "starts"), reasonOf);

async function apply(name) {
  const directory = temporaryDirectory();
  writeFiles(directory, {
    "probe.mjs": fs.readFileSync(new URL("probe.mjs", import.meta.url), "utf8"),
    "client.tfrc": `credentials "${deployment.host}" { token = "${deployment.token}" }`,
    "main.tf": `terraform {
      cloud {
        hostname     = "${deployment.host}"
        organization = "${organization}"
        workspaces { name = "${name}" }
      }
    }
    resource "terraform_data" "probe" {
      provisioner "local-exec" { command = "${process.execPath} probe.mjs" }
    }`,
  });
  const settings = { SSL_CERT_FILE: certificate, TF_CLI_CONFIG_FILE: "client.tfrc", CHECKPOINT_DISABLE: "1" };
  const options = { cwd: directory, env: { PATH: process.env.PATH, ...settings } };
  await promisify(execFile)("terraform", ["init"], options);
  const { stdout } = await promisify(execFile)("terraform", ["apply", "-auto-approve", "-no-color"], options);
  return /facts: (.*)/.exec(stdout)[1].split(",");
}

// As under systemd, all mounts are shared, and one is inside another. Nothing propagates out of this namespace.
const disks = temporaryDirectory();
shell(
  `mount -t tmpfs outer ${disks}; mkdir ${disks}/inner; mount -t tmpfs inner ${disks}/inner; mount --make-rshared /`,
);
const mountTable = () => fs.readFileSync("/proc/self/mountinfo", "utf8").split("\n");

const results = { mountsBefore: mountTable() };
// A path that the runs' users cannot reach must not keep a worker from starting.
fs.mkdirSync(`${files}/closed/mirror`, { recursive: true, mode: 0o700 });
const worker = await deployment.startWorker("-confine=on", `-expose=${files}/closed/mirror`);
results.root = await apply("root");

const [ofRoot, ofUser] = await createPools(deployment);
const placeOf = (pool, enter) => ({ ...pool, url: `https://${deployment.host}`, certificate, enter });
const applyIn = async (pool) => apply((await pool.createWorkspace(deployment, 1, {})).name);
const withProxy = placeOf(ofRoot, ["env", "HTTP_PROXY=localhost:7001"]);
await deployment.startTokenWorker(withProxy, "-confine=on", "-allow-network=localhost:7002,169.254.170.2");
results.exceptions = await applyIn(ofRoot);

fs.mkdirSync(ofUser.directory, { recursive: true });
shell(`chmod 755 ${path.dirname(ofUser.directory)}; chown 60001 ${ofUser.directory}`);
const asUser = placeOf(ofUser, ["setpriv", "--reuid=60001", "--regid=60001", "--clear-groups"]);
const startAsUser = (...flags) => deployment.startTokenWorker(asUser, "-confine=on", "-run-as=self", ...flags);
results.user = await startAsUser().then(() => applyIn(ofUser), reasonOf);
results.userAllowingAll = await outcomeOf(startAsUser("-allow-network=all"));
await stop(worker, "SIGKILL");

const rules = deployment.postgres.query("SHOW hba_file").trim();
fs.writeFileSync(rules, "host all all all trust\n");
deployment.postgres.query("SELECT pg_reload_conf()");
results.trustOnLoopback = {
  "own network": await outcomeOf(deployment.startWorker("-confine=on")),
  "machine's network": await outcomeOf(deployment.startWorker("-confine=on", "-allow-network=all")),
  "allowed port": await outcomeOf(
    deployment.startWorker("-confine=on", `-allow-network=127.0.0.1:${deployment.postgres.port}`),
  ),
  unconfined: await outcomeOf(deployment.startWorker()),
  "unconfined as the worker's user": await outcomeOf(deployment.startWorker("-run-as=self")),
};
results.mountsAfter = mountTable();
shell(`umount --recursive ${disks}`);
console.log(JSON.stringify(results));
process.exit();
