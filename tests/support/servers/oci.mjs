// A stand-in for Oracle Cloud's Object Storage. It is our reading of the service's documentation.
import { createHash, randomUUID } from "node:crypto";
import { createServer } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import { removeDirectory, temporaryDirectory } from "../directories.mjs";
import { BucketVersions, download, headersWith } from "./bucket-versions.mjs";
import { backendBlock, listen } from "./loopback.mjs";
import { OciIdentity, user } from "./oci-identity.mjs";

const json = (status, value) => ({
  status,
  body: JSON.stringify(value),
  headers: { "content-type": "application/json" },
});
const problem = (status, code, message = code) => json(status, { code, message });
const digest = (algorithm, data) => createHash(algorithm).update(data).digest("base64");
const hidden = problem(404, "BucketNotFound", "The bucket is missing, or no policy allows this request.");

/**
 * A `BackendServer` with the bucket `states` in the namespace `space`. It verifies every signature.
 * - `requests` has a `line` such as `PUT KEY` or `LIST PREFIX`, the `target`, the `headers` and the `signer` of each.
 * - `faults.before(request)` may return "deny", "lose" (carry it out, and drop the answer), "conflict" or
 *   "invalid".
 * - `versions.isEnabled` turns on versioning.
 */
export async function startOci({ pageSize = 1000, tls } = {}) {
  const directory = temporaryDirectory();
  const identity = new OciIdentity(directory);
  const objects = new Map();
  const versions = new BucketVersions();
  const requests = [];
  const faults = { before: undefined };

  async function serve(incoming, response) {
    const { method, url: target, headers } = incoming;
    const request = { method, target, headers, body: Buffer.concat(await incoming.toArray()) };
    const send = ({ status, body = "", headers: own }) =>
      response
        .writeHead(status, { ...(status !== 204 && { "content-length": Buffer.byteLength(body) }), ...own })
        .end(body);
    if (!target.startsWith("/n/")) return send(identity.answer(request));
    const call = { ...request, ...parseTarget(request), signer: identity.signerOf(request) };
    requests.push(call);
    if (call.signer === undefined) return send(problem(401, "NotAuthenticated"));
    const fault = await faults.before?.(call);
    if (fault === "deny" || call.bucket !== "space/states") return send(hidden);
    if (fault === "conflict") return send(problem(409, "ConcurrentObjectUpdate"));
    if (fault === "invalid") return send(problem(400, "InvalidParameter"));
    if (call.kind === "objectversions") return send(listVersions(versions, call, pageSize));
    const answer = call.name === undefined ? list(objects, call, pageSize) : access(objects, versions, call);
    return fault === "lose" ? response.destroy() : send(answer);
  }

  const server = tls === undefined ? createServer(serve) : createHttpsServer(tls, serve);
  const url = `${tls === undefined ? "http" : "https"}://127.0.0.1:${await listen(server)}`;
  const place = (name) => ({ namespace: "space", bucket: "states", key: `${name}.tfstate`, region: "eu-frankfurt-1" });
  const settings = (name) => ({ ...place(name), ...user, private_key_path: identity.keyFile });
  const env = {
    CLIENT_HOST_OVERRIDES: `oci_object_storage.ObjectStorageClient=${url}`,
    OCI_METADATA_BASE_URL: `${url}/opc/v2`,
    OCI_SDK_AUTH_CLIENT_REGION_URL: url,
    OCI_HOME_OVERRIDE: directory,
  };
  const close = () => {
    server.close().closeAllConnections();
    removeDirectory(directory);
  };
  const block = (name) => backendBlock("oci", settings(name));
  return { url, place, settings, block, env, close, identity, objects, versions, requests, faults };
}

function parseTarget({ method, target }) {
  const [, namespace, bucket, kind, escaped] = /^\/n\/([^/]+)\/b\/([^/]+)\/(\w+)(?:\/([^?]+))?/.exec(target) ?? [];
  const query = new URL(target, "http://oci.test").searchParams;
  const name = escaped && decodeURIComponent(escaped);
  const listing = `${kind === "o" ? "LIST" : "VERSIONS"} ${query.get("prefix")}`;
  return { bucket: `${namespace}/${bucket}`, kind, name, query, line: name ? `${method} ${name}` : listing };
}

function list(objects, { query }, pageSize) {
  const names = [...objects.keys()]
    .filter((name) => name.startsWith(query.get("prefix") ?? "") && name >= (query.get("start") ?? ""))
    .sort();
  return json(200, { objects: names.slice(0, pageSize).map((name) => ({ name })), nextStartWith: names[pageSize] });
}

/** An item has only the `fields` that are asked for. It has an ID even without versioning. */
function listVersions(versions, { query }, pageSize) {
  const all = versions.list(query.get("prefix") ?? "").filter(({ key }) => !query.has("end") || key < query.get("end"));
  const start = Number(query.get("page"));
  const items = all.slice(start, start + pageSize).map(({ key, time, body, etag, id = etag }) => {
    const fields = Object.entries({ size: body?.length, etag, md5: body && digest("md5", body), timeCreated: time });
    const asked = fields.filter(([field]) => query.get("fields")?.split(",").includes(field));
    return { name: key, versionId: id, timeModified: time, isDeleteMarker: !body, ...Object.fromEntries(asked) };
  });
  const answer = json(200, { items });
  if (start + pageSize < all.length) answer.headers["opc-next-page"] = start + pageSize;
  return answer;
}

function access(objects, versions, { method, name, query, headers, body }) {
  const id = query.get("versionId") ?? objects.get(name)?.etag;
  const found = id === objects.get(name)?.etag ? objects.get(name) : versions.find(name, id);
  if (method !== "PUT" && found === undefined) return problem(404, "ObjectNotFound");
  if (headers["if-none-match"] === "*" && found !== undefined) return problem(412, "IfNoneMatchFailed");
  if (headers["if-match"] !== undefined && headers["if-match"] !== found?.etag) return problem(412, "IfMatchFailed");
  if (method === "DELETE") {
    objects.delete(name);
    versions.add(name);
    return { status: 204 };
  }
  const key = headers["opc-sse-customer-key"];
  if (key !== undefined && digest("sha256", Buffer.from(key, "base64")) !== headers["opc-sse-customer-key-sha256"])
    return problem(400, "InvalidParameter", "The digest is not that of the key.");
  if (method !== "PUT") {
    if (key !== found.customerKey) return problem(400, "InvalidParameter", "The object has another key.");
    const [status, part, own] = download(found, headers.range);
    const whole = status === 200 && { "content-md5": digest("md5", found.body) };
    const named = !query.has("versionId") && versions.idHeader(name, "version-id");
    return { status, body: part, headers: { ...own, etag: found.etag, ...whole, ...named } };
  }
  const md5 = digest("md5", body);
  if ((headers["content-md5"] ?? md5) !== md5) return problem(400, "UnmatchedContentMD5");
  const etag = randomUUID();
  const object = {
    body,
    etag,
    customerKey: key,
    kmsKey: headers["opc-sse-kms-key-id"],
    headers: headersWith("opc-meta-", headers),
  };
  objects.set(name, object);
  versions.add(name, object);
  return { status: 200, headers: { etag, "opc-content-md5": md5 } };
}
