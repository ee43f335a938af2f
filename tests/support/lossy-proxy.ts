import { once } from "node:events";
import { createServer, request as forward } from "node:http";
import { onTestFinished } from "vitest";

export interface LossyProxy {
  readonly url: string;
  /** Forward the next request whose `METHOD PATH X-AMZ-TARGET` matches, then close the connection instead of answering. */
  loseAnswerTo(pattern: RegExp): void;
  lostAnswers(): number;
  /** From now on, answer matching requests with this status and an error in the format of S3. */
  refuse(pattern: RegExp, status: number): void;
}

/** A reverse proxy for an HTTP server on this machine. It stops with the test. */
export async function lossyProxy(target: string): Promise<LossyProxy> {
  let pattern: RegExp | undefined;
  let lost = 0;
  const refusals = new Map<RegExp, number>();
  const server = createServer((request, response) => {
    const { method, url: path, headers } = request;
    const line = `${method} ${path} ${String(headers["x-amz-target"] ?? "")}`;
    const [, status] = [...refusals].find(([refused]) => refused.test(line)) ?? [];
    if (status !== undefined) {
      const code = status === 403 ? "AccessDenied" : "InvalidRequest";
      return void request
        .resume()
        .on("end", () => response.writeHead(status).end(`<Error><Code>${code}</Code></Error>`));
    }
    const loses = pattern?.test(line) === true;
    if (loses) pattern = undefined;
    const upstream = forward(target, { method, path, headers }, (answer) => {
      if (!loses) return void answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers));
      lost++;
      answer.resume();
      response.destroy();
    });
    request.pipe(upstream.on("error", () => response.destroy()));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const address = server.address();
  return {
    url: `http://127.0.0.1:${typeof address === "object" ? address?.port : ""}`,
    loseAnswerTo(next) {
      pattern = next;
    },
    lostAnswers: () => lost,
    refuse: (refused, status) => void refusals.set(refused, status),
  };
}
