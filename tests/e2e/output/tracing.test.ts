// @module-tag long
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { Server, ServerCredentials } from "@grpc/grpc-js";
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from "@opentelemetry/sdk-trace";
import { open } from "landform";
import { expect, it, onTestFinished } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const files = {
  "main.tf": `variable "password" {
  default   = "hunter2"
  sensitive = true
}
resource "terraform_data" "a" {
  input = var.password
}
`,
};

/** An OTLP collector on loopback, and the variables that send traces to it. */
async function collector(status = 200) {
  const requests: { path: string | undefined; token: unknown; body: Buffer }[] = [];
  const server = createServer(async (request, response) => {
    requests.push({ path: request.url, token: request.headers["x-token"], body: await buffer(request) });
    response.writeHead(status).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { requests, env: { OTEL_TRACES_EXPORTER: "otlp", OTEL_EXPORTER_OTLP_ENDPOINT: endpoint } };
}

interface SentSpan {
  name: string;
  traceId: string;
  spanId: string;
  parentSpanId?: string;
  status: { code?: number };
  attributes: { key: string; value: { stringValue?: string } }[];
}

const asJson = { OTEL_EXPORTER_OTLP_PROTOCOL: "http/json" };

function spansIn(requests: readonly { body: Buffer }[]): SentSpan[] {
  return requests.flatMap(({ body }) => JSON.parse(body.toString()).resourceSpans[0].scopeSpans[0].spans);
}

/** The names from the root to each span. */
function paths(spans: readonly SentSpan[]): string[] {
  const pathOf = (span: SentSpan): string => {
    const parent = spans.find(({ spanId }) => spanId === span.parentSpanId);
    const address = span.attributes.find(({ key }) => key === "landform.address")?.value.stringValue;
    const name = address === undefined ? span.name : `${span.name} ${address}`;
    return parent === undefined ? name : `${pathOf(parent)} > ${name}`;
  };
  return spans.map(pathOf);
}

it("sends the spans of an apply as part of the caller's trace, without values", async () => {
  const { requests, env } = await collector();
  const [traceId, parentId] = ["0af7651916cd43dd8448eb211c80319c", "b7ad6b7169203331"];
  const { code, stderr } = await sandbox(files).run(["apply", "-auto-approve"], {
    env: { ...env, ...asJson, TRACEPARENT: `00-${traceId}-${parentId}-01`, OTEL_SERVICE_NAME: "deploys" },
  });
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  const spans = spansIn(requests);
  expect(paths(spans)).toEqual(
    expect.arrayContaining([
      "landform apply > Load configuration",
      "landform apply > Open state",
      "landform apply > Walk Validate",
      "landform apply > Walk Plan > Plan instance terraform_data.a > PlanResourceChange",
      "landform apply > Walk Apply > Apply instance terraform_data.a > ApplyResourceChange",
    ]),
  );
  expect(new Set(spans.map((span) => span.traceId))).toEqual(new Set([traceId]));
  expect(spans.find(({ name }) => name === "landform apply")?.parentSpanId).toBe(parentId);
  const sent = requests.map(({ body }) => body).join("");
  expect(sent).toContain('"stringValue":"deploys"');
  expect(sent).not.toContain("hunter2");
});

it("marks the spans that lead to an error", async () => {
  const { requests, env } = await collector();
  const box = sandbox({ "main.tf": 'resource "terraform_data" "a" {\n  input = file(plantimestamp())\n}\n' });
  await box.run(["plan"], { env: { ...env, ...asJson } });
  const failed = spansIn(requests).filter(({ status }) => status.code === 2);
  expect(failed.map(({ name }) => name)).toEqual(["Plan instance", "Walk Plan", "landform plan"]);
});

it("sends protobuf by default, with the configured headers", async () => {
  const { requests, env } = await collector();
  await sandbox(files).run(["init"], { env: { ...env, OTEL_EXPORTER_OTLP_HEADERS: "x-token=abc" } });
  expect(requests[0]).toMatchObject({ path: "/v1/traces", token: "abc" });
  const sent = Buffer.concat(requests.map(({ body }) => body));
  expect(sent[0]).toBe(0x0a);
  expect(sent.includes("Install providers")).toBe(true);
});

it("sends over gRPC", async () => {
  const received: Buffer[] = [];
  const server = new Server();
  const same = (bytes: Buffer) => bytes;
  const handle = (call: { request: Buffer }, done: (error: null, response: Buffer) => void) => {
    received.push(call.request);
    done(null, Buffer.alloc(0));
  };
  server.register("/opentelemetry.proto.collector.trace.v1.TraceService/Export", handle, same, same, "unary");
  const port = await new Promise((resolve) =>
    server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (_, bound) => resolve(bound)),
  );
  onTestFinished(() => server.forceShutdown());
  const env = {
    OTEL_TRACES_EXPORTER: "otlp",
    OTEL_EXPORTER_OTLP_PROTOCOL: "grpc",
    OTEL_EXPORTER_OTLP_ENDPOINT: `http://127.0.0.1:${port}`,
  };
  await sandbox(files).run(["validate"], { env });
  expect(Buffer.concat(received).includes("landform validate")).toBe(true);
});

it.each([
  { name: "a collector that refuses it", extra: {} },
  { name: "an unknown protocol", extra: { OTEL_EXPORTER_OTLP_PROTOCOL: "smoke" } },
])("warns once and succeeds with $name", async ({ extra }) => {
  const { env } = await collector(403);
  const { code, stderr } = await sandbox(files).run(["validate"], { env: { ...env, ...extra } });
  expect(stderr).toMatch(/^Warning: The trace was not sent: .+\n$/);
  expect(code).toBe(0);
});

it.each([{ OTEL_TRACES_EXPORTER: "" }, { OTEL_SDK_DISABLED: "true" }])(
  "loads and sends nothing with %o",
  async (off) => {
    const { requests, env } = await collector();
    const { code, stderr } = await sandbox(files).run(["validate"], { env: { ...env, ...off, NODE_DEBUG: "module" } });
    expect(stderr).toContain("code-cache.js");
    expect(stderr).not.toContain("opentelemetry");
    expect({ code, requests }).toEqual({ code: 0, requests: [] });
  },
);

const sampledParent = { TRACEPARENT: "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01" };

it.each([
  { OTEL_TRACES_SAMPLER: "always_off", ...sampledParent, isSent: false },
  { OTEL_TRACES_SAMPLER: "parentbased_always_off", isSent: false },
  { OTEL_TRACES_SAMPLER: "parentbased_always_off", ...sampledParent, isSent: true },
  { OTEL_TRACES_SAMPLER: "traceidratio", OTEL_TRACES_SAMPLER_ARG: "0", ...sampledParent, isSent: false },
  { OTEL_TRACES_SAMPLER: "parentbased_traceidratio", OTEL_TRACES_SAMPLER_ARG: "0", isSent: false },
  { OTEL_TRACES_SAMPLER: "traceidratio", OTEL_TRACES_SAMPLER_ARG: "half", isSent: true },
])("samples by %o", async ({ isSent, ...sampling }) => {
  const { requests, env } = await collector();
  await sandbox(files).run(["validate"], { env: { ...env, ...sampling } });
  expect(requests.length > 0).toBe(isSent);
});

it("takes the size of batches and the limits of attributes from the standard variables", async () => {
  const { requests, env } = await collector();
  const limits = { OTEL_BSP_MAX_EXPORT_BATCH_SIZE: "1", OTEL_ATTRIBUTE_VALUE_LENGTH_LIMIT: "4" };
  await sandbox(files).run(["validate"], { env: { ...env, ...asJson, ...limits } });
  const spans = spansIn(requests);
  expect(requests.length).toBeGreaterThan(1);
  expect(spans).toHaveLength(requests.length);
  expect(spans.find(({ name }) => name === "landform validate")?.attributes).toEqual([
    { key: "landform.dialect", value: { stringValue: "tofu" } },
  ]);
});

it("takes a program's own tracer in the library", async () => {
  const exporter = new InMemorySpanExporter();
  const tracer = new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] }).getTracer("test");
  const project = await open({ files, tracer });
  await project.plan();
  await project.close();
  expect(exporter.getFinishedSpans().map(({ name }) => name)).toContain("Plan instance");
});
