import { messageOf, unreachable } from "@landform/diagnostics";
import { type Database, retryTransient, type Store, type Transaction } from "../database/database.js";
import { newId } from "../ids.js";
import { marksName, type Task } from "../job/protocol.js";
import { formatSize, limits } from "../limits.js";
import { RunChange } from "../runs/change-run.js";
import { type Claim, holdsRun } from "../runs/claim.js";
import { concludeJob } from "../runs/conclude.js";
import { supplyOutputs } from "../runs/group/supply-outputs.js";
import { isJournalInUse } from "../runs/interrupted-apply.js";
import { ignoreDamage } from "../runs/secrets/ignore-damage.js";
import { rememberSecrets, secretsForJob } from "../runs/secrets/remember-secrets.js";
import { replaceState } from "../runs/states.js";
import { currentPhase } from "../runs/status.js";
import { readArchive } from "../store/configurations.js";
import {
  addProgressBytes,
  type Job,
  jobOfRun,
  lockRunOfJob,
  type RunOfJob,
  readTask,
  recordRequest,
  recordState,
  saveJobArtifact,
  saveTask,
} from "../store/jobs.js";
import { deleteJournalEntry, listJournal, readJournalEntry, writeJournalEntry } from "../store/journal.js";
import { readArtifact, saveArtifact, sealArtifact } from "../store/run-artifacts.js";
import { appendLog, logLength } from "../store/run-logs.js";
import { startProgress, updateProgress } from "../store/run-progress.js";
import { findRun } from "../store/runs.js";
import { findStateVersion, readState, sealState } from "../store/state-versions.js";
import { workspaceForUpdate } from "../store/workspaces.js";
import { buildTask } from "./build-task.js";
import { escapeLog } from "./escape-log.js";
import { mostProgressBytes, parseProgress } from "./job-progress.js";
import { ClaimLost, type JobReport, type Order, type Reply, type Request, type Session } from "./session.js";

/** After requests that took this long, this process may have been frozen, and the job taken over. */
const suspiciousDelayMs = 1000;

type Work<T> = (locked: { readonly transaction: Transaction; readonly run: RunOfJob }) => Promise<T>;

/** Answers the requests of one job, and checks its claim for each. It keeps nothing in memory. */
export class JobSession implements Session {
  readonly #database: Database;
  readonly #job: Job;

  constructor(database: Database, job: Job) {
    this.#database = database;
    this.#job = job;
  }

  async task(): Promise<Task> {
    const earlier = await this.#read((store) => readTask(store, this.#job));
    if (earlier !== undefined) return earlier;
    const remembered = await retryTransient(() => secretsForJob(this.#database, this.#job));
    return this.#change(async (change) => {
      const stored = await readTask(change.transaction, this.#job);
      if (stored !== undefined) return stored;
      const built = await buildTask(change.transaction, this.#claimOf(change), this.#job.timeoutMs);
      const task = { ...built, secrets: [...new Set([...built.secrets, ...remembered])] };
      await saveTask(change.transaction, this.#job, task);
      return task;
    });
  }

  async answer(requests: readonly Request[]): Promise<readonly Reply[]> {
    const started = performance.now();
    const replies: Reply[] = [];
    let bytes = 0;
    for (const request of requests) {
      const reply = await this.#reply(request);
      replies.push(reply);
      bytes += reply.body?.length ?? 0;
      // If a later write were recorded and the replies lost, a refused write would pass for done when it is repeated.
      if (reply.error !== undefined || bytes > limits.bodyBytes) break;
    }
    // A reply lets the job begin a change, so it must not rest on an old check.
    if (performance.now() - started > suspiciousDelayMs) await this.#check();
    return replies;
  }

  async heartbeat(): Promise<Order> {
    const run = await findRun(this.#database, this.#job.runId);
    if (run === undefined || !holdsRun(this.#job, run)) throw new ClaimLost();
    if (run.cancellation === null) return "continue";
    return run.cancellation === "forced" ? "kill" : "stop";
  }

  async end({ outcome, log }: JobReport): Promise<void> {
    // Only the job has found out which other workspaces its code reads.
    await this.#read(() => rememberSecrets(this.#database, this.#job).catch(ignoreDamage));
    return this.#change(async (change) => {
      if (log !== "") await appendToLog(change.transaction, change.run, log);
      await concludeJob(change, { outcome, stateId: await this.#stateId(change.transaction) });
    });
  }

  async #reply(request: Request): Promise<Reply> {
    try {
      const body = await this.#perform(request);
      return { id: request.id, body: Buffer.isBuffer(body) ? body : undefined };
    } catch (error) {
      if (error instanceof ClaimLost) throw error;
      return { id: request.id, error: messageOf(error) };
    }
  }

  /** Resolves to the body of the reply if that is a buffer. */
  async #perform({ id, request, body }: Request): Promise<unknown> {
    const { runId, workspaceId } = this.#job;
    switch (request.kind) {
      case "log":
        // The job masks its values where it prints them, which leaves the fixed words around them readable.
        return this.#once(id, ({ transaction, run }) =>
          appendToLog(transaction, run, body.toString("utf8", 0, limits.logBytes)),
        );
      case "readConfiguration":
        return this.#read(readStartingFiles);
      case "readState":
        return this.#readState(id);
      case "writeState":
        return this.#writeState(id, body, request.onlyMoves === true);
      case "confirmLock":
        return requireLock(await this.#check());
      case "listJournal":
        return this.#listJournal();
      case "readJournal":
        return this.#fenced(({ transaction }) => readJournalEntry(transaction, workspaceId, request.name));
      case "readMarks":
        return this.#read((store) => readJournalEntry(store, workspaceId, marksName));
      case "readOutputs":
        return Buffer.from(JSON.stringify(await supplyOutputs(this.#database, await this.#claim(), request)));
      case "writeJournal":
        return this.#once(
          id,
          withLock(({ transaction }) => writeJournalEntry(transaction, workspaceId, request.name, body)),
        );
      case "deleteJournal":
        return this.#once(
          id,
          withLock(({ transaction }) => deleteJournalEntry(transaction, workspaceId, request.name)),
        );
      case "readArtifact":
        return this.#read((store) => readArtifact(store, runId, request.name));
      case "writeArtifact": {
        const artifact = await sealArtifact(this.#database.keys, runId, request.name, body);
        // The page shows the waves of a continued apply while that runs.
        const save = request.name === "waves" && this.#job.action === "continue" ? saveArtifact : saveJobArtifact;
        return this.#once(id, ({ transaction }) => save(transaction, artifact));
      }
      case "startProgress":
        return this.#saveProgress(id, body, startProgress);
      case "updateProgress":
        return this.#saveProgress(id, body, updateProgress);
      case "keepProvider":
      case "finish":
        // These are for the worker itself.
        return undefined;
      default:
        return unreachable(request);
    }
  }

  #listJournal(): Promise<Buffer> {
    const { workspaceId } = this.#job;
    return this.#fenced(async ({ transaction, run }) => {
      // A plan without the lock sees what an interrupted apply has left, but must not take a running apply for one.
      if (run.lockRunId !== run.id) {
        const workspace = await workspaceForUpdate(transaction, workspaceId);
        if (await isJournalInUse(transaction, workspace)) requireLock(run);
      }
      return Buffer.from((await listJournal(transaction, workspaceId)).join("\n"));
    });
  }

  async #readState(id: number): Promise<Buffer | undefined> {
    const stateId = await this.#fenced(async ({ transaction, run }) => {
      // A repeated request gets the same version, which is the one that the plan is recorded with.
      if (!(await recordRequest(transaction, this.#job, id))) return this.#stateId(transaction);
      await recordState(transaction, this.#job, run.stateVersionId);
      return run.stateVersionId;
    });
    return retryTransient(() => readState(this.#database, stateId));
  }

  async #writeState(id: number, content: Buffer, hasOnlyMoved: boolean): Promise<void> {
    const { secrets } = await this.task();
    const state = await sealState(this.#database.keys, newId("sv"), content, secrets);
    await this.#change(async ({ transaction, workspace, run }) => {
      if (!(await recordRequest(transaction, this.#job, id))) return;
      requireLock({ id: run.id, lockRunId: workspace.lockRunId });
      // A job does not know what an earlier attempt of its run has deleted.
      const last = await findStateVersion(transaction, workspace.stateVersionId);
      const onlyMoves = hasOnlyMoved && (last?.runId !== run.id || last.onlyMoves);
      await replaceState(transaction, workspace, state, { runId: run.id, createdBy: run.createdBy, onlyMoves });
      await recordState(transaction, this.#job, state.id);
    });
  }

  #saveProgress(id: number, body: Buffer, save: typeof startProgress): Promise<void> {
    const write: Work<void> = async ({ transaction, run }) => {
      if ((await addProgressBytes(transaction, this.#job, body.length)) > mostProgressBytes)
        throw new Error("The run has reported too much progress.");
      await save(transaction, run.id, parseProgress(body));
    };
    return this.#once(id, withLock(write));
  }

  async #stateId(store: Store): Promise<string | null> {
    const job = await jobOfRun(store, this.#job.runId);
    if (job?.id !== this.#job.id) throw new ClaimLost();
    return job.stateId;
  }

  /** Large values are decrypted after the check, so that the workspace is not locked meanwhile. */
  async #read<T>(read: (store: Store, run: RunOfJob) => Promise<T>): Promise<T> {
    const run = await this.#check();
    return retryTransient(() => read(this.#database, run));
  }

  #claim(): Promise<Claim> {
    return this.#change(async (change) => this.#claimOf(change));
  }

  #claimOf({ run, workspace }: RunChange): Claim {
    return { action: this.#job.action, run, workspace };
  }

  /** Perform a write, unless its request is a repetition, or a delayed copy that later requests have overtaken. */
  #once(id: number, write: Work<unknown>): Promise<void> {
    return this.#fenced(async (locked) => {
      if (await recordRequest(locked.transaction, this.#job, id)) await write(locked);
    });
  }

  /** Do `work` in a transaction during which the claim cannot end. */
  #fenced<T>(work: Work<T>): Promise<T> {
    return this.#database.retryTransaction(async (transaction) =>
      work({ transaction, run: await this.#lock(transaction) }),
    );
  }

  /** Check the claim, after any transaction that is changing it. */
  #check(): Promise<RunOfJob> {
    return retryTransient(() => this.#lock(this.#database));
  }

  async #lock(store: Store): Promise<RunOfJob> {
    const run = await lockRunOfJob(store, this.#job);
    if (run === undefined || !holdsRun(this.#job, run)) throw new ClaimLost();
    return run;
  }

  /** As `#fenced`, for work that needs all of the run and its workspace. */
  #change<T>(work: (change: RunChange) => Promise<T>): Promise<T> {
    return this.#database.retryTransaction(async (transaction) => {
      const change = await RunChange.begin(transaction, this.#job.runId);
      if (change === undefined || !holdsRun(this.#job, change.run)) throw new ClaimLost();
      return work(change);
    });
  }
}

/** A later round starts from the files that the previous one has left. */
async function readStartingFiles(store: Store, { id, configurationId }: RunOfJob): Promise<Buffer | undefined> {
  const previousId = (await findRun(store, id))?.options.round?.previousRunId;
  const left = previousId === undefined ? undefined : await readArtifact(store, previousId, "files");
  return left ?? readArchive(store, configurationId);
}

function withLock<T>(work: Work<T>): Work<T> {
  return (locked) => {
    requireLock(locked.run);
    return work(locked);
  };
}

function requireLock({ id, lockRunId }: Pick<RunOfJob, "id" | "lockRunId">): void {
  if (lockRunId !== id) throw new Error("This run does not hold the workspace's lock.");
}

/** Logs reach terminals, so control characters are escaped. */
async function appendToLog(
  transaction: Transaction,
  run: Pick<RunOfJob, "id" | "summary">,
  text: string,
): Promise<void> {
  const address = { runId: run.id, phase: currentPhase(run) };
  const length = await logLength(transaction, address);
  const room = limits.logBytes - length;
  if (room <= 0) return;
  const shown = escapeLog(text);
  const notice = `\n[The log ends here, at its limit of ${formatSize(limits.logBytes)}. The run continues.]\n`;
  const fitting = Buffer.byteLength(shown) < room ? shown : Buffer.from(shown).toString("utf8", 0, room) + notice;
  await appendLog(transaction, address, fitting, length);
}
