// Blob versioning, which Azurite lacks, as Azure documents it.
import { createHash } from "node:crypto";
import { createServer, request } from "node:https";
import { download, elements, headersWith } from "./bucket-versions.mjs";
import { listen } from "./loopback.mjs";

/**
 * A server in front of Azurite at `port`. Each write of a blob or of its metadata makes a version, and so does a
 * snapshot. Azurite sees every request first, and so checks its signature.
 */
export async function startAzureVersions(port, { cert, key }, pageSize) {
  /** Oldest first. */
  const kept = [];
  const server = createServer({ cert, key }, async (incoming, response) => {
    const { method, url: path, headers } = incoming;
    const body = Buffer.concat(await incoming.toArray());
    const options = { host: "127.0.0.1", port, method, path, headers, ca: cert, agent: false };
    const answer = await new Promise((resolve) =>
      request(options, resolve)
        .on("error", () => response.destroy())
        .end(body),
    );
    const usual = [answer.statusCode, Buffer.concat(await answer.toArray()), answer.headers];
    const { pathname, searchParams: query } = new URL(path, "https://azure.test");
    const name = decodeURIComponent(pathname).replace(/^\/states\/?/, "");
    if (method === "PUT" && answer.statusCode < 300) record(kept, { name, query, headers, body }, answer.headers);
    const own = method === "GET" && answer.statusCode !== 403 && read(kept, { name, query, headers }, pageSize);
    const [status, content, more] = own || usual;
    const current = !own && status === 200 && kept.findLast((each) => each.name === name && each.VersionId);
    response.writeHead(status, { ...more, ...(current && { "x-ms-version-id": current.VersionId }) }).end(content);
  });
  return { port: await listen(server), close: () => server.close().closeAllConnections() };
}

function record(kept, { name, query, headers, body }, answered) {
  const operation = query.get("comp");
  const current = kept.findLast((each) => each.name === name && each.VersionId !== undefined);
  const metadata = headersWith("x-ms-meta-", headers);
  // The last digits keep the IDs of one millisecond apart.
  const VersionId = new Date().toISOString().replace("Z", `${String(kept.length % 10_000).padStart(4, "0")}Z`);
  const modified = new Date().toUTCString();
  if (operation === null) kept.push({ name, VersionId, modified, body, headers: metadata });
  if (operation === "metadata") kept.push({ ...current, VersionId, modified, headers: metadata });
  if (operation === "snapshot")
    kept.push({ ...current, VersionId: undefined, Snapshot: answered["x-ms-snapshot"] }, { ...current, VersionId });
}

function read(kept, { name, query, headers }, pageSize) {
  if (query.get("include")?.includes("versions")) return list(kept, query, pageSize);
  if (!query.has("versionid")) return undefined;
  const found = kept.find((each) => each.name === name && each.VersionId === query.get("versionid"));
  return found
    ? download(found, headers["x-ms-range"] ?? headers.range)
    : [404, "", { "x-ms-error-code": "BlobNotFound" }];
}

/** By name, and then a blob's snapshots before its versions, each oldest first. */
function list(kept, query, pageSize) {
  const included = query.get("include").split(",");
  const all = kept
    .filter(
      ({ name, Snapshot }) => name.startsWith(query.get("prefix")) && (!Snapshot || included.includes("snapshots")),
    )
    .sort((a, b) => Buffer.compare(Buffer.from(a.name), Buffer.from(b.name)) || !a.Snapshot - !b.Snapshot);
  const describe = (blob) => {
    const { name, VersionId, Snapshot, modified, body, headers } = blob;
    const isCurrent = all.findLast((each) => each.name === name) === blob;
    const identity = Snapshot ? { Snapshot } : { VersionId, ...(isCurrent && { IsCurrentVersion: true }) };
    const digest = createHash("md5").update(body).digest("base64");
    const properties = elements({ "Last-Modified": modified, "Content-Length": body.length, "Content-MD5": digest });
    // Go's clients send a name with a capital, and the service keeps that.
    const pairs = Object.entries(headers).map(([header, value]) => [
      header.replace(/^x-ms-meta-./, (start) => start.at(-1).toUpperCase()),
      value,
    ]);
    const metadata = included.includes("metadata") ? `<Metadata>${elements(Object.fromEntries(pairs))}</Metadata>` : "";
    return `<Blob>${elements({ Name: name, ...identity })}<Properties>${properties}</Properties>${metadata}</Blob>`;
  };
  const start = Number(query.get("marker"));
  const blobs = all.slice(start, start + pageSize).map(describe);
  const next = elements({ NextMarker: start + pageSize < all.length ? start + pageSize : "" });
  return [200, `<EnumerationResults><Blobs>${blobs.join("")}</Blobs>${next}</EnumerationResults>`];
}
