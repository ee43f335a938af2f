import { expect, it } from "vitest";
import { interruptionAdvice } from "./interruption-notice.js";

const created = (address, canExistTwice) => ({ objects: [{ address, canExistTwice }], unknown: [] });
const doubtful = (address) => ({ objects: [], unknown: [{ address, action: "create" }] });

it.each([
  [created("random_id.a", false), ["-adopt", "dismiss"]],
  [created("aws_vpc.a", true), ["-adopt", "Import", "dismiss"]],
  [doubtful("aws_vpc.a"), ["Import", "dismiss"]],
  [doubtful("random_id.a"), ["creates them again"]],
])("the advice on %j has %j", (pending, want) => {
  expect(interruptionAdvice(pending).match(/-adopt|Import|dismiss|creates them again/g)).toEqual(want);
});

it.each([true, false])("the advice starts with the run that holds the lock, if one does: %s", (isLocked) => {
  expect(interruptionAdvice(doubtful("aws_vpc.a"), isLocked).startsWith("First discard")).toBe(isLocked);
});
