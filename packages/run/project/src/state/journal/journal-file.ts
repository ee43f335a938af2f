import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  fdatasync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
} from "node:fs";
import path from "node:path";
import { fileProblem } from "@landform/diagnostics";
import type { JournalCipher } from "@landform/encryption";
import type { JournalRecord } from "@landform/state";
import { writeToDescriptor } from "@landform/system";
import { JournalWriter } from "./journal-text.js";

/** A journal holds what the state holds, secrets too. */
const ownerOnly = 0o600;

/**
 * The journal of one run on disk. A record has reached the operating system when `append` returns, so it survives the
 * process. It survives a power failure a few milliseconds later.
 */
export class JournalFile {
  readonly #file: string;
  readonly #header: JournalRecord[];
  readonly #writer: JournalWriter;
  readonly #onFailure: (problem: string) => void;
  /** An end adds nothing to the state, so it goes with the next record, or alone before the event loop goes on. */
  readonly #ends: JournalRecord[] = [];
  #areEndsDue = false;
  #descriptor: number | undefined;
  #isStopped = false;
  #isSyncing = false;
  #isSynced = true;

  /**
   * The file is created, starting with `header`, when the first record is written. It replaces an older journal.
   * Nothing is written after a failure.
   */
  constructor(
    file: string,
    header: readonly JournalRecord[],
    cipher: JournalCipher | undefined,
    onFailure: (problem: string) => void,
  ) {
    this.#file = file;
    this.#writer = new JournalWriter(cipher);
    this.#header = [...header];
    this.#onFailure = onFailure;
  }

  /** The file exists, but a failed write ended it early. */
  get isPartial(): boolean {
    return this.#isStopped && this.#descriptor !== undefined;
  }

  append(record: JournalRecord): void {
    if (record.kind !== "end") {
      this.#write(record);
      return;
    }
    this.#ends.push(record);
    if (this.#areEndsDue) return;
    this.#areEndsDue = true;
    process.nextTick(() => {
      this.#areEndsDue = false;
      this.#write();
    });
  }

  /** Record a snapshot. That alone is no reason to create the file. */
  saving(record: Extract<JournalRecord, { kind: "saving" }>): void {
    if (this.#descriptor === undefined) this.#header.push(record);
    else this.#write(record);
  }

  /** Stop writing, and delete the file if this run created it. */
  remove(): void {
    if (this.#descriptor !== undefined) removeJournal(this.#file);
    this.#isStopped = true;
    this.close();
  }

  /** Stop writing and leave the file for the next run to recover. */
  close(): void {
    this.#write();
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
    this.#isStopped = true;
  }

  #write(record?: JournalRecord): void {
    const records = this.#ends.splice(0);
    if (record !== undefined) records.push(record);
    if (this.#isStopped || records.length === 0) return;
    try {
      this.#descriptor ??= createJournal(
        this.#file,
        this.#header.map((each) => this.#writer.format(each)),
      );
      writeToDescriptor(this.#descriptor, records.map((each) => this.#writer.format(each)).join(""));
    } catch (error) {
      this.#isStopped = true;
      this.#onFailure(fileProblem(error, this.#file));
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

/** The text of a journal that a killed run left; `undefined`: there is none. */
export function readJournalFile(file: string): string | undefined {
  try {
    return existsSync(file) ? readFileSync(file, "utf8") : undefined;
  } catch {
    return undefined;
  }
}

/** Why `readJournalFile` has found nothing, if there is such a file. */
export function journalFileProblem(file: string): string | undefined {
  try {
    if (existsSync(file)) accessSync(file, constants.R_OK);
    return undefined;
  } catch (error) {
    return fileProblem(error);
  }
}

/** Keep on record what is still open, and nothing else. */
export function rewriteJournal(file: string, records: readonly JournalRecord[], cipher?: JournalCipher): void {
  const writer = new JournalWriter(cipher);
  closeSync(
    createJournal(
      file,
      records.map((record) => writer.format(record)),
    ),
  );
}

/** Give a journal to the state of another `backendDigest`. Its first line is never encrypted. Returns the reason if it fails. */
export function moveJournal(source: string, target: string, backend: string | undefined): string | undefined {
  try {
    const text = readFileSync(source, "utf8");
    const lineEnd = text.indexOf("\n");
    const start = JSON.stringify({ ...JSON.parse(text.slice(0, lineEnd)), backend });
    closeSync(createJournal(target, [start, text.slice(lineEnd)]));
    if (source !== target) removeJournal(source);
    return undefined;
  } catch (error) {
    return fileProblem(error);
  }
}

/** Replace `file` atomically with these lines, and return its open descriptor. */
function createJournal(file: string, lines: readonly string[]): number {
  mkdirSync(path.dirname(file), { recursive: true });
  const staged = `${file}.new`;
  const descriptor = openSync(staged, "w", ownerOnly);
  try {
    for (const line of lines) writeToDescriptor(descriptor, line);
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
    // A journal beside its state has another extension, and is in the user's directory.
    if (/\.jsonl(?:\.\w+\.pending)?$/.test(file)) rmdirSync(path.dirname(file));
  } catch {
    // Other workspaces have journals there, or the directory has become read-only. The state is saved either way.
  }
}
