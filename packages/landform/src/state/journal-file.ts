import {
  closeSync,
  fdatasync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  writeSync,
} from "node:fs";
import path from "node:path";
import { formatAbsResourceInstance } from "@landform/addrs";
import type { JournalCipher } from "@landform/encryption";
import type { ApplyJournal, ObjectChange, ProviderOperation } from "@landform/engine";
import type { JournalRecord } from "@landform/state";
import { JournalWriter } from "./journal-text.js";

/** A journal holds what the state holds, secrets too. */
const ownerOnly = 0o600;

/**
 * The journal of one run on disk. A record is with the operating system when a call returns, so nothing is lost when
 * this process dies; on its way to the disk, where a power failure finds it, it is a few milliseconds later.
 */
export class JournalFile implements ApplyJournal {
  readonly #file: string;
  readonly #header: readonly JournalRecord[];
  readonly #writer: JournalWriter;
  readonly #open = new Set<string>();
  /** An end adds nothing to the state, so it goes with the next record, or alone before the event loop goes on. */
  readonly #ends: JournalRecord[] = [];
  #areEndsDue = false;
  #descriptor: number | undefined;
  #changes = 0;
  #isStopped = false;
  #isSyncing = false;
  #isSynced = true;

  /** The file is created, starting with `header`, when the first record is written. It replaces an older journal. */
  constructor(file: string, header: readonly JournalRecord[], cipher?: JournalCipher) {
    this.#file = file;
    this.#writer = new JournalWriter(cipher);
    this.#header = header;
  }

  /** The number of object changes so far. */
  get changes(): number {
    return this.#changes;
  }

  /** The file exists, but a failed write ended it early. */
  get isPartial(): boolean {
    return this.#isStopped && this.#descriptor !== undefined;
  }

  begin(operation: ProviderOperation): void {
    this.#open.add(nameOf(operation));
    this.#write({ kind: "begin", ...operation });
  }

  change({ address, deposedKey, object, provider, providerKey }: ObjectChange): void {
    this.#changes++;
    this.#write(
      object === undefined
        ? { kind: "gone", address, deposedKey }
        : { kind: "object", address, deposedKey, object, provider: { config: provider, key: providerKey } },
    );
  }

  end(operation: ProviderOperation): void {
    const { address, deposedKey } = operation;
    if (!this.#open.delete(nameOf(operation))) return;
    this.#ends.push({ kind: "end", address, deposedKey });
    if (this.#areEndsDue) return;
    this.#areEndsDue = true;
    process.nextTick(() => {
      this.#areEndsDue = false;
      this.#write();
    });
  }

  /** A snapshot with this serial is about to be written. */
  saving(serial: number): void {
    if (this.#descriptor !== undefined) this.#write({ kind: "saving", serial });
  }

  /**
   * Delete the journal if the first `savedChanges` are all that happened. After a second interrupt, calls can still be
   * running, or have finished while the state was being saved.
   */
  finish(savedChanges: number): void {
    if (this.#descriptor === undefined || this.#open.size > 0 || this.#changes > savedChanges) return;
    removeJournal(this.#file);
    this.close();
  }

  /** Stop writing and leave the file for the next run to recover. */
  close(): void {
    this.#write();
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
    this.#isStopped = true;
  }

  /**
   * On a full disk or in a folder that is read-only the run goes on without a journal: it only helps when a run is
   * killed, and what was done so far must still get into the state.
   */
  #write(record?: JournalRecord): void {
    const records = this.#ends.splice(0);
    if (record !== undefined) records.push(record);
    if (this.#isStopped || records.length === 0) return;
    try {
      this.#descriptor ??= createJournal(this.#file, this.#header, this.#writer);
      writeWhole(this.#descriptor, records.map((each) => this.#writer.format(each)).join(""));
    } catch {
      this.#isStopped = true;
      return;
    }
    this.#isSynced = false;
    this.#sync();
  }

  /** One at a time: all that is written meanwhile goes with the next. */
  #sync(): void {
    const descriptor = this.#descriptor;
    if (this.#isSyncing || this.#isSynced || descriptor === undefined) return;
    this.#isSyncing = true;
    this.#isSynced = true;
    fdatasync(descriptor, () => {
      this.#isSyncing = false;
      this.#sync();
    });
  }
}

/** A record cut short ends what can be read of the journal, so nothing may follow it. */
function writeWhole(descriptor: number, lines: string): void {
  if (writeSync(descriptor, lines) < Buffer.byteLength(lines)) throw new Error("the disk is full");
}

function nameOf({ address, deposedKey }: ProviderOperation): string {
  return `${formatAbsResourceInstance(address)} ${deposedKey ?? ""}`;
}

/** The text of a journal that a killed run left; `undefined`: there is none. */
export function readJournalFile(file: string): string | undefined {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return undefined;
  }
}

/** Keep on record what is still open, and nothing else. */
export function rewriteJournal(file: string, records: readonly JournalRecord[], cipher?: JournalCipher): void {
  closeSync(createJournal(file, records, new JournalWriter(cipher)));
}

/** Replace `file` atomically with a journal of `records`, and return its open descriptor. */
function createJournal(file: string, records: readonly JournalRecord[], writer: JournalWriter): number {
  mkdirSync(path.dirname(file), { recursive: true });
  const staged = `${file}.new`;
  const descriptor = openSync(staged, "w", ownerOnly);
  try {
    for (const record of records) writeWhole(descriptor, writer.format(record));
    renameSync(staged, file);
    return descriptor;
  } catch (error) {
    closeSync(descriptor);
    rmSync(staged, { force: true });
    throw error;
  }
}

export function removeJournal(file: string): void {
  try {
    rmSync(file, { force: true });
    rmdirSync(path.dirname(file));
  } catch {
    // Other workspaces have journals there, or the directory has become read-only. The state is saved either way.
  }
}
