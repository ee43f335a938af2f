// Keeps the quotas of several provider processes. A line asks for one request, and the answer is 1 or 0.
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { createInterface } from "node:readline";
import { quotas } from "./catalog.mjs";
import { createQuota } from "./quota.mjs";

export async function startQuotaServer() {
  const buckets = new Map();
  const accepts = (line) => buckets.getOrInsertComputed(line, () => createQuota(quotas[line.split(" ")[0]]))();
  const server = createServer({ noDelay: true }, (socket) => {
    // A provider may be killed at any time.
    createInterface(socket.on("error", () => {}))
      .on("error", () => {})
      .on("line", (line) => socket.write(`${Number(accepts(line))}\n`));
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return { port: server.address().port, refill: () => buckets.clear() };
}

/** The result says whether a service of `account` accepts one more request now. */
export function quotasAt(port, account) {
  const socket = connect({ port, host: "127.0.0.1", noDelay: true }).unref();
  const waiting = [];
  createInterface(socket).on("line", (line) => waiting.shift()(line === "1"));
  return (service) =>
    new Promise((resolve) => {
      waiting.push(resolve);
      socket.write(`${service} ${account}\n`);
    });
}
