import { formatRfc3339, parseTimestamp } from "@landform/diagnostics/go-time";

const syntax =
  /^(\d{4})-(\d{1,2})-(\d{1,2})(?:[Tt](\d{1,2}):(\d{1,2}):(\d{1,2})(?:[.,]\d+)?(Z|[-+]\d\d:\d\d)| +(\d{1,2}):(\d{1,2}):(\d{1,2})(?:[.,]\d+)?)?$/;

/** A date, or a date and time, in RFC 3339 syntax; fractions of seconds are dropped. `undefined` for any other text. */
export function parseYamlTimestamp(text: string): string | undefined {
  const match = syntax.exec(text);
  if (match === null) return undefined;
  const [, year, month, day, hour = match[8], minute = match[9], second = match[10], zone = "Z"] = match;
  const twoDigits = (digits = "0"): string => digits.padStart(2, "0");
  const date = [year, month, day].map(twoDigits).join("-");
  const time = [hour, minute, second].map(twoDigits).join(":");
  const timestamp = parseTimestamp(`${date}T${time}${zone}`);
  return typeof timestamp === "string" ? undefined : formatRfc3339(timestamp);
}
