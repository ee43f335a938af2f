import { invariant, sleepUnlessEnded } from "@landform/diagnostics";
import {
  backoffMs,
  type HttpAnswer,
  HttpClient,
  type HttpProblem,
  isHttpProblem,
  readBytes,
  retryAfterMs,
} from "@landform/http";
import { type ProcessEnvironment, retry } from "@landform/system";
import { dialects } from "landform/internal";
import { z } from "zod";
import { type Log, SetupError } from "../errors.js";
import type { Endpoint } from "../http/route.js";
import { limits } from "../limits.js";
import { protocolHeader, protocolVersion, workerPath } from "../pools/protocol.js";
import { ClaimLost } from "../session/session.js";
import { parseJson } from "../store/state-file.js";

export interface ServerAddress {
  readonly url: URL;
  /** A pool's token. */
  readonly token: string;
  /** The source of proxies and trusted certificates. */
  readonly env: ProcessEnvironment;
}

export interface CallOptions {
  /** For each attempt. By default it grows, until even a large state on a slow link has time. */
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
  /** Take a few failures for a refusal, because a mistake costs little. */
  readonly isImpatient?: boolean;
}

/** Repeating the request cannot help. The message is the answer that it got. */
export class RequestRefused extends Error {}

/** The server has answered 409. */
export class RequestConflict extends Error {}

interface Answer extends Pick<HttpAnswer, "status" | "statusLine" | "headers"> {
  readonly content: Buffer;
  /** Otherwise a proxy has answered, or a server without routes for workers. */
  readonly isFromServer: boolean;
}

const firstTimeoutMs = 15_000;
const longestTimeoutMs = 240_000;
const slowFailureMs = 1000;
/** How often in a row a request must fail while another one passes, to count as refused. */
const mostRefusals = { patient: 8, impatient: 3 };
const firstPauseMs = 100;
const longestPauseMs = 2000;
/** A job must renew its lease soon after an outage, whatever a proxy has asked for. */
const longestRetryAfterMs = 5000;
/** The status 500 is a bug, which repeating seldom gets around. An outage has other statuses. */
const mostServerErrors = 3;

const errorDocument = z.object({ errors: z.tuple([z.object({ detail: z.string() })]) });

/** A token worker's calls to the servers. Each is repeated for as long as an outage lasts. */
export class ServerConnection {
  readonly #refusal = Promise.withResolvers<SetupError>();
  /** Resolves if the server refuses the worker's token or version, which is final. */
  readonly refused: Promise<SetupError> = this.#refusal.promise;
  readonly #address: ServerAddress;
  readonly #http: HttpClient;
  readonly #log: Log;
  #outageSince: number | undefined;
  #hasConnected = false;

  constructor(address: ServerAddress, log: Log) {
    this.#address = address;
    this.#http = new HttpClient({ dialect: dialects.terraform, env: address.env });
    this.#log = log;
  }

  get isConnected(): boolean {
    return this.#hasConnected && this.#outageSince === undefined;
  }

  /** For how long the server has not answered. */
  get outageMs(): number {
    return this.#outageSince === undefined ? 0 : performance.now() - this.#outageSince;
  }

  /** Send and receive JSON. */
  async call<T>(endpoint: Endpoint, body: object | undefined, reply: z.ZodType<T>, options?: CallOptions): Promise<T> {
    return reply.parse(parseJson(await this.send(endpoint, body && JSON.stringify(body), options)));
  }

  /** Resolves to the body of the answer. Throws `ClaimLost` if the request's job has ended, and `RequestRefused`. */
  async send(endpoint: Endpoint, body: string | Buffer | undefined, options: CallOptions = {}): Promise<Buffer> {
    let timeoutMs = options.timeoutMs ?? firstTimeoutMs;
    let serverErrors = 0;
    let refusals = 0;
    const attempt = async (attempts: number): Promise<Answer | HttpProblem> => {
      const started = performance.now();
      const answer = await this.#exchange(endpoint, body, { ...options, timeoutMs });
      const durationMs = performance.now() - started;
      options.signal?.throwIfAborted();
      if (isHttpProblem(answer) || !answer.isFromServer || answer.status === 503) {
        const problem = this.#explainOutage(answer);
        const isDatabaseAway = !isHttpProblem(answer) && answer.isFromServer;
        const isThrottled = answer.status === 429;
        // A single quick failure is no outage: a proxy may have closed a connection just as it was reused. Later ones are
        // examined at random, or a balancer could send each attempt to a dead server, and each comparison to a live one.
        if (durationMs > slowFailureMs || (attempts > 1 && Math.random() < 0.5)) {
          const isOutage = isDatabaseAway || isThrottled || !(await this.#answersOtherRequest(timeoutMs));
          this.#setOutage(isOutage ? problem : undefined);
          refusals = isOutage ? 0 : refusals + 1;
          if (refusals === mostRefusals[options.isImpatient ? "impatient" : "patient"])
            throw new RequestRefused(problem);
        }
      } else {
        this.#hasConnected = true;
        this.#setOutage(undefined);
        if (answer.status === 200) return answer;
        const isRepeated = answer.status === 429 || (answer.status === 500 && ++serverErrors < mostServerErrors);
        if (!isRepeated) throw this.#errorOf(answer);
      }
      if (options.timeoutMs === undefined && durationMs > timeoutMs / 2)
        timeoutMs = Math.min(2 * timeoutMs, longestTimeoutMs);
      return answer;
    };
    const answer = await retry(attempt, {
      retries: Infinity,
      isTemporary: (each) => !isSuccess(each),
      wait: (each, attempts) => sleepUnlessEnded(pauseMs(each, attempts), undefined),
    });
    invariant(isSuccess(answer), "only a success ends the attempts");
    return answer.content;
  }

  async #answersOtherRequest(timeoutMs: number): Promise<boolean> {
    const answer = await this.#exchange("GET /queue", undefined, { timeoutMs: Math.min(timeoutMs, firstTimeoutMs) });
    return isSuccess(answer);
  }

  async #exchange(
    endpoint: Endpoint,
    body: string | Buffer | undefined,
    options: CallOptions,
  ): Promise<Answer | HttpProblem> {
    const [method = "", path = ""] = endpoint.split(" ");
    const answer = await this.#http.send({
      ...options,
      url: new URL(workerPath + path, this.#address.url),
      method,
      headers: { Authorization: `Bearer ${this.#address.token}`, [protocolHeader]: String(protocolVersion) },
      ...(body !== undefined && { body }),
      redirects: 0,
    });
    if (isHttpProblem(answer)) return answer;
    const content = await readBytes(answer, limits.unpackedBytes);
    if (isHttpProblem(content)) return content;
    const { status, statusLine, headers } = answer;
    return { status, statusLine, headers, content, isFromServer: headers.get("tfp-appname") === "landform" };
  }

  #errorOf(answer: Answer): Error {
    if (answer.status === 410) return new ClaimLost();
    if (answer.status === 409) return new RequestConflict(detailOf(answer));
    if (answer.status === 413) return new RequestRefused(detailOf(answer));
    if (answer.status !== 401 && answer.status !== 426) return new Error(detailOf(answer));
    const summary = answer.status === 401 ? "The server refuses this worker's token" : "Incompatible server";
    const refusal = new SetupError(summary, detailOf(answer));
    this.#refusal.resolve(refusal);
    return refusal;
  }

  /** Throws if repeating the request cannot help. */
  #explainOutage(answer: Answer | HttpProblem): string {
    if (isHttpProblem(answer)) return answer.isTemporary ? answer.message : this.#unlessMistake(answer.message);
    const { status, statusLine, isFromServer } = answer;
    if (isFromServer) return detailOf(answer);
    const problem = `${this.#address.url.origin} answers ${statusLine}.`;
    if (status === 413) throw new RequestRefused(problem);
    if (status === 404)
      return this.#unlessMistake(`${problem} It may be no landform server, or too old for this worker.`);
    return status >= 500 || status === 429 ? problem : this.#unlessMistake(problem);
  }

  /** A wrong setting explains such a problem, unless the settings have worked. While the servers restart, a proxy may answer anything. */
  #unlessMistake(problem: string): string {
    if (!this.#hasConnected) throw new SetupError("Failed to reach the server", problem);
    return problem;
  }

  #setOutage(problem: string | undefined): void {
    const isOutage = problem !== undefined;
    if (isOutage === (this.#outageSince !== undefined)) return;
    this.#outageSince = isOutage ? performance.now() : undefined;
    this.#log(isOutage ? `The server does not answer, trying again: ${problem}` : "The server answers again.");
    // A long poll would show the end of the outage only with its own end.
    if (isOutage) this.send("GET /queue", undefined, { timeoutMs: firstTimeoutMs }).catch(() => undefined);
  }
}

function isSuccess(answer: Answer | HttpProblem): answer is Answer & { readonly status: 200 } {
  return !isHttpProblem(answer) && answer.isFromServer && answer.status === 200;
}

/** Has a random part even after `Retry-After`, so that the workers of a pool do not all return at the same moment. */
function pauseMs(answer: Answer | HttpProblem, failures: number): number {
  const askedMs = isHttpProblem(answer) ? undefined : retryAfterMs(answer.headers, longestRetryAfterMs);
  return (askedMs ?? 0) + backoffMs(failures, firstPauseMs, longestPauseMs) * (0.5 + Math.random() / 2);
}

function detailOf({ content, statusLine }: Answer): string {
  return errorDocument.safeParse(parseJson(content)).data?.errors[0].detail ?? statusLine;
}
