import { parseDuration as parseGoDuration } from "@landform/diagnostics/go-time";

/** Nanoseconds of a duration such as "-1h30m". Releases have exported it with this form of error. */
export function parseDuration(text: string): bigint | { readonly kind: "durationError"; readonly message: string } {
  const parsed = parseGoDuration(text);
  return typeof parsed === "string" ? { kind: "durationError", message: parsed } : parsed;
}
