import { createHash } from "node:crypto";
import type { Diagnostic, Log, WithDiagnostics } from "@landform/diagnostics";
import type {
  ReadOptions,
  SnapshotDetails,
  StateHistory,
  StateLocking,
  StateStore,
  StoreResult,
} from "@landform/state";
import { digestWait } from "../digest-wait.js";
import { bucketHistory } from "../history/bucket-history.js";
import { putWithNote } from "../object-storage/put-with-note.js";
import { done, withoutValue } from "../object-storage/storage.js";
import { OptionalNotes } from "../optional-notes.js";
import { damagedRead, loadingProblem, problem, savingProblem } from "../remote-problems.js";
import type { LockTable } from "./lock-table.js";
import type { OssBucket } from "./oss-bucket.js";
import { ossLocking } from "./oss-locking.js";
import type { WriteGuard } from "./signed-client.js";

const cures = {
  denied: "Grant oss:ListObjectVersions on the bucket, and oss:GetObjectVersion on the state.",
  unversioned: "Turn on versioning for the bucket. The history starts with the next write.",
  unsupported: 'Check that "endpoint" is that of OSS. You can still compare two files with "state diff".',
};

/**
 * A state in an object, with its lock and its MD5 digest in a table. It has no side objects, because Terraform and
 * OpenTofu would list them as workspaces.
 */
export class OssStateStore implements StateStore {
  readonly writesUnchanged = false;
  readonly locking?: StateLocking;
  readonly history: StateHistory;
  readonly notePlace = "metadata";
  readonly #notes = new OptionalNotes();
  readonly #bucket: OssBucket;
  readonly #key: string;
  readonly #table: LockTable | undefined;
  readonly #digestRow: string;
  readonly #log: Log;
  #versionId: string | undefined;

  constructor(bucket: OssBucket, key: string, table: LockTable | undefined, log: Log) {
    this.#bucket = bucket;
    this.#key = key;
    this.#table = table;
    this.#digestRow = `${bucket.pathOf(key)}-md5`;
    this.#log = log;
    this.history = bucketHistory({ location: `oss://${bucket.pathOf(key)}`, state: bucket.versions(key), cures });
    if (table !== undefined) this.locking = ossLocking(table, bucket.pathOf(key));
  }

  versionId(): string | undefined {
    return this.#versionId;
  }

  async read(options?: ReadOptions): Promise<WithDiagnostics<Uint8Array | undefined>> {
    const mayRetry = digestWait(options);
    for (;;) {
      const object = await this.#bucket.get(this.#key);
      if (object.kind !== "done") return unreadable(object.message);
      const expected = await this.#storedDigest();
      if (expected.kind !== "done") return unreadable(expected.message);
      const { data, versionId } = object.value;
      this.#versionId = versionId;
      const value = data?.length ? data : undefined;
      const found = value && digestOf(value);
      if (expected.value === undefined || expected.value === found) return { value, diagnostics: [] };
      if (!(await mayRetry())) return damagedRead(value, this.#describeMismatch(found), options);
    }
  }

  async write(snapshot: Uint8Array, details?: SnapshotDetails): Promise<readonly Diagnostic[]> {
    let objections: readonly Diagnostic[] = [];
    const objection = async () => {
      objections = (await details?.checkUnchanged?.()) ?? [];
      return objections[0]?.summary;
    };
    const guard = { signal: details?.signal, objection };
    // Every tool refuses a state that differs from its digest, and accepts one without. So a kill here blocks nobody.
    const cleared = await this.#deleteDigest(guard);
    const put = (note: string | undefined) => this.#bucket.put(this.#key, snapshot, guard, note);
    const mayRepeat = async () => (await objection()) === undefined;
    const written = cleared.kind === "done" ? await putWithNote(this.#notes, details?.note, put, mayRepeat) : cleared;
    if (written.kind !== "done") return objections.length > 0 ? objections : [savingProblem(written.message)];
    const noted = await this.#table?.put(this.#digestRow, { Digest: digestOf(snapshot) }, { kind: "none" }, guard);
    if (noted !== undefined && noted.kind !== "done") this.#log.warn?.(`the state has no digest: ${noted.message}`);
    return [];
  }

  /** The digest goes first, because it would block a later workspace of the same name. */
  async delete(): Promise<readonly Diagnostic[]> {
    const cleared = await this.#deleteDigest();
    const deleted = cleared.kind === "done" ? await this.#bucket.delete(this.#key) : cleared;
    return deleted.kind === "done" ? [] : [problem(deleted.message)];
  }

  /** Credentials that may read only the bucket do without the check. */
  async #storedDigest(): Promise<StoreResult<string | undefined>> {
    const result = (await this.#table?.get(this.#digestRow, "Digest")) ?? done(undefined);
    if (result.kind === "done") return done(/^[0-9a-f]{32}$/.exec(result.value?.toLowerCase() ?? "")?.[0]);
    if (result.kind === "failed") return result;
    this.#log.warn?.(`the state's digest is not checked: ${result.message}`);
    return done(undefined);
  }

  async #deleteDigest(guard?: WriteGuard): Promise<StoreResult<void>> {
    return withoutValue((await this.#table?.delete(this.#digestRow, { kind: "none" }, guard)) ?? done(undefined));
  }

  #describeMismatch(found: string | undefined): string {
    const [object, row] = [`oss://${this.#bucket.pathOf(this.#key)}`, `the row ${this.#digestRow} in Tablestore`];
    if (found === undefined)
      return `${object} is missing or empty, but ${row} has a digest for it. Restore the state, or delete that row if the state was deleted on purpose.`;
    return `${object} does not match its digest. Check that it is the latest state, and then set Digest to ${found} in ${row}.`;
  }
}

function digestOf(snapshot: Uint8Array): string {
  return createHash("md5").update(snapshot).digest("hex");
}

function unreadable(message: string): WithDiagnostics<undefined> {
  return { value: undefined, diagnostics: [loadingProblem(message)] };
}
