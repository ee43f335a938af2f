import { setTimeout as sleep } from "node:timers/promises";
import { messageOf } from "@landform/diagnostics";
import { ClaimLost, type Session } from "../session/session.js";
import { type Demand, executeJob } from "./execute-job.js";
import type { Machine } from "./open-machine.js";

export interface ClaimedJob {
  readonly runId: string;
  /** For the worker's log, as in `plan in default/network`. */
  readonly description: string;
  readonly session: Session;
  readonly heartbeatIntervalMs: number;
}

/** After a failure, so that a run which is queued again at once does not keep the worker busy. */
const pauseMs = 1000;

/** Executes the jobs of one worker, of either kind. */
export class JobRunner {
  readonly #finish = Promise.withResolvers<void>();
  /** With `isOnce`, resolves when the one job has ended. Otherwise it never does. */
  readonly finished: Promise<void> = this.#finish.promise;
  readonly #machine: Machine;
  readonly #active = new Set<Promise<void>>();
  #demand: Demand = "work";

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  /** Claim a job and execute it. Never rejects: if this achieves nothing, the run's workflow queues another job. */
  async run(claim: () => Promise<ClaimedJob | undefined>): Promise<void> {
    if (this.#demand !== "work") return sleep(pauseMs);
    const job = this.#claimAndExecute(claim)
      .catch((error: unknown) => {
        this.#machine.log(`Failed to claim a job: ${messageOf(error)}`);
        return sleep(pauseMs);
      })
      .finally(() => this.#active.delete(job));
    this.#active.add(job);
    await job;
  }

  /** Resolves to true when the worker can start another job, and to false if it takes no more. */
  async untilRoom(): Promise<boolean> {
    const { isOnce, concurrency } = this.#machine.settings;
    while (this.#active.size >= (isOnce ? 1 : concurrency)) await Promise.race(this.#active);
    return this.#demand === "work";
  }

  /** Take no more jobs, and resolve when the present ones have ended. Other workers continue their runs. */
  async drain(demand: Exclude<Demand, "work">): Promise<void> {
    this.#demand = demand;
    await Promise.all(this.#active);
  }

  async #claimAndExecute(claim: () => Promise<ClaimedJob | undefined>): Promise<void> {
    const { settings, log } = this.#machine;
    const job = await claim();
    if (job === undefined) return;
    log(`${job.runId}: ${job.description}`);
    try {
      const report = await executeJob(this.#machine, job, () => this.#demand);
      await job.session.end(report).catch(ignoreLostClaim);
      log(`${job.runId}: ${report.outcome?.kind ?? "interrupted"}`);
    } catch (error) {
      log(`${job.runId}: ${messageOf(error)}`);
      await sleep(pauseMs);
      const report = { log: `\nThe worker failed: ${messageOf(error)}\n` };
      await job.session.end(report).catch(() => undefined);
    }
    if (!settings.isOnce) return;
    if (this.#demand === "work") this.#demand = "finish";
    this.#finish.resolve();
  }
}

/** Ending a claim twice is harmless, and happens when the reply to the first call is lost. */
function ignoreLostClaim(error: unknown): void {
  if (!(error instanceof ClaimLost)) throw error;
}
