import { describe, expect, it } from "vitest";
import { expiryAfter } from "../store/tokens.js";
import { standInDatabase } from "../testdata/stand-in-store.js";
import { RunChange } from "./change-run.js";
import { deleteWorkspace } from "./delete-workspace.js";
import { lockWorkspace, unlocked, unlockWorkspace } from "./locks.js";
import { checkClientWrite } from "./states.js";

const tokens = [
  { id: "dana", personId: "user-dana" },
  { id: "dana-again", personId: "user-dana" },
  { id: "eve", personId: "user-eve" },
].map((token) => ({ ...token, name: token.id, expiresAt: expiryAfter(1) }));
const [dana] = tokens;

const locks = {
  nobody: unlocked,
  ...Object.fromEntries(tokens.map(({ id }) => [id, { ...unlocked, lockHolder: id, lockTokenId: id }])),
  "run-1": { ...unlocked, lockHolder: "run-1", lockRunId: "run-1" },
};

function lockedBy(holder, settings = {}, tables = {}) {
  const workspace = { id: "ws-1", stateVersionId: "sv-1", resourceCount: 0, ...locks[holder], ...settings };
  const stateVersions = [{ id: "sv-1", serial: 5, lineage: "ours", md5: "current" }];
  return { workspace, store: standInDatabase({ tokens, workspaces: [workspace], stateVersions, ...tables }) };
}

const statusOf = (work) =>
  work.then(
    () => "done",
    (error) => error.status ?? error,
  );

describe("a workspace's lock", () => {
  it.each([
    ["nobody", "done", "dana"],
    ["eve", 409, "eve"],
    ["run-1", 409, "run-1"],
  ])("that %s holds is taken by a person: %s", async (holder, status, after) => {
    const { store, workspace } = lockedBy(holder);
    expect([await statusOf(lockWorkspace(store, "ws-1", dana, "")), workspace.lockHolder]).toEqual([status, after]);
  });

  it.each([
    ["nobody", true, "run-2"],
    ["eve", false, "eve"],
    ["run-1", false, "run-1"],
  ])("that %s holds is taken by a run: %s", async (holder, isTaken, after) => {
    const { store, workspace } = lockedBy(holder);
    const change = new RunChange(store, workspace, { id: "run-2" });
    expect([await change.takeLock(), workspace.lockHolder]).toEqual([isTaken, after]);
  });

  it.each([
    ["dana", false, "done"],
    ["dana-again", false, "done"],
    ["eve", false, 409],
    ["run-1", false, 409],
    ["eve", true, "done"],
    ["run-1", true, 422],
  ])("that %s holds is released by dana, with force %s: %s", async (holder, force, want) => {
    const { store, workspace } = lockedBy(holder);
    expect(await statusOf(unlockWorkspace(store, "ws-1", dana, force))).toBe(want);
    expect(workspace.lockHolder).toBe(want === "done" ? null : holder);
  });
});

it.each([
  ["dana", {}, "done"],
  ["nobody", {}, 409],
  ["eve", { isForced: true }, 409],
  ["run-1", { isForced: true }, 409],
  ["dana", { serial: 5 }, 409],
  ["dana", { serial: 4 }, 409],
  ["dana", { lineage: "theirs" }, 409],
  ["dana", { serial: 5, md5: "current" }, "done"],
  ["dana", { serial: 4, lineage: "theirs", isForced: true }, "done"],
])("a state needs its writer's lock and must be newer: locked by %s, %j: %s", async (holder, change, want) => {
  const next = { workspaceId: "ws-1", serial: 6, lineage: "ours", md5: "next", isForced: false, ...change };
  expect(await statusOf(checkClientWrite(lockedBy(holder).store, dana, next))).toBe(want);
});

it.each([
  { which: "is empty", want: "done" },
  { which: "is locked", holder: "eve", want: 409 },
  { which: "manages an object", resourceCount: 1, want: 409 },
  { which: "has objects in its journal", journalEntries: [{ workspaceId: "ws-1", name: "1" }], want: 409 },
  { which: "is locked and not empty, by force", holder: "eve", resourceCount: 1, force: true, want: "done" },
  { which: "is being applied, by force", holder: "run-1", force: true, want: 409 },
])("deleting a workspace that $which: $want", async (row) => {
  const { holder = "nobody", resourceCount = 0, journalEntries = [], force = false, want } = row;
  const runs = [{ id: "run-1", hasStartedApply: true }];
  const { store } = lockedBy(holder, { resourceCount }, { journalEntries, runs });
  expect(await statusOf(deleteWorkspace(store, "ws-1", force))).toBe(want);
  expect(store.writes.includes("delete from workspaces")).toBe(want === "done");
});
