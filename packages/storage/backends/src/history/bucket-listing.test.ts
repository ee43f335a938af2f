import { encodeNote } from "@landform/state";
import { describe, expect, it } from "vitest";
import { done } from "../object-storage/storage.js";
import { historyOf, objectOf, rows, write } from "./testdata/memory-bucket.mjs";
import { VersionList } from "./version-list.js";

const failure = { kind: "failed", message: "no" };
const failed = "failed: b/key: no";
const marker = (at, more?) => ({ at, isDeletion: true, ...more });
const ended = (version, ms) => ({ ...version, endTime: new Date(ms) });
const rowsOf = (writes) => rows(historyOf(writes).history);
const versionsOf = (history, since?) => Array.fromAsync(history.entries(since), ({ value }) => value.versions[0]);

describe("a version that has ended before the next one began", () => {
  const state = (serial, lineage) => ({ text: `{"serial" : ${serial} , "lineage" : "${lineage}"}` });
  const by = (command) => ({ note: encodeNote({ run: "c", user: "c", command }) });
  const deleted = ["v2 c", "v1-deleted nobody", "v1 a"];

  it.each([
    ["was replaced, within the rounding of both times", 2990, {}, ["v2 c", "v1 a"]],
    ["was deleted, if the next serial follows", 2989, state(2, "one"), deleted],
    ["was deleted, if the next has its content", 2000, { ...state(1, "one"), digest: "d1" }, deleted],
    ["was deleted, if the next has another lineage", 2000, state(9, "two"), deleted],
    ["was deleted, if the next is a restore", 2000, { ...state(9, "one"), ...by("state recover") }, deleted],
    ["was deleted, if the next is a push", 2000, { ...state(9, "one"), ...by("state push") }, deleted],
    [
      "is followed by a gap, if serials are missing",
      2000,
      { text: '{"serial":30,"lineage":"one"}', note: undefined },
      ["v2 The history has a gap", "v1 a"],
    ],
  ])("%s", async (_, endMs, next, want) => {
    expect(await rowsOf([ended(write(1, 1, "a", state(1, "one")), endMs), write(3, 3, "c", next)])).toEqual(want);
  });

  it("is followed by a deletion that reads as an empty state", async () => {
    const { history } = historyOf([ended(write(1, 1), 2000), ended(write(2, 2), 3000), write(4, 3)]);
    expect((await versionsOf(history))[1]).toEqual({
      id: "v2-deleted",
      time: new Date(3000),
      size: 0,
      isDeletion: true,
    });
    const reads = await Promise.all(["v2-deleted", "v1-deleted"].map((id) => history.read(id)));
    expect(reads).toEqual([done(new Uint8Array()), done(undefined)]);
  });
});

it.each([
  [{}, { time: new Date(2000) }],
  [{ isUndated: true }, { notBefore: new Date(2000) }],
])("dates a marker with %j", async (more, want) => {
  const [deletion] = await versionsOf(historyOf([write(1, 1), marker(2, more)]).history);
  expect(deletion).toEqual({ id: "v2", size: 0, isDeletion: true, ...want });
});

it.each([
  ["a marker without a version", [marker(1)], ["v1 nobody"]],
  ["a write after a marker with its digest", [marker(1, { digest: "d1" }), write(2, 1, "a")], ["v2 a", "v1 nobody"]],
  ["a first version from before versioning", [write(1, 1, "a", { id: "null" })], ["null a"]],
  ["an unversioned write", [write(1, 1, "a", { isUnversioned: true })], ["v1 The history has a gap"]],
  ["an empty object, which has no range", [write(1, 1, "a", { size: 0, problem: failure })], ["v1 nobody"]],
  ["a version that has expired", [write(1, 1, "a", { text: undefined })], ["v1 nobody"]],
  ["a version whose read fails", [write(1, 1, "a", { problem: failure })], [failed]],
  [
    "a version before such a read",
    [write(1, 1, "a", { problem: failure }), write(2, 2, "b"), write(3, 3, "c")],
    ["v3 c", failed],
  ],
  ["a marker, which is not read", [marker(1, { problem: failure }), write(2, 1, "a")], ["v2 a", "v1 nobody"]],
])("lists %s", async (_, writes, want) => {
  expect(await rowsOf(writes)).toEqual(want);
});

it.each([
  ["at that time", [write(1, 1), write(3, 2)], 2],
  ["before it", [write(2, 1)], 0],
  ["before it, and deleted after it", [ended(write(2, 1), 4000)], 2],
  ["deleted at an unknown time", [marker(2, { isUndated: true })], 1],
])("goes on from the second 3 if the last version was written %s", async (_, writes, count) => {
  expect(await versionsOf(historyOf(writes).history, new Date(3000))).toHaveLength(count);
});

describe("one version", () => {
  const texts = ['{"version":4,"serial":12}', '{"serial": 12', `{${" ".repeat(512)}"serial": 12}`];
  const writes = [...texts.map((text, at) => ({ at, text })), { at: 4, problem: failure }, { at: 5 }];
  const { history } = historyOf(writes);

  it("has the whole serial that is in its first bytes", async () => {
    const serials = await Promise.all(["v1", "v2", "v3", "v4"].map((id) => history.serialOf(id)));
    expect(serials).toMatchObject([done(12), done(undefined), done(undefined), { problem: { detail: "b/key: no" } }]);
  });

  it("is read as it is stored, and is no deletion if it has expired", async () => {
    const reads = await Promise.all(["v1", "v5"].map((id) => history.read(id)));
    expect(reads).toEqual([done(Buffer.from(texts[0])), done(undefined)]);
    expect(await history.read("v4")).toMatchObject({ problem: { detail: "b/key: no" } });
  });

  it("is no deletion if the listing fails", async () => {
    const { history } = historyOf([marker(1, { listingProblem: failure })]);
    expect(await history.read("v1")).toEqual(done(undefined));
    expect(await Array.fromAsync(history.versions())).toMatchObject([{ problem: { detail: "b/key: no" } }]);
  });
});

it("names soft-deleted versions on request, and lists no problem beside other versions", async () => {
  const softDeleted = { list: async () => [{ id: "77", time: new Date(0), size: 9 }], cure: "Undelete it." };
  const { history } = historyOf([write(1, 1, "a")], [], { softDeleted });
  expect([await rows(history), await history.softDeleted()]).toEqual([["v1 a"], expect.stringContaining("77")]);
});

describe("a list of versions", () => {
  it("adds a page once if two callers ask for it", async () => {
    const list = new VersionList(objectOf([write(1, 1), write(2, 2)], []));
    await Promise.all([list.at(0), list.at(1)]);
    expect(list.listed.map(({ id }) => id)).toEqual(["v2", "v1"]);
  });

  it("ends if a service repeats its token", async () => {
    const list = new VersionList({ list: async () => done({ items: [{ id: "v" }], next: "same" }) });
    expect([await list.at(1), await list.at(2)]).toEqual([done({ id: "v" }), done(undefined)]);
  });
});
