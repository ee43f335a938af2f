import { readFileSync } from "node:fs";
import type { ProcessEnvironment, ProcessUser } from "@landform/system";
import { type Command, findHelper, startHelper } from "./helper-programs.js";

// Each job gets a user namespace above bubblewrap's, which owns its disks and its network. The job's user is root there, so
// the worker can set both up. The job itself has no rights in that namespace, and so cannot resize a disk or change a route.

export type NamespacePrograms = Readonly<Record<"unshare" | "nsenter" | "setpriv" | "mount", string>>;

/** A tmpfs. bubblewrap can limit the size of its own only from 0.7 on. */
export interface Disk {
  /** A directory that does not exist yet. */
  readonly mountPoint: string;
  readonly bytes: number;
}

interface NamespaceOptions {
  readonly user: ProcessUser | undefined;
  readonly disks: readonly Disk[];
  readonly hasOwnNetwork: boolean;
}

export interface JobNamespaces {
  /** The process that keeps the namespaces alive. */
  readonly pid: number;
  readonly user: ProcessUser | undefined;
  /** Wraps a command so that it runs in the namespaces. Start the result as `user`. */
  readonly enter: (command: Command) => Command;
  readonly ended: AbortSignal;
}

/** Throws if the machine lacks one. */
export function findNamespacePrograms(env: ProcessEnvironment): NamespacePrograms {
  return {
    unshare: findHelper("unshare", "util-linux", env),
    nsenter: findHelper("nsenter", "util-linux", env),
    setpriv: findHelper("setpriv", "util-linux", env),
    mount: findHelper("mount", "mount", env),
  };
}

/** Call `use` with new namespaces, and remove them afterwards. */
export async function withJobNamespaces<T>(
  programs: NamespacePrograms,
  { user, disks, hasOwnNetwork }: NamespaceOptions,
  use: (namespaces: JobNamespaces) => Promise<T>,
): Promise<T> {
  const ended = new AbortController();
  const kinds = ["--user", "--mount", ...(hasOwnNetwork ? ["--net"] : [])];
  // The mounts are private in both directions: one that the machine adds later would be writable for the job.
  const hold: Command = [
    programs.unshare,
    ...[...kinds, "--map-root-user", "--propagation=private", "/bin/sh", "-ec", holdScript, programs.mount],
    ...disks.flatMap(({ mountPoint, bytes }) => [mountPoint, String(bytes)]),
  ];
  try {
    const pid = await (user !== undefined && hasAdminCapability()
      ? startHelper(withAdminCapability(programs, user, hold), undefined, ended.signal)
      : startHelper(hold, user, ended.signal));
    const enter = (command: Command): Command => [
      programs.nsenter,
      ...[`--target=${pid}`, ...kinds, "--preserve-credentials", "--", ...command],
    ];
    return await use({ pid, user, enter, ended: ended.signal });
  } finally {
    ended.abort();
  }
}

/** `$0` is `mount`. The other arguments are pairs of a mount point and a size. */
const holdScript = `
while [ $# -gt 0 ]; do
  mkdir "$1"
  "$0" -n -t tmpfs -o "size=$2,mode=755,nosuid,nodev" tmpfs "$1"
  shift 2
done
echo
read _`;

/**
 * Ubuntu's AppArmor restricts a user namespace unless its creator has CAP_SYS_ADMIN. So `unshare` runs as the job's user with
 * that capability, and loses it on entering the new namespace. AppArmor lets the owner of a namespace join it.
 */
function withAdminCapability({ setpriv }: NamespacePrograms, { uid, gid }: ProcessUser, command: Command): Command {
  const identity = [`--reuid=${uid}`, `--regid=${gid}`, "--clear-groups"];
  return [setpriv, ...identity, "--inh-caps=+sys_admin", "--ambient-caps=+sys_admin", "--", ...command];
}

const capSysAdmin = 1n << 21n;

/** In a container, even root may lack it. */
function hasAdminCapability(): boolean {
  const [, effective = "0"] = /^CapEff:\s*(\w+)/m.exec(readFileSync("/proc/self/status", "utf8")) ?? [];
  return (BigInt(`0x${effective}`) & capSysAdmin) !== 0n;
}
