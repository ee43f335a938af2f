import { closeSync, openSync, type Stats } from "node:fs";
import { readFile, stat } from "node:fs/promises";
import { dirname } from "node:path";
import { codeOf, type Diagnostic, fileProblem, type Log, silentLog, type WithDiagnostics } from "@landform/diagnostics";
import { makeDirectory } from "@landform/diagnostics/node";
import type {
  LockAttempt,
  LockInfo,
  LockStatus,
  StateLocking,
  StateStore,
  StoreResult,
  UnlockResult,
} from "@landform/state";
import { checkWritable, isStream } from "@landform/system";
import { isLockInUse, tryExclusiveLock } from "./exclusive-lock.js";
import { readLockInfo, removeLockInfo, writeLockInfo } from "./lock-info-file.js";
import { type PosixLock, tryPosixLock } from "./posix-lock.js";
import { removeFile } from "./remove-file.js";
import { readSnapshot, recoverSnapshot, writeSnapshot } from "./snapshot-file.js";
import { releaseWindowsLock, tryWindowsLock } from "./windows-lock.js";

export interface LocalStatePaths {
  /** Where the first snapshot is read; after a write, `writePath` is. */
  readonly readPath: string;
  readonly writePath: string;
  /** None: no backup is kept. */
  readonly backupPath?: string;
}

/** A state file on disk, locked as Terraform and OpenTofu lock theirs. */
export class LocalStateStore implements StateStore, StateLocking {
  readonly writesUnchanged = true;
  readonly locking: StateLocking = this;
  readonly endsWithProcess = true;
  readonly writeBackup?: (snapshot: Uint8Array) => Promise<readonly Diagnostic[]>;
  readonly #paths: LocalStatePaths;
  readonly #log: Log;
  #readPath: string;
  /** The content of `writePath` as we know it. */
  #base: Uint8Array | undefined;
  #held: HeldLock | undefined;
  /** The content of `readPath` if that is a pipe, which can be read only once. */
  #streamed: Uint8Array | undefined;
  readonly #streams = new Map<string, boolean>();

  constructor(paths: LocalStatePaths, log: Log = silentLog) {
    this.#paths = paths;
    this.#log = log;
    this.#readPath = paths.readPath;
    const { backupPath } = paths;
    if (backupPath === undefined) return;
    this.writeBackup = (snapshot) => {
      log.trace?.(`statemgr.Filesystem: creating backup snapshot at ${backupPath}`);
      return writeBackup(backupPath, snapshot);
    };
  }

  async read(): Promise<WithDiagnostics<Uint8Array | undefined>> {
    this.#log.trace?.(`statemgr.Filesystem: reading latest snapshot from ${this.#readPath}`);
    try {
      if (await this.#isStream(this.#readPath)) this.#streamed ??= await readFile(this.#readPath);
      const content = this.#streamed ?? (await readSnapshot(this.#readPath));
      if (this.#readPath === this.#paths.writePath) this.#base = content;
      return { value: content, diagnostics: [] };
    } catch (error) {
      const advice =
        codeOf(error) === "EBUSY" ? ". Another run probably holds its lock. Try again when that has ended." : "";
      return {
        value: undefined,
        diagnostics: [problem("Error loading state", fileProblem(error, this.#readPath) + advice)],
      };
    }
  }

  async checkWritable(): Promise<readonly Diagnostic[]> {
    const { readPath, writePath, backupPath } = this.#paths;
    if (readPath === writePath && (await statusOf(writePath))?.isFIFO()) {
      return [notWritable(`${writePath} is a pipe`, "Name a file for the new state with -state-out.")];
    }
    const state = await writeProblem(writePath);
    if (state !== undefined) return [notWritable(state, "Make the state file writable, or choose another path.")];
    const needsBackup = backupPath !== undefined && ((await statusOf(readPath))?.size ?? 0) > 0;
    const backup = needsBackup ? await writeProblem(backupPath) : undefined;
    if (backup === undefined) return [];
    return [
      notWritable(backup, "Choose another place for the backup with -backup=PATH, or turn it off with -backup=-."),
    ];
  }

  async write(snapshot: Uint8Array): Promise<readonly Diagnostic[]> {
    const path = this.#paths.writePath;
    this.#log.trace?.(`statemgr.Filesystem: writing snapshot at ${path}`);
    try {
      if (!(await this.#stillHeld())) return [problem("Failed to save state", lostLockDetail(path))];
      await writeSnapshot(path, { content: snapshot, base: this.#base });
      this.#base = snapshot;
      this.#readPath = path;
      this.#streamed = (await this.#isStream(path)) ? snapshot : undefined;
      return [];
    } catch (error) {
      return [problem("Failed to save state", `Error saving state: ${fileProblem(error)}`)];
    }
  }

  async tryLock(info: LockInfo): Promise<LockAttempt> {
    const path = this.#paths.writePath;
    if (this.#held !== undefined) return { kind: "failed", message: `state "${path}" already locked` };
    this.#log.trace?.(
      `statemgr.Filesystem: locking ${path} using ${process.platform === "win32" ? "its sharing mode" : "fcntl flock"}`,
    );
    try {
      return await this.#lock(path, { ...info, path: this.#paths.readPath });
    } catch (error) {
      return { kind: "failed", message: fileProblem(error) };
    }
  }

  readonly holder = async (): Promise<StoreResult<LockInfo | undefined>> => {
    const path = this.#paths.writePath;
    if (!(await isLockInUse(path))) return { kind: "done", value: undefined };
    const info = await readLockInfo(path);
    return "problem" in info ? { kind: "failed", message: info.problem } : { kind: "done", value: info };
  };

  /** The lock does not depend on the info file, which `holder` reads. Each write checks the lock itself. */
  readonly confirm = async (): Promise<LockStatus> => "unknown";

  async unlock(id: string): Promise<UnlockResult> {
    const held = this.#held;
    if (held === undefined) return { kind: "failed", message: "LocalState not locked" };
    if (id !== held.id) {
      const message = `invalid lock id: "${id}". current id: "${held.id}"`;
      const holder = await readLockInfo(this.#paths.writePath);
      return "problem" in holder
        ? { kind: "failed", message: `${message}\n${holder.problem}` }
        : { kind: "failed", message, holder };
    }
    this.#log.trace?.(`statemgr.Filesystem: unlocking ${this.#paths.writePath}`);
    this.#held = undefined;
    if (held.file === undefined) return { kind: "unlocked" };
    try {
      await removeLockInfo(this.#paths.writePath);
      if (held.created && !held.isUnshared) await removeIfEmpty(this.#paths.writePath);
    } finally {
      await held.posixLock?.release();
      if (held.isUnshared) releaseWindowsLock(held.file, held.created ? this.#paths.writePath : undefined);
      else closeSync(held.file);
    }
    return { kind: "unlocked" };
  }

  async #lock(path: string, info: LockInfo): Promise<LockAttempt> {
    if (await this.#isStream(path)) {
      this.#held = { id: info.id, file: undefined, posixLock: undefined, created: false };
      return { kind: "locked", id: info.id, diagnostics: [] };
    }
    const created = (await statusOf(path)) === undefined;
    if (created) await makeDirectory(dirname(path));
    const unshared = await tryWindowsLock(path, info);
    if (unshared === "busy") return heldBySomeone(path, "another process has the state file open");
    if (unshared !== "unsupported") {
      this.#held = { id: info.id, file: unshared, posixLock: undefined, created, isUnshared: true };
      return { kind: "locked", id: info.id, diagnostics: await recover(path) };
    }
    // The lock needs only a descriptor, and the code of a `FileHandle` takes a millisecond or two to load.
    const file = openSync(path, "a+", 0o666);
    let locked = false;
    try {
      const taken = await takeLock(file, path, info);
      if (taken.kind === "refused") return taken.attempt;
      this.#held = { id: info.id, file, posixLock: taken.posixLock, created };
      locked = true;
      const warnings = taken.posixLock === undefined ? [weakLock(path)] : [];
      return { kind: "locked", id: info.id, diagnostics: [...warnings, ...(await recover(path))] };
    } finally {
      if (!locked) closeSync(file);
    }
  }

  /** Asks the file system once for each path. */
  async #isStream(path: string): Promise<boolean> {
    const result = this.#streams.get(path) ?? (await isStream(path));
    this.#streams.set(path, result);
    return result;
  }

  /** A helper process that was killed takes the lock with it: try to get it again before writing. */
  async #stillHeld(): Promise<boolean> {
    const held = this.#held;
    if (held?.file === undefined || held.posixLock?.isLost !== true) return true;
    const again = await tryPosixLock(held.file);
    if (again.kind !== "locked") return false;
    this.#held = { ...held, posixLock: again.lock };
    return true;
  }
}

/**
 * Since when the state file at `path` has been empty, in milliseconds since 1970. Undefined if it is missing or has
 * content. Every tool removes the lock's record when it ends, so one that is left dates a copy of the directory too.
 */
export async function emptySince(path: string): Promise<number | undefined> {
  const status = await statusOf(path);
  if (status?.size !== 0) return undefined;
  const holder = await readLockInfo(path);
  if ("problem" in holder) return status.mtimeMs;
  const lockedAt = Date.parse(holder.created);
  // A time in the future is from the machine that the directory was copied from.
  return lockedAt > Date.now() ? 0 : Math.min(lockedAt, status.mtimeMs);
}

interface HeldLock {
  readonly id: string;
  /** A descriptor. None for a pipe or a device, which needs no lock. */
  readonly file: number | undefined;
  /** The open file itself is the lock, as on Windows. */
  readonly isUnshared?: boolean;
  /** None where the open file or the info file alone is the lock. */
  readonly posixLock: PosixLock | undefined;
  /** Was there no state file before? Then none must stay if nothing is written. */
  readonly created: boolean;
}

type Taken =
  | { readonly kind: "taken"; readonly posixLock: PosixLock | undefined }
  | { readonly kind: "refused"; readonly attempt: LockAttempt };

async function takeLock(file: number, path: string, info: LockInfo): Promise<Taken> {
  const result = await tryPosixLock(file);
  switch (result.kind) {
    case "locked":
      await writeLockInfo(path, info).catch(async (error: unknown) => {
        await result.lock.release();
        throw error;
      });
      return { kind: "taken", posixLock: result.lock };
    case "failed":
      return { kind: "refused", attempt: { kind: "failed", message: result.message } };
    case "busy":
      return { kind: "refused", attempt: await heldBySomeone(path, result.message) };
    case "unsupported": {
      const locked = (await tryExclusiveLock(path, info)) === "locked";
      if (locked) return { kind: "taken", posixLock: undefined };
      return { kind: "refused", attempt: await heldBySomeone(path, "resource temporarily unavailable") };
    }
  }
}

function weakLock(path: string): Diagnostic {
  const remedy =
    process.platform === "win32" ? "" : ' To take a lock that they respect, put "perl" or "python3" on the PATH.';
  const detail = `The lock on ${path} keeps out other runs of landform only. Do not run Terraform or OpenTofu on this state until this run has ended.${remedy}`;
  return { severity: "warning", summary: "State lock does not exclude other tools", detail };
}

async function heldBySomeone(path: string, message: string): Promise<LockAttempt> {
  const holder = await readLockInfo(path);
  if ("problem" in holder) return { kind: "held", message: `${message}\n${holder.problem}` };
  return { kind: "held", message, holder };
}

async function recover(path: string): Promise<readonly Diagnostic[]> {
  const recovery = await recoverSnapshot(path);
  if (recovery === "nothing") return [];
  if (recovery === "completed") {
    return [{ severity: "warning", summary: "State file completed", detail: completedDetail(path) }];
  }
  return [{ severity: "warning", summary: "Unsaved state found", detail: setAsideDetail(path, recovery.setAside) }];
}

function completedDetail(path: string): string {
  return `An earlier run was stopped while it saved the state to ${path}. What it was about to save has been saved now.`;
}

function setAsideDetail(path: string, setAside: string): string {
  return `An earlier run was stopped before it could save the state to ${path}, and the state has been changed by others since. What it was about to save is now in ${setAside}: if objects are missing from the state, you will find them there.`;
}

function lostLockDetail(path: string): string {
  return `The process that held the lock on ${path} ended unexpectedly and others hold the lock now, so the state was not written.`;
}

async function writeBackup(path: string, snapshot: Uint8Array): Promise<readonly Diagnostic[]> {
  try {
    await writeSnapshot(path, { content: snapshot });
    return [];
  } catch (error) {
    return [problem("Failed to save state", `failed to create local state backup file: ${fileProblem(error)}`)];
  }
}

async function removeIfEmpty(path: string): Promise<void> {
  if ((await statusOf(path))?.size === 0) await removeFile(path);
}

function statusOf(path: string): Promise<Stats | undefined> {
  return stat(path).catch(() => undefined);
}

function writeProblem(path: string): Promise<string | undefined> {
  return checkWritable(path).then(
    () => undefined,
    (error: unknown) => fileProblem(error, path),
  );
}

function notWritable(reason: string, advice: string): Diagnostic {
  return problem("Failed to save state", `The state cannot be saved (${reason}), so nothing was changed. ${advice}`);
}

function problem(summary: string, detail: string): Diagnostic {
  return { severity: "error", summary, detail };
}
