import { randomInt } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import process from "node:process";
import { type ProcessUser, runProgram } from "@landform/system";
import { SetupError } from "../errors.js";
import type { WorkerSettings } from "./settings.js";

/** Chooses the user of the next job. Undefined: the worker's own. */
export type JobUsers = () => ProcessUser | undefined;

export const defaultUserRange = "50000-59999";

/** Throws a `SetupError` unless the worker can start jobs as these users. */
export async function openJobUsers(settings: Pick<WorkerSettings, "runAs" | "jobCommand">): Promise<JobUsers> {
  const { runAs, jobCommand } = settings;
  if (runAs === "self") return () => undefined;
  if (process.getuid?.() !== 0) throw new IsolationError("Only root can start a process as another user.");
  const [, first, last] = /^([1-9]\d{0,8})-(\d{1,9})$/.exec(runAs) ?? [];
  const named = first === undefined ? await findUser(runAs) : undefined;
  if (named === undefined && !(Number(first) <= Number(last)))
    throw new SetupError(
      "Invalid -run-as",
      `${JSON.stringify(runAs)} is neither a user nor a range such as ${defaultUserRange}.`,
    );
  // Distributions give people IDs of the default range too. Another range may have accounts that were made for runs.
  const reserved = (): readonly number[] => (runAs === defaultUserRange ? accountIds() : []);
  const next = (): ProcessUser => named ?? idleUser(Number(first), Number(last), reserved());
  const [program, ...args] = jobCommand;
  const probe = await runProgram(program, [...args, "-help"], { env: {}, directory: "/", user: next() });
  if (probe.kind === "notStarted" || probe.exitCode !== 0)
    throw new IsolationError(
      `Other users cannot execute ${jobCommand.slice(0, -1).join(" ")}. Install landform, and Node.js if it uses it, where everybody may read them.`,
    );
  return next;
}

export async function findUser(name: string): Promise<ProcessUser | undefined> {
  const lookUp = async (option: string): Promise<number> => {
    const result = await runProgram("id", [option, "--", name], { env: { PATH: "/usr/bin:/bin" } });
    return result.kind === "finished" && result.exitCode === 0 ? Number(result.stdout) : Number.NaN;
  };
  const [uid, gid] = await Promise.all([lookUp("-u"), lookUp("-g")]);
  return Number.isInteger(uid + gid) ? { uid, gid } : undefined;
}

export class IsolationError extends SetupError {
  readonly reason: string;

  constructor(reason: string) {
    super(
      "Runs cannot get a user of their own",
      `${reason} With -run-as=self, runs share the worker's user, and unless confined can read its secrets.`,
    );
    this.reason = reason;
  }
}

/** An ID that no process has: neither another job, nor a daemon that an earlier one has left behind. */
function idleUser(first: number, last: number, reserved: readonly number[]): ProcessUser {
  const busy = new Set([...processOwners(), ...reserved]);
  const [count, start] = [last - first + 1, randomInt(last - first + 1)];
  for (let step = 0; step < count; step++) {
    const uid = first + ((start + step) % count);
    if (!busy.has(uid)) return { uid, gid: uid };
  }
  throw new Error(`all user IDs from ${first} to ${last} are in use`);
}

/** The IDs of the machine's own users and groups. */
function accountIds(): readonly number[] {
  const entries = ["/etc/passwd", "/etc/group"]
    .filter(existsSync)
    .flatMap((file) => readFileSync(file, "utf8").split("\n"));
  return entries.map((entry) => Number(entry.split(":")[2]));
}

function processOwners(): readonly (number | undefined)[] {
  const ids = process.platform === "linux" ? readdirSync("/proc").filter((name) => /^\d+$/.test(name)) : [];
  return ids.map((id) => statSync(`/proc/${id}`, { throwIfNoEntry: false })?.uid);
}
