import { type HttpProblem, isSignInProblem, rootNameOf, textsOf } from "@landform/http";
import { noteMetadataName, type StoreResult } from "@landform/state";
import { type RestAnswer, RestClient, type Send } from "../object-storage/rest-client.js";
import { type GetFromBucket, xmlVersions } from "../object-storage/rest-versions.js";
import { allPages, done, failed, type StoredSnapshot, withoutValue } from "../object-storage/storage.js";
import type { VersionedObject } from "../object-storage/versioned-bucket.js";
import type { Connection } from "./cloud-api.js";
import { escapeText, formatFields, hash, signForStorage } from "./signatures.js";

/**
 * COS has no conditions that hold in every bucket. So a change whose answer was lost could, when it is repeated, undo what
 * another run has done since. The change fails instead if this resolves to false.
 */
export type MayRepeat = () => Promise<boolean>;

interface BucketRequest {
  readonly method: string;
  readonly key: string;
  readonly query?: Readonly<Record<string, string>>;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Uint8Array;
  readonly mayRepeat?: MayRepeat | undefined;
}

/** Terraform and OpenTofu refuse an object without it. */
const digestHeader = "x-cos-meta-md5";
const noteHeader = `x-cos-meta-${noteMetadataName}`;
const notRepeated: HttpProblem = { kind: "httpProblem", message: "no answer", attempts: 1, isTemporary: false };

/** The objects of one bucket. */
export class CosBucket {
  readonly #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  location(key: string): string {
    return `cos://${this.#connection.settings.bucket}/${key}`;
  }

  /** The value is undefined if there is no such object. */
  async get(key: string): Promise<StoreResult<Uint8Array | undefined>> {
    const result = await this.download(key);
    if (result.kind !== "done") return result;
    return result.value.damage === undefined ? done(result.value.data) : failed(result.value.damage);
  }

  /** Like `get`, but a wrong MD5 is no failure. */
  async download(key: string): Promise<StoreResult<Omit<StoredSnapshot, "version">>> {
    const result = await this.#call({ method: "GET", key }, [404]);
    if (result.kind !== "done") return result;
    const { status, headers, body } = result.value;
    if (status === 404) return done({ data: undefined });
    const found = { data: body, versionId: headers.get("x-cos-version-id") };
    const digest = headers.get(digestHeader);
    if (digest === undefined || digest === hash("md5", body)) return done(found);
    const damage = `${this.location(key)} does not have the MD5 in its ${digestHeader}. If it was edited on purpose, correct that header.`;
    return done({ ...found, damage });
  }

  async put(
    key: string,
    body: Uint8Array,
    acl: string,
    mayRepeat?: MayRepeat,
    note?: string,
  ): Promise<StoreResult<void>> {
    const digest = hash("md5", body);
    const headers = {
      "content-md5": Buffer.from(digest, "hex").toString("base64"),
      "x-cos-acl": acl,
      [digestHeader]: digest,
      ...(this.#connection.settings.encrypts && { "x-cos-server-side-encryption": "AES256" }),
      ...(note && { [noteHeader]: note }),
    };
    return withoutValue(await this.#call({ method: "PUT", key, headers, body, mayRepeat }));
  }

  /** Succeeds if there is no such object. */
  async delete(key: string, mayRepeat?: MayRepeat): Promise<StoreResult<void>> {
    return withoutValue(await this.#call({ method: "DELETE", key, mayRepeat }, [404]));
  }

  /** The keys that start with `prefix`. */
  list(prefix: string): Promise<StoreResult<readonly string[]>> {
    return allPages(async (marker) => {
      const query = { ...(prefix && { prefix }), ...(marker && { marker }) };
      const result = await this.#call({ method: "GET", key: "", query });
      if (result.kind !== "done") return result;
      const page = result.value.body.toString();
      if (rootNameOf(page) !== "ListBucketResult")
        return failed(`the answer is not a list of ${this.location(prefix)}`);
      const items = textsOf("Key", page);
      const next = textsOf("IsTruncated", page)[0] === "true" ? textsOf("NextMarker", page)[0] || items.at(-1) : "";
      return done({ items, next: next ?? "" });
    });
  }

  versions(key: string): VersionedObject {
    const get: GetFromBucket = (name, { query, range }, expected) =>
      this.#call({ method: "GET", key: name, query, headers: range }, expected);
    return xmlVersions(get, key, noteHeader);
  }

  #call(given: BucketRequest, expected: readonly number[] = []): Promise<StoreResult<RestAnswer>> {
    const { method, key, query = {}, body, mayRepeat } = given;
    const { settings, context, http } = this.#connection;
    const search = formatFields(query);
    const path = `/${key.split("/").map(escapeText).join("/")}${search && `?${search}`}`;
    const url = new URL(settings.bucketUrl.origin + path);
    const unsigned = { method, path: `/${key}`, query, headers: { ...given.headers, host: url.host } };
    let attempts = 0;
    const send: Send = async (request) => {
      if (attempts++ > 0 && (await mayRepeat?.()) === false) return notRepeated;
      const signer = await this.#connection.key();
      if (isSignInProblem(signer)) return signer;
      return http.send({ ...request, headers: signForStorage(unsigned, signer, Date.now()) });
    };
    const client = new RestClient({ send, explain, lacksContainer, patience: context.patience }, context.log);
    return client.call({ url, path, method, ...(body && { body }) }, expected);
  }
}

function explain({ body }: RestAnswer): string {
  return ["Code", "Message"].flatMap((name) => textsOf(name, body.toString())).join(": ");
}

/** Any other 404, as for a missing bucket or from a proxy, must not pass for an empty state. */
function lacksContainer({ status, body }: RestAnswer): boolean {
  return status === 404 && !/^NoSuch(Key|Version)$/.test(textsOf("Code", body.toString())[0] ?? "");
}
