import { closeSync, openSync } from "node:fs";
import { isIPv4, isIPv6 } from "node:net";
import { networkInterfaces } from "node:os";
import process from "node:process";
import { messageOf } from "@landform/diagnostics";
import { type ProcessEnvironment, type ProcessUser, receiveListeners, runProgram } from "@landform/system";
import { forward } from "./forward.js";
import { type Command, findHelper, startHelper } from "./helper-programs.js";
import type { JobNamespaces } from "./job-namespaces.js";
import { type Forward, forwardsFor, isMetadata, metadataRanges, type NetworkExceptions } from "./network-rules.js";
import type { WorkerSettings } from "./settings.js";

// slirp4netns connects a job's network namespace to other hosts. The worker forwards single ports of its own loopback.

export interface RunNetwork extends NetworkExceptions {
  readonly programs: Readonly<Record<"slirp4netns" | "ip" | "unshare", string>>;
}

/** RFC 6890 reserves this range for protocols, so it hides no host. slirp4netns chooses the gateway. */
const [ownRange, gateway] = ["192.0.0.0/25", "192.0.0.2"];
const [ownIpv6Address, ipv6Gateway] = ["fd00::100/128", "fe80::2"];
/** slirp4netns relays these to the machine's name server. They are closed here, because 1.0 lacks `--disable-dns`. */
const [dnsRelay, ipv6DnsRelay] = ["192.0.0.3", "fd00::3"];

/** Throws if the machine lacks a program or the device. */
export function findRunNetwork(exceptions: NetworkExceptions, env: ProcessEnvironment): RunNetwork {
  const programs = {
    slirp4netns: findHelper("slirp4netns", "slirp4netns", env),
    ip: findHelper("ip", "iproute2", env),
    unshare: findHelper("unshare", "util-linux", env),
  };
  try {
    closeSync(openSync("/dev/net/tun", "r+"));
  } catch (error) {
    throw new Error(`The worker's user must be able to open /dev/net/tun (${messageOf(error)}).`);
  }
  return { ...exceptions, programs };
}

/** Connect a job's network namespace. The connection ends with the namespace. */
export async function connectRunNetwork(
  network: RunNetwork,
  { jobCommand, jobEnv, serverUrls = [] }: Pick<WorkerSettings, "jobCommand" | "jobEnv" | "serverUrls">,
  { pid, user, enter, ended }: JobNamespaces,
): Promise<void> {
  const { ip } = network.programs;
  const forwards = await forwardsFor(network, serverUrls, jobEnv);
  const hasIpv6 = machineHasIpv6();
  await startHelper(slirpCommand(network, pid, hasIpv6), undefined, ended);
  const forwarded = forwardedMetadata(forwards);
  await configure(enter([ip, "-4", "-batch", "-"]), user, ipv4Commands(network.addresses, forwarded));
  if (hasIpv6) await configure(enter([ip, "-6", "-batch", "-"]), user, ipv6Commands(network.addresses, forwarded));
  if (forwards.length === 0) return;
  const listen = enter([...jobCommand, "listen", JSON.stringify(forwards)]);
  const listeners = await receiveListeners(listen, { env: {}, user });
  for (const [index, target] of forwards.entries()) {
    const listener = listeners.get(index);
    if (listener !== undefined) forward(listener, target, ended);
  }
}

/** Uses only the options of slirp4netns 1.0.1, which Ubuntu 22.04 ships. */
function slirpCommand({ programs }: RunNetwork, pid: number, hasIpv6: boolean): Command {
  // As root, its sandbox would unmount whatever the machine shares with it, and systemd shares every mount. Any other
  // user's slirp4netns first enters the job's user namespace, from which no change propagates.
  const privateMounts = process.geteuid?.() === 0 ? [programs.unshare, "--mount", "--propagation=private", "--"] : [];
  return [
    "/bin/sh",
    // Only the sign that it is ready goes to standard output.
    ...["-c", 'exec "$@" 3>&1 1>&2', "sh", ...privateMounts, programs.slirp4netns, "--ready-fd=3", "--exit-fd=0"],
    ...["--configure", `--cidr=${ownRange}`, "--mtu=65520", ...(hasIpv6 ? ["--enable-ipv6"] : [])],
    ...["--disable-host-loopback", "--enable-sandbox", "--enable-seccomp", String(pid), "tap0"],
  ];
}

/** The metadata addresses that become local, so that only their forwarded ports are open. */
function forwardedMetadata(forwards: readonly Forward[]): readonly string[] {
  return [...new Set(forwards.map(({ address }) => address).filter(isMetadata))];
}

function ipv4Commands(allowed: readonly string[], forwarded: readonly string[]): readonly string[] {
  return [
    // The address becomes local, because a socket that is bound to the device would get past an unreachable route.
    `address add ${dnsRelay}/32 dev tap0`,
    ...metadataRanges.filter((range) => !range.includes(":")).map((range) => `route add unreachable ${range}`),
    ...allowed.filter(isIPv4).map((address) => `route replace ${address} via ${gateway} dev tap0`),
    ...forwarded.filter(isIPv4).map((address) => `address add ${address} dev lo`),
  ];
}

/** These are rules, because an IPv6 socket that is bound to the device skips unreachable routes. The latest rule wins. */
function ipv6Commands(allowed: readonly string[], forwarded: readonly string[]): readonly string[] {
  const closed = ["fe80::/10", ipv6DnsRelay, ...metadataRanges.filter((range) => range.includes(":"))];
  return [
    // The router advertisement would bring these two as well, but only after a second.
    `address add ${ownIpv6Address} dev tap0 nodad`,
    `route add ::/0 via ${ipv6Gateway} dev tap0 metric 1`,
    ...closed.map((range) => `rule add to ${range} unreachable`),
    ...[...new Set(allowed)].filter(isIPv6).map((address) => `rule add to ${address} lookup main`),
    ...forwarded.filter(isIPv6).map((address) => `address add ${address} dev lo`),
  ];
}

function machineHasIpv6(): boolean {
  const addresses = Object.values(networkInterfaces()).flatMap((each) => each ?? []);
  return addresses.some((each) => each.family === "IPv6" && !each.internal && each.scopeid === 0);
}

async function configure(
  [program, ...args]: Command,
  user: ProcessUser | undefined,
  commands: readonly string[],
): Promise<void> {
  const input = `${commands.join("\n")}\n`;
  const result = await runProgram(program, args, { env: {}, directory: "/", user, input });
  if (result.kind === "notStarted") throw new Error(result.message);
  if (result.exitCode !== 0) throw new Error(`The routes cannot be set: ${result.stderr.trim()}`);
}
