import { expect, it } from "vitest";
import {
  asString,
  decodeMsgpack,
  dynamicNull,
  dynamicUnknown,
  hasDamagedString,
  isDamagedString,
  listValue,
  rawEquals,
  sizeOf,
  string,
  stringFromBytes,
  stringValue,
  unknownValue,
} from "../index.js";

const decoded = (...bytes) => decodeMsgpack(Uint8Array.of(0xa0 + bytes.length, ...bytes), string);

it("flags a provider's string only if its bytes are not UTF-8", () => {
  expect([decoded(0xfc), decoded(0xef, 0xbf, 0xbd), decoded(0x61)].map(isDamagedString)).toEqual([true, false, false]);
});

it("equals the string that a state stores, also in a collection", () => {
  const [damaged, stored] = [decoded(0xfc), stringValue("\ufffd")].map((each) => listValue(string, [each]));
  expect([hasDamagedString(damaged), isDamagedString(damaged), sizeOf(damaged)]).toEqual([true, false, 1]);
  expect(rawEquals(damaged, stored)).toBe(true);
});

it.each([
  { bytes: [0xef, 0xbb, 0xbf, 0x61], want: "\ufeffa" },
  { bytes: [0xef, 0xbb, 0xbf, 0xfc], want: "\ufeff\ufffd" },
])("keeps the byte order mark of $bytes", ({ bytes, want }) => {
  expect(asString(stringFromBytes(Uint8Array.from(bytes)))).toBe(want);
});

it("finds no damage in whole, null or unknown values", () => {
  const values = [
    listValue(string, [stringValue("a")]),
    listValue(string, [unknownValue(string)]),
    dynamicUnknown,
    dynamicNull,
  ];
  expect(values.filter(hasDamagedString)).toEqual([]);
});
