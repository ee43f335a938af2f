import { expect, test } from "vitest";
import { decisionsFor, table } from "../../testing/conditional-fixture.js";

/** Leave the changes of the blocks `child` and `other` to a later round. */
function editPlan(planned) {
  const waits = ({ address }) => ["child", "other"].includes(address.resource.name);
  return {
    ...planned,
    changes: planned.changes.filter((change) => !waits(change)),
    deferred: planned.changes.filter(waits).map((change) => ({ reason: "deferred_prereq", change })),
  };
}

const renamed = table("p", 'name = "shop$V"');
const child = table("child", "database = db_table.p.name");
const dependent = (label, ...lines) => table(label, 'owner = "o$V"', "depends_on = [db_table.p]", ...lines);

test.for([
  ["harms a waiting child that holds the old name", renamed + child, true],
  ["harms it among other waiting dependents", renamed + child + dependent("other"), true],
  ["harms it if it holds only one of two changing names", table("p", 'name = "shop$V"', 'key = "k$V"') + child, true],
  ["is harmless if no child waits", renamed + table("now", "database = db_table.p.name"), false],
  ["is harmless if the waiting child does not hold the name", renamed + dependent("child"), false],
  ["is harmless if the holder is no dependent", renamed + table("child", 'database = "shop$V"'), false],
  ["is harmless if the waiting child is new", renamed + table("child", "count = $V - 1", 'database = "shop1"'), false],
  [
    "is harmless if the name stays",
    table("p", 'name = "shop"', 'owner = "o$V"') + dependent("child", "database = db_table.p.name"),
    false,
  ],
])("an update of a parent %s", async ([, source, want]) => {
  const { decisions, changeOf } = await decisionsFor(source, { editPlan });
  const parent = changeOf("p");
  expect(decisions.isHarmfulRename(parent, parent.change.after)).toBe(want);
});
