// OpenTelemetry's tracing SDK takes these settings only as options, so its standard variables are read here.
// As its specification asks, an invalid value counts as unset.
import {
  AlwaysOffSampler,
  AlwaysOnSampler,
  type BatchSpanProcessorOptions,
  ParentBasedSampler,
  type Sampler,
  type SpanLimits,
  TraceIdRatioBasedSampler,
} from "@opentelemetry/sdk-trace";
import type { CommandContext } from "./command.js";

type Environment = CommandContext["env"];

/** A large plan makes spans faster than they are sent, and the standard queue of 2,048 would drop them. */
const defaultQueueSize = 100_000;

export function samplerOf(env: Environment): Sampler {
  const ratio = numberIn(env.OTEL_TRACES_SAMPLER_ARG) ?? 1;
  switch (env.OTEL_TRACES_SAMPLER?.trim().toLowerCase()) {
    case "always_on":
      return new AlwaysOnSampler();
    case "always_off":
      return new AlwaysOffSampler();
    case "traceidratio":
      return new TraceIdRatioBasedSampler(ratio);
    case "parentbased_always_off":
      return new ParentBasedSampler({ root: new AlwaysOffSampler() });
    case "parentbased_traceidratio":
      return new ParentBasedSampler({ root: new TraceIdRatioBasedSampler(ratio) });
    default:
      return new ParentBasedSampler({ root: new AlwaysOnSampler() });
  }
}

/** Our spans have no events and no links, so only the limits of attributes matter. */
export function spanLimitsOf(env: Environment): SpanLimits {
  const limit = (name: string): number | undefined =>
    numberIn(env[`OTEL_SPAN_ATTRIBUTE_${name}_LIMIT`]) ?? numberIn(env[`OTEL_ATTRIBUTE_${name}_LIMIT`]);
  return { attributeCountLimit: limit("COUNT") ?? 128, attributeValueLengthLimit: limit("VALUE_LENGTH") ?? Infinity };
}

export function batchingOf(env: Environment): Omit<BatchSpanProcessorOptions, "exporter"> {
  return {
    maxQueueSize: numberIn(env.OTEL_BSP_MAX_QUEUE_SIZE) || defaultQueueSize,
    maxExportBatchSize: numberIn(env.OTEL_BSP_MAX_EXPORT_BATCH_SIZE) || 512,
    scheduledDelayMillis: numberIn(env.OTEL_BSP_SCHEDULE_DELAY) ?? 5_000,
    exportTimeoutMillis: numberIn(env.OTEL_BSP_EXPORT_TIMEOUT) ?? 30_000,
  };
}

/** Undefined unless `text` is a number that is not negative. */
function numberIn(text: string | undefined): number | undefined {
  return text?.trim() && Number(text) >= 0 ? Number(text) : undefined;
}
