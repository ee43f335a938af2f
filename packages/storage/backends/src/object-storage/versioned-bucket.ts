import type { LockInfo, StoreResult } from "@landform/state";

/** What a bucket supplies for `bucketHistory`. */
export interface VersionedBucket {
  /** Of the state, for people. */
  readonly location: string;
  readonly state: VersionedObject;
  /** The object that exists while the state is locked, and holds the lock's JSON. */
  readonly lock?: VersionedObject | undefined;
  /** What to do about each problem, in whole sentences. */
  readonly cures: Readonly<Record<"denied" | "unversioned" | "unsupported", string>>;
  /** On a service with soft delete, which hides such versions from `state.list`. */
  readonly softDeleted?: SoftDeleted | undefined;
}

interface SoftDeleted {
  /** Newest first. Empty if the service refuses the listing. */
  list(): Promise<readonly ObjectVersion[]>;
  /** How to bring them back, in whole sentences. */
  readonly cure: string;
}

export interface VersionedObject {
  /** One page of this object's versions, newest first. The first token is empty, and so is the last `next`. */
  list(token: string): Promise<BucketResult<VersionPage>>;
  /** With `firstBytes`, a ranged read. The value is undefined if there is no such version, or `id` cannot be one. */
  read(id: string, firstBytes?: number): Promise<BucketResult<VersionContent | undefined>>;
}

/** `unreadable` is a problem of the one version that was read. */
export type BucketResult<T> =
  StoreResult<T> | { readonly kind: "unversioned" | "unsupported" | "unreadable"; readonly message: string };

export type BucketFailure = Exclude<BucketResult<never>, { kind: "done" }>;

interface VersionPage {
  readonly items: readonly ObjectVersion[];
  readonly next: string;
}

export interface ObjectVersion {
  readonly id: string;
  readonly time: Date;
  readonly size: number;
  /** Versions with equal digests have equal content. An MD5, or an ETag that depends on the content. */
  readonly digest?: string | undefined;
  /** A marker that says when the object was deleted. */
  readonly isDeletion?: boolean | undefined;
  /** It happened at an unknown time after `time`. */
  readonly isUndated?: boolean | undefined;
  /** It was written while versioning was off, and may have replaced other writes. */
  readonly isUnversioned?: boolean | undefined;
  /** When the version was deleted or replaced, on a service without such markers. */
  readonly endTime?: Date | undefined;
}

export interface VersionContent {
  readonly data: Uint8Array;
  /** The metadata `noteMetadataName`, still encoded. */
  readonly note?: string | undefined;
  /** The lock under which this version was written, on a service that stores it with the version. */
  readonly lock?: LockInfo | undefined;
}
