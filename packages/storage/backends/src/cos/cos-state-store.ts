import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import type {
  ReadOptions,
  SideObjects,
  SnapshotDetails,
  StateHistory,
  StateLocking,
  StateStore,
} from "@landform/state";
import { bucketHistory } from "../history/bucket-history.js";
import { putWithNote } from "../object-storage/put-with-note.js";
import { inTurn, mapResult } from "../object-storage/storage.js";
import { OptionalNotes } from "../optional-notes.js";
import { damagedRead, loadingProblem, problem, savingProblem, sideObjectsRemain } from "../remote-problems.js";
import type { Connection } from "./cloud-api.js";
import { CosBucket } from "./cos-bucket.js";
import { CosLocking } from "./cos-locking.js";
import { withJournalIndex } from "./journal-index.js";
import { lockTag } from "./lock-tag.js";

const cures = {
  denied: "Allow cos:GetBucketObjectVersions on the bucket, and cos:GetObject on the state and its lock.",
  unversioned: "Turn on versioning for the bucket. The history starts with the next write.",
  unsupported: 'Check that "endpoint" is that of COS. You can still compare two files with "state diff".',
};

/** A state in the object `KEY`, with the lock `KEY.tflock` and the side objects `KEY.landform/*`. */
export class CosStateStore implements StateStore {
  readonly writesUnchanged = false;
  readonly locking: StateLocking;
  readonly sideObjects: SideObjects;
  readonly history: StateHistory;
  readonly notePlace = "metadata";
  readonly #notes = new OptionalNotes();
  readonly #bucket: CosBucket;
  readonly #key: string;
  readonly #acl: string;
  #versionId: string | undefined;

  constructor(connection: Connection, key: string) {
    const { acl } = connection.settings;
    const bucket = new CosBucket(connection);
    const lockKey = `${key}.tflock`;
    this.#bucket = bucket;
    this.#key = key;
    this.#acl = acl;
    this.locking = new CosLocking({ bucket, key: lockKey, acl, tag: lockTag(connection, lockKey) });
    this.sideObjects = withJournalIndex(sideObjects(bucket, `${key}.landform/`, connection.settings.encrypts));
    const [state, lock] = [bucket.versions(key), bucket.versions(lockKey)];
    this.history = bucketHistory({ location: bucket.location(key), state, lock, cures });
  }

  versionId(): string | undefined {
    return this.#versionId;
  }

  async read(options?: ReadOptions): Promise<WithDiagnostics<Uint8Array | undefined>> {
    const result = await this.#bucket.download(this.#key);
    if (result.kind !== "done") return { value: undefined, diagnostics: [loadingProblem(result.message)] };
    const { data, versionId, damage } = result.value;
    this.#versionId = versionId;
    if (damage !== undefined) return damagedRead(data, damage, options);
    return { value: data?.length ? data : undefined, diagnostics: [] };
  }

  async write(snapshot: Uint8Array, details?: SnapshotDetails): Promise<readonly Diagnostic[]> {
    let conflicts: readonly Diagnostic[] = [];
    const mayRepeat = async () => {
      conflicts = (await details?.checkUnchanged?.()) ?? [];
      return conflicts.length === 0 && details?.signal?.aborted !== true;
    };
    const put = (note: string | undefined) => this.#bucket.put(this.#key, snapshot, this.#acl, mayRepeat, note);
    const written = await putWithNote(this.#notes, details?.note, put, mayRepeat);
    return written.kind === "done" || conflicts.length > 0 ? conflicts : [savingProblem(written.message)];
  }

  /** The state goes first: if it cannot be deleted, its journal is still needed. */
  async delete(): Promise<readonly Diagnostic[]> {
    const deleted = await this.#bucket.delete(this.#key);
    if (deleted.kind !== "done") return [problem(deleted.message)];
    const names = await this.sideObjects.list();
    const cleared = names.kind === "done" ? await inTurn(names.value, (name) => this.sideObjects.delete(name)) : names;
    return cleared.kind === "failed" ? [problem(cleared.message)] : sideObjectsRemain(cleared);
  }
}

/** They are private even beside a public state. Terraform lists only keys that end with `.tfstate`, as these never do. */
function sideObjects(bucket: CosBucket, folder: string, isEncrypted: boolean): SideObjects {
  return {
    encryption: isEncrypted ? "AES256" : undefined,
    put: (name, data) => bucket.put(folder + name, data, "private"),
    get: (name) => bucket.get(folder + name),
    list: async () => mapResult(await bucket.list(folder), (keys) => keys.map((key) => key.slice(folder.length))),
    delete: (name) => bucket.delete(folder + name),
  };
}
