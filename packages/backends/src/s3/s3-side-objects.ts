import { type AwsProblem, isAwsProblem } from "@landform/http";
import type { SideObjects, StoreResult } from "@landform/state";
import type { S3Bucket } from "./s3-bucket.js";

/** The objects `KEY.landform.NAME`. Only keys that end with the configured key count as workspaces. */
export function s3SideObjects(bucket: S3Bucket, stateKey: string, tags: ReadonlyMap<string, string>): SideObjects {
  const prefix = `${stateKey}.landform.`;
  const options = { tags, contentType: "application/octet-stream" };
  const nameOf = (key: string) => key.slice(prefix.length);
  return {
    put: async (name, data) => storeResult(await bucket.put(prefix + name, data, options), () => undefined),
    get: async (name) => storeResult(await bucket.get(prefix + name), (object) => object?.body),
    list: async () => storeResult(await bucket.list(prefix), (keys) => keys.map(nameOf).filter(isSideObjectName)),
    delete: async (name) => storeResult(await bucket.delete(prefix + name), () => undefined),
  };
}

function isSideObjectName(name: string): boolean {
  return /^[a-z0-9-]{1,63}$/.test(name);
}

function storeResult<T, U>(answer: T | AwsProblem, decode: (value: T) => U): StoreResult<U> {
  if (!isAwsProblem(answer)) return { kind: "done", value: decode(answer) };
  const isDenied = answer.status === 403 && answer.code !== "RequestTimeTooSkewed";
  return { kind: isDenied ? "denied" : "failed", message: answer.message };
}
