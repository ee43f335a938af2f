import { type Diagnostic, hasErrors, type Log, noBytes, silentLog, type WithDiagnostics } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { checkImport } from "./check-import.js";
import { type Damage, isDamage } from "./damage.js";
import { GuardedWriter } from "./guarded-writer.js";
import type { CarriedJournal } from "./journal/carried-journal.js";
import {
  type RecoveryTaint,
  recordedTaints,
  remainingTaints,
  taintsAt,
  withTaints,
} from "./journal/recovery-taints.js";
import { snapshotDigest } from "./journal/snapshot-digest.js";
import { isEncryptedState } from "./read-state-file.js";
import { withoutSettledCreates } from "./records/unknown-creates.js";
import type { State, StateFile } from "./state.js";
import { type EncryptionProblem, isEncryptionProblem, type StateEncryption } from "./state-encryption.js";
import type { StateStore } from "./state-store.js";
import { statesEqual } from "./states-equal.js";
import { decodeSnapshot, encodeSnapshot, encryptionErrors } from "./stored-snapshot.js";
import { emptyState } from "./working-state.js";
import { unstorableOutputs } from "./write-state-file.js";

interface PersistOptions {
  /** The state and its serial come from another store; see `StateStore.writesUnchanged`. */
  readonly isCopy?: boolean;
  /** Raise the serial even if the state is unchanged, which makes all earlier plans stale. */
  readonly raisesSerial?: boolean;
  /** The lowest serial for a state that has changed since it was read. */
  readonly minimumSerial?: number;
  /** The release to name as the writer, in place of the dialect's. */
  readonly terraformVersion?: string | undefined;
  /** The encoded note of the run whose changes these are, if that is not this one. Empty if it has none. */
  readonly note?: string;
  /** Called with the snapshot just before it is written. */
  readonly onWrite?: (serial: number, file: StateFile) => void;
  /** See `SnapshotDetails.isDispensable`. */
  readonly isDispensable?: boolean;
  readonly recordMarks?: MarksRecorder | undefined;
}

/** Computes the record of marks for `next`, which replaces `base`. The result is undefined if the record stays as it is. */
export type MarksRecorder = (next: StateFile, base: StateFile | undefined) => Promise<string | undefined>;

/** Keeps the record of marks, whose content a manager does not know. */
interface MarksHooks {
  /** The `marks` of `next`. If that is the same version as `base`, a different result causes a write. */
  memberFor(next: StateFile, base: StateFile | undefined, recorder?: MarksRecorder): Promise<string | undefined>;
  /** Called when the snapshot of the last `memberFor` is stored, or needs no write. Returns warnings. */
  saveCopy(): Promise<readonly Diagnostic[]>;
}

/** How a manager has written the state. */
interface WrittenState {
  /** The snapshot that it found was encrypted in another way. */
  readonly hasNewEncryption: boolean;
}

/**
 * The state of one workspace during a run: what was read, what it is now, and what is in the store. Keeps lineage and
 * serial by the rules of the reference tools, so that they and we can take turns.
 */
export class StateManager {
  readonly #store: StateStore;
  readonly #dialect: Dialect;
  readonly #log: Log;
  readonly #encryption: StateEncryption | undefined;
  /** What is stored is to be encrypted in another way than it is. */
  #isOldEncryption = false;
  /** `replace` was forced, and its snapshot is not stored yet. */
  #isForced = false;
  /** As in the store; undefined when there is nothing. */
  #stored: StateFile | undefined;
  #damage: Damage | undefined;
  #wasCompact = false;
  #storedBytes = 0;
  #current: StateFile | undefined;
  /** What was there first, until it is backed up. */
  #unsaved: StateFile | undefined;
  /** The bytes of `#unsaved`, if they can serve as its backup: unencrypted, and written by this version. */
  #unsavedBytes: Uint8Array | undefined;

  #written: WrittenState | undefined;
  /** Every snapshot records those that remain, even if its state comes from an older file or plan. */
  #recoveryTaints: readonly RecoveryTaint[] = [];

  /** Only for stores that other machines reach. */
  #guard: GuardedWriter | undefined;
  /** The ID of the apply that writes. */
  #run: string | undefined;
  /** Without these, a snapshot keeps the record that it was read with. */
  marksHooks: MarksHooks | undefined;

  /** Without `encryption`, what is stored is in the clear. */
  constructor(store: StateStore, dialect: Dialect, log: Log = silentLog, encryption?: StateEncryption) {
    this.#store = store;
    this.#dialect = dialect;
    this.#log = log;
    this.#encryption = encryption;
    this.#guard = this.#newGuard();
  }

  /**
   * Read the latest snapshot and forget changes that are not persisted. On errors the state is empty. With `acceptsDamage`,
   * a damaged snapshot is no error: it counts as none, and `damage` describes it.
   */
  async refresh({ acceptsDamage = false } = {}): Promise<readonly Diagnostic[]> {
    const { value: stored, diagnostics } = await this.#store.read(acceptsDamage ? { acceptsDamage } : undefined);
    const read = await decodeSnapshot(stored, this.#dialect, this.#encryption);
    const problems = [...diagnostics, ...read.diagnostics];
    const errors = problems.filter(({ severity }) => severity === "error");
    const isDamaged = acceptsDamage && errors.length > 0 && errors.every(isDamage);
    this.#damage = isDamaged ? { bytes: stored ?? noBytes, problems: errors, file: read.value?.file } : undefined;
    this.#stored = errors.length === 0 ? read.value?.file : undefined;
    this.#storedBytes = stored?.length ?? 0;
    this.#wasCompact = new TextDecoder().decode(stored?.subarray(0, 2)) === '{"';
    this.#isOldEncryption = read.value?.isOldEncryption ?? false;
    this.#guard = this.#newGuard(stored);
    this.#logRead();
    this.#isForced = false;
    this.#current = this.#stored;
    this.#recoveryTaints = recordedTaints(this.state);
    this.#unsaved = this.#stored;
    const isCurrent = this.#encryption === undefined && this.#stored?.terraformVersion === this.#dialect.version;
    this.#unsavedBytes = isCurrent && this.#store.writeBackup !== undefined ? stored : undefined;
    return isDamaged ? [] : problems;
  }

  /** What `refresh` has accepted in place of a snapshot, until that is replaced. */
  get damage(): Damage | undefined {
    return this.#damage;
  }

  #newGuard(bytes?: Uint8Array): GuardedWriter | undefined {
    if (this.#store.writesUnchanged) return undefined;
    const decode = async (stored: Uint8Array) => (await this.decode(stored)).value;
    const read = this.#stored && bytes && { file: this.#stored, bytes };
    return new GuardedWriter(this.#store, decode, read ?? (this.#damage && { bytes: this.#damage.bytes }));
  }

  /** Decrypt and parse a snapshot as this manager stores them. */
  async decode(snapshot: Uint8Array): Promise<WithDiagnostics<StateFile | undefined>> {
    const { value, diagnostics } = await decodeSnapshot(snapshot, this.#dialect, this.#encryption);
    return { value: value?.file, diagnostics };
  }

  /** The stored snapshot, encrypted as the next one will be. The value is undefined if there is none, and after an error. */
  async encodeStored(): Promise<WithDiagnostics<Uint8Array | undefined>> {
    const encoded = this.#stored && (await this.#encrypt(this.#stored));
    if (encoded && isEncryptionProblem(encoded)) return { value: undefined, diagnostics: encryptionErrors(encoded) };
    return { value: encoded, diagnostics: [] };
  }

  /** Undefined until `persist` has succeeded, which includes finding nothing to write. */
  get written(): WrittenState | undefined {
    return this.#written;
  }

  /** Name the apply that writes from now on, so that a snapshot recovered from its own journal is no conflict. */
  setRun(id: string): void {
    this.#run = id;
    if (this.#guard !== undefined) this.#guard.run = id;
  }

  /** The serial of a snapshot that another run was seen to have recovered from this run's journal, or else -1. */
  get recoveredSerial(): number {
    return this.#guard?.recoveredSerial ?? -1;
  }

  /** Errors if a shared store cannot be read, or another run has written to it since `refresh`. */
  async checkUnchanged(): Promise<readonly Diagnostic[]> {
    return this.#guard?.check() ?? [];
  }

  get state(): State {
    return this.#current?.state ?? emptyState;
  }

  /** The journal that the snapshot carries. It stays through changes of the state. */
  get journal(): CarriedJournal | undefined {
    return this.#current?.journal;
  }

  /** Change the carried journal; nothing is written before `persist`. */
  setJournal(journal: CarriedJournal | undefined): void {
    this.#current = { ...this.file(), journal };
  }

  /** The addresses of the objects that are tainted only because they were recovered from a run that may be alive. */
  get recoveryTaints(): readonly string[] {
    return remainingTaints(this.#recoveryTaints, this.state).map(({ address }) => address);
  }

  /** Change that list; nothing is written before `persist`. An object leaves it by itself once it is not tainted. */
  setRecoveryTaints(addresses: readonly string[]): void {
    this.#recoveryTaints = taintsAt(addresses, this.state);
  }

  /** The snapshot that was last read or written. */
  get stored(): StateFile | undefined {
    return this.#stored;
  }

  /** Whether the snapshot that was last read had no indentation. Only OpenTofu writes such snapshots. */
  get wasCompact(): boolean {
    return this.#wasCompact;
  }

  /** The serial of the snapshot that was last read or written. */
  get storedSerial(): number {
    return this.#stored?.serial ?? 0;
  }

  /** The size of the snapshot that was last read or written. */
  get storedBytes(): number {
    return this.#storedBytes;
  }

  /** Did the store have a snapshot? */
  get exists(): boolean {
    return this.#stored !== undefined;
  }

  /** Lineage is empty and serial 0 while there is no snapshot. */
  get serial(): number {
    return this.#current?.serial ?? 0;
  }
  get lineage(): string {
    return this.#current?.lineage ?? "";
  }

  /** The state with its place in history, as `persist` would write it but for a higher serial. */
  file(): StateFile {
    this.#current ??= { terraformVersion: "", serial: 0, lineage: crypto.randomUUID(), state: emptyState };
    return { ...this.#current, terraformVersion: this.#dialect.version };
  }

  /** Change the state; nothing is written before `persist`. */
  setState(state: State): void {
    this.#current = { ...this.file(), state };
  }

  /**
   * Take over a snapshot with its serial and lineage, as migration and `state push` do. The answer is why it may not
   * take the place of the one that is stored; `force` takes it anyway.
   */
  replace(file: StateFile, { force = false } = {}): string | undefined {
    const problem = force ? undefined : checkImport(file, this.#stored);
    if (problem === undefined) {
      this.#current = file;
      this.#recoveryTaints = [...this.#recoveryTaints, ...recordedTaints(file.state)];
    }
    this.#isForced = force;
    return problem;
  }

  /**
   * Write the state to the store. The serial rises when it differs from what is stored, and before the first such
   * write the snapshot that was there is backed up.
   */
  async persist(options: PersistOptions = {}): Promise<readonly Diagnostic[]> {
    const { isCopy = false, raisesSerial = false, minimumSerial = 0, onWrite, isDispensable = false } = options;
    this.#recoveryTaints = remainingTaints(this.#recoveryTaints, this.state);
    const state = withTaints(withoutSettledCreates(this.state), this.#recoveryTaints);
    const file = { ...this.file(), state, terraformVersion: options.terraformVersion || this.#dialect.version };
    const differs =
      this.#stored === undefined ||
      file.journal !== this.#stored.journal ||
      !statesEqual(file.state, this.#stored.state);
    // Where the store is not written without need, another encryption is a change like any other.
    const changed = differs || raisesSerial || (this.#isOldEncryption && !this.#store.writesUnchanged);
    const isUnchanged = !changed && !this.#store.writesUnchanged && isSamePlace(file, this.#stored);
    if (isUnchanged && (await this.#withMarks(file, options)).marks === this.#stored?.marks) {
      this.#written ??= { hasNewEncryption: false };
      return this.marksHooks?.saveCopy() ?? [];
    }
    const backupDiagnostics = await this.#backUpBefore(file);
    if (hasErrors(backupDiagnostics)) return backupDiagnostics;
    const hasChanged =
      changed || !this.#store.writesUnchanged || (this.#stored !== undefined && this.#unsaved === undefined);
    const serial = this.#isNextInHistory(file, changed, isCopy) ? file.serial + 1 : file.serial;
    const numbered = { ...file, serial: hasChanged ? Math.max(serial, minimumSerial) : serial };
    const next = await this.#withMarks(this.#withDigest(numbered), options);
    this.#log.trace?.(serialMessage(file, next));
    const encrypted = await this.#encrypt(next);
    if (isEncryptionProblem(encrypted)) return encryptionErrors(encrypted);
    onWrite?.(next.serial, next);
    const isEncrypted = this.#encryption !== undefined && isEncryptedState(encrypted);
    const diagnostics = await (this.#guard ?? this.#store).write(encrypted, {
      file: next,
      isForced: this.#isForced,
      isEncrypted,
      ...(isDispensable && { isDispensable }),
      ...(options.note !== undefined && { note: options.note }),
    });
    if (typeof diagnostics === "number") return this.persist({ ...options, minimumSerial: diagnostics + 1 });
    // After an error too: when it is kept elsewhere then, it must be newer than what is stored.
    if (!hasErrors(diagnostics) || !this.#store.writesUnchanged) this.#current = next;
    if (hasErrors(diagnostics)) return diagnostics;
    this.#written = { hasNewEncryption: this.#isOldEncryption || this.#written?.hasNewEncryption === true };
    this.#isOldEncryption = false;
    this.#isForced = false;
    this.#stored = next;
    this.#damage = undefined;
    this.#storedBytes = encrypted.length;
    return [...unstorableOutputs(next.state), ...diagnostics, ...((await this.marksHooks?.saveCopy()) ?? [])];
  }

  /** A local file carries no record, so that it has the same bytes as Terraform's. */
  async #withMarks(file: StateFile, { recordMarks }: PersistOptions): Promise<StateFile> {
    const marks = this.marksHooks ? await this.marksHooks.memberFor(file, this.#stored, recordMarks) : file.marks;
    return { ...file, marks: this.#store.writesUnchanged ? undefined : marks };
  }

  #withDigest(file: StateFile): StateFile {
    const { journal } = file;
    if (journal?.run === undefined || journal.run.id !== this.#run) return file;
    return { ...file, journal: { ...journal, run: { ...journal.run, digest: snapshotDigest(file) } } };
  }

  /** As it is stored: files on disk are laid out for people. */
  #encrypt(file: StateFile): Promise<Uint8Array | EncryptionProblem> {
    return encodeSnapshot(file, this.#dialect, this.#encryption, this.#store.writesUnchanged ? "indented" : "compact");
  }

  #logRead(): void {
    const stored = this.#stored;
    this.#log.trace?.(
      stored === undefined
        ? "statemgr: read nil snapshot"
        : `statemgr: read snapshot with lineage ${JSON.stringify(stored.lineage)} serial ${stored.serial}`,
    );
  }

  /** The first snapshot of all gets serial 1, but one that was brought from elsewhere keeps its own. */
  #isNextInHistory(file: StateFile, changed: boolean, isCopy: boolean): boolean {
    if (this.#stored === undefined) return file.serial === 0 && !isCopy;
    return this.#store.writesUnchanged ? changed && !isCopy : true;
  }

  async #backUpBefore(file: StateFile): Promise<readonly Diagnostic[]> {
    const previous = this.#unsaved;
    if (previous === undefined || this.#store.writeBackup === undefined) return [];
    if (statesEqual(file.state, previous.state)) return [];
    const backup = { ...previous, terraformVersion: this.#dialect.version };
    const encrypted = this.#unsavedBytes ?? (await this.#encrypt(backup));
    const diagnostics = isEncryptionProblem(encrypted)
      ? encryptionErrors(encrypted)
      : await this.#store.writeBackup(encrypted);
    if (hasErrors(diagnostics)) return diagnostics;
    this.#unsaved = undefined;
    this.#unsavedBytes = undefined;
    return diagnostics;
  }
}

function serialMessage({ serial }: StateFile, next: StateFile): string {
  return next.serial === serial
    ? "statemgr: no state changes since last snapshot"
    : `statemgr: state has changed since last snapshot, so incrementing serial to ${next.serial}`;
}

function isSamePlace(a: StateFile, b: StateFile | undefined): boolean {
  return a.serial === b?.serial && a.lineage === b.lineage;
}
