import { noContents } from "@landform/plan/state-view";
import { encodeNote } from "@landform/state";
import { expect, it } from "vitest";
import { walkHistory } from "./walk-history.js";

const note = encodeNote({ run: "lock", user: "killed", command: "apply" });
const snapshot = (serial) => ({ serial, journal: { run: { id: "run" } } });
const recovery = (serial, more = {}) => ({ serial, journal: { recovered: { run: "run", serial, note, ...more } } });
const plain = (serial) => ({ serial });

/** Each entry is the user of its lock, and its files. Both are newest first. */
async function rowsOf(entries) {
  const listed = entries.map(([user, ...files]) => ({
    author: user && { source: "lock", user },
    versions: files.map((file) => ({ id: String(file.serial), size: 1, serial: file.serial, file })),
  }));
  const reader = {
    history: { entries: () => listed.map((value) => ({ kind: "done", value })) },
    read: async (version) => ({ kind: "done", value: { ...version, contents: noContents } }),
  };
  const steps = await Array.fromAsync(walkHistory(reader, { entries: 9, bytes: 99 }));
  return steps.map(({ value: { write, isRecovered } }) =>
    [write.versions.map(({ id }) => id), write.author?.user ?? "nobody", ...(isRecovered ? ["recovered"] : [])].join(
      " ",
    ),
  );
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
