import { existsSync, realpathSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { messageOf } from "@landform/diagnostics";
import { type ProcessUser, runProgram } from "@landform/system";
import { type Log, SetupError } from "../errors.js";
import { newId } from "../ids.js";
import { type Command, findHelper } from "./helper-programs.js";
import { accountFiles } from "./job-account.js";
import { type Disk, findNamespacePrograms, type NamespacePrograms, withJobNamespaces } from "./job-namespaces.js";
import type { JobUsers } from "./job-users.js";
import { parseNetworkExceptions } from "./network-rules.js";
import type { Machine } from "./open-machine.js";
import { connectRunNetwork, findRunNetwork, type RunNetwork } from "./run-network.js";
import type { ConfinementSettings, WorkerSettings } from "./settings.js";
import { shortLinkOf } from "./short-path.js";
import { withJobDirectory } from "./work-directory.js";

/** How a worker confines its jobs with bubblewrap. */
export interface Confinement extends ConfinementSettings {
  readonly programs: NamespacePrograms & { readonly bwrap: string };
  /** Without it, jobs have the machine's network. */
  readonly network?: RunNetwork;
}

interface JobPlace {
  readonly directory: string;
  readonly user: ProcessUser | undefined;
}

const programDirectories = ["/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64"];

/** What programs need of /etc, whose other files may have the worker's secrets. */
const systemFiles = [
  ...["nsswitch.conf", "hosts", "host.conf", "resolv.conf", "gai.conf", "services", "protocols"],
  ...["alternatives", "ld.so.cache", "localtime", "os-release", "mime.types", "gitconfig"],
  ...["ssl/certs", "ssl/cert.pem", "ssl/openssl.cnf", "ca-certificates", "crypto-policies"],
  ...["pki/ca-trust", "pki/tls/certs", "pki/tls/cert.pem", "pki/tls/openssl.cnf", "ssh/ssh_known_hosts"],
].map((name) => `/etc/${name}`);

const sharedMemoryBytes = 64 * 1024 * 1024;

type JobDisks = Readonly<Record<"sharedMemory" | "temporary" | "work", Disk>>;

function disksOf({ diskBytes }: Confinement, directory: string): JobDisks {
  return {
    sharedMemory: { mountPoint: path.join(directory, "shm"), bytes: sharedMemoryBytes },
    temporary: { mountPoint: path.join(directory, "tmp"), bytes: diskBytes },
    work: { mountPoint: path.join(directory, "work"), bytes: diskBytes },
  };
}

/**
 * `command` with processes and a file system of its own. It can write only its disks, which it sees as `directory`, /tmp
 * and /dev/shm. Its users are those that `createAccount` has written to `directory`.
 * Uses only the options of bubblewrap 0.4.1, which RHEL 9 ships.
 */
function confinedCommand(
  { programs, readablePaths }: Confinement,
  { directory, user }: JobPlace,
  disks: JobDisks,
  command: Command,
): Command {
  const readable = [...programDirectories, ...systemFiles, ...readablePaths];
  const link = shortLinkOf(directory);
  // In the user namespace that owns its disks, the job would otherwise appear to be root.
  const { uid = process.getuid?.(), gid = process.getgid?.() } = user ?? {};
  return [
    programs.bwrap,
    ...["--uid", String(uid), "--gid", String(gid)],
    ...["--unshare-user", "--unshare-pid", "--unshare-ipc", "--unshare-uts", "--unshare-cgroup-try"],
    ...["--cap-drop", "ALL", "--die-with-parent", "--proc", "/proc", "--dev", "/dev"],
    // A job that shares root's user ID needs no capability to write the kernel's settings.
    ...["--ro-bind", "/proc/sys", "/proc/sys"],
    ...["--bind", disks.sharedMemory.mountPoint, "/dev/shm"],
    ...["--bind", disks.temporary.mountPoint, "/tmp"],
    ...readable.flatMap((each) => ["--ro-bind-try", each, each]),
    ...accountFiles.flatMap((name) => ["--ro-bind-try", path.join(directory, name), `/etc/${name}`]),
    ...["--bind", disks.work.mountPoint, directory],
    ...(link === undefined ? [] : ["--symlink", directory, link]),
    ...["--remount-ro", "/dev", "--remount-ro", "/", "--chdir", directory, "--", ...command],
  ];
}

/** Call `use` with the command that starts a job at `place`. The job's disks and network last until `use` has finished. */
export function withJobCommand<T>(
  { settings, confinement }: Pick<Machine, "settings" | "confinement">,
  place: JobPlace,
  use: (command: Command) => Promise<T>,
): Promise<T> {
  if (confinement === undefined) return use(settings.jobCommand);
  const { programs, network } = confinement;
  const disks = disksOf(confinement, place.directory);
  const options = { user: place.user, disks: Object.values(disks), hasOwnNetwork: network !== undefined };
  return withJobNamespaces(programs, options, async (namespaces) => {
    if (network !== undefined) await connectRunNetwork(network, settings, namespaces);
    return use(namespaces.enter(confinedCommand(confinement, place, disks, settings.jobCommand)));
  });
}

/** Run the job's command with `args`, as a run's user and in its confinement. Resolves to the output, or throws. */
export async function runAsJob(
  machine: Pick<Machine, "settings" | "confinement" | "users">,
  args: readonly string[],
): Promise<string> {
  const place = { directory: path.join(machine.settings.workDirectory, newId("probe")), user: machine.users() };
  const probe = await withJobDirectory(place.directory, place.user, () =>
    withJobCommand(machine, place, ([program, ...own]) =>
      runProgram(program, [...own, ...args], { env: {}, ...place }),
    ),
  );
  if (probe.kind === "notStarted") throw new Error(probe.message);
  if (probe.exitCode !== 0) throw new Error(probe.stderr.trim().split("\n")[0] || probe.failure);
  return probe.stdout;
}

/** Undefined if jobs are not confined. Throws a `SetupError` if they must be and cannot. */
export async function openConfinement(
  settings: WorkerSettings,
  providerCache: string,
  users: JobUsers,
  log: Log,
): Promise<Confinement | undefined> {
  const { mode, allowedNetwork } = settings.confinement;
  const exceptions = parseNetworkExceptions(allowedNetwork);
  if (mode === "off") return undefined;
  const test = async (confinement: Confinement): Promise<Confinement> => {
    await runAsJob({ settings, confinement, users }, ["-help"]).catch((error: unknown) => {
      throw new Error(explainFailedTest(messageOf(error)));
    });
    return confinement;
  };
  let confinement: Confinement;
  try {
    confinement = await test(await withoutClosedPaths(findConfinement(settings, providerCache), users(), log));
  } catch (error) {
    const packages = exceptions === undefined ? "" : ", slirp4netns and iproute2";
    const reason = `Install bubblewrap${packages}, and allow user namespaces. ${messageOf(error)}`;
    if (mode === "on")
      throw new SetupError(
        "Runs cannot be confined",
        `${reason}\nIn a container that is itself the sandbox, use -confine=off.`,
      );
    log(`Warning: runs are not confined, and have no limits on memory and disk. ${reason}`);
    return undefined;
  }
  if (exceptions === undefined) return confinement;
  try {
    return await test({ ...confinement, network: findRunNetwork(exceptions, settings.jobEnv) });
  } catch (error) {
    throw new SetupError(
      "Confined runs cannot get a network of their own",
      `${messageOf(error)}\nWith -allow-network=all, runs keep the machine's network, including its loopback and the cloud's metadata service.`,
    );
  }
}

/** AppArmor leaves no trace in the error, which is that of any other denied system call. */
function explainFailedTest(message: string): string {
  const failure = `A test failed with: ${message}`;
  if (!/permission denied|not permitted/i.test(message)) return failure;
  return `${failure}\nIf AppArmor restricts user namespaces, as on Ubuntu 24.04, run the worker as root with CAP_SYS_ADMIN, or set kernel.apparmor_restrict_unprivileged_userns=0 with sysctl.`;
}

/** bubblewrap fails on a path that `user` cannot reach, although only the runs that need that path should fail. */
async function withoutClosedPaths(
  confinement: Confinement,
  user: ProcessUser | undefined,
  log: Log,
): Promise<Confinement> {
  if (user === undefined) return confinement;
  const closed = new Set<string>();
  for (const each of new Set(confinement.readablePaths.filter(existsSync))) {
    const result = await runProgram("/bin/sh", ["-c", 'test -e "$0"', each], { env: {}, directory: "/", user });
    if (result.kind === "notStarted" || result.exitCode === 0) continue;
    closed.add(each);
    log(`Warning: runs cannot read ${each}. Let every user enter the directories above it, or move it.`);
  }
  return { ...confinement, readablePaths: confinement.readablePaths.filter((each) => !closed.has(each)) };
}

/** Throws if the machine lacks what confinement needs. */
function findConfinement({ confinement, jobEnv }: WorkerSettings, providerCache: string): Confinement {
  const bwrap = realpathSync(findHelper("bwrap", "bubblewrap", jobEnv));
  if (!existsSync(`/proc/self/task/${process.pid}/children`))
    throw new Error("The kernel does not list the children of a process, so their memory cannot be measured.");
  const { SSL_CERT_FILE = "", SSL_CERT_DIR = "" } = jobEnv;
  const certificates = [SSL_CERT_FILE, ...SSL_CERT_DIR.split(path.delimiter)].filter((each) => path.isAbsolute(each));
  return {
    ...confinement,
    programs: { ...findNamespacePrograms(jobEnv), bwrap },
    readablePaths: [...confinement.readablePaths, ...certificates, providerCache],
  };
}
