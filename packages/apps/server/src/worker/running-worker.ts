import { hostname } from "node:os";
import type { SetupError } from "../errors.js";
import type { Health } from "../health.js";
import { newId } from "../ids.js";
import type { JobRunner } from "./job-runner.js";

/** A worker of either kind. Its process must exit when `retire` has resolved: its work then belongs to other workers. */
export interface RunningWorker {
  readonly id: string;
  /** With `isOnce`, resolves when the one job has ended. */
  readonly finished: Promise<void>;
  /** Resolves to the reason if the worker may not go on. Its jobs can then write nothing, and should be killed. */
  readonly expelled: Promise<SetupError>;
  readonly health: Health;
  /** Whether the database or the server answers. */
  isConnected(): Promise<boolean>;
  readonly drain: JobRunner["drain"];
  /** Leave at once, instead of after the lease. */
  retire(): Promise<unknown>;
}

export function newWorkerId(): string {
  return newId(hostname().replace(/[^\w.-]/g, "_"));
}
