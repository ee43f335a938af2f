import { createHash } from "node:crypto";
import { isIP } from "node:net";
import { rootNameOf, textsOf } from "@landform/http";
import { noteMetadataName, type StoreResult } from "@landform/state";
import type { RestAnswer } from "../object-storage/rest-client.js";
import { type GetFromBucket, xmlVersions } from "../object-storage/rest-versions.js";
import { allPages, done, failed, mapResult, type StoredSnapshot, withoutValue } from "../object-storage/storage.js";
import type { VersionedObject } from "../object-storage/versioned-bucket.js";
import { escapePath, type StorageRequest, signForStorage, storageQuery } from "./signatures.js";
import { type Connection, type SignedCall, signedClient, type WriteGuard } from "./signed-client.js";
import { SigningRegions } from "./signing-regions.js";

export interface BucketSettings {
  readonly name: string;
  readonly endpoint: URL;
  /** Where the bucket may be, the most likely first. */
  readonly regions: readonly string[];
  /** Empty for the bucket's own. */
  readonly acl: string;
  readonly encrypts: boolean;
}

const noteHeader = `x-oss-meta-${noteMetadataName}`;

/** The objects of one bucket. */
export class OssBucket {
  readonly #settings: BucketSettings;
  readonly #regions: SigningRegions;
  readonly #send: ReturnType<typeof signedClient>;

  constructor(settings: BucketSettings, connection: Connection) {
    this.#settings = settings;
    this.#regions = new SigningRegions(settings.regions);
    const lacksContainer = ({ status, body }: RestAnswer) =>
      status === 404 && !/^NoSuch(Key|Version)$/.test(textsOf("Code", body.toString())[0] ?? "");
    this.#send = signedClient(connection, { explain, lacksContainer });
  }

  /** `BUCKET/KEY`, which names a state in its lock and in Tablestore. */
  pathOf(key: string): string {
    return `${this.#settings.name}/${key}`;
  }

  /** The value is undefined if there is no such object. */
  async get(key: string): Promise<StoreResult<Omit<StoredSnapshot, "version">>> {
    const result = await this.#call(key, { method: "GET" }, { expected: [404] });
    return mapResult(result, ({ status, headers, body }) =>
      status === 404 ? { data: undefined } : { data: body, versionId: headers.get("x-oss-version-id") },
    );
  }

  async put(key: string, body: Uint8Array, guard: WriteGuard, note?: string): Promise<StoreResult<void>> {
    const { acl, encrypts } = this.#settings;
    const headers = {
      "content-md5": createHash("md5").update(body).digest("base64"),
      "content-type": "application/json",
      // As Terraform sends it. `x-oss-object-acl` could make a state public that is private today.
      ...(acl !== "" && { "x-oss-acl": acl }),
      ...(encrypts && { "x-oss-server-side-encryption": "AES256" }),
      ...(note && { [noteHeader]: note }),
    };
    return withoutValue(await this.#call(key, { method: "PUT", headers, body }, guard));
  }

  async delete(key: string): Promise<StoreResult<void>> {
    return withoutValue(await this.#call(key, { method: "DELETE" }, { expected: [404] }));
  }

  /** The whole keys of the objects that start with `prefix`. */
  list(prefix: string): Promise<StoreResult<readonly string[]>> {
    return allPages(async (marker) => {
      const query = { "max-keys": "1000", prefix, ...(marker !== "" && { marker }) };
      const result = await this.#call("", { method: "GET", query });
      if (result.kind !== "done") return result;
      const page = result.value.body.toString();
      if (rootNameOf(page) !== "ListBucketResult")
        return failed(`${this.#settings.endpoint.host} did not answer with a list of objects: check "endpoint"`);
      const items = textsOf("Key", page);
      const isTruncated = textsOf("IsTruncated", page)[0] === "true";
      return done({ items, next: isTruncated ? (textsOf("NextMarker", page)[0] ?? items.at(-1) ?? "") : "" });
    });
  }

  versions(key: string): VersionedObject {
    const get: GetFromBucket = (name, request, expected) =>
      this.#call(name, { ...request, method: "GET" }, { expected });
    return xmlVersions(get, key, noteHeader);
  }

  #call(
    key: string,
    { method, query = {}, headers = {}, range, body }: ObjectRequest,
    options: Omit<SignedCall, "request" | "sign"> = {},
  ): Promise<StoreResult<RestAnswer>> {
    const url = objectUrl(this.#settings, key);
    url.search = storageQuery(query);
    const signed = { method, resource: `/${this.pathOf(key)}`, query, headers };
    return this.#regions.attempt((region) =>
      this.#send({
        ...options,
        request: { url, method, ...(body && { body }) },
        sign: (accessKey, now) => ({ ...signForStorage(signed, region, accessKey, now), ...range }),
      }),
    );
  }
}

type ObjectRequest = Partial<Pick<StorageRequest, "query" | "headers">> & {
  readonly method: string;
  /** A header that is not signed. */
  readonly range?: StorageRequest["headers"];
  readonly body?: Uint8Array;
};

/** The bucket is a part of the host's name, unless the endpoint is an IP address. */
export function objectUrl({ name, endpoint }: Pick<BucketSettings, "name" | "endpoint">, key: string): URL {
  const { protocol, host, hostname } = endpoint;
  const isAddress = isIP(hostname) !== 0 || hostname.startsWith("[");
  return new URL(`${protocol}//${isAddress ? `${host}/${name}` : `${name}.${host}`}/${escapePath(key)}`);
}

/** Other elements of an error repeat what was signed, which includes the security token. */
function explain({ body }: RestAnswer): string {
  const document = body.toString();
  const [endpoint] = textsOf("Endpoint", document);
  const words = [...textsOf("Code", document), ...textsOf("Message", document)].join(": ");
  return endpoint === undefined ? words : `${words} Set "endpoint" to ${endpoint}.`;
}
