import { createHash } from "node:crypto";
import type { Log } from "@landform/diagnostics";
import { type LiteralUrl, textAt } from "@landform/http";
import type { StoreResult } from "@landform/state";
import { memberAt, parseDocument } from "../json-document.js";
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
import type { Patience } from "../patience.js";

export interface BucketAddress {
  readonly origin: string;
  readonly namespace: string;
  readonly name: string;
  readonly send: Send;
}

export type Headers = Readonly<Record<string, string>>;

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
    return mapResult(this.#etagOf(answer, name), (version) => ({ data: answer.body, version }));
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

  /** The path keeps segments such as `.`, as Terraform's does. */
  #address(name: string): LiteralUrl {
    const path = `${this.#objects.pathname}/${name.split("/").map(encodeURIComponent).join("/")}`;
    return { url: new URL(path, this.#objects), path };
  }

  #etagOf({ headers }: RestAnswer, name: string): StoreResult<string> {
    const etag = headers.get("etag");
    return etag ? done(etag) : failed(`the server did not report the ETag of ${this.location(name)}`);
  }
}

/** The service answers 404 to a request that no policy allows, as it does if the bucket is missing. */
function isHidden({ status, body }: RestAnswer): boolean {
  return status === 404 && textAt(parseDocument(body), "code") !== "ObjectNotFound";
}

function explain({ body }: RestAnswer): string {
  const error = parseDocument(body);
  const code = textAt(error, "code");
  return code === "" ? body.toString("utf8", 0, 500) : `${code}: ${textAt(error, "message")}`;
}
