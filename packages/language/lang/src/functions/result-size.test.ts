import { listValue, objectValue, string, stringValue } from "@landform/cty";
import { limits } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import { checkEncodedLength, checkJsonElements, checkReplacement, checkSplit, textLengthOf } from "./result-size.js";

const { valueElements, stringLength, encodedLength } = limits;
const shared = (length) => {
  const mebibyte = stringValue("x".repeat(2 ** 20));
  const rest = stringValue("x".repeat(length - 511 * 2 ** 20 - 2));
  return objectValue(
    new Map([
      ["a", listValue(string, Array(511).fill(mebibyte))],
      ["b", rest],
    ]),
  );
};

describe("a result of exactly the limit passes, and a larger one does not", () => {
  it.each([
    ["split at a separator", (more) => checkSplit(",".repeat(valueElements - 1 + more), ",")],
    ["split into characters", (more) => checkSplit(`${"x".repeat(valueElements - 1 + more)}😀`, "")],
    ["a replaced substring", (more) => checkReplacement(`abab${"c".repeat(more)}`, "ab", stringLength / 2)],
    ["a replaced empty string", (more) => checkReplacement("😀", "", (stringLength - 2) / 2 + more)],
    ["commas in JSON", (more) => checkJsonElements(`["\\",,"${",".repeat(valueElements + more)}]`)],
    ["shared strings", (more) => checkEncodedLength(textLengthOf(shared(encodedLength + more)))],
  ])("%s", (_, check) => {
    expect(() => check(0)).not.toThrow();
    expect(() => check(1)).toThrow(RangeError);
  });
});
