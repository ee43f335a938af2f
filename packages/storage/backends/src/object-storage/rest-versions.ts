// What the services' requests for versions share.
import { recordsOf, rootNameOf, textsOf } from "@landform/http";
import type { StoreResult } from "@landform/state";
import type { RestAnswer } from "./rest-client.js";
import { done, failed } from "./storage.js";
import type { BucketResult, ObjectVersion, VersionContent, VersionedObject } from "./versioned-bucket.js";

type Texts = Readonly<Record<string, string>>;

/** A signed GET. The key is empty for the bucket itself, and `expected` are the error statuses that are answers. */
export type GetFromBucket = (
  key: string,
  request: { readonly query: Texts; readonly range: Texts },
  expected: readonly number[],
) => Promise<StoreResult<RestAnswer>>;

/** Method Not Allowed and Not Implemented. */
export const unsupportedStatuses = [405, 501];

export const unlisted = { kind: "unsupported", message: "the server does not list versions." } as const;

export const onlyCurrent = { kind: "unversioned", message: "only the current version is stored." } as const;

/** Not Found, a version that marks a deletion, and a range of an empty object. */
export const noContentStatuses = [404, 405, 416];

export function rangeOf(firstBytes: number | undefined): Texts {
  return firstBytes === undefined ? {} : { range: `bytes=0-${firstBytes - 1}` };
}

/** For an answer that succeeded or has one of `noContentStatuses`. */
export function contentOf({ status, body, headers }: RestAnswer, noteHeader = ""): VersionContent | undefined {
  if (status === 416) return { data: new Uint8Array() };
  return status < 300 ? { data: body, note: headers.get(noteHeader) } : undefined;
}

/** A status and the service's words for it, as `RestClient` reports them. */
const problemsOfOneVersion = [
  // Archived, on OSS and COS.
  /: 403 InvalidObjectState\b/,
  // Written with another key, or with one that is disabled.
  /: 400 .*(?:encrypt|\bKMS|\bSSE)/is,
  /: 403 (?:KeyVault|EncryptionScope|Blob\w*Encryption)/,
  // A read has no conflict but with the version itself. Azure and Oracle answer so for archives, and Azure for keys.
  /: 409\b/,
];

/** Tell a problem of the version that was read from a denial or an outage, which concern all versions. */
export function withVersionProblem<T>(result: StoreResult<T>): BucketResult<T> {
  if (result.kind === "done") return result;
  const [words] = problemsOfOneVersion.flatMap((pattern) => {
    const start = result.message.search(pattern);
    return start < 0 ? [] : result.message.slice(start + 2);
  });
  return words === undefined ? result : { kind: "unreadable", message: words };
}

/** The versions of `key` on OSS or COS, which list them as S3 does. */
export function xmlVersions(get: GetFromBucket, key: string, noteHeader: string): VersionedObject {
  return {
    async list(token) {
      const query = { versions: "", prefix: key, ...Object.fromEntries(new URLSearchParams(token)) };
      const result = await get("", { query, range: {} }, unsupportedStatuses);
      if (result.kind !== "done") return result;
      const page = result.value.body.toString();
      // A server that does not know the parameter lists the objects.
      if (result.value.status >= 300 || rootNameOf(page) === "ListBucketResult") return unlisted;
      return readPage(page, key, token === "");
    },
    async read(id, firstBytes) {
      const result = await get(key, { query: { versionId: id }, range: rangeOf(firstBytes) }, noContentStatuses);
      return result.kind === "done" ? done(contentOf(result.value, noteHeader)) : withVersionProblem(result);
    },
  };
}

/** The ID of a version that was written without versioning. COS lists it as empty. */
const noId = "null";

function readPage(page: string, key: string, isFirst: boolean): Awaited<ReturnType<VersionedObject["list"]>> {
  if (rootNameOf(page) !== "ListVersionsResult") return failed("the answer is not a list of versions");
  const listed = recordsOf(["Version", "DeleteMarker"], page);
  const records = listed.filter(({ texts }) => texts.get("Key") === key);
  const items = records.map(
    ({ name, texts }): ObjectVersion => ({
      id: texts.get("VersionId") || noId,
      time: new Date(texts.get("LastModified") ?? ""),
      size: Number(texts.get("Size") ?? 0),
      digest: texts.get("ETag"),
      isDeletion: name === "DeleteMarker",
    }),
  );
  // The key comes first of all that start with it, so its versions end where another key begins.
  const goesOn = textsOf("IsTruncated", page)[0] === "true" && records.length === listed.length;
  if (isFirst && !goesOn && items.length === 1 && items[0]?.id === noId) return onlyCurrent;
  const markers = {
    "key-marker": textsOf("NextKeyMarker", page)[0] || key,
    "version-id-marker": textsOf("NextVersionIdMarker", page)[0] ?? "",
  };
  const sorted = newestFirst(items);
  return sorted.kind === "done"
    ? done({ items: sorted.value, next: goesOn ? `${new URLSearchParams(markers)}` : "" })
    : sorted;
}

/** Versions of one time keep their order. */
export function newestFirst(versions: readonly ObjectVersion[]): BucketResult<readonly ObjectVersion[]> {
  if (versions.some(({ time }) => Number.isNaN(time.getTime()))) return failed("a listed version has no time");
  return done(versions.toSorted((a, b) => b.time.getTime() - a.time.getTime()));
}
