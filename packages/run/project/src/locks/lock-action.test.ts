import { expect, it } from "vitest";
import { projectWithBackend } from "../backend/testdata/project-with-backend.mjs";
import { actOnLockOf } from "./lock-action.js";
import { openLock } from "./open-lock.js";
import { failure, freeze, lockingOf } from "./testdata/memory-lock.mjs";

const problem = (severity, summary) => ({ severity, summary, detail: "" });
const [read, thaw, freezing] = [{ kind: "read" }, { kind: "thaw" }, { kind: "freeze", reason: "new" }];

/** The workspace `dev` is selected. The backend opens only for a caller that will not create a workspace. */
function projectOf({ locking = lockingOf(), names = ["default", "dev"], opened } = {}) {
  return projectWithBackend(({ readOnly }) => {
    const open = async () => opened ?? { value: readOnly ? { locking } : undefined, diagnostics: [] };
    const workspaces = async () => ({ value: names, diagnostics: [] });
    return { value: { hasWorkspaces: true, workspaces, open }, diagnostics: [] };
  });
}

async function outcomeOf(project, action, isDeclared = false) {
  const { value, diagnostics } = await actOnLockOf(project, action, { isDeclared, timeoutMs: 0 });
  const lock = value ? [`${value.lock.kind}${value.isChanged ? ", changed" : ""}`] : [];
  return [...lock, ...diagnostics.map(({ summary }) => summary)];
}

it.each([
  [read, freeze, "frozen"],
  [thaw, freeze, "unlocked, changed"],
  [freezing, undefined, "frozen, changed"],
])("performs the action %j", async (action, holder, want) => {
  expect(await outcomeOf(projectOf({ locking: lockingOf(holder) }), action)).toEqual([want]);
});

const missing = 'Currently selected workspace "dev" does not exist';
const unreadable = { ...lockingOf(), holder: async () => failure };

it.each([
  ["is not reported as free", read, lockingOf(), false, missing],
  ["is not frozen", freezing, lockingOf(), false, missing],
  ["is frozen if an environment declares it", freezing, lockingOf(), true, "frozen, changed"],
  ["is thawed if it has a freeze", thaw, lockingOf(freeze), false, "unlocked, changed"],
  ["has the error of a lock that cannot be read", read, unreadable, false, "Failed to read the state lock"],
])("a missing workspace %s", async (_, action, locking, isDeclared, want) => {
  expect(await outcomeOf(projectOf({ locking, names: ["default"] }), action, isDeclared)).toEqual([want]);
});

it("keeps the warnings of the backend, and names its type", async () => {
  const opened = { value: { locking: lockingOf() }, diagnostics: [problem("warning", "Slow")] };
  expect(await outcomeOf(projectOf({ opened }), read)).toEqual(["unlocked", "Slow"]);
  expect((await openLock(projectOf())).value.backendType).toBe("s3");
});

const failed = { value: undefined, diagnostics: [problem("error", "Denied")] };
const unknownType = { override: { kind: "planned", backend: { type: "nonsense" } } };

it.each([
  ["settings", { ...projectOf(), backendAccess: unknownType }, "Invalid backend type"],
  ["backend", projectWithBackend(() => failed), "Denied"],
  ["workspace", projectOf({ opened: failed }), "Denied"],
])("stops at an error of the %s", async (_, project, want) => {
  expect(await outcomeOf(project, freezing)).toEqual([want]);
});
