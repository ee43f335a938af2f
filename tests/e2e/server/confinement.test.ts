// @module-tag long
import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { packageHash } from "../../../packages/storage/installer/src/providers/package-hash.js";
import { removeDirectory } from "../../support/directories.mjs";
import { type Registry, startRegistry } from "../../support/provider-registry.js";
import { RunServer, until } from "../../support/run-server.js";
import { havePostgres } from "../../support/servers/postgres.mjs";

const haveBubblewrap = spawnSync("bwrap", ["--unshare-user", "--ro-bind", "/", "/", "true"]).status === 0;

const script = (command: string) => `resource "terraform_data" "x" {
  provisioner "local-exec" { command = ${JSON.stringify(command)} }
}`;

// The runs share the worker's user, so that nothing but the confinement separates them from it.
describe.skipIf(!havePostgres || !haveBubblewrap)("confined runs (needs PostgreSQL and bubblewrap)", () => {
  const cleanUps: (() => void)[] = [];
  let server: RunServer;
  let registry: Registry;
  let directory = "";

  beforeAll(async () => {
    directory = mkdtempSync(path.join(tmpdir(), "landform-confined-"));
    const onFinished = (clean) => cleanUps.push(clean);
    registry = await startRegistry([{ provider: "ex/alpha", version: "1.0.0" }], { onFinished });
    for (const [name, text] of Object.entries({ "runs.tfrc": registry.hostBlock("example.com"), exposed: "shared\n" }))
      writeFileSync(path.join(directory, name), text);
    const paths = [`-cli-config=${directory}/runs.tfrc`, `-expose=${directory}/exposed`, `-work-dir=${directory}/runs`];
    server = new RunServer(["-confine=on", "-run-as=self", "-disk-limit=20", "-memory-limit=400", ...paths]);
    await server.start();
  });

  afterAll(async () => {
    await server.remove();
    for (const clean of cleanUps) clean();
    removeDirectory(directory);
  });

  it("see only their own files and processes, and fill no more than their disk", async () => {
    const checks = {
      "reads the server's key": `cat ${server.directory}/server-key`,
      "sees the worker": `test -e /proc/${server.workerPid}`,
      "writes the provider cache": `touch ${directory}/runs/providers/x`,
      "writes an exposed file": `touch ${directory}/exposed`,
      "writes the root": "touch /x",
      "may write the kernel's settings": "test -w /proc/sys/kernel/core_pattern",
      "enlarges its disk": "mount -n -o remount,size=1g /tmp",
      "writes 30 MB": "head -c 30000000 /dev/zero > big",
      "writes 30 MB to /tmp": "head -c 30000000 /dev/zero > /tmp/big",
      "reads an exposed file": `cat ${directory}/exposed`,
      "writes 10 MB": "head -c 10000000 /dev/zero > big",
    };
    const lines = Object.entries(checks).map(([what, command]) => `(${command}) >/dev/null 2>&1 && echo "${what}"`);
    const run = await server.apply(await server.workspace(), script(`${lines.join("\n")}\nrm big`));
    const said = (await server.log(run, "apply")).match(/(?<=\(local-exec\): )[a-z].*/g);
    expect(said).toEqual(["reads an exposed file", "writes 10 MB"]);
  });

  it("have room for the path of a socket below HOME and TMPDIR", async () => {
    const listen = `${process.execPath} -e 'net.createServer().listen(process.argv[1], () => process.exit())'`;
    const sockets = ["$HOME", "$TMPDIR"].map((parent) => `${parent}/${"s".repeat(45)}`);
    // Node cuts a path that is too long, so the socket is looked for afterwards.
    const command = sockets.map((socket) => `${listen} ${socket} && test -S ${socket}`).join(" && ");
    const run = await server.apply(await server.workspace(), script(`${command} && echo both listen`));
    expect(await server.log(run, "apply")).toContain("(local-exec): both listen");
  });

  it("are killed when their processes together use too much memory", async () => {
    const hold = `${process.execPath} -e 'globalThis.kept = Buffer.alloc(2e8, 1); setTimeout(() => {}, 1e5)'`;
    const run = await server.startRun(await server.workspace(), script(`(${hold} &); ${hold}`), { "auto-apply": true });
    expect((await server.settled(run)).status).toBe("errored");
    expect(await server.log(run, "apply")).toMatch(/too much memory.*400 MiB/s);
  });

  it("get a provider from the worker's cache if their lock file has its hash", async () => {
    const workspace = await server.workspace();
    const main = 'terraform {\n required_providers {\n alpha = { source = "example.com/ex/alpha" }\n }\n}\n';
    const downloads = () => registry.requests.filter((request) => request.includes(".zip")).length;
    const plan = async (files) => {
      const run = await server.startRun(workspace, files, { "plan-only": true });
      await server.settled(run);
      return server.log(run, "plan");
    };
    await plan(main);
    const cache = path.join(directory, "runs", "providers");
    const entry = await until(() => readdirSync(cache)[0]);
    expect(downloads()).toBe(2);

    const hash = await packageHash({ kind: "directory", path: path.join(cache, entry) });
    const locked = (each) => ({
      "main.tf": main,
      ".terraform.lock.hcl": `provider "example.com/ex/alpha" {\n version = "1.0.0"\n hashes = ["${each}"]\n}\n`,
    });
    expect(await plan(locked(hash))).not.toContain("checksums");
    expect(downloads()).toBe(2);
    expect(await plan(locked(`h1:${"A".repeat(43)}=`))).toContain("checksums");
  });
});
