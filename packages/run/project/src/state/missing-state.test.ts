import { utimesSync } from "node:fs";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { temporaryDirectory } from "../../../../../tests/support/directories.mjs";
import { recordsOf } from "../../../../../tests/support/journal-notation.js";
import { wasNeverStored } from "./missing-state.js";

const local = (journal) => ({ local: { file: "missing/journal", records: recordsOf(journal) } });
const created = local("create a, a=1");

it.each([
  ["its journal has an object", created, {}, false],
  ["its journal is beside the state", { stored: {} }, { sideObjects: {} }, false],
  ["its journal would have been deleted with a state", { stored: {} }, { sideObjects: { endWithState: true } }, true],
  ["the state is a stream", created, { target: { isStream: true } }, true],
  [
    "the state is a stream, but the journal is of another machine",
    { stored: {} },
    { target: { isStream: true } },
    false,
  ],
  ["the state is a file", created, { target: {} }, false],
  ["its journal has no object", local("create a"), {}, true],
  ["it has left no journal", {}, {}, true],
])("decides whether a missing state has been missing ever since a run if %s", (_, run, places, want) => {
  expect(wasNeverStored(run, places)).toBe(want);
});

describe("an empty state file, beside a journal that was last written at 2000 ms", () => {
  it.each([
    [1000, true],
    [2000, true],
    [2001, false],
  ])("has never had a state if it is empty since %i ms: %s", (emptySince, want) => {
    const file = path.join(temporaryDirectory({ journal: "" }, onTestFinished), "journal");
    utimesSync(file, 2, 2);
    expect(wasNeverStored({ local: { ...created.local, file } }, { target: { emptySince } })).toBe(want);
  });

  it("proves nothing once the journal is gone", () => {
    expect(wasNeverStored(created, { target: { emptySince: 1000 } })).toBe(false);
  });
});
