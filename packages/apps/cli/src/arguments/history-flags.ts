import { type Limit, usualLimit } from "@landform/project/history";
import { type FlagValues, flag, parseDurationMs } from "@landform/system";
import type { OptionHelp } from "./help.js";

export const historyFlags = { limit: flag.optionalString(), since: flag.optionalString(), json: flag.bool() };

export const historyOptions: readonly OptionHelp[] = [
  {
    flag: "-since=TIME",
    text: "Go back to this time: a duration such as 24h or 7d, a date in UTC, or a time such as 2026-03-02T09:15:00Z.",
  },
  { flag: "-limit=N", text: 'Read this many entries, or "all". Without -since, the default is 20 entries or 40 MB.' },
  { flag: "-json", text: "Print one JSON document." },
];

/** How far to read, or what is wrong with the flags. */
export function parseLimit({ limit, since: sinceText }: FlagValues<typeof historyFlags>): Limit | string {
  if (limit !== undefined && !/^(?:all|[1-9]\d*)$/.test(limit))
    return '-limit takes a number of entries from 1 on, or "all".';
  const since = sinceText === undefined ? undefined : parseSince(sinceText);
  if (sinceText !== undefined && since === undefined)
    return "-since takes a duration such as 24h or 7d, a date such as 2026-03-02, or a time with its zone, such as 2026-03-02T09:15:00Z.";
  if (limit === undefined && since === undefined) return usualLimit;
  const entries = limit === undefined || limit === "all" ? Number.POSITIVE_INFINITY : Number(limit);
  return { entries, bytes: Number.POSITIVE_INFINITY, since };
}

const datePattern = /^(\d{4}-\d\d-\d\d)(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d))?$/i;

function parseSince(text: string): Date | undefined {
  const day = datePattern.exec(text)?.[1];
  // `Date` takes February 30 for a day in March.
  if (day !== undefined && new Date(day).toJSON()?.startsWith(day) !== true) return undefined;
  // Go's durations have no days.
  const agoMs = parseDurationMs(text.replace(/^(\d+)d/, (_, days) => `${Number(days) * 24}h`)) ?? Number.NaN;
  const time = day === undefined ? new Date(Date.now() - agoMs) : new Date(text.toUpperCase());
  return Number.isNaN(time.getTime()) || agoMs < 0 ? undefined : time;
}
