import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import net from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import type { TLSSocket } from "node:tls";
import { gzipSync } from "node:zlib";
import { landformVersion } from "@landform/system";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { readBytes } from "./answer-body.js";
import { HttpClient, type HttpRequest, type TlsSettings } from "./http-client.js";
import { isHttpProblem } from "./http-problem.js";
import { parseLiteralUrl } from "./literal-url.js";
import { Silence } from "./silence.js";
import { trustedCertificates } from "./trusted-certificates.js";

const dialect = {
  name: "terraform",
  productName: "Terraform",
  version: "1.11.4",
  registryHost: "registry.terraform.io",
} as const;

const ownAgent = `landform/${landformVersion} (compatible; Terraform/1.11.4)`;

async function listen(server: net.Server): Promise<number> {
  const sockets: net.Socket[] = [];
  server.on("connection", (socket) => sockets.push(socket.on("error", () => undefined)));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return (server.address() as net.AddressInfo).port;
}

async function serve(listener: http.RequestListener): Promise<string> {
  return `http://127.0.0.1:${await listen(http.createServer(listener))}`;
}

async function read(client: HttpClient, request: HttpRequest): Promise<string> {
  const answer = await client.send(request);
  const body = isHttpProblem(answer) ? answer : await readBytes(answer);
  return isHttpProblem(body) ? body.message : body.toString("latin1");
}

function get(address: string, env = {}, more: Partial<HttpRequest> = {}, tls: TlsSettings = {}): Promise<string> {
  return read(new HttpClient({ dialect, env, tls }), { url: new URL(address), ...parseLiteralUrl(address), ...more });
}

const echoTarget: http.RequestListener = (request, response) => response.end(request.url);

describe("request targets", () => {
  it.each([
    ["/bucket/./terraform.tfstate"],
    ["/a/../b//c/"],
    ["/%2e%2E/a%2Fb"],
    ["/~user/a+b@c:d"],
    ["/x?z=1&a=%7E~+&name*=UTF-8''x&flag"],
    ["/a b/é\\?q=a b#part", "/a%20b/%C3%A9%5C?q=a%20b"],
    ["?x", "/?x"],
  ])("sends %s", async (given, want = given) => {
    expect(await get(`${await serve(echoTarget)}${given}`)).toBe(want);
  });

  it("keeps the query of a redirect, and does not reuse the first path", async () => {
    const base = await serve(({ url }, response) =>
      url === "/./first" ? response.writeHead(302, { Location: "/next?n=UTF-8''x" }).end() : response.end(url),
    );
    expect(await get(`${base}/./first`)).toBe("/next?n=UTF-8''x");
  });

  it.each([
    ["ann@example.test:secret", "ann@example.test:secret"],
    [":token", ":token"],
    ["ann:p%40ss%", "ann:p@ss%"],
  ])("logs in as %s", async (given, want) => {
    const base = await serve(({ headers }, response) => response.end(atob(headers.authorization?.slice(6) ?? "")));
    expect(await get(base.replace("//", `//${given}@`))).toBe(want);
  });

  it.each([
    { env: {}, headers: {}, want: "" },
    { env: { TF_APPEND_USER_AGENT: " ci/1\n" }, headers: {}, want: " ci/1" },
    { env: {}, headers: { "User-Agent": "sdk/3" }, want: " sdk/3" },
    { env: { TF_APPEND_USER_AGENT: "ci/1" }, headers: { "user-agent": "sdk/3" }, want: " sdk/3 ci/1" },
  ])("starts the User-Agent with our name: $env $headers", async ({ env, headers, want }) => {
    const base = await serve((request, response) => response.end(request.headersDistinct["user-agent"]?.join()));
    expect(await get(base, env, { headers })).toBe(`${ownAgent}${want}`);
  });
});

describe("responses", () => {
  const large = "x".repeat(3_000_000);
  const packed = gzipSync("text").toString("latin1");
  const gzip = "Content-Encoding: gzip\r\n";
  it.each([
    { name: "Connection: close", head: `Connection: close\r\nContent-Length: ${large.length}\r\n`, body: large },
    { name: "no length", head: "", body: large },
    { name: "large headers", head: `Set-Cookie: ${"c".repeat(200_000)}\r\n`, body: "text" },
    { name: "early hints", before: "HTTP/1.1 103 Early Hints\r\n\r\n", head: "", body: "text" },
    { name: "a folded header", head: "Content-Security-Policy: a;\r\n b\r\n", body: "text" },
    { name: "a bare line feed", head: "Server: old\n", body: "text" },
    {
      name: "a length beside chunks",
      head: "Content-Length: 2\r\nTransfer-Encoding: chunked\r\n",
      body: "4\r\ntext\r\n0\r\n\r\n",
      want: "text",
    },
    { name: "truncated chunks", head: "Transfer-Encoding: chunked\r\n", body: "4\r\ntext\r\n", want: "unexpected EOF" },
    { name: "gzip", head: gzip, body: packed, want: "text" },
    { name: "empty gzip", head: `${gzip}Content-Length: 0\r\n`, body: "" },
    { name: "stored gzip", head: gzip, body: packed, headers: { "accept-encoding": "identity" } },
    { name: "truncated gzip", head: gzip, body: packed.slice(0, -6), want: "unexpected EOF" },
    { name: "false gzip", head: gzip, body: "plain text", want: "gzip: incorrect header check" },
    { name: "a truncated body", head: "Content-Length: 9\r\n", body: "text", want: "unexpected EOF" },
  ])("$name", async ({ before = "", head, body, headers = {}, want = body }) => {
    const reply = `${before}HTTP/1.1 200 OK\r\n${head}\r\n${body}`;
    const port = await listen(net.createServer((socket) => socket.once("data", () => socket.end(reply, "latin1"))));
    const text = await get(`http://127.0.0.1:${port}`, {}, { headers });
    expect([text.length, text.slice(0, 99)]).toEqual([want.length, want.slice(0, 99)]);
  });

  it("repeats a read whose reused connection was closed", async () => {
    let count = 0;
    const url = new URL(await serve(({ socket }, response) => (++count === 2 ? socket.destroy() : response.end("ok"))));
    const client = new HttpClient({ dialect, env: {}, singleConnection: true });
    expect([await read(client, { url }), await read(client, { url }), count]).toEqual(["ok", "ok", 3]);
  });

  it("cancels a body that is still arriving", async () => {
    const url = new URL(await serve((_, response) => response.write("start")));
    const controller = new AbortController();
    const answer = await new HttpClient({ dialect, env: {} }).send({ url, signal: controller.signal });
    controller.abort(new Error("cancelled"));
    expect(isHttpProblem(answer) || (await readBytes(answer))).toMatchObject({ message: "cancelled" });
  });
});

describe.skipIf(spawnSync("openssl", ["version"]).error)("TLS and proxies (needs openssl)", () => {
  let directory = "";
  const file = (name: string) => path.join(directory, name);
  const identity = () => ({ key: readFileSync(file("key")), cert: readFileSync(file("server.pem")) });

  beforeAll(() => {
    directory = mkdtempSync(path.join(tmpdir(), "landform-tls-"));
    const openssl = (line: string) => execFileSync("openssl", line.split(" "), { cwd: directory, stdio: "pipe" });
    const issue = (name: string, more: string) =>
      openssl(`req -x509 -key key -subj /CN=${name} -out ${name}.pem ${more}`);
    openssl("ecparam -genkey -name prime256v1 -out key");
    openssl(
      "req -x509 -newkey rsa:2048 -nodes -keyout rsa.key -subj /CN=rsa -out rsa.pem -addext subjectAltName=IP:127.0.0.1",
    );
    issue("root", "-days 2");
    issue("intermediate", "-CA root.pem -CAkey key");
    issue("unrelated", "-CA root.pem -CAkey key");
    issue("server", "-CA intermediate.pem -CAkey key -addext subjectAltName=IP:127.0.0.1,DNS:modules.test");
    writeFileSync(file("leaf.pem"), readFileSync(file("server.pem")));
    writeFileSync(file("server.pem"), readFileSync(file("intermediate.pem")), { flag: "a" });
    mkdirSync(file("certs"));
    writeFileSync(file("certs/root.crt"), readFileSync(file("root.pem")));
  });
  afterAll(() => rmSync(directory, { recursive: true }));

  it.each([
    ["SSL_CERT_FILE", "root.pem", "/ok"],
    ["SSL_CERT_FILE", "intermediate.pem", "/ok"],
    ["SSL_CERT_FILE", "leaf.pem", "/ok"],
    ["SSL_CERT_FILE", "unrelated.pem", "certificate signed by unknown authority"],
    ["SSL_CERT_DIR", "certs", "/ok"],
    ["NODE_EXTRA_CA_CERTS", "root.pem", "/ok"],
  ])("%s=%s: %s", async (name, value, want) => {
    const port = await listen(https.createServer(identity(), echoTarget));
    expect((await get(`https://127.0.0.1:${port}/ok`, { [name]: file(value) })).replace(/.*x509: /, "")).toBe(want);
  });

  it.each([
    ["modules.test", "/ok"],
    ["other.test", "certificate is valid for 127.0.0.1, modules.test, not other.test"],
  ])("verifies the server name %s", async (serverName, want) => {
    const port = await listen(https.createServer(identity(), echoTarget));
    const tls = { serverName, ca: readFileSync(file("root.pem"), "utf8") };
    expect((await get(`https://127.0.0.1:${port}/ok`, {}, {}, tls)).replace(/.*x509: /, "")).toBe(want);
  });

  const hasGnuTls = spawnSync("python3", ["-c", "import ctypes; ctypes.CDLL('libgnutls.so.30')"]).status === 0;

  it.skipIf(!hasGnuTls).each(["directly", "through a tunnel", "as a proxy"])(
    "reaches a TLS 1.2 peer without RFC 5746 %s (needs Python and GnuTLS)",
    async (way) => {
      const script = path.join(import.meta.dirname, "testdata", "peer-without-rfc-5746.py");
      const peer = spawn("python3", [script, file("server.pem"), file("key")]);
      onTestFinished(() => void peer.kill());
      const port = Number(String(await once(peer.stdout, "data")));
      const tunnel = http.createServer().on("connect", ({ headers }, client) => {
        client.write(`HTTP/1.1 ${headers["user-agent"] === ownAgent ? 200 : 403} Status\r\n\r\n`);
        client.pipe(net.connect(port, "127.0.0.1").on("error", () => undefined)).pipe(client);
      });
      const [own, proxy] = [`https://127.0.0.1:${port}`, `http://127.0.0.1:${await listen(tunnel)}`];
      const env = { SSL_CERT_FILE: file("root.pem"), HTTPS_PROXY: proxy, HTTP_PROXY: own };
      const address = way === "directly" ? own : `${way === "as a proxy" ? "http" : "https"}://modules.test`;
      expect(await get(address, env)).toBe("ok");
    },
  );

  it("trusts nothing if its own authorities are empty", async () => {
    const address = `https://127.0.0.1:${await listen(https.createServer(identity(), echoTarget))}`;
    expect(await get(address, { SSL_CERT_FILE: file("root.pem") }, {}, { ca: "" })).toMatch(/unknown authority$/);
  });

  // A server that asks for a client's certificate puts that into the ticket, which makes it large.
  it.each([
    { maxVersion: "TLSv1.2", GODEBUG: "", hasLargeTicket: false, fits: true, resumes: true },
    { maxVersion: "TLSv1.3", GODEBUG: "", hasLargeTicket: false, fits: true, resumes: true },
    { maxVersion: "TLSv1.2", GODEBUG: "", hasLargeTicket: true, fits: true, resumes: false },
    { maxVersion: "TLSv1.3", GODEBUG: "", hasLargeTicket: true, fits: true, resumes: false },
    { maxVersion: "TLSv1.3", GODEBUG: "tlsmlkem=1", hasLargeTicket: true, fits: false, resumes: true },
  ])(
    "with $maxVersion, $GODEBUG and a large ticket ($hasLargeTicket), hellos fit one packet: $fits, and resume: $resumes",
    async ({ maxVersion, GODEBUG, hasLargeTicket, fits, resumes }) => {
      const options = { ...identity(), maxVersion, requestCert: hasLargeTicket, rejectUnauthorized: false };
      const server = https.createServer(options, ({ socket }, response) =>
        response.setHeader("Connection", "close").end(String(socket.isSessionReused())),
      );
      const port = await listen(server);
      const hellos = [];
      const firewall = net.createServer((client) => {
        client.pipe(net.connect(port, "127.0.0.1").on("error", () => undefined)).pipe(client);
        client.once("data", (bytes) => hellos.push(5 + bytes.readUInt16BE(3) <= 1460));
      });
      const url = new URL(`https://127.0.0.1:${await listen(firewall)}`);
      const tls = { certificate: readFileSync(file("rsa.pem"), "utf8"), key: readFileSync(file("rsa.key"), "utf8") };
      const client = new HttpClient({ dialect, env: { GODEBUG, SSL_CERT_FILE: file("root.pem") }, tls });
      expect([await read(client, { url }), await read(client, { url })]).toEqual(["false", String(resumes)]);
      expect(hellos).toEqual([fits, fits]);
    },
  );

  it.each([
    ["", "AES128-GCM-SHA256", /tls: handshake failure \(.*RSA key exchange.*GODEBUG=tlsrsakex=1\)$/],
    ["tlsrsakex=1", "AES128-GCM-SHA256", /^AES128-GCM-SHA256$/],
    ["tlsrsakex=1", "AES256-SHA", /^AES256-SHA$/],
    ["tlsrsakex=1", "AES256-SHA:ECDHE-RSA-AES256-SHA", /^ECDHE-RSA-AES256-SHA$/],
    ["tlsrsakex=1", "AES128-SHA256", /remote error: tls: handshake failure$/],
  ])("GODEBUG=%s with a server that has only %s", async (GODEBUG, ciphers, want) => {
    const rsa = { key: readFileSync(file("rsa.key")), cert: readFileSync(file("rsa.pem")) };
    const options = { ...rsa, ciphers, maxVersion: "TLSv1.2", honorCipherOrder: false };
    const port = await listen(
      https.createServer(options, ({ socket }, response) => response.end(socket.getCipher().name)),
    );
    expect(await get(`https://127.0.0.1:${port}`, { GODEBUG, SSL_CERT_FILE: file("rsa.pem") })).toMatch(want);
  });

  it("does not renegotiate", async () => {
    const server = https.createServer({ ...identity(), maxVersion: "TLSv1.2" }, ({ socket }, response) => {
      (socket as TLSSocket).renegotiate({}, () => response.end("renegotiated"));
    });
    const answer = await get(`https://127.0.0.1:${await listen(server)}`, { SSL_CERT_FILE: file("root.pem") });
    expect(answer).toMatch(/^Get "https:.*(handshake failure|EOF)/);
  });

  it("keeps the public roots unless both variables replace them", async () => {
    const env = { SSL_CERT_FILE: file("root.pem") };
    expect((await trustedCertificates(env)).length).toBeGreaterThan(20);
    expect(await trustedCertificates({ ...env, SSL_CERT_DIR: file("certs") })).toHaveLength(1);
  });

  it.each([
    { proxy: "http://", scheme: "https", want: ["modules.test:443"] },
    { proxy: "https://ann:p%40ss@", scheme: "https", want: ["ann:p@ss", "modules.test:443"] },
    { proxy: "socks5://", scheme: "https", want: ["modules.test:443"] },
    { proxy: "socks5://", scheme: "http", want: ["modules.test:80"] },
    { proxy: "socks5h://ann:p%40ss@", scheme: "https", want: ["ann:p@ss", "modules.test:443"] },
  ])("reaches $scheme through $proxy", async ({ proxy, scheme, want }) => {
    const port = await listen(
      scheme === "http" ? http.createServer(echoTarget) : https.createServer(identity(), echoTarget),
    );
    const seen: string[] = [];
    const join = (client: NodeJS.ReadWriteStream) =>
      client.pipe(net.connect(port, "127.0.0.1").on("error", () => undefined)).pipe(client);
    const web = proxy.startsWith("https") ? https.createServer(identity()) : http.createServer();
    web.on("connect", ({ url = "", headers }, client) => {
      const login = headers["proxy-authorization"];
      seen.push(...(login === undefined ? [] : [atob(login.slice(6))]), url);
      client.write("HTTP/1.1 200 OK\r\n\r\n");
      join(client);
    });
    const address = `${proxy}127.0.0.1:${await listen(proxy.startsWith("socks") ? socksServer(seen, join) : web)}`;
    const env = { HTTP_PROXY: address, HTTPS_PROXY: address, SSL_CERT_FILE: file("root.pem") };
    expect(await get(`${scheme}://modules.test/./ok`, env)).toBe("/./ok");
    expect(seen).toEqual(want);
  });
});

/** A SOCKS5 server that records the login and the destination. */
function socksServer(seen: string[], join: (client: net.Socket) => void): net.Server {
  return net.createServer(async (client) => {
    const next = () => new Promise<Buffer>((resolve) => client.once("data", resolve));
    const hasLogin = (await next()).subarray(2).includes(2);
    client.write(Buffer.from([5, hasLogin ? 2 : 0]));
    if (hasLogin) {
      const login = await next();
      const end = 2 + login.readUInt8(1);
      seen.push(`${login.subarray(2, end)}:${login.subarray(end + 1)}`);
      client.write(Buffer.from([1, 0]));
    }
    const request = await next();
    seen.push(`${request.subarray(5, -2)}:${request.readUInt16BE(request.length - 2)}`);
    client.write(Buffer.from([5, 0, 0, 1, 127, 0, 0, 1, 0, 0]));
    join(client);
  });
}

describe("a connection that breaks", () => {
  const reset = /read tcp 127\.0\.0\.1:\d+: read: connection reset by peer$/;

  it.each([
    { start: "", end: "resetAndDestroy", want: reset },
    { start: "", end: "end", want: /": EOF$/ },
    { start: "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\npart", end: "resetAndDestroy", want: reset },
    { start: "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\npart", end: "end", want: /^unexpected EOF$/ },
  ])("has Go's words for $end after $start", async ({ start, end, want }) => {
    const answer = (socket) => socket.write(start, () => setTimeout(() => socket[end](), 100));
    const port = await listen(net.createServer((socket) => socket.once("data", () => answer(socket))));
    const client = new HttpClient({ dialect, env: {} });
    expect(await read(client, { url: new URL(`http://127.0.0.1:${port}`) })).toMatch(want);
  });

  it("recognizes a reset that arrives together with data", async () => {
    const start = "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\npart";
    const answer = (socket) => socket.write(start) && socket.resetAndDestroy();
    const port = await listen(net.createServer((socket) => socket.once("data", () => answer(socket))));
    expect(await read(new HttpClient({ dialect, env: {} }), { url: new URL(`http://127.0.0.1:${port}`) })).toMatch(
      reset,
    );
  });

  it("gives up on a TLS handshake after ten seconds", async () => {
    vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
    onTestFinished(() => void vi.useRealTimers());
    const port = await listen(net.createServer((socket) => socket.once("data", () => vi.advanceTimersByTime(10_000))));
    const client = new HttpClient({ dialect, env: {} });
    expect(await read(client, { url: new URL(`https://127.0.0.1:${port}`) })).toMatch(
      /net\/http: TLS handshake timeout$/,
    );
  });

  it.each([
    ["stalls", () => vi.advanceTimersByTime(10_000), /TLS handshake timeout \(.*GODEBUG=tlsmlkem=0\)$/],
    ["is cut off", (socket) => socket.end(), /: EOF/],
  ])("reports a TLS handshake that %s in a tunnel", async (_, onHello, message) => {
    vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
    onTestFinished(() => void vi.useRealTimers());
    const tunnel = http.createServer().on("connect", (_request, socket) => {
      socket.once("data", () => onHello(socket)).write("HTTP/1.1 200 OK\r\n\r\n");
    });
    const env = { GODEBUG: "tlsmlkem=1", HTTPS_PROXY: `http://127.0.0.1:${await listen(tunnel)}` };
    expect(await read(new HttpClient({ dialect, env }), { url: new URL("https://example.test") })).toMatch(message);
  });

  it("mentions GODEBUG if the request's own deadline ends a handshake", async () => {
    const deadline = new AbortController();
    const expire = () => deadline.abort(new DOMException("", "TimeoutError"));
    const port = await listen(net.createServer((socket) => socket.once("data", expire)));
    const message = await get(`https://127.0.0.1:${port}`, { GODEBUG: "tlsmlkem=1" }, { signal: deadline.signal });
    expect(message).toMatch(/context deadline exceeded .*GODEBUG=tlsmlkem=0/);
  });
});

describe("a request whose silence is measured", () => {
  // This only ends a test that would hang.
  const patiently = () => ({ signal: AbortSignal.timeout(30_000) });

  it("fails when it stalls", async () => {
    const address = await serve(() => undefined);
    const result = await Silence.measure(() => get(address, {}, patiently()), { usualMs: 1, uploadMs: 1 });
    expect(result).toContain(`tcp ${new URL(address).host}: i/o timeout`);
  });

  it("reports its progress while a slow answer arrives", async () => {
    const result = await Silence.measure(async (silence) => {
      const excuse = vi.spyOn(silence, "excuse");
      const address = await serve((_, response) => {
        const drip = setInterval(() => {
          if (excuse.mock.calls.length === 0) return void response.write(".");
          clearInterval(drip);
          response.end("done");
        }, 20);
        response.on("close", () => clearInterval(drip));
      });
      return get(address, {}, patiently());
    });
    expect(result).toMatch(/^\.+done$/);
  });
});
