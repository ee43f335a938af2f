import { noContents } from "@landform/plan/state-view";
import { encodeNote } from "@landform/state";
import { describe, expect, it } from "vitest";
import {
  done,
  formatDifferences,
  problem,
  readerOf,
  snapshot as snapshotBytes,
  version,
} from "./testdata/memory-history.mjs";
import { usualLimit, walkHistory } from "./walk-history.js";

const note = encodeNote({ run: "lock", user: "killed", command: "apply" });
const snapshot = (serial) => ({ serial, journal: { run: { id: "run" } } });
const recovery = (serial, more = {}) => ({ serial, journal: { recovered: { run: "run", serial, note, ...more } } });
const plain = (serial) => ({ serial });

/** Each entry is the user of its lock, and its files. Both are newest first. */
async function rowsOf(entries, { limit, source = "lock" } = {}) {
  const listed = entries.map(([user, ...files]) => ({
    author: user && { source, user },
    versions: files.map((file) => ({
      id: String(file.serial),
      size: 1,
      serial: file.serial,
      time: new Date(file.serial),
      file,
    })),
  }));
  const reader = {
    history: { entries: () => listed.map((value) => ({ kind: "done", value })) },
    read: async (version) => version.file.problem ?? done({ ...version, contents: noContents }),
  };
  const steps = await Array.fromAsync(walkHistory(reader, { entries: 9, bytes: 99, ...limit }));
  return steps.map(({ kind, value: { write, isRecovered } = {} }) => {
    if (kind !== "done") return kind;
    const words = [write.versions.map(({ id }) => id), write.author?.user ?? "nobody"];
    return [...words, ...(isRecovered ? ["recovered"] : [])].join(" ");
  });
}

it.each([
  [
    "after a plan",
    [
      [undefined, recovery(2)],
      ["a", plain(1)],
    ],
    ["2 killed recovered", "1 a"],
  ],
  [
    "after an apply",
    [
      ["b", plain(3), recovery(2)],
      ["a", plain(1)],
    ],
    ["3 b", "2 killed recovered", "1 a"],
  ],
  [
    "without a note",
    [
      ["b", recovery(2, { note: undefined })],
      ["a", plain(1)],
    ],
    ["2 nobody recovered", "1 a"],
  ],
  [
    "with the snapshots of its run",
    [
      ["b", plain(4), recovery(3, { note: undefined })],
      ["killed", snapshot(2)],
      ["a", plain(1)],
    ],
    ["4 b", "3,2 killed recovered", "1 a"],
  ],
  ["as the oldest write", [["b", recovery(2)]], ["2 killed recovered"]],
  [
    "with all snapshots of its run, and not those of another",
    [
      [undefined, recovery(5), plain(4)],
      ["killed", snapshot(3), snapshot(2)],
      ["a", { serial: 1, journal: { run: { id: "other" } } }],
    ],
    ["5,4,3,2 killed recovered", "1 a"],
  ],
  ["between the writes of an apply", [["b", plain(4), plain(3), recovery(2)]], ["4,3 b", "2 killed recovered"]],
  ["but not in an apply that began without one", [["b", plain(3), plain(2)]], ["3,2 b"]],
  ["but not without a lock", [[undefined, plain(3), recovery(2)]], ["3,2 nobody"]],
  ["but not if it cannot be read", [["b", plain(3), { serial: 2, problem: problem("denied") }]], ["denied"]],
  [
    "but not a second write of the same serial",
    [
      [undefined, recovery(2)],
      ["b", plain(2)],
    ],
    ["2 nobody", "2 b"],
  ],
  ["but not a later write that carries its mark", [["b", recovery(3, { serial: 2 })]], ["3 b"]],
  [
    "but not a copy of it",
    [
      [undefined, recovery(2)],
      ["b", plain(3)],
    ],
    ["2 nobody", "3 b"],
  ],
])("credits a recovery to the interrupted run %s", async (_, entries, want) => {
  expect(await rowsOf(entries)).toEqual(want);
});

it("does not look for a recovery in a write that has a note", async () => {
  expect(await rowsOf([["b", plain(3), recovery(2)]], { source: "note" })).toEqual(["3,2 b"]);
});

it.each([
  [{ entries: 1 }, ["3 b"]],
  [{ entries: 2 }, ["3 b", "2 killed recovered"]],
  [{ since: new Date(3) }, ["3 b"]],
  [{ since: new Date(2) }, ["3 b", "2 killed recovered"]],
])("counts a recovery as a write of its own, for the limit %j", async (limit, want) => {
  expect(
    await rowsOf(
      [
        ["b", plain(3), recovery(2)],
        ["a", plain(1)],
      ],
      { limit },
    ),
  ).toEqual(want);
});

describe("a walk", () => {
  async function walk(writes, limit?) {
    const steps = await Array.fromAsync(walkHistory(await readerOf({ writes }), { ...usualLimit, ...limit }));
    return steps.map(({ kind, value }) => value ?? kind);
  }

  const ids = (steps) => steps.map((step) => step.version?.id ?? step).join(" ");
  const { length } = version(1).bytes;
  const timed = (...members) =>
    [4, 3, 2, 1].map((serial, index) => version(serial, {}, { time: new Date(serial), ...members[index] }));
  const since = new Date(3);

  it.each([
    ["the oldest write", timed(), {}, "v4 v3 v2 v1"],
    ["once without any", [], {}, ""],
    ["a number of writes", timed(), { entries: 2 }, "v4 v3"],
    ["a number of bytes", timed(), { bytes: 3 * length }, "v4 v3"],
    ["the same if the backend gives no sizes", timed({}, {}, {}, { size: 0 }), { bytes: 3 * length }, "v4 v3"],
    ["the bytes that a listed version would add", timed({}, {}, { size: 9 * length }), { bytes: 4 * length }, "v4"],
    ["the first write, however large", timed(), { bytes: 1 }, "v4"],
    ["a time", timed(), { since }, "v4 v3"],
    ["a time after all writes", timed(), { since: new Date(5) }, ""],
    ["a version that may be older", timed({}, { time: undefined }), { since }, "v4"],
    [
      "one that is known to be older than that",
      timed({ time: undefined, notBefore: since }, { time: undefined, notBefore: new Date(2) }),
      { since },
      "v4",
    ],
    ["the write before a deletion without a time", timed({ time: undefined, isDeletion: true }), { since }, "v4 v3"],
    ["a problem of the listing", [version(3), version(2), problem("denied")], {}, "v3 denied"],
    ["a problem of a read", timed({}, {}, { problem: problem("denied") }), {}, "v4 denied"],
  ])("ends at %s", async (_, writes, limit, want) => {
    expect(ids(await walk(writes, limit))).toBe(want);
  });

  it.each([
    [{ deletesNothing: true }, "moved a.new from a.old"],
    [{ author: { command: "state mv" } }, "moved a.new from a.old"],
    [{ author: { command: "apply" } }, "added a.new, removed a.old"],
  ])("compares a write with %j to the version before it", async (facts, want) => {
    const steps = await walk([version(2, { "a.new": { id: "1" } }, { facts }), version(1, { "a.old": { id: "1" } })]);
    expect(steps.map(({ differences }) => formatDifferences(differences))).toEqual([want, "added a.old"]);
  });

  it("finds the mark of a recovery in a snapshot", async () => {
    const [{ isRecovered, write }] = await walk([{ id: "v2", bytes: snapshotBytes(2, {}, recovery(2)) }]);
    expect([isRecovered, write.author.user]).toEqual([true, "killed"]);
  });

  it("has no differences beside a version that has expired", async () => {
    const steps = await walk([version(2, {}, { facts: { deletesNothing: true } }), { id: "v1" }]);
    expect(steps.map(({ version, differences }) => [version.unreadable, differences])).toEqual([
      [undefined, undefined],
      ["The backend has deleted it.", undefined],
    ]);
  });
});
