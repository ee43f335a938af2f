import type { Database } from "../database/database.js";
import { RunChange } from "../runs/change-run.js";
import { type Claimant, claimRun } from "../runs/claim.js";
import { type Job, renewJob } from "../store/jobs.js";
import { findQueuedJob, removeFromQueue } from "./pool-queue.js";

/**
 * Give a token worker the queued job whose workflow is `offer`. Undefined if another worker was faster, or there is nothing
 * to execute. A repeated call resolves to the same job.
 */
export async function claimOffer(
  database: Database,
  offer: string,
  claimant: Claimant & { readonly poolId: string; readonly tokenId: string },
): Promise<Job | undefined> {
  const { jobId, poolId, tokenId } = claimant;
  const queued = await findQueuedJob(database, poolId, offer);
  if (queued === undefined) return renewJob(database, jobId, tokenId);
  await database.restoreWatch.settle();
  const isTaken = await database.transaction(async (transaction) => {
    const change = await RunChange.begin(transaction, queued.runId);
    // A worker with the database may have dequeued the job while this waited for the run's lock.
    if ((await findQueuedJob(database, poolId, offer)) === undefined) return false;
    if (change !== undefined) await claimRun(change, claimant);
    return true;
  });
  // If the server dies before this, the next claim finds that the run has a job, and removes this one.
  if (isTaken) await removeFromQueue(database, queued);
  return renewJob(database, jobId, tokenId);
}
