import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { encodeHeartbeat } from "../state/lock/lock-heartbeat.js";
import { freezeReasonProblems, freezeState, thawState } from "./freeze.js";
import { failure, freeze, lockingOf, run } from "./testdata/memory-lock.mjs";

function openedWith(locking, { sideObjects, ...project } = {}) {
  const usual = { dialect: dialects.tofu, env: {}, declinesRecovery: false };
  return { project: { ...usual, ...project }, store: { locking, sideObjects }, backendType: "s3" };
}

/** The lock and whether it has changed, followed by the summaries of the diagnostics. */
function outcomeOf({ value, diagnostics }) {
  const words = value && [value.lock.kind, value.lock.reason, value.isChanged ? "changed" : "unchanged"];
  return [...(words ? [words.filter(Boolean).join(", ")] : []), ...diagnostics.map(({ summary }) => summary)];
}

const readOnly = { env: { LANDFORM_READ_ONLY: "1" } };
const refusedInMode = expect.stringMatching(/read-only/i);

it.each([
  ["x", true],
  ["x".repeat(500), true],
  ["x".repeat(501), false],
  [`${"x".repeat(499)}\n`, false],
  [" \t", false],
])("accepts a reason of 1 to 500 stored characters: case %#", (reason, isValid) => {
  expect(freezeReasonProblems(reason).map(({ summary }) => summary)).toEqual(
    isValid ? [] : ["Invalid reason for a freeze"],
  );
});

describe("a freeze", () => {
  it("takes a free lock, and names its job", async () => {
    const locking = lockingOf();
    const env = { GITLAB_CI: "true", GITLAB_USER_LOGIN: "ana" };
    const result = await freezeState(openedWith(locking, { env }), "incident 7");
    expect(outcomeOf(result)).toEqual(["frozen, incident 7, changed"]);
    expect(result.value.lock.id).toBe(locking.lock.id);
    expect(locking.lock).toMatchObject({ operation: "freeze", info: "frozen, actor=ana reason: incident 7" });
  });

  it.each([
    ["another freeze, with its reason", freeze, {}, ["frozen, earlier, unchanged"]],
    ["the lock of a run", run, {}, ["Error acquiring the state lock"]],
    ["a free lock in read-only mode", undefined, readOnly, [refusedInMode]],
  ])("leaves %s", async (_, holder, project, want) => {
    const locking = lockingOf(holder);
    expect(outcomeOf(await freezeState(openedWith(locking, project), "new"))).toEqual(want);
    expect(locking.lock).toBe(holder);
  });

  it.each([
    ["has ended since", { kind: "done", value: undefined }, "Error acquiring the state lock"],
    ["cannot be read again", failure, "Failed to read the state lock"],
  ])("fails if the freeze that it has met %s", async (_, found, summary) => {
    const locking = { ...lockingOf(freeze), holder: async () => found };
    expect(outcomeOf(await freezeState(openedWith(locking), "new"))).toEqual([summary]);
  });

  it("says how to end it if the server keeps no reason", async () => {
    const locking = lockingOf();
    locking.holder = async () => ({ kind: "done", value: { ...run, id: locking.lock.id } });
    const result = await freezeState(openedWith(locking), "new");
    expect(outcomeOf(result)).toEqual(["frozen, new, changed", "A thaw cannot end this freeze"]);
    expect(result.diagnostics[0].detail).toContain(`tofu force-unlock ${locking.lock.id}`);
  });

  it("reports the run that it has met, and not a later failure", async () => {
    const locking = { ...lockingOf(run), holder: async () => failure };
    expect(outcomeOf(await freezeState(openedWith(locking), "new"))).toEqual(["Error acquiring the state lock"]);
  });

  it.each([
    [undefined, 'The "s3" backend is configured without locking.'],
    [{ holder: undefined }, 'The "s3" backend cannot show who holds its lock, so -thaw could not tell'],
    [{ endsWithProcess: true }, "The lock of a local state ends with the process that holds it."],
    [{ endsWithConnection: true }, 'The "s3" backend ends a lock with the connection that holds it.'],
  ])("is refused by a lock with %j", async (limits, cause) => {
    expect(await freezeState(openedWith(limits && { ...lockingOf(), ...limits }), "new")).toEqual({
      value: undefined,
      diagnostics: [
        { severity: "error", summary: "This state cannot be frozen", detail: expect.stringContaining(cause) },
      ],
    });
  });
});

describe("a freeze that meets the lock of a dead run", () => {
  const abandoned = { ...run, info: "landform run r1, with a lease of 0.001s" };
  const heartbeat = encodeHeartbeat({ lockId: run.id, time: 0, leaseMs: Number.MIN_VALUE, mayHaveBegun: false });
  const sideObjects = { get: async () => ({ kind: "done", value: heartbeat }) };
  const wait = { timeoutMs: 0 };

  it("takes it over, and says so", async () => {
    const result = await freezeState(openedWith(lockingOf(abandoned), { sideObjects }), "new", wait);
    expect(outcomeOf(result)).toEqual(["frozen, new, changed", expect.stringMatching(/took over/i)]);
  });

  it("says so at once if the caller listens", async () => {
    const notices = [];
    const project = { sideObjects, onNotice: ({ summary }) => notices.push(summary) };
    const result = await freezeState(openedWith(lockingOf(abandoned), project), "new", wait);
    expect([outcomeOf(result), notices]).toEqual([["frozen, new, changed"], [expect.stringMatching(/took over/i)]]);
  });

  it.each([
    ["in a single attempt", { sideObjects }, undefined],
    ["without side objects", {}, wait],
    ["without leases", { sideObjects, env: { LANDFORM_LOCK_LEASE: "0" } }, wait],
    ["with invalid settings", { sideObjects, env: { LANDFORM_REMOTE_JOURNAL: "x" } }, wait],
  ])("leaves it %s", async (_, project, wait) => {
    const result = await freezeState(openedWith(lockingOf(abandoned), project), "new", wait);
    expect(outcomeOf(result)).toEqual(["Error acquiring the state lock"]);
  });
});

describe("a thaw", () => {
  it("releases a freeze, and tells the backend that it is one", async () => {
    const locking = lockingOf(freeze);
    expect(outcomeOf(await thawState(openedWith(locking)))).toEqual(["unlocked, changed"]);
    expect(locking.releases).toEqual([[freeze.id, { isThaw: true }]]);
  });

  it.each([
    ["the lock of a run", lockingOf(run), {}, "locked, unchanged"],
    ["a lock that may be a freeze", lockingOf({ ...run, mayBeFreeze: true }), {}, "Failed to thaw the state"],
    ["a free lock", lockingOf(), {}, "unlocked, unchanged"],
    [
      "a lock that it cannot read",
      { ...lockingOf(freeze), holder: async () => failure },
      {},
      "Failed to read the state lock",
    ],
    ["a freeze in read-only mode", lockingOf(freeze), readOnly, refusedInMode],
  ])("leaves %s", async (_, locking, project, want) => {
    expect(outcomeOf(await thawState(openedWith(locking, project)))).toEqual([want]);
    expect(locking.releases).toEqual([]);
  });

  it("fails if the freeze outlasts its release", async () => {
    const locking = { ...lockingOf(freeze), holder: async () => ({ kind: "done", value: freeze }) };
    expect(outcomeOf(await thawState(openedWith(locking)))).toEqual(["Failed to thaw the state"]);
  });

  it.each([
    ["succeeds if another thaw was faster", { kind: "done", value: undefined }, "unlocked, unchanged"],
    ["succeeds if a run has the lock by now", { kind: "done", value: run }, "locked, unchanged"],
    ["fails if the freeze is still there", { kind: "done", value: freeze }, "Failed to thaw the state"],
    ["fails if the lock cannot be read again", failure, "Failed to thaw the state"],
  ])("whose release is refused %s", async (_, later, want) => {
    const answers = [{ kind: "done", value: freeze }, later];
    const locking = { holder: async () => answers.shift(), unlock: async () => failure };
    expect(outcomeOf(await thawState(openedWith(locking)))).toEqual([want]);
  });
});
