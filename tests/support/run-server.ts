import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { request } from "node:https";
import { tmpdir } from "node:os";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import tar from "tar-stream";
import { afterAll, beforeAll } from "vitest";
import { removeDirectory } from "./directories.mjs";
import { cleanEnvironment, landform } from "./sandbox.js";
import { copyDevData } from "./servers/dev-data.js";
import { postgresProgram } from "./servers/postgres.mjs";

export const withoutPostgres = "needs PostgreSQL";

/** Many tests steer their runs through files. A later flag overrides this one. */
const unconfined = "-confine=off";

/** Where the user of a run plays no part. A worker whose runs have other users first warms up, at the cost of four jobs. */
export const asOwnUser = "-run-as=self";

/** Resolves to the first truthy result. It asks less often as time passes, because each question slows a busy machine. */
export async function until(check, what = String(check)) {
  const start = Date.now();
  for (let waited = 0; waited < 120_000; waited = Date.now() - start) {
    const result = await check();
    if (result) return result;
    await setTimeout(Math.min(150 + waited / 4, 600));
  }
  throw new Error(`gave up waiting for ${what}`);
}

/** Each entry is a file's text, or the header of another kind of entry. */
export async function archiveOf(entries) {
  const pack = tar.pack();
  for (const [name, entry] of Object.entries(entries))
    if (typeof entry === "string") pack.entry({ name }, entry);
    else pack.entry({ name, ...entry });
  pack.finalize();
  return gzipSync(await buffer(pack));
}

export const resource = (attributes = {}, links = {}) => ({
  data: {
    attributes,
    relationships: Object.fromEntries(Object.entries(links).map(([name, id]) => [name, { data: { id } }])),
  },
});

/** One `landform server -dev` for the tests of the enclosing `describe`. */
export function useRunServer(...flags: string[]): RunServer {
  const server = new RunServer(flags);
  beforeAll(() => server.start());
  afterAll(() => server.remove());
  return server;
}

const newDirectory = () => mkdtempSync(path.join(tmpdir(), "landform-server-"));

interface Sent {
  body?: unknown;
  token?: string;
  headers?: Record<string, string>;
}

export class RunServer {
  program = landform;
  directory = "";
  output = "";
  /** The content of `client.env`, with only the certificate of the server as trusted. */
  env: Record<string, string> = {};
  url = "";
  token = "";
  #child;
  readonly #flags: string[];
  readonly #env: Record<string, string>;
  #workspaces = 0;

  constructor(flags: string[] = [], env: Record<string, string> = {}) {
    this.#flags = flags;
    this.#env = env;
  }

  get pid(): number {
    return this.#child.pid;
  }

  get workerPid(): number {
    return Number(execFileSync("pgrep", ["-P", String(this.pid), "-f", " worker -drain"], { encoding: "utf8" }));
  }

  /** Spares the first start the creation of its database and its certificate. */
  async prepare() {
    this.directory = newDirectory();
    await copyDevData(this.directory);
  }

  /** Another start continues with the same data and port. Another `program`, or a given `directory`, is not prepared. */
  async start() {
    if (this.directory === "" && this.program === landform) await this.prepare();
    this.directory ||= newDirectory();
    const listen = `-listen=${this.env.TF_CLOUD_HOSTNAME ?? "127.0.0.1:0"}`;
    const argv = ["server", "-dev", `-data=${this.directory}`, listen, "-rate-limit=5000", unconfined, ...this.#flags];
    rmSync(path.join(this.directory, "client.env"), { force: true });
    this.#child = this.#spawn(argv, this.#env);
    await until(() => this.#child.exitCode !== null || existsSync(path.join(this.directory, "client.env")));
    if (this.#child.exitCode !== null) throw new Error(this.output);
    // The server's bundle has the public roots too, which each client would parse.
    this.env = { ...this.readEnvironment("client.env"), SSL_CERT_FILE: path.join(this.directory, "tls.crt") };
    this.url = `https://${this.env.TF_CLOUD_HOSTNAME}`;
    this.token = readFileSync(path.join(this.directory, "token"), "utf8").trim();
  }

  /** Resolves to the exit code. */
  async stop(signal = "SIGTERM") {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return this.#child.exitCode;
    this.#child.kill(signal);
    return (await once(this.#child, "exit"))[0];
  }

  async remove() {
    await this.stop();
    removeDirectory(this.directory);
  }

  /** Another worker on the same database. The caller stops it. */
  startWorker(...flags: string[]) {
    return this.startWorkerWith({}, ...flags);
  }

  async startWorkerWith(env: Record<string, string>, ...flags: string[]) {
    const before = this.output.length;
    const worker = this.#spawn(["worker", asOwnUser, unconfined, ...flags], {
      ...env,
      ...this.readEnvironment("server.env"),
    });
    await until(() => / \S+ is ready\n/.test(this.output.slice(before)));
    return worker;
  }

  readEnvironment(name: string): Record<string, string> {
    const lines = readFileSync(path.join(this.directory, name), "utf8").trim().split("\n");
    return Object.fromEntries(
      lines.map((line) => [line.slice(0, line.indexOf("=")), line.slice(line.indexOf("=") + 1)]),
    );
  }

  sql(statement: string): string {
    const url = this.readEnvironment("server.env").LANDFORM_DATABASE_URL;
    return execFileSync(postgresProgram("psql"), ["-Atc", statement, url], {
      encoding: "utf8",
      maxBuffer: 2 ** 28,
    }).trim();
  }

  /** `target` is a path or a URL. A plain object is sent as JSON. */
  async send(method: string, target: string, { body, token = "", headers = {} }: Sent = {}) {
    const ca = readFileSync(path.join(this.directory, "tls.crt"));
    const authorization = token === "" ? {} : { Authorization: `Bearer ${token}` };
    const content =
      body === undefined || typeof body === "string" || Buffer.isBuffer(body) ? body : JSON.stringify(body);
    const length = { "Content-Length": Buffer.byteLength(content ?? "") };
    const sent = request(new URL(target, this.url), {
      method,
      ca,
      headers: { ...authorization, ...length, ...headers },
    });
    const [response] = await once(sent.end(content), "response");
    const bytes = await buffer(response);
    const text = bytes.toString();
    const json = response.headers["content-type"]?.includes("json") ? JSON.parse(text) : undefined;
    return { status: response.statusCode, headers: response.headers, bytes, text, json };
  }

  /** A request to the API that must succeed. Resolves to its `data`. */
  async api(method: string, route: string, body?: unknown, token = this.token) {
    const { status, text, json } = await this.send(method, `/api/v2${route}`, { body, token });
    if (status >= 300) throw new Error(`${method} ${route}: ${status} ${text}`);
    return json?.data;
  }

  async workspace(attributes = {}, organization = "default") {
    const name = `workspace-${++this.#workspaces}`;
    const created = await this.api(
      "POST",
      `/organizations/${organization}/workspaces`,
      resource({ name, ...attributes }),
    );
    return { id: created.id, name: created.attributes.name };
  }

  /** Set variables of the category `env`. */
  async setEnvironment({ id }, variables: Record<string, string>, attributes = {}) {
    for (const [key, value] of Object.entries(variables))
      await this.api("POST", `/workspaces/${id}/vars`, resource({ key, value, category: "env", ...attributes }));
  }

  /** `scope` is the path of an organization or a workspace. */
  async createToken(role: string, scope = "/organizations/default", name = role): Promise<string> {
    return (await this.api("POST", `${scope}/tokens`, resource({ name, role }))).attributes.token;
  }

  /** The value of a `Cookie` header. */
  async signIn(token: string): Promise<string> {
    const { headers } = await this.send("POST", "/sign-in", { body: `token=${token}`, headers: { Origin: this.url } });
    return headers["set-cookie"][0].split(";")[0];
  }

  newConfiguration({ id }, token = this.token) {
    return this.api("POST", `/workspaces/${id}/configuration-versions`, resource({ "auto-queue-runs": false }), token);
  }

  /** Upload a `main.tf` or several files, and resolve to the run's ID. */
  async startRun(workspace, files, attributes = {}, token = this.token): Promise<string> {
    const configuration = await this.newConfiguration(workspace, token);
    const body = await archiveOf(typeof files === "string" ? { "main.tf": files } : files);
    await this.send("PUT", configuration.attributes["upload-url"], { body });
    const links = { workspace: workspace.id, "configuration-version": configuration.id };
    return (await this.api("POST", "/runs", resource(attributes, links), token)).id;
  }

  /** `address` is `ORGANIZATION/NAME/PROVIDER` of a module that exists. Resolves to the version's ID. */
  async uploadModule(address: string, version: string, files): Promise<string> {
    const { id, links } = await this.api("POST", `/registry-modules/${address}/versions`, resource({ version }));
    const { status, text } = await this.send("PUT", links.upload, { body: await archiveOf(files) });
    if (status !== 200) throw new Error(text);
    return id;
  }

  async run(id: string) {
    return (await this.api("GET", `/runs/${id}`)).attributes;
  }

  /** Wait until the run has ended or waits for a person, and resolve to its attributes. */
  settled(id: string) {
    return until(async () => {
      const run = await this.run(id);
      return /^(applied|planned|discarded|canceled|errored)/.test(run.status) && run;
    }, `${id} to settle`);
  }

  /** Plan and apply, and resolve to the run's ID. */
  async apply(workspace, files, attributes = {}): Promise<string> {
    const id = await this.startRun(workspace, files, { "auto-apply": true, ...attributes });
    const { status } = await this.settled(id);
    if (status !== "applied") throw new Error(`${status}: ${await this.log(id, "plan")}${await this.log(id, "apply")}`);
    return id;
  }

  async log(id: string, phase: "plan" | "apply"): Promise<string> {
    const { attributes } = await this.api(
      "GET",
      `/${phase === "plan" ? "plans" : "applies"}/${id.replace("run", phase)}`,
    );
    return (await this.send("GET", attributes["log-read-url"])).text;
  }

  untilLogged(id: string, text: string) {
    return until(async () => (await this.log(id, "apply")).includes(text), `"${text}" in the log`);
  }

  async state({ id }) {
    const { attributes } = await this.api("GET", `/workspaces/${id}/current-state-version`);
    return (await this.send("GET", attributes["hosted-state-download-url"])).json;
  }

  async events(id: string): Promise<string[]> {
    return (await this.api("GET", `/runs/${id}/run-events`)).map(({ attributes }) => attributes.action);
  }

  #spawn(argv: string[], env: Record<string, string>) {
    const child = spawn(this.program, argv, { env: cleanEnvironment({ ...env, AWS_EC2_METADATA_DISABLED: "true" }) });
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (this.output += chunk));
    return child;
  }
}
