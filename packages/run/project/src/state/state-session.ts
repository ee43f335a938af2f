import { type Diagnostic, hasErrors, traced, type WithDiagnostics } from "@landform/diagnostics";
import type { JournalCipher } from "@landform/encryption";
import {
  type ApplyJournal,
  type MarksRecorder,
  type OpenOperation,
  overrideStore,
  type State,
  type StateFile,
  type StateHistory,
  StateManager,
  type StateStore,
  type StateUse,
  type StoreResult,
} from "@landform/state";
import { isReadOnlyMode, readOnlyRefusal } from "@landform/system";
import { readMarksInto } from "../marks/keep-marks.js";
import type { Project } from "../project.js";
import { checkStateDialect } from "./check-state-dialect.js";
import { localHistory } from "./copies/local-history.js";
import { SessionCopies } from "./copies/session-copies.js";
import { keepErroredState, type SavedState } from "./errored-state.js";
import { tryDeletion } from "./journal/batch-writer.js";
import { journalFiles } from "./journal/find-journal.js";
import { unreadJournal } from "./journal/interrupted-run.js";
import { batchesIn, listBatches } from "./journal/journal-batches.js";
import { removeJournal } from "./journal/journal-file.js";
import type { RecoveredState, Recovery } from "./journal/recover-state.js";
import type { Notify } from "./journal/recovery-settings.js";
import { repeatKey } from "./journal/repeat-key.js";
import { RunJournal } from "./journal/run-journal.js";
import { SessionRecovery } from "./journal/session-recovery.js";
import type { UnknownCreate } from "./journal/unknown-creates.js";
import { findLastReadable, type LastReadable, withRestoreAdvice } from "./last-readable.js";
import { HeldLock, lockLost } from "./lock/held-lock.js";
import { marksFile } from "./marks-store.js";
import { saveWithMarks } from "./save-with-marks.js";
import { type ApplyRecorder, type MarkedFile, SessionMarks } from "./session-marks.js";
import { openSessionParts, type SessionParts } from "./session-parts.js";
import { type FinalWrite, SnapshotWriter } from "./snapshot-writer.js";
import { readOnlyOptions, type StateOptions } from "./state-options.js";
import { countObjects, jobOfLock, noteOf, type Writer, withMoveReports, withNotes } from "./writer.js";

export interface ExpectedWork {
  /** A provider will be asked to create, update or delete an object, which needs a journal. */
  readonly changesObjects: boolean;
}

/**
 * The state of one run, locked from `open` to `close`. If the backend rejects the state of an apply, it is written to
 * `errored.tfstate`.
 */
export class StateSession {
  readonly manager: StateManager;
  readonly marks: SessionMarks;
  readonly copies: SessionCopies;
  /** Undefined if this session notes nothing beside the state. */
  readonly writer: Writer | undefined;
  readonly #parts: SessionParts;
  readonly #store: StateStore;
  readonly #snapshots: SnapshotWriter;
  readonly #recovery: SessionRecovery;
  /** Warnings that wait for the next result, because there is no `onNotice`. */
  readonly #notices: Diagnostic[];
  readonly #notify: Notify;
  #lock: HeldLock | undefined;
  /** The read that started beside the first heartbeats, if the lock has been held ever since. */
  #earlyRead: ReturnType<SessionRecovery["refreshAndList"]> | undefined;
  #triedDeletion: StoreResult<void> | undefined;
  #cipher: JournalCipher | undefined;
  #journal: RunJournal | undefined;
  /** The side objects can be listed, so a later run would find a journal in them. */
  #hasSideObjects = false;
  #lastReadable: LastReadable | undefined;
  /** The warnings about journals and records that this session cannot use. They stop an apply. */
  #unusable: readonly Diagnostic[] = [];
  /** The last call of `save` since the current apply began. It follows all earlier ones. */
  #saving: Promise<SavedState> | undefined;
  /** Whether the state has kept all its objects through this session's applies. Undefined before the first one. */
  #deletesNothing: boolean | undefined;
  #isClosed = false;

  private constructor(parts: SessionParts, notices: Diagnostic[]) {
    const { project, options, settings, encryption, target, writer } = parts;
    const noted = withNotes(parts.store, () => writer && noteOf(writer, this.#lock?.id, this.#deletesNothing));
    const store = withMoveReports(noted, () => this.#deletesNothing ?? options.intent?.command === "state mv");
    const { dialect, log } = project;
    this.#parts = parts;
    this.writer = writer;
    this.#notices = notices;
    this.#notify = notifier(options, notices);
    const write: StateStore["write"] = async (snapshot, details) => {
      if (this.#lock === undefined) return store.write(snapshot, details);
      return (await this.#lock.confirmForWrite()) === "lost"
        ? [lockLost]
        : this.#lock.whileHeld(() => store.write(snapshot, details));
    };
    this.#store = store.writesUnchanged ? store : overrideStore(store, { write });
    this.manager = new StateManager(this.#store, dialect, log, encryption.state);
    this.copies = new SessionCopies(parts, this.manager);
    this.#recovery = new SessionRecovery({ ...parts, store: this.#store }, this.manager);
    this.marks = new SessionMarks({ target, encryption: encryption.state }, settings.remoteJournal === "auto");
    this.manager.marksHooks = this.marks;
    this.#snapshots = new SnapshotWriter(this.manager, this.#store, {
      dialect,
      settings,
      notify: this.#notify,
      signal: options.signal,
    });
  }

  static open(project: Project, options: StateOptions): Promise<WithDiagnostics<StateSession | undefined>> {
    const allowed = isReadOnlyMode(project.env) ? readOnlyOptions(options) : options;
    if (allowed === undefined) return Promise.resolve({ value: undefined, diagnostics: [changeRefusal] });
    return traced(project.log.tracer, "Open state", {}, () => StateSession.#open(project, allowed));
  }

  static async #open(project: Project, options: StateOptions): Promise<WithDiagnostics<StateSession | undefined>> {
    const notices: Diagnostic[] = [];
    const opened = await openSessionParts(project, options, notifier(options, notices));
    if (opened.value === undefined) return { value: undefined, diagnostics: opened.diagnostics };
    const { parts, encryptionWarnings } = opened.value;
    const session = new StateSession(parts, notices);
    const opening = [...opened.diagnostics, ...(options.uses ?? []).flatMap((use) => session.checkUse(use))];
    if (hasErrors(opening)) return { value: undefined, diagnostics: opening };
    const lockProblems = await session.#acquireLock();
    if (hasErrors(lockProblems)) return { value: undefined, diagnostics: lockProblems };
    const readProblems = await session.#read();
    if (hasErrors(readProblems))
      return {
        value: undefined,
        diagnostics: [...withRestoreAdvice(readProblems, project.dialect), ...(await session.close())],
      };
    session.marks.defaultRecorder = session.marks.afterEdit();
    const { lineage = "", serial = 0 } = session.latest ?? {};
    await readMarksInto(project, { marks: session.marks.text, lineage, serial });
    session.#unusable = readProblems.filter(({ extra }) => extra?.kind === "unusableJournal");
    return {
      value: session,
      diagnostics: [...encryptionWarnings, ...opening, ...lockProblems, ...notices.splice(0), ...readProblems],
    };
  }

  /** An error if the workspace forbids this use, as one with remote execution does for local runs. */
  checkUse(use: StateUse): readonly Diagnostic[] {
    return this.#store.checkUse?.(use) ?? [];
  }

  /** What the snapshot may lack according to a journal, which a session that only reads leaves alone. */
  get journalWarnings(): readonly Diagnostic[] {
    return this.#recovery.warnings;
  }

  /** Set if the state, as it was opened, is the recovery of an interrupted run and nothing else. */
  get recovery(): RecoveredState | undefined {
    return this.#recovery.recovered;
  }

  /** What interrupted runs may have created, according to the state and the journals when the session was opened. */
  get unknownCreates(): readonly UnknownCreate[] {
    return this.#recovery.unknownCreates;
  }

  /** Those of them that belong in the state's records. */
  get recordedCreates(): readonly OpenOperation[] {
    return this.#recovery.recordedCreates;
  }

  /** The versions that the backend keeps, or the files of a local state. Undefined if there is neither. */
  get history(): StateHistory | undefined {
    const { project, store, stateFile } = this.#parts;
    if (store.history !== undefined || stateFile === undefined) return store.history;
    return localHistory({ stateFile, directory: project.directory }, this.copies.history, this.manager);
  }

  /** Whether `history` is the backend's. The files of a local state lack most writes. */
  get hasBackendHistory(): boolean {
    return this.#parts.store.history !== undefined;
  }

  /** Set with `acceptsDamage`, if the state is damaged or missing and a readable version is kept. */
  get lastReadable(): LastReadable | undefined {
    return this.#lastReadable;
  }

  /** The stored snapshot, or what stands in for it. Its marks say what is secret. */
  get latest(): StateFile | undefined {
    return this.manager.stored ?? this.#lastReadable?.file ?? this.manager.damage?.file;
  }

  get latestState(): State {
    return this.latest?.state ?? this.manager.state;
  }

  /** Plans of this project do not look for a journal in side objects. */
  get declinesRecovery(): boolean {
    return this.#parts.settings.isDeclined;
  }

  /** Where the journals of this state are now. */
  async journalPlaces(): Promise<Recovery> {
    return this.#recovery.places(await listBatches(this.#store.sideObjects));
  }

  /**
   * Whether `file` may replace a snapshot that was recovered from a journal, although their serials are
   * equal. That is so for the `errored.tfstate` of the same run: it has every recovered instance, and also the outputs.
   */
  completesRecovery(file: StateFile): boolean {
    return this.#recovery.isCompletedBy(file);
  }

  /** Call when the workspace has been deleted: its journal and marks must not outlive it into another one of the same name. */
  discardJournal(): void {
    const { target } = this.#parts;
    if (target !== undefined) for (const file of [...journalFiles(target), marksFile(target)]) removeJournal(file);
  }

  /**
   * Check the store and obtain the encryption keys before any change is made, so that neither can prevent saving it.
   * From here on, no other run takes the lock over.
   */
  async prepareToSave(expected?: ExpectedWork): Promise<readonly Diagnostic[]> {
    if (this.#isClosed) return [sessionClosed];
    if (this.#unusable.length > 0) return this.#unusable.map((warning) => ({ ...warning, severity: "error" }));
    if (this.#recovery.isPending) return [unreadJournal("error")];
    const problems = [
      ...((await this.#parts.store.checkWritable?.()) ?? []),
      ...(await this.#parts.encryption.prepare()),
    ];
    if (hasErrors(problems)) return problems;
    const cipher = await this.#parts.encryption.journal?.newCipher();
    if (cipher !== undefined && "kind" in cipher)
      return cipher.diagnostics ?? [{ severity: "error", summary: "Failed to save state", detail: cipher.message }];
    this.#cipher = cipher;
    const [begun, tried] = await Promise.all([this.#lock?.beginChanges(), this.#tryDeletion(expected)]);
    this.#triedDeletion = tried;
    return begun ?? [];
  }

  /** Begin an apply of a plan with `priorState`, and return the journal for its changes. Call `prepareToSave` first. */
  startApply(priorState: State): ApplyJournal | undefined {
    this.#saving = undefined;
    this.marks.defaultRecorder = undefined;
    this.#recovery.forgetJournals();
    this.#deletesNothing =
      this.#deletesNothing !== false && countObjects(priorState) >= countObjects(this.manager.state);
    this.#journal = new RunJournal({
      note: this.writer && noteOf(this.writer, this.#lock?.id),
      onRemoval: () => {
        this.#deletesNothing = false;
      },
      manager: this.manager,
      snapshots: this.#snapshots,
      priorState,
      target: this.#recovery.isFileInUse ? undefined : this.#parts.target,
      isRemote: !this.#store.writesUnchanged,
      isRateLimited: this.#store.isRateLimited === true,
      sideObjects: this.#hasSideObjects ? this.#store.sideObjects : undefined,
      triedDeletion: this.#triedDeletion,
      lock: this.#lock,
      cipher: this.#cipher,
      dialect: this.#parts.project.dialect,
      settings: this.#parts.settings,
      notify: this.#notify,
    });
    this.#snapshots.start(priorState, this.#journal);
    return this.#journal;
  }

  /** Schedule an intermediate snapshot. Writes are throttled, and `snapshot` is called when one starts. */
  checkpoint(snapshot: () => State): void {
    this.#snapshots.checkpoint(snapshot);
  }

  /** Write an intermediate snapshot whatever the settings, and wait for it. */
  async storeNow(snapshot: () => State): Promise<readonly Diagnostic[]> {
    return (await this.#snapshots.writeProven(snapshot)) ?? [sessionClosed];
  }

  /** Count a finished change towards the serial. */
  countChange(): void {
    this.#snapshots.countChange();
  }

  /** Save the latest checkpoint before an immediate exit, unless the final state is already being saved. */
  saveLatest(): Promise<SavedState> {
    return this.#saving ?? this.save(this.#snapshots.currentState);
  }

  /** Write the final state of an apply, and rescue it if that fails. */
  save(state: State, recorder?: ApplyRecorder): Promise<SavedState> {
    const isHalted = (this.#journal?.haltCause.length ?? 0) > 0;
    return this.#saveInTurn(state, { isRepeatable: false, recordMarks: recorder?.(isHalted), recorder });
  }

  /** Write the state of a command that has changed no object. Nothing is rescued, because the command can be repeated. */
  async saveRepeatable(state: State, recordMarks?: MarksRecorder): Promise<readonly Diagnostic[]> {
    return (await this.#saveInTurn(state, { isRepeatable: true, recordMarks })).diagnostics;
  }

  /** Like `saveRepeatable`. It first keeps the previous state, as the options ask. */
  async saveEdit(state: State, sources: readonly MarkedFile[] = []): Promise<readonly Diagnostic[]> {
    if (isReadOnlyMode(this.#parts.project.env)) return [changeRefusal];
    const kept = this.#isClosed ? [] : await this.copies.keep(state);
    return hasErrors(kept) ? kept : [...kept, ...(await saveWithMarks(this, state, sources))];
  }

  /** Wait for pending writes, including those of abandoned work, then release the lock. */
  async close(): Promise<readonly Diagnostic[]> {
    this.#isClosed = true;
    await this.#snapshots.stop();
    await this.#saving;
    await this.#journal?.close();
    const remaining = await this.copies.finish();
    const problems = (await this.#lock?.release(this.#journal?.cleanup)) ?? [];
    await this.#journal?.cleanup;
    return [...this.#notices.splice(0), ...remaining, ...problems];
  }

  async #acquireLock(): Promise<readonly Diagnostic[]> {
    const { project, options, settings } = this.#parts;
    const { lock, signal, onSlowLock, onLockWait } = options;
    if (lock === undefined) return [];
    project.log.trace?.(`backend/local: requesting state lock for workspace ${JSON.stringify(project.workspace)}`);
    const { value, diagnostics } = await HeldLock.acquire(this.#store, {
      ...lock,
      dialect: project.dialect,
      leaseMs: settings.leaseMs,
      writer: this.writer,
      job: jobOfLock(project.env, this.writer),
      notify: this.#notify,
      ...(signal && { signal }),
      ...(onSlowLock && { onSlow: onSlowLock }),
      onWait: onLockWait,
      onSecondBeat: () => {
        this.#earlyRead = this.#recovery.refreshAndList();
        // The failure surfaces where the read is awaited.
        this.#earlyRead.catch(() => {});
      },
    });
    this.#lock = value;
    await this.#earlyRead;
    if (value?.hasHeartbeat !== true) this.#earlyRead = undefined;
    return diagnostics;
  }

  /** If the journal will need it, this shares a round trip with the heartbeat that announces changes. */
  #tryDeletion(expected: ExpectedWork | undefined): Promise<StoreResult<void>> | undefined {
    const { sideObjects } = this.#store;
    const usesBatches = this.#hasSideObjects && this.#parts.settings.remoteJournal === "auto";
    const isDue = usesBatches && expected?.changesObjects === true && this.#lock?.hasHeartbeat === true;
    return isDue && sideObjects !== undefined ? tryDeletion(sideObjects) : undefined;
  }

  /** Read the snapshot, and recover interrupted runs if this session may write or only plans. */
  async #read(): Promise<readonly Diagnostic[]> {
    const { manager } = this;
    const { options } = this.#parts;
    const { problems, listed } = await (this.#earlyRead ?? this.#recovery.refreshAndList());
    if (hasErrors(problems)) return problems;
    const mismatch = await checkStateDialect(this.#parts, manager);
    if (mismatch.length > 0) return mismatch;
    await this.copies.noteExisting(listed);
    if (options.acceptsDamage === true && !manager.exists)
      this.#lastReadable = await findLastReadable(this.history, manager);
    this.#hasSideObjects = batchesIn(listed).kind === "done";
    for (const warning of await this.marks.read(this.#store.sideObjects, listed, this.latest)) this.#notify(warning);
    return [...problems, ...(await this.#recovery.settle(listed, this.#lock !== undefined))];
  }

  #saveInTurn(state: State, options: FinalSave): Promise<SavedState> {
    if (this.#isClosed) return Promise.resolve({ diagnostics: [sessionClosed] });
    if (isReadOnlyMode(this.#parts.project.env)) return Promise.resolve({ diagnostics: [changeRefusal] });
    this.#saving = this.#save(state, this.#saving, options);
    return this.#saving;
  }

  async #save(state: State, previous: Promise<SavedState> | undefined, options: FinalSave): Promise<SavedState> {
    const { project, encryption } = this.#parts;
    const written = await this.#snapshots.writeFinal(state, previous, options);
    const isNew = (cause: Diagnostic) => !written.map(repeatKey).includes(repeatKey(cause));
    const diagnostics = [...this.#notices.splice(0), ...(this.#journal?.haltCause.filter(isNew) ?? []), ...written];
    if (options.isRepeatable || !hasErrors(written)) return { diagnostics };
    const errored = await keepErroredState(project, written, {
      manager: this.manager,
      snapshots: this.#snapshots,
      journal: this.#journal,
      encryption,
    });
    // The journal will bring the new objects into the state, so the copy of the record needs their places.
    const { stored } = this.manager;
    if (stored !== undefined) await this.marks.memberFor(stored, stored, options.recorder?.(true));
    const unrecorded = stored === undefined ? [] : await this.marks.saveCopy();
    return { ...errored, diagnostics: [...diagnostics, ...errored.diagnostics, ...unrecorded] };
  }
}

type FinalSave = FinalWrite & { readonly recorder?: ApplyRecorder | undefined };

const changeRefusal = readOnlyRefusal("change the state");

function notifier({ onNotice }: StateOptions, notices: Diagnostic[]): Notify {
  return onNotice ?? ((warning) => notices.push(warning));
}

const sessionClosed: Diagnostic = {
  severity: "error",
  summary: "State session is closed",
  detail: "The state is no longer locked and may have changed. Open a new session.",
};
