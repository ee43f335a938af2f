import { formatLockInfoJson } from "@landform/state";
import { beforeEach, describe, expect, it } from "vitest";
import { skipWaits } from "../../../../../tests/support/skip-waits.js";
import { done, failed } from "../object-storage/storage.js";
import { CosLocking } from "./cos-locking.js";
import { hash } from "./signatures.js";

const infoOf = (who) => ({ id: who, who, operation: "apply", info: "", version: "", created: "", path: "" });
const lockOf = (who) => formatLockInfoJson({ ...infoOf(who), path: "lock" });
const [ours, theirs] = [lockOf("ana"), lockOf("bob")];
const [ourId, theirId] = [hash("md5", ours), hash("md5", theirs)];
const broken = failed("no answer");
const advice = expect.stringContaining('"force-unlock tag-value"');
const unlocked = { kind: "unlocked" };

let waits = [];
beforeEach(() => {
  waits = skipWaits();
});

/**
 * An account with a `lock` object and a tag. `failing` names requests that fail, and `afterTag` is what changes when the
 * tag is created. With `afterLoss`, the answer to a change of the object is lost, and that is what changes meanwhile.
 */
function accountWith({ failing = "", afterTag = {}, afterLoss, ...start } = {}) {
  const account = { lock: undefined, hasTag: false, ...start };
  const request = async (name, act) => (failing === name ? broken : act());
  const change = async (lock, mayRepeat) => {
    Object.assign(account, { lock }, afterLoss);
    if (afterLoss && (await mayRepeat?.()) === false) return broken;
    account.lock = lock;
    return done(undefined);
  };
  const bucket = {
    location: (key) => `cos://b/${key}`,
    get: () => request("get", () => done(account.lock && Buffer.from(account.lock))),
    put: (_key, body, _acl, mayRepeat) => request("put", () => change(String(body), mayRepeat)),
    delete: (_key, mayRepeat) => request("delete", () => change(undefined, mayRepeat)),
  };
  const setTag = (hasTag, more = {}) => done(Boolean(Object.assign(account, { hasTag }, more)));
  const tag = {
    name: "key:tag-value",
    value: "tag-value",
    create: () => request("create tag", () => (account.hasTag ? done(false) : setTag(true, afterTag))),
    delete: () => request("delete tag", () => setTag(false)),
  };
  return { account, locking: new CosLocking({ bucket, key: "lock", acl: "private", tag }) };
}

describe("the holder", () => {
  it.each([
    [{}, done(undefined)],
    [{ lock: theirs }, done({ ...infoOf("bob"), path: "lock", id: theirId })],
    [{ lock: "<html>" }, failed(expect.stringContaining("cos://b/lock is not a lock"))],
    [{ failing: "get" }, broken],
  ])("with %j", async (start, want) => {
    expect(await accountWith(start).locking.holder()).toEqual(want);
  });
});

describe("locking", () => {
  const locked = { kind: "locked", id: ourId, diagnostics: [] };
  const held = { kind: "held", holder: { who: "bob", id: theirId } };

  it.each([
    ["takes a free lock", {}, locked, ours],
    ["leaves another run's lock", { lock: theirs }, held, theirs],
    ["leaves a lock that came just before the tag", { afterTag: { lock: theirs } }, held, theirs],
    ["knows its own lock after a lost answer", { afterLoss: {} }, locked, ours],
    ["repeats a write that did not arrive", { afterLoss: { lock: undefined } }, locked, ours],
    ["does not repeat a write over another run's lock", { afterLoss: { lock: theirs } }, held, theirs],
    ["fails if the lock cannot be read", { failing: "get" }, broken, undefined],
    ["fails if the lock cannot be written", { failing: "put" }, broken, undefined],
    ["fails if the tag cannot be created", { failing: "create tag" }, broken, undefined],
  ])("%s, and leaves no tag", async (_, start, want, lock) => {
    const { account, locking } = accountWith(start);
    expect(await locking.tryLock(infoOf("ana"))).toMatchObject(want);
    expect(account).toEqual({ lock, hasTag: false });
  });

  it("waits two seconds for another run's tag, and then says how to remove it", async () => {
    const { account, locking } = accountWith({ hasTag: true });
    expect(await locking.tryLock(infoOf("ana"))).toEqual({ kind: "held", message: advice, retryLater: true });
    expect([account, waits.reduce((sum, each) => sum + each)]).toEqual([{ lock: undefined, hasTag: true }, 2000]);
  });

  it.each([
    [{}, { ...locked, diagnostics: [{ severity: "warning", detail: advice }] }],
    [{ lock: theirs }, { ...held, message: advice }],
  ])("reports a tag that it cannot delete: %#", async (afterTag, want) => {
    const { locking } = accountWith({ failing: "delete tag", afterTag });
    expect(await locking.tryLock(infoOf("ana"))).toMatchObject(want);
  });
});

describe("unlocking one's own lock", () => {
  it("leaves the tag of a run that is about to lock", async () => {
    const { account, locking } = accountWith();
    await locking.tryLock(infoOf("ana"));
    account.hasTag = true;
    expect([await locking.unlock(ourId), account]).toEqual([unlocked, { lock: undefined, hasTag: true }]);
  });

  it("leaves a lock that has replaced it", async () => {
    const { account, locking } = accountWith();
    await locking.tryLock(infoOf("ana"));
    account.lock = theirs;
    expect(await locking.unlock(ourId)).toMatchObject({ kind: "failed", holder: { who: "bob" } });
    expect(account.lock).toBe(theirs);
  });
});

describe("breaking a lock", () => {
  const notOurs = { kind: "failed", holder: { who: "bob" } };

  it.each([
    ["removes it", {}, unlocked, undefined, false],
    ["removes the tag of a holder that was killed", { hasTag: true }, unlocked, undefined, false],
    ["needs its ID", { lock: theirs }, notOurs, theirs, false],
    ["needs a lock", { lock: undefined, hasTag: true }, failed("cos://b/lock is not locked"), undefined, true],
    ["leaves the new lock of a faster run", { afterTag: { lock: theirs } }, notOurs, theirs, false],
    ["does not repeat a delete on a new lock", { afterLoss: { lock: theirs } }, unlocked, theirs, false],
    ["repeats a delete that did not arrive", { afterLoss: { lock: ours } }, unlocked, undefined, false],
    ["succeeds if only the answer was lost", { afterLoss: {} }, unlocked, undefined, false],
    ["fails if it cannot be read", { failing: "get" }, broken, ours, false],
    ["fails if it cannot be deleted", { failing: "delete" }, broken, ours, false],
    ["fails without the tag", { failing: "create tag" }, broken, ours, false],
    ["reports a tag that stays", { failing: "delete tag" }, failed(advice), undefined, true],
  ])("%s", async (_, start, want, lock, hasTag) => {
    const { account, locking } = accountWith({ lock: ours, ...start });
    expect(await locking.unlock(ourId)).toMatchObject(want);
    expect(account).toEqual({ lock, hasTag });
  });

  it.each([
    [false, unlocked, undefined],
    [true, failed(advice), ours],
  ])("in a takeover stops at another run's tag: %s", async (hasTag, want, lock) => {
    const { account, locking } = accountWith({ lock: ours, hasTag });
    expect([await locking.unlock(ourId, { isTakeover: true }), account]).toEqual([want, { lock, hasTag }]);
  });

  it.each([
    [{}, unlocked, false],
    [{ lock: theirs }, notOurs, true],
    [{ failing: "delete tag" }, broken, true],
  ])("by the tag's value removes only a tag without a lock: %#", async (start, want, hasTag) => {
    const { account, locking } = accountWith({ hasTag: true, ...start });
    expect(await locking.unlock("tag-value")).toMatchObject(want);
    expect(account).toEqual({ lock: start.lock, hasTag });
  });
});
