import type {
  LockAttempt,
  LockInfo,
  SideObjects,
  StateHistory,
  StateLocking,
  StateStore,
  StoreResult,
  UnlockResult,
} from "@landform/state";
import type { ListOptions } from "../backend.js";

/** What a backend on an object store implements. `StorageBackend` adds the rules that they share. */
export interface Storage {
  /** Terraform can release a lock of the default workspace that has no state, so locking stores no empty one. */
  readonly locksWithoutState?: boolean;
  /** The workspaces that have a state object, in any order and possibly repeated. */
  workspaces(options: ListOptions): Promise<StoreResult<readonly string[]>>;
  /** A string says why the service cannot hold a workspace of this name. */
  workspace(name: string): WorkspaceStorage | string;
}

export interface WorkspaceStorage {
  readonly state: StateObject;
  readonly locking: StateLocking;
  readonly sideObjects: SideObjects;
  readonly history?: StateHistory;
  readonly notePlace?: StateStore["notePlace"];
}

/** The object that holds a workspace's snapshot. */
export interface StateObject {
  /** For people. */
  readonly location: string;
  read(): Promise<StoreResult<StoredSnapshot>>;
  /** Write if the object is at `version`, or unconditionally without one. `note` is for its metadata. */
  write(snapshot: Uint8Array, version: string | undefined, note?: string): Promise<StoreResult<string> | Refusal>;
  /** Succeeds if there is no object. */
  delete(): Promise<StoreResult<void>>;
}

export interface StoredSnapshot {
  readonly data: Uint8Array | undefined;
  /** A generation, ETag or resource version. */
  readonly version: string;
  /** Its ID in the history, if the service says it. */
  readonly versionId?: string | undefined;
  /** Why `data` cannot be unpacked. It is then as stored. */
  readonly damage?: string;
}

/** The version of an object that does not exist. */
export const absent = "";

/** A condition of the write did not hold. */
export interface Refusal {
  readonly kind: "refused";
  readonly message: string;
}

export type Failure = Exclude<StoreResult<never>, { kind: "done" }>;

export function done<T>(value: T): StoreResult<T> {
  return { kind: "done", value };
}

export function failed(message: string): Failure & { readonly kind: "failed" } {
  return { kind: "failed", message };
}

export function mapResult<T, U>(result: StoreResult<T>, convert: (value: T) => U): StoreResult<U> {
  return result.kind === "done" ? done(convert(result.value)) : result;
}

export function withoutValue(result: StoreResult<unknown>): StoreResult<void> {
  return mapResult(result, () => undefined);
}

/** Act on one item after another, and stop at the first failure. */
export async function inTurn<T>(
  items: readonly T[],
  act: (item: T) => Promise<StoreResult<void>>,
): Promise<StoreResult<void>> {
  for (const item of items) {
    const result = await act(item);
    if (result.kind !== "done") return result;
  }
  return done(undefined);
}

/** Follow a listing through its pages. `next` is empty on the last page, and so is the first token. */
export async function allPages<T>(
  page: (token: string) => Promise<StoreResult<{ readonly items: readonly T[]; readonly next: string }>>,
): Promise<StoreResult<readonly T[]>> {
  const pages: (readonly T[])[] = [];
  let token = "";
  do {
    const result = await page(token);
    if (result.kind !== "done") return result;
    pages.push(result.value.items);
    token = result.value.next;
  } while (token !== "");
  return done(pages.flat());
}

/** The keys of the states whose locks are among `keys`. A lock's key is that of its state and `suffix`. */
export function lockedStates(keys: readonly string[], suffix: string): readonly string[] {
  return keys.filter((key) => key.endsWith(suffix)).map((key) => key.slice(0, -suffix.length));
}

export function locked(id: string): LockAttempt {
  return { kind: "locked", id, diagnostics: [] };
}

export function heldBy(holder: LockInfo, location: string): LockAttempt {
  return { kind: "held", message: `${location} is locked by another run`, holder };
}

/** Repeat `attempt` while it returns undefined, which means that the lock changed hands during the attempt. */
export async function settleLock(
  location: string,
  attempt: () => Promise<LockAttempt | undefined>,
): Promise<LockAttempt> {
  for (let tries = 0; tries < 5; tries++) {
    const result = await attempt();
    if (result !== undefined) return result;
  }
  return { kind: "held", message: `other runs keep taking the lock of ${location}`, retryLater: true };
}

/** Why the lock `id` cannot be released when `holder` has the lock. */
export function notHeld(id: string, holder: LockInfo | undefined, location: string): UnlockResult {
  if (holder === undefined) return failed(`${location} is not locked`);
  return { kind: "failed", message: `lock id "${id}" does not match existing lock`, holder };
}
