import { createHash } from "node:crypto";
import type { Diagnostic, Log, WithDiagnostics } from "@landform/diagnostics";
import { type AwsProblem, isAwsProblem } from "@landform/http";
import {
  noteMetadataName,
  overrideStore,
  type ReadOptions,
  type SideObjects,
  type SnapshotDetails,
  type StateHistory,
  type StateLocking,
  type StateStore,
  stateConflict,
} from "@landform/state";
import { digestWait } from "../digest-wait.js";
import { inTurn } from "../object-storage/storage.js";
import { OptionalNotes } from "../optional-notes.js";
import { damagedRead, loadingProblem, problem, savingProblem, sideObjectsRemain } from "../remote-problems.js";
import type { DynamoTable } from "./dynamo-table.js";
import type { LockObject } from "./lock-object.js";
import type { OtherSpelling } from "./other-spelling.js";
import type { S3Bucket } from "./s3-bucket.js";
import { s3History } from "./s3-history.js";
import { S3Locking } from "./s3-locking.js";
import { s3SideObjects } from "./s3-side-objects.js";
import { StateObject } from "./state-object.js";

export interface S3StatePlace {
  readonly bucket: S3Bucket;
  readonly key: string;
  /** `BUCKET/KEY` with the key as it is written. It names the state in locks and in DynamoDB. */
  readonly path: string;
  readonly tags: ReadonlyMap<string, string>;
  readonly lockObject: LockObject | undefined;
  readonly table: DynamoTable | undefined;
  /** Only for a key that releases spell differently. */
  readonly otherSpelling: OtherSpelling | undefined;
}

/**
 * The object's metadata names the digest that the table held when the object was written. If the table still holds it,
 * the writer stopped between its two requests, and the object is the newer of the two.
 */
const previousDigest = "landform-previous-digest";

/** A state in an object of a bucket. */
export class S3StateStore implements StateStore {
  readonly writesUnchanged = false;
  readonly locking?: StateLocking;
  readonly sideObjects: SideObjects;
  readonly history: StateHistory;
  readonly notePlace = "metadata";
  readonly #notes = new OptionalNotes();
  readonly #place: S3StatePlace;
  readonly #object: StateObject;
  readonly #log: Log;
  #storedDigest: string | undefined;

  constructor(place: S3StatePlace, log: Log) {
    const { bucket, key, path, tags, lockObject, table } = place;
    this.#place = place;
    this.#object = new StateObject(bucket, key);
    this.#log = log;
    this.sideObjects = s3SideObjects(bucket, key, tags);
    this.history = s3History(bucket, key, lockObject !== undefined);
    const records = [lockObject, table].filter((record) => record !== undefined);
    if (records.length > 0) this.locking = new S3Locking(records, path);
  }

  get writesConditionally(): boolean {
    return this.#place.bucket.supportsConditions;
  }

  versionId(): string | undefined {
    return this.#object.versionId;
  }

  async read(options?: ReadOptions): Promise<WithDiagnostics<Uint8Array | undefined>> {
    const { bucket, table, otherSpelling } = this.#place;
    const mayRetry = digestWait(options);
    for (;;) {
      const object = await this.#object.read();
      if (isAwsProblem(object)) return unreadable(bucketProblem(object, bucket.name));
      const content = object?.body.length ? object.body : undefined;
      // The dialect is still being chosen, so either spelling may turn out to be the right one.
      if (otherSpelling !== undefined && options?.onlyForWriter === true)
        return content === undefined ? otherSpelling.read() : { value: content, diagnostics: [] };
      const diagnostics = (await otherSpelling?.check(content)) ?? [];
      if (diagnostics.length > 0) return { value: undefined, diagnostics };
      const expected = await table?.digest();
      this.#storedDigest = expected;
      if (expected === undefined) return { value: content, diagnostics: [] };
      const found = content === undefined ? "" : digestOf(content);
      if (expected === found || expected === object?.metadata[previousDigest])
        return { value: content, diagnostics: [] };
      this.#log.warn?.(`state md5 mismatch: expected '${expected}', got '${found}'`);
      if (!(await mayRetry())) return damagedRead(content, wrongContent(this.#place, found, expected), options);
    }
  }

  async write(snapshot: Uint8Array, details?: SnapshotDetails): Promise<readonly Diagnostic[]> {
    const { table } = this.#place;
    const metadata = this.#storedDigest === undefined ? {} : { [previousDigest]: this.#storedDigest };
    // Other tools refuse an object that differs from its digest, as it would after a kill between the two writes.
    if (this.#storedDigest !== undefined) await table?.deleteDigest();
    const problems = await this.#put(snapshot, metadata, details);
    if (problems.length > 0 || table === undefined) return problems;
    const digest = digestOf(snapshot);
    const problem = await table.putDigest(digest);
    if (problem !== undefined) return [savingProblem(`failed to store state MD5: ${problem.message}`)];
    this.#storedDigest = digest;
    return [];
  }

  /** For a first write without the lock, whose digest could otherwise replace that of a later snapshot. */
  withoutDigest(): StateStore {
    return overrideStore(this, { write: (snapshot) => this.#put(snapshot, {}) });
  }

  async #put(
    snapshot: Uint8Array,
    metadata: Record<string, string>,
    details?: SnapshotDetails,
  ): Promise<readonly Diagnostic[]> {
    const { bucket, key, tags } = this.#place;
    const put = (note: string | undefined) => {
      const noted = { ...metadata, ...(note && { [noteMetadataName]: note }) };
      return this.#object.write(snapshot, { tags, metadata: noted }, details?.isForced === true);
    };
    const failure = await this.#notes.write(details?.note, put, isRejection);
    if (failure === "conflict") return [stateConflict(`s3://${bucket.name}/${key}`)];
    return failure === undefined ? [] : [savingProblem(`failed to upload state: ${failure.message}`)];
  }

  /** Delete the state with its side objects. */
  async delete(): Promise<readonly Diagnostic[]> {
    const { bucket, key, table } = this.#place;
    const names = await this.sideObjects.list();
    const cleared = names.kind === "done" ? await inTurn(names.value, (name) => this.sideObjects.delete(name)) : names;
    if (cleared.kind === "failed") return [problem(cleared.message)];
    const failure = (await bucket.delete(key)) ?? (await table?.deleteDigest());
    return failure === undefined ? sideObjectsRemain(cleared) : [problem(failure.message)];
  }
}

/** Explain why a bucket cannot be used. */
export function bucketProblem({ code, message }: AwsProblem, bucket: string): string {
  if (code !== "NoSuchBucket") return message;
  return `S3 bucket "${bucket}" does not exist.

Check its name and region, or create it first. A new bucket can take a minute
to become available.

Error: ${message}
`;
}

/** The server has answered that it does not take this request, so nothing was stored. */
function isRejection(failure: AwsProblem | "conflict" | undefined): boolean {
  return typeof failure === "object" && [400, 403, 405, 413, 422, 431, 501].includes(failure.status);
}

function digestOf(content: Uint8Array): string {
  return createHash("md5").update(content).digest("hex");
}

function unreadable(message: string): WithDiagnostics<undefined> {
  return { value: undefined, diagnostics: [loadingProblem(message)] };
}

function wrongContent({ bucket, key, path }: S3StatePlace, found: string, expected: string): string {
  const missing = `The object is missing or empty. If it was deleted on purpose, delete the item
"${path}-md5" too.`;
  const changed = `Try again in a minute. If the object was restored or edited on purpose, check
that it is the right state, then set the Digest of the item
"${path}-md5" to ${found}`;
  return `state data in S3 does not have the expected content.

The object's MD5 differs from the one that the last run recorded in DynamoDB.

Bucket: ${bucket.name}
Key:    ${key}
Calculated checksum: ${found}
Stored checksum:     ${expected}

${found === "" ? missing : changed}`;
}
