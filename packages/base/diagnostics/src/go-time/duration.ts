import { quoted } from "../quoted.js";

const unitNanoseconds: ReadonlyMap<string, number> = new Map([
  ["ns", 1],
  ["us", 1e3],
  ["µs", 1e3], // U+00B5, the micro sign
  ["μs", 1e3], // U+03BC, the Greek letter
  ["ms", 1e6],
  ["s", 1e9],
  ["m", 60e9],
  ["h", 3600e9],
]);

const greatest = 2n ** 63n;

/** Nanoseconds of a duration such as `1h30m` or `-1.5s`, or what Go's `time.ParseDuration` says is wrong with it. */
export function parseDuration(text: string): bigint | string {
  const invalid = `time: invalid duration ${quoted(text)}`;
  let rest = text.replace(/^[+-]/, "");
  if (rest === "0") return 0n;
  if (rest === "") return invalid;
  let total = 0n;
  while (rest !== "") {
    const [term = "", whole = "", fraction = "", unit = ""] = /^(\d*)\.?(\d*)([^\d.]*)/.exec(rest) ?? [];
    if (whole + fraction === "" || BigInt(whole) > greatest) return invalid;
    if (unit === "") return `time: missing unit in duration ${quoted(text)}`;
    const nanoseconds = unitNanoseconds.get(unit);
    if (nanoseconds === undefined) return `time: unknown unit ${quoted(unit)} in duration ${quoted(text)}`;
    total += BigInt(whole) * BigInt(nanoseconds) + fractionOf(fraction.slice(0, 18), nanoseconds);
    if (total > greatest) return invalid;
    rest = rest.slice(term.length);
  }
  if (text.startsWith("-")) return -total;
  return total < greatest ? total : invalid;
}

/** Computed with doubles, so that the last digit is the same as Go's. */
function fractionOf(digits: string, unit: number): bigint {
  return BigInt(Math.trunc(Number(digits) * (unit / 10 ** digits.length)));
}
