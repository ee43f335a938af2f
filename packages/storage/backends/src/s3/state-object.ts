import { type AwsProblem, isAwsProblem } from "@landform/http";
import { OwnSnapshots } from "../own-snapshots.js";
import {
  type Condition,
  isFailedCondition,
  overtaken,
  type PutOptions,
  type S3Bucket,
  type S3Object,
} from "./s3-bucket.js";

/** The object that holds a state. It is replaced only if nobody else has changed it since it was last read or written. */
export class StateObject {
  readonly #bucket: S3Bucket;
  readonly #key: string;
  readonly #own = new OwnSnapshots();
  /** Holds while the object is unchanged. Undefined if the server sent no ETag. */
  #condition: Condition | undefined;
  #versionId: string | undefined;

  constructor(bucket: S3Bucket, key: string) {
    this.#bucket = bucket;
    this.#key = key;
  }

  /** Of the version that was last read. */
  get versionId(): string | undefined {
    return this.#versionId;
  }

  async read(): Promise<S3Object | AwsProblem | undefined> {
    const object = await this.#bucket.get(this.#key);
    if (isAwsProblem(object)) return object;
    this.#own.confirm(object?.body);
    this.#condition = conditionFor(object);
    this.#versionId = object?.versionId;
    return object;
  }

  async write(
    snapshot: Uint8Array,
    options: PutOptions,
    isForced: boolean,
  ): Promise<AwsProblem | "conflict" | undefined> {
    // A server other than AWS may ignore the condition.
    const mayRepeat = async () =>
      isForced || this.#own.isEmpty || this.#bucket.isAws || (await this.#compare()) !== "conflict";
    const put = async (condition?: Condition) => {
      const answer = await this.#bucket.put(this.#key, snapshot, { ...options, condition, mayRepeat });
      if (isAwsProblem(answer)) return answer;
      this.#own.confirm(snapshot);
      this.#condition = conditionFor(answer);
      return undefined;
    };
    if (isForced || this.#own.isEmpty) return put();
    this.#own.add(snapshot);
    const changed = (await this.#isGuarded()) ? undefined : await this.#compare();
    const problem = changed ?? (await (this.#bucket.supportsConditions ? this.#putConditionally(put) : put()));
    return problem === overtaken ? "conflict" : problem;
  }

  async #putConditionally(
    put: (condition?: Condition) => Promise<AwsProblem | undefined>,
  ): Promise<AwsProblem | "conflict" | undefined> {
    let problem = await put(this.#condition);
    // The stored snapshot may be ours, from a request whose answer was lost.
    if (problem !== undefined && isFailedCondition(problem)) {
      const changed = await this.#compare();
      if (changed !== undefined) return changed;
      problem = await put(this.#condition);
    }
    if (problem === undefined || this.#bucket.isAws || !unsupportedStatuses.includes(problem.status)) return problem;
    const result = (await this.#compare()) ?? (await put());
    if (result === undefined) this.#bucket.supportsConditions = false;
    return result;
  }

  /** AWS enforces the condition. Another server may ignore it, so its ETag is checked first. */
  async #isGuarded(): Promise<boolean> {
    const condition = this.#condition;
    if (condition === undefined || this.#bucket.isAws) return condition !== undefined;
    return "IfMatch" in condition && (await this.#bucket.etagOf(this.#key)) === condition.IfMatch;
  }

  /** Read the object, and adopt its ETag if its content is ours. */
  async #compare(): Promise<AwsProblem | "conflict" | undefined> {
    const object = await this.#bucket.get(this.#key);
    if (isAwsProblem(object)) return object;
    if (!this.#own.has(object?.body)) return "conflict";
    this.#condition = conditionFor(object);
    return undefined;
  }
}

/** How servers refuse a condition that they do not support. Some answer 412 even though the ETag matches. */
const unsupportedStatuses: readonly number[] = [400, 405, 412, 501];

function conditionFor(object: Pick<S3Object, "etag"> | undefined): Condition | undefined {
  if (object === undefined) return { IfNoneMatch: "*" };
  return object.etag === undefined ? undefined : { IfMatch: object.etag };
}
