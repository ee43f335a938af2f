import { describe, expect, it } from "vitest";
import { abortedAfter, pass, sleep, timed, useFakeClock } from "../../../../tests/support/fake-clock.js";
import { acquireStateLock, releaseStateLock } from "./state-lock.js";
import { terraformDialect as dialect } from "./testing.js";

useFakeClock();

const own = { id: "own-id", operation: "apply", info: "", who: "me@here", version: "1.11.4", created: "", path: "" };
const other = { ...own, id: "other-id", who: "ann@laptop" };

const locked = { kind: "locked", id: "store-id", diagnostics: [] };
const failed = { kind: "failed", message: "connection reset" };
const held = (holder, more = {}) => ({ kind: "held", message: "locked", holder, ...more });
const names = (value) => async () => ({ kind: "done", value });

/** The store gives these answers, and repeats the last. `tries` are the seconds at which it was asked. */
async function acquire(answers, { holder, endsWithProcess, unlocks = true, ...options } = {}) {
  const started = performance.now();
  const [tries, released] = [[], []];
  const locking = {
    holder,
    endsWithProcess,
    async tryLock() {
      tries.push((performance.now() - started) / 1000);
      return answers[tries.length - 1] ?? answers.at(-1);
    },
    async unlock(id) {
      released.push(id);
      return unlocks ? { kind: "unlocked" } : failed;
    },
  };
  const { result, seconds } = await timed(acquireStateLock(locking, own, { dialect, timeoutMs: 0, ...options }));
  return { id: result.value, diagnostics: result.diagnostics, tries, released, seconds };
}

it("returns the store's ID of the lock, and its warnings", async () => {
  const diagnostics = [{ severity: "warning", summary: "A warning", detail: "" }];
  const result = await acquire([{ ...locked, diagnostics }], { holder: names(own) });
  expect(result).toEqual({ id: "store-id", diagnostics, tries: [0], released: [], seconds: 0 });
});

describe("waiting for a lock", () => {
  it("ends when a freeze takes the lock", async () => {
    const freeze = held({ ...other, operation: "freeze", info: "frozen, reason: INC-1" }, { retryLater: true });
    const { tries, diagnostics } = await acquire([held(other), freeze, locked], { timeoutMs: 60_000 });
    expect([tries, diagnostics[0].extra]).toEqual([
      [0, 1],
      { kind: "stateFrozen", reason: "INC-1", who: "ann@laptop" },
    ]);
  });

  it.each([
    ["ends when it is released", [held(other), held(other), locked], { id: "store-id", tries: [0, 1, 3] }],
    ["doubles the pause up to 16 s", [held(other)], { id: undefined, tries: [0, 1, 3, 7, 15, 31, 47], seconds: 60 }],
    ["ends when locking itself fails", [held(other), failed], { id: undefined, tries: [0, 1] }],
    ["needs a holder", [held(undefined), locked], { id: undefined, tries: [0] }],
    ["needs a holder with an ID", [held({ ...other, id: "" }), locked], { id: undefined, tries: [0] }],
    ["needs none if the store advises it", [held(undefined, { retryLater: true }), locked], { tries: [0, 1] }],
    ["is left out if the store advises that", [held(other, { retryLater: false }), locked], { tries: [0] }],
    ["has no pause if the store advises that", [held(undefined, { retryNow: true }), locked], { tries: [0, 0] }],
  ])("%s", async (_, answers, want) => {
    expect(await acquire(answers, { timeoutMs: 60_000 })).toMatchObject(want);
  });

  it.each([
    ["each holder once", [held(other), held(other), held({ ...other, id: "next" }), locked], ["other-id", "next"]],
    ["no unknown holder", [held(undefined, { retryLater: true }), locked], []],
  ])("names %s, after the usual notice", async (_, answers, want) => {
    const said = [];
    await acquire(answers, { timeoutMs: 60_000, onSlow: (step) => said.push(step), onWait: ({ id }) => said.push(id) });
    expect(said).toEqual(["acquire", ...want]);
  });

  it("needs a timeout", async () => {
    expect(await acquire([held(other), locked])).toMatchObject({ id: undefined, tries: [0], seconds: 0 });
  });

  it("ends with an interrupt", async () => {
    const result = await acquire([held(other)], { timeoutMs: 60_000, signal: abortedAfter(2000) });
    expect(result).toMatchObject({ id: undefined, tries: [0, 1], seconds: 2 });
  });
});

describe("after an answer that may have been lost", () => {
  const renamed = { ...other, info: "landform run own-id, lease 60s" };

  it.each([
    ["the refusal names", held(own), undefined, "own-id"],
    ["the store names when asked", failed, names(own), "own-id"],
    ["the store has given another ID", held(renamed), undefined, "other-id"],
  ])("releases and takes again its own lock, which %s", async (_, answer, holder, id) => {
    expect(await acquire([answer, locked], { holder })).toMatchObject({ id: "store-id", released: [id] });
  });

  it.each([
    ["the refusal names another run", held(other), undefined],
    ["the store names another run", failed, names(other)],
    ["nobody has the lock", failed, names(undefined)],
    ["the store does not answer", failed, async () => failed],
    ["the store cannot be asked", failed, undefined],
  ])("releases nothing if %s", async (_, answer, holder) => {
    expect(await acquire([answer, locked], { holder })).toMatchObject({ id: undefined, released: [] });
  });

  it("fails if its own lock cannot be released", async () => {
    expect(await acquire([held(own), locked], { unlocks: false })).toMatchObject({ id: undefined, tries: [0] });
  });
});

describe("errors", () => {
  it("name the holder, for people and for programs", async () => {
    expect((await acquire([held(other)])).diagnostics).toEqual([
      {
        severity: "error",
        summary: "Error acquiring the state lock",
        detail: expect.stringMatching(
          /^The state is locked by ann@laptop.*force-unlock other-id\n\nError message: locked\nLock Info:\n {2}ID: +other-id\n.*Who: +ann@laptop\n/s,
        ),
        extra: { kind: "lockHeld", id: "other-id", who: "ann@laptop" },
      },
    ]);
  });

  it.each([held(other), held(undefined), failed])(
    "advise force-unlock, except for a local file: $kind",
    async (answer) => {
      expect((await acquire([answer])).diagnostics[0].detail).toContain("force-unlock");
      expect((await acquire([answer], { endsWithProcess: true })).diagnostics[0].detail).not.toContain("force-unlock");
    },
  );

  it.each([
    { id: "other-id", command: "terraform force-unlock other-id" },
    { id: "a; rm b", command: "terraform force-unlock LOCK_ID" },
  ])("give the command for the lock $id", async ({ id, command }) => {
    const [{ detail }] = (await acquire([held({ ...other, id })])).diagnostics;
    expect(detail.split("\n")).toContain(`  ${command}`);
  });

  it("start with the holder and its job", async () => {
    const info = 'landform run other-id, with a lease of 60s job=https://ci.test/9 actor="Ana\\nLima" commit=c0ffee';
    const [{ detail }] = (await acquire([held({ ...other, info })])).diagnostics;
    expect(detail.split("\n\n")[0].split("\n")).toEqual([
      expect.stringMatching(/^The state is locked by ann@laptop/),
      "  Job:    https://ci.test/9",
      "  Actor:  Ana\\nLima",
      "  Commit: c0ffee",
    ]);
  });

  it("do not advise force-unlock for a local lock that cannot be released", async () => {
    const [{ detail }] = await releaseStateLock({ endsWithProcess: true, unlock: async () => failed }, "own-id", {
      dialect,
    });
    expect(detail).not.toContain("force-unlock");
  });

  it("name no holder if locking itself fails", async () => {
    const [{ detail, extra }] = (await acquire([failed])).diagnostics;
    expect([detail.split("\n\n")[0], extra]).toEqual(["Error message: connection reset", undefined]);
  });

  it.each([
    { target: undefined, command: "force-unlock" },
    { target: { root: "app" }, command: "terraform -root=app force-unlock" },
  ])("advise $command for a lock that cannot be released", async ({ target, command }) => {
    const locking = { unlock: async () => ({ ...failed, holder: other }) };
    const [{ summary, detail }] = await releaseStateLock(locking, "own-id", { dialect: { ...dialect, target } });
    expect(summary).toBe("Error releasing the state lock");
    expect(detail).toContain("connection reset\nLock Info:\n  ID:        other-id\n");
    expect(detail).toContain(`release the lock with "${command}"`);
  });
});

it.each([
  { seconds: 0.3, want: [] },
  { seconds: 0.5, want: ["acquire", "release"] },
])("announces $want if each step takes $seconds s", async ({ seconds, want }) => {
  const steps = [];
  const options = { dialect, timeoutMs: 0, onSlow: (step) => steps.push(step) };
  const after = (answer) => () => sleep(seconds).then(() => answer);
  const locking = { tryLock: after(locked), unlock: after({ kind: "unlocked" }) };
  await timed(acquireStateLock(locking, own, options));
  expect((await timed(releaseStateLock(locking, "store-id", options))).result).toEqual([]);
  await pass(1);
  expect(steps).toEqual(want);
});
