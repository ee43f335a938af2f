import { setTimeout as sleep } from "node:timers/promises";
import type { GetWorkflowsInput, WorkflowStatus } from "@dbos-inc/dbos-sdk";
import { announceActivity, type Database, isTransient } from "../database/database.js";
import { jobQueue, queueOf, topics } from "../database/workflows.js";
import type { WorkerParts } from "./claim-job.js";

/** Put started workflows back into their queues. Whoever is executing them can record no further step. */
export async function requeue(database: Database, filter: GetWorkflowsInput): Promise<void> {
  const started = await startedWorkflows(database, filter);
  for (const queueName of new Set(started.map((each) => each.queueName))) {
    const ids = started.filter((each) => each.queueName === queueName).map(({ workflowID }) => workflowID);
    await database.workflows.resumeWorkflows(ids, queueName === undefined ? {} : { queueName });
  }
  if (started.length > 0) await announceActivity(database);
}

/** Requeues the workflows that DBOS drops when a connection breaks. Their worker is alive, so nobody takes them over. */
export class OwnWorkflows {
  readonly #worker: WorkerParts;
  readonly #executing = new Set<string>();
  /** The workflow that waits for each job. */
  readonly #awaitedJobs = new Map<string, string>();

  constructor(worker: WorkerParts) {
    this.#worker = worker;
  }

  /** DBOS repeats its queries after most connection errors. After others, such as EPIPE, it fails the workflow for good. */
  async execute(workflowId: string, body: () => Promise<void>): Promise<void> {
    this.#executing.add(workflowId);
    try {
      await body();
    } catch (error) {
      if (isTransient(error)) await this.#worker.database.retryTransaction(() => this.#requeue([workflowId]));
      throw error;
    } finally {
      this.#executing.delete(workflowId);
    }
  }

  /** A failover can lose a job after it was queued. `watch` then sends the message that ends `wait`. */
  awaitJob(jobId: string, workflowId: string, wait: () => Promise<void>): Promise<void> {
    this.#awaitedJobs.set(jobId, workflowId);
    return wait().finally(() => this.#awaitedJobs.delete(jobId));
  }

  /** DBOS never starts a workflow if it loses the answer to the commit that dequeued it. Never resolves. */
  async watch(): Promise<void> {
    const { id, poolId, database, settings } = this.#worker;
    let suspects = new Set<string>();
    for (; ; await sleep(settings.leaseMs)) {
      const filter = { executorId: id, queueName: [...Object.values(queueOf), jobQueue(poolId)] };
      const started = await startedWorkflows(database, filter).catch(() => []);
      const idle = started.map(({ workflowID }) => workflowID).filter((each) => !this.#executing.has(each));
      // At first sight, a workflow may be just starting or ending.
      const dropped = idle.filter((each) => suspects.has(each));
      suspects = new Set(idle);
      if (dropped.length > 0) await this.#requeue(dropped).catch(() => undefined);
      await this.#endLostJobs().catch(() => undefined);
    }
  }

  async #endLostJobs(): Promise<void> {
    const { database } = this.#worker;
    const lost = new Map(this.#awaitedJobs);
    if (lost.size === 0) return;
    const filter = { workflowIDs: [...lost.keys()], loadInput: false, loadOutput: false };
    for (const { workflowID } of await database.workflows.listWorkflows(filter)) lost.delete(workflowID);
    // The job's ID makes the message idempotent. Sending fails if the waiting workflow is lost too.
    await Promise.allSettled(
      [...lost].map(([jobId, workflowId]) => database.workflows.send(workflowId, true, topics.jobEnded, jobId)),
    );
  }

  #requeue(workflowIDs: string[]): Promise<void> {
    const { id, database, log } = this.#worker;
    log(`Queueing these jobs again, because the connection to the database was lost: ${workflowIDs.join(", ")}`);
    return requeue(database, { workflowIDs, executorId: id });
  }
}

function startedWorkflows(database: Database, filter: GetWorkflowsInput): Promise<readonly WorkflowStatus[]> {
  return database.workflows.listWorkflows({ ...filter, status: "PENDING", loadInput: false, loadOutput: false });
}
