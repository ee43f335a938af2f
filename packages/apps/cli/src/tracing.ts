import { escapeLine, messageOf, type Tracer, traced } from "@landform/diagnostics";
import { keyExchangeOptions, userAgent } from "@landform/http";
import { landformVersion } from "@landform/system";
import { context, defaultTextMapGetter, ROOT_CONTEXT } from "@opentelemetry/api";
import { AsyncLocalStorageContextManager } from "@opentelemetry/context-async-hooks";
import { setGlobalErrorHandler, W3CTraceContextPropagator } from "@opentelemetry/core";
import { defaultResource, detectResources, envDetector, resourceFromAttributes } from "@opentelemetry/resources";
import { BatchSpanProcessor, type SpanExporter, TracerProvider } from "@opentelemetry/sdk-trace";
import type { CommandContext } from "./command.js";
import { batchingOf, samplerOf, spanLimitsOf } from "./tracing-settings.js";

type ExporterClass = new (options: { readonly userAgent: string }) => SpanExporter;

/** By the value of `OTEL_EXPORTER_OTLP_PROTOCOL`. Each reads its own variables from the process's environment. */
const exporters = new Map<string, () => Promise<{ readonly OTLPTraceExporter: ExporterClass }>>([
  ["http/protobuf", () => import("@opentelemetry/exporter-trace-otlp-proto")],
  ["http/json", () => import("@opentelemetry/exporter-trace-otlp-http")],
  ["grpc", () => import("@opentelemetry/exporter-trace-otlp-grpc")],
]);

/** Run a command in a trace, and send the trace before returning. A trace that cannot be sent costs only a warning. */
export async function withTrace(
  given: CommandContext,
  command: string,
  run: (context: CommandContext) => Promise<number>,
): Promise<number> {
  const { env, terminal } = given;
  const warn = (problem: string): void => terminal.err(`Warning: The trace was not sent: ${escapeLine(problem)}\n`);
  const protocol = env.OTEL_EXPORTER_OTLP_TRACES_PROTOCOL || env.OTEL_EXPORTER_OTLP_PROTOCOL || "http/protobuf";
  const provider = await createProvider(protocol, given).catch((error: unknown) => warn(messageOf(error)));
  if (provider === undefined) return run(given);
  let failure: string | undefined;
  const fail = (error: unknown): void => {
    failure ??= messageOf(error) || "the collector cannot be reached";
  };
  setGlobalErrorHandler(fail);
  context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable());
  const tracer: Tracer = provider.getTracer("landform", landformVersion);
  const carrier = { traceparent: env.TRACEPARENT, tracestate: env.TRACESTATE };
  const parent = new W3CTraceContextPropagator().extract(ROOT_CONTEXT, carrier, defaultTextMapGetter);
  const attributes = { "landform.dialect": `${given.dialect.name} ${given.dialect.version}` };
  const work = () => run({ ...given, log: { ...given.log, tracer } });
  try {
    return await context.with(parent, () => traced(tracer, `landform ${command}`, attributes, work, isFailure));
  } finally {
    await provider.shutdown().catch(fail);
    if (failure !== undefined) warn(`${failure}. Check OTEL_EXPORTER_OTLP_ENDPOINT and OTEL_EXPORTER_OTLP_PROTOCOL.`);
  }
}

/** 2 means that a plan has changes. */
function isFailure(exitCode: number): boolean {
  return exitCode !== 0 && exitCode !== 2;
}

async function createProvider(protocol: string, { dialect, env }: CommandContext): Promise<TracerProvider> {
  const load = exporters.get(protocol);
  if (load === undefined)
    return Promise.reject(`the OTLP protocol "${protocol}" is not one of ${[...exporters.keys()].join(", ")}.`);
  const { OTLPTraceExporter } = await load();
  // An exporter that is given TLS options ignores the certificates in its variables, so set the process's default.
  // A bundle's imports are read-only, so take the module itself.
  const tls = process.getBuiltinModule("node:tls");
  tls.DEFAULT_ECDH_CURVE = keyExchangeOptions(env).ecdhCurve ?? tls.DEFAULT_ECDH_CURVE;
  const exporter = new OTLPTraceExporter({ userAgent: userAgent(dialect, env) });
  return new TracerProvider({
    resource: defaultResource()
      .merge(resourceFromAttributes({ "service.name": "landform", "service.version": landformVersion }))
      .merge(detectResources({ detectors: [envDetector] })),
    sampler: samplerOf(env),
    spanLimits: spanLimitsOf(env),
    spanProcessors: [new BatchSpanProcessor({ exporter, ...batchingOf(env) })],
  });
}
