import { z } from "zod";
import type { Frame } from "../job/frames.js";
import {
  artifactNames,
  type JobMessage,
  lossLimits,
  mostChangedOutputs,
  type Outcome,
  type Task,
} from "../job/protocol.js";
import { formatSize, limits } from "../limits.js";

/**
 * All that a worker can do for one job. `JobSession` does it with the database, and a token worker calls that one
 * through the server. Every call may be repeated, and throws `ClaimLost` once the claim has ended.
 */
export interface Session {
  task(): Promise<Task>;
  /** Answers at least the first request. The caller sends those again that have no reply. */
  answer(requests: readonly Request[]): Promise<readonly Reply[]>;
  heartbeat(): Promise<Order>;
  /** Record the result, and end the claim. */
  end(report: JobReport): Promise<void>;
}

/** Another job has the run now, or the run has ended, so this job must not read or change anything. */
export class ClaimLost extends Error {
  constructor() {
    super("The run has been taken over or has ended.");
  }
}

export interface Request extends JobMessage {
  readonly body: Buffer;
}

export interface Reply {
  readonly id: number;
  /** Why the request was refused. */
  readonly error?: string | undefined;
  readonly body?: Buffer | undefined;
}

/** What the run's owner wants of a job. `stop` interrupts the running changes, and saves the state. */
export type Order = "continue" | "stop" | "kill";

export interface JobReport {
  /** Undefined if the job was interrupted. */
  readonly outcome?: Outcome | undefined;
  /** The worker's last lines for the run's log, with their secrets masked. */
  readonly log: string;
}

const count = z.int32().nonnegative();
const summary = z.object({ add: count, change: count, destroy: count, import: count, forget: count });
const addresses = z.array(z.string().regex(/^[^\0]{1,10000}$/)).max(10_000);

const loss = z.object({
  severity: z.enum(["warning", "error"]),
  summary: z.string().max(lossLimits.characters),
  detail: z.string().max(lossLimits.characters),
  extra: z.object({
    kind: z.enum(["lost-objects", "ineffective-update"]),
    addresses: addresses.max(lossLimits.addresses),
  }),
});
const losses = z.array(loss).optional();

const outcome = z.union([
  z.object({
    kind: z.literal("applied"),
    summary: summary.optional(),
    leftToReplace: addresses.optional(),
    losses,
    omittedFiles: z
      .string()
      .regex(/^[^\0]{1,100000}$/)
      .optional(),
  }),
  z.object({ kind: z.enum(["failed", "stopped", "paused"]), losses }),
  z.object({
    kind: z.literal("planned"),
    hasChanges: z.boolean(),
    summary,
    changedAddresses: z.array(z.string().max(10_000)).max(100),
    changedOutputs: z.array(z.string().regex(/^[^\0]{1,10000}$/)).max(mostChangedOutputs),
    failedChecks: z.array(z.string().max(10_000)).max(100),
    holdReason: z.string().max(100_000).optional(),
    namesTool: z.boolean().optional(),
    remainder: z
      .object({
        digest: z.string().regex(/^[\da-f]{64}$/),
        replace: addresses,
      })
      .optional(),
  }),
]);

export const jobReport: z.ZodType<JobReport> = z.object({ outcome: outcome.optional(), log: z.string() });

const jobMessage: z.ZodType<JobMessage> = z.object({
  id: count,
  request: z.union([
    z.object({ kind: z.enum(["log", "readConfiguration", "readState", "confirmLock", "listJournal"]) }),
    z.object({ kind: z.literal("writeState"), onlyMoves: z.boolean().optional() }),
    z.object({ kind: z.literal("readMarks") }),
    z.object({
      kind: z.literal("readOutputs"),
      names: z.array(z.string()).max(10_000),
      used: z.array(z.tuple([z.string(), z.array(z.string()).max(10_000)])).max(10_000),
    }),
    z.object({
      kind: z.enum(["readJournal", "writeJournal", "deleteJournal"]),
      name: z.string().regex(/^[a-z0-9-]{1,63}$/),
    }),
    z.object({ kind: z.enum(["readArtifact", "writeArtifact"]), name: z.enum(artifactNames) }),
    z.object({ kind: z.enum(["startProgress", "updateProgress"]) }),
    z.object({ kind: z.literal("keepProvider"), release: z.object({ source: z.string(), version: z.string() }) }),
    z.object({ kind: z.literal("finish"), outcome }),
  ]),
});

/** Throws unless the frame is a valid request. Neither a job nor a token worker is trusted to send one. */
export function parseRequest({ header, body }: Frame): Request {
  if (header.length > limits.reportBytes)
    throw new Error(`the header is larger than ${formatSize(limits.reportBytes)}`);
  return { ...jobMessage.parse(JSON.parse(header)), body };
}
