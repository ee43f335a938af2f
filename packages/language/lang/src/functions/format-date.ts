import { quoted } from "@landform/diagnostics";
import {
  type Civil,
  clockOf,
  daysOf,
  formatYear,
  formatZone,
  padded,
  type Timestamp,
} from "@landform/diagnostics/go-time";

export interface DateFormatError {
  readonly kind: "dateFormatError";
  readonly message: string;
}

const months = [
  ...["January", "February", "March", "April", "May", "June"],
  ...["July", "August", "September", "October", "November", "December"],
];
const weekdays = ["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"];

/** A letter of the pattern: what each number of repetitions gives, and the rule to tell about any other number. */
interface DateVerb {
  readonly rule: string;
  readonly format: Readonly<Record<number, (time: Civil, timestamp: Timestamp) => string>>;
}

const verbs: Readonly<Record<string, DateVerb>> = {
  Y: {
    rule: "for the year, write YY or YYYY",
    format: { 2: ({ year }) => padded(year % 100), 4: ({ year }) => formatYear(year) },
  },
  M: {
    rule: "for the month, write M, MM, MMM or MMMM",
    format: {
      1: ({ month }) => String(month),
      2: ({ month }) => padded(month),
      3: ({ month }) => (months[month - 1] ?? "").slice(0, 3),
      4: ({ month }) => months[month - 1] ?? "",
    },
  },
  D: { rule: "for the day, write D or DD", format: shortAndPadded(({ day }) => day) },
  E: {
    rule: "for the weekday, write EEE or EEEE",
    format: {
      3: (time) => weekdayOf(time).slice(0, 3),
      4: weekdayOf,
    },
  },
  h: { rule: "for the hour from 0 to 23, write h or hh", format: shortAndPadded(({ hour }) => hour) },
  H: { rule: "for the hour from 1 to 12, write H or HH", format: shortAndPadded(({ hour }) => hour % 12 || 12) },
  A: { rule: 'must be "AA"', format: { 2: ({ hour }) => (hour < 12 ? "AM" : "PM") } },
  a: { rule: 'must be "aa"', format: { 2: ({ hour }) => (hour < 12 ? "am" : "pm") } },
  m: { rule: "for the minute, write m or mm", format: shortAndPadded(({ minute }) => minute) },
  s: { rule: "for the second, write s or ss", format: shortAndPadded(({ second }) => second) },
  Z: {
    rule: "for the time zone, write Z, ZZZZ or ZZZZZ",
    format: {
      1: (_, timestamp) => formatZone(timestamp, ":", "Z"),
      3: (_, timestamp) => formatZone(timestamp, "", "UTC"),
      4: (_, timestamp) => formatZone(timestamp, ""),
      5: (_, timestamp) => formatZone(timestamp, ":"),
    },
  },
};

function weekdayOf({ year, month, day }: Civil): string {
  // 1 January 1970 was a Thursday.
  return weekdays.at((daysOf(year, month, day) + 4) % 7) ?? "";
}

function shortAndPadded(field: (time: Civil) => number): DateVerb["format"] {
  return { 1: (time) => String(field(time)), 2: (time) => padded(field(time)) };
}

// A pair of quotes, quoted text (closed or not), a run of one letter, or anything else.
const tokens = /''|'(?:[^']|'')*'?|([a-zA-Z])\1*|[^'a-zA-Z]+/g;

/** Write `timestamp` by a pattern of letters; text between single quotes stands for itself. */
export function formatDate(pattern: string, timestamp: Timestamp): string | DateFormatError {
  const time = clockOf(timestamp);
  let result = "";
  for (const [token, letter] of pattern.matchAll(tokens)) {
    if (letter !== undefined) {
      const verb = verbs[letter];
      const format = verb?.format[token.length];
      if (format === undefined) {
        const rule = verb === undefined ? "" : `: ${verb.rule}`;
        return failure(`invalid date format verb ${quoted(token)}${rule}`);
      }
      result += format(time, timestamp);
    } else if (token === "''") {
      result += "'";
    } else if (token.startsWith("'")) {
      if (token.length === 1 || !token.endsWith("'")) return failure("unterminated literal '");
      result += token.slice(1, -1).replaceAll("''", "'");
    } else {
      result += token;
    }
  }
  return result;
}

function failure(message: string): DateFormatError {
  return { kind: "dateFormatError", message };
}
