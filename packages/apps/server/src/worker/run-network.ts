import { once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { isIPv4, isIPv6 } from "node:net";
import { networkInterfaces } from "node:os";
import process from "node:process";
import { text } from "node:stream/consumers";
import { messageOf } from "@landform/diagnostics";
import {
  findProgram,
  type ProcessEnvironment,
  type ProcessUser,
  receiveListeners,
  runProgram,
  startProgram,
} from "@landform/system";
import { forward } from "./forward.js";
import { type Forward, forwardsFor, isMetadata, metadataRanges, type NetworkExceptions } from "./network-rules.js";
import type { WorkerSettings } from "./settings.js";

// Each job gets a network namespace, which slirp4netns connects to other hosts. The namespace belongs to a user namespace
// above bubblewrap's, so the job cannot change its routes. The worker forwards single ports of its own loopback.

export type Command = readonly [program: string, ...args: string[]];

export interface RunNetwork extends NetworkExceptions {
  readonly programs: Readonly<Record<"slirp4netns" | "ip" | "unshare" | "nsenter", string>>;
}

/** RFC 6890 reserves this range for protocols, so it hides no host. slirp4netns chooses the gateway. */
const [ownRange, gateway] = ["192.0.0.0/25", "192.0.0.2"];
const [ownIpv6Address, ipv6Gateway] = ["fd00::100/128", "fe80::2"];

/** Throws if the machine lacks a program or the device. */
export function findRunNetwork(exceptions: NetworkExceptions, env: ProcessEnvironment): RunNetwork {
  const find = (name: string, packageName: string): string => {
    // An ordinary user's PATH often lacks `ip`.
    const found =
      findProgram(name, { env }) ?? (name === "ip" && findProgram(name, { env: { PATH: "/usr/sbin:/sbin" } }));
    if (!found) throw new Error(`${name} is not on the PATH. Install the package ${packageName}.`);
    return found;
  };
  const programs = {
    slirp4netns: find("slirp4netns", "slirp4netns"),
    ip: find("ip", "iproute2"),
    unshare: find("unshare", "util-linux"),
    nsenter: find("nsenter", "util-linux"),
  };
  try {
    closeSync(openSync("/dev/net/tun", "r+"));
  } catch (error) {
    throw new Error(`The worker's user must be able to open /dev/net/tun (${messageOf(error)}).`);
  }
  return { ...exceptions, programs };
}

/** Call `use` with a new network for `user`, and remove it afterwards. `enter` makes a command run in that network. */
export async function withRunNetwork<T>(
  network: RunNetwork,
  { jobCommand, jobEnv, serverUrls = [] }: Pick<WorkerSettings, "jobCommand" | "jobEnv" | "serverUrls">,
  user: ProcessUser | undefined,
  use: (enter: (command: Command) => Command) => Promise<T>,
): Promise<T> {
  const { ip, unshare, nsenter } = network.programs;
  const ended = new AbortController();
  try {
    const forwards = await forwardsFor(network, serverUrls, jobEnv);
    const hold = [unshare, "--map-root-user", "--net", "/bin/sh", "-c", "echo && read _"] as const;
    const pid = await startUntilEnded(hold, user, ended.signal);
    const enter = (command: Command): Command => [
      nsenter,
      ...[`--target=${pid}`, "--user", "--net", "--preserve-credentials", "--", ...command],
    ];
    const hasIpv6 = machineHasIpv6();
    await startUntilEnded(slirpCommand(network, pid, hasIpv6), undefined, ended.signal);
    const forwarded = forwardedMetadata(forwards);
    await configure(enter([ip, "-4", "-batch", "-"]), user, ipv4Commands(network.addresses, forwarded));
    if (hasIpv6) await configure(enter([ip, "-6", "-batch", "-"]), user, ipv6Commands(network.addresses, forwarded));
    if (forwards.length > 0) {
      const listen = enter([...jobCommand, "listen", JSON.stringify(forwards)]);
      const listeners = await receiveListeners(listen, { env: {}, user });
      for (const [index, target] of forwards.entries()) {
        const listener = listeners.get(index);
        if (listener !== undefined) forward(listener, target, ended.signal);
      }
    }
    return await use(enter);
  } finally {
    ended.abort();
  }
}

function slirpCommand({ programs }: RunNetwork, pid: number, hasIpv6: boolean): Command {
  // As root, its sandbox would unmount whatever the machine shares with it, and systemd shares every mount. Any other
  // user's slirp4netns first enters the job's user namespace, from which no change propagates.
  const privateMounts = process.geteuid?.() === 0 ? [programs.unshare, "--mount", "--propagation=private", "--"] : [];
  return [
    "/bin/sh",
    // Only the sign that it is ready goes to standard output.
    ...["-c", 'exec "$@" 3>&1 1>&2', "sh", ...privateMounts, programs.slirp4netns, "--ready-fd=3", "--exit-fd=0"],
    ...["--configure", `--cidr=${ownRange}`, "--mtu=65520", ...(hasIpv6 ? ["--enable-ipv6"] : [])],
    ...["--disable-host-loopback", "--disable-dns", "--enable-sandbox", "--enable-seccomp", String(pid), "tap0"],
  ];
}

/** The metadata addresses that become local, so that only their forwarded ports are open. */
function forwardedMetadata(forwards: readonly Forward[]): readonly string[] {
  return [...new Set(forwards.map(({ address }) => address).filter(isMetadata))];
}

function ipv4Commands(allowed: readonly string[], forwarded: readonly string[]): readonly string[] {
  return [
    ...metadataRanges.filter((range) => !range.includes(":")).map((range) => `route add unreachable ${range}`),
    ...allowed.filter(isIPv4).map((address) => `route replace ${address} via ${gateway} dev tap0`),
    ...forwarded.filter(isIPv4).map((address) => `address add ${address} dev lo`),
  ];
}

/** These are rules, because an IPv6 socket that is bound to the device skips unreachable routes. The latest rule wins. */
function ipv6Commands(allowed: readonly string[], forwarded: readonly string[]): readonly string[] {
  const closed = ["fe80::/10", ...metadataRanges.filter((range) => range.includes(":"))];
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

/**
 * Start a program that prints something when it is ready, and resolve to its process ID. It must exit when its input ends,
 * which also happens if the worker is killed.
 */
async function startUntilEnded(
  [program, ...args]: Command,
  user: ProcessUser | undefined,
  ended: AbortSignal,
): Promise<number> {
  const child = await startProgram(program, args, { env: {}, directory: "/", user, hasInput: true, isDetached: true });
  if (child.kind === "notStarted") throw new Error(child.message);
  ended.addEventListener("abort", () => void child.kill());
  const stderr = child.stderr && text(child.stderr).catch(messageOf);
  const ready = child.stdout && once(child.stdout, "data");
  const exit = await Promise.race([ready?.then(() => undefined), child.exited]);
  if (exit !== undefined) throw new Error((await stderr)?.trim() || exit.failure);
  return child.pid;
}
