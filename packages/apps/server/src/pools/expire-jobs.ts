import { messageOf, sleepUnlessEnded } from "@landform/diagnostics";
import { type Database, isTransient } from "../database/database.js";
import type { Log } from "../errors.js";
import { RunChange } from "../runs/change-run.js";
import { abandonedJobs, type Job } from "../store/jobs.js";

const intervalMs = 1000;

/** After an outage, an idle worker may be back before the busy one. That one gets this part of its lease to return too. */
const graceFraction = 1 / 4;

/** End the claims that token workers have abandoned, until `stopped` is aborted. Their runs' workflows queue new jobs. */
export async function expireJobs(database: Database, stopped: AbortSignal, log: Log): Promise<void> {
  let noticedAt = new Map<string, number>();
  while (await sleepUnlessEnded(intervalMs, stopped)) {
    const earlier = noticedAt;
    noticedAt = new Map();
    try {
      for (const job of await abandonedJobs(database)) {
        const since = earlier.get(job.id) ?? performance.now();
        noticedAt.set(job.id, since);
        const isDue = performance.now() - since >= job.leaseMs * graceFraction;
        if (isDue && (await expire(database, job)))
          log(
            `${job.runId}: ${job.workerId} has lost its lease: the worker has stopped answering, so the run is taken from it`,
          );
      }
    } catch (error) {
      if (!isTransient(error) && !stopped.aborted) log(`Failed to check the leases of workers: ${messageOf(error)}`);
    }
  }
}

function expire(database: Database, job: Job): Promise<boolean> {
  return database.transaction(async (transaction) => {
    const change = await RunChange.begin(transaction, job.runId);
    // A request that was answered before this lock has renewed the lease, and may have let a change begin.
    const isAbandoned = (await abandonedJobs(transaction)).some(({ id }) => id === job.id);
    if (isAbandoned) await change?.endClaim();
    return isAbandoned;
  });
}
