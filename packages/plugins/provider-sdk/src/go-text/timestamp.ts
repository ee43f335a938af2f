import { quoted } from "@landform/diagnostics";
import { parseTimestamp, type Timestamp } from "@landform/diagnostics/go-time";

/** A moment in RFC 3339 notation, as Go's `time.Parse` reads it, or a message that says what is wrong with it. */
export function parseRfc3339(text: string): Timestamp | string {
  const timestamp = parseTimestamp(text);
  return typeof timestamp === "string" ? `parsing time ${quoted(text)}: ${timestamp}` : timestamp;
}
