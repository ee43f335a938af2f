import { realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { defaultUserRange, passedEnvironment, SetupError, type WorkerSettings } from "@landform/server";
import { type FlagValues, flag } from "../arguments/flags.js";
import type { CommandContext, OptionHelp } from "../command.js";
import { readFlagFile } from "./run-service.js";

export const workerFlags = {
  "cli-config": flag.string(),
  concurrency: flag.integer(4),
  "job-timeout": flag.duration(12 * 3600_000),
  lease: flag.duration(15_000),
  "pass-env": flag.list(),
  "run-as": flag.string(defaultUserRange),
  "work-dir": flag.string(),
};

export const workerOptions: readonly OptionHelp[] = [
  { flag: "-cli-config=path", text: "A CLI configuration for runs, with provider mirrors or registry tokens." },
  {
    flag: "-concurrency=4",
    text: "Plans and applies at once on each worker. The worker that starts last sets it for all.",
  },
  { flag: "-job-timeout=12h", text: "Stop a plan or an apply after this time." },
  { flag: "-lease=15s", text: "Take over from a worker that has been silent this long. Use one value on all workers." },
  { flag: "-pass-env=NAME", text: "Give every run this environment variable. NAME may end in *. Can be repeated." },
  {
    flag: "-run-as=USERS",
    text: `The users of runs: a range of unused IDs (default ${defaultUserRange}), one user's name, or self. Only root can choose.`,
  },
  { flag: "-work-dir=path", text: "Where runs get their directories. Use one path on all workers." },
];

/** The command line that runs one of this program's commands in another process. */
export function ownCommand(name: string): readonly [string, ...string[]] {
  return [process.execPath, realpathSync(process.argv[1] ?? "landform"), name];
}

export async function workerSettings(
  flags: FlagValues<typeof workerFlags>,
  { env }: CommandContext,
): Promise<WorkerSettings> {
  if (flags.concurrency < 1) throw new SetupError("Invalid -concurrency", "Use 1 or more.");
  for (const name of ["lease", "job-timeout"] as const)
    if (flags[name] < 1000) throw new SetupError(`Invalid -${name}`, "Use 1s or more.");
  const names = flags["pass-env"].flatMap((list) => list.split(","));
  return {
    jobCommand: ownCommand("worker-job"),
    concurrency: flags.concurrency,
    runAs: flags["run-as"],
    workDirectory: flags["work-dir"] || path.join(tmpdir(), `landform-runs-${process.getuid?.() ?? 0}`),
    jobEnv: passedEnvironment(env, names),
    cliConfig: flags["cli-config"] && (await readFlagFile("cli-config", flags["cli-config"])),
    jobTimeoutMs: flags["job-timeout"],
    leaseMs: flags.lease,
  };
}
