import { LandformError } from "landform";
import { expect, it } from "vitest";
import { withProgress } from "./apply-progress.js";

const change = (address, actions, rest = {}) => ({ address, mode: "managed", change: { actions }, ...rest });
const step = (address, end, rest = {}) => [
  { kind: "applyStart", address, ...rest },
  { kind: end, address, elapsedMs: 1, ...rest },
];

it.each([
  {
    name: "a replacement that fails after its first step",
    changes: [change("a.b", ["delete", "create"]), change("a.c", ["update"])],
    events: [...step("a.b", "applyDone"), ...step("a.b", "applyFailed")],
    fails: true,
    want: ["a.b delete-then-create failed 1", "a.c update waiting 0"],
  },
  {
    name: "the old object of a replacement, beside one that was deposed earlier",
    changes: [change("a.b", ["create", "delete"]), change("a.b", ["delete"], { deposed: "01" })],
    events: [...step("a.b", "applyDone"), ...step("a.b", "applyDone", { deposedKey: "02" })],
    fails: true,
    want: ["a.b create-then-delete done 2", "a.b (deposed 01) delete waiting 0"],
  },
  {
    name: "a read that fails",
    changes: [change("data.a.b", ["read"], { mode: "data" })],
    events: [{ kind: "readStart", address: "data.a.b" }],
    fails: true,
    want: ["data.a.b read failed 0"],
  },
  {
    name: "conditions that fail after a change and a read, or before a change",
    changes: [change("a.b", ["create"]), change("a.c", ["update"]), change("data.a.b", ["read"], { mode: "data" })],
    events: [...step("a.b", "applyDone"), { kind: "readDone", address: "data.a.b", elapsedMs: 1 }],
    fails: true,
    error: new LandformError(
      [{ severity: "error", summary: "Down", detail: "", extra: { kind: "check", address: "data.a.b" } }],
      { standing: { done: [], failed: ["a.b", "a.c"] } },
    ),
    want: ["a.b create failed 1", "a.c update failed 0", "data.a.b read failed 1"],
  },
  {
    name: "changes without events",
    changes: [change("a.b", ["update"]), change("a.c", ["no-op"]), change("a.d", ["forget"])],
    events: [],
    want: ["a.b update done 0"],
  },
  {
    name: "an address and an ID that the plan does not show",
    changes: [change('a.b["(sensitive 1)"]', ["create"]), change("a.c", ["create"])],
    events: [
      ...step('a.b["hunter2"]', "applyDone"),
      ...step("a.c", "applyDone", { id: { key: "id", value: "hunter2" } }),
    ],
    want: ['a.b["(sensitive 1)"] create done 0', "a.c create done 1"],
  },
])("reports $name", async ({ changes, events, fails = false, error = new Error("failed"), want }) => {
  const bodies = [];
  const channel = { request: async (_, body) => bodies.push(body.toString()) };
  const applied = withProgress(channel, JSON.stringify({ resource_changes: changes }), async (onEvent) => {
    for (const event of events) onEvent(event);
    if (fails) throw error;
  });
  expect(await applied.then(() => false, Boolean)).toBe(fails);
  const last = new Map(bodies.flatMap((body) => JSON.parse(body)).map((each) => [each.address, each]));
  expect(Array.from(last.values(), (each) => `${each.address} ${each.action} ${each.state} ${each.doneSteps}`)).toEqual(
    want,
  );
  expect(bodies.join()).not.toContain("hunter2");
});
