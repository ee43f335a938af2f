import { randomUUID } from "node:crypto";
import process from "node:process";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { JournalCipher } from "@landform/encryption";
import {
  type ApplyJournal,
  type CarriedJournal,
  isStateConflict,
  type JournalRecord,
  journaledName,
  moveRecords,
  type ObjectChange,
  type OpenOperation,
  type ProviderOperation,
  removesObject,
  type SideObjects,
  type State,
  type StateFile,
  type StateManager,
  snapshotDigest,
} from "@landform/state";
import { type HeldLock, lockLost } from "../lock/held-lock.js";
import { createLockCheck, type LockCheck, onlyOnce } from "../lock/lock-check.js";
import type { PreparedSnapshot, SnapshotJournal, SnapshotWriter } from "../snapshot-writer.js";
import { Announcements } from "./announcements.js";
import { type BatchSource, BatchWriter } from "./batch-writer.js";
import { EarlyIntents } from "./early-intents.js";
import { type JournalTarget, retireJournals } from "./find-journal.js";
import type { StartRecord } from "./journal-batches.js";
import { JournalFile } from "./journal-file.js";
import type { Notify, RecoverySettings } from "./recovery-settings.js";

export interface RunJournalOptions extends Pick<BatchSource, "triedDeletion"> {
  readonly manager: StateManager;
  readonly snapshots: SnapshotWriter;
  readonly priorState: State;
  /** Undefined: keep no journal file. */
  readonly target: JournalTarget | undefined;
  readonly isRemote: boolean;
  /** See `StateStore.isRateLimited`. */
  readonly isRateLimited: boolean;
  readonly sideObjects: SideObjects | undefined;
  readonly lock: HeldLock | undefined;
  readonly cipher: JournalCipher | undefined;
  readonly dialect: Dialect;
  readonly settings: RecoverySettings;
  readonly notify: Notify;
  /** The run's encoded `WriterNote`. */
  readonly note?: string | undefined;
  /** Called before the state loses a managed object. */
  readonly onRemoval?: () => void;
}

/** With rarer snapshots, operations must not wait for one. */
const frequentIntervalMs = 10_000;
/** Whoever sets a longer interval wants fewer requests, and announcing fewer creates would cause more. */
const pacedIntervalMs = 2000;
/** When no operation has started for this long, snapshots announce none, and one withdraws the creates announced so far. */
const idleAfterMs = 4000;
/** Somebody may force the lock open while the process is suspended. Only a new snapshot shows that on every backend. */
const snapshotLifeMs = 60_000;

/**
 * The journal of one apply. It goes to a local file, and for a remote state also to side objects. Where one of these
 * fails or does not exist, the snapshots carry the journal. If they fail too, no further change starts.
 */
export class RunJournal implements ApplyJournal, SnapshotJournal {
  readonly #options: RunJournalOptions;
  readonly #id = randomUUID().replaceAll("-", "").slice(-16);
  readonly #halt = new AbortController();
  readonly halted: AbortSignal = this.#halt.signal;
  readonly #file: JournalFile | undefined;
  readonly #batches: BatchWriter | undefined;
  /** What holds the journal besides the file. */
  #carrier: "none" | "batches" | "snapshots" = "none";
  readonly #checkLock: LockCheck | undefined;
  readonly #earlier: CarriedJournal | undefined;
  readonly #running = new Map<string, OpenOperation>();
  /** They stay out of the file and the position, so a file that survives still gives the exact list. */
  readonly #early = new EarlyIntents({
    record: (record) => this.#addToBatch(record),
    flush: () => this.#flush(),
    confirmLock: () => void this.#confirmLock(),
  });
  #position: number;
  #hasBegun = false;
  #plan: { readonly list: () => readonly ProviderOperation[]; readonly parallelism: number } | undefined;
  #announcements: Announcements | undefined;
  #idleTimer: NodeJS.Timeout | undefined;
  #isIdle = false;
  /** When the last snapshot was stored, by the wall clock, which also runs while the machine sleeps. */
  #storedAt = Date.now();
  /** The write of a first, empty snapshot, which changes wait for. */
  #emptySnapshot: Promise<void> | undefined;
  #cleanup: Promise<unknown> = Promise.resolve();
  #hasRecorded = false;
  #isEnded = false;
  #haltCause: readonly Diagnostic[] = [];

  constructor(options: RunJournalOptions) {
    const { manager, priorState, target, isRemote, isRateLimited, sideObjects, snapshots, lock, cipher, settings } =
      options;
    const { note } = options;
    this.#options = options;
    this.#earlier = manager.journal;
    const { lineage, serial, state } = manager.file();
    const moves = moveRecords(state, priorState);
    this.#position = moves.length;
    const travels = isRemote && settings.remoteJournal !== "off" && snapshots.isAllowed;
    const digest = manager.stored && snapshotDigest(manager.stored);
    const start: StartRecord = {
      kind: "start",
      lineage,
      serial,
      digest,
      ...(travels && { run: this.#id }),
      ...(note && { note }),
    };
    manager.setRun(this.#id);
    // On a server that limits requests, the snapshot that names a change has confirmed the lock.
    const check = isRemote && !(isRateLimited && travels) ? createLockCheck(lock, manager) : undefined;
    this.#checkLock = check && (isRateLimited || settings.isDeclined) ? onlyOnce(check) : check;
    const header = [{ ...start, pid: process.pid, backend: target?.backend }, ...moves];
    this.#file = target && new JournalFile(target.file, header, cipher, (problem) => this.#onFileFailure(problem));
    if (!travels) return;
    if (sideObjects === undefined || settings.remoteJournal !== "auto") {
      this.#carrier = "snapshots";
      return;
    }
    this.#carrier = "batches";
    this.#batches = new BatchWriter(sideObjects, {
      start: { ...start, digest: digest ?? snapshotDigest(manager.file()) },
      cipher,
      triedDeletion: options.triedDeletion,
      progress: () => ({ position: this.#position, running: this.#openOperations() }),
      onFailure: ({ kind, message }) => this.#useSnapshots(kind === "denied" ? undefined : message),
    });
    for (const record of moves) this.#batches.add(record);
  }

  get reliesOnSnapshots(): boolean {
    return this.#carrier === "snapshots" && this.#hasBegun;
  }

  /** The errors that halted the apply. */
  get haltCause(): readonly Diagnostic[] {
    return this.#haltCause;
  }

  /** The journal file exists, but a failed write ended it early. */
  get isPartial(): boolean {
    return this.#file?.isPartial === true;
  }

  /** Settles when the batches that a snapshot has made obsolete are deleted. */
  get cleanup(): Promise<unknown> {
    return this.#cleanup;
  }

  expect(list: () => readonly ProviderOperation[], parallelism: number): void {
    this.#plan = { list, parallelism };
  }

  enqueue(operation: ProviderOperation): (() => void) | undefined {
    if (this.#carrier !== "batches" || this.#running.has(journaledName(operation))) return undefined;
    return this.#early.enqueue({ kind: "begin", ...operation });
  }

  begin(operation: ProviderOperation): void | Promise<void> {
    if (this.#isEnded) return this.#stop([]);
    const record: OpenOperation = { kind: "begin", ...operation };
    this.#running.set(journaledName(record), record);
    this.#hasBegun = true;
    this.#isIdle = false;
    this.#idleTimer ??= setTimeout(() => this.withdrawAnnouncements(), idleAfterMs).unref();
    this.#idleTimer.refresh();
    this.#record(record);
    if (this.#carrier !== "none" || this.#checkLock !== undefined || this.#needsEmptySnapshot())
      return this.#secure(record);
  }

  change({ address, deposedKey, object, provider, providerKey }: ObjectChange): void {
    if (object === undefined) {
      this.#record({ kind: "gone", address, deposedKey });
      return;
    }
    const record = {
      kind: "object",
      address,
      deposedKey,
      object,
      provider: { config: provider, key: providerKey },
    } as const;
    this.#record(record);
    if (this.#carrier === "none" || deposedKey !== undefined) return;
    // Once the new object is recorded, only the rest of an ordinary create is open.
    const operation = this.#running.get(journaledName(record));
    if (operation?.action === "replace") this.#running.set(journaledName(record), { ...operation, action: "create" });
  }

  end({ address, deposedKey }: ProviderOperation): void {
    const record = { kind: "end", address, deposedKey } as const;
    if (!this.#running.delete(journaledName(record))) return;
    this.#record(record);
    this.#announcements?.end();
    if (this.reliesOnSnapshots) this.#options.snapshots.checkpoint();
  }

  withdrawAnnouncements(): void {
    this.#isIdle = true;
    if (this.#isEnded || !this.reliesOnSnapshots || this.#isRare()) return;
    if (this.#announcements?.hasPendingCreates === true) this.#options.snapshots.checkpoint();
  }

  prepareSnapshot(isFinal: boolean): PreparedSnapshot {
    if (isFinal) this.#end();
    const position = this.#position;
    const isComplete = isFinal && this.#running.size === 0;
    const ready = this.#carrier === "batches" && this.#hasBegun ? this.#endBatch(isFinal) : undefined;
    const batches = this.#batches?.count ?? 0;
    const announcement = this.reliesOnSnapshots && !isFinal ? this.#announce() : undefined;
    const carried = this.#carried(isFinal, batches, announcement?.operations ?? []);
    const { onWrite, onEnd } = this.#recordSnapshot();
    return {
      carried,
      ready,
      onWrite,
      onEnd: (diagnostics) => {
        onEnd(diagnostics);
        if (hasErrors(diagnostics)) return;
        announcement?.onStored();
        this.#storedAt = Date.now();
        // After a second interrupt, calls can still be running, or finish while the state is being saved.
        if (isComplete && position === this.#position) return this.#discard();
        // The last batch names the running operations, even if another tool rewrites the snapshot.
        this.#cleanup = this.#cleanup.then(() => this.#batches?.deleteBefore(batches - 1));
      },
    };
  }

  /** Stop writing, and leave what is not in the state for the next run to recover. `cleanup` may still be under way. */
  async close(): Promise<void> {
    this.#end();
    this.#file?.close();
    if (this.#carrier === "batches" && this.#hasBegun) await this.#batches?.endBatch();
    this.#carrier = "none";
  }

  /** The journal file notes each snapshot before and after its write, so that it can tell the run's own from others. */
  #recordSnapshot(): Pick<PreparedSnapshot, "onWrite" | "onEnd"> {
    let saving: { readonly kind: "saving"; readonly serial: number; readonly digest: string } | undefined;
    return {
      onWrite: (file: StateFile) => {
        if (this.#file === undefined) return;
        saving = { kind: "saving", serial: file.serial, digest: snapshotDigest(file) };
        this.#file.saving(saving);
      },
      onEnd: (diagnostics) => {
        if (hasErrors(diagnostics)) this.#onSnapshotFailure(diagnostics);
        else if (saving !== undefined) this.#file?.saving({ ...saving, isStored: true });
      },
    };
  }

  #record(record: JournalRecord): void {
    const { target, dialect } = this.#options;
    if (target !== undefined && !this.#hasRecorded && !this.#isEnded) retireJournals(target, dialect);
    this.#hasRecorded = true;
    if (removesObject(record)) this.#options.onRemoval?.();
    if (record.kind !== "end") this.#position++;
    this.#file?.append(record);
    this.#addToBatch(record);
  }

  #addToBatch(record: JournalRecord): void {
    if (this.#carrier === "batches") this.#batches?.add(record);
  }

  #openOperations(): readonly OpenOperation[] {
    return [...this.#running.values(), ...this.#early.operations];
  }

  async #secure(operation: OpenOperation): Promise<void> {
    const earlyIntent = this.#early.take(operation);
    // The result of the previous operation is sent now, although this one does not wait for that batch.
    if (earlyIntent !== undefined) void this.#flush();
    const isInBatch = earlyIntent !== undefined && (await earlyIntent);
    const isConfirmed = isInBatch && this.#options.lock?.isJustConfirmed === true;
    const checking = isConfirmed ? undefined : this.#checkLock?.();
    const [checked, stored] = await Promise.all([checking ?? [], this.#store(operation, isInBatch)]);
    if (hasErrors(checked) || hasErrors(stored) || this.#isEnded) this.#stop(hasErrors(checked) ? checked : stored);
    // A file that ends early must not pass for the record of what follows.
    else if (this.isPartial) this.#file?.remove();
    this.#early.storeNext(this.#plan?.parallelism ?? 1, this.#batches?.roundTripMs ?? 0);
  }

  async #confirmLock(): Promise<void> {
    if ((await this.#options.lock?.confirm()) === "lost" && !this.#isEnded) this.#stop([lockLost]);
  }

  async #store(operation: OpenOperation, isInBatch: boolean): Promise<readonly Diagnostic[]> {
    if (this.#carrier === "none") await this.#storeEmptySnapshot();
    if (this.#carrier === "none") return [];
    const isAnnounced = this.#announcementsOfPlan().start(operation);
    if (this.#carrier === "batches" && (isInBatch || (await this.#flush()))) return [];
    if (!this.#options.snapshots.isAllowed) return [];
    const isNamed = await isAnnounced;
    const isRecent = this.#isRare() || Date.now() - this.#storedAt <= snapshotLifeMs;
    const diagnostics = isNamed && isRecent ? [] : await this.#options.snapshots.writeSoon();
    if (diagnostics === undefined) this.#end();
    return diagnostics ?? [];
  }

  async #flush(): Promise<boolean> {
    await this.#storeEmptySnapshot();
    return (await this.#batches?.flush()) === true;
  }

  /** Without a snapshot, a later run could not tell this apply from one whose state has been deleted since. */
  #needsEmptySnapshot(): boolean {
    const { manager, target, isRemote, sideObjects, lock } = this.#options;
    if (manager.exists) return false;
    if (this.#carrier === "batches") return sideObjects?.endWithState !== true;
    // A run that adds nothing of its own to a remote backend does not add this either.
    const isAllowed = !isRemote || (this.#carrier === "none" && lock?.hasHeartbeat === true);
    return isAllowed && target !== undefined && target.isStream !== true;
  }

  #storeEmptySnapshot(): Promise<void> | undefined {
    if (this.#needsEmptySnapshot()) this.#emptySnapshot ??= this.#options.snapshots.writeEmpty(this.#recordSnapshot());
    return this.#emptySnapshot;
  }

  #announcementsOfPlan(): Announcements {
    this.#announcements ??= new Announcements(this.#plan?.list ?? (() => []), this.#plan?.parallelism ?? 1);
    return this.#announcements;
  }

  #announce() {
    const announcements = this.#announcementsOfPlan();
    if (this.#isRare()) return announcements.announce("all");
    if (this.#isIdle) return announcements.announce("none");
    return announcements.announce(this.#options.snapshots.journalIntervalMs > pacedIntervalMs ? "some" : "paced");
  }

  #isRare(): boolean {
    return this.#options.snapshots.journalIntervalMs > frequentIntervalMs;
  }

  #endBatch(isFinal: boolean): Promise<unknown> {
    const { manager, lock } = this.#options;
    this.#batches?.add({ kind: "saving", serial: manager.serial + 1 });
    return Promise.all([this.#batches?.endBatch(), isFinal && lock?.confirmAhead()]);
  }

  #carried(isFinal: boolean, batches: number, next: readonly OpenOperation[]): CarriedJournal | undefined {
    if (isFinal && !this.#hasBegun) return this.#earlier;
    const isComplete = isFinal && this.#running.size === 0;
    // Batches that end early may outlive the run. Its last snapshot must then show that they are outdated.
    const leavesBatches = this.#carrier === "snapshots" && this.#batches?.hasStored === true;
    if (isComplete && !leavesBatches) return undefined;
    if (this.#carrier === "none") return this.#earlier;
    const running = this.#openOperations();
    const run = { id: this.#id, position: this.#position, batches, running, next };
    return { run };
  }

  #onFileFailure(problem: string): void {
    if (!this.#options.snapshots.isAllowed)
      this.#options.notify(
        journalFailed(
          problem,
          "The server does not let a run save the state before it ends, so do not kill this run: its changes would be missing from the state.",
        ),
      );
    else if (this.#carrier === "none") this.#useSnapshots(problem);
    else this.#options.notify(journalFailed(problem, "The journal in the backend is not affected."));
  }

  /** `problem` is undefined if there is nothing to report. */
  #useSnapshots(problem: string | undefined): void {
    this.#carrier = "snapshots";
    this.#early.close();
    if (this.#isEnded) return;
    if (problem !== undefined)
      this.#options.notify(
        journalFailed(
          problem,
          "The apply continues more slowly: from here on, each change starts only once the state itself records it.",
        ),
      );
    this.#options.snapshots.reschedule();
  }

  #onSnapshotFailure(diagnostics: readonly Diagnostic[]): void {
    this.#announcements?.revoke();
    if (diagnostics.some((each) => isStateConflict(each) || each.extra?.kind === "lockLost")) this.#stop(diagnostics);
  }

  #stop(cause: readonly Diagnostic[]): void {
    if (this.halted.aborted) return;
    this.#haltCause = cause;
    this.#early.close();
    this.#halt.abort();
  }

  #end(): void {
    this.#isEnded = true;
    clearTimeout(this.#idleTimer);
    this.#early.close();
  }

  /** Batches that cannot be deleted are harmless: the next run finds their results in the state. */
  #discard(): void {
    this.#file?.remove();
    this.#cleanup = this.#cleanup.then(() => this.#batches?.deleteBefore(Number.POSITIVE_INFINITY));
  }
}

function journalFailed(problem: string, consequence: string): Diagnostic {
  const detail = `The journal, which protects changes if this run is killed, could not be written: ${problem}\n\n${consequence}`;
  return { severity: "warning", summary: "Failed to write the journal", detail, extra: { kind: "journalFailure" } };
}
