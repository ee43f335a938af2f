import type { Diagnostic } from "@landform/diagnostics";
import {
  decodeNote,
  foldByRun,
  type HistoryProblem,
  type HistoryResult,
  type StateHistory,
  type StoredVersion,
  type Write,
} from "@landform/state";
import { done } from "../object-storage/storage.js";
import type { BucketResult, ObjectVersion, VersionedBucket } from "../object-storage/versioned-bucket.js";
import { deletionBetween, deletionOfMarker, lacksVersionsBetween } from "./deletions.js";
import { describeSoftDeleted, explain, explainListing, softDeletedProblem } from "./explain-problems.js";
import { authorOfLock, mayWrite } from "./lock-author.js";
import { OldLocks } from "./old-locks.js";
import { type Head, readHead } from "./version-head.js";
import { VersionList } from "./version-list.js";

/** The history of a state in a bucket that keeps versions. Creating it makes no request. */
export function bucketHistory(bucket: VersionedBucket): StateHistory {
  return {
    entries: (since) => foldByRun(new BucketReader(bucket).writes(since)),
    versions: () => new BucketReader(bucket).versions(),
    async serialOf(id) {
      const head = await readHead(bucket.state, id);
      return head.kind === "done" ? { kind: "done", value: head.value.serial } : explain(bucket, head);
    },
    async read(id) {
      const content = await bucket.state.read(id);
      if (content.kind !== "done") return explain(bucket, content);
      const isDeletion = content.value === undefined && (await new BucketReader(bucket).isDeletion(id));
      return { kind: "done", value: isDeletion ? new Uint8Array() : content.value?.data };
    },
    softDeleted: () => describeSoftDeleted(bucket),
  };
}

type Writer = Omit<Write, "version">;

/** One pass over the versions, which makes no request twice. */
class BucketReader {
  readonly #bucket: VersionedBucket;
  readonly #versions: VersionList;
  readonly #locks: OldLocks | undefined;
  readonly #heads = new Map<string, Head>();
  /** These runs noted their writes, so a write without a note is not theirs, although their lock covers its second. */
  readonly #notedRuns = new Set<string>();
  #lockWarning: Diagnostic | undefined;

  constructor(bucket: VersionedBucket) {
    this.#bucket = bucket;
    this.#versions = new VersionList(bucket.state);
    this.#locks = bucket.lock && new OldLocks(bucket.lock);
  }

  async *versions(): AsyncIterable<HistoryResult<StoredVersion>> {
    for (let index = 0; ; index++) {
      const found = await this.#versions.at(index);
      if (found.kind !== "done") return yield await explainListing(this.#bucket, found);
      if (found.value === undefined) return yield* this.#end();
      const { id, time, size, isDeletion } = found.value;
      if (isDeletion !== true) yield { kind: "done", value: { id, time, size } };
    }
  }

  async *writes(since: Date | undefined): AsyncIterable<HistoryResult<Write>> {
    for (let index = 0; ; index++) {
      const older = await this.#versions.at(index + 1);
      if (older.kind !== "done") return yield await explainListing(this.#bucket, older);
      const version = this.#versions.listed[index];
      if (version === undefined) return yield* this.#end();
      if (index === 0 && since !== undefined && isOlder(version, since)) return;
      const lastDeletion = index === 0 ? deletionBetween(version, undefined) : undefined;
      if (lastDeletion !== undefined) yield { kind: "done", value: { version: lastDeletion } };
      const writes = await this.#writesAt(index, version, older.value);
      if (writes.kind !== "done") return yield explain(this.#bucket, writes);
      for (const value of writes.value) yield { kind: "done", value };
    }
  }

  /** False too if the versions cannot be listed. */
  async isDeletion(id: string): Promise<boolean> {
    for (let index = 0; ; index++) {
      const found = await this.#versions.at(index);
      if (found.kind !== "done" || found.value === undefined) return false;
      if (found.value.id === id) return found.value.isDeletion === true;
      if (deletionBetween(found.value, this.#versions.listed[index - 1])?.id === id) return true;
    }
  }

  /** A state without any version may have been deleted. */
  async *#end(): AsyncIterable<HistoryProblem> {
    const problem = this.#versions.listed.length === 0 ? await softDeletedProblem(this.#bucket) : undefined;
    if (problem !== undefined) yield problem;
  }

  /** What has happened since `older`, newest first: the write of `version`, and a deletion before it. */
  async #writesAt(
    index: number,
    version: ObjectVersion,
    older: ObjectVersion | undefined,
  ): Promise<BucketResult<readonly Write[]>> {
    if (version.isDeletion === true)
      return done(older?.isDeletion === true ? [] : [{ version: deletionOfMarker(version) }]);
    const deletion = deletionBetween(older, version);
    // A repeated request stores the same content again, and so does a lock in the state's metadata.
    if (deletion === undefined && isSameContent(version, older)) return done([]);
    const head = await this.#head(version);
    if (head.kind !== "done") return head;
    const previous = await this.#head(older);
    if (previous.kind !== "done") return previous;
    const stored = { id: version.id, time: version.time, size: version.size, serial: head.value.serial };
    // While versioning is suspended, each write replaces the version "null", so its changes may be those of many runs.
    if (version.isUnversioned === true || (version.id === "null" && older !== undefined))
      return done([{ version: stored, warning: suspension(version.id) }]);
    const writer = await this.#writer(index, version, head.value);
    if (writer.kind !== "done") return writer;
    const write = { version: stored, ...writer.value };
    if (deletion === undefined) return done([write]);
    const lacksVersions = lacksVersionsBetween(previous.value, head.value, write.author);
    return done(lacksVersions ? [{ version: stored, warning: removedVersions }] : [write, { version: deletion }]);
  }

  async #writer(index: number, version: ObjectVersion, head: Head): Promise<BucketResult<Writer>> {
    const isCopy = await this.#isCopy(index, version, head);
    if (isCopy.kind !== "done") return isCopy;
    if (isCopy.value) return done({});
    const note = decodeNote(head.note);
    if (note !== undefined) {
      const { run, deletesNothing, ...author } = note;
      return done({ run, deletesNothing, author: { source: "note", ...author } });
    }
    if (this.#lockWarning !== undefined) return done({ warning: this.#lockWarning });
    const held = head.lock ? done([head.lock]) : ((await this.#locks?.heldAt(version.time)) ?? done([]));
    if (held.kind === "failed") return held;
    if (held.kind === "denied") {
      const { detail } = explain(this.#bucket, held).problem;
      this.#lockWarning = { severity: "warning", summary: "Not allowed to read the state's old locks", detail };
      return done({ warning: this.#lockWarning });
    }
    const locks = held.kind === "done" ? held.value : [];
    const hasNoNote = head.isUnreadable !== true;
    const [lock, other] = locks.filter((each) => mayWrite(each) && !(hasNoNote && this.#notedRuns.has(each.id)));
    return done(lock === undefined || other !== undefined ? {} : { run: lock.id, author: authorOfLock(lock) });
  }

  /** Whether somebody has copied an older version by hand, which also copies its note. */
  async #isCopy(index: number, version: ObjectVersion, head: Head): Promise<BucketResult<boolean>> {
    const previous = await this.#head(this.#versions.listed[index + 1]);
    if (previous.kind !== "done") return previous;
    const original = this.#versions.listed.findLast((each, at) => at > index && isSameContent(version, each));
    if (original !== undefined) {
      const found = await this.#head(original);
      if (found.kind !== "done") return found;
      if (head.note === undefined || head.note === found.value.note) return done(true);
    }
    const { serial, note } = head;
    if (serial === undefined || serial > (previous.value.serial ?? -1)) return done(false);
    // The serial went back. The original may be on a later page, or have another digest, as with a KMS key.
    for (let at = index + 1; ; at++) {
      const older = await this.#versions.at(at);
      if (older.kind !== "done") return older;
      if (older.value === undefined) return done(false);
      if (older.value.size !== version.size) continue;
      const found = await this.#head(older.value);
      if (found.kind !== "done") return found;
      const isEqual = isSameContent(version, older.value) || found.value.serial === serial;
      if (isEqual && (note === undefined || note === found.value.note)) return done(true);
      if ((found.value.serial ?? serial) < serial) return done(false);
    }
  }

  async #head(version: ObjectVersion | undefined): Promise<BucketResult<Head>> {
    // An empty object has no range to read.
    if (version === undefined || version.isDeletion === true || version.size === 0) return done({});
    const known = this.#heads.get(version.id);
    if (known !== undefined) return done(known);
    const head = await readHead(this.#bucket.state, version.id);
    if (head.kind !== "done") return head;
    this.#heads.set(version.id, head.value);
    const run = decodeNote(head.value.note)?.run;
    if (run !== undefined) this.#notedRuns.add(run);
    return head;
  }
}

function suspension(id: string): Diagnostic {
  return {
    severity: "warning",
    summary: "The history has a gap",
    detail: `The version "${id}" was written while the bucket's versioning was suspended, and may have replaced other writes. Keep versioning enabled.`,
  };
}

const removedVersions: Diagnostic = {
  severity: "warning",
  summary: "The history has a gap",
  detail: "Some versions are no longer kept. The next newer entry includes their changes, so it names no author.",
};

function isOlder({ time, endTime = time, isUndated }: ObjectVersion, since: Date): boolean {
  return isUndated !== true && endTime < since;
}

function isSameContent({ digest }: ObjectVersion, other: ObjectVersion | undefined): boolean {
  return Boolean(digest) && other?.isDeletion !== true && digest === other?.digest;
}
