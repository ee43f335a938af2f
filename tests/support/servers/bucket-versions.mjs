// Object versions for the stand-ins of OCI, OSS and COS, as those services document them.
import { createHash, randomUUID } from "node:crypto";

/** Every write and deletion of a bucket. Until `isEnabled` is set, a key has only its last write, without an ID. */
export class BucketVersions {
  isEnabled = false;
  /** Newest first. A delete marker has no `body`. */
  #kept = [];

  /** Note a write with its `body` and `headers`, or a deletion without them. */
  add(key, object = {}) {
    if (!this.isEnabled) this.#kept = this.#kept.filter((each) => each.key !== key || each.id !== undefined);
    if (!this.isEnabled && object.body === undefined) return;
    this.#kept.unshift({ ...object, key, id: this.isEnabled ? randomUUID() : undefined, time: new Date() });
  }

  /** A version without an ID goes by its `etag` if it has one, or else by `null`. */
  find(key, id) {
    return this.#kept.find(
      (each) => each.key === key && (each.id ?? each.etag ?? "null") === id && each.body !== undefined,
    );
  }

  /** The header `name` with the ID of the current version, if that has one. */
  idHeader(key, name) {
    const id = this.#kept.find((each) => each.key === key)?.id;
    return id === undefined ? {} : { [name]: id };
  }

  /** By key, and then newest first. */
  list(prefix) {
    const found = this.#kept.filter(({ key }) => key.startsWith(prefix));
    return found.sort((a, b) => Buffer.compare(Buffer.from(a.key), Buffer.from(b.key)));
  }

  /** The elements of a `ListVersionsResult`, whose times are whole seconds. `noId` stands for a missing ID. */
  listAsXml(query, pageSize, noId) {
    const all = this.list(query.get("prefix") ?? "");
    const [lastKey, lastId] = [query.get("key-marker"), query.get("version-id-marker") ?? noId];
    const start = all.findIndex(({ key, id = noId }) => key === lastKey && id === lastId) + 1;
    const page = all.slice(start, start + Math.min(pageSize, query.get("max-keys") ?? pageSize));
    const isTruncated = start + page.length < all.length;
    const describe = (version) => {
      const { key, id = noId, time, body } = version;
      const IsLatest = all.find((each) => each.key === key) === version;
      const LastModified = time.toISOString().replace(/\.\d+/, ".000");
      const common = elements({ Key: key, VersionId: id, IsLatest, LastModified });
      if (body === undefined) return `<DeleteMarker>${common}</DeleteMarker>`;
      const ETag = `"${createHash("md5").update(body).digest("hex")}"`;
      return `<Version>${common}${elements({ ETag, Size: body.length })}</Version>`;
    };
    const next = isTruncated && { NextKeyMarker: page.at(-1).key, NextVersionIdMarker: page.at(-1).id ?? noId };
    return elements({ IsTruncated: isTruncated, ...next }) + page.map(describe).join("");
  }
}

export function elements(texts) {
  const escaped = (text) => String(text).replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  return Object.entries(texts).reduce((xml, [name, text]) => `${xml}<${name}>${escaped(text)}</${name}>`, "");
}

export function headersWith(prefix, headers) {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => name.startsWith(prefix)));
}

/** The status, body and headers that answer a GET, which may ask for the first bytes. */
export function download({ body, headers }, range) {
  const last = /^bytes=0-(\d+)$/.exec(range ?? "")?.[1];
  if (last === undefined) return [200, body, headers];
  if (body.length === 0) return [416];
  const part = body.subarray(0, Number(last) + 1);
  return [206, part, { ...headers, "content-range": `bytes 0-${part.length - 1}/${body.length}` }];
}
