import { createHash } from "node:crypto";
import { createServer } from "node:http";
import { createServer as createTlsServer } from "node:https";
import { BucketVersions, download, headersWith } from "./bucket-versions.mjs";
import { backendBlock, listen } from "./loopback.mjs";
import { storageSigner, stsSigner, tableSigner } from "./oss-signatures.mjs";
import { answerTable, describeTableRequest, tableError } from "./oss-tablestore.mjs";

const region = "cn-hangzhou";

/**
 * A stand-in for OSS with the bucket `states`, for Tablestore and for STS, which verifies every signature. STS is
 * also served over TLS if there is a certificate in `tls`.
 *
 * `requests` has a `line` for each request, such as `PUT app/terraform.tfstate`. `intercept` gets each line first, and
 * may return "deny", "lose" (the request takes effect, and its answer does not arrive), "drop" (neither happens), or a
 * reply `[status, body]`. `versions.isEnabled` turns on versioning.
 */
export async function startOss(tls) {
  const keys = new Map([
    ["key-id", { secret: "key-secret" }],
    ["STS.given", { secret: "given-secret", token: "given/token+=" }],
  ]);
  const held = { objects: new Map(), versions: new BucketVersions(), rows: new Map() };
  const cloud = { keys, ...held, requests: [], pageSize: 1000, intercept: undefined };
  const listener = (request, response) => void serve(cloud, request, response);
  const servers = [createServer(listener), ...(tls ? [createTlsServer(tls, listener)] : [])];
  const [port, tlsPort] = await Promise.all(servers.map(listen));
  const url = `http://127.0.0.1:${port}`;
  const settings = (prefix) => ({
    bucket: "states",
    prefix,
    region,
    access_key: "key-id",
    secret_key: "key-secret",
    endpoint: url,
    sts_endpoint: tls ? `127.0.0.1:${tlsPort}` : url,
    tablestore_endpoint: url,
    tablestore_table: "locks",
  });
  const close = () => {
    for (const server of servers) server.close().closeAllConnections();
  };
  return Object.assign(cloud, { url, settings, block: (name) => backendBlock("oss", settings(name)), env: {}, close });
}

async function serve(cloud, incoming, response) {
  const { method, headers } = incoming;
  const url = new URL(incoming.url, "http://stand-in");
  const request = { method, url, headers, body: Buffer.concat(await incoming.toArray()) };
  const service = headers["x-ots-apiversion"] ? tablestore : url.pathname === "/" ? sts : storage;
  const { line, signer, answer, refuse, parameters } = service(request, cloud);
  cloud.requests.push({ line, signer, headers, parameters, body: request.body });
  const fault = await cloud.intercept?.(line);
  if (fault === "drop") return response.destroy();
  const refusal = signer === undefined ? refuse("signature") : fault === "deny" ? refuse("rights") : undefined;
  const [status, body = "", more = {}] = refusal ?? (Array.isArray(fault) ? fault : answer());
  if (fault === "lose") return response.destroy();
  return response.writeHead(status, more).end(body);
}

function tablestore(request, { keys, rows }) {
  const operation = request.url.pathname.slice(1);
  return {
    line: `${operation} ${describeTableRequest(operation, request.body)}`.trim(),
    signer: tableSigner(request, keys),
    refuse: (lack) =>
      lack === "signature"
        ? tableError(403, "OTSAuthFailed", "Signature mismatch.")
        : tableError(403, "OTSNoPermissionAccess", "You have no permission to access the requested resource."),
    answer: () => answerTable(operation, request.body, rows).reply,
  };
}

function sts({ method, url, body }, { keys }) {
  const parameters = new URLSearchParams([...url.searchParams, ...new URLSearchParams(String(body))]);
  const json = (status, document) => [status, JSON.stringify(document), { "content-type": "application/json" }];
  return {
    line: String(parameters.get("Action")),
    parameters: Object.fromEntries(parameters),
    signer: stsSigner(method, parameters, keys),
    refuse: (lack) =>
      lack === "signature"
        ? json(400, { Code: "SignatureDoesNotMatch", Message: `server string to sign is:${parameters}` })
        : json(403, { Code: "NoPermission", Message: "You are not authorized to do this action." }),
    answer() {
      const [id, secret, token] = [`STS.role-${keys.size}`, "role-secret", "role/token+="];
      keys.set(id, { secret, token });
      const Expiration = new Date(Date.now() + 1000 * Number(parameters.get("DurationSeconds"))).toISOString();
      return json(200, { Credentials: { AccessKeyId: id, AccessKeySecret: secret, SecurityToken: token, Expiration } });
    },
  };
}

function storage(request, cloud) {
  const [, bucket, ...steps] = decodeURIComponent(request.url.pathname).split("/");
  const key = steps.join("/");
  const { searchParams: query } = request.url;
  const listed = `${query.has("versions") ? "VERSIONS" : "LIST"} ${query.get("prefix") ?? ""}`;
  const [, signedFor = region] = /Credential=[^/]+\/\d+\/([^/]*)/.exec(request.headers.authorization) ?? [];
  const wrongSignature =
    signedFor === region
      ? storageError(403, "SignatureDoesNotMatch")
      : storageError(400, "InvalidArgument", "Invalid signing region in Authorization header.");
  return {
    line: key === "" ? listed : `${request.method} ${key}`,
    signer: storageSigner(request, cloud.keys, region),
    refuse: (lack) => (lack === "signature" ? wrongSignature : storageError(403, "AccessDenied")),
    answer() {
      if (bucket !== "states") return storageError(404, "NoSuchBucket");
      return key === "" ? list(query, cloud) : answerObject(request, key, cloud);
    },
  };
}

function answerObject({ method, url, headers, body }, key, { objects, versions }) {
  if (url.searchParams.has("versionId")) {
    const found = versions.find(key, url.searchParams.get("versionId"));
    return found ? download(found, headers.range) : storageError(404, "NoSuchVersion");
  }
  if (method === "DELETE") {
    objects.delete(key);
    versions.add(key);
    return [204];
  }
  const named = versions.idHeader(key, "x-oss-version-id");
  if (method !== "PUT") return objects.has(key) ? [200, objects.get(key), named] : storageError(404, "NoSuchKey");
  const digest = createHash("md5").update(body).digest("base64");
  if ((headers["content-md5"] ?? digest) !== digest) return storageError(400, "InvalidDigest");
  objects.set(key, body);
  versions.add(key, { body, headers: headersWith("x-oss-meta-", headers) });
  return [200];
}

function list(query, { objects, versions, pageSize }) {
  if (query.has("versions")) return xml(200, "ListVersionsResult", [versions.listAsXml(query, pageSize, "null")]);
  const [prefix, marker] = [query.get("prefix") ?? "", query.get("marker") ?? ""];
  const all = [...objects.keys()].filter((key) => key.startsWith(prefix) && key > marker).sort();
  const encode = query.has("encoding-type") ? encodeURIComponent : (key) => key.replaceAll("&", "&amp;");
  const keys = all.slice(0, pageSize).map(encode);
  const isTruncated = all.length > keys.length;
  return xml(200, "ListBucketResult", [
    `<IsTruncated>${isTruncated}</IsTruncated>`,
    isTruncated ? `<NextMarker>${keys.at(-1)}</NextMarker>` : "",
    ...keys.map((key) => `<Contents><Key>${key}</Key><Owner><ID>1</ID></Owner></Contents>`),
  ]);
}

function storageError(status, code, message = "The stand-in refuses.") {
  return xml(status, "Error", [`<Code>${code}</Code><Message>${message}</Message>`]);
}

function xml(status, root, parts) {
  const document = `<?xml version="1.0" encoding="UTF-8"?><${root}>${parts.join("")}</${root}>`;
  return [status, document, { "content-type": "application/xml" }];
}
