import path from "node:path";
import { sleepUnlessEnded } from "@landform/diagnostics";
import { createSecretMasker } from "@landform/plan";
import { isId } from "../ids.js";
import type { Outcome, Task } from "../job/protocol.js";
import { formatSize } from "../limits.js";
import { ClaimLost, type JobReport, type Request } from "../session/session.js";
import { withJobCommand } from "./confinement.js";
import { createAccount } from "./job-account.js";
import { type JobExit, JobProcess } from "./job-process.js";
import type { ClaimedJob } from "./job-runner.js";
import type { Machine } from "./open-machine.js";
import { proxyPasswords } from "./settings.js";
import { createShortLink, shortLinkOf } from "./short-path.js";
import { withJobDirectory } from "./work-directory.js";

/** What a worker wants of its jobs. Each value includes those before it. */
export type Demand = "work" | "finish" | "stop" | "die";

interface Execution extends JobExit {
  /** What the job has reported. */
  readonly outcome: Outcome | undefined;
  readonly isOutOfMemory: boolean;
  readonly isOutOfTime: boolean;
  /** False if another worker on this machine has taken the directory. */
  readonly hasDirectory: boolean;
}

const watchIntervalMs = 500;
/** How long a job that has run out of time gets to save its state. */
const timeoutGraceMs = 60_000;

/** Run a job's process in a directory of its own, within the worker's limits. */
export async function executeJob(machine: Machine, job: ClaimedJob, demand: () => Demand): Promise<JobReport> {
  const { settings, users, providers } = machine;
  const given = await job.session.task();
  const secrets = [...given.secrets, ...proxyPasswords(settings.jobEnv)];
  const task = { ...given, secrets, cliConfig: settings.cliConfig, providerCache: providers?.directory };
  const firstRunId = task.options.round?.firstRunId;
  const directory = path.join(settings.workDirectory, isId(firstRunId) ? firstRunId : job.runId);
  const user = users();
  const execution = await withJobDirectory(directory, user, async (isIntact) => {
    let outcome: Outcome | undefined;
    const answer = (requests: readonly Request[]) => {
      for (const { request } of requests) {
        if (request.kind === "keepProvider") providers?.keep(request.release);
        if (request.kind === "finish") outcome ??= request.outcome;
      }
      return job.session.answer(requests);
    };
    const { confinement } = machine;
    // A confined job has the link in its own /tmp.
    const shortPath = confinement === undefined ? await createShortLink(directory) : shortLinkOf(directory);
    const jobEnv = { ...settings.jobEnv, ...(await createAccount(directory, user, confinement !== undefined)) };
    const serverUrls = [...(settings.serverUrls ?? []), `https://${task.host}`];
    const jobMachine = { confinement, settings: { ...settings, serverUrls } };
    return withJobCommand(jobMachine, { directory, user }, async (jobCommand) => {
      const child = await JobProcess.start({ jobCommand, jobEnv }, { directory, user, shortPath }, task, answer);
      const ended = new AbortController();
      void followOrders(child, job, ended.signal);
      const [exit, exceeded] = await Promise.all([
        child.ended.finally(() => ended.abort()),
        enforceLimits(child, machine, demand, ended.signal),
      ]);
      // A stop does not count as an interruption, so a job could otherwise have itself repeated forever.
      if (outcome?.kind === "stopped" && task.action !== "recover" && !child.wasAskedToEnd) outcome = undefined;
      return { ...exit, ...exceeded, outcome, hasDirectory: await isIntact() };
    });
  });
  return reportOf(execution, task, machine);
}

async function followOrders(child: JobProcess, job: ClaimedJob, ended: AbortSignal): Promise<void> {
  while (await sleepUnlessEnded(job.heartbeatIntervalMs, ended)) {
    // During an outage, the job waits at its next write.
    const order = await job.session.heartbeat().catch((error) => (error instanceof ClaimLost ? "kill" : "continue"));
    if (ended.aborted) return;
    if (order === "kill") child.kill();
    if (order === "stop") child.stop();
  }
}

async function enforceLimits(
  child: JobProcess,
  { settings, confinement }: Machine,
  demand: () => Demand,
  ended: AbortSignal,
): Promise<Pick<Execution, "isOutOfMemory" | "isOutOfTime">> {
  const deadline = performance.now() + settings.jobTimeoutMs;
  let isOutOfMemory = false;
  while (await sleepUnlessEnded(watchIntervalMs, ended)) {
    isOutOfMemory ||= confinement !== undefined && (await child.memoryUse()) > confinement.memoryBytes;
    const overtimeMs = performance.now() - deadline;
    if (isOutOfMemory || demand() === "die" || overtimeMs > timeoutGraceMs) child.kill();
    else if (demand() === "stop" || overtimeMs > 0) child.stop();
    else if (demand() === "finish") child.drain();
  }
  return { isOutOfMemory, isOutOfTime: performance.now() > deadline };
}

function reportOf(execution: Execution, { secrets }: Task, { settings }: Machine): JobReport {
  const { outcome, failure = "exit status 0", isOutOfMemory, isOutOfTime, hasDirectory } = execution;
  const stderr = createSecretMasker(secrets).maskMessage(execution.stderr);
  const failed = (summary: string, limit: string): JobReport => ({
    outcome: { kind: "failed" },
    log: `${stderr}\nError: ${summary}\n\nThe worker's limit is ${limit}.\n`,
  });
  // Without its files, a job's errors and plan mean nothing.
  if (!hasDirectory && outcome?.kind !== "applied") return { log: stderr };
  if (isOutOfMemory && outcome === undefined)
    return failed("The run used too much memory", formatSize(settings.confinement.memoryBytes));
  if (isOutOfTime && (outcome === undefined || outcome.kind === "stopped"))
    return failed("The run took too long", `${settings.jobTimeoutMs / 1000} seconds`);
  if (outcome === undefined) return { log: `${stderr}\nThe run's process ended without a result (${failure}).\n` };
  return { outcome, log: stderr };
}
