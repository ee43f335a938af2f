import { messageOf, sleepUnlessEnded } from "@landform/diagnostics";
import { type Database, isTransient } from "../database/database.js";
import type { Log } from "../errors.js";
import { misplacedJobs, removeFromQueue } from "./pool-queue.js";

const intervalMs = 5000;

/**
 * Remove the queued jobs of workspaces that have moved to other workers, until `stopped` is aborted. Their runs' workflows
 * queue new ones there. The request that moves a workspace cannot do this, because a job may be queued just after it.
 */
export async function followPoolChanges(database: Database, stopped: AbortSignal, log: Log): Promise<void> {
  while (await sleepUnlessEnded(intervalMs, stopped)) {
    try {
      for (const job of await misplacedJobs(database)) await removeFromQueue(database, job);
    } catch (error) {
      if (!isTransient(error) && !stopped.aborted) log(`Failed to move jobs to their new pools: ${messageOf(error)}`);
    }
  }
}
