import { spawnSync } from "node:child_process";
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { findProgram } from "@landform/system";
import { describe, expect, it, onTestFinished } from "vitest";
import { openConfinement, runAsJob } from "./confinement.js";

const check = "unshare -nm true && bwrap --unshare-user --bind / / true && slirp4netns -v && ip -V && : <>/dev/net/tun";
const canConfineAsRoot = spawnSync("sh", ["-c", check]).status === 0;

/** A machine on which each program of `guards` first runs those lines of shell. Its jobs are shells. */
async function openWith(guards: Record<string, string>, allowedNetwork: string[] = []) {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-confinement-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  chmodSync(directory, 0o755);
  for (const [name, guard] of Object.entries(guards)) {
    const script = `#!/bin/sh\n${guard}\nexec ${findProgram(name, { env: process.env })} "$@"\n`;
    writeFileSync(path.join(directory, name), script, { mode: 0o755 });
  }
  const settings = {
    jobCommand: ["/bin/sh", "-c", 'test "$0" != run || eval "$1"'],
    jobEnv: { PATH: `${directory}:${process.env.PATH}` },
    workDirectory: directory,
    confinement: { mode: "on", allowedNetwork, readablePaths: [], diskBytes: 2 ** 20, memoryBytes: 2 ** 30 },
  };
  const users = () => ({ uid: 59001, gid: 59002 });
  const confinement = await openConfinement(settings, path.join(directory, "providers"), users, () => {});
  return (script: string) => runAsJob({ settings, confinement, users }, ["run", script]);
}

const refusing = (options: string) => `for each; do case $each in ${options}) exit 1;; esac; done`;
const denial = "echo 'write failed /proc/self/uid_map: Operation not permitted' >&2; exit 1";
const needsAdmin = `[ $((0x$(sed -n 's/^CapEff:\\s*//p' /proc/$$/status) >> 21 & 1)) = 1 ] || { ${denial}; }`;

describe.skipIf(!canConfineAsRoot)("confinement (needs root, bubblewrap and slirp4netns)", () => {
  const machines = {
    "old programs": { bwrap: refusing("--size|--perms|--chmod|--clearenv"), slirp4netns: refusing("--disable-dns") },
    "namespaces only for CAP_SYS_ADMIN": { bwrap: needsAdmin, unshare: needsAdmin },
  };

  describe.each(Object.entries(machines))("with %s", (_, guards) => {
    it.each([{ allowed: [] }, { allowed: ["all"] }])("holds with -allow-network=$allowed", async ({ allowed }) => {
      const run = await openWith(guards, allowed);
      const facts = await run(`id -u; id -G; sed -n 's/^CapPrm:\\s*//p' /proc/self/status
        df -k --output=size . /tmp /dev/shm; grep -o '/proc/sys r[ow]' /proc/self/mountinfo`);
      expect(facts.trim().replaceAll(/\s+/g, " ")).toBe(
        "59001 59002 0000000000000000 1K-blocks 1024 1024 65536 /proc/sys ro",
      );
    });
  });

  it("names AppArmor and its cure before -confine=off", async () => {
    const error = await openWith({ unshare: denial }).catch((thrown) => thrown);
    expect(error.message).toMatch(/uid_map.*AppArmor.*as root.*apparmor_restrict_unprivileged_userns=0.*-confine=off/s);
  });
});
