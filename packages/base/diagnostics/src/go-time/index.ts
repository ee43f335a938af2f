// Times and durations as Go reads and writes them.

export { type Civil, daysOf } from "./calendar.js";
export { parseDuration } from "./duration.js";
export { parseTimestamp, type TimestampRules } from "./parse-timestamp.js";
export {
  addDate,
  addNanoseconds,
  addSeconds,
  clockOf,
  formatRfc3339,
  formatYear,
  formatZone,
  isAfter,
  padded,
  type Timestamp,
  timestampOf,
} from "./timestamp.js";
