import { expect, it } from "vitest";
import {
  asString,
  bytesFromText,
  damagedPaths,
  decodeMsgpack,
  dynamicNull,
  dynamicUnknown,
  encodeMsgpack,
  formatPath,
  hasDamagedString,
  listValue,
  mapValue,
  objectValue,
  rawEquals,
  sizeOf,
  string,
  stringFromBytes,
  stringValue,
  textFromBytes,
  unknownValue,
  valueFromJson,
  valueToExactJson,
  valueToJson,
  withMark,
  withStoredStrings,
  withStrayBytesReplaced,
} from "../index.js";

const decoded = (...bytes) => decodeMsgpack(Uint8Array.of(0xa0 + bytes.length, ...bytes), string);

it("flags a provider's string only if its bytes are not UTF-8", () => {
  expect([decoded(0xfc), decoded(0xef, 0xbf, 0xbd), decoded(0x61)].map(hasDamagedString)).toEqual([true, false, false]);
});

it("equals the string that a state stores, also in a collection", () => {
  const [damaged, stored] = [decoded(0xfc), stringValue("\ufffd")].map((each) => listValue(string, [each]));
  expect([hasDamagedString(damaged), sizeOf(damaged)]).toEqual([true, 1]);
  expect(rawEquals(damaged, stored)).toBe(true);
});

it.each([
  { bytes: [0xef, 0xbb, 0xbf, 0x61], want: "\ufeffa" },
  { bytes: [0xef, 0xbb, 0xbf, 0xfc], want: "\ufeff\udcfc" },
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

it.each([
  { hex: "4dfc6e", want: "M\udcfcn" },
  { hex: "c280dfbfe0a080efbfbff0908280f48fbfbfff", want: "\x80\u07ff\u0800\uffff\u{10080}\u{10ffff}\udcff" },
  { hex: "e2825af09f98", want: "\udce2\udc82Z\udcf0\udc9f\udc98" },
  { hex: "c0afe08080", want: "\udcc0\udcaf\udce0\udc80\udc80" },
  { hex: "eda080f4908080", want: "\udced\udca0\udc80\udcf4\udc90\udc80\udc80" },
  { hex: "80".repeat(9000), want: "\udc80".repeat(9000) },
])("keeps each invalid byte of sample %#", ({ hex, want }) => {
  expect(textFromBytes(Buffer.from(hex, "hex"))).toBe(want);
  expect(Buffer.from(bytesFromText(want)).toString("hex")).toBe(hex);
});

it("tells two stray bytes apart, but not a stray byte from its replacement", () => {
  const others = [decoded(0xf6), withStrayBytesReplaced(decoded(0xfc)), stringValue("?")];
  expect(others.map((other) => rawEquals(decoded(0xfc), other))).toEqual([false, true, false]);
});

it("stays damaged and marked when its bytes are replaced, and is whole once it is stored", () => {
  const secret = withMark(decoded(0xfc), "sensitive");
  const [replaced, stored] = [withStrayBytesReplaced(secret), withStoredStrings(secret)];
  expect([replaced, stored].map((each) => [hasDamagedString(each), ...each.marks])).toEqual([
    [true, "sensitive"],
    [false, "sensitive"],
  ]);
  expect([...bytesFromText(replaced.raw)]).toEqual([0xef, 0xbf, 0xbd]);
});

it("finds damage in strings and keys", () => {
  const keys = mapValue(string, { "\udcfc": stringValue("a") });
  const value = objectValue({ keys, list: listValue(string, [stringValue("ü"), decoded(0xfc)]) });
  expect(damagedPaths(value).map(formatPath)).toEqual([".keys", ".list[1]"]);
});

it("loses its bytes in JSON, but not in exact JSON or MessagePack", () => {
  const value = decoded(0x22, 0x0a, 0xfc);
  expect(valueToJson(value, string)).toBe(String.raw`"\"\n\ufffd"`);
  expect(valueFromJson(valueToExactJson(value, string), string)).toEqual(value);
  expect(decodeMsgpack(encodeMsgpack(value, string), string)).toEqual(value);
  expect(valueFromJson(String.raw`"\udcfc"`, string)).toEqual(stringValue("\ufffd"));
});
