import { once } from "node:events";
import { createServer } from "node:net";
import tls from "node:tls";
import { expect, it, onTestFinished, vi } from "vitest";
import { withTrace } from "./tracing.js";

it.each([
  { protocol: "http/protobuf", GODEBUG: "", fits: true },
  { protocol: "grpc", GODEBUG: "", fits: true },
  { protocol: "http/protobuf", GODEBUG: "tlsmlkem=1", fits: false },
])("the TLS hello to a collector fits one packet unless GODEBUG asks: %o", async ({ protocol, GODEBUG, fits }) => {
  const sizes = [];
  const server = createServer((socket) =>
    socket.once("data", (bytes) => {
      sizes.push(5 + bytes.readUInt16BE(3));
      socket.end("This is not TLS.");
    }),
  ).listen(0, "127.0.0.1");
  const { DEFAULT_ECDH_CURVE } = tls;
  onTestFinished(() => {
    tls.DEFAULT_ECDH_CURVE = DEFAULT_ECDH_CURVE;
    vi.unstubAllEnvs();
    server.close();
  });
  await once(server, "listening");
  vi.stubEnv("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", `https://localhost:${server.address().port}`);
  for (const name of ["NO_PROXY", "no_proxy"]) vi.stubEnv(name, "localhost");
  const context = {
    env: { OTEL_EXPORTER_OTLP_PROTOCOL: protocol, GODEBUG },
    dialect: { name: "tofu", productName: "OpenTofu", version: "1.12.6" },
    terminal: { err: () => undefined },
  };
  await withTrace(context, "validate", async () => 0);
  expect(sizes[0] <= 1460).toBe(fits);
  expect(sizes).not.toEqual([]);
});
