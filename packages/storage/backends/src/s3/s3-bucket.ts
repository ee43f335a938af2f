import { createHash } from "node:crypto";
import {
  DeleteObjectCommand,
  GetObjectCommand,
  type GetObjectCommandInput,
  HeadObjectCommand,
  ListObjectsV2Command,
  ListObjectVersionsCommand,
  type ListObjectVersionsCommandOutput,
  ObjectCannedACL,
  PutObjectCommand,
  type PutObjectCommandInput,
  S3Client,
} from "@aws-sdk/client-s3";
import { type AwsProblem, type AwsSession, isAwsProblem } from "@landform/http";
import { noPatience } from "../patience.js";
import { type CallPatiently, patientCaller } from "./call-patiently.js";
import type { S3Settings } from "./s3-settings.js";

/** As the previous page gave them. They are opaque: MinIO's key marker is not a key. */
export interface VersionMarkers {
  readonly KeyMarker?: string;
  readonly VersionIdMarker?: string;
}

export interface S3Object {
  readonly body: Buffer;
  readonly etag: string | undefined;
  readonly versionId?: string | undefined;
  readonly metadata: Readonly<Record<string, string>>;
}

export interface PutOptions {
  readonly tags: ReadonlyMap<string, string>;
  readonly condition?: Condition | undefined;
  readonly metadata?: Readonly<Record<string, string>>;
  /** JSON by default. */
  readonly contentType?: string;
  /** Asked before the request is repeated after an outage. If it says no, the result is `overtaken`. */
  readonly mayRepeat?: () => Promise<boolean>;
}

const reason = "another run wrote the object during an outage";
export const overtaken: AwsProblem = {
  kind: "awsProblem",
  message: reason,
  code: "",
  status: 412,
  requestId: "",
  reason,
};

export type Condition = { readonly IfMatch: string } | { readonly IfNoneMatch: "*" };

const versionsPerPage = 500;

/** The objects of a bucket. */
export class S3Bucket {
  readonly name: string;
  /** False for a custom endpoint, whose server may reject or ignore conditions. */
  readonly isAws: boolean;
  /** Cleared once the server is seen to reject or ignore conditions. */
  supportsConditions = true;
  /** Set once a listing has named neither the bucket, the prefix, a count nor a key, which a real one does. */
  hasStubListing = false;
  readonly #client: S3Client;
  readonly #call: CallPatiently;
  readonly #settings: S3Settings["object"];

  constructor(session: AwsSession, { bucket, object, usesPathStyle }: S3Settings, patience = noPatience) {
    const config = session.clientConfig("s3");
    this.#call = patientCaller(patience, config.maxAttempts);
    this.name = bucket;
    this.isAws = config.endpoint === undefined || /\.amazonaws\.[a-z.]+$/.test(new URL(config.endpoint).hostname);
    this.#settings = object;
    this.#client = new S3Client({
      ...config,
      forcePathStyle: usesPathStyle,
      expectContinueHeader: false,
      requestChecksumCalculation: "WHEN_REQUIRED",
      responseChecksumValidation: "WHEN_REQUIRED",
    });
  }

  get hasCustomerKey(): boolean {
    return this.#customerKey().SSECustomerKey !== undefined;
  }

  /** Undefined if there is no such object. */
  get(key: string): Promise<S3Object | AwsProblem | undefined> {
    return this.#get({ Key: key });
  }

  getVersion(key: string, id: string, firstBytes?: number): Promise<S3Object | AwsProblem | undefined> {
    return this.#get({ Key: key, VersionId: id, ...(firstBytes && { Range: `bytes=0-${firstBytes - 1}` }) });
  }

  /** The page of the versions of `key` that follows the markers `start`. Those of longer keys may follow. */
  listVersions(key: string, start: VersionMarkers): Promise<ListObjectVersionsCommandOutput | AwsProblem> {
    const command = new ListObjectVersionsCommand({
      Bucket: this.name,
      Prefix: key,
      MaxKeys: versionsPerPage,
      ...start,
    });
    return this.#call("S3: ListObjectVersions", () => this.#client.send(command));
  }

  async #get(object: Omit<GetObjectCommandInput, "Bucket">): Promise<S3Object | AwsProblem | undefined> {
    const command = new GetObjectCommand({ Bucket: this.name, ...object, ...this.#customerKey() });
    const answer = await this.#call("S3: GetObject", async () => {
      const { Body, ETag: etag, VersionId: versionId, Metadata: metadata = {} } = await this.#client.send(command);
      return { body: Buffer.from((await Body?.transformToByteArray()) ?? []), etag, versionId, metadata };
    });
    return isAwsProblem(answer) && isMissingObject(answer) ? undefined : answer;
  }

  /** Undefined if the object is missing or the request fails. */
  async etagOf(key: string): Promise<string | undefined> {
    const command = new HeadObjectCommand({ Bucket: this.name, Key: key, ...this.#customerKey() });
    const answer = await this.#call("S3: HeadObject", () => this.#client.send(command));
    return isAwsProblem(answer) ? undefined : answer.ETag;
  }

  async put(key: string, body: Uint8Array, options: PutOptions): Promise<Pick<S3Object, "etag"> | AwsProblem> {
    const { acl, checksum } = this.#settings;
    const digest = () => createHash(checksum).update(body).digest("base64");
    const command = new PutObjectCommand({
      Bucket: this.name,
      Key: key,
      Body: body,
      ContentType: options.contentType ?? "application/json",
      ContentMD5: checksum === "md5" ? digest() : undefined,
      ChecksumSHA256: checksum === "sha256" ? digest() : undefined,
      ACL: Object.values(ObjectCannedACL).find((name) => name === acl),
      Tagging: new URLSearchParams([...options.tags]).toString() || undefined,
      Metadata: options.metadata,
      ...this.encryption(),
      ...options.condition,
    });
    const answer = await this.#call("S3: PutObject", async (isRepeated) =>
      isRepeated && (await options.mayRepeat?.()) === false ? overtaken : this.#client.send(command),
    );
    return isAwsProblem(answer) ? answer : { etag: answer.ETag };
  }

  /** With `etag`, only that version of the object is deleted. */
  async delete(key: string, etag?: string): Promise<AwsProblem | undefined> {
    const command = new DeleteObjectCommand({ Bucket: this.name, Key: key, IfMatch: etag });
    const answer = await this.#call("S3: DeleteObject", () => this.#client.send(command));
    return isAwsProblem(answer) && !isMissingObject(answer) ? answer : undefined;
  }

  /** All keys that begin with `prefix`, and have no `delimiter` after it. */
  async list(prefix: string, delimiter?: "/"): Promise<readonly string[] | AwsProblem> {
    const keys: string[] = [];
    let token: string | undefined;
    do {
      const command = new ListObjectsV2Command({
        Bucket: this.name,
        Prefix: prefix,
        Delimiter: delimiter,
        MaxKeys: 1000,
        ContinuationToken: token,
      });
      const page = await this.#call("S3: ListObjectsV2", () => this.#client.send(command));
      if (isAwsProblem(page)) return page;
      this.hasStubListing ||= (page.Name ?? page.Prefix ?? page.KeyCount ?? page.Contents) === undefined;
      keys.push(...(page.Contents ?? []).flatMap(({ Key }) => Key ?? []));
      token = page.NextContinuationToken;
    } while (token);
    return keys;
  }

  /** Readers need it too. The SDK adds its MD5. */
  #customerKey(): Pick<PutObjectCommandInput, "SSECustomerAlgorithm" | "SSECustomerKey"> {
    const { encrypts, customerKey } = this.#settings;
    return encrypts && customerKey !== "" ? { SSECustomerAlgorithm: "AES256", SSECustomerKey: customerKey } : {};
  }

  /** The parameters with which every object is written. */
  encryption(): Partial<PutObjectCommandInput> {
    const { encrypts, kmsKeyId, customerKey } = this.#settings;
    if (!encrypts) return {};
    if (kmsKeyId !== "") return { ServerSideEncryption: "aws:kms", SSEKMSKeyId: kmsKeyId };
    return customerKey === "" ? { ServerSideEncryption: "AES256" } : this.#customerKey();
  }
}

/** The condition did not hold, or another conditional request for the object was in progress. */
export function isFailedCondition(problem: AwsProblem): boolean {
  return problem.status === 412 || problem.status === 409 || isMissingObject(problem);
}

function isMissingObject({ code, status }: AwsProblem): boolean {
  return code === "NoSuchKey" || (status === 404 && (code === "" || code === "NotFound"));
}
