import { GraphDraft } from "@landform/dag";
import { expect, test } from "vitest";
import { isPostponed, PostponedDestructions } from "./postponed-destructions.js";

const step = (kind, action, condition) => ({ kind, change: { condition, change: { action } } });

test.for([
  ["the destruction before a conditional successor", step("destroy", "delete-then-create", "valuesChange"), true],
  ["the destruction after one", step("destroy", "create-then-delete", "valuesChange"), false],
  ["the destruction of a certain replacement", step("destroy", "delete-then-create"), false],
  ["the creation of a conditional successor", step("apply", "delete-then-create", "valuesChange"), false],
])("whether %s is postponed", ([, vertex, want]) => {
  expect(isPostponed(vertex)).toBe(want);
});

/** The graph destroys a child, then its parent, and then updates something. `events` are such as `pass child`. */
async function after(events, failing) {
  const steps = {
    child: step("destroy", "delete-then-create", "valuesChange"),
    parent: step("destroy", "delete-then-create", "valuesChange"),
    update: step("apply", "update"),
  };
  const namesWhere = (holds) => Object.keys(steps).filter((name) => holds(steps[name]));
  const draft = new GraphDraft();
  for (const vertex of Object.values(steps)) draft.add(vertex);
  draft.connect({ vertex: steps.parent, waitsFor: steps.child });
  draft.connect({ vertex: steps.update, waitsFor: steps.parent });
  const destroyed = [];
  const announced = new Set();
  const postponed = new PostponedDestructions(draft.finish(), {
    destroy: async (vertex) => {
      destroyed.push(...namesWhere((each) => each === vertex));
      return vertex === steps[failing] ? "failed" : "done";
    },
    onClear: (vertex) => announced.add(vertex),
  });
  for (const [event, name] of events.split(", ").map((each) => each.split(" "))) {
    if (event === "pass") postponed.pass(steps[name].change);
    else postponed.decide(steps[name].change, event);
    await new Promise((resolve) => setImmediate(resolve));
  }
  expect(namesWhere((each) => announced.has(each))).toEqual(namesWhere((each) => postponed.isClear(each)));
  return {
    destroyed,
    overdue: namesWhere(({ change }) => postponed.isOverdue(change)),
    mayUpdate: postponed.isClear(steps.update),
  };
}

test.for([
  { rule: "waits for its verdict", events: "pass child", overdue: ["child"] },
  { rule: "waits for the steps before it", events: "destroy child" },
  { rule: "is made when the verdict comes", events: "pass child, destroy child", destroyed: ["child"] },
  { rule: "is made when the walk comes", events: "destroy child, pass child", destroyed: ["child"] },
  {
    rule: "is dropped if the object stays",
    events: "pass child, pass parent, keep child, keep parent",
    mayUpdate: true,
  },
  {
    rule: "waits for the verdict on a child",
    events: "pass child, pass parent, destroy parent",
    overdue: ["child", "parent"],
  },
  {
    rule: "is in nobody's way once its object stays, even behind an undecided child",
    events: "pass child, pass parent, keep parent",
    overdue: ["child"],
  },
  {
    rule: "keeps the graph's order",
    events: "pass child, pass parent, destroy parent, destroy child",
    destroyed: ["child", "parent"],
    mayUpdate: true,
  },
  {
    rule: "holds back all later steps if it fails",
    events: "pass child, pass parent, destroy parent, destroy child",
    failing: "child",
    destroyed: ["child"],
    overdue: ["child", "parent"],
  },
])("a postponed destruction $rule", async ({ events, failing, destroyed = [], overdue = [], mayUpdate = false }) => {
  expect(await after(events, failing)).toEqual({ destroyed, overdue, mayUpdate });
});
