import { encodeNote } from "@landform/state";
import { describe, expect, it } from "vitest";
import { historyOf, lock, rows, write } from "./testdata/memory-bucket.mjs";

const failure = (kind) => ({ kind, message: "no" });
const failed = "failed: b/key: no";
const unread = { problem: failure("failed") };
const newest = async (writes, locks?) => (await rows(historyOf(writes, locks).history, 1))[0];
const filler = (from, count, more?) =>
  Array.from({ length: count }, (_, index) => write(from + index, from + index, "b", more));

it("gives the facts of a note, and those of the version", async () => {
  const note = encodeNote({ run: "r", user: "a", command: "apply", commit: "c", deletesNothing: true });
  const { history } = historyOf([write(7, 12, undefined, { note })]);
  expect(await Array.fromAsync(history.entries(), ({ value }) => value)).toEqual([
    {
      versions: [{ id: "v1", time: new Date(7000), size: 9, serial: 12 }],
      author: { source: "note", user: "a", command: "apply", commit: "c" },
      deletesNothing: true,
    },
  ]);
});

describe("a write without a note", () => {
  const [taken, released] = lock(1, 9, "a");
  const holder = { id: "s", who: "stored", operation: "OperationTypeApply", info: "" };

  it.each([
    ["a lock that is still held", [taken], "v1 a"],
    ["a lock that was rewritten", [taken, { ...taken, at: 5 }, released], "v1 a"],
    ["a lock that has ended without a marker", [{ ...taken, endTime: new Date(4000) }], "v1 nobody"],
    [
      "a lock that is no JSON, beside another",
      [
        { at: 1, text: "x" },
        { ...taken, at: 5 },
      ],
      "v1 nobody",
    ],
    [
      "an archived lock, beside another",
      [
        { at: 1, problem: failure("unreadable") },
        { ...taken, at: 5 },
      ],
      "v1 nobody",
    ],
    ["a lock whose read fails", [{ ...taken, ...unread }], failed],
    ["locks that are not kept", [{ ...taken, listingProblem: failure("unversioned") }], "v1 nobody"],
  ])("under %s", async (_, locks, want) => {
    expect(await newest([write(5, 1)], locks)).toBe(want);
  });

  it("is by the lock that is stored with it, and else by nobody in a bucket without locks", async () => {
    const { history } = historyOf([write(1, 1), write(2, 2, undefined, { lock: holder })], [], { lock: undefined });
    expect(await rows(history)).toEqual(["v2 stored", "v1 nobody"]);
  });

  it("may be by a run that notes its writes, if it cannot be read", async () => {
    const archived = write(6, 2, "a", { problem: failure("unreadable") });
    expect(await rows(historyOf([write(5, 1, "a"), archived], [taken]).history)).toEqual(["v2,v1 a"]);
  });

  it.each([
    ["reads a lock once", taken],
    ["asks for denied locks once", { ...taken, problem: failure("denied") }],
  ])("%s", async (_, version) => {
    const { history, requests } = historyOf([write(2, 1), write(3, 2)], [version]);
    const entries = await rows(history);
    expect(requests.filter((each) => each === "read")).toHaveLength(1);
    expect(entries.filter((entry) => entry.endsWith("nobody"))).toEqual([]);
  });
});

describe("a version with the note of `a` and an earlier serial", () => {
  const copy = (more?) => write(99, 2, "a", { digest: "other", ...more });
  const original = (more?) => write(1, 2, "a", more);

  it.each([
    ["is a copy if it repeats the previous serial", [original(), copy()], "nobody"],
    [
      "is a copy past a version of that serial with another note",
      [original(), write(2, 2, "b", { digest: "b" }), copy()],
      "nobody",
    ],
    [
      "is a copy past a version without a serial",
      [original(), write(2, 0, "b", { text: "x" }), write(3, 3, "b"), copy()],
      "nobody",
    ],
    [
      "is a copy by its digest, if the original is archived",
      [original({ problem: failure("unreadable") }), ...filler(3, 9), copy({ digest: "d2", note: undefined })],
      "nobody",
    ],
    ["is a copy if it has lost the note", [original(), write(3, 3, "b"), copy({ note: undefined })], "nobody"],
    ["is no copy of a version with another size", [original({ size: 8 }), write(3, 3, "b"), copy()], "a"],
    ["is no copy of a version with another serial", [write(1, 3, "a"), write(3, 4, "b"), copy()], "a"],
    ["is not looked for before a lower serial", [original(), write(2, 1, "b"), write(3, 3, "b"), copy()], "a"],
    ["is unknown if the original cannot be read", [original(unread), write(3, 3, "b"), copy()], failed],
    ["is unknown if an equal one cannot be read", [original(unread), write(3, 1, "b"), copy({ digest: "d2" })], failed],
    [
      "is unknown if the listing fails",
      [original({ listingProblem: failure("failed") }), ...filler(3, 3), copy()],
      failed,
    ],
  ])("%s", async (_, writes, want) => {
    const locks = lock(98, 100, "locker");
    expect((await newest(writes, locks)).replace(/^v\d+ /, "")).toBe(want);
  });
});

it.each([
  ["with its note", "a", "a", "v3 nobody"],
  ["without a note", "a", undefined, "v3 nobody"],
  ["with a note of its own", "a", "c", "v3 c"],
])("judges a version that equals an older one, %s, also if its serial is higher", async (_, first, last, want) => {
  expect(await newest([write(1, 5, first), write(2, 1, "b"), write(3, 5, last)], lock(3, 4, "locker"))).toBe(want);
});

it("takes versions without digests for different ones", async () => {
  const writes = [write(1, 1, "a"), write(2, 2, "b")].map((each) => ({ ...each, digest: undefined }));
  expect(await rows(historyOf(writes).history)).toEqual(["v2 b", "v1 a"]);
});
