import {
  argumentError,
  asString,
  type CtyFunction,
  functionError,
  intValue,
  number,
  string,
  stringValue,
  unknownValue,
  type Value,
} from "@landform/cty";
import {
  addNanoseconds,
  formatRfc3339,
  isAfter,
  parseDuration,
  parseTimestamp,
  type Timestamp,
  type TimestampRules,
  timestampOf,
} from "@landform/diagnostics/go-time";
import { languageHas } from "@landform/dialect";
import type { Dialect } from "@landform/hcl";
import { argument, defineFunction } from "./define.js";
import { formatDate } from "./format-date.js";

export function formatdateFunction(dialect: Dialect): CtyFunction {
  return defineFunction({
    description: "Writes a timestamp in another format.",
    parameters: [
      { name: "format", type: string, description: 'A pattern of letters, such as "YYYY-MM-DD".' },
      { name: "time", type: string, description: "A timestamp in RFC 3339 syntax." },
    ],
    returns: string,
    call(args) {
      const time = timestampIn(argument(args, 1), rulesOf(dialect));
      if (typeof time === "string") return argumentError(1, time);
      const formatted = formatDate(asString(argument(args, 0)), time);
      return typeof formatted === "string" ? stringValue(formatted) : argumentError(0, formatted.message);
    },
  });
}

export function timeaddFunction(dialect: Dialect): CtyFunction {
  return defineFunction({
    description: "Moves a timestamp by a duration.",
    parameters: [
      { name: "timestamp", type: string, description: "A timestamp in RFC 3339 syntax." },
      { name: "duration", type: string, description: 'How far to move it, such as "1h30m"; may be negative.' },
    ],
    mayBeNull: true,
    returns: string,
    call(args) {
      const time = timestampIn(argument(args, 0), rulesOf(dialect));
      if (typeof time === "string") return functionError(time);
      const duration = parseDuration(asString(argument(args, 1)));
      if (typeof duration !== "bigint") return functionError(duration);
      return stringValue(formatRfc3339(addNanoseconds(time, duration)));
    },
  });
}

/** The timestamp in a string, or a message that says what is wrong with it. */
function timestampIn(text: Value, rules: TimestampRules): Timestamp | string {
  const timestamp = parseTimestamp(asString(text), rules);
  return typeof timestamp === "string" ? `not a valid RFC3339 timestamp: ${timestamp}` : timestamp;
}

function rulesOf(dialect: Dialect): TimestampRules {
  return { strict: !languageHas(dialect, "lenientTimestamps") };
}

const lenient: TimestampRules = { strict: false };

export const timecmpFunction: CtyFunction = defineFunction({
  description: "Compares two timestamps: -1, 0 or 1 where the first is before, equal to or after the second.",
  parameters: [
    { name: "timestamp_a", type: string, description: "A timestamp in RFC 3339 syntax." },
    { name: "timestamp_b", type: string, description: "Another one." },
  ],
  returns: number,
  call(args) {
    const a = timestampIn(argument(args, 0), lenient);
    if (typeof a === "string") return argumentError(0, a);
    const b = timestampIn(argument(args, 1), lenient);
    if (typeof b === "string") return argumentError(1, b);
    return intValue(Number(isAfter(a, b)) - Number(isAfter(b, a)));
  },
});

/** `now` is the clock, in milliseconds since 1970. */
export function timestampFunction(now: () => number): CtyFunction {
  return defineFunction({
    description: "The current time in UTC, in RFC 3339 syntax.",
    returns: string,
    call: () => stringValue(formatRfc3339(timestampOf(new Date(now())))),
  });
}

/** `planTimestamp` is in milliseconds since 1970; without one (in validation) the result is unknown. */
export function planTimestampFunction(planTimestamp: number | undefined): CtyFunction {
  return defineFunction({
    description: "The time of the plan in UTC, in RFC 3339 syntax; the same through one run.",
    returns: string,
    call: () =>
      planTimestamp === undefined
        ? unknownValue(string)
        : stringValue(formatRfc3339(timestampOf(new Date(planTimestamp)))),
  });
}
