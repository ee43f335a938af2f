import { expect, it } from "vitest";
import { s3History } from "./s3-history.js";

const listed = (Key, VersionId, second, IsLatest = false) => ({
  ...{ Key, VersionId, IsLatest, Size: 9, ETag: VersionId },
  LastModified: new Date(second * 1000),
});

async function entriesOf(pages, etag?) {
  const bucket = {
    name: "b",
    listVersions: async (key, { KeyMarker = key, VersionIdMarker = "" }) => pages[KeyMarker + VersionIdMarker] ?? {},
    getVersion: async (_, id) => ({ body: Buffer.from(JSON.stringify({ ID: id, Who: id })), metadata: {} }),
    etagOf: async () => etag,
  };
  const found = [];
  for await (const { kind, value } of s3History(bucket, "k", true).entries())
    found.push(kind === "done" ? `${value.versions.map(({ id }) => id)} ${value.author?.user}` : kind);
  return found;
}

it("orders locks and their deletions within one second", async () => {
  const of = (id, second, isLatest?) => listed("k.tflock", id, second, isLatest);
  const pages = {
    k: { Versions: [listed("k", "3", 20), listed("k", "2", 15), listed("k", "1", 11)] },
    "k.tflock": {
      Versions: [of("c", 20), of("b", 12), of("a", 10), of("first", 10)],
      DeleteMarkers: [of("", 20, true), of("", 12), of("", 11), of("", 10)],
    },
  };
  expect(await entriesOf(pages)).toEqual(["3 c", "2 undefined", "1 a"]);
});

it("passes markers back as they are, and follows pages up to the first other key", async () => {
  const more = (NextKeyMarker, NextVersionIdMarker) => ({ IsTruncated: true, NextKeyMarker, NextVersionIdMarker });
  const pages = {
    k: { Versions: [listed("k", "2", 2)], ...more("k[opaque]", "2") },
    "k[opaque]2": { Versions: [listed("k", "1", 1), listed("k.landform.x", "x", 1)], ...more("k.landform.x", "x") },
    "k.landform.xx": { Versions: [listed("k", "never", 0)] },
  };
  expect(await entriesOf(pages)).toEqual(["2 undefined", "1 undefined"]);
});

it("tells a missing state from a server that has or shows no versions", async () => {
  const problem = (status, code) => ({ k: { kind: "awsProblem", status, code, message: code } });
  expect(await entriesOf({})).toEqual([]);
  expect(await entriesOf({}, "etag")).toEqual(["unsupported"]);
  expect(await entriesOf({ k: { Versions: [listed("k", "null", 1)] } })).toEqual(["unversioned"]);
  expect(await entriesOf(problem(501, "NotImplemented"))).toEqual(["unsupported"]);
  expect(await entriesOf(problem(403, "AccessDenied"))).toEqual(["denied"]);
  expect(await entriesOf(problem(403, "InvalidAccessKeyId"))).toEqual(["failed"]);
});

it.each([
  { status: 403, code: "InvalidObjectState", want: "unreadable" },
  { status: 400, code: "KMS.DisabledException", want: "unreadable" },
  { status: 400, code: "InvalidRequest", message: "stored using Server Side Encryption", want: "unreadable" },
  { status: 403, code: "AccessDenied", hasCustomerKey: true, want: "unreadable" },
  { status: 403, code: "AccessDenied", want: "denied" },
  { status: 400, code: "ExpiredToken", want: "failed" },
  { status: 503, code: "SlowDown", want: "failed" },
])("takes $code for one version as $want", async ({ want, hasCustomerKey, ...problem }) => {
  const getVersion = async (_, id) =>
    id === "old" ? { kind: "awsProblem", message: "no", ...problem } : { body: Buffer.from("{}"), metadata: {} };
  const history = s3History({ name: "b", hasCustomerKey, getVersion }, "k", true);
  expect([(await history.read("new")).kind, (await history.read("old")).kind]).toEqual(["done", want]);
});
