import { expect, test } from "vitest";
import { valueOfData } from "../../testing/value-of-data.js";
import { isLeftByUpdate } from "./left-by-update.js";

const meta = (at, revision, owner = "app") => [{ annotations: { at }, revision, owner }];

test.for([
  ["a timestamp", true, "1", "2", "2", "3"],
  ["a value that the service spells otherwise", true, "a", "b", "b", "B"],
  ["a timestamp beside a new revision", true, meta("1", "a"), meta("2", "b"), meta("2", "c"), meta("3", "c")],
  ["a loss after the update", false, "a", "b", null, "b"],
  ["a loss before an update of something else", false, "app", "admin", "admin", "app"],
  ["a loss without an update", false, "app", "app", "admin", "app"],
  ["a loss beside a timestamp", false, meta("1", "a"), meta("2", "a"), meta("2", "a", null), meta("3", "a")],
  ["a lost element", false, ["a"], ["a", "b"], ["a"], ["a", "b"]],
  ["a lost key", false, { a: "1" }, { a: "1", b: "2" }, { a: "1" }, { a: "1", b: "2" }],
])("whether the update explains %s: %s", ([, want, ...values]) => {
  const [before, recorded, present, declared] = values.map((value) => valueOfData({ value }));
  expect(isLeftByUpdate("value", { before, recorded, present, declared })).toBe(want);
});
