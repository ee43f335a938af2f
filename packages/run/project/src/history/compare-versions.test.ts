import { describe, expect, it } from "vitest";
import { compareVersions } from "./compare-versions.js";
import { formatDifferences, problem, readerOf, snapshot, version } from "./testdata/memory-history.mjs";

const [before, after] = [{ "a.old": { id: "1" } }, { "a.new": { id: "1" } }];
const safe = { facts: { deletesNothing: true } };
const [from, to] = [version(2, before, { serial: 2 }), version(4, after, { serial: 4, ...safe })];
const between = (members?) => version(3, before, { serial: 3, ...members });

async function compare(writes, { fromId = "v2", toId = "v4" } = {}) {
  const reader = await readerOf({ writes, stored: to.bytes });
  const older = await reader.decode({ id: fromId }, snapshot(2, before));
  return formatDifferences(await compareVersions(reader, older, await reader.decode({ id: toId }, to.bytes)));
}

describe("an object that has changed its address", () => {
  it.each([
    ["the write in between has deleted nothing", [to, from]],
    ["it was a state mv", [{ ...to, facts: { author: { command: "state mv" } } }, from]],
    ["only a later write may have deleted", [version(5), to, between(safe), from]],
    ["the later version is the current state", [to, from], { toId: "current" }],
    ["both are snapshots of one such write", [[{ ...between(safe), id: "last" }, to, from]]],
    ["the earlier one is a snapshot of such a write", [to, [between(safe), from]]],
    ["a write in between has no serial", [to, between({ ...safe, serial: undefined }), from]],
    ["a write in between has the earlier serial", [to, between({ ...safe, serial: 2 }), from]],
  ])("has moved if %s", async (_, writes, ids = {}) => {
    expect(await compare(writes, ids)).toBe("moved a.new from a.old");
  });

  it.each([
    ["the last write may have deleted", [{ ...to, facts: {} }, from]],
    ["an earlier one may have", [to, between(), from]],
    ["the write of the earlier snapshot may have", [to, [between(), from]]],
    ["the history cannot be read", [to, problem("denied")]],
    ["the earlier version is a file", [to, between(safe)], { fromId: "file" }],
    ["the later version is a file", [to, from], { toId: "file" }],
    ["the versions are in the opposite order", [{ ...from, ...safe }, to]],
    ["the serials have gone back in between", [to, between({ ...safe, serial: 1 }), from]],
  ])("is removed and added if %s", async (_, writes, ids = {}) => {
    expect(await compare(writes, ids)).toBe("added a.new, removed a.old");
  });
});

it("compares the first version with an empty state", async () => {
  const reader = await readerOf({ writes: [to] });
  expect(formatDifferences(await compareVersions(reader, undefined, reader.current))).toBe("added a.new");
});
