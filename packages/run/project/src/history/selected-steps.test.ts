import { describe, expect, it } from "vitest";
import { SelectedSteps } from "./selected-steps.js";
import { done, formatDifferences, problem, readerOf, version } from "./testdata/memory-history.mjs";
import { usualLimit, walkHistory } from "./walk-history.js";

const safe = { facts: { deletesNothing: true } };
const object = (id, size = 1) => ({ id, size });

/** `beforeFinish` gets the history. */
async function select(address, writes, beforeFinish?) {
  const reader = await readerOf({ writes });
  const selected = new SelectedSteps(reader, (entry) => entry.address === address);
  for await (const { value } of walkHistory(reader, usualLimit)) await selected.add(value);
  beforeFinish?.(reader.history);
  return selected.finish();
}

describe("the history of an address", () => {
  it.each([
    [
      "has only its own changes",
      [
        version(4, { "a.c": object("2", 2) }),
        version(3, { "a.b": object("1", 2), "a.c": object("2", 2) }),
        version(2, { "a.b": object("1", 2), "a.c": object("2") }),
        version(1, { "a.b": object("1"), "a.c": object("2") }),
      ],
      ["v4 removed a.b", "v2 changed a.b", "v1 added a.b"],
    ],
    [
      "follows its object back through moves, and not the earlier objects at those addresses",
      [
        version(7, { "a.b": object("1") }, safe),
        version(6, { "a.c": object("1") }, safe),
        version(5, { "a.d": object("1") }),
        version(4, { "a.d": object("1", 2), "a.c": object("8") }),
        version(3, { "a.d": object("1", 3), "a.c": object("8") }),
        version(2, {}),
        version(1, { "a.d": object("9") }),
      ],
      ["v7 moved a.b from a.c", "v6 moved a.c from a.d", "v5 changed a.d", "v4 changed a.d", "v3 added a.d"],
    ],
    [
      "has a move to another address",
      [
        version(2, { "a.c": object("1"), "a.y": object("2") }, safe),
        version(1, { "a.b": object("1"), "a.x": object("2") }),
      ],
      ["v2 moved a.c from a.b", "v1 added a.b"],
    ],
    [
      "has each write that cannot be compared",
      [version(3, { "a.b": {} }), { id: "v2", bytes: Buffer.from("{") }, version(1)],
      ["v3 undefined", "v2 undefined"],
    ],
  ])("%s", async (_, writes, want) => {
    const { value } = await select("a.b", writes);
    expect(value.map(({ version, differences }) => `${version.id} ${formatDifferences(differences)}`)).toEqual(want);
  });

  it("keeps only the entries that matter, from the versions on both sides", async () => {
    const writes = [version(2, { "a.b": object("1", 2), "a.c": {} }), version(1, { "a.b": object("1"), "a.c": {} })];
    const [{ version: later, previous, differences }] = (await select("a.b", writes)).value;
    const [{ from, to }] = differences;
    expect([later, previous].map(({ id, file, contents }) => [id, file ?? contents])).toEqual([
      ["v2", undefined],
      ["v1", undefined],
    ]);
    expect([from, to].map(({ entries }) => Array.from(entries.values(), ({ json }) => JSON.parse(json)))).toEqual([
      [object("1")],
      [object("1", 2)],
    ]);
  });
});

describe("an object whose dependency shows only in an earlier version", () => {
  const user = (size, ...dependencies) => ({ id: "1", size, dependencies });
  const source = (key, ...sensitive) => ({ key, sensitive });
  const writes = [
    version(3, { "a.b": user(3), "a.c": source("new") }),
    version(2, { "a.b": user(2), "a.c": source("new") }),
    version(1, { "a.b": user(1, "a.c"), "a.c": source("old") }),
  ];

  it("has that dependency in the later versions too", async () => {
    const { value } = await select("a.b", writes);
    expect(value.map(({ differences: [{ to }] }) => [...to.entries.keys()].join(" "))).toEqual(
      Array(3).fill("a.b a.c"),
    );
  });

  const changed = "A version has changed while the history was read. Run the command again.";

  it.each([
    ["cannot be read again", problem("denied"), "The request was denied."],
    ["has expired", done(), changed],
    ["is no state any more", done(Buffer.from("{")), changed],
    ["has been replaced", done(version(9).bytes), changed],
  ])("fails if a later version %s", async (_, answer, detail) => {
    const result = await select("a.b", writes, (history) => Object.assign(history, { read: async () => answer }));
    expect(result.problem.detail).toBe(detail);
  });
});
