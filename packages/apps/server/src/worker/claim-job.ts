import { type Database, retryTransient, type Transaction } from "../database/database.js";
import type { Log } from "../errors.js";
import { newId } from "../ids.js";
import { RunChange } from "../runs/change-run.js";
import { claimRun, describeJob } from "../runs/claim.js";
import { JobSession } from "../session/job-session.js";
import type { ClaimedJob } from "./job-runner.js";
import type { WorkerSettings } from "./settings.js";

/** A worker that has the database. */
export interface WorkerParts {
  readonly id: string;
  /** Null if it executes the runs that choose no pool. */
  readonly poolId: string | null;
  readonly database: Database;
  readonly settings: WorkerSettings;
  readonly log: Log;
}

const heartbeatIntervalMs = 500;

/** Claim whatever the run needs now. Undefined if there is nothing to execute. */
export async function claimJob(worker: WorkerParts, runId: string): Promise<ClaimedJob | undefined> {
  const { id: workerId, poolId, database, settings } = worker;
  const { leaseMs, jobTimeoutMs } = settings;
  const claimant = {
    jobId: newId("job"),
    workerId,
    poolId,
    tokenId: null,
    leaseMs: Math.round(leaseMs),
    timeoutMs: Math.round(jobTimeoutMs),
  };
  const claim = async (transaction: Transaction): Promise<ClaimedJob | undefined> => {
    const change = await RunChange.begin(transaction, runId);
    const job = change && (await claimRun(change, claimant));
    if (job === undefined) return undefined;
    const description = await describeJob(transaction, job);
    return { runId, description, session: new JobSession(database, job), heartbeatIntervalMs };
  };
  // An attempt may fail because of a failover, so each one checks for that first.
  return retryTransient(() => database.restoreWatch.settle().then(() => database.transaction(claim)));
}
