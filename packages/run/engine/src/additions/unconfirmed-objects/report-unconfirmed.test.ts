import { dialects } from "@landform/dialect";
import { replaceRecords, unconfirmedObjects, WorkingState } from "@landform/state";
import { describe, expect, test } from "vitest";
import { placeOf, provider, stateOf } from "../../../../../../tests/support/journal-notation.js";
import { prepareConfirmation } from "./confirm-objects.js";
import { reportUnconfirmed } from "./report-unconfirmed.js";
import { unconfirmedWarning } from "./unconfirmed-warning.js";

const [gone, unread] = [{ kind: "gone" }, { kind: "unread" }];
const differs = { kind: "differs", names: ["port"] };

/** An object that an earlier apply has listed for `cause`, and the plan's `action` for it. */
function listed(cause, { name = "a", attributes = ["size"], action = "no-op", reading, ...members } = {}) {
  const { address } = placeOf(name);
  const change = { address, previousAddress: address, provider: provider.config, change: { action }, ...members };
  return { change, record: { kind: "unconfirmed", cause, attributes }, reading };
}

/** Its state also has a record of another kind. */
function runWith(objects, members = {}) {
  const records = objects.map(({ change, record }) => ({ address: `test_a.${change.address.resource.name}`, record }));
  const other = { address: "test_a.other", record: { kind: "failedDeletion" } };
  const previousRunState = replaceRecords(stateOf("a=1, b=2"), () => false, [other, ...records]);
  const changes = objects.map(({ change }) => change);
  return {
    plan: { mode: "normal", changes, deferred: [], previousRunState, ...members },
    working: new WorkingState(previousRunState),
    context: { dialect: dialects.tofu },
    providers: { retain() {} },
    destroyed: [],
    isStopping: () => false,
  };
}

const recordsIn = ({ working }) =>
  Array.from(unconfirmedObjects(working.snapshot()).values(), ({ cause, attributes }) =>
    [cause, ...attributes].join(" "),
  );

describe("the report of an object that is still wrong", () => {
  const ineffective = "ineffective-update: Update did not take effect";
  const lost = "lost-objects: Objects were lost with a replaced object";
  const changed = "lost-objects: Objects differ after a replacement";
  const differing = listed("replacedParent", { reading: differs });

  test.for([
    ["differs in more", [differing], changed, ["replacedParent port size"]],
    ["is gone now", [listed("replacedParent", { reading: gone })], lost, ["replacedParent"]],
    [
      "is gone after an update",
      [listed("replacedParent", { action: "update", reading: gone })],
      lost,
      ["replacedParent"],
    ],
    [
      "was gone, and is unread",
      [listed("replacedParent", { attributes: [], reading: unread })],
      lost,
      ["replacedParent"],
    ],
    ["had its update undone", [listed("undoneUpdate", { reading: unread })], ineffective, ["undoneUpdate size"]],
    [
      "is gone, beside one that differs",
      [differing, listed("replacedParent", { name: "b", reading: gone })],
      lost,
      ["replacedParent port size", "replacedParent"],
    ],
  ])("and %s", ([, objects, want, records]) => {
    const run = runWith(objects);
    const reports = reportUnconfirmed(objects, [], run).map(({ extra, summary }) => `${extra.kind}: ${summary}`);
    expect([reports, recordsIn(run)]).toEqual([[want], records]);
  });

  test.for([
    [{}, "with a full refresh:\n\n  landform apply\n\nEvery apply fails until"],
    [{ deferred: [{}] }, "with a full refresh:\n\n  landform apply -rounds\n\nEvery apply fails until"],
    [{ exact: true }, "with a full refresh:\n\n  landform apply\n\nEvery apply warns until"],
  ])("says how to go on after a plan with %j", ([members, advice]) => {
    const objects = [listed("ignoredUpdate", { reading: unread })];
    expect(reportUnconfirmed(objects, [], runWith(objects, members))[0].detail).toContain(advice);
  });
});

describe("an object that cannot be read", () => {
  test.for([
    ["leaves the list after a replacement", { action: "create-then-forget" }, {}, []],
    [
      "leaves it after its deletion, also if the apply fails",
      { action: "delete-then-create" },
      { isDestroyed: true, hasFailed: true },
      [],
    ],
    ["stays after a replacement that may have kept it", { action: "delete-then-create", condition: {} }, {}, ["error"]],
    ["stays after an update", { action: "update" }, {}, ["error"]],
  ])("%s", async ([, change, { isDestroyed, hasFailed = false }, severities]) => {
    const object = listed("sharedObject", change);
    const run = { ...runWith([object]), destroyed: isDestroyed ? [object] : [] };
    const diagnostics = await prepareConfirmation([], run)(hasFailed);
    expect(diagnostics.map(({ severity }) => severity)).toEqual(severities);
    expect(recordsIn(run)).toHaveLength(severities.length);
  });
});

test.for([
  [
    {},
    "An apply that does not destroy them refreshes them at its end, and fails unless they match their configuration.",
    true,
  ],
  [
    { exact: true },
    "An apply that does not destroy them refreshes them at its end, and warns unless they match their configuration.",
    true,
  ],
  [{ changes: [] }, "This plan does not check them. An apply that includes them does.", false],
])("a plan with %j says what its apply does about an object that was gone", ([members, outcome, checksAll]) => {
  expect(unconfirmedWarning(runWith([listed("sharedObject", { attributes: [] })], members).plan)).toMatchObject({
    detail: `An earlier apply found that these objects were missing or did not match their configuration:\n\n  test_a.a: was gone\n\n${outcome}`,
    extra: { kind: "unconfirmedObjects", checksAll },
  });
});
