import type { Diagnostic } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { CarriedJournal, MarksRecorder, State, StateFile, StateManager, StateStore } from "@landform/state";
import type { Notify, RecoverySettings } from "./journal/recovery-settings.js";
import { repeatKey } from "./journal/repeat-key.js";

export interface FinalWrite {
  /** The command has changed no object, so the stored state stays right if the write fails. */
  readonly isRepeatable: boolean;
  readonly recordMarks?: MarksRecorder | undefined;
}

/** The journal's part in writing snapshots. */
export interface SnapshotJournal {
  /** True if results reach other machines only through snapshots. */
  readonly reliesOnSnapshots: boolean;
  /** No further operation is about to start, so the next snapshot announces none. */
  withdrawAnnouncements(): void;
  /** Called at the moment when the state is copied for a snapshot. */
  prepareSnapshot(isFinal: boolean): PreparedSnapshot;
}

export interface PreparedSnapshot {
  readonly carried: CarriedJournal | undefined;
  /** The write waits for this. */
  readonly ready: Promise<unknown> | undefined;
  readonly onWrite: (file: StateFile) => void;
  readonly onEnd: (diagnostics: readonly Diagnostic[]) => void;
}

export interface SnapshotOptions {
  readonly dialect: Dialect;
  readonly settings: RecoverySettings;
  readonly notify: Notify;
  readonly signal: AbortSignal | undefined;
}

/** Intermediate snapshots take at most a tenth of the time, or a third if they carry the journal. */
const restPerWrite = { plain: 10, journal: 2 };
const minimumRestMs = 200;
/** Object stores allow about one write a second to one name. */
const urgentRestMs = 1000;
/** Spacing by size limits the traffic. Its upper bound limits the results that a kill can leave unrecorded. */
const restBySize = { msPerMegabyte: 1000, mostMs: 10_000 };

/** Decides when the snapshots of an apply are written, and with which serials. One is written at a time. */
export class SnapshotWriter {
  readonly #manager: StateManager;
  readonly #store: StateStore;
  readonly #options: SnapshotOptions;
  #journal: SnapshotJournal | undefined;
  /** Copies the current state of the apply. */
  #snapshot: (() => State) | undefined;
  #isDirty = false;
  /** Operations that wait for the next snapshot. */
  readonly #waiting: ((diagnostics: readonly Diagnostic[] | undefined) => void)[] = [];
  #writing: Promise<unknown> | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;
  #isFailing = false;
  /** The `repeatKey` of each warning so far, which every snapshot may repeat. */
  readonly #warned = new Set<string>();
  #lastWriteMs = 0;
  #lastWriteEnd = Number.NEGATIVE_INFINITY;
  readonly #openedAt = performance.now();
  /** The serial before the apply, and the changes since. */
  #firstSerial = 0;
  #changes = 0;
  /** The serial of the last write, even if it failed. */
  #attemptedSerial = 0;
  #hasWrittenEmpty = false;
  #needsProof = false;

  constructor(manager: StateManager, store: StateStore, options: SnapshotOptions) {
    this.#manager = manager;
    this.#store = store;
    this.#options = options;
    options.signal?.addEventListener("abort", () => this.#onInterrupt(), { once: true });
  }

  /** The time between snapshots that carry the journal, if the state is small. */
  get journalIntervalMs(): number {
    return Math.max(this.#options.settings.snapshotIntervalMs, this.#store.snapshotIntervalMs ?? 0);
  }

  /** False if the server wants no intermediate snapshots. */
  get isAllowed(): boolean {
    return this.#store.snapshotIntervalMs !== Number.POSITIVE_INFINITY;
  }

  get currentState(): State {
    return this.#snapshot?.() ?? this.#manager.state;
  }

  start(priorState: State, journal: SnapshotJournal): void {
    this.#journal = journal;
    this.#snapshot = () => priorState;
    this.#firstSerial = this.#manager.serial;
    this.#changes = 0;
    this.#needsProof = false;
    this.#isStopped = false;
  }

  countChange(): void {
    this.#changes++;
  }

  /** Schedule an intermediate snapshot. `snapshot` is called when the write starts. */
  checkpoint(snapshot = this.#snapshot): void {
    // Abandoned work must not start a write beside the final one.
    if (this.#isStopped) return;
    this.#snapshot = snapshot;
    this.#isDirty = true;
    if (this.#writing !== undefined || this.#timer !== undefined) return;
    const waitMs = this.#dueAt() - performance.now();
    // A snapshot that carries a journal must not fall between the effects of one operation.
    if (waitMs <= 0 && this.#store.writesUnchanged && this.#journal?.reliesOnSnapshots !== true) this.#writeNow();
    else if (waitMs !== Number.POSITIVE_INFINITY) this.#timer = setTimeout(() => this.#writeNow(), Math.max(0, waitMs));
  }

  /** Write a snapshot as soon as the store's rate allows. Undefined if the apply ends first. */
  writeSoon(): Promise<readonly Diagnostic[] | undefined> {
    if (this.#isStopped) return Promise.resolve(undefined);
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
      this.reschedule();
    });
  }

  /** Like `writeSoon`. The first such snapshot of an apply is written even if it is unchanged, to prove that writes work. */
  writeProven(snapshot: () => State): Promise<readonly Diagnostic[] | undefined> {
    if (this.#isStopped) return Promise.resolve(undefined);
    this.#snapshot = snapshot;
    this.#needsProof = true;
    return this.writeSoon();
  }

  /** Store the empty state of a workspace that has none. It keeps serial 0, so saved plans stay valid. */
  async writeEmpty({ onWrite, onEnd }: Pick<PreparedSnapshot, "onWrite" | "onEnd">): Promise<void> {
    while (this.#writing !== undefined) await this.#writing;
    if (this.#isStopped || this.#manager.exists || this.#attemptedSerial > 0) return;
    this.#hasWrittenEmpty = true;
    const writing = this.#manager.persist({ isCopy: true, isDispensable: true, onWrite: (_, file) => onWrite(file) });
    this.#writing = writing.then((diagnostics) => {
      this.#writing = undefined;
      onEnd(diagnostics);
      if (this.#isDirty) this.reschedule();
    });
    await this.#writing;
  }

  /** Like `checkpoint`, after a change of the rules for timing. */
  reschedule(): void {
    this.#cancelTimer();
    this.checkpoint();
  }

  /** Write the last snapshot of an operation, once `previous` has ended. */
  async writeFinal(
    state: State,
    previous: Promise<unknown> | undefined,
    options?: FinalWrite,
  ): Promise<readonly Diagnostic[]> {
    const stopped = this.stop();
    const prepared = this.#journal?.prepareSnapshot(true);
    this.#journal = undefined;
    await stopped;
    await previous;
    return this.#write(state, prepared, this.#changes === 0 ? 0 : this.#changes + 1, options);
  }

  /** Write no more intermediate snapshots, and wait for one that is under way. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#isDirty = false;
    this.#cancelTimer();
    for (const resolve of this.#waiting.splice(0)) resolve(undefined);
    await this.#writing;
  }

  /** The snapshot that could not be written, with a serial that `state push` accepts over the run's own. */
  unsavedFile(): StateFile {
    const file = this.#manager.file();
    const { storedSerial } = this.#manager;
    const serial = Math.max(this.#attemptedSerial, file.serial, storedSerial + 1);
    // Each retry during an outage takes a serial. The file must not outrank a later run that recovers and then applies.
    return { ...file, serial: this.#store.writesUnchanged ? serial : Math.min(serial, storedSerial + 2) };
  }

  /** A pipeline that is cancelled kills the process soon after the interrupt. */
  #onInterrupt(): void {
    this.#journal?.withdrawAnnouncements();
    this.#writeNow();
  }

  #dueAt(): number {
    const { dialect, settings, signal } = this.#options;
    const end = this.#lastWriteEnd;
    if (this.#waiting.length > 0) return end + this.#urgentRestMs();
    const rested = end + Math.max(minimumRestMs, restPerWrite.plain * this.#lastWriteMs);
    if (signal?.aborted === true) return rested;
    if (this.#store.writesUnchanged) {
      // OpenTofu raises the serial once in a short apply, which therefore gets no intermediate snapshot.
      const isFirst = this.#manager.serial === this.#firstSerial && dialect.name === "tofu";
      return isFirst ? Math.max(rested, performance.now() + minimumRestMs) : rested;
    }
    if (!this.isAllowed) return Number.POSITIVE_INFINITY;
    if (this.#journal?.reliesOnSnapshots === true) {
      const restMs = Math.max(minimumRestMs, restPerWrite.journal * this.#lastWriteMs, this.#restBySizeMs());
      return end + Math.max(this.journalIntervalMs, restMs);
    }
    const intervalMs = Math.max(settings.persistIntervalMs, this.#store.snapshotIntervalMs ?? 0);
    return Math.max(rested, Math.max(end, this.#openedAt) + intervalMs);
  }

  /** The size does not delay the retry of a failed write. */
  #restBySizeMs(): number {
    if (!this.#options.settings.spacesBySize || this.#isFailing) return 0;
    return Math.min((this.#manager.storedBytes / 1e6) * restBySize.msPerMegabyte, restBySize.mostMs);
  }

  /** A write that failed does not count against the server's interval. */
  #urgentRestMs(): number {
    if (this.#store.writesUnchanged) return 0;
    const asked = this.isAllowed && !this.#isFailing ? (this.#store.snapshotIntervalMs ?? 0) : 0;
    return Math.max(asked, Math.min(urgentRestMs, this.journalIntervalMs));
  }

  #writeNow(): void {
    if (this.#writing !== undefined || !this.#isDirty) return;
    this.#cancelTimer();
    this.#isDirty = false;
    const waiting = this.#waiting.splice(0);
    const started = performance.now();
    const writing = this.#write(this.currentState, this.#journal?.prepareSnapshot(false), this.#changes);
    this.#writing = writing.then((diagnostics) => {
      this.#lastWriteEnd = performance.now();
      this.#lastWriteMs = this.#lastWriteEnd - started;
      this.#writing = undefined;
      for (const resolve of waiting) resolve(diagnostics);
      this.#report(diagnostics, waiting.length > 0);
      if (this.#isDirty || (this.#isFailing && !this.#store.writesUnchanged)) this.checkpoint();
    });
  }

  #report(diagnostics: readonly Diagnostic[], wasAwaited: boolean): void {
    for (const warning of diagnostics.filter(({ severity }) => severity === "warning")) {
      const kind = repeatKey(warning);
      if (!this.#warned.has(kind)) this.#options.notify(warning);
      this.#warned.add(kind);
    }
    const error = diagnostics.find(({ severity }) => severity === "error");
    // Operations that waited report the error themselves.
    const isUnsaved = error !== undefined && this.#manager.storedSerial < this.#attemptedSerial;
    if (isUnsaved && !this.#isFailing && !wasAwaited) this.#options.notify(notSaved(error));
    this.#isFailing = isUnsaved;
  }

  /** Every changed snapshot gets a new serial. In a local file, Terraform also raises it for each of `steps`. */
  async #write(
    state: State,
    prepared: PreparedSnapshot | undefined,
    steps: number,
    options?: FinalWrite,
  ): Promise<readonly Diagnostic[]> {
    if (prepared?.ready !== undefined) await prepared.ready;
    this.#manager.setState(state);
    if (prepared !== undefined) this.#manager.setJournal(prepared.carried);
    const countsSteps = this.#options.dialect.name === "terraform" && this.#store.writesUnchanged;
    const lacksProof = this.#needsProof && this.#manager.storedSerial <= this.#firstSerial;
    const diagnostics = await this.#manager.persist({
      // The first snapshot of an apply has serial 1, even if that apply created nothing.
      raisesSerial: lacksProof || (this.#hasWrittenEmpty && this.#manager.storedSerial === 0),
      isDispensable: options?.isRepeatable === true,
      recordMarks: options?.recordMarks,
      minimumSerial: countsSteps ? this.#firstSerial + steps : 0,
      onWrite: (serial, file) => {
        this.#attemptedSerial = serial;
        prepared?.onWrite(file);
      },
    });
    prepared?.onEnd(diagnostics);
    return diagnostics;
  }

  #cancelTimer(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }
}

function notSaved({ summary, detail }: Diagnostic): Diagnostic {
  const cause = detail === "" ? summary : detail;
  return {
    severity: "warning",
    summary: "Failed to save an intermediate state",
    detail: cause,
    extra: { kind: "journalFailure" },
  };
}
