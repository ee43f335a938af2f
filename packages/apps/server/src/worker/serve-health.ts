import { once } from "node:events";
import { createServer } from "node:http";
import { messageOf } from "@landform/diagnostics";
import { SetupError } from "../errors.js";
import type { RunningWorker } from "./running-worker.js";

/** Answer `/healthz` and `/readyz`. While the worker starts, it is undefined, and counts as healthy but not ready. */
export async function serveHealth(
  { host, port }: { readonly host: string; readonly port: number },
  worker: () => RunningWorker | undefined,
): Promise<void> {
  const statusOf = async (path = ""): Promise<readonly [number, string]> => {
    if (path !== "/healthz" && path !== "/readyz") return [404, "Use /healthz or /readyz."];
    const isGood = path === "/healthz" ? (worker()?.health.isGood ?? true) : await worker()?.isConnected();
    return isGood ? [200, "ok"] : [503, "not connected"];
  };
  const server = createServer((request, response) => {
    void statusOf(request.url?.split("?")[0]).then(([status, text]) => response.writeHead(status).end(`${text}\n`));
  });
  await once(server.listen(port, host).unref(), "listening").catch((error: unknown) => {
    throw new SetupError(
      `Failed to listen on ${host}:${port}`,
      `${messageOf(error)}. Choose another address with -health.`,
    );
  });
}
