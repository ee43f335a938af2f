import { expect, it } from "vitest";
import { restoreReason } from "../database/restore-hold.js";
import { interruptionReason } from "../runs/conclude.js";
import { holdSummary, holdTone } from "./hold-reason.js";

const unknownOperations = "An apply was interrupted, and it is not known how these operations ended";

it.each([
  [null, "attention"],
  ["Nobody has approved the commit abc1234.", "attention"],
  ["shop depends on network, whose last run has failed.", "attention"],
  [interruptionReason, "bad"],
  [`${unknownOperations}:\n  - a.b (create)`, "bad"],
  [restoreReason, "bad"],
  [`Nobody has approved the commit abc1234.\n\n${restoreReason}`, "bad"],
  [`shop depends on network, whose last run has failed. ${restoreReason}`, "bad"],
  ["The server's database has been restored from a backup. These changes may have been applied.", "bad"],
])("gives the reason %j the tone %s", (holdReason, want) => {
  expect(holdTone({ holdReason, hasStartedApply: false })).toBe(want);
});

it("summarizes a reason up to its first list, as long as the run waits", () => {
  const holdReason = `It failed.\n\n${unknownOperations}:\n  - a.b (create)\n\nLook for these objects.`;
  expect(holdSummary({ status: "planned", holdReason })).toBe(`It failed. ${unknownOperations}.`);
  expect(holdSummary({ status: "canceled", holdReason })).toBeUndefined();
});
