import { quoted } from "../quoted.js";
import { daysInMonth, secondsOf } from "./calendar.js";
import type { Timestamp } from "./timestamp.js";

export interface TimestampRules {
  /** Refuse what Go's `time.Parse` accepts: an hour of one digit, a decimal comma, offsets of 24 hours or 60 minutes. */
  readonly strict: boolean;
}

/** Read a timestamp in RFC 3339 syntax. A string says what is wrong with it. */
export function parseTimestamp(text: string, { strict }: TimestampRules = { strict: false }): Timestamp | string {
  const fields = splitFields(text, strict);
  if (typeof fields === "string") return fields;
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = fields.map(Number);
  const [fraction = "", sign, zoneHours = "0", zoneMinutes = "0"] = fields.slice(6);
  const ranges = [
    ["month", month, 1, 12],
    ["day", day, 1, daysInMonth(year, month)],
    ["hour", hour, 0, 23],
    ["minute", minute, 0, 59],
    ["second", second, 0, 59],
    ["time zone offset hour", Number(zoneHours), 0, strict ? 23 : 24],
    ["time zone offset minute", Number(zoneMinutes), 0, strict ? 59 : 60],
  ] as const;
  for (const [name, value, least, greatest] of ranges)
    if (value < least || value > greatest) return `${name} out of range`;
  const offset = Number(zoneHours) * 3600 + Number(zoneMinutes) * 60;
  // Unlike `-offset`, a subtraction never gives -0.
  const zone = sign === "-" ? 0 - offset : offset;
  const nanosecond = Number(fraction.slice(0, 9).padEnd(9, "0"));
  return { unix: secondsOf({ year, month, day, hour, minute, second }) - zone, nanosecond, zone };
}

/** The groups that the layout captures, in order, or a message about the first part that does not match. */
function splitFields(text: string, strict: boolean): readonly (string | undefined)[] | string {
  const layout = [
    ["a four-digit year", /^(\d{4})/],
    ['"-"', /^-/],
    ["a two-digit month", /^(\d\d)/],
    ['"-"', /^-/],
    ["a two-digit day", /^(\d\d)/],
    ['"T"', /^T/],
    ["a two-digit hour", strict ? /^(\d\d)/ : /^(\d\d?)/],
    ['":"', /^:/],
    ["a two-digit minute", /^(\d\d)/],
    ['":"', /^:/],
    ["a two-digit second", /^(\d\d)/],
    ["a fraction", strict ? /^(?:\.(\d+))?/ : /^(?:[.,](\d+))?/],
    ["a UTC offset", /^(?:Z|([+-])(\d\d):(\d\d))/],
    ["the end", /^$/],
  ] as const;
  const fields: (string | undefined)[] = [];
  let rest = text;
  for (const [name, pattern] of layout) {
    const match = pattern.exec(rest);
    if (match === null) return `${rest === "" ? "end of string" : `found ${quoted(rest)}`} where ${name} is expected`;
    fields.push(...match.slice(1));
    rest = rest.slice(match[0].length);
  }
  return fields;
}
