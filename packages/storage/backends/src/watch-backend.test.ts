import { describe, expect, it, vi } from "vitest";
import { pass, timed, useFakeClock } from "../../../../tests/support/fake-clock.js";
import { Patience } from "./patience.js";
import { watchBackend } from "./watch-backend.js";
import { Watchdog } from "./watchdog.js";

useFakeClock();

const watched = (backend) => watchBackend(backend, new Watchdog(new Patience(60_000), undefined));
const opened = async (store) =>
  (await watched({ open: async () => ({ value: store, diagnostics: [] }) }).open("default")).value;
const silent = () => new Promise(() => undefined);

const timeout = expect.objectContaining({ severity: "error", extra: { kind: "backendTimeout" } });
const noValue = { value: undefined, diagnostics: [timeout] };
const failed = { kind: "failed", message: expect.stringContaining("did not answer") };
const noHistory = { kind: "failed", problem: timeout };

/** The watched form of a backend, a store or a part of a store, which has only `methods`. */
async function watchedPart(part, methods) {
  if (part === "backend") return watched(methods);
  return part === "store" ? opened(methods) : (await opened({ [part]: methods }))[part];
}

describe.each([
  ["backend", "workspaces", [{ isExhaustive: true }], { value: [], diagnostics: [timeout] }],
  ["backend", "open", ["dev"], noValue],
  ["backend", "openRemote", ["dev"], noValue],
  ["backend", "deleteWorkspace", ["dev", { force: true }], [timeout]],
  ["store", "read", [{ acceptsDamage: true }], noValue],
  ["store", "write", ["snapshot", undefined], [timeout]],
  ["locking", "tryLock", [{ id: "1" }], failed],
  ["locking", "unlock", ["1", { isTakeover: true }], failed],
  ["locking", "holder", [], failed],
  ["locking", "beginChanges", [], failed],
  ["locking", "confirm", [], "unknown"],
  ["sideObjects", "put", ["name", "data"], failed],
  ["sideObjects", "get", ["name"], failed],
  ["sideObjects", "list", [], failed],
  ["sideObjects", "delete", ["name"], failed],
  ["history", "serialOf", ["v1"], noHistory],
  ["history", "read", ["v1"], noHistory],
  ["history", "softDeleted", [], undefined],
])("%s.%s", (part, name, given, afterTimeout) => {
  it("passes its arguments and its answer on", async () => {
    const method = vi.fn(async () => ({ diagnostics: ["answer"] }));
    expect(await (await watchedPart(part, { [name]: method }))[name](...given)).toEqual({ diagnostics: ["answer"] });
    expect(method.mock.calls).toEqual([given]);
  });

  it("ends after the timeout", async () => {
    const call = (await watchedPart(part, { [name]: silent }))[name](...given);
    expect(await timed(call)).toEqual({ result: afterTimeout, seconds: 60 });
  });
});

describe("a write that has timed out", () => {
  it.each(["resolve", "reject"])("is cancelled, and keeps later writes back until it ends by %s", async (end) => {
    const first = Promise.withResolvers();
    const write = vi.fn(async () => []).mockReturnValueOnce(first.promise);
    const store = await opened({ write });
    await timed(store.write("first", { note: "ana" }));
    expect(write.mock.calls).toMatchObject([["first", { note: "ana", signal: { aborted: true } }]]);

    expect(await store.write("second")).toEqual([timeout]);
    first[end]([]);
    await pass(0);
    expect(await store.write("third")).toEqual([]);
    expect(write.mock.calls.map(([snapshot]) => snapshot)).toEqual(["first", "third"]);
  });
});

describe.each(["entries", "versions"])("the history's %s", (name) => {
  const [one, two] = [1, 2].map((value) => ({ kind: "done", value }));
  const denied = { kind: "denied" };

  it.each([
    ["are all listed", [one, two], [one, two]],
    ["end with a problem", [one, denied, two], [one, denied]],
    ["end with a timeout", [one, silent(), two], [one, noHistory]],
  ])("%s", async (_, items, want) => {
    const history = await watchedPart("history", {
      async *[name]() {
        yield* items;
      },
    });
    expect((await timed(Array.fromAsync(history[name]()))).result).toEqual(want);
  });
});

it.each([true, false])("keeps what a backend and its store say of themselves: %s", async (flag) => {
  const backend = { hasWorkspaces: flag, mapping: { kind: "name", name: "app" } };
  const parts = {
    locking: { endsWithConnection: flag, endsWithProcess: flag },
    sideObjects: { endWithState: flag, encryption: "kms" },
    history: { hasUnmarkedSecrets: flag },
  };
  expect([watched(backend), await opened(parts)]).toMatchObject([backend, parts]);
});

it("offers nothing that the backend lacks", async () => {
  const { locking, sideObjects, history } = await opened({});
  const bare = await opened({ locking: {}, history: {} });
  const { holder, confirm, beginChanges } = bare.locking;
  const offers = [watched({}).openRemote, locking, sideObjects, history, holder, confirm, beginChanges];
  expect([...offers, bare.history.softDeleted].filter(Boolean)).toEqual([]);
});

it("leaves a local store unwatched", async () => {
  const local = { writesUnchanged: true };
  expect(await opened(local)).toBe(local);
});
