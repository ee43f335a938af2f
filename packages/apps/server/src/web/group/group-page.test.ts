import { expect, it } from "vitest";
import { totalCounts } from "./group-page.js";

const counts = (change, destroy = 0) => ({ add: 0, change, destroy, import: 0, forget: 0 });
const member = (state, planned, applied = null) => ({
  state,
  applied,
  // A member without a run of its own shows its preview, which has ended.
  shown: {
    hasChanges: true,
    options: {},
    summary: planned,
    endedAt: state === "started" && !applied ? null : new Date(),
  },
});
const applied = member("started", counts(1), counts(1));
const failed = member("started", counts(1, 1), counts(0, 1));

it.each([
  ["1 changed 1 destroyed", [applied, failed, member("held", counts(1))]],
  ["1 changed 2 to change 1 to destroy", [applied, member("started", counts(1, 1)), member("waiting", counts(1))]],
  ["2 to change", [member("started", counts(1)), member("waiting", counts(1))]],
  ["1 to change", [member("held", counts(1))]],
])("a group has %s", (want, members) => {
  expect(
    String(totalCounts(members))
      .match(/\d+ [a-z ]+/g)
      .join(" "),
  ).toBe(want);
});
