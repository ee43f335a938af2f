import { createHash } from "node:crypto";
import type { Log } from "@landform/diagnostics";
import { textAt } from "@landform/http";
import type { StoreResult } from "@landform/state";
import { memberAt, parseDocument } from "../json-document.js";
import type { CustomerKey } from "../object-storage/customer-key.js";
import { type RestAnswer, RestClient, type Send } from "../object-storage/rest-client.js";
import {
  absent,
  allPages,
  done,
  failed,
  mapResult,
  type Refusal,
  type StoredSnapshot,
} from "../object-storage/storage.js";
import type { ObjectVersion } from "../object-storage/versioned-bucket.js";
import type { Patience } from "../patience.js";

export interface BucketAddress {
  /** The base of the JSON API, with a final slash. */
  readonly endpoint: URL;
  readonly name: string;
  readonly send: Send;
}

export interface GcsEncryption {
  readonly customerKey?: CustomerKey;
  readonly kmsKey?: string;
}

/** The objects of one bucket, through the JSON API. An object's version is its generation. */
export class GcsBucket {
  readonly #name: string;
  readonly #buckets: string;
  readonly #objects: string;
  readonly #uploads: string;
  readonly #client: RestClient;
  /** For requests that may find no bucket. */
  readonly #anyBucket: RestClient;

  constructor({ endpoint, name, send }: BucketAddress, log: Log, patience?: Patience) {
    this.#name = name;
    this.#buckets = `${endpoint.href}b`;
    this.#objects = `${endpoint.href}b/${encodeURIComponent(name)}/o`;
    this.#uploads = `${endpoint.origin}/upload/storage/v1/b/${encodeURIComponent(name)}/o`;
    const lacksContainer = (answer: RestAnswer) => /bucket does not exist/i.test(explain(answer));
    this.#client = new RestClient({ send, explain, lacksContainer, patience }, log);
    this.#anyBucket = new RestClient({ send, explain, patience }, log);
  }

  location(name: string): string {
    return `gs://${this.#name}/${name}`;
  }

  async exists(): Promise<StoreResult<boolean>> {
    // Listing needs no more than the right to use the objects.
    const result = await this.#anyBucket.call({ url: new URL(`${this.#objects}?maxResults=1`) }, [404]);
    return mapResult(result, ({ status }) => status !== 404);
  }

  /** `resource` has the members of the API's bucket resource, apart from its name. */
  create(project: string, resource: object): Promise<StoreResult<RestAnswer>> {
    const url = new URL(`${this.#buckets}?${new URLSearchParams({ project })}`);
    const body = Buffer.from(JSON.stringify({ name: this.#name, ...resource }));
    return this.#client.call({ url, method: "POST", headers: { "content-type": "application/json" }, body });
  }

  async get(name: string, encryption: GcsEncryption): Promise<StoreResult<StoredSnapshot>> {
    const url = this.#objectUrl(name, { alt: "media" });
    const result = await this.#client.call({ url, headers: keyHeaders(encryption) }, [404]);
    if (result.kind !== "done") return result;
    const { status, headers, body } = result.value;
    if (status === 404) return done({ data: undefined, version: absent });
    const version = headers.get("x-goog-generation");
    return version ? done({ data: body, version, versionId: version }) : this.#noGeneration(name);
  }

  /** Returns the new generation. */
  async put(
    name: string,
    data: Uint8Array,
    encryption: GcsEncryption,
    generation: string | undefined,
  ): Promise<StoreResult<string> | Refusal> {
    const query = new URLSearchParams({ uploadType: "media", name });
    if (generation !== undefined) query.set("ifGenerationMatch", generation === absent ? "0" : generation);
    if (encryption.kmsKey) query.set("kmsKeyName", encryption.kmsKey);
    const headers = {
      "content-type": "application/octet-stream",
      "x-goog-hash": `md5=${createHash("md5").update(data).digest("base64")}`,
      ...keyHeaders(encryption),
    };
    const url = new URL(`${this.#uploads}?${query}`);
    const result = await this.#client.call({ url, method: "POST", headers, body: data }, [412]);
    if (result.kind !== "done") return result;
    if (result.value.status === 412)
      return { ...this.#client.failure(result.value, `writing ${this.location(name)}`), kind: "refused" };
    const written = textAt(parseDocument(result.value.body), "generation");
    return written ? done(written) : this.#noGeneration(name);
  }

  /** The status is 404 if there is no such object, and 412 if it is not at `generation`. */
  delete(name: string, generation?: string): Promise<StoreResult<RestAnswer>> {
    const url = this.#objectUrl(name, generation === undefined ? {} : { ifGenerationMatch: generation });
    return this.#client.call({ url, method: "DELETE" }, generation === undefined ? [404] : [404, 412]);
  }

  /** The names of the objects directly in `folder`, relative to it. */
  async list(folder: string): Promise<StoreResult<readonly string[]>> {
    return mapResult(await this.#items({ prefix: folder, delimiter: "/" }), (items) =>
      items.map((item) => textAt(item, "name").slice(folder.length)).filter((name) => name !== ""),
    );
  }

  /** Every generation of an object that the bucket has kept, in any order. */
  async generations(name: string): Promise<StoreResult<readonly ObjectVersion[]>> {
    const fields = "nextPageToken,items(name,generation,size,md5Hash,timeCreated,timeDeleted)";
    return mapResult(await this.#items({ prefix: name, versions: "true", fields }), (items) =>
      items.filter((item) => textAt(item, "name") === name).map(generationOf),
    );
  }

  /** The generations of an object that are soft-deleted, in any order. They cannot be read. */
  async softDeletedGenerations(name: string): Promise<StoreResult<readonly ObjectVersion[]>> {
    const fields = "nextPageToken,items(name,generation,size,timeCreated,softDeleteTime)";
    // A server that does not know the parameter lists the live objects.
    return mapResult(await this.#items({ prefix: name, softDeleted: "true", fields }), (items) =>
      items.filter((item) => textAt(item, "name") === name && textAt(item, "softDeleteTime") !== "").map(generationOf),
    );
  }

  /** The value is undefined if the object has no such generation. */
  async getGeneration(
    name: string,
    generation: string,
    encryption: GcsEncryption,
    firstBytes?: number,
  ): Promise<StoreResult<Uint8Array | undefined>> {
    const url = this.#objectUrl(name, { alt: "media", generation });
    const headers = { ...keyHeaders(encryption), ...(firstBytes && { range: `bytes=0-${firstBytes - 1}` }) };
    return mapResult(await this.#client.call({ url, headers }, [404, 416]), ({ status, body }) => {
      if (status === 404) return undefined;
      return status === 416 ? new Uint8Array() : body;
    });
  }

  async isVersioned(): Promise<StoreResult<boolean>> {
    const url = new URL(`${this.#buckets}/${encodeURIComponent(this.#name)}?fields=versioning`);
    const result = await this.#client.call({ url });
    return mapResult(result, ({ body }) => memberAt(parseDocument(body), "versioning", "enabled") === true);
  }

  #items(filter: Readonly<Record<string, string>>): Promise<StoreResult<readonly unknown[]>> {
    return allPages(async (pageToken) => {
      const query = new URLSearchParams({ ...filter, ...(pageToken && { pageToken }) });
      return mapResult(await this.#client.call({ url: new URL(`${this.#objects}?${query}`) }), ({ body }) => {
        const page = parseDocument(body);
        const items = memberAt(page, "items");
        return { items: Array.isArray(items) ? items : [], next: textAt(page, "nextPageToken") };
      });
    });
  }

  #objectUrl(name: string, query: Readonly<Record<string, string>>): URL {
    const url = new URL(`${this.#objects}/${encodeURIComponent(name)}`);
    url.search = new URLSearchParams(query).toString();
    return url;
  }

  #noGeneration(name: string) {
    return failed(`the server did not report the generation of ${this.location(name)}: check storage_custom_endpoint`);
  }
}

function generationOf(item: unknown): ObjectVersion {
  const deleted = Date.parse(textAt(item, "timeDeleted"));
  return {
    id: textAt(item, "generation"),
    time: new Date(Date.parse(textAt(item, "timeCreated")) || 0),
    size: Number(textAt(item, "size")),
    digest: textAt(item, "md5Hash"),
    endTime: deleted > 0 ? new Date(deleted) : undefined,
  };
}

function keyHeaders({ customerKey }: GcsEncryption): Readonly<Record<string, string>> {
  if (customerKey === undefined) return {};
  return {
    "x-goog-encryption-algorithm": "AES256",
    "x-goog-encryption-key": customerKey.key,
    "x-goog-encryption-key-sha256": customerKey.digest,
  };
}

/** Downloads report errors as plain text, everything else as JSON. */
function explain({ status, body }: RestAnswer): string {
  return status < 300 ? "" : textAt(parseDocument(body), "error", "message") || body.toString("utf8", 0, 500);
}
