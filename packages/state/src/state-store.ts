import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import type { LockInfo } from "./lock-info.js";

/** Where the snapshots of one workspace are kept. One instance serves one run. */
export interface StateStore {
  /** The latest snapshot as stored; undefined or empty when there is none. */
  read(): Promise<WithDiagnostics<Uint8Array | undefined>>;
  /** Replace the snapshot atomically and durably. After an error the old one remains. */
  write(snapshot: Uint8Array): Promise<readonly Diagnostic[]>;
  /** Back up the snapshot that is about to be replaced, if the store supports backups. */
  readonly writeBackup?: (snapshot: Uint8Array) => Promise<readonly Diagnostic[]>;
  /**
   * True for local files, which are rewritten even when unchanged and keep the serial of a migrated snapshot. In other
   * stores, a snapshot that replaces another gets the next serial.
   */
  readonly writesUnchanged: boolean;
  /** Only in stores that can lock. */
  readonly locking?: StateLocking;
}

export interface StateLocking {
  /** Make one attempt to lock. The store fills in `info.path`. */
  tryLock(info: LockInfo): Promise<LockAttempt>;
  /** Release the lock with the `id` that `tryLock` returned. */
  unlock(id: string): Promise<UnlockResult>;
}

/**
 * `held`: someone else has the lock. Retry if `holder` is known, immediately with `retryNow`. `failed`: locking itself
 * failed.
 */
export type LockAttempt =
  | { readonly kind: "locked"; readonly id: string; readonly diagnostics: readonly Diagnostic[] }
  | { readonly kind: "held"; readonly message: string; readonly holder?: LockInfo; readonly retryNow?: boolean }
  | { readonly kind: "failed"; readonly message: string };

export type UnlockResult =
  | { readonly kind: "unlocked" }
  | { readonly kind: "failed"; readonly message: string; readonly holder?: LockInfo };
