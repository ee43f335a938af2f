import { noContents } from "@landform/plan/state-view";
import { describe, expect, it, onTestFinished } from "vitest";
import { temporaryDirectory } from "../../../../../tests/support/directories.mjs";
import { findVersion } from "./find-version.js";
import { done, problem, readerOf, snapshot, version } from "./testdata/memory-history.mjs";

async function find(name, given) {
  const { kind, value, problem } = await findVersion(await readerOf(given), name);
  return kind === "done" ? `${value.id} ${value.contents ? value.serial : "unreadable"}` : `${kind}: ${problem.detail}`;
}

const cutOff = (id, serial) => ({ id, bytes: snapshot(serial).subarray(0, -9) });
const newer = Array.from({ length: 16 }, (_, index) => ({ id: `new${index}`, serial: 100 + index }));
const denied = "denied: The request was denied.";
const noSerial = 'failed: No stored version of the state has the serial 12. "tofu state history" lists them.';
const unknown = (name) =>
  `failed: "${name}" is neither a file nor the ID of a stored version of the state. "tofu state history" lists them.`;

describe("a serial", () => {
  it.each([
    ["names its newest version", [version(13), version(12), version(12, {}, { id: "older" })], "v12 12"],
    ["names a readable one first", [cutOff("cut", 12), version(12)], "v12 12"],
    ["names the newest unreadable one otherwise", [cutOff("cut", 12), cutOff("older", 12)], "cut unreadable"],
    ["passes a version that has expired since the listing", [{ id: "gone", serial: 12 }, version(12)], "v12 12"],
    ["is found far back", [...newer, version(12)], "v12 12"],
    ["is found before the listing fails", [version(12), problem("denied")], "v12 12"],
    ["is not found after that", [version(13), problem("denied")], denied],
    ["is not found behind a failed request", [{ id: "x", problem: problem("denied") }, version(12)], denied],
    ["fails with the read of its version", [{ id: "x", serial: 12, problem: problem("denied") }, version(12)], denied],
    ["may not be kept", [version(13)], noSerial],
  ])("%s", async (_, writes, want) => {
    expect(await find("12", { writes, stored: snapshot(99) })).toBe(want);
  });

  it("is looked for in 16 versions at a time", async () => {
    const reader = await readerOf({ writes: [version(12), ...newer.slice(1), version(11)] });
    await findVersion(reader, "12");
    expect(reader.history.requests).toEqual(["v12", "v12"]);
  });

  it("needs a history", async () => {
    expect(await find("12", {})).toMatch(/^unsupported: The "local" backend gives no earlier versions/);
    const project = { root: { module: { backend: { type: "http" } } } };
    expect(await find("12", { project })).toMatch(/^unsupported: The "http" backend/);
  });
});

describe("any other name", () => {
  const writes = [version(2), version(1, {}, { id: "1700000000000000" }), { id: "x", problem: problem("denied") }];
  const copies = { "3-abcdef": done({ snapshot: snapshot(7) }), v2: { kind: "failed" } };

  it.each([
    ["v2", "v2 2"],
    ["1700000000000000", "1700000000000000 1"],
    ["3-abcdef", "3-abcdef 7"],
    ["x", denied],
    ["v9", unknown("v9")],
  ])("%s is the ID of a version or a copy", async (name, want) => {
    expect(await find(name, { writes, copies })).toBe(want);
  });

  it("is unknown without a history", async () => {
    expect(await find("v2", {})).toBe(unknown("v2"));
  });

  it("is a file, if there is one", async () => {
    const directory = temporaryDirectory({ v2: snapshot(7), "folder/file": "" }, onTestFinished);
    expect(await find("v2", { writes, project: { directory } })).toBe("v2 7");
    expect(await find("folder", { writes, project: { directory } })).toMatch(/^failed: .*folder/);
  });
});

describe("reading a version", () => {
  const archived = { ...problem("unreadable"), problem: { detail: "It is archived:  \n- cold\nAsk." } };

  it.each([
    ["a deletion", { isDeletion: true }, { contents: noContents }],
    ["an empty object", { bytes: Buffer.from("") }, { contents: noContents }],
    ["an archived one", { problem: archived }, { contents: undefined, unreadable: "It is archived: cold Ask." }],
    ["other bytes", { bytes: Buffer.from("{") }, { contents: undefined, unreadable: expect.any(String), size: 1 }],
    ["a state", { bytes: snapshot(7), time: new Date(9) }, { serial: 7, file: { serial: 7 }, time: new Date(9) }],
  ])("gives %s", async (_, members, want) => {
    const reader = await readerOf({ writes: [{ id: "v", ...members }], stored: snapshot(9) });
    expect(await reader.read({ id: "v", ...members })).toMatchObject(done({ id: "v", ...want }));
  });

  it("counts the work, and asks for a serial once", async () => {
    const reader = await readerOf({ writes: [version(2), version(1)] });
    const serials = [{ id: "v1" }, { id: "v1" }, { id: "v2", serial: 2 }].map((each) => reader.serialOf(each));
    expect(await Promise.all(serials)).toEqual([done(1), done(1), done(2)]);
    await reader.read({ id: "v2" });
    expect([reader.progress, reader.history.requests]).toEqual([
      { versions: 2, bytes: snapshot(2).length },
      ["v1", "v2"],
    ]);
  });

  it.each([
    ["the stored state", {}, ["current", 2, ["a.b"]]],
    ["the newest readable version of a lost one", { stored: null }, ["v2", 2, ["a.b"]]],
    ["empty without either", { stored: null, writes: [] }, ["current", undefined, []]],
  ])("the current one is %s", async (_, given, want) => {
    const { id, serial, contents } = (await readerOf({ writes: [version(2, { "a.b": {} })], ...given })).current;
    expect([id, serial, [...contents.entries.keys()]]).toEqual(want);
  });
});
