import { sleepUnlessEnded } from "@landform/diagnostics";
import {
  discardBody,
  type HttpAnswer,
  type HttpClient,
  type HttpRequest,
  isHttpProblem,
  withoutPassword,
} from "@landform/http";

/** How often to ask again, and how long to wait before that: twice as long each time. */
export interface RetryRule {
  readonly max: number;
  readonly leastMs: number;
  readonly mostMs: number;
  /** Repeat only after 429, because any other failure may have had an effect. */
  readonly onlyIfThrottled?: boolean;
}

/** The answer of a server that can answer; a text says why there is none. */
export async function withRetries(
  client: HttpClient,
  request: HttpRequest,
  { max, leastMs, mostMs, onlyIfThrottled = false }: RetryRule,
): Promise<HttpAnswer | string> {
  for (let attempts = 1; ; attempts++) {
    const outcome = await client.send(request);
    const isProblem = isHttpProblem(outcome);
    if (!isProblem && !(onlyIfThrottled ? outcome.status === 429 : isBusy(outcome.status))) return outcome;
    if (!isProblem) discardBody(outcome);
    if (
      attempts > max ||
      request.signal?.aborted === true ||
      (isProblem && (onlyIfThrottled || !outcome.isTemporary))
    ) {
      const cause = isProblem ? `: ${outcome.message}` : "";
      return `${request.method ?? "GET"} ${withoutPassword(request.url)} giving up after ${attempts} attempt(s)${cause}`;
    }
    const wanted = isProblem ? undefined : outcome.headers.get("retry-after");
    const waitMs = /^\d+$/.test(wanted ?? "") ? Number(wanted) * 1000 : leastMs * 2 ** (attempts - 1);
    await sleepUnlessEnded(Math.min(waitMs, mostMs), request.signal);
  }
}

function isBusy(status: number): boolean {
  return status === 429 || (status >= 500 && status !== 501);
}
