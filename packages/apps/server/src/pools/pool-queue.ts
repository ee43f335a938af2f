import type { WorkflowStatus } from "@dbos-inc/dbos-sdk";
import { z } from "zod";
import { announceActivity, type Database } from "../database/database.js";
import { jobQueue, topics } from "../database/workflows.js";
import { runningJobs } from "../store/jobs.js";
import type { Pool } from "../store/pools.js";
import { findRuns, poolsOfRuns } from "../store/runs.js";

// Token workers take their jobs from the same queue of DBOS as the pool's other workers. They execute no workflows, so a
// server removes the job from the queue for them.

export interface JobWorkflow {
  readonly workflowId: string;
  readonly runId: string;
  readonly runWorkflowId: string;
}

export interface QueuedJob extends JobWorkflow {
  readonly poolId: string;
}

/** What an autoscaler needs to know about a pool. */
export interface PoolLoad {
  readonly pool: Pool;
  readonly waiting: number;
  readonly running: number;
}

const jobArguments = z.tuple([z.string(), z.string()]);

/** In the order in which DBOS would start them. */
export async function queuedJobs(database: Database, poolIds: readonly string[]): Promise<readonly QueuedJob[]> {
  if (poolIds.length === 0) return [];
  const poolOfQueue = new Map(poolIds.map((id) => [jobQueue(id), id]));
  const queueName = [...poolOfQueue.keys()];
  return (await database.workflows.listQueuedWorkflows({ queueName, status: "ENQUEUED", loadOutput: false }))
    .sort((a, b) => a.priority - b.priority || a.createdAt - b.createdAt)
    .map((each) => ({ ...jobOf(each), poolId: poolOfQueue.get(each.queueName ?? "") ?? "" }));
}

/** The jobs that wait for other workers than those which their workspace has now. */
export async function misplacedJobs(database: Database): Promise<readonly JobWorkflow[]> {
  const queued = await database.workflows.listQueuedWorkflows({
    workflowName: "job",
    status: "ENQUEUED",
    loadOutput: false,
  });
  if (queued.length === 0) return [];
  const jobs = queued.map((each) => ({ ...jobOf(each), queue: each.queueName }));
  const pools = await poolsOfRuns(
    database,
    jobs.map(({ runId }) => runId),
  );
  return jobs.filter(({ runId, queue }) => pools.has(runId) && queue !== jobQueue(pools.get(runId)));
}

/** Undefined unless the job is waiting in this pool's queue. */
export async function findQueuedJob(
  database: Database,
  poolId: string,
  workflowId: string,
): Promise<QueuedJob | undefined> {
  const found = await database.workflows.getWorkflow(workflowId);
  return found?.status === "ENQUEUED" && found.queueName === jobQueue(poolId) ? { ...jobOf(found), poolId } : undefined;
}

/** End the job's workflow as it would itself: its last step wakes the run's. Repeating the call wakes that only once. */
export async function removeFromQueue(database: Database, job: JobWorkflow): Promise<void> {
  const { workflows } = database;
  // The workflow of a run that was canceled long ago has been deleted.
  if ((await workflows.getWorkflow(job.runWorkflowId)) !== undefined)
    await workflows.send(job.runWorkflowId, true, topics.jobEnded, job.workflowId);
  await workflows.deleteWorkflow(job.workflowId);
  await announceActivity(database);
}

export async function loadOfPools(database: Database, pools: readonly Pool[]): Promise<readonly PoolLoad[]> {
  const poolIds = pools.map(({ id }) => id);
  const queued = await queuedJobs(database, poolIds);
  const runIds = queued.map(({ runId }) => runId);
  // The job of a canceled run stays in the queue until a worker finds that there is nothing to do.
  const open = new Set((await findRuns(database, runIds)).filter((run) => run.endedAt === null).map(({ id }) => id));
  const running = await runningJobs(database, poolIds);
  return pools.map((pool) => ({
    pool,
    waiting: queued.filter(({ poolId, runId }) => poolId === pool.id && open.has(runId)).length,
    running: running.filter(({ poolId }) => poolId === pool.id).length,
  }));
}

function jobOf({ workflowID, input }: WorkflowStatus): JobWorkflow {
  const [runId, runWorkflowId] = jobArguments.parse(input);
  return { workflowId: workflowID, runId, runWorkflowId };
}
