import { createHash } from "node:crypto";
import type { Log } from "@landform/diagnostics";
import { rootNameOf, textsOf } from "@landform/http";
import type { LockInfo, StoreResult } from "@landform/state";
import { type RestAnswer, RestClient, type Send } from "../object-storage/rest-client.js";
import {
  contentOf,
  noContentStatuses,
  rangeOf,
  unsupportedStatuses,
  withVersionProblem,
} from "../object-storage/rest-versions.js";
import {
  absent,
  allPages,
  done,
  type Failure,
  failed,
  mapResult,
  type StoredSnapshot,
  withoutValue,
} from "../object-storage/storage.js";
import type { BucketResult, VersionContent } from "../object-storage/versioned-bucket.js";
import type { Patience } from "../patience.js";
import {
  type BlobVersion,
  lockMetadataName,
  oldestFirst,
  parseLockMetadata,
  readBlobVersions,
  versionQuery,
} from "./blob-versions.js";

/** By lower-case name. */
export type BlobHeaders = Readonly<Record<string, string>>;

export interface ContainerAddress {
  readonly url: string;
  readonly send: Send;
  /** The headers of a customer-provided key or an encryption scope. */
  readonly encryption: BlobHeaders;
  readonly stallMs?: number;
}

export interface BlobProperties {
  /** `absent` if there is no blob. */
  readonly etag: string;
  readonly isLeased: boolean;
  /** The `x-ms-meta-` headers. */
  readonly metadata: BlobHeaders;
}

/** The statuses of a condition or a lease that is in the way. */
export const conflictStatuses = [409, 412];

/** The blobs of one container. A blob's version is its ETag. */
export class BlobContainer {
  readonly #url: string;
  readonly #client: RestClient;
  readonly writeKey: BlobHeaders;
  readonly #readKey: BlobHeaders;

  constructor({ url, send, encryption, stallMs }: ContainerAddress, log: Log, patience?: Patience) {
    const { "x-ms-encryption-scope": _, ...readKey } = encryption;
    this.#url = url;
    this.writeKey = encryption;
    this.#readKey = readKey;
    const sendDated: Send = (request) => {
      const common = { "x-ms-version": "2023-11-03", "x-ms-date": new Date().toUTCString() };
      return send({ ...request, headers: { ...request.headers, ...common } });
    };
    const lacksContainer = ({ headers }: RestAnswer) => headers.get("x-ms-error-code") === "ContainerNotFound";
    this.#client = new RestClient(
      { send: sendDated, explain, lacksContainer, patience, ...(stallMs && { stallMs }) },
      log,
    );
  }

  location(name: string): string {
    return `${this.#url}/${name}`;
  }

  async get(name: string): Promise<StoreResult<StoredSnapshot>> {
    const result = await this.#client.call({ url: this.#blobUrl(name), headers: this.#readKey }, [404]);
    return mapResult(result, (answer) => ({
      data: answer.status === 404 ? undefined : answer.body,
      version: etagOf(answer),
      versionId: answer.headers.get("x-ms-version-id"),
    }));
  }

  async properties(name: string): Promise<StoreResult<BlobProperties>> {
    const result = await this.#client.call({ url: this.#blobUrl(name), method: "HEAD", headers: this.#readKey }, [404]);
    return mapResult(result, (answer) => ({
      etag: etagOf(answer),
      isLeased: answer.headers.get("x-ms-lease-status") === "locked",
      metadata: Object.fromEntries([...answer.headers].filter(([header]) => header.startsWith("x-ms-meta-"))),
    }));
  }

  put(name: string, body: Uint8Array, given: BlobHeaders, expected?: readonly number[]) {
    const headers = {
      "content-type": "application/octet-stream",
      "content-md5": createHash("md5").update(body).digest("base64"),
      "x-ms-blob-type": "BlockBlob",
      ...this.writeKey,
      ...given,
    };
    return this.#client.call({ url: this.#blobUrl(name), method: "PUT", headers, body }, expected);
  }

  /** Change a blob other than by writing its content. A missing blob and `conflictStatuses` are answers. */
  change(name: string, operation: "lease" | "metadata" | "snapshot", given: BlobHeaders) {
    const headers = { ...(operation !== "lease" && this.writeKey), ...given };
    const url = this.#blobUrl(name, `?comp=${operation}`);
    return this.#client.call({ url, method: "PUT", headers }, [404, ...conflictStatuses]);
  }

  async delete(name: string, headers: BlobHeaders): Promise<StoreResult<void>> {
    return withoutValue(await this.#client.call({ url: this.#blobUrl(name), method: "DELETE", headers }, [404]));
  }

  /** What follows `prefix` in the names of blobs, where that has no slash. */
  list(prefix: string): Promise<StoreResult<readonly string[]>> {
    return allPages(async (marker) => {
      const result = await this.#client.call({ url: this.#listUrl(prefix, marker) });
      if (result.kind !== "done") return result;
      const list = result.value.body.toString();
      if (rootNameOf(list) !== "EnumerationResults")
        return failed(`the answer is not a list of ${this.location(prefix)}`);
      const names = textsOf("Name", list).map((name) => name.slice(prefix.length));
      return done({ items: names.filter((name) => /^[^/]+$/.test(name)), next: textsOf("NextMarker", list)[0] ?? "" });
    });
  }

  /** The versions and snapshots of a blob, oldest first. The service lists them that way too, so all pages are needed. */
  async versions(name: string, include = "metadata,snapshots,versions"): Promise<BucketResult<readonly BlobVersion[]>> {
    const found: BlobVersion[] = [];
    let marker = "";
    do {
      const url = this.#listUrl(name, marker, `&include=${include}`);
      const result = await this.#client.call({ url }, [400, 409, ...unsupportedStatuses]);
      if (result.kind !== "done") return result;
      if (result.value.status >= 300)
        return { kind: "unsupported", message: this.#client.failure(result.value, "listing its versions").message };
      const list = result.value.body.toString();
      if (rootNameOf(list) !== "EnumerationResults") return failed("the answer is not a list of versions");
      const { items, hasEnded } = readBlobVersions(list, name);
      found.push(...items);
      marker = hasEnded ? "" : (textsOf("NextMarker", list)[0] ?? "");
    } while (marker !== "");
    return done(oldestFirst(found));
  }

  async getVersion(name: string, id: string, firstBytes?: number): Promise<BucketResult<VersionContent | undefined>> {
    const query = versionQuery(id);
    if (query === undefined) return done(undefined);
    const request = { url: this.#blobUrl(name, query), headers: { ...this.#readKey, ...rangeOf(firstBytes) } };
    const result = await this.#client.call(request, noContentStatuses);
    return withVersionProblem(mapResult(result, (answer) => contentOf(answer)));
  }

  /** The lock that a version describes. A customer's key encrypts the metadata too, so only a request with it gets that. */
  async lockOn(name: string, { id, lock }: BlobVersion): Promise<BucketResult<LockInfo | undefined>> {
    if (lock !== undefined || this.#readKey["x-ms-encryption-key"] === undefined) return done(lock);
    const request = { url: this.#blobUrl(name, versionQuery(id)), method: "HEAD", headers: this.#readKey } as const;
    const result = withVersionProblem(await this.#client.call(request, [404]));
    if (result.kind === "unreadable") return done(undefined);
    if (result.kind !== "done") return result;
    return done(parseLockMetadata(result.value.headers.get(`x-ms-meta-${lockMetadataName}`)));
  }

  failure(name: string, answer: RestAnswer): Failure {
    return this.#client.failure(answer, this.location(name));
  }

  #listUrl(prefix: string, marker: string, more = ""): URL {
    const page = marker && `&marker=${encodeURIComponent(marker)}`;
    return new URL(`${this.#url}?restype=container&comp=list&prefix=${encodeURIComponent(prefix)}${page}${more}`);
  }

  #blobUrl(name: string, query = ""): URL {
    return new URL(`${this.#url}/${encodeURIComponent(name)}${query}`);
  }
}

export function etagOf({ status, headers }: RestAnswer): string {
  return status === 404 ? absent : (headers.get("etag") ?? absent);
}

/** The rest of the message is a request ID and a time. The details are left out because they quote signed headers. */
function explain({ headers, body }: RestAnswer): string {
  const [message = ""] = textsOf("Message", body.toString());
  return [headers.get("x-ms-error-code"), message.split("\n")[0]].filter(Boolean).join(": ");
}
