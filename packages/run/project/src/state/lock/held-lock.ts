import { newLockInfo } from "@landform/backends";
import { type Diagnostic, sleepUnlessEnded, type WithDiagnostics } from "@landform/diagnostics";
import {
  acquireStateLock,
  infoWithJob,
  infoWithNote,
  type LockInfo,
  type LockJob,
  type LockOptions,
  type LockStatus,
  releaseStateLock,
  type SideObjects,
  type StateLocking,
  type StateStore,
  type StoreResult,
} from "@landform/state";
import type { Notify } from "../journal/recovery-settings.js";
import { noteOf, type Writer } from "../writer.js";
import { beatsPerLease, encodeHeartbeat, heartbeatName, leaseInfo } from "./lock-heartbeat.js";
import { withTakeover } from "./lock-lease.js";

export interface HoldOptions extends LockOptions {
  readonly operation: string;
  readonly leaseMs: number;
  readonly notify: Notify;
  readonly writer?: Writer | undefined;
  readonly job?: LockJob | undefined;
  /**
   * Called beside the second heartbeat, so that requests can share its round trip. If the lock then has no heartbeat,
   * it was released and taken anew after this call.
   */
  readonly onSecondBeat?: () => void;
}

/** A state lock, from taking it to releasing it. Keeps its heartbeat, and notices when it is lost. */
export class HeldLock {
  #id: string;
  readonly #locking: StateLocking;
  readonly #options: HoldOptions;
  /** Where the heartbeat is, if the lock has one. */
  #sideObjects: SideObjects | undefined;
  #timer: NodeJS.Timeout | undefined;
  /** Requests that need the lock, and heartbeats. None may arrive after the release. */
  readonly #pending = new Set<Promise<unknown>>();
  readonly #beats = new Set<Promise<unknown>>();
  /** Settles when `giveUpLease` has ended. */
  #retaking: Promise<unknown> | undefined;
  /** `giveUpLease` released the lock and did not get it back. */
  #isUnlocked = false;
  #hasWarned = false;
  /** When the last confirmation was requested, by the wall clock, which also runs while the machine sleeps. */
  #confirmedAt: number | undefined;
  /** `confirmAhead` has succeeded, and no write has used its answer. */
  #isConfirmedAhead = false;
  #isLost = false;
  #isReleased = false;
  #mayHaveBegun = false;
  /** No other run can take the lock over. */
  #isPinned = false;

  private constructor(id: string, locking: StateLocking, options: HoldOptions) {
    this.#id = id;
    this.#locking = locking;
    this.#options = options;
  }

  get id(): string {
    return this.#id;
  }

  get hasHeartbeat(): boolean {
    return this.#sideObjects !== undefined;
  }

  /** The value is undefined after an error, and if the store has no locks. */
  static async acquire(store: StateStore, given: HoldOptions): Promise<WithDiagnostics<HeldLock | undefined>> {
    const { locking, sideObjects, notePlace } = store;
    if (locking === undefined) return { value: undefined, diagnostics: [] };
    const options = { ...given, writer: notePlace === "lock" ? given.writer : undefined };
    const contender = contendFor(store, locking, options);
    const take = async (info: LockInfo) => {
      const { value: id, diagnostics } = await acquireStateLock(contender, noted(info, options), options);
      return { value: id === undefined ? undefined : new HeldLock(id, locking, options), diagnostics };
    };
    const info = newLockInfo(options.operation, options.dialect);
    if (sideObjects === undefined || options.leaseMs === 0 || locking.endsWithConnection) return take(info);
    const leased = await take({ ...info, info: leaseInfo(info, options.leaseMs) });
    if (leased.value === undefined || (await leased.value.#startHeartbeat(sideObjects))) return leased;
    // With a first heartbeat that cannot be replaced, the lock would be taken over while its run is alive.
    const problems = await leased.value.release();
    return problems.length > 0 ? { value: undefined, diagnostics: problems } : take(info);
  }

  /**
   * Call before the first change. From then on, no other run takes the lock over. After an error, no change may begin.
   * A journal cannot serve as this sign, because it may be inside the state, or only on this machine.
   */
  async beginChanges(): Promise<readonly Diagnostic[]> {
    const prepared = await this.#locking.beginChanges?.();
    if (prepared !== undefined && prepared.kind !== "done") return [lockNotPrepared(prepared.message)];
    if (this.#sideObjects === undefined || this.#isPinned) return [];
    this.#mayHaveBegun = true;
    // An earlier heartbeat must not arrive after this one.
    await Promise.all(this.#beats);
    if (this.#isLost) return [lockLost];
    const result = this.#sideObjects && (await track(this.#beats, this.#beat(this.#sideObjects)));
    // A takeover unlocks first and then reads the heartbeat, so one of the two runs sees what the other has done.
    if ((await this.confirm()) === "lost") return [lockLost];
    if (result === undefined || result.kind === "done") {
      this.#isPinned = true;
      return [];
    }
    await this.giveUpLease(result.message);
    await this.#retaking;
    if (this.#isLost) return [lockLost];
    return this.#sideObjects === undefined ? [] : [changesNotAnnounced(result.message)];
  }

  /** The store has confirmed the lock, in answer to a request that is less than a second old. */
  get isJustConfirmed(): boolean {
    if (this.#confirmedAt === undefined || this.#isLost || this.#isReleased) return false;
    const ageMs = Date.now() - this.#confirmedAt;
    return ageMs >= 0 && ageMs < confirmationLifeMs;
  }

  /** Ask the store whether the lock is still held. A loss is final. */
  async confirm(): Promise<LockStatus> {
    if (this.#isLost || this.#isReleased) return "lost";
    const requestedAt = Date.now();
    const status = await this.whileHeld(() => this.#status());
    this.#confirmedAt = status === "held" ? requestedAt : undefined;
    this.#isLost ||= status === "lost";
    return this.#isLost ? "lost" : status;
  }

  /** Confirm the lock for the next write, beside a request that this write waits for anyway. */
  async confirmAhead(): Promise<void> {
    if (this.hasHeartbeat) this.#isConfirmedAhead = (await this.confirm()) === "held";
  }

  /** Like `confirm`, but a recent answer to `confirmAhead` serves one write. */
  async confirmForWrite(): Promise<LockStatus> {
    const isConfirmed = this.#isConfirmedAhead && this.isJustConfirmed;
    this.#isConfirmedAhead = false;
    return isConfirmed ? "held" : this.confirm();
  }

  /** Make a request that needs the lock, and so must not fall into the moment in which `giveUpLease` takes it anew. */
  async whileHeld<T>(request: () => Promise<T>): Promise<T> {
    while (this.#retaking !== undefined) await this.#retaking;
    return track(this.#pending, request());
  }

  /** Replace the lock with one that names no heartbeat, because others would take this one over while its run is alive. */
  async giveUpLease(problem: string): Promise<void> {
    const status = await this.confirm();
    if (status === "lost" || this.#isReleased || this.#retaking !== undefined) return;
    const retaking = Promise.all(this.#pending).then(() => this.#retake(status));
    this.#retaking = retaking;
    const isRetaken = await retaking;
    this.#retaking = undefined;
    if (!this.#isLost && (isRetaken || !this.#hasWarned)) this.#options.notify(heartbeatRefused(problem, isRetaken));
    this.#hasWarned = true;
  }

  /** `deletions` are under way. The heartbeat is deleted beside them, and the lock after them. */
  async release(deletions?: Promise<unknown>): Promise<readonly Diagnostic[]> {
    if (this.#isReleased) return [];
    this.#isReleased = true;
    clearTimeout(this.#timer);
    await this.#retaking;
    await Promise.all([...this.#pending, ...this.#beats]);
    await Promise.all([deletions, this.#isLost ? undefined : this.#sideObjects?.delete(heartbeatName)]);
    if (this.#isUnlocked) return [];
    // Also after a loss, when the store leaves the other run's lock alone and closes its connection.
    const problems = await releaseStateLock(this.#locking, this.id, this.#options);
    return this.#isLost ? [] : problems;
  }

  async #status(): Promise<LockStatus> {
    if (this.#locking.confirm !== undefined) return this.#locking.confirm();
    const holder = await this.#locking.holder?.();
    if (holder?.kind !== "done") return "unknown";
    return holder.value?.id === this.id ? "held" : "lost";
  }

  /** A lock that cannot be confirmed is left alone: some servers release whichever lock they have. */
  async #retake(status: LockStatus): Promise<boolean> {
    if (status !== "held" || (await this.#locking.unlock(this.#id)).kind !== "unlocked") return false;
    this.#sideObjects = undefined;
    const info = newLockInfo(this.#options.operation, this.#options.dialect);
    const attempt = await this.#locking.tryLock(noted(info, this.#options));
    if (attempt.kind === "locked") this.#id = attempt.id;
    this.#isUnlocked = attempt.kind !== "locked";
    this.#isLost ||= this.#isUnlocked;
    return !this.#isUnlocked;
  }

  /** It takes two beats to show that heartbeats work, because credentials may allow creating an object but not replacing it. */
  async #startHeartbeat(sideObjects: SideObjects): Promise<boolean> {
    const first = await this.#beat(sideObjects);
    if (first.kind === "done") this.#options.onSecondBeat?.();
    const second = first.kind === "done" ? await this.#beat(sideObjects) : first;
    if (second.kind === "done") {
      this.#sideObjects = sideObjects;
      this.#scheduleBeat(sideObjects, false);
      return true;
    }
    // Credentials that are limited to the state and its lock are common.
    if (second.kind === "failed") this.#options.notify(heartbeatRefused(second.message, true));
    return false;
  }

  #scheduleBeat(sideObjects: SideObjects, hasMissed: boolean): void {
    const beat = async () => {
      if ((await this.confirm()) === "lost" || this.#isReleased) return;
      const result = await this.#beatInTime(sideObjects);
      // One miss may be the start of an outage, which the next `confirm` waits out.
      const isRefused = result.kind === "denied" || (result.kind === "failed" && hasMissed);
      if (isRefused && !this.#isPinned) await this.giveUpLease(result.message);
      if (!this.#isReleased && this.#sideObjects !== undefined) this.#scheduleBeat(sideObjects, result.kind !== "done");
    };
    this.#timer = setTimeout(beat, this.#options.leaseMs / beatsPerLease).unref();
  }

  async #beatInTime(sideObjects: SideObjects): Promise<StoreResult<void>> {
    const answered = new AbortController();
    const beat = track(this.#beats, this.#beat(sideObjects)).finally(() => answered.abort());
    const isLate = await sleepUnlessEnded(this.#beatTimeoutMs, answered.signal);
    return isLate ? { kind: "failed", message: "the backend did not accept it in time" } : beat;
  }

  get #beatTimeoutMs(): number {
    return Math.max(leastBeatTimeoutMs, this.#options.leaseMs / 4);
  }

  #beat(sideObjects: SideObjects): Promise<StoreResult<void>> {
    const { leaseMs } = this.#options;
    const heartbeat = encodeHeartbeat({
      lockId: this.#id,
      time: Date.now(),
      leaseMs,
      mayHaveBegun: this.#mayHaveBegun,
    });
    return sideObjects.put(heartbeatName, heartbeat);
  }
}

const leastBeatTimeoutMs = 2000;
const confirmationLifeMs = 1000;

function noted(lock: LockInfo, { writer, job }: HoldOptions): LockInfo {
  const info = infoWithJob(lock.info, job);
  return { ...lock, info: writer === undefined ? info : infoWithNote(info, noteOf(writer, lock.id)) };
}

function track<T>(pending: Set<Promise<unknown>>, request: Promise<T>): Promise<T> {
  pending.add(request);
  return request.finally(() => pending.delete(request));
}

function heartbeatRefused(problem: string, isSafe: boolean): Diagnostic {
  const consequence = isSafe
    ? 'This run continues, and its lock will not expire by itself. If this run is killed, release the lock with "force-unlock".'
    : "This run continues, but its lock can expire, so another run may take it over. This run would then stop without writing the state.";
  const detail = `The heartbeat, which shows that this run is alive, could not be written: ${problem}\n\n${consequence}`;
  return { severity: "warning", summary: "The state lock has no heartbeat", detail };
}

function changesNotAnnounced(problem: string): Diagnostic {
  const detail = `The heartbeat, which keeps other runs from taking the lock over, could not be written: ${problem}\n\nNothing was changed. Run the command again when the backend accepts writes.`;
  return { severity: "error", summary: "Failed to keep the state lock", detail };
}

function lockNotPrepared(problem: string): Diagnostic {
  const detail = `Before it changes anything, a run makes sure that its state lock stays even if the connection to the backend breaks. That has failed: ${problem}\n\nNothing was changed. Run the command again when the backend answers.`;
  return { severity: "error", summary: "Failed to keep the state lock", detail };
}

export const lockLost: Diagnostic = {
  severity: "error",
  summary: "State lock lost",
  detail:
    "This run no longer holds the state lock: someone ran force-unlock, or the lock expired while this run was suspended or offline. Another run may be using the state, so this run did not write it.",
  extra: { kind: "lockLost" },
};

function contendFor(store: StateStore, locking: StateLocking, { notify, signal, leaseMs }: HoldOptions): StateLocking {
  const { sideObjects, writesUnchanged } = store;
  if (sideObjects === undefined || writesUnchanged || leaseMs === 0) return locking;
  return withTakeover(locking, { sideObjects, notify, signal });
}
