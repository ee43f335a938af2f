import { expect, it } from "vitest";
import {
  decodeMsgpack,
  hasDamagedString,
  isDamagedString,
  listValue,
  rawEquals,
  sizeOf,
  string,
  stringValue,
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
