import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import type { LockInfo } from "./lock-info.js";
import type { StateFile } from "./state.js";

/** Where the snapshots of one workspace are kept. One instance serves one run. */
export interface StateStore {
  /** The latest snapshot as stored; undefined or empty when there is none. */
  read(): Promise<WithDiagnostics<Uint8Array | undefined>>;
  /** Replace the snapshot atomically and durably. After an error the old one remains. */
  write(snapshot: Uint8Array, details?: SnapshotDetails): Promise<readonly Diagnostic[]>;
  /** Back up the snapshot that is about to be replaced, if the store supports backups. */
  readonly writeBackup?: (snapshot: Uint8Array) => Promise<readonly Diagnostic[]>;
  /**
   * True for local files, which are rewritten even when unchanged and keep the serial of a migrated snapshot. In other
   * stores, a snapshot that replaces another gets the next serial.
   */
  readonly writesUnchanged: boolean;
  /** Only in stores that can lock. */
  readonly locking?: StateLocking;
  /** The least time between intermediate snapshots that the server asks for; infinite if it wants none. */
  readonly snapshotIntervalMs?: number;
  /** Only in stores whose workspaces restrict how they are used. An error forbids the use. */
  checkUse?(use: StateUse): readonly Diagnostic[];
}

/** For servers that keep metadata beside a snapshot. */
export interface SnapshotDetails {
  readonly file: StateFile;
  /** The snapshot replaces the stored one whatever their lineages and serials are. */
  readonly isForced: boolean;
  readonly isEncrypted: boolean;
}

/** `run`: evaluate the configuration against the state. `edit`: change the state other than by applying a plan. */
export type StateUse = { readonly kind: "run" } | { readonly kind: "edit"; readonly ignoreRemoteVersion: boolean };

export interface StateLocking {
  /** Make one attempt to lock. The store fills in `info.path`. */
  tryLock(info: LockInfo): Promise<LockAttempt>;
  /** Release the lock with the `id` that `tryLock` returned. */
  unlock(id: string): Promise<UnlockResult>;
}

/**
 * `held`: someone else has the lock. Retry if `holder` is known or with `retryLater`, immediately with `retryNow`.
 * `failed`: locking itself failed.
 */
export type LockAttempt =
  | { readonly kind: "locked"; readonly id: string; readonly diagnostics: readonly Diagnostic[] }
  | {
      readonly kind: "held";
      readonly message: string;
      readonly holder?: LockInfo;
      readonly retryNow?: boolean;
      readonly retryLater?: boolean;
    }
  | { readonly kind: "failed"; readonly message: string };

export type UnlockResult =
  | { readonly kind: "unlocked" }
  | { readonly kind: "failed"; readonly message: string; readonly holder?: LockInfo };
