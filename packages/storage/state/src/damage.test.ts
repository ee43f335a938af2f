import { limits } from "@landform/diagnostics";
import { expect, it } from "vitest";
import { asDamage, isDamage, mayBeForeignState } from "./damage.js";

it.each([
  ["error", true],
  ["warning", false],
])("marks a diagnostic with the severity %s as damage: %s", (severity, want) => {
  const problem = { severity, summary: "Invalid state", detail: "", extra: { kind: "stateConflict" } };
  expect([problem, asDamage(problem)].map(isDamage)).toEqual([false, want]);
  expect(isDamage({ severity })).toBe(false);
});

it.each([
  ["tfstate\u0001binary", true],
  ['{"encryption_version": "v0"}', true],
  ['{"version": 5}', true],
  ['\ufeff{"version": 5}', true],
  ['{"version": 4}', false],
  ['{"version": "5"}', false],
  ['{"version": 5', false],
  ["null", false],
])("the bytes %j may be a whole state for another run: %s", (text, want) => {
  expect(mayBeForeignState(Buffer.from(text))).toBe(want);
});

it("does not take a state that is too large to read for damaged", () => {
  expect(mayBeForeignState({ length: limits.stateBytes + 1 })).toBe(true);
});
