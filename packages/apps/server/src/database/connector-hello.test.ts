import { once } from "node:events";
import { createServer } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { Connector } from "./connector.js";
import { parseDatabaseUrl } from "./database-url.js";

it.each(["require", "verify-full"])("the TLS hello to the database fits one packet with sslmode=%s", async (mode) => {
  const handshakeRecord = 22;
  const fits = new Set();
  const server = createServer((socket) =>
    socket.on("data", (bytes) => {
      if (bytes[0] !== handshakeRecord) return socket.write("S");
      fits.add(5 + bytes.readUInt16BE(3) <= 1460);
      return socket.destroy();
    }),
  ).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const url = parseDatabaseUrl(`postgres://u@127.0.0.1:${server.address().port}/d?sslmode=${mode}`, {});
  await expect(Connector.open(url, () => undefined)).rejects.toThrow("TLS");
  expect([...fits]).toEqual([true]);
});
