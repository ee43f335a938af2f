import { describe, expect, it } from "vitest";
import { done } from "../object-storage/storage.js";
import { historyOf, lock, rows, write } from "./testdata/memory-bucket.mjs";

describe("entries", () => {
  const kms = (version, digest) => ({ ...version, digest });
  const ended = (version, at) => ({ ...version, endTime: new Date(at * 1000) });
  const archived = { problem: { kind: "unreadable", message: "archived" } };
  it.each([
    ["folds by note", [write(1, 1, "a"), write(900, 2, "a"), write(900, 3, "b")], [], ["v3 b", "v2,v1 a"]],
    [
      "folds by lock",
      [write(2, 1), write(8, 2), write(11, 3)],
      [lock(1, 9, "a"), lock(10, 12, "b")],
      ["v3 b", "v2,v1 a"],
    ],
    ["never folds by time", [write(1, 1), write(1, 2)], [], ["v2 nobody", "v1 nobody"]],
    ["names nobody outside a lock", [write(5, 1)], [lock(1, 4, "a"), lock(6, 7, "b")], ["v1 nobody"]],
    ["names nobody under two locks", [write(5, 1)], [lock(1, 5, "a"), lock(5, 7, "b")], ["v1 nobody"]],
    ["ignores a plan's lock", [write(5, 1)], [lock(1, 5, "a"), lock(5, 7, "b", "OperationTypePlan")], ["v1 a"]],
    [
      "gives a run that notes no other write",
      [write(5, 1, "a"), write(5, 2)],
      [lock(1, 5, "a")],
      ["v2 nobody", "v1 a"],
    ],
    ["drops a repeated write", [write(1, 1, "a"), write(2, 1, "a"), write(3, 2, "b")], [], ["v3 b", "v1 a"]],
    [
      "gives copies no author",
      [write(1, 1, "a"), write(2, 2, "b"), write(3, 1, "a"), write(4, 2, "b")],
      [],
      ["v4 nobody", "v3 nobody", "v2 b", "v1 a"],
    ],
    [
      "gives a copy with another digest no author",
      [write(1, 1, "a"), write(2, 2, "a"), kms(write(3, 1, "a"), "other")],
      [],
      ["v3 nobody", "v2,v1 a"],
    ],
    [
      "keeps the author of a forced push",
      [write(1, 1, "a"), write(2, 2, "a"), write(3, 1, "b")],
      [],
      ["v3 b", "v2,v1 a"],
    ],
    [
      "lists a deletion once, and without an author",
      [write(1, 1, "a"), { at: 2, isDeletion: true }, { at: 3, isDeletion: true }, write(4, 2, "a")],
      [lock(1, 9, "a")],
      ["v4 a", "v2 nobody", "v1 a"],
    ],
    [
      "finds deletions without markers",
      [ended(write(1, 1, "a"), 2), ended(write(2, 2, "b"), 3), ended(write(4, 1, "c"), 5)],
      [],
      ["v3-deleted nobody", "v3 c", "v2-deleted nobody", "v2 b", "v1 a"],
    ],
    [
      "credits nobody across a removed version",
      [ended(write(1, 1, "a"), 2), write(3, 3, "c")],
      [],
      ["v2 The history has a gap", "v1 a"],
    ],
    [
      "goes on past an unreadable version, and names its lock",
      [write(1, 1, "a"), write(3, 2, "b", archived), write(5, 3, "c")],
      [lock(2, 4, "b")],
      ["v3 c", "v2 b", "v1 a"],
    ],
    [
      "warns of suspended versioning",
      [write(1, 1, "a"), write(2, 9, "b", { id: "null" })],
      [],
      ["null The history has a gap", "v1 a"],
    ],
  ])("%s", async (_, writes, locks, expected) => {
    expect(await rows(historyOf(writes, locks).history)).toEqual(expected);
  });

  it.each([undefined, "a"])("finds the original of a copy on a later page, with the note %s", async (user) => {
    const between = Array.from({ length: 9 }, (_, index) => write(index + 2, index + 2, "b"));
    const { history } = historyOf([write(1, 1, user), ...between, write(20, 1, user)], [lock(19, 20, "c")]);
    expect(await rows(history, 1)).toEqual(["v11 nobody"]);
  });

  it("reads little of a long history", async () => {
    const { history, requests } = historyOf(Array.from({ length: 1000 }, (_, at) => write(at, at, `user${at}`)));
    expect(await rows(history, 10)).toHaveLength(10);
    expect(requests.toSorted()).toEqual([...Array(12).fill("head"), ...Array(3).fill("list")]);
  });

  it.each([
    ["denied", "Allow it."],
    ["unversioned", "Turn it on."],
    ["unsupported", "Move it."],
  ])("ends with the cure for %s", async (kind, cure) => {
    const state = { list: async () => ({ kind, message: "no" }) };
    expect(await rows(historyOf([], [], { state }).history)).toEqual([`${kind}: b/key: no\n\n${cure}`]);
  });

  it("only lists if nothing has happened since a time", async () => {
    const { history, requests } = historyOf([write(1, 1, "a"), write(2, 2, "b")]);
    expect([await Array.fromAsync(history.entries(new Date(3000))), requests]).toEqual([[], ["list"]]);
  });

  it("reads a deletion as an empty state, and does not list it as a version", async () => {
    const { history } = historyOf([write(1, 1), { at: 2, isDeletion: true }]);
    expect([await history.read("v2"), await history.read("v3")]).toEqual([done(new Uint8Array()), done(undefined)]);
    expect(await Array.fromAsync(history.versions())).toMatchObject([{ value: { id: "v1" } }]);
  });

  it.each([{ kind: "unversioned", message: "no" }, done({ items: [], next: "" })])(
    "names soft-deleted versions after the listing %j",
    async (page) => {
      const softDeleted = { list: async () => [{ id: "77", time: new Date(0), size: 9 }], cure: "Undelete it." };
      const { history } = historyOf([], [], { state: { list: async () => page }, softDeleted });
      expect(await rows(history)).toEqual([expect.stringMatching(/^unversioned: .*\n {2}77, .*\nUndelete it/)]);
    },
  );

  it("goes on with a warning if only the locks are denied", async () => {
    const lock = { list: async () => ({ kind: "denied", message: "no" }) };
    const { history } = historyOf([write(1, 1, "a"), write(2, 2)], [], { lock });
    expect(await rows(history)).toEqual(["v2 Not allowed to read the state's old locks", "v1 a"]);
  });
});
