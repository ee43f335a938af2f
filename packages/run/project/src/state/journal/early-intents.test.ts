import { replayRecords } from "@landform/state";
import { describe, expect, it, vi } from "vitest";
import { formatRecords, placeOf } from "../../../../../../tests/support/journal-notation.js";
import { finish, pass, startApply } from "../../../../../../tests/support/journaled-apply.js";
import { lockLost } from "../lock/held-lock.js";

const create = (name) => ({ ...placeOf(name), action: "create" });

async function passInSteps(ms: number) {
  for (let passed = 0; passed < ms; passed += 50) await pass(47);
}

/** `a` has started, and `b` to `f` queue. `listed` gives the operations that the last stored batch leaves open. */
async function queueing({ roundTripMs = 200, afterMs = 300, ...options } = {}) {
  const apply = await startApply({ planned: "create a", parallelism: 2, ...options });
  const { journal, faults, store, batches } = apply;
  faults.sideDelayMs = roundTripMs;
  const { holder } = store.locking;
  store.locking.holder = () => new Promise((resolve) => setTimeout(resolve, faults.sideDelayMs, holder()));
  const dequeue = Object.fromEntries([..."abcdef"].map((name) => [name, journal.enqueue(create(name))]));
  await apply.play("create a");
  await passInSteps(afterMs);
  const listed = () => formatRecords(replayRecords(batches().at(-1) ?? [], undefined).open);
  const waitOf = (name) => {
    const begun = performance.now();
    return finish(journal.begin(create(name)).then(() => performance.now() - begun));
  };
  return { ...apply, dequeue, listed, waitOf };
}

describe("a queued change", () => {
  it("starts without waiting for a distant store, and sends the result before it at once", async () => {
    const { play, waitOf, left, dequeue } = await queueing();
    for (const name of "cdef") dequeue[name]();
    await play("a=1, end a");
    expect(await waitOf("b")).toBe(0);
    await pass(200);
    expect(left().batches).toContain("a=1, end a");
  });

  it("waits for an early intent that is still being written", async () => {
    const { journal, listed } = await queueing({ afterMs: 0, isLocked: false });
    expect(listed()).toBe("create a");
    expect(await finish(journal.begin(create("b")).then(listed))).toBe("create a, create b");
  });

  it("waits for a snapshot if that write fails", async () => {
    const { server, play } = await queueing({ afterMs: 0 });
    server.sideFailure = "failed";
    expect(await play("create b")).toMatchObject({ running: "create a, create b" });
  });

  it("waits for a new intent if it begins with another action", async () => {
    const { play } = await queueing();
    expect((await play("replace b")).batches).toContain("replace b");
  });
});

describe("early intents", () => {
  it("are not stored in a store that is near", async () => {
    expect((await queueing({ roundTripMs: 49 })).listed()).toBe("create a");
  });

  it("are no more than the parallelism, and stay out of the file", async () => {
    const { play, listed, left } = await queueing({ target: {} });
    await play("update x, end x, update y, end y");
    await passInSteps(600);
    expect(listed()).toBe("create a, create b, create c");
    expect(left().file).not.toContain("create b");
  });

  it("are named by a snapshot that replaces their batch", async () => {
    const { snapshot, left } = await queueing();
    await snapshot();
    expect(left().running).toBe("create a, create b");
  });

  it("expire behind a slow change, after which their change waits for the store", async () => {
    const { listed, play } = await queueing({ afterMs: 3000 });
    expect(listed()).toBe("create a");
    expect((await play("create b")).batches).toMatch(/end b \| create a, create b$/);
  });

  it("are withdrawn if their change is skipped, but not once it has begun", async () => {
    const { play, dequeue, listed } = await queueing();
    await play("create b");
    dequeue.b();
    dequeue.c();
    await passInSteps(800);
    expect(listed()).toBe("create a, create b");
  });

  it("are withdrawn when the run ends during a change", async () => {
    const { save, listed } = await queueing();
    expect([(await save()).running, listed()]).toEqual(["create a", "create a"]);
  });

  it("leave nothing when the run ends between changes", async () => {
    const { play, save } = await queueing();
    await play("end a");
    expect(await save()).toEqual({});
  });
});

describe("a lost lock", () => {
  it("halts the apply while changes queue, and withdraws their intents", async () => {
    const { server, journal, listed } = await queueing();
    server.lock = undefined;
    await passInSteps(1100);
    expect([journal.haltCause, listed()]).toEqual([[lockLost], "create a"]);
  });

  it.each([
    ["the machine has slept for a second", 1000],
    ["the clock was set back", -60_000],
  ])("stops a change with an early intent after %s", async (_, jumpMs) => {
    const { server, journal } = await queueing();
    server.lock = undefined;
    vi.setSystemTime(Date.now() + jumpMs);
    expect(await finish(journal.begin(create("b")).then(() => journal.haltCause))).toEqual([lockLost]);
  });

  it("is not hidden by a confirmation that took a second to arrive", async () => {
    const { server, journal } = await queueing({ roundTripMs: 1000, afterMs: 1100 });
    server.lock = undefined;
    expect(await finish(journal.begin(create("b")).then(() => journal.haltCause))).toEqual([lockLost]);
  });
});
