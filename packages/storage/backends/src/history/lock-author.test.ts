import { encodeNote, infoWithNote } from "@landform/state";
import { expect, it } from "vitest";
import { authorOfLock, commandOfOperation, mayWrite } from "./lock-author.js";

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

it("prefers the note in a lock to its operation and its job's commit", () => {
  const info = infoWithNote("commit=c0ffee", encodeNote({ run: "r", user: "a", command: "import", isDirty: true }));
  expect(authorOfLock({ who: "ana@host", operation: "OperationTypeApply", info })).toEqual({
    source: "lock",
    user: "ana@host",
    command: "import",
    isDirty: true,
  });
});

it.each([
  ["state-replace-provider", "state replace-provider"],
  ["workspace-new", "workspace new"],
  ["migration-state-copy", "migration-state-copy"],
])("names the operation %s as the command %j", (operation, want) => {
  expect(commandOfOperation(operation)).toBe(want);
});
