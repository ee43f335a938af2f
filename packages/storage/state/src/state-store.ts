import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import type { StateHistory } from "./history/state-history.js";
import type { LockInfo } from "./lock-info.js";
import type { StateFile } from "./state.js";

/** Where the snapshots of one workspace are kept. One instance serves one run. */
export interface StateStore {
  /** The latest snapshot as stored; undefined or empty when there is none. */
  read(options?: ReadOptions): Promise<WithDiagnostics<Uint8Array | undefined>>;
  /** Replace the snapshot atomically and durably. After an error the old one remains. */
  write(snapshot: Uint8Array, details?: SnapshotDetails): Promise<readonly Diagnostic[]>;
  /**
   * True if the service enforces that `write` replaces only the snapshot that this store last read or wrote. Otherwise
   * `write` returns `stateConflict`. A write before any read is unconditional, and so is one with `isForced`.
   */
  readonly writesConditionally?: boolean;
  /** Only in stores that can keep other objects beside the state. */
  readonly sideObjects?: SideObjects;
  /** Only in stores whose server keeps every snapshot. */
  readonly versions?: StateVersions;
  /** Only in stores whose backend can keep earlier versions. Unlike `versions`, no run relies on it. */
  readonly history?: StateHistory | undefined;
  /** The ID in `history` of the snapshot that was last read, if the service has said it. */
  readonly versionId?: (() => string | undefined) | undefined;
  /**
   * Where a run notes who it is: in `SnapshotDetails.note`, or in its lock's `Info`. A `server` knows that itself, and gets
   * only `SnapshotDetails.onlyMoves`. Other stores get no note.
   */
  readonly notePlace?: "metadata" | "lock" | "server" | undefined;
  /** Report, without changing anything, what would make `write` or `writeBackup` fail. Only in stores that can tell. */
  checkWritable?(): Promise<readonly Diagnostic[]>;
  /** Back up the snapshot that is about to be replaced, if the store supports backups. */
  readonly writeBackup?: (snapshot: Uint8Array) => Promise<readonly Diagnostic[]>;
  /**
   * True for local files, which are rewritten even when unchanged and keep the serial of a migrated snapshot. In other
   * stores, a snapshot that replaces another gets the next serial.
   */
  readonly writesUnchanged: boolean;
  /** The state ends with the process, so no copy of it is written to the disk. */
  readonly isInMemory?: boolean;
  /** Only in stores that can lock. */
  readonly locking?: StateLocking;
  /** The least time between intermediate snapshots that the server asks for; infinite if it wants none. */
  readonly snapshotIntervalMs?: number;
  /** The server may allow few requests, so a run checks its lock and the state only before it writes a snapshot. */
  readonly isRateLimited?: boolean;
  /** Only in stores whose workspaces restrict how they are used. An error forbids the use. */
  checkUse?(use: StateUse): readonly Diagnostic[];
}

export interface ReadOptions {
  /** The store may give an excerpt that only shows which tool has written the snapshot. */
  readonly onlyForWriter?: boolean;
  /**
   * If the store itself finds damage, such as a wrong checksum, it does not wait for a repair. It gives the bytes that it
   * has along with its error, which is marked by `asDamage`.
   */
  readonly acceptsDamage?: boolean;
}

/** For servers that keep metadata beside a snapshot. */
export interface SnapshotDetails {
  readonly file: StateFile;
  /** The snapshot replaces the stored one whatever their lineages and serials are. */
  readonly isForced: boolean;
  readonly isEncrypted: boolean;
  /** An encoded `WriterNote` for the object's metadata. If the server refuses it, the store writes without it. */
  readonly note?: string | undefined;
  /** Each object that has left its address during this run is still in the state. */
  readonly onlyMoves?: boolean;
  /** If this write fails, the stored snapshot is no more outdated than it was. */
  readonly isDispensable?: boolean;
  /** Errors if another run has written meanwhile. Stores without conditions call it before they repeat a write after an outage. */
  readonly checkUnchanged?: () => Promise<readonly Diagnostic[]>;
  /** Aborted when the run has given up on this write, which must not be retried then. */
  readonly signal?: AbortSignal;
}

/** `run`: evaluate the configuration against the state. `edit`: change the state other than by applying a plan. */
export type StateUse = { readonly kind: "run" } | { readonly kind: "edit"; readonly ignoreRemoteVersion: boolean };

export interface StateLocking {
  /** Make one attempt to lock. The store fills in `info.path`. */
  tryLock(info: LockInfo): Promise<LockAttempt>;
  /**
   * Release the lock with the `id` that `tryLock` returned. With `isTakeover`, no person has said that its holder has
   * ended. With `isThaw`, the lock is a freeze.
   */
  unlock(id: string, options?: { readonly isTakeover?: boolean; readonly isThaw?: boolean }): Promise<UnlockResult>;
  /** Read the lock without changing it. The value is undefined if nobody holds it. */
  readonly holder?: () => Promise<StoreResult<LockInfo | undefined>>;
  /** For stores without `holder`: check whether the lock that `tryLock` took is still held. */
  readonly confirm?: () => Promise<LockStatus>;
  /** Called before the first change. From then on, the lock outlasts an outage for as long as its server allows. */
  readonly beginChanges?: () => Promise<StoreResult<void>>;
  /**
   * The server releases the lock when its holder's connection or session ends, even if that run is only suspended. Such a
   * lock needs no heartbeat.
   */
  readonly endsWithConnection?: boolean;
  /** The lock of a local file. It ends with the process that holds it, and no other process can release it. */
  readonly endsWithProcess?: boolean;
}

export type LockStatus = "held" | "lost" | "unknown";

/**
 * Small objects that belong to one workspace's state: the remote journal, the lock's heartbeat and the marks of
 * secrets. Terraform and OpenTofu do not list them as workspaces, and deleting the workspace deletes them.
 * Names match `[a-z0-9-]{1,63}`, and an object holds at most `maxSideObjectBytes`.
 */
export interface SideObjects {
  /** True if no tool can delete the state and leave these, so a journal beside a missing state is that of a first apply. */
  readonly endWithState?: boolean;
  /** A text that changes with the settings by which the service encrypts these objects and the state. It may hold a key. */
  readonly encryption?: string | undefined;
  /** Create or replace an object, atomically and durably. */
  put(name: string, data: Uint8Array): Promise<StoreResult<void>>;
  /** The value is undefined if there is no such object. */
  get(name: string): Promise<StoreResult<Uint8Array | undefined>>;
  /** The names of all objects, in any order. */
  list(): Promise<StoreResult<readonly string[]>>;
  /** Deleting an object that does not exist succeeds. */
  delete(name: string): Promise<StoreResult<void>>;
}

/** The snapshots that a server has kept of one workspace. */
export interface StateVersions {
  /** The ID of the version that the store has last read. */
  lastRead(): string | undefined;
  /** The latest `count`, starting with the current one. `who` and `created` are empty if the server does not say. */
  list(count: number): Promise<StoreResult<readonly Readonly<Record<"id" | "who" | "created", string>>[]>>;
  /** The value is undefined if the workspace has no such version. */
  read(id: string): Promise<StoreResult<Uint8Array | undefined>>;
}

/** Below the limits of a Consul value (512 KiB) and a Kubernetes Secret (1 MiB). */
export const maxSideObjectBytes = 400 * 1024;

/**
 * `denied`: the credentials do not allow the request, so repeating it cannot help. It has a `remedy` if the store knows
 * that they should allow it.
 */
export type StoreResult<T> =
  | { readonly kind: "done"; readonly value: T }
  | { readonly kind: "denied" | "failed"; readonly message: string; readonly remedy?: string };

/** The error of a write that would have replaced somebody else's snapshot at `location`. */
export function stateConflict(location: string): Diagnostic {
  return {
    severity: "error",
    summary: "State changed during the run",
    detail: `Another run wrote ${location} after this run read it, so this run did not overwrite it.`,
    extra: { kind: "stateConflict" },
  };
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
  { readonly kind: "unlocked" } | { readonly kind: "failed"; readonly message: string; readonly holder?: LockInfo };
