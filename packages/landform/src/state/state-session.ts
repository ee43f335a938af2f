import process from "node:process";
import {
  defaultWorkspace,
  LocalBackend,
  type LocalBackendOptions,
  newLockInfo,
  saveErroredState,
} from "@landform/backends";
import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { Encryption, JournalCipher } from "@landform/encryption";
import type { ApplyJournal } from "@landform/engine";
import {
  acquireStateLock,
  moveRecords,
  releaseStateLock,
  type State,
  type StateFile,
  type StateLocking,
  StateManager,
  type StateStore,
  type StateUse,
} from "@landform/state";
import { backendBlock } from "../backend/backend-block.js";
import { backendDigest } from "../backend/backend-digest.js";
import { createBackend, defaultSettings, openBackend, settingsInUse } from "../backend/open-backend.js";
import type { Project } from "../project.js";
import { type JournalStatus, journalPath, journalStatus } from "./find-journal.js";
import { JournalFile, removeJournal } from "./journal-file.js";
import { type JournalTarget, readReminder, recoverJournal, unreadJournal } from "./recover-journal.js";

export interface StateOptions {
  /** `-state`, `-state-out`, `-backup`. */
  readonly local?: Pick<LocalBackendOptions, "statePath" | "stateOutPath" | "backupPath" | "backupSuffix">;
  /** `local.statePath` names a file to edit even if the configuration has a remote backend. */
  readonly bypassesBackend?: boolean;
  /** Omit to open the state without locking it. */
  readonly lock?: { readonly operation: string; readonly timeoutMs: number };
  /**
   * The state is going to be changed without a lock: the caller vouches that no other run is under way. The journal of a
   * killed run is then recovered, as it is with a lock.
   */
  readonly writesUnlocked?: boolean;
  /** What the state is opened for. A remote workspace may refuse, before it is locked. */
  readonly uses?: readonly StateUse[];
  readonly signal?: AbortSignal;
  /** Called when locking or unlocking is slow enough to tell the user. */
  readonly onSlowLock?: () => void;
}

/** A workspace's lock mechanism, for `force-unlock`. */
export interface FoundLocking {
  readonly locking: StateLocking;
  /** The lock stays when the process that took it is gone. */
  readonly outlivesProcess: boolean;
}

export async function findLocking(project: Project): Promise<WithDiagnostics<FoundLocking | undefined>> {
  const backend = await openBackend(project);
  if (backend.value === undefined) return { value: undefined, diagnostics: backend.diagnostics };
  const { value: store, diagnostics } = await backend.value.open(project.workspace);
  const problems = [...backend.diagnostics, ...diagnostics];
  if (store === undefined) return { value: undefined, diagnostics: problems };
  const { locking } = store;
  if (locking === undefined) return { value: undefined, diagnostics: [...problems, noLocking] };
  return { value: { locking, outlivesProcess: !(backend.value instanceof LocalBackend) }, diagnostics: problems };
}

const noLocking: Diagnostic = { severity: "error", summary: "Locking is disabled for this backend", detail: "" };

/**
 * The result of a save. `stateJson` is set if the state could not be written anywhere, and must be shown to the user.
 */
export interface SavedState {
  readonly diagnostics: readonly Diagnostic[];
  readonly stateJson?: string;
}

/**
 * The state of one run, locked from `open` to `close`. A state that the backend rejects is written to
 * `errored.tfstate`.
 */
export class StateSession {
  readonly manager: StateManager;
  readonly #encryption: Encryption;
  readonly #store: StateStore;
  readonly #dialect: Dialect;
  readonly #directory: string;
  readonly #onSlowLock: (() => void) | undefined;
  readonly #journalTarget: JournalTarget;
  #journalCipher: JournalCipher | undefined;
  #journal: JournalFile | undefined;
  #hasRecovered = false;
  /** The journal of another run that this session has not recovered. */
  #unreadJournal: JournalStatus = "none";
  #journalWarnings: readonly Diagnostic[] = [];
  #lockId: string | undefined;
  #writing: Promise<readonly Diagnostic[]> | undefined;
  /** The last call of `save`, which follows all earlier ones. */
  #saving: Promise<SavedState> | undefined;
  /** `save` has been called since the current apply began. */
  #isFinal = false;
  #isClosed = false;
  readonly #intervalMs: number;
  readonly #signal: AbortSignal | undefined;
  #lastWriteMs = 0;
  #lastWriteEnd: number;
  /** Makes the state as it is, of the last change that is not written yet. */
  #latest: (() => State) | undefined;
  /** Before the first change, and the changes since. */
  #firstSerial = 0;
  #changes = 0;
  /** The serial of the last write, even if it failed. */
  #attemptedSerial = 0;
  #timer: NodeJS.Timeout | undefined;

  private constructor(
    store: StateStore,
    journalTarget: JournalTarget,
    encryption: Encryption,
    project: Project,
    options: StateOptions,
  ) {
    this.#encryption = encryption;
    this.#store = store;
    this.#dialect = project.dialect;
    this.#directory = project.directory;
    this.#onSlowLock = options.onSlowLock;
    this.#intervalMs = persistIntervalMs(project.env);
    this.#lastWriteEnd = store.writesUnchanged ? Number.NEGATIVE_INFINITY : performance.now();
    this.#signal = options.signal;
    options.signal?.addEventListener("abort", () => this.#hurry(), { once: true });
    this.#journalTarget = journalTarget;
    this.manager = new StateManager(store, project.dialect, project.log, encryption.state);
  }

  static async open(project: Project, options: StateOptions): Promise<WithDiagnostics<StateSession | undefined>> {
    const encryption = await usableEncryption(project, options);
    if (encryption.value === undefined) return { value: undefined, diagnostics: encryption.diagnostics };
    const isDetached = options.bypassesBackend === true && (backendBlock(project)?.type ?? "local") !== "local";
    const settings = isDetached ? { value: defaultSettings(), diagnostics: [] } : await settingsInUse(project);
    if (settings.value === undefined) return { value: undefined, diagnostics: settings.diagnostics };
    const backend = await createBackend(settings.value, project, options.local);
    if (backend.value === undefined) return { value: undefined, diagnostics: backend.diagnostics };
    const store = await backend.value.open(isDetached ? defaultWorkspace : project.workspace);
    if (store.value === undefined)
      return { value: undefined, diagnostics: [...backend.diagnostics, ...store.diagnostics] };
    const journal = { file: await journalPath(project, backend.value), backend: await backendDigest(settings.value) };
    const session = new StateSession(store.value, journal, encryption.value, project, options);
    const opening = [...store.diagnostics, ...(options.uses ?? []).flatMap((use) => session.checkUse(use))];
    if (hasErrors(opening)) return { value: undefined, diagnostics: opening };
    if (options.lock !== undefined)
      project.log.trace?.(`backend/local: requesting state lock for workspace ${JSON.stringify(project.workspace)}`);
    const lockProblems = await session.#lock(options);
    if (hasErrors(lockProblems)) return { value: undefined, diagnostics: lockProblems };
    const readProblems = await session.manager.refresh();
    // The backend's journal must not be replayed into another file.
    const recovered = hasErrors(readProblems) || isDetached ? [] : await session.#recover(options);
    const problems = [...encryption.diagnostics, ...opening, ...lockProblems, ...readProblems, ...recovered];
    if (!hasErrors(problems)) return { value: session, diagnostics: problems };
    return { value: undefined, diagnostics: [...readProblems, ...recovered, ...(await session.close())] };
  }

  /** An error if the workspace forbids this use, as one with remote execution does for local runs. */
  checkUse(use: StateUse): readonly Diagnostic[] {
    return this.#store.checkUse?.(use) ?? [];
  }

  /** What the snapshot may lack according to a journal, which a session that only reads leaves alone. */
  get journalWarnings(): readonly Diagnostic[] {
    return this.#journalWarnings;
  }

  async #recover({ lock, writesUnlocked }: StateOptions): Promise<readonly Diagnostic[]> {
    const status = journalStatus(this.#journalTarget.file, this.#dialect);
    if (status === "none") return [];
    if (status === "active" || (lock === undefined && writesUnlocked !== true)) {
      this.#unreadJournal = status;
      this.#journalWarnings =
        status === "reminder"
          ? await readReminder(this.#journalTarget, this.manager, this.#dialect, this.#encryption.journal)
          : [unreadJournal("warning")];
      return [];
    }
    const before = this.manager.serial;
    const diagnostics = await recoverJournal(
      this.#journalTarget,
      this.manager,
      this.#dialect,
      this.#encryption.journal,
    );
    this.#hasRecovered = this.manager.serial !== before;
    return diagnostics;
  }

  /**
   * Whether `file` may replace the snapshot that opening this session recovered from a journal, although their serials are
   * equal. That is so for the `errored.tfstate` of the same run: it has every recovered instance, and also the outputs.
   */
  completesRecovery(file: StateFile): boolean {
    const { lineage, serial, state } = this.manager;
    if (!this.#hasRecovered || file.lineage !== lineage || file.serial !== serial) return false;
    return [...state.resources].every(([address, { resource, instances }]) => {
      const others = file.state.resources.get(address)?.instances;
      return resource.mode !== "managed" || [...instances.keys()].every((key) => others?.has(key));
    });
  }

  /** Call when the workspace has been deleted: its journal must not outlive it into another one of the same name. */
  discardJournal(): void {
    removeJournal(this.#journalTarget.file);
  }

  /** Check the store and obtain the encryption keys before any change is made, so that neither can prevent saving it. */
  async prepareToSave(): Promise<readonly Diagnostic[]> {
    if (this.#isClosed) return [sessionClosed];
    if (this.#unreadJournal === "abandoned") return [unreadJournal("error")];
    const problems = [...((await this.#store.checkWritable?.()) ?? []), ...(await this.#encryption.prepare())];
    if (hasErrors(problems)) return problems;
    const cipher = await this.#encryption.journal?.newCipher();
    if (cipher !== undefined && "kind" in cipher)
      return cipher.diagnostics ?? [{ severity: "error", summary: "Failed to save state", detail: cipher.message }];
    this.#journalCipher = cipher;
    return [];
  }

  /**
   * Begin an apply of a plan with `priorState`. Call `prepareToSave` first. Returns the journal for its changes, unless a
   * concurrent run is using the file.
   */
  startApply(priorState: State): ApplyJournal | undefined {
    const { lineage, serial, state } = this.manager.file();
    this.#firstSerial = serial;
    this.#changes = 0;
    this.#isFinal = false;
    if (this.#unreadJournal === "active") return undefined;
    const { file, backend } = this.#journalTarget;
    const header = [
      { kind: "start", lineage, serial, pid: process.pid, backend } as const,
      ...moveRecords(state, priorState),
    ];
    this.#journal = new JournalFile(file, header, this.#journalCipher);
    return this.#journal;
  }

  /** Schedule an intermediate snapshot. Writes are throttled, and `snapshot` is called when one starts. */
  checkpoint(snapshot: () => State): void {
    // Abandoned work must not start a write beside the final one.
    if (this.#isFinal || this.#isClosed) return;
    this.#latest = snapshot;
    if (this.#writing !== undefined || this.#timer !== undefined) return;
    const waitMs = Math.max(this.#lastWriteEnd + this.#restMs() - performance.now(), this.#initialDelayMs());
    if (waitMs <= 0) this.#writeLatest();
    else if (Number.isFinite(waitMs)) this.#timer = setTimeout(() => this.#writeLatest(), waitMs);
  }

  /** OpenTofu raises the serial once in a short apply, which therefore gets no intermediate snapshot. */
  #initialDelayMs(): number {
    const isFirst = this.manager.serial === this.#firstSerial;
    return isFirst && this.#dialect.name === "tofu" && this.#signal?.aborted !== true ? minimumRestMs : 0;
  }

  /** Local files are cheap to write; with others the tools wait for a while, but not once they are told to stop. */
  #restMs(): number {
    const needed = Math.max(minimumRestMs, restPerWrite * this.#lastWriteMs);
    if (this.#store.writesUnchanged || this.#signal?.aborted === true) return needed;
    return Math.max(needed, this.#intervalMs, this.#store.snapshotIntervalMs ?? 0);
  }

  /** Told to stop: what is not written yet is written now. */
  #hurry(): void {
    if (this.#writing !== undefined) return;
    clearTimeout(this.#timer);
    this.#writeLatest();
  }

  /** Count a finished change towards the serial. */
  countChange(): void {
    this.#changes++;
  }

  #writeLatest(): void {
    this.#timer = undefined;
    const snapshot = this.#latest;
    if (snapshot === undefined) return;
    this.#latest = undefined;
    this.manager.setState(snapshot());
    const started = performance.now();
    this.#writing = this.#persist(this.#changes).finally(() => {
      this.#lastWriteEnd = performance.now();
      this.#lastWriteMs = this.#lastWriteEnd - started;
      this.#writing = undefined;
      if (this.#latest !== undefined) this.checkpoint(this.#latest);
    });
  }

  /** Every changed snapshot gets a new serial. In a local file, Terraform also raises it for each of `steps`. */
  #persist(steps: number): Promise<readonly Diagnostic[]> {
    const countsSteps = this.#dialect.name === "terraform" && this.#store.writesUnchanged;
    return this.manager.persist({
      minimumSerial: countsSteps ? this.#firstSerial + steps : 0,
      onWrite: (serial) => {
        this.#attemptedSerial = serial;
        this.#journal?.saving(serial);
      },
    });
  }

  /** Save the latest checkpoint before an immediate exit, unless the final state is already being saved. */
  saveLatest(): Promise<SavedState> {
    if (this.#isFinal && this.#saving !== undefined) return this.#saving;
    return this.save(this.#latest?.() ?? this.manager.state);
  }

  /** Write the final state. */
  save(state: State): Promise<SavedState> {
    if (this.#isClosed) return Promise.resolve({ diagnostics: [sessionClosed] });
    this.#isFinal = true;
    this.#saving = this.#save(state, this.#saving);
    return this.#saving;
  }

  #cancelCheckpoint(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#latest = undefined;
  }

  async #save(state: State, previous: Promise<SavedState> | undefined): Promise<SavedState> {
    const savedChanges = this.#journal?.changes ?? 0;
    this.#cancelCheckpoint();
    await this.#writing;
    await previous;
    this.manager.setState(state);
    const diagnostics = await this.#persist(this.#changes === 0 ? 0 : this.#changes + 1);
    if (!hasErrors(diagnostics)) {
      this.#journal?.finish(savedChanges);
      return { diagnostics };
    }
    const errored = await saveErroredState(this.#erroredFile(), this.#directory, this.#dialect, this.#encryption.state);
    return { ...errored, diagnostics: [...diagnostics, ...errored.diagnostics] };
  }

  /** `state push` must find this newer than the stored snapshot, and than one recovered from a partial journal. */
  #erroredFile(): StateFile {
    const file = this.manager.file();
    // A failed write has already raised the serial, except for a local file.
    const serial = Math.max(this.#attemptedSerial, file.serial + (this.#store.writesUnchanged ? 1 : 0));
    return { ...file, serial: this.#journal?.isPartial === true ? serial + 1 : serial };
  }

  /** Wait for pending writes, including those of abandoned work, then release the lock. */
  async close(): Promise<readonly Diagnostic[]> {
    this.#isClosed = true;
    this.#cancelCheckpoint();
    await this.#writing;
    await this.#saving;
    this.#journal?.close();
    const id = this.#lockId;
    const { locking } = this.#store;
    if (id === undefined || locking === undefined) return [];
    this.#lockId = undefined;
    return releaseStateLock(locking, id, {
      dialect: this.#dialect,
      ...(this.#onSlowLock && { onSlow: this.#onSlowLock }),
    });
  }

  async #lock({ lock, signal }: StateOptions): Promise<readonly Diagnostic[]> {
    const { locking } = this.#store;
    if (lock === undefined || locking === undefined) return [];
    const { value, diagnostics } = await acquireStateLock(locking, newLockInfo(lock.operation, this.#dialect), {
      dialect: this.#dialect,
      timeoutMs: lock.timeoutMs,
      ...(signal && { signal }),
      ...(this.#onSlowLock && { onSlow: this.#onSlowLock }),
    });
    this.#lockId = value;
    return diagnostics;
  }
}

/** Where the state is locked it may be written, so the keys are made while that is all that can go wrong. */
async function usableEncryption(
  { encryption }: Project,
  { lock }: StateOptions,
): Promise<WithDiagnostics<Encryption | undefined>> {
  const found = await encryption();
  const problems = lock === undefined ? [] : ((await found.value?.prepare()) ?? []);
  return hasErrors(problems) ? { value: undefined, diagnostics: problems } : found;
}

const sessionClosed: Diagnostic = {
  severity: "error",
  summary: "State session is closed",
  detail: "The state is no longer locked and may have changed. Open a new session.",
};

/** Intermediate snapshots take at most a tenth of the time. */
const restPerWrite = 10;
const minimumRestMs = 200;

/** Seconds between intermediate snapshots of states that are not local files; never fewer than 20. */
function persistIntervalMs({ TF_STATE_PERSIST_INTERVAL: given = "" }: Project["env"]): number {
  return 1000 * Math.max(20, /^\d+$/.test(given) ? Number(given) : 0);
}
