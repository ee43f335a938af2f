import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer as createHttpServer, type IncomingHttpHeaders, type RequestListener } from "node:http";
import { createServer as createHttpsServer, type RequestOptions, request } from "node:https";
import type { Server } from "node:net";
import path from "node:path";
import { setTimeout } from "node:timers/promises";

/** A running server that a backend can keep states on. */
export interface BackendServer {
  /** The backend's arguments for the states called `name`. */
  settings(name: string): Record<string, string | boolean>;
  /** A `terraform` block with those arguments. */
  block(name: string): string;
  /** What a program needs in its environment to reach the server. */
  readonly env: Readonly<Record<string, string>>;
  close(): void;
}

export function backendBlock(type: string, settings: Readonly<Record<string, unknown>>): string {
  const lines = Object.entries(settings).map(([name, value]) => `    ${name} = ${JSON.stringify(value)}\n`);
  return `terraform {\n  backend "${type}" {\n${lines.join("")}  }\n}\n`;
}

export function isOnPath(program: string): boolean {
  return (process.env.PATH ?? "").split(path.delimiter).some((folder) => existsSync(path.join(folder, program)));
}

/** Listen on a free loopback port and return it. */
export async function listen(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = server.address();
  return typeof address === "object" && address !== null ? address.port : 0;
}

/** Start a server program and wait until `isReady`. Returns the function that stops it. */
export async function startProgram(
  [program = "", ...argv]: readonly string[],
  isReady: () => Promise<boolean>,
  env: Readonly<Record<string, string>> = {},
): Promise<() => void> {
  const child = spawn(program, argv, { env: { ...process.env, ...env }, stdio: ["ignore", "ignore", "pipe"] });
  let log = "";
  child.stderr.on("data", (chunk) => {
    log = `${log}${chunk}`.slice(-2000);
  });
  const stop = () => {
    process.off("exit", stop);
    child.kill("SIGKILL");
  };
  process.once("exit", stop);
  for (const end = Date.now() + 240_000; Date.now() < end && child.exitCode === null; await setTimeout(200)) {
    if (await isReady().catch(() => false)) return stop;
  }
  stop();
  throw new Error(`${program} did not start:\n${log}`);
}

export interface Certificate {
  readonly certFile: string;
  readonly keyFile: string;
  readonly cert: string;
  readonly key: string;
}

/** A self-signed certificate in `directory`, valid for 127.0.0.1 and `hosts`. */
export function makeCertificate(directory: string, subject: string, hosts: readonly string[] = []): Certificate {
  const certFile = path.join(directory, `${subject}.pem`);
  const keyFile = path.join(directory, `${subject}.key`);
  const names = ["IP:127.0.0.1", ...hosts.map((host) => `DNS:${host}`)].join(",");
  const argv = ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2", "-subj", `/CN=${subject}`];
  execFileSync("openssl", [...argv, "-addext", `subjectAltName=${names}`, "-keyout", keyFile, "-out", certFile], {
    stdio: "ignore",
  });
  return { certFile, keyFile, cert: readFileSync(certFile, "utf8"), key: readFileSync(keyFile, "utf8") };
}

/** One HTTPS request, with options such as `ca` that `fetch` does not take. */
export async function sendTls(url: string, options: RequestOptions, body = "") {
  const [response] = await once(request(url, options).end(body), "response");
  return { status: Number(response.statusCode), text: Buffer.concat(await response.toArray()).toString() };
}

export interface SeenRequest {
  readonly method: string;
  readonly url: URL;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

export type Reply = readonly [status: number, document: unknown, headers?: Readonly<Record<string, string>>];

/** A stand-in for a JSON service. */
export async function startJsonService(
  answer: (seen: SeenRequest) => Reply,
  tls?: { readonly cert: string; readonly key: string },
) {
  const scheme = tls === undefined ? "http" : "https";
  const requests: SeenRequest[] = [];
  const listener: RequestListener = async (incoming, response) => {
    const { method = "", url = "", headers } = incoming;
    const body = Buffer.concat(await incoming.toArray()).toString();
    const seen = { method, url: new URL(url, `${scheme}://${headers.host}`), headers, body };
    requests.push(seen);
    const [status, document, extra] = answer(seen);
    response.writeHead(status, { "content-type": "application/json", ...extra }).end(JSON.stringify(document));
  };
  const server = tls === undefined ? createHttpServer(listener) : createHttpsServer(tls, listener);
  const port = await listen(server);
  return { port, url: `${scheme}://127.0.0.1:${port}`, requests, close: () => server.close().closeAllConnections() };
}
