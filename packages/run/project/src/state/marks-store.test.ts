import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { temporaryDirectory } from "../../../../../tests/support/directories.mjs";
import { MemoryStateServer } from "../../../../../tests/support/memory-state-server.js";
import { readMarks, writeMarks } from "./marks-store.js";
import { SessionMarks } from "./session-marks.js";

it.each([
  { sideFailure: "denied", listed: [], warnings: [], read: "text" },
  { sideFailure: "denied", listed: ["marks"], warnings: [], read: "text" },
  { sideFailure: "failed", listed: [], warnings: ["Record of secret values is not saved"], read: undefined },
])("uses a file only if side objects are denied: $sideFailure, $listed", async ({ sideFailure, listed, ...want }) => {
  const { sideObjects } = Object.assign(new MemoryStateServer(), { sideFailure }).connect();
  const target = { file: path.join(temporaryDirectory({}, onTestFinished), "default.jsonl") };
  const written = await writeMarks({ sideObjects, listed, target }, "text");
  const { value, diagnostics } = await readMarks({ sideObjects, listed, target });
  expect({ warnings: [...written, ...diagnostics].map(({ summary }) => summary), read: value }).toEqual(want);
});

it("shares unchanged marks from a file once recovery is on again", async () => {
  const { sideObjects } = new MemoryStateServer().connect();
  const target = { file: path.join(temporaryDirectory({}, onTestFinished), "default.jsonl") };
  const stored = [];
  for (const isOn of [false, true]) {
    const marks = new SessionMarks({ target }, isOn);
    await marks.read(sideObjects, await sideObjects.list());
    await marks.memberFor({ lineage: "l", serial: 1 }, undefined, async () => "text");
    await marks.saveCopy();
    stored.push((await sideObjects.list()).value);
  }
  expect(stored).toEqual([[], ["marks"]]);
});
