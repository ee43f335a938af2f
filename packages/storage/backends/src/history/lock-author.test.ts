import { expect, it } from "vitest";
import { authorOfLock, mayWrite } from "./lock-author.js";

it.each([
  ["OperationTypeApply", true],
  ["state-mv", true],
  ["OperationTypePlan", false],
  ["freeze", false],
])("credits writes to the holder of a lock for %s: %s", (operation, want) => {
  expect(mayWrite({ operation })).toBe(want);
});

it("names the job of a lock that has no note", () => {
  const info = "job=https://ci.test/9 actor=ana commit=c0ffee";
  expect(authorOfLock({ who: "ci@runner", operation: "OperationTypeApply", info })).toMatchObject({
    user: "ci@runner",
    command: "apply",
    commit: "c0ffee",
    jobUrl: "https://ci.test/9",
    actor: "ana",
  });
});
