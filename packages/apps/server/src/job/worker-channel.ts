import type { Readable, Writable } from "node:stream";
import { formatSize, limits } from "../limits.js";
import { readFrames, writeFrame } from "./frames.js";
import type { JobMessage, JobRequest, Task, WorkerMessage } from "./protocol.js";

/** A job's end of the connection to its worker. */
export class WorkerChannel {
  readonly task: Promise<Task>;
  readonly #stop = new AbortController();
  readonly stopSignal: AbortSignal = this.#stop.signal;
  readonly #drain = new AbortController();
  readonly drainSignal: AbortSignal = this.#drain.signal;
  readonly #output: Writable;
  readonly #waiting = new Map<number, (error: string | undefined, body: Buffer) => void>();
  #lastId = 0;
  #unsentLog = "";
  #hasLogged = false;

  constructor(input: Readable, output: Writable) {
    this.#output = output;
    this.task = new Promise((resolve, reject) => {
      this.#receive(input, resolve).then(() => reject(new Error("no worker has sent a task")), reject);
    });
  }

  get hasLogged(): boolean {
    return this.#hasLogged;
  }

  /** Resolves to the reply's body, which is empty if there is no such data. Rejects if the worker refuses. */
  request(request: JobRequest, body?: Uint8Array): Promise<Buffer> {
    if (request.kind !== "log") this.#flushLog();
    if (body !== undefined && body.length > limits.stateBytes) {
      const what =
        "name" in request ? `The run's ${request.name === "files" ? "directory" : request.name}` : "The state";
      return Promise.reject(
        new Error(`${what} is larger than the server's limit of ${formatSize(limits.stateBytes)}.`),
      );
    }
    const message: JobMessage = { id: ++this.#lastId, request };
    // Requests that are made together reach the worker together, and so share one round trip to the server.
    this.#output.cork();
    setImmediate(() => this.#output.uncork());
    writeFrame(this.#output, message, body);
    return new Promise((resolve, reject) => {
      this.#waiting.set(message.id, (error, reply) =>
        error === undefined ? resolve(reply) : reject(new Error(error)),
      );
    });
  }

  /** Lines that follow each other closely share a message. */
  readonly log = (text: string): void => {
    if (this.#unsentLog === "") setTimeout(() => this.#flushLog(), 200).unref();
    this.#unsentLog += text;
    this.#hasLogged = true;
  };

  #flushLog(): void {
    const text = Buffer.from(this.#unsentLog).subarray(0, limits.logBytes);
    this.#unsentLog = "";
    if (text.length > 0) this.request({ kind: "log" }, text).catch(() => undefined);
  }

  async #receive(input: Readable, onTask: (task: Task) => void): Promise<void> {
    for await (const frames of readFrames(input))
      for (const { header, body } of frames) {
        const message: WorkerMessage = JSON.parse(header);
        if (message.kind === "start") onTask(message.task);
        if (message.kind === "drain") this.#drain.abort();
        if (message.kind === "stop") this.#stop.abort();
        if (message.kind !== "reply") continue;
        this.#waiting.get(message.id)?.(message.error, body);
        this.#waiting.delete(message.id);
      }
  }
}
