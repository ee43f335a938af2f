import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import { newLockInfo } from "@landform/backends";
import { dialects } from "@landform/dialect";
import { assert, expect, it, onTestFinished } from "vitest";
import { sandbox } from "../../support/sandbox.js";
import { openBackendIn } from "../../support/store-contract.js";

type Refusal = readonly [status: number, code: string, headers?: Record<string, string>];
const md5 = (content: string | Buffer) => createHash("md5").update(content).digest();

/** A bucket that ignores conditions, and a table. `refuse` can fail any request. */
async function standIn(settings = 'key = "k"') {
  const objects = new Map<string, { body: string; headers: Record<string, string> }>();
  const items = new Map<string, { Digest?: { S: string } }>();
  const control = {
    objects,
    items,
    /** Called after each request has taken effect. True: close the connection instead of answering. */
    losesAnswer: (_request: IncomingMessage): boolean => false,
    listed: [] as string[],
    /** How far the server's clock is ahead. Every answer has its time. */
    aheadMs: 0,
    refuse: (_request: IncomingMessage): Refusal | undefined => undefined,
  };
  const answer = (request: IncomingMessage, body: string): [number, Record<string, string>, string?] => {
    const [path = "", query = ""] = (request.url ?? "").split("?");
    const [status, code, headers = {}] = control.refuse(request) ?? [];
    const isTable = request.method === "POST";
    if (status) return [status, headers, isTable ? `{"__type":"a#${code}"}` : `<Error><Code>${code}</Code></Error>`];
    if (isTable) {
      const { Item, Key } = JSON.parse(body);
      if (Item) items.set(Item.LockID.S, Item);
      if (String(request.headers["x-amz-target"]).endsWith("DeleteItem")) items.delete(Key.LockID.S);
      return [200, {}, JSON.stringify({ Item: items.get(Key?.LockID.S) })];
    }
    if (query.includes("list-type"))
      return [
        200,
        {},
        `<ListBucketResult>${control.listed.map((key) => `<Contents><Key>${key}</Key></Contents>`).join("")}</ListBucketResult>`,
      ];
    if (request.method === "PUT") {
      const kept = Object.entries(request.headers).filter(([name]) => /^x-amz-(meta|server)/.test(name));
      objects.set(path, { body, headers: { ...Object.fromEntries(kept), etag: `"${md5(body).toString("hex")}"` } });
    }
    const object = objects.get(path);
    if (object === undefined) return [404, {}, "<Error><Code>NoSuchKey</Code></Error>"];
    return [200, object.headers, request.method === "GET" ? object.body : ""];
  };
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      const [status, headers, content] = answer(request, body);
      if (control.losesAnswer(request)) response.destroy();
      else
        response
          .writeHead(status, { date: new Date(Date.now() + control.aheadMs).toUTCString(), ...headers })
          .end(content);
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const address = server.address();
  const env = {
    AWS_ENDPOINT_URL: `http://127.0.0.1:${typeof address === "object" ? address?.port : ""}`,
    AWS_ACCESS_KEY_ID: "a",
    AWS_SECRET_ACCESS_KEY: "b",
    AWS_REGION: "us-east-1",
  };
  const main = `terraform {\nbackend "s3" {\nbucket = "bucket"\nskip_credentials_validation = true\n${settings}\n}\n}`;
  const backend = await openBackendIn(sandbox({ "main.tf": main }), env);
  const open = async () => {
    const { value: store } = await backend.open("default");
    assert(store);
    expect((await store.read()).diagnostics).toEqual([]);
    return store;
  };
  return Object.assign(control, { backend, open, store: await open() });
}

const withTable = 'key = "k"\ndynamodb_table = "locks"';

it.each<{ method: string; refusal: Refusal }>([
  { method: "PUT", refusal: [400, "RequestTimeout"] },
  { method: "PUT", refusal: [503, "SlowDown"] },
  { method: "PUT", refusal: [409, "ConditionalRequestConflict"] },
  { method: "POST", refusal: [400, "ProvisionedThroughputExceededException"] },
  { method: "POST", refusal: [400, "ThrottlingException"] },
])("repeats a $method after $refusal", async ({ method, refusal }) => {
  const aws = await standIn(withTable);
  const pending = [refusal];
  aws.refuse = (request) => (request.method === method ? pending.pop() : undefined);
  expect(await aws.store.write(Buffer.from("1"))).toEqual([]);
  expect([pending, aws.store.writesConditionally]).toEqual([[], true]);
});

it("corrects its clock", async () => {
  const aws = await standIn();
  aws.aheadMs = 3_600_000;
  aws.refuse = ({ headers }) => {
    const signed = Date.parse(String(headers["x-amz-date"]).replace(/(....)(..)(..)T(..)(..)/, "$1-$2-$3T$4:$5:"));
    return Math.abs(Date.now() + aws.aheadMs - signed) > 900_000 ? [403, "RequestTimeTooSkewed"] : undefined;
  };
  expect(await aws.store.write(Buffer.from("1"))).toEqual([]);
});

it.each<{ server: string; refusal?: Refusal }>([
  { server: "does not implement", refusal: [501, "NotImplemented"] },
  { server: "rejects", refusal: [400, "InvalidArgument"] },
  { server: "always fails", refusal: [412, "PreconditionFailed"] },
  { server: "ignores" },
])("checks before writing if the server $server conditions", async ({ refusal }) => {
  const aws = await standIn();
  aws.refuse = ({ headers }) => ((headers["if-match"] ?? headers["if-none-match"]) ? refusal : undefined);
  for (const content of ["1", "2"]) expect(await aws.store.write(Buffer.from(content))).toEqual([]);
  expect(aws.store.writesConditionally).toBe(refusal === undefined);
  expect(await (await aws.open()).write(Buffer.from("3"))).toEqual([]);
  expect(await aws.store.write(Buffer.from("4"))).toMatchObject([{ extra: { kind: "stateConflict" } }]);
  expect(aws.objects.get("/bucket/k")?.body).toBe("3");
});

it("warns about a lock object that locks nothing", async () => {
  const { store } = await standIn('key = "k"\nuse_lockfile = true');
  const attempt = await store.locking?.tryLock(newLockInfo("test", dialects.tofu));
  expect(attempt).toMatchObject({ kind: "locked", diagnostics: [{ summary: "State lock is not enforced" }] });
  expect(store.writesConditionally).toBe(false);
});

it("reads a state whose writer stopped before storing the digest", async () => {
  const aws = await standIn(withTable);
  await aws.store.write(Buffer.from("1"));
  aws.refuse = ({ method }) => (method === "POST" ? [400, "AccessDeniedException"] : undefined);
  expect(await aws.store.write(Buffer.from("2"))).toMatchObject([{ summary: "Failed to save state" }]);
  aws.refuse = () => undefined;
  expect((await (await aws.open()).read()).value).toEqual(Buffer.from("2"));
});

it.each(["no request", "DeleteItem", "PUT", "PutItem"])(
  "never stores a digest that Terraform would refuse, with the answer to %s lost",
  async (lost) => {
    const aws = await standIn(withTable);
    await aws.store.write(Buffer.from("1"));
    const digest = () => aws.items.get("bucket/k-md5")?.Digest?.S;
    // A kill can come after any request.
    const mismatches: string[] = [];
    let losses = 0;
    aws.losesAnswer = ({ method, headers }) => {
      const name = `${method} ${String(headers["x-amz-target"])}`;
      if (![undefined, md5(aws.objects.get("/bucket/k")?.body ?? "").toString("hex")].includes(digest()))
        mismatches.push(name);
      return name.includes(lost) && losses++ === 0;
    };
    expect(await aws.store.write(Buffer.from("2"))).toEqual([]);
    expect([mismatches, digest(), losses > 0]).toEqual([[], md5("2").toString("hex"), lost !== "no request"]);
  },
);

it("creates a workspace without a lock, which nobody could release after a kill", async () => {
  const aws = await standIn(`${withTable}\nuse_lockfile = true`);
  const stored = new Set<string>();
  aws.losesAnswer = () => {
    for (const name of [...aws.objects.keys(), ...aws.items.keys()]) stored.add(name);
    return false;
  };
  expect((await aws.backend.open("new")).diagnostics).toEqual([]);
  expect([...stored]).toEqual(["/bucket/env%3A/new/k"]);
});

it("reports side objects as denied if the policy allows only the state's key", async () => {
  const aws = await standIn();
  aws.refuse = ({ url }) => (url?.startsWith("/bucket/k?") ? undefined : [403, "AccessDenied"]);
  expect(await aws.store.sideObjects?.put("a", Buffer.from("1"))).toMatchObject({ kind: "denied" });
  expect(await aws.store.sideObjects?.list()).toMatchObject({ kind: "denied" });
  expect(await aws.store.write(Buffer.from("1"))).toEqual([]);
});

it.each(["list-type", "landform.a"])("warns if deleting a workspace is refused for %s", async (refused) => {
  const aws = await standIn();
  aws.objects.set("/bucket/env%3A/w/k", { body: "1", headers: {} });
  aws.listed = ["env:/w/k.landform.a"];
  aws.refuse = ({ url }) => (url?.includes(refused) ? [403, "AccessDenied"] : undefined);
  expect(await aws.backend.deleteWorkspace("w")).toMatchObject([{ summary: "Copies of the state may remain" }]);
});

it.each(["k", "team/k"])("finds the side objects of %s in a bucket that lists only folders", async (key) => {
  const aws = await standIn(`key = "${key}"`);
  aws.listed = [`${key}.landform.b`, `${key}2.landform.c`, key, `${key}.landform.a`];
  aws.refuse = ({ url = "" }) =>
    /[^/]$/.test(new URL(url, "http://s3").searchParams.get("prefix") ?? "") ? [400, "InvalidRequest"] : undefined;
  expect(await aws.store.sideObjects?.list()).toEqual({ kind: "done", value: ["a", "b"] });
});

it("uses no side objects on a server whose listing is a stub", async () => {
  const { store, objects } = await standIn();
  const { sideObjects: side } = store;
  const results = [
    await side?.put("a", Buffer.from("1")),
    await side?.get("a"),
    await side?.list(),
    await side?.delete("a"),
  ];
  expect([results.map((result) => result?.kind), objects.size]).toEqual([Array(4).fill("denied"), 0]);
});

it.each(["./k", "a//b", "a/../b", "../k"])("sends the key %s as written", async (key) => {
  const aws = await standIn(`key = "${key}"`);
  await aws.store.write(Buffer.from("1"));
  expect([...aws.objects.keys()]).toEqual([`/bucket/${key}`]);
});

it("sends a customer's encryption key with its MD5", async () => {
  const key = Buffer.alloc(32, 200);
  const aws = await standIn(`key = "k"\nencrypt = true\nsse_customer_key = "${key.toString("base64")}"`);
  await aws.store.write(Buffer.from("1"));
  expect(aws.objects.get("/bucket/k")?.headers).toMatchObject({
    "x-amz-server-side-encryption-customer-key": key.toString("base64"),
    "x-amz-server-side-encryption-customer-key-md5": md5(key).toString("base64"),
  });
});
