import { type Civil, civilOf, secondsOf } from "./calendar.js";

/** A moment, and the time zone to show it in. */
export interface Timestamp {
  /** Seconds since 1970, rounded down. */
  readonly unix: number;
  readonly nanosecond: number;
  /** Seconds east of UTC. */
  readonly zone: number;
}

/** What a clock in the timestamp's zone shows. */
export function clockOf({ unix, zone }: Timestamp): Civil {
  return civilOf(unix + zone);
}

/** The same time of day so much later; a day that a month does not have runs over into the next. */
export function addDate(timestamp: Timestamp, years: number, months: number, days: number): Timestamp {
  const clock = clockOf(timestamp);
  const later = { ...clock, year: clock.year + years, month: clock.month + months, day: clock.day + days };
  return { ...timestamp, unix: secondsOf(later) - timestamp.zone };
}

export function addSeconds(timestamp: Timestamp, seconds: number): Timestamp {
  return { ...timestamp, unix: timestamp.unix + seconds };
}

export function addNanoseconds(timestamp: Timestamp, duration: bigint): Timestamp {
  const total = BigInt(timestamp.nanosecond) + duration;
  const nanosecond = ((total % 1_000_000_000n) + 1_000_000_000n) % 1_000_000_000n;
  const seconds = (total - nanosecond) / 1_000_000_000n;
  return { ...timestamp, unix: timestamp.unix + Number(seconds), nanosecond: Number(nanosecond) };
}

export function timestampOf(date: Date): Timestamp {
  const unix = Math.floor(date.getTime() / 1000);
  return { unix, nanosecond: (date.getTime() - unix * 1000) * 1_000_000, zone: 0 };
}

export function isAfter(a: Timestamp, b: Timestamp): boolean {
  return a.unix > b.unix || (a.unix === b.unix && a.nanosecond > b.nanosecond);
}

/** As Go's `time.RFC3339` layout: whole seconds. */
export function formatRfc3339(timestamp: Timestamp): string {
  const { year, month, day, hour, minute, second } = clockOf(timestamp);
  const date = `${formatYear(year)}-${padded(month)}-${padded(day)}`;
  return `${date}T${padded(hour)}:${padded(minute)}:${padded(second)}${formatZone(timestamp, ":", "Z")}`;
}

export function formatYear(year: number): string {
  return `${year < 0 ? "-" : ""}${padded(Math.abs(year), 4)}`;
}

/** An offset such as "+0130", with `separator` between hours and minutes. If given, `utc` stands for no offset. */
export function formatZone({ zone }: Timestamp, separator: string, utc?: string): string {
  if (zone === 0 && utc !== undefined) return utc;
  const minutes = Math.trunc(Math.abs(zone) / 60);
  return `${zone < 0 ? "-" : "+"}${padded(Math.trunc(minutes / 60))}${separator}${padded(minutes % 60)}`;
}

export function padded(value: number, length = 2): string {
  return String(value).padStart(length, "0");
}
