// Tencent's COS, tag service and STS. Their host names are fixed, so this is a proxy that answers by itself and forwards nothing.
import { createHash } from "node:crypto";
import { createServer } from "node:http";
import { createServer as createSecureServer } from "node:https";
import { removeDirectory, temporaryDirectory } from "../directories.mjs";
import { BucketVersions, download, headersWith } from "./bucket-versions.mjs";
import { apiSigner, storageSigner } from "./cos-signatures.mjs";
import { backendBlock, listen, makeCertificate } from "./loopback.mjs";

const bucket = "states-1250000000";
const hosts = [
  ...["*.cos.ap-guangzhou.myqcloud.com", "*.cos.accelerate.myqcloud.com", "*.cos-internal.ap-guangzhou.tencentcos.cn"],
  ...["*.tencentcloudapi.com", "*.internal.tencentcloudapi.com"],
];
/** By their IDs. A temporary key is valid only with its token. */
const keys = new Map([
  ["key-id", { secret: "key-secret" }],
  ["temporary-id", { secret: "temporary-secret", token: "session-token" }],
  ["role-id", { secret: "role-secret", token: "role-token" }],
]);
const secretOf = (id, token) => (keys.get(id)?.token === (token || undefined) ? keys.get(id)?.secret : undefined);
const md5 = (data, encoding) => createHash("md5").update(data).digest(encoding);

/**
 * A `BackendServer` with the bucket `states-1250000000`. `requests` has each call, with a `line` such as `PUT KEY` or `CreateTag`.
 * `faults.before(call)` may wait, and may return `deny`, `drop` (the request is lost), `lose` (its answer is) or a reply.
 * `versions.isEnabled` turns on versioning. Tencent documents that listings may be late: they show `faults.listed`, if it is set.
 */
export async function startCos({ pageSize = 1000 } = {}) {
  const directory = temporaryDirectory();
  const { cert, key, certFile } = makeCertificate(directory, "cos", hosts);
  const held = { objects: new Map(), versions: new BucketVersions(), tags: new Set(), pageSize };
  const requests = [];
  const faults = { before: undefined, listed: undefined };
  const listener = async (incoming, response) => {
    const call = await readCall(incoming).catch(() => undefined);
    if (call === undefined) return;
    requests.push(call);
    const fault = await faults.before?.(call);
    if (fault === "drop") return void incoming.socket.destroy();
    const [status, body = "", headers = {}] = Array.isArray(fault)
      ? fault
      : answer(call, { ...held, listed: faults.listed }, fault === "deny");
    if (fault === "lose") incoming.socket.destroy();
    else response.writeHead(status, headers).end(body);
  };
  const secure = createSecureServer({ cert, key }, listener);
  const tunnels = new Set();
  const proxy = createServer(listener).on("connect", (_, socket) => {
    tunnels.add(socket.on("error", () => {}).on("close", () => tunnels.delete(socket)));
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    secure.emit("connection", socket);
  });
  const url = `http://127.0.0.1:${await listen(proxy)}`;
  const proxies = { HTTPS_PROXY: url, https_proxy: url, HTTP_PROXY: url, http_proxy: url, NO_PROXY: "", no_proxy: "" };
  const signIn = { secret_id: "key-id", secret_key: "key-secret" };
  const settings = (prefix) => ({ bucket, region: "ap-guangzhou", prefix, ...signIn });
  return {
    ...{ url, cert, requests, faults, settings, objects: held.objects, versions: held.versions, tags: held.tags },
    block: (name) => backendBlock("cos", settings(name)),
    env: { ...proxies, SSL_CERT_FILE: certFile },
    close() {
      for (const socket of tunnels) socket.destroy();
      proxy.close().closeAllConnections();
      removeDirectory(directory);
    },
  };
}

async function readCall(incoming) {
  const { method, headers } = incoming;
  const [, target, search] = /^(?:http:\/\/[^/]+)?([^?]*)(.*)$/.exec(incoming.url);
  const [path, query] = [decodeURIComponent(target), new URLSearchParams(search)];
  const body = Buffer.concat(await incoming.toArray());
  const action = headers["x-tc-action"];
  const listed = `${query.has("versions") ? "VERSIONS" : "LIST"} ${query.get("prefix") ?? ""}`;
  const line = action ?? (path === "/" ? listed : `${method} ${path.slice(1)}`);
  const call = { method, path, query, headers, body, action, line, isSecure: incoming.socket.encrypted === true };
  return { ...call, signer: (action === undefined ? storageSigner : apiSigner)(call, secretOf) };
}

function answer(call, held, isDenied) {
  if (call.action !== undefined) {
    if (call.signer === undefined) return apiError("AuthFailure.SignatureFailure");
    return isDenied ? apiError("AuthFailure.UnauthorizedOperation") : answerApi(call, held);
  }
  if (call.signer === undefined) return storageError(403, "SignatureDoesNotMatch");
  if (isDenied) return storageError(403, "AccessDenied");
  if (!call.headers.host.startsWith(`${bucket}.`)) return storageError(404, "NoSuchBucket");
  return call.path === "/" ? listing(call, held) : answerObject(call, held);
}

/** The cloud API reports failures with status 200 too. */
const apiReply = (members) => [200, JSON.stringify({ Response: { RequestId: "1", ...members } })];
export const apiError = (Code) => apiReply({ Error: { Code, Message: "The stand-in refuses this." } });

function answerApi({ action, body }, { tags }) {
  const { TagKey, TagValue, DurationSeconds } = JSON.parse(body);
  const tag = `${TagKey}=${TagValue}`;
  if (action === "DescribeTags")
    return apiReply({ TotalCount: Number(tags.has(tag)), Tags: tags.has(tag) ? [{ TagKey, TagValue }] : [] });
  if (action === "DeleteTag") return tags.delete(tag) ? apiReply() : apiError("ResourceNotFound.TagNonExist");
  if (action === "AssumeRole") {
    const Credentials = { TmpSecretId: "role-id", TmpSecretKey: "role-secret", Token: "role-token" };
    return apiReply({ Credentials, ExpiredTime: Math.floor(Date.now() / 1000) + DurationSeconds });
  }
  if (action !== "CreateTag") return apiError("InvalidAction");
  if (tags.has(tag)) return apiError("ResourceInUse.TagDuplicate");
  tags.add(tag);
  return apiReply();
}

const element = (name, text) => `<${name}>${text}</${name}>`;
const xml = (status, root, text) => [status, element(root, text), { "content-type": "application/xml" }];
const storageError = (status, code) => xml(status, "Error", element("Code", code) + element("Message", "Refused."));
const withEntities = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");

function listing({ query }, { objects, versions, pageSize, listed = [...objects.keys()] }) {
  if (query.has("versions")) return xml(200, "ListVersionsResult", versions.listAsXml(query, pageSize, ""));
  const isWanted = (key) => key.startsWith(query.get("prefix") ?? "") && key > (query.get("marker") ?? "");
  const found = listed.filter(isWanted).sort();
  const page = found.slice(0, pageSize).map(withEntities);
  const next = found.length > pageSize ? element("NextMarker", page.at(-1)) : "";
  const contents = page.map((key) => element("Contents", element("Key", key))).join("");
  return xml(200, "ListBucketResult", element("IsTruncated", next !== "") + next + contents);
}

/** Like a bucket with versioning, it knows no conditional write. */
function answerObject({ method, path, query, headers, body }, { objects, versions }) {
  const key = path.slice(1);
  if (method === "PUT") {
    if ((headers["content-md5"] ?? md5(body, "base64")) !== md5(body, "base64")) return storageError(400, "BadDigest");
    const sums = { etag: `"${md5(body, "hex")}"`, "x-cos-hash-crc64ecma": crc64(body) };
    objects.set(key, { body, headers: { ...headersWith("x-cos-meta-", headers), ...sums } });
    versions.add(key, objects.get(key));
    return [200, "", sums];
  }
  const found = query.has("versionId") ? versions.find(key, query.get("versionId")) : objects.get(key);
  const named = !query.has("versionId") && versions.idHeader(key, "x-cos-version-id");
  const object = found && { ...found, headers: { ...found.headers, ...named } };
  if (method !== "DELETE") return object ? download(object, headers.range) : storageError(404, "NoSuchKey");
  objects.delete(key);
  versions.add(key);
  return [204];
}

const crcTable = Array.from({ length: 256 }, (_, byte) => {
  let sum = BigInt(byte);
  for (let bit = 0; bit < 8; bit++) sum = (sum >> 1n) ^ (sum & 1n ? 0xc96c5795d7870f42n : 0n);
  return sum;
});

/** CRC-64/XZ, which Terraform checks after each upload. */
function crc64(bytes) {
  const ones = 2n ** 64n - 1n;
  return String(bytes.reduce((sum, byte) => crcTable[Number(sum & 255n) ^ byte] ^ (sum >> 8n), ones) ^ ones);
}
