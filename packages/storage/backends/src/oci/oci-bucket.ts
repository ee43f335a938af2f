import { createHash } from "node:crypto";
import type { Log } from "@landform/diagnostics";
import { type LiteralUrl, textAt } from "@landform/http";
import { noteMetadataName, type StoreResult } from "@landform/state";
import { memberAt, parseDocument } from "../json-document.js";
import { type RestAnswer, RestClient, type Send } from "../object-storage/rest-client.js";
import {
  contentOf,
  newestFirst,
  noContentStatuses,
  rangeOf,
  unlisted,
  unsupportedStatuses,
} from "../object-storage/rest-versions.js";
import {
  absent,
  allPages,
  done,
  failed,
  mapResult,
  type Refusal,
  type StoredSnapshot,
} from "../object-storage/storage.js";
import type { BucketResult, ObjectVersion, VersionContent } from "../object-storage/versioned-bucket.js";
import type { Patience } from "../patience.js";

export interface BucketAddress {
  readonly origin: string;
  readonly namespace: string;
  readonly name: string;
  readonly send: Send;
}

export type Headers = Readonly<Record<string, string>>;

export const noteHeader = `opc-meta-${noteMetadataName}`;

/** The objects of one bucket. An object's version is its ETag. */
export class OciBucket {
  readonly #location: string;
  readonly #objects: URL;
  readonly #client: RestClient;

  constructor({ origin, namespace, name, send }: BucketAddress, log: Log, patience?: Patience) {
    this.#location = `oci://${name}@${namespace}`;
    this.#objects = new URL(`/n/${encodeURIComponent(namespace)}/b/${encodeURIComponent(name)}/o`, origin);
    this.#client = new RestClient({ send, explain, lacksContainer: isHidden, denies: isHidden, patience }, log);
  }

  location(name: string): string {
    return `${this.#location}/${name}`;
  }

  async get(name: string, headers: Headers = {}): Promise<StoreResult<StoredSnapshot>> {
    const result = await this.#client.call({ ...this.#address(name), headers }, [404]);
    if (result.kind !== "done") return result;
    const answer = result.value;
    if (answer.status === 404) return done({ data: undefined, version: absent });
    const versionId = answer.headers.get("version-id");
    return mapResult(this.#etagOf(answer, name), (version) => ({ data: answer.body, version, versionId }));
  }

  /** Returns the new ETag. Status 409 means that another write of the object was under way. */
  async put(
    name: string,
    body: Uint8Array,
    etag: string | undefined,
    given: Headers = {},
  ): Promise<StoreResult<string> | Refusal> {
    const headers = {
      "content-type": "application/octet-stream",
      "content-md5": createHash("md5").update(body).digest("base64"),
      ...(etag !== undefined && (etag === absent ? { "if-none-match": "*" } : { "if-match": etag })),
      ...given,
    };
    const request = { ...this.#address(name), method: "PUT", headers, body };
    const result = await this.#client.call(request, [404, 409, 412]);
    if (result.kind !== "done") return result;
    if (result.value.status < 300) return this.#etagOf(result.value, name);
    return { ...this.#client.failure(result.value, `writing ${this.location(name)}`), kind: "refused" };
  }

  /** The status is 404 if there is no such object, and 412 if it is not at `etag`. */
  delete(name: string, etag?: string): Promise<StoreResult<RestAnswer>> {
    const headers = etag === undefined ? {} : { "if-match": etag };
    const expected = etag === undefined ? [404] : [404, 412];
    return this.#client.call({ ...this.#address(name), method: "DELETE", headers }, expected);
  }

  /** The names that start with `prefix`, without it. */
  list(prefix: string): Promise<StoreResult<readonly string[]>> {
    return allPages(async (start) => {
      const query = `limit=1000&prefix=${encodeURIComponent(prefix)}${start && `&start=${encodeURIComponent(start)}`}`;
      const result = await this.#client.call({ url: new URL(`?${query}`, this.#objects) });
      if (result.kind !== "done") return result;
      const page = parseDocument(result.value.body);
      const objects = memberAt(page, "objects");
      if (!Array.isArray(objects)) return failed(`${this.#objects.href} did not answer with a list of objects`);
      const items = objects.map((object) => textAt(object, "name").slice(prefix.length));
      return done({ items, next: textAt(page, "nextStartWith") });
    });
  }

  /** Newest first. The service promises no order, so all pages are needed. */
  async versions(name: string): Promise<BucketResult<readonly ObjectVersion[]>> {
    const found: ObjectVersion[] = [];
    // No other printable name that starts with this one sorts before `end`.
    const names = `prefix=${encodeURIComponent(name)}&end=${encodeURIComponent(`${name} `)}`;
    let page = "";
    do {
      const query = `limit=1000&fields=name,size,md5,timeModified&${names}${page && `&page=${encodeURIComponent(page)}`}`;
      const url = new URL(`objectversions?${query}`, this.#objects);
      const result = await this.#client.call({ url }, unsupportedStatuses);
      if (result.kind !== "done") return result;
      if (result.value.status >= 300) return unlisted;
      const items = memberAt(parseDocument(result.value.body), "items");
      if (!Array.isArray(items)) return failed("the answer is not a list of versions");
      found.push(...items.filter((item) => textAt(item, "name") === name).map(readVersion));
      page = result.value.headers.get("opc-next-page") ?? "";
    } while (page !== "");
    return newestFirst(found);
  }

  async getVersion(
    name: string,
    id: string,
    key: Headers,
    firstBytes?: number,
  ): Promise<StoreResult<VersionContent | undefined>> {
    const address = this.#address(name, `?versionId=${encodeURIComponent(id)}`);
    const result = await this.#client.call(
      { ...address, headers: { ...key, ...rangeOf(firstBytes) } },
      noContentStatuses,
    );
    return mapResult(result, (answer) => contentOf(answer, noteHeader));
  }

  /** The path keeps segments such as `.`, as Terraform's does. */
  #address(name: string, query = ""): LiteralUrl {
    const path = `${this.#objects.pathname}/${name.split("/").map(encodeURIComponent).join("/")}${query}`;
    return { url: new URL(path, this.#objects), path };
  }

  #etagOf({ headers }: RestAnswer, name: string): StoreResult<string> {
    const etag = headers.get("etag");
    return etag ? done(etag) : failed(`the server did not report the ETag of ${this.location(name)}`);
  }
}

function readVersion(item: unknown): ObjectVersion {
  return {
    id: textAt(item, "versionId") || "null",
    time: new Date(textAt(item, "timeModified")),
    size: Number(memberAt(item, "size") ?? 0),
    digest: textAt(item, "md5"),
    isDeletion: memberAt(item, "isDeleteMarker") === true,
  };
}

/** The service answers 404 to a request that no policy allows, as it does if the bucket is missing. */
function isHidden({ status, body }: RestAnswer): boolean {
  return status === 404 && !/^Object(Version)?NotFound$/.test(textAt(parseDocument(body), "code"));
}

function explain({ body }: RestAnswer): string {
  const error = parseDocument(body);
  const code = textAt(error, "code");
  return code === "" ? body.toString("utf8", 0, 500) : `${code}: ${textAt(error, "message")}`;
}
