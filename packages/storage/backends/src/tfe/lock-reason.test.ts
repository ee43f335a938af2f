import { freezeInfo, freezeReason, infoWithJob } from "@landform/state";
import { expect, it } from "vitest";
import { lockOfWorkspace, reasonsFor } from "./lock-reason.js";

const job = { url: "https://ci.test/9", actor: "Ana (ops), Lima" };
const lock = { id: "1-2", who: "ana@host", operation: "OperationTypeApply", created: "2027-01-08T10:00:00Z" };
const read = (reason) => lockOfWorkspace({ attributes: { locked: true, "locked-reason": reason } }, "org/app");

it("keeps a run's job, but not its lease, so that no run takes the lock over", () => {
  const reasons = reasonsFor({ ...lock, info: infoWithJob("landform run 1-2, with a lease of 60s", job) });
  expect(reasons.map(read)).toMatchObject([
    { ...lock, id: "org/app", info: infoWithJob("", job) },
    { ...lock, id: "org/app", info: "" },
  ]);
});

it("keeps the reason of a freeze in both lengths", () => {
  const reasons = reasonsFor({ ...lock, operation: "freeze", info: freezeInfo("INC-1 (a, b, c)", job) });
  expect(reasons.map((reason) => freezeReason(read(reason)))).toEqual(["INC-1 (a, b, c)", "INC-1 (a, b, c)"]);
});

it.each([
  ["Locked by landform (ana@host, state-mv, 1-2)", { who: "ana@host", operation: "state-mv", created: "", info: "" }],
  ["landform run of job=x", { who: "", operation: "", info: "reason: landform run of job=x" }],
])("reads the reason %j", (reason, want) => {
  expect(read(reason)).toMatchObject(want);
});

const heldBy = (id) => ({ "locked-by": { data: { id } } });

it.each([
  [{ "locked-by": "ana" }, heldBy("user-1"), "ana"],
  [{}, heldBy("run-1"), "run-1"],
  [{}, heldBy(7), ""],
  [{}, {}, ""],
])("names the holder of another tool's lock from %j and %j", (attributes, relationships, who) => {
  expect(
    lockOfWorkspace({ attributes: { locked: true, "locked-reason": null, ...attributes }, relationships }, "org/app"),
  ).toEqual({
    id: "org/app",
    path: "org/app",
    who,
    operation: "",
    info: "",
    version: "",
    created: "",
  });
});

it.each([
  [{}, {}, true],
  [{}, heldBy("user-1"), true],
  [{}, heldBy("run-1"), undefined],
  [{ "locked-reason": "" }, heldBy("user-1"), undefined],
])("cannot rule out a freeze on a server without reasons: %j and %j", (attributes, relationships, want) => {
  const workspace = { attributes: { locked: true, ...attributes }, relationships };
  expect(lockOfWorkspace(workspace, "org/app").mayBeFreeze).toBe(want);
});

it.each([false, undefined])("finds no lock where locked is %j, whatever reason is left", (locked) => {
  expect(lockOfWorkspace({ attributes: { locked, "locked-reason": "audit" } }, "org/app")).toBeUndefined();
});
