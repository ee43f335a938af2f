import { Readable } from "node:stream";

/** What `HttpClient.send` resolves to if a server answers `request` so. A body that is no text is sent as JSON. */
export function answerTo(request, body, { status = 200, type = "application/json" } = {}) {
  return {
    kind: "answer",
    status,
    statusLine: String(status),
    url: request.url,
    method: request.method ?? "GET",
    headers: new Map([["content-type", type]]),
    body: Readable.from([Buffer.from(typeof body === "string" ? body : JSON.stringify(body))]),
  };
}
