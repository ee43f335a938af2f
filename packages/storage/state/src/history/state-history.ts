import type { Diagnostic } from "@landform/diagnostics";

/** The versions that a backend has kept of one state. It only reads, and takes no lock. */
export interface StateHistory {
  /** A server's sensitive variables leave no marks in a state, so a version shows no value unless it has a record of marks. */
  readonly hasUnmarkedSecrets?: boolean;
  /**
   * The writes and deletions, newest first and folded by run. Requests are made as the caller proceeds. A problem is the
   * last item. If nothing has happened from `since` on, there may be none.
   */
  entries(since?: Date): AsyncIterable<HistoryResult<HistoryEntry>>;
  /** Every version, newest first and without deletions, from the listing alone. A problem is the last item. */
  versions(): AsyncIterable<HistoryResult<StoredVersion>>;
  /** Reads only the start of the version. The value is undefined if it has no serial, or does not exist. */
  serialOf(id: string): Promise<HistoryResult<number | undefined>>;
  /** The bytes as stored, so possibly encrypted, and empty for a deletion. The value is undefined if there is no such version. */
  read(id: string): Promise<HistoryResult<Uint8Array | undefined>>;
  /** Names the versions that the service has soft-deleted, and the command that brings them back. Undefined if none is known. */
  readonly softDeleted?: (() => Promise<string | undefined>) | undefined;
}

export type HistoryResult<T> = { readonly kind: "done"; readonly value: T } | HistoryProblem;

export interface HistoryProblem {
  /** `unreadable` concerns only the version that was read, such as an archived one. */
  readonly kind: "denied" | "unversioned" | "unsupported" | "unreadable" | "failed";
  /** An error that names the cure. */
  readonly problem: Diagnostic;
}

export interface StoredVersion {
  readonly id: string;
  /** When the backend received it. Undefined if that is not recorded, as for a backup file. */
  readonly time?: Date | undefined;
  /** Without a `time`: it was written at this time or later. */
  readonly notBefore?: Date | undefined;
  /** The state was deleted. This is no stored object, and stands for an empty state. */
  readonly isDeletion?: boolean | undefined;
  /** In bytes. Zero if the backend does not say. */
  readonly size: number;
  /** Set if it is known without another request. */
  readonly serial?: number | undefined;
}

/** What one run wrote, or a single version whose run is unknown. */
export interface HistoryEntry {
  /** Newest first. The state before the entry is the first version of the next entry. */
  readonly versions: readonly [StoredVersion, ...StoredVersion[]];
  readonly author?: Author | undefined;
  /** The run's note or the server says that no object has left the state, so one that has left its address has moved. */
  readonly deletesNothing?: boolean | undefined;
  /** Why the author could not be looked up. Many entries may share one warning. */
  readonly warning?: Diagnostic | undefined;
}

/** Every text is as somebody stored it, so it may hold control characters. */
export interface Author {
  /** `lock`: the write happened under this user's lock, which does not prove that the user made it. */
  readonly source: "note" | "lock" | "server";
  readonly user: string;
  /** Such as `apply` or `state mv`. */
  readonly command?: string | undefined;
  readonly commit?: string | undefined;
  /** Tracked files had uncommitted changes. */
  readonly isDirty?: boolean | undefined;
  /** The page of the CI job. */
  readonly jobUrl?: string | undefined;
  /** The account that started the CI job. */
  readonly actor?: string | undefined;
  /** The ID of a server's run. */
  readonly run?: string | undefined;
}

const summaries: Readonly<Record<HistoryProblem["kind"], string>> = {
  denied: "Not allowed to read the state's history",
  unversioned: "The state's earlier versions are not kept",
  unsupported: "The backend has no history",
  unreadable: "Unreadable version of the state",
  failed: "Failed to read the state's history",
};

/** `paragraphs` say what happened, and then what to do. */
export function historyProblem(kind: HistoryProblem["kind"], ...paragraphs: readonly string[]): HistoryProblem {
  return { kind, problem: { severity: "error", summary: summaries[kind], detail: paragraphs.join("\n\n") } };
}
