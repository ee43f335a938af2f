import { z } from "zod";
import { decodeFrames, encodeFrame } from "../job/frames.js";
import type { Task } from "../job/protocol.js";
import { limits } from "../limits.js";
import type { JobReport, Order, Reply, Request, Session } from "../session/session.js";
import { RequestConflict, RequestRefused, type ServerConnection } from "./server-connection.js";

const replyHeader = z.object({ id: z.number(), error: z.string().optional() });
const heartbeatReply = z.object({ order: z.enum(["continue", "stop", "kill"]) });

/** A heartbeat that hangs is repeated several times within a lease. */
const heartbeatsPerLease = 9;
const shortestHeartbeatTimeoutMs = 2000;
const mostUploadAttempts = 3;

/**
 * Passes a job's calls on to its `JobSession`, on whichever server answers. After a request has been refused for good, the
 * job stops as for a cancellation, so that it records what it still can. Its run fails, because another job would fare no better.
 */
export class RemoteSession implements Session {
  readonly #server: ServerConnection;
  readonly #path: `/${string}`;
  readonly #leaseMs: number;
  #uploads = 0;
  #refusal: string | undefined;

  constructor(server: ServerConnection, jobId: string, leaseMs: number) {
    this.#server = server;
    this.#path = `/jobs/${jobId}`;
    this.#leaseMs = leaseMs;
  }

  task(): Promise<Task> {
    return this.#server.call(`GET ${this.#path}/task`, undefined, z.custom<Task>()).catch((error: unknown) => {
      throw new Error(this.#noteRefusal(error, "task"));
    });
  }

  async answer(requests: readonly Request[]): Promise<readonly Reply[]> {
    try {
      return await this.#answerBatch(requests);
    } catch (error) {
      const [first, second] = requests;
      if (first === undefined) throw error;
      const refusal = this.#noteRefusal(error, [...new Set(requests.map(({ request }) => request.kind))].join(", "));
      // The others of a batch may pass, and a journal's entry must not be lost for a line of the log.
      return second === undefined ? [{ id: first.id, error: refusal }] : this.answer([first]);
    }
  }

  async heartbeat(): Promise<Order> {
    const timeoutMs = Math.max(Math.round(this.#leaseMs / heartbeatsPerLease), shortestHeartbeatTimeoutMs);
    const { order } = await this.#server.call(`POST ${this.#path}/heartbeat`, {}, heartbeatReply, { timeoutMs });
    return order === "continue" && this.#refusal !== undefined ? "stop" : order;
  }

  async end(report: JobReport): Promise<void> {
    const send = (sent: JobReport) => this.#upload("end", Buffer.from(JSON.stringify(this.#withRefusal(sent))));
    await send(report).catch((error: unknown) => {
      this.#noteRefusal(error, "end");
      return send({ ...report, log: "" });
    });
  }

  async #answerBatch(requests: readonly Request[]): Promise<readonly Reply[]> {
    const batch = Buffer.concat(requests.map(({ body, ...message }) => encodeFrame(message, body)));
    let sentAt = performance.now();
    const { frames } = decodeFrames(await this.#upload("requests", batch));
    // A reply lets the job begin a change. If it was long on its way, another worker may have the run by now.
    while (performance.now() - sentAt > this.#leaseMs / 2) {
      sentAt = performance.now();
      await this.heartbeat();
    }
    return frames.map(({ header, body }) => ({ ...replyHeader.parse(JSON.parse(header)), body }));
  }

  /** Send a body of any size, and resolve to the answer. */
  async #upload(route: "requests" | "end", body: Buffer, attempt = 1): Promise<Buffer> {
    const options = { isImpatient: this.#refusal !== undefined };
    const { pieceBytes } = limits;
    if (body.length <= pieceBytes) return this.#server.send(`POST ${this.#path}/${route}`, body, options);
    const upload = ++this.#uploads;
    const sendPiece = (target: string, position: number): Promise<Buffer> => {
      const piece = body.subarray(position * pieceBytes, (position + 1) * pieceBytes);
      return this.#server.send(`POST ${this.#path}/${target}?upload=${upload}&position=${position}`, piece, options);
    };
    const last = Math.ceil(body.length / pieceBytes) - 1;
    try {
      for (let position = 0; position < last; position++) await sendPiece("pieces", position);
      return await sendPiece(route, last);
    } catch (error) {
      // A failover of the database can lose the latest pieces.
      if (error instanceof RequestConflict && attempt < mostUploadAttempts)
        return this.#upload(route, body, attempt + 1);
      throw error;
    }
  }

  /** Returns the explanation of a refusal, and throws any other error. */
  #noteRefusal(error: unknown, request: string): string {
    if (!(error instanceof RequestRefused)) throw error;
    const refusal = `The worker's request (${request}) is refused, although others pass: ${error.message}`;
    this.#refusal ??= refusal;
    return refusal;
  }

  #withRefusal(report: JobReport): JobReport {
    if (this.#refusal === undefined) return report;
    const isApplied = report.outcome?.kind === "applied";
    const summary = `${isApplied ? "Warning" : "Error"}: A request did not reach the server`;
    const advice = "Check the rules of the proxy or firewall in front of the server.";
    return {
      outcome: isApplied ? report.outcome : { kind: "failed" },
      log: `${report.log}\n${summary}\n\n${this.#refusal}\n${advice}\n`,
    };
  }
}
